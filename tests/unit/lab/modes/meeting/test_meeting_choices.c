/* Tests that a question keeps its words, and that an answer plays only its own run. */
/* Tier: first, meeting. */
#include "tests/unit/fixtures/host_fixture.h"
#include "tests/unit/fixtures/meeting_fixture.h"
#include "tests/unit/fixtures/page_fixture.h"

#include "lab/app/messenger/paste_preview.h"
#include "lab/modes/meeting/answers.h"

#define AOF_QUESTION "How do we turn on the AOF without losing the existing data?"

static struct lab *open_planner(const struct where *location)
{
    struct lab *lab = location ? start_with_progress(location, LANGUAGE_EN) : open_lab(LANGUAGE_EN);
    type(lab, "g");
    planner_clear(&lab->model);
    return lab;
}

static void a_pasted_question_keeps_its_subject(void **)
{
    static const char *const questions[] = {"What's better for a chat: Kafka or RabbitMQ?",
                                            "Tomcat's thread pool - how big should it be?",
                                            "Tomcat’s pool: how big should it be?",
                                            "What's the cost of keep-alive - is it worth it?",
                                            "What's better: polling or pushing?",
                                            "Which is better: polling or pushing?",
                                            "뭐가 더 나은지: 폴링인가요?",
                                            "How big should it be? (Tomcat's pool)",
                                            "면접 질문 중에 캐시 - 언제 비우나요?"};
    struct lab *lab = open_planner(NULL);
    const struct chat_entry *entry = paste_preview_of(&lab->model)->entries;

    for (size_t i = 0; i < sizeof questions / sizeof *questions; i++) {
        paste(lab, questions[i]);
        assert_string_equal(entry->text, questions[i]);
        press(lab, KEY_CODE_ESCAPE);
    }
    paste(lab, "Mina's question - how big should it be?");
    assert_string_equal(entry->name, "Mina");
    close_lab(lab);
}

static void an_answer_without_a_run_leads_to_its_drill(void **)
{
    static char page[65536];
    struct where location = place_make();
    struct lab *lab = open_planner(&location);
    plan_answer(lab, "02-save-point", "enable-aof", "May I just edit redis.conf?");
    plan_answer(lab, "taxi", "nginx-upgrade", "Why do we get a 400?");
    type(lab, "y");
    assert_shows(lab, "no question to share");
    press(lab, KEY_CODE_ENTER);
    assert_ptr_equal(lab->model.screen, &text_answer_screen);
    assert_fits_everywhere(lab);
    page_click_on(lab, "Do the drill");
    assert_shows(lab, "Turn on the AOF safely");
    kill_lab(lab);

    lab = resume_meeting(&location);
    assert_shows(lab, AOF_QUESTION);
    press(lab, KEY_CODE_ENTER);
    assert_ptr_equal(lab->model.screen, &text_answer_screen);
    go_on_to(lab, &summary_screen);
    assert_shows(lab, AOF_QUESTION);
    type(lab, "1Y");
    assert_contains(host.copied, AOF_QUESTION);
    const uint32_t lesson = meeting_find_subject(&lab->model, "02-save-point");
    assert_false(meeting_has_played(&lab->model, lesson));
    kill_lab(lab);

    lab = open_planner(&location);
    assert_false(meeting_has_played(&lab->model, lesson));
    kill_lab(lab);

    assert_int_equal(place_outage(&location, "retro", page, sizeof page), 0);
    assert_contains(page, AOF_QUESTION);
    assert_contains(page, "#drill=aof");
    assert_contains(page, "#drill=upgrade");
    assert_null(strstr(page, "Result"));
    assert_null(strstr(page, "Replay"));
    assert_null(strstr(page, "**Also**"));
    place_remove(&location);
}

static void an_answer_without_a_run_joins_a_run_only_in_a_full_plan(void **)
{
    struct lab *lab = open_planner(NULL);
    const struct agenda *plan = &meeting_of(&lab->model)->plan;
    plan_answer(lab, "03-log", "aof-rewrite", "First?");
    plan_answer(lab, "03-log", "loss-window", "Second?");
    plan_answer(lab, "03-log", "damaged-aof", "Third?");
    assert_int_equal(plan->lesson_count, 2);
    assert_true(agenda_skips_run(&lab->model, plan, 0));
    assert_int_equal(agenda_count_answers(plan, 0), 2);

    plan_answer(lab, "04-copy", "backup", "Fourth?");
    plan_answer(lab, "02-save-point", "save-rule", "Fifth?");
    plan_answer(lab, "02-save-point", "misconf", "Sixth?");
    assert_int_equal(agenda_count_questions(plan), 6);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_pasted_question_keeps_its_subject),
        cmocka_unit_test(an_answer_without_a_run_leads_to_its_drill),
        cmocka_unit_test(an_answer_without_a_run_joins_a_run_only_in_a_full_plan)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
