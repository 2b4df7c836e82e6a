/*
 * Client-side caching. The server remembers which connection has read which key, and sends it an
 * invalidation when the key changes (tracking.c of Redis 7.0). As in Redis, keys are tracked by
 * name, regardless of the database.
 */
#ifndef SIM_REDIS_COMMANDS_TRACKING_H
#define SIM_REDIS_COMMANDS_TRACKING_H

#include "sim/redis/commands/query.h"

enum tracker_mode {
    TRACK_BCAST = 1, /* Tracks all keys with the client's prefixes, whether read or not. */
    TRACK_OPTIN = 2, /* Tracks a read only after CLIENT CACHING YES. */
    TRACK_OPTOUT = 4,
    TRACK_NOLOOP = 8, /* Ignores the client's own changes. */
    TRACK_BROKEN = 16 /* The redirect connection has been closed. */
};

/* Identifies a client. A connection number is reused after it closes, but a client ID is not. */
struct client_ref {
    uint32_t connection, client_id;
};

/* The target of redis_client_state.tracking. */
struct tracker {
    uint32_t modes;             /* enum tracker_mode */
    struct client_ref redirect; /* All zeros if the client receives its own invalidations. */
    uint32_t unused;
    struct dict prefixes;
};

/* Returns NULL if tracking is off. */
static inline struct tracker *tracker_of(const struct world *world,
                                         const struct redis_client_state *client)
{
    return client == NULL || client->tracking == 0 ? NULL
                                                   : arena_at(&world->region, client->tracking);
}
/* Turns tracking on. Returns NULL if the region is full. */
struct tracker *tracker_enable(struct world *world, uint32_t id, struct redis_client_state *client);
void tracker_add_prefix(struct world *world, uint32_t id, struct redis_client_state *client,
                        struct string prefix);
void tracker_disable(struct world *world, uint32_t id, struct redis_client_state *client);

/* Runs a command and remembers the keys that it reads. Call this only while the server has a
 * tracking table. */
void tracking_run_command(struct query *query);
/* Called before an entry is applied, and likewise only while the server has a tracking table. */
void tracking_invalidate_entry(struct world *world, uint32_t id, const struct journal_entry *entry);
/* Tells all tracking clients to drop their caches after FLUSHDB or FLUSHALL. */
void tracking_invalidate_all(struct world *world, uint32_t id);
/* Sends the pending invalidations, which go out between commands and never inside a reply. BCAST
 * invalidations are sent once per loop iteration. */
void tracking_send(struct world *world, uint32_t id, bool at_iteration_end);

struct tracking_counts {
    uint64_t clients, keys, items, prefixes;
};
struct tracking_counts tracking_counts(const struct world *world, uint32_t id);

#endif
