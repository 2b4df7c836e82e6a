/* Tests the playback speed and the time axis of Explore. The tests supply all wall-clock time. */
#include "tests/unit/fixtures/player_fixture.h"

static void start_playing(const char *source, const char *plan, uint64_t from_ms)
{
    open_player(source, plan);
    seek_to(from_ms);
    player_play(&player, TIME_NEVER);
}

/* --- The axis --------------------------------------------------------------------------------- */

static void the_axis_covers_the_latest_story_and_its_result(void **)
{
    static const struct {
        const char *plan;
        uint64_t now_s, start_ms, end_ms;
    } cases[] = {{"", 40, 25000, 85000},
                 {"d@50s", 50, 40000, 70000},
                 {"d@50s d@68s", 50, 40000, 70000},
                 {"d@50s d@71s", 50, 35000, 77000},
                 {"d@5s d@50s", 50, 0, 54000},
                 {"d@4900ms d@50s", 50, 40000, 70000},
                 {"d@1s r@50s", 50, 0, 54000},
                 {"x@1s start@50s", 50, 0, 54000},
                 {"start@50s", 50, 40000, 70000}};
    open_player(TINY_SHOP WITH_SLOW_DISK "warm-up 40s\n" WITH_TROUBLE, "");
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        set_plans(cases[i].plan);
        const struct panel_window window = player_get_window(&player, cases[i].now_s * SECOND_NS);
        assert_int_equal(window.start_ns / MS_NS, cases[i].start_ms);
        assert_int_equal(window.end_ns / MS_NS, cases[i].end_ms);
    }
    open_player(TINY_SHOP "until \"orders.failed > 0\"\n", "");
    assert_int_equal(player_get_window(&player, 0).end_ns, 30 * SECOND_NS);
}

static void a_free_run_pauses_when_the_axis_is_full(void **)
{
    start_playing(IDLE_HOST "speed x5\n", "d@1s", 0);
    assert_int_equal(player_find_full_axis_ns(&player), TIME_NEVER);
    seek_to(29800);
    assert_int_equal(play_frames(1), 30000);
    assert_false(player.is_playing || player.is_auto_paused);
    player_play(&player, TIME_NEVER);
    assert_int_equal(play_frames(1), 30500);
    seek_to(60000);
    assert_true(player.is_playing);
    player.is_clip = true;
    assert_int_equal(player_find_full_axis_ns(&player), TIME_NEVER);
    player.is_clip = false;
    player_play(&player, 200 * SECOND_NS);
    assert_int_equal(player_find_full_axis_ns(&player), TIME_NEVER);
}

/* --- Steps ------------------------------------------------------------------------------------ */

static void the_clock_moves_in_ticks_and_carries_the_rest(void **)
{
    start_playing(IDLE_HOST "speed x1.5\n", "", 0);
    assert_int_equal(play_frames(1), 100);
    assert_int_equal(play_frames(1), 300);
    player_advance_clock(&player, 95 * MS_NS - 1);
    assert_false(player_has_work(&player));
    player_advance_clock(&player, 1);
    assert_int_equal(player.clock_ns, 400 * MS_NS);
    seek_to(400);
    player_advance_clock(&player, 9 * SECOND_NS); /* Only 190 ms of a stall count. */
    assert_int_equal(player.clock_ns, 600 * MS_NS);
    assert_int_equal(player_round_time(&player, 1), 100 * MS_NS);
    assert_int_equal(player_round_time(&player, 100 * MS_NS), 100 * MS_NS);
    player_play(&player, 750 * MS_NS);
    assert_int_equal(play_frames(5), 750);
}

static void slow_motion_has_finer_steps(void **)
{
    start_playing(IDLE_HOST "speed x0.25\n", "", 0);
    assert_int_equal(play_frames(1), 25);
    assert_int_equal(player_round_time(&player, 1), MS_NS);
}

static void a_clip_takes_three_seconds_and_then_skips_to_the_result(void **)
{
    start_playing(IDLE_HOST, "", 0);
    player.is_clip = true;
    player_advance_clock(&player, 100 * MS_NS);
    assert_false(player_has_work(&player));
    player.clip_ns = 750 * MS_NS;
    seek_to(700);
    assert_int_equal(play_frames(2), 750);
    assert_int_equal(play_frames(1), 2000);
}

