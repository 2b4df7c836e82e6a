/* Chats as call programs copy them, pasted at each field of a meeting. */
#include "tests/unit/fixtures/meeting_fixture.h"

#include "lab/app/chat_step.h"
#include "tests/unit/fixtures/chat_fixture.h"

/* `keys` choose the lessons. */
static struct lab *at_the_guess_of(const char *keys)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    lab->model.wall_ms = meeting_wall_ms;
    type(lab, "g");
    type(lab, keys);
    paste(lab, "[민수] [오후 3:20] ㅎㅇ\n[지연] [오후 3:20] hi\n[현우] [오후 3:20] 네");
    press(lab, KEY_CODE_ENTER);
    press(lab, KEY_CODE_ENTER);
    assert_string_equal(flow_of(&lab->model)->names[2], "현우");
    while (lab->model.asking != FIELD_GUESS)
        enter(lab);
    return lab;
}

static struct lab *at_the_guess(void)
{
    return at_the_guess_of("");
}

static void each_form_gives_choices(void **state)
{
    (void)state;
    struct lab *lab = at_the_guess_of("1239");
    const struct flow *flow = flow_of(&lab->model);
    const struct guess *guesses = flow->guesses[flow->question];
    assert_true(flow_takes_letter(&lab->model));
    for (size_t form = 0; form < FORMS; form++) {
        paste_three(lab, form, "B요", "1번", "I think c");
        assert_shows(lab, "3 to take");
        press(lab, KEY_CODE_ESCAPE);
        assert_int_equal(guesses[0].field.used, 0);
    }
    paste(lab, "a bad idea, quit"); /* its letters choose nothing */
    assert_shows(lab, "the letter before an answer");
    assert_int_equal(guesses[0].field.used, 0);
    paste_three(lab, 0, "a or b", "z", "wait a second");
    assert_shows(lab, "0 to take");
    press(lab, KEY_CODE_ENTER);
    assert_false(guesses[0].locked || guesses[1].locked || guesses[2].locked);
    paste_three(lab, 5, "B요", "1번", "I think c");
    press(lab, KEY_CODE_ENTER);
    for (int i = 0; i < 3; i++)
        assert_int_equal(guesses[i].field.text[0], "bac"[i]);
    assert_ptr_equal(lab->model.asking, FIELD_DIFFER);
    paste(lab, "민수 c\n지연 (C)\n현우 3번");
    press(lab, KEY_CODE_ENTER);
    for (int i = 0; i < 3; i++)
        assert_string_equal(guesses[i].field.text, "c");
    close_lab(lab);
}

static void each_form_gives_guesses_and_sentences(void **state)
{
    (void)state;
    struct lab *lab = at_the_guess();
    const struct guess *guesses = flow_of(&lab->model)->guesses[0];
    for (size_t form = 0; form < FORMS; form++) {
        paste_three(lab, form, "4만2천", "한 3만?", "about 20k I think");
        assert_shows(lab, strstr(forms[form], "ㅋㅋ") ? "3 to take, 3 left out"
                                                      : "3 to take, 0 left out");
        assert_shows(lab, "42,000");
        press(lab, KEY_CODE_ESCAPE);
        assert_false(guesses[0].locked);
    }
    paste(lab, "42,000건\n0\n2만이요");
    press(lab, KEY_CODE_ENTER);
    assert_true(guesses[0].number == 42000 && guesses[1].locked && guesses[2].number == 20000);
    assert_ptr_equal(lab->model.asking, FIELD_DIFFER);
    paste_three(lab, 0, "4만 아니 5만", "7", "9");
    press(lab, KEY_CODE_ENTER);
    assert_true(flow_of(&lab->model)->second[0] && guesses[0].number == 50000);
    for (int i = 0; i < 9 && lab->model.asking != FIELD_SAW; i++)
        enter(lab);
    for (size_t form = 0; form < FORMS; form++) {
        paste_three(lab, form, "다 사라졌다", "OK is no promise", "디스크가 비었다");
        assert_shows(lab, "3 to take");
    }
    press(lab, KEY_CODE_ENTER);
    assert_string_equal(meeting_of(&lab->model)->sentences[1], "OK is no promise");
    close_lab(lab);
}

/* Where no field reads a chat, its letters, digits and ends of lines press nothing. */
static void assert_presses_nothing(struct lab *lab)
{
    const struct screen *screen = lab->model.screen;
    uint64_t before_ns = now_ns(lab);
    assert_null(chat_step_reader(&lab->model));
    paste(lab, "[민수] [오후 3:40] q\n2\n \n\t9\033[B\n");
    assert_true(lab->model.screen == screen && lab->model.asking == FIELD_NONE);
    assert_true(!lab->model.quit && !drive_moving(&lab->model.drive) && now_ns(lab) == before_ns);
}

