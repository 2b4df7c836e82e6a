/* Plays a level's tests in time slices, as the real screen does, and in --plain and as JSON. */
/* Tier: first, design. */
#include "tests/unit/fixtures/golden_canvas.h"
#include "tests/unit/fixtures/page_fixture.h"
#include "tests/unit/fixtures/play_plain.h"
#include "tests/unit/fixtures/progress_disk.h"
#include "tests/unit/fixtures/small_data_fixture.h"

static struct lab *start_sliced_run(const char *link)
{
    struct lab *lab = page_open(LANGUAGE_EN, 120, 40);
    location_go(&lab->model, link);
    lab->model.slices = true;
    press_keys(lab, KEYS_MAIN_BUTTON);
    return lab;
}

/* Unlike page_wait(), it leaves the verification undone. */
static void play_without_verifying(struct lab *lab)
{
    for (int frame = 0; frame < 1000 && drive_moving(&lab->model.drive); frame++) {
        drive_time(&lab->model, FRAME_NS);
        while (drive_work(&lab->model))
            ;
    }
}

static void the_replay_waits_before_its_fault_and_then_plays_the_failure(void **)
{
    struct lab *lab = start_sliced_run("#" PATH_BRIEF_ID "&level=3&changes=fix2,fix3");
    const struct attempt *attempt = &design_of(&lab->model)->attempt;
    play_without_verifying(lab);
    assert_in_range(now_ns(lab), 1, SECOND_NS - 1);
    assert_shows(lab, "waiting");
    assert_shows(lab, "○ Levels 1 to 2");
    press(lab, KEY_CODE_DOWN);
    assert_shows(lab, "The tests are still running.");
    assert_int_equal(attempt_get_test(attempt)->level, 3);

    while (update_work(&lab->model))
        ;
    assert_int_equal(attempt_get_test(attempt)->level, 1);
    assert_shows(lab, "○ Kept 1");
    assert_shows(lab, "Skip to the result");

    page_wait(lab, 10 * SECOND_NS);
    assert_int_equal(now_ns(lab), 2 * SECOND_NS);
    assert_shows(lab, "× Kept 1");
    assert_shows(lab, "✓ Kill 3");
    assert_shows(lab, "× Level 1: Kill 1");
    assert_shows(lab, "✓ Other earlier tests");
    assert_shows(lab, "Change the design");
    close_lab(lab);
}

static void the_replay_can_be_skipped_paused_and_played_again(void **)
{
    struct lab *lab = start_sliced_run("#" PATH_BRIEF_ID "&level=3&changes=fix1,fix2,fix3");
    press_keys(lab, KEYS_MAIN_BUTTON);
    page_wait(lab, 4 * FRAME_NS);
    assert_int_equal(now_ns(lab), 2 * SECOND_NS);
    assert_shows(lab, "✓ Levels 1 to 2");
    assert_shows(lab, "Review the design");

    press_keys(lab, " ");
    page_wait(lab, 4 * FRAME_NS);
    press_keys(lab, " ");
    page_wait(lab, 10 * SECOND_NS);
    assert_in_range(now_ns(lab), 1, SECOND_NS);

    /* The shared row plays the latest of the earlier levels. */
    press(lab, KEY_CODE_DOWN);
    assert_shows(lab, "Level 2: Kill 2");
    lab->model.screen->seek(&lab->model, 60 * SECOND_NS);
    page_wait(lab, 4 * FRAME_NS);
    assert_int_equal(now_ns(lab), 2 * SECOND_NS);

    press_keys(lab, KEYS_MAIN_BUTTON);
    assert_shows(lab, "Next level");
    close_lab(lab);
}

static void a_pass_shows_the_test_that_failed_last_time(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 40, 42);
    location_go(&lab->model, "#" PATH_BRIEF_ID "&level=3&changes=fix2,fix3");
    assert_false(run_design(lab));
    press_keys(lab, KEYS_MAIN_BUTTON KEYS_LEVEL_EARLIER KEYS_LEVEL_EARLIER "2");
    assert_true(run_design(lab));
    assert_shows(lab, "✓ Kept 1");
    assert_shows(lab, "before: ");
    close_lab(lab);
}

static void a_phones_menu_has_only_the_keys_that_work(void **)
{
    static const char *const steps[][2] = {{"", "e d y ] L "},
                                           {"e1", "u d y ] L "},
                                           {KEYS_ENTER, "Space e d y ] L "},
                                           {KEYS_ENTER, "u T d y ] L "},
                                           {"]]]", "e d y [ L "}};
    struct lab *lab = page_open(LANGUAGE_EN, 40, 42);
    open_stored_level(lab);
    for (size_t i = 0; i < sizeof steps / sizeof *steps; i++) {
        struct action rows[MENU_ROWS_MAX];
        char keys[LINE_BYTES] = "";
        struct text text = TEXT(keys);
        press_keys(lab, steps[i][0]);
        for (unsigned k = 0, count = lab->model.screen->list_menu(&lab->model, rows); k < count;
             k++)
            text_printf(&text, "%s ", rows[k].label);
        assert_string_equal(keys, steps[i][1]);
    }
    close_lab(lab);
}

