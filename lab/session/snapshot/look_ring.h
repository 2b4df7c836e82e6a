/* How the world's first load balancer divides the client addresses among its servers. */
#ifndef LAB_SESSION_SNAPSHOT_LOOK_RING_H
#define LAB_SESSION_SNAPSHOT_LOOK_RING_H

#include "sim/engine/world.h"

#define RING_SAMPLES     100
#define RING_MAX_SERVERS 16
#define RING_MAX_CHANGES 4
#define RING_NEXT_POINTS 3
#define RING_MAX_KEYS    5000 /* Each key costs a lookup in every snapshot. */

/* The owners of evenly spaced positions on a ring.  A modulo hash repeats after a few values, so
 * its samples are consecutive addresses instead. */
struct hash_owners {
    uint32_t policy;                /* enum balancer_policy */
    uint32_t servers[RING_SAMPLES]; /* Components; 0 if no server is usable. */
};

struct look_ring {
    uint32_t balancer; /* 0 if there is none, or if it has too many servers. */
    bool hashes;       /* Its policy chooses by the address. */
    bool has_keys;     /* It hashes, and has at most RING_MAX_KEYS client addresses. */
    struct hash_owners owners;
    uint32_t server_count;
    struct ring_server {
        uint32_t id, keys;
    } servers[RING_MAX_SERVERS];
    /* On a ring, the client with the highest rate among those that have a single address. */
    struct {
        uint32_t client, server, hash;   /* `client` is 0 if there is none. */
        uint32_t next[RING_NEXT_POINTS]; /* The servers of the points from its owner's on. */
    } hot;
};

void look_ring_take(struct look_ring *ring, struct world *world);

/* The latest assignments that differed from each other, oldest first. */
struct ring_history {
    uint32_t count;
    struct ring_change {
        uint64_t time_ns;
        struct hash_owners owners;
    } changes[RING_MAX_CHANGES];
};

void ring_history_sample(struct ring_history *history, const struct world *world);
void ring_history_rewind(struct ring_history *history, uint64_t time_ns);
/* Returns the assignment that `now` replaced, or NULL if there is none with the same policy. */
const struct hash_owners *ring_history_previous(const struct ring_history *history,
                                                const struct hash_owners *now, uint64_t now_ns);

#endif
