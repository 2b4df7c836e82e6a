/* Keys do what people expect, and say so where they have nothing to do. */
#include "tests/unit/fixtures/lab_fixture.h"

#include "lab/app/prompt.h"

static void open_lesson(struct lab *lab, const char *number)
{
    type(lab, number);
    press(lab, KEY_CODE_ENTER);
    assert_non_null(flow_of(&lab->model)->lesson);
    type(lab, " ");
}

/* To the first guess of an act; all others before it are any. */
static void to_guess(struct lab *lab, uint32_t act)
{
    flow_step(&lab->model, STEP_PREDICT);
    while (flow_of(&lab->model)->act < act) {
        while (lab->model.asking == FIELD_GUESS) {
            type(lab, flow_question(&lab->model)->form == QUESTION_CHOICE ? "a" : "1");
            press(lab, KEY_CODE_ENTER);
        }
        flow_finish(&lab->model);
        pass_all(lab);
        flow_step(&lab->model, STEP_EXPLAIN);
        flow_next(&lab->model);
    }
    assert_int_equal(lab->model.asking, FIELD_GUESS);
}

static void a_report_gives_way_to_the_prompt(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_sandbox(lab);
    assert_true(model_command(&lab->model, "show cache"));
    assert_int_equal(lab->model.overlay, OVERLAY_ANSWER);
    press(lab, KEY_CODE_END);
    assert_true(lab->model.scroll > 0);
    press(lab, KEY_CODE_HOME);
    assert_int_equal(lab->model.scroll, 0);
    type(lab, ":kill cache"); /* as keys these letters would do many things */
    assert_int_equal(lab->model.asking, FIELD_COMMAND);
    assert_string_equal(lab->model.field.text, "kill cache");
    close_lab(lab);
}

static void a_key_without_a_meaning_says_so(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_sandbox(lab);
    type(lab, "P");
    assert_shows(lab, "no lesson is open");
    type(lab, "n");
    assert_shows(lab, "none is under way");
    type(lab, "u");
    assert_shows(lab, "u does nothing here");
    press(lab, KEY_CODE_HOME);
    assert_shows(lab, "Home does nothing here");
    press(lab, KEY_CODE_LEFT);
    assert_shows(lab, "the beginning of the run");
    press(lab, KEY_CODE_TAB); /* what was said is gone with the next key */
    assert_hides(lab, "the beginning of the run");
    type(lab, ":");
    press(lab, KEY_CODE_UP);
    assert_shows(lab, "nothing more that way");
    close_lab(lab);
}

static void each_question_has_its_own_hint(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_lesson(lab, "7");
    to_guess(lab, 0);
    type(lab, "h");
    assert_shows(lab, "What must the app receive");
    to_guess(lab, 1);
    type(lab, "h");
    assert_shows(lab, "One side sends the very last packet.");
    to_guess(lab, 2);
    type(lab, "h");
    assert_shows(lab, "ip_local_port_range");
    close_lab(lab);
}

static void in_vary_enter_runs_what_was_changed(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_lesson(lab, "1");
    to_guess(lab, 0);
    type(lab, "1");
    press(lab, KEY_CODE_ENTER);
    flow_step(&lab->model, STEP_VARY);
    press(lab, KEY_CODE_BACKSPACE);
    assert_int_equal(flow_of(&lab->model)->step, STEP_VARY);
    assert_shows(lab, "Nothing was changed yet.");
    type(lab, "16");
    assert_int_equal(flow_of(&lab->model)->change_count, 2);
    press(lab, KEY_CODE_BACKSPACE);
    assert_int_equal(flow_of(&lab->model)->change_count, 1);
    assert_shows(lab, "Enter run to the end");
    press(lab, KEY_CODE_ENTER);
    press(lab, KEY_CODE_ENTER); /* it still runs: this is the same wish */
    assert_int_equal(flow_of(&lab->model)->step, STEP_VARY);
    pass_all(lab);
    assert_shows(lab, "Passed.");
    press(lab, KEY_CODE_ENTER); /* the third may be meant for the run, too */
    assert_shows(lab, "The run is over now.");
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(flow_of(&lab->model)->step, STEP_WORK);
    close_lab(lab);
}

static void the_key_line_leads_out_of_slow_motion(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_sandbox(lab);
    assert_true(model_command(&lab->model, "run 3s"));
    pass_all(lab);
    assert_true(model_command(&lab->model, "kill cache"));
    assert_true(model_command(&lab->model, "run 3s"));
    pass_all(lab);
    assert_hides(lab, "+ normal speed");
    type(lab, ",");
    while (lab->model.drive.speed >= SPEED_ONE)
        pass(lab, FRAME_NS);
    assert_shows(lab, "+ normal speed");
    type(lab, "+");
    assert_int_equal(lab->model.drive.speed, SPEED_ONE);
    assert_true(lab->model.drive.playing);
    close_lab(lab);
}

