/* Runs one step: applies the load to a copy of the warmed-up world, and measures it. */
#include <stdlib.h>
#include <string.h>

#include "lab/search/limit/short_run.h"
#include "lab/search/limit/worker.h"
#include "sim/client/client.h"

#define EXTEND_MAX_NS (3600 * SECOND_NS) /* A longer run is not doubled again. */
#define QUEUE_NOISE   20                 /* This many requests may be waiting by chance. */
/* After this many requests, a resource that is still growing is extrapolated. */
#define SOAK_REQUESTS 1000000
#define LINE_BYTES    320

void step_refuse(struct limit_worker *worker)
{
    worker->verdict.refused = true;
    worker->verdict.held = false;
    worker->phase = PHASE_OVER;
}

static bool run_step_command(struct limit_worker *worker, struct session *session, const char *line)
{
    if (worker->phase != PHASE_OVER && !session_line(session, line, &worker->verdict.error))
        step_refuse(worker);
    return worker->phase != PHASE_OVER;
}

void step_set(struct limit_worker *worker, struct session *session, const char *part,
              const char *key, const char *value)
{
    char line[LINE_BYTES];
    limit_set_add(&TEXT_CLEARED(line), part, key, value);
    run_step_command(worker, session, line);
}

void step_load_set(struct limit_worker *worker, struct session *session, uint64_t load)
{
    char line[LINE_BYTES];
    limit_setup_load_add(&TEXT_CLEARED(line), worker->setup, load);
    run_step_command(worker, session, line);
}

int64_t clients_sum(struct world *world, int64_t (*of)(struct world *world, uint32_t id))
{
    int64_t sum = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT));)
        sum += of(world, id);
    return sum;
}

/* --- Measuring -------------------------------------------------------------------------------- */

int64_t step_queue_buildup(struct world *world)
{
    int64_t messages = 0, queued = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT));) {
        uint64_t rate = parameter_get(world, id, CLIENT_RATE);
        int64_t open = metric_by_name(world, id, "in_flight");
        if (parameter_get(world, id, CLIENT_OP) == CLIENT_OP_WS)
            messages += metric_by_name(world, id, "connections") *
                        (int64_t)(parameter_get(world, id, CLIENT_SEND) / (RATE_ONE / 1000)) / 1000;
        else if (goals_is_crowd(world, id) || rate == CLIENT_RATE_MAX)
            queued -= (int64_t)parameter_get(world, id, CLIENT_CONNECTIONS);
        else if (open > (int64_t)(rate / RATE_ONE / 2) + QUEUE_NOISE)
            return open;
        else
            queued -= open;
    }
    for (uint32_t id = 0; messages && (id = component_next(world, id, KIND_SERVER));)
        queued += metric_by_name(world, id, "queued");
    return messages && queued > messages / 2 + QUEUE_NOISE ? queued : 0;
}

void step_observe(struct limit_worker *worker)
{
    struct world *world = world_of(worker->session);
    uint32_t client = component_find(world, worker->setup->raised.part);
    if (client && component_at(world, client)->kind == KIND_CLIENT) {
        uint64_t ports = (uint64_t)metric_by_name(world, client, "free_ports");
        if (ports < worker->verdict.free_ports)
            worker->verdict.free_ports = ports;
    }
    if (worker->step.look)
        worker->step.look(worker->session, worker->verdict.counted_ns, worker->verdict.notes);
}

static bool has_unconnected_users(const struct goals_judged *judged)
{
    for (uint32_t i = 0; i < judged->count; i++)
        if (judged->broken[i].kind == GOAL_LEFT_OUT)
            return true;
    return false;
}

/* Custom goals may allow a long wait, so with them a growing queue ends a step early only if a
 * goal is also violated. */
static bool ends_early(struct limit_worker *worker)
{
    struct goals_judged *judged = &worker->verdict.judged;
    int64_t piled = step_queue_buildup(world_of(worker->session));
    if (!piled && worker->verdict.counted_ns != SECOND_NS && !short_run_has_lost_crowd(worker))
        return false;
    goals_judge(&worker->count, worker->session, judged);
    if (worker->setup->goals.count)
        return piled && judged->count;
    if (has_unconnected_users(judged))
        return true;
    if (piled) {
        struct world *world = world_of(worker->session);
        const char *client = worker->setup->raised_is_load
                                 ? worker->setup->raised.part
                                 : component_at(world, component_next(world, 0, KIND_CLIENT))->name;
        judged->broken[0] =
            (struct goal_broken){.kind = GOAL_PILES_UP, .metric = "latency_p99", .found = piled};
        memcpy(judged->broken[0].part, client, NAME_BYTES);
        judged->count = 1;
    }
    return piled;
}

