/*
 * Read-only view of a Redis Cluster for screens and reports: the slots that each node serves, and
 * each node's view of the others.
 */
#ifndef SIM_REDIS_CLUSTER_VIEW_H
#define SIM_REDIS_CLUSTER_VIEW_H

#include "sim/engine/world.h"

/* A master and its slots, as seen by the node that knows the newest epoch. */
struct cluster_master_info {
    uint32_t node;
    uint32_t first, slots;        /* The first slot and the number of slots. */
    uint64_t commands_per_second; /* Commands in the last second. */
    bool up;                      /* The process is running and not paused. */
    bool serving; /* False if the master refuses requests for its slots or is down. */
};

enum cluster_peer_status {
    PEER_STATUS_OK,
    PEER_STATUS_PFAIL /* fail? */,
    PEER_STATUS_FAIL /* fail */
};

/* Returns true if the server is a cluster node. */
bool is_cluster_node(const struct world *world, uint32_t id);
/* Fills in up to `max` masters in slot order. Returns the number of masters, or 0 if there is no
 * cluster. */
unsigned cluster_list_masters(const struct world *world, struct cluster_master_info *masters,
                              unsigned max);
/* Returns the master's `i`th replica, according to the replicas themselves, or 0 after the last. */
uint32_t cluster_replica(const struct world *world, uint32_t master, unsigned i);
enum cluster_peer_status cluster_peer_status(const struct world *world, uint32_t observer,
                                             uint32_t subject);
/* Returns true if the node's cluster_state is ok. */
bool cluster_state_is_ok(const struct world *world, uint32_t node);
/* Returns cluster_known_nodes, which is 1 until the node joins a cluster, or 0 for other servers.
 */
uint32_t cluster_known_nodes(const struct world *world, uint32_t id);
/* Returns the number of other running nodes that list this node in CLUSTER NODES. */
uint32_t cluster_count_listing(const struct world *world, uint32_t id);
/* Returns the number of running nodes that have run CLUSTER FORGET for this node, and that either
 * list it again or do not. */
uint32_t cluster_count_forgetting(const struct world *world, uint32_t id, bool lists_again);
/* Returns true during a handshake, and while a running node has yet to learn of another running
 * node, its role or its slots. A network partition can keep this true. */
bool cluster_is_gossiping(const struct world *world);
/* Returns true from a node's death until the others have detected it, any possible failover has
 * finished and cluster_state has followed. */
bool cluster_is_failing_over(const struct world *world);

/* Appends the contents of a cluster node's nodes.conf, even if the node is down. */
void cluster_append_nodes_file(struct text *text, struct world *world, uint32_t id);

struct cluster_node_id {
    char string[41];
};
/* Returns CLUSTER MYID, even if the node is down, or "" if the server is not a cluster node. */
struct cluster_node_id cluster_node_id(const struct world *world, uint32_t id);
/* Replaces `id` with the next node's ID, or returns false after the last. *cursor starts at 0. */
bool cluster_next_node_id(const struct world *world, uint32_t *cursor, struct text *id);
/* Returns the node that MOVED would name in reply to a Redis command, and sets *slot. Returns 0 if
 * the reply would not be MOVED. */
uint32_t cluster_redirect_target(const struct world *world, uint32_t id, const struct command *args,
                                 uint32_t *slot);

#endif
