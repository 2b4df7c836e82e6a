/* Tests what a live row records, and how the player keeps its rows on one clock. */
#include "lab/app/clock/task.h"
#include "tests/unit/fixtures/player_fixture.h"

#ifdef __GLIBC__
#include <malloc.h>
#endif

#define SHOP TINY_SHOP WITH_SLOW_DISK
#define WITH_PAUSES                                                                                \
    "action p \"Pause\" pause cache for 1s\n"                                                      \
    "action b \"Blip\" pause cache for 300ms\n"

/* --- Samples ---------------------------------------------------------------------------------- */

static void a_row_is_sampled_twice_a_second(void **)
{
    open_player(SHOP "plot capacity cache.keys \"Keys\" of=orders.sent\n"
                     "plot capacity orders.acked \"Orders\" of=70\n"
                     "plot capacity redis-1.cpu \"CPU\"\n"
                     "plot capacity redis-1.cpu \"CPU\" of=70\n"
                     "plot capacity redis-1.cpu \"CPU\" of=orders.sent\n"
                     "plot capacity nobody.keys \"Keys\"\n"
                     "plot lost none\n",
                "x@1s");
    const int64_t totals[] = {10, 70, 100 * PERCENT_ONE, 70 * PERCENT_ONE, 10, UI_NO_VALUE};
    seek_to(1600);
    const struct live_row *row = seek_to(1200);
    assert_int_equal(row->shown_sample_count, 2);
    assert_int_equal(row->samples[0].time_ns, 500 * MS_NS);
    assert_int_equal(row->samples[0].values[1], 5);
    assert_int_equal(row->samples[1].offered, 10);
    assert_memory_equal(row->samples[1].totals, totals, sizeof totals);
    assert_true(row->latest.values[5] == UI_NO_VALUE && row->latest.values[6] == UI_NO_VALUE);
    assert_int_equal(row->latest.time_ns, 1200 * MS_NS);
    assert_int_equal(row->latest.status[STATUS_LOST], 10);
    assert_int_equal(row->shown.result.damage.lost, 10);
}

/* Returns an x for each sample that is down, and ends with the present. */
static const char *describe_outages(uint64_t time_ms)
{
    const struct live_row *row = seek_to(time_ms);
    struct text text = TEXT_CLEARED(tiny.text);
    for (uint32_t i = 0; i < row->shown_sample_count; i++)
        text_add(&text, row->samples[i].is_down ? "x" : ".");
    text_add(&text, row->latest.is_down ? " x" : " .");
    return tiny.text;
}

#define BUSY_SHOP SHOP WITH_PAUSES "set orders rate=20/s connections=20\n"

static void a_silence_after_a_fault_is_an_outage_unless_it_ends_soon(void **)
{
    open_player(BUSY_SHOP, "b@1250ms");
    assert_string_equal(describe_outages(1500), "..x x");
    assert_string_equal(describe_outages(2000), ".... .");
    set_plans("p@750ms");
    assert_string_equal(describe_outages(2500), ".xx.. .");
}

static void an_outage_of_one_sample_stays_marked(void **)
{
    open_player(BUSY_SHOP, "x@700ms r@1100ms");
    assert_string_equal(describe_outages(2000), ".x.. .");
}

static void a_short_silence_without_a_recent_fault_is_no_outage(void **)
{
    open_player(BUSY_SHOP "at 250ms pause cache for 300ms\nat 1750ms pause cache for 300ms\n",
                "d@1s");
    assert_string_equal(describe_outages(500), ". .");
    assert_string_equal(describe_outages(1999), "... x");
    assert_string_equal(describe_outages(2000), ".... .");
}

/* --- Outcomes --------------------------------------------------------------------------------- */

