/* Tests where Explore's clock starts and pauses, and how undo restores it. */
#include "tests/unit/fixtures/tiny_features.h"

/* The 30th order is acknowledged just after 2.95 s. */
#define WITH_ENDING "until \"orders.acked >= 30\"\n"
#define STEADY_SHOP                                                                                \
    TINY_WORLD TINY_DISK TINY_CRASH "measure orders.acked \"Acked\"\nwarm-up 1s\nsettle 5s\n"

/* --- Free play -------------------------------------------------------------------------------- */

static void free_play_starts_after_the_warm_up_and_follows_the_keys(void **)
{
    tiny_open(SOLO_SHOP);
    assert_clock("2000 playing");
    tiny_press(">");
    assert_clock("7000 playing");
    tiny_press("Space ,");
    assert_clock("2000 paused");
    tiny_press("< Space");
    assert_clock("0 playing");
    tiny_seek(1201);
    assert_clock("1300 paused");
    tiny_press("R");
    assert_clock("2000 playing");
    assert_false(explore_can_undo(tiny.model));
}

static void the_clock_waits_behind_the_help_and_the_menu(void **)
{
    tiny_open(SOLO_SHOP "speed x1\n");
    for (const char *key = "?M"; *key; key++) {
        tiny_press((char[]){*key, 0});
        assert_false(update_wants_frames(tiny.model));
        update_time(tiny.model, 100 * MS_NS);
        assert_clock("2000 playing");
        tiny_press("Esc");
    }
    assert_true(update_wants_frames(tiny.model));
    update_time(tiny.model, 100 * MS_NS);
    assert_clock("2100 playing");
    tiny_send_key("Space");
    assert_true(update_wants_frames(tiny.model));
    tiny.model->redraw = false;
    finish_frame(tiny.lab);
    assert_true(tiny.model->redraw);
    assert_false(update_wants_frames(tiny.model));
}

static void a_link_plays_from_a_second_before_its_fault_to_the_result(void **)
{
    tiny_open(SOLO_SHOP "speed x2\n", "x@3s");
    assert_clock("1000 to the result");
    assert_int_equal(tiny.player->pace.sweep_to_ns, 3 * SECOND_NS);
    skip_to_result();
    assert_clock("5000 paused");
    tiny_press("Space");
    assert_clock("5000 playing");
    press_button("Replay");
    assert_clock("1000 playing");
}

static void another_row_keeps_the_moment(void **)
{
    tiny_open(TINY_SHOP, "x@2s @3s");
    assert_plan("x@2s");
    tiny_press("Down");
    assert_clock("3000 paused");
    tiny_press("Space Up");
    assert_clock("3000 playing");
    tiny_seek(3500);
    tiny_press("u");
    assert_plan("disk=aof x@2s");
    assert_clock("3500 paused");
}

static void another_row_plays_on_to_its_own_later_result(void **)
{
    tiny_open(TINY_SHOP WITH_SIZE "settle 3s when=disk:aof\n", "x@2s");
    skip_to_result();
    tiny_send_key("->");
    assert_clock("4000 paused");
    tiny_press("-> Down");
    assert_clock("4000 to the result");
    skip_to_result();
    tiny_seek(3000);
    tiny_press("Up");
    assert_clock("3000 paused");
}

static void a_fault_in_the_past_replaces_the_later_ones_until_undo(void **)
{
    tiny_open(SOLO_SHOP WITH_CUT, "n@1s x@3s @2s");
    assert_plan("n@1s");
    tiny_seek(3000);
    tiny_press("x");
    assert_clock("3000 playing");
    tiny_seek(1500);
    tiny_press("x");
    assert_plan("n@1s x@1.5s");
    tiny_seek(2500);
    tiny_press("u");
    assert_plan("n@1s x@3s");
    assert_clock("1500 paused");
}

static void a_fault_comes_at_the_next_tenth_of_a_second(void **)
{
    tiny_open(SOLO_SHOP, "@1234ms");
    tiny_press("x");
    assert_plan("x@1.3s");
    assert_clock("1300 playing");
}

