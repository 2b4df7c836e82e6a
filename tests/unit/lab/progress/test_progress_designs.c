/* Tests saving, finding, exporting and merging the designs for briefs and named results. */
#include "tests/unit/fixtures/progress_fixture.h"

static void save_design(struct progress *progress, const char *script, bool passed, uint64_t won,
                        uint64_t now_ms)
{
    struct saved_design design = {.brief = "shop", .passed = passed, .won = won, .cents = won / 14};
    assert_true(progress_design(progress, &design, script, now_ms));
}

static struct saved_design find_design(struct progress *progress, enum design_choice which,
                                       const char *expected_script)
{
    struct saved_design design;
    char *script;
    assert_true(progress_design_find(progress, "shop", which, &design, &script));
    assert_string_equal(script, expected_script);
    free(script);
    return design;
}

static void import_progress(struct progress *to, struct progress *from)
{
    char error_text[300], *text = text_of(from);
    uint32_t added;
    assert_memory_equal(text, "outage-progress 5\n", 18);
    assert_true(progress_import(to, text, strlen(text), &added, LANGUAGE_EN, &TEXT(error_text)));
    free(text);
}

static void the_cheapest_passing_design_is_kept_after_later_drafts(void **)
{
    struct where location = place_make();
    struct progress *progress = open_good(&location);
    struct saved_design design;
    save_design(progress, "draft\n", false, 10000, NOW);
    assert_false(progress_design_find(progress, "shop", DESIGN_CHEAPEST_PASSED, &design, NULL));
    save_design(progress, "two\n", false, 20000, NOW);
    save_design(progress, "two\n", true, 20000, NOW);
    save_design(progress, "two\n", false, 20000, NOW + 50); /* The design keeps its earlier pass. */
    design = find_design(progress, DESIGN_LAST, "two\n");
    assert_true(design.passed);
    assert_true(design.kept_ms < NOW + 50);
    save_design(progress, "four\n", true, 40000, NOW + 60);
    save_design(progress, "# \"초안\"\n", false, 7000, NOW - 1000); /* The clock went backwards. */
    progress_close(progress);
    progress = open_good(&location);
    assert_false(find_design(progress, DESIGN_LAST, "# \"초안\"\n").passed);
    assert_int_equal(find_design(progress, DESIGN_CHEAPEST_PASSED, "two\n").cents, 20000 / 14);
    assert_false(progress_design_find(progress, "chat", DESIGN_LAST, &design, NULL));
    assert_false(progress_design_find(NULL, "shop", DESIGN_LAST, &design, NULL));
    progress_close(progress);
    place_remove(&location);
}

static void designs_and_results_of_two_computers_are_merged(void **)
{
    struct where first_location = place_make(), second_location = place_make();
    struct progress *first = open_good(&first_location), *second = open_good(&second_location);
    struct saved_result result = {"played", "01-plug", NOW, "gone", 370, "가"}, results[2];
    save_design(first, "two\n", true, 20000, NOW);
    save_design(second, "draft\n", false, 20000,
                NOW); /* This draft is saved at the same instant. */
    save_design(second, "four\n", true, 40000, NOW + 1);
    assert_true(progress_result(first, &result, NOW));
    result.number = 39;
    assert_true(progress_result(second, &result, NOW + 1));
    import_progress(first, second);
    import_progress(second, first);
    char *text = text_of(first), *second_text = text_of(second);
    assert_string_equal(text, second_text);
    assert_non_null(strstr(text, "passed=0 won=20000 cents=1428 script=\"draft\\n\""));
    find_design(second, DESIGN_CHEAPEST_PASSED, "two\n");
    find_design(first, DESIGN_LAST, "four\n");
    assert_int_equal(progress_results(first, "played", NULL, results, 2), 1);
    assert_int_equal(results[0].number, 39);
    assert_string_equal(results[0].words, "가");
    assert_int_equal(progress_results(first, "played", "02-other", NULL, 0), 0);
    free(text);
    free(second_text);
    progress_close(first);
    progress_close(second);
    place_remove(&first_location);
    place_remove(&second_location);
}

static void progress_files_of_released_versions_can_store_designs(void **)
{
    for (int format = 4; format <= 5; format++) {
        struct where location = place_make();
        char line[PATH_OF + 100], output[100];
        snprintf(line, sizeof line, "cp \"$OUTAGE_SOURCE\"/tests/released/progress-%d.db '%s'",
                 format, location.file);
        assert_int_equal(shell_run(line, output, sizeof output), 0);
        struct progress *progress = open_good(&location);
        save_design(progress, "two\n", true, 20000, NOW);
        find_design(progress, DESIGN_CHEAPEST_PASSED, "two\n");
        progress_close(progress);
        assert_int_equal(place_files(&location, "progress.db.version-", false), 1);
        place_remove(&location);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_cheapest_passing_design_is_kept_after_later_drafts),
        cmocka_unit_test(designs_and_results_of_two_computers_are_merged),
        cmocka_unit_test(progress_files_of_released_versions_can_store_designs),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
