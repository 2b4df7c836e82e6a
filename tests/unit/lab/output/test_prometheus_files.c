/* Tests the files written for Prometheus: a world's alerts as rules, and a run as samples. */
#include "tests/unit/fixtures/shell.h"

#include <stdlib.h>
#include <string.h>

static char said[8192];

/* Runs `outage rules` on a small world with these alert lines. */
static int run_rules(const char *alerts, const char *shell_suffix)
{
    static const char world[] = "machine redis-1\\nmachine ops-1\\nadd store cache on redis-1\\n"
                                "add store copy on ops-1 replicaof=cache\\n"
                                "add monitor prom on ops-1\\n";
    char line[2048];
    snprintf(line, sizeof line, "printf '%s%s\\nrun 1s\\n' | \"$OUTAGE_PROGRAM\" rules - %s", world,
             alerts, shell_suffix);
    return shell_run(line, said, sizeof said);
}

static void rules_use_the_exporters_metric_names(void **)
{
    static const char *const lines[] = {
        "      - alert: link\n"
        "        expr: 'redis_master_link_up{name=\"copy\"} == 0 or up{name=\"copy\"} == 0'\n"
        "        for: 1m\n"
        "        keep_firing_for: 90s\n"
        "        labels:\n"
        "          severity: ticket\n",
        "      # no exporter provides outage_machine_cpu; expose it from your application\n"
        "      - alert: busy\n"
        "        expr: 'avg_over_time(outage_machine_cpu[5m]) > 90'\n"
        "        labels:\n"
        "          severity: page\n"};
    assert_int_equal(
        run_rules("alert link \"copy.master_link_status == down or copy.up == 0\" for=1min "
                  "keep_firing_for=90s severity=ticket\\n"
                  "alert busy \"avg_over_time(*.cpu[5m]) > 90\"",
                  "2>&1"),
        0);
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++)
        if (!strstr(said, lines[i]))
            fail_msg("no %s in %s", lines[i], said);
}

/* If promtool is installed, it must accept the file. */
static void promtool_accepts_the_rules_file(void **)
{
    const char *promtool = getenv("OUTAGE_PROMTOOL");
    char line[512];
    snprintf(line, sizeof line, "test -x '%s'", promtool ? promtool : "");
    if (shell_run(line, said, sizeof said) != 0)
        skip();
    int status =
        run_rules("alert full \"*.used_memory / copy.used_memory > 2\"\\n"
                  "alert down \"absent(copy.up) or copy.up == 0\" for=90s",
                  ">/tmp/outage-rules-$$.yml && \"$OUTAGE_PROMTOOL\" check rules "
                  "/tmp/outage-rules-$$.yml 2>&1; status=$?; rm /tmp/outage-rules-$$.yml; exit "
                  "$status");
    assert_non_null(strstr(said, "2 rules found"));
    assert_int_equal(status, 0);
}

static void a_world_without_alerts_has_no_rules(void **)
{
    assert_int_equal(run_rules("", "2>&1"), 2);
    assert_non_null(strstr(said, "no alert is defined"));
    assert_int_equal(run_rules("alert x \"copy.kyes > 1\"", "2>&1"), 2);
    assert_non_null(strstr(said, "did you mean `keys`"));
}

/* --- Samples ---------------------------------------------------------------------------------- */

/* Writes a run's samples to $d/run.om, and then runs the shell command `command` in that folder. */
static int export_samples(const char *script, const char *command)
{
    static const char world[] = "machine redis-1\\nadd store cache on redis-1\\n"
                                "add client orders on redis-1 to=cache rate=100/s\\n";
    char line[2048];
    snprintf(line, sizeof line,
             "d=$(mktemp -d); cd $d && printf '%s%s\\n' | \"$OUTAGE_PROGRAM\" run - --openmetrics "
             "run.om --csv >run.csv && { %s; }; status=$?; rm -r $d; exit $status",
             world, script, command);
    return shell_run(line, said, sizeof said);
}

static void samples_match_what_exporters_report(void **)
{
    static const char *const lines[] = {
        "# TYPE up gauge\n",
        "up{name=\"cache\"} 1 2\nup{name=\"cache\"} 0 3\nup{name=\"cache\"} 1 4\n",
        "# TYPE redis_commands_processed counter\n",
        "# TYPE redis_db_keys gauge\n",
        "redis_db_keys{name=\"cache\",db=\"db0\"} ",
        "# TYPE outage_client_latency histogram\n",
        "outage_client_latency_bucket{name=\"orders\",le=\"+Inf\"} "};
    assert_int_equal(
        export_samples("run 2500ms\\nkill cache\\nrun 1s\\nstart cache\\nrun 1s",
                       "grep -E '^(up|redis_db_keys|outage_client_latency_b.*Inf)|^# TYPE "
                       "(up|redis_(commands_processed|db_keys)|outage_client_latency) ' run.om"),
        0);
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++)
        if (!strstr(said, lines[i]))
            fail_msg("no %s in %s", lines[i], said);
    assert_null(strstr(said, "redis_db_keys{name=\"cache\",db=\"db0\"} 0 3\n"));
}

/* The last value of each second is the same in both files, and rewound samples are in neither. */
static void samples_match_the_csv_output(void **)
{
    assert_int_equal(
        export_samples(
            "watch cache.keys\\nrun 3s\\nrewind 2s\\nset orders.rate=1000/s\\nrun 2s",
            "awk -F, '$3 == \"cache.keys\" {print $4, $1}' run.csv >a; "
            "sed -n 's/^redis_db_keys{.*} //p' run.om >b; test $(wc -l <b) = 4 && cmp a b"),
        0);
}

static void promtool_accepts_the_samples(void **)
{
    if (shell_run("test -x \"$OUTAGE_PROMTOOL\"", said, sizeof said) != 0)
        skip();
    assert_int_equal(
        export_samples("run 2s\\nvariant a\\nvariant b set cache.appendonly=yes\\nrun 2s",
                       "\"$OUTAGE_PROMTOOL\" tsdb create-blocks-from openmetrics run.om data "
                       ">/dev/null && mkdir data/wal && \"$OUTAGE_PROMTOOL\" tsdb dump data "
                       ">all && test $(wc -l <all) -gt 100 && test $(wc -l <all) = "
                       "$(grep -vc '^#' run.om)"),
        0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(rules_use_the_exporters_metric_names),
        cmocka_unit_test(promtool_accepts_the_rules_file),
        cmocka_unit_test(a_world_without_alerts_has_no_rules),
        cmocka_unit_test(samples_match_what_exporters_report),
        cmocka_unit_test(samples_match_the_csv_output),
        cmocka_unit_test(promtool_accepts_the_samples),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
