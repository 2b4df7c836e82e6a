/*
 * Varies every solution of "Grow a chat" by each change that its level knows, and requires a
 * declared cause with a component for every goal that then fails, at any level.
 */
#include "tests/unit/fixtures/chat_levels_fixture.h"

#include <stdlib.h>

static bool has_component(uint64_t changes, const char *name)
{
    char *world = levels_write_world(brief, changes), word[NAME_BYTES + 2] = "";
    text_printf(&TEXT(word), " %s ", name);
    const bool exists = strstr(world, word) != NULL;
    free(world);
    return exists;
}

static bool is_explained(const struct brief_goal *goal, uint64_t changes)
{
    for (enum language language = 0; language < LANGUAGES; language++)
        if (!goal->cause.sentence[language][0] || !goal->cause.mark[language][0] ||
            !goal->figure[language][0])
            return false;
    return goal->cause.declared && has_component(changes, goal->cause.component);
}

/* Returns the number of failed goals. */
static unsigned check_design(uint32_t level, uint64_t changes)
{
    struct brief_report *report =
        report_design(&(struct brief_options){.level = level, .changes = changes}, UINT32_MAX);
    char names[CHANGE_LIST_BYTES] = "";
    unsigned failures = 0;
    levels_append_names(&TEXT(names), brief, changes);

    for (const struct brief_test *test = report->tests; test < report->tests + report->test_count;
         test++) {
        assert_true(test->done);
        for (const struct brief_goal *goal = test->goals; goal < test->goals + test->goal_count;
             goal++) {
            failures += !goal->passed;
            if (!goal->passed && !is_explained(goal, changes))
                fail_msg("--level %u --changes %s: %s: \"%s\" has no cause", level, names,
                         test->title[LANGUAGE_EN],
                         brief->requirements[goal->requirement].description[LANGUAGE_EN]);
        }
    }
    brief_report_free(report);
    return failures;
}

static void every_failed_goal_has_a_cause(void **state)
{
    (void)state;
    for (uint32_t number = 1; number <= brief->levels->count; number++) {
        const struct level *level = levels_get(brief, number);
        unsigned designs = 0, failures = 0;
        for (uint32_t i = 0; i < level->design_count && level->designs[i].is_solution; i++) {
            for (uint32_t change = 0; change < brief->levels->change_count; change++) {
                if (!(levels_get_available(brief, number) & levels_bit(change)))
                    continue;
                failures +=
                    check_design(number, levels_toggle(brief, level->designs[i].changes, change));
                designs++;
            }
        }
        print_message("level %u: %u designs, %u failed goals\n", number, designs, failures);
        assert_true(failures > 0);
    }
}

/* Lettuce once asked the rebooted Sentinel first, and so wrote to the old master with this seed. */
static void level_5_keeps_its_counts_with_seed_4(void **state)
{
    (void)state;
    const struct level *level = levels_get(brief, 5);
    for (uint32_t i = 0; level->designs[i].is_solution; i++) {
        const struct brief_options options = {
            .level = 5, .changes = level->designs[i].changes, .seed = 4};
        brief_report_free(report_design(&options, UINT32_MAX));
        assert_true(result.passed);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(level_5_keeps_its_counts_with_seed_4),
                                       cmocka_unit_test(every_failed_goal_has_a_cause)};
    return cmocka_run_group_tests(tests, open_chat, close_chat);
}
