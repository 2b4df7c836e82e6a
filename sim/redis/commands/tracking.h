/*
 * Client side caching: the store remembers which connection read which key, and tells it when the
 * key changes (tracking.c of Redis 7.0).  As in Redis, it goes by the name, in whatever database.
 */
#ifndef SIM_REDIS_COMMANDS_TRACKING_H
#define SIM_REDIS_COMMANDS_TRACKING_H

#include "sim/redis/commands/query.h"

enum tracker_mode {
    TRACK_BCAST = 1, /* all keys with its prefixes, read or not */
    TRACK_OPTIN = 2, /* only behind CLIENT CACHING YES */
    TRACK_OPTOUT = 4,
    TRACK_NOLOOP = 8, /* not its own changes */
    TRACK_BROKEN = 16 /* the connection that hears for it is closed */
};

/* A connection's number is used again after it closes; its id is not. */
struct reader {
    uint32_t connection, number;
};

/* visitor.tracking */
struct tracker {
    uint32_t modes;         /* enum tracker_mode */
    struct reader redirect; /* zeros: it hears itself */
    uint32_t unused;
    struct dict prefixes;
};

/* NULL: tracking is off. */
static inline struct tracker *tracker_of(const struct world *world,
                                         const struct redis_client_state *visitor)
{
    return visitor == NULL || visitor->tracking == 0 ? NULL
                                                     : arena_at(&world->region, visitor->tracking);
}
/* Turns it on; NULL: the region is full. */
struct tracker *tracker_need(struct world *world, uint32_t id, struct redis_client_state *visitor);
void tracker_prefix_add(struct world *world, uint32_t id, struct redis_client_state *visitor,
                        struct string prefix);
void tracker_forget(struct world *world, uint32_t id, struct redis_client_state *visitor);

/* Runs a command, and remembers the keys that it reads.  Only while visitors.tracked is there. */
void tracking_run(struct query *query);
/* The entry is about to be applied.  Likewise. */
void tracking_changed(struct world *world, uint32_t id, const struct journal_entry *entry);
/* FLUSHDB, FLUSHALL: all readers drop all they have. */
void tracking_flushed(struct world *world, uint32_t id);
/* Invalidations go out between commands, never inside an answer; those of BCAST once a turn. */
void tracking_send(struct world *world, uint32_t id, bool turn_ends);

struct tracking_counts {
    uint64_t clients, keys, items, prefixes;
};
struct tracking_counts tracking_counts(const struct world *world, uint32_t id);

#endif
