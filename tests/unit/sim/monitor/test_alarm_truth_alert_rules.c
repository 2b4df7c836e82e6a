/*
 * Tests that alerts fire and resolve at the same times as in Prometheus 2.42 on the same series
 * (TRUTH alarm.*).
 */
#include "tests/unit/fixtures/promql_fixture.h"

#define CLIENT_COUNT 10u
#define NEVER        UINT64_MAX

static int setup_clients(void **state)
{
    open_monitor(state);
    plain_say(lab, "machine m cores=8");
    plain_say(lab, "add store store on m");
    for (unsigned i = 0; i < CLIENT_COUNT; i++) {
        char line[64];
        snprintf(line, sizeof line, "add client c%u on m to=store", i);
        plain_say(lab, line);
    }
    return 0;
}

/* When a rule fired for each component, in seconds, and the number of alerts. */
struct firings {
    uint64_t first_s[CLIENT_COUNT], last_s[CLIENT_COUNT];
    unsigned alerts[CLIENT_COUNT];
};

struct rule_spec {
    const char *expression;
    uint64_t for_s, keep_s;
};

static struct firings evaluate_rule(const struct rule_spec *rule_spec, uint64_t from_s,
                                    uint64_t to_s, uint64_t step_s)
{
    struct rule rule = {0};
    struct firings firings = {0};
    struct rule_times times = {rule_spec->for_s * SECOND_NS, rule_spec->keep_s * SECOND_NS};
    for (unsigned i = 0; i < CLIENT_COUNT; i++)
        firings.first_s[i] = firings.last_s[i] = NEVER;
    for (uint64_t at_s = from_s; at_s <= to_s; at_s += step_s) {
        rule_evaluate(lab, &scraped, rule_spec->expression, &times, at_s * SECOND_NS, &rule);
        for (uint32_t i = 0; i < rule.rows.count; i++) {
            const struct rule_row *row = vector_at(&lab->region, &rule.rows, i);
            if (row->fired_ns == TIME_NEVER)
                continue;
            const char *name = samples_target_name(lab, &scraped, row->row.target);
            unsigned client = (unsigned)(name[1] - '0');
            firings.alerts[client] +=
                firings.last_s[client] == NEVER || firings.last_s[client] + step_s != at_s;
            firings.first_s[client] =
                firings.first_s[client] == NEVER ? at_s : firings.first_s[client];
            firings.last_s[client] = at_s;
        }
    }
    rule_clear(lab, &rule);
    return firings;
}

static const struct rule_spec up_rules[] = {
    {"up == 0", 0, 0},  {"up == 0", 20, 0},  {"up == 0", 30, 0},
    {"up == 0", 60, 0}, {"up == 0", 30, 60}, {"avg_over_time(up[5m]) < 0.9", 0, 0}};
enum { UP_RULE_COUNT = sizeof up_rules / sizeof *up_rules };

/* "alarm.for.1", "alarm.for.resolve.1", "alarm.flap.1"; the first scrape fails at 360 s. */
static void the_for_clause_counts_whole_evaluations(void **)
{
    enum { STEADY, ONE_GOOD, GAP, STALE_ONE, FIXED, FLAPPING, CASES };
    static const uint64_t first[UP_RULE_COUNT][CASES] = {
        {0, 0, 0, 0, 0, 0},       {30, 75, 30, 75, 30, 30},
        {30, 75, 30, 75, 30, 30}, {60, 105, 60, 105, 60, NEVER},
        {30, 75, 30, 75, 30, 30}, {30, 45, 45, 45, 30, 30}};
    static const uint64_t last[UP_RULE_COUNT] = {75, 75, 75, 75, 135, 345};
    static const unsigned flaps[UP_RULE_COUNT] = {16, 15, 15, 0, 1, 1};
    char flapping[400] = "1x23";
    for (unsigned i = 0; i < 16; i++)
        strcat(flapping, " 0x2 1");
    fill_series("c0.up", "1x23 0x60");
    fill_series("c1.up", "1x23 0x1 1 0x60");
    fill_series("c2.up", "1x23 0x1 _ 0x60");
    fill_series("c3.up", "1x23 0x1 stale 0x60");
    fill_series("c4.up", "1x23 0x5 1x60");
    fill_series("c5.up", flapping);
    for (unsigned i = 0; i < UP_RULE_COUNT; i++) {
        struct firings firings = evaluate_rule(&up_rules[i], 0, 1260, 15);
        for (unsigned c = 0; c < CASES; c++) {
            uint64_t actual_s = firings.first_s[c] == NEVER ? NEVER : firings.first_s[c] - 360;
            if (actual_s != first[i][c])
                fail_msg("rule %u, case %u: first at %lld", i, c, (long long)actual_s);
        }
        assert_int_equal(firings.last_s[FIXED] - 360, last[i]);
        assert_int_equal(firings.alerts[FLAPPING], flaps[i]);
    }
}

