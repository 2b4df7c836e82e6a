/* What `redis-cli --cluster` knows about a cluster (the cluster manager of redis-cli 7.0). */
#ifndef SIM_SHELL_TOOLS_CLUSTER_MANAGER_H
#define SIM_SHELL_TOOLS_CLUSTER_MANAGER_H

#include "sim/redis/cluster_view.h"
#include "sim/redis/store_state.h"
#include "sim/shell_tools/cluster_cli.h"
#include "sim/shell_tools/internal.h"

struct manager_node {
    uint32_t id;
    const char *typed; /* The address as it was typed, or NULL if another node reported it. */
};

struct cluster_manager {
    const struct shell_run *run;
    const struct cluster_cli_options *options;
    struct world *world;
    struct text *text;
    char address[100]; /* Storage for an address that was typed as two words. */
    unsigned count;
    struct manager_node nodes[REDIS_CLUSTER_NODES_MAX]; /* The nodes that could be reached. */
};

static inline const char *manager_operand(const struct cluster_manager *manager, unsigned i)
{
    return command_word(manager->run->words, manager->options->first + i);
}
static inline const struct cluster_node *manager_self(const struct cluster_manager *manager,
                                                      const struct manager_node *node)
{
    return node_self(manager->world, cluster_of(manager->world, node->id));
}

/* A function that returns false or 0 has printed redis-cli's error. */

struct label manager_address(const struct cluster_manager *manager,
                             const struct manager_node *node);
bool manager_require_port(const struct cluster_manager *manager, const char *address);
/* Returns the server at HOST:PORT. */
uint32_t manager_connect(const struct cluster_manager *manager, const char *address);
bool manager_require_empty(const struct cluster_manager *manager, const struct manager_node *node);
/* Fills `nodes` with the node at the address and the reachable nodes that it knows. */
bool manager_load(struct cluster_manager *manager, const char *address);
/* Returns the ID of the node's master, or 0. */
uint64_t manager_master_name(const struct cluster_manager *manager,
                             const struct manager_node *node);
unsigned manager_count_replicas(const struct cluster_manager *manager,
                                const struct manager_node *master);
void manager_print_info(const struct cluster_manager *manager);
bool manager_check(const struct cluster_manager *manager);
bool manager_create(struct cluster_manager *manager);

#endif
