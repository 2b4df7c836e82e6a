/* Links of meetings and nights, and the lines that come back through a chat. */
#include "tests/unit/fixtures/chat_fixture.h"

#include "lab/app/for_chat.h"
#include "lab/base/paste/chat.h"
#include "lab/course/incident/play/nights.h"
#include "lab/open.h"
#include "lab/screens/lesson/meeting/guest.h"
#include "lab/screens/on_call/on_call.h"
#include "lab/version.h"

static struct lab *open_link(const char *link)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    struct address address;
    assert_true(canvas_resize(&lab->canvas, 40, 160));
    update_size(&lab->model, 40, 160);
    lab->model.slices = true;
    address_read(link, &address);
    open_address(&lab->model, &address);
    return lab;
}

static void row_with(struct lab *lab, const char *words, char row[1024])
{
    assert_shows(lab, words);
    for (int i = 0; i == 0 || !strstr(row, words); i++)
        canvas_row(&lab->canvas, i, row, 1024);
}

static void a_line_is_found_in_any_chat_and_held_against_the_run(void **state)
{
    struct link_line line = {.name = "민|수", .subject = "01-plug", .cells = {"4만"}, .seed = 7};
    char own[200] = "", chat[300], why[400] = "";
    (void)state;
    link_line_add(&TEXT(own), &line, LANGUAGE_KO);
    snprintf(chat, sizeof chat, "[민수] [오후 3:25] %s ㅋㅋ\n", own);
    strstr(chat, " seed")[0] = '\n';
    const char *at = chat;
    assert_non_null(link_line_next(&at, &line));
    assert_string_equal(line.name, "민 수");
    assert_string_equal(line.cells[0], "4만");
    assert_true(link_line_fits(&line, LINE_GUESS, "01-plug", 7, LANGUAGE_EN, &TEXT(why)));
    assert_false(link_line_fits(&line, LINE_GUESS, "01-plug", 8, LANGUAGE_EN, &TEXT(why)));
    assert_non_null(strstr(why, "seed 7, this run has 8"));
    assert_false(link_line_fits(&line, LINE_GUESS, "03-log", 7, LANGUAGE_EN, &TEXT(why)));
    assert_non_null(strstr(why, "of 01-plug, not of 03-log"));
    strcpy(line.version, "0.0.1");
    assert_false(link_line_fits(&line, LINE_GUESS, "01-plug", 7, LANGUAGE_EN, &TEXT(why)));
    assert_non_null(strstr(why, "version 0.0.1"));
    strstr(chat, "4만")[0] = '5';
    at = chat;
    assert_true(link_line_next(&at, &line) && !line.whole);
    for (size_t bytes = strlen(own); bytes--;) {
        own[bytes] = 0;
        at = own;
        assert_false(link_line_next(&at, &line) && line.whole);
    }
}

static void a_guest_answers_the_question_of_the_meeting(void **state)
{
    char row[1024];
    (void)state;
    for (const char *lesson = "19"; *lesson; lesson++) {
        struct lab *host = open_link("#");
        type(host, "g");
        meeting_of(&host->model)->choosing.lessons[0] =
            lesson_numbered(host, (uint32_t)(*lesson - '0'));
        strcpy(meeting_of(&host->model)->choosing.names[0], "Minsu");
        type(host, "u");
        row_with(host, "#meeting=", row);
        struct lab *guest = open_link(row);
        press(host, KEY_CODE_ESCAPE);
        press(host, KEY_CODE_ENTER);
        flow_step(&host->model, STEP_PREDICT);
        type(guest, "Minsu");
        press(guest, KEY_CODE_ENTER);
        const char *guess = flow_takes_letter(&guest->model) ? "b" : "40000";
        type(guest, guess);
        press(guest, KEY_CODE_ENTER);
        assert_true(flow_open_question(&guest->model));
        row_with(guest, "outage guess | Minsu", row);
        struct chat_line line = {.name = "iPhone"};
        char why[400] = "";
        snprintf(line.text, sizeof line.text, "%.399s", row);
        assert_true(invited_unwrap(&host->model, &line, &TEXT(why)));
        assert_string_equal(line.name, "Minsu");
        assert_string_equal(line.text, guess);
        for (size_t form = 0; form < FORMS - 1; form++) { /* the last form needs known names */
            paste_three(host, form, "ㅋㅋ", row + strspn(row, " "), "ok");
            assert_shows(host, "1 to take");
            assert_hides(host, "Who is");
            press(host, KEY_CODE_ESCAPE);
        }
        char chat[1100];
        snprintf(chat, sizeof chat, "[Phone] [3:25 PM] %s", row);
        strstr(chat, " seed")[0] = '\n';
        paste(host, chat);
        press(host, KEY_CODE_ENTER);
        assert_string_equal(
            flow_of(&host->model)->guesses[flow_of(&host->model)->question][0].field.text, guess);
        type(guest, "2");
        type(guest, guess);
        press(guest, KEY_CODE_ENTER);
        row_with(guest, "round 2", row);
        snprintf(line.text, sizeof line.text, "%.399s", row);
        assert_false(invited_unwrap(&host->model, &line, &TEXT(why)));
        press(guest, KEY_CODE_ENTER);
        assert_ptr_equal(guest->model.asking, FIELD_GUESS);
        close_lab(guest);
        close_lab(host);
    }
}

