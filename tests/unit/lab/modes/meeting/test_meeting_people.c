/* Tests that a meeting keeps its people apart, and gives each of them their own text. */
/* Tier: ci, meeting. */
#include "tests/unit/fixtures/meeting_fixture.h"

#include "lab/session/share/result_line.h"
#include "lab/tui/ui/short_name.h"

#define THREE_NAMES "Minsu, Jun, Daon"
#define LONG_NAME   "Maximilian Alexander von Hohenzollern-Sigmaringen"

static struct where location;
static struct lab *lab;

static int open_agenda(void **)
{
    location = place_make();
    lab = start_with_progress(&location, LANGUAGE_EN);
    plan_lessons(lab, SHORT_TOPIC);
    return 0;
}

static int close_all(void **)
{
    kill_lab(lab);
    place_remove(&location);
    return 0;
}

static void start_with(const char *names)
{
    type(lab, "e");
    submit_words(lab, names);
    press(lab, KEY_CODE_ENTER);
    skip_tour(lab);
    assert_ptr_equal(lab->model.screen, &group_guess_screen);
}

static void paste_and_enter(const char *text)
{
    paste(lab, text);
    assert_int_equal(lab->model.overlay, OVERLAY_CHAT);
    press(lab, KEY_CODE_ENTER);
}

static void paste_first_guess(const char *name, const char *guess)
{
    struct result_line line = {.subject = SHORT_LESSON, .seed = lab->model.look.seed};
    char text[400] = "";
    text_add(&TEXT(line.name), name);
    text_add(&TEXT(line.cells[0]), flow_question(&lab->model)->name);
    text_add(&TEXT(line.cells[1]), "round 1");
    text_add(&TEXT(line.cells[2]), guess);
    result_line_append(&TEXT(text), &line, LANGUAGE_EN);
    paste(lab, text);
}

static void assert_guesses(const char *expected)
{
    char all[400] = "";
    struct text text = TEXT(all);
    for (uint32_t i = 0; i < flow_of(&lab->model)->people; i++)
        text_printf(&text, "%s=%s;", flow_of(&lab->model)->names[i],
                    rounds_guess(&lab->model, i)->field.text);
    assert_string_equal(all, expected);
}

/* Returns the Markdown summary, which the caller frees. */
static char *write_markdown(void)
{
    char output[1024], path[1024];
    assert_int_equal(place_outage(&location, "retro summary.md", output, sizeof output), 0);
    text_printf(&TEXT(path), "%s/summary.md", location.folder);
    return read_whole(path);
}

static void shortened_names_differ(void **)
{
    static const char groups[][2][PEOPLE_MAX][SAVED_NAME_BYTES] = {
        {{"Kim Minsu", "Kim Jiyeong", "Alexander", "Alexandra"},
         {"Minsu", "Jiyeong", "Alex..er", "Alex..ra"}},
        {{"남궁민수A", "남궁민수B", "남궁민수", "Christopher"},
         {"남궁..A", "남궁..B", "남궁민수", "Christ.."}},
        {{"Seongmin Kim", "Seongmin Park", "Kim", "Hyunwoo Park"},
         {"Seon..im", "Seon..rk", "Kim", "Hyunwoo"}},
        {{"backend-1-developer", "backend-2-developer", "a", "b"},
         {"backen#1", "backen#2", "a", "b"}}};
    for (size_t i = 0; i < sizeof groups / sizeof *groups; i++)
        for (uint32_t k = 0; k < PEOPLE_MAX; k++)
            assert_string_equal(UI_SHORT_NAME(groups[i][0], PEOPLE_MAX, k, SHORT_NAME_COLUMNS),
                                groups[i][1][k]);
}

static void full_names_reach_the_summary(void **)
{
    start_with("Kim Minsu, Kim Jiyeong, 남궁민수A, 남궁민수B");
    paste(lab, "Kim Jiyeong: 2\nKim Minsu: 1\n남궁민수B: 4\n남궁민수A： ３");
    assert_fits_everywhere(lab);
    press(lab, KEY_CODE_ENTER);
    kill_lab(lab);
    lab = resume_meeting(&location);
    assert_guesses("Kim Minsu=1;Kim Jiyeong=2;남궁민수A=3;남궁민수B=4;");
    assert_fits_everywhere(lab);
    for (int columns = 80; columns >= 40; columns -= 40) {
        set_size(lab, columns, 28);
        assert_shows(lab, "Jiyeong 2");
        assert_shows(lab, "남궁..A 3");
    }

    go_on_to(lab, &takeaway_screen);
    paste_and_enter("Kim Jiyeong: Count the queries.");
    assert_fits_everywhere(lab);
    go_on_to(lab, &summary_screen);
    assert_fits_everywhere(lab);
    set_size(lab, 80, 60);
    assert_shows(lab, "Kim Minsu 1");
    char *page = write_markdown();
    assert_contains(page, "Kim Minsu, Kim Jiyeong, 남궁민수A, 남궁민수B (4)");
    assert_contains(page, "- Kim Jiyeong: Count the queries.");
    free(page);
}

