/* Lesson 1 step by step: what is hidden, locked, counted and met. */
#include "tests/unit/fixtures/lab_fixture.h"

/* --- lesson 1 --------------------------------------------------------------------------------- */

static void to_step(struct lab *lab, enum lesson_step step)
{
    press(lab, KEY_CODE_ENTER);
    type(lab, " ");
    while (flow_of(&lab->model)->step < step) {
        if (lab->model.asking == FIELD_GUESS)
            type(lab, "40000");
        press(lab, KEY_CODE_ENTER);
        pass_all(lab);
    }
}

static void a_prediction_is_not_given_away(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    to_step(lab, STEP_TRY);
    assert_shows(lab, "shown after your guess");
    type(lab, ":print cache.keys");
    press(lab, KEY_CODE_ENTER);
    assert_non_null(strstr(lab->model.message, "guess"));
    press(lab, KEY_CODE_ESCAPE);
    type(lab, ":tell cache INFO");
    press(lab, KEY_CODE_ENTER);
    assert_string_equal(lab->model.answer, "");
    press(lab, KEY_CODE_ESCAPE);
    select_part(lab, "cache");
    type(lab, "i");
    assert_int_equal(lab->model.screen, PLACE_PART);
    assert_shows(lab, "shown after your guess");
    press(lab, KEY_CODE_ESCAPE);
    type(lab, "9");
    assert_true(session_hidden(lab->model.session, "cache.keys"));
    close_lab(lab);
}

static void the_guess_is_made_with_the_hand_on_the_plug(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    to_step(lab, STEP_TRY);
    type(lab, " ");
    pass(lab, SECOND_NS);
    type(lab, "2");
    assert_int_equal(lab->model.asking, FIELD_GUESS);
    assert_shows(lab, "Redis memory");
    assert_shows(lab, "lock, then do it");
    press(lab, KEY_CODE_ESCAPE);
    assert_int_equal(lab->model.asking, FIELD_NONE);
    type(lab, ":power-cut redis-1");
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(lab->model.asking, FIELD_GUESS);
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "commas and k are fine");
    type(lab, "40k");
    assert_shows(lab, "= 40,000 orders");
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(flow_of(&lab->model)->step, STEP_WATCH);
    close_lab(lab);
}

static void a_number_field_leaves_hint_and_situation(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_KO);
    to_step(lab, STEP_PREDICT);
    type(lab, "40k");
    type_hangul(lab, "만", 0);
    assert_string_equal(flow_of(&lab->model)->guesses[0][0].field.text, "40k만");
    type(lab, "h");
    assert_shows(lab, "파일에 저장될까요?");
    type_hangul(lab, "ㅠ", 'b');
    assert_int_equal(lab->model.overlay, OVERLAY_SITUATION);
    type(lab, "x");
    assert_int_equal(lab->model.asking, FIELD_GUESS);
    close_lab(lab);
}

static void what_is_no_guess_is_seen_and_refused(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    to_step(lab, STEP_PREDICT);
    type(lab, "201ms"); /* orders are asked for */
    assert_hides(lab, "= 201");
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(lab->model.asking, FIELD_GUESS);
    assert_shows(lab, "> 201ms");
    assert_shows(lab, "Not a guess yet: a number; commas and k are fine");
    press(lab, KEY_CODE_BACKSPACE);
    press(lab, KEY_CODE_BACKSPACE);
    assert_shows(lab, "= 201 orders");
    close_lab(lab);
}

/* An example may be the answer of some lesson: 40,000 was close to one, 200 ms was another. */
static void how_a_guess_is_written_gives_no_number(void **state)
{
    (void)state;
    static const char *const units[] = {"orders", "ms", "s", "MB", "%"};
    struct question question = {.form = QUESTION_NUMBER};
    for (size_t i = 0; i < sizeof units / sizeof *units + 2; i++) {
        if (i < sizeof units / sizeof *units)
            snprintf(question.unit, sizeof question.unit, "%s", units[i]);
        else
            question.form = i % 2 ? QUESTION_CHOICE : QUESTION_MAP;
        for (int language = 0; language < LANGUAGES; language++)
            assert_null(strpbrk(word_in((enum language)language, flow_how_to_write(&question)),
                                "0123456789"));
    }
}

static void the_clock_halts_before_the_fault_of_an_open_question(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    to_step(lab, STEP_TRY);
    assert_true(model_command(&lab->model, "run 2min"));
    pass_all(lab);
    assert_int_equal(now_ns(lab), 42300 * MS_NS - 1);
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(lab->model.asking, FIELD_GUESS);
    close_lab(lab);
}

