/* Executes independent simulation runs in threads or in slices. See runner.h. */
#include "lab/session/runner/runner.h"

#include <stdlib.h>

#include "lab/base/files/alloc.h"
#include "lab/base/files/program.h"
#include "lab/base/files/thread.h"
#include "lab/tui/term/wall_clock.h"

#define POLL_MS    100
#define NO_FAILURE UINT64_MAX

struct worker {
    struct runner *runner;
    void *state;
    pthread_t thread;
    uint64_t index;        /* Index of the current run. */
    uint64_t slice_events; /* Not 0 while its thread runs one step of a parallel slice. */
    bool busy;
};

struct runner {
    const struct runner_ops *ops;
    void *search;
    pthread_mutex_t lock; /* Guards the search and all fields below. */
    pthread_cond_t wake_worker, wake_caller;
    uint64_t next_index, failed_index;
    unsigned worker_count, busy_count, thread_count, idle_threads, turn;
    bool needs_poll; /* A run has finished since the last poll. */
    bool stopped;
    struct worker workers[];
};

struct runner *runner_open(const struct runner_ops *ops, void *search, unsigned jobs)
{
    jobs = jobs ? jobs : program_cores();
    jobs = jobs < RUNNER_JOBS_MAX ? jobs : RUNNER_JOBS_MAX;
    struct runner *runner = xcalloc(1, sizeof *runner + jobs * sizeof *runner->workers);
    *runner = (struct runner){
        .ops = ops, .search = search, .failed_index = NO_FAILURE, .worker_count = jobs};
    pthread_mutex_init(&runner->lock, NULL);
    pthread_cond_init(&runner->wake_worker, NULL);
    pthread_cond_init(&runner->wake_caller, NULL);
    for (unsigned i = 0; i < jobs; i++) {
        runner->workers[i].runner = runner;
        runner->workers[i].state = xcalloc(1, ops->worker_bytes);
    }
    return runner;
}

static bool start_run(struct runner *runner, struct worker *worker)
{
    if (runner->failed_index != NO_FAILURE ||
        !runner->ops->start(runner->search, worker->state, runner->next_index))
        return false;
    worker->index = runner->next_index++;
    worker->busy = true;
    runner->busy_count++;
    return true;
}

/* The caller holds the lock, which is released while the run advances. */
static void step_run(struct runner *runner, struct worker *worker, uint64_t max_events)
{
    const struct runner_ops *ops = runner->ops;
    pthread_mutex_unlock(&runner->lock);
    bool is_done = ops->step(runner->search, worker->state, max_events);
    pthread_mutex_lock(&runner->lock);
    if (!runner->stopped && worker->index < runner->failed_index) {
        if (!is_done && (!ops->sync || ops->sync(runner->search, worker->state)))
            return;
        if (is_done && !ops->finish(runner->search, worker->state))
            runner->failed_index = worker->index;
    }
    worker->busy = false;
    runner->busy_count--;
    runner->needs_poll = true;
    pthread_cond_signal(&runner->wake_caller);
}

/* Steps the next worker that has work, in round-robin order among the first `width` workers. */
static bool step_next_worker(struct runner *runner, unsigned width, uint64_t max_events)
{
    for (unsigned i = 0; i < width; i++) {
        struct worker *worker = &runner->workers[runner->turn];
        runner->turn = (runner->turn + 1) % width;
        if (worker->busy || start_run(runner, worker)) {
            step_run(runner, worker, max_events);
            return true;
        }
    }
    return false;
}

bool runner_slice(struct runner *runner, uint64_t max_events)
{
    pthread_mutex_lock(&runner->lock);
    bool worked = step_next_worker(runner, runner->worker_count, max_events);
    pthread_mutex_unlock(&runner->lock);
    return worked;
}

const void *runner_busy_worker(const struct runner *runner)
{
    for (unsigned i = 0; i < runner->worker_count; i++)
        if (runner->workers[i].busy)
            return runner->workers[i].state;
    return NULL;
}

static void *step_in_thread(void *user)
{
    struct worker *worker = user;
    pthread_mutex_lock(&worker->runner->lock);
    step_run(worker->runner, worker, worker->slice_events);
    pthread_mutex_unlock(&worker->runner->lock);
    return NULL;
}

