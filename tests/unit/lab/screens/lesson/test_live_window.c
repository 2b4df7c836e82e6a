/* The window picture shows the requests of the run, and gives nothing away before a guess. */
#include "tests/unit/fixtures/live_fixture.h"

#include "lab/app/history/request_log.h"

enum { RATE_LIMIT = 25, BURST_QUESTION = 1, LOG_QUESTION = 2 };

static struct lab *open_question(uint32_t question)
{
    struct lab *lab = open_at(LANGUAGE_EN, RATE_LIMIT);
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
    assert_int_equal(binned_count(log, RESULT_PASSED),
                     metric(lab, "first.acked") + metric(lab, "script.acked"));
    assert_int_equal(binned_count(log, RESULT_REJECTED), metric(lab, "script.failed"));
}

static void the_guess_hides_the_counts(void **state)
{
    (void)state;
    struct lab *lab = open_question(BURST_QUESTION);
    run_to(lab, 9000);
    assert_shows(lab, "? passed");
    assert_shows(lab, "? rejected");
    assert_hides(lab, "key expires");
    close_lab(lab);
}

static void the_counts_follow_the_run_and_a_rewind(void **state)
{
    (void)state;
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

static void a_queue_delays_requests_instead_of_rejecting_them(void **state)
{
    (void)state;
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

static void each_variant_has_its_own_log(void **state)
{
    (void)state;
    struct lab *lab = open_question(LOG_QUESTION);
    guess(lab, "1");
    run_to(lab, 25000);
    assert_counts(lab, "", metric(lab, "eager:app.acked"), " passed");
    assert_counts(lab, "", metric(lab, "eager:search.limited"), " rejected");
    assert_counts(lab, "", metric(lab, "polite:app.acked"), " passed");
    assert_counts(lab, "", metric(lab, "polite:app.failed"), " not sent");
    assert_int_equal(request_log_of(&lab->model, 0)->expiry_count, 0);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        shipped_lessons_test(the_guess_hides_the_counts),
        shipped_lessons_test(the_counts_follow_the_run_and_a_rewind),
        shipped_lessons_test(a_queue_delays_requests_instead_of_rejecting_them),
        shipped_lessons_test(each_variant_has_its_own_log)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
