/*
 * Tests that a sweep gives the same output lines however it is parallelized, sharded and merged,
 * and the same runs as `outage run`.
 */
/* Tier: first, analysis, smoke. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/tools/sweep/sweep.h"
#include "tests/unit/fixtures/shell.h"

static char output[65536];
static char folder[] = "/tmp/outage-test-XXXXXX";

/* Runs a shell command with $O as the program and $S as a sweep of a small world. */
static int sh(const char *command)
{
    char line[4096];
    const char *program = getenv("OUTAGE_PROGRAM");
    assert_non_null(program);
    snprintf(line, sizeof line,
             "cd '%s' && O='%s' && S=\"$O sweep w.lab --vary cache.appendfsync=everysec,always "
             "--seeds 1..3,5\" && { %s; }",
             folder, program, command);
    return shell_run(line, output, sizeof output);
}

static void assert_output_has(const char *expected)
{
    if (!strstr(output, expected))
        fail_msg("no `%s` in: %s", expected, output);
}

static void the_lines_are_the_same_on_any_number_of_threads(void **)
{
    assert_int_equal(sh("$S --csv --jobs 1 > one; $S --csv --jobs 3 > three; cmp one three"), 0);
    assert_int_equal(sh("cut -d, -f4,5,6 one"), 0);
    assert_string_equal(output, "combination,seed,cache.appendfsync\n1,1,everysec\n2,1,always\n"
                                "1,2,everysec\n2,2,always\n1,3,everysec\n2,3,always\n"
                                "1,5,everysec\n2,5,always\n");
}

static void a_csv_row_has_the_digest_of_the_equivalent_run(void **)
{
    assert_int_equal(sh("D=$(sed -n 7p one | cut -d, -f12); test ${#D} = 16 && "
                        "$O run w.lab --json --seed 3 --set cache.appendfsync=always |"
                        "grep -c \"\\\"digest\\\":\\\"$D\\\"\""),
                     0);
}

/* These settings apply from the start, so runs with the same seed share no common prefix. */
static void each_setting_has_a_run_of_its_own(void **)
{
    assert_int_equal(
        sh("for sync in everysec always; do "
           "$O run w.lab --json --seed 2 --set cache.appendfsync=$sync |"
           "sed 's/.*\"digest\":\"\\([0-9a-f]*\\).*/\\1/'; done > alone;"
           "sed -n 4,5p one | cut -d, -f12 | cmp - alone && sort -u alone | grep -c ."),
        0);
    assert_string_equal(output, "2\n");
}

/* A file with that line after a `run`, the command that repeats the run and a shared run all
 * agree. */
static void a_timed_setting_applies_at_its_time(void **)
{
    assert_int_equal(
        sh("digest() { $O run --json \"$@\" | sed 's/.*\"digest\":\"\\([0-9a-f]*\\).*/\\1/'; };"
           "$O sweep w.lab --seeds 2 --csv --no-header --vary '@400ms=,kill cache'"
           " --vary orders.rate@200ms=50/s,90/s | cut -d, -f13 > late;"
           "for fault in '' 'kill cache'; do for rate in 50/s 90/s; do"
           " { grep -v ^run w.lab; printf '%s\\n' 'run 200ms' \"set orders rate=$rate\""
           " 'run 200ms' \"$fault\" 'run 600ms'; } > lines.lab; digest lines.lab --seed 2;"
           "done; done | cmp - late && sort -u late | grep -c . &&"
           "digest w.lab --seed 2 --set '@400ms=kill cache' --set orders.rate@200ms=90/s"
           " --share shared.lab > alone && tail -1 late | cmp - alone &&"
           "digest shared.lab | cmp - alone"),
        0);
    assert_string_equal(output, "4\n");
    assert_int_equal(sh("$O sweep w.lab --seeds 1 --vary '@400ms=,kill cache' --csv | $O merge -"),
                     0);
    assert_output_has("outage run w.lab --seed 1 --set '@400ms=kill cache'\n");
    assert_int_equal(sh("$O sweep w.lab --seeds 1 --vary '@5s=,kill cache' 2>&1"), 2);
    assert_output_has("`@5s=kill cache` has no effect because the run ends at 1s");
    assert_int_equal(sh("grep -v ^run w.lab > open.lab;"
                        "$O run open.lab --set '@70s=kill cache' --csv | tail -1 | cut -d, -f1"),
                     0);
    assert_string_equal(output, "80\n");
}

