/*
 * Tests letter keys: j and k work as arrows, only L changes the language, and no letter submits a
 * guess.
 */
#include "tests/unit/fixtures/page_fixture.h"

static void j_and_k_are_down_and_up(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    uint32_t first = home_of(&lab->model)->cursor;
    type(lab, "jj");
    assert_int_equal(home_of(&lab->model)->cursor, first + 2);
    type(lab, "k");
    assert_int_equal(home_of(&lab->model)->cursor, first + 1);
    type_hangul(lab, "ㅏ", 'k');
    assert_int_equal(home_of(&lab->model)->cursor, first);
    type(lab, "?jj"); /* Scrolls the help instead of closing it. */
    assert_int_equal(lab->model.overlay, OVERLAY_HELP);
    type(lab, "q/jack"); /* In a text field, they are ordinary letters. */
    assert_string_equal(lab->model.field.text, "jack");
    close_lab(lab);
}

/* On no screen of a lesson may a mistyped letter submit a guess or change the language. */
static void no_lowercase_letter_changes_the_language_or_guesses(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    type(lab, "l");
    assert_int_equal(lab->model.language, LANGUAGE_EN);
    open_lesson_at_guess(lab, lesson_numbered(lab, 1));
    type(lab, "hjkl");
    assert_true(flow_open_question(&lab->model));
    assert_string_equal(update_open_field(&lab->model)->text, "");
    assert_int_equal(lab->model.language, LANGUAGE_EN);
    type(lab, "L");
    assert_int_equal(lab->model.language, LANGUAGE_KO);
    close_lab(lab);
}

static void a_choice_takes_its_digit_and_no_letter(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_lesson_at_guess(lab, lesson_numbered(lab, 6));
    assert_int_equal(flow_question(&lab->model)->form, QUESTION_CHOICE);
    const struct field *field = update_open_field(&lab->model);
    type(lab, "abch");
    assert_string_equal(field->text, "");
    type(lab, "12");
    assert_string_equal(field->text, "b"); /* It is stored as in the lesson file. */
    type(lab, "9");
    assert_string_equal(field->text, "b");
    press(lab, KEY_CODE_BACKSPACE);
    assert_string_equal(field->text, "");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(j_and_k_are_down_and_up),
        cmocka_unit_test(no_lowercase_letter_changes_the_language_or_guesses),
        cmocka_unit_test(a_choice_takes_its_digit_and_no_letter),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
