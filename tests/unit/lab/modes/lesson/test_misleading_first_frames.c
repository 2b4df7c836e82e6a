/*
 * Tests that first frames do not mislead: a hidden number must not appear as 0, a second case must
 * not reveal the answer, and an added component must not look like a fault.
 */
#include "tests/unit/fixtures/live_fixture.h"
#include "tests/unit/fixtures/menu_fixture.h"

static void a_hidden_rate_is_not_shown_as_zero(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    assert_true(canvas_resize(&lab->canvas, 40, 120));
    reach(lab, 18, 1, AT_GUESS);
    assert_true(session_hidden(lab->model.session, "users.throughput"));
    assert_hides(lab, "succeeded");
    assert_hides(lab, " 0/s");
    assert_hides(lab, " 0 of ");
    close_lab(lab);
}

static void assert_cases_are_named(struct lab *lab, bool are_named)
{
    assert_int_equal(session_variants(lab->model.session), 2);
    for (uint32_t i = 0; i < 2; i++) {
        char heading[LINE_BYTES];
        snprintf(heading, sizeof heading, "%s ─",
                 flow_case(&lab->model, session_variant(lab->model.session, i)->name));
        assert_int_equal(shows(lab, heading), are_named);
    }
}

static void the_cases_are_named_only_after_the_guess(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, 15);
    skip_to_question(lab, 2);
    assert_cases_are_named(lab, false);
    guess_wrong(lab);
    assert_cases_are_named(lab, true);
    close_lab(lab);
}

/* The rush has lasted for less than a second, so the pool's average is far below what is drawn. */
static void a_paused_capacity_agrees_with_the_picture(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    assert_true(canvas_resize(&lab->canvas, 40, 120));
    reach(lab, 19, 2, AT_RESULT);
    assert_true(lab->model.look.status.values[STATUS_CAPACITY] < 80);
    assert_shows(lab, "pool 10 of 10");
    assert_int_equal(lab->model.look.status.instant.percent, 100);
    assert_hides(lab, "capacity used");
    close_lab(lab);
}

static void a_balancer_is_added_without_a_fault(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    type(lab, "s0");
    menu_run(lab, "a", "Web server");
    pass(lab, SECOND_NS);
    menu_run(lab, "a", "Load balancer");
    press(lab, KEY_CODE_ENTER);
    pass(lab, 2 * SECOND_NS);
    type(lab, " ");
    assert_hides(lab, "killed");
    assert_int_equal(lab->model.look.status.values[STATUS_FAILURES], 0);
    assert_shows(lab, "m find the limit");
    assert_true(look_figure(&lab->model.look, "lb.requests")->value.number > 150);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_hidden_rate_is_not_shown_as_zero),
        cmocka_unit_test(the_cases_are_named_only_after_the_guess),
        cmocka_unit_test(a_paused_capacity_agrees_with_the_picture),
        cmocka_unit_test(a_balancer_is_added_without_a_fault),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
