/* Manages a cluster node's table of known nodes, which nodes.conf preserves across restarts. */
#include "sim/redis/store_state.h"

struct cluster *cluster_of(const struct world *world, uint32_t id)
{
    const struct store *store = store_at(world, id);
    return store->cluster == 0 ? NULL : arena_at(&world->region, store->cluster);
}

uint64_t cluster_timeout(const struct world *world, uint32_t id)
{
    return parameter_get(world, id, STORE_CLUSTER_NODE_TIMEOUT);
}

uint32_t cluster_find(const struct world *world, const struct cluster *cluster, uint64_t name)
{
    for (uint32_t row = 1; row <= cluster->nodes.count; row++)
        if (node_at(world, cluster, row)->name == name)
            return row;
    return 0;
}

uint32_t cluster_add(struct world *world, struct cluster *cluster, uint64_t name,
                     uint32_t component, unsigned flags)
{
    struct cluster_node *node = vector_push(&world->region, &cluster->nodes, sizeof *node);
    if (node == NULL)
        return 0;
    *node = (struct cluster_node){
        .name = name,
        .component = component,
        .machine = component_at(world, component)->machine,
        .flags = flags & (NODE_MASTER | NODE_REPLICA | NODE_PFAIL | NODE_FAIL | NODE_NO_FAILOVER)};
    return cluster->nodes.count;
}

/* Resets the node so that it knows only itself and serves no slots. */
static void forget_all(struct world *world, uint32_t id, struct cluster *cluster)
{
    uint64_t name = cluster->nodes.count == 0 ? stream_next(&cluster->draws) | 1
                                              : node_self(world, cluster)->name;
    vector_clear(&world->region, &cluster->nodes);
    vector_clear(&world->region, &cluster->reports);
    memset(cluster->owner, 0, sizeof cluster->owner);
    cluster->version++;
    cluster->epoch = cluster->vote_epoch = cluster->size = 0;
    cluster->election = (struct cluster_election){0};
    cluster->ok = 0;
    cluster_add(world, cluster, name, id, NODE_MASTER);
}

void cluster_reset(struct world *world, uint32_t id)
{
    struct cluster *cluster = cluster_of(world, id);
    for (uint32_t row = 2; row <= cluster->nodes.count; row++)
        bus_drop(world, id, row);
    if (store_at(world, id)->repl.master != 0)
        repl_order(world, id, 0, true);
    forget_all(world, id, cluster);
    manual_end(world, id);
}

static struct cluster *cluster_new(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    store->cluster = arena_take(&world->region, sizeof(struct cluster));
    struct cluster *cluster = cluster_of(world, id);
    if (cluster == NULL)
        return NULL; /* The region is full, so the simulation stops. */
    cluster->draws = stream_of(world->seed, component_at(world, id)->name, "cluster");
    forget_all(world, id, cluster);
    return cluster;
}

/* Resets links and ping times. nodes.conf keeps roles, slots and FAIL flags. */
static void nodes_renew(struct world *world, struct cluster *cluster)
{
    for (uint32_t row = 1; row <= cluster->nodes.count; row++) {
        struct cluster_node *node = node_at(world, cluster, row);
        node->link = 0;
        node->linked = node->data_received = node->orphaned = 0;
        node->ping_sent = node->ping_sent != 0 ? cluster_ms(world) : 0;
        node->pong_received = node->pong_received != 0 ? cluster_ms(world) : 0;
    }
}

void cluster_start(struct world *world, uint32_t id)
{
    struct cluster *cluster = cluster_of(world, id);
    uint64_t gone_ns = file_gone_ns(world, id);
    if (parameter_get(world, id, STORE_CLUSTER_ENABLED) == 0) {
        cluster_release(world, id);
        return;
    }
    if (cluster == NULL)
        cluster = cluster_new(world, id);
    else if (gone_ns != 0 && gone_ns >= cluster->started_ns) {
        node_self(world, cluster)->name = stream_next(&cluster->draws) | 1;
        forget_all(world, id, cluster); /* nodes.conf was lost with the disk. */
    } else
        nodes_renew(world, cluster);
    if (cluster == NULL)
        return;
    vector_clear(&world->region, &cluster->reports);
    cluster->election = (struct cluster_election){0};
    cluster->manual = (struct cluster_manual){.offset = UINT64_MAX};
    cluster->ok = cluster->read_only = cluster->todo = 0;
    cluster->first = cluster->minority = 0;
    /* Real nodes do not start at the same moment, so their once-per-second work is staggered. */
    cluster->loops = stream_below(&cluster->draws, 10);
    cluster->started_ns = world->now_ns;
    cluster_update_state(world, id);
}

void cluster_end(struct world *world, uint32_t id)
{
    struct cluster *cluster = cluster_of(world, id);
    for (uint32_t row = 1; cluster != NULL && row <= cluster->nodes.count; row++)
        node_at(world, cluster, row)->link = 0;
    if (cluster != NULL)
        cluster->ok = 0;
}

void cluster_release(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    struct cluster *cluster = cluster_of(world, id);
    if (cluster == NULL)
        return;
    vector_clear(&world->region, &cluster->nodes);
    vector_clear(&world->region, &cluster->reports);
    arena_give(&world->region, store->cluster, sizeof *cluster);
    store->cluster = 0;
}
