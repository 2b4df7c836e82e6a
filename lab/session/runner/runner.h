/*
 * Executes many independent simulation runs, either in threads or in slices on the caller's thread.
 *
 * A search describes its runs with a table of callbacks.  The runner has a fixed number of workers,
 * and each worker executes one run at a time: `start`, then `step` until it returns true, then
 * `finish`.  Runs are numbered in the order in which they start, but they finish in any order, so
 * a search must store results by run.  Its result then does not depend on the number of workers.
 *
 *     struct runner *runner = runner_open(&ops, search, jobs);
 *     bool complete = runner_run(runner, NULL);     in threads, or
 *     while (runner_slice(runner, TASK_EVENTS))     in slices, for screens and the web page
 *         draw(search);
 *     runner_close(runner);
 *
 * In slices the workers take turns.  One worker therefore finishes the runs one after another,
 * while one worker per run advances all of them side by side, as a table with live rows needs.
 */
#ifndef LAB_SESSION_RUNNER_RUNNER_H
#define LAB_SESSION_RUNNER_RUNNER_H

#include <stddef.h>
#include <stdint.h>

#define RUNNER_JOBS_MAX     256
#define RUNNER_SLICE_EVENTS 20000 /* The `max_events` that runner_run passes to `step`. */

/* Only `step` runs in parallel.  The other callbacks are serialized, so they may use the whole
 * search without a lock of their own, but they should be quick. */
struct runner_ops {
    /* Each worker has this much state, which starts zeroed, never moves and outlasts its runs.
     * It holds the current run and anything worth reusing, such as a spare session. */
    size_t worker_bytes;
    /* Assigns run number `index` to the worker, or returns false if no run can start now.  The
     * search is complete when this returns false while no run is in progress. */
    bool (*start)(void *search, void *worker, uint64_t index);
    /* Simulates about `max_events` events and returns true when the run is over.  It may write
     * only to the worker and to data that belongs to this run. */
    bool (*step)(void *search, void *worker, uint64_t max_events);
    /* Optional.  Called between two steps of a run; returning false abandons the run. */
    bool (*sync)(void *search, void *worker);
    /* Records the result, and returns false if the run failed.  Later runs are then dropped while
     * earlier ones continue, so the last failure recorded is always that of the lowest index. */
    bool (*finish)(void *search, void *worker);
    /* Optional.  Frees what a worker holds, which may be nothing or an unfinished run. */
    void (*release)(void *worker);
};

/* Creates `jobs` workers, or one per available core if `jobs` is 0.  Use the runner with either
 * runner_run or the slices. */
struct runner *runner_open(const struct runner_ops *ops, void *search, unsigned jobs);

/* Executes all runs, with up to one thread per worker.  If no thread can be started, the caller's
 * thread does the work.  `poll` (optional) is serialized with the callbacks and called on the
 * caller's thread: first, after runs have finished, and ten times a second.  Returns false if a
 * run failed, or as soon as `poll` returns false; steps may then be in progress until the close. */
bool runner_run(struct runner *runner, bool (*poll)(void *search));

/* Executes one step of one run.  Returns false if there was nothing left to do. */
bool runner_slice(struct runner *runner, uint64_t max_events);

/* Executes one step of every worker's run at the same time, and returns when all have ended, so no
 * thread outlives the call. Returns false if there was nothing left to do. */
bool runner_slice_in_parallel(struct runner *runner, uint64_t max_events);

/* Between slices, returns the state of the first worker that has a run in progress, or NULL. */
const void *runner_busy_worker(const struct runner *runner);

/* Waits for the steps in progress and releases all workers.  Accepts NULL. */
void runner_close(struct runner *runner);

#endif
