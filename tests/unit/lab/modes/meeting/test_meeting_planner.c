/* Tests that the planner asks where it is unsure, and that no question disappears. */
/* Tier: first, meeting. */
#include "tests/unit/fixtures/host_fixture.h"
#include "tests/unit/fixtures/meeting_fixture.h"
#include "tests/unit/fixtures/page_fixture.h"

#include "lab/modes/meeting/agenda.h"
#include "lab/modes/meeting/answers.h"

#define LOSS_QUESTION    "Does Redis lose data when it crashes?"
#define SPOF_QUESTION    "What is a SPOF, and how do we remove it?"
#define HEADER_QUESTION  "What is the Keep-Alive header?"
#define SOCKET_QUESTION  "How many WebSocket connections can one server hold?"
#define CACHE_QUESTION   "What is a cache stampede?"
#define FOREIGN_QUESTION "Who bakes the croissants?"
#define FOUR_RUNS        SPOF_QUESTION "\n" SOCKET_QUESTION "\n" HEADER_QUESTION "\n" LOSS_QUESTION
#define MAX_PRESSES      8

static struct lab *open_planner(enum language language)
{
    struct lab *lab = open_lab(language);
    set_size(lab, 80, 24);
    type(lab, "g");
    return lab;
}

/* A repeated paste keeps the draft's choices, so the ranking need not be unsure of anything. */
static void paste_as_unsure(struct lab *lab, const char *text, uint32_t first_unsure)
{
    struct planner_draft *draft = planner_draft_of(&lab->model);
    paste(lab, text);
    for (uint32_t i = first_unsure; i < draft->count; i++)
        draft->questions[i].choice = CHOICE_NONE;
    paste(lab, text);
}

static bool agenda_mentions(const struct agenda *agenda, const char *question)
{
    for (uint32_t i = 0; i < agenda->discussions.count; i++)
        if (strstr(agenda->discussions.items[i].question, question))
            return true;
    for (uint32_t i = 0; i < agenda->lesson_count; i++)
        for (uint32_t k = 0; k < TOPIC_ANSWERS_MAX; k++)
            if (strstr(agenda->answers[i][k].question, question))
                return true;
    return false;
}

static void an_unsure_question_needs_a_choice(void **)
{
    struct lab *lab = open_planner(LANGUAGE_EN);
    const struct planner_draft *draft = planner_draft_of(&lab->model);
    const struct agenda *plan = &meeting_of(&lab->model)->plan;
    paste_as_unsure(lab, HEADER_QUESTION, 0);
    assert_int_equal(draft->selected_row, CHOICE_NONE);
    assert_shows(lab, "The Keep-Alive header announces");
    assert_fits_everywhere(lab);

    press(lab, KEY_CODE_ENTER);
    assert_ptr_equal(lab->model.asking, &planner_choice);
    press(lab, KEY_CODE_ENTER);
    assert_string_equal(plan->answers[0][0].question, HEADER_QUESTION);
    assert_int_equal(agenda_count_questions(plan), 1);
    close_lab(lab);
}

static void each_candidate_is_chosen_by_its_digit(void **)
{
    struct lab *lab = open_planner(LANGUAGE_EN);
    const struct search_candidates offered = planner_find_candidates(&lab->model, LOSS_QUESTION);
    const struct agenda *plan = &meeting_of(&lab->model)->plan;
    assert_true(offered.count > 1);

    for (uint32_t i = 0; i < offered.count; i++) {
        planner_clear(&lab->model);
        paste(lab, LOSS_QUESTION);
        submit_words(lab, (const char[]){(char)('1' + i), '9', 0});
        assert_ptr_equal(agenda_find_entry(&lab->model, plan, 0, 0), offered.items[i].entry);
    }
    close_lab(lab);
}

