/*
 * Runs designs of "Grow a chat". By default, these are only the reference designs.
 *
 * OUTAGE_HINTED_DESIGNS=50 also follows the hints from that many random designs, and
 * OUTAGE_ALL_DESIGNS=1 runs every combination of each level, the passing ones with three seeds.
 */
/* Tier: ci, design, costly, slow. */
#include "tests/unit/fixtures/chat_levels_fixture.h"

#include <stdlib.h>

#define MAX_HINTS 40

static unsigned long read_count(const char *variable)
{
    const char *value = getenv(variable);
    return value ? strtoul(value, NULL, 10) : 0;
}

static const struct brief_finding *find_failure(void)
{
    for (uint32_t i = 0; i < brief->requirement_count; i++)
        if (result.requirements[i].done && !result.requirements[i].passed)
            return &result.requirements[i];
    return NULL;
}

/* Stops at the first failure, as the screen does. */
static bool run_design(uint32_t level, uint64_t changes, uint64_t seed)
{
    char error[1024] = "";
    const struct brief_options options = {.level = level, .changes = changes, .seed = seed};
    struct brief_trying *evaluation =
        brief_evaluation_open(brief, NULL, &options, &result, &TEXT(error));
    assert_non_null(evaluation);

    while (!find_failure() && brief_evaluation_step(evaluation, 0, &TEXT(error)) == BRIEF_MORE)
        continue;
    brief_evaluation_close(evaluation);
    assert_string_equal(error, "");
    return result.passed;
}

static void print_design(const char *verdict, uint32_t level, uint64_t changes)
{
    char names[CHANGE_LIST_BYTES] = "";
    levels_append_names(&TEXT(names), brief, changes);
    print_message("%s: --level %u --changes %s\n", verdict, level, names);
}

static void the_reference_designs_pass(void **)
{
    for (uint32_t level = 1; level <= brief->levels->count; level++)
        assert_true(run_design(level, levels_get_reference(brief, level), 0));
}

static uint64_t draw_design(uint32_t level, uint64_t *random)
{
    uint64_t changes = 0;
    for (uint32_t i = 0; i < brief->levels->change_count; i++) {
        *random = *random * 6364136223846793005U + 1442695040888963407U;
        const uint64_t next = levels_toggle(brief, changes, i);
        if ((*random >> 40 & 1) && (levels_get_available(brief, level) & levels_bit(i)) &&
            levels_is_within_limit(brief, level, next))
            changes = next;
    }
    return changes;
}

static uint64_t follow_hint(uint32_t level, uint64_t changes, struct level_hint hint)
{
    assert_int_equal(hint.turns_on, !(changes & levels_bit((uint32_t)hint.change)));
    assert_true(levels_get_available(brief, level) & levels_bit((uint32_t)hint.change));
    changes = levels_toggle(brief, changes, (uint32_t)hint.change);
    assert_true(levels_is_within_limit(brief, level, changes));
    return changes;
}

/* Every declared cause is tried in turn, so this holds whatever a run would reveal. */
static void hints_end_at_a_declared_solution(void **)
{
    uint64_t random = 1;
    for (uint32_t round = 0, cause = 0; round < 600; round++) {
        const uint32_t level = 1 + round % brief->levels->count;
        const struct level *definition = levels_get(brief, level);
        uint64_t changes = draw_design(level, &random);
        for (int step = 0;; step++) {
            const struct level_hint hint =
                levels_choose_hint(brief, level, changes,
                                   &brief->levels->causes[cause++ % brief->levels->cause_count]);
            if (hint.change < 0)
                break;
            assert_true(step < MAX_HINTS);
            changes = follow_hint(level, changes, hint);
        }

        bool is_solution = false;
        for (uint32_t i = 0; i < definition->design_count; i++)
            is_solution |=
                definition->designs[i].is_solution && definition->designs[i].changes == changes;
        assert_true(is_solution);
    }
}

static void hints_lead_real_runs_to_a_pass(void **)
{
    const unsigned long count = read_count("OUTAGE_HINTED_DESIGNS");
    uint64_t random = 2;
    if (count == 0)
        skip();

    for (unsigned long round = 0; round < count; round++) {
        const uint32_t level = 1 + (uint32_t)round % brief->levels->count;
        uint64_t changes = draw_design(level, &random);
        int hints = 0;
        print_design("start", level, changes);
        for (; !run_design(level, changes, 0); hints++) {
            const struct brief_finding *failure = find_failure();
            if (failure && !failure->cause && failure->since_ns != TIME_NEVER)
                print_design("  no declared cause", level, changes);
            const struct level_hint hint =
                levels_choose_hint(brief, level, changes, failure ? failure->cause : NULL);
            assert_true(hint.change >= 0 && hints < MAX_HINTS);
            changes = follow_hint(level, changes, hint);
        }
        print_message("  passed after %d hints\n", hints);
    }
}

/* Returns false if the rows contain two changes that exclude each other. */
static bool combine_rows(const struct level *level, unsigned rows, uint64_t *changes)
{
    uint64_t chosen = 0;
    for (uint32_t i = 0; i < level->offer_count; i++) {
        if (!(rows >> i & 1))
            continue;
        chosen |= levels_bit(level->offers[i]);
        *changes = levels_toggle(brief, *changes, level->offers[i]);
    }
    return (*changes & chosen) == chosen;
}

static void no_pass_depends_on_the_seed(void **)
{
    if (!read_count("OUTAGE_ALL_DESIGNS"))
        skip();

    for (uint32_t number = 1; number <= brief->levels->count; number++) {
        const struct level *level = levels_get(brief, number);
        unsigned count = 0, passed = 0;
        for (unsigned rows = 0; rows < 1U << level->offer_count; rows++) {
            uint64_t changes = levels_get_reference(brief, number - 1);
            if (!combine_rows(level, rows, &changes) ||
                !levels_is_within_limit(brief, number, changes))
                continue;
            count++;
            if (!run_design(number, changes, 1))
                continue;

            passed++;
            print_design("pass", number, changes);
            assert_true(run_design(number, changes, 2));
            assert_true(run_design(number, changes, 3));
        }
        print_message("level %u: %u of %u pass\n", number, passed, count);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_reference_designs_pass),
                                       cmocka_unit_test(hints_end_at_a_declared_solution),
                                       cmocka_unit_test(hints_lead_real_runs_to_a_pass),
                                       cmocka_unit_test(no_pass_depends_on_the_seed)};
    return cmocka_run_group_tests(tests, open_chat, close_chat);
}
