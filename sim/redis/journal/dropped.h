/* Finds out when a journal entry was dropped from a Redis server's lineage. */
#ifndef SIM_REDIS_JOURNAL_DROPPED_H
#define SIM_REDIS_JOURNAL_DROPPED_H

#include "sim/engine/world.h"

/* Returns the time of the last loss that removed this position from the server, or 0 if there
 * was none. */
uint64_t journal_dropped_ns(const struct world *world, uint32_t store, uint32_t position);

#endif
