/*
 * Tests that the picture of lesson 18 shows the system's numbers and does not reveal the answer
 * before a guess.
 */
/* Tier: ci, costly, slow, cost=10. */
#include "tests/unit/fixtures/live_fixture.h"

enum { STORM = 18 };

static void assert_hidden(struct lab *lab)
{
    run_to(lab, 10000);
    assert_shows(lab, "? retries/s");
    assert_hides(lab, "Tomcat queue");
    assert_shows(lab, "? of 20 busy");
    assert_hides(lab, "0 abandoned");
    assert_hides(lab, "succeeded");
}

static void the_storm_outlasts_the_spike(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, STORM);
    skip_to_question(lab, 1);
    assert_hidden(lab);
    guess(lab, "20");
    run_to(lab, 20800); /* No request has waited for a whole second yet. */
    assert_true(metric(lab, "shop.queued") > 0);
    assert_counts(lab, " ", metric(lab, "shop.queued"), " waiting");
    assert_counts(lab, " ", metric(lab, "users.throughput"), " succeeded/s");
    assert_int_equal(lab->model.look.waits.queue.queued_abandoned, 0);
    run_to(lab, 28000);
    int64_t abandoned = lab->model.look.waits.queue.queued_abandoned;
    assert_in_range(metric(lab, "shop.queued") - abandoned, 450, metric(lab, "users.in_flight"));
    assert_counts(lab, " ", abandoned, " of them abandoned");
    run_to(lab, 60000);
    assert_counts(lab, "~", 60, " orders/s");
    assert_counts(lab, " ", 0, " succeeded/s");
    assert_counts(lab, " ", 20, " of 20 busy");
    assert_shows(lab, "all abandoned");
    assert_shows(lab, "successful orders/s");
    close_lab(lab);
}

static void a_restart_discards_the_queue(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, STORM);
    skip_to_question(lab, 2);
    assert_hidden(lab);
    guess(lab, "3");
    run_to(lab, 62000);
    assert_counts(lab, " ", 0, " waiting");
    to_its_end(lab);
    assert_counts(lab, "+ ", 0, " retries/s");
    assert_true(metric(lab, "users.throughput") > 40);
    assert_counts(lab, " ", metric(lab, "users.throughput"), " succeeded/s");
    close_lab(lab);
}

static void the_app_shows_its_circuit_breaker(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, STORM);
    struct error error;
    skip_to_question(lab, 1);
    guess(lab, "300");
    run_to(lab, 1000);
    assert_true(flow_redo(&lab->model, "set users breaker=yes waitDurationInOpenState=5s", &error));
    run_to(lab, 2000);
    assert_shows(lab, "breaker closed");
    run_to(lab, 25000);
    assert_int_equal(metric(lab, "users.breaker_opened"), 1);
    assert_shows(lab, "breaker open");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_storm_outlasts_the_spike),
                                       cmocka_unit_test(a_restart_discards_the_queue),
                                       cmocka_unit_test(the_app_shows_its_circuit_breaker)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