/* Lists the ms at which phases begin, each with what is then true of the outcome. */
static const char *describe_phases(const char *source, const char *plan, uint64_t end_ms)
{
    open_player(source, plan);
    struct live_row *row = player.rows[0];
    const struct live_outcome *outcome = &row->outcome;
    struct text text = TEXT_CLEARED(tiny.text);
    /* Steps of 40 ms show that only the ticks decide. */
    for (uint64_t time_ns = 0; time_ns <= end_ms * MS_NS; time_ns += 40 * MS_NS)
        while (!live_row_has_reached(row, time_ns)) {
            const struct live_outcome before = *outcome;
            assert_true(live_row_step(row, time_ns, 0));
            if (outcome->phase_number == before.phase_number &&
                outcome->is_settled == before.is_settled)
                continue;
            text_printf(&text, "%s%u%s%s%s%s", tiny.text[0] ? ", " : "",
                        (unsigned)(row->reached_ns / MS_NS), outcome->phase ? " phase" : "",
                        outcome->has_recovered ? " recovered" : "",
                        outcome->is_concluded ? " concluded" : "",
                        outcome->is_settled ? " settled" : "");
        }
    return tiny.text;
}

/* In these runs, Redis becomes ready before the first tick, at 100 ms. */
static void phases_begin_on_ticks_that_count_from_the_fault(void **)
{
    assert_string_equal(describe_phases(SHOP WITH_PHASE, "x@1010ms", 3100),
                        "100, 1010, 1310 phase, 1810, 3010 concluded settled");
    assert_string_equal(describe_phases(SHOP "moment 500ms\nsettle 750ms\n", "d@1s", 2000),
                        "100, 1000, 1500 concluded, 1750 concluded settled");
}

static void an_until_line_ends_each_fault_early(void **)
{
    assert_string_equal(describe_phases(SHOP "until \"orders.acked >= 3\"\n", "d@1s", 1200),
                        "50, 300 concluded settled, 1000, 1050 concluded settled");
}

#define RECOVERING_SHOP SHOP WITH_PAUSES "moment recovery\nsettle 3s\n"

static void recovery_concludes_after_a_calm_second_and_a_half(void **)
{
    assert_string_equal(describe_phases(RECOVERING_SHOP, "p@200ms", 3000),
                        "100, 200, 1200, 1300 recovered, 2700 recovered concluded");
    assert_string_equal(describe_phases(RECOVERING_SHOP, "d@200ms", 3200),
                        "100, 200, 3200 concluded settled");
}

static void recovery_waits_for_a_phase_and_for_delayed_commands(void **)
{
    assert_string_equal(describe_phases(RECOVERING_SHOP "phase if=\"orders.sent < 30\" \"Wait.\"\n",
                                        "p@200ms", 3000),
                        "200 phase, 3000 recovered concluded");
    assert_string_equal(
        describe_phases(RECOVERING_SHOP
                        "action t \"Twice\" pause cache for 1s && after 2750ms pause cache\n"
                        "settle 4s\n",
                        "t@200ms", 3400),
        "100, 200, 1200, 1300 recovered, 3000 recovered concluded, 3400");
}

static void a_repair_and_failed_requests_count_as_impact(void **)
{
    assert_string_equal(describe_phases(RECOVERING_SHOP "phase if=\"orders.sent < 6\" \"Wait.\"\n",
                                        "d@200ms r@300ms", 2000),
                        "200 phase, 300 phase, 600, 2000 concluded");
    /* One order fails, which the samples at 1 s and 1.5 s report until the next one at 2 s. */
    describe_phases(RECOVERING_SHOP, "x@740ms r@800ms", 2200);
    assert_int_equal(player.rows[0]->outcome.last_impact_ns, 1900 * MS_NS);
}

static void a_settled_condition_lapses_for_good(void **)
{
    open_player(SHOP "settle 1s\nheadline after=d if=\"orders.sent != 20\" if=\"orders.sent > 50\" "
                     "if=\"orders.sent > 0\" \"Done.\"\n",
                "d@0s");
    const struct live_outcome *outcome = &seek_to(900)->shown_outcome;
    assert_false(outcome->settled_conditions[0]);
    seek_to(1990);
    assert_memory_equal(outcome->settled_conditions, ((bool[]){true, false, true}), 3);
    assert_false(outcome->lapsed_conditions[0]);
    seek_to(3000);
    assert_memory_equal(outcome->lapsed_conditions, ((bool[]){true, false, false}), 3);
    assert_false(seek_to(900)->shown_outcome.is_settled);
}

static void the_shown_phase_is_current_between_ticks(void **)
{
    open_player(SHOP WITH_PHASE, "x@200ms");
    assert_non_null(seek_to(460)->shown_outcome.phase);
}

