/* Draws what was served without and with the selected change, on one scale. */
#include "lab/app/panel/series.h"
#include "lab/app/view/live.h"
#include "lab/tools/fix/screen/state.h"

#define FIX_CARD_MIN_ROWS   7
#define FIX_CARD_GAP        3
#define FIX_CARD_PADDING    2
#define FIX_SMOOTHED_POINTS 3
#define FIX_LOW_SHARE       0.5 /* Below this share of the normal rate, a bar gets a color. */

struct fix_series {
    const struct fix_row *row;
    uint64_t end_ns;
    int64_t normal, top; /* The rate before the fault, and the top of the scale. */
};

static bool fix_series_is_low(const struct fix_series *series, int index)
{
    return (double)series->row->served[index] < FIX_LOW_SHARE * (double)series->normal;
}

/* A column shows its lowest point, so random arrivals would look like dips. Healthy points are
 * therefore averaged with their healthy neighbors, which keeps the edges of an outage sharp. */
static int64_t fix_series_get_rate(const struct fix_series *series, int index)
{
    const int reach = fix_series_is_low(series, index) ? 0 : FIX_SMOOTHED_POINTS;
    double sum = 0;
    int count = 0;
    for (int i = ui_max(0, index - reach); i <= ui_min(FIX_CHART_POINTS - 1, index + reach); i++)
        if (i == index || !fix_series_is_low(series, i)) {
            sum += (double)series->row->served[i];
            count++;
        }

    const int64_t rate = (int64_t)(sum / count + 0.5);
    return rate + (rate == 0 && sum > 0);
}

static struct panel_sample fix_series_read(const struct panel_run *run, const struct panel_chart *,
                                           uint32_t index)
{
    const struct fix_series *series = run->samples;
    const uint64_t time_ns = series->end_ns / FIX_CHART_POINTS * (index + 1);
    const int64_t rate = fix_series_get_rate(series, (int)index);
    /* Light traffic has gaps and dips of its own, which are no outage. */
    const bool is_low = fix_series_is_low(series, (int)index) && time_ns > run->baseline_ns &&
                        !impact_is_zero(&series->row->impact);
    return (struct panel_sample){.time_ns = time_ns,
                                 .value = rate,
                                 .limit = series->top,
                                 .offered = series->normal,
                                 .is_down = is_low && rate == 0,
                                 .is_underserving = is_low};
}

/* Returns the mean rate of a row over the points from `first` up to `end`. */
static int64_t fix_series_average(const struct fix_row *row, uint32_t first, uint32_t end)
{
    double sum = 0;
    for (uint32_t i = first; i < end; i++)
        sum += (double)row->served[i];
    return end > first ? (int64_t)(sum / (end - first) + 0.5) : 0;
}

/* A draining backlog would dwarf the load, so the scale follows the highest rate that lasts. */
static int64_t fix_series_find_top(const struct fix_row *row, int64_t top)
{
    enum { SPAN = FIX_CHART_POINTS / 6 };
    for (uint32_t first = 0; first < FIX_CHART_POINTS; first += SPAN)
        if (fix_series_average(row, first, first + SPAN) > top + top / 4)
            top = fix_series_average(row, first, first + SPAN);
    return top;
}

static void fix_charts_draw_card(struct canvas *canvas, struct rect area, const struct panel *panel,
                                 const char *title)
{
    const struct fix_series *series = panel->runs[0].samples;
    const struct impact *impact = &series->row->impact;
    char downtime[64] = "", figure[128] = "";
    impact_append_value(&TEXT(downtime), impact, IMPACT_DOWNTIME, panel->language);
    if (impact->lost && !impact->is_down)
        TEXT_TEMPLATE(&TEXT(figure), impact_labels[IMPACT_LOST].phrase.in[panel->language],
                      GROUPED(impact->lost));
    else if (impact->is_down)
        text_add(&TEXT(figure), downtime);
    else if (impact->downtime_ns)
        text_printf(&TEXT(figure), tr(panel->language, "down for %s", "%s 중단"), downtime);

    ui_fill_panel(canvas, (struct rect){area.row, area.column, 1, area.columns}, STYLE_SURFACE,
                  true);
    ui_fill_panel(canvas, area, STYLE_SURFACE, false);
    area.column += FIX_CARD_PADDING;
    area.columns -= 2 * FIX_CARD_PADDING;
    const int end = ui_text(canvas, area.row, area.column, 0, STYLE_STRONG, title);
    const bool has_helped = series->row->change && series->row->verdict == FIX_HELPS;
    ui_right(canvas, area.row, area.column + area.columns,
             (has_helped && !impact->is_down ? STYLE_GOOD : STYLE_BAD) | STYLE_BOLD,
             UI_FIT(area.column + area.columns - end - 1, figure));

    live_take_rows(&area, 2);
    live_take_last_rows(&area, 1);
    const struct rect bars = panel_draw_plot(canvas, area, panel, panel->charts);
    panel_draw_markers(canvas, (struct rect){bars.row - 1, bars.column, 1, bars.columns}, panel);
    panel_draw_times(canvas, (struct rect){bars.row + bars.rows, bars.column, 1, bars.columns},
                     panel);
}

