/* Tests the live panel's plots, events, axis and layout, cell by cell. */
#include "tests/unit/fixtures/panel_fixture.h"

static struct canvas canvas;
static int next_row; /* A golden file has several drawings, one below the other. */

static int tear_down(void **state)
{
    (void)state;
    canvas_release(&canvas);
    return 0;
}

static void open_canvas(int columns, int rows)
{
    canvas_release(&canvas);
    assert_true(canvas_init(&canvas, rows, columns));
    next_row = 0;
}

static struct rect take_area(int columns, int rows)
{
    next_row += rows;
    assert_true(next_row <= canvas.rows);
    return (struct rect){next_row - rows, 1, rows, columns};
}

static const char *read_row(int row)
{
    static char line[2048];
    canvas_row(&canvas, row, line, sizeof line);
    return line;
}

static void add_event(uint64_t time_ms, enum panel_event_kind kind, const char *label)
{
    panel_add_event(&panel, time_ms * MS_NS, kind, label);
}

/* --- Plots ------------------------------------------------------------------------------------ */

static void draw_plot(void)
{
    panel.plot_column = 8;
    panel_draw_plot(&canvas, take_area(canvas.columns - 1, 3), &panel, panel.charts);
}

/* The samples are written beside the plot, so that the golden file can be checked by eye. */
static void plot(enum chart_name name, const char *samples)
{
    write_panel(name, samples);
    ui_text(&canvas, next_row, 36, 0, STYLE_TEXT, samples);
    draw_plot();
}

static void a_peak_is_labeled_wherever_there_is_room(void **state)
{
    (void)state;
    open_canvas(70, 45);
    plot(QUEUE, "0 1 2 3 4 5 6 7 8 9 16 20 - 0*11");
    plot(QUEUE, "10*11 - 20 10*11");
    panel.is_still = true;
    add_event(3000, PANEL_FAULT, "");
    add_event(1000, PANEL_NOTE, "");
    draw_plot();
    plot(QUEUE, "9*23 20");
    plot(QUEUE, "11*23 1");
    plot(QUEUE, "19 1*4 18*19");
    plot(QUEUE, "18*12 19 18*10 1");
    plot(QUEUE, "20*23 1");
    plot(ERRORS, "20*24");
    plot(ERRORS, "20*6");
    plot(LOST, "0*5 1*5 101*14");
    plot(FAILED, "0*5 10 20 30*17");
    plot(LOST, "0*24");
    plot(QUEUE, "5/8*23 5h");
    panel.runs[panel.run_count++] = write_run(1, "5*24");
    draw_plot();
    assert_golden_canvas(&canvas, "panel-peaks");
}

static void an_outage_and_a_shortfall_are_labeled(void **state)
{
    (void)state;
    open_canvas(70, 27);
    plot(LATENCY, "5*5 0d*4 5*15");
    plot(LATENCY, "5 0d*6 5*5 0d*5 5*7");
    plot(LATENCY, "0d*24");
    plot(SERVED, "20/20 2 20 8u*6 4u 8u*6 25*8");
    plot(SERVED, "20/20*4 0d*12 26 20*7");
    plot(SERVED, "20/20*12 18u 20*11");
    plot(SERVED, "20/20*12 90 20*10 1");
    plot(SERVED, "100/102*4 50u*20");
    plot(HITS, "20*10f 5*14");
    assert_golden_canvas(&canvas, "panel-outages");
}

static void a_limit_is_a_labeled_line(void **state)
{
    (void)state;
    open_canvas(70, 30);
    plot(QUEUE, "1/2*12 2/90*12");
    plot(QUEUE, "5/18*8");
    set_window(0, 24);
    draw_plot();
    plot(QUEUE, "5/20*6 5/12*18");
    plot(QUEUE, "1/20*24");
    plot(QUEUE, "0*6 5/20*6 0/0*12");
    plot(LATENCY, "2/12*23 20");
    plot(CEILING, "2/12*23 20");
    plot(CEILING, "2/20*24");
    plot(FLOOR, "20/12*3 2*21");
    assert_golden_canvas(&canvas, "panel-limits");
}

