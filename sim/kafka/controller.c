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

#define IMBALANCE_CHECK_INTERVAL_NS                                                                \
    (300 * SECOND_NS)                 /* leader.imbalance.check.interval.seconds                   \
                                       */
#define OFFSETS_REPLICATION_FACTOR 3u /* offsets.topic.replication.factor */

static uint32_t bit(uint32_t node)
{
    return 1u << (node - 1);
}

/* Returns the i-th node counted from `first`, wrapping around. */
static uint32_t node_after(const struct kafka_metadata *metadata, uint32_t first, uint32_t i)
{
    return 1 + (first - 1 + i) % metadata->node_count;
}

/* Returns the set of unfenced nodes. */
static uint32_t unfenced_node_set(const struct world *world, uint32_t version)
{
    uint32_t set = 0;
    for (uint32_t i = 1; i <= kafka_metadata(world, version)->node_count; i++)
        set |= kafka_node_at(world, version, i)->fenced == 0 ? bit(i) : 0;
    return set;
}

/* --- Leader election -------------------------------------------------------------------------- */

/* Returns the first replica that is in `set`, starting from the preferred leader, or 0 if there
 * is none. */
static uint32_t first_eligible_replica(const struct world *world, uint32_t version,
                                       const struct kafka_partition_state *p, uint32_t set)
{
    const struct kafka_metadata *metadata = kafka_metadata(world, version);
    for (uint32_t i = 0; i < metadata->node_count; i++) {
        uint32_t node = node_after(metadata, p->preferred_leader, i);
        if ((p->replicas & set & bit(node)) != 0)
            return node;
    }
    return 0;
}

static bool set_partition_leader(struct kafka_partition_state *p, uint32_t node)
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
                                   uint32_t partition)
{
    struct kafka_partition_state *p = kafka_partition_state_at(world, version, partition);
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
    for (uint32_t i = 0; i < kafka_metadata(world, version)->partition_count; i++)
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
    if (b->balance_ns + IMBALANCE_CHECK_INTERVAL_NS > world->now_ns)
        return false;
    b->balance_ns = world->now_ns;
    for (uint32_t i = 0; i < kafka_metadata(world, version)->partition_count; i++) {
        struct kafka_partition_state *p = kafka_partition_state_at(world, version, i);
        if ((p->isr & set & bit(p->preferred_leader)) != 0)
            changed |= set_partition_leader(p, p->preferred_leader);
    }
    return changed;
}

/* --- Fencing brokers -------------------------------------------------------------------------- */