static void a_fault_during_a_skip_comes_at_the_shown_moment(void **)
{
    tiny_open(SOLO_SHOP WITH_CUT);
    tiny_press("x");
    tiny_send_key("Enter");
    assert_main_button("Replay");
    tiny_press("n");
    assert_plan("x@2s n@2s");
    assert_clock("2000 playing");
}

static void starting_over_keeps_the_settings_and_can_be_undone(void **)
{
    tiny_open(TINY_SHOP, "disk=aof x@1s @3s");
    tiny_press("R");
    assert_plan("disk=aof");
    assert_clock("2000 playing");
    tiny_press("u");
    assert_plan("disk=aof x@1s");
    assert_clock("3000 playing");
}

static void undo_forgets_the_oldest_of_more_than_64_steps(void **)
{
    tiny_open(SOLO_SHOP, .skips_first_frame = true);
    struct explore_position position = tiny.explore->position;
    for (position.scene_number = 1; position.scene_number <= 66; position.scene_number++)
        explore_choose_row(tiny.model, &position);
    for (int expected = 65; expected >= 0; expected--) {
        explore_undo(tiny.model);
        assert_int_equal(tiny.explore->position.scene_number, ui_max(expected, 2));
    }
}

static void space_restarts_a_run_that_has_failed(void **)
{
    tiny_open(SOLO_SHOP WITH_BROKEN, "build=bad @3s");
    tiny_send_key("Space");
    assert_clock("2000 playing");
}

static void a_run_without_faults_to_trigger_pauses_at_its_result(void **)
{
    tiny_open(TINY_WORLD TINY_DISK TINY_LOST WITH_ENDING);
    assert_clock("2000 to the result");
    tiny_press("Down");
    assert_clock("2000 to the result");
    skip_to_result();
    assert_clock("3000 paused");
    tiny_press("Space");
    tiny_send_key(">");
    assert_clock("8000 playing");
    explore_move_clock(tiny.explore, 3100 * MS_NS);
    assert_clock("3100 playing");
    tiny_seek(2900);
    tiny_press("Space");
    assert_clock("2900 to the result");
}

static void other_runs_play_on(void **)
{
    tiny_open(TINY_WORLD ONE_ROW TINY_LOST, .skips_first_frame = true);
    assert_clock("2000 playing");
    tiny_open(SOLO_SHOP WITH_ENDING, .skips_first_frame = true);
    assert_clock("2000 playing");
    tiny_open(TINY_SHOP, "disk=aof", .skips_first_frame = true);
    assert_clock("2000 playing");
}

static void starting_over_rewinds_even_before_the_first_fault(void **)
{
    tiny_open(SOLO_SHOP, "x@5s");
    tiny_seek(3000);
    tiny_press("R");
    assert_clock("2000 playing");
}

static void a_scene_with_another_fault_starts_before_that_fault(void **)
{
    tiny_open(SOLO_SHOP WITH_CUT "speed x1\n"
                                 "scene mode \"Cut\" n@2s\n",
              "x@1s @3s");
    press_button("Replay: Cut");
    assert_clock("1000 playing");
}

static void a_long_settle_does_not_delay_the_start_of_free_play(void **)
{
    tiny_open(STEADY_SHOP "speed x1\n", .skips_first_frame = true);
    assert_clock("1000 playing");
}

static void only_a_clock_that_was_heading_for_a_result_pauses_in_another_row(void **)
{
    tiny_open(TINY_SHOP, "x@2s");
    tiny_press("Space Down");
    assert_false(tiny.player->is_playing);
    tiny_press("Space Up");
    assert_int_equal(tiny.player->pause_ns, PLAYER_PAUSE_WHEN_SETTLED);
    tiny_seek(3000);
    tiny_press("Space Down");
    assert_clock("3000 playing");
    tiny_press("Space Enter");
    assert_clock("4000 playing");
}

/* --- Clips ------------------------------------------------------------------------------------ */

static void a_clip_without_requests_lasts_until_it_has_settled(void **)
{
    tiny_open(CLIP_SITE "set visitor count=0\n");
    assert_int_equal(tiny.player->clip_ns, SECOND_NS);
}

