/* Letters as keys: j and k where there are arrows, L alone for the language, and one letter for a
 * choice, which no command has. */
#include "tests/unit/fixtures/flow_steps.h"

static void j_and_k_are_down_and_up(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    uint32_t first = lab->model.home.cursor;
    type(lab, "jj");
    assert_int_equal(lab->model.home.cursor, first + 2);
    type(lab, "k");
    assert_int_equal(lab->model.home.cursor, first + 1);
    type_hangul(lab, "ㅏ", 'k');
    assert_int_equal(lab->model.home.cursor, first);
    type(lab, "?jj"); /* the help is read on, not closed */
    assert_int_equal(lab->model.overlay, OVERLAY_HELP);
    type(lab, "q/jack"); /* where text is typed they are letters */
    assert_string_equal(lab->model.field.text, "jack");
    close_lab(lab);
}

/* On every screen of a lesson: neither a guess nor a language by a slip of the finger. */
static void no_small_letter_changes_the_language_or_guesses(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    type(lab, "l");
    assert_int_equal(lab->model.language, LANGUAGE_EN);
    press(lab, KEY_CODE_ENTER);
    type(lab, "hjkl");
    assert_int_equal(lab->model.screen, PLACE_BRIEF);
    assert_int_equal(lab->model.asking, FIELD_NONE);
    assert_int_equal(lab->model.language, LANGUAGE_EN);
    type(lab, "L");
    assert_int_equal(lab->model.language, LANGUAGE_KO);
    close_lab(lab);
}

/* To the first question that is answered by a letter. */
static struct lab *open_choice(void)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_first(lab);
    type(lab, "3");
    type(lab, "5000");
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(flow_question(&lab->model)->form, QUESTION_CHOICE);
    return lab;
}

static const char *typed(const struct lab *lab)
{
    return flow_of(&lab->model)->guesses[flow_of(&lab->model)->question][0].field.text;
}

static void a_choice_is_the_last_letter(void **state)
{
    (void)state;
    struct folder folder = folder_open();
    struct lab *lab = open_choice();
    type(lab, "b");
    assert_string_equal(typed(lab), "b");
    type(lab, "xA");
    assert_string_equal(typed(lab), "a");
    type_hangul(lab, "ㅠ", 'b');
    assert_string_equal(typed(lab), "b");
    type(lab, "f"); /* there is no such answer */
    assert_string_equal(typed(lab), "b");
    assert_shows(lab, "the letter before an answer");
    press(lab, KEY_CODE_BACKSPACE);
    assert_string_equal(typed(lab), "");
    close_lab(lab);
    folder_close(&folder);
}

static void what_the_footer_offers_is_no_answer(void **state)
{
    (void)state;
    struct folder folder = folder_open();
    struct lab *lab = open_choice();
    const struct question *question = flow_question(&lab->model);
    struct actions actions;
    actions_take(&actions, &lab->model);
    for (unsigned i = 0; i < actions.count; i++) {
        const struct key key = action_key(&actions.rows[i]);
        uint32_t letter = key.letter | 0x20;
        if (key.code == KEY_CODE_TEXT && letter >= 'a' && letter < 'a' + LESSON_CHOICES &&
            question->choices[letter - 'a'])
            fail_msg("%c is a command and an answer", (int)letter);
    }
    assert_shows(lab, "Space the situation");
    type(lab, " ");
    assert_int_equal(lab->model.overlay, OVERLAY_SITUATION);
    press(lab, KEY_CODE_ESCAPE);
    type(lab, "h");
    assert_shows(lab, "Which file would Redis read");
    assert_string_equal(typed(lab), "");
    close_lab(lab);
    folder_close(&folder);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(j_and_k_are_down_and_up),
        cmocka_unit_test(no_small_letter_changes_the_language_or_guesses),
        cmocka_unit_test(a_choice_is_the_last_letter),
        cmocka_unit_test(what_the_footer_offers_is_no_answer),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
