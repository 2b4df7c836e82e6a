/*
 * Applies the committed metadata to a broker, making it the leader of some partitions and a
 * follower of others.
 */
#include "sim/kafka/broker.h"

static void set_replica_role(struct world *world, uint32_t id, uint32_t partition,
                             enum replica_role role, uint32_t leader, uint32_t epoch)
{
    struct replica *r = replica_at(world, kafka_broker_of(world, id), partition);
    bool is_unchanged = r->role == role && r->epoch == epoch && r->leader == leader;
    kafka_broker_invalidate_fetches(world, kafka_broker_of(world, id),
                                    partition); /* The ISR may change even if the role does not. */
    if (is_unchanged)
        return;
    if (r->role == REPLICA_LEADER)
        leader_end(world, id, partition);
    r->role = role;
    r->leader = leader;
    r->epoch = epoch;
    r->fetch_offset = KAFKA_NO_OFFSET;
    if (role == REPLICA_LEADER)
        leader_begin(world, id, partition);
}

/* Logs which brokers joined or left the ISRs of the partitions that this broker leads. */
static void log_isr_changes(struct world *world, uint32_t id, uint32_t version,
                            const uint32_t *left_counts, const uint32_t *joined_counts)
{
    for (uint32_t i = 1; i <= kafka_metadata(world, version)->node_count; i++) {
        uint32_t component = kafka_node_at(world, version, i)->component;
        if (left_counts[i - 1] != 0) {
            trace(world, id, TRACE_LOG_OUT_OF_SYNC, component, left_counts[i - 1]);
            kafka_broker_log(world, id, "Shrinking ISR: without {0}", component);
        }
        if (joined_counts[i - 1] != 0) {
            trace(world, id, TRACE_LOG_IN_SYNC, component, joined_counts[i - 1]);
            kafka_broker_log(world, id, "Expanding ISR: with {0}", component);
        }
    }
}

void roles_apply_metadata(struct world *world, uint32_t id, uint32_t version)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    const struct kafka_metadata metadata = *kafka_metadata(world, version);
    uint32_t left_counts[KAFKA_BROKER_NODES_MAX] = {0}, joined_counts[KAFKA_BROKER_NODES_MAX] = {0};
    uint32_t leader_count = 0, newly_led_count = 0;
    b->committed_version = version;
    b->node = kafka_node_of(world, version, id);
    /* Roles assigned to an earlier generation of the process do not apply, because its log may
     * be shorter now. */
    bool registered = b->node != 0 && kafka_node_at(world, version, b->node)->generation ==
                                          component_at(world, id)->life;
    while (b->replicas.count < metadata.partition_count) {
        struct replica *r = vector_push(&world->region, &b->replicas, sizeof *r);
        if (r == NULL)
            return;
        r->fetch_offset = KAFKA_NO_OFFSET;
    }
    for (uint32_t partition = 0; partition < metadata.partition_count; partition++) {
        const struct kafka_partition_state *p = kafka_partition_state_at(world, version, partition);
        struct replica *r = replica_at(world, b, partition);
        bool has_replica = b->node != 0 && (p->replicas & 1u << (b->node - 1)) != 0;
        bool was_leader = r->role == REPLICA_LEADER, is_leader = registered && p->leader == b->node;
        set_replica_role(world, id, partition,
                         is_leader                   ? REPLICA_LEADER
                         : has_replica && registered ? REPLICA_FOLLOWER
                                                     : REPLICA_NONE,
                         p->leader == 0 ? 0 : kafka_node_at(world, version, p->leader)->component,
                         p->epoch);
        if (!has_replica && r->records.count != 0)
            replica_remove(world, id, partition, LOST_COMMAND);
        if (!is_leader)
            continue;
        for (uint32_t i = 0; was_leader && partition != 0 && i < metadata.node_count; i++) {
            left_counts[i] += (r->isr & ~p->isr) >> i & 1;
            joined_counts[i] += (p->isr & ~r->isr) >> i & 1;
        }
        r->isr = r->pending_isr = p->isr;
        r->version = p->version;
        leader_count += partition != 0;
        newly_led_count += partition != 0 && !was_leader;
        leader_update_high_watermark(world, id, partition);
    }
    if (newly_led_count != 0 && component_at(world, id)->began_ns != world->now_ns)
        trace(world, id, TRACE_LOG_LEADS, leader_count, newly_led_count);
    log_isr_changes(world, id, version, left_counts, joined_counts);
    for (uint32_t i = 1; i <= b->peers.count; i++)
        follower_fetch(world, id, i);
    b->changed_partition = KAFKA_BROKER_MANY_CHANGED;
}

void roles_drop(struct world *world, uint32_t id)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    for (uint32_t partition = 0; partition < b->replicas.count; partition++)
        set_replica_role(world, id, partition, REPLICA_NONE, 0, 0);
}
