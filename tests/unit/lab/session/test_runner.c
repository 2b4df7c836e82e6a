/* Tests the runner with fake runs that only count their steps. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <pthread.h>
#include <sched.h>
#include <stdatomic.h>
#include <sys/resource.h>

#include "lab/session/runner/runner.h"

#define RUNS    40
#define ENDLESS UINT64_MAX

struct search {
    uint64_t runs, length[RUNS];
    bool fails[RUNS];
    uint64_t window; /* If not 0, only this many runs may start between two polls. */
    uint64_t cancel_after;
    pthread_t caller;
    atomic_uint steps[RUNS];
    uint64_t order[RUNS], started, finished, polled, failure;
    bool polled_on_other_thread;
};

struct worker {
    uint64_t index, steps;
};

static unsigned release_count;

static bool start(void *user, void *state, uint64_t index)
{
    struct search *search = user;
    if (index == search->runs || (search->window && index >= search->polled + search->window))
        return false;
    *(struct worker *)state = (struct worker){.index = index};
    search->started++;
    return true;
}

static bool step(void *user, void *state, uint64_t)
{
    struct search *search = user;
    struct worker *worker = state;
    search->steps[worker->index]++;
    sched_yield();
    return ++worker->steps >= search->length[worker->index];
}

static bool finish(void *user, void *state)
{
    struct search *search = user;
    const struct worker *worker = state;
    search->order[search->finished++] = worker->index;
    if (search->fails[worker->index])
        search->failure = worker->index;
    return !search->fails[worker->index];
}

static void release(void *state)
{
    release_count += state != NULL;
}

static bool on_poll(void *user)
{
    struct search *search = user;
    search->polled_on_other_thread |= !pthread_equal(search->caller, pthread_self());
    search->polled = search->finished;
    return !search->cancel_after || search->finished < search->cancel_after;
}

static const struct runner_ops ops = {.worker_bytes = sizeof(struct worker),
                                      .start = start,
                                      .step = step,
                                      .finish = finish,
                                      .release = release};

static bool run(const struct runner_ops *callbacks, struct search *search, unsigned jobs)
{
    search->caller = pthread_self();
    release_count = 0;
    struct runner *runner = runner_open(callbacks, search, jobs);
    bool complete = runner_run(runner, on_poll);
    runner_close(runner);
    assert_int_equal(release_count, jobs);
    assert_false(search->polled_on_other_thread);
    return complete;
}

static void assert_every_run_executes_once(unsigned jobs, uint64_t window)
{
    struct search search = {.runs = RUNS, .window = window};
    for (unsigned i = 0; i < RUNS; i++)
        search.length[i] = 1 + i % 7;
    assert_true(run(&ops, &search, jobs));
    assert_int_equal(search.finished, RUNS);
    assert_int_equal(search.polled, RUNS);
    for (unsigned i = 0; i < RUNS; i++)
        assert_int_equal(search.steps[i], search.length[i]);
}

static void threads_execute_every_run_once(void **)
{
    for (unsigned jobs = 1; jobs <= 64; jobs *= 2) {
        assert_every_run_executes_once(jobs, 0);
        assert_every_run_executes_once(jobs, 3);
    }
    assert_true(run(&ops, &(struct search){0}, 4));
}

/* An address space limit of 0 leaves no room for a stack.  This test comes first, because the C
 * library reuses the stacks of threads that have ended. */
static void the_calling_thread_does_the_work_if_no_thread_starts(void **)
{
#if defined(SANITIZED) || !defined(__linux__)
    skip();
#else
    struct search search = {.runs = 3, .length = {3, 2, 1}, .window = 2, .caller = pthread_self()};
    struct runner *runner = runner_open(&ops, &search, 4);
    struct rlimit original_limit;
    assert_int_equal(getrlimit(RLIMIT_AS, &original_limit), 0);
    assert_int_equal(setrlimit(RLIMIT_AS, &(struct rlimit){0, original_limit.rlim_max}), 0);
    bool complete = runner_run(runner, on_poll);
    assert_int_equal(setrlimit(RLIMIT_AS, &original_limit), 0);
    runner_close(runner);
    assert_true(complete);
    assert_memory_equal(search.order, ((uint64_t[]){0, 1, 2}), 3 * sizeof(uint64_t));
#endif
}

static void slices_rotate_among_the_workers(void **)
{
    static const uint64_t orders[][3] = {{0, 1, 2}, {2, 1, 0}};
    for (unsigned is_interleaved = 0; is_interleaved < 2; is_interleaved++) {
        struct search search = {.runs = 3, .length = {4, 3, 2}};
        struct runner *runner = runner_open(&ops, &search, is_interleaved ? 3 : 1);
        unsigned slices = 0;
        while (runner_slice(runner, 1))
            if (++slices == 3)
                assert_int_equal(search.steps[0], is_interleaved ? 1 : 3);
        runner_close(runner);
        assert_int_equal(slices, 9);
        assert_memory_equal(search.order, orders[is_interleaved], sizeof orders[0]);
    }
}

static void a_parallel_slice_advances_the_run_of_every_worker_once(void **)
{
    struct search search = {.runs = 3, .length = {3, 1, 2}};
    struct runner *runner = runner_open(&ops, &search, 2);
    static const unsigned steps[][3] = {{1, 1, 0}, {2, 1, 1}, {3, 1, 2}};
    for (size_t slice = 0; slice < 3; slice++) {
        assert_true(runner_slice_in_parallel(runner, 1));
        for (size_t run = 0; run < 3; run++)
            assert_int_equal(search.steps[run], steps[slice][run]);
    }
    assert_false(runner_slice_in_parallel(runner, 1));
    assert_int_equal(search.finished, 3);
    runner_close(runner);
}

static void the_first_failure_in_order_wins(void **)
{
    for (unsigned jobs = 1; jobs <= 8; jobs *= 2) {
        struct search search = {
            .runs = RUNS, .length = {300, 200, 1, ENDLESS}, .fails = {[1] = true, [2] = true}};
        assert_false(run(&ops, &search, jobs));
        assert_int_equal(search.failure, 1);
        assert_int_equal(search.steps[0], 300);
    }
}

static void poll_cancels_runs_in_progress(void **)
{
    struct search search = {.runs = 4, .length = {ENDLESS, 5, ENDLESS, ENDLESS}, .cancel_after = 1};
    assert_false(run(&ops, &search, 2));
    assert_int_equal(search.finished, 1);
    assert_int_equal(search.steps[3], 0);
}

static bool abandon_endless(void *user, void *state)
{
    const struct search *search = user;
    return search->length[((struct worker *)state)->index] != ENDLESS;
}

static void sync_abandons_a_run(void **)
{
    struct search search = {.runs = 3, .length = {5, ENDLESS, 5}};
    struct runner_ops with_sync = ops;
    with_sync.sync = abandon_endless;
    assert_true(run(&with_sync, &search, 2));
    assert_int_equal(search.started, 3);
    assert_int_equal(search.finished, 2);
    assert_int_equal(search.steps[1], 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_calling_thread_does_the_work_if_no_thread_starts),
        cmocka_unit_test(threads_execute_every_run_once),
        cmocka_unit_test(slices_rotate_among_the_workers),
        cmocka_unit_test(a_parallel_slice_advances_the_run_of_every_worker_once),
        cmocka_unit_test(the_first_failure_in_order_wins),
        cmocka_unit_test(poll_cancels_runs_in_progress),
        cmocka_unit_test(sync_abandons_a_run),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
