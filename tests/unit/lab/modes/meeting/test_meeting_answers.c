/* Tests that a member's question selects its run, its fix and its conclusion. */
/* Tier: ci, meeting, costly, slow, cost=10. */
#include "tests/unit/fixtures/explore_fixture.h"
#include "tests/unit/fixtures/host_fixture.h"
#include "tests/unit/fixtures/meeting_fixture.h"

#include "lab/course/path/home_faq.h"
#include "lab/modes/lesson/fix/fix.h"
#include "lab/modes/meeting/agenda.h"
#include "lab/modes/meeting/answers.h"
#include "lab/modes/meeting/planner.h"
#include "lab/modes/meeting/storage.h"

static void plan_entry(struct lab *lab, const struct faq_entry *entry, const char *asker)
{
    struct agenda *plan = &meeting_of(&lab->model)->plan;
    const uint32_t position = plan->lesson_count;
    const struct lesson *subject =
        meeting_get_subject(&lab->model, meeting_find_entry_subject(&lab->model, entry));
    assert_non_null(subject);

    agenda_append(plan, subject);
    text_add(&TEXT_CLEARED(plan->acts[position]),
             act_name(subject, meeting_find_entry_act(subject, entry)));
    planned_answer_set_entry(plan->answers[position], entry);
    text_printf(&TEXT(plan->answers[position][0].question), "What about %s?", entry->id);
    text_add(&TEXT(plan->answers[position][0].askers), asker);
}

static struct lab *open_empty_plan(const struct where *location)
{
    struct lab *lab = location ? start_with_progress(location, LANGUAGE_EN) : open_lab(LANGUAGE_EN);
    type(lab, "g");
    planner_clear(&lab->model);
    return lab;
}

static void play_showing(struct lab *lab, const char *asked, const struct screen *screen)
{
    for (int i = 0; i < 30 && lab->model.screen != screen; i++) {
        assert_shows(lab, asked);
        finish_run(lab);
        press(lab, KEY_CODE_ENTER);
    }
    assert_ptr_equal(lab->model.screen, screen);
    assert_shows(lab, asked);
    assert_fits_everywhere(lab);
}

static struct lab *restart_on(struct lab *lab, const struct where *location,
                              const struct screen *screen)
{
    kill_lab(lab);
    lab = resume_meeting(location);
    assert_ptr_equal(lab->model.screen, screen);
    return lab;
}

static void two_runs_of_one_lesson_keep_their_own_answers(void **)
{
    static char page[65536];
    struct where location = place_make();
    struct lab *lab = open_empty_plan(&location);
    plan_entry(lab, faq_find(home_get_faq(&lab->model), "21-idempotency", "double-charge"), "Mina");
    plan_entry(lab, faq_find(home_get_faq(&lab->model), "21-idempotency", "unique-key"), "Joon");
    assert_shows(lab, "How do I stop a retried payment from being charged twice?");
    assert_fits_everywhere(lab);
    press(lab, KEY_CODE_ENTER);

    play_showing(lab, "Mina: What about double-charge?", &fix_screen);
    lab = restart_on(lab, &location, &fix_screen);
    play_showing(lab, "Mina: What about double-charge?", &text_answer_screen);
    assert_int_equal(fix_selected(&lab->model)->state, TRIAL_PASSED);
    assert_shows(lab, "Fix: Create an Idempotency-Key");
    type(lab, "[");
    pass_all(lab);
    assert_int_equal(flow_of(&lab->model)->step, STEP_EXPLAIN);
    type(lab, "]]");
    lab = restart_on(lab, &location, &text_answer_screen);
    press(lab, KEY_CODE_ENTER);

    lab = restart_on(lab, &location, &group_guess_screen);
    assert_string_equal(act_name(flow_of(&lab->model)->lesson, flow_of(&lab->model)->act),
                        "slow-call");
    assert_contains(meeting_of(&lab->model)->records[0].recaps[LANGUAGE_KO].parts[RECAP_CHOSEN],
                    "✓");
    play_showing(lab, "Joon: What about unique-key?", &text_answer_screen);
    go_on_to(lab, &summary_screen);
    kill_lab(lab);

    assert_int_equal(place_outage(&location, "retro", page, sizeof page), 0);
    assert_contains(strstr(page, "What about unique-key?"), "`UNIQUE (request_id)`");
    assert_contains(strstr(page, "`Idempotency-Key` in the client"), "What about unique-key?");
    place_remove(&location);
}

static void questions_share_a_run_only_if_they_need_the_same_act(void **)
{
    char list[AGENDA_LIST_BYTES] = "";
    struct lab *lab = open_empty_plan(NULL);
    plan_answer(lab, "24-n-plus-one", "n-plus-one", "Why does JPA run one extra query per row?");
    plan_answer(lab, "24-n-plus-one", "missing-index", "Why does one query slow down every API?");
    plan_answer(lab, "24-n-plus-one", "eager", "Does eager loading help?");

    const struct agenda *plan = &meeting_of(&lab->model)->plan;
    agenda_list_add(&TEXT(list), plan, 0);
    assert_string_equal(list, "24-n-plus-one:lazy,24-n-plus-one:index");
    assert_string_equal(plan->answers[0][1].entry, "eager");
    close_lab(lab);
}

