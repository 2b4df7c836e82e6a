/* Tests which runs Explore keeps, what it gives the picture, and what it frees. */
#include <malloc.h>

#include "lab/modes/explore/tradeoffs/view.h"
#include "tests/unit/fixtures/tiny_features.h"

#define RACE_TOUR                                                                                  \
    "tour start t\n"                                                                               \
    "tour stop \"Watch.\" play=AABB\n"                                                             \
    "tour button \"Again\"\n"                                                                      \
    "tour stop \"Look.\" play=ABAB\n"

static struct frame_context frame;

/* Returns the plan that is read at this time. */
static struct experiment_plan make_plan(uint64_t moment_ms)
{
    struct experiment_plan plan = tiny.explore->experiment->defaults;
    plan.moment_ns = moment_ms * MS_NS;
    return plan;
}

static const struct explore_row *find_row(uint64_t moment_ms)
{
    const struct experiment_plan plan = make_plan(moment_ms);
    return explore_rows_find(&tiny.explore->rows, &plan);
}

static void request_rows(uint64_t first_ms, uint64_t second_ms)
{
    const struct experiment_plan plans[] = {make_plan(first_ms), make_plan(second_ms)};
    explore_rows_request(&tiny.explore->rows, tiny.explore->experiment, plans, 2);
}

static void finish_rows(void)
{
    while (explore_rows_run_slice(&tiny.explore->rows))
        continue;
    assert_false(explore_rows_are_pending(&tiny.explore->rows));
}

static const struct explore_row *compute_row(const char *arguments)
{
    struct explore_position position;
    assert_string_equal(tiny_parse_position(&position, tiny.explore->experiment, arguments, NULL),
                        "");
    explore_rows_request(&tiny.explore->rows, tiny.explore->experiment, &position.plan, 1);
    finish_rows();
    return explore_rows_find(&tiny.explore->rows, &position.plan);
}

/* --- Finished rows ---------------------------------------------------------------------------- */

static void a_finished_row_is_not_run_again(void **)
{
    tiny_open(SOLO_SHOP "until \"orders.acked >= 30\"\n", .skips_first_frame = true);
    assert_null(find_row(0));
    request_rows(1000, 0);
    finish_rows();
    assert_int_equal(find_row(1000)->now_ns, SECOND_NS);
    assert_int_equal(find_row(1000)->end_ns, SECOND_NS);
    assert_int_equal(find_row(0)->end_ns, 3 * SECOND_NS);
    request_rows(5, 6);
    request_rows(0, 1000);
    assert_false(explore_rows_run_slice(&tiny.explore->rows));
    explore_rows_clear(&tiny.explore->rows);
    assert_null(find_row(1000));
}

static void the_least_recently_requested_row_is_evicted(void **)
{
    tiny_open(SOLO_SHOP, .skips_first_frame = true);
    for (int i = 2; i <= EXPLORE_CACHED_ROWS; i++)
        request_rows(1, (uint64_t)i);
    assert_non_null(find_row(2));
    request_rows(999, 999);
    assert_null(find_row(2));
    assert_non_null(find_row(1));
    assert_non_null(find_row(3));
}

static void a_run_continues_only_while_it_is_wanted_and_delays_no_first_row(void **)
{
    const uint64_t long_ms = 900000;
    tiny_open(SOLO_SHOP, .skips_first_frame = true);
    request_rows(1, 1);
    finish_rows();
    request_rows(long_ms, long_ms);
    explore_rows_run_slice(&tiny.explore->rows);
    request_rows(1, long_ms);
    request_rows(long_ms, 2);
    assert_int_equal(find_row(long_ms)->state, EXPLORE_ROW_RUNNING);
    request_rows(2, long_ms);
    assert_int_equal(find_row(long_ms)->state, EXPLORE_ROW_QUEUED);
    request_rows(long_ms, 1);
    explore_rows_run_slice(&tiny.explore->rows);
    request_rows(1, 2);
    assert_null(find_row(long_ms));
}

static void a_delayed_command_may_fail_only_after_a_second_fault(void **)
{
    tiny_open(SOLO_SHOP "action a \"A\" set orders value=1B && after 1s kill cache && after 2s "
                        "kill cache\n" WITH_SLOW_DISK,
              .skips_first_frame = true);
    assert_non_null(compute_row("a@1s")->result.error.id);
    assert_null(compute_row("d@1s a@1s")->result.error.id);
}