static void a_link_says_what_is_wrong_with_it(void **state)
{
    (void)state;
    struct lab *lab = open_link("#meeting=01-plug,02-sa");
    assert_shows(lab, "no lesson 02-sa");
    close_lab(lab);
    lab = open_link("#meeting=01-plug&v=0.0.1");
    assert_non_null(strstr(lab->model.message, "version 0.0.1"));
    close_lab(lab);
}

static void pasted_nights_stand_beside_the_known_ways(void **state)
{
    static char page[65536];
    char own[600] = "", other[600] = "", why[400] = "";
    struct link_line line;
    struct night night;
    struct lab *lab = open_link("#error-pages&seed=9&v=" OUTAGE_VERSION);
    struct oncall *oncall = on_call_of(&lab->model)->oncall;
    (void)state;
    oncall_settle(oncall);
    oncall_answer(oncall);
    oncall_type(oncall, "over");
    on_call_follow(&lab->model);
    for (int i = 0; i < ONCALL_QUESTIONS; i++)
        press(lab, KEY_CODE_ENTER);
    while (update_work(&lab->model))
        ;
    type(lab, "cMinsu");
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "outage night | Minsu | 01-error-pages | changed nothing | lost ");
    assert_true(for_chat_is_shown(&lab->model));
    press(lab, KEY_CODE_ESCAPE);
    night_line_add(oncall, &TEXT(own));
    const char *at = own;
    assert_true(link_line_next(&at, &line) && line.seed == 9);
    strcpy(line.name, "<b>Jiyeon");
    strcpy(line.cells[0], "+0:40 kill web-1");
    strcpy(line.cells[2], "failed 1,234");
    link_line_add(&TEXT(other), &line, LANGUAGE_KO);
    assert_true(night_read(oncall, own, &night, &TEXT(why)) && nights_take(oncall, &night));
    for (size_t form = 0; form < FORMS - 1; form++) { /* the last form needs known names */
        paste_three(lab, form, "ㅋㅋ", other, "s");
        assert_shows(lab, "1 to take");
        press(lab, KEY_CODE_ESCAPE);
    }
    paste(lab, other);
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(oncall_nights(oncall)->count, 1);
    assert_shows(lab, "<b>Jiyeon  +0:40 kill web-1");
    assert_shows(lab, "1,234");
    oncall_markdown(oncall, &TEXT(page));
    assert_non_null(strstr(page, "| \\<b\\>Jiyeon | +0:40 kill web-1 | 0 | 1,234 |"));
    assert_non_null(strstr(page, "| Minsu | changed nothing |"));
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_line_is_found_in_any_chat_and_held_against_the_run),
        cmocka_unit_test(a_guest_answers_the_question_of_the_meeting),
        cmocka_unit_test(a_link_says_what_is_wrong_with_it),
        cmocka_unit_test(pasted_nights_stand_beside_the_known_ways)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
