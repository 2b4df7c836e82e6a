/* Connects a background session to its recorders. See worker.h. */
#include "lab/app/background/worker.h"

#include <assert.h>

#include "lab/base/files/memory.h"
#include "lab/base/files/program.h"
#include "lab/tui/term/host.h"
#include "sim/engine/minmax.h"

#define MAX_WORKERS 4 /* Each one keeps a world in memory. */

struct status_history *trial_worker_get_history(struct trial_worker *worker, uint32_t variant)
{
    assert(variant < VARIANTS_MAX);
    struct recorder *recorder = worker->recorders[variant];
    return recorder ? &recorder->live.current.tracks.status : &worker->histories[variant];
}

void trial_worker_take_snapshot(struct trial_worker *worker, uint32_t variant)
{
    if (worker->recorders[variant])
        trial_snapshot_take(&worker->recordings[variant].snapshot, worker->recorders[variant],
                            worker->session, variant);
}

void trial_worker_start_recording(struct trial_worker *worker)
{
    assert(worker->session);
    for (uint32_t i = 0; worker->recordings && i < session_variants(worker->session); i++) {
        if (worker->recorders[i] || worker->recordings[i].frozen)
            continue;
        worker->recorders[i] = recorder_open(worker->session, i, worker->record_flags);
        /* Later snapshots use the first one to find each component's position before a failover. */
        trial_worker_take_snapshot(worker, i);
    }
}

void trial_worker_stop_recording(struct trial_worker *worker, uint32_t variant)
{
    if (!worker->recorders[variant])
        return;
    status_history_copy(&worker->histories[variant], trial_worker_get_history(worker, variant));
    recorder_close(worker->recorders[variant]);
    worker->recorders[variant] = NULL;
    worker->recordings[variant].frozen = true;
}

bool trial_worker_is_at_worst(struct trial_worker *worker, uint32_t variant, uint64_t from_ns)
{
    return status_worst_moment(trial_worker_get_history(worker, variant), from_ns) ==
           session_variant(worker->session, variant)->world->now_ns;
}

void trial_worker_take_sample(struct trial_worker *worker)
{
    trial_worker_start_recording(worker);
    for (uint32_t i = 0; worker->recordings && i < session_variants(worker->session); i++) {
        struct world *world = session_variant(worker->session, i)->world;
        struct status_history *history = trial_worker_get_history(worker, i);
        if (worker->recorders[i])
            recorder_sample(worker->recorders[i], world);
        else
            status_history_sample(history, world);
        const struct system_status *last =
            history->count ? &history->samples[history->count - 1] : NULL;
        worker->recordings[i].in_outage =
            last && (last->response == STATUS_NO_RESPONSE || last->response == STATUS_ONLY_ERRORS);
    }
    if (worker->on_sample)
        worker->on_sample(worker->owner);
}

static void take_periodic_sample(void *worker, struct session *)
{
    trial_worker_take_sample(worker);
}

static void forward_trace_record(void *user, int variant, struct world *world,
                                 const struct record *record)
{
    struct trial_worker *worker = user;
    struct recorder *recorder = worker->recorders[variant < 0 ? 0 : variant];
    if (recorder)
        recorder_on_trace_record(recorder, world, record);
    if (worker->on_record)
        worker->on_record(worker->owner, record);
}

static void on_command_skipped(void *user, const struct command *, const struct error *error)
{
    struct trial_worker *worker = user;
    worker->skip_error = *error;
}

struct session_options trial_worker_make_options(struct trial_worker *worker)
{
    bool needs_records = worker->recordings || worker->on_record;
    return (struct session_options){
        .sample_ns = LOOK_SAMPLE_NS,
        .output = {.user = worker,
                   .sample = take_periodic_sample,
                   .record = needs_records ? forward_trace_record : NULL,
                   .passed_over = on_command_skipped}};
}

void trial_worker_close(struct trial_worker *worker)
{
    for (uint32_t i = 0; i < VARIANTS_MAX; i++) {
        recorder_close(worker->recorders[i]);
        status_history_free(&worker->histories[i]);
    }
    session_close(worker->session);
    *worker = (struct trial_worker){0};
}

unsigned trials_count_workers(void)
{
    /* Under `ulimit -v`, parallel runs would divide the address space until none of them fits. */
    if (host_is_page() || memory_address_space_left() != UINT64_MAX)
        return 1;
    return min_u32(program_cores(), MAX_WORKERS);
}

void trials_cancel_runs(struct runner **runner)
{
    runner_close(*runner);
    *runner = NULL;
}