static void a_sweep_takes_a_second_and_stops_at_its_time(void **)
{
    start_playing(IDLE_HOST "speed x2\n", "", 2000);
    player_sweep_to(&player, 6200 * MS_NS);
    assert_int_equal(play_frames(8), 6000);
    assert_int_equal(play_frames(1), 6200);
    assert_int_equal(play_frames(1), 6400);
    player_sweep_to(&player, 7300 * MS_NS);
    assert_int_equal(play_frames(1), 6600);
}

static void a_heavy_system_halves_its_steps_until_they_are_fast_again(void **)
{
    start_playing(IDLE_HOST "speed x8\n", "", 2000);
    player_advance_clock(&player, 100 * MS_NS);
    assert_true(player_advance_clock(&player, 250 * MS_NS)); /* The dots move every 125 ms. */
    assert_int_equal(player.pace.max_step_ns, 0);
    assert_false(player_advance_clock(&player, 1));
    finish_work();
    assert_int_equal(play_frames(1), 3200);
    player_advance_clock(&player, 125 * MS_NS);
    assert_int_equal(play_frames(1), 3600);
    player_advance_clock(&player, 24 * MS_NS);
    finish_work();
    assert_int_equal(player.shown_ns, 4400 * MS_NS);
    assert_int_equal(play_frames(1), 5200);
    assert_int_equal(player.pace.max_step_ns, 0);
    player_seek(&player, 0);
    assert_false(player_advance_clock(&player, SECOND_NS));
}

/* --- Phases ----------------------------------------------------------------------------------- */

/* The phase begins 300 ms after the crash, and ends 500 ms later. */
static void each_phase_is_shown_for_a_second(void **)
{
    start_playing(TINY_SHOP WITH_PHASE "speed x3\n", "x@600ms", 200);
    assert_int_equal(play_frames(2), 600);
    assert_int_equal(player.pace.outcome_ns, 0);
    assert_int_equal(play_frames(9), 800);
    assert_int_equal(play_frames(1), 900);
    assert_int_equal(play_frames(1), 1000);
    assert_int_equal(play_frames(8), 1300);
    assert_int_equal(play_frames(1), 1400);
    assert_int_equal(player.pace.outcome_ns, 2 * SECOND_NS);
}

static void only_ordinary_playback_holds_a_phase(void **)
{
    start_playing(TINY_SHOP WITH_PHASE, "x@200ms", 200);
    play_frames(3);
    struct player others[] = {player, player, player, player, player};
    others[0].is_playing = false;
    others[1].is_seeking = true;
    others[2].is_clip = true;
    others[3].pace.sweep_to_ns = player.shown_ns + 1;
    others[4].pace.outcome_ns = 8 * SECOND_NS;
    for (size_t i = 0; i < sizeof others / sizeof *others; i++)
        assert_false(player_holds_phase(&others[i]));
    player.pace.outcome_ns = 8 * SECOND_NS - 1;
    player.pace.sweep_to_ns = player.shown_ns;
    assert_true(player_holds_phase(&player));
    start_playing(IDLE_HOST, "d@0s d@200ms", 0);
    assert_int_equal(play_frames(2), 200);
    start_playing(IDLE_HOST, "", 1900);
    assert_int_equal(play_frames(1), 2000);
}

static void a_held_phase_is_not_mistaken_for_a_heavy_system(void **)
{
    start_playing(TINY_SHOP WITH_PHASE, "x@200ms", 200);
    assert_int_equal(play_frames(9), 400);
    assert_int_equal(player.pace.max_step_ns, 0);
}

static void playback_pauses_exactly_where_the_run_settles(void **)
{
    start_playing(IDLE_HOST "moment 500ms\n", "d@0s", 1900);
    player_play(&player, PLAYER_PAUSE_WHEN_SETTLED);
    assert_int_equal(play_frames(1), 2000);
}

/* A moment after a fault at 0 s. The times in ms are wall-clock time. */
struct moment {
    uint64_t settle_s, fault_ms, phase_ms, pause_s;
    struct live_outcome outcome;
    double previous_speed;
};

