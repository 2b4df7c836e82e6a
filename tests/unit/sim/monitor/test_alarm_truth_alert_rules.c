/*
 * Tests that alerts fire and resolve at the same times as in Prometheus 2.42 on the same series
 * (TRUTH alarm.*).
 */
#include "tests/unit/fixtures/promql_fixture.h"

#define PARTS 10u
#define NEVER UINT64_MAX

static int open_parts(void **state)
{
    open_monitor(state);
    plain_say(lab, "machine m cores=8");
    plain_say(lab, "add store store on m");
    for (unsigned i = 0; i < PARTS; i++) {
        char line[64];
        snprintf(line, sizeof line, "add client c%u on m to=store", i);
        plain_say(lab, line);
    }
    return 0;
}

/* When a rule fired for each component, in seconds, and the number of alerts. */
struct fired {
    uint64_t first[PARTS], last[PARTS];
    unsigned alerts[PARTS];
};

struct watch {
    const char *expression;
    uint64_t for_s, keep_s;
};

static struct fired fire(const struct watch *watch, uint64_t from_s, uint64_t to_s, uint64_t step_s)
{
    struct rule rule = {0};
    struct fired fired = {0};
    struct rule_times times = {watch->for_s * SECOND_NS, watch->keep_s * SECOND_NS};
    for (unsigned i = 0; i < PARTS; i++)
        fired.first[i] = fired.last[i] = NEVER;
    for (uint64_t at_s = from_s; at_s <= to_s; at_s += step_s) {
        rule_evaluate(lab, &scraped, watch->expression, &times, at_s * SECOND_NS, &rule);
        for (uint32_t i = 0; i < rule.rows.count; i++) {
            const struct rule_row *row = vector_at(&lab->region, &rule.rows, i);
            if (row->fired_ns == TIME_NEVER)
                continue;
            const char *name = samples_target_name(lab, &scraped, row->row.target);
            unsigned part = (unsigned)(name[1] - '0');
            fired.alerts[part] += fired.last[part] == NEVER || fired.last[part] + step_s != at_s;
            fired.first[part] = fired.first[part] == NEVER ? at_s : fired.first[part];
            fired.last[part] = at_s;
        }
    }
    rule_clear(lab, &rule);
    return fired;
}

static const struct watch on_up[] = {{"up == 0", 0, 0},   {"up == 0", 20, 0},
                                     {"up == 0", 30, 0},  {"up == 0", 60, 0},
                                     {"up == 0", 30, 60}, {"avg_over_time(up[5m]) < 0.9", 0, 0}};
enum { ON_UP = sizeof on_up / sizeof *on_up };

/* "alarm.for.1", "alarm.for.resolve.1", "alarm.flap.1"; the first scrape fails at 360 s. */
static void for_counts_whole_evaluations(void **state)
{
    (void)state;
    enum { STEADY, ONE_GOOD, GAP, STALE_ONE, FIXED, FLAPPING, CASES };
    static const uint64_t first[ON_UP][CASES] = {
        {0, 0, 0, 0, 0, 0},       {30, 75, 30, 75, 30, 30},
        {30, 75, 30, 75, 30, 30}, {60, 105, 60, 105, 60, NEVER},
        {30, 75, 30, 75, 30, 30}, {30, 45, 45, 45, 30, 30}};
    static const uint64_t last[ON_UP] = {75, 75, 75, 75, 135, 345};
    static const unsigned flaps[ON_UP] = {16, 15, 15, 0, 1, 1};
    char flapping[400] = "1x23";
    for (unsigned i = 0; i < 16; i++)
        strcat(flapping, " 0x2 1");
    series_fill("c0.up", "1x23 0x60");
    series_fill("c1.up", "1x23 0x1 1 0x60");
    series_fill("c2.up", "1x23 0x1 _ 0x60");
    series_fill("c3.up", "1x23 0x1 stale 0x60");
    series_fill("c4.up", "1x23 0x5 1x60");
    series_fill("c5.up", flapping);
    for (unsigned i = 0; i < ON_UP; i++) {
        struct fired fired = fire(&on_up[i], 0, 1260, 15);
        for (unsigned c = 0; c < CASES; c++) {
            uint64_t found = fired.first[c] == NEVER ? NEVER : fired.first[c] - 360;
            if (found != first[i][c])
                fail_msg("rule %u, case %u: first at %lld", i, c, (long long)found);
        }
        assert_int_equal(fired.last[FIXED] - 360, last[i]);
        assert_int_equal(fired.alerts[FLAPPING], flaps[i]);
    }
}