static void the_worst_run_has_the_lowest_hit_rate(void **)
{
    assert_int_equal(
        sh("printf '%s\\n' 'machine h1' 'machine h2' 'add mysql db on h1' 'add store cache on h2'"
           " 'add server web on h2 calls=db cache=cache calls_op=select calls_keys=2000'"
           " 'add client users on h1 to=web rate=200/s' 'run 10s' > hits.lab;"
           "H=\"$O sweep hits.lab --vary web.cache_ttl=100ms,60s --seeds 1..3"
           " --metric web.cache_hit_rate\"; $H > hits && $H --csv | $O merge - | cmp - hits &&"
           "grep 'worst run' hits"),
        0);
    assert_output_has("--set web.cache_ttl=100ms\n");
}

/* More `replicas` are a benefit to a database but a cost to an autoscaler. */
static void a_merge_keeps_which_direction_is_worse_for_an_ambiguous_metric(void **)
{
    assert_int_equal(
        sh("printf '%s\\n' 'machine h1' 'machine h2' 'add mysql db on h1'"
           " 'add mysql copy on h2 replicaof=db' 'run 5s' > standby.lab;"
           "R=\"$O sweep standby.lab --vary @1s=,kill\\ copy --seeds 1 --metric db.replicas\";"
           "eval $R > standby && eval $R --csv | $O merge - | cmp - standby &&"
           "grep 'worst run' standby"),
        0);
    assert_output_has("kill copy");
}

static void shards_can_be_merged_in_any_order(void **)
{
    assert_int_equal(sh("for i in 1 2 3; do $S --csv --shard $i/3 > part$i; done;"
                        "cat part3 part1 part2 part1 | sort -r | sed 's/$/\\r/' > all;"
                        "$O merge --csv all | cmp - one && cat part1 part2 part3 | grep -v ^file |"
                        "sed 1i\"$(head -1 one)\" | cmp - one"),
                     0);
    assert_int_equal(sh("$S > table; $O merge part2 part1 part3 | cmp - table"), 0);
    assert_int_equal(sh("$S --json > json; $O merge --json - < all | cmp - json"), 0);
    assert_int_equal(sh("cat table"), 0);
    assert_output_has("\n  worst run: outage run w.lab --seed ");
    assert_int_equal(
        sh("$O merge --svg all.svg < all - >/dev/null && grep -c '<svg\\|</svg>' all.svg"), 0);
    assert_string_equal(output, "2\n");
}

static void an_invalid_line_is_reported_with_its_position(void **)
{
    assert_int_equal(sh("head -c -9 one > torn; $O merge part1 torn 2>&1"), 2);
    assert_output_has("torn:9:1: this is not a complete row");
    assert_int_equal(sh("$O merge w.lab 2>&1"), 2);
    assert_output_has("w.lab:1:1: this is not a complete row");
    assert_int_equal(sh("sed '2s/,1,1,everysec,[0-9]*/,1,1,everysec,777/' one > other;"
                        "$O merge one other 2>&1"),
                     2);
    assert_output_has("twice with different results");
    assert_output_has("outage run w.lab --seed 1 --set cache.appendfsync=everysec\n");
    assert_int_equal(sh("$O sweep w.lab --seeds 1 --csv | $O merge one - 2>&1"), 2);
    assert_output_has("-:2:1: this row's columns differ");
}

