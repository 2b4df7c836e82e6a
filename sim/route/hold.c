/* Holds and releases runs. See hold.h. */
#include "sim/route/hold.h"

#include <assert.h>

#include "sim/route/interpreter.h"
#include "sim/sql/table.h"

bool run_is_in_step_mode(const struct world *world, const struct run *run)
{
    return run->origin.route != 0 &&
           route_of(world, run->origin.route)->pending_break.fault == ROUTE_FAULT_HOLD;
}

bool run_hold_before_line(struct run *run)
{
    if (run->hold == RUN_RELEASED) {
        run->hold = RUN_NOT_HELD;
        return false;
    }
    run->hold = RUN_HELD;
    run->state = RUN_IS_DELAYED;
    run->wait = RUN_WAIT_SLEEP;
    return true;
}

void hold_start_step_mode(struct world *world, uint32_t route)
{
    route_of(world, route)->pending_break = (struct route_break){.fault = ROUTE_FAULT_HOLD};
}

void hold_release_run(struct world *world, const struct held_run *held)
{
    struct run *run = run_at(world, held->process, held->index);
    assert(run->hold == RUN_HELD);
    run->hold = RUN_RELEASED;
    run_timer_set(world, run, 0);
}

void hold_stop_step_mode(struct world *world, uint32_t route)
{
    for (struct held_run held = {0}; hold_find_next_run(world, &held);)
        if (held.origin.route == route && run_at(world, held.process, held.index)->hold == RUN_HELD)
            hold_release_run(world, &held);
    route_of(world, route)->pending_break = (struct route_break){0};
}

bool hold_has_run_failed(const struct world *world, const struct held_run *held)
{
    return run_at(world, held->process, held->index)->failed;
}

void hold_mark_run_as_retry(struct world *world, const struct held_run *held, uint32_t request)
{
    assert(held->origin.line == 0);
    run_at(world, held->process, held->index)->origin.request = request;
}

/* Only the databases know which statements are waiting. A statement of a called route is
 * attributed to the caller, because both have the same request. */
static bool run_is_waiting_for_row_lock(const struct world *world, const struct run *run)
{
    bool is_calling = run_step(world, run)->type == STEP_CALL;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;) {
        struct origin waiter;
        for (uint32_t session = 0; sql_is_database(component_at(world, id)->kind) &&
                                   sql_next_lock_waiter(world, id, &session, &waiter);)
            if (waiter.run == run->origin.run ||
                (is_calling && waiter.request == run->origin.request &&
                 waiter.route == run_step(world, run)->route))
                return true;
    }
    return false;
}

static enum hold_state get_hold_state(const struct world *world, const struct run *run)
{
    const struct pools *pools = pools_of(world, run->process);
    if (component_at(world, run->process)->paused)
        return HOLD_BLOCKED;
    if (run->hold == RUN_HELD)
        return HOLD_READY;
    if (run->state != RUN_IS_WAITING)
        return HOLD_BUSY;
    bool is_blocked = run->wait == RUN_WAIT_LOCK || run->wait == RUN_WAIT_CACHE_FILL ||
                      (run->wait == RUN_WAIT_POOL && pools->pending > pools->idle) ||
                      run_is_waiting_for_row_lock(world, run);
    return is_blocked ? HOLD_BLOCKED : HOLD_BUSY;
}

bool hold_find_next_run(const struct world *world, struct held_run *held)
{
    for (; world->runs != 0 && held->process_position < run_registry(world)->processes.count;
         held->process_position++, held->index = 0) {
        held->process = *(uint32_t *)vector_at(&world->region, &run_registry(world)->processes,
                                               held->process_position);
        while (++held->index <= runs_of(world, held->process)->runs.used) {
            const struct run *run = run_at(world, held->process, held->index);
            if (run->state == RUN_IS_FREE || !run_is_in_step_mode(world, run))
                continue;
            held->origin = run->origin;
            held->state = get_hold_state(world, run);
            held->in_handler = run->in_handler;
            held->has_failed = run->failed;
            return true;
        }
    }
    return false;
}
