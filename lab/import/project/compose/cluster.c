/*
 * Redis Cluster in a compose file: which nodes belong together, and how many are replicas.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/import/project/compose/world.h"

#define NODES_MOST 28u /* their names fit into one line */

/* The nodes that a service names for one cluster: REDIS_NODES of Bitnami's image, or the words of
 * `redis-cli --cluster create`; NULL: it names none.  `replicas` gets how many each master has. */
static const char *nodes_of(const struct compose *compose, const struct compose_service *service,
                            long *replicas)
{
    const char *create = strstr(service->command, "--cluster create"),
               *option = strstr(service->command, "--cluster-replicas");
    const char *nodes = compose_store_variable(service, "NODES");
    if (create) {
        *replicas = option ? strtol(option + 18 + (option[18] == '='), NULL, 10) : 0;
        return create;
    }
    *replicas = 1;
    for (uint32_t i = 0; nodes[0] && i < compose->service_count; i++) {
        const struct compose_service *node = &compose->services[i];
        if (strcmp(compose_store_variable(node, "NODES"), nodes) != 0)
            continue;
        compose_store_variable(node, "CLUSTER_CREATOR");
        if (compose_store_variable(node, "CLUSTER_REPLICAS")[0])
            *replicas = strtol(compose_store_variable(node, "CLUSTER_REPLICAS"), NULL, 10);
    }
    return service->cluster && nodes[0] ? nodes : NULL;
}

/* Of the nodes without a cluster those that `named` names; NULL: all.  `replicas` below 0: with six
 * or more nodes, half of them. */
static void cluster_make(struct compose *compose, const char *named, long replicas)
{
    uint32_t places[NODES_MOST], count = 0, nodes = 0, put = 0;
    for (uint32_t i = 0; i < compose->service_count; i++) {
        const struct compose_service *node = &compose->services[i];
        if (!node->cluster || node->group || node->made == 0 || nodes + node->made > NODES_MOST ||
            (named && !compose_is_named(compose, named, i)))
            continue;
        places[count++] = i;
        nodes += node->made;
    }
    if (nodes < 3)
        return;
    uint32_t masters = replicas < 0 ? (nodes >= 6 ? (nodes + 1) / 2 : nodes)
                                    : nodes / ((uint32_t)(replicas % NODES_MOST) + 1);
    masters = masters < 3 ? 3 : masters;
    fputs("cluster create ", compose->import->world);
    for (uint32_t i = 0; i < count; i++) {
        struct compose_service *node = &compose->services[places[i]];
        node->group = places[0] + 1;
        node->user = i == 0 ? node->user : NULL;
        for (uint32_t j = 0; j < node->made; j++, put++)
            fprintf(compose->import->world, "%s%s",
                    put == 0         ? ""
                    : put == masters ? " replicas="
                                     : ",",
                    node->names[j]);
    }
    fputc('\n', compose->import->world);
}

void compose_clusters_make(struct compose *compose)
{
    for (uint32_t i = 0; i < compose->service_count; i++) {
        long replicas;
        const char *named =
            compose->services[i].group ? NULL : nodes_of(compose, &compose->services[i], &replicas);
        if (named)
            cluster_make(compose, named, replicas);
    }
    cluster_make(compose, NULL, -1);
}