static void a_finished_clip_still_takes_a_fault(void **)
{
    tiny_open(CLIP_SITE, "@1s");
    tiny_press("x");
    assert_plan("x@0s");
}

static void a_clip_restarts_for_another_row_and_remembers_the_previous_length(void **)
{
    tiny_open(CLIP_SITE "warm-up 100ms\n");
    assert_clock("0 to the result");
    assert_int_equal(tiny.player->clip_ns / (10 * MS_NS), 30);
    skip_to_result();
    assert_clock("1100 paused");
    assert_false(explore_has_ended(tiny.explore));
    tiny_press("Space");
    assert_clock("0 to the result");
    tiny_seek(200);
    tiny_send_key("Down");
    assert_int_equal(tiny.player->clip_ns, 0);
    finish_frame(tiny.lab);
    assert_clock("0 to the result");
    assert_int_equal(tiny.player->clip_ns / (10 * MS_NS), 40);
    assert_int_equal(tiny.explore->previous_span_ns / (10 * MS_NS), 30);
    tiny_send_key("Up");
    assert_int_equal(tiny.player->clip_ns / (10 * MS_NS), 30);
}

static void a_fault_after_the_last_request_opens_the_replay(void **)
{
    tiny_open(CLIP_SITE, "@123ms");
    tiny_press("x");
    assert_plan("x@0.123s");
    assert_clock("123 to the result");
    assert_int_equal(tiny.explore->previous_span_ns, 0);
    tiny_press("u");
    assert_clock("0 to the result");
    tiny_seek(500);
    tiny_press("x");
    assert_plan("x@0s");
    assert_clock("0 to the result");
    /* Each of the two connections is refused after one round trip. */
    assert_int_equal(tiny.player->clip_ns / (100 * MS_NS), 2);
}

static void a_tab_with_another_kind_of_picture_restarts_the_clock(void **)
{
    tiny_open(CLIP_SITE ONE_ROW "view map tab=mode\n", "@200ms");
    tiny_press("->");
    assert_clock("0 playing");
    assert_int_equal(tiny.player->clip_ns, 0);
    tiny_seek(200);
    tiny_press("->");
    assert_clock("0 to the result");
}

static void a_clip_ignores_the_moment_of_a_stop(void **)
{
    tiny_open(CLIP_SITE "tour start t\n"
                        "tour stop \"{visitor.acked} are served.\" moment=200ms\n"
                        "tour button \"Off\" reuse=off\n"
                        "tour stop \"Done.\"\n",
              .starts_tour = true);
    assert_clock("0 to the result");
    skip_to_result();
    assert_caption("2 are served.");
}

/* --- Tours ------------------------------------------------------------------------------------ */

static void a_tour_plays_on_to_a_fault_and_rewinds_for_another_value(void **)
{
    tiny_open(TINY_SHOP "speed x1\n" WITH_TOUR, .starts_tour = true);
    assert_clock("2000 to 3000");
    assert_int_equal(tiny.player->pace.sweep_to_ns, 3 * SECOND_NS);
    tiny_seek(3000);
    press_button("Crash Redis");
    assert_clock("3000 to the result");
    tiny_send_key("Enter");
    skip_to_result();
    assert_clock("5000 paused");
    press_button("Use the AOF");
    assert_clock("2000 to the result");
    tiny_press("u");
    assert_clock("5000 paused");
}

static void a_tour_rewinds_to_a_fault_that_the_clock_has_passed(void **)
{
    tiny_open(TINY_SHOP "speed x1\n" WITH_TOUR, .starts_tour = true);
    tiny_seek(3100);
    tiny_press("Space");
    assert_clock("3100 playing");
    press_button("Crash Redis");
    assert_clock("2000 to the result");
}

static void a_row_chosen_by_hand_keeps_the_clock_at_the_next_stop(void **)
{
    tiny_open(TINY_SHOP WITH_TOUR, .starts_tour = true);
    tiny_press("Enter");
    tiny_seek(4000);
    tiny_press("Down");
    assert_int_equal(tiny.explore->position.stop, 2);
    assert_clock("4000 to the result");
}

