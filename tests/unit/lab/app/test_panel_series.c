/* Tests how the live panel turns samples into bars, colors, scales and figures. */
#include "tests/unit/fixtures/panel_fixture.h"

static char description[LINE_BYTES];

/* Returns the value of each column, followed by "?" if it is amber and by "!" if it is red. */
static const char *describe_bars(void)
{
    static const char *const marks[STYLE_COUNT] = {
        [STYLE_FLOW] = "", [STYLE_WARN] = "?", [STYLE_BAD] = "!"};
    struct text text = TEXT_CLEARED(description);
    struct panel_series series = {.is_rate = true};
    panel_build_series(&series, &panel, panel.charts, panel.runs, plot_columns);
    for (int i = 0; i < series.count; i++) {
        int64_t value = series.points[i].value;
        text_add(&text, i ? " " : "");
        if (value == UI_NO_VALUE || value == UI_NO_RESPONSE)
            text_add(&text, value == UI_NO_VALUE ? "-" : "x");
        else
            text_printf(&text, "%d", (int)(value / get_written_unit(panel.charts)));
        text_add(&text, marks[series.points[i].style]);
    }
    text_add(&text, series.is_rate ? " per second" : "");
    return description;
}

static const char *bars(enum chart_name name, const char *samples)
{
    write_panel(name, samples);
    return describe_bars();
}

static int64_t top(enum chart_name name, const char *samples)
{
    write_panel(name, samples);
    return panel_choose_scale(&panel, panel.charts).top / get_written_unit(panel.charts);
}

static const char *figure(enum chart_name name, const char *samples, int columns)
{
    write_panel(name, samples);
    panel_append_figure(&TEXT_CLEARED(description), panel.charts, panel.runs, columns, LANGUAGE_EN);
    return description;
}

#define assert_bars(name, samples, expected) assert_string_equal(bars(name, samples), expected)

/* --- Bars ------------------------------------------------------------------------------------- */

static void a_latency_is_amber_beyond_its_goal_a_second_or_twice_its_baseline(void **)
{
    assert_bars(LATENCY, "5 999 1000", "5 999 1000?");
    assert_bars(LATENCY, "200/200 201 1500/2000", "200 201? 1500");
    assert_bars(LATENCY, "50 3 10f 20 21 5 5", "50 3 10 20 21? 5 5");
    assert_bars(LATENCY, "5 -f 50", "5 - 50");
    assert_bars(LATENCY, "- -f 5 152", "- - 5 152?");
    assert_bars(LAG, "5 1000", "5 1000?");
}

static void the_baseline_is_the_last_value_before_the_fault(void **)
{
    static const struct {
        const char *samples;
        int64_t baseline_ms;
    } cases[] = {
        {"1f 2 3 4", 1}, {"1 2 3f 4", 3}, {"1+0 2+1000", 0}, {"1 2df 3", 0}, {"1 -f 3", 0}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        write_panel(LATENCY, cases[i].samples);
        assert_int_equal(panel_find_baseline(panel.charts, panel.runs),
                         cases[i].baseline_ms * (int64_t)MS_NS);
    }
}

static void a_latency_without_responses_is_a_cross_only_if_requests_wait(void **)
{
    assert_bars(LATENCY, "5w 5n 5e 5nz - 5d 5", "- x! x! - - x! 5");
    assert_bars(LAG, "5n -n -nz -", "5 x! - -");
}

static void a_level_is_colored_by_its_sense(void **)
{
    assert_bars(QUEUE, "500 79/100 80 97 98 -", "500 79 80? 97? 98! -");
    assert_bars(QUEUE, "0 0d 5d", "0 0! 5");
    assert_bars(ERRORS, "0 1 1/100 0d", "0 1! 1 0");
    assert_bars(HITS, "100f 50 49 90/100 89 -", "100 50 49? 90 89? -");
    assert_bars(SERVED, "5/10 9u 7d", "5 9? 0!");
}

static void an_alert_threshold_alone_decides_the_color(void **)
{
    assert_bars(CEILING, "10/10 11 - 5d", "10 11? - x!");
    assert_bars(FLOOR, "10/10 9 11 -", "10 9? 11 -");
}