static void one_key_discusses_the_rest_and_esc_loses_nothing(void **)
{
    struct lab *lab = open_planner(LANGUAGE_EN);
    const struct agenda *plan = &meeting_of(&lab->model)->plan;
    paste_as_unsure(lab, FOUR_RUNS, 1);
    submit_words(lab, "1");
    press(lab, KEY_CODE_ESCAPE);
    assert_shows(lab, "undecided");
    press(lab, KEY_CODE_ESCAPE);
    assert_true(meeting_of(&lab->model)->is_proposal);
    assert_false(agenda_mentions(plan, SPOF_QUESTION));

    paste(lab, FOUR_RUNS);
    assert_shows(lab, "2 to decide");
    submit_words(lab, "r");
    assert_string_equal(plan->answers[1][0].question, SOCKET_QUESTION);
    assert_string_equal(plan->discussions.items[0].question, HEADER_QUESTION);
    assert_string_equal(plan->discussions.items[1].question, LOSS_QUESTION);

    type(lab, "/");
    submit_words(lab, CACHE_QUESTION);
    press(lab, KEY_CODE_ESCAPE);
    assert_ptr_equal(lab->model.asking, &question_field);
    assert_string_equal(lab->model.field.text, CACHE_QUESTION);
    close_lab(lab);
}

static void a_full_meeting_asks_nothing_and_keeps_every_question(void **)
{
    static char page[65536];
    struct where location = place_make();
    struct lab *lab = start_with_progress(&location, LANGUAGE_EN);
    set_size(lab, 80, 24);
    type(lab, "g");
    paste_as_unsure(lab, FOUR_RUNS "\n" CACHE_QUESTION "\n" FOREIGN_QUESTION, 4);
    assert_ptr_equal(lab->model.asking, &planner_review);
    assert_shows(lab, "1 that nothing answers, 1 that did not fit");
    assert_shows(lab, FOREIGN_QUESTION);
    assert_fits_everywhere(lab);
    press(lab, KEY_CODE_ENTER);
    kill_lab(lab);

    lab = start_with_progress(&location, LANGUAGE_EN);
    type(lab, "g");
    press(lab, KEY_CODE_ENTER);
    kill_lab(lab);
    assert_int_equal(place_outage(&location, "retro", page, sizeof page), 0);
    assert_contains(page, CACHE_QUESTION);
    assert_contains(page, FOREIGN_QUESTION);
    place_remove(&location);
}

static void taps_give_a_question_the_time_of_another(void **)
{
    struct lab *lab = open_planner(LANGUAGE_EN);
    const struct agenda *plan = &meeting_of(&lab->model)->plan;
    set_size(lab, 40, 41);
    paste_as_unsure(lab, FOUR_RUNS "\n" CACHE_QUESTION, 4);
    page_click_on(lab, "What is a cache");
    page_click_on(lab, "Change");
    page_click_on(lab, "1 ");
    page_click_on(lab, "Choose");
    page_click_on(lab, "Add to the meeting");

    assert_string_equal(plan->answers[0][0].question, CACHE_QUESTION);
    assert_string_equal(plan->discussions.items[0].question, LOSS_QUESTION);
    close_lab(lab);
}

static void questions_beyond_the_agenda_share_its_discussions(void **)
{
    enum { KEPT_COUNT = 20 };
    char pasted[8192] = "";
    struct text text = TEXT(pasted);
    struct lab *lab = open_planner(LANGUAGE_EN);
    for (int i = 0; i < KEPT_COUNT; i++)
        text_printf(&text, "Who bakes croissant %d?\n", i);
    paste(lab, pasted);
    accept_questions(lab);
    for (int i = 0; i < KEPT_COUNT; i++) {
        char question[64];
        text_printf(&TEXT_CLEARED(question), "Who bakes croissant %d?", i);
        assert_true(agenda_mentions(&meeting_of(&lab->model)->plan, question));
    }

    for (int i = KEPT_COUNT; i <= PLANNER_QUESTIONS_MAX; i++)
        text_printf(&text, "Who bakes croissant %d?\n", i);
    paste(lab, pasted);
    assert_shows(lab, "The limit is 64 questions.");
    close_lab(lab);
}