/* Fences a broker and removes it from every ISR in which it is not the last member. */
static void fence_broker(struct world *world, uint32_t version, uint32_t node)
{
    kafka_node_at(world, version, node)->fenced = 1;
    for (uint32_t i = 0; i < kafka_metadata(world, version)->partition_count; i++) {
        struct kafka_partition_state *p = kafka_partition_state_at(world, version, i);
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
    return peer == 0 || kafka_broker_peer_at(world, b, peer)->last_heartbeat_ns +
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
    for (uint32_t i = 1; i <= kafka_metadata(world, version)->node_count; i++) {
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

static uint32_t replication_factor_of(const struct world *world, uint32_t id, uint32_t partition,
                                      uint32_t nodes)
{
    return partition == 0 ? min_u32(OFFSETS_REPLICATION_FACTOR, nodes)
                          : (uint32_t)parameter_get(world, id, KAFKA_BROKER_REPLICATION_FACTOR);
}

static uint32_t node_set_size(uint32_t set)
{
    return (uint32_t)__builtin_popcount(set);
}

/* Adjusts the replica set to the replication factor. New replicas must catch up before they join
 * the ISR, and the leader is never removed. */
static bool adjust_replica_set(struct world *world, uint32_t id, uint32_t version,
                               uint32_t partition)
{
    const struct kafka_metadata *metadata = kafka_metadata(world, version);
    struct kafka_partition_state *p = kafka_partition_state_at(world, version, partition);
    uint32_t old_replicas = p->replicas,
             wanted = replication_factor_of(world, id, partition, metadata->node_count);
    if (wanted > metadata->node_count)
        return false;
    for (uint32_t i = 0; i < metadata->node_count && node_set_size(p->replicas) < wanted; i++)
        if (kafka_node_at(world, version, node_after(metadata, p->preferred_leader, i))
                ->component != 0)
            p->replicas |= bit(node_after(metadata, p->preferred_leader, i));
    for (uint32_t i = metadata->node_count; i-- > 0 && node_set_size(p->replicas) > wanted;)
        if (node_after(metadata, p->preferred_leader, i) != p->leader)
            p->replicas &= ~bit(node_after(metadata, p->preferred_leader, i));
    if (p->replicas == old_replicas)
        return false;
    if ((p->isr & p->replicas) != 0)
        p->isr &= p->replicas;
    p->version++;
    return true;
}

static bool assign_replicas(struct world *world, uint32_t id, uint32_t version)
{
    const struct kafka_metadata *metadata = kafka_metadata(world, version);
    uint32_t set = unfenced_node_set(world, version);
    bool changed = false;
    for (uint32_t i = 0; i < metadata->partition_count; i++) {
        struct kafka_partition_state *p = kafka_partition_state_at(world, version, i);
        if (p->replicas != 0) {
            changed |= adjust_replica_set(world, id, version, i);
            continue;
        }
        if (node_set_size(set) < replication_factor_of(world, id, i, metadata->node_count))
            continue; /* InvalidReplicationFactor: the topic cannot be created yet. */
        p->preferred_leader = node_after(metadata, 1, i == 0 ? 0 : i - 1);
        for (uint32_t k = 0;
             k < metadata->node_count &&
             node_set_size(p->replicas) < replication_factor_of(world, id, i, metadata->node_count);
             k++)
            p->replicas |= bit(node_after(metadata, p->preferred_leader, k)) & set;
        p->isr = p->replicas;
        changed = true;
    }
    return changed;
}

/* --- Metadata versions ------------------------------------------------------------------------ */

static uint32_t count_offline_partitions(const struct world *world, uint32_t version)
{
    uint32_t count = 0;
    for (uint32_t i = 1; i < kafka_metadata(world, version)->partition_count; i++) {
        const struct kafka_partition_state *p = kafka_partition_state_at(world, version, i);
        count += p->replicas != 0 && p->leader == 0;
    }
    return count;
}

/* Returns an editable copy of the latest version, with a row for every configured partition. */
static uint32_t draft_metadata_version(struct world *world, uint32_t id, uint32_t extra_nodes)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    const struct kafka_metadata latest = *kafka_metadata(world, b->latest_version);
    uint32_t wanted = 1 + (uint32_t)parameter_get(world, id, KAFKA_BROKER_PARTITIONS);
    return kafka_metadata_new(world, b->latest_version, b->term, latest.node_count + extra_nodes,
                              latest.partition_count > wanted ? latest.partition_count : wanted);
}

/* Completes a draft and proposes it. Returns false and drops the draft if nothing changed. */
static bool propose_metadata_if_changed(struct world *world, uint32_t id, uint32_t version,
                                        bool changed)
{
    uint32_t latest = kafka_broker_of(world, id)->latest_version;
    changed |= assign_replicas(world, id, version);
    changed |= elect_all_partition_leaders(world, id, version);
    if (!changed) {
        kafka_metadata_drop(world, version);
        return false;
    }
    uint32_t offline_count = count_offline_partitions(world, version);
    if (offline_count > count_offline_partitions(world, latest))
        trace(world, id, TRACE_LOG_OFFLINE, offline_count, 0);
    quorum_propose(world, id, version);
    return true;
}

void controller_begin(struct world *world, uint32_t id)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    b->balance_ns = world->now_ns;
    for (uint32_t i = 1; i <= b->peers.count; i++)
        kafka_broker_peer_at(world, b, i)->last_heartbeat_ns =
            world->now_ns; /* All sessions restart. */
}

static struct kafka_assignment_inputs assignment_inputs_of(const struct world *world, uint32_t id)
{
    return (struct kafka_assignment_inputs){
        .version = kafka_broker_of(world, id)->latest_version,
        .partitions = (uint32_t)parameter_get(world, id, KAFKA_BROKER_PARTITIONS),
        .replication_factor = (uint32_t)parameter_get(world, id, KAFKA_BROKER_REPLICATION_FACTOR),
        .unclean = (uint32_t)parameter_get(world, id, KAFKA_BROKER_UNCLEAN)};
}

/* Returns whether a broker in the latest version has been removed or its session has expired. */
static bool any_broker_needs_fencing(const struct world *world, uint32_t id)
{
    uint32_t latest = kafka_broker_of(world, id)->latest_version;
    for (uint32_t i = 1; i <= kafka_metadata(world, latest)->node_count; i++) {
        const struct kafka_node *node = kafka_node_at(world, latest, i);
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
    const struct kafka_assignment_inputs inputs = assignment_inputs_of(world, id);
    if (memcmp(&inputs, &b->last_stable_inputs, sizeof inputs) == 0 &&
        b->balance_ns + IMBALANCE_CHECK_INTERVAL_NS > world->now_ns &&
        !any_broker_needs_fencing(world, id))
        return; /* Checking every partition would give the same result as last time. */
    uint32_t version = draft_metadata_version(world, id, 0);
    if (version == 0)
        return;
    bool changed = fence_expired_brokers(world, id, version);
    changed |= rebalance_preferred_leaders(world, id, version);
    if (!propose_metadata_if_changed(world, id, version, changed))
        b->last_stable_inputs = inputs;
}

/* --- Requests from brokers -------------------------------------------------------------------- */

/* A broker that registers with a new process generation has restarted, even if its session is
 * still valid. It is fenced first, so that leadership moves to other replicas. */
static bool register_broker_generation(struct world *world, uint32_t version, uint32_t node,
                                       uint32_t generation)
{
    if (kafka_node_at(world, version, node)->generation == generation)
        return false;
    if (kafka_node_at(world, version, node)->fenced == 0)
        fence_broker(world, version, node);
    kafka_node_at(world, version, node)->generation = generation;
    return true;
}

void controller_handle_heartbeat(struct world *world, uint32_t id, uint32_t from,
                                 const struct message *message)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    uint32_t peer = peers_find(world, id, from),
             node = kafka_node_of(world, b->latest_version, from);
    bool is_stopping = message->flags != 0;
    if (b->role != QUORUM_LEADER)
        return;
    if (peer != 0)
        kafka_broker_peer_at(world, b, peer)->last_heartbeat_ns = world->now_ns;
    if (node != 0 &&
        kafka_node_at(world, b->latest_version, node)->generation == message->kafka.first &&
        kafka_node_at(world, b->latest_version, node)->fenced == is_stopping)
        return;
    uint32_t version =
        node == 0 && kafka_metadata(world, b->latest_version)->node_count == KAFKA_BROKER_NODES_MAX
            ? 0
            : draft_metadata_version(world, id, node == 0);
    if (version == 0)
        return;
    if (node == 0) {
        node = kafka_metadata(world, version)->node_count;
        *kafka_node_at(world, version, node) = (struct kafka_node){.component = from, .fenced = 1};
    }
    if (register_broker_generation(world, version, node, message->kafka.first))
        elect_all_partition_leaders(world, id, version);
    if (is_stopping && kafka_node_at(world, version, node)->fenced == 0)
        fence_broker(world, version, node);
    if (!is_stopping && kafka_node_at(world, version, node)->fenced != 0) {
        kafka_node_at(world, version, node)->fenced = 0;
        trace(world, id, TRACE_LOG_UNFENCED, from, 0);
        kafka_broker_log(world, id, "The request from broker {0} to unfence has been granted.",
                         from);
    }
    propose_metadata_if_changed(world, id, version, true);
}

/* Handles a leader's request to change the ISR. */
void controller_alter_partition(struct world *world, uint32_t id, uint32_t from,
                                const struct message *message)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    uint32_t partition = message->kafka.index, node = kafka_node_of(world, b->latest_version, from);
    if (b->role != QUORUM_LEADER || node == 0 ||
        partition >= kafka_metadata(world, b->latest_version)->partition_count)
        return;
    const struct kafka_partition_state *current =
        kafka_partition_state_at(world, b->latest_version, partition);
    uint32_t set = message->kafka.first & current->replicas &
                   (unfenced_node_set(world, b->latest_version) | bit(node));
    if (current->leader != node || current->version != message->kafka.count || set == 0 ||
        set == current->isr)
        return;
    uint32_t version = draft_metadata_version(world, id, 0);
    if (version == 0)
        return;
    kafka_partition_state_at(world, version, partition)->isr = set;
    kafka_partition_state_at(world, version, partition)->version++;
    propose_metadata_if_changed(world, id, version, true);
}

