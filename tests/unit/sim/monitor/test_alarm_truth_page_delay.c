/*
 * Tests the delay from a fault to a page, against measurements of Prometheus 2.42 and Alertmanager
 * 0.25 (tests/truth).
 */
#include "tests/unit/fixtures/pages_fixture.h"

/* "alarm.page-time.1": the delay is the sum of its stages, and a component that hangs adds 10 s. */
static void assert_page_delay(const char *fault, double min_s, double max_s)
{
    struct world *world = open_servers(1, "group_wait=10s");
    char line[80], metric[40];
    double sum = 0;
    for (unsigned i = 0; i < SERVERS; i++) {
        snprintf(line, sizeof line, "alert a%u \"s%u.up == 0\" for=30s", i, i);
        plain_say(world, line);
    }
    plain_run_ms(world, 63000);
    start_measuring(world);
    apply_to_all_servers(world, fault);
    run_until_seconds(world, max_s + 1);
    for (unsigned i = 0; i < SERVERS; i++) {
        snprintf(metric, sizeof metric, "a%u.first_page", i);
        double delay_s =
            (double)((uint64_t)plain_metric(world, metric) - start_ns) / (double)SECOND_NS;
        if (delay_s < min_s || delay_s > max_s)
            fail_msg("%s: a page after %.2f s", fault, delay_s);
        sum += delay_s;
    }
    assert_in_range((int)(sum / SERVERS), (int)(min_s + max_s) / 2 - 4,
                    (int)(min_s + max_s) / 2 + 4);
    close_servers(world);
}

static void the_page_delay_is_the_sum_of_its_stages(void **)
{
    assert_page_delay("kill", 40, 70.1);
    assert_page_delay("pause", 50, 80.1);
}

/* Returns the number of failed scrapes of a server in the last minute. */
static unsigned failed_scrapes(struct world *world, unsigned server)
{
    struct graph_point points[16];
    char metric[40];
    unsigned failed = 0;
    snprintf(metric, sizeof metric, "s%u.up", server);
    uint32_t count =
        monitor_graph(world, metric, world->now_ns - 60 * SECOND_NS, world->now_ns, points, 16);
    assert_in_range(count, 3, 4); /* The last scrape may still be in flight. */
    for (uint32_t i = 0; i < count; i++)
        failed += points[i].has_value && points[i].number == 0;
    return failed;
}

/* "alarm.scrape-short.1": the fraction of outages that are noticed is the outage's length
 * divided by the scrape interval. */
static void a_short_outage_is_seen_by_only_some_scrapes(void **)
{
    static const struct {
        unsigned outage_s, min, max; /* Out of 20, expect 1/3, 2/3 or all. */
    } rows[] = {{5, 2, 12}, {10, 8, 18}, {20, 20, 20}};
    struct world *world = open_servers(2, "");
    plain_say(world, "alert down \"up == 0\" for=30s");
    plain_run_ms(world, 60000);
    for (unsigned row = 0; row < 3; row++) {
        unsigned detected = 0;
        start_measuring(world);
        apply_to_all_servers(world, "kill");
        run_until_seconds(world, rows[row].outage_s);
        apply_to_all_servers(world, "start");
        run_until_seconds(world, 60);
        for (unsigned i = 0; i < SERVERS; i++) {
            unsigned failed = failed_scrapes(world, i);
            assert_in_range(failed, 0, rows[row].outage_s / 15 + 1);
            detected += failed != 0;
        }
        assert_in_range(detected, rows[row].min, rows[row].max);
    }
    same(world, "prom.pages", 0);
    close_servers(world);
}

/* Returns when the next scrape of s0 begins. */
static uint64_t next_scrape_ns(struct world *world, uint64_t interval_ns)
{
    struct value value;
    uint64_t at_ns;
    assert_true(monitor_last_scraped(world, "s0.up", &value, &at_ns));
    return at_ns + interval_ns;
}

static bool is_up(struct world *world)
{
    struct value value;
    uint64_t at_ns;
    assert_true(monitor_last_scraped(world, "s0.up", &value, &at_ns));
    return value.number != 0;
}

/* "alarm.scrape-timeout.1": the timeout is 10 s, or the interval if that is shorter. */
static void a_scrape_waits_ten_seconds_or_its_interval(void **)
{
    for (unsigned interval_s = 5; interval_s <= 15; interval_s += 10) {
        uint64_t timeout_ms = interval_s == 5 ? 5000 : 10000;
        char line[40];
        snprintf(line, sizeof line, "scrape_interval=%us", interval_s);
        struct world *world = open_monitored_servers(3, 2, line);
        plain_run_ms(world, 40000);
        uint64_t scrape_ns = next_scrape_ns(world, interval_s * SECOND_NS);
        plain_run(world, scrape_ns - MS_NS);
        plain_say(world, "pause s0");
        plain_run(world, scrape_ns + (timeout_ms - 10) * MS_NS);
        assert_true(is_up(world));
        plain_run(world, scrape_ns + (timeout_ms + 10) * MS_NS);
        assert_false(is_up(world));
        close_servers(world);
    }
}

