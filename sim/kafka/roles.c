/*
 * Applies the committed metadata to a broker, making it the leader of some partitions and a
 * follower of others.
 */
#include "sim/kafka/broker.h"

static void set_replica_role(struct world *world, uint32_t id, uint32_t place,
                             enum replica_role role, uint32_t leader, uint32_t epoch)
{
    struct replica *r = replica_at(world, kafka_broker_of(world, id), place);
    bool same = r->role == role && r->epoch == epoch && r->leader == leader;
    kafka_broker_invalidate_fetches(world, kafka_broker_of(world, id),
                                    place); /* The ISR may change even if the role does not. */
    if (same)
        return;
    if (r->role == REPLICA_LEADS)
        leader_end(world, id, place);
    r->role = role;
    r->leader = leader;
    r->epoch = epoch;
    r->told = KAFKA_NO_OFFSET;
    if (role == REPLICA_LEADS)
        leader_begin(world, id, place);
}

/* Logs which brokers joined or left the ISRs of the partitions that this broker leads. */
static void log_isr_changes(struct world *world, uint32_t id, uint32_t version, const uint32_t *out,
                            const uint32_t *in)
{
    for (uint32_t i = 1; i <= kafka_metadata(world, version)->nodes; i++) {
        uint32_t component = kafka_node_at(world, version, i)->component;
        if (out[i - 1] != 0) {
            trace(world, id, TRACE_LOG_OUT_OF_SYNC, component, out[i - 1]);
            kafka_broker_log(world, id, "Shrinking ISR: without {0}", component);
        }
        if (in[i - 1] != 0) {
            trace(world, id, TRACE_LOG_IN_SYNC, component, in[i - 1]);
            kafka_broker_log(world, id, "Expanding ISR: with {0}", component);
        }
    }
}

void roles_apply_metadata(struct world *world, uint32_t id, uint32_t version)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    const struct kafka_metadata v = *kafka_metadata(world, version);
    uint32_t out[KAFKA_BROKER_NODES_MAX] = {0}, in[KAFKA_BROKER_NODES_MAX] = {0};
    uint32_t leads = 0, fresh = 0;
    b->now = version;
    b->node = kafka_node_of(world, version, id);
    /* Roles assigned to an earlier generation of the process do not apply, because its log may
     * be shorter now. */
    bool registered = b->node != 0 &&
                      kafka_node_at(world, version, b->node)->life == component_at(world, id)->life;
    while (b->replicas.count < v.places) {
        struct replica *r = vector_push(&world->region, &b->replicas, sizeof *r);
        if (r == NULL)
            return;
        r->told = KAFKA_NO_OFFSET;
    }
    for (uint32_t place = 0; place < v.places; place++) {
        const struct log_place *p = log_place_at(world, version, place);
        struct replica *r = replica_at(world, b, place);
        bool mine = b->node != 0 && (p->replicas & 1u << (b->node - 1)) != 0;
        bool led = r->role == REPLICA_LEADS, leader = registered && p->leader == b->node;
        set_replica_role(world, id, place,
                         leader               ? REPLICA_LEADS
                         : mine && registered ? REPLICA_FOLLOWS
                                              : REPLICA_NONE,
                         p->leader == 0 ? 0 : kafka_node_at(world, version, p->leader)->component,
                         p->epoch);
        if (!mine && r->records.count != 0)
            replica_remove(world, id, place, LOST_COMMAND);
        if (!leader)
            continue;
        for (uint32_t i = 0; led && place != 0 && i < v.nodes; i++) {
            out[i] += (r->isr & ~p->isr) >> i & 1;
            in[i] += (p->isr & ~r->isr) >> i & 1;
        }
        r->isr = r->asked = p->isr;
        r->version = p->version;
        leads += place != 0;
        fresh += place != 0 && !led;
        leader_update_high_watermark(world, id, place);
    }
    if (fresh != 0 && component_at(world, id)->began_ns != world->now_ns)
        trace(world, id, TRACE_LOG_LEADS, leads, fresh);
    log_isr_changes(world, id, version, out, in);
    for (uint32_t i = 1; i <= b->peers.count; i++)
        follower_fetch(world, id, i);
    b->news = KAFKA_BROKER_NEWS_MANY;
}

void roles_drop(struct world *world, uint32_t id)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    for (uint32_t place = 0; place < b->replicas.count; place++)
        set_replica_role(world, id, place, REPLICA_NONE, 0, 0);
}