static void strips_share_the_scale_of_all_runs(void **state)
{
    (void)state;
    open_canvas(20, 2);
    write_panel(QUEUE, "0 4 8 12");
    panel.runs[1] = write_run(1, "28/28*4");
    panel.runs[2] = write_run(2, "16 20 24 28");
    panel.run_count = 3;
    panel.plot_column = 2;
    panel_draw_strips(&canvas, &panel, panel.charts, (int[]){1, -1, 0});
    assert_string_equal(read_row(0), "  ▄▅▆▇");
    assert_string_equal(read_row(1), "  ▁▁▂▃");
}

/* --- Events ----------------------------------------------------------------------------------- */

static void clear_panel(int start_s, int end_s)
{
    panel = (struct panel){0};
    set_window(start_s, end_s);
}

static const char *draw_events(void)
{
    open_canvas(panel.plot_columns, 1);
    panel_draw_events(&canvas, ui_whole(&canvas), &panel);
    return read_row(0);
}

static const char *draw_event(int columns, uint64_t time_ms, enum panel_event_kind kind,
                              const char *label)
{
    clear_panel(0, columns);
    add_event(time_ms, kind, label);
    return draw_events();
}

static void an_event_has_the_longest_label_that_fits(void **state)
{
    (void)state;
    assert_string_equal(draw_event(15, 1000, PANEL_FAULT, "Crash"), " ▼ Crash at 1 s");
    panel.language = LANGUAGE_KO;
    assert_string_equal(draw_events(), " ▼ 1초에 Crash");
    panel.is_still = true;
    assert_string_equal(draw_events(), " ▼ Crash");
    assert_string_equal(draw_event(14, 1000, PANEL_FAULT, "Crash"), " ▼ Crash");
    assert_string_equal(draw_event(8, 1000, PANEL_FAULT, "Crash"), " ▼ Crash");
    assert_string_equal(draw_event(7, 1000, PANEL_FAULT, "Crash"), " ▼ 1 s");
    assert_string_equal(draw_event(5, 1000, PANEL_FAULT, "Crash"), " ▼");
    assert_string_equal(draw_event(8, 6000, PANEL_REPAIR, "Start"), "Start ✓");
    assert_string_equal(draw_event(20, 1000, PANEL_FIX, NULL), " ▼");
    assert_string_equal(draw_event(20, 1000, PANEL_NOTE, "Save"), " ↓ Save");
    assert_string_equal(draw_event(7, 1000, PANEL_NOTE, "Save"), " ↓ Save");
    assert_string_equal(draw_event(6, 1000, PANEL_NOTE, "Save"), "");
}

static void labels_make_way_for_markers_but_not_for_notes(void **state)
{
    (void)state;
    draw_event(20, 1000, PANEL_FIX, "Scale");
    add_event(5000, PANEL_NOTE, "a");
    assert_string_equal(draw_events(), " ▼ Scale at 1 s");
    add_event(10000, PANEL_FAULT, "Crash");
    assert_string_equal(draw_events(), " ▼ Scale  ▼ Crash");
    add_event(9000, PANEL_REPAIR, "Start");
    assert_string_equal(draw_events(), " ▼ 1 s   ✓▼ Crash");
    draw_event(11, 10000, PANEL_FAULT, "Crash");
    add_event(1000, PANEL_FIX, "");
    assert_string_equal(draw_events(), " ▼  Crash ▼");
    add_event(2000, PANEL_REPAIR, "");
    assert_string_equal(draw_events(), " ▼✓  10 s ▼");
}

