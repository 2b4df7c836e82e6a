/* Advances one row, and records its metrics and its outcome. See row.h. */
#include "lab/modes/explore/live/row.h"

#include <assert.h>

#include "lab/app/panel/panel.h"
#include "lab/base/files/alloc.h"
#include "lab/base/files/grow.h"
#include "lab/course/experiment/headline.h"
#include "sim/client/downtime.h"
#include "sim/engine/minmax.h"

#define CALM_NS (1500 * MS_NS) /* Clients have recovered after this long without a failure. */
/* A live run lasts about ten times as long as a printed one, and a key can always interrupt it. */
#define LIVE_MAX_EVENTS (UINT64_C(10) * EXPERIMENT_MAX_EVENTS)

static struct world *get_row_world(const struct live_row *row)
{
    return session_variant(row->run.session, 0)->world;
}

static struct experiment_plan get_past_plan(const struct live_row *row)
{
    struct experiment_plan past = row->run.plan;
    past.fault_count = row->run.next_fault;
    return past;
}

/* --- Samples ---------------------------------------------------------------------------------- */

static const struct status_history *get_row_history(const struct live_row *row)
{
    return &row->worker.recorders[0]->live.current.tracks.status;
}

static int64_t read_plotted_probe(const struct live_row *row, int probe, enum unit *unit)
{
    struct value value;
    if (probe == EXPERIMENT_NONE ||
        !session_figure(row->run.session, row->run.experiment->probes[probe].metric, &value))
        return UI_NO_VALUE;
    *unit = (enum unit)value.unit;
    return value.number;
}

static bool is_throughput_of_load(const struct live_row *row, int index)
{
    const struct experiment *experiment = row->run.experiment;
    const struct experiment_plot *plot = &experiment->plots[index];
    return plot->probe != EXPERIMENT_NONE && plot->total != EXPERIMENT_NONE &&
           (metric_name_of(experiment->probes[plot->probe].metric).flags & METRIC_THROUGHPUT);
}

static struct live_sample make_live_sample(struct live_row *row, const struct system_status *status)
{
    const struct experiment *experiment = row->run.experiment;
    const struct world *world = get_row_world(row);
    const struct experiment_plan past = get_past_plan(row);
    /* At any other time, a short silence is a pause such as an fsync, and not an outage. */
    bool follows_fault =
        past.fault_count && status->now_ns < plan_get_last_fault_ns(&past) + SECOND_NS;
    struct live_sample sample = {.time_ns = status->now_ns,
                                 .downtime_ns = (uint64_t)status->downtime_ns,
                                 .waiting = status->requests.overdue,
                                 .offered = status->offered,
                                 .lost_unit = status->lost_unit,
                                 .response = status->response,
                                 .is_down = status->is_down ||
                                            (follows_fault && downtime_is_imminent(world)),
                                 .is_failing = status->failing,
                                 .is_underserving = status->is_underserving};
    bool is_keeping_up = status->response == STATUS_RESPONDING && !sample.is_down &&
                         !status->failing && !status->is_underserving &&
                         status->requests.overdue == 0;
    memcpy(sample.status, status->values, sizeof sample.status);
    for (int i = 0; i < experiment->plot_count; i++) {
        const struct experiment_plot *plot = &experiment->plots[i];
        sample.values[i] = read_plotted_probe(row, plot->probe, &row->units[i]);
        sample.totals[i] = plot->fixed_total
                               ? plot->fixed_total
                               : read_plotted_probe(row, plot->total, &(enum unit){0});
        /* A configured rate rises at once, but the throughput covers the last second. */
        if (is_keeping_up && sample.values[i] < sample.totals[i] - sample.totals[i] / 50 &&
            is_throughput_of_load(row, i))
            sample.totals[i] = sample.values[i];
        if (row->units[i] == UNIT_PERCENT && plot->total == EXPERIMENT_NONE)
            sample.totals[i] = (plot->fixed_total ? plot->fixed_total : 100) * (int64_t)PERCENT_ONE;
    }
    return sample;
}

static void record_live_sample(void *owner)
{
    struct live_row *row = owner;
    const struct status_history *history = get_row_history(row);
    if (!history->count ||
        session_now(row->run.session) != (row->sample_count + 1) * LOOK_SAMPLE_NS)
        return;
    row->samples =
        array_grow(row->samples, row->sample_count, &row->sample_capacity, sizeof *row->samples);
    row->samples[row->sample_count++] =
        make_live_sample(row, &history->samples[history->count - 1]);
    /* A silence that ended before it counted as downtime was only a slow response. */
    struct live_sample *last = &row->samples[row->sample_count - 1];
    if (row->sample_count > 2 && !last->is_down && !last[-2].is_down &&
        last->downtime_ns == last[-2].downtime_ns)
        last[-1].is_down = false;
}

/* --- The outcome ------------------------------------------------------------------------------ */

