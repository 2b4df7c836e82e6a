/*
 * Tests rates, staleness, absence and histograms against the results of Prometheus 2.42 on the same
 * series (TRUTH alarm.*).
 */
#include "tests/unit/fixtures/promql_fixture.h"

static int setup_servers(void **state)
{
    open_monitor(state);
    plain_say(lab, "machine m cores=8");
    plain_say(lab, "add store s on m");
    for (unsigned i = 0; i < 10; i++) {
        char line[64];
        snprintf(line, sizeof line, "add server v%u on m", i);
        plain_say(lab, line);
        snprintf(line, sizeof line, "add client c%u on m to=v%u op=http", i, i);
        plain_say(lab, line);
    }
    return 0;
}

/* "alarm.stale.2", with a scrape every 20 s. */
static void the_last_sample_stays_valid_for_five_minutes(void **)
{
    fill_bucket("s.keys", 0, "1x3", 20 * SECOND_NS);
    fill_bucket("s.expires", 0, "1x3 stale", 20 * SECOND_NS);
    assert_query_value("s.keys", 360, 1);
    assert_query_empty("s.keys", 361);
    assert_query_value("s.expires", 79, 1);
    assert_query_empty("s.expires", 80);
}

static double single_value(const char *expression, uint64_t at_s)
{
    struct query_result result = query_at(expression, at_s * 1000);
    assert_int_equal(result.count, 1);
    return result.rows[0].value;
}

/* Rounds to six decimal places, as in the measurement. */
static double rounded(double value)
{
    return (double)(int64_t)(value * 1e6 + 0.5) / 1e6;
}

/* "alarm.rate.extrapolate.1" */
static void one_event_is_extrapolated_to_at_most_one_and_a_third(void **)
{
    static const double from_zero[] = {0.0,      1.0,      1.022222, 1.044444, 1.066667, 1.088889,
                                       1.111111, 1.133333, 1.155556, 1.177778, 1.2,      1.222222,
                                       1.244444, 1.266667, 1.288889, 1.311111};
    static const double from_1000[] = {0.0, 1.0, 1.333333};
    bool seen[16] = {false}, seen_from_1000[3] = {false};
    fill_series("c0.sent", "0x20 1x19");
    fill_series("c1.sent", "1000x20 1001x19");
    fill_series("c2.sent", "0+15x40");
    for (uint64_t at_s = 301; at_s < 376; at_s++) {
        double increase_from_zero = rounded(single_value("increase(c0.sent[1m])", at_s));
        double increase_from_1000 = rounded(single_value("increase(c1.sent[1m])", at_s));
        unsigned i = 0, j = 0;
        while (i < 16 && increase_from_zero != from_zero[i])
            i++;
        while (j < 3 && increase_from_1000 != from_1000[j])
            j++;
        if (i == 16 || j == 3)
            fail_msg("at %u: %.17g, %.17g", (unsigned)at_s, increase_from_zero, increase_from_1000);
        seen[i] = seen_from_1000[j] = true;
        assert_true(rounded(single_value("increase(c2.sent[1m])", at_s)) == 60);
    }
    for (unsigned i = 0; i < 16; i++)
        assert_true(seen[i] && seen_from_1000[i % 3]);
}

/* "alarm.rate.first-event.1": the first event of a series that did not exist is not seen. */
static void a_series_that_starts_at_one_shows_no_increase(void **)
{
    double min = 99, max = 0;
    fill_series("c0.sent", "_x21 1x19");
    fill_series("c1.sent", "_x21 1 2x18");
    for (uint64_t at_s = 330; at_s < 376; at_s++) {
        assert_query_value("increase(c0.sent[1m])", at_s, 0);
        double value = single_value("increase(c1.sent[1m])", at_s);
        min = value < min ? value : min;
        max = value > max ? value : max;
    }
    assert_true(rounded(min) == 1 && rounded(max) == 2.933333);
}

