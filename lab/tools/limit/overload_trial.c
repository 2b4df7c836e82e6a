/* Runs a step that overloads the system, lowers the load again and watches the recovery. */
#include "lab/tools/limit/worker.h"

#define OVERLOAD_PHASE_NS   (10 * SECOND_NS)
#define RECOVERY_TIMEOUT_NS (30 * SECOND_NS)
#define MIN_RECOVERY_NS     (4 * SECOND_NS) /* A recovery has to last this long. */
#define BASELINE_REQUESTS   50000           /* This many requests give a short run its baseline. */
#define BACKLOG_TOLERANCE   50

/* Returns whether the system was healthy in the last second. Before the overload, it only
 * records the baseline. */
static bool is_last_second_healthy(struct limit_worker *worker, bool is_baseline)
{
    struct world *world = world_of(worker->session);
    struct overload_state *overload = &worker->overload;
    int64_t requests = clients_sum(world, goals_request_count),
            failed = clients_sum(world, goals_failed);
    int64_t waiting = goals_unprocessed(world),
            users = (int64_t)worker->step.overload.recovery_load;
    bool is_healthy =
        (failed - overload->failed) * GOALS_FAIL_ONE_IN <= requests - overload->requests &&
        clients_sum(world, goals_unconnected_users) * GOALS_FAIL_ONE_IN < users &&
        (worker->setup->goals.count || !step_queue_buildup(world));
    overload->requests = requests;
    overload->failed = failed;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT));) {
        int64_t p99_ns = metric_by_name(world, id, "last_latency_p99");
        if (is_baseline && p99_ns > overload->baseline_p99_ns)
            overload->baseline_p99_ns = p99_ns;
        is_healthy &= p99_ns <= overload->baseline_p99_ns || p99_ns <= goals_max_p99_ns(world, id);
    }
    for (uint32_t id = 0; (id = component_next_in(world, id, ROLE_SERVICE));) {
        int64_t backlog = goals_waiting(world, id);
        waiting = backlog > waiting ? backlog : waiting;
    }
    if (is_baseline && waiting > overload->baseline_waiting)
        overload->baseline_waiting = waiting;
    bool overloaded = !overload->end_ns;
    if (is_healthy && waiting < overload->min_waiting)
        overload->drained_ns = worker->verdict.measured_ns;
    if (overloaded || waiting < overload->min_waiting)
        overload->min_waiting = waiting;
    return is_healthy && waiting <= overload->baseline_waiting + BACKLOG_TOLERANCE;
}

static int64_t count_retries(struct world *world)
{
    int64_t retries = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE));)
        retries += metric_by_name(world, id, "retries");
    return retries;
}

/* A short run ends the overload once it has made requests fail.  Retries can make an overload
 * sustain itself, and that takes time, so with them it always has its full length. */
static bool overload_may_end(const struct limit_worker *worker)
{
    const struct overload_state *overload = &worker->overload;
    return overload->requests - overload->requests_at_peak >= MEASURE_REQUESTS &&
           overload->failed > overload->failed_at_peak &&
           count_retries(world_of(worker->session)) == overload->retries_at_peak;
}

static void advance_overload_phase(struct limit_worker *worker)
{
    struct overload_state *overload = &worker->overload;
    uint64_t now_ns = worker->verdict.measured_ns;
    bool is_short = worker->step.short_ns != 0;
    if (!overload->start_ns) {
        if (now_ns < OVERLOAD_PHASE_NS &&
            !(is_short && step_count_requests(worker) >= BASELINE_REQUESTS))
            return;
        overload->start_ns = now_ns;
        overload->requests_at_peak = overload->requests;
        overload->failed_at_peak = overload->failed;
        overload->retries_at_peak = count_retries(world_of(worker->session));
        step_set_load(worker, worker->session, worker->step.overload.peak_load);
    } else if (now_ns - overload->start_ns == OVERLOAD_PHASE_NS ||
               (is_short && overload_may_end(worker))) {
        overload->end_ns = now_ns;
        worker->verdict.overload_ns = now_ns - overload->start_ns;
        step_set_load(worker, worker->session, worker->step.overload.recovery_load);
    }
}

void overload_tick(struct limit_worker *worker)
{
    struct limit_verdict *verdict = &worker->verdict;
    uint64_t now_ns = verdict->measured_ns, overload_end_ns = worker->overload.end_ns;
    if (now_ns % SECOND_NS)
        return;
    if (!is_last_second_healthy(worker, !worker->overload.start_ns) || !overload_end_ns)
        worker->overload.last_unhealthy_ns = now_ns;
    step_observe(worker);
    if (!overload_end_ns) {
        advance_overload_phase(worker);
        return;
    }
    uint64_t required_ns =
        verdict->overload_ns < OVERLOAD_PHASE_NS ? MIN_RECOVERY_NS / 2 : MIN_RECOVERY_NS;
    verdict->has_passed = now_ns - worker->overload.last_unhealthy_ns >= required_ns;
    if (verdict->has_passed)
        verdict->recovery_ns = worker->overload.last_unhealthy_ns - overload_end_ns;
    /* A backlog that keeps shrinking is a recovery, however long it takes. */
    bool draining = now_ns - worker->overload.drained_ns < MIN_RECOVERY_NS;
    if (verdict->has_passed ||
        (worker->overload.last_unhealthy_ns > overload_end_ns + RECOVERY_TIMEOUT_NS && !draining))
        worker->phase = PHASE_FINISHED;
}
