/*
 * Manages the runs of a process: their events and timers, the scheduled route, `break`, and cleanup
 * when the process exits.
 */
#include <string.h>

#include "sim/engine/component_log.h"
#include "sim/engine/hot.h"
#include "sim/machine/machine.h"
#include "sim/route/interpreter.h"
#include "sim/route/queue.h"
#include "sim/sql/table.h"

#define EAGER_POOLS_MAX 16u /* Further pools open at their first statement. */

void runs_init(struct world *world, uint32_t id, uint8_t event)
{
    /* Events of a removed component that had this id must not match the epoch. */
    *runs_of(world, id) =
        (struct runs){.epoch = component_at(world, id)->order << 16,
                      .event = event,
                      .random = stream_of(world->seed, component_at(world, id)->name, "route")};
}

static event_id post_run_event(struct world *world, uint32_t id, uint64_t delay_ns,
                               enum run_event kind, uint32_t run_or_caller, uint64_t data)
{
    const struct runs *runs = runs_of(world, id);
    struct payload payload = {.u32 = {kind, runs->epoch, run_or_caller}};
    payload.u64[2] = data;
    return world_after(world, delay_ns, id, (uint8_t)runs->event, &payload);
}

/* --- Timers ----------------------------------------------------------------------------------- */

/* A timer that has fired leaves its run in the ready list until runs_next handles it. */
void run_timer_stop(struct world *world, struct run *run)
{
    world_cancel_timer(world, &run->timer);
    if (run->state != RUN_IS_DONE)
        run_make_unready(world, run);
}

void run_timer_set(struct world *world, struct run *run, uint64_t delay_ns)
{
    run_timer_stop(world, run);
    run->timer = post_run_event(world, run->process, delay_ns, RUN_EVENT_TIMER, run->index, 0);
}

void runs_set_process_timer(struct world *world, uint32_t id, uint64_t delay_ns, uint32_t caller,
                            uint64_t data)
{
    post_run_event(world, id, delay_ns, RUN_EVENT_EXECUTOR, caller, data);
}

void runs_event(struct world *world, uint32_t id, const struct event *event)
{
    struct runs *runs = runs_of(world, id);
    if (event->payload.u32[1] != runs->epoch)
        return;
    if (event->payload.u32[0] <= RUN_EVENT_CPU_DONE) {
        struct run *run = run_at(world, id, event->payload.u32[2]);
        run->timer = run->uses_cpu = 0;
        run_make_ready(world, run);
        return;
    }
    if (event->payload.u32[0] == RUN_EVENT_SCHEDULE)
        runs->schedule_timer = 0;
    struct payload *due = vector_push(&world->region, &runs->due_events, sizeof *due);
    if (due != NULL)
        *due = event->payload;
}

/* --- The `break` command ---------------------------------------------------------------------- */

bool run_hit_break(struct world *world, struct run *run)
{
    struct route *route = route_of(world, run->origin.route);
    const struct route_break fault = route->pending_break;
    if (fault.fault == ROUTE_FAULT_HOLD)
        return run_hold_before_line(run);
    if (fault.line != run->origin.line || route->definition != run->definition)
        return false;
    route->pending_break = (struct route_break){0};
    trace(world, run->process, TRACE_ROUTE_BREAK, run->origin.route, fault.line + 1);
    /* A process cannot be signaled from its own handler, so an event does it before the timer. */
    struct payload payload = {.u32 = {fault.fault, run->process}};
    payload.u64[1] = fault.duration_ns;
    if (fault.fault != ROUTE_FAULT_SLEEP)
        world_after(world, 0, run->origin.route, 0, &payload);
    run->state = RUN_IS_DELAYED;
    run->wait = RUN_WAIT_SLEEP;
    run_timer_set(world, run, fault.fault == ROUTE_FAULT_SLEEP ? fault.duration_ns : 0);
    return true;
}

void route_break_event(struct world *world, uint32_t id, const struct event *event)
{
    uint32_t fault = event->payload.u32[0], process = event->payload.u32[1];
    const struct component *component = component_at(world, process);
    if (component->kind == KIND_NONE || !component->up)
        return;
    if (fault == ROUTE_FAULT_KILL) {
        component_signal(world, process, SIGNAL_KILL);
    } else if (fault == ROUTE_FAULT_PAUSE && !component->paused) {
        struct payload resume = {.u32 = {ROUTE_FAULT_NONE, process}};
        resume.u64[1] = world->now_ns;
        if (event->payload.u64[1] != 0)
            world_after(world, event->payload.u64[1], id, 0, &resume);
        component_signal(world, process, SIGNAL_STOP);
    } else if (fault == ROUTE_FAULT_NONE && component->paused &&
               component->stopped_ns == event->payload.u64[1]) { /* It is still the same pause. */
        component_signal(world, process, SIGNAL_CONT);
    }
}