static void a_search_runs_trials_until_it_finds_the_capacity(void **)
{
    tiny_open("machine chat-1\n"
              "machine app-1\n"
              "add server chat on chat-1 stack=netty websocket=yes maxConnections=6\n"
              "add client crowd on app-1 to=chat op=ws people=4 room=2 send=0.1/s\n" ONE_ROW
              "value few \"Few\" set chat maxConnections=2\n"
              "measure crowd.connections \"Online\"\n"
              "tradeoffs question \"How many?\"\n"
              "tradeoffs conditions \"Tiny\"\n"
              "tradeoffs option few \"Few\" selected mode=few\n"
              "tradeoffs suits \"None\"\n"
              "tradeoffs option usual \"Usual\" mode=usual\n"
              "tradeoffs suits \"All\"\n"
              "tradeoffs column users crowd.connections \"Users\" capacity\n"
              "tradeoffs answer \"It holds {usual:users} or {few:users}.\"\n",
              .skips_first_frame = true);
    tiny_press("]");
    assert_shows(tiny.lab, "It holds 6 or 2.");
}

/* --- Live rows and the picture ---------------------------------------------------------------- */

static void a_preview_runs_only_the_selected_row(void **)
{
    tiny_open(TINY_SHOP, .skips_first_frame = true);
    assert_int_equal(tiny.player->row_count, 2);
    assert_int_equal(tiny.explore->rows.requested_count, 0);
    explore_enter_preview_mode(tiny.model);
    assert_int_equal(tiny.player->row_count, 1);
}

static void a_story_runs_only_its_own_row(void **)
{
    tiny_open(TINY_SHOP WITH_TROUBLE);
    tiny_send_key("F");
    assert_int_equal(tiny.player->row_count, 1);
}

static void only_listed_values_run_and_a_preview_omits_those_of_a_stop(void **)
{
    tiny_open(TINY_SHOP WITH_SIZE WITH_TOUR, .compared = "size", .skips_first_frame = true);
    assert_int_equal(tiny.player->row_count, 2);
    explore_go_to_tour_stop(tiny.model, 2);
    explore_select_tab(tiny.model, 1);
    assert_int_equal(tiny.player->row_count, 3);
    explore_enter_preview_mode(tiny.model);
    assert_int_equal(tiny.player->row_count, 1);
}

static void a_row_has_no_figures_while_it_catches_up(void **)
{
    tiny_open(TINY_SHOP WITH_SIZE);
    assert_false(explore_is_computing(tiny.explore));
    tiny.model->redraw = false;
    explore_select_tab(tiny.model, 1);
    assert_true(tiny.model->redraw);
    assert_true(explore_is_computing(tiny.explore));
    assert_int_equal(explore_find_value_row(tiny.explore, 1)->state, EXPLORE_ROW_RUNNING);
}

static void a_run_records_for_every_picture_that_it_may_show(void **)
{
    const unsigned expected = picture_named("waterfall")->required_records;
    assert_true(expected);
    tiny_open(CLIP_SITE "view map\n", .skips_first_frame = true);
    assert_int_equal(tiny.player->rows[0]->record_flags & expected, expected);
    tiny_open(TINY_SHOP "tour start t view=waterfall\n"
                        "tour stop \"One.\"\n"
                        "tour button \"AOF\" disk=aof\n"
                        "tour stop \"Two.\"\n",
              .skips_first_frame = true);
    assert_int_equal(tiny.player->rows[0]->record_flags & expected, expected);
}

static void the_picture_gets_the_first_fault_the_scale_and_the_beat(void **)
{
    tiny_open(SOLO_SHOP WITH_SLOW_DISK "at-risk cache.at_risk_power\n"
                                       "length 40s\n",
              "d@1s d@2s");
    tiny_seek(500);
    assert_true(explore_prepare_stage_from_snapshot(&frame, tiny.model));
    assert_int_equal(frame.fault_ns, 0);
    assert_int_equal(frame.animation_tick, 0);
    tiny_seek(3000);
    tiny_press("Space");
    tiny.player->pace.played_ns = 2 * SECOND_NS;
    explore_prepare_stage_from_snapshot(&frame, tiny.model);
    assert_true(frame.exploring);
    assert_string_equal(frame.unit, "orders");
    assert_int_equal(frame.fault_ns, SECOND_NS);
    assert_int_equal(frame.span_ns, 20 * SECOND_NS);
    assert_int_equal(frame.max_at_risk, 30);
    assert_int_equal(frame.animation_tick, 1 + 2 * BEATS_PER_SECOND);
    tiny.model->reduces_motion = true;
    explore_prepare_stage_from_snapshot(&frame, tiny.model);
    assert_int_equal(frame.animation_tick, 1);
}