/* "alarm.stale.3": an alert on a value resolves when its machine dies. */
static void a_threshold_resolves_when_its_machine_dies(void **)
{
    fill_series("c0.connections", "95x12 stale");
    fill_series("c0.up", "1x12 0x20");
    struct firings high = evaluate_rule(&(struct rule_spec){"connections > 90", 30, 0}, 0, 480, 15);
    struct firings down = evaluate_rule(&(struct rule_spec){"up == 0", 30, 0}, 0, 480, 15);
    assert_int_equal(high.first_s[0], 30);
    assert_int_equal(high.last_s[0], 180);
    assert_int_equal(down.first_s[0], 225);
}

/* "alarm.stale.4": with a scrape every 6 minutes, `for: 10m` never fires. */
static void an_alert_never_fires_with_a_scrape_every_six_minutes(void **)
{
    fill_bucket("c0.up", 0, "0x10", 360 * SECOND_NS);
    fill_bucket("c1.up", 0, "0x12", 300 * SECOND_NS);
    struct firings firings = evaluate_rule(&(struct rule_spec){"up == 0", 600, 0}, 0, 3590, 15);
    assert_true(firings.first_s[0] == NEVER);
    assert_int_equal(firings.first_s[1], 600);
}

/* "alarm.errors-short.1": all requests fail for 2, 3, 4, 5 and 10 s. */
static void an_outage_above_the_threshold_share_of_the_window_fires(void **)
{
    static const struct rule_spec errors = {"rate(refused[1m]) / rate(sent[1m]) > 0.05", 30, 0};
    static const unsigned seconds[] = {2, 3, 4, 5, 10};
    for (unsigned i = 0; i < 5; i++) {
        char metric[32], values[32];
        snprintf(metric, sizeof metric, "c%u.refused", i);
        snprintf(values, sizeof values, "0x40 %ux60", seconds[i] * 20);
        fill_series(metric, values);
        snprintf(metric, sizeof metric, "c%u.sent", i);
        fill_series(metric, "0+300x100");
    }
    struct firings firings = evaluate_rule(&errors, 0, 1500, 15);
    assert_true(firings.first_s[0] == NEVER && firings.first_s[1] == NEVER);
    for (unsigned i = 2; i < 5; i++) {
        assert_int_equal(firings.first_s[i], 615 + 30);
        assert_int_equal(firings.last_s[i], 615 + 45);
    }
}

#define SHARE(factor, long, short)                                                                 \
    "rate(refused[" long "]) / rate(sent[" long "]) > " factor " and "                             \
                                                "rate(refused[" short "]) / rate(sent[" short "])" \
                                                                                              " >" \
                                                                                              " " factor

static const struct rule_spec fast_burn = {SHARE("0.0144", "1h", "5m"), 0, 0};
static const struct rule_spec slow_burn = {SHARE("0.006", "6h", "30m"), 0, 0};
static const struct rule_spec fixed_threshold = {"rate(refused[5m]) / rate(sent[5m]) > 0.05", 120,
                                                 0};

/* The burn rate tests use one scrape and one evaluation per minute, which is a quarter of the
 * measured samples. */
#define MINUTE        60u
#define FIRST_ERROR_S (7u * 3600)

static void fill_errors(unsigned client, const char *errors)
{
    char metric[32], values[64];
    snprintf(metric, sizeof metric, "c%u.sent", client);
    fill_bucket(metric, 0, "0+6000x800", MINUTE * SECOND_NS);
    snprintf(metric, sizeof metric, "c%u.refused", client);
    snprintf(values, sizeof values, "0x419 %s", errors);
    fill_bucket(metric, 0, values, MINUTE * SECOND_NS);
}

