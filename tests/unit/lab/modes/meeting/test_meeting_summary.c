/*
 * Tests how a meeting's summary is shown, saved, copied and replayed, including summaries of older
 * records.
 */
/* Tier: ci, meeting, costly, slow. */
#include "tests/unit/fixtures/host_fixture.h"
#include "tests/unit/fixtures/meeting_fixture.h"

#include <errno.h>
#include <signal.h>
#include <sys/resource.h>

#include "lab/main/page_bridge.h"

static struct lab *play_one_question(const struct where *location)
{
    struct lab *lab = begin_meeting(location, "01-plug:plug");
    guess_of_three(lab, "0", "20000", "42300");
    press(lab, KEY_CODE_TAB);
    submit_words(lab, "4만");
    go_on_to(lab, &takeaway_screen);
    guess_of_three(lab,
                   "OK only means that the write is in memory, and nothing is on the disk yet.",
                   "우리 서비스의 save 설정을 확인하겠습니다", "third");
    assert_fits_everywhere(lab);
    press(lab, KEY_CODE_ENTER);
    assert_ptr_equal(lab->model.screen, &summary_screen);
    return lab;
}

static void the_summary_needs_no_progress_file(void **)
{
    struct lab *lab = play_one_question(NULL);
    assert_shows(lab, "2 of your 3 guesses were right.");
    assert_shows(lab, "B and C were right");
    for (int i = 0; i < 20; i++)
        press(lab, KEY_CODE_DOWN);
    assert_shows(lab, "B 20,000 → 40,000 orders");
    assert_shows(lab, "third");
    assert_fits_everywhere(lab);
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "not saved to a progress file");
    type(lab, "y");
    assert_contains(host.copied, "[1] How do we keep Redis from losing data?\nTurn on the ");
    assert_contains(host.copied, "#explore=persistence,question=loss&step=settings");
    assert_null(strstr(host.copied, "third"));
    type(lab, "Y");
    assert_contains(host.copied, "Result: 42,274 orders\n- A: 0 orders\n");
    assert_contains(host.copied, "> C: third\n");
    type(lab, "1");
    assert_int_equal(flow_of(&lab->model)->step, STEP_WATCH);
    assert_int_equal(flow_of(&lab->model)->guesses[0][1].number, 40000);
    go_on_to(lab, &summary_screen);
    type(lab, "1[");
    assert_shows(lab, "The guesses are final.");
    press(lab, KEY_CODE_ESCAPE);
    assert_shows(lab, "2 of your 3 guesses were right.");
    close_lab(lab);
}

static void save_to_a_full_disk(struct lab *lab, const struct where *location)
{
    struct rlimit limit;
    assert_int_equal(getrlimit(RLIMIT_FSIZE, &limit), 0);
    signal(SIGXFSZ, SIG_IGN);
    unsigned files = place_files(location, "", false);
    for (rlim_t max_bytes = 0; max_bytes <= 2048; max_bytes += 1024) {
        setrlimit(RLIMIT_FSIZE, &(struct rlimit){max_bytes, limit.rlim_max});
        type(lab, "w");
        setrlimit(RLIMIT_FSIZE, &limit);
        assert_contains(lab->model.message, strerror(EFBIG));
        assert_shows(lab, "Nothing was saved");
        assert_int_equal(place_files(location, "", false), files);
    }
}

static void saving_overwrites_nothing_and_leaves_nothing_after_an_error(void **)
{
    static const char *const expected[] = {"B: 20,000 orders → 40,000 orders (4만)",
                                           "Result: **42,274 orders**", "- C: third\n",
                                           "outage meeting-1-2-01-plug.lab"};
    struct where location = place_make();
    struct lab *lab = play_one_question(&location);
    char output[8192];
    assert_int_equal(chdir(location.folder), 0);
    save_to_a_full_disk(lab, &location);
    assert_int_equal(fclose(fopen("meeting-1.md", "w")), 0);
    type(lab, "ww");
    assert_contains(lab->model.message, "/meeting-1-2.md");
    assert_int_equal(place_files(&location, "meeting-1", false), 4);
    char *page = read_whole("meeting-1-2.md");
    for (size_t i = 0; i < sizeof expected / sizeof *expected; i++)
        assert_contains(page, expected[i]);
    free(page);
    assert_int_equal(
        place_outage(&location, "run meeting-1-2-01-plug.lab --quiet", output, sizeof output), 0);
    assert_int_equal(place_outage(&location, "retro page.md", output, sizeof output), 0);
    assert_int_equal(unlink("page.md"), 0);
    assert_int_equal(place_outage(&location, "retro page.md", output, sizeof output), 2);
    assert_contains(output, "page-01-plug.lab");
    assert_int_equal(place_files(&location, "page.md", false), 0);
    host.is_page = true; /* A browser gets only the Markdown. */
    setenv("OUTAGE_PAGE", "https://example.org/lab/#old", 1);
    press(lab, KEY_CODE_ENTER);
    unsetenv("OUTAGE_PAGE");
    host.is_page = false;
    page = read_whole("meeting-1.md");
    assert_contains(page, "<https://example.org/lab/#01-plug>");
    assert_null(strstr(page, "outage 01-plug"));
    free(page);
    assert_string_equal(host.file, "meeting-1.md");
    assert_int_equal(place_files(&location, "meeting-1", false), 4);
    assert_int_equal(chdir("/"), 0);
    kill_lab(lab);
    place_remove(&location);
}

