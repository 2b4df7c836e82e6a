/* Tests pasting chat logs from video call programs into each field of a meeting. */
/* Tier: ci, costly, slow. */
#include "tests/unit/fixtures/meeting_fixture.h"

#include "lab/app/messenger/paste_preview.h"
#include "lab/app/input/mouse.h"

static struct lab *open_meeting_at_guess(const char *lesson)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    lab->model.wall_ms = meeting_wall_ms;
    plan_lessons(lab, lesson);
    paste(lab, "[민수] [오후 3:20] ㅎㅇ\n[지연] [오후 3:20] hi\n[현우] [오후 3:20] 네");
    press(lab, KEY_CODE_ENTER);
    press(lab, KEY_CODE_ENTER);
    skip_tour(lab);
    assert_string_equal(flow_of(&lab->model)->names[2], "현우");
    return lab;
}

static void assert_fields(struct lab *lab, const char *a, const char *b, const char *c)
{
    assert_string_equal(rounds_guess(&lab->model, 0)->field.text, a);
    assert_string_equal(rounds_guess(&lab->model, 1)->field.text, b);
    assert_string_equal(rounds_guess(&lab->model, 2)->field.text, c);
}

static void each_chat_format_yields_choices(void **)
{
    struct lab *lab = open_meeting_at_guess("09-connections");
    for (size_t format = 0; format < CHAT_FORMAT_COUNT; format++) {
        paste_three(lab, format, "ㅠ", "1번", "I think c");
        assert_shows(lab, "3 used");
        press(lab, KEY_CODE_ESCAPE);
        assert_fields(lab, "", "", "");
    }
    paste(lab, "a bad idea, quit");
    assert_fields(lab, "", "", "");
    paste_three(lab, 0, "a or b", "ㅠㅠ", "wait a second");
    assert_shows(lab, "0 used");
    press(lab, KEY_CODE_ENTER);
    assert_fields(lab, "", "", "");
    paste_three(lab, 5, "B요", "1번", "I think c");
    press(lab, KEY_CODE_ENTER);
    assert_fields(lab, "b", "a", "c");
    assert_shows(lab, "Your guesses differ.");
    paste(lab, "민수 ㅊ요\n지연 (C)\n현우 그대로요");
    assert_shows(lab, "3 used");
    press(lab, KEY_CODE_ENTER);
    assert_fields(lab, "c", "c", "c");
    close_lab(lab);
}

static void each_chat_format_yields_guesses_and_takeaways(void **)
{
    struct lab *lab = open_meeting_at_guess("01-plug");
    for (size_t format = 0; format < CHAT_FORMAT_COUNT; format++) {
        paste_three(lab, format, "4만2천", "한 3만?", "about 20k I think");
        assert_shows(lab,
                     strstr(forms[format], "ㅋㅋ") ? "3 used, 3 skipped" : "3 used, 0 skipped");
        assert_shows(lab, "42,000 orders");
        press(lab, KEY_CODE_ESCAPE);
        assert_fields(lab, "", "", "");
    }
    paste(lab, "42,000건\n0\n2만이요");
    press(lab, KEY_CODE_ENTER);
    assert_fields(lab, "42,000건", "0", "2만");
    paste_three(lab, 0, "4만 아니 5만", "저는 그대로 갈게요!", "same");
    assert_shows(lab, "3 used");
    assert_fits_everywhere(lab);
    press(lab, KEY_CODE_ENTER);
    assert_fields(lab, "5만", "0", "2만");
    go_on_to(lab, &takeaway_screen);
    for (size_t form = 0; form < CHAT_FORMAT_COUNT; form++) {
        paste_three(lab, form, "다 사라졌다", "OK is no promise", "디스크가 비었다");
        assert_shows(lab, "3 used");
    }
    press(lab, KEY_CODE_ENTER);
    assert_string_equal(meeting_of(&lab->model)->takeaways[0], "다 사라졌다");
    assert_shows(lab, "OK is no promise");
    assert_shows(lab, "See the summary");
    close_lab(lab);
}

static void click_on(struct lab *lab, const char *label)
{
    char row[1024];
    assert_shows(lab, label);
    for (int i = 0; i < lab->canvas.rows; i++) {
        canvas_row(&lab->canvas, i, row, sizeof row);
        char *found = strstr(row, label);
        if (found) {
            *found = 0;
            mouse_handle_input(
                &lab->model, &lab->canvas,
                &(struct key){.code = KEY_CODE_CLICK, .row = i, .column = canvas_width(row)});
            return;
        }
    }
}

static void a_click_on_the_button_uses_the_guesses(void **)
{
    struct lab *lab = begin_meeting(NULL, "01-plug:plug");
    paste(lab, "C: 30\nA: 10\nB: 20");
    click_on(lab, "CHAT LINE");
    click_on(lab, "Use these guesses");
    assert_fields(lab, "10", "20", "30");
    assert_string_equal(flow_of(&lab->model)->names[0], "");
    close_lab(lab);
}