static void a_delayed_command_may_fail_only_after_a_second_fault(void **)
{
    open_player(SHOP "action t \"Twice\" kill cache && after 200ms pause cache\n",
                "t@100ms d@200ms");
    assert_null(seek_to(500)->shown.result.error.id);
    set_plans("t@100ms");
    player_play(&player, SECOND_NS);
    assert_non_null(seek_to(600)->shown.result.error.id);
    assert_int_equal(player.shown_ns, 500 * MS_NS);
    assert_false(player.is_playing || player_awaits_result(&player));
}

/* --- Rows ------------------------------------------------------------------------------------- */

static void a_row_keeps_running_while_its_past_is_the_same(void **)
{
    static const struct {
        const char *plan;
        bool is_kept;
    } changes[] = {{"d@100ms", true},
                   {"d@100ms x@300ms", true},
                   {"d@100ms x@299ms", false},
                   {"x@100ms", false},
                   {"disk=aof d@100ms", false}};
    for (size_t i = 0; i < sizeof changes / sizeof *changes; i++) {
        open_player(SHOP, "d@100ms");
        seek_to(300);
        set_plans(changes[i].plan);
        assert_int_equal(live_row_get_time_ns(player.rows[0]), 300 * MS_NS * changes[i].is_kept);
        assert_int_equal(player.rows[0]->shown.state,
                         changes[i].is_kept ? EXPLORE_ROW_DONE : EXPLORE_ROW_QUEUED);
        assert_ptr_equal(player.stale_snapshot, changes[i].is_kept ? NULL : player.snapshot);
        assert_int_equal(player.snapshot->current.now_ns, 300 * MS_NS);
        assert_false(player_shows_all_rows(&player));
        assert_int_equal(finish_work(), 1);
        assert_true(player_shows_all_rows(&player));
        assert_int_equal(player.rows[0]->shown.plan.fault_count,
                         parse_plan(changes[i].plan).fault_count);
        assert_null(player.stale_snapshot);
    }
}

static void selecting_another_row_changes_the_picture_at_once(void **)
{
    enum { CRASH = 1, SLOW_DISK = 2, LATEST = 1 << EXPERIMENT_REPAIR };
    open_player(SHOP, "d@100ms | x@100ms | d@100ms | disk=aof");
    const struct live_row *slow = seek_to(300), *crashed = player.rows[1];
    assert_int_equal(player.row_count, 3);
    assert_int_equal(player.pause_ns, TIME_NEVER);
    assert_false(player.is_auto_paused);
    assert_int_equal(player.available.actions, CRASH | SLOW_DISK);
    assert_int_equal(player.available.repairs, LATEST | SLOW_DISK);
    assert_int_equal(player.available.action_operations[1].action, 1);
    set_plans("d@100ms | x@100ms | disk=aof");
    set_plans("x@100ms | d@100ms | disk=aof");
    assert_true(player.rows[0] == crashed && player.rows[1] == slow);
    assert_int_equal(player.snapshot->current.status.values[STATUS_LOST], 1);
    assert_int_equal(player.available.actions, SLOW_DISK);
    set_plans("disk=aof");
    assert_int_equal(player.available.repairs, 0);
}

static void the_picture_does_not_run_ahead_of_the_figures(void **)
{
    open_player(IDLE_HOST, "");
    seek_to(300);
    player_seek(&player, SECOND_NS);
    assert_false(player_simulate_slice(&player));
    set_plans("");
    assert_int_equal(player.snapshot->current.now_ns, 300 * MS_NS);
}

static void a_row_that_cannot_run_does_not_hold_up_the_others(void **)
{
    open_player(SHOP WITH_BROKEN WITH_RATE, "| build=bad");
    seek_to(300);
    assert_true(player_shows_all_rows(&player));
    assert_false(player_shows_row(&player, player.rows[1]) || player_shows_row(&player, NULL));
    struct experiment_plan plans[] = {parse_plan(""), parse_plan("rate=5")};
    plans[1].numbers[2] = EXPERIMENT_NO_NUMBER;
    player_set_plans(&player, played_experiment, plans, 2, 0);
    assert_null(player_find_row(&player, &plans[1]));
}

