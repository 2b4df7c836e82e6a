/*
 * Tests that the views `connections`, `stairs`, `protocols` and `lanes` and `map` questions still
 * work. No shipped lesson uses them any more, but a user's lesson may, so these tests play the
 * lessons of 0.7.0.
 */
#include "tests/unit/fixtures/network_pictures.h"

static void a_host_without_power_sends_nothing(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, 7);
    skip_to_question(lab, 3);
    assert_int_equal(times_drawn(lab, "? connections open"), 1);
    watch_until(lab, 15000);
    assert_int_equal(times_drawn(lab, "100 connections open"), 2);
    skip_to_result(lab);
    assert_int_equal(large_number(lab), 100);
    assert_int_equal(times_drawn(lab, "100 connections open"), 1);
    assert_draws(lab, " 0 connections open");
    assert_draws(lab, "FIN");
    assert_draws(lab, "no packet");
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "Process is killed ───");
    assert_shows(lab, "Host loses power ───");
    assert_shows(lab, "all 100 connections");
    close_lab(lab);
}

static void the_header_makes_no_difference(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, 8);
    assert_int_equal(times_drawn(lab, "? connections"), 1);
    skip_to_result(lab);
    assert_int_equal(large_number(lab), 1);
    assert_int_equal(times_drawn(lab, "1 connection "), 2);
    assert_int_equal(times_drawn(lab, "100 responses"), 2);
    close_lab(lab);
}

static void a_new_connection_doubles_the_latency(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, 8);
    skip_to_question(lab, 1);
    assert_draws(lab, "? ms per request");
    watch_until(lab, 1650);
    assert_int_equal(large_number(lab), 200);
    /* The reused connection also needed one handshake. */
    assert_int_equal(times_drawn(lab, " 200 ms"), 3 + 1);
    assert_int_equal(times_drawn(lab, " 100 ms"), 4);
    skip_to_result(lab);
    assert_int_equal(times_drawn(lab, "GET 100"), 2);
    close_lab(lab);
}

static void all_three_protocols_are_drawn(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, 8);
    skip_to_question(lab, 3);
    static const char *const means[] = {"h1:visitor.latency_mean", "h2:visitor.latency_mean",
                                        "h3:visitor.latency_mean"};
    assert_int_equal(times_drawn(lab, "?"), 3);
    skip_to_result(lab);
    assert_int_equal(times_drawn(lab, "HTTP/"), 3);
    for (size_t i = 0; i < 3; i++) {
        char expected[40];
        snprintf(expected, sizeof expected, " %d ms  │",
                 (int)(metric(lab, means[i]) / (int64_t)MS_NS));
        assert_draws(lab, expected);
    }
    close_lab(lab);
}

static void the_threads_run_out_first(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, 14);
    skip_to_question(lab, 2);
    assert_shows(lab, "? of 50 busy");
    assert_shows(lab, "? waiting");
    assert_shows(lab, "? errors");
    guess(lab, "1");
    run_to(lab, 60000);
    assert_counts(lab, " ", metric(lab, "shop.threads_busy"), " of 50");
    assert_hides(lab, "full at");
    assert_hides(lab, "since");
    run_to(lab, 84000);
    assert_counts(lab, " ", metric(lab, "shop.queued"), " waiting");
    assert_counts(lab, " ",
                  (metric(lab, "shop-1.cpu") + (int64_t)PERCENT_ONE / 2) / (int64_t)PERCENT_ONE,
                  "%");
    assert_shows(lab, "since 74 s");
    assert_hides(lab, "since 8");
    to_its_end(lab);
    assert_shows(lab, " full ");
    assert_hides(lab, "199 waiting");
    assert_shows(lab, "since 86 s");
    assert_counts(lab, " ", metric(lab, "users.failed"), " errors");
    close_lab(lab);
}

static void two_components_take_everything_down(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, 12);
    watch_until(lab, 2000);
    assert_omits(lab, "synced");
    watch_until(lab, 25000);
    assert_true(metric(lab, "users.throughput") > 0);
    assert_shows(lab, "chat-1 goes down, but requests still succeed");
    watch_until(lab, 100000);
    assert_int_equal(metric(lab, "users.throughput"), 0);
    assert_shows(lab, "cache is down, and every request fails");
    skip_to_result(lab);
    assert_int_equal(metric(lab, "users.throughput"), 0);
    assert_shows(lab, "each take the whole service down");
    assert_int_equal(metric(lab, "spof.count"), 2);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_host_without_power_sends_nothing),
        cmocka_unit_test(the_header_makes_no_difference),
        cmocka_unit_test(a_new_connection_doubles_the_latency),
        cmocka_unit_test(all_three_protocols_are_drawn),
        cmocka_unit_test(the_threads_run_out_first),
        cmocka_unit_test(two_components_take_everything_down),
    };
    return cmocka_run_group_tests(tests, use_released_lessons, NULL);
}