/* "alarm.stale.3": an alert on a value resolves when its machine dies. */
static void a_threshold_resolves_when_its_machine_dies(void **state)
{
    (void)state;
    series_fill("c0.connections", "95x12 stale");
    series_fill("c0.up", "1x12 0x20");
    struct fired high = fire(&(struct watch){"connections > 90", 30, 0}, 0, 480, 15);
    struct fired down = fire(&(struct watch){"up == 0", 30, 0}, 0, 480, 15);
    assert_int_equal(high.first[0], 30);
    assert_int_equal(high.last[0], 180);
    assert_int_equal(down.first[0], 225);
}

/* "alarm.stale.4": with a scrape every 6 minutes, `for: 10m` never fires. */
static void an_alert_never_fires_with_a_scrape_every_six_minutes(void **state)
{
    (void)state;
    bucket_fill("c0.up", 0, "0x10", 360 * SECOND_NS);
    bucket_fill("c1.up", 0, "0x12", 300 * SECOND_NS);
    struct fired fired = fire(&(struct watch){"up == 0", 600, 0}, 0, 3590, 15);
    assert_true(fired.first[0] == NEVER);
    assert_int_equal(fired.first[1], 600);
}

/* "alarm.errors-short.1": all requests fail for 2, 3, 4, 5 and 10 s. */
static void an_outage_longer_than_its_share_of_the_window_is_seen(void **state)
{
    (void)state;
    static const struct watch errors = {"rate(refused[1m]) / rate(sent[1m]) > 0.05", 30, 0};
    static const unsigned seconds[] = {2, 3, 4, 5, 10};
    for (unsigned i = 0; i < 5; i++) {
        char metric[32], values[32];
        snprintf(metric, sizeof metric, "c%u.refused", i);
        snprintf(values, sizeof values, "0x40 %ux60", seconds[i] * 20);
        series_fill(metric, values);
        snprintf(metric, sizeof metric, "c%u.sent", i);
        series_fill(metric, "0+300x100");
    }
    struct fired fired = fire(&errors, 0, 1500, 15);
    assert_true(fired.first[0] == NEVER && fired.first[1] == NEVER);
    for (unsigned i = 2; i < 5; i++) {
        assert_int_equal(fired.first[i], 615 + 30);
        assert_int_equal(fired.last[i], 615 + 45);
    }
}

#define SHARE(factor, long, short)                                                                 \
    "rate(refused[" long "]) / rate(sent[" long "]) > " factor " and "                             \
                                                "rate(refused[" short "]) / rate(sent[" short "])" \
                                                                                              " >" \
                                                                                              " " factor

static const struct watch fast = {SHARE("0.0144", "1h", "5m"), 0, 0};
static const struct watch slow = {SHARE("0.006", "6h", "30m"), 0, 0};
static const struct watch plain = {"rate(refused[5m]) / rate(sent[5m]) > 0.05", 120, 0};

/* The burn rate tests use one scrape and one evaluation per minute, which is a quarter of the
 * measured samples. */
#define MINUTE      60u
#define FIRST_ERROR (7u * 3600)