/* "alarm.rate.reset.1" */
static void increments_just_before_a_counter_reset_are_lost(void **)
{
    fill_series("c0.sent", "0+150x20 100+150x19");
    fill_series("c1.sent", "0x19 20 30x19");
    assert_true(rounded(single_value("increase(c0.sent[1m])", 360)) == 550);
    assert_true(rounded(single_value("increase(c1.sent[1m])", 360)) == 10);
}

/* "alarm.rate.window.1": counts how many of 15 phases give a result. */
static void a_rate_needs_two_samples(void **)
{
    static const struct {
        const char *steady, *missing;
        unsigned phases, empty_results;
    } cases[] = {{"rate(c0.sent[14s])", NULL, 0, 0},
                 {"rate(c0.sent[15s])", NULL, 1, 0},
                 {"rate(c0.sent[20s])", NULL, 6, 0},
                 {"rate(c0.sent[29s])", NULL, 15, 0},
                 {"rate(c0.sent[30s])", "rate(c1.sent[30s])", 15, 28},
                 {"rate(c0.sent[45s])", "rate(c1.sent[45s])", 15, 0},
                 {"rate(c0.sent[60s])", "rate(c1.sent[60s])", 15, 0}};
    fill_series("c0.sent", "0+15x40");
    fill_series("c1.sent", "0+15x20 _ 330+15x18");
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        unsigned phases = 0, silent = 0;
        for (uint64_t at_s = 300; at_s < 315; at_s++)
            phases += query_at(cases[i].steady, at_s * 1000).count;
        for (uint64_t at_s = 300; cases[i].missing && at_s < 375; at_s++)
            silent += query_at(cases[i].missing, at_s * 1000).count == 0;
        assert_int_equal(phases, cases[i].phases);
        assert_int_equal(silent, cases[i].empty_results);
    }
}

/* "alarm.absent.1" */
static void a_comparison_with_an_absent_series_is_empty(void **)
{
    fill_series("v0.up", "1x8 0x40");
    fill_series("v1.up", "1x8 stale");
    fill_series("v2.up", "1x8 _x40");
    assert_query_empty("absent(up)", 300);
    assert_query_value("absent(up{name=\"v1\"})", 300, 1);
    assert_int_not_equal(query_at("absent(up{name=\"v1\"})", 300000).rows[0].target, 0);
    assert_query_value("absent(sum(v1.up))", 300, 1);
    assert_int_equal(query_at("absent(sum(v1.up))", 300000).rows[0].target, 0);
    assert_query_empty("v1.up == 0", 300);
    assert_query_empty("sum(v1.up) < 1", 300);
    assert_query_value("count(up) < 3", 300, 2);
    assert_query_empty("absent(v2.up)", 420);
    assert_query_value("absent(v2.up)", 421, 1);
}

/* "alarm.no-traffic.1" */
static void an_error_ratio_without_requests_does_not_fire(void **)
{
    static const char errors[] = "rate(c0.refused[5m]) / rate(c0.sent[5m])";
    fill_series("c0.sent", "1000x80");
    fill_series("c0.refused", "10x80");
    fill_series("c1.sent", "0x39 1x40");
    fill_series("c1.refused", "0x39 1x40");
    fill_series("c2.sent", "0+1500x80");
    double nan_value = single_value(errors, 900);
    assert_true(nan_value != nan_value);
    assert_query_empty("rate(c0.refused[5m]) / rate(c0.sent[5m]) > 0.05", 900);
    assert_query_value("rate(c1.refused[5m]) / rate(c1.sent[5m]) > 0.05", 615, 1);
    assert_query_empty("rate(c1.refused[5m]) / rate(c1.sent[5m]) > 0.05", 1200);
    assert_query_empty("rate(c2.refused[5m]) / rate(c2.sent[5m]) > 0.05", 900);
    assert_int_equal(query_at("rate(sent[5m]) == 0", 1200000).count, 2);
}

/* Fills a histogram in which `slow` responses take 30 s and the others take `latency_ns`. */
static void fill_histogram(const char *metric, uint64_t latency_ns, unsigned total, unsigned slow)
{
    for (unsigned bucket = 1; bucket <= BUCKET_COUNT; bucket++) {
        unsigned count = latency_ns <= bucket_bound_ns(bucket) ? total - slow : 0;
        if (bucket == BUCKET_COUNT)
            count = total;
        samples_add(lab, &scraped, series_of(metric, bucket), 0, count);
    }
}