static void the_longest_names_fit_every_screen(void **)
{
    type(lab, "e");
    submit_words(lab, "가나다라마바사아자차카타파하거, 가나다라마바사아자차카타파하너, "
                      "Maximilian Alexander von Hohenzollern-Sigmaring");
    assert_fits_everywhere(lab);
    press(lab, KEY_CODE_ENTER);
    skip_tour(lab);
    paste(lab, "[Yuna] [3:25 PM] 4");
    assert_fits_everywhere(lab);
    press(lab, KEY_CODE_ESCAPE);
    guess_of_three(lab, "1", "2", "3");
    go_on_to(lab, &takeaway_screen);
    guess_of_three(lab, "one", "two", "three");
    assert_fits_everywhere(lab);
    go_on_to(lab, &summary_screen);
    assert_fits_everywhere(lab);
}

static void equal_and_overlong_names_are_refused(void **)
{
    static const char *const rows[][2] = {
        {"다온, 다온", "Two people are called 다온."},
        {"Jun, jun", "Two people are called jun."},
        {"Jun, " LONG_NAME, "47 letters"},
        {"Jun, 가나다라마바사아자차카타파하거너", "15 in Korean"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        type(lab, "e");
        submit_words(lab, rows[i][0]);
        assert_shows(lab, rows[i][1]);
        assert_string_equal(meeting_of(&lab->model)->plan.names[0], "");
        press(lab, KEY_CODE_ESCAPE);
    }

    press(lab, KEY_CODE_ENTER);
    skip_tour(lab);
    paste_and_enter("[" LONG_NAME "] [3:25 PM] 4");
    assert_shows(lab, "name over 47 bytes");
    assert_guesses("=;=;=;");
}

static void a_stored_meeting_with_equal_names_opens_but_is_not_repeated(void **)
{
    start_with(THREE_NAMES);
    memcpy(meeting_of(&lab->model)->agenda.names[2], "Jun", sizeof "Jun");
    meeting_finish(&lab->model);
    kill_lab(lab);
    char *page = write_markdown();
    assert_contains(page, "Minsu, Jun, Jun (3)");
    free(page);

    lab = start_with_progress(&location, LANGUAGE_EN);
    type(lab, "g");
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "Two people are called Jun.");
}

static void a_fourth_guest_takes_the_free_seat(void **)
{
    start_with(THREE_NAMES);
    guess_of_three(lab, "1", "2", "3");
    paste_first_guess("Hajun", "4");
    assert_shows(lab, "Enter  Somebody else");
    press(lab, KEY_CODE_ENTER);
    press(lab, KEY_CODE_ENTER);
    assert_guesses("Minsu=1;Jun=2;Daon=3;Hajun=4;");
    kill_lab(lab);
    lab = resume_meeting(&location);
    assert_guesses("Minsu=1;Jun=2;Daon=3;Hajun=4;");
}

static void a_name_is_ignored_for_one_meeting(void **)
{
    start_with(THREE_NAMES);
    for (int restarts = 0; restarts < 3; restarts++) {
        paste(lab, "Yuna: 4");
        assert_shows(lab, "Who is Yuna?");
        type(lab, "0");
        assert_shows(lab, "ignored name");
        press(lab, KEY_CODE_ESCAPE);
        meeting_finish(&lab->model);
        if (restarts) {
            kill_lab(lab);
            lab = start_with_progress(&location, LANGUAGE_EN);
        }
        plan_lessons(lab, SHORT_TOPIC);
        press(lab, KEY_CODE_ENTER);
        skip_tour(lab);
    }
}

static void a_late_first_guess_is_used(void **)
{
    start_with(THREE_NAMES);
    guess_of_three(lab, "1", "", "");
    paste_first_guess("Jun", "2");
    press(lab, KEY_CODE_ENTER);
    paste_first_guess("Minsu", "5");
    assert_shows(lab, "a first guess, not a second");
    press(lab, KEY_CODE_ENTER);
    assert_guesses("Minsu=1;Jun=2;Daon=;");
}

