/*
 * Tries the useless and the honest changes of tests/modes/lesson_fixes/shortcuts.tsv in every
 * lesson. An argument names another file in that format, and prints each row's text.
 */
/* Tier: ci, exhaustive, slow, cost=10. */
#include "lab/course/lesson/reading.h"
#include "tests/unit/fixtures/fix_shortcuts_fixture.h"

#define MIN_USELESS_CHANGES 3

static const char *table_path = OUTAGE_SOURCE_DIR "/tests/modes/lesson_fixes/shortcuts.tsv";
static bool is_custom_table;
static unsigned problem_count;

static void check_row(struct lab *lab, const char *commands, const char *expected)
{
    const struct trial *trial = run_typed_row(lab, commands);
    const char *verdict = name_verdict(table_of(lab), trial);
    const bool is_wrong = strcmp(verdict, expected) != 0;
    problem_count += is_wrong;
    if (is_wrong || is_custom_table)
        print_message("%s\t%s\t%s\t%s\t%s\n", is_wrong ? expected : "ok",
                      flow_of(&lab->model)->lesson->id, verdict, commands,
                      describe_row(lab, trial).text);
}

/* Returns the number of useless changes. The lesson's Fix step opens with its first row. */
static unsigned check_listed_rows(struct lab *lab, uint32_t index)
{
    char *file = reading_file(table_path, NULL, &(struct error){0});
    unsigned useless_count = 0;
    assert_non_null(file);
    for (char *rest = file, *line; (line = strsep(&rest, "\n")) != NULL;) {
        const char *lesson = strsep(&line, "\t"), *expected = strsep(&line, "\t");
        if (strcmp(lesson, home_of(&lab->model)->lessons[index]->id) != 0)
            continue;
        if (lab->model.screen != &fix_screen)
            skip_to_fix(lab, index);
        check_row(lab, line, expected);
        useless_count += strcmp(expected, "passes") != 0;
    }
    free(file);
    return useless_count;
}

/* The goals alone judge an option, so an unused host makes it a typed change. */
static void check_options_pass_when_typed(struct lab *lab)
{
    for (uint32_t i = 0; i < table_of(lab)->option_count; i++) {
        struct fix_table *table = table_of(lab);
        const struct change typed = {.sources = SOURCE_BIT(i), .custom = "machine unused"};
        table_queue(table, i + 1, false);
        while (table_work(table))
            ;
        if (table->trials[i + 1].state != TRIAL_PASSED)
            continue;

        const int row = fix_table_row(table, &typed);
        table_queue(table, (uint32_t)row, false);
        while (table_work(table))
            ;
        if (table->trials[row].state == TRIAL_PASSED)
            continue;
        print_message("%s, option %u: %s\n", flow_of(&lab->model)->lesson->id, i + 1,
                      describe_row(lab, &table->trials[row]).text);
        problem_count++;
    }
}

/* The `when` lines of the first `miss` must describe the lesson's own failure. */
static void check_no_change_is_explained(struct lab *lab)
{
    const struct fix_table *table = table_of(lab);
    char reason[4096] = "";
    fix_add_reason(&TEXT(reason), &lab->model, &table->trials[0]);
    if (!strstr(reason, "goal"))
        return;
    print_message("%s, no change: %s\n", flow_of(&lab->model)->lesson->id,
                  describe_row(lab, &table->trials[0]).text);
    problem_count++;
}

static void only_honest_changes_pass(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    for (uint32_t i = 0; i < home_of(&lab->model)->lesson_count; i++) {
        if (!is_lesson_tested(home_of(&lab->model)->lessons[i]->number))
            continue;
        const unsigned useless_count = check_listed_rows(lab, i);
        if (!is_custom_table) {
            assert_true(useless_count >= MIN_USELESS_CHANGES);
            check_no_change_is_explained(lab);
            check_options_pass_when_typed(lab);
        }
        model_home(&lab->model);
    }
    close_lab(lab);
    assert_int_equal(problem_count, 0);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(only_honest_changes_pass)};
    is_custom_table = argc > 1;
    if (is_custom_table)
        table_path = argv[1];
    return cmocka_run_group_tests(tests, NULL, NULL);
}
