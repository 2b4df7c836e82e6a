/* The CPU time of freeing keys, which blocks the main thread unless it is done lazily. */
#ifndef SIM_REDIS_LAZYFREE_H
#define SIM_REDIS_LAZYFREE_H

#include "sim/redis/keyspace.h"

/* Returns the CPU time of freeing a collection's elements, or 0 if they share an allocation. */
uint64_t lazyfree_elements_ns(const struct world *world, const struct keyspace *keys,
                              const struct key_row *row);
/* Returns the CPU time of freeing `count` keys, without their values. */
uint64_t lazyfree_keys_ns(uint64_t count);
/* Returns the CPU time of freeing all keys and their values. */
uint64_t lazyfree_keyspace_ns(const struct world *world, const struct keyspace *keys);

bool lazyfree_is_lazy_flush(const struct world *world, uint32_t id, enum flush_mode mode);
/* Gives lazy work to a background thread. Returns the time that is left for the main thread. */
uint64_t lazyfree_schedule(struct world *world, uint32_t id, uint64_t cost_ns, bool is_lazy);

#endif