static void errors_fill(unsigned part, const char *errors)
{
    char metric[32], values[64];
    snprintf(metric, sizeof metric, "c%u.sent", part);
    bucket_fill(metric, 0, "0+6000x800", MINUTE * SECOND_NS);
    snprintf(metric, sizeof metric, "c%u.refused", part);
    snprintf(values, sizeof values, "0x419 %s", errors);
    bucket_fill(metric, 0, values, MINUTE * SECOND_NS);
}

/* Asserts that the alert fires within one evaluation (a minute) of the measured time. */
static void fires_after(const struct fired *fired, unsigned part, uint64_t measured_s)
{
    uint64_t found = fired->first[part] - FIRST_ERROR;
    if (measured_s == NEVER ? fired->first[part] != NEVER
                            : found + MINUTE < measured_s || found > measured_s + MINUTE)
        fail_msg("part %u fires after %lld s, measured %lld", part, (long long)found,
                 (long long)measured_s);
}

/* "alarm.burn-rate.1", "alarm.burn-rate.2": error rates of 100, 50, 10, 2, 1 and 0.5%, and 100%
 * for 10 min. */
static void burn_rate_alerts_fire_at_the_measured_times(void **state)
{
    (void)state;
    static const uint64_t fast_s[] = {60, 105, 525, 2595, NEVER, NEVER, 60};
    static const uint64_t slow_s[] = {135, 270, 1305, 6495, 12975, NEVER, 135};
    static const uint64_t plain_s[] = {150, 165, 285, NEVER, NEVER, NEVER, 150};
    static const char *const errors[] = {"6000+6000x300",        "3000+3000x300", "600+600x300",
                                         "120+120x300",          "60+60x300",     "30+30x300",
                                         "6000+6000x9 60000x290"};
    for (unsigned i = 0; i < 7; i++)
        errors_fill(i, errors[i]);
    struct fired of_fast = fire(&fast, FIRST_ERROR - 300, FIRST_ERROR + 14400, MINUTE);
    struct fired of_slow = fire(&slow, FIRST_ERROR - 300, FIRST_ERROR + 14400, MINUTE);
    struct fired of_plain = fire(&plain, FIRST_ERROR - 300, FIRST_ERROR + 14400, MINUTE);
    for (unsigned i = 0; i < 7; i++) {
        fires_after(&of_fast, i, fast_s[i]);
        fires_after(&of_slow, i, slow_s[i]);
        fires_after(&of_plain, i, plain_s[i]);
    }
    /* Check how long the alerts keep firing after the repair. */
    uint64_t repaired = FIRST_ERROR + 9 * MINUTE;
    assert_in_range(of_fast.last[6] - repaired, 285 - MINUTE, 285 + MINUTE);
    assert_in_range(of_slow.last[6] - repaired, 1785 - MINUTE, 1785 + MINUTE);
    assert_in_range(of_plain.last[6] - repaired, 270 - MINUTE, 270 + MINUTE);
}

/* "alarm.burn-rate.3": a system runs for 10 minutes and then has 1% errors. */
static void a_young_system_pages_sooner(void **state)
{
    (void)state;
    series_fill("c0.sent", "0+1500x200");
    series_fill("c0.refused", "0x40 15+15x150");
    struct fired of_fast = fire(&fast, 0, 3000, 15), of_slow = fire(&slow, 0, 3000, 15);
    assert_true(of_fast.first[0] == NEVER);
    assert_int_equal(of_slow.first[0], 1515);
}

#define PARTS_TEST(function) cmocka_unit_test_setup_teardown(function, open_parts, close_monitor)

int main(void)
{
    const struct CMUnitTest tests[] = {
        PARTS_TEST(for_counts_whole_evaluations),
        PARTS_TEST(a_threshold_resolves_when_its_machine_dies),
        PARTS_TEST(an_alert_never_fires_with_a_scrape_every_six_minutes),
        PARTS_TEST(an_outage_longer_than_its_share_of_the_window_is_seen),
        PARTS_TEST(burn_rate_alerts_fire_at_the_measured_times),
        PARTS_TEST(a_young_system_pages_sooner),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
