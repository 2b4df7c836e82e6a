/* How the world's first load balancer divides the client addresses among its servers. */
#ifndef LAB_SESSION_SNAPSHOT_HASH_RING_H
#define LAB_SESSION_SNAPSHOT_HASH_RING_H

#include "sim/engine/world.h"

#define RING_SAMPLES     80
#define RING_MAX_SERVERS 16
#define RING_MAX_CHANGES 4
#define RING_MAX_USERS   5000 /* Each user costs a lookup in every snapshot. */

/* The servers that a balancer picks at one moment. A server is a component ID, or 0 if none is
 * usable. */
struct hash_owners {
    uint32_t policy; /* enum balancer_policy */
    /* A whole ring has more points than a screen has columns, so its samples cover a third of it,
     * around the position `center`.  With other policies, sample i is the server of the hash i. */
    uint32_t center, samples[RING_SAMPLES];
    uint32_t server_count, servers[RING_MAX_SERVERS];
    uint32_t up_mask;    /* Bit i is set while the balancer considers servers[i] up. */
    uint32_t user_count; /* The clients' `people`, or 0 if there are too many. */
    /* For each user, an index into `servers`, or `server_count` if no server is usable. */
    uint8_t users[RING_MAX_USERS];
};

struct look_ring {
    bool is_hash_policy; /* The policy chooses by the address.  Otherwise only the servers are
                            known. */
    /* It has no servers if there is no balancer, or if the balancer has too many. */
    struct hash_owners owners;
    bool has_point[RING_SAMPLES]; /* A virtual node of the sample's server lies in the sample. */
    /* The client with the highest rate among those that have a single address, or 0 while it sends
     * nothing.  On a ring, its hash is the sample RING_SAMPLES / 2. */
    uint32_t hot_client;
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

void ring_history_sample(struct ring_history *history, struct world *world);
void ring_history_rewind(struct ring_history *history, uint64_t time_ns);
/* Returns the assignment that `current` replaced, or NULL if there is none that is comparable. */
const struct hash_owners *ring_history_previous(const struct ring_history *history,
                                                const struct hash_owners *current, uint64_t now_ns);

struct ring_share {
    int64_t users, moved_in; /* `moved_in` counts those of the users who had another server. */
};
/* Counts the users of current->servers[index]. `previous` may be NULL. */
struct ring_share ring_count_share(const struct hash_owners *current,
                                   const struct hash_owners *previous, uint32_t index);

#endif
