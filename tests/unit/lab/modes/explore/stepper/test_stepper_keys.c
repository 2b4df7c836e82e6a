/* Tests how the stepper handles keys, clicks and taps, following docs/reference/races.md. */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/phone_fixture.h"
#include "tests/unit/fixtures/race_fixture.h"

#define TWO_VERSIONS                                                                               \
    RACE_WORLD("mysql")                                                                            \
    "route a \"begin; n = select t 1; update t 1 = n - 1; commit\"\n"                              \
    "request A shop a\nrequest B other a\n"                                                        \
    "invariant \"Lose an update\" t.lost_updates == 0\n"                                           \
    "action x \"Crash A\" during=A kill shop\n"                                                    \
    "control code \"Code\"\n"                                                                      \
    "value plain \"Plain\"\n"                                                                      \
    "value locked \"Locked\" edit a replace 2 \"n = select t 1 for update\"\n"

static const struct race_run *get_run(const struct lab *lab)
{
    return &explore_get_state(&lab->model)->stepper->run;
}

static const struct order_counts *wait_for_counts(struct lab *lab, int row)
{
    wait_for_result(lab);
    return &stepper_find_row(explore_get_state(&lab->model), row)->counts;
}

static void a_blocked_line_is_labeled_and_undo_reverts_one_move(void **)
{
    struct lab *lab = open_experiment_text(TWO_VERSIONS, 80, 24);
    type(lab, "aaabbb");
    assert_shows(lab, "waits for A");
    type(lab, "b");
    assert_string_equal(get_run(lab)->order, "aaabbb");
    type(lab, "ab");
    assert_int_equal(get_run(lab)->outcome, ORDER_VIOLATION);
    type(lab, "uu");
    assert_shows(lab, "waits for A");
    type(lab, "x");
    assert_shows(lab, "crashed");
    assert_hides(lab, "Crash A");
    type(lab, "R");
    assert_int_equal(get_run(lab)->move_count, 0);
    type(lab, "u");
    assert_string_equal(get_run(lab)->order, "aaabbbx");
    close_lab(lab);
}

static void the_challenge_hides_the_table_and_gives_its_hint_before_the_solution(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    const struct explore *explore = explore_get_state(&lab->model);
    page_open_lesson(lab, 19);
    while (!stepper_has_challenge(explore)) {
        wait_for_result(lab);
        press(lab, KEY_CODE_ENTER);
    }
    type(lab, "aaaabbbb");
    assert_true(stepper_has_challenge(explore));
    assert_hides(lab, "of 30");
    type(lab, "h");
    wait_for_result(lab);
    assert_int_equal(get_run(lab)->move_count, 0);
    type(lab, "h");
    wait_for_result(lab);
    assert_int_equal(get_run(lab)->outcome, ORDER_VIOLATION);
    assert_false(stepper_has_challenge(explore));
    assert_shows(lab, "20 of 30");
    close_lab(lab);
}

static void an_edit_becomes_a_row_that_the_search_evaluates(void **)
{
    struct lab *lab = open_experiment_text(TWO_VERSIONS, 120, 40);
    const struct explore *explore = explore_get_state(&lab->model);
    press(lab, KEY_CODE_DOWN);
    assert_int_equal(wait_for_counts(lab, 1)->violations, 0);
    type(lab, "e");
    press(lab, KEY_CODE_DELETE); /* Without its transaction, the lock ends with the SELECT. */
    page_assert_nothing_cut(lab);
    assert_true(wait_for_counts(lab, STEPPER_EDITED_ROW)->violations > 0);
    press(lab, KEY_CODE_ESCAPE);
    type(lab, "p");
    wait_for_result(lab);
    assert_int_equal(get_run(lab)->outcome, ORDER_VIOLATION);
    type(lab, "y");
    assert_non_null(strstr(lab->model.answer, "edit a"));
    press(lab, KEY_CODE_ESCAPE);
    press(lab, KEY_CODE_UP);
    assert_int_equal(stepper_get_selected_row(explore), 1);
    assert_int_equal(wait_for_counts(lab, 1)->violations, 0);
    close_lab(lab);
}

static void a_link_opens_the_same_code_and_order(void **)
{
    static const char link[] = "#explore=coupons,code=share,order=AABBAB";
    struct lab *lab = page_open(LANGUAGE_EN, 120, 40);
    assert_true(open_link(lab, link));
    wait_for_result(lab);
    assert_string_equal(get_run(lab)->order, "aabbab");
    assert_shows(lab, "deadlock");
    type(lab, "y");
    assert_non_null(strstr(lab->model.answer, link));
    assert_false(open_link(lab, "#explore=coupons,order=AAZ"));
    assert_true(open_link(lab, "#explore=coupons,order=AAAAA"));
    assert_shows(lab, "move 5 of the order AAAAA is not possible");
    close_lab(lab);
}

static void a_phone_has_a_large_target_for_each_move_and_row(void **)
{
    for (int language = 0; language < LANGUAGES; language++) {
        struct lab *lab = open_experiment_text(TWO_VERSIONS, PHONE_COLUMNS, PHONE_ROWS);
        model_set_language(&lab->model, (enum language)language);
        wait_for_result(lab);
        page_assert_nothing_cut(lab);
        for (const char *move = "aabbaabb"; *move; move++)
            tap(lab, spot_key(*move == 'a' ? "<-" : "->"));
        assert_int_equal(get_run(lab)->outcome, ORDER_VIOLATION);
        for (const char *const *key =
                 (const char *[]){"M", "R", "<-", "M", "x", "M", "u", "M", "O", NULL};
             *key; key++)
            tap(lab, spot_key(*key));
        assert_string_equal(get_run(lab)->order, "a");
        tap(lab, (struct spot){SPOT_ITEM, EXPLORE_FIRST_VALUE + 1});
        assert_int_equal(stepper_get_selected_row(explore_get_state(&lab->model)), 1);
        tap(lab, spot_key("M"));
        tap(lab, spot_key("e"));
        tap(lab, spot_key("Down"));
        tap(lab, spot_key("Esc"));
        assert_false(explore_get_state(&lab->model)->stepper->is_editing);
        close_lab(lab);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_blocked_line_is_labeled_and_undo_reverts_one_move),
        cmocka_unit_test(the_challenge_hides_the_table_and_gives_its_hint_before_the_solution),
        cmocka_unit_test(an_edit_becomes_a_row_that_the_search_evaluates),
        cmocka_unit_test(a_link_opens_the_same_code_and_order),
        cmocka_unit_test(a_phone_has_a_large_target_for_each_move_and_row),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
