/* Tests the live panel's scales, labels, window and layout on hand-made samples. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <cmocka.h>

#include "lab/app/panel/series.h"

#define SAMPLES 120

static struct canvas canvas;
static struct panel panel;

/* From 20 s to 40 s, the system is slow and fails 150 of 200 requests a second. */
static struct panel_sample read_sample(const struct panel_run *run, const struct panel_chart *chart,
                                       uint32_t index)
{
    int64_t elapsed = ui_max(0, ui_min((int)index - 39, 40));
    bool is_slow = index >= 40 && index < 80;
    const int64_t values[] = {[STATUS_LOST] = elapsed ? *(const int64_t *)run->samples : 0,
                              [STATUS_FAILURES] = 75 * elapsed,
                              [STATUS_LATENCY] = (is_slow ? 180 * elapsed : 8) * (int64_t)MS_NS,
                              [STATUS_THROUGHPUT] = is_slow ? 50 : 200,
                              [STATUS_FIELDS] = 100 * (int64_t)index};
    const int64_t limits[] = {[STATUS_THROUGHPUT] = 200, [STATUS_FIELDS] = 28232};
    return (struct panel_sample){(index + 1) * SECOND_NS / 2, values[chart->field],
                                 limits[chart->field], .response = STATUS_RESPONDING,
                                 .is_underserving = is_slow};
}

static int set_up(void **)
{
    static const int64_t losses[] = {39, 5040};
    panel = (struct panel){.window = {0, 60 * SECOND_NS},
                           .now_ns = 60 * SECOND_NS,
                           .charts = {panel_make_status_chart(NULL, STATUS_LOST),
                                      panel_make_status_chart(NULL, STATUS_LATENCY),
                                      panel_make_status_chart(NULL, STATUS_THROUGHPUT)},
                           .chart_count = 3,
                           .runs = {{read_sample, &losses[0], .count = SAMPLES},
                                    {read_sample, &losses[1], .count = SAMPLES}},
                           .run_count = 2};
    panel_add_event(&panel, 20 * SECOND_NS, PANEL_FAULT, "Slow disk");
    panel_add_event(&panel, 40 * SECOND_NS, PANEL_FIX, "Your fix");
    return 0;
}

static int tear_down(void **)
{
    canvas_release(&canvas);
    return 0;
}

/* The margin of one cell reveals anything that is drawn outside the area. */
static void draw(int columns, int rows)
{
    canvas_release(&canvas);
    assert_true(canvas_init(&canvas, rows + 2, columns + 2));
    panel_draw(&canvas, (struct rect){1, 1, rows, columns}, &panel);
}

static int count_rows_with(const char *text)
{
    char line[2048];
    int count = 0;
    for (int row = 0; row < canvas.rows; row++) {
        canvas_row(&canvas, row, line, sizeof line);
        count += strstr(line, text) != NULL;
    }
    return count;
}

static void a_still_screen_says_when_and_how_bad(void **)
{
    static const char *const texts[] = {"▼ Slow disk at 20 s   ▼ Your fix at 40 s",
                                        "paused at 60 s",
                                        "39 in total",
                                        "8 ms now",
                                        "200/s now",
                                        " 8 s "};
    draw(114, 14);
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
        if (count_rows_with(texts[i]) != 1)
            fail_msg("%s is missing", texts[i]);
}

static void all_runs_share_one_scale(void **)
{
    panel.chart_count = 1;
    draw(78, 9);
    assert_int_equal(count_rows_with("6,000"), 1);
    assert_int_equal(count_rows_with("█"), 0);
    assert_int_equal(count_rows_with(" 39 "), 1);
    panel.runs[0] = panel.runs[1];
    draw(78, 9);
    assert_int_equal(count_rows_with("█"), 3);
}

static void a_peak_is_the_same_at_every_width(void **)
{
    panel.charts[0] = panel_make_status_chart(NULL, STATUS_FAILURES);
    for (int columns = 78; columns < 300; columns += 7) {
        draw(columns, 9);
        assert_int_equal(count_rows_with("150/s"), 1);
    }
}

static void a_limit_appears_when_it_is_near(void **)
{
    panel.charts[0] = (struct panel_chart){PANEL_LEVEL, STATUS_FIELDS, .unit = UNIT_COUNT};
    panel.run_count = 1;
    draw(78, 9);
    assert_int_equal(count_rows_with("28,232  limit ─"), 1);
    panel.runs[0].count = 10;
    draw(78, 9);
    assert_int_equal(count_rows_with("1,000"), 1);
    assert_int_equal(count_rows_with("limit"), 0);
}

static void the_window_keeps_the_fault_and_stays_still_until_the_pause(void **)
{
    const uint64_t span_ns = 60 * SECOND_NS;
    for (uint64_t fault_ns = 0; fault_ns < 200 * SECOND_NS; fault_ns += 7300 * MS_NS)
        for (uint64_t now_ns = 0; now_ns < 900 * SECOND_NS; now_ns += SECOND_NS) {
            struct panel_window window = panel_choose_window(now_ns, fault_ns, span_ns);
            uint64_t pause_ns = panel_find_pause_ns(fault_ns, span_ns);
            assert_in_range(now_ns, window.start_ns, window.end_ns);
            assert_true(window.start_ns <= fault_ns);
            if (now_ns >= fault_ns && now_ns <= pause_ns)
                assert_int_equal(window.end_ns, pause_ns);
        }
}

static void nothing_is_cut_or_outside_at_any_size(void **)
{
    for (uint64_t i = 0; i < 20; i++)
        panel_add_event(&panel, i * i * 160 * MS_NS, (enum panel_event_kind)(i % 5), "3,000 users");
    for (int columns = 18; columns < 320; columns += 1 + columns / 16)
        for (int rows = 1; rows < 45; rows += 1 + rows / 16 * 4) {
            panel.language = (enum language)(panel.chart_shift++ / 3 % LANGUAGES);
            draw(columns, rows);
            for (int i = 0; i < canvas.rows * canvas.columns; i++) {
                bool is_margin =
                    i / canvas.columns % (rows + 1) == 0 || i % canvas.columns % (columns + 1) == 0;
                if (canvas.cells[i].flaw || (is_margin && canvas.cells[i].bytes[0] != ' '))
                    fail_msg("%dx%d: row %d, column %d", columns, rows, i / canvas.columns,
                             i % canvas.columns);
            }
        }
}

static struct panel_sample read_sample_with_restart(const struct panel_run *run,
                                                    const struct panel_chart *chart, uint32_t index)
{
    struct panel_sample sample = read_sample(run, chart, index);
    sample.is_down = index >= 80 && index < 96;
    return sample;
}

static void an_outage_does_not_hide_the_peak_before_it(void **)
{
    panel.runs[0].read = read_sample_with_restart;
    for (int columns = 78; columns < 90; columns++) {
        draw(columns, 20);
        assert_true(count_rows_with("××") > 0);
        assert_int_equal(count_rows_with(" 8 s "), 1);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup(a_still_screen_says_when_and_how_bad, set_up),
        cmocka_unit_test_setup(all_runs_share_one_scale, set_up),
        cmocka_unit_test_setup(a_peak_is_the_same_at_every_width, set_up),
        cmocka_unit_test_setup(an_outage_does_not_hide_the_peak_before_it, set_up),
        cmocka_unit_test_setup(a_limit_appears_when_it_is_near, set_up),
        cmocka_unit_test(the_window_keeps_the_fault_and_stays_still_until_the_pause),
        cmocka_unit_test_setup(nothing_is_cut_or_outside_at_any_size, set_up),
    };
    return cmocka_run_group_tests(tests, NULL, tear_down);
}