/* Returns thousandths of real time. */
static int choose_speed(const struct moment *moment)
{
    struct live_row *row = player.rows[0];
    played_experiment->settle_ns = moment->settle_s * SECOND_NS;
    row->outcome = row->shown_outcome = moment->outcome;
    player.clock_ns = 0;
    player.is_frame_due = false;
    player.pace = (struct player_pace){.step_ns = 100 * MS_NS,
                                       .outcome_ns = moment->fault_ms * MS_NS,
                                       .phase_ns = moment->phase_ms * MS_NS,
                                       .speed = moment->previous_speed};
    player_play(&player, moment->pause_s ? moment->pause_s * SECOND_NS : TIME_NEVER);
    player_advance_clock(&player, 0);
    return (int)(player.pace.speed * 1000);
}

#define assert_speed(expected, settle, since_fault, ...)                                           \
    assert_int_equal(choose_speed(&(struct moment){.settle_s = (settle),                           \
                                                   .fault_ms = (since_fault),                      \
                                                   .phase_ms = __VA_ARGS__}),                      \
                     (int)((expected) * 1000))

static void a_phase_begins_slowly_unless_the_result_is_late(void **)
{
    start_playing(IDLE_HOST "speed x7\n", "d@0s", 0);
    assert_speed(1, 59, 0, 0);
    assert_speed(2, 60, 0, 0);
    assert_speed(1, 1, 7999, 999);
    assert_speed(3, 1, 8000, 999);
    assert_speed(3, 1, 1000, 1000);
    assert_speed(1, 1, 6499, 1999, .outcome.is_down = true);
    assert_speed(3, 1, 6500, 1999, .outcome.is_down = true);
    assert_speed(3, 1, 2000, 2000, .outcome.is_down = true);
    assert_speed(7, 1, 0, 0, .outcome.is_concluded = true);
    assert_speed(7, 1, 0, 0, .outcome.is_settled = true, .pause_s = 9);
    start_playing(IDLE_HOST "speed x7\nphase last=none \"Wait.\"\n", "", 0);
    assert_speed(1, 1, 0, 0);
}

static void the_speed_then_brings_the_result_in_time(void **)
{
    start_playing(IDLE_HOST, "d@0s", 0);
    assert_speed(5, 25, 1500, 1000); /* Five of 6.5 seconds remain. */
    assert_speed(10, 25, 1501, 1000);
    assert_speed(20, 25, 1500, 1000, .previous_speed = 20);
    assert_speed(1200, 600, 6400, 1000);
    assert_speed(20, 600, 1500, 1000, .pause_s = 25);
    assert_speed(10, 20, 1000, 1000, .outcome.has_recovered = true); /* Two of three remain. */
    assert_speed(20, 20, 1001, 1001, .outcome.has_recovered = true);
    assert_speed(10, 30, 0, 0, .outcome.is_concluded = true, .pause_s = 30);
    start_playing(IDLE_HOST "speed x0.25\n", "d@0s", 0);
    assert_speed(0.25, 1, 1500, 1000);
    assert_speed(0.5, 2, 2500, 1000);
    assert_speed(2, 5, 2500, 1000);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_axis_covers_the_latest_story_and_its_result),
        cmocka_unit_test(a_free_run_pauses_when_the_axis_is_full),
        cmocka_unit_test(the_clock_moves_in_ticks_and_carries_the_rest),
        cmocka_unit_test(slow_motion_has_finer_steps),
        cmocka_unit_test(a_clip_takes_three_seconds_and_then_skips_to_the_result),
        cmocka_unit_test(a_sweep_takes_a_second_and_stops_at_its_time),
        cmocka_unit_test(a_heavy_system_halves_its_steps_until_they_are_fast_again),
        cmocka_unit_test(each_phase_is_shown_for_a_second),
        cmocka_unit_test(only_ordinary_playback_holds_a_phase),
        cmocka_unit_test(a_held_phase_is_not_mistaken_for_a_heavy_system),
        cmocka_unit_test(playback_pauses_exactly_where_the_run_settles),
        cmocka_unit_test(a_phase_begins_slowly_unless_the_result_is_late),
        cmocka_unit_test(the_speed_then_brings_the_result_in_time),
    };
    return cmocka_run_group_tests(tests, NULL, close_player);
}
