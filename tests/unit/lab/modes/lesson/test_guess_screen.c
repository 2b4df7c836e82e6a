/* Guess waits for an answer, and a question's picture and large number agree with its text. */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/live_fixture.h"
#include "tests/unit/fixtures/phone_fixture.h"

static void one_enter_reveals_no_lessons_answer(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    const struct flow *flow = flow_of(&lab->model);
    for (uint32_t i = 0; i < home_of(&lab->model)->lesson_count; i++) {
        open_lesson_at_guess(lab, i);
        const bool is_choice = flow_question(&lab->model)->form == QUESTION_CHOICE;
        assert_int_equal(shows(lab, "Enter  Choose"), is_choice);

        press(lab, KEY_CODE_ENTER);
        assert_false(flow->locked[0]);
        assert_int_equal(shows(lab, "Skip the guess"), !is_choice);
        page_assert_nothing_cut(lab);

        press(lab, KEY_CODE_ENTER);
        assert_true(flow->locked[0]);
        assert_int_equal(flow->guesses[0][0].locked, is_choice);
    }
    close_lab(lab);
}

static void a_phone_can_skip_a_choice(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, PHONE_COLUMNS, 50);
    open_lesson_at_guess(lab, lesson_numbered(lab, 2));
    page_click_on(lab, "Skip");

    assert_int_equal(flow_of(&lab->model)->step, STEP_WATCH);
    assert_false(flow_of(&lab->model)->guesses[0][0].locked);
    close_lab(lab);
}

static void the_snapshot_lesson_shows_older_data_and_bytes_written(void **)
{
    struct lab *lab = page_open(LANGUAGE_KO, 80, 24);
    reach(lab, 2, 0, AT_GUESS);
    assert_shows(lab, "기존 데이터 200 MB");

    reach(lab, 2, 0, AT_RESULT);
    assert_shows(lab, "│ 369 MB");
    assert_shows(lab, "총 쓰기");
    assert_hides(lab, "661");
    assert_hides(lab, "(밤)");

    reach(lab, 2, 1, AT_GUESS);
    assert_hides(lab, "200 MB");
    close_lab(lab);
}

static void the_pool_lesson_solves_open_in_view_before_it_moves_on(void **)
{
    for (enum language language = 0; language < LANGUAGES; language++) {
        struct lab *lab = page_open(language, 80, 24);
        reach(lab, 16, 1, AT_WHY);
        assert_shows(lab, "open-in-view=false");
        close_lab(lab);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(one_enter_reveals_no_lessons_answer),
        cmocka_unit_test(a_phone_can_skip_a_choice),
        cmocka_unit_test(the_snapshot_lesson_shows_older_data_and_bytes_written),
        cmocka_unit_test(the_pool_lesson_solves_open_in_view_before_it_moves_on),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