static void a_loss_colors_the_writes_that_had_piled_up(void **)
{
    assert_bars(AT_RISK, "5 9 2 2 4 4dl 1", "5 9 2! 2! 4! 0 1");
    assert_bars(AT_RISK, "1 0 3 0l", "1 0 3! 0");
    assert_bars(QUEUE, "1 3 0l", "1 3 0");
}

static void a_total_is_drawn_as_its_increases(void **)
{
    assert_bars(LOST, "0 0 7 7 7 9", "0 0 7! 0 0 2!");
    assert_bars(LOST, "- - 7 7", "0 0 7! 0");
    assert_bars(LOST, "4 4", "4! 0");
    assert_bars(FAILED, "0 0 5 12", "0 0 5! 7! per second");
    assert_bars(FAILED, "0 0 5 5 5 6 8", "0 0 5! 0 0 1! 2! per second");
    assert_bars(FAILED, "0+500*4 3 7 7 7", "0 0 7! 0");
    assert_bars(FAILED, "1+2000 9", "1! 1! 8! 8!");
}

static void failures_from_the_start_have_their_true_rate(void **)
{
    assert_bars(FAILED, "5+500 10 15 20 25 30", "10! 10! 10! per second");
    assert_bars(FAILED, "5+500 10 15", "10! 10! per second");
    assert_bars(FAILED, "5+500 10", "10!");
}

static void data_that_came_back_was_never_lost(void **)
{
    assert_bars(LOST, "0 0 9 9 0", "0 0 0 0 0");
    assert_bars(LOST, "0 0 9 9 2", "0 0 2! 0 0");
    assert_bars(LOST, "0+500*3 9 0 3", "0 0 3!");
}

static void a_column_shows_its_worst_sample(void **)
{
    assert_bars(QUEUE, "1+500 2 4 3 - 5 6 -", "2 4 5 6");
    assert_bars(HITS, "1+500 2 4 3 - 5 6 -", "1 3 5 6");
    assert_bars(SERVED, "9 8u+500 2 2 7u", "9 8? 7?");
}

static void a_peak_under_an_outage_moves_to_the_next_bar(void **)
{
    assert_bars(LATENCY, "4 5 90+500 0d 6+1000", "4 90 x! 6");
    assert_bars(LATENCY, "0d 0d+500 90 6+1000 7", "x! x! 90 7");
    assert_bars(LATENCY, "- 0d+500 90 6+1000", "- x! 90");
    assert_bars(LATENCY, "0d+500 90 0d+1000 6", "x! x! 6");
    assert_bars(LATENCY, "0d 0", "x! 0");
    assert_bars(LATENCY, "90+500 0d", "x!");
}

static void a_rate_omits_its_first_second_once_that_is_over(void **)
{
    assert_bars(SERVED, "5+500", "5");
    assert_bars(SERVED, "5+500 10", "10");
}

static void the_playhead_shows_a_recovery_at_once(void **)
{
    assert_bars(SERVED, "9 0d 0d+500 9", "9 0! 9");
}

static void bars_cover_the_window_up_to_the_present(void **)
{
    write_panel(QUEUE, "9 8 1 2 3");
    set_window(2, 10);
    assert_string_equal(describe_bars(), "1 2 3 3");
    write_panel(QUEUE, "1 2 2 9");
    set_window(0, 2);
    assert_string_equal(describe_bars(), "1 2");
    assert_bars(QUEUE, "1 2h", "");
}

/* --- Scales and figures ----------------------------------------------------------------------- */

static void the_scale_ends_at_the_next_round_number(void **)
{
    static const int steps[] = {0, 1, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 40, 50, 60, 80, 100, 150};
    for (size_t i = 1; i < sizeof steps / sizeof *steps; i++) {
        assert_int_equal(top(QUEUE, GROUPED((uint64_t)steps[i - 1] + 1)), steps[i]);
        assert_int_equal(top(QUEUE, GROUPED((uint64_t)steps[i])), steps[i]);
    }
    assert_int_equal(top(QUEUE, "0 -"), 0);
    assert_int_equal(top(QUEUE, "0/88"), 0);
    assert_int_equal(top(QUEUE, "9000000000000000000"), 9000000000000000000);
    assert_int_equal(top(LATENCY, "0 12 10 14 0d"), 30);
    assert_int_equal(top(LATENCY, "10 0d 400 10 10"), 30);
    assert_int_equal(top(LATENCY, "10 0d 400 400 400"), 400);
    assert_int_equal(top(LATENCY, "999"), 3000);
    assert_int_equal(top(LATENCY, "1000"), 1000);
}

