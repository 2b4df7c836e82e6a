/* Tests that keys do what users expect, and show a message when they have no effect. */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/page_fixture.h"

#include "lab/app/commands/command.h"
#include "lab/app/input/prompt.h"
#include "lab/tui/ui/text.h"

/* Skips the guesses of all earlier acts. */
static void skip_to_guess(struct lab *lab, uint32_t act)
{
    while (flow_of(&lab->model)->act < act) {
        while (flow_open_question(&lab->model))
            press(lab, KEY_CODE_ENTER);
        flow_finish(&lab->model);
        pass_all(lab);
        flow_step(&lab->model, STEP_EXPLAIN);
        flow_next(&lab->model);
    }
    assert_true(flow_open_question(&lab->model));
}

static void the_prompt_can_be_opened_over_a_report(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_sandbox(lab);
    assert_true(model_command(&lab->model, "show cache"));
    assert_int_equal(lab->model.overlay, OVERLAY_ANSWER);
    press(lab, KEY_CODE_END);
    assert_true(lab->model.scroll > 0);
    press(lab, KEY_CODE_HOME);
    assert_int_equal(lab->model.scroll, 0);
    type(lab, ":kill cache"); /* As shortcuts, these letters would trigger many actions. */
    assert_int_equal(lab->model.asking, FIELD_COMMAND);
    assert_string_equal(lab->model.field.text, "kill cache");
    close_lab(lab);
}

static void a_message_lasts_until_the_next_key(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_sandbox(lab);
    press(lab, KEY_CODE_LEFT);
    assert_shows(lab, "the start of the run");
    press(lab, KEY_CODE_TAB);
    assert_hides(lab, "the start of the run");
    close_lab(lab);
}

static void each_question_has_its_own_hint(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 120, 40);
    char before[32] = "", hint[sizeof before];
    open_lesson_at_guess(lab, lesson_numbered(lab, 7));
    for (uint32_t act = 0; act < 2; act++) {
        skip_to_guess(lab, act);
        ui_unstyled(hint, sizeof hint, flow_question_hint(&lab->model, 0));
        assert_string_not_equal(hint, before);
        assert_hides(lab, hint);
        type(lab, "h");
        assert_shows(lab, hint);
        memcpy(before, hint, sizeof hint);
    }
    close_lab(lab);
}

static void plus_ends_slow_motion(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_sandbox(lab);
    assert_true(model_command(&lab->model, "run 3s"));
    pass_all(lab);
    assert_true(model_command(&lab->model, "kill cache"));
    assert_true(model_command(&lab->model, "run 3s"));
    pass_all(lab);
    type(lab, ",");
    while (lab->model.drive.speed >= SPEED_ONE)
        pass(lab, FRAME_NS);
    assert_shows(lab, "0.2× speed");
    type(lab, "+");
    assert_int_equal(lab->model.drive.speed, SPEED_ONE);
    assert_true(lab->model.drive.playing);
    close_lab(lab);
}

static void home_and_end_work_in_every_list(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    press(lab, KEY_CODE_END);
    assert_int_equal(home_of(&lab->model)->cursor, HOME_ALL_QUESTIONS);
    press(lab, KEY_CODE_HOME);
    uint32_t first = home_of(&lab->model)->cursor;
    press(lab, KEY_CODE_PAGE_DOWN);
    assert_int_not_equal(home_of(&lab->model)->cursor, first);
    press(lab, KEY_CODE_PAGE_UP);
    assert_int_equal(home_of(&lab->model)->cursor, first);
    type(lab, "s");
    press(lab, KEY_CODE_END);
    assert_int_equal(sandbox_of(&lab->model)->cursor, sandbox_of(&lab->model)->count - 1);
    close_lab(lab);
}

/* The search for the next event must end in a world where nothing happens. */
static void the_search_for_the_next_event_ends_in_a_quiet_world(void **)
{
    static const char script[] = "machine a\nadd store s on a save=\"\"\nmachine b\n"
                                 "add client c on b to=s op=set rate=1000/s\n";
    struct lab *lab = open_lab(LANGUAGE_EN);
    assert_true(model_open_script(&lab->model, "quiet.lab", script, sizeof script - 1));
    model_show(&lab->model, PLACE_WORLD);
    type(lab, ".");
    pass_all(lab);
    assert_shows(lab, "No events have occurred");
    assert_false(drive_moving(&lab->model.drive));
    close_lab(lab);
}

/* With several players at one keyboard, the earlier guess stays visible after Tab. */
static void a_typed_guess_stays_visible_after_tab(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_lesson_at_guess(lab, lesson_numbered(lab, 1));
    press(lab, KEY_CODE_TAB);
    assert_int_equal(flow_of(&lab->model)->person, 0);
    type(lab, "39k");
    press(lab, KEY_CODE_TAB);
    assert_shows(lab, "39,000");
    assert_int_equal(flow_of(&lab->model)->person, 1);
    close_lab(lab);
}

static void p_leaves_only_the_result_and_the_picture(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 200, 60);
    open_lesson_at_guess(lab, lesson_numbered(lab, 1));
    type(lab, "100");
    press(lab, KEY_CODE_ENTER);
    pass_all(lab);
    assert_true(flow_at_result(&lab->model));
    assert_shows(lab, "Orders at risk");
    type(lab, "P");
    assert_hides(lab, "Orders at risk");
    assert_shows(lab, "Redis memory");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(p_leaves_only_the_result_and_the_picture),
        cmocka_unit_test(the_prompt_can_be_opened_over_a_report),
        cmocka_unit_test(a_message_lasts_until_the_next_key),
        cmocka_unit_test(each_question_has_its_own_hint),
        cmocka_unit_test(plus_ends_slow_motion),
        cmocka_unit_test(home_and_end_work_in_every_list),
        cmocka_unit_test(the_search_for_the_next_event_ends_in_a_quiet_world),
        cmocka_unit_test(a_typed_guess_stays_visible_after_tab),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