/* Where no field accepts a chat, its letters, digits and newlines must not act as keys. */
static void assert_paste_triggers_no_key(struct lab *lab)
{
    const struct screen *screen = lab->model.screen;
    uint64_t before_ns = now_ns(lab);
    assert_null(paste_preview_reader(&lab->model));
    paste(lab, "[민수] [오후 3:40] q\n2\n \n\t9\033[B\n");
    assert_true(lab->model.screen == screen && lab->model.asking == FIELD_NONE);
    assert_true(!lab->model.quit && !drive_moving(&lab->model.drive) && now_ns(lab) == before_ns);
}

static void a_chat_pasted_outside_a_field_triggers_no_key(void **)
{
    struct lab *lab = open_meeting_at_guess(SHORT_TOPIC);
    paste_three(lab, 0, "5", "5", "5");
    press(lab, KEY_CODE_ENTER);
    press(lab, KEY_CODE_ENTER);
    finish_run(lab);
    assert_paste_triggers_no_key(lab);
    go_on_to(lab, screen_named(&lab->model, "explain"));
    assert_paste_triggers_no_key(lab);
    type(lab, "N");
    paste(lab, "[민수] [오후 3:41] look\nq\n");
    assert_contains(lab->model.field.text, "look q");
    press(lab, KEY_CODE_ESCAPE);
    go_on_to(lab, &takeaway_screen);
    paste_three(
        lab, 0, "all is gone", "OK is no promise",
        "outage guess | Hyunwoo | 01-plug | kept | round 1 | 5 | v0.6.0 | seed 7 | check 0000");
    assert_shows(lab, "2 used");
    close_lab(lab);
}

static void a_name_is_asked_once_and_a_line_used_once(void **)
{
    static const char chat[] =
        "[김민수] [오후 3:25] 1\n[김민수] [오후 3:25] 2\033[201~q\n[봇] [오후 3:25] 3\n"
        "[김민수] [오후 3:26] 40k";
    struct lab *lab = open_meeting_at_guess("01-plug");
    paste(lab, chat);
    assert_fits_everywhere(lab);
    click_on(lab, "Enter  민수");
    type(lab, "0");
    assert_shows(lab, "replaced by a later line");
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(rounds_guess(&lab->model, 0)->number, 40000);
    paste(lab, chat);
    assert_shows(lab, "already pasted");
    assert_hides(lab, "Who is");
    press(lab, KEY_CODE_ESCAPE);
    paste(lab, "[김민수] [오후 3:27] 9");
    assert_shows(lab, "already submitted");
    type(lab, "e");
    assert_shows(lab, "Who is 김민수?");
    press(lab, KEY_CODE_ESCAPE);

    static const char unmarked[] = "[\u110c\u1175\u110b\u1167\u11ab] [오후 3:27] 5\r";
    struct keys keys = {.wary = true};
    keys_feed(&keys, unmarked, strlen(unmarked), give, &lab->model);
    keys_flush(&keys, give, &lab->model);
    assert_shows(lab, "1 used");
    close_lab(lab);
}

static void a_long_chat_scrolls_and_a_huge_one_is_refused(void **)
{
    static char long_chat[2000], huge_chat[PASTE_BYTES + 2];
    struct text text = TEXT(long_chat);
    struct lab *lab = open_meeting_at_guess("01-plug");
    for (int i = 0; i < 60; i++)
        text_printf(&text, "[영수] [오후 4:%02d] %d\n", i, 100 + i);
    paste(lab, long_chat);
    for (int i = 0; i < 60; i++)
        press(lab, KEY_CODE_DOWN);
    assert_shows(lab, "159");
    assert_shows(lab, "Who is 영수?");
    press(lab, KEY_CODE_ESCAPE);
    memset(huge_chat, 'q', sizeof huge_chat - 1);
    paste(lab, huge_chat);
    assert_shows(lab, "exceeds 16 KiB");
    assert_false(lab->model.quit);
    close_lab(lab);
}

static void a_similar_name_can_be_a_different_participant(void **)
{
    struct lab *lab = open_meeting_at_guess("01-plug");
    meeting_of(&lab->model)->agenda.names[1][0] = 0;
    paste(lab, "[김민수] [오후 3:25] 7");
    click_on(lab, "2  Somebody else");
    press(lab, KEY_CODE_ENTER);
    assert_string_equal(flow_of(&lab->model)->names[1], "김민수");
    assert_fields(lab, "", "7", "");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_chat_format_yields_guesses_and_takeaways),
        cmocka_unit_test(each_chat_format_yields_choices),
        cmocka_unit_test(a_click_on_the_button_uses_the_guesses),
        cmocka_unit_test(a_chat_pasted_outside_a_field_triggers_no_key),
        cmocka_unit_test(a_similar_name_can_be_a_different_participant),
        cmocka_unit_test(a_long_chat_scrolls_and_a_huge_one_is_refused),
        cmocka_unit_test(a_name_is_asked_once_and_a_line_used_once)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
