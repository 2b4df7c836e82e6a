/* The live screen of lesson 18, played by keys: the picture's numbers are those of the world, and
 * nothing is given away before a guess. */
#include "tests/unit/fixtures/live_fixture.h"

enum { STORM = 18 };

static void assert_asked(struct lab *lab)
{
    to_question(lab);
    assert_shows(lab, "60 orders/s");
    assert_shows(lab, "? retries/s");
    assert_shows(lab, "? wait");
    assert_shows(lab, "? useful answers/s");
    assert_hides(lab, "given up");
    assert_hides(lab, "busy");
}

static void the_spike_ends_and_the_storm_stays(struct lab *lab)
{
    assert_asked(lab);
    guess(lab, "20");
    run_to(lab, 20800); /* nobody has waited for a second yet */
    assert_true(metric(lab, "shop.queued") > 0);
    assert_counts(lab, "", 180, " orders/s");
    assert_counts(lab, "", metric(lab, "shop.queued"), " wait");
    assert_counts(lab, "", metric(lab, "users.throughput"), " useful answers/s");
    assert_shows(lab, "none given up");
    run_to(lab, 28000);
    int64_t left = lab->model.look.waits.queue.queued_left;
    int64_t wanted = metric(lab, "shop.queued") - left; /* the attempts of the last second */
    assert_in_range(wanted, 450, metric(lab, "users.in_flight"));
    assert_counts(lab, "x ", left, " given up");
    assert_shows(lab, "not counted yet");
    run_to(lab, 60000);
    assert_counts(lab, "", 60, " orders/s");
    assert_counts(lab, " ", 0, " useful answers/s");
    assert_counts(lab, "", 20, " busy, CPU ");
    assert_int_equal(lab->model.look.waits.queue.working_left, 20);
    assert_shows(lab, "seconds down");
    to_its_end(lab);
}

static void a_restart_throws_the_queue_away(struct lab *lab)
{
    assert_asked(lab);
    guess(lab, "c");
    run_to(lab, 62000);
    assert_shows(lab, "thrown away");
    to_its_end(lab);
    assert_counts(lab, "+ ", 0, " retries/s");
    assert_counts(lab, "", metric(lab, "users.throughput"), " useful answers/s");
    assert_shows(lab, "none given up");
    assert_hides(lab, "counting");
}

static void the_retry_storm(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, STORM);
    the_spike_ends_and_the_storm_stays(lab);
    a_restart_throws_the_queue_away(lab);
    close_lab(lab);
}

static void vary_shows_an_open_breaker(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, STORM);
    for (int act = 0; act < 2; act++) {
        guess(lab, act ? "a" : "300");
        to_its_end(lab);
    }
    flow_step(&lab->model, STEP_VARY);
    type(lab, "1");
    assert_shows(lab, "breaker closed");
    run_to(lab, 25000);
    assert_int_equal(metric(lab, "users.breaker_opened"), 1);
    assert_shows(lab, "breaker open");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_retry_storm),
                                       cmocka_unit_test(vary_shows_an_open_breaker)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
