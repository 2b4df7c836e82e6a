/*
 * Tests what the Fix step saves, and the same step in --plain mode, which shares the saved changes.
 */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/fix_skeleton.h"
#include "tests/unit/fixtures/play_plain.h"
#include "tests/unit/fixtures/progress_fixture.h"

#include "lab/course/lesson/reading.h"
#include "lab/modes/lesson/flow/save.h"

static uint64_t fixed_clock(void)
{
    return NOW;
}

static struct lab *open_with_progress(const struct where *location)
{
    struct lab *lab = page_open(LANGUAGE_EN, 120, 40);
    save_open(&lab->model, progress_open(location->file, NOW), fixed_clock);
    return lab;
}

static void close_with_progress(struct lab *lab)
{
    progress_close(lab->model.progress);
    close_lab(lab);
}

static void tried_rows_are_restored_and_stored_commands_still_accumulate(void **)
{
    struct where location = place_make();
    struct lab *lab = open_with_progress(&location);
    skip_to_fix(lab, 0);
    run_option(lab, 2);
    submit(lab, "a3");
    submit(lab, ":set cache save=\"1 1\"");
    close_with_progress(lab);

    lab = open_with_progress(&location);
    flow_open(&lab->model, 0);
    char *output = play_plain(lab, "1\nset cache appendfsync=no\n9\n");
    assert_non_null(
        strstr(output, "Changes: set cache appendonly=yes, set cache appendfsync=no\n"));
    free(output);
    close_with_progress(lab);

    lab = open_with_progress(&location);
    flow_open(&lab->model, 0);
    assert_row(lab, AOF, "✓ ");
    assert_row(lab, RDB, "× ");
    assert_row(lab, "Options 2 + 3", "× ");
    assert_row(lab, "set cache save=\"1 1\"", "✓ ");
    assert_row(lab, "Your earlier changes", "× ");
    close_with_progress(lab);
    place_remove(&location);
}

static void a_stored_row_is_never_restored_as_a_different_option(void **)
{
    struct where location = place_make();
    struct lab *lab = open_with_progress(&location);
    skip_to_fix(lab, 0);
    run_option(lab, 1);
    submit(lab, "3a2");
    close_with_progress(lab);

    folder_change_both(&skeleton, "set cache appendonly=yes  #",
                       "set redis-1 cores=2  # New option\nset cache appendonly=yes  #");
    folder_change_both(&skeleton, "set cache save=\"60 1\"", "set cache save=\"1 1\"");
    lab = open_with_progress(&location);
    flow_open(&lab->model, 0);
    assert_int_equal(fix_of(&lab->model)->selected, 0);
    assert_row(lab, "New option", "?");
    assert_row(lab, AOF, "✓ ");
    assert_row(lab, RDB, "?");
    assert_row(lab, MEMORY, "× ");
    assert_int_equal(table_of(lab)->trial_count, 5); /* The combination has lost an option. */
    close_with_progress(lab);
    place_remove(&location);
}

static void a_named_option_survives_a_change_to_its_commands(void **)
{
    struct where location = place_make();
    folder_change_both(&skeleton, "set cache appendonly=yes  #",
                       "set redis-1 cores=2  # Cores\nname cores\n"
                       "set redis-1 fsync=2ms  # Disk\nname disk\nset cache appendonly=yes  #");
    struct lab *lab = open_with_progress(&location);
    skip_to_fix(lab, 0);
    run_option(lab, 1);
    submit(lab, "a3");
    close_with_progress(lab);

    folder_change_both(&skeleton, "cores=2  #", "cores=3  #");
    lab = open_with_progress(&location);
    flow_open(&lab->model, 0);
    assert_row(lab, "Cores", "× ");
    assert_row(lab, "Options 1 + 3", "✓ ");
    close_with_progress(lab);

    lab = open_with_progress(&location);
    flow_open(&lab->model, 0);
    char *output = play_plain(lab, "option disk+cores\noption core\n9\n");
    assert_non_null(
        strstr(output, "no option named `core`.\nNames for `option NAME`: cores (1), disk (2)\n"));
    assert_non_null(strstr(output, "Changes: set redis-1 cores=3, set redis-1 fsync=2ms\n"));
    free(output);
    close_with_progress(lab);
    place_remove(&location);
}

/* Both options set `save`, so the one that applies last decides the verdict. */
static void a_stored_combination_keeps_its_order_when_options_move(void **)
{
    static const char frequent[] = "set cache save=\"1 1\"  # Frequent\n";
    struct where location = place_make();
    char line[LINE_BYTES];
    text_printf(&TEXT(line), "%sset cache appendonly=yes  #", frequent);
    folder_change_both(&skeleton, "set cache appendonly=yes  #", line);
    struct lab *lab = open_with_progress(&location);
    skip_to_fix(lab, 0);
    run_option(lab, 1);
    submit(lab, "a3");
    assert_row(lab, "Options 1 + 3", "× ");
    close_with_progress(lab);

    folder_change_both(&skeleton, "save=\"60 1\"  #", "save=\"1 1\"  #");
    folder_change_both(&skeleton, frequent, "set cache save=\"60 1\"  # Rare\n");
    lab = open_with_progress(&location);
    flow_open(&lab->model, 0);
    const struct trial *combined = &table_of(lab)->trials[5];
    char *commands = table_commands(table_of(lab), &combined->change);
    assert_string_equal(commands, "set cache save=\"1 1\" && set cache save=\"60 1\"");
    assert_int_equal(combined->state, TRIAL_FAILED);
    free(commands);
    close_with_progress(lab);
    place_remove(&location);
}

