/* Checks that no level's design, pass or hint is lost to a replay, a kill or another window. */
/* Tier: first, design. */
#include "tests/unit/fixtures/small_data_fixture.h"

#include "lab/course/path/path_brief.h"
#include "lab/main/page_bridge.h"

static void assert_design(struct lab *lab, uint32_t level, const char *names)
{
    const struct design *design = design_of(&lab->model);
    assert_int_equal(design->levels.level, level);
    assert_int_equal(design->levels.changes, parse_changes(design, names));
}

/* Leaves the design on its review. */
static void pass_level(struct lab *lab, const char *toggled)
{
    toggle_changes(lab, toggled);
    assert_true(run_design(lab));
    press_keys(lab, KEYS_MAIN_BUTTON);
    assert_int_equal(design_of(&lab->model)->stage, STAGE_REVIEW);
}

static void passing_again_keeps_the_next_design(void **)
{
    struct where place = place_make();
    struct lab *lab = start_program(&place);
    open_stored_level(lab);
    pass_level(lab, "fix1");
    press_keys(lab, KEYS_MAIN_BUTTON);
    toggle_changes(lab, "a2");

    press_keys(lab, KEYS_LEVEL_PREVIOUS);
    pass_level(lab, "");
    press_keys(lab, KEYS_MAIN_BUTTON);
    assert_design(lab, 2, "fix1,a2");
    assert_shows(lab, "Your design for this level was kept");
    press_keys(lab, KEYS_LEVEL_UNDO);
    assert_design(lab, 2, "fix1");
    kill_program(lab);
    place_remove(&place);
}

static void two_windows_keep_each_others_levels(void **)
{
    struct where place = place_make();
    struct lab *first = start_program(&place), *second = start_program(&place);
    open_stored_level(first);
    open_stored_level(second);
    press_keys(second, KEYS_LEVEL_NEXT);
    toggle_changes(second, "b2");
    pass_level(first, "fix1");

    press_keys(first, KEYS_MAIN_BUTTON);
    assert_design(first, 2, "fix1,b2");
    press_keys(second, KEYS_LEVEL_PREVIOUS);
    assert_design(second, 1, "fix1");
    kill_program(first);
    kill_program(second);
    place_remove(&place);
}

static void a_second_window_does_not_replace_a_draft(void **)
{
    struct where place = place_make();
    struct lab *first = start_program(&place), *second = start_program(&place);
    open_stored_level(first);
    open_stored_level(second);
    toggle_changes(first, "a1");
    toggle_changes(second, "b1");
    assert_shows(second, "another window");
    assert_hides(first, "another window");
    kill_program(first);

    model_home(&second->model);
    open_stored_level(second);
    assert_design(second, 1, "a1");
    toggle_changes(second, "b1");
    assert_hides(second, "another window");
    kill_program(second);
    place_remove(&place);
}

static void a_pass_and_its_hints_survive_a_kill(void **)
{
    struct where place = place_make();
    struct lab *lab = start_program(&place);
    assert_false(path_read_levels(&lab->model).is_started);
    open_stored_level(lab);
    press_keys(lab, KEYS_LEVEL_CHANGE KEYS_LEVEL_HINT);
    pass_level(lab, "fix1");
    press_keys(lab, KEYS_MAIN_BUTTON KEYS_LEVEL_CHANGE KEYS_LEVEL_HINT KEYS_LEVEL_HINT);
    kill_program(lab);

    lab = start_program(&place);
    open_stored_level(lab);
    pass_level(lab, "fix2");
    kill_program(lab);

    lab = start_program(&place);
    const struct path_levels levels = path_read_levels(&lab->model);
    assert_int_equal(levels.count, SMALL_LEVEL_COUNT);
    assert_int_equal(levels.current, 2);
    assert_int_equal(levels.passed_count, 2);
    assert_string_equal(levels.levels[1].title.in[LANGUAGE_KO], "Crash");
    assert_true(!levels.levels[0].used_hints && levels.levels[1].used_hints);

    screen_enter(&lab->model, "briefs", 0);
    assert_shows(lab, "2 of 4 levels passed");
    const struct design *design = open_stored_level(lab);
    assert_int_equal(design->stage, STAGE_REVIEW);
    assert_true(attempt_has_passed(&design->attempt));
    kill_program(lab);
    place_remove(&place);
}

/* This user of 0.14.0 passed level 1, and then skipped level 2 after one change. */
static void the_passes_of_0_14_0_get_their_ticks(void **)
{
    static const char *const scripts[] = {"level 1\n1 fix1\n", "level 1\n1 fix1\n2 fix1\n",
                                          "level 2\n1 fix1\n2 fix1,a2\n",
                                          "level 3\n1 fix1\n2 fix1,a2\n3 fix1,fix2,a3\n"};
    struct where place = place_make();
    struct lab *lab = start_program(&place);
    for (size_t i = 0; i < sizeof scripts / sizeof *scripts; i++)
        assert_true(progress_design(lab->model.progress,
                                    &(struct saved_design){.brief = PATH_BRIEF_ID}, scripts[i],
                                    NOW + i));
    kill_program(lab);
    place_mark_as_old(&place);
    lab = start_program(&place);

    const struct path_levels levels = path_read_levels(&lab->model);
    assert_true(levels.levels[0].is_passed && levels.passed_count == 1);
    open_stored_level(lab);
    assert_design(lab, 3, "fix1,fix2,a3");
    kill_program(lab);
    place_remove(&place);
}

