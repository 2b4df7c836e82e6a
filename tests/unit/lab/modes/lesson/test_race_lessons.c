/*
 * Tests the lessons about race conditions at 80x24: their code notation, the lines that decide the
 * outcome, and their trade-offs.
 */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/fix_fixture.h"
#include "tests/unit/fixtures/live_fixture.h"

#include "lab/modes/explore/tradeoffs/view.h"

static struct lab *open_first_result(uint32_t number, enum language language)
{
    struct lab *lab = page_open(language, 80, 24);
    open_lesson_at_guess(lab, lesson_numbered(lab, number));
    guess(lab, (char[]){(char)(flow_question(&lab->model)->answer_choice - 'a' + '1'), 0});
    flow_finish(&lab->model);
    pass_all(lab);
    assert_true(flow_at_result(&lab->model));
    return lab;
}

static void only_the_why_step_shows_the_cause_and_both_steps_show_sql(void **)
{
    struct lab *lab = open_first_result(19, LANGUAGE_EN);
    assert_shows(lab, "UPDATE coupons SET stock = n - 1");
    assert_hides(lab, "Each JVM has its own lock");
    assert_hides(lab, "p99"); /* The status bar would describe only the last second. */
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "Each JVM has its own lock");
    assert_shows(lab, "SELECT stock FROM coupons");
    close_lab(lab);
}

static void why_shows_the_lines_that_its_callout_describes(void **)
{
    struct lab *lab = open_first_result(22, LANGUAGE_KO);
    assert_row(lab, "✓ 정답", "정답입니다: 거의 보이지 않음");
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "COMMIT");
    assert_shows(lab, "DEL prices:1");
    close_lab(lab);
}

static void fix_shows_the_commit_and_enter_leads_through_the_best_fix_to_the_table(void **)
{
    struct lab *lab = page_open(LANGUAGE_KO, 80, 24);
    skip_to_fix(lab, lesson_numbered(lab, 19));
    assert_shows(lab, "unlock coupon");
    assert_shows(lab, "commit");
    run_option(lab, 1);
    press(lab, KEY_CODE_ENTER);
    assert_selected_row(lab, "✓ 추천");
    press(lab, KEY_CODE_ENTER);
    assert_true(tradeoffs_is_shown(&lab->model));
    assert_shows(lab, "초과 발급");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_the_why_step_shows_the_cause_and_both_steps_show_sql),
        cmocka_unit_test(why_shows_the_lines_that_its_callout_describes),
        cmocka_unit_test(fix_shows_the_commit_and_enter_leads_through_the_best_fix_to_the_table),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
