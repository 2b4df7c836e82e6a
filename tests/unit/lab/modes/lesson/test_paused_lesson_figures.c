/*
 * Tests the numbers on a paused lesson's screens by comparing each with a copy of the world in
 * which the fault is actually injected.
 */
/* Tier: ci, exhaustive, slow. */
#include "tests/unit/fixtures/live_fixture.h"
#include "tests/unit/fixtures/why_fixture.h"
#include "tests/unit/fixtures/scenario_fixture.h"

#include "lab/app/commands/command.h"
#include "lab/judge/condition.h"
#include "lab/session/snapshot/metric_history.h"
#include "lab/app/view/picture.h"
#include "lab/modes/lesson/steps/frame.h"

#define SLICES 12 /* Slices of work between two pauses. */

static struct lab *open_at_watch(uint32_t lesson, uint32_t question)
{
    struct lab *lab = open_at(LANGUAGE_EN, lesson);
    skip_to_question(lab, question);
    while (flow_open_question(&lab->model))
        guess_wrong(lab);
    return lab;
}

static int64_t large_number(struct lab *lab)
{
    static struct frame_context frame;
    flow_stage(&frame, &lab->model);
    struct running_count tally = flow_tally(&frame, flow_first_question(&lab->model));
    assert_true(tally.known);
    return tally.number;
}

/* Does some work without finishing a frame, and then pauses the clock with Space. */
static void pause_mid_frame(struct lab *lab)
{
    for (int i = 0; i < SLICES && drive_moving(&lab->model.drive); i++) {
        drive_time(&lab->model, FRAME_NS);
        drive_work(&lab->model);
    }
    if (drive_moving(&lab->model.drive))
        type(lab, " ");
}

/* Returns the writes that the fault would lose now, by injecting it into a copy of the world. */
static int64_t writes_lost_by_fault(struct lab *lab, uint32_t variant, const char *const *fault)
{
    struct error error;
    struct value lost = {0};
    struct session *copy =
        session_copy(lab->model.session, variant, &(struct session_options){0}, &error);
    assert_non_null(copy);
    for (; *fault; fault++)
        if (!session_line(copy, *fault, &error))
            fail_msg("%s", *fault);
    assert_true(session_figure(copy, "orders.acked_lost", &lost));
    session_close(copy);
    return lost.number;
}

#define IN_FLIGHT_ACKS 3 /* OKs still in flight, which arrive after the fault. */
#define BACK           "run until orders.unreachable == 0 max 1min"

static void the_orders_at_risk_equal_the_orders_lost_by_the_fault(void **)
{
    static const char *const power_cut[] = {"power-cut redis-1", "power-on redis-1", BACK, NULL};
    for (uint32_t lesson = 1; lesson <= 3; lesson++) {
        struct lab *lab = open_at_watch(lesson, lesson == 1 ? 0 : 1);
        uint64_t fault_ms = flow_of(&lab->model)->fault_ns / MS_NS;
        for (uint64_t ms = 3100; ms < fault_ms; ms += fault_ms / 5) {
            run_to(lab, ms);
            int64_t displayed = large_number(lab);
            assert_in_range(writes_lost_by_fault(lab, 0, power_cut), displayed,
                            displayed + IN_FLIGHT_ACKS);
        }
        close_lab(lab);
    }
}

/* The losses stay on the screen from the fault on, although only a restarted Redis reports them. */
static void the_count_is_never_zero_while_redis_loads(void **)
{
    struct lab *lab = open_at_watch(3, 1);
    for (uint64_t ms = 30600; !flow_of(&lab->model)->ended; ms += ms < 33400 ? 700 : 20) {
        run_to(lab, ms);
        assert_int_equal(large_number(lab), 3941);
    }
    close_lab(lab);
}

/* Pauses and jumps must not produce a sample that is longer than the others. The load is
 * 1,000/s. */
static void a_pause_causes_no_spike(void **)
{
    struct lab *lab = open_at_watch(3, 1);
    for (int i = 0; now_ns(lab) < 29 * SECOND_NS; i++) {
        pause_mid_frame(lab);
        if (i % 2)
            drive_rush(&lab->model, now_ns(lab) + 130 * MS_NS);
        pause_mid_frame(lab);
        drive_rush(&lab->model, flow_of(&lab->model)->script.fault_ns - SECOND_NS);
    }
    const struct look *snapshot = &lab->model.look;
    struct track track;
    int64_t peak = 0, value;
    unsigned row = 0;
    const struct part *cache = look_part(snapshot, "cache");
    while (strcmp(catalog[cache->kind]->over_time[row].metric, "total_commands_processed") != 0)
        row++;
    assert_true(track_of(snapshot, cache, row, &track));
    for (uint32_t i = 0; i < track.chart->count; i++)
        if (track_at(&track, i, &value) && value > peak)
            peak = value;
    assert_in_range(peak, 1000, 1200);
    close_lab(lab);
}

