/* Runs a step that overloads the system, lowers the load again and watches the recovery. */
#include "lab/search/limit/worker.h"

#define WAVE_PART_NS    (10 * SECOND_NS)
#define WAVE_BACK_NS    (30 * SECOND_NS)
#define MIN_RECOVERY_NS (4 * SECOND_NS) /* A recovery has to last this long. */
#define WAVE_REQUESTS   50000           /* This many requests give a short run its baseline. */
#define WAVE_WAITING    50

/* Returns whether the system was healthy in the last second. Before the overload, it only
 * records the baseline. */
static bool is_last_second_healthy(struct limit_worker *worker, bool learns)
{
    struct world *world = world_of(worker->session);
    struct wave *wave = &worker->wave;
    int64_t asked = clients_sum(world, goals_request_count),
            failed = clients_sum(world, goals_failed);
    int64_t waiting = goals_unprocessed(world), people = (int64_t)worker->step.wave.down;
    bool well = (failed - wave->failed) * GOALS_FAIL_ONE_IN <= asked - wave->asked &&
                clients_sum(world, goals_unconnected_users) * GOALS_FAIL_ONE_IN < people &&
                (worker->setup->goals.count || !step_queue_buildup(world));
    wave->asked = asked;
    wave->failed = failed;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT));) {
        int64_t p99_ns = metric_by_name(world, id, "last_latency_p99");
        if (learns && p99_ns > wave->usual_p99_ns)
            wave->usual_p99_ns = p99_ns;
        well &= p99_ns <= wave->usual_p99_ns || p99_ns <= goals_max_p99_ns(world, id);
    }
    for (uint32_t id = 0; (id = component_next_in(world, id, ROLE_SERVICE));) {
        int64_t here = goals_waiting(world, id);
        waiting = here > waiting ? here : waiting;
    }
    if (learns && waiting > wave->usual_waiting)
        wave->usual_waiting = waiting;
    bool overloaded = !wave->down_ns;
    if (well && waiting < wave->min_waiting)
        wave->drained_ns = worker->verdict.counted_ns;
    if (overloaded || waiting < wave->min_waiting)
        wave->min_waiting = waiting;
    return well && waiting <= wave->usual_waiting + WAVE_WAITING;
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
    const struct wave *wave = &worker->wave;
    return wave->asked - wave->asked_at_peak >= COUNT_REQUESTS &&
           wave->failed > wave->failed_at_peak &&
           count_retries(world_of(worker->session)) == wave->retries_at_peak;
}

static void wave_change_load(struct limit_worker *worker)
{
    struct wave *wave = &worker->wave;
    uint64_t now_ns = worker->verdict.counted_ns;
    bool is_short = worker->step.short_ns != 0;
    if (!wave->peak_ns) {
        if (now_ns < WAVE_PART_NS && !(is_short && step_count_requests(worker) >= WAVE_REQUESTS))
            return;
        wave->peak_ns = now_ns;
        wave->asked_at_peak = wave->asked;
        wave->failed_at_peak = wave->failed;
        wave->retries_at_peak = count_retries(world_of(worker->session));
        step_load_set(worker, worker->session, worker->step.wave.peak);
    } else if (now_ns - wave->peak_ns == WAVE_PART_NS || (is_short && overload_may_end(worker))) {
        wave->down_ns = now_ns;
        worker->verdict.overload_ns = now_ns - wave->peak_ns;
        step_load_set(worker, worker->session, worker->step.wave.down);
    }
}

void wave_tick(struct limit_worker *worker)
{
    struct limit_verdict *verdict = &worker->verdict;
    uint64_t now_ns = verdict->counted_ns, down_ns = worker->wave.down_ns;
    if (now_ns % SECOND_NS)
        return;
    if (!is_last_second_healthy(worker, !worker->wave.peak_ns) || !down_ns)
        worker->wave.ill_ns = now_ns;
    step_observe(worker);
    if (!down_ns) {
        wave_change_load(worker);
        return;
    }
    uint64_t well_ns = verdict->overload_ns < WAVE_PART_NS ? MIN_RECOVERY_NS / 2 : MIN_RECOVERY_NS;
    verdict->held = now_ns - worker->wave.ill_ns >= well_ns;
    if (verdict->held)
        verdict->well_after_ns = worker->wave.ill_ns - down_ns;
    /* A backlog that keeps shrinking is a recovery, however long it takes. */
    bool draining = now_ns - worker->wave.drained_ns < MIN_RECOVERY_NS;
    if (verdict->held || (worker->wave.ill_ns > down_ns + WAVE_BACK_NS && !draining))
        worker->phase = PHASE_OVER;
}
