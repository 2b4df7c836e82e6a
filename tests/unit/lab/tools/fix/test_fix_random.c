/*
 * Builds random systems with the add menu's plans, strikes them, and tries every fix. A plain run
 * must reproduce each row, and no row that helps may harm the system without its fault.
 *
 * OUTAGE_STATES is the number of systems, and OUTAGE_FIRST_SEED selects the first.
 * OUTAGE_PRINT_STATES=1 prints each world.
 */
#include "lab/tools/fix/candidates.h"
#include "lab/world_edit/add.h"
#include "lab/world_edit/world_writer.h"
#include "tests/unit/fixtures/dice.h"
#include "tests/unit/fixtures/fix_search_fixture.h"

#define SCRIPT_BYTES 16384

static struct dice dice;
static struct plan plan;
static char script[SCRIPT_BYTES];

static uint64_t read_option(const char *name, uint64_t fallback)
{
    const char *value = getenv(name);
    return value ? strtoull(value, NULL, 10) : fallback;
}

static void apply_plan(void)
{
    if (plan.refusal)
        return;
    char *merged = world_writer_merge(script, plan.lines);
    text_add(&TEXT_CLEARED(script), merged);
    free(merged);
}

static const struct world *build_world(struct session **session)
{
    session_close(*session);
    *session = opened(script);
    if (session_build(*session) == SESSION_FAILED)
        fail_msg("This system does not build:\n%s", script);
    return session_variant(*session, 0)->world;
}

static uint32_t draw_service(const struct world *world)
{
    uint32_t chosen = 0, count = 0;
    for (uint32_t id = 0; (id = component_next_in(world, id, ROLE_SERVICE)) != 0;)
        if (draw(&dice, ++count) == 0)
            chosen = id;
    return chosen;
}

/* A light load keeps the test short. At 4/s, a search also runs the healthy system itself, and at
 * 8/s it relies on the time before the fault. */
static void plan_light_load(const struct world *world)
{
    const char *rate = draw(&dice, 2) ? "rate=4/s" : "rate=8/s";
    plan_begin(&plan, world);
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT)) != 0;)
        plan_line(&plan, "set %s %s", name_of(world, id),
                  setting_is(world, id, "op", "ws") ? "connections=12 people=12" : rate);
}

static void add_fault(const struct world *world)
{
    static const char *const faults[][2] = {{"kill", "start"},          {"pause", "resume"},
                                            {"power-cut", "power-on"},  {"isolate", "heal"},
                                            {"fill-disk", "free-disk"}, {"destroy", NULL}};
    const uint32_t fault = draw(&dice, 6);
    uint32_t target = draw_service(world);
    if (fault >= 2)
        target = component_at(world, target)->machine;

    char lines[200];
    struct text text = TEXT(lines);
    text_printf(&text, "at 30s %s %s\n", faults[fault][0], name_of(world, target));
    if (faults[fault][1])
        text_printf(&text, "at 50s %s %s\n", faults[fault][1], name_of(world, target));
    strncat(script, lines, sizeof script - strlen(script) - 1);
}

static void build_system(uint64_t seed)
{
    static const enum addition_id starts[] = {ADD_WEB, ADD_WEB, ADD_CHAT, ADD_CACHE, ADD_QUEUE};
    struct session *session = NULL;
    dice.state = seed * UINT64_C(0x9e3779b97f4a7c15);
    script[0] = 0;
    plan_add(&plan, build_world(&session), starts[draw(&dice, 5)], "");
    apply_plan();
    for (uint32_t steps = 1 + draw(&dice, 5); steps > 0; steps--) {
        const struct world *world = build_world(&session);
        const uint32_t chosen = draw_service(world);
        enum addition_id addition = ADD_USERS;
        if (component_next(world, 0, KIND_CLIENT))
            addition = (enum addition_id)draw(&dice, ADDITION_COUNT);
        plan_add(&plan, world, addition, name_of(world, chosen));
        apply_plan();
    }

    plan_light_load(build_world(&session));
    apply_plan();
    add_fault(build_world(&session));
    session_close(session);
}

static double run_without_faults(const struct fix_scenario *scenario, const struct fix_row *row)
{
    struct plan *change = NULL;
    if (row)
        change = fix_candidate_plan((const struct fix_candidate *)row, scenario);
    const struct impact impact = run_plainly(fix_scenario_write(
        scenario, &(struct fix_variation){.plan = change, .omits_faults = true}));
    free(change);
    return impact_harm(&impact);
}

/* Returns the number of rows that help. */
static uint32_t check_search(const struct fix_search *search)
{
    const struct fix_result *result = fix_search_get_result(search);
    if (result->rejected)
        fail_msg("The change %s has no row in:\n%s", result->rejected->id, script);
    assert_true(result->has_baseline);
    assert_same_impact(run_plainly(fix_search_write_world(search, &result->baseline)),
                       result->baseline.impact);

    const double healthy_harm = run_without_faults(result->scenario, NULL);
    uint32_t count = 0;
    for (uint32_t i = 0; i < result->row_count; i++) {
        const struct fix_row *row = result->rows[i];
        assert_false(row->ran_away);
        assert_same_impact(run_plainly(fix_search_write_world(search, row)), row->impact);
        if (row->verdict != FIX_HELPS && row->verdict != FIX_TRADE)
            continue;

        count++;
        assert_true(row->is_confirmed);
        const double harm = run_without_faults(result->scenario, row);
        if (harm - healthy_harm >= 20 && harm - healthy_harm >= 0.1 * harm)
            fail_msg("The change %s harms this healthy system:\n%s", row->change->id, script);
    }
    return count;
}

static void every_row_is_true(void **)
{
    const uint64_t first = read_option("OUTAGE_FIRST_SEED", 4);
    uint32_t helpful_rows = 0;
    const uint64_t end = first + read_option("OUTAGE_STATES", 1);
    /* Many faults hurt nobody, so the test goes on until it has checked a row that helps. */
    for (uint64_t seed = first; seed < end || !helpful_rows; seed++) {
        assert_true(seed < end + 20);
        build_system(seed);
        if (read_option("OUTAGE_PRINT_STATES", 0))
            printf("# Seed %d\n%s\n", (int)seed, script);
        struct fix_search *search = complete_search(script, NULL);
        helpful_rows += check_search(search);
        fix_search_close(search);
    }
    printf("%u rows helped.\n", helpful_rows);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(every_row_is_true)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
