/*
 * Imports Redis Cluster from a compose file by finding which nodes belong together and how many of
 * them are replicas.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/tools/import/project/compose/world.h"

#define MAX_CLUSTER_NODES 28u /* The node names must fit on one line. */

/* Returns the cluster nodes that a service lists, either in REDIS_NODES (Bitnami's image) or
 * after `redis-cli --cluster create`, or NULL if it lists none. Sets `replicas` to the number of
 * replicas per master. */
static const char *listed_cluster_nodes(const struct compose *compose,
                                        const struct compose_service *service, long *replicas)
{
    const char *create = strstr(service->command, "--cluster create"),
               *option = strstr(service->command, "--cluster-replicas");
    const char *nodes = compose_redis_variable(service, "NODES");
    if (create) {
        *replicas = option ? strtol(option + 18 + (option[18] == '='), NULL, 10) : 0;
        return create;
    }
    *replicas = 1;
    for (uint32_t i = 0; nodes[0] && i < compose->service_count; i++) {
        const struct compose_service *node = &compose->services[i];
        if (strcmp(compose_redis_variable(node, "NODES"), nodes) != 0)
            continue;
        compose_redis_variable(node, "CLUSTER_CREATOR");
        if (compose_redis_variable(node, "CLUSTER_REPLICAS")[0])
            *replicas = strtol(compose_redis_variable(node, "CLUSTER_REPLICAS"), NULL, 10);
    }
    return service->cluster && nodes[0] ? nodes : NULL;
}

/* Creates a cluster from the unassigned nodes in `node_list`, or from all of them if it is NULL.
 * If `replicas` is negative, half of the nodes become replicas when there are six or more. */
static void create_cluster(struct compose *compose, const char *node_list, long replicas)
{
    uint32_t indexes[MAX_CLUSTER_NODES], count = 0, nodes = 0, written = 0;
    for (uint32_t i = 0; i < compose->service_count; i++) {
        const struct compose_service *node = &compose->services[i];
        if (!node->cluster || node->group || node->component_count == 0 ||
            nodes + node->component_count > MAX_CLUSTER_NODES ||
            (node_list && !compose_is_named(compose, node_list, i)))
            continue;
        indexes[count++] = i;
        nodes += node->component_count;
    }
    if (nodes < 3)
        return;
    uint32_t masters = replicas < 0 ? (nodes >= 6 ? (nodes + 1) / 2 : nodes)
                                    : nodes / ((uint32_t)(replicas % MAX_CLUSTER_NODES) + 1);
    masters = masters < 3 ? 3 : masters;
    fputs("cluster create ", compose->import->world);
    for (uint32_t i = 0; i < count; i++) {
        struct compose_service *node = &compose->services[indexes[i]];
        node->group = indexes[0] + 1;
        node->workload = i == 0 ? node->workload : NULL;
        for (uint32_t j = 0; j < node->component_count; j++, written++)
            fprintf(compose->import->world, "%s%s",
                    written == 0         ? ""
                    : written == masters ? " replicas="
                                         : ",",
                    node->names[j]);
    }
    fputc('\n', compose->import->world);
}

void compose_clusters_make(struct compose *compose)
{
    for (uint32_t i = 0; i < compose->service_count; i++) {
        long replicas;
        const char *node_list =
            compose->services[i].group
                ? NULL
                : listed_cluster_nodes(compose, &compose->services[i], &replicas);
        if (node_list)
            create_cluster(compose, node_list, replicas);
    }
    create_cluster(compose, NULL, -1);
}
