/*
 * Declarations shared by the executors of Redis commands (redis.c), Redis locks (redis_lock.c) and
 * `cache=`.
 */
#ifndef SIM_ROUTE_REDIS_H
#define SIM_ROUTE_REDIS_H

#include "sim/net/resp_step.h"
#include "sim/route/run_state.h"

/* The Redis state of a process, at runs->redis. redis_client_of allocates it at first use, and
 * returns NULL if the region is full. */
struct redis_client {
    struct rows flights;         /* The keys that runs are loading for `get sync=yes`. */
    struct vector subscriptions; /* The connections on which releases of locks arrive. */
};
/* If the operand came from the cached TABLE:KEY of this row, it becomes that version of the row. */
void redis_link_to_row(struct world *world, uint32_t table, int64_t key, struct sql_value *operand);
struct redis_client *redis_client_of(struct world *world, uint32_t id);

/* Builds the call for an operation on the item.  It fills in the command's key and origin. */
struct call_request redis_request(struct world *world, const struct run *run,
                                  const struct route_step *step, struct run_item item,
                                  struct resp_step command);

/* Evaluates a Redis command for the current iteration, and traces its start. */
struct call_request redis_step_request(struct world *world, struct run *run,
                                       const struct route_step *step);
void redis_pipeline_start(struct world *world, struct run *run, const struct route_step *step);

static inline uint64_t redis_round_up_ms(uint64_t duration_ns)
{
    return duration_ns == 0 ? 1 : (duration_ns - 1) / MS_NS + 1;
}

/* Handles the lock work that outlives a step: the watchdog and the subscriptions. */
void redis_lock_process_result(struct world *world, uint32_t id, const struct call_result *result);
void redis_lock_process_timer(struct world *world, uint32_t id, uint32_t caller, uint64_t data);

/* For `cache=`, a fill is tagged with the row that it stores, and a hit counts as a stale read
 * if that row was replaced before the step began. */
void redis_tag_cached_row(struct world *world, struct message *set, struct resp_cached_row row);
void redis_check_cached_row(struct world *world, uint32_t id, struct origin origin,
                            uint64_t started_ns, uint64_t key, const struct call_result *hit);

#endif
