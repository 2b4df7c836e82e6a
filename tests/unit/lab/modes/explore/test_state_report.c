/* Compares the facts in Explore's generated captions with the simulated world. */
#include "sim/client/downtime.h"
#include "sim/machine/machine.h"
#include "sim/net/way.h"
#include "tests/unit/fixtures/explore_fixture.h"

#define PAIR_EXPERIMENT                                                                            \
    SMALL_WORLD                                                                                    \
    "set cache appendonly=yes\n"                                                                   \
    "control mode \"Mode\"\n"                                                                      \
    "value everysec \"everysec\"\n"                                                                \
    "value always \"always\" unlisted set cache appendfsync=always\n"                              \
    "action p \"Power cut\" power-cut redis-1\n"                                                   \
    "action x \"Crash\" kill cache && after 1s start cache\n"                                      \
    "action f \"Stall\" pause cache\n"                                                             \
    "action n \"Cut\" cut app-1 redis-1\n"                                                         \
    "action d \"Slow disk\" once set redis-1 fsync=100ms\n"                                        \
    "action-repair \"Repair the disk\" set redis-1 fsync=1ms\n"                                    \
    "view disk\n"                                                                                  \
    "measure orders.lost \"Lost\"\n"                                                               \
    "settle 3s\n"                                                                                  \
    "length 30s\n"

static struct explore_caption caption;

/* The keys take effect 2 s apart, from 2 s on. Returns the world at `now_ms`. */
static struct world *play_keys(struct lab *lab, const char *keys, uint64_t now_ms)
{
    struct explore *explore = explore_get_state(&lab->model);
    struct experiment_plan *plan = &explore->position.plan;
    plan->fault_count = 0;
    for (uint64_t i = 0; keys[i]; i++) {
        int action = keys[i] == 'r'
                         ? EXPERIMENT_REPAIR
                         : experiment_find_action(explore->experiment, (char[]){keys[i], 0});
        assert_true(plan_add_fault(plan, action, 2 * (i + 1) * SECOND_NS));
    }
    player_set_plans(&explore->player, explore->experiment, plan, 1, 0);
    player_seek(&explore->player, now_ms * MS_NS);
    finish_frame(lab);
    explore_make_frame_caption(&caption, &lab->model);
    return session_variant(explore->player.rows[0]->run.session, 0)->world;
}

static void assert_claim(const char *words, bool is_true)
{
    if ((strstr(caption.headline, words) || strstr(caption.detail, words)) != is_true)
        fail_msg("\"%s\" is %s: %s %s", words, is_true ? "missing" : "false", caption.headline,
                 caption.detail);
}

static void assert_caption_matches_world(struct world *world)
{
    const struct component *redis = component_at(world, component_find(world, "cache"));
    const struct component *app = component_at(world, component_find(world, "orders"));
    bool has_power = component_at(world, redis->machine)->up;
    bool is_cut = way_is_cut(world, app->machine, redis->machine);
    assert_claim("Redis has no power", !has_power);
    assert_claim("Redis is down", has_power && !redis->up);
    assert_claim("Redis is frozen", redis->up && redis->paused);
    assert_claim("cuts off Redis", redis->up && !redis->paused && is_cut);
    assert_claim("disk is slow",
                 redis->up && parameter_get(world, redis->machine, MACHINE_FSYNC) == 100 * MS_NS);
    assert_claim("No order succeeds", downtime_is_ongoing(world));
    assert_claim("Repair", false);
    if (downtime_is_ongoing(world)) {
        assert_claim("succeeding", false);
        assert_claim("responds", false);
    }
    if (downtime_is_ongoing(world) || !downtime_ns(world))
        assert_claim("downtime", false);
    if (!ledger_compute_total_loss(world).lost)
        assert_claim("were lost", false);
}

static void every_pair_of_actions_is_reported_truthfully(void **)
{
    struct lab *lab = open_experiment_text(PAIR_EXPERIMENT, 80, 24);
    for (const char *first = "pxfnd"; *first; first++)
        for (const char *second = "pxfndr"; *second; second++) {
            const char keys[] = {*first, *second, 0};
            assert_caption_matches_world(play_keys(lab, keys, 4900));
            assert_caption_matches_world(play_keys(lab, keys, 9000));
        }
    close_lab(lab);
}

static void a_repair_reports_the_fault_before_it(void **)
{
    struct lab *lab = open_experiment_text(PAIR_EXPERIMENT, 80, 24);
    char expected[128] = "";
    struct world *world = play_keys(lab, "dprr", 15000);
    text_printf(&TEXT(expected), "%d orders were lost in a power cut",
                (int)ledger_compute_total_loss(world).lost);
    assert_claim(expected, true);
    assert_claim("Orders are succeeding", true);
    close_lab(lab);
}

static void a_fault_without_traffic_is_not_called_harmless(void **)
{
    struct lab *lab =
        open_experiment_text(PAIR_EXPERIMENT "action 1 \"Quiet\" set orders rate=0/s\n", 80, 24);
    play_keys(lab, "1n", 7000);
    assert_claim("cannot reach Redis", true);
    assert_claim("responds", false);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_pair_of_actions_is_reported_truthfully),
        cmocka_unit_test(a_fault_without_traffic_is_not_called_harmless),
        cmocka_unit_test(a_repair_reports_the_fault_before_it)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
