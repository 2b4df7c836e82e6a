/* Tests saving, finding, exporting and merging the designs for briefs and named results. */
#include "tests/unit/fixtures/progress_fixture.h"

static void save_design(struct progress *progress, const char *script, bool passed, uint64_t won,
                        uint64_t now_ms)
{
    struct saved_design design = {.brief = "shop", .passed = passed, .won = won, .cents = won / 14};
    assert_true(progress_design(progress, &design, script, now_ms));
}

static struct saved_design found(struct progress *progress, enum design_choice which,
                                 const char *wanted)
{
    struct saved_design design;
    char *script;
    assert_true(progress_design_find(progress, "shop", which, &design, &script));
    assert_string_equal(script, wanted);
    free(script);
    return design;
}

static void import_progress(struct progress *to, struct progress *from)
{
    char words[300], *text = text_of(from);
    uint32_t added;
    assert_memory_equal(text, "outage-progress 4\n", 18);
    assert_true(progress_import(to, text, strlen(text), &added, LANGUAGE_EN, &TEXT(words)));
    free(text);
}

static void the_cheapest_that_passed_outlasts_later_drafts(void **state)
{
    (void)state;
    struct where place = place_make();
    struct progress *progress = open_good(&place);
    struct saved_design design;
    save_design(progress, "draft\n", false, 10000, NOW);
    assert_false(progress_design_find(progress, "shop", DESIGN_CHEAPEST_PASSED, &design, NULL));
    save_design(progress, "two\n", false, 20000, NOW);
    save_design(progress, "two\n", true, 20000, NOW);
    save_design(progress, "two\n", false, 20000, NOW + 50); /* The design keeps its earlier pass. */
    design = found(progress, DESIGN_LAST, "two\n");
    assert_true(design.passed);
    assert_true(design.kept_ms < NOW + 50);
    save_design(progress, "four\n", true, 40000, NOW + 60);
    save_design(progress, "# \"초안\"\n", false, 7000, NOW - 1000); /* The clock went backwards. */
    progress_close(progress);
    progress = open_good(&place);
    assert_false(found(progress, DESIGN_LAST, "# \"초안\"\n").passed);
    assert_int_equal(found(progress, DESIGN_CHEAPEST_PASSED, "two\n").cents, 20000 / 14);
    assert_false(progress_design_find(progress, "chat", DESIGN_LAST, &design, NULL));
    assert_false(progress_design_find(NULL, "shop", DESIGN_LAST, &design, NULL));
    progress_close(progress);
    place_remove(&place);
}

static void designs_and_results_of_two_computers_are_merged(void **state)
{
    (void)state;
    struct where here = place_make(), there = place_make();
    struct progress *one = open_good(&here), *other = open_good(&there);
    struct saved_result result = {"played", "01-plug", NOW, "gone", 370, "가"}, results[2];
    save_design(one, "two\n", true, 20000, NOW);
    save_design(other, "draft\n", false, 20000, NOW); /* This draft is saved at the same instant. */
    save_design(other, "four\n", true, 40000, NOW + 1);
    assert_true(progress_result(one, &result, NOW));
    result.number = 39;
    assert_true(progress_result(other, &result, NOW + 1));
    import_progress(one, other);
    import_progress(other, one);
    char *text = text_of(one), *same = text_of(other);
    assert_string_equal(text, same);
    assert_non_null(strstr(text, "passed=0 won=20000 cents=1428 script=\"draft\\n\""));
    found(other, DESIGN_CHEAPEST_PASSED, "two\n");
    found(one, DESIGN_LAST, "four\n");
    assert_int_equal(progress_results(one, "played", NULL, results, 2), 1);
    assert_int_equal(results[0].number, 39);
    assert_string_equal(results[0].words, "가");
    assert_int_equal(progress_results(one, "played", "02-other", NULL, 0), 0);
    free(text);
    free(same);
    progress_close(one);
    progress_close(other);
    place_remove(&here);
    place_remove(&there);
}

static void progress_files_of_released_versions_can_store_designs(void **state)
{
    (void)state;
    for (int format = 4; format <= 5; format++) {
        struct where place = place_make();
        char line[PATH_OF + 100], said[100];
        snprintf(line, sizeof line, "cp \"$OUTAGE_SOURCE\"/tests/released/progress-%d.db '%s'",
                 format, place.file);
        assert_int_equal(shell_run(line, said, sizeof said), 0);
        struct progress *progress = open_good(&place);
        save_design(progress, "two\n", true, 20000, NOW);
        found(progress, DESIGN_CHEAPEST_PASSED, "two\n");
        progress_close(progress);
        assert_int_equal(place_files(&place, "progress.db.version-", false), 1);
        place_remove(&place);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_cheapest_that_passed_outlasts_later_drafts),
        cmocka_unit_test(designs_and_results_of_two_computers_are_merged),
        cmocka_unit_test(progress_files_of_released_versions_can_store_designs),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