static void the_scale_ends_at_a_limit_that_matters(void **)
{
    assert_int_equal(top(QUEUE, "21/88"), 30);
    assert_int_equal(top(QUEUE, "22/88"), 88);
    assert_int_equal(top(QUEUE, "88/88"), 88);
    assert_int_equal(top(QUEUE, "89/88"), 100);
    assert_int_equal(top(HITS, "1/88"), 88);
    assert_int_equal(top(FLOOR, "1/88"), 88);
    assert_int_equal(top(SERVED, "900/102 102/102"), 100);
    assert_int_equal(top(SERVED, "30/30 76/30"), 80);
    assert_int_equal(top(SERVED, "900/103 103/103"), 150);
    assert_int_equal(top(SERVED, "900"), 1000);
}

static void a_figure_has_the_longest_form_that_fits(void **)
{
    assert_string_equal(figure(LOST, "0", 10), UI_STRONG("none"));
    assert_string_equal(figure(LOST, "7", 10), UI_BAD_BOLD("7") " in total");
    assert_string_equal(figure(LOST, "7", 9), UI_BAD_BOLD("7"));
    assert_string_equal(figure(LATENCY, "5f 11/20", 30), UI_STRONG("11 ms") " now");
    assert_string_equal(figure(LATENCY, "5n", 10), UI_BAD_BOLD("down"));
    assert_string_equal(figure(SERVED, "8/9", 7), UI_STRONG("8/s") " now");
    assert_string_equal(figure(USED, "50/100", 6), UI_STRONG("50%"));
}

static const char *describe(enum chart_name name, const char *samples)
{
    write_panel(name, samples);
    panel_describe_chart(&TEXT_CLEARED(description), panel.charts, panel.runs, LANGUAGE_EN);
    return description;
}

static void plain_output_adds_the_baseline_or_the_limit(void **)
{
    assert_string_equal(describe(LOST, "0"), UI_STRONG("0") " in total");
    assert_string_equal(describe(LATENCY, "5f 10"), UI_STRONG("10 ms") " now");
    assert_string_equal(describe(LATENCY, "5f 11/20"), UI_STRONG("11 ms") ", was 5 ms");
    assert_string_equal(describe(SERVED, "9/9"), UI_STRONG("9") " of 9 a second");
    assert_string_equal(describe(SERVED, "10/9"), UI_STRONG("10") " a second");
    assert_string_equal(describe(USED, "50/100"), UI_STRONG("50%"));
    assert_string_equal(describe(QUEUE, "3/9"), UI_STRONG("3") " of 9");
    assert_string_equal(describe(QUEUE, "3/-1"), UI_STRONG("3"));
}

static void an_effect_starts_at_its_event(void **)
{
    assert_bars(SERVED, "9+3000 0d", "9 9 9 0! 0! 0!");
    panel_add_event(&panel, 5 * SECOND_NS, PANEL_FAULT, "");
    assert_string_equal(describe_bars(), "9 9 9 9 9 0!");
}

static void a_story_fills_its_window(void **)
{
    struct panel_window window = panel_fit_window(71600 * MS_NS, 77600 * MS_NS);
    assert_int_equal(window.start_ns, 60 * SECOND_NS);
    assert_int_equal(window.end_ns, 78 * SECOND_NS);
    panel_include_time(&window, 46 * SECOND_NS);
    assert_int_equal(window.start_ns, 45 * SECOND_NS);
    assert_int_equal(panel_fit_window(SECOND_NS, 300 * MS_NS).end_ns, 300 * MS_NS);
}