static void record_milestone(void *owner, const struct record *record)
{
    static const enum trace_id milestones[] = {
        TRACE_READY,         TRACE_RESUMED,    TRACE_ODOWN,    TRACE_PROMOTED, TRACE_BACKEND_DOWN,
        TRACE_ADDRESS_TAKEN, TRACE_NODE_FAILS, TRACE_OOM_KILL, TRACE_HEAP_FULL};
    for (size_t i = 0; i < sizeof milestones / sizeof *milestones; i++)
        ((struct live_row *)owner)->has_milestone |= record->what == milestones[i];
}

static bool is_conclusion_due(const struct live_row *row, const struct experiment_plan *past)
{
    const struct live_outcome *outcome = &row->outcome;
    uint64_t moment_ns = row->run.experiment->moment_ns;
    if (outcome->is_settled || !past->fault_count)
        return outcome->is_settled;
    if (moment_ns != EXPERIMENT_MOMENT_RECOVERY)
        return row->reached_ns - plan_get_last_fault_ns(past) >= moment_ns;
    return outcome->last_impact_ns && row->reached_ns >= outcome->last_impact_ns + CALM_NS &&
           !outcome->phase && !experiment_run_has_pending_commands(&row->run);
}

static void settle_outcome_if_due(struct live_row *row, const struct experiment_plan *past)
{
    struct experiment_run *run = &row->run;
    if (row->reached_ns > plan_get_last_fault_ns(past) && experiment_run_has_reached_ending(run))
        run->result.ended_early_ns = row->reached_ns;
    row->outcome.is_settled =
        run->result.ended_early_ns || row->reached_ns >= plan_get_end_ns(run->experiment, past);
    for (int i = 0; row->outcome.is_settled && i < run->experiment->condition_count; i++)
        row->outcome.settled_conditions[i] = experiment_run_meets_condition(run, i);
}

static void update_unsettled_outcome(struct live_row *row)
{
    const struct experiment_plan past = get_past_plan(row);
    const struct experiment_headline *phase = headline_find_phase(&row->run);
    struct live_outcome *outcome = &row->outcome;
    bool is_down = downtime_is_ongoing(get_row_world(row)), was_concluded = outcome->is_concluded;
    bool just_recovered = outcome->is_down && !is_down;
    /* An authored phase lasts as long as its sentence does, whatever happens meanwhile. */
    bool begins_phase =
        phase != outcome->phase || (!phase && (just_recovered || row->has_milestone));
    bool is_repairing =
        phase && past.fault_count && past.faults[past.fault_count - 1].action == EXPERIMENT_REPAIR;
    if (is_down || is_repairing ||
        (row->sample_count && row->samples[row->sample_count - 1].is_failing))
        outcome->last_impact_ns = row->reached_ns;
    outcome->has_recovered = !is_down && (just_recovered || outcome->has_recovered);
    outcome->is_down = is_down;
    outcome->phase = phase;
    row->has_milestone = false;
    settle_outcome_if_due(row, &past);
    outcome->is_concluded = is_conclusion_due(row, &past);
    outcome->phase_number += begins_phase || outcome->is_concluded != was_concluded;
}

/* A condition that has lapsed stays lapsed, because the caption would otherwise flicker with it. */
static void record_lapsed_conditions(struct live_row *row)
{
    struct live_outcome *outcome = &row->outcome;
    for (int i = 0; i < row->run.experiment->condition_count; i++)
        if (outcome->settled_conditions[i] && !outcome->lapsed_conditions[i])
            outcome->lapsed_conditions[i] = !experiment_run_meets_condition(&row->run, i);
}

/* --- Running ---------------------------------------------------------------------------------- */

struct live_row *live_row_open(const struct experiment *experiment,
                               const struct experiment_plan *plan, unsigned record_flags)
{
    struct live_row *row = xcalloc(1, sizeof *row);
    assert(!plan->moment_ns);
    row->run = (struct experiment_run){.experiment = experiment, .plan = *plan};
    row->shown.state = EXPLORE_ROW_QUEUED;
    row->record_flags = record_flags;
    return row;
}

void live_row_restart(struct live_row *row)
{
    trial_worker_close(&row->worker);
    trial_snapshot_free(row->recording.snapshot);
    row->recording = (struct recording){0};
    row->run = (struct experiment_run){.experiment = row->run.experiment, .plan = row->run.plan};
    row->outcome = (struct live_outcome){0};
    row->reached_ns = row->sample_count = 0;
    row->has_milestone = false;
}

void live_row_close(struct live_row *row)
{
    if (!row)
        return;
    live_row_restart(row);
    free(row->samples);
    free(row);
}

static bool has_same_past(const struct experiment_plan *plan, const struct experiment_plan *past,
                          uint64_t now_ns)
{
    return plan_starts_with_faults(plan, past) &&
           (plan->fault_count == past->fault_count ||
            plan->faults[past->fault_count].time_ns >= now_ns);
}

