/* Answers an incident's question on screen with each of its choices, before and after the test. */
/* Tier: first, on-call. */
#include "tests/unit/fixtures/page_fixture.h"
#include "tests/unit/fixtures/small_data_fixture.h"

#include "lab/modes/on_call/rules/play/program_prompt.h"

/* Returns the opening words, which a line break or the style of code does not interrupt. */
static const char *cut_to_opening(char *text)
{
    const size_t plain_bytes = strcspn(text, "`");
    text[plain_bytes < 24 ? plain_bytes : 24] = 0;
    return text;
}

static void press_enter_until(struct lab *lab, const struct screen *screen)
{
    for (int presses = 0; lab->model.screen != screen; presses++) {
        assert_in_range(presses, 0, 100);
        press_keys(lab, KEYS_MAIN_BUTTON);
    }
}

static void only_the_right_choice_is_called_right(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 120, 40);
    const struct drill *drill = open_stored_drill(lab, "site-down");
    struct drill_view *view = drill_view_of(&lab->model);
    press_enter_until(lab, &drill_question_screen);

    /* Before the repair, the feedback goes to the console. */
    for (uint32_t i = 0; i < diagnosis_count_answers(drill); i++) {
        struct diagnosis_answer answer;
        diagnosis_get_answer(drill, i, &answer);
        view->has_answered = false;
        drill_question_screen.open(&lab->model, 0);
        oncall_clear_screen(drill_console(drill));
        page_click_on(lab, cut_to_opening(answer.choice));

        assert_ptr_equal(lab->model.screen, &drill_screen);
        assert_int_equal(shows(lab, "Right."), answer.is_right);
        assert_shows(lab, cut_to_opening(answer.feedback));
    }

    press_enter_until(lab, &drill_ending_screen);
    for (uint32_t i = 0; i < diagnosis_count_answers(drill); i++) {
        struct diagnosis_answer answer;
        diagnosis_get_answer(drill, i, &answer);
        view->has_answered = false;
        drill_question_screen.open(&lab->model, 0);
        page_click_on(lab, cut_to_opening(answer.choice));

        assert_int_equal(view->answer, i);
        assert_int_equal(shows(lab, "✓ Right"), answer.is_right);
        assert_shows(lab, cut_to_opening(answer.feedback));

        /* The question is asked only once. */
        drill_question_screen.open(&lab->model, 0);
        assert_ptr_equal(lab->model.screen, &drill_ending_screen);
    }
    close_lab(lab);
}

static void a_service_that_is_stopped_after_the_pass_is_not_called_repaired(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 120, 40);
    struct drill *drill = open_stored_drill(lab, "site-down");
    while (drill_verdict(drill) != DRILL_PASSED) {
        drill_view_of(&lab->model)->has_answered = true;
        press_keys(lab, KEYS_MAIN_BUTTON);
    }
    struct drill_caption caption;
    drill_caption(drill, &caption);
    assert_string_equal(caption.name, "passed");

    assert_true(drill_submit_line(drill, "ssh app-1 systemctl stop chat; sleep 5"));
    while (drill_busy(drill))
        drill_advance_until_ready(drill);
    drill_caption(drill, &caption);
    assert_string_not_equal(caption.name, "passed");
    assert_true(caption.is_mistake);
    assert_int_equal(drill_verdict(drill), DRILL_PASSED);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        no_lessons_test(a_service_that_is_stopped_after_the_pass_is_not_called_repaired),
        no_lessons_test(only_the_right_choice_is_called_right)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
