/*
 * Sets up the state that redis-cli --cluster create produces: every node knows all others, the
 * slots are split evenly, and the replicas follow their masters.
 */
#include "sim/redis/store_state.h"

static bool check_node_can_join(const struct world *world, uint32_t id, struct error *error)
{
    const struct cluster *cluster = cluster_of(world, id);
    const char *name = component_at(world, id)->name;
    if (!store_is_up(world, id))
        return error_set(error, ERROR_NOT_UP, 2, name);
    if (cluster == NULL)
        return error_set(error, ERROR_CLUSTER_OFF, 2, name);
    if (cluster->nodes.count > 1 || store_at(world, id)->keys.keys != 0)
        return error_set(error, ERROR_CLUSTER_NOT_EMPTY, 2, name);
    return true;
}

static bool check_cluster_plan(const struct world *world, const struct cluster_plan *plan,
                               struct error *error)
{
    if (plan->master_count < CLUSTER_MASTERS_MIN)
        return error_set(error, ERROR_CLUSTER_FEW, 2, NULL);
    for (unsigned i = 0; i < plan->count; i++) {
        if (!check_node_can_join(world, plan->nodes[i], error))
            return false;
        for (unsigned j = 0; j < i; j++)
            if (plan->nodes[j] == plan->nodes[i])
                return error_set(error, ERROR_CLUSTER_TWICE, 2,
                                 component_at(world, plan->nodes[i])->name);
    }
    return true;
}

uint32_t cluster_plan_first_slot(const struct cluster_plan *plan, unsigned i)
{
    return (SLOTS * i * 2 + plan->master_count) / (2 * plan->master_count);
}

static unsigned planned_master(const struct cluster_plan *plan, unsigned replica)
{
    return plan->masters != NULL ? plan->masters[replica] : replica % plan->master_count;
}

/* Node i gets config epoch i + 1, as with SET-CONFIG-EPOCH. */
static void init_node_from_plan(struct world *world, const struct cluster_plan *plan, unsigned self)
{
    uint32_t id = plan->nodes[self];
    struct cluster *cluster = cluster_of(world, id);
    uint32_t node_indexes[REDIS_CLUSTER_NODES_MAX];
    for (unsigned i = 0; i < plan->count; i++) {
        uint32_t other = plan->nodes[i];
        uint64_t name = node_self(world, cluster_of(world, other))->name;
        node_indexes[i] =
            i == self ? 1 : cluster_add_node(world, cluster, name, other, NODE_MASTER);
        if (node_indexes[i] == 0)
            return;
    }
    cluster->epoch = plan->count;
    for (unsigned i = 0; i < plan->count; i++) {
        struct cluster_node *node = node_at(world, cluster, node_indexes[i]);
        node->config_epoch = i + 1;
        node->pong_received = node->data_received = cluster_ms(world);
        if (i < plan->master_count) {
            uint32_t end = cluster_plan_first_slot(plan, i + 1);
            for (uint32_t slot = cluster_plan_first_slot(plan, i); slot < end; slot++)
                slot_assign(world, cluster, slot, node_indexes[i]);
            continue;
        }
        uint32_t master = node_indexes[planned_master(plan, i)];
        node->flags = (node->flags & ~(uint32_t)NODE_MASTER) | NODE_REPLICA;
        node->master_index = master;
        node_at(world, cluster, master)->flags |= NODE_HAD_REPLICAS;
    }
}

bool cluster_create(struct world *world, const struct cluster_plan *plan, struct error *error)
{
    if (!check_cluster_plan(world, plan, error))
        return false;
    for (unsigned i = 0; i < plan->count; i++)
        init_node_from_plan(world, plan, i);
    for (unsigned i = 0; i < plan->count; i++) {
        uint32_t id = plan->nodes[i];
        struct cluster *cluster = cluster_of(world, id);
        /* Skip the startup delay, because redis-cli waits until all nodes have joined. */
        cluster->first_check_ms = 1;
        cluster_update_state(world, id);
        if (i >= plan->master_count)
            repl_order(world, id, plan->nodes[planned_master(plan, i)], true);
    }
    return true;
}