/* Each write waits for an fsync that takes longer than the app's timeout. */
static void an_outage_is_not_shown_as_healthy(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    assert_true(model_open_file(&lab->model, OUTAGE_SOURCE_DIR "/lessons/03-log/world.lab"));
    assert_true(model_command(&lab->model, "set redis-1 fsync=1600ms"));
    assert_true(model_command(&lab->model, "run 3s"));
    pass_all(lab);
    type(lab, "d"); /* The diagram has the client's figures. */
    const struct part *orders = look_part(&lab->model.look, "orders");
    assert_int_equal(orders->facts.service, SERVICE_NORMAL);
    assert_shows(lab, "Requests are succeeding.");
    assert_hides(lab, " sent)");
    assert_true(model_command(&lab->model, "set cache appendfsync=always"));
    assert_true(model_command(&lab->model, "run 5s"));
    pass_all(lab);
    orders = look_part(&lab->model.look, "orders");
    assert_int_equal(orders->facts.service, SERVICE_ALL_FAIL);
    assert_hides(lab, "Requests are succeeding.");
    assert_shows(lab, " sent)");
    close_lab(lab);
}

/* Each OK waits for its fsync, so the power cut loses only unacknowledged writes. */
static void no_loss_is_reported_if_no_acknowledged_write_was_lost(void **)
{
    static const char script[] =
        "machine redis-1\nmachine app-1\nadd store cache on redis-1 "
        "appendonly=yes appendfsync=%s\nadd client orders on app-1 to=cache "
        "op=set rate=1000/s\nat 5300ms power-cut redis-1\n"
        "at 7s power-on redis-1\n";
    for (int fsync_always = 0; fsync_always < 2; fsync_always++) {
        char source[sizeof script + 20];
        struct lab *lab = open_lab(LANGUAGE_EN);
        snprintf(source, sizeof source, script, fsync_always ? "always" : "everysec");
        assert_true(model_open_script(&lab->model, "x.lab", source, strlen(source)));
        model_show(&lab->model, PLACE_WORLD);
        assert_true(model_command(&lab->model, "run 9s"));
        pass_all(lab);
        assert_hides(lab, "NO POWER");
        assert_shows(lab, "Since the power cut");
        assert_int_equal(shows(lab, "lost because the AOF was not fsynced"), !fsync_always);
        close_lab(lab);
    }
}

/* With three variants, the goal reports the worst one. */
static void a_goal_reports_the_worst_variant(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    static const char script[] = "machine a\nmachine b\nadd store s on a\n"
                                 "add client c on b to=s rate=100/s arrival=constant\n"
                                 "variant one\nvariant two at 1s kill s\nvariant three\n";
    assert_true(model_open_script(&lab->model, "x.lab", script, strlen(script)));
    assert_true(model_command(&lab->model, "run 2s"));
    pass_all(lab);
    struct judge_reading reading = judge_check(lab->model.session, "c.availability >= 10%");
    assert_true(reading.holds && reading.value.number < 60 * (int64_t)PERCENT_ONE);
    reading = judge_check(lab->model.session, "c.refused <= 1000");
    assert_true(reading.holds && reading.value.number > 50);
    close_lab(lab);
}

/* Draws the axis that Watch shows if its card has no room, and returns its style at this time. */
static enum style track_style(struct lab *lab, int32_t ms)
{
    static struct frame_context frame;
    struct panel panel = {.window.end_ns = flow_timeline_end(&lab->model)};
    flow_stage(&frame, &lab->model);
    timeline_fill_panel(&frame, &panel);
    canvas_clear(&lab->canvas);
    panel_draw(&lab->canvas, ui_whole(&lab->canvas), &panel);

    for (int i = lab->canvas.rows * lab->canvas.columns; i-- > 0;) {
        const struct cell *cell = &lab->canvas.cells[i];
        if (cell->spot_kind == SPOT_TIME && cell->spot_value <= ms && strstr("─━", cell->bytes))
            return (enum style)cell->style;
    }
    fail_msg("the timeline starts after %d ms", ms);
    return STYLE_LINE;
}

