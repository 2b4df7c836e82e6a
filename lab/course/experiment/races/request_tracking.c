/* Reads the state of a race's requests from the world. See request_tracking.h. */
#include "lab/course/experiment/races/request_tracking.h"

#include <assert.h>
#include <string.h>

#include "lab/course/experiment/races/coverage.h"
#include "lab/course/experiment/races/route_facts.h"
#include "lab/course/experiment/races/stall.h"
#include "sim/engine/minmax.h"
#include "sim/engine/names.h"
#include "sim/ledger/request_user.h"
#include "sim/route/route.h"

#define QUIET_NS    (10 * MS_NS) /* A message that a line sent or caused arrives within this. */
#define ARRIVAL_NS  SECOND_NS    /* A request that takes longer waits for a thread. */
#define BUSY_MAX_NS (3600 * SECOND_NS)

/* --- Events ----------------------------------------------------------------------------------- */

static void record_step_event(struct race_run *run, struct order_step *step,
                              const struct request_event *event)
{
    bool has_value = (event->flags & REQUEST_EVENT_HAS_VALUE) != 0;
    if (event->kind == REQUEST_STEP_STARTED) {
        step->has_key = (event->flags & REQUEST_EVENT_HAS_KEY) != 0;
        step->key = event->key;
        step->has_operand = has_value;
        step->operand = event->value;
        step->is_rollback = (event->flags & REQUEST_EVENT_ROLLBACK) != 0;
    } else if (event->kind == REQUEST_STEP_DONE) {
        step->status = ORDER_STEP_DONE;
        step->has_result = has_value;
        step->result = event->value;
    } else if (event->kind == REQUEST_STEP_FAILED) {
        step->status = ORDER_STEP_FAILED;
        text_add(&TEXT_CLEARED(step->error), event->name);
        run->had_deadlock |= name_lookup(race_get_world(run), event->name) == NAME_DEADLOCK;
    }
}

/* A paused process also counts as blocked, but it waits for no request. */
static bool is_waiting_for_resource(const struct race_run *run, int index)
{
    const struct race_side *side = &run->sides[index];
    return side->state == SIDE_BLOCKED &&
           (!side->run.process || !component_at(race_get_world(run), side->run.process)->paused);
}

/* Between two polls, a request can still be waiting for a lock that is free already. */
static bool is_polling_for_lock(const struct race_run *run, int index)
{
    const struct origin origin = run->sides[index].run.origin;
    const struct route_definition *code = route_facts_get_code(race_get_world(run), origin.route);
    return origin.line < code->line_count &&
           step_has_option(&code->lines[origin.line].step, OPTION_POLL);
}

/* Returns true if no line of either request could end this request's wait, because the other one
 * waits too or holds nothing. A request on its first line holds nothing itself, and after a fault,
 * a request that has ended may have left a lock behind. Neither wait is a cycle. */
static bool is_waiting_in_cycle(const struct race_run *run, int index)
{
    const enum side_state other = run->sides[!index].state;
    if (!is_waiting_for_resource(run, index) || run->sides[index].line_count < 2)
        return false;
    if (other == SIDE_ENDED)
        return !race_has_played_fault(run) && !is_polling_for_lock(run, index);
    return other == SIDE_UNSENT || other == SIDE_ARRIVING || is_waiting_for_resource(run, !index);
}

static void record_request_error(struct race_run *run, int index, const char *error)
{
    struct race_side *side = &run->sides[index];
    const name_id name = name_lookup(race_get_world(run), error);
    side->failed_step = side->step;
    if ((name == NAME_LOCK_TIMEOUT || name == NAME_TIMEOUT) && is_waiting_in_cycle(run, index))
        run->had_timeout_deadlock = side->has_timed_out_in_deadlock = true;
}

void race_record_event(void *user, const struct world *world, const struct request_event *event)
{
    struct race_run *run = user;
    if (run->coverage)
        coverage_record_event(run->coverage, run, event);
    for (int i = 0; i < RACE_SIDES; i++) {
        struct race_side *side = &run->sides[i];
        if (event->kind == REQUEST_LEASE_EXPIRED &&
            event->origin.request == side->run.origin.request && is_waiting_in_cycle(run, i) &&
            is_waiting_in_cycle(run, !i))
            run->had_timeout_deadlock = true;
        if (!side->run.origin.run || event->origin.run != side->run.origin.run)
            continue;
        stall_record_event(run, i, event);
        if (event->kind == REQUEST_STEP_FAILED && side->step >= 0)
            record_request_error(run, i, event->name);
        if (event->kind == REQUEST_RUN_ENDED) {
            text_add(&TEXT_CLEARED(side->outcome), event->name ? event->name : "");
            side->has_failed = event->name && hold_has_run_failed(world, &side->run);
            continue;
        }
        /* A `catch ... return` belongs to the move of the step that failed. */
        if (side->step >= 0 &&
            run->steps[side->step].in_handler == ((event->flags & REQUEST_EVENT_CAUGHT) != 0))
            record_step_event(run, &run->steps[side->step], event);
    }
}

/* --- States ----------------------------------------------------------------------------------- */

void race_finish_step(struct race_run *run, int index)
{
    assert(run->finished_count < run->move_count);
    assert(index >= 0 && index < run->move_count);
    assert(run->steps[index].status != ORDER_STEP_IN_PROGRESS);
    run->steps[index].ended_at = run->move_count - 1;
    run->finished[run->finished_count++] = (uint8_t)index;
}