static void a_meeting_moves_to_another_machine_as_text(void **)
{
    struct where from = place_make(), to = place_make();
    struct lab *lab = play_one_question(&from);
    struct progress *imported = open_good(&to);
    char error_text[600] = "", *text = text_of(lab->model.progress);
    uint32_t added;
    if (!progress_import(imported, text, strlen(text), &added, LANGUAGE_EN, &TEXT(error_text)))
        fail_msg("%s", error_text);
    char *reexported = text_of(imported);
    assert_string_equal(text, reexported);
    assert_contains(text, "\nagenda ");
    assert_contains(text, "\nrun ");
    free(text);
    free(reexported);
    progress_close(imported);
    kill_lab(lab);
    place_remove(&from);
    place_remove(&to);
}

/* Lesson 1 used to ask how many orders are left, where 0 was right. */
static void store_old_meeting(const struct where *location)
{
    struct progress *progress = open_good(location);
    struct saved_attempt attempt = attempt_of(LESSON, NOW);
    struct saved_counted old_result = {LESSON,   NOW,   "kept", "How many are left?",
                                       "orders", false, 0};
    struct saved_agenda agenda = {
        .meeting_ms = NOW, .people = 2, .lesson_count = 1, .lessons = {LESSON}};
    attempt.meeting_ms = NOW;
    attempt.step = STEP_EXPLAIN;
    assert_true(progress_meeting(progress, &(struct saved_meeting){.started_ms = NOW}, NOW) &&
                progress_agenda(progress, &agenda, NOW) && progress_save(progress, &attempt, NOW) &&
                progress_counted(progress, &old_result, NOW));
    for (uint32_t participant = 0; participant < 2; participant++) {
        struct saved_guess guess = guess_of(participant, 42274);
        assert_string_equal(guess.question, "kept");
        assert_true(progress_guess(progress, &guess));
    }
    progress_close(progress);
}

static void a_replaced_question_is_not_confused_with_its_successor(void **)
{
    struct where location = place_make();
    char output[8192];
    meeting_clock_ms = NOW;
    store_old_meeting(&location);
    struct lab *lab = resume_meeting(&location);
    assert_ptr_equal(lab->model.screen, &group_guess_screen);
    assert_int_equal(rounds_field(&lab->model)->used, 0);
    submit_words(lab, "5");
    go_on_to(lab, &summary_screen);
    set_size(lab, 120, 40);
    assert_shows(lab, "How many are left?");
    assert_shows(lab, "Result: 0 orders");
    assert_shows(lab, "0 of your 1 guess");
    assert_int_equal(place_outage(&location, "retro", output, sizeof output), 0);
    assert_contains(output, "> How many are left?\n\n- Result");
    assert_contains(output, "Result: **0 orders** · Closest guess: A, B (42,274 orders off)");
    kill_lab(lab);
    place_remove(&location);
}

static void the_retro_keeps_the_choices_of_a_retired_question(void **)
{
    struct where location = place_make();
    struct progress *progress = open_good(&location);
    struct saved_attempt attempt = attempt_of("09-connections", NOW);
    struct saved_guess guess = guess_of(0, 2);
    char output[8192];
    attempt.meeting_ms = NOW;
    text_add(&TEXT(guess.lesson), attempt.lesson);
    text_add(&TEXT(guess.question), "stop");
    assert_true(progress_meeting(progress, &(struct saved_meeting){.started_ms = NOW}, NOW) &&
                progress_save(progress, &attempt, NOW) && progress_guess(progress, &guess));
    const struct saved_agenda agenda = {
        .meeting_ms = NOW, .people = 2, .lesson_count = 1, .lessons = {"09-connections"}};
    assert_true(progress_agenda(progress, &agenda, NOW));
    progress_close(progress);
    place_mark_as_old(&location);
    assert_int_equal(place_outage(&location, "retro --lang en", output, sizeof output), 0);
    assert_contains(output, "A: (3) 8,192\n");
    struct lab *lab = start_with_progress(&location, LANGUAGE_EN);
    type(lab, "gfY");
    assert_contains(host.copied, "How many get in?\n1. All 60,000\n");
    assert_contains(host.copied, "- A: (3) 8,192\n");
    kill_lab(lab);
    place_remove(&location);
}

static void a_link_opens_the_steps_for_a_reader_who_missed_the_meeting(void **)
{
    struct where location = place_make();
    struct lab *lab = start_with_progress(&location, LANGUAGE_EN);
    location_go(&lab->model, "#21-idempotency&step=settings");
    assert_string_equal(lab->model.screen->name, "work");
    assert_shows(lab, "Idempotency-Key");
    assert_hides(lab, "Lesson complete");
    assert_fits_everywhere(lab);
    assert_false(home_of(&lab->model)->done[flow_lesson_index(&lab->model)]);
    assert_false(progress_standing(lab->model.progress, "21-idempotency", &(struct standing){0}));

    location_go(&lab->model, "#explore=keep-alive&step=settings");
    assert_hides(lab, "save as Markdown");
    while (update_work(&lab->model))
        continue;
    assert_shows(lab, "On, 15 s idle limit: It suits calls between");
    assert_shows(lab, "save as Markdown");
    kill_lab(lab);
    place_remove(&location);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_summary_needs_no_progress_file),
        cmocka_unit_test(saving_overwrites_nothing_and_leaves_nothing_after_an_error),
        cmocka_unit_test(a_meeting_moves_to_another_machine_as_text),
        cmocka_unit_test(a_replaced_question_is_not_confused_with_its_successor),
        cmocka_unit_test(the_retro_keeps_the_choices_of_a_retired_question),
        cmocka_unit_test(a_link_opens_the_steps_for_a_reader_who_missed_the_meeting),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
