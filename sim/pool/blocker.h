/* Finds what a process's database calls are waiting for. */
#ifndef SIM_POOL_BLOCKER_H
#define SIM_POOL_BLOCKER_H

#include "sim/net/failure_cause.h"

/* `call` is a result of pools_submit, or 0 for the process's oldest call. The cause is empty if the
 * call is not waiting. */
struct failure_cause pools_find_blocker(const struct world *world, uint32_t id, uint32_t call);
/* Returns why the pool has no connection to hand out. */
struct failure_cause pool_explain_checkout(const struct world *world, uint32_t id, uint32_t pool);
/* Returns whether a statement waits on a connection that the database's host or a firewall has
 * forgotten. */
bool pools_wait_on_dead_connection(const struct world *world, uint32_t id);

#endif