static void markers_of_one_column_keep_their_order(void **state)
{
    (void)state;
    draw_event(5, 2500, PANEL_FAULT, "");
    add_event(2600, PANEL_REPAIR, "");
    assert_string_equal(draw_events(), "  ▼✓");
    add_event(2400, PANEL_REPAIR, "");
    assert_string_equal(draw_events(), " ✓▼✓");
    draw_event(5, 4500, PANEL_FAULT, "");
    add_event(4600, PANEL_REPAIR, "");
    assert_string_equal(draw_events(), "    ▼");
    draw_event(10, 500, PANEL_FAULT, "");
    add_event(400, PANEL_REPAIR, "Start");
    assert_string_equal(draw_events(), "▼");
}

static void a_full_list_drops_the_least_important_event(void **state)
{
    (void)state;
    clear_panel(1, 30);
    add_event(999, PANEL_FIX, "");
    add_event(30001, PANEL_FIX, "");
    assert_int_equal(panel.event_count, 0);
    add_event(30000, PANEL_NOTE, "");
    assert_int_equal(panel.event_count, 1);
    for (uint64_t i = 0; i < UI_MAX_MARKERS; i++)
        add_event(2000 + i * 7 % UI_MAX_MARKERS, PANEL_FAULT, "");
    add_event(1000, PANEL_FIX, "");
    add_event(9000, PANEL_CHANGE, "");
    assert_int_equal(panel.event_count, UI_MAX_MARKERS);
    assert_int_equal(panel.events[0].kind, PANEL_FIX);
    for (uint64_t i = 1; i < UI_MAX_MARKERS; i++)
        assert_int_equal(panel.events[i].time_ns, (2000 + UI_MAX_MARKERS - i) * MS_NS);
}

static const char *draw_system_event(uint16_t what, uint64_t time_s)
{
    clear_panel(0, 30);
    bool is_added =
        panel_add_system_event(&panel, &(struct news){.what = what, .time_ns = time_s * SECOND_NS});
    assert_int_equal(is_added, panel.event_count);
    return draw_events();
}

static void failovers_and_memory_errors_are_events(void **state)
{
    (void)state;
    assert_string_equal(draw_system_event(TRACE_FAILOVER_END, 1), " ✓ Failover at 1 s");
    assert_string_equal(draw_system_event(TRACE_ADDRESS_TAKEN, 2), "  ✓ Failover at 2 s");
    assert_string_equal(draw_system_event(TRACE_ADDRESS_TAKEN, 1), "");
    assert_string_equal(draw_system_event(TRACE_OOM_KILL, 1), " ▼ Out of memory at 1 s");
    assert_string_equal(draw_system_event(TRACE_HEAP_FULL, 1), " ▼ Out of memory at 1 s");
    assert_string_equal(draw_system_event(TRACE_READY, 2), "");
}

/* --- The axis --------------------------------------------------------------------------------- */

static const char *draw_clock(int clock_columns, uint64_t speed)
{
    open_canvas(30, 1);
    panel.plot_column = clock_columns + 1;
    panel.plot_columns = 0;
    panel.speed = speed;
    panel_draw_clock(&canvas, ui_whole(&canvas), &panel);
    return read_row(0);
}

static void the_clock_shows_the_time_and_an_unusual_speed(void **state)
{
    (void)state;
    clear_panel(0, 2);
    panel.now_ns = 1279 * MS_NS;
    assert_string_equal(draw_clock(7, 100), "■ 1.2 s   paused");
    assert_string_equal(draw_clock(6, 100), "■ 1 s    paused");
    panel.is_playing = true;
    assert_string_equal(draw_clock(8, 0), "▶ 1.2 s");
    assert_string_equal(draw_clock(8, 1000), "▶ 1.2 s");
    assert_string_equal(draw_clock(8, 199), "▶ 1.27 s   0.199x speed");
    assert_string_equal(draw_clock(8, 200), "▶ 1.2 s    0.2x speed");
    assert_string_equal(draw_clock(8, 1900), "▶ 1.2 s    1.9x speed");
    assert_string_equal(draw_clock(8, 2499), "▶ 1.2 s    2x speed");
    assert_string_equal(draw_clock(8, 2500), "▶ 1.2 s    3x speed");
    panel.window.end_ns--;
    panel.state = "ended";
    assert_string_equal(draw_clock(8, 2500), "▶ 1.27 s   ended");
}

