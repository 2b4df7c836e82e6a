/*
 * The KRaft controller's decisions: which brokers are alive, which replicas each partition has, and
 * which replica leads it.
 *
 * The active controller checks every 100 ms and writes a new metadata version when something has to
 * change. A broker that sends no heartbeat for broker.session.timeout is fenced. It leaves every
 * ISR in which it is not the last member, and other replicas become leaders
 * (kafka.broker-failover.1, kafka.unclean.1).
 */
#include "sim/engine/minmax.h"
#include "sim/kafka/broker.h"

#define BALANCE_NS                 (300 * SECOND_NS) /* leader.imbalance.check.interval.seconds */
#define OFFSETS_REPLICATION_FACTOR 3u                /* offsets.topic.replication.factor */

static uint32_t bit(uint32_t node)
{
    return 1u << (node - 1);
}

/* Returns the i-th node counted from `first`, wrapping around. */
static uint32_t node_from(const struct kafka_metadata *v, uint32_t first, uint32_t i)
{
    return 1 + (first - 1 + i) % v->nodes;
}

/* Returns the set of unfenced nodes. */
static uint32_t unfenced_node_set(const struct world *world, uint32_t version)
{
    uint32_t set = 0;
    for (uint32_t i = 1; i <= kafka_metadata(world, version)->nodes; i++)
        set |= kafka_node_at(world, version, i)->fenced == 0 ? bit(i) : 0;
    return set;
}

/* --- Leader election -------------------------------------------------------------------------- */

/* Returns the first replica that is in `set`, starting from the preferred leader, or 0 if there
 * is none. */
static uint32_t first_eligible_replica(const struct world *world, uint32_t version,
                                       const struct log_place *p, uint32_t set)
{
    const struct kafka_metadata *v = kafka_metadata(world, version);
    for (uint32_t i = 0; i < v->nodes; i++) {
        uint32_t node = node_from(v, p->first, i);
        if ((p->replicas & set & bit(node)) != 0)
            return node;
    }
    return 0;
}

static bool set_partition_leader(struct log_place *p, uint32_t node)
{
    if (p->leader == node)
        return false;
    p->leader = node;
    p->epoch++;
    p->version++;
    return true;
}

/* Elects a new leader for a partition without a live one, if a replica is eligible. Returns
 * whether the leader changed. */
static bool elect_partition_leader(struct world *world, uint32_t id, uint32_t version,
                                   uint32_t place)
{
    struct log_place *p = log_place_at(world, version, place);
    uint32_t set = unfenced_node_set(world, version),
             node = first_eligible_replica(world, version, p, p->isr & set);
    if (p->leader != 0 && (bit(p->leader) & set & p->replicas) != 0)
        return false;
    if (node == 0 && parameter_get(world, id, KAFKA_BROKER_UNCLEAN) != 0 &&
        (node = first_eligible_replica(world, version, p, set)) != 0) {
        p->isr = bit(node);
        trace(world, id, TRACE_LOG_UNCLEAN, kafka_node_at(world, version, node)->component, 1);
    }
    return set_partition_leader(p, node);
}

static bool elect_all_partition_leaders(struct world *world, uint32_t id, uint32_t version)
{
    bool changed = false;
    for (uint32_t i = 0; i < kafka_metadata(world, version)->places; i++)
        changed |= elect_partition_leader(world, id, version, i);
    return changed;
}

/* Moves leadership back to preferred leaders that are in sync again
 * (auto.leader.rebalance.enable). */
static bool rebalance_preferred_leaders(struct world *world, uint32_t id, uint32_t version)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    uint32_t set = unfenced_node_set(world, version);
    bool changed = false;
    if (b->balance_ns + BALANCE_NS > world->now_ns)
        return false;
    b->balance_ns = world->now_ns;
    for (uint32_t i = 0; i < kafka_metadata(world, version)->places; i++) {
        struct log_place *p = log_place_at(world, version, i);
        if ((p->isr & set & bit(p->first)) != 0)
            changed |= set_partition_leader(p, p->first);
    }
    return changed;
}

/* --- Fencing brokers -------------------------------------------------------------------------- */

/* Fences a broker and removes it from every ISR in which it is not the last member. */
static void fence_broker(struct world *world, uint32_t version, uint32_t node)
{
    kafka_node_at(world, version, node)->fenced = 1;
    for (uint32_t i = 0; i < kafka_metadata(world, version)->places; i++) {
        struct log_place *p = log_place_at(world, version, i);
        if ((p->isr & bit(node)) == 0 || p->isr == bit(node))
            continue;
        p->isr &= ~bit(node);
        p->version++;
    }
}

