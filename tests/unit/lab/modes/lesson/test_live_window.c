/*
 * Tests that the rate limit window picture shows the run's requests and does not reveal the answer
 * before a guess.
 */
#include "tests/unit/fixtures/explore_picture.h"
#include "tests/unit/fixtures/live_fixture.h"

#include "lab/app/history/request_log.h"

enum { RATE_LIMIT_LESSON = 25, BURST_QUESTION = 2 };

static struct lab *open_question(uint32_t question)
{
    struct lab *lab = open_at(LANGUAGE_EN, RATE_LIMIT_LESSON);
    skip_to_question(lab, question);
    return lab;
}

static int64_t binned_count(const struct request_log *log, enum request_result result)
{
    int64_t count = 0;
    for (size_t i = 0; i < REQUEST_LOG_BINS; i++)
        count += log->bins[i][result];
    return count;
}

static void assert_burst_is_counted(struct lab *lab)
{
    const struct request_log *log = request_log_of(&lab->model, 0);
    assert_counts(lab, "", metric(lab, "script.acked"), " passed");
    assert_counts(lab, "", metric(lab, "script.failed"), " rejected");
    assert_int_equal(binned_count(log, RESULT_SUCCEEDED),
                     metric(lab, "first.acked") + metric(lab, "script.acked"));
    assert_int_equal(binned_count(log, RESULT_REJECTED), metric(lab, "script.failed"));
}

static void the_guess_hides_the_counts(void **)
{
    struct lab *lab = open_question(BURST_QUESTION);
    run_to(lab, 9000);
    assert_shows(lab, "? passed");
    assert_shows(lab, "? rejected");
    assert_hides(lab, "key expires");
    close_lab(lab);
}

static void the_counts_follow_the_run_and_a_rewind(void **)
{
    struct lab *lab = open_question(BURST_QUESTION);
    guess(lab, "100");
    run_to(lab, 10900);
    assert_burst_is_counted(lab);
    assert_shows(lab, "key expires");
    const struct request_log *log = request_log_of(&lab->model, 0);
    assert_int_equal(log->expiry_count, 1);
    assert_in_range(log->expiries_ns[0], 10010 * MS_NS, 10060 * MS_NS);
    run_to(lab, 9900);
    assert_burst_is_counted(lab);
    assert_hides(lab, "key expires");
    run_to(lab, 10300);
    assert_burst_is_counted(lab);
    close_lab(lab);
}

static void a_queue_delays_requests_instead_of_rejecting_them(void **)
{
    struct lab *lab = open_question(BURST_QUESTION);
    struct error error;
    guess(lab, "100");
    run_to(lab, 1000);
    assert_true(flow_redo(&lab->model, "set lb limit_req=\"rate=10r/s burst=500\"", &error));
    run_to(lab, 10900);
    assert_counts(lab, "", metric(lab, "script.acked"), " passed, waited up to 1.");
    assert_shows(lab, "0 rejected");
    close_lab(lab);
}

#define LIMITER(ttl, limit)                                                                        \
    "network latency=0.5ms\nmachine laptop\nmachine app-1\nmachine redis-1\n"                      \
    "add store redis on redis-1 save=\"\"\n"                                                       \
    "route search \"n = incr redis quota:1 ttl=" ttl "; if n > " limit " throw limited\"\n"        \
    "add server api on app-1 stack=tomcat\n"                                                       \
    "add client user on laptop to=api route=search people=1 rate=20/s arrival=constant\n"

static void run_in_explore(const char *world, const char *changes)
{
    open_run("window", world, changes);
    shown.span_ns = 19990 * MS_NS;
    run_until(19990);
    draw_picture_at_all_sizes();
}

static void explore_counts_each_window(void **)
{
    run_in_explore(LIMITER("10s", "100"), "");
    assert_text_count(2, "100 passed");
    assert_text_count(1, "key expires");
    const struct request_log *log = shown.frame.requests;
    assert_int_equal(log->windows[0][RESULT_REJECTED] + log->windows[1][RESULT_REJECTED],
                     read_metric("user.failed"));
    expect_number("%s rejected", log->windows[1][RESULT_REJECTED]);
}

static void the_request_that_opens_a_window_is_not_counted(void **)
{
    run_in_explore(LIMITER("10s", "100"),
                   "set user rate=0/s\nat 1s set user rate=20/s\n"
                   "add client first on laptop to=api route=search count=1 arrival=constant\n");
    assert_text_count(1, "99 passed");
    assert_text_count(1, "100 passed");
    assert_int_equal(read_metric("user.acked"), 199);
}

static void narrow_windows_have_one_total_and_no_lines(void **)
{
    run_in_explore(LIMITER("2s", "20"), "");
    assert_int_equal(shown.frame.requests->expiry_count, 9);
    assert_text_count(1, "20 passed");
    draw_picture(38, 9);
    expect_number("%s passed", read_metric("user.acked"));
    assert_text_count(0, "│");
}

static void requests_that_the_client_drops_are_not_rejected(void **)
{
    run_in_explore(LIMITER("10s", "100"), "set user rate_limit=5/s");
    expect_number("%s not sent", read_metric("user.failed"));
    expect_number("%s passed", read_metric("user.acked"));
}

static void each_variant_has_its_own_log(void **)
{
    struct lab *lab = open_question(BURST_QUESTION);
    struct error error;
    guess(lab, "100");
    run_to(lab, 1000);
    assert_true(flow_redo(&lab->model, "variant eager", &error));
    assert_true(flow_redo(&lab->model, "variant polite set script rate_limit=9/s", &error));
    run_to(lab, 10900);
    assert_counts(lab, "", metric(lab, "eager:script.acked"), " passed");
    assert_counts(lab, "", metric(lab, "polite:script.acked"), " passed");
    assert_counts(lab, "", metric(lab, "polite:script.failed"), " not sent");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_guess_hides_the_counts),
        cmocka_unit_test(the_counts_follow_the_run_and_a_rewind),
        cmocka_unit_test(a_queue_delays_requests_instead_of_rejecting_them),
        cmocka_unit_test(each_variant_has_its_own_log),
        cmocka_unit_test(explore_counts_each_window),
        cmocka_unit_test(the_request_that_opens_a_window_is_not_counted),
        cmocka_unit_test(narrow_windows_have_one_total_and_no_lines),
        cmocka_unit_test(requests_that_the_client_drops_are_not_rejected)};
    return cmocka_run_group_tests(tests, NULL, close_run);
}
