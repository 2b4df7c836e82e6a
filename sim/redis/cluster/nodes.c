/* Manages a cluster node's table of known nodes, which nodes.conf preserves across restarts. */
#include "sim/redis/store_state.h"

#include "sim/redis/server_log.h"

struct cluster *cluster_of(const struct world *world, uint32_t id)
{
    const struct store *redis = store_at(world, id);
    return redis->cluster == 0 ? NULL : arena_at(&world->region, redis->cluster);
}

uint64_t cluster_node_timeout_ms(const struct world *world, uint32_t id)
{
    return parameter_get(world, id, STORE_CLUSTER_NODE_TIMEOUT);
}

uint32_t cluster_find_node(const struct world *world, const struct cluster *cluster, uint64_t name)
{
    for (uint32_t node_index = 1; node_index <= cluster->nodes.count; node_index++)
        if (node_at(world, cluster, node_index)->name == name)
            return node_index;
    return 0;
}

uint32_t cluster_add_node(struct world *world, struct cluster *cluster, uint64_t name,
                          uint32_t component, unsigned flags)
{
    struct cluster_node *node = vector_push(&world->region, &cluster->nodes, sizeof *node);
    if (node == NULL)
        return 0;
    *node =
        (struct cluster_node){.name = name,
                              .component = component,
                              .machine = component_at(world, component)->machine,
                              .flags = flags & (NODE_MASTER | NODE_REPLICA | NODE_PFAIL |
                                                NODE_FAIL | NODE_HAD_REPLICAS | NODE_NO_FAILOVER)};
    return cluster->nodes.count;
}

/* Resets the node so that it knows only itself and serves no slots. */
static void reset_node_table(struct world *world, uint32_t id, struct cluster *cluster)
{
    uint64_t name = cluster->nodes.count == 0 ? stream_next(&cluster->random) | 1
                                              : node_self(world, cluster)->name;
    vector_clear(&world->region, &cluster->nodes);
    vector_clear(&world->region, &cluster->reports);
    memset(cluster->owner, 0, sizeof cluster->owner);
    cluster->owner_version++;
    cluster->epoch = cluster->vote_epoch = cluster->size = 0;
    cluster->election = (struct cluster_election){0};
    cluster->ok = 0;
    cluster_add_node(world, cluster, name, id, NODE_MASTER);
}

bool cluster_is_unassigned(const struct world *world, uint32_t id)
{
    const struct cluster *cluster = cluster_of(world, id);
    if (cluster == NULL || cluster->nodes.count == 0)
        return false;

    const struct cluster_node *self = node_self(world, cluster);
    return node_is(self, NODE_MASTER) && self->slot_count == 0;
}

void cluster_reset(struct world *world, uint32_t id, bool hard)
{
    struct cluster *cluster = cluster_of(world, id);
    for (uint32_t node_index = 2; node_index <= cluster->nodes.count; node_index++)
        bus_close_link(world, id, node_index);
    if (store_at(world, id)->repl.master != 0) {
        repl_order(world, id, 0, true);
        change_flush(world, id, 0, FLUSH_SYNC);
    }
    if (hard) {
        node_self(world, cluster)->name = stream_next(&cluster->random) | 1;
        redis_log_notice(world, id, "Node hard reset, now I'm %s",
                         REPL_ID(node_self(world, cluster)->name));
    }

    const uint64_t epoch = cluster->epoch, vote_epoch = cluster->vote_epoch;
    const uint64_t config_epoch = node_self(world, cluster)->config_epoch;
    reset_node_table(world, id, cluster);
    if (!hard && cluster->nodes.count != 0) {
        cluster->epoch = epoch;
        cluster->vote_epoch = vote_epoch;
        node_self(world, cluster)->config_epoch = config_epoch;
    }
    manual_failover_reset(world, id);
}

static struct cluster *cluster_new(struct world *world, uint32_t id)
{
    struct store *redis = store_at(world, id);
    redis->cluster = arena_take(&world->region, sizeof(struct cluster));
    struct cluster *cluster = cluster_of(world, id);
    if (cluster == NULL)
        return NULL; /* The region is full, so the simulation stops. */
    cluster->random = stream_of(world->seed, component_at(world, id)->name, "cluster");
    reset_node_table(world, id, cluster);
    return cluster;
}

/* Resets links and ping times. nodes.conf keeps roles, slots and FAIL flags. */
static void reset_nodes_after_restart(struct world *world, struct cluster *cluster)
{
    for (uint32_t node_index = 1; node_index <= cluster->nodes.count; node_index++) {
        struct cluster_node *node = node_at(world, cluster, node_index);
        node->link = 0;
        node->link_created_ms = node->data_received = node->orphaned_ms = 0;
        node->ping_sent = node->ping_sent != 0 ? cluster_ms(world) : 0;
        node->pong_received = node->pong_received != 0 ? cluster_ms(world) : 0;
    }
}

void cluster_start(struct world *world, uint32_t id)
{
    struct cluster *cluster = cluster_of(world, id);
    uint64_t disk_lost_ns = file_gone_ns(world, id);
    if (parameter_get(world, id, STORE_CLUSTER_ENABLED) == 0) {
        cluster_release(world, id);
        return;
    }
    if (cluster == NULL)
        cluster = cluster_new(world, id);
    else if (disk_lost_ns != 0 && disk_lost_ns >= cluster->started_ns) {
        node_self(world, cluster)->name = stream_next(&cluster->random) | 1;
        reset_node_table(world, id, cluster); /* nodes.conf was lost with the disk. */
    } else
        reset_nodes_after_restart(world, cluster);
    if (cluster == NULL)
        return;
    vector_clear(&world->region, &cluster->reports);
    vector_clear(&world->region, &cluster->bans);
    cluster_handshakes_expire(world, id, true);
    cluster->election = (struct cluster_election){0};
    cluster->manual = (struct manual_failover){.offset = UINT64_MAX};
    cluster->ok = cluster->read_only = cluster->todo = 0;
    cluster->first_check_ms = cluster->minority_ms = 0;
    /* Real nodes do not start at the same moment, so their once-per-second work is staggered. */
    cluster->cron_runs = stream_below(&cluster->random, 10);
    cluster->started_ns = world->now_ns;
    cluster_update_state(world, id);
}

void cluster_end(struct world *world, uint32_t id)
{
    struct cluster *cluster = cluster_of(world, id);
    for (uint32_t node_index = 1; cluster != NULL && node_index <= cluster->nodes.count;
         node_index++)
        node_at(world, cluster, node_index)->link = 0;
    if (cluster != NULL)
        cluster->ok = 0;
}

void cluster_release(struct world *world, uint32_t id)
{
    struct store *redis = store_at(world, id);
    struct cluster *cluster = cluster_of(world, id);
    if (cluster == NULL)
        return;
    vector_clear(&world->region, &cluster->nodes);
    vector_clear(&world->region, &cluster->reports);
    vector_clear(&world->region, &cluster->bans);
    arena_give(&world->region, redis->cluster, sizeof *cluster);
    redis->cluster = 0;
}