/* The file has three tried options, of which the lesson still offers only the first. */
static void rows_saved_by_a_released_version_map_to_the_same_options(void **)
{
    struct where location = place_make();
    struct lab *lab = open_with_progress(&location);
    char error_text[LINE_BYTES] = "";
    const char *file =
        "outage-progress 2\nattempt lesson=\"01-plug\" "
        "started=2026-12-29T00:21:56.038Z step=5 seed=7 meeting=- "
        "lines=\"# tried @f18b2173,@f894b0a5,@a630f3fe\\n\" changed=2026-12-29T00:22:26.944Z\n";
    assert_true(progress_import(lab->model.progress, file, strlen(file), &(uint32_t){0},
                                LANGUAGE_EN, &TEXT(error_text)));
    flow_open(&lab->model, lesson_numbered(lab, 1));
    assert_row(lab, "More memory", "× ");
    assert_row(lab, "Snapshot after 3 s", "?");
    assert_row(lab, "AOF, fsync every second", "?");
    assert_row(lab, "AOF, fsync always", "?");
    close_with_progress(lab);
    place_remove(&location);
}

/* 0.7.0 stored option numbers, which may mean other options now. */
static void only_the_typed_rows_of_0_7_0_are_restored(void **)
{
    struct where location = place_make();
    struct lab *lab = open_with_progress(&location);
    struct saved_attempt attempt = {.started_ms = NOW,
                                    .step = STEP_VARY,
                                    .lines = "# tried 2,1+3,0 set cache save=\"1 1\"\n"
                                             "# tried 1 set cache appendfsync=no\n"};
    text_add(&TEXT(attempt.lesson), home_of(&lab->model)->lessons[0]->id);
    assert_true(progress_save(lab->model.progress, &attempt, NOW));
    flow_open(&lab->model, 0);
    assert_int_equal(flow_of(&lab->model)->step, STEP_VARY);
    assert_row(lab, RDB, "?");
    assert_row(lab, "set cache save=\"1 1\"", "✓ ");
    assert_int_equal(table_of(lab)->trial_count, 5);
    close_with_progress(lab);
    place_remove(&location);
}

/* Lesson 12's servers had one target in 0.11.0, and no option can repair this command. */
static void a_stored_command_that_no_longer_applies_asks_for_a_correction(void **)
{
    struct where location = place_make();
    struct lab *lab = open_with_progress(&location);
    const struct saved_attempt attempt = {.lesson = "12-spof",
                                          .started_ms = NOW,
                                          .step = STEP_VARY,
                                          .lines = "# tried 0 set chat-1 calls=cache-2\n"};
    assert_true(progress_save(lab->model.progress, &attempt, NOW));

    flow_open(&lab->model, lesson_numbered(lab, 12));
    for (uint32_t i = 1; i < table_of(lab)->trial_count; i++)
        press(lab, KEY_CODE_DOWN);
    assert_shows(lab, "Correct the command");
    assert_hides(lab, "Combine it");
    close_with_progress(lab);
    place_remove(&location);
}

static void a_custom_fix_outlives_the_attempt(void **)
{
    struct where location = place_make();
    struct lab *lab = open_with_progress(&location);
    skip_to_fix(lab, 0);
    run_option(lab, 2);
    submit(lab, ":set cache save=\"1 1\"");
    submit(lab, ":set redis-1 cores=2");
    type(lab, "]");
    assert_true(flow_of(&lab->model)->completed);
    close_with_progress(lab);

    lab = open_with_progress(&location);
    skip_to_fix(lab, 0);
    assert_row(lab, RDB, "?");
    assert_row(lab, "set cache save=\"1 1\"", "✓ ");
    assert_hides(lab, "cores=2");
    close_with_progress(lab);
    place_remove(&location);
}

static void plain_mode_prints_the_config_lines(void **)
{
    remove_lines("real ");
    folder_change_both(&skeleton, "set cache save=\"60 1\"",
                       "real \"appendonly yes\"\nset cache save=\"60 1\"");
    struct lab *lab = open_fix(1, 80, 24);
    char *output = play_plain(lab, "");
    assert_non_null(strstr(output, "Config or code:\n- " AOF ": appendonly yes\nGoal"));
    free(output);
    close_lab(lab);
}

