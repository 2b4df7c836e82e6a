/* Writes that a fault took, also those whose key was written again. */
#ifndef SIM_REDIS_LOST_WRITES_H
#define SIM_REDIS_LOST_WRITES_H

#include "sim/ledger/ledger.h"

/* The ledger counts a lost write as replaced once its key has a newer value.  This does not: it
 * sets life->lost_at_ns to the time of the fault.  False: the write was never lost. */
bool store_write_taken(const struct world *world, struct ledger_life *life);

#endif
