/*
 * A cluster for who looks at the world: what its nodes serve, and what each believes of the others.
 */
#ifndef SIM_REDIS_CLUSTER_VIEW_H
#define SIM_REDIS_CLUSTER_VIEW_H

#include "sim/engine/world.h"

/* A master with its slots, as the node that knows the newest epoch sees it. */
struct cluster_seat {
    uint32_t node;
    uint32_t first, slots; /* its first slot, and how many it has */
    uint64_t per_second;   /* commands in the last second */
    bool up;               /* its process runs, and is not paused */
    bool answers;          /* requests for its slots; false: it refuses them, or is gone */
};

enum cluster_belief { BELIEF_WELL, BELIEF_SILENT /* fail? */, BELIEF_FAILED /* fail */ };

bool cluster_has(const struct world *world, uint32_t store); /* it is a node of a cluster */
/* The masters in the order of their slots, `most` of them; how many there are.  0: no cluster. */
unsigned cluster_seats(const struct world *world, struct cluster_seat *seats, unsigned most);
/* The i-th replica of a node, as that node's replicas say themselves; 0: there is no more. */
uint32_t cluster_replica(const struct world *world, uint32_t master, unsigned i);
enum cluster_belief cluster_belief(const struct world *world, uint32_t by, uint32_t about);
bool cluster_says_ok(const struct world *world, uint32_t node); /* its cluster_state */

#endif