/* Every error is reported before anything runs, in one line or with the usage. */
static void invalid_arguments_are_reported_before_any_run(void **)
{
    static const char *const rows[][2] = {
        {"--vary cache.apendfsync=no", "did you mean `appendfsync`?"},
        {"--vary cache.appendfsync=no,yes", "invalid value `yes`"},
        {"--vary cache.appendfsync", "is not a setting"},
        {"--vary 'cache.save=\"60 1000'", "unterminated quote"},
        {"--vary orders.rate=1/s --set orders.rate=2/s", "`orders.rate` is set twice"},
        {"--vary orders.rate=$(seq -s/s, 1001)/s", "1,001 combinations, but the limit is"},
        {"--vary orders.rate@soon=1/s", "needs a time between @ and ="},
        {"--vary '@1s=kill cache,kil cache'", "did you mean `kill`?"},
        {"--vary '@1s=after 1s print orders.acked'", "`print` does not change the system"},
        {"--vary '@1s=run 5s'", "`run` cannot be scheduled"},
        {"--metric orders.ackd", "did you mean `acked`?"},
        {"--metric cache.role", "`cache.role` is not numeric"},
        {"--seeds 5..1", "invalid value `5..1`"},
        {"--seeds 0", "invalid value `0`"},
        {"--shard 3/2", "invalid value `3/2`"},
        {"--jobs 257", "`257` is out of range"},
        {"--csv --json", "cannot be used together"},
        {"--no-header", "`--no-header` requires `--csv`"},
        {"--frob", "unknown option `--frob`"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char line[256];
        snprintf(line, sizeof line, "$O sweep w.lab %s 2>&1", rows[i][0]);
        assert_int_equal(sh(line), 2);
        assert_output_has(rows[i][1]);
        assert_null(strstr(output, "file,variant"));
    }
}

/* If one value causes an error, the runs with the other value are still printed, and the exit
 * status reports the failure. */
static void a_failed_run_prints_the_command_that_reproduces_it(void **)
{
    assert_int_equal(sh("{ grep -v run w.lab; echo 'at 1s remove orders'; echo 'run 1s';"
                        "echo 'set orders rate=5/s'; } > f.lab;"
                        "$O sweep f.lab --seeds 4 --csv 2>&1 >lines"),
                     2);
    assert_output_has("f.lab:7:5: unknown name `orders`");
    assert_output_has("\n  outage run f.lab --seed 4\n");
    assert_int_equal(sh("grep -c 'f.lab,,,1,4,,,,0,f.lab:7:5: unknown' lines"), 0);
    assert_int_equal(
        sh("{ cat w.lab; echo 'expect orders.latency_p99 < 2500us'; } > e.lab;"
           "$O sweep e.lab --vary 'cache.appendfsync=\"everysec\",always' --seeds 1,2"),
        1);
    assert_output_has("An expect failed in 2 of 4 runs. To reproduce the first failure:\n"
                      "  outage run e.lab --seed 1 --set cache.appendfsync=always\n");
}

/* The values are chosen so that their ranks can be counted by hand. */
static void statistics_are_values_from_actual_runs(void **)
{
    struct sweep_results results = {
        .columns = {.metric_count = 2,
                    .metrics = {{"a.acked_lost", UNIT_COUNT, SENSE_HARM},
                                {"a.acked", UNIT_COUNT, SENSE_BENEFIT}}}};
    const char *const labels[] = {"w.lab", "", "", "1"};
    for (unsigned i = 0; i < 40; i++) {
        struct sweep_run *run = sweep_run_new(&results.columns);
        run->group = sweep_group(&results, 1, labels);
        run->seed = 40 - i;
        run->values[0] = run->values[1] = (int64_t)(i * 7 % 40) + 1; /* 1 to 40, each once */
        sweep_add_run(&results, run);
    }
    assert_null(sweep_sort_runs(&results));
    struct sweep_statistics statistics = sweep_statistics(results.groups[0], &results.columns, 0);
    assert_int_equal(statistics.runs, 40);
    assert_int_equal(statistics.p5, 2);
    assert_int_equal(statistics.median, 20);
    assert_int_equal(statistics.p95, 38);
    assert_int_equal(statistics.worst, 40);
    assert_int_equal(statistics.worst_run->values[0], 40);
    statistics = sweep_statistics(results.groups[0], &results.columns, 1);
    assert_int_equal(statistics.worst, 1); /* For this metric, fewer responses are worse. */
    assert_int_equal(statistics.worst_run->seed, 40);
    sweep_close(&results);
}

static int folder_make(void **)
{
    return mkdtemp(folder) && sh("printf 'machine redis-1\\nmachine app-1\\n"
                                 "add store cache on redis-1 save=\"\" appendonly=yes\\n"
                                 "add client orders on app-1 to=cache op=set rate=20/s\\nrun "
                                 "1s\\n' > w.lab") == 0
               ? 0
               : 1;
}

static int folder_remove(void **)
{
    return sh("rm -r \"$PWD\"");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_lines_are_the_same_on_any_number_of_threads),
        cmocka_unit_test(a_csv_row_has_the_digest_of_the_equivalent_run),
        cmocka_unit_test(each_setting_has_a_run_of_its_own),
        cmocka_unit_test(a_timed_setting_applies_at_its_time),
        cmocka_unit_test(the_worst_run_has_the_lowest_hit_rate),
        cmocka_unit_test(a_merge_keeps_which_direction_is_worse_for_an_ambiguous_metric),
        cmocka_unit_test(shards_can_be_merged_in_any_order),
        cmocka_unit_test(an_invalid_line_is_reported_with_its_position),
        cmocka_unit_test(invalid_arguments_are_reported_before_any_run),
        cmocka_unit_test(a_failed_run_prints_the_command_that_reproduces_it),
        cmocka_unit_test(statistics_are_values_from_actual_runs),
    };
    return cmocka_run_group_tests(tests, folder_make, folder_remove);
}
