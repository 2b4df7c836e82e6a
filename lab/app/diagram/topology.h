/*
 * Computes each component's position in the diagram. Components connected by calls or replication
 * form a lane, and a component's tier is the number of calls between it and a client.
 */
#ifndef LAB_APP_TOPOLOGY_H
#define LAB_APP_TOPOLOGY_H

#include "lab/session/snapshot/look.h"

/* Ways to trade columns for rows. */
enum topology_fold {
    FOLD_UNCONNECTED = 1, /* Sentinels and others without calls get a lane instead of a tier. */
    FOLD_CLIENT = 2,      /* A single client is placed above the only component that it calls. */
    FOLD_REPLICAS = 4,    /* Replicas are placed below their primary. */
    FOLD_STRIP = 8        /* The components without calls form the last lane, in a single tier. */
};

struct topology {
    struct topology_node {
        const struct part *component;
        int lane, tier;
    } nodes[LOOK_PARTS]; /* Sorted by lane, then by tier. */
    int count, lanes, tiers, connected_lanes;
};

/* `skipped` has an entry for each component of the snapshot, and may be NULL. */
void topology_build(struct topology *topology, const struct look *snapshot, unsigned folds,
                    const bool *skipped);

#endif