static bool broker_session_has_expired(const struct world *world, uint32_t id,
                                       const struct kafka_node *node)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    uint32_t peer = peers_find(world, id, node->component);
    if (node->component == id)
        return false;
    return peer == 0 || kafka_broker_peer_at(world, b, peer)->beat_ns +
                                parameter_get(world, id, KAFKA_BROKER_SESSION_TIMEOUT) <=
                            world->now_ns;
}

static bool is_removed(const struct world *world, uint32_t id, const struct kafka_node *node)
{
    return node->component != 0 && node->component != id &&
           peers_find(world, id, node->component) == 0;
}

static bool fence_expired_brokers(struct world *world, uint32_t id, uint32_t version)
{
    bool changed = false;
    for (uint32_t i = 1; i <= kafka_metadata(world, version)->nodes; i++) {
        struct kafka_node *node = kafka_node_at(world, version, i);
        if (is_removed(world, id, node)) { /* Another component may reuse its ID. */
            node->component = 0;
            fence_broker(world, version, i);
            changed = true;
        }
        if (node->fenced != 0 || !broker_session_has_expired(world, id, node))
            continue;
        trace(world, id, TRACE_LOG_FENCED, node->component, 0);
        kafka_broker_log(world, id, "Fencing broker {0} because its session has timed out.",
                         node->component);
        fence_broker(world, version, i);
        changed = true;
    }
    return changed;
}

/* --- Replica assignment ----------------------------------------------------------------------- */

static uint32_t replication_factor_of(const struct world *world, uint32_t id, uint32_t place,
                                      uint32_t nodes)
{
    return place == 0 ? min_u32(OFFSETS_REPLICATION_FACTOR, nodes)
                      : (uint32_t)parameter_get(world, id, KAFKA_BROKER_REPLICATION_FACTOR);
}

static uint32_t count_of(uint32_t set)
{
    return (uint32_t)__builtin_popcount(set);
}

/* Adjusts the replica set to the replication factor. New replicas must catch up before they join
 * the ISR, and the leader is never removed. */
static bool copies(struct world *world, uint32_t id, uint32_t version, uint32_t place)
{
    const struct kafka_metadata *v = kafka_metadata(world, version);
    struct log_place *p = log_place_at(world, version, place);
    uint32_t before = p->replicas, wanted = replication_factor_of(world, id, place, v->nodes);
    if (wanted > v->nodes)
        return false;
    for (uint32_t i = 0; i < v->nodes && count_of(p->replicas) < wanted; i++)
        if (kafka_node_at(world, version, node_from(v, p->first, i))->component != 0)
            p->replicas |= bit(node_from(v, p->first, i));
    for (uint32_t i = v->nodes; i-- > 0 && count_of(p->replicas) > wanted;)
        if (node_from(v, p->first, i) != p->leader)
            p->replicas &= ~bit(node_from(v, p->first, i));
    if (p->replicas == before)
        return false;
    if ((p->isr & p->replicas) != 0)
        p->isr &= p->replicas;
    p->version++;
    return true;
}

static bool partitions(struct world *world, uint32_t id, uint32_t version)
{
    const struct kafka_metadata *v = kafka_metadata(world, version);
    uint32_t set = unfenced_node_set(world, version);
    bool changed = false;
    for (uint32_t i = 0; i < v->places; i++) {
        struct log_place *p = log_place_at(world, version, i);
        if (p->replicas != 0) {
            changed |= copies(world, id, version, i);
            continue;
        }
        if (count_of(set) < replication_factor_of(world, id, i, v->nodes))
            continue; /* InvalidReplicationFactor: the topic cannot be created yet. */
        p->first = node_from(v, 1, i == 0 ? 0 : i - 1);
        for (uint32_t k = 0;
             k < v->nodes && count_of(p->replicas) < replication_factor_of(world, id, i, v->nodes);
             k++)
            p->replicas |= bit(node_from(v, p->first, k)) & set;
        p->isr = p->replicas;
        changed = true;
    }
    return changed;
}

/* --- Metadata versions ------------------------------------------------------------------------ */

static uint32_t count_offline_partitions(const struct world *world, uint32_t version)
{
    uint32_t count = 0;
    for (uint32_t i = 1; i < kafka_metadata(world, version)->places; i++) {
        const struct log_place *p = log_place_at(world, version, i);
        count += p->replicas != 0 && p->leader == 0;
    }
    return count;
}