/* Asserts that the alert fires within one evaluation (a minute) of the measured time. */
static void assert_fires_after(const struct firings *firings, unsigned client, uint64_t measured_s)
{
    uint64_t actual_s = firings->first_s[client] - FIRST_ERROR_S;
    if (measured_s == NEVER ? firings->first_s[client] != NEVER
                            : actual_s + MINUTE < measured_s || actual_s > measured_s + MINUTE)
        fail_msg("part %u fires after %lld s, measured %lld", client, (long long)actual_s,
                 (long long)measured_s);
}

/* "alarm.burn-rate.1", "alarm.burn-rate.2": error rates of 100, 50, 10, 2, 1 and 0.5%, and 100%
 * for 10 min. */
static void burn_rate_alerts_fire_at_the_measured_times(void **)
{
    static const uint64_t fast_s[] = {60, 105, 525, 2595, NEVER, NEVER, 60};
    static const uint64_t slow_s[] = {135, 270, 1305, 6495, 12975, NEVER, 135};
    static const uint64_t threshold_s[] = {150, 165, 285, NEVER, NEVER, NEVER, 150};
    static const char *const errors[] = {"6000+6000x300",        "3000+3000x300", "600+600x300",
                                         "120+120x300",          "60+60x300",     "30+30x300",
                                         "6000+6000x9 60000x290"};
    for (unsigned i = 0; i < 7; i++)
        fill_errors(i, errors[i]);
    struct firings fast_firings =
        evaluate_rule(&fast_burn, FIRST_ERROR_S - 300, FIRST_ERROR_S + 14400, MINUTE);
    struct firings slow_firings =
        evaluate_rule(&slow_burn, FIRST_ERROR_S - 300, FIRST_ERROR_S + 14400, MINUTE);
    struct firings threshold_firings =
        evaluate_rule(&fixed_threshold, FIRST_ERROR_S - 300, FIRST_ERROR_S + 14400, MINUTE);
    for (unsigned i = 0; i < 7; i++) {
        assert_fires_after(&fast_firings, i, fast_s[i]);
        assert_fires_after(&slow_firings, i, slow_s[i]);
        assert_fires_after(&threshold_firings, i, threshold_s[i]);
    }
    /* Check how long the alerts keep firing after the repair. */
    uint64_t repaired_s = FIRST_ERROR_S + 9 * MINUTE;
    assert_in_range(fast_firings.last_s[6] - repaired_s, 285 - MINUTE, 285 + MINUTE);
    assert_in_range(slow_firings.last_s[6] - repaired_s, 1785 - MINUTE, 1785 + MINUTE);
    assert_in_range(threshold_firings.last_s[6] - repaired_s, 270 - MINUTE, 270 + MINUTE);
}

/* "alarm.burn-rate.3": a system runs for 10 minutes and then has 1% errors. */
static void a_recently_started_system_pages_sooner(void **)
{
    fill_series("c0.sent", "0+1500x200");
    fill_series("c0.refused", "0x40 15+15x150");
    struct firings fast_firings = evaluate_rule(&fast_burn, 0, 3000, 15),
                   slow_firings = evaluate_rule(&slow_burn, 0, 3000, 15);
    assert_true(fast_firings.first_s[0] == NEVER);
    assert_int_equal(slow_firings.first_s[0], 1515);
}

#define RULE_TEST(function) cmocka_unit_test_setup_teardown(function, setup_clients, close_monitor)

int main(void)
{
    const struct CMUnitTest tests[] = {
        RULE_TEST(the_for_clause_counts_whole_evaluations),
        RULE_TEST(a_threshold_resolves_when_its_machine_dies),
        RULE_TEST(an_alert_never_fires_with_a_scrape_every_six_minutes),
        RULE_TEST(an_outage_above_the_threshold_share_of_the_window_fires),
        RULE_TEST(burn_rate_alerts_fire_at_the_measured_times),
        RULE_TEST(a_recently_started_system_pages_sooner),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