static void home_and_end_work_in_every_list(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    press(lab, KEY_CODE_END);
    assert_int_equal(lab->model.home.cursor, lab->model.home.lesson_count + HOME_ENTRIES - 1);
    press(lab, KEY_CODE_HOME);
    uint32_t first = lab->model.home.cursor;
    press(lab, KEY_CODE_PAGE_DOWN);
    assert_int_not_equal(lab->model.home.cursor, first);
    press(lab, KEY_CODE_PAGE_UP);
    assert_int_equal(lab->model.home.cursor, first);
    type(lab, "s");
    press(lab, KEY_CODE_END);
    assert_int_equal(sandbox_of(&lab->model)->cursor, sandbox_of(&lab->model)->count - 1);
    close_lab(lab);
}

static void the_situation_is_one_key_away_in_a_lesson(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_lesson(lab, "1");
    flow_step(&lab->model, STEP_VARY);
    type(lab, "i");
    assert_int_equal(lab->model.screen, PLACE_PART);
    type(lab, "b");
    assert_shows(lab, "An order app writes");
    close_lab(lab);
}

/* A world in which nothing happens is not looked through for ever. */
static void the_next_event_may_not_come(void **state)
{
    (void)state;
    static const char script[] = "machine a\nadd store s on a save=\"\"\nmachine b\n"
                                 "add client c on b to=s op=set rate=1000/s\n";
    struct lab *lab = open_lab(LANGUAGE_EN);
    assert_true(model_open_script(&lab->model, "quiet.lab", script, sizeof script - 1));
    model_show(&lab->model, PLACE_WORLD);
    press(lab, KEY_CODE_RIGHT);
    pass_all(lab);
    assert_shows(lab, "Nothing has happened up to here");
    assert_false(drive_moving(&lab->model.drive));
    close_lab(lab);
}

/* Three at one keyboard: after Tab a guess stands there as it was typed. */
static void what_was_typed_is_seen_after_tab(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_lesson(lab, "1");
    flow_step(&lab->model, STEP_PREDICT);
    press(lab, KEY_CODE_TAB);
    assert_shows(lab, "Type this guess first");
    type(lab, "39k");
    press(lab, KEY_CODE_TAB);
    assert_shows(lab, "39k");
    assert_int_equal(flow_of(&lab->model)->person, 1);
    close_lab(lab);
}

static int rows_with(struct lab *lab, const char *text)
{
    int rows = 0;
    char row[1024];
    view_render(&lab->model, &lab->canvas);
    for (int i = 0; i < lab->canvas.rows; i++) {
        canvas_row(&lab->canvas, i, row, sizeof row);
        rows += strstr(row, text) != NULL;
    }
    return rows;
}

/* The 0 of lesson 1: its sides are four cells wide, and it has a dot inside. */
static void p_draws_larger_on_a_large_screen(void **state)
{
    static const char dot[] = "████  ████  ████";
    struct lab *lab = open_lab(LANGUAGE_EN);
    (void)state;
    assert_true(canvas_resize(&lab->canvas, 60, 200));
    open_lesson(lab, "1");
    to_guess(lab, 0);
    type(lab, "100");
    for (int i = 0; i < 6 && lab->model.screen != PLACE_EXPLAIN; i++) {
        press(lab, KEY_CODE_ENTER);
        pass_all(lab);
    }
    assert_int_equal(lab->model.screen, PLACE_EXPLAIN);
    assert_int_equal(rows_with(lab, dot), 0);
    type(lab, "P");
    assert_int_equal(rows_with(lab, dot), 2);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(p_draws_larger_on_a_large_screen),
        cmocka_unit_test(a_report_gives_way_to_the_prompt),
        cmocka_unit_test(a_key_without_a_meaning_says_so),
        cmocka_unit_test(each_question_has_its_own_hint),
        cmocka_unit_test(in_vary_enter_runs_what_was_changed),
        cmocka_unit_test(the_key_line_leads_out_of_slow_motion),
        cmocka_unit_test(home_and_end_work_in_every_list),
        cmocka_unit_test(the_situation_is_one_key_away_in_a_lesson),
        cmocka_unit_test(the_next_event_may_not_come),
        cmocka_unit_test(what_was_typed_is_seen_after_tab),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