static void a_file_can_announce_an_outcome_without_a_fault(void **)
{
    static const struct {
        const char *source;
        bool has_outcome;
    } cases[] = {{SHOP WITH_PHASE "at 2s kill cache\n", false},
                 {SHOP "at 2001ms kill cache\n", true},
                 {SHOP ONE_ROW "also at 3s kill cache\n", true},
                 {SHOP "until \"orders.failed > 0\"\n", true},
                 {SHOP "phase last=none \"Wait.\"\n", true},
                 {SHOP "phase when=disk:aof last=none \"Wait.\"\n", false}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        open_player(cases[i].source, "");
        assert_int_equal(player_awaits_result(&player), cases[i].has_outcome);
    }
    assert_int_equal(player_get_end_ns(&player), 902 * SECOND_NS);
    player.is_clip = true;
    set_plans("");
    assert_true(player_awaits_result(&player));
    assert_int_equal(player_get_end_ns(&player), 4 * SECOND_NS);
    player_close(&player);
    assert_false(player_awaits_result(&player) || player_has_ended(&player));
}

static void a_row_continues_when_a_future_fault_is_dropped(void **)
{
    open_player(IDLE_HOST, "d@1s | mode=b");
    seek_to(300);
    set_plans("");
    assert_int_equal(live_row_get_time_ns(player.rows[0]), 300 * MS_NS);
    assert_true(seek_to(2000)->shown_outcome.is_settled);
    assert_false(seek_to(300)->shown_outcome.is_settled);
}

static void a_restart_forgets_an_event_since_the_last_tick(void **)
{
    open_player(SHOP, "");
    assert_true(seek_to(90)->has_milestone);
    live_row_restart(player.rows[0]);
    assert_false(player.rows[0]->has_milestone);
}

static void a_row_that_is_behind_supplies_neither_figures_nor_the_picture(void **)
{
    open_player(IDLE_HOST, "| mode=b");
    seek_to(100);
    player_seek(&player, 200 * MS_NS);
    player_advance_clock(&player, 200 * MS_NS);
    while (!player_simulate_slice(&player))
        continue;
    assert_false(player_shows_row(&player, player.rows[1]));
    set_plans("mode=b |");
    assert_int_equal(player.snapshot->current.now_ns, 200 * MS_NS);
}

/* --- The clock -------------------------------------------------------------------------------- */

static void a_result_is_awaited_until_the_last_fault_has_concluded(void **)
{
    open_player(IDLE_HOST "moment 500ms\n", "d@0s d@1s");
    seek_to(900);
    assert_true(player_awaits_result(&player));
    seek_to(1400);
    assert_true(player_awaits_result(&player));
    seek_to(1500);
    assert_false(player_awaits_result(&player));
    player_seek(&player, SECOND_NS);
    assert_true(player_awaits_result(&player));
    seek_to(3000);
    set_plans("mode=b d@1s");
    assert_false(player_awaits_result(&player));
    player_play(&player, 4 * SECOND_NS);
    assert_true(player_awaits_result(&player));
    player.limit_ns = 3 * SECOND_NS;
    assert_false(player_awaits_result(&player));
}

static void a_skip_ends_at_the_conclusion_or_at_the_pause(void **)
{
    static const uint64_t cases[][2] = {
        {TIME_NEVER, 3500}, {PLAYER_PAUSE_WHEN_SETTLED, 5000}, {4 * SECOND_NS, 4000}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        open_player(IDLE_HOST "moment 500ms\n", "d@0s d@3s | mode=b");
        player_play(&player, cases[i][0]);
        player_skip_to_result(&player);
        set_plans("d@0s d@3s | mode=b");
        assert_int_equal(finish_work(), 1);
        assert_int_equal(player.shown_ns, cases[i][1] * MS_NS);
        assert_int_equal(player.is_playing, i == 0);
        assert_int_equal(player.is_auto_paused, i != 0);
        assert_true(player.pause_ns == TIME_NEVER && !player.is_skipping);
    }
    player_play(&player, TIME_NEVER);
    assert_false(player.is_auto_paused);
}