/* --- The schedule and the pools --------------------------------------------------------------- */

static void arm_schedule_timer(struct world *world, uint32_t id)
{
    struct runs *runs = runs_of(world, id);
    uint64_t delay_ns = runs->fixed_delay_ns != 0 ? runs->fixed_delay_ns : RUN_REPEAT_MIN_NS;
    world_cancel_timer(world, &runs->schedule_timer);
    if (runs->scheduled_route != 0 && runs->scheduled_run == 0)
        runs->schedule_timer = post_run_event(world, id, delay_ns, RUN_EVENT_SCHEDULE, 0, 0);
}

COLD static void continue_scheduled_run(struct world *world, uint32_t id)
{
    struct run_result result;
    if (run_continue(world, id, runs_of(world, id)->scheduled_run, &result) != RUN_FINISHED)
        return;
    runs_of(world, id)->scheduled_run = 0;
    if (result.refusal != 0)
        component_log_often_at(world, id, SEVERITY_ERROR,
                               "Unexpected error occurred in scheduled task");
    arm_schedule_timer(world, id);
}

static void start_scheduled_run(struct world *world, uint32_t id)
{
    struct runs *runs = runs_of(world, id);
    if (runs->scheduled_route == 0 || runs->scheduled_run != 0 || runs->schedule_timer != 0)
        return; /* The schedule was changed while the process was paused. */
    uint32_t request = request_new(world, 0, 0, 0);
    runs->scheduled_run =
        run_start(world, id,
                  &(struct run_request){
                      .route = runs->scheduled_route, .request = request, .number = request});
    if (runs->scheduled_run != 0)
        continue_scheduled_run(world, id);
}

/* An application fills its pools when it starts, so the first requests find connections. */
static void prepare_pools(struct world *world, uint32_t id)
{
    const char *names[EAGER_POOLS_MAX];
    uint32_t count = 0;
    uint32_t first = component_next(world, 0, KIND_TABLE);
    for (uint32_t i = 0, target; first != 0 && count < EAGER_POOLS_MAX &&
                                 (target = component_kind(world, id)->leads_to(world, id, i)) != 0;
         i++) {
        const char *name = component_at(world, target)->name;
        uint32_t table = first;
        while (table != 0 && strcmp(table_target(world, table), name) != 0)
            table = component_next(world, table, KIND_TABLE);
        if (table != 0)
            names[count++] = name;
    }
    pools_require(world, id, names, count);
}

static uint32_t *process_at(const struct world *world, uint32_t index)
{
    return vector_at(&world->region, &run_registry(world)->processes, index);
}

static void register_process(struct world *world, uint32_t id)
{
    if (world->runs == 0)
        world->runs = arena_take(&world->region, sizeof(struct run_registry));
    if (world->runs == 0 || runs_of(world, id)->is_configured)
        return;
    uint32_t *entry = vector_push(&world->region, &run_registry(world)->processes, sizeof *entry);
    if (entry == NULL)
        return;
    *entry = id;
    runs_of(world, id)->is_configured = 1;
}

void runs_configure(struct world *world, uint32_t id, uint32_t scheduled_route,
                    uint64_t fixed_delay_ns)
{
    struct runs *runs = runs_of(world, id);
    register_process(world, id);
    prepare_pools(world, id);
    if (runs->scheduled_route == scheduled_route && runs->fixed_delay_ns == fixed_delay_ns)
        return;
    runs->scheduled_route = scheduled_route;
    runs->fixed_delay_ns = fixed_delay_ns;
    arm_schedule_timer(world, id);
}

void runs_world_changed(struct world *world)
{
    if (component_next(world, 0, KIND_TABLE) == 0)
        return;
    queue_mark_event_tables(world);
    for (uint32_t i = 0; world->runs != 0 && i < run_registry(world)->processes.count; i++)
        post_run_event(world, *process_at(world, i), 0, RUN_EVENT_POOLS, 0, 0);
}

/* --- Processing pending work ------------------------------------------------------------------ */

COLD static void route_step_result(struct world *world, struct run *run,
                                   const struct call_result *result)
{
    const struct route_step *step = run_step(world, run);
    if (result->news == CALL_ENDED && result->attempts > 1)
        run_count_retries(world, run, result->attempts - 1);
    run_executor(step)->result(world, run, step, result);
}

