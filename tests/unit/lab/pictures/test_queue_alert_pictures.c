/* Tests the pictures of workers, alerts and round trips against the runs that they show. */
#include "tests/unit/fixtures/explore_picture.h"

static const char backlog[] =
    "network latency=0.5ms\nmachine app-1\nadd rabbitmq mq on app-1\n"
    "add client orders on app-1 to=mq op=publish rate=2000/s arrival=constant count=500\n"
    "add worker mail-1 on app-1 from=mq work=100ms\nadd worker mail-2 on app-1 from=mq work=100ms\n"
    "add worker mail-3 on app-1 from=mq work=100ms\nstop mail-2\nstop mail-3";
#define SCALE_OUT "\nat 2s start mail-2\nat 2.1s start mail-3"

static const char monitored[] =
    "network latency=0.5ms\nmachine app-1\nmachine ops-1\nadd server shop on app-1\n"
    "add client users on ops-1 to=shop op=http rate=1/s scrape=no\n"
    "add monitor prom on ops-1 scrape_interval=5s scrape_timeout=2s evaluation_interval=5s "
    "group_wait=0s\nalert down \"up == 0\" for=30s";

static const char board[] =
    "network latency=0.5ms\nmachine app-1\nmachine db-1\nadd mysql db on db-1 "
    "statement_cost=0.1ms\n"
    "add table posts on db rows=1000\nadd table members on db rows=1000\n"
    "route list \"page = select posts limit 100; for post in page select members post\"\n"
    "add server shop on app-1 stack=tomcat\n"
    "add client users on app-1 to=shop route=list rate=1/s arrival=constant start=0.5s";

static void a_worker_is_idle_while_others_hold_the_backlog(void **)
{
    open_run("orders", backlog, SCALE_OUT);
    run_until(1050);
    draw_picture_at_all_sizes();
    expect_text("holds 250");
    assert_text_count(2, "stopped");
    expect_number("%s waiting", read_metric("mq.ready"));
    run_until(6050);
    draw_picture_at_all_sizes();
    expect_text("1 idle");
    expect_number("holds %s", read_metric("mail-2.backlog") + 1);
    expect_number("%s delivered", read_metric("mq.unacked"));
    draw_picture(78, 4);
    expect_number("holding %s, ", read_metric("mail-1.backlog") + 1);

    open_run("orders", backlog,
             "set mail-1 prefetch=5\nset mail-2 prefetch=5\nset mail-3 prefetch=5" SCALE_OUT);
    run_until(6050);
    draw_picture_at_all_sizes();
    expect_text("3 busy");
    assert_text_count(3, "holds 5");
}

static void each_consumer_group_reads_the_whole_topic(void **)
{
    open_run("readers",
             "machine app-1\nadd kafka k1 on app-1\n"
             "add client orders on app-1 to=k1 op=produce rate=100/s count=300\n"
             "add worker mail on app-1 from=k1 work=1ms auto-offset-reset=earliest\n"
             "add worker stats on app-1 from=k1 work=100ms auto-offset-reset=earliest",
             "");
    run_until(10000);
    draw_picture_at_all_sizes();
    expect_text("300 stored");
    expect_text("mail read 300");
    assert_in_range(read_metric("stats.done"), 1, 299);
    expect_number("stats read %s", read_metric("stats.done"));
}

static void the_history_shows_a_reset_timer_and_the_page(void **)
{
    open_run("resolved", monitored,
             "watch down.state\nat 15.5s restart shop after 20s\nat 45.5s kill shop");
    run_until(45000);
    draw_picture_at_all_sizes();
    expect_text("pending 20 s");
    assert_text_count(0, "● page");
    run_until(100000);
    draw_picture_at_all_sizes();
    expect_text("pending 20 s");
    expect_text("pending 30 s");
    assert_text_count(1, "● page");
    assert_text_count(0, "current value");
    draw_picture(114, 4);
    assert_text_count(0, "Prometheus");
    /* Four scrapes fail in the restart and eleven in the crash, and both labels have a zero. */
    assert_text_count(4 + 11 + 2, "0");
}

static void each_of_several_alerts_shows_its_value_and_threshold(void **)
{
    open_run("resolved", monitored,
             "alert busy \"shop.requests > 5\"\nalert hot \"app-1.cpu > 80\"");
    run_until(20000);
    draw_picture_at_all_sizes();
    draw_picture(78, 9);
    expect_number("%s / 5", read_metric("busy.value") / 1000);
    expect_text("% / 80%");
    assert_text_count(2, "┃");
    assert_non_null(strstr(strstr(shown.text, "busy"), "firing for"));
    assert_non_null(strstr(strstr(shown.text, "firing for"), "hot"));
    expect_text("backlog");
}

