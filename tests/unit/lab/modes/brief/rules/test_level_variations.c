/*
 * Varies every solution of "Grow a chat" by each change that its level knows, and requires a
 * declared cause with a component for every goal that then fails, at any level.
 */
/* Tier: ci, design, exhaustive, slow, cost=10. */
#include "tests/unit/fixtures/chat_levels_fixture.h"

static void every_failed_goal_has_a_cause(void **)
{
    for (uint32_t number = 1; number <= brief->levels->count; number++) {
        const struct level *level = levels_get(brief, number);
        unsigned designs = 0, failures = 0;
        for (uint32_t i = 0; i < level->design_count && level->designs[i].is_solution; i++) {
            for (uint32_t change = 0; change < brief->levels->change_count; change++) {
                if (!(levels_get_available(brief, number) & levels_bit(change)))
                    continue;
                failures += check_design_causes(
                    number, levels_toggle(brief, level->designs[i].changes, change));
                designs++;
            }
        }
        print_message("level %u: %u designs, %u failed goals\n", number, designs, failures);
        assert_true(failures > 0);
    }
}

/* Lettuce once asked the rebooted Sentinel first, and so wrote to the old master with this seed. */
static void level_5_keeps_its_counts_with_seed_4(void **)
{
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
