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

#endif