/* The host takes each first candidate, and discusses the rest when the presses run out. */
static void start_within_limit(struct lab *lab)
{
    int presses = 0;
    for (; !meeting_is_unfinished(&lab->model); presses++) {
        assert_in_range(presses, 0, MAX_PRESSES - 1);
        const bool is_asked = lab->model.asking == &planner_choice &&
                              planner_draft_of(&lab->model)->selected_row == CHOICE_NONE;
        if (is_asked && presses + 4 > MAX_PRESSES)
            type(lab, "r");
        else
            press(lab, KEY_CODE_ENTER);
    }
}

static void notes_become_a_meeting_of_their_questions(void **)
{
    enum { QUESTION_COUNT = 6 };
    static const char *const questions[QUESTION_COUNT] = {
        "Redis가 죽으면 데이터가 유실되는지 궁금합니다.",
        "서버 한 대에 웹소켓 커넥션은 몇 개가 적절할까",
        "캐시 스탬피드는 어떻게 막나요?",
        "Keep-Alive 헤더는 무엇인가요",
        "I wonder how we remove a SPOF.",
        "동영상 자막은 어떻게 번역하나요?"};
    static const char *const layouts[] = {
        "## 가나\n- 소감: Redis는 생각보다 어렵다.\n- %s\n## 다라\n1. %s\n2. %s\n3. 웹소켓은 다시 "
        "읽어야겠다.\n## 마바\n**궁금했던 점**\n- %s\n- %s\n- %s\n- Redis was new to me.",
        "Redis 관련\n- Redis는 생각보다 어렵다.\n- %s\n- %s\n- %s\n- %s\n- %s\n- %s"};
    for (size_t i = 0; i < sizeof layouts / sizeof *layouts; i++) {
        char notes[2048] = "";
        text_printf(&TEXT(notes), layouts[i], questions[0], questions[1], questions[2],
                    questions[3], questions[4], questions[5]);
        struct lab *lab = open_planner(LANGUAGE_KO);
        const struct agenda *agenda = &meeting_of(&lab->model)->agenda;
        paste(lab, notes);
        start_within_limit(lab);

        assert_int_equal(agenda->lesson_count, MEETING_LESSONS);
        for (size_t k = 0; k < QUESTION_COUNT; k++)
            assert_true(agenda_mentions(agenda, questions[k]));
        static const char *const remarks[] = {"어렵다", "읽어야겠다", "관련", "했던 점", "new to"};
        for (size_t k = 0; k < sizeof remarks / sizeof *remarks; k++)
            assert_false(agenda_mentions(agenda, remarks[k]));
        close_lab(lab);
    }
}

static void a_question_can_be_removed_or_sent_to_the_discussion(void **)
{
    struct lab *lab = open_planner(LANGUAGE_EN);
    const struct planner_draft *draft = planner_draft_of(&lab->model);
    const struct agenda *plan = &meeting_of(&lab->model)->plan;
    paste(lab, LOSS_QUESTION "\n" SPOF_QUESTION "\n" HEADER_QUESTION);
    type(lab, "e");
    press(lab, KEY_CODE_END);
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "removed");

    /* The list opens on the host's last choice. */
    type(lab, "e");
    assert_int_equal(draft->selected_row, draft->questions[0].candidates.count + 1);
    press(lab, KEY_CODE_ESCAPE);
    type(lab, "2e");
    press(lab, KEY_CODE_END);
    press(lab, KEY_CODE_UP); /* The discussion is above the row that removes the question. */
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "To discuss: 1 that you chose");
    press(lab, KEY_CODE_ENTER);

    assert_false(agenda_mentions(plan, LOSS_QUESTION));
    assert_string_equal(plan->discussions.items[0].question, SPOF_QUESTION);
    assert_string_equal(plan->answers[0][0].question, HEADER_QUESTION);
    close_lab(lab);
}