static void a_missing_figure_gives_the_reason(void **)
{
    assert_string_equal(figure(LATENCY, "5h", 30), UI_HIDDEN);
    assert_string_equal(figure(LATENCY, "5w", 30), UI_MUTED("-"));
    assert_string_equal(figure(LATENCY, "5e", 30), UI_BAD_BOLD("only errors"));
    assert_string_equal(figure(LATENCY, "5n", 30), UI_BAD_BOLD("no response"));
}

static int find_worst_chart(const char *lost, const char *latency, const char *served)
{
    write_panel(LOST, lost);
    add_chart(LATENCY, latency);
    add_chart(SERVED, served);
    set_window(0, 60);
    return panel_find_worst_chart(&panel);
}

static void the_worst_chart_has_a_loss_or_a_clear_lead(void **)
{
    assert_int_equal(find_worst_chart("0*9", "1000*2 5*7", "9*9"), 2);
    assert_int_equal(find_worst_chart("0*9", "1000*3 5*6", "9*9"), 1);
    assert_int_equal(find_worst_chart("0*9", "0d*9", "9*9"), 2);
    assert_int_equal(find_worst_chart("0*9", "1000*8 5", "1u*3 9*6"), 2);
    assert_int_equal(find_worst_chart("0*9", "1000*9", "1u*3 9*6"), 1);
    assert_int_equal(find_worst_chart("0 1*8", "1000*9", "1u*9"), 0);
    panel.run_count = 0;
    assert_int_equal(panel_find_worst_chart(&panel), 2);
}

/* --- The system's status ---------------------------------------------------------------------- */

static const char *name_chart(const struct look *snapshot, enum status_field field)
{
    return panel_make_status_chart(snapshot, field).label.in[LANGUAGE_EN];
}

static void the_charts_suit_the_system(void **)
{
    static struct look snapshot;
    struct part *store = &snapshot.parts[0], *client = &snapshot.parts[1];
    snapshot.part_count = 2;
    *store = (struct part){.kind = KIND_STORE, .writes = true};
    *client = (struct part){.kind = KIND_CLIENT};
    assert_string_equal(name_chart(&snapshot, STATUS_LOST), "Failed requests");
    assert_string_equal(name_chart(&snapshot, STATUS_THROUGHPUT), "Throughput");
    *client = (struct part){.kind = KIND_CLIENT, .writes = true, .to = 1};
    assert_string_equal(name_chart(&snapshot, STATUS_LOST), "Data lost");
    assert_string_equal(name_chart(&snapshot, STATUS_THROUGHPUT), "Throughput");
    *client = (struct part){.kind = KIND_CLIENT, .stays = true, .to = 1};
    store->kept.acked = 1;
    assert_string_equal(name_chart(&snapshot, STATUS_LOST), "Data lost");
    assert_string_equal(name_chart(&snapshot, STATUS_THROUGHPUT), "Deliveries");
    store->kept.acked = 0;
    snapshot.status.values[STATUS_LOST] = 1;
    assert_string_equal(name_chart(&snapshot, STATUS_LOST), "Data lost");
    snapshot.status = (struct system_status){.lost_unit = STATUS_DELIVERIES};
    assert_string_equal(name_chart(&snapshot, STATUS_LOST), "Missed deliveries");
    snapshot.status.lost_unit = STATUS_DUPLICATES;
    assert_string_equal(name_chart(&snapshot, STATUS_LOST), "Wrong data");
    assert_string_equal(name_chart(&snapshot, STATUS_LATENCY), "Latency p99");
}

static void a_metric_declares_its_chart(void **)
{
    const struct panel_chart served = panel_make_metric_chart("a.throughput", UNIT_PER_SECOND);
    assert_true(served.shape == PANEL_LEVEL && served.sense == SENSE_BENEFIT &&
                !served.counts_loss);
    assert_int_equal(panel_make_metric_chart("a.latency_p99", UNIT_DURATION).shape, PANEL_LATENCY);
    assert_true(panel_make_metric_chart("a.acked_lost", UNIT_COUNT).counts_loss);
    assert_true(panel_make_metric_chart("a.missed", UNIT_COUNT).counts_loss);
}

static struct system_status make_status(uint64_t time_ms, int64_t served, int64_t offered)
{
    return (struct system_status){.now_ns = time_ms * MS_NS,
                                  .values[STATUS_THROUGHPUT] = served,
                                  .offered = offered,
                                  .response = STATUS_RESPONDING};
}