void run_call_result(struct world *world, uint32_t id, const struct call_result *result)
{
    if ((result->caller & (RUN_CALLER_REDIS | RUN_CALLER_QUEUE)) != 0) {
        run_process_executor(result->caller)->process_result(world, id, result);
        return;
    }
    struct run *run = run_at(world, id, result->caller);
    if (run->origin.route != 0)
        route_step_result(world, run, result);
    else
        shorthand_executor.result(world, run, &run_line(world, run)->step, result);
}

COLD static void process_due_events(struct world *world, uint32_t id)
{
    struct runs *runs = runs_of(world, id);
    for (uint32_t i = 0; i < runs->due_events.count; i++) {
        const struct payload due =
            *(struct payload *)vector_at(&world->region, &runs->due_events, i);
        if (due.u32[0] == RUN_EVENT_SCHEDULE)
            start_scheduled_run(world, id);
        else if (due.u32[0] == RUN_EVENT_POOLS)
            prepare_pools(world, id);
        else
            run_process_executor(due.u32[2])->process_timer(world, id, due.u32[2], due.u64[2]);
    }
    vector_clear(&world->region, &runs->due_events);
}

/* Returns true if the run can continue. */
COLD static bool handle_run_timer(struct world *world, struct run *run)
{
    if (run->state == RUN_IS_DELAYED && run->in_handler)
        return run_start_handler(world, run);
    if (run->state == RUN_IS_DELAYED) {
        run->state = RUN_IS_BETWEEN_LINES;
        return true;
    }
    const struct route_step *step = run_step(world, run);
    run_executor(step)->timer(world, run, step);
    return false;
}

static uint32_t take_first_ready(struct runs *runs)
{
    uint32_t tag = runs->first_ready;
    runs->first_ready = 0;
    return tag;
}

/* Responses come before timers, because a process that resumes first reads what has arrived. */
COLD static uint32_t runs_next_slow(struct world *world, uint32_t id)
{
    const struct runs *runs = runs_of(world, id);
    while (runs->first_ready == 0 && runs_have_work(world, id)) {
        if (pools_of(world, id)->ready_leases.first != 0) {
            struct lease_event event;
            pools_next_lease(world, id, &event);
            run_on_lease_event(world, id, &event);
            continue;
        }
        if (runs->due_events.count != 0) {
            process_due_events(world, id);
            continue;
        }
        struct run *run = run_at(world, id, runs->ready.first);
        run_make_unready(world, run);
        if (run->state != RUN_IS_DONE && !handle_run_timer(world, run))
            continue;
        if (run->tag != 0)
            return run->tag;
        continue_scheduled_run(world, id);
    }
    return take_first_ready(runs_of(world, id));
}

uint32_t runs_next(struct world *world, uint32_t id)
{
    uint32_t tag = take_first_ready(runs_of(world, id));
    return tag != 0 ? tag : runs_next_slow(world, id);
}

void runs_gone(struct world *world, uint32_t id)
{
    struct runs *runs = runs_of(world, id);
    const struct step_executor *const executors[] = {&redis_executor, &queue_executor,
                                                     &shorthand_executor};
    for (size_t i = 0; i < sizeof executors / sizeof executors[0]; i++)
        if (executors[i]->on_exit != NULL)
            executors[i]->on_exit(world, id);
    for (uint32_t index = 1; index <= runs->runs.used; index++) {
        struct run *run = run_at(world, id, index);
        run_sessions_clear(world, run);
        if (run->state == RUN_IS_FREE)
            continue;
        if (run->timer != 0)
            world_cancel(world, run->timer);
        if (run->uses_cpu) /* A worker has no other work on the CPU that it would cancel. */
            cpu_cancel_all(world, id);
        run->state = RUN_IS_FREE;
        run_free(world, run);
    }
    rows_clear(&world->region, &runs->runs, sizeof(struct run));
    vector_clear(&world->region, &runs->due_events);
    runs->ready = (struct row_list){0, 0};
    runs->scheduled_route = runs->scheduled_run = runs->first_ready = runs->free_list = 0;
    arm_schedule_timer(world, id);
    runs->epoch++;
    if (!runs->is_configured)
        return;
    struct vector *processes = &run_registry(world)->processes;
    uint32_t at = 0;
    while (*process_at(world, at) != id)
        at++;
    *process_at(world, at) = *process_at(world, --processes->count);
    *process_at(world, processes->count) = 0;
    runs->is_configured = 0;
    run_queues_clear(world, id);
}