static void a_lesson_that_nobody_asked_about_gets_its_default_entry(void **)
{
    struct lab *lab = open_empty_plan(NULL);
    agenda_list_read(&meeting_of(&lab->model)->plan, SHORT_TOPIC);
    press(lab, KEY_CODE_ENTER);
    assert_string_equal(meeting_get_fix_option(&lab->model), "batch-fetch");
    close_lab(lab);
}

static void assert_answer_opens(struct lab *lab, const struct faq_entry *entry,
                                const struct screen *screen)
{
    plan_entry(lab, entry, "Mina");
    meeting_start(&lab->model);
    meeting_open_answer(&lab->model, 0);
    if (lab->model.screen != screen)
        fail_msg("%s:%u opens %s", entry->path, entry->line, lab->model.screen->name);
    assert_shows(lab, "Fix: ");
}

static size_t count_answer_bytes(const struct faq_entry *entry)
{
    return strlen(entry->conclusion.in[LANGUAGE_EN]) + strlen(entry->fix.in[LANGUAGE_EN]);
}

static bool is_first_with_table(const struct faq *faq, const struct faq_entry *entry)
{
    for (const struct faq_entry *earlier = faq->entries; earlier < entry; earlier++)
        if (strcmp(earlier->table_experiment, entry->table_experiment) == 0 &&
            strcmp(earlier->table, entry->table) == 0)
            return false;
    return entry->table_experiment[0] != 0;
}

static void every_table_opens_and_the_longest_answers_fit(void **)
{
    struct lab *lab = open_empty_plan(NULL);
    const struct faq *faq = home_get_faq(&lab->model);
    const struct screen *const expected[] = {&text_answer_screen, &conclusion_screen};
    const struct faq_entry *longest[2] = {0};
    lab->model.slices = true;

    for (uint32_t i = 0; i < faq->count; i++) {
        const struct faq_entry *entry = &faq->entries[i];
        const bool has_table = entry->table[0] != 0;
        assert_int_not_equal(meeting_find_entry_subject(&lab->model, entry), MEETING_NO_SUBJECT);
        plan_entry(lab, entry, "");
        assert_ptr_equal(agenda_find_entry(&lab->model, &meeting_of(&lab->model)->plan, 0, 0),
                         entry);
        planner_clear(&lab->model);
        if (has_table && is_first_with_table(faq, entry))
            assert_answer_opens(lab, entry, &conclusion_screen);
        if (!longest[has_table] ||
            count_answer_bytes(entry) > count_answer_bytes(longest[has_table]))
            longest[has_table] = entry;
    }

    for (int i = 0; i < 2; i++) {
        assert_answer_opens(lab, longest[i], expected[i]);
        assert_fits_everywhere(lab);
    }
    close_lab(lab);
}

static void a_table_without_a_tour_plays_no_story(void **)
{
    struct where location = place_make();
    struct lab *lab = open_empty_plan(&location);
    plan_entry(lab, faq_find(home_get_faq(&lab->model), "persistence", "restart-time"), "Mina");
    press(lab, KEY_CODE_ENTER);
    assert_ptr_equal(lab->model.screen, &conclusion_screen);

    lab = restart_on(lab, &location, &conclusion_screen);
    assert_true(find_attempt(&lab->model, 0, &(struct saved_attempt){0}));
    press(lab, KEY_CODE_ENTER);
    kill_lab(restart_on(lab, &location, &takeaway_screen));
    place_remove(&location);
}

static void a_full_agenda_fits(void **)
{
    struct lab *lab = open_empty_plan(NULL);
    struct discussions *discussions = &meeting_of(&lab->model)->plan.discussions;
    for (int i = 0; i < MEETING_LESSONS; i++) {
        plan_entry(lab, &home_get_faq(&lab->model)->entries[i], "Mina");
        text_add(&TEXT(discussions->items[i].question), "Who presents next?");
        discussions->count++;
    }
    assert_fits_everywhere(lab);
    close_lab(lab);
}

static void the_notes_keep_answers_without_a_guess_or_a_table(void **)
{
    static char page[65536];
    struct where location = place_make();
    struct lab *lab = open_empty_plan(&location);
    paste(lab, "How much latency does the TLS handshake add?\n"
               "What is the TCP 3-way handshake, and what does it cost?");
    press(lab, KEY_CODE_ENTER);
    press(lab, KEY_CODE_ENTER);
    go_on_to(lab, &summary_screen);
    kill_lab(lab);

    assert_int_equal(place_outage(&location, "retro", page, sizeof page), 0);
    assert_contains(page, "`ssl_protocols`");
    assert_contains(page, "## What is the TCP 3-way handshake");
    place_remove(&location);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_table_without_a_tour_plays_no_story),
        cmocka_unit_test(two_runs_of_one_lesson_keep_their_own_answers),
        cmocka_unit_test(questions_share_a_run_only_if_they_need_the_same_act),
        cmocka_unit_test(a_lesson_that_nobody_asked_about_gets_its_default_entry),
        cmocka_unit_test(every_table_opens_and_the_longest_answers_fit),
        cmocka_unit_test(the_notes_keep_answers_without_a_guess_or_a_table),
        cmocka_unit_test(a_full_agenda_fits)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