static void a_steady_stop_with_figures_plays_only_its_last_four_seconds(void **)
{
    tiny_open(STEADY_SHOP "speed x1\n"
                          "tour start t\n"
                          "tour stop \"Hello.\"\n"
                          "tour button \"AOF\" disk=aof\n"
                          "tour stop \"{orders.acked} orders.\"\n",
              .starts_tour = true);
    assert_clock("1000 to the result");
    assert_int_equal(tiny.player->pace.sweep_to_ns, 0);
    tiny_press("Enter");
    assert_clock("2000 to the result");
    tiny_press("Up");
    assert_clock("2000 playing");
}

static void a_stop_with_an_outcome_plays_from_the_warm_up(void **)
{
    tiny_open(STEADY_SHOP WITH_ENDING "speed x1\n"
                                      "tour start t\n"
                                      "tour stop \"Hello.\" moment=2s\n"
                                      "tour button \"AOF\" disk=aof\n"
                                      "tour stop \"{orders.acked} orders.\"\n"
                                      "tour button \"None\" disk=none\n"
                                      "tour stop \"Bye.\"\n",
              .starts_tour = true);
    assert_main_button("AOF");
    assert_int_equal(tiny.player->pace.sweep_to_ns, 0);
    tiny_seek(1500);
    tiny_press("Down");
    assert_clock("1000 to the result");
    skip_to_result();
    assert_caption("30 orders.");
    tiny_press("Enter");
    assert_main_button("Skip to the result");
}

static void stops_of_one_run_continue_or_rewind_to_their_moments(void **)
{
    tiny_open(TINY_SHOP "speed x1\n"
                        "tour start t x@2s\n"
                        "tour stop \"One.\" moment=2500ms\n"
                        "tour button \"Later\" compare=disk\n"
                        "tour stop \"Two.\" moment=3s\n"
                        "tour button \"Earlier\" compare=disk\n"
                        "tour stop \"Three.\" moment=2900ms\n",
              .starts_tour = true);
    skip_to_result();
    press_button("Later");
    assert_clock("2500 to 3000");
    skip_to_result();
    press_button("Earlier");
    assert_clock("1000 to 2900");
}

static void returning_to_the_row_of_a_steady_stop_pauses_there_again(void **)
{
    tiny_open(STEADY_SHOP "tour start t\n"
                          "tour stop \"Hello.\"\n"
                          "tour button \"AOF\" disk=aof\n"
                          "tour stop \"{orders.acked} orders.\"\n",
              .starts_tour = true);
    tiny_press("Enter");
    tiny_seek(1500);
    assert_caption("15 orders.");
    tiny_press("Up");
    tiny.player->is_auto_paused = true;
    tiny_press("Down");
    assert_clock("1500 to the result");
}

/* --- Fixes and answers ------------------------------------------------------------------------ */

static void the_clock_cannot_pass_the_end_of_a_comparison(void **)
{
    tiny_open(SOLO_SHOP "speed x1\n" WITH_TROUBLE);
    tiny_press("F");
    assert_clock("2000 to 3000");
    skip_to_result();
    assert_clock("3000 paused");
    tiny_press("Enter Down");
    press_button("Try this fix");
    assert_clock("3000 to 6000");
    tiny_press(">");
    assert_clock("6000 paused");
    tiny_press("Space");
    assert_clock("2000 to 6000");
    tiny_press("Space");
    tiny_send_key("Enter");
    assert_clock("6000 to 6000");
    assert_false(tiny.player->is_skipping);
    tiny_press("u");
    assert_clock("3000 paused");
    assert_plan("x@2s nothing@3s");
}

static void a_skip_after_the_moment_of_a_story_does_not_rewind(void **)
{
    tiny_open(SOLO_SHOP WITH_TROUBLE "at 3200ms start cache\n");
    tiny_press("F");
    tiny_seek(3500);
    skip_to_result();
    assert_clock("4000 playing");
}

static void a_link_into_a_comparison_pauses_at_its_end(void **)
{
    tiny_open(SOLO_SHOP WITH_TROUBLE, "x@2s start@3s @4s fixes");
    tiny_press("Space");
    assert_true(explore_can_undo(tiny.model));
    tiny.player->pause_ns = TIME_NEVER;
    update_time(tiny.model, 0);
    assert_clock("4000 to 6000");
}