static void a_skip_stops_at_an_early_ending_but_a_seek_does_not(void **)
{
    open_player(SHOP "until \"orders.acked >= 3\"\n", "");
    player_play(&player, PLAYER_PAUSE_WHEN_SETTLED);
    player_skip_to_result(&player);
    assert_int_equal(play_frames(1), 300);
    seek_to(0);
    player_play(&player, PLAYER_PAUSE_WHEN_SETTLED);
    player_skip_to_result(&player);
    assert_int_equal(seek_to(600)->shown.now_ns, 600 * MS_NS);
    player_skip_to_result(&player);
    set_plans("disk=aof");
    assert_false(player.is_skipping);
}

static void a_slow_jump_shows_the_selected_row_first(void **)
{
    for (uint64_t late_ns = 0; late_ns < 2; late_ns++) {
        open_player(IDLE_HOST, "| mode=b");
        player_seek(&player, 30 * SECOND_NS);
        player_advance_clock(&player, 100 * MS_NS + late_ns);
        while (!player_simulate_slice(&player))
            continue;
        assert_int_equal(player.shown_ns, 30 * SECOND_NS);
        assert_int_equal(player_shows_all_rows(&player), !late_ns);
        assert_int_equal(finish_work(), late_ns);
        assert_true(player_shows_all_rows(&player));
    }
}

static void a_very_slow_jump_shows_its_progress(void **)
{
    open_player(IDLE_HOST "settle 9s\n", "");
    player_seek(&player, 9 * SECOND_NS);
    player_advance_clock(&player, SECOND_NS);
    set_plans("");
    player_advance_clock(&player, 400 * MS_NS);
    for (uint64_t i = 1; i <= 2; i++) {
        assert_false(player_simulate_slice(&player)); /* A slice has 20 ticks. */
        player_advance_clock(&player, 1);
        assert_true(player_simulate_slice(&player));
        assert_int_equal(player.shown_ns, i * 2100 * MS_NS);
        player_advance_clock(&player, 100 * MS_NS);
    }
}

static void a_lagging_row_catches_up_at_three_times_the_speed(void **)
{
    open_player(IDLE_HOST "settle 9s\n", "| mode=b");
    player_seek(&player, 5 * SECOND_NS);
    player_play(&player, TIME_NEVER);
    for (uint64_t frame = 0; frame < 3; frame++) {
        player_advance_clock(&player, 200 * MS_NS);
        player_advance_clock(&player, frame ? SECOND_NS : 0);
        while (!player_simulate_slice(&player))
            continue;
        assert_false(player.is_frame_due);
        assert_int_equal(player.rows[1]->reached_ns, frame * 2 * SECOND_NS);
        assert_int_equal(player.rows[1]->shown.state, EXPLORE_ROW_QUEUED);
    }
}

static void a_slice_of_a_busy_system_ends_between_ticks(void **)
{
    open_player(SHOP "set orders rate=20000/s\n", "");
    player_seek(&player, SECOND_NS);
    player_advance_clock(&player, SECOND_NS);
    assert_false(player_simulate_slice(&player));
    assert_int_equal(player.rows[0]->reached_ns, 0);
    open_player(SHOP "set orders rate=1000/s\n", "");
    player_seek(&player, 2 * SECOND_NS);
    assert_false(player_simulate_slice(&player));
    assert_in_range(live_row_count_events(player.rows[0]), TASK_EVENTS, 2 * TASK_EVENTS);
}

/* --- Memory ----------------------------------------------------------------------------------- */

static void a_run_ends_where_its_rows_fill_the_memory(void **)
{
    open_player(IDLE_HOST, "| mode=b");
    seek_to(2000);
    assert_int_equal(player.max_bytes, UINT64_C(4) << 30);
    player.max_bytes =
        region_used(&session_variant(player.rows[0]->run.session, 0)->world->region) * 7 / 4;
    set_plans("| mode=b");
    player_play(&player, TIME_NEVER);
    seek_to(3000);
    assert_true(player_has_ended(&player) && !player.is_playing);
    assert_int_equal(seek_to(4000)->shown.now_ns, 3 * SECOND_NS);
    set_plans("| mode=b | d@1s");
    assert_false(player_has_ended(&player));
}

