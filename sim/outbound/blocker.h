/* Finds what an outgoing call is waiting for. */
#ifndef SIM_OUTBOUND_BLOCKER_H
#define SIM_OUTBOUND_BLOCKER_H

#include "sim/net/failure_cause.h"

struct failure_cause call_find_blocker(const struct world *world, uint32_t id, uint32_t call);
/* The same for the call that serves a client's request `number`, or else for the oldest call. */
struct failure_cause calls_find_blocker(const struct world *world, uint32_t id, uint64_t number);
/* Returns a peer that is down or cut off and for which one of the process's calls waits, or 0. */
uint32_t calls_find_unreachable_peer(const struct world *world, uint32_t id);

/* Why Lettuce's commands wait although their Redis runs and can be reached. */
enum redis_stall { REDIS_STALL_NONE, REDIS_STALL_HALF_OPEN, REDIS_STALL_RECONNECT };
enum redis_stall calls_find_redis_stall(const struct world *world, uint32_t id);

#endif