static void a_design_that_cannot_be_stored_stays_open_with_a_warning(void **)
{
    struct where place = place_make();
    struct lab *lab = start_program(&place);
    const struct design *design = open_stored_level(lab);
    disk_fails_at(1, false);
    toggle_changes(lab, "a1");
    assert_shows(lab, "cannot write");

    press_keys(lab, KEYS_LEVEL_NEXT KEYS_LEVEL_PREVIOUS);
    assert_int_equal(design->levels.changes, parse_changes(design, "a1"));
    disk_fails_at(0, false);
    kill_program(lab);
    place_remove(&place);
}

static void plain_mode_opens_only_levels_that_exist(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    const struct design *design = open_stored_level(lab);
    ASSERT_PLAIN_PRINTS(lab, "level 5\nlevel 0\nlevel 4\n", "Type a level from 1 to 4.",
                        "Type a level from 1 to 4.", "evel 4 of 4");
    assert_int_equal(design->levels.level, 4);
    close_lab(lab);
}

static void the_command_reports_each_test_as_json(void **)
{
    static const char *const parts[] = {
        "\"level\":2,\"passed\":false,",
        "{\"text\":\"Kept 1\",\"held\":false,\"found\":",
        "\"broken_part\":\"cache1\",\"trial\":\"Kill 1\"",
        "{\"text\":\"Kept 2\",\"held\":true,\"found\":0,\"since_ns\":null,\"broken_part\":null,",
        "\"trial\":\"Kill 2\",\"level\":2,\"target\":null,\"passed\":true,",
        "\"trial\":\"Kill 1\",\"level\":1,\"target\":null,\"passed\":false,",
        "{\"text\":\"Kept 1\",\"passed\":false,",
        "\"component\":\"cache1\""};
    char output[8192];
    assert_int_equal(shell_run("\"$OUTAGE_PROGRAM\" brief " PATH_BRIEF_ID
                               " --level 2 --changes fix2 --json --lang en",
                               output, sizeof output),
                     1);
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
        if (!strstr(output, parts[i]))
            fail_msg("%s is missing in %s", parts[i], output);
    assert_null(strstr(output, "Kept 3"));
}

static void assert_screen(struct lab *lab, const char *name)
{
    view_render(&lab->model, &lab->canvas);
    assert_golden_canvas(&lab->canvas, name);
}

static void each_stage_of_a_level_has_its_screen(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    location_go(&lab->model, "#" PATH_BRIEF_ID "&level=4&changes=fix1,fix2,fix3,a4");
    assert_screen(lab, "level-story");
    press_keys(lab, KEYS_MAIN_BUTTON);
    assert_screen(lab, "level-failed");
    press_keys(lab, KEYS_MAIN_BUTTON "3" KEYS_LEVEL_HINT);
    assert_screen(lab, "level-changes");

    press_keys(lab, "32");
    assert_true(run_design(lab));
    page_resize(lab, 120, 30);
    assert_screen(lab, "level-passed");
    page_resize(lab, 80, 24);
    press_keys(lab, KEYS_MAIN_BUTTON);
    assert_screen(lab, "level-review");
    press_keys(lab, KEYS_MAIN_BUTTON);
    assert_int_equal(design_of(&lab->model)->stage, STAGE_ENDING);
    assert_screen(lab, "level-ending");
    close_lab(lab);
}

static void the_command_lists_only_the_failures_of_earlier_levels(void **)
{
    char output[8192];
    assert_int_equal(shell_run("\"$OUTAGE_PROGRAM\" brief " PATH_BRIEF_ID
                               " --level 3 --changes fix2,fix3 --lang en",
                               output, sizeof output),
                     1);
    assert_non_null(
        strstr(output, "Level 3: Kill 3\n  pass   Kept 3: 0\nLevel 1: Kill 1\n  FAIL   Kept 1: "));
    assert_null(strstr(output, "Kept 2"));
    assert_null(strstr(output, "The design passes."));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_replay_waits_before_its_fault_and_then_plays_the_failure),
        cmocka_unit_test(the_replay_can_be_skipped_paused_and_played_again),
        cmocka_unit_test(a_pass_shows_the_test_that_failed_last_time),
        cmocka_unit_test(a_phones_menu_has_only_the_keys_that_work),
        cmocka_unit_test(a_design_that_cannot_be_stored_stays_open_with_a_warning),
        cmocka_unit_test(plain_mode_opens_only_levels_that_exist),
        cmocka_unit_test(the_command_reports_each_test_as_json),
        cmocka_unit_test(each_stage_of_a_level_has_its_screen),
        cmocka_unit_test(the_command_lists_only_the_failures_of_earlier_levels)};
    return cmocka_run_group_tests(tests, use_small_levels, remove_small_data);
}