static void a_run_far_beyond_the_memory_starts_again_and_ends_earlier(void **)
{
    open_player(IDLE_HOST, "| mode=b");
    seek_to(5000);
    player.max_bytes = 1;
    player_seek(&player, 6 * SECOND_NS);
    assert_false(player_simulate_slice(&player));
    assert_int_equal(player_get_end_ns(&player), 4 * SECOND_NS);
    assert_null(player.rows[1]->run.session);
    finish_work();
    assert_int_equal(player.shown_ns, SECOND_NS);
}

static void a_failed_allocation_shortens_the_run(void **)
{
    const struct error_code *const errors[] = {ERROR_NO_MEMORY, ERROR_PAGE_MEMORY};
    for (size_t i = 0; i < 2; i++) {
        open_player(IDLE_HOST, "");
        seek_to(4000);
        player.rows[0]->worker.skip_error.id = errors[i];
        assert_null(seek_to(5000)->shown.result.error.id);
        assert_int_equal(player.shown_ns, 3 * SECOND_NS);
    }
}

/* The allocator's caches fill up during the first rounds. */
static void replaced_and_closed_rows_return_their_memory(void **)
{
#ifdef __GLIBC__
    size_t used_bytes[8];
    for (int i = 0; i < 8; i++) {
        open_player(IDLE_HOST, "| mode=b");
        seek_to(500);
        set_plans("mode=b");
        seek_to(0);
        set_plans("");
        if (i % 2)
            finish_work();
        close_player(NULL);
        used_bytes[i] = mallinfo2().uordblks + mallinfo2().hblkhd;
    }
    assert_in_range(used_bytes[7], 0, used_bytes[3] + 2 * sizeof(struct live_row));
#endif
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_row_is_sampled_twice_a_second),
        cmocka_unit_test(a_silence_after_a_fault_is_an_outage_unless_it_ends_soon),
        cmocka_unit_test(an_outage_of_one_sample_stays_marked),
        cmocka_unit_test(a_short_silence_without_a_recent_fault_is_no_outage),
        cmocka_unit_test(phases_begin_on_ticks_that_count_from_the_fault),
        cmocka_unit_test(an_until_line_ends_each_fault_early),
        cmocka_unit_test(recovery_concludes_after_a_calm_second_and_a_half),
        cmocka_unit_test(recovery_waits_for_a_phase_and_for_delayed_commands),
        cmocka_unit_test(a_repair_and_failed_requests_count_as_impact),
        cmocka_unit_test(a_settled_condition_lapses_for_good),
        cmocka_unit_test(the_shown_phase_is_current_between_ticks),
        cmocka_unit_test(a_delayed_command_may_fail_only_after_a_second_fault),
        cmocka_unit_test(a_row_keeps_running_while_its_past_is_the_same),
        cmocka_unit_test(selecting_another_row_changes_the_picture_at_once),
        cmocka_unit_test(the_picture_does_not_run_ahead_of_the_figures),
        cmocka_unit_test(a_row_that_cannot_run_does_not_hold_up_the_others),
        cmocka_unit_test(a_file_can_announce_an_outcome_without_a_fault),
        cmocka_unit_test(a_row_continues_when_a_future_fault_is_dropped),
        cmocka_unit_test(a_restart_forgets_an_event_since_the_last_tick),
        cmocka_unit_test(a_row_that_is_behind_supplies_neither_figures_nor_the_picture),
        cmocka_unit_test(a_result_is_awaited_until_the_last_fault_has_concluded),
        cmocka_unit_test(a_skip_ends_at_the_conclusion_or_at_the_pause),
        cmocka_unit_test(a_skip_stops_at_an_early_ending_but_a_seek_does_not),
        cmocka_unit_test(a_slow_jump_shows_the_selected_row_first),
        cmocka_unit_test(a_very_slow_jump_shows_its_progress),
        cmocka_unit_test(a_lagging_row_catches_up_at_three_times_the_speed),
        cmocka_unit_test(a_slice_of_a_busy_system_ends_between_ticks),
        cmocka_unit_test(a_run_ends_where_its_rows_fill_the_memory),
        cmocka_unit_test(a_run_far_beyond_the_memory_starts_again_and_ends_earlier),
        cmocka_unit_test(a_failed_allocation_shortens_the_run),
        cmocka_unit_test(replaced_and_closed_rows_return_their_memory),
    };
    return cmocka_run_group_tests(tests, NULL, close_player);
}