/* Returns an editable copy of the latest version, with a row for every configured partition. */
static uint32_t draft_metadata_version(struct world *world, uint32_t id, uint32_t more_nodes)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    const struct kafka_metadata last = *kafka_metadata(world, b->last);
    uint32_t wanted = 1 + (uint32_t)parameter_get(world, id, KAFKA_BROKER_PARTITIONS);
    return kafka_metadata_new(world, b->last, b->term, last.nodes + more_nodes,
                              last.places > wanted ? last.places : wanted);
}

/* Completes a draft and proposes it. Returns false and drops the draft if nothing changed. */
static bool propose_metadata_if_changed(struct world *world, uint32_t id, uint32_t version,
                                        bool changed)
{
    uint32_t last = kafka_broker_of(world, id)->last;
    changed |= partitions(world, id, version);
    changed |= elect_all_partition_leaders(world, id, version);
    if (!changed) {
        kafka_metadata_drop(world, version);
        return false;
    }
    uint32_t offline_count = count_offline_partitions(world, version);
    if (offline_count > count_offline_partitions(world, last))
        trace(world, id, TRACE_LOG_OFFLINE, offline_count, 0);
    quorum_propose(world, id, version);
    return true;
}

void controller_begin(struct world *world, uint32_t id)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    b->balance_ns = world->now_ns;
    for (uint32_t i = 1; i <= b->peers.count; i++)
        kafka_broker_peer_at(world, b, i)->beat_ns = world->now_ns; /* All sessions restart. */
}

static struct kafka_broker_plan plan_of(const struct world *world, uint32_t id)
{
    return (struct kafka_broker_plan){
        .version = kafka_broker_of(world, id)->last,
        .partitions = (uint32_t)parameter_get(world, id, KAFKA_BROKER_PARTITIONS),
        .copies = (uint32_t)parameter_get(world, id, KAFKA_BROKER_REPLICATION_FACTOR),
        .unclean = (uint32_t)parameter_get(world, id, KAFKA_BROKER_UNCLEAN)};
}

/* Returns whether a broker in the latest version has been removed or its session has expired. */
static bool any_broker_needs_fencing(const struct world *world, uint32_t id)
{
    uint32_t last = kafka_broker_of(world, id)->last;
    for (uint32_t i = 1; i <= kafka_metadata(world, last)->nodes; i++) {
        const struct kafka_node *node = kafka_node_at(world, last, i);
        if (is_removed(world, id, node) ||
            (node->fenced == 0 && broker_session_has_expired(world, id, node)))
            return true;
    }
    return false;
}

void controller_tick(struct world *world, uint32_t id)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    if (b->role != QUORUM_LEADER)
        return;
    const struct kafka_broker_plan plan = plan_of(world, id);
    if (memcmp(&plan, &b->fulfilled, sizeof plan) == 0 &&
        b->balance_ns + BALANCE_NS > world->now_ns && !any_broker_needs_fencing(world, id))
        return; /* Checking every partition would give the same result as last time. */
    uint32_t version = draft_metadata_version(world, id, 0);
    if (version == 0)
        return;
    bool changed = fence_expired_brokers(world, id, version);
    changed |= rebalance_preferred_leaders(world, id, version);
    if (!propose_metadata_if_changed(world, id, version, changed))
        b->fulfilled = plan;
}

/* --- Requests from brokers -------------------------------------------------------------------- */

/* A broker that registers with a new process generation has restarted, even if its session is
 * still valid. It is fenced first, so that leadership moves to other replicas. */
static bool register_broker_generation(struct world *world, uint32_t version, uint32_t node,
                                       uint32_t life)
{
    if (kafka_node_at(world, version, node)->life == life)
        return false;
    if (kafka_node_at(world, version, node)->fenced == 0)
        fence_broker(world, version, node);
    kafka_node_at(world, version, node)->life = life;
    return true;
}

void controller_handle_heartbeat(struct world *world, uint32_t id, uint32_t from,
                                 const struct message *what)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    uint32_t peer = peers_find(world, id, from), node = kafka_node_of(world, b->last, from);
    bool stops = what->flags != 0;
    if (b->role != QUORUM_LEADER)
        return;
    if (peer != 0)
        kafka_broker_peer_at(world, b, peer)->beat_ns = world->now_ns;
    if (node != 0 && kafka_node_at(world, b->last, node)->life == what->kafka.first &&
        kafka_node_at(world, b->last, node)->fenced == stops)
        return;
    uint32_t version = node == 0 && kafka_metadata(world, b->last)->nodes == KAFKA_BROKER_NODES_MAX
                           ? 0
                           : draft_metadata_version(world, id, node == 0);
    if (version == 0)
        return;
    if (node == 0) {
        node = kafka_metadata(world, version)->nodes;
        *kafka_node_at(world, version, node) = (struct kafka_node){.component = from, .fenced = 1};
    }
    if (register_broker_generation(world, version, node, what->kafka.first))
        elect_all_partition_leaders(world, id, version);
    if (stops && kafka_node_at(world, version, node)->fenced == 0)
        fence_broker(world, version, node);
    if (!stops && kafka_node_at(world, version, node)->fenced != 0) {
        kafka_node_at(world, version, node)->fenced = 0;
        trace(world, id, TRACE_LOG_UNFENCED, from, 0);
        kafka_broker_log(world, id, "The request from broker {0} to unfence has been granted.",
                         from);
    }
    propose_metadata_if_changed(world, id, version, true);
}