int64_t step_count_requests(const struct limit_worker *worker)
{
    return clients_sum(world_of(worker->session), goals_request_count) - worker->asked;
}

/* Returns whether the verdict is known before the planned end. That is possible only if the rest
 * of the run has no scheduled fault and no spike. */
static bool is_decided(struct limit_worker *worker)
{
    struct limit_verdict *verdict = &worker->verdict;
    struct world *world = world_of(worker->session);
    uint64_t planned_ns = worker->planned_ns;
    if (worker->setup->later.count || world->shapes.count)
        return false;
    if (verdict->counted_ns < COUNT_MIN_NS / 2) {
        /* The length is not planned yet, but a high load has already shown its rate. */
        if (!worker->step.short_ns || verdict->counted_ns < SECOND_NS)
            return false;
        planned_ns = compute_run_length_ns(step_count_requests(worker), verdict->counted_ns);
    }
    bool lost = goals_will_fail(&worker->count, world, planned_ns);
    if (!lost && verdict->counted_ns != worker->step.enough_ns)
        return false;
    goals_judge(&worker->count, worker->session, &verdict->judged);
    verdict->held = goals_pass_easily(&worker->count, world, &verdict->judged);
    return verdict->held || (lost && verdict->judged.count);
}

/* Uses the planned time and not the measured time, because a plain run has different random
 * timing, and may take longer to fail than a step that ended early. Memory and ports began to
 * fill during the warm-up, so its time is added. A queue did not, and more time would only blur
 * the step's latency. */
static uint64_t plain_run_ns(const struct limit_worker *worker)
{
    const struct settled *settled = &worker->settled;
    const struct goal_broken *broken = worker->verdict.judged.broken;
    bool waited = broken->kind == GOAL_OWN
                      ? broken->value.unit == UNIT_DURATION
                      : broken->kind == GOAL_PILES_UP || broken->kind == GOAL_SLOW ||
                            broken->kind >= GOAL_GROWS;
    uint64_t from_ns = waited ? session_now(settled->session) : settled->loaded_ns;
    return settled->lead_ns + worker->began_ns - from_ns + worker->planned_ns;
}

static void record_pass(struct limit_worker *worker)
{
    struct limit_verdict *verdict = &worker->verdict;
    verdict->passed_ns = verdict->counted_ns;
    verdict->passed = verdict->judged;
    verdict->forecast = growth_predict(&worker->growth, &worker->setup->goals,
                                       world_of(worker->session), verdict->judged.p99_ns);
    verdict->was_at_risk |= verdict->forecast.is_latency_at_risk;
}

static bool soak_continues(const struct limit_worker *worker)
{
    const struct growth_forecast *forecast = &worker->verdict.forecast;
    if (!worker->step.is_soak || worker->planned_ns >= LIMIT_SOAK_NS)
        return false;
    /* A run enforces neither of these limits, so a longer one would not confirm them. */
    if (growth_runs_out_soon(forecast) &&
        (forecast->resource == GROWTH_GENERATOR_PORTS || forecast->resource == GROWTH_DIRTY_PAGES))
        return false;
    if (step_count_requests(worker) < SOAK_REQUESTS)
        return growth_needs_soak(forecast);
    return (forecast->is_latency_at_risk || forecast->is_fork_at_risk) &&
           !growth_runs_out_soon(forecast);
}