/* "alarm.up.causes.1": a response after 9 s succeeds, and one after 11 s fails. */
static void a_late_response_fails_the_scrape(void **)
{
    for (unsigned paused_s = 9; paused_s <= 11; paused_s += 2) {
        struct world *world = open_monitored_servers(4, 2, "");
        plain_run_ms(world, 40000);
        uint64_t scrape_ns = next_scrape_ns(world, 15 * SECOND_NS);
        plain_run(world, scrape_ns - MS_NS);
        plain_say(world, "pause s0");
        plain_run(world, scrape_ns + paused_s * SECOND_NS);
        plain_say(world, "resume s0");
        run_more_ms(world, 1000);
        assert_int_equal(next_scrape_ns(world, 0), scrape_ns);
        assert_int_equal(is_up(world), paused_s == 9);
        close_servers(world);
    }
}

/* "alarm.stale.1": a removed component's series remain until its next scrape would have
 * happened. */
static void a_removed_component_goes_stale_at_its_next_scrape(void **)
{
    struct world *world = open_servers(10, "evaluation_interval=1s");
    plain_say(world, "alert gone \"count(up) < 23\"");
    plain_run_ms(world, 40000);
    uint64_t scrape_ns = next_scrape_ns(world, 15 * SECOND_NS);
    plain_say(world, "remove s0");
    plain_run(world, scrape_ns - MS_NS);
    same(world, "gone.state", ALERT_INACTIVE);
    plain_run(world, scrape_ns + 1001 * MS_NS);
    same(world, "gone.state", ALERT_FIRING);
    close_servers(world);
}

/* "alarm.resolve-time.1": resolving takes a scrape, an evaluation and the next tick. */
static void a_resolution_is_notified_at_a_tick(void **)
{
    for (unsigned seed = 1; seed <= 4; seed++) {
        struct world *world = open_monitored_servers(seed, 2, "group_interval=20s");
        plain_say(world, "alert down \"s0.up == 0\"");
        plain_run_ms(world, 20000);
        plain_say(world, "kill s0");
        plain_run_ms(world, 100000 + 3000 * seed);
        start_measuring(world);
        plain_say(world, "start s0");
        run_until_seconds(world, 51);
        assert_int_equal(notification_count, 1);
        assert_int_equal(notifications[0].type, TRACE_RESOLVED);
        assert_true(notifications[0].at_s > 0 && notifications[0].at_s < 50.1);
        close_servers(world);
    }
}

/* "alarm.monitor-dies.1": an alert that is no longer resent is reported as resolved, although
 * the fault persists. */
static void alerts_resolve_when_prometheus_dies(void **)
{
    struct world *world = open_servers(5, "group_interval=20s");
    plain_say(world, "alert down \"up == 0\" for=30s");
    plain_run_ms(world, 20000);
    apply_to_all_servers(world, "kill");
    plain_run_ms(world, 300000);
    start_measuring(world);
    plain_say(world, "kill prom");
    run_until_seconds(world, 400);
    assert_int_not_equal(notification_count, 0); /* Some may resolve one tick earlier. */
    assert_int_equal(notifications[notification_count - 1].type, TRACE_RESOLVED);
    assert_true(notifications[0].at_s > 165 && notifications[notification_count - 1].at_s < 260);
    close_servers(world);
}

/* "alarm.for.restart.1": `for` starts over after a restart, unless it is 10 minutes or more. */
static void a_restart_resets_a_short_for_clause(void **)
{
    struct world *world = open_monitored_servers(6, 2, "scrape_interval=5s evaluation_interval=1s");
    plain_say(world, "alert short \"s0.up == 0\" for=20s");
    plain_say(world, "alert long \"s0.up == 0\" for=20min");
    plain_run_ms(world, 10000);
    plain_say(world, "kill s0");
    plain_run_ms(world, 610000);
    same(world, "short.state", ALERT_FIRING);
    plain_say(world, "restart prom");
    run_more_ms(world, 10000);
    same(world, "short.state", ALERT_PENDING);
    run_more_ms(world, 15000);
    same(world, "short.state", ALERT_FIRING);
    plain_run_ms(world, 1205000);
    same(world, "long.state", ALERT_PENDING);
    plain_run_ms(world, 1225000);
    same(world, "long.state", ALERT_FIRING);
    close_servers(world);
}