static void a_shortfall_counts_if_chance_cannot_explain_it(void **)
{
    static const struct {
        int served, offered;
        bool if_healthy, if_troubled;
    } cases[] = {{8, 10, false, false},  {7, 10, false, true},   {90, 100, false, false},
                 {89, 100, false, true}, {80, 100, false, true}, {79, 100, true, true}};
    const struct status_history empty = {0};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct system_status status = make_status(5000, cases[i].served, cases[i].offered);
        status.values[STATUS_LATENCY] = SECOND_NS - 1;
        assert_int_equal(status_is_underserving(&status, NULL), cases[i].if_healthy);
        assert_false(status_is_underserving(&status, &empty));
        status.failing = true;
        assert_int_equal(status_is_underserving(&status, &empty), cases[i].if_troubled);
        status.failing = false;
        status.values[STATUS_LATENCY] = SECOND_NS;
        assert_int_equal(status_is_underserving(&status, &empty), cases[i].if_troubled);
    }
}

static void a_shortfall_without_errors_must_last_a_second(void **)
{
    struct system_status samples[] = {make_status(500, 100, 100), make_status(1000, 0, 4)};
    const struct status_history history = {.samples = samples, .count = 2};
    struct system_status status = make_status(900, 50, 100);
    samples[1].response = STATUS_NO_RESPONSE;
    assert_false(status_is_underserving(&status, &history));
    status.now_ns = 2 * SECOND_NS - 1;
    assert_false(status_is_underserving(&status, &history));
    status.now_ns++;
    assert_true(status_is_underserving(&status, &history));
    status.response = STATUS_WAITING;
    assert_false(status_is_underserving(&status, &history));
    status = (struct system_status){.response = STATUS_ONLY_ERRORS};
    assert_false(status_is_underserving(&status, &history));
    status.offered = 1;
    assert_true(status_is_underserving(&status, &history));
}

static struct panel_sample read_status(const struct panel_run *run, enum chart_name name,
                                       uint32_t index)
{
    const struct panel_chart chart = make_chart(name);
    return run->read(run, &chart, index);
}

static void a_status_run_has_the_past_and_then_the_present(void **)
{
    struct system_status samples[] = {make_status(1000, 10, 90), make_status(2000, 20, 100)};
    const struct status_history history = {.samples = samples, .count = 2};
    struct system_status present = make_status(2000, 30, 100);
    struct panel_run run = panel_make_status_run(&present, &history);
    present.values[STATUS_CAPACITY] = 40;
    present.hidden[STATUS_LOST] = true;
    present.is_underserving = true;
    run.latency_goal_ns = 7;
    assert_int_equal(run.count, 2);
    assert_int_equal(read_status(&run, SERVED, 0).value, 10);
    assert_int_equal(read_status(&run, SERVED, 0).limit, 90);
    assert_int_equal(read_status(&run, SERVED, 1).value, 30);
    assert_true(read_status(&run, SERVED, 1).is_underserving);
    assert_int_equal(read_status(&run, USED, 1).value, 40 * PERCENT_ONE);
    assert_int_equal(read_status(&run, USED, 1).limit, 100 * PERCENT_ONE);
    assert_int_equal(read_status(&run, LATENCY, 1).limit, 7);
    assert_int_equal(read_status(&run, LOST, 1).limit, 0);
    assert_true(read_status(&run, LOST, 0).is_hidden);
    assert_true(read_status(&run, QUEUE, 1).value == UI_NO_VALUE);
    assert_int_equal(panel_make_status_run(&present, NULL).count, 1);
    present.now_ns = 0;
    assert_int_equal(panel_make_status_run(&present, &history).count, 1);
}

/* --- Time ------------------------------------------------------------------------------------- */

