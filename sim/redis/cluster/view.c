/* Combines the cluster nodes' state into the read-only view of sim/redis/cluster_view.h. */
#include "sim/redis/cluster_view.h"

#include "sim/redis/store_state.h"

bool cluster_has(const struct world *world, uint32_t store)
{
    return component_at(world, store)->kind == KIND_STORE && cluster_of(world, store) != NULL;
}

static bool cluster_node_is_running(const struct world *world, uint32_t node)
{
    return component_at(world, node)->up != 0 && component_at(world, node)->paused == 0;
}

/* Picks the node whose view is shown. Among the nodes that know others, it prefers a running one
 * and then the newest epoch. Returns 0 if there is no cluster. */
static uint32_t choose_reference_node(const struct world *world)
{
    uint32_t best = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;) {
        const struct cluster *cluster = cluster_of(world, id);
        if (cluster == NULL || cluster->nodes.count < 2)
            continue;
        bool better =
            best == 0 ||
            (cluster_node_is_running(world, id) && !cluster_node_is_running(world, best)) ||
            (cluster_node_is_running(world, id) == cluster_node_is_running(world, best) &&
             cluster->epoch > cluster_of(world, best)->epoch);
        best = better ? id : best;
    }
    return best;
}

struct seats {
    const struct world *world;
    const struct cluster *cluster;
    struct cluster_master_info *at;
    unsigned count, max;
};

static void add_range_to_master(void *user, uint32_t first, uint32_t last, uint32_t row)
{
    struct seats *masters = user;
    uint32_t node = node_at(masters->world, masters->cluster, row)->component, to;
    for (unsigned i = 0; i < masters->count && i < masters->max; i++)
        if (masters->at[i].node == node) {
            masters->at[i].slots += last - first + 1;
            return;
        }
    if (masters->count++ >= masters->max)
        return;
    struct cluster_master_info *master_info = &masters->at[masters->count - 1];
    *master_info =
        (struct cluster_master_info){.node = node,
                                     .first = first,
                                     .slots = last - first + 1,
                                     .up = cluster_node_is_running(masters->world, node)};
    if (!cluster_has(masters->world, node))
        return;
    master_info->per_second = master_info->up ? cluster_of(masters->world, node)->per_second : 0;
    master_info->answers = master_info->up && cluster_check_slot(masters->world, node, first, false,
                                                                 false, &to) == RESP_OK;
}

unsigned cluster_list_masters(const struct world *world, struct cluster_master_info *masters,
                              unsigned max)
{
    uint32_t reference = choose_reference_node(world);
    struct seats taken = {world, reference ? cluster_of(world, reference) : NULL, masters, 0, max};
    if (reference != 0)
        slots_each(taken.cluster, add_range_to_master, &taken);
    return taken.count;
}

uint32_t cluster_replica(const struct world *world, uint32_t master, unsigned i)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;) {
        const struct cluster *cluster = cluster_of(world, id);
        uint32_t of = cluster == NULL ? 0 : node_self(world, cluster)->of;
        if (of != 0 && node_at(world, cluster, of)->component == master && i-- == 0)
            return id;
    }
    return 0;
}

enum cluster_belief cluster_belief(const struct world *world, uint32_t by, uint32_t about)
{
    const struct cluster *cluster = cluster_of(world, by);
    for (uint32_t row = 2; cluster != NULL && row <= cluster->nodes.count; row++) {
        const struct cluster_node *node = node_at(world, cluster, row);
        if (node->component == about)
            return node_is(node, NODE_FAIL)    ? BELIEF_FAILED
                   : node_is(node, NODE_PFAIL) ? BELIEF_SUSPECTED
                                               : BELIEF_HEALTHY;
    }
    return BELIEF_HEALTHY;
}

bool cluster_state_is_ok(const struct world *world, uint32_t node)
{
    const struct cluster *cluster = cluster_of(world, node);
    return cluster != NULL && cluster->ok != 0;
}