bool runner_slice_in_parallel(struct runner *runner, uint64_t max_events)
{
    struct worker *local = NULL, *end = runner->workers + runner->worker_count;
    pthread_mutex_lock(&runner->lock);
    for (struct worker *worker = runner->workers; worker < end; worker++) {
        if (!worker->busy && !start_run(runner, worker))
            continue;
        worker->slice_events = local ? max_events : 0;
        if (!local)
            local = worker;
        else if (!thread_start(&worker->thread, step_in_thread, worker)) {
            worker->slice_events = 0;
            step_run(runner, worker, max_events);
        }
    }
    if (local)
        step_run(runner, local, max_events);
    pthread_mutex_unlock(&runner->lock);
    for (struct worker *worker = runner->workers; worker < end; worker++) {
        if (worker->slice_events)
            pthread_join(worker->thread, NULL);
        worker->slice_events = 0;
    }
    return local != NULL;
}

static void *thread_main(void *user);

/* Lets one more thread look for a run.  A thread that finds one calls this again, so threads are
 * only woken or created while there is work for them. */
static void offer_work(struct runner *runner)
{
    struct worker *worker = &runner->workers[runner->thread_count];
    if (runner->idle_threads) {
        pthread_cond_signal(&runner->wake_worker);
    } else if (!runner->stopped && runner->thread_count < runner->worker_count &&
               thread_start(&worker->thread, thread_main, worker)) {
        runner->thread_count++;
        runner->idle_threads++;
    }
}

static void *thread_main(void *user)
{
    struct worker *worker = user;
    struct runner *runner = worker->runner;
    pthread_mutex_lock(&runner->lock);
    runner->idle_threads--;
    while (!runner->stopped) {
        bool started = !worker->busy && start_run(runner, worker);
        if (worker->busy) {
            if (started || runner->ops->sync) /* `sync` may have made another run possible. */
                offer_work(runner);
            step_run(runner, worker, RUNNER_SLICE_EVENTS);
        } else if (runner->busy_count || runner->needs_poll) { /* Either may lead to more runs. */
            runner->idle_threads++;
            pthread_cond_wait(&runner->wake_worker, &runner->lock);
            runner->idle_threads--;
        } else {
            runner->stopped = true;
            pthread_cond_signal(&runner->wake_caller);
        }
    }
    pthread_mutex_unlock(&runner->lock);
    return NULL;
}

/* Returns when the next poll is due.  Without threads, it does the work in the meantime. */
static void wait_for_poll(struct runner *runner)
{
    uint64_t due_ms = wall_ms() + POLL_MS;
    const struct timespec due = {(time_t)(due_ms / 1000), (long)(due_ms % 1000) * 1000000};
    if (runner->thread_count)
        pthread_cond_timedwait(&runner->wake_caller, &runner->lock, &due);
    else
        while (!runner->stopped && !runner->needs_poll && wall_ms() < due_ms)
            runner->stopped = !step_next_worker(runner, 1, RUNNER_SLICE_EVENTS);
}

bool runner_run(struct runner *runner, bool (*poll)(void *search))
{
    pthread_mutex_lock(&runner->lock);
    while (!runner->stopped && (!poll || poll(runner->search))) {
        runner->needs_poll = false;
        offer_work(runner);
        wait_for_poll(runner);
    }
    bool complete = runner->stopped && runner->failed_index == NO_FAILURE;
    runner->stopped = true;
    pthread_cond_broadcast(&runner->wake_worker);
    pthread_mutex_unlock(&runner->lock);
    return complete;
}

void runner_close(struct runner *runner)
{
    if (!runner)
        return;
    for (unsigned i = 0; i < runner->thread_count; i++)
        pthread_join(runner->workers[i].thread, NULL);
    for (unsigned i = 0; i < runner->worker_count; i++) {
        if (runner->ops->release)
            runner->ops->release(runner->workers[i].state);
        free(runner->workers[i].state);
    }
    pthread_cond_destroy(&runner->wake_caller);
    pthread_cond_destroy(&runner->wake_worker);
    pthread_mutex_destroy(&runner->lock);
    free(runner);
}
