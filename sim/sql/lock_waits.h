/* Finds out which sessions of a database wait for locks, and for whom. */
#ifndef SIM_SQL_LOCK_WAITS_H
#define SIM_SQL_LOCK_WAITS_H

#include "sim/engine/world.h"

/* Returns the session that this one waits for, or 0. */
uint32_t lock_waits_blocker(const struct world *world, uint32_t id, uint32_t session);
uint32_t lock_waits_count(const struct world *world, uint32_t id);
uint64_t lock_waits_longest_ns(const struct world *world, uint32_t id);
/* Returns the connection id at the head of the longest wait's chain, or 0 if nobody waits. */
uint32_t lock_waits_main_blocker(const struct world *world, uint32_t id);

#endif
