/*
 * What eviction goes by: when a key was used last or, with an LFU policy, how often.
 */
#ifndef SIM_REDIS_KEY_USE_H
#define SIM_REDIS_KEY_USE_H

#include "sim/redis/store_state.h"

bool policy_counts_uses(uint64_t policy); /* LFU */
/* A client asked for the key. */
void key_used(struct world *world, uint32_t id, struct key_row *row);
/* The same for MGET and EXPIRE, which only LFU counts: with LRU, worlds keep their results. */
void key_counted(struct world *world, uint32_t id, struct key_row *row);
/* The entry at `position` changed its value, or only its time; `existed`: there was such a key. */
void key_written(struct world *world, uint32_t id, struct key_row *row, uint32_t position,
                 bool existed);
void key_time_written(struct world *world, uint32_t id, struct key_row *row, uint32_t position);
void keys_loaded(struct world *world, uint32_t id); /* all of them are new to the process */
uint32_t key_idle_s(const struct world *world, const struct key_row *row);
/* The logarithmic counter of LFU, 0..255, less what it lost since the last use. */
uint32_t key_frequency(const struct world *world, uint32_t id, const struct key_row *row);

#endif