static void fix_charts_draw_strip(struct canvas *canvas, struct rect line,
                                  const struct panel *panel, const char *title)
{
    enum { TITLE_COLUMNS = 9 };
    const struct fix_series *series = panel->runs[0].samples;
    const int column = line.column + 1 + TITLE_COLUMNS, columns = line.columns - TITLE_COLUMNS - 2;
    int64_t rates[FIX_CHART_POINTS];
    for (int i = 0; i < FIX_CHART_POINTS; i++)
        rates[i] = 4 * fix_series_get_rate(series, i);

    /* A full bar takes four of the seven steps, so that the two strips do not touch. */
    const struct ui_series bars = {rates, FIX_CHART_POINTS, .max = 7 * series->top,
                                   .low_is_worse = true};
    ui_text(canvas, line.row, line.column + 1, 0, STYLE_MUTED, title);
    ui_sparkline(canvas, line.row, column, columns, &bars);
    for (int i = 0; i < columns; i++)
        if (fix_series_read(panel->runs, NULL, (uint32_t)ui_column_sample(&bars, i, columns))
                .is_down)
            ui_text(canvas, line.row, column + i, 0, STYLE_BAD, "×");
}

void fix_view_draw_charts(const struct model *model, struct canvas *canvas, struct rect area)
{
    static const struct words titles[][2] = {
        {{{"Served now", "현재 처리량"}}, {{"Now", "현재"}}},
        {{{"Served with this change", "변경 후 처리량"}}, {{"With it", "변경 후"}}}};
    static const struct words message_titles[] = {{{"Processed now", "현재 메시지 처리량"}},
                                                  {{"Processed with it", "변경 후 메시지 처리량"}}};
    const struct fix_result *result = fix_view_get_result(model);
    const struct fix_scenario *scenario = result->scenario;
    const struct fix_row *const rows[] = {&result->baseline, fix_view_of(model)->selected};
    const int count = 1 + fix_view_can_apply(model);
    if (area.rows < 2 || !scenario->end_ns || !fix_has_chart(result))
        return;

    const uint32_t healthy_points = (uint32_t)ui_min(
        FIX_CHART_POINTS, (int)(scenario->fault_ns * FIX_CHART_POINTS / scenario->end_ns));
    struct fix_series series = {.end_ns = scenario->end_ns,
                                .normal = fix_series_average(rows[0], 0, healthy_points)};
    series.top = series.normal + (series.normal == 0);
    for (int i = 0; i < count; i++)
        series.top = fix_series_find_top(rows[i], series.top);

    struct panel panel = {.language = model->language,
                          .window = {0, scenario->end_ns},
                          .now_ns = scenario->end_ns,
                          .is_still = true,
                          .charts = {panel_make_status_chart(NULL, STATUS_THROUGHPUT)},
                          .chart_count = 1,
                          .runs = {{.read = fix_series_read,
                                    .samples = &series,
                                    .count = FIX_CHART_POINTS,
                                    .baseline_ns = scenario->fault_ns}},
                          .run_count = 1};
    for (uint32_t i = 0; i < scenario->mark_count; i++)
        panel_add_event(&panel, scenario->marks[i].time_ns,
                        scenario->marks[i].is_repair ? PANEL_REPAIR : PANEL_FAULT, "");

    /* The panel raises its scale to a run's last value, so both cards start from the higher one. */
    for (int i = 0; i < count; i++) {
        series.row = rows[i];
        panel.charts[0].min_top = panel_find_top(&panel, panel.charts);
    }

    const int columns = (area.columns - FIX_CARD_GAP) / 2;
    for (int i = 0; i < count; i++) {
        series.row = rows[i];
        if (area.rows >= FIX_CARD_MIN_ROWS && !canvas->phone)
            fix_charts_draw_card(canvas,
                                 (struct rect){area.row, area.column + i * (area.columns - columns),
                                               area.rows, columns},
                                 &panel,
                                 model_say(model, fix_charts_messages(scenario) ? &message_titles[i]
                                                                                : &titles[i][0]));
        else
            fix_charts_draw_strip(canvas, (struct rect){area.row + i, area.column, 1, area.columns},
                                  &panel, model_say(model, &titles[i][1]));
    }
}