static void plain_mode_accumulates_changes_and_runs_them_on_an_empty_line(void **)
{
    struct lab *lab = open_fix(1, 80, 24);
    ASSERT_PLAIN_PRINTS(
        lab, "v\n3\n\n0\nh\nv\nset cache appendfsync=no\n\nset cache appendfsync=everysec\n\n\n",
        "Try a fix or read a hint first", "Failed.\nA power cut wipes memory", "Changes: none",
        "two kinds of file", "Changes: set cache appendonly=yes\n",
        "Changes: set cache appendonly=yes, set cache appendfsync=no\nFailed.",
        "Passed.\nMeets every goal.", "p99 latency below 5 ms: 1 ms", "Check your own Redis.");
    close_lab(lab);
}

static void plain_mode_combines_options_and_stores_its_rows(void **)
{
    struct where location = place_make();
    struct lab *lab = open_with_progress(&location);
    skip_to_fix(lab, 0);
    ASSERT_PLAIN_PRINTS(lab, "1+7\n2 + 1\n\n1\n2\n\n", "There is no option 7.",
                        "Changes: set cache appendonly=yes, set cache save=\"60 1\"\nPassed.",
                        "Changes: set cache save=\"60 1\"\nFailed.");
    close_with_progress(lab);

    lab = open_with_progress(&location);
    flow_open(&lab->model, 0);
    assert_row(lab, AOF, "✓ ");
    assert_row(lab, RDB, "× ");
    assert_row(lab, "Options 1 + 2", "✓ ");
    close_with_progress(lab);
    place_remove(&location);
}

static void plain_mode_explains_a_refused_option_as_the_screen_does(void **)
{
    folder_change_both(&skeleton, "set cache save=\"60 1\"", "machine spare");
    folder_change_both(&skeleton, "set redis-1 ram=8GiB &&", "set spare ram=8GiB &&");
    struct lab *lab = open_fix(1, 80, 24);
    ASSERT_PLAIN_PRINTS(lab, "3\n\n1+2+3\n\n", "Failed.\nThis change cannot be applied", "`spare`",
                        "Passed.");
    close_lab(lab);
}

static void plain_mode_needs_a_choice_and_ends_on_the_best_fix(void **)
{
    struct lab *lab = open_fix(1, 80, 24);
    ASSERT_PLAIN_PRINTS(lab, "\n3\n\n\n", "Result\n  No change ", "   fail\n",
                        "Option 1 is selected", "Failed.", "  2 " RDB, "   fail\n* 3 " MEMORY,
                        "Best fix: " AOF "\nThe AOF reaches the disk", "Check your own Redis.");
    close_lab(lab);
}

static void an_unlisted_option_works_by_name_and_is_restored(void **)
{
    struct where location = place_make();
    struct lab *lab = open_with_progress(&location);
    skip_to_fix(lab, lesson_numbered(lab, 9));
    assert_hides(lab, "Limit connections");
    ASSERT_PLAIN_PRINTS(lab, "option max-connections\n\n", "The connected users are served");
    close_with_progress(lab);

    lab = open_with_progress(&location);
    flow_open(&lab->model, lesson_numbered(lab, 9));
    run_option(lab, 7);
    assert_row(lab, "Limit connections", "× ");

    skip_to_fix(lab, lesson_numbered(lab, 8));
    ASSERT_PLAIN_PRINTS(lab, "3\n\n", "Passed.\nThe retry succeeds");
    close_with_progress(lab);

    lab = open_with_progress(&location);
    flow_open(&lab->model, lesson_numbered(lab, 8));
    assert_row(lab, "Retry once", "✓ ");
    assert_row(lab, "15 s idle limit", "100 ms");
    assert_row(lab, "Never reuse", "200 ms");
    close_with_progress(lab);
    place_remove(&location);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(rows_saved_by_a_released_version_map_to_the_same_options),
        ON_SKELETON(a_stored_combination_keeps_its_order_when_options_move),
        ON_SKELETON(tried_rows_are_restored_and_stored_commands_still_accumulate),
        ON_SKELETON(a_stored_row_is_never_restored_as_a_different_option),
        ON_SKELETON(a_named_option_survives_a_change_to_its_commands),
        ON_SKELETON(only_the_typed_rows_of_0_7_0_are_restored),
        ON_SKELETON(a_custom_fix_outlives_the_attempt),
        ON_SKELETON(plain_mode_needs_a_choice_and_ends_on_the_best_fix),
        cmocka_unit_test(an_unlisted_option_works_by_name_and_is_restored),
        ON_SKELETON(plain_mode_prints_the_config_lines),
        ON_SKELETON(plain_mode_combines_options_and_stores_its_rows),
        ON_SKELETON(plain_mode_explains_a_refused_option_as_the_screen_does),
        ON_SKELETON(plain_mode_accumulates_changes_and_runs_them_on_an_empty_line),
        cmocka_unit_test(a_stored_command_that_no_longer_applies_asks_for_a_correction),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