static void draw_axis(int columns)
{
    panel.plot_column = 11;
    panel.plot_columns = columns;
    panel_draw_axis(&canvas, take_area(columns + 10, 1), &panel);
}

static void ticks_are_round_times_that_avoid_the_playhead(void **state)
{
    (void)state;
    static const int windows_s[][2] = {{0, 1},   {0, 2},   {3, 28},    {0, 100},    {0, 101},
                                       {0, 150}, {0, 151}, {600, 900}, {600, 2100}, {10000, 10025}};
    open_canvas(112, 16);
    for (size_t i = 0; i < sizeof windows_s / sizeof *windows_s; i++) {
        clear_panel(windows_s[i][0], windows_s[i][1]);
        draw_axis(40);
    }
    clear_panel(0, 40);
    for (uint64_t i = 0; i < 4; i++) {
        panel.now_ns = (17 + i % 2 + i / 2 * 4) * SECOND_NS;
        draw_axis(40);
    }
    clear_panel(0, 60);
    draw_axis(100);
    panel.is_still = true;
    draw_axis(100);
    assert_golden_canvas(&canvas, "panel-ticks");
}

static void a_long_axis_counts_only_minutes(void **state)
{
    (void)state;
    open_canvas(112, 1);
    clear_panel(0, 1500);
    draw_axis(50);
    assert_non_null(strstr(read_row(0), " 5 min "));
    assert_non_null(strstr(read_row(0), " 10 min "));
}

/* Returns the axis from 11 s to 19 s, which has no ticks. */
static const char *draw_outages(const char *samples)
{
    write_panel(SERVED, samples);
    set_window(11, 19);
    panel.is_still = true;
    open_canvas(8, 1);
    panel_draw_axis(&canvas, ui_whole(&canvas), &panel);
    return read_row(0);
}

static void the_axis_marks_an_outage_until_a_response_arrives(void **state)
{
    (void)state;
    assert_string_equal(draw_outages("0d*11 1 0d*2 1*5 0d*2"), "─━━─────");
    assert_string_equal(draw_outages("1*11 0wz 0d 0wz 1z 0d 0w"), "─━━─━───");
    assert_string_equal(draw_outages("1*11 0dh 1+500 0d+0"), "────────");
}

/* --- Layout ----------------------------------------------------------------------------------- */

static void write_incident(void)
{
    write_panel(LOST, "0*10f 40*10");
    add_chart(LATENCY, "5*10 30*10");
    add_chart(SERVED, "20/20*10 5u*10");
    set_window(0, 30);
    add_event(10000, PANEL_FAULT, "Crash");
    panel.plot_columns = 0;
    panel.story_chart = 1;
}

static void draw_panel(int columns, int rows)
{
    panel_draw(&canvas, take_area(columns, rows), &panel);
}

static void a_low_panel_has_figures_then_the_axis_and_then_a_chart(void **state)
{
    (void)state;
    open_canvas(80, 25);
    write_incident();
    add_event(0, PANEL_CHANGE, "Load");
    add_event(18000, PANEL_FIX, "Fix");
    add_event(24000, PANEL_REPAIR, "Up");
    add_event(30000, PANEL_NOTE, "Save");
    draw_panel(78, 1);
    draw_panel(78, 2);
    write_incident();
    draw_panel(78, 4);
    draw_panel(64, 5);
    draw_panel(63, 6);
    draw_panel(38, 5);
    draw_panel(20, 1);
    draw_panel(9, 1);
    draw_panel(78, 0);
    assert_golden_canvas(&canvas, "panel-low");
}

static void a_tall_panel_has_all_charts(void **state)
{
    (void)state;
    open_canvas(66, 43);
    write_incident();
    panel.chart_count = 2;
    draw_panel(64, 9);
    draw_panel(64, 10);
    draw_panel(64, 12);
    panel.language = LANGUAGE_KO;
    draw_panel(38, 12);
    assert_golden_canvas(&canvas, "panel-tall");
}