/* Ten seconds of what he broke himself; then the file's run is there again, with its fault. */
static void what_a_learner_breaks_is_not_cut_short(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    to_step(lab, STEP_TRY);
    assert_true(model_command(&lab->model, "run 40s"));
    pass_all(lab);
    type(lab, "1"); /* kill cache */
    type(lab, " ");
    pass(lab, 12 * SECOND_NS);
    assert_int_equal(lab->model.asking, FIELD_NONE);
    assert_true(now_ns(lab) > 51 * SECOND_NS);
    type(lab, " ");
    press(lab, KEY_CODE_LEFT);
    type(lab, " ");
    pass(lab, 6 * SECOND_NS);
    assert_int_equal(lab->model.asking, FIELD_NONE);
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(flow_of(&lab->model)->step, STEP_PREDICT);
    type(lab, "1");
    press(lab, KEY_CODE_ENTER);
    pass_all(lab);
    assert_shows(lab, "42,274 orders gone"); /* by the file's own fault */
    assert_true(look_part(&lab->model.look, "cache")->up);
    close_lab(lab);
}

static void guesses_of_three_lock_one_by_one(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_KO);
    to_step(lab, STEP_PREDICT);
    type(lab, "40000");
    press(lab, KEY_CODE_TAB);
    type(lab, "7");
    press(lab, KEY_CODE_TAB);
    type(lab, "0");
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "다  잠갔습니다");
    press(lab, KEY_CODE_ENTER);
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "예측이 다릅니다.");
    press(lab, KEY_CODE_ESCAPE); /* nobody wants to argue */
    pass_all(lab);
    assert_int_equal(flow_of(&lab->model)->step, STEP_WATCH);
    while (flow_of(&lab->model)->step < STEP_VARY) {
        press(lab, KEY_CODE_ENTER);
        pass_all(lab);
    }
    type(lab, "[");
    pass_all(lab); /* the lesson's own run, so that its picture is true */
    assert_int_equal(flow_of(&lab->model)->step, STEP_EXPLAIN);
    assert_shows(lab, "실제");
    assert_shows(lab, "가장 가까운 예측: 다 님");
    close_lab(lab);
}

static void watch_runs_by_itself_and_asks_what_was_seen(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    to_step(lab, STEP_WATCH);
    assert_int_equal(lab->model.asking, FIELD_SAW);
    assert_shows(lab, "How did the app learn that the power had gone?");
    type(lab, "silence 9");
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(flow_of(&lab->model)->step, STEP_EXPLAIN);
    assert_string_equal(flow_of(&lab->model)->saw, "silence 9");
    assert_shows(lab, "you wrote  silence 9");
    close_lab(lab);
}

static void explain_counts_what_the_run_did(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    to_step(lab, STEP_EXPLAIN);
    assert_true(flow_of(&lab->model)->counted_known[0]);
    assert_int_equal(flow_of(&lab->model)->counted[0].number, 0);
    assert_shows(lab, "counted");
    assert_shows(lab, "of 42,274 that got OK");
    assert_shows(lab, "only the last seconds are gone");
    assert_shows(lab, "writes at risk  scale to 42,274");
    assert_shows(lab, "42.3 s  redis-1: lost power"); /* at the curve */
    assert_hides(lab, "its page cache, too");
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "42,274 orders got an OK,");
    assert_shows(lab, "its page cache, too");
    type(lab, "L");
    assert_shows(lab, "커널의 페이지 캐시도");
    type(lab, "L");
    press(lab, KEY_CODE_DOWN);
    assert_shows(lab, "<- the client believes");
    assert_shows(lab, "gone: it was not on the disk when the power went");
    close_lab(lab);
}

static void a_belief_of_two_is_said_once(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    to_step(lab, STEP_PREDICT);
    type(lab, "39000");
    press(lab, KEY_CODE_TAB);
    type(lab, "40000");
    press(lab, KEY_CODE_ENTER);
    press(lab, KEY_CODE_ENTER);
    pass_all(lab);
    press(lab, KEY_CODE_ENTER);
    unsigned times = 0;
    char row[1024];
    view_render(&lab->model, &lab->canvas);
    for (int i = 0; i < lab->canvas.rows; i++) {
        canvas_row(&lab->canvas, i, row, sizeof row);
        times += strstr(row, "only the last seconds are gone") != NULL;
    }
    assert_int_equal(times, 1);
    close_lab(lab);
}

static void a_loss_is_no_news_while_the_guess_is_open(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    to_step(lab, STEP_TRY);
    assert_true(model_command(&lab->model, "run 3s"));
    pass_all(lab);
    type(lab, "1");
    assert_true(model_command(&lab->model, "start cache"));
    assert_true(model_command(&lab->model, "run 1s"));
    pass_all(lab);
    assert_shows(lab, "cache: ready to answer");
    assert_hides(lab, "writes lost");
    assert_hides(lab, " gone");
    close_lab(lab);
}

static void the_fault_is_guarded_when_it_is_only_scheduled(void **state)
{
    (void)state;
    static const char *const lines[] = {"after 1s power-cut redis-1", "at 30s power-cut redis-1",
                                        "every 5s  power-cut  redis-1",
                                        "after 1s at 9s power-cut redis-1"};
    struct lab *lab = open_lab(LANGUAGE_EN);
    to_step(lab, STEP_TRY);
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
        assert_false(model_command(&lab->model, lines[i]));
        assert_int_equal(lab->model.asking, FIELD_GUESS);
        press(lab, KEY_CODE_ESCAPE);
    }
    assert_true(model_command(&lab->model, "after 1s kill cache"));
    close_lab(lab);
}

