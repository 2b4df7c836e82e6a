/*
 * Tests that short runs and estimates of the limit save work under a high load, but that full runs
 * decide the result.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "lab/search/limit/bisection.h"
#include "lab/search/limit/limit.h"

static struct limit_search *search;

static const struct limit_result *find_limit(const char *script, struct limit_options options,
                                             unsigned jobs)
{
    struct limit_trouble trouble;
    limit_close(search);
    if (!(search = limit_open(script, strlen(script), &options, &trouble)))
        fail_msg("%s", trouble.words);
    assert_true(limit_work_all(search, jobs, NULL, NULL));
    assert_int_equal(limit_result(search)->outcome, LIMIT_FOUND);
    return limit_result(search);
}

/* Searches a system that passes up to `capacity`, and returns the number of runs. */
static unsigned count_runs_to_find_capacity(struct bisection *gap, uint64_t capacity,
                                            uint64_t estimate)
{
    static struct limit_verdict passed = {.held = true}, failed;
    unsigned runs = 0;
    failed.estimate = estimate;
    *gap = (struct bisection){0};
    for (uint64_t load; (load = bisection_choose_next_load(gap, 8000, 64511)); runs++)
        bisection_record_load_verdict(gap, load, load <= capacity ? &passed : &failed);
    return runs;
}

static void an_estimate_changes_only_the_number_of_runs(void **state)
{
    struct bisection plain, aimed;
    (void)state;
    for (uint64_t capacity = 3000; capacity < 66000; capacity += 97) {
        unsigned runs = count_runs_to_find_capacity(&plain, capacity, 0);
        for (uint64_t percent = 50; percent <= 150; percent += 2) {
            unsigned aimed_runs =
                count_runs_to_find_capacity(&aimed, capacity, capacity * percent / 100);
            assert_int_equal(aimed.low, plain.low);
            assert_int_equal(aimed.high, plain.high);
            assert_in_range(aimed_runs, 1, percent == 100 ? runs : runs + 3);
        }
    }
    assert_int_equal(count_runs_to_find_capacity(&aimed, 11100, 11100), 4);
}

static void a_connection_limit_is_found_in_four_runs_on_any_number_of_cores(void **state)
{
    static const char script[] =
        "machine a\nmachine b\nadd server chat on a websocket=yes maxConnections=5200\n"
        "add client crowd on b to=chat op=ws connections=5000 connect_rate=500/s send=0.2/s\n";
    const struct limit_options options = {.walls = 1, .seeds = 2};
    uint32_t runs = 0;
    (void)state;
    for (unsigned jobs = 1; jobs <= 3; jobs += 2) {
        const struct limit_result *result = find_limit(script, options, jobs);
        assert_int_equal(result->limit, 5156);
        assert_int_equal(result->breaks_at, 5312);
        assert_int_equal(result->tried_count, 4);
        /* The run with 10,000 users ended before it sent a message. */
        assert_int_equal(result->tried[1].judged.asked, 0);
        assert_int_equal(result->tried[1].judged.broken[0].found, 5200);
        assert_true(result->tried[0].judged.asked < 11000);
        assert_true(result->held.asked > 20000);
        assert_string_equal(result->walls[0].moved.list[0].key, "maxConnections");
        assert_int_equal(result->seeds, 2);
        runs = runs ? runs : result->runs;
        assert_int_equal(result->runs, runs);
    }
}

/* Redis runs out of memory late in a run, long after a short run has passed. */
static void a_late_failure_is_not_missed(void **state)
{
    static const char script[] = "machine a\nmachine b\nadd store cache on a maxmemory=24MiB\n"
                                 "add client shop on b to=cache op=set keys=unique rate=5000/s\n";
    (void)state;
    uint64_t limit = find_limit(script, (struct limit_options){.no_way_back = true}, 1)->limit;
    assert_true(limit >= 5000);
    /* A custom goal rules out short runs. */
    const struct limit_options in_full = {
        .no_way_back = true, .untils = (const char *const[]){"shop.availability <= 99.9%", NULL}};
    assert_int_equal(find_limit(script, in_full, 1)->limit, limit);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_estimate_changes_only_the_number_of_runs),
        cmocka_unit_test(a_connection_limit_is_found_in_four_runs_on_any_number_of_cores),
        cmocka_unit_test(a_late_failure_is_not_missed)};
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    limit_close(search);
    return failed;
}
