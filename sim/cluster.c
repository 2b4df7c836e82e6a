/* Implements `cluster create`, which forms a Redis Cluster from the named servers. */
#include <string.h>

#include "sim/engine/need.h"
#include "sim/parts.h"
#include "sim/redis/store_state.h"

static const char usage[] = "cluster create A,B,C [replicas=D,E,F]";

/* Appends the Redis servers in a list of names to `nodes`. Returns false and sets the error if a
 * name is invalid or there are too many. */
static bool parse_cluster_nodes(struct world *world, const char *names, uint16_t arg_index,
                                uint32_t *nodes, unsigned *count, struct error *error)
{
    char name[NAME_BYTES];
    while (text_list_next(&names, name, sizeof name)) {
        uint32_t id = component_find(world, name);
        if (id == 0)
            return error_set(error, ERROR_NOTHING_NAMED, arg_index, name);
        if (component_at(world, id)->kind != KIND_STORE)
            return error_set(error, ERROR_CLUSTER_STORES, arg_index, name,
                             component_kind(world, id)->name);
        if (*count == REDIS_CLUSTER_NODES_MAX)
            return error_set(error, ERROR_EXTRA_WORD, arg_index, name, usage);
        nodes[(*count)++] = id;
    }
    return true;
}

bool act_cluster(struct world *world, const struct command *command, struct text *,
                 struct error *error)
{
    static const char prefix[] = "replicas=";
    uint32_t nodes[REDIS_CLUSTER_NODES_MAX];
    struct cluster_plan plan = {.nodes = nodes};
    if (!need_count(command, 3, 4, usage, error))
        return false;
    if (strcmp(command_word(command, 1), "create") != 0)
        return error_set(error, ERROR_EXTRA_WORD, 1, command_word(command, 1), usage);
    const char *replica_names = command->count > 3 ? command_word(command, 3) : "";
    if (replica_names[0] != 0 && strncmp(replica_names, prefix, sizeof prefix - 1) != 0)
        return error_set(error, ERROR_EXTRA_WORD, 3, replica_names, usage);
    replica_names += replica_names[0] != 0 ? sizeof prefix - 1 : 0;
    if (!parse_cluster_nodes(world, command_word(command, 2), 2, nodes, &plan.count, error))
        return false;
    plan.master_count = plan.count;
    return parse_cluster_nodes(world, replica_names, 3, nodes, &plan.count, error) &&
           cluster_create(world, &plan, error);
}