static void the_timeline_is_red_only_for_an_outage_that_has_happened(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, 16);
    reach(lab, 16, 2, AT_MID_RUN);
    assert_int_equal(track_style(lab, 50000), STYLE_LINE);
    reach(lab, 16, 2, AT_RESULT);
    assert_int_equal(track_style(lab, 22000), STYLE_LINE);
    assert_int_equal(track_style(lab, 50000), STYLE_BAD);
    reach(lab, 18, 2, AT_RESULT); /* The spike ends at 30 s, but the outage goes on. */
    assert_int_equal(track_style(lab, 45000), STYLE_BAD);
    reach(lab, 9, 1, AT_RESULT); /* The users give up, but the server does not recover. */
    run_to(lab, 61900);
    assert_int_equal(track_style(lab, 61000), STYLE_BAD);
    close_lab(lab);
}

static void the_status_bar_names_each_of_three_cases(void **)
{
    static const struct scenario scenario = {.lesson = "08-keep-alive",
                                             .view = "waterfall",
                                             .script = "set web http=3 tls=1.3\n"
                                                       "set visitor tls=1.3\n"
                                                       "variant h1\n"
                                                       "variant h2 set visitor http=2\n"
                                                       "variant h3 set visitor http=3\n"
                                                       "at 1s set visitor rate=10/s\n"
                                                       "run 3s\n",
                                             .fault = "set visitor rate=10/s",
                                             .answer = "h1:visitor.latency_mean",
                                             .unit = "ms",
                                             .watch = "case h1 \"HTTP/1.1\"\n"
                                                      "case h2 \"HTTP/2\"\n"
                                                      "case h3 \"HTTP/3\"\n"
                                                      "worst-moment 3s\n"};
    struct lab *lab = scenario_open(&scenario);
    reach(lab, 1, 0, AT_RESULT);
    assert_hides(lab, "HTTP/1.1  lost 0");
    flow_seek(&lab->model, SECOND_NS);
    pass_all(lab);
    assert_shows(lab, "HTTP/1.1  lost 0");
    assert_shows(lab, "HTTP/2    lost 0");
    assert_shows(lab, "HTTP/3    lost 0");
    close_lab(lab);
}

static void why_marks_the_data_loss_window_of_each_case(void **)
{
    struct lab *lab = scenario_open_power_cut_and_kill();
    reach(lab, 1, 0, AT_RESULT);
    flow_next(&lab->model);
    pass_all(lab);
    set_size(lab, 120, 40);
    assert_hides(lab, "data-loss window 3.9 s"); /* The charts are in the detail. */
    press(lab, KEY_CODE_DOWN);
    assert_shows(lab, "data-loss window 3.9 s");
    assert_shows(lab, "data-loss window 1.5 s");
    close_lab(lab);
}

static void the_timeline_is_red_until_sentinel_replaces_a_dead_master(void **)
{
    static const struct scenario scenario = {.lesson = "05-referees",
                                             .view = "sentinels",
                                             .fault = "power-cut redis-1",
                                             .answer = "orders.failed",
                                             .unit = "orders"};
    struct lab *lab = scenario_open(&scenario);
    reach(lab, 1, 0, AT_RESULT);
    run_to(lab, 45900);
    assert_int_equal(track_style(lab, 33000), STYLE_BAD);
    assert_int_equal(track_style(lab, 44500), STYLE_LINE);
    close_lab(lab);
}

static void the_timeline_is_not_red_for_a_fault_that_users_do_not_notice(void **)
{
    static const struct scenario scenario = {.lesson = "12-spof",
                                             .view = "checks",
                                             .script = "at 10s kill chat-1\n"
                                                       "at 40s start chat-1\n"
                                                       "at 50s kill cache\n"
                                                       "run 70s\n",
                                             .fault = "kill chat-1",
                                             .answer = "users.failed",
                                             .unit = "requests",
                                             .watch = "worst-moment 70s\n"};
    struct lab *lab = scenario_open(&scenario);
    reach(lab, 1, 0, AT_RESULT);
    assert_int_equal(track_style(lab, 25000), STYLE_LINE);
    assert_int_equal(track_style(lab, 63000), STYLE_BAD);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_orders_at_risk_equal_the_orders_lost_by_the_fault),
        cmocka_unit_test(the_count_is_never_zero_while_redis_loads),
        cmocka_unit_test(a_pause_causes_no_spike),
        cmocka_unit_test(the_timeline_is_red_only_for_an_outage_that_has_happened),
        cmocka_unit_test(the_status_bar_names_each_of_three_cases),
        cmocka_unit_test(why_marks_the_data_loss_window_of_each_case),
        cmocka_unit_test(an_outage_is_not_shown_as_healthy),
        cmocka_unit_test(no_loss_is_reported_if_no_acknowledged_write_was_lost),
        cmocka_unit_test(a_goal_reports_the_worst_variant),
        cmocka_unit_test(the_timeline_is_red_until_sentinel_replaces_a_dead_master),
        cmocka_unit_test(the_timeline_is_not_red_for_a_fault_that_users_do_not_notice),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