static void a_skipped_line_can_be_pasted_again(void **)
{
    static const char corrected[] = "[Minsu] [3:25 PM] 7\n[Minsu] [3:26 PM] 8";
    start_with(THREE_NAMES);
    paste(lab, "Minsu: 1\nJun: 2");
    type(lab, " ");
    press(lab, KEY_CODE_ENTER);
    paste_and_enter("Minsu: 1\nJun: 2\nDaon: 3");
    assert_guesses("Minsu=1;Jun=2;Daon=3;");

    paste_and_enter(corrected);
    paste_and_enter(corrected);
    assert_guesses("Minsu=8;Jun=2;Daon=3;");
    paste_and_enter("[Minsu] [3:25 PM] 7");
    assert_guesses("Minsu=7;Jun=2;Daon=3;");
}

static void a_named_line_is_not_the_previous_senders(void **)
{
    start_with(THREE_NAMES);
    paste_and_enter("[Jun] [오후 3:25] 1\nMinsu: about 2\n[Daon] [오후 3:25] 3\nMinsu Park: 4");
    press(lab, KEY_CODE_ENTER);
    assert_guesses("Minsu=2;Jun=1;Daon=3;Minsu Park=4;");
}

static void reactions_and_replies_are_not_guesses(void **)
{
    start_with("Minsu, Jun");
    paste_and_enter("19:02:11 From Minsu to Everyone:\n\t1\n19:02:12 From Jun to Everyone:\n\t2\n"
                    "19:02:13 From Minsu to Everyone:\n\tReacted to \"2\" with 👍\n"
                    "19:02:14 From Jun to Everyone:\n\tReplying to \"1\"\n\twhy");
    assert_guesses("Minsu=1;Jun=2;");
    paste_and_enter("Minsu\n  3:21 PM\n5 (edited)\n:+1:\n3\n2 replies\nDaon\n:house:  3:22 PM\n6");
    press(lab, KEY_CODE_ENTER);
    assert_guesses("Minsu=5;Jun=2;Daon=6;");
}

static void the_summary_names_the_unplayed_questions(void **)
{
    plan_answer(lab, "03-log", "loss-window", "Is everysec safe?");
    assert_true(planner_add_discussion(&lab->model, "Who is next?", ""));
    start_with(THREE_NAMES);
    guess_of_three(lab, "1", "2", "3");
    meeting_finish(&lab->model);
    kill_lab(lab);
    lab = start_with_progress(&location, LANGUAGE_EN);
    type(lab, "gr");
    set_size(lab, 80, 60);
    assert_shows(lab, "Is everysec safe?");
    assert_shows(lab, "not played");

    char *page = write_markdown();
    assert_contains(page, "- Questions: 3\n");
    assert_contains(page, "## Is everysec safe?\n\nThe meeting did not reach this question.");
    assert_contains(page, "## Who is next?\n\nNo conclusion was written down.");
    free(page);
}

static void other_askers_replace_the_last_meetings_people(void **)
{
    const struct agenda *plan = &meeting_of(&lab->model)->plan;
    start_with(THREE_NAMES);
    meeting_finish(&lab->model);
    press(lab, KEY_CODE_ESCAPE);
    paste(lab, "Daon: Is a replica a backup?\nYuna: What is a deadlock?");
    accept_questions(lab);
    assert_shows(lab, "Not everyone who asked is among the people.");
    assert_string_equal(plan->names[0], "Minsu");

    paste(lab, "Ann: Is a replica a backup?\nJoanna: What is a deadlock?\nBora: Why retry?");
    accept_questions(lab);
    assert_shows(lab, "Ann, Joanna and Bora");
}

static void a_note_does_not_hold_the_title_of_a_dialog(void **)
{
    start_with(THREE_NAMES);
    type(lab, "y");
    press(lab, KEY_CODE_ESCAPE);
    type(lab, "N");
    submit_words(lab, "look");
    char *page = write_markdown();
    assert_contains(page, "look (");
    assert_null(strstr(page, "Link to paste"));
    free(page);
}

#define IN_AGENDA(test) cmocka_unit_test_setup_teardown(test, open_agenda, close_all)

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(shortened_names_differ),
        IN_AGENDA(full_names_reach_the_summary),
        IN_AGENDA(the_longest_names_fit_every_screen),
        IN_AGENDA(equal_and_overlong_names_are_refused),
        IN_AGENDA(a_stored_meeting_with_equal_names_opens_but_is_not_repeated),
        IN_AGENDA(a_fourth_guest_takes_the_free_seat),
        IN_AGENDA(a_name_is_ignored_for_one_meeting),
        IN_AGENDA(a_late_first_guess_is_used),
        IN_AGENDA(a_skipped_line_can_be_pasted_again),
        IN_AGENDA(a_named_line_is_not_the_previous_senders),
        IN_AGENDA(reactions_and_replies_are_not_guesses),
        IN_AGENDA(the_summary_names_the_unplayed_questions),
        IN_AGENDA(other_askers_replace_the_last_meetings_people),
        IN_AGENDA(a_note_does_not_hold_the_title_of_a_dialog)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