/* --- Newly added brokers, which are up immediately -------------------------------------------- */

static bool cluster_has_no_records(const struct world *world, uint32_t id)
{
    for (uint32_t i = 0; (i = kafka_broker_next(world, id, i)) != 0;) {
        const struct kafka_broker *b = kafka_broker_of(world, i);
        for (uint32_t partition = 0; partition < b->replicas.count; partition++)
            if (replica_end(replica_at(world, b, partition)) != 0)
                return false;
    }
    return true;
}

static uint32_t find_or_become_controller(struct world *world, uint32_t id)
{
    bool is_only_broker = true;
    for (uint32_t i = 0; (i = kafka_broker_next(world, id, i)) != 0;) {
        is_only_broker = is_only_broker && i == id;
        if (i != id && kafka_broker_is_serving(world, i) && component_at(world, i)->paused == 0 &&
            kafka_broker_of(world, i)->role == QUORUM_LEADER)
            return i;
    }
    if (!is_only_broker)
        return 0;
    struct kafka_broker *b = kafka_broker_of(world, id);
    b->term = 1;
    b->voted_for = id;
    b->role = QUORUM_LEADER;
    return id;
}

/* Adds the broker as if it had always been a member: every running broker gets the new metadata
 * at once, already on disk. */
void controller_register_new_broker(struct world *world, uint32_t id)
{
    uint32_t controller = find_or_become_controller(world, id);
    if (controller == 0)
        return; /* The broker registers once there is a controller. */
    uint32_t version = draft_metadata_version(world, controller, 1);
    if (version == 0)
        return;
    uint32_t node = kafka_metadata(world, version)->node_count;
    *kafka_node_at(world, version, node) = (struct kafka_node){.component = id, .generation = 1};
    bool is_empty = cluster_has_no_records(world, id);
    for (uint32_t i = 0; is_empty && i < kafka_metadata(world, version)->partition_count; i++) {
        struct kafka_partition_state *p =
            kafka_partition_state_at(world, version, i); /* Reassign it across all brokers. */
        *p = (struct kafka_partition_state){.epoch = p->epoch, .version = p->version + 1};
    }
    assign_replicas(world, controller, version);
    elect_all_partition_leaders(world, controller, version);
    for (uint32_t i = 0; (i = kafka_broker_next(world, id, i)) != 0;) {
        struct kafka_broker *b = kafka_broker_of(world, i);
        if (!kafka_broker_is_serving(world, i) || component_at(world, i)->paused != 0)
            continue;
        peers_connect_all(world, i);
        if (i == controller)
            controller_begin(world, i);
        b->term = kafka_broker_of(world, controller)->term;
        b->controller = controller;
        b->last_contact_ns = world->now_ns;
        b->latest_version = b->synced_version = version;
        for (uint32_t k = 1; k <= b->peers.count; k++)
            kafka_broker_peer_at(world, b, k)->synced_version = version;
    }
    for (uint32_t i = 0; (i = kafka_broker_next(world, id, i)) != 0;)
        if (kafka_broker_is_serving(world, i) && component_at(world, i)->paused == 0)
            roles_apply_metadata(world, i, version);
}
