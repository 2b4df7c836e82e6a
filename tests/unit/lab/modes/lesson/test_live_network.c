/*
 * Tests the pictures of lessons 7 and 8 before the guess, at the decisive moment and at the result.
 */
#include "tests/unit/fixtures/network_pictures.h"
#include "tests/unit/fixtures/scenario_fixture.h"

static void check_port_exhaustion(struct lab *lab)
{
    assert_draws(lab, "? connected");
    assert_omits(lab, "TIME_WAIT");
    watch_until(lab, 11000);
    assert_int_equal(large_number(lab), 0);
    assert_draws_metric(lab, "visitor.connects", "connected");
    assert_draws_metric(lab, "app-1.tcp_time_wait", "in TIME_WAIT");
    assert_omits(lab, "EXHAUSTED");
    skip_to_result(lab);
    assert_int_equal(large_number(lab), metric(lab, "visitor.failed"));
    assert_draws(lab, "28,232 connected");
    assert_draws(lab, "EXHAUSTED");
    assert_draws_metric(lab, "visitor.failed", "failed");
}

static void the_tcp_handshake_pictures_match_the_run(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, 7);
    assert_draws(lab, "response after ? ms");
    assert_omits(lab, "SYN");
    skip_to_result(lab);
    assert_int_equal(large_number(lab), 200);
    assert_int_equal(times_drawn(lab, "SYN-ACK"), 2);
    skip_to_question(lab, 2);
    check_port_exhaustion(lab);
    close_lab(lab);
}

static void check_request_crosses_fin(struct lab *lab)
{
    watch_until(lab, 2200);
    assert_draws(lab, "1.00 of 59.95 s");
    assert_draws(lab, "1.05 of 60.00 s");
    watch_until(lab, 61170);
    assert_int_equal(times_drawn(lab, "●"), 2);
    assert_omits(lab, "too late");
    assert_int_equal(large_number(lab), 0);
    skip_to_result(lab);
    assert_draws(lab, "arrives at 61.20 s │◀");
    assert_draws(lab, "▶  both sent   ◀");
    assert_draws(lab, "─ both arrive  ─");
    assert_draws(lab, "sent at 61.15 s │─");
    assert_draws(lab, "idle timeout at 61.15 s");
    assert_draws(lab, "too late at 61.20 s");
    assert_int_equal(large_number(lab), 1);
}

static void check_concurrent_requests_each_connect(struct lab *lab)
{
    assert_omits(lab, "TCP");
    skip_to_result(lab);
    assert_int_equal(large_number(lab), 4);
    assert_int_equal(times_drawn(lab, "TCP"), 1 + 4);
    assert_int_equal(times_drawn(lab, "GET /"), 2 * 4);
    assert_int_equal(times_drawn(lab, "↑ 500 ms"), 1);
    assert_int_equal(times_drawn(lab, "↑ 201 ms"), 1);
}

static void the_keep_alive_pictures_match_the_run(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, 8);
    skip_to_question(lab, 1);
    check_concurrent_requests_each_connect(lab);
    next_question(lab);
    check_request_crosses_fin(lab);
    close_lab(lab);
}

static void a_lost_fin_is_drawn_after_the_response(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, 7);
    skip_to_result(lab);
    next_question(lab);
    skip_to_result(lab);
    assert_int_equal(large_number(lab), 200);
    assert_draws(lab, "response at 200 ms");
    assert_int_equal(times_drawn(lab, "lost"), 1);
    assert_int_equal(times_drawn(lab, "resent"), 1);
    close_lab(lab);
}

static void the_side_that_closed_first_keeps_its_socket(void **)
{
    static const struct scenario scenario = {.lesson = "07-handshake",
                                             .view = "time-wait",
                                             .script =
                                                 "variant client-first\n"
                                                 "variant server-first set visitor close=server\n"
                                                 "at 1s set visitor rate=1/s\n"
                                                 "run 11s\n",
                                             .fault = "set visitor rate=1/s",
                                             .answer = "client-first:app-1.tcp_time_wait",
                                             .unit = "connections",
                                             .hides = "web-1.tcp_time_wait",
                                             .watch = "worst-moment 11s\n"};
    struct lab *lab = scenario_open(&scenario);
    assert_int_equal(times_drawn(lab, "?"), 2);
    watch_until(lab, 1170);
    assert_omits(lab, "TIME_WAIT");
    watch_until(lab, 1400);
    assert_int_equal(times_drawn(lab, "60 s left"), 2);
    skip_to_result(lab);
    assert_int_equal(times_drawn(lab, "TIME_WAIT"), 2);
    assert_int_equal(times_drawn(lab, "50 s left"), 2);
    assert_int_equal(times_drawn(lab, "no socket"), 2);
    close_lab(lab);
}

static void a_response_takes_two_round_trips(void **)
{
    static const struct scenario scenario = {.lesson = "07-handshake",
                                             .view = "ladder",
                                             .script = "at 1s set visitor rate=1/s\n"
                                                       "run 3s\n",
                                             .fault = "set visitor rate=1/s",
                                             .answer = "visitor.latency_mean",
                                             .unit = "ms",
                                             .watch = "worst-moment 1.5s\n"};
    struct lab *lab = scenario_open(&scenario);
    watch_until(lab, 1080);
    assert_int_equal(large_number(lab), 80);
    assert_draws(lab, "SYN-ACK");
    assert_omits(lab, "GET");
    skip_to_result(lab);
    assert_int_equal(large_number(lab), 200);
    assert_draws(lab, "connected at 100 ms");
    assert_draws(lab, "response at 200 ms");
    assert_int_equal(times_drawn(lab, "FIN"), 2);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_tcp_handshake_pictures_match_the_run),
        cmocka_unit_test(the_keep_alive_pictures_match_the_run),
        cmocka_unit_test(a_lost_fin_is_drawn_after_the_response),
        cmocka_unit_test(the_side_that_closed_first_keeps_its_socket),
        cmocka_unit_test(a_response_takes_two_round_trips),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