static void a_timer_shows_where_it_was_reset(void **)
{
    open_run("resolved", monitored,
             "alert idle \"shop.up < 1\" for=1min\nat 15.5s restart shop after 20s");
    run_until(60000);
    draw_picture(78, 9);
    expect_text("reset at 20 / 60 s");
    expect_text("silent");
}

static void a_rule_without_the_timer_states_its_wait(void **)
{
    open_run("resolved", monitored,
             "alert busy \"shop.requests > 500\" for=45s\nalert hot \"app-1.cpu > 80\" for=1min");
    run_until(20000);
    draw_picture(78, 9);
    expect_text("/ 500, waits 45 s");
    assert_text_count(1, "waits");
}

static void an_interpolated_quantile_has_no_figure(void **)
{
    open_run("resolved", monitored,
             "alert late \"histogram_quantile(0.9, rate(shop.latency_bucket[1m])) > 1\"\n"
             "at 20s set shop external=1100ms");
    run_until(19000);
    draw_picture(78, 9);
    expect_text("last minute: within 1 s");
    run_until(60000);
    draw_picture(78, 9);
    assert_true(read_metric("late.value") > 1500);
    expect_text("last minute: over 1 s");
}

static void a_pending_alert_counts_towards_its_page(void **)
{
    open_run("resolved", monitored, "alert never \"shop.requests < 0\"\nat 10.5s kill shop");
    run_until(30000);
    draw_picture_at_all_sizes();
    assert_int_equal(read_metric("down.silent_time"), 30 * SECOND_NS);

    /* The drawing still shows 30 s, and the page must come when its count is complete. */
    run_until(60000);
    const int64_t page_ns = read_metric("down.first_page");
    expect_number("%s / 30 s pending", 59 - page_ns / (int64_t)SECOND_NS);
    assert_int_equal(read_metric("down.silent_time"), page_ns);
    assert_int_equal(read_metric("prom.silent_time"), page_ns);
}

static void a_page_is_a_past_event_once_its_rule_is_inactive(void **)
{
    open_run("resolved", monitored,
             "alert never \"shop.requests < 0\"\nat 10.5s restart shop after 45s");
    run_until(80000);
    draw_picture_at_all_sizes();
    assert_text_count(2, "OK");
    expect_number("paged at %s s",
                  (read_metric("down.first_page") + (int64_t)SECOND_NS / 2) / (int64_t)SECOND_NS);
    assert_text_count(0, "RESOLVED");
    assert_text_count(0, "firing");
}

/* Counts the round trips of a loop. The dots of the wires and the legend have other colors. */
static int count_amber_dots(void)
{
    int count = 0;
    for (int i = 0; i < shown.canvas.rows * shown.canvas.columns; i++)
        count += shown.canvas.cells[i].style == STYLE_WARN &&
                 strcmp(shown.canvas.cells[i].bytes, "●") == 0;
    return count - 1; /* The loop's own bullet is amber. */
}

static void each_query_of_a_request_is_a_dot(void **)
{
    open_run("code", board, "");
    run_until(3900);
    draw_picture_at_all_sizes();
    expect_text("101 round trips");
    expect_text("100 × 1.1 ms");
    assert_int_equal(count_amber_dots(), 100);
    draw_picture(38, 7);
    assert_int_equal(count_amber_dots(), 100);
    draw_picture(38, 5);
    expect_text("● = 3 round trips");

    open_run("code", board, "edit list replace 2 \"select members page\"");
    run_until(3900);
    draw_picture_at_all_sizes();
    expect_text("2 round trips");
}

static void a_route_that_writes_keeps_its_listing(void **)
{
    open_run("code", board, "edit list add \"update members 1 = 2\"");
    run_until(3900);
    draw_picture(114, 9);
    expect_text("update members");
    assert_text_count(0, "round trip");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_worker_is_idle_while_others_hold_the_backlog),
        cmocka_unit_test(each_consumer_group_reads_the_whole_topic),
        cmocka_unit_test(the_history_shows_a_reset_timer_and_the_page),
        cmocka_unit_test(each_of_several_alerts_shows_its_value_and_threshold),
        cmocka_unit_test(a_timer_shows_where_it_was_reset),
        cmocka_unit_test(a_rule_without_the_timer_states_its_wait),
        cmocka_unit_test(an_interpolated_quantile_has_no_figure),
        cmocka_unit_test(a_pending_alert_counts_towards_its_page),
        cmocka_unit_test(a_page_is_a_past_event_once_its_rule_is_inactive),
        cmocka_unit_test(each_query_of_a_request_is_a_dot),
        cmocka_unit_test(a_route_that_writes_keeps_its_listing)};
    return cmocka_run_group_tests(tests, NULL, close_run);
}