/* `marks` has a letter for each level: Passed, passed with Hints, or only a hint without a pass. */
static void assert_marks(const char *marks)
{
    struct where place = place_make();
    struct lab *lab = start_program(&place);
    for (uint32_t level = 1; level <= SMALL_LEVEL_COUNT; level++) {
        if (strchr("Hh", marks[level - 1]))
            assert_true(progress_level_store(lab->model.progress, PATH_BRIEF_ID, LEVEL_HINTED,
                                             level, "", NOW));
        if (strchr("PH", marks[level - 1]))
            assert_true(progress_level_store(lab->model.progress, PATH_BRIEF_ID, LEVEL_PASSED,
                                             level, "fix1", NOW));
    }

    char styled[2048] = "", list[2048], *rest = list;
    const struct path_levels levels = path_read_levels(&lab->model);
    const struct brief *brief = open_stored_level(lab)->brief;
    assert_int_equal(stored_levels_append_list(&TEXT(styled), &lab->model, brief, LANGUAGE_EN),
                     levels.passed_count);
    ui_unstyled(list, sizeof list, styled);

    for (int i = 0; i < SMALL_LEVEL_COUNT; i++) {
        const bool is_passed = strchr("PH", marks[i]) != NULL, used_hints = marks[i] == 'H';
        char expected[64] = "";
        text_printf(&TEXT(expected), "%s %d  Crash%s", is_passed ? "✓" : "○", i + 1,
                    used_hints ? "  with hints" : "");
        assert_string_equal(strsep(&rest, "\n"), expected);
        assert_int_equal(levels.levels[i].is_passed, is_passed);
        assert_int_equal(levels.levels[i].used_hints, used_hints);
    }
    kill_program(lab);
    place_remove(&place);
}

static void each_mark_is_on_its_own_level(void **)
{
    assert_marks("HPPP");
    assert_marks("PHP-");
    assert_marks("hP-H");
    assert_marks("-PhP");
}

static void each_listed_brief_has_its_own_status(void **)
{
    char output[1];
    assert_int_equal(shell_run("cd \"$OUTAGE_SOURCE/briefs\" && cp -r notifications sale-database "
                               "shop-sessions \"$OUTAGE_DATA/briefs\"",
                               output, sizeof output),
                     0);
    struct where place = place_make();
    struct lab *lab = start_program(&place);
    const struct saved_design designs[] = {
        {.brief = "sale-database", .passed = true, .won = 9000, .cents = 900},
        {.brief = "sale-database", .passed = true, .won = 5000, .cents = 500},
        {.brief = "sale-database", .passed = true, .won = 7000, .cents = 700},
        {.brief = "sale-database", .won = 1000, .cents = 100},
        {.brief = "shop-sessions", .won = 2000, .cents = 200}};
    for (size_t i = 0; i < sizeof designs / sizeof *designs; i++) {
        char script[32] = "";
        text_printf(&TEXT(script), "machine host-%zu\n", i);
        assert_true(progress_design(lab->model.progress, &designs[i], script, NOW + i));
    }

    screen_enter(&lab->model, "briefs", 0);
    const struct briefs *briefs = briefs_of(&lab->model);
    assert_int_equal(briefs->count, 4);
    for (uint32_t i = 0; i < briefs->count; i++) {
        const struct listed_brief *entry = &briefs->entries[i];
        const bool has_passed = strstr(entry->folder, "sale-database") != NULL;
        assert_int_equal(entry->number, i);
        assert_int_equal(entry->level_count, i == 0 ? SMALL_LEVEL_COUNT : 0);
        assert_int_equal(entry->has_passed, has_passed);
        assert_int_equal(entry->is_started, has_passed || strstr(entry->folder, "shop-sessions"));
        assert_int_equal(entry->best_cost.won, has_passed ? 5000 : 0);
        assert_int_equal(entry->best_cost.cents, has_passed ? 500 : 0);
    }
    kill_program(lab);
    place_remove(&place);
}

static void a_reload_returns_to_a_failed_run(void **)
{
    struct where place = place_make();
    struct lab *lab = start_program(&place);
    char address[LINE_BYTES];
    open_stored_level(lab);
    assert_false(run_design(lab));
    assert_true(location_address_add(&TEXT_CLEARED(address), &lab->model));
    kill_program(lab);

    lab = start_program(&place);
    location_go(&lab->model, address);
    assert_int_equal(design_of(&lab->model)->stage, STAGE_RUN);
    kill_program(lab);
    place_remove(&place);
}

int main(void)
{
    const struct CMUnitTest tests[] = {small_levels_test(a_reload_returns_to_a_failed_run),
                                       small_levels_test(passing_again_keeps_the_next_design),
                                       small_levels_test(two_windows_keep_each_others_levels),
                                       small_levels_test(a_second_window_does_not_replace_a_draft),
                                       small_levels_test(a_pass_and_its_hints_survive_a_kill),
                                       small_levels_test(each_mark_is_on_its_own_level),
                                       small_levels_test(each_listed_brief_has_its_own_status),
                                       small_levels_test(the_passes_of_0_14_0_get_their_ticks)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