static void a_full_agenda_joins_discussions_and_a_repeated_one_gains_its_asker(void **)
{
    struct lab *lab = open_planner(LANGUAGE_EN);
    const struct discussions *discussions = &meeting_of(&lab->model)->plan.discussions;
    planner_clear(&lab->model);
    assert_true(planner_add_discussion(&lab->model, FOREIGN_QUESTION, "Mina"));
    assert_true(planner_add_discussion(&lab->model, FOREIGN_QUESTION, "Joon"));
    assert_int_equal(discussions->count, 1);
    assert_string_equal(discussions->items[0].askers, "Mina, Joon");

    for (int i = 1; i <= AGENDA_ROWS; i++) {
        char question[64] = "";
        text_printf(&TEXT(question), "Who bakes croissant %d?", i);
        assert_true(planner_add_discussion(&lab->model, question, ""));
        assert_true(agenda_mentions(&meeting_of(&lab->model)->plan, question));
    }
    assert_int_equal(discussions->count, AGENDA_ROWS);
    close_lab(lab);
}

static void the_member_with_the_fewest_answers_is_asked_first(void **)
{
    /* Each question has an asker's initial, and is Answered, Undecided or Discussed. */
    static const struct {
        const char *askers, *outcomes;
        int next;
    } cases[] = {{"mmj", "AUU", 2},     {"jmm", "UUA", 0},        {"mj", "UU", 0},
                 {"mmmjj", "AAUAU", 4}, {"mjsmjs", "UUUADA", 1},  {"mmjj", "DUDU", 1},
                 {"mmmjj", "DDUAU", 2}, {"mj", "AD", CHOICE_NONE}};
    static const enum planner_outcome outcomes[] = {
        ['A'] = PLANNER_ANSWERED, ['U'] = PLANNER_UNDECIDED, ['D'] = PLANNER_DISCUSSED};
    static struct planner_draft draft;

    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        draft.count = (uint32_t)strlen(cases[i].askers);
        for (uint32_t k = 0; k < draft.count; k++)
            draft.questions[k] = (struct planner_question){
                .asker = {cases[i].askers[k]}, .outcome = outcomes[(size_t)cases[i].outcomes[k]]};
        if (planner_draft_find_undecided(&draft) != cases[i].next)
            fail_msg("%s %s: question %d is asked", cases[i].askers, cases[i].outcomes,
                     planner_draft_find_undecided(&draft));
    }
}

/* Four of the five runs fit, and Joon's only question comes last. */
static void the_members_take_turns_for_the_meetings_time(void **)
{
    static const char *const questions[] = {SPOF_QUESTION, SOCKET_QUESTION, HEADER_QUESTION,
                                            LOSS_QUESTION, CACHE_QUESTION};
    enum { COUNT = sizeof questions / sizeof *questions };
    static struct chat_entry entries[COUNT];
    struct lab *lab = open_planner(LANGUAGE_EN);
    struct planner_draft *draft = planner_draft_of(&lab->model);
    for (int i = 0; i < COUNT; i++) {
        text_add(&TEXT(entries[i].text), questions[i]);
        text_add(&TEXT(entries[i].name), i == COUNT - 1 ? "Joon" : "Mina");
    }

    /* The second fill keeps these choices, however sure the ranking is. */
    planner_draft_fill(&lab->model, entries, COUNT);
    for (int i = 0; i < COUNT; i++)
        draft->questions[i].choice = 0;
    planner_draft_fill(&lab->model, entries, COUNT);
    for (int i = 0; i < COUNT; i++)
        assert_int_equal(draft->questions[i].outcome,
                         i == COUNT - 2 ? PLANNER_NO_TIME : PLANNER_ANSWERED);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_unsure_question_needs_a_choice),
        cmocka_unit_test(each_candidate_is_chosen_by_its_digit),
        cmocka_unit_test(one_key_discusses_the_rest_and_esc_loses_nothing),
        cmocka_unit_test(a_full_meeting_asks_nothing_and_keeps_every_question),
        cmocka_unit_test(the_member_with_the_fewest_answers_is_asked_first),
        cmocka_unit_test(the_members_take_turns_for_the_meetings_time),
        cmocka_unit_test(taps_give_a_question_the_time_of_another),
        cmocka_unit_test(questions_beyond_the_agenda_share_its_discussions),
        cmocka_unit_test(notes_become_a_meeting_of_their_questions),
        cmocka_unit_test(a_question_can_be_removed_or_sent_to_the_discussion),
        cmocka_unit_test(a_full_agenda_joins_discussions_and_a_repeated_one_gains_its_asker)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
