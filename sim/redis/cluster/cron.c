/*
 * The cluster's periodic work, which runs ten times per second to open links, send pings and detect
 * unresponsive nodes (clusterCron of Redis 7.0).
 */
#include "sim/redis/store_state.h"

#include "sim/redis/server_log.h"

#define CRON_RUNS_PER_SECOND 10u
#define PING_SAMPLE_SIZE     5u
#define ORPHANED_FOR_MS      5000u

/* Once per second, samples five nodes and pings the one whose last PONG is the oldest. */
static void ping_random_node(struct world *world, uint32_t id)
{
    struct cluster *cluster = cluster_of(world, id);
    uint32_t oldest = 0;
    for (unsigned i = 0; i < PING_SAMPLE_SIZE; i++) {
        uint32_t node_index = 1 + (uint32_t)stream_below(&cluster->random, cluster->nodes.count);
        const struct cluster_node *node = node_at(world, cluster, node_index);
        if (node_index == 1 || node->link == 0 || node->ping_sent != 0 ||
            node_is(node, NODE_HANDSHAKE))
            continue;
        if (oldest == 0 || node->pong_received < node_at(world, cluster, oldest)->pong_received)
            oldest = node_index;
    }
    if (oldest != 0)
        bus_ping(world, id, oldest);
}

/* Returns true if the node has just been marked PFAIL. */
static bool check_node_timeout(struct world *world, uint32_t id, uint32_t node_index)
{
    struct cluster *cluster = cluster_of(world, id);
    struct cluster_node *node = node_at(world, cluster, node_index);
    uint64_t now = cluster_ms(world), timeout = cluster_node_timeout_ms(world, id);
    uint64_t ping_age = now - node->ping_sent, data_age = now - node->data_received;
    if (node_is(node, NODE_HANDSHAKE | NODE_NOADDR))
        return false;
    if (node->link != 0 && now - node->link_created_ms > timeout && node->ping_sent != 0 &&
        ping_age > timeout / 2 && data_age > timeout / 2)
        bus_close_link(world, id,
                       node_index); /* Only the connection may be broken, so reconnect. */
    if (node->link != 0 && node->ping_sent == 0 && now - node->pong_received > timeout / 2) {
        bus_ping(world, id, node_index);
        return false;
    }
    if (cluster->manual.replica == node_index && node->link != 0) {
        bus_ping(world, id, node_index);
        return false;
    }
    if (node->ping_sent == 0 || (ping_age < data_age ? ping_age : data_age) <= timeout ||
        node_is(node, NODE_PFAIL | NODE_FAIL))
        return false;
    node->flags |= NODE_PFAIL;
    trace(world, id, TRACE_NODE_SILENT, node->component, 0);
    return true;
}

/* --- Replica migration to orphaned masters ---------------------------------------------------- */

static uint32_t count_healthy_replicas(const struct world *world, const struct cluster *cluster,
                                       uint32_t master)
{
    uint32_t count = 0;
    for (uint32_t node_index = 1; node_index <= cluster->nodes.count; node_index++) {
        const struct cluster_node *node = node_at(world, cluster, node_index);
        count += node->master_index == master && !node_is(node, NODE_PFAIL | NODE_FAIL);
    }
    return count;
}

/* Returns true if this node has the smallest ID among the replicas of the masters with the most
 * replicas. */
static bool is_migration_candidate(const struct world *world, const struct cluster *cluster,
                                   uint32_t max_replicas)
{
    uint64_t name = node_self(world, cluster)->name;
    for (uint32_t node_index = 2; node_index <= cluster->nodes.count; node_index++) {
        const struct cluster_node *node = node_at(world, cluster, node_index);
        if (node->master_index != 0 && node->name < name &&
            count_healthy_replicas(world, cluster, node->master_index) == max_replicas)
            return false;
    }
    return true;
}

static void migrate_to_orphaned_master(struct world *world, uint32_t id)
{
    struct cluster *cluster = cluster_of(world, id);
    uint32_t max_replicas = 0, target = 0;
    for (uint32_t node_index = 2; node_index <= cluster->nodes.count; node_index++) {
        struct cluster_node *node = node_at(world, cluster, node_index);
        uint32_t healthy =
            node_is(node, NODE_MASTER) ? count_healthy_replicas(world, cluster, node_index) : 0;
        bool orphaned = node_is(node, NODE_MASTER) && !node_is(node, NODE_FAIL) &&
                        node_is(node, NODE_HAD_REPLICAS) && healthy == 0 && node->slot_count != 0;
        node->orphaned_ms = !orphaned                ? 0
                            : node->orphaned_ms != 0 ? node->orphaned_ms
                                                     : cluster_ms(world);
        if (orphaned && target == 0 && cluster_ms(world) - node->orphaned_ms > ORPHANED_FOR_MS)
            target = node_index;
        max_replicas = healthy > max_replicas ? healthy : max_replicas;
    }
    uint32_t master_index = node_self(world, cluster)->master_index;
    if (cluster->ok == 0 || target == 0 || max_replicas < 2 || master_index == 0 ||
        count_healthy_replicas(world, cluster, master_index) != max_replicas ||
        !is_migration_candidate(world, cluster, max_replicas))
        return;
    redis_log_warning(world, id, "Migrating to orphaned master");
    cluster_set_master(world, id, target);
}

/* --- Entry points ----------------------------------------------------------------------------- */

void cluster_cron(struct world *world, uint32_t id)
{
    struct cluster *cluster = cluster_of(world, id);
    bool changed = false;
    if (cluster == NULL)
        return;
    struct cluster_node *self = node_self(world, cluster);
    bool no_failover = parameter_get(world, id, STORE_CLUSTER_REPLICA_NO_FAILOVER) != 0;
    self->flags =
        (self->flags & ~(uint32_t)NODE_NO_FAILOVER) | (no_failover ? NODE_NO_FAILOVER : 0);
    cluster_handshakes_expire(world, id, false);
    for (uint32_t node_index = 2; node_index <= cluster->nodes.count; node_index++)
        if (node_at(world, cluster, node_index)->link == 0)
            bus_connect(world, id, node_index);
    if (++cluster->cron_runs % CRON_RUNS_PER_SECOND == 0) {
        ping_random_node(world, id);
        cluster->commands_per_second = store_at(world, id)->commands - cluster->commands;
        cluster->commands = store_at(world, id)->commands;
    }
    for (uint32_t row = 2; row <= cluster->nodes.count; row++)
        changed = check_node_timeout(world, id, row) || changed;
    if (cluster->manual.deadline_ms != 0 && cluster->manual.deadline_ms < cluster_ms(world)) {
        redis_log_warning(world, id, "Manual failover timed out.");
        manual_failover_reset(world, id);
    }
    if (node_is(self, NODE_REPLICA)) {
        manual_failover_step(world, id);
        election_step(world, id);
        migrate_to_orphaned_master(world, id);
    }
    if (changed || cluster->ok == 0)
        cluster_update_state(world, id);
}

void cluster_before_sleep(struct world *world, uint32_t id)
{
    struct cluster *cluster = cluster_of(world, id);
    if (cluster == NULL || cluster->todo == 0)
        return;
    uint32_t todo = cluster->todo;
    cluster->todo = 0;
    if ((todo & TODO_MANUAL) != 0)
        manual_failover_step(world, id);
    if ((todo & (TODO_MANUAL | TODO_ELECTION)) != 0)
        election_step(world, id);
    if ((todo & TODO_STATE) != 0)
        cluster_update_state(world, id);
}