static void a_heading_gives_way_to_the_figure_only_if_it_has_a_short_form(void **state)
{
    (void)state;
    open_canvas(66, 26);
    write_incident();
    panel.charts[0] = panel.charts[2];
    panel.chart_count = 1;
    draw_panel(18, 5);
    panel.charts[0].short_label = (struct words){0};
    draw_panel(18, 5);
    draw_panel(20, 5);
    draw_panel(20, 1);
    draw_panel(12, 5);
    panel.is_still = true;
    draw_panel(64, 5);
    assert_golden_canvas(&canvas, "panel-headings");
}

static void without_runs_or_charts_only_the_axis_remains(void **state)
{
    (void)state;
    static const int cases[][3] = {{0, 3, 7}, {0, 3, 14}, {1, 0, 7}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        int rows = cases[i][2], axis = rows - 1 - (i == 0);
        open_canvas(80, rows);
        write_incident();
        panel.run_count = cases[i][0];
        if (!panel.run_count)
            panel.runs[0].read = NULL;
        panel.chart_count = cases[i][1];
        draw_panel(78, rows);
        for (int row = 0; row < rows; row++)
            assert_int_equal(read_row(row)[0] != 0, row == axis || row == axis - 1);
    }
}

static void assert_margins(int columns, int requested, int left, int right)
{
    panel_place_plot(&panel, (struct rect){0, 1, 9, columns}, requested, requested);
    assert_int_equal(panel.plot_column, 1 + left);
    assert_int_equal(panel.plot_columns, columns - left - right);
}

static void the_plot_leaves_room_for_names_and_figures(void **state)
{
    (void)state;
    write_incident();
    assert_margins(99, 0, 16, 18);
    assert_margins(100, 0, 16, 24);
    assert_margins(400, 0, 16, 400 - 16 - PANEL_MAX_COLUMNS);
    assert_margins(100, 30, 30, 30);
    open_canvas(102, 2);
    draw_panel(100, 2);
    assert_int_equal(canvas_spot_at(&canvas, 0, 30).kind, SPOT_NONE);
    panel.charts[0].label.in[LANGUAGE_EN] = "Connections in TIME_WAIT";
    assert_margins(64, 0, 25, 18);
    panel.charts[0].label.in[LANGUAGE_EN] = "Connections in CLOSE_WAIT";
    assert_margins(64, 0, 10, 12);
    panel.chart_count = 0;
    assert_margins(64, 0, 10, 12);
    assert_margins(63, 0, 10, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_peak_is_labeled_wherever_there_is_room),
        cmocka_unit_test(an_outage_and_a_shortfall_are_labeled),
        cmocka_unit_test(a_limit_is_a_labeled_line),
        cmocka_unit_test(strips_share_the_scale_of_all_runs),
        cmocka_unit_test(an_event_has_the_longest_label_that_fits),
        cmocka_unit_test(labels_make_way_for_markers_but_not_for_notes),
        cmocka_unit_test(markers_of_one_column_keep_their_order),
        cmocka_unit_test(a_full_list_drops_the_least_important_event),
        cmocka_unit_test(failovers_and_memory_errors_are_events),
        cmocka_unit_test(the_clock_shows_the_time_and_an_unusual_speed),
        cmocka_unit_test(ticks_are_round_times_that_avoid_the_playhead),
        cmocka_unit_test(a_long_axis_counts_only_minutes),
        cmocka_unit_test(the_axis_marks_an_outage_until_a_response_arrives),
        cmocka_unit_test(a_low_panel_has_figures_then_the_axis_and_then_a_chart),
        cmocka_unit_test(a_tall_panel_has_all_charts),
        cmocka_unit_test(a_heading_gives_way_to_the_figure_only_if_it_has_a_short_form),
        cmocka_unit_test(without_runs_or_charts_only_the_axis_remains),
        cmocka_unit_test(the_plot_leaves_room_for_names_and_figures),
    };
    return cmocka_run_group_tests(tests, NULL, tear_down);
}