/* Judges the run at its planned end, or doubles its length if something may be growing. */
static bool finish_or_extend(struct limit_worker *worker)
{
    struct world *world = world_of(worker->session);
    struct goals_judged *judged = &worker->verdict.judged;
    bool may_continue =
        worker->planned_ns < EXTEND_MAX_NS && step_count_requests(worker) < COUNT_REQUESTS / 2;
    goals_judge(&worker->count, worker->session, judged);
    bool is_known =
        judged->count || goals_workers_judge(&worker->count, world, may_continue, judged);
    if (!judged->count &&
        !backlogs_judge(&worker->backlogs, world, worker->verdict.counted_ns, may_continue, judged))
        is_known = false;
    if (judged->count)
        return true;
    if (is_known) {
        record_pass(worker);
        worker->verdict.held = !soak_continues(worker);
        if (worker->verdict.held)
            return true;
    }
    goals_half(&worker->count, worker->session);
    backlogs_half(&worker->backlogs);
    worker->planned_ns *= 2;
    if (is_known && worker->planned_ns > LIMIT_SOAK_NS)
        worker->planned_ns = LIMIT_SOAK_NS;
    return false;
}

static void count_tick(struct limit_worker *worker)
{
    struct limit_verdict *verdict = &worker->verdict;
    /* The request rate in the first half of the minimum length determines the planned length. */
    if (verdict->counted_ns == COUNT_MIN_NS / 2 && worker->setup->later.count == 0)
        worker->planned_ns =
            compute_run_length_ns(step_count_requests(worker), verdict->counted_ns);
    backlogs_sample(&worker->backlogs, world_of(worker->session), verdict->counted_ns,
                    worker->planned_ns);
    if (verdict->counted_ns == worker->planned_ns / 2) {
        goals_half(&worker->count, worker->session);
        backlogs_half(&worker->backlogs);
    }
    if (!worker->setup->goals.count)
        goals_workers_sample(&worker->count, world_of(worker->session));
    if (worker->step.purpose == LIMIT_FOR_SEARCH || worker->step.is_soak)
        growth_sample(&worker->growth, worker->setup, world_of(worker->session),
                      verdict->counted_ns);
    bool over = ends_early(worker);
    if (!over && verdict->counted_ns >= worker->planned_ns)
        over = finish_or_extend(worker);
    over = over || is_decided(worker) || short_run_end_if_passing(worker);
    if (worker->step.purpose == LIMIT_FOR_SEARCH) {
        /* The first second still reflects the previous load, and a growing queue has no mean. */
        if (verdict->counted_ns == SECOND_NS ||
            (over && !verdict->held && verdict->judged.broken[0].kind == GOAL_PILES_UP))
            usage_reset(worker);
        usage_sample(worker, over);
    }
    if (over || verdict->counted_ns % SECOND_NS == 0)
        step_observe(worker);
    if (!over)
        return;
    outcomes_count(worker, 1);
    verdict->plain_run_ns = plain_run_ns(worker);
    if (worker->step.short_ns)
        verdict->estimate = short_run_estimate_limit(worker);
    worker->phase = PHASE_OVER;
}

/* --- Phase transitions ------------------------------------------------------------------------ */

static void count_begin(struct limit_worker *worker)
{
    const struct limit_setup *setup = worker->setup;
    worker->phase = PHASE_COUNTS;
    worker->check_ns = TIME_NEVER;
    memset(worker->verdict.busiest, 0, sizeof worker->verdict.busiest);
    memset(worker->verdict.max_percent, 0, sizeof worker->verdict.max_percent);
    worker->began_ns = session_now(worker->session);
    worker->until_ns = worker->began_ns + TICK_NS;
    worker->planned_ns = COUNT_MAX_NS;
    worker->asked = clients_sum(world_of(worker->session), goals_request_count);
    if (!goals_begin(&worker->count, &setup->goals, worker->session))
        abort();
    worker->count.base = &worker->base;
    if (!setup->goals.count)
        backlogs_begin(&worker->backlogs, world_of(worker->session));
    outcomes_count(worker, -1);
    step_observe(worker);
    if (setup->raised_is_load && setup->raised.unit != LIMIT_USERS)
        step_load_set(worker, worker->session, worker->step.load);
    settle_resume_clients(worker, worker->session);
    for (uint32_t i = 0; i < setup->later.count; i++)
        run_step_command(worker, worker->session, setup->later.at[i]);
}

