/* Access tracking for eviction: when a key was last used or, under an LFU policy, how often. */
#ifndef SIM_REDIS_KEY_USE_H
#define SIM_REDIS_KEY_USE_H

#include "sim/redis/store_state.h"

bool policy_counts_uses(uint64_t policy); /* Returns true for an LFU policy. */
/* Records an access, unless a child is saving, because that would copy the key's page. */
void key_used(struct world *world, uint32_t id, struct key_row *row);
/* Gives a renamed or moved key the access history of its source, whose `use` field was `use`. */
void key_use_inherit(struct key_row *row, uint32_t use);
/* These record that the journal entry at `position` changed the key's value, or only its TTL.
 * `existed` is true if the key existed before. */
void key_written(struct world *world, uint32_t id, struct key_row *row, uint32_t position,
                 bool existed);
void key_time_written(struct world *world, uint32_t id, struct key_row *row, uint32_t position);
/* Resets the LFU counters after keys have been loaded. */
void keys_loaded(struct world *world, uint32_t id);
uint32_t key_idle_s(const struct world *world, const struct key_row *row);
/* Returns the logarithmic LFU counter (0 to 255), minus its decay since the last access. */
uint32_t key_frequency(const struct world *world, uint32_t id, const struct key_row *row);

#endif