/* Handles a leader's request to change the ISR. */
void controller_alter(struct world *world, uint32_t id, uint32_t from, const struct message *what)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    uint32_t place = what->kafka.place, node = kafka_node_of(world, b->last, from);
    if (b->role != QUORUM_LEADER || node == 0 || place >= kafka_metadata(world, b->last)->places)
        return;
    const struct log_place *now = log_place_at(world, b->last, place);
    uint32_t set =
        what->kafka.first & now->replicas & (unfenced_node_set(world, b->last) | bit(node));
    if (now->leader != node || now->version != what->kafka.count || set == 0 || set == now->isr)
        return;
    uint32_t version = draft_metadata_version(world, id, 0);
    if (version == 0)
        return;
    log_place_at(world, version, place)->isr = set;
    log_place_at(world, version, place)->version++;
    propose_metadata_if_changed(world, id, version, true);
}

/* --- Newly added brokers, which are up immediately -------------------------------------------- */

static bool cluster_has_no_records(const struct world *world, uint32_t id)
{
    for (uint32_t i = 0; (i = kafka_broker_next(world, id, i)) != 0;) {
        const struct kafka_broker *b = kafka_broker_of(world, i);
        for (uint32_t place = 0; place < b->replicas.count; place++)
            if (replica_end(replica_at(world, b, place)) != 0)
                return false;
    }
    return true;
}

static uint32_t controller_of(struct world *world, uint32_t id)
{
    bool alone = true;
    for (uint32_t i = 0; (i = kafka_broker_next(world, id, i)) != 0;) {
        alone = alone && i == id;
        if (i != id && kafka_broker_serves(world, i) && component_at(world, i)->paused == 0 &&
            kafka_broker_of(world, i)->role == QUORUM_LEADER)
            return i;
    }
    if (!alone)
        return 0;
    struct kafka_broker *b = kafka_broker_of(world, id);
    b->term = 1;
    b->voted = id;
    b->role = QUORUM_LEADER;
    return id;
}

/* Adds the broker as if it had always been a member: every running broker gets the new metadata
 * at once, already on disk. */
void controller_register_new_broker(struct world *world, uint32_t id)
{
    uint32_t controller = controller_of(world, id);
    if (controller == 0)
        return; /* The broker registers once there is a controller. */
    uint32_t version = draft_metadata_version(world, controller, 1);
    if (version == 0)
        return;
    uint32_t node = kafka_metadata(world, version)->nodes;
    *kafka_node_at(world, version, node) = (struct kafka_node){.component = id, .life = 1};
    bool empty = cluster_has_no_records(world, id);
    for (uint32_t i = 0; empty && i < kafka_metadata(world, version)->places; i++) {
        struct log_place *p = log_place_at(world, version, i); /* Reassign it across all brokers. */
        *p = (struct log_place){.epoch = p->epoch, .version = p->version + 1};
    }
    partitions(world, controller, version);
    elect_all_partition_leaders(world, controller, version);
    for (uint32_t i = 0; (i = kafka_broker_next(world, id, i)) != 0;) {
        struct kafka_broker *b = kafka_broker_of(world, i);
        if (!kafka_broker_serves(world, i) || component_at(world, i)->paused != 0)
            continue;
        peers_connect_all(world, i);
        if (i == controller)
            controller_begin(world, i);
        b->term = kafka_broker_of(world, controller)->term;
        b->controller = controller;
        b->heard_ns = world->now_ns;
        b->last = b->synced = version;
        for (uint32_t k = 1; k <= b->peers.count; k++)
            kafka_broker_peer_at(world, b, k)->appended = version;
    }
    for (uint32_t i = 0; (i = kafka_broker_next(world, id, i)) != 0;)
        if (kafka_broker_serves(world, i) && component_at(world, i)->paused == 0)
            roles_apply_metadata(world, i, version);
}