/* "alarm.quantile.buckets.1" */
static void a_quantile_is_only_as_precise_as_its_bucket(void **)
{
    static const struct {
        uint64_t ns;
        unsigned slow; /* out of 100,000 */
        double quantile_s;
    } cases[] = {{MS_NS, 0, 0.005},        {6 * MS_NS, 0, 0.01},     {30 * MS_NS, 0, 0.0498},
                 {110 * MS_NS, 0, 0.2485}, {300 * MS_NS, 0, 0.4975}, {600 * MS_NS, 0, 0.995},
                 {1100 * MS_NS, 0, 2.485}, {2600 * MS_NS, 0, 4.975}, {6000 * MS_NS, 0, 9.95},
                 {30000 * MS_NS, 0, 10},   {MS_NS, 1000, 0.005},     {MS_NS, 1001, 10}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char expression[80];
        snprintf(expression, sizeof expression, "v%u.latency_bucket", (unsigned)i % 10);
        samples_clear(lab, &scraped);
        fill_histogram(expression, cases[i].ns, 100000, cases[i].slow);
        snprintf(expression, sizeof expression, "histogram_quantile(0.99, v%u.latency_bucket)",
                 (unsigned)i % 10);
        double shown = single_value(expression, 0);
        if (shown < cases[i].quantile_s - 0.000051 || shown > cases[i].quantile_s + 0.000051)
            fail_msg("%llu ns, %u slow: %.17g", (unsigned long long)cases[i].ns, cases[i].slow,
                     shown);
    }
    samples_clear(lab, &scraped);
    fill_histogram("v3.latency_bucket", 110 * MS_NS, 100000, 0);
    assert_true(rounded(single_value("histogram_quantile(0.5, v3.latency_bucket)", 0)) == 0.175);
    double nan_value = single_value("histogram_quantile(0.99, 0 * v3.latency_bucket)", 0);
    assert_true(nan_value != nan_value);
}

/* "alarm.average.one-of-ten.1": nine servers respond in 8 ms and one in 3 s, with 10,000
 * requests each. */
static void an_average_hides_one_slow_server_in_ten(void **)
{
    char metric[32];
    for (unsigned i = 0; i < 10; i++) {
        snprintf(metric, sizeof metric, "v%u.latency_bucket", i);
        fill_histogram(metric, i == 9 ? 3 * SECOND_NS : 8 * MS_NS, 10000, 0);
    }
    static const struct {
        const char *expression;
        double value;
    } cases[] = {
        {"histogram_quantile(0.5, sum by (le) (latency_bucket))", 0.007778},
        {"histogram_quantile(0.9, sum by (le) (latency_bucket))", 0.01},
        {"histogram_quantile(0.91, sum by (le) (latency_bucket))", 2.75},
        {"histogram_quantile(0.99, sum by (le) (latency_bucket))", 4.75},
        {"count(histogram_quantile(0.99, latency_bucket) > 1)", 1},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        assert_true(rounded(single_value(cases[i].expression, 0)) == cases[i].value);
}

#define PROMQL_TEST(function)                                                                      \
    cmocka_unit_test_setup_teardown(function, setup_servers, close_monitor)

int main(void)
{
    const struct CMUnitTest tests[] = {
        PROMQL_TEST(the_last_sample_stays_valid_for_five_minutes),
        PROMQL_TEST(one_event_is_extrapolated_to_at_most_one_and_a_third),
        PROMQL_TEST(a_series_that_starts_at_one_shows_no_increase),
        PROMQL_TEST(increments_just_before_a_counter_reset_are_lost),
        PROMQL_TEST(a_rate_needs_two_samples),
        PROMQL_TEST(a_comparison_with_an_absent_series_is_empty),
        PROMQL_TEST(an_error_ratio_without_requests_does_not_fire),
        PROMQL_TEST(a_quantile_is_only_as_precise_as_its_bucket),
        PROMQL_TEST(an_average_hides_one_slow_server_in_ten),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
