/*
 * The cluster's periodic work, which runs ten times per second to open links, send pings and detect
 * unresponsive nodes (clusterCron of Redis 7.0).
 */
#include "sim/redis/store_state.h"

#define CRON_RUNS_PER_SECOND 10u
#define PING_SAMPLE_SIZE     5u
#define ORPHANED_FOR_MS      5000u

/* Once per second, samples five nodes and pings the one whose last PONG is the oldest. */
static void ping_random_node(struct world *world, uint32_t id)
{
    struct cluster *cluster = cluster_of(world, id);
    uint32_t oldest = 0;
    for (unsigned i = 0; i < PING_SAMPLE_SIZE; i++) {
        uint32_t row = 1 + (uint32_t)stream_below(&cluster->draws, cluster->nodes.count);
        const struct cluster_node *node = node_at(world, cluster, row);
        if (row == 1 || node->link == 0 || node->ping_sent != 0)
            continue;
        if (oldest == 0 || node->pong_received < node_at(world, cluster, oldest)->pong_received)
            oldest = row;
    }
    if (oldest != 0)
        bus_ping(world, id, oldest);
}

/* Returns true if the node has just been marked PFAIL. */
static bool node_check(struct world *world, uint32_t id, uint32_t row)
{
    struct cluster *cluster = cluster_of(world, id);
    struct cluster_node *node = node_at(world, cluster, row);
    uint64_t now = cluster_ms(world), timeout = cluster_timeout(world, id);
    uint64_t ping_age = now - node->ping_sent, silent = now - node->data_received;
    if (node->link != 0 && now - node->linked > timeout && node->ping_sent != 0 &&
        ping_age > timeout / 2 && silent > timeout / 2)
        bus_drop(world, id, row); /* Only the connection may be broken, so reconnect. */
    if (node->link != 0 && node->ping_sent == 0 && now - node->pong_received > timeout / 2) {
        bus_ping(world, id, row);
        return false;
    }
    if (cluster->manual.replica == row && node->link != 0) {
        bus_ping(world, id, row);
        return false;
    }
    if (node->ping_sent == 0 || (ping_age < silent ? ping_age : silent) <= timeout ||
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
    for (uint32_t row = 1; row <= cluster->nodes.count; row++) {
        const struct cluster_node *node = node_at(world, cluster, row);
        count += node->of == master && !node_is(node, NODE_PFAIL | NODE_FAIL);
    }
    return count;
}

/* Returns true if this node has the smallest ID among the replicas of the masters with the most
 * replicas. */
static bool is_migration_candidate(const struct world *world, const struct cluster *cluster,
                                   uint32_t max_replicas)
{
    uint64_t name = node_self(world, cluster)->name;
    for (uint32_t row = 2; row <= cluster->nodes.count; row++) {
        const struct cluster_node *node = node_at(world, cluster, row);
        if (node->of != 0 && node->name < name &&
            count_healthy_replicas(world, cluster, node->of) == max_replicas)
            return false;
    }
    return true;
}

static void replica_migrate(struct world *world, uint32_t id)
{
    struct cluster *cluster = cluster_of(world, id);
    uint32_t max_replicas = 0, target = 0;
    for (uint32_t row = 2; row <= cluster->nodes.count; row++) {
        struct cluster_node *node = node_at(world, cluster, row);
        uint32_t healthy =
            node_is(node, NODE_MASTER) ? count_healthy_replicas(world, cluster, row) : 0;
        bool orphaned = node_is(node, NODE_MASTER) && !node_is(node, NODE_FAIL) &&
                        node_is(node, NODE_HAD_REPLICAS) && healthy == 0 && node->slots != 0;
        node->orphaned = !orphaned ? 0 : node->orphaned != 0 ? node->orphaned : cluster_ms(world);
        if (orphaned && target == 0 && cluster_ms(world) - node->orphaned > ORPHANED_FOR_MS)
            target = row;
        max_replicas = healthy > max_replicas ? healthy : max_replicas;
    }
    uint32_t of = node_self(world, cluster)->of;
    if (cluster->ok == 0 || target == 0 || max_replicas < 2 || of == 0 ||
        count_healthy_replicas(world, cluster, of) != max_replicas ||
        !is_migration_candidate(world, cluster, max_replicas))
        return;
    component_log(world, id, "Migrating to orphaned master");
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
    bool never = parameter_get(world, id, STORE_CLUSTER_REPLICA_NO_FAILOVER) != 0;
    self->flags = (self->flags & ~(uint32_t)NODE_NO_FAILOVER) | (never ? NODE_NO_FAILOVER : 0);
    for (uint32_t row = 2; row <= cluster->nodes.count; row++)
        if (node_at(world, cluster, row)->link == 0)
            bus_connect(world, id, row);
    if (++cluster->loops % CRON_RUNS_PER_SECOND == 0) {
        ping_random_node(world, id);
        cluster->per_second = store_at(world, id)->commands - cluster->commands;
        cluster->commands = store_at(world, id)->commands;
    }
    for (uint32_t row = 2; row <= cluster->nodes.count; row++)
        changed = node_check(world, id, row) || changed;
    if (cluster->manual.end != 0 && cluster->manual.end < cluster_ms(world)) {
        component_log(world, id, "Manual failover timed out.");
        manual_end(world, id);
    }
    if (node_is(self, NODE_REPLICA)) {
        manual_step(world, id);
        election_step(world, id);
        replica_migrate(world, id);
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
        manual_step(world, id);
    if ((todo & (TODO_MANUAL | TODO_ELECTION)) != 0)
        election_step(world, id);
    if ((todo & TODO_STATE) != 0)
        cluster_update_state(world, id);
}
