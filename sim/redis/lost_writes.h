/* Finds the writes that a fault has lost, including those whose key was written again later. */
#ifndef SIM_REDIS_LOST_WRITES_H
#define SIM_REDIS_LOST_WRITES_H

#include "sim/ledger/ledger.h"

/* Returns true if the write was ever lost, and sets history->lost_at_ns to the time of the
 * fault. Unlike the ledger, this does not count a lost write as replaced once its key has a
 * newer value. */
bool store_write_was_lost(const struct world *world, struct ledger_life *history);

#endif