static void a_selected_item_replaces_the_detail_of_a_stop(void **)
{
    tiny_open(CLIP_SITE "tour start t\n"
                        "tour stop \"One.\"\n"
                        "tour button \"Off\" reuse=off show=packets\n"
                        "tour stop \"Two.\"\n",
              .starts_tour = true);
    tiny_press("Enter Enter");
    explore_prepare_stage_from_snapshot(&frame, tiny.model);
    assert_string_equal(frame.unit, "requests");
    assert_string_equal(frame.detail, "packets");
    assert_int_equal(frame.span_ns / (10 * MS_NS), 40);
    assert_int_equal(frame.previous_span_ns / (10 * MS_NS), 30);
    tiny_press("Tab");
    explore_select_tab(tiny.model, 0);
    explore_prepare_stage_from_snapshot(&frame, tiny.model);
    assert_null(frame.detail);
    assert_int_equal(frame.selected, 1);
}

static void the_picture_counts_in_its_own_unit_or_in_that_of_the_client(void **)
{
    tiny_open("machine m\n"
              "add store cache on m\n"
              "add client app on m to=cache rate=1/s\n" ONE_ROW TINY_DISK
              "measure app.lost \"Lost\"\n"
              "view storm tab=disk\n");
    explore_prepare_stage_from_snapshot(&frame, tiny.model);
    assert_string_equal(frame.unit, "writes");
    tiny_press("->");
    explore_prepare_stage_from_snapshot(&frame, tiny.model);
    assert_string_equal(frame.unit, "orders");
}

/* --- Switching and closing -------------------------------------------------------------------- */

static void an_included_question_starts_afresh_and_its_parent_is_restored(void **)
{
    tiny_open_link("#explore=shop,disk=aof,x@1s,@3s&compare=load");
    tiny_press("Down");
    tiny.explore->hidden.actions = 1;
    tiny.explore->selected = 1;
    tiny_press("]");
    assert_int_equal(tiny.explore->undo_count, 1);
    tiny_press("]");
    assert_plan("");
    assert_null(tiny.explore->tour);
    assert_int_equal(tiny.explore->hidden.actions, 0);
    assert_int_equal(tiny.explore->undo_count, 0);
    assert_int_equal(tiny.explore->selected, 0);
    assert_int_equal(tiny.explore->visited_values[0], 0);
    tiny_press("]");
    tiny_press("[");
    assert_plan("disk=aof load=high x@1s");
    assert_tabs("disk load(Low *High)");
    assert_clock("3000 playing");
    assert_non_null(tiny.explore->tour);
    assert_int_equal(tiny.explore->hidden.actions, 1);
}

static void a_link_to_an_included_question_leaves_the_tour_to_its_parent(void **)
{
    tiny_open_link("#explore=shop,question=rate");
    assert_null(tiny.explore->tour);
    tiny.explore->is_on_path = true;
    press_button("See the answer");
    tradeoffs_close(tiny.model);
    assert_non_null(tiny.explore->tour);
    assert_int_equal(tiny.explore->position.stop, EXPERIMENT_NONE);
    assert_clock("2000 playing");
}

static void new_numbers_run_the_answer_again(void **)
{
    tiny_open_link("#explore=shop,question=rate&step=" TRADEOFFS_STEP);
    tiny_press("Up e 5 Enter");
    assert_shows(tiny.lab, "Without a log, 5 orders are lost.");
    assert_false(tiny.explore->tradeoffs.is_option_chosen);
    tiny_press("e");
    explore_close(tiny.model);
    assert_null(tiny.model->asking);
}

static void opening_an_experiment_resets_the_previous_one(void **)
{
    tiny_open(SOLO_SHOP);
    tiny_press("x C");
    tiny.model->redraw = false;
    explore_open(tiny.model,
                 experiment_parse("other.lab", TINY_SHOP, SIZE_MAX, LANGUAGE_EN, &TEXT(tiny.text)),
                 &(struct explore_options){.host = tiny.explore->host, .start_tour = true});
    assert_int_equal(tiny.model->chart_shift, 0);
    assert_true(tiny.model->redraw);
    assert_false(explore_can_undo(tiny.model));
    model_close_session(tiny.model);
    assert_null(tiny.explore->experiment);
}

static void nothing_runs_behind_another_screen(void **)
{
    tiny_open(TINY_SHOP WITH_ANSWER);
    tiny.model->screen = screens[0];
    assert_false(explore_listener.moves(tiny.model));
    explore_listener.time(tiny.model, SECOND_NS);
    assert_clock("2000 playing");
    tradeoffs_open(tiny.model);
    assert_false(explore_listener.moves(tiny.model));
    assert_false(explore_listener.work(tiny.model));
}

static size_t count_heap_bytes(void)
{
    const struct mallinfo2 heap = mallinfo2();
    return heap.uordblks + heap.hblkhd;
}

/* The first round fills the caches. The margin is for the small blocks that malloc keeps. */
static void closing_frees_the_experiment_and_all_its_runs(void **)
{
    size_t bytes[2];
    for (int i = 0; i < 2; i++) {
        tiny_open(SOLO_SHOP);
        request_rows(1, 1);
        finish_rows();
        request_rows(900000, 1);
        explore_rows_run_slice(&tiny.explore->rows);
        tiny_open(STOCK_RACE);
        tiny_close(NULL);
        bytes[i] = count_heap_bytes();
    }
    assert_in_range(bytes[1], 0, bytes[0] + 32768);
}