static bool is_request_handler(const struct race_run *run, int index, const struct held_run *held)
{
    const struct race_request *request = &run->race->requests[index];
    const struct race_side *side = &run->sides[index];
    if (side->run.origin.run)
        return held->origin.run == side->run.origin.run;
    if (held->origin.route != request->route ||
        held->origin.run == run->sides[!index].run.origin.run)
        return false;
    return request->client
               ? request_info(race_get_world(run), held->origin.request).client == request->client
               : held->process == request->process;
}

/* A client's request is sent by its first move, which then runs its first line. */
static void attach_request_handler(struct race_run *run, int index, struct held_run *held)
{
    struct world *world = race_get_world(run);
    assert(!run->sides[index].run.origin.run);
    if (run->race->requests[index].is_retry && run->sides[0].run.origin.request) {
        held->origin.request = run->sides[0].run.origin.request;
        hold_mark_run_as_retry(world, held, held->origin.request);
    }
    /* By default `user` equals `id`, which would depend on the request that starts first. */
    if (race_get_user(run->race, index))
        request_set_user(world, held->origin.request, race_get_user(run->race, index));
    *(index ? &run->watch.b : &run->watch.a) = held->origin.request;
    if (run->sides[index].step < 0 || held->state != HOLD_READY)
        return;
    hold_release_run(world, held);
    held->state = HOLD_BUSY;
}

static bool has_client_failed(const struct race_run *run, uint32_t client)
{
    char metric[2 * NAME_BYTES] = "";
    struct value failed;
    text_printf(&TEXT(metric), "%s.failed", component_at(race_get_world(run), client)->name);
    return session_figure(run->session, metric, &failed) && failed.number > 0;
}

static enum side_state find_request_state(struct race_run *run, int index)
{
    struct race_side *side = &run->sides[index];
    uint32_t client = run->race->requests[index].client;
    for (struct held_run held = {0}; hold_find_next_run(race_get_world(run), &held);) {
        if (!is_request_handler(run, index, &held))
            continue;
        if (!side->run.origin.run)
            attach_request_handler(run, index, &held);
        side->run = held;
        return held.state == HOLD_READY  ? SIDE_READY
               : held.state == HOLD_BUSY ? SIDE_BUSY
                                         : SIDE_BLOCKED;
    }
    if (side->run.origin.run || (client && has_client_failed(run, client)))
        return SIDE_ENDED;
    if (!client)
        return SIDE_ARRIVING;
    return session_now(run->session) < side->sent_ns + ARRIVAL_NS ? SIDE_BUSY : SIDE_BLOCKED;
}

static void update_request_state(struct race_run *run, int index)
{
    struct race_side *side = &run->sides[index];
    if (side->state == SIDE_UNSENT || side->state == SIDE_ENDED)
        return;
    side->state = find_request_state(run, index);
    if (side->step < 0 || (side->state != SIDE_READY && side->state != SIDE_ENDED))
        return;
    struct order_step *step = &run->steps[side->step];
    if (step->status == ORDER_STEP_IN_PROGRESS)
        step->status = side->state == SIDE_ENDED && !side->outcome[0] ? ORDER_STEP_INTERRUPTED
                                                                      : ORDER_STEP_SKIPPED;
    side->step = -1;
}

/* --- The clock -------------------------------------------------------------------------------- */

static bool advance_race_clock(struct race_run *run, uint64_t time_ns)
{
    if (run->outcome == ORDER_ERROR)
        return false;
    session_advance(run->session, session_now(run->session) + time_ns, 0);
    if (session_state(run->session) == SESSION_FAILED) {
        run->error = *session_error(run->session);
        run->outcome = ORDER_ERROR;
        return false;
    }
    for (int i = 0; i < RACE_SIDES; i++)
        update_request_state(run, i);
    return true;
}

/* The time steps grow, so that a long wait needs few checks of the world. */
static uint64_t get_next_tick_ns(const struct race_run *run, uint64_t start_ns)
{
    return max_u64(2 * MS_NS, (session_now(run->session) - start_ns) / 8);
}

void race_advance_time(struct race_run *run, uint64_t time_ns)
{
    advance_race_clock(run, time_ns);
}

static bool is_any_request_executing(const struct race_run *run)
{
    return run->sides[0].state == SIDE_BUSY || run->sides[1].state == SIDE_BUSY;
}

/* A reply from a distant server takes as long as the line did, so the quiet time includes that. */
void race_wait_until_idle(struct race_run *run)
{
    const uint64_t start_ns = session_now(run->session);
    do {
        while (is_any_request_executing(run) &&
               session_now(run->session) < start_ns + BUSY_MAX_NS &&
               advance_race_clock(run, get_next_tick_ns(run, start_ns)))
            continue;
    } while (advance_race_clock(
                 run, QUIET_NS + min_u64(session_now(run->session) - start_ns, 10 * QUIET_NS)) &&
             is_any_request_executing(run) && session_now(run->session) < start_ns + BUSY_MAX_NS);
}

bool race_wait_for_state_change(struct race_run *run, uint64_t max_ns)
{
    const uint64_t start_ns = session_now(run->session);
    const enum side_state a = run->sides[0].state, b = run->sides[1].state;
    while (session_now(run->session) < start_ns + max_ns &&
           advance_race_clock(run, get_next_tick_ns(run, start_ns)))
        if (run->sides[0].state != a || run->sides[1].state != b) {
            race_wait_until_idle(run);
            return true;
        }
    return false;
}
