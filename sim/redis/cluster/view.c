/* Combines the cluster nodes' state into the read-only view of sim/redis/cluster_view.h. */
#include "sim/redis/cluster_view.h"

#include "sim/redis/store_state.h"

bool is_cluster_node(const struct world *world, uint32_t id)
{
    return component_at(world, id)->kind == KIND_STORE && cluster_of(world, id) != NULL;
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
        bool is_better =
            best == 0 ||
            (cluster_node_is_running(world, id) && !cluster_node_is_running(world, best)) ||
            (cluster_node_is_running(world, id) == cluster_node_is_running(world, best) &&
             cluster->epoch > cluster_of(world, best)->epoch);
        best = is_better ? id : best;
    }
    return best;
}

struct master_list {
    const struct world *world;
    const struct cluster *cluster;
    struct cluster_master_info *items;
    unsigned count, max;
};

static void add_range_to_master(void *user, uint32_t first, uint32_t last, uint32_t node_index)
{
    struct master_list *masters = user;
    uint32_t node = node_at(masters->world, masters->cluster, node_index)->component, owner;
    for (unsigned i = 0; i < masters->count && i < masters->max; i++)
        if (masters->items[i].node == node) {
            masters->items[i].slots += last - first + 1;
            return;
        }
    if (masters->count++ >= masters->max)
        return;
    struct cluster_master_info *master_info = &masters->items[masters->count - 1];
    *master_info =
        (struct cluster_master_info){.node = node,
                                     .first = first,
                                     .slots = last - first + 1,
                                     .up = cluster_node_is_running(masters->world, node)};
    if (!is_cluster_node(masters->world, node))
        return;
    master_info->commands_per_second =
        master_info->up ? cluster_of(masters->world, node)->commands_per_second : 0;
    master_info->serving = master_info->up && cluster_check_slot(masters->world, node, first, false,
                                                                 false, &owner) == RESP_OK;
}

unsigned cluster_list_masters(const struct world *world, struct cluster_master_info *masters,
                              unsigned max)
{
    uint32_t reference = choose_reference_node(world);
    struct master_list list = {world, reference ? cluster_of(world, reference) : NULL, masters, 0,
                               max};
    if (reference != 0)
        slots_for_each_range(list.cluster, add_range_to_master, &list);
    return list.count;
}

uint32_t cluster_replica(const struct world *world, uint32_t master, unsigned i)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;) {
        const struct cluster *cluster = cluster_of(world, id);
        uint32_t master_index = cluster == NULL ? 0 : node_self(world, cluster)->master_index;
        if (master_index != 0 && node_at(world, cluster, master_index)->component == master &&
            i-- == 0)
            return id;
    }
    return 0;
}

enum cluster_peer_status cluster_peer_status(const struct world *world, uint32_t observer,
                                             uint32_t subject)
{
    const struct cluster *cluster = cluster_of(world, observer);
    for (uint32_t node_index = 2; cluster != NULL && node_index <= cluster->nodes.count;
         node_index++) {
        const struct cluster_node *node = node_at(world, cluster, node_index);
        if (node->component == subject)
            return node_is(node, NODE_FAIL)    ? PEER_STATUS_FAIL
                   : node_is(node, NODE_PFAIL) ? PEER_STATUS_PFAIL
                                               : PEER_STATUS_OK;
    }
    return PEER_STATUS_OK;
}

bool cluster_state_is_ok(const struct world *world, uint32_t node)
{
    const struct cluster *cluster = cluster_of(world, node);
    return cluster != NULL && cluster->ok != 0;
}

uint32_t cluster_known_nodes(const struct world *world, uint32_t id)
{
    return is_cluster_node(world, id) ? cluster_of(world, id)->nodes.count : 0;
}

uint32_t cluster_count_listing(const struct world *world, uint32_t id)
{
    uint32_t count = 0;
    if (!is_cluster_node(world, id))
        return 0;
    uint64_t name = node_self(world, cluster_of(world, id))->name;
    for (uint32_t other = 0; (other = component_next(world, other, KIND_STORE)) != 0;)
        count += is_cluster_node(world, other) && component_at(world, other)->up &&
                 cluster_find_node(world, cluster_of(world, other), name) > 1;
    return count;
}

struct cluster_node_id cluster_node_id(const struct world *world, uint32_t id)
{
    struct cluster_node_id name = {""};
    if (is_cluster_node(world, id))
        repl_id_add(&TEXT(name.string), node_self(world, cluster_of(world, id))->name);
    return name;
}

bool cluster_next_node_id(const struct world *world, uint32_t *cursor, struct text *id)
{
    while ((*cursor = component_next(world, *cursor, KIND_STORE)) != 0)
        if (is_cluster_node(world, *cursor)) {
            text_clear(id);
            text_add(id, cluster_node_id(world, *cursor).string);
            return true;
        }
    return false;
}
