/* Detects whether a cluster is still converging, so that a console knows how long to wait. */
#include "sim/redis/cluster_view.h"
#include "sim/redis/store_state.h"

/* Returns the state of the node that a row describes, or NULL if that node no longer replies. */
static const struct cluster *running_peer(const struct world *world, const struct cluster_node *row)
{
    if (node_is(row, NODE_HANDSHAKE) || !is_cluster_node(world, row->component))
        return NULL;
    const struct component *component = component_at(world, row->component);
    const struct cluster *peer = cluster_of(world, row->component);
    return component->up && !component->paused && node_self(world, peer)->name == row->name ? peer
                                                                                            : NULL;
}

static bool has_news_to_learn(const struct world *world, const struct cluster *cluster,
                              const struct cluster_node *row)
{
    const struct cluster *peer = running_peer(world, row);
    if (peer == NULL)
        return node_is(row, NODE_HANDSHAKE);
    const struct cluster_node *actual = node_self(world, peer);
    uint32_t master =
        actual->master_index == 0
            ? 0
            : cluster_find_node(world, cluster, node_at(world, peer, actual->master_index)->name);
    if (row->slot_count < actual->slot_count || row->master_index != master)
        return true;
    for (uint32_t i = 2; i <= peer->nodes.count; i++) {
        const struct cluster_node *other = node_at(world, peer, i);
        if (running_peer(world, other) != NULL &&
            cluster_find_node(world, cluster, other->name) == 0 &&
            !cluster_is_banned(world, cluster, other->name))
            return true;
    }
    return false;
}

static bool has_failure_to_handle(const struct world *world, const struct cluster *cluster,
                                  const struct cluster_node *row)
{
    const struct cluster_node *self = node_self(world, cluster);
    uint32_t masters = 0, voters = 0, served = 0;
    for (uint32_t i = 1; i <= cluster->nodes.count; i++) {
        const struct cluster_node *node = node_at(world, cluster, i);
        uint32_t slots = running_peer(world, node) != NULL ? node->slot_count : 0;
        masters += node->slot_count != 0;
        voters += slots != 0;
        served += slots;
    }
    if (running_peer(world, row) != NULL)
        return node_is(row, NODE_PFAIL | NODE_FAIL) || (served == SLOTS && cluster->ok == 0);
    if (voters <= masters / 2 || row->slot_count == 0)
        return !node_is(row, NODE_PFAIL | NODE_FAIL);
    return !node_is(row, NODE_FAIL) || election_is_due(world, self->component, false);
}

static bool any_node_row(const struct world *world,
                         bool (*test)(const struct world *world, const struct cluster *cluster,
                                      const struct cluster_node *row))
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;) {
        const struct cluster *cluster = cluster_of(world, id);
        if (cluster == NULL || running_peer(world, node_self(world, cluster)) == NULL)
            continue;
        for (uint32_t i = 2; i <= cluster->nodes.count; i++)
            if (test(world, cluster, node_at(world, cluster, i)))
                return true;
    }
    return false;
}

bool cluster_is_gossiping(const struct world *world)
{
    return any_node_row(world, has_news_to_learn);
}

bool cluster_is_failing_over(const struct world *world)
{
    return any_node_row(world, has_failure_to_handle);
}
