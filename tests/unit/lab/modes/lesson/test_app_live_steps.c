/*
 * Tests keyboard navigation between the steps after Watch, and replays in Fix that use a lesson's
 * own picture.
 */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/fix_fixture.h"
#include "tests/unit/fixtures/live_fixture.h"

enum { POWER_CUT_LESSON = 1, REPLICATION_LESSON = 4, SECOND_SERVER_LESSON = 11 };

static void a_replay_shows_the_change_in_the_picture(void **)
{
    struct lab *lab = open_fix(SECOND_SERVER_LESSON, 120, 40);
    run_option(lab, 4);
    type(lab, "v"); /* This option adds a third server. */
    drive_rush(&lab->model, 5 * SECOND_NS);
    pass_all(lab);
    assert_shows(lab, "server c");
    press(lab, KEY_CODE_ENTER);
    run_option(lab, 3);
    type(lab, "v"); /* The server of the previous replay is gone. */
    drive_rush(&lab->model, 5 * SECOND_NS);
    pass_all(lab);
    assert_shows(lab, "server b");
    assert_hides(lab, "server c");
    close_lab(lab);
}

static void the_step_before_the_next_question_is_the_explanation(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, REPLICATION_LESSON);
    guess(lab, "1");
    pass_all(lab);
    advance_to_question(lab);
    assert_int_equal(flow_of(&lab->model)->act, 1);
    type(lab, "[");
    pass_all(lab);
    assert_int_equal(flow_of(&lab->model)->step, STEP_EXPLAIN);
    assert_int_equal(flow_of(&lab->model)->act, 0);
    assert_shows(lab, "FROZEN");
    close_lab(lab);
}

static void fix_keeps_its_rows_across_a_visit_to_why(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, POWER_CUT_LESSON);
    reach(lab, POWER_CUT_LESSON, 0, AT_WHY);
    advance_to_question(lab);
    guess(lab, "0");
    to_its_end(lab);
    press(lab, KEY_CODE_ENTER);
    type(lab, "]");
    run_option(lab, 1);
    type(lab, "[");
    pass_all(lab);
    assert_int_equal(flow_of(&lab->model)->step, STEP_EXPLAIN);
    assert_shows(lab, "40,000");
    type(lab, "]");
    assert_true(trial_has_result(&table_of(lab)->trials[1]));
    assert_shows(lab, "Show the best fix");
    close_lab(lab);
}

/* The verdict stays, but the counter follows the clock again. */
static void replaying_a_run_restarts_its_counter(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, POWER_CUT_LESSON);
    guess(lab, "42000");
    to_its_end(lab);
    assert_shows(lab, "You guessed right");
    type(lab, "R");
    run_to(lab, 20000);
    assert_shows(lab, "orders at risk");
    assert_shows(lab, "You guessed right");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_replay_shows_the_change_in_the_picture),
        cmocka_unit_test(the_step_before_the_next_question_is_the_explanation),
        cmocka_unit_test(replaying_a_run_restarts_its_counter),
        cmocka_unit_test(fix_keeps_its_rows_across_a_visit_to_why),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