static void a_window_slides_by_halves_and_doubles_to_keep_a_fault(void **)
{
    static const struct {
        uint64_t now_s, keep_s, start_s, end_s;
    } cases[] = {{0, 900, 0, 60},    {60, 900, 0, 60}, {61, 900, 30, 90}, {90, 900, 30, 90},
                 {91, 900, 60, 120}, {19, 19, 0, 60},  {5, 20, 5, 65},    {65, 20, 5, 65},
                 {66, 20, 5, 125},   {126, 20, 5, 245}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const struct panel_window window = panel_choose_window(
            cases[i].now_s * SECOND_NS, cases[i].keep_s * SECOND_NS, 60 * SECOND_NS);
        assert_int_equal(window.start_ns, cases[i].start_s * SECOND_NS);
        assert_int_equal(window.end_ns, cases[i].end_s * SECOND_NS);
    }
    assert_int_equal(panel_find_pause_ns(TIME_NEVER, 60 * SECOND_NS), TIME_NEVER);
}

static uint64_t sought_ns;

static void record_seek(struct model *, uint64_t time_ns)
{
    sought_ns = time_ns;
}

static void the_keys_step_five_seconds_and_cycle_the_charts(void **)
{
    static struct model model;
    static struct screen screen = {.seek = record_seek};
    assert_int_equal(panel_step_time(7 * SECOND_NS, -1), 2 * SECOND_NS);
    assert_int_equal(panel_step_time(4 * SECOND_NS, -1), 0);
    model.screen = &screen;
    panel_step_session(&model, 1);
    assert_int_equal(sought_ns, 0);
    model.session = session_open("", 0, &(struct session_options){0}, &(struct error){0});
    panel_step_session(&model, 1);
    screen.seek = NULL;
    panel_step_session(&model, -1);
    assert_int_equal(sought_ns, 5 * SECOND_NS);
    session_close(model.session);
    for (int i = 0; i < 30; i++, panel_show_next_chart(&model))
        for (int count = 0; count <= PANEL_CHARTS; count++) {
            panel = (struct panel){
                .chart_count = count, .story_chart = 1, .chart_shift = model.chart_shift};
            assert_int_equal(panel_get_main_chart(&panel), (1 + i) % ui_max(count, 1));
        }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_latency_is_amber_beyond_its_goal_a_second_or_twice_its_baseline),
        cmocka_unit_test(the_baseline_is_the_last_value_before_the_fault),
        cmocka_unit_test(a_latency_without_responses_is_a_cross_only_if_requests_wait),
        cmocka_unit_test(a_level_is_colored_by_its_sense),
        cmocka_unit_test(an_alert_threshold_alone_decides_the_color),
        cmocka_unit_test(a_loss_colors_the_writes_that_had_piled_up),
        cmocka_unit_test(a_total_is_drawn_as_its_increases),
        cmocka_unit_test(failures_from_the_start_have_their_true_rate),
        cmocka_unit_test(data_that_came_back_was_never_lost),
        cmocka_unit_test(a_column_shows_its_worst_sample),
        cmocka_unit_test(a_peak_under_an_outage_moves_to_the_next_bar),
        cmocka_unit_test(a_rate_omits_its_first_second_once_that_is_over),
        cmocka_unit_test(the_playhead_shows_a_recovery_at_once),
        cmocka_unit_test(bars_cover_the_window_up_to_the_present),
        cmocka_unit_test(the_scale_ends_at_the_next_round_number),
        cmocka_unit_test(the_scale_ends_at_a_limit_that_matters),
        cmocka_unit_test(a_figure_has_the_longest_form_that_fits),
        cmocka_unit_test(plain_output_adds_the_baseline_or_the_limit),
        cmocka_unit_test(an_effect_starts_at_its_event),
        cmocka_unit_test(a_story_fills_its_window),
        cmocka_unit_test(a_missing_figure_gives_the_reason),
        cmocka_unit_test(the_worst_chart_has_a_loss_or_a_clear_lead),
        cmocka_unit_test(the_charts_suit_the_system),
        cmocka_unit_test(a_metric_declares_its_chart),
        cmocka_unit_test(a_shortfall_counts_if_chance_cannot_explain_it),
        cmocka_unit_test(a_shortfall_without_errors_must_last_a_second),
        cmocka_unit_test(a_status_run_has_the_past_and_then_the_present),
        cmocka_unit_test(a_window_slides_by_halves_and_doubles_to_keep_a_fault),
        cmocka_unit_test(the_keys_step_five_seconds_and_cycle_the_charts),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