static void goals_say_since_when_they_fail(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    to_step(lab, STEP_VARY);
    assert_hides(lab, "failed at");
    type(lab, " ");
    pass_all(lab);
    assert_shows(lab, "failed at 00:44.3");
    close_lab(lab);
}

/* A try that does not meet the goals says why, and of the first goal that is not met. */
static void a_failed_try_says_why(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    to_step(lab, STEP_VARY);
    assert_hides(lab, "comes back");
    type(lab, "4 "); /* appendfsync=no: in the file, and not on the disk */
    pass_all(lab);
    assert_shows(lab, "Only what a snapshot or an fsync had put on the disk comes back.");
    type(lab, "01 ");
    pass_all(lab);
    assert_true(flow_of(&lab->model)->passed);
    assert_hides(lab, "comes back");
    close_lab(lab);
}

/* What happens at a time is part of the next run, also when that time has passed in this one. */
static void after_a_run_a_time_may_be_given(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    to_step(lab, STEP_VARY);
    type(lab, " ");
    pass_all(lab);
    assert_true(flow_of(&lab->model)->tried);
    assert_true(now_ns(lab) > 10000 * MS_NS);
    type(lab, ":at 10s set cache appendonly=yes");
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(now_ns(lab), 0);
    assert_shows(lab, "Changed  at 10s set cache appendonly=yes");
    type(lab, " ");
    pass_all(lab);
    assert_true(flow_of(&lab->model)->passed);
    close_lab(lab);
}

static void vary_passes_with_the_reveal_and_not_without(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    to_step(lab, STEP_VARY);
    assert_int_equal(now_ns(lab), 0);
    type(lab, " ");
    pass_all(lab);
    assert_true(flow_of(&lab->model)->tried);
    assert_false(flow_of(&lab->model)->passed);
    assert_shows(lab, "failed at");
    type(lab, "v");
    assert_shows(lab, "set cache appendonly=yes");
    type(lab, " ");
    pass_all(lab);
    assert_true(flow_of(&lab->model)->passed);
    assert_shows(lab, "Passed.");
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "redis-cli CONFIG GET save");
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(lab->model.screen, PLACE_HOME);
    assert_shows(lab, "done");
    close_lab(lab);
}

static void what_was_changed_stands_when_it_begins_again(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    to_step(lab, STEP_VARY);
    type(lab, "1");
    assert_int_equal(flow_of(&lab->model)->change_count, 1);
    type(lab, " ");
    pass_all(lab);
    type(lab, "9");
    assert_int_equal(now_ns(lab), 0);
    type(lab, " ");
    pass_all(lab);
    assert_true(flow_of(&lab->model)->passed);
    type(lab, "2");
    assert_int_equal(flow_of(&lab->model)->change_count, 2);
    type(lab, "0"); /* the last change, and no other */
    assert_int_equal(flow_of(&lab->model)->change_count, 1);
    type(lab, "0");
    assert_int_equal(flow_of(&lab->model)->change_count, 0);
    type(lab, " ");
    pass_all(lab);
    assert_false(flow_of(&lab->model)->passed);
    close_lab(lab);
}

static void back_and_forth_through_the_steps(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    to_step(lab, STEP_EXPLAIN);
    type(lab, "[");
    pass_all(lab);
    assert_int_equal(flow_of(&lab->model)->step, STEP_WATCH);
    type(lab, "[");
    assert_int_equal(flow_of(&lab->model)->step, STEP_PREDICT);
    assert_shows(lab, "you guessed 40,000 orders");
    assert_int_equal(lab->model.asking, FIELD_NONE);
    press(lab, KEY_CODE_BACKSPACE);
    assert_int_equal(flow_of(&lab->model)->step, STEP_TRY);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_prediction_is_not_given_away),
        cmocka_unit_test(the_guess_is_made_with_the_hand_on_the_plug),
        cmocka_unit_test(a_number_field_leaves_hint_and_situation),
        cmocka_unit_test(what_is_no_guess_is_seen_and_refused),
        cmocka_unit_test(how_a_guess_is_written_gives_no_number),
        cmocka_unit_test(the_clock_halts_before_the_fault_of_an_open_question),
        cmocka_unit_test(what_a_learner_breaks_is_not_cut_short),
        cmocka_unit_test(guesses_of_three_lock_one_by_one),
        cmocka_unit_test(watch_runs_by_itself_and_asks_what_was_seen),
        cmocka_unit_test(explain_counts_what_the_run_did),
        cmocka_unit_test(a_belief_of_two_is_said_once),
        cmocka_unit_test(a_loss_is_no_news_while_the_guess_is_open),
        cmocka_unit_test(the_fault_is_guarded_when_it_is_only_scheduled),
        cmocka_unit_test(goals_say_since_when_they_fail),
        cmocka_unit_test(a_failed_try_says_why),
        cmocka_unit_test(after_a_run_a_time_may_be_given),
        cmocka_unit_test(vary_passes_with_the_reveal_and_not_without),
        cmocka_unit_test(what_was_changed_stands_when_it_begins_again),
        cmocka_unit_test(back_and_forth_through_the_steps),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
