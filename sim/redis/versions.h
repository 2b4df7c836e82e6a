/*
 * Records where the values of keys came from, for the metrics that count wrong data.
 *
 * The records belong to journal positions rather than to a Redis server, so they remain valid on
 * replicas and after a restart. Redis has nothing like them, and they use no simulated memory.
 */
#ifndef SIM_REDIS_VERSIONS_H
#define SIM_REDIS_VERSIONS_H

#include "sim/net/resp_step.h"
#include "sim/sql/table.h"

struct key_version {
    uint32_t position;
    uint32_t depth; /* The number of updates that the value reflects. */
    uint32_t is_lock;
    struct resp_cached_row row; /* Only `request` is set unless `cache=` stored the value. */
};

/* Returns NULL if neither a route nor `cache=` wrote the journal entry at this position. */
const struct key_version *key_version_at(const struct world *world, uint64_t position);
/* Records the version of the newest journal entry. */
void key_version_append(struct world *world, struct key_version version);
/* Returns the depth of a key whose last entry is at this position, which may be 0. */
uint32_t key_version_depth(const struct world *world, uint32_t position);

/* Returns true if `cache=` stored the version, and a commit has replaced its row since. */
bool key_version_is_replaced(const struct world *world, const struct key_version *version,
                             uint64_t key, struct table_change *change);

bool store_read_stale_keys(struct world *world, uint32_t id, struct value *value);

#endif
