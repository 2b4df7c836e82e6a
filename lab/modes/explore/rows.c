/* Runs the rows in the order in which they were requested. See rows.h. */
#include "lab/modes/explore/rows.h"

#include <assert.h>

#include "lab/app/background/worker.h"
#include "lab/modes/explore/row_archive.h"

static_assert(EXPLORE_REQUESTED_ROWS > 2 * EXPERIMENT_VALUES,
              "A tour wants the rows of two settings.");
static_assert(EXPLORE_CACHED_ROWS >= 2 * EXPLORE_REQUESTED_ROWS,
              "A request must not evict a row that is wanted or running.");

struct row_worker {
    struct explore_row *row;
    struct trial_worker trial;
    struct experiment_run run;
    struct capacity_trial capacity;
    struct session *spare; /* The previous trial, whose pages the next one reuses. */
};

static void record_request_end_time(void *user, const struct record *record)
{
    if (record->what == TRACE_REQUEST_DONE || record->what == TRACE_REQUEST_FAILED)
        ((struct row_worker *)user)->row->last_request_ns = record->time_ns;
}

/* --- The runner's callbacks ------------------------------------------------------------------- */

static bool has_queued_urgent_row(const struct explore_rows *rows)
{
    for (int i = 0; i < rows->requested_count; i++)
        if (rows->requested[i]->is_urgent && rows->requested[i]->state == EXPLORE_ROW_QUEUED)
            return true;
    return false;
}

/* The searches take turns, so that all verdicts come before any limit. */
static bool start_next_queued_row(void *table, void *state, uint64_t)
{
    struct explore_rows *rows = table;
    struct explore_row *next = NULL;
    const bool is_urgent_only = has_queued_urgent_row(rows);
    for (int i = 0; i < rows->requested_count; i++) {
        struct explore_row *row = rows->requested[i];
        if (is_urgent_only && !row->is_urgent)
            continue;
        if (row->state == EXPLORE_ROW_QUEUED &&
            (!next || row->result.capacity.trial_count < next->result.capacity.trial_count))
            next = row;
    }
    if (!next)
        return false;
    next->state = EXPLORE_ROW_RUNNING;
    struct row_worker *worker = state;
    *worker = (struct row_worker){.row = next, .spare = worker->spare};
    return true;
}

static bool open_row_session(const struct explore_rows *rows, struct row_worker *worker)
{
    const struct experiment *experiment = rows->experiment;
    struct explore_row *row = worker->row;
    worker->trial = (struct trial_worker){
        .owner = worker, .on_record = row->plan.searches_capacity ? NULL : record_request_end_time};
    struct session_options options = trial_worker_make_options(&worker->trial);
    options.spare = worker->spare;
    worker->spare = NULL;
    options.sample_ns = 0;
    options.max_worlds = 2; /* A row has one world, and leaves half for the rest of the program. */
    /* Only a second fault can make a delayed command pointless. Otherwise its error is a mistake.
     */
    if (row->plan.fault_count < 2)
        options.output.passed_over = NULL;
    bool opened = row->plan.searches_capacity
                      ? experiment_run_open_trial(&worker->run, &worker->capacity, experiment,
                                                  &row->plan, &row->result, rows->trials, options)
                      : experiment_run_open(&worker->run, experiment, &row->plan, options);
    worker->trial.session = worker->run.session;
    return opened;
}

static bool advance_row_run(void *table, void *state, uint64_t max_events)
{
    struct row_worker *worker = state;
    struct explore_row *row = worker->row;
    assert(row->state == EXPLORE_ROW_RUNNING);
    if (!worker->run.session)
        return !open_row_session(table, worker);
    if (row->plan.searches_capacity)
        return capacity_trial_advance(&worker->capacity, max_events);
    bool is_over = experiment_run_advance_to_end(&worker->run, max_events);
    row->now_ns = session_now(worker->run.session);
    return is_over;
}

/* An abandoned row starts again from 0 s when it is next requested. */
static void release_row_worker(void *state)
{
    struct row_worker *worker = state;
    if (worker->row && worker->row->state == EXPLORE_ROW_RUNNING)
        *worker->row = (struct explore_row){0};
    capacity_trial_end(&worker->capacity);
    trial_worker_close(&worker->trial);
    session_close(worker->spare);
    worker->spare = NULL;
    worker->row = NULL;
}

static bool store_row_result(void *table, void *state)
{
    struct row_worker *worker = state;
    struct explore_rows *rows = table;
    assert(worker->row->state == EXPLORE_ROW_RUNNING);
    struct explore_row *row = worker->row;
    if (row->plan.searches_capacity) {
        experiment_run_finish_trial(&worker->run, &worker->capacity, &row->result);
        row->state = row->result.capacity.is_done ? EXPLORE_ROW_DONE : EXPLORE_ROW_QUEUED;
    } else {
        experiment_run_measure_results(&worker->run);
        row->result = worker->run.result;
        if (row->result.ended_early_ns)
            row->end_ns = row->result.ended_early_ns;
        row->state = EXPLORE_ROW_DONE;
    }

    if (worker->run.session)
        rows->simulated_events +=
            session_events(worker->run.session) - worker->capacity.skipped_events;
    row_archive_store(rows, row);

    /* Fresh pages cost a third of a trial. Where memory is scarce, one worker runs alone. */
    struct session *spare = NULL;
    if (row->plan.searches_capacity && trials_count_workers() > 1) {
        spare = worker->trial.session;
        worker->trial.session = NULL;
    }
    release_row_worker(worker);
    worker->spare = spare;
    return true;
}