static void copy_warmed_world(struct limit_worker *worker)
{
    const struct session_options options = {.alone = true, .spare = worker->spent};
    worker->session = session_copy(worker->settled.session, 0, &options, &worker->verdict.error);
    worker->spent = NULL;
    if (!worker->session) {
        step_refuse(worker);
        return;
    }
    goals_base_take(&worker->base, &worker->setup->goals, worker->session);
    const struct limit_raised *raised = &worker->setup->raised;
    struct world *world = world_of(worker->session);
    uint32_t id = component_find(world, raised->part);
    uint64_t think_ns =
        raised->unit == LIMIT_CONNECTIONS ? parameter_get(world, id, CLIENT_THINK) : 0;
    if (raised->unit != LIMIT_USERS && !think_ns) {
        count_begin(worker);
        return;
    }
    /* Additional WebSocket and location users connect without sending. Additional users of a
     * closed loop all send at once, and that burst is not measured. */
    worker->phase = PHASE_CONNECTS;
    (think_ns ? settle_resume_clients : settle_pause_clients)(worker, worker->session);
    step_load_set(worker, worker->session, worker->step.load);
    worker->until_ns = world->now_ns + SETTLE_NS + connecting_ns(world, id);
    if (raised->unit == LIMIT_USERS &&
        short_run_is_possible(worker->setup, world, worker->step.load))
        worker->check_ns = world->now_ns + SECOND_NS;
}

static void on_step_deadline(struct limit_worker *worker)
{
    if (!worker->session) {
        settle_tick(worker);
        if (worker->settled.is_ready)
            copy_warmed_world(worker);
    } else if (worker->check_ns < worker->until_ns) {
        worker->check_ns += SECOND_NS;
        short_run_end_if_connections_stall(worker);
    } else if (worker->phase == PHASE_CONNECTS) {
        count_begin(worker);
    } else {
        worker->verdict.counted_ns = worker->until_ns - worker->began_ns;
        worker->until_ns += TICK_NS;
        (worker->step.wave.peak ? wave_tick : count_tick)(worker);
    }
}

static void step_end(struct limit_worker *worker)
{
    goals_end(&worker->count);
    growth_release(&worker->growth);
    backlogs_end(&worker->backlogs);
    usage_reset(worker);
    if (worker->session)
        worker->spent = worker->session;
    worker->session = NULL;
}

bool limit_worker_work(struct limit_worker *worker, uint64_t budget)
{
    if (worker->phase == PHASE_NEW)
        (settled_fits(worker) ? copy_warmed_world : settle_begin)(worker);
    for (uint64_t used = 0; worker->phase != PHASE_OVER && used < budget; used++) {
        struct session *session = worker->session ? worker->session : worker->settled.session;
        uint64_t before = session_events(session);
        uint64_t until_ns =
            worker->check_ns < worker->until_ns ? worker->check_ns : worker->until_ns;
        bool arrived = session_advance(session, until_ns, budget - used);
        used += session_events(session) - before;
        if (session_state(session) == SESSION_FAILED) {
            if (worker->session || !settle_retry_with_lower_load(worker)) {
                worker->verdict.error = *session_error(session);
                step_refuse(worker);
            }
        } else if (arrived) {
            on_step_deadline(worker);
        }
    }
    if (worker->phase != PHASE_OVER)
        return false;
    step_end(worker);
    return true;
}

void limit_worker_begin(struct limit_worker *worker, const struct limit_setup *setup,
                        struct limit_entry *entry)
{
    struct settled *settled = &worker->settled;
    step_end(worker);
    worker->setup = setup;
    worker->entry = entry;
    if (!setup->raised_is_load || settled->seed != entry->step.seed ||
        settled->changes != entry->changes) {
        settled->is_ready = false;
        settled->too_much = 0;
    }
    settled->seed = entry->step.seed;
    settled->changes = entry->changes;
    worker->step = entry->step;
    worker->phase = PHASE_NEW;
    worker->wave = (struct wave){0};
    worker->check_ns = TIME_NEVER;
    worker->max_connected = 0;
    worker->grew_ns = 0;
    worker->verdict = (struct limit_verdict){
        .judged.p99_ns = -1, .well_after_ns = TIME_NEVER, .free_ports = UINT64_MAX};
}

void limit_worker_release(void *state)
{
    struct limit_worker *worker = state;
    /* Another runner may pick up the step. */
    if (worker->entry && worker->entry->state == STEP_RUNS)
        worker->entry->state = STEP_WAITS;
    step_end(worker);
    session_close(worker->spent);
    session_close(worker->settled.session);
    free(worker->settled.voices);
}
