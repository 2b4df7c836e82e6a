/* When an entry left a store's lineage. */
#ifndef SIM_REDIS_JOURNAL_DROPPED_H
#define SIM_REDIS_JOURNAL_DROPPED_H

#include "sim/engine/world.h"

/* The time of the last loss that took this position from the store; 0: none did. */
uint64_t journal_dropped_ns(const struct world *world, uint32_t store, uint32_t position);

#endif