/* --- The cache -------------------------------------------------------------------------------- */

const struct explore_row *explore_rows_find(const struct explore_rows *rows,
                                            const struct experiment_plan *plan)
{
    for (const struct explore_row *row = rows->cache; row < rows->cache + EXPLORE_CACHED_ROWS;
         row++)
        if (row->state != EXPLORE_ROW_FREE && plan_equals(rows->experiment, &row->plan, plan))
            return row;
    return NULL;
}

static struct explore_row *find_or_add_cached_row(struct explore_rows *rows,
                                                  const struct experiment_plan *plan)
{
    struct explore_row *row = (struct explore_row *)explore_rows_find(rows, plan);
    if (!row) {
        row = rows->cache;
        for (int i = 1; i < EXPLORE_CACHED_ROWS; i++)
            row = rows->cache[i].last_use < row->last_use ? &rows->cache[i] : row;
        assert(row->state != EXPLORE_ROW_RUNNING);
        *row = (struct explore_row){.plan = *plan,
                                    .state = EXPLORE_ROW_QUEUED,
                                    .end_ns = plan_get_end_ns(rows->experiment, plan)};
        const struct explore_row *archived = row_archive_find(rows, plan);
        if (archived)
            *row = *archived;
    }
    row->is_urgent = false;
    row->last_use = ++rows->use_clock;
    return row;
}

/* The runs continue only if all of them are still requested. They also yield to the first plan's
 * row, because the headline waits for it. */
static bool can_keep_runs(const struct explore_rows *rows, const struct experiment_plan *plans,
                          int count)
{
    const struct explore_row *first = count ? explore_rows_find(rows, plans) : NULL;
    if (!first || first->state == EXPLORE_ROW_QUEUED)
        return false;
    for (const struct explore_row *row = rows->cache; row < rows->cache + EXPLORE_CACHED_ROWS;
         row++) {
        bool is_unwanted = row->state == EXPLORE_ROW_RUNNING;
        for (int i = 0; is_unwanted && i < count; i++)
            is_unwanted = !plan_equals(rows->experiment, &row->plan, &plans[i]);
        if (is_unwanted)
            return false;
    }
    return true;
}

void explore_rows_request(struct explore_rows *rows, const struct experiment *experiment,
                          const struct experiment_plan *plans, int count)
{
    assert(count <= EXPLORE_REQUESTED_ROWS &&
           (!rows->experiment || rows->experiment == experiment));
    rows->experiment = experiment;
    if (count && rows->archive && !rows->archive_key)
        rows->archive_key = row_archive_make_key(experiment);
    if (!can_keep_runs(rows, plans, count))
        trials_cancel_runs(&rows->runner);
    rows->requested_count = 0;
    for (int i = 0; i < count; i++)
        if (plan_has_all_typed_numbers(experiment, &plans[i]))
            rows->requested[rows->requested_count++] = find_or_add_cached_row(rows, &plans[i]);
}

void explore_rows_prioritize(struct explore_rows *rows, const struct experiment_plan *plans,
                             int count)
{
    for (int i = 0; i < rows->requested_count; i++) {
        struct explore_row *row = rows->requested[i];
        row->is_urgent = false;
        for (int k = 0; k < count; k++)
            row->is_urgent |= plan_equals(rows->experiment, &row->plan, &plans[k]);
    }
}

bool explore_rows_are_pending(const struct explore_rows *rows)
{
    for (int i = 0; i < rows->requested_count; i++)
        if (rows->requested[i]->state != EXPLORE_ROW_DONE)
            return true;
    return false;
}

static void release_runs(struct explore_rows *rows)
{
    trials_cancel_runs(&rows->runner);
    capacity_cache_close(rows->trials);
    rows->trials = NULL;
}

bool explore_rows_run_slice(struct explore_rows *rows)
{
    static const struct runner_ops ops = {.worker_bytes = sizeof(struct row_worker),
                                          .start = start_next_queued_row,
                                          .step = advance_row_run,
                                          .finish = store_row_result,
                                          .release = release_row_worker};
    if (!explore_rows_are_pending(rows))
        return false;
    if (!rows->runner)
        rows->runner = runner_open(&ops, rows, trials_count_workers());
    if (!rows->trials)
        rows->trials = capacity_cache_open();
    bool has_worked = runner_slice_in_parallel(rows->runner, TRIALS_PARALLEL_EVENTS);
    if (!explore_rows_are_pending(rows))
        release_runs(rows);
    return has_worked;
}

void explore_rows_clear(struct explore_rows *rows)
{
    struct row_archive *archive = rows->archive;
    release_runs(rows);
    memset(rows, 0, sizeof *rows);
    rows->archive = archive;
}
