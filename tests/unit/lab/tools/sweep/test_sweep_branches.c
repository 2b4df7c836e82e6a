/*
 * Tests that sweep runs which continue from a copied world give the same results as separate runs
 * from 0 s, for generated scripts and settings, on any number of threads and in any shard.
 */
/* Tier: ci, analysis, slow, cost=10. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/tools/sweep/sweep_plan.h"
#include "tests/unit/fixtures/shell.h"

#define CASES        150
#define COUNT(list)  (sizeof(list) / sizeof *(list))
#define ONE_OF(list) (list)[below(COUNT(list))]

static const char world[] = "machine redis-1\nmachine web-1\nmachine app-1\n"
                            "add store cache on redis-1 save=\"\" appendonly=yes\n"
                            "add server web on web-1 service=5ms\n"
                            "add client orders on app-1 to=cache op=set rate=40/s\n"
                            "add client users on app-1 to=web op=http rate=30/s timeout=1s\n";

/* Times are whole seconds, so that lines, scheduled commands and settings often coincide. */
static const char *const lines[] = {
    "run 1s",
    "run 1s",
    "run 2s",
    "run until orders.acked > 70 max 3s",
    "after 1s pause web for 1s",
    "after 2s set users rate=60/s",
    "after 2s restart cache",
    "after 1s expect orders.failed == 0",
    "every 1s set orders value=200B",
    "every 2s mark again",
    "ramp orders.rate 20/s 80/s over 3s",
    "set web service=9ms",
    "mark here",
    "expect users.in_flight.peak < 3",
    "expect orders.acked.since > 50",
    "report ledger",
    "variant a\nvariant b set cache appendfsync=always\nrun 1s\nb: pause cache for 1s",
    "add client late on app-1 to=cache op=set rate=10/s\nrun 1s\nexpect late.in_flight.peak > 0",
};

/* These end the run, or need its history. */
static const char *const rare_lines[] = {
    "after 1s start web",    "run until orders.acked > 9999 max 1s",
    "run 2s\nrewind -1s",    "run 1s\ntrace-write 3",
    "run 1s\nreport ladder", "variant c\nvariant d kill web\nrun 1s\nkeep d",
};

/* %u is a time in seconds. */
static const char *const setting_formats[] = {
    "cache.appendfsync=everysec,always",
    "web.maxThreads=1,4",
    "cache.appendfsync@%us=no,always",
    "orders.rate@%us=10/s,0/s,90/s",
    "users.rate@%u500ms=5/s,50/s",
    "web.service@%us=20ms,slow", /* the second value is invalid */
    "@%us=,kill cache,power-cut redis-1",
    "@%u000ms=pause web for 1s,pause web for 2s",
    "@%u000000us=at 3s kill web,at 4s kill web,every 1s restart web",
    "@%u.0s=ramp users.rate 10/s 99/s over 2s,unschedule,stop-every",
    "@%u.00s=set app-1~web-1 loss=9%",
};

static uint64_t rng_state;

static unsigned below(size_t count)
{
    rng_state = rng_state * 6364136223846793005u + 1442695040888963407u;
    return (unsigned)((rng_state >> 33) % count);
}

static void make_random_plan(struct sweep_plan *plan, struct sweep_columns *columns)
{
    char script[2048], setting[128];
    struct text text = TEXT(script);
    struct error error;
    *plan = (struct sweep_plan){
        .file = "w.lab", .until_ns = TIME_NEVER, .jobs = 1 + below(4), .columns = columns};
    text_clear(&text);
    text_add(&text, world);
    for (unsigned i = below(8); i > 0; i--) {
        const char *line = below(16) ? ONE_OF(lines) : ONE_OF(rare_lines);
        if (strstr(script, "variant") && strstr(line, "variant"))
            continue;
        text_add(&text, line);
        text_add_char(&text, '\n');
    }
    text_add(&text, below(8) ? "run 3s\nexpect users.failed == 0\n" : "");
    if (!below(5) || !strstr(script, "run "))
        plan->until_ns = (3 + below(3)) * SECOND_NS;
    plan->script = sweep_copy_string(script, text.used);
    plan->bytes = text.used;
    for (unsigned i = 1 + below(3); i > 0; i--) {
        const char *format = ONE_OF(setting_formats), *time = strstr(format, "%u");
        snprintf(setting, sizeof setting, "%.*s%u%s", time ? (int)(time - format) : 0, format,
                 below(4), time ? time + 2 : "");
        sweep_parse_setting(plan, time ? setting : format, true,
                            &error); /* A duplicate is rejected. */
    }
    assert_true(sweep_parse_seeds(plan, below(3) ? "7" : "1..2", &error));
    uint64_t shards = below(4) ? 1 : 2 + below(2);
    assert_true(sweep_plan_count(plan, 1 + below(shards), shards, &error));
}

struct tally {
    const struct sweep_plan *plan;
    uint64_t next, runs, copied, copied_failed, copied_variants;
};

static void assert_same_text(const char *a, const char *b)
{
    assert_string_equal(a ? a : "(none)", b ? b : "(none)");
}