/* Evaluates an expression on the latest scrapes and returns its single value. */
static double query_value(struct world *world, const char *expression)
{
    double value = 0;
    if (!promql_compared_value(world, monitor_samples(world), expression, world->now_ns, &value))
        fail_msg("%s has no value", expression);
    return value;
}

/* The lab's metrics continue across a restart, but an exporter's counters start again at 0. */
static void a_restarted_process_counts_from_0(void **)
{
    struct world *world = open_monitored_servers(11, 2, "scrape_interval=1s");
    struct value value;
    uint64_t at_ns;
    plain_say(world, "add client users on ops-1 to=s0 op=http rate=100/s");
    plain_say(world, "add client phones on ops-1 to=s0 op=http rate=1/s scrape=no");
    plain_run_ms(world, 60000);
    assert_true(monitor_last_scraped(world, "s0.requests", &value, &at_ns));
    assert_in_range(value.number, 5500, 6500);
    plain_say(world, "restart s0");
    run_more_ms(world, 10000);
    assert_true(monitor_last_scraped(world, "s0.requests", &value, &at_ns));
    assert_in_range(value.number, 700, 1100);
    assert_in_range(plain_metric(world, "s0.requests"), 6500, 7500);
    double response_count = query_value(world, "s0.latency_bucket{le='+Inf'}");
    assert_true(response_count > 700 && response_count < 1100);
    assert_true(query_value(world, "s0.latency_bucket{le='0.25'}") == response_count);
    assert_true(monitor_last_scraped(world, "users.sent", &value, &at_ns));
    assert_false(monitor_last_scraped(world, "phones.sent", &value, &at_ns));
    close_servers(world);
}

/* "alarm.quantile.buckets.1" in a full world: latencies of 0.11, 1.1 and 11 s give a p99 of
 * 0.2485, 2.485 and 10 s. */
static void slow_responses_have_the_quantile_of_their_bucket(void **)
{
    static const struct {
        const char *wait, *query;
        double quantile_s;
    } rows[] = {{"110ms", "histogram_quantile(0.99, rate(v0.latency_bucket[1m]))", 0.2485},
                {"1100ms", "histogram_quantile(0.99, rate(v1.latency_bucket[1m]))", 2.485},
                {"11s", "histogram_quantile(0.99, rate(v2.latency_bucket[1m]))", 10}};
    struct world *world = open_monitored_servers(12, 0, "");
    char line[120];
    for (unsigned i = 0; i < 3; i++) {
        snprintf(line, sizeof line, "add server v%u on app-1 external=%s", i, rows[i].wait);
        plain_say(world, line);
        snprintf(line, sizeof line,
                 "add client c%u on ops-1 to=v%u op=http rate=2/s connections=50 timeout=1min", i,
                 i);
        plain_say(world, line);
    }
    plain_run_ms(world, 90000);
    for (unsigned i = 0; i < 3; i++) {
        double shown = query_value(world, rows[i].query);
        if (shown < rows[i].quantile_s - 0.00001 || shown > rows[i].quantile_s + 0.00001)
            fail_msg("%s: %.9g, not %g", rows[i].wait, shown, rows[i].quantile_s);
    }
    /* An alert exposes the value that it compares. A ratio with no calls has no value. */
    int64_t number;
    plain_say(world, "alert slow \"histogram_quantile(0.99, rate(v1.latency_bucket[1m])) > 1\"");
    plain_say(world, "alert calls \"rate(v0.calls_failed[1m]) / rate(v0.calls[1m]) > 0.1\"");
    same(world, "slow.value", 2485);
    assert_false(plain_has(world, "calls.value", &number));
    close_servers(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_page_delay_is_the_sum_of_its_stages),
        cmocka_unit_test(a_short_outage_is_seen_by_only_some_scrapes),
        cmocka_unit_test(a_scrape_waits_ten_seconds_or_its_interval),
        cmocka_unit_test(a_late_response_fails_the_scrape),
        cmocka_unit_test(a_removed_component_goes_stale_at_its_next_scrape),
        cmocka_unit_test(a_resolution_is_notified_at_a_tick),
        cmocka_unit_test(alerts_resolve_when_prometheus_dies),
        cmocka_unit_test(a_restart_resets_a_short_for_clause),
        cmocka_unit_test(a_restarted_process_counts_from_0),
        cmocka_unit_test(slow_responses_have_the_quantile_of_their_bucket),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