/* --- Races ------------------------------------------------------------------------------------ */

static void a_race_asks_for_frames_until_its_table_is_complete(void **)
{
    tiny_open(STOCK_RACE, .skips_first_frame = true);
    assert_true(update_wants_frames(tiny.model));
    tiny.model->redraw = false;
    tiny_seek(1000);
    assert_true(tiny.model->redraw);
    assert_false(update_wants_frames(tiny.model));
    assert_int_equal(tiny.player->row_count, 0);
}

static void each_stop_of_a_race_plays_its_order_once(void **)
{
    tiny_open(STOCK_RACE ONE_ROW RACE_TOUR, .starts_tour = true);
    assert_false(explore_can_leave_tour(tiny.model));
    explore_open_menu(tiny.model);
    update_time(tiny.model, 9 * SECOND_NS);
    assert_string_equal(tiny.explore->position.order, "");
    tiny_press("Esc");
    page_wait(tiny.lab, 60 * SECOND_NS);
    assert_string_equal(tiny.explore->position.order, "aabb");
    tiny.model->redraw = false;
    explore_go_to_tour_stop(tiny.model, 1);
    assert_true(tiny.model->redraw);
    assert_tabs("mode(*Usual)");
    page_wait(tiny.lab, 60 * SECOND_NS);
    assert_string_equal(tiny.explore->position.order, "abab");
    tiny_press("R");
    assert_false(update_wants_frames(tiny.model));
}

static void a_preview_of_a_race_plays_its_stop_without_rows(void **)
{
    tiny_open(STOCK_RACE RACE_TOUR, .starts_tour = true, .skips_first_frame = true);
    explore_enter_preview_mode(tiny.model);
    assert_int_equal(tiny.player->row_count, 0);
    assert_false(explore_is_computing(tiny.explore));
    assert_string_equal(tiny.explore->stepper->autoplay_order, "aabb");
}

static void returning_to_the_row_of_a_stop_plays_its_order_again(void **)
{
    tiny_open(STOCK_RACE ONE_ROW "value other \"Other\" set shop maxThreads=9\n" RACE_TOUR,
              .starts_tour = true, .skips_first_frame = true);
    explore_go_to_tour_stop(tiny.model, 1);
    explore_select_tab(tiny.model, 0);
    assert_string_equal(tiny.explore->stepper->autoplay_order, "");
    explore_choose_value(tiny.model, 1);
    explore_choose_value(tiny.model, 0);
    assert_string_equal(tiny.explore->stepper->autoplay_order, "abab");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_finished_row_is_not_run_again),
        cmocka_unit_test(the_least_recently_requested_row_is_evicted),
        cmocka_unit_test(a_run_continues_only_while_it_is_wanted_and_delays_no_first_row),
        cmocka_unit_test(a_delayed_command_may_fail_only_after_a_second_fault),
        cmocka_unit_test(a_search_runs_trials_until_it_finds_the_capacity),
        cmocka_unit_test(a_preview_runs_only_the_selected_row),
        cmocka_unit_test(a_story_runs_only_its_own_row),
        cmocka_unit_test(only_listed_values_run_and_a_preview_omits_those_of_a_stop),
        cmocka_unit_test(a_row_has_no_figures_while_it_catches_up),
        cmocka_unit_test(a_run_records_for_every_picture_that_it_may_show),
        cmocka_unit_test(the_picture_gets_the_first_fault_the_scale_and_the_beat),
        cmocka_unit_test(a_selected_item_replaces_the_detail_of_a_stop),
        cmocka_unit_test(the_picture_counts_in_its_own_unit_or_in_that_of_the_client),
        cmocka_unit_test(an_included_question_starts_afresh_and_its_parent_is_restored),
        cmocka_unit_test(a_link_to_an_included_question_leaves_the_tour_to_its_parent),
        cmocka_unit_test(new_numbers_run_the_answer_again),
        cmocka_unit_test(opening_an_experiment_resets_the_previous_one),
        cmocka_unit_test(nothing_runs_behind_another_screen),
        cmocka_unit_test(closing_frees_the_experiment_and_all_its_runs),
        cmocka_unit_test(a_race_asks_for_frames_until_its_table_is_complete),
        cmocka_unit_test(each_stop_of_a_race_plays_its_order_once),
        cmocka_unit_test(a_preview_of_a_race_plays_its_stop_without_rows),
        cmocka_unit_test(returning_to_the_row_of_a_stop_plays_its_order_again),
    };
    return tiny_run_tests(tests);
}