bool live_row_change_faults(struct live_row *row, const struct experiment_plan *plan)
{
    const struct experiment_plan past = get_past_plan(row);
    assert(plan_has_same_values(row->run.experiment, &past, plan));
    if (!has_same_past(plan, &row->shown.plan, row->shown.now_ns))
        row->shown = (struct explore_row){.state = EXPLORE_ROW_QUEUED};
    row->run.plan = *plan;
    return has_same_past(plan, &past, live_row_get_time_ns(row));
}

static void open_live_session(struct live_row *row)
{
    const struct experiment_plan plan = row->run.plan;
    row->worker = (struct trial_worker){.recordings = &row->recording,
                                        .record_flags = row->record_flags,
                                        .owner = row,
                                        .on_sample = record_live_sample,
                                        .on_record = record_milestone};
    struct session_options options = trial_worker_make_options(&row->worker);
    options.events_max = LIVE_MAX_EVENTS;
    bool opened = experiment_run_open(&row->run, row->run.experiment, &plan, options);
    row->worker.session = row->run.session;
    if (!opened)
        return;
    trial_worker_start_recording(&row->worker);
    row->outcome.phase = headline_find_phase(&row->run);
}

uint64_t live_row_get_time_ns(const struct live_row *row)
{
    return row->run.session ? session_now(row->run.session) : 0;
}

uint64_t live_row_count_events(const struct live_row *row)
{
    return row->run.session ? session_events(row->run.session) : 0;
}

static uint64_t get_next_fault_ns(const struct experiment_run *run)
{
    return run->next_fault < run->plan.fault_count ? run->plan.faults[run->next_fault].time_ns
                                                   : TIME_NEVER;
}

bool live_row_has_reached(const struct live_row *row, uint64_t time_ns)
{
    return row->run.result.error.id || (row->run.session && row->reached_ns >= time_ns &&
                                        get_next_fault_ns(&row->run) > time_ns);
}

/* Ticks count from the latest fault, as the polls of a printed run do. */
static uint64_t find_next_tick_ns(const struct live_row *row)
{
    const struct experiment_plan past = get_past_plan(row);
    const struct experiment *experiment = row->run.experiment;
    uint64_t step_ns = SECOND_NS, limit_ns = get_next_fault_ns(&row->run);
    if (!row->outcome.is_settled) {
        step_ns = plan_has_ending(experiment, &past) ? EXPERIMENT_POLL_NS : LIVE_TICK_NS;
        limit_ns = min_u64(limit_ns, plan_get_end_ns(experiment, &past));
    }
    uint64_t since_ns = row->reached_ns - plan_get_last_fault_ns(&past);
    return min_u64(row->reached_ns - since_ns % step_ns + step_ns, limit_ns);
}

bool live_row_step(struct live_row *row, uint64_t until_ns, uint64_t max_events)
{
    struct experiment_run *run = &row->run;
    assert(!run->result.error.id && live_row_get_time_ns(row) <= until_ns);
    if (!run->session)
        open_live_session(row);
    uint64_t tick_ns = find_next_tick_ns(row);
    int faults = run->next_fault;
    bool arrived = experiment_run_advance(run, min_u64(tick_ns, until_ns), max_events);
    /* Only a second fault can make a delayed command pointless. Otherwise it is a mistake. */
    if (row->worker.skip_error.id && run->next_fault < 2 && !run->result.error.id)
        run->result.error = row->worker.skip_error;
    if (run->next_fault != faults) {
        row->outcome = (struct live_outcome){.phase_number = row->outcome.phase_number + 1};
        row->reached_ns = tick_ns;
        run->result.ended_early_ns = 0;
        arrived = experiment_run_advance(run, tick_ns, 0);
    }
    if (!arrived || run->result.error.id)
        return false;
    row->reached_ns = min_u64(tick_ns, until_ns);
    if (row->reached_ns == tick_ns && row->outcome.is_settled)
        record_lapsed_conditions(row);
    else if (row->reached_ns == tick_ns)
        update_unsettled_outcome(row);
    return true;
}

void live_row_publish(struct live_row *row)
{
    struct system_status status;
    experiment_run_measure_results(&row->run);
    row->shown = (struct explore_row){.plan = get_past_plan(row),
                                      .state = EXPLORE_ROW_DONE,
                                      .is_live = true,
                                      .now_ns = row->reached_ns,
                                      .result = row->run.result};
    if (row->run.result.error.id)
        return;
    assert(live_row_get_time_ns(row) == row->reached_ns);
    status_take(&status, get_row_world(row), get_row_history(row));
    row->latest = make_live_sample(row, &status);
    row->shown_outcome = row->outcome;
    row->shown_outcome.phase = headline_find_phase(&row->run);
    row->shown_sample_count = row->sample_count;
}