static void free_outcome(struct sweep_outcome *outcome)
{
    for (uint32_t i = 0; i < outcome->count; i++)
        sweep_run_free(outcome->runs[i]);
    free(outcome->error_message);
    free(outcome);
}

static bool compare_with_separate_run(void *user, uint64_t run, struct sweep_outcome *actual)
{
    struct tally *comparison = user;
    struct sweep_outcome *expected = sweep_run_end(sweep_run_begin(comparison->plan, run, NULL));
    assert_int_equal(run, comparison->next++);
    assert_int_equal(actual->count, expected->count);
    assert_int_equal(actual->expects_left, expected->expects_left);
    assert_same_text(actual->error_message, expected->error_message);
    for (uint32_t i = 0; i < expected->count; i++) {
        const struct sweep_run *a = actual->runs[i], *b = expected->runs[i];
        assert_string_equal(actual->variants[i], expected->variants[i]);
        assert_int_equal(a->seed, b->seed);
        assert_int_equal(a->digest, b->digest);
        assert_int_equal(a->expects_failed, b->expects_failed);
        assert_same_text(a->error, b->error);
        assert_memory_equal(a->values, b->values,
                            comparison->plan->columns->metric_count * sizeof *a->values);
    }
    comparison->runs++;
    comparison->copied += actual->shared_ns > 0;
    comparison->copied_failed += actual->shared_ns > 0 && actual->error_message;
    comparison->copied_variants += actual->shared_ns > 0 && actual->count > 1;
    free_outcome(actual);
    free_outcome(expected);
    return true;
}

static struct sweep_columns columns = {
    .metric_count = 5,
    .metrics = {{"orders.acked", UNIT_COUNT, SENSE_NEUTRAL},
                {"orders.acked_lost", UNIT_COUNT, SENSE_NEUTRAL},
                {"users.latency_p99", UNIT_DURATION, SENSE_NEUTRAL},
                {"users.sent.since", UNIT_COUNT, SENSE_NEUTRAL},
                {"orders.in_flight.peak", UNIT_COUNT, SENSE_NEUTRAL}}};

static void run_and_compare(struct sweep_plan *plan, struct tally *comparison)
{
    comparison->plan = plan;
    comparison->next = plan->first;
    assert_true(sweep_run_all(plan, compare_with_separate_run, comparison));
    assert_int_equal(comparison->next, plan->end);
    sweep_plan_close(plan);
}

static void a_run_from_a_copy_equals_a_separate_run(void **)
{
    struct tally comparison = {0};
    struct sweep_plan plan;
    for (uint64_t seed = 1; seed <= CASES; seed++) {
        rng_state = seed;
        make_random_plan(&plan, &columns);
        run_and_compare(&plan, &comparison);
    }
    print_message("%u runs, %u from a copy: %u ended early, %u with variants\n",
                  (unsigned)comparison.runs, (unsigned)comparison.copied,
                  (unsigned)comparison.copied_failed, (unsigned)comparison.copied_variants);
    assert_true(comparison.copied * 3 > comparison.runs);
    assert_true(comparison.copied_failed > 10 && comparison.copied_variants > 10);
}

/* Returns how many runs of the sweep continue from a copy. */
static uint64_t count_copied_runs(const char *script_tail, const char *first_setting,
                                  const char *second_setting, uint32_t jobs)
{
    char script[1024];
    struct tally comparison = {0};
    struct error error;
    struct sweep_plan plan = {
        .file = "w.lab", .until_ns = TIME_NEVER, .jobs = jobs, .columns = &columns};
    plan.bytes = (size_t)snprintf(script, sizeof script, "%s%s", world, script_tail);
    plan.script = sweep_copy_string(script, plan.bytes);
    assert_true(sweep_parse_setting(&plan, first_setting, true, &error) &&
                sweep_parse_setting(&plan, second_setting, true, &error) &&
                sweep_parse_seeds(&plan, "1..3", &error) && sweep_plan_count(&plan, 1, 1, &error));
    run_and_compare(&plan, &comparison);
    return comparison.copied;
}

static void each_common_prefix_is_simulated_once(void **)
{
    static const char faults[] = "@2s=,kill cache,kill web";
    for (uint32_t jobs = 1; jobs <= 16; jobs *= 4) {
        assert_int_equal(count_copied_runs("run 3s\n", faults, "orders.rate@1s=5/s,9/s", jobs),
                         18 - 3);
        assert_int_equal(count_copied_runs("run 3s\n", faults, "orders.rate=5/s,9/s", jobs),
                         18 - 6);
    }
    assert_int_equal(count_copied_runs("run 3s\n", "users.rate=5/s,9/s", "orders.rate=5/s,9/s", 2),
                     0);
    assert_int_equal(count_copied_runs("run 3s\nrewind 1s\n", faults, "orders.rate=5/s,9/s", 2), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_run_from_a_copy_equals_a_separate_run),
        cmocka_unit_test(each_common_prefix_is_simulated_once),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