static void the_clock_waits_behind_the_answer_and_pauses_at_a_watched_figure(void **)
{
    tiny_open(TINY_SHOP "speed x1\n" WITH_ANSWER);
    tiny_send_key("]");
    assert_true(update_wants_frames(tiny.model));
    assert_int_equal(tiny.player->row_count, 1);
    tiny.model->redraw = false;
    finish_frame(tiny.lab);
    assert_true(tiny.model->redraw);
    assert_false(update_wants_frames(tiny.model));
    while (player_has_work(tiny.player))
        player_simulate_slice(tiny.player);
    update_time(tiny.model, SECOND_NS);
    assert_clock("2000 playing");
    tiny_press("Up");
    press_button("Watch this run");
    assert_plan("x@2s");
    assert_clock("1000 to the result");
    skip_to_result();
    assert_main_button("Back to the answer");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(free_play_starts_after_the_warm_up_and_follows_the_keys),
        cmocka_unit_test(the_clock_waits_behind_the_help_and_the_menu),
        cmocka_unit_test(a_link_plays_from_a_second_before_its_fault_to_the_result),
        cmocka_unit_test(another_row_keeps_the_moment),
        cmocka_unit_test(another_row_plays_on_to_its_own_later_result),
        cmocka_unit_test(a_fault_in_the_past_replaces_the_later_ones_until_undo),
        cmocka_unit_test(a_fault_comes_at_the_next_tenth_of_a_second),
        cmocka_unit_test(a_fault_during_a_skip_comes_at_the_shown_moment),
        cmocka_unit_test(starting_over_keeps_the_settings_and_can_be_undone),
        cmocka_unit_test(undo_forgets_the_oldest_of_more_than_64_steps),
        cmocka_unit_test(space_restarts_a_run_that_has_failed),
        cmocka_unit_test(a_run_without_faults_to_trigger_pauses_at_its_result),
        cmocka_unit_test(other_runs_play_on),
        cmocka_unit_test(starting_over_rewinds_even_before_the_first_fault),
        cmocka_unit_test(a_scene_with_another_fault_starts_before_that_fault),
        cmocka_unit_test(a_long_settle_does_not_delay_the_start_of_free_play),
        cmocka_unit_test(only_a_clock_that_was_heading_for_a_result_pauses_in_another_row),
        cmocka_unit_test(a_clip_without_requests_lasts_until_it_has_settled),
        cmocka_unit_test(a_finished_clip_still_takes_a_fault),
        cmocka_unit_test(a_clip_restarts_for_another_row_and_remembers_the_previous_length),
        cmocka_unit_test(a_fault_after_the_last_request_opens_the_replay),
        cmocka_unit_test(a_tab_with_another_kind_of_picture_restarts_the_clock),
        cmocka_unit_test(a_clip_ignores_the_moment_of_a_stop),
        cmocka_unit_test(a_tour_plays_on_to_a_fault_and_rewinds_for_another_value),
        cmocka_unit_test(a_tour_rewinds_to_a_fault_that_the_clock_has_passed),
        cmocka_unit_test(a_row_chosen_by_hand_keeps_the_clock_at_the_next_stop),
        cmocka_unit_test(a_steady_stop_with_figures_plays_only_its_last_four_seconds),
        cmocka_unit_test(a_stop_with_an_outcome_plays_from_the_warm_up),
        cmocka_unit_test(stops_of_one_run_continue_or_rewind_to_their_moments),
        cmocka_unit_test(returning_to_the_row_of_a_steady_stop_pauses_there_again),
        cmocka_unit_test(the_clock_cannot_pass_the_end_of_a_comparison),
        cmocka_unit_test(a_skip_after_the_moment_of_a_story_does_not_rewind),
        cmocka_unit_test(a_link_into_a_comparison_pauses_at_its_end),
        cmocka_unit_test(the_clock_waits_behind_the_answer_and_pauses_at_a_watched_figure),
    };
    return tiny_run_tests(tests);
}