static void a_chat_between_the_fields_presses_no_key(void **state)
{
    (void)state;
    struct lab *lab = at_the_guess();
    paste_three(lab, 0, "5", "5", "5");
    enter(lab);
    assert_true(meeting_waits_for_call(&lab->model));
    assert_presses_nothing(lab);
    type(lab, "PP");
    assert_hides(lab, "When 지연 says");
    meeting_clock_ms += 1000;
    meeting_tick(&lab->model);
    assert_shows(lab, "When 지연 says");
    enter(lab);
    paste_three(
        lab, 0, "all is gone", "OK is no promise",
        "outage guess | Hyunwoo | 01-plug | kept | round 1 | 5 | v0.6.0 | seed 7 | check 0000");
    assert_shows(lab, "2 to take");
    press(lab, KEY_CODE_ENTER);
    for (int i = 0; i < 3 && lab->model.asking == FIELD_SAW; i++)
        enter(lab);
    assert_ptr_equal(lab->model.screen, PLACE_EXPLAIN);
    assert_presses_nothing(lab);
    type(lab, "n");
    paste(lab, "[민수] [오후 3:41] look\nq\n");
    assert_non_null(strstr(lab->model.field.text, "look q"));
    close_lab(lab);
}

static void a_name_is_asked_once_and_a_line_taken_once(void **state)
{
    (void)state;
    static const char chat[] =
        "[김민수] [오후 3:25] 1\n[김민수] [오후 3:25] 2\033[201~q\n[봇] [오후 3:25] 3\n"
        "[김민수] [오후 3:26] 40k";
    struct lab *lab = at_the_guess();
    paste(lab, chat);
    assert_shows(lab, "Enter 민수");
    press(lab, KEY_CODE_ENTER);
    type(lab, "0");
    assert_shows(lab, "a later line replaces it");
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(flow_of(&lab->model)->guesses[0][0].number, 40000);
    paste(lab, chat);
    assert_shows(lab, "pasted before");
    assert_hides(lab, "Who is");
    press(lab, KEY_CODE_ESCAPE);
    for (int i = 0; i < 6; i++)
        press(lab, KEY_CODE_TAB);
    assert_int_equal(flow_of(&lab->model)->people, 3);

    static const char unmarked[] = "[\u110c\u1175\u110b\u1167\u11ab] [오후 3:27] 5\r";
    struct keys keys = {.wary = true};
    keys_feed(&keys, unmarked, strlen(unmarked), give, &lab->model);
    keys_flush(&keys, give, &lab->model);
    assert_shows(lab, "1 to take");
    press(lab, KEY_CODE_ESCAPE);

    char many[2000] = "";
    for (int i = 0; i < 60; i++)
        snprintf(many + strlen(many), sizeof many - strlen(many), "[영수] [오후 4:%02d] %d\n", i,
                 100 + i);
    paste(lab, many);
    for (int i = 0; i < 60; i++)
        press(lab, KEY_CODE_DOWN);
    assert_shows(lab, "159");
    assert_shows(lab, "Who is 영수?");
    press(lab, KEY_CODE_ESCAPE);

    static char huge[PASTE_BYTES + 2];
    memset(huge, 'q', sizeof huge - 1);
    paste(lab, huge);
    assert_shows(lab, "more than 16 KiB");
    assert_false(lab->model.quit);
    assert_int_equal(chat_choice("2번이요", 3), 1);
    assert_int_equal(chat_choice("(B)", 3), 1);
    assert_int_equal(chat_choice("wait a second", 3), -1);
    close_lab(lab);
}

static void a_name_like_another_may_be_somebody_else(void **state)
{
    (void)state;
    struct lab *lab = at_the_guess();
    flow_of(&lab->model)->names[1][0] = 0;
    paste(lab, "[김민수] [오후 3:25] 7");
    assert_shows(lab, "2 somebody else");
    type(lab, "2");
    press(lab, KEY_CODE_ENTER);
    assert_string_equal(flow_of(&lab->model)->names[1], "김민수");
    assert_int_equal(flow_of(&lab->model)->guesses[0][1].number, 7);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_form_gives_guesses_and_sentences),
        cmocka_unit_test(each_form_gives_choices),
        cmocka_unit_test(a_chat_between_the_fields_presses_no_key),
        cmocka_unit_test(a_name_like_another_may_be_somebody_else),
        cmocka_unit_test(a_name_is_asked_once_and_a_line_taken_once)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
