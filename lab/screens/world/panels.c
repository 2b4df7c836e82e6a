/* What the sandbox shows below the fault bar: charts, watched metrics, utilization and events. */
#include "lab/screens/world/panels.h"

#include <string.h>

#include "lab/app/building/panel.h"
#include "lab/session/snapshot/tracks.h"
#include "lab/session/snapshot/metric_name.h"

#define GAP_COLUMNS      5
#define MAX_SIDE_COLUMNS 56
#define MAX_CHART_ROWS   12
#define VALUE_COLUMNS    11

/* --- A lesson's suggestions ------------------------------------------------------------------- */

static int suggestions_draw(struct stage *stage, struct canvas *canvas, struct rect area,
                            bool heading)
{
    struct panel_row rows[PANEL_MAX];
    int count = ui_min((int)panel_suggestions(stage->model, rows), area.rows - heading);
    int end = area.column + area.columns;
    if (count <= 0)
        return 0;
    if (heading)
        ui_heading(canvas, area.row, area.column, area.columns,
                   tr(stage->model->language, "Try this", "해 볼 만한 실험"),
                   tr(stage->model->language, "press the number", "번호를 누르면 실행"));
    for (int i = 0; i < count; i++) {
        int row = area.row + heading + i;
        const char *key = stage_print(stage, "%d", i + 1), *words = rows[i].words;
        const char *line = stage_print(stage, UI_CODE("%s"), rows[i].line);
        const char *both = stage_print(stage, "%s%s%s", words, *words ? "  " : "", line);
        int column = ui_text(canvas, row, area.column, end, STYLE_YOU | STYLE_BOLD, key) + 2;
        ui_text_ellipsis(canvas, row, column, end, STYLE_TEXT,
                         ui_width(both) <= end - column || !*words ? both : words);
        canvas_spot(canvas, row, area.column, 1, area.columns, spot_key(key));
    }
    return heading + count;
}

/* --- Watched metrics -------------------------------------------------------------------------- */

/* A metric that covers the whole run must not be read as a rate or as the current value. */
static const char *watched_name(struct stage *stage, const struct look *look,
                                const struct chart *chart)
{
    const struct part *part = look_part_of(look, chart->name);
    const struct metric_name metric = metric_name_of(chart->name);
    int row =
        part && metric.form == METRIC_NOW ? metric_find(catalog[part->kind], metric.name) : -1;
    bool is_total = row >= 0 && catalog[part->kind]->metrics[row].type == METRIC_COUNTER;
    if (!is_total && strcmp(metric.name, "availability") != 0)
        return chart->name;
    return stage_print(stage,
                       tr(stage->model->language, is_total ? "%s total" : "%s overall", "%s 누적"),
                       chart->name);
}

const char *watched_value(struct stage *stage, const struct look *look, const struct chart *chart)
{
    const struct figure *figure = look_figure(look, chart->name);
    struct track track = {.chart = chart, .unit = chart->unit};
    if (chart->hidden)
        return UI_HIDDEN;
    if (figure ? !figure->known || figure->counting
               : !track_at(&track, (uint32_t)(look->now_ns / chart->step_ns) - 1, &track.now))
        return tr(stage->model->language, "no data", "값 없음");
    int64_t number = figure ? figure->value.number : track.now;
    char digits[32];
    if (chart->unit == UNIT_DURATION) {
        status_duration_add(&TEXT(digits), number, stage->model->language);
        return stage_print(stage, "%s", digits);
    }
    if (chart->unit != UNIT_PERCENT)
        return stage_value(stage, (enum unit)chart->unit, number);
    /* Rounding down keeps 99.99% from reading as 100%. */
    text_add_decimal(&TEXT(digits), number / (int64_t)(PERCENT_ONE / 10), 1);
    return stage_print(stage, "%s%%", digits);
}

/* The samples cover the run up to the present.  Compared variants share the scale. */
static void watched_sparkline(const struct stage *stage, unsigned side, uint32_t index,
                              struct canvas *canvas, struct rect area)
{
    struct ui_series series = {.max = 1, .style = STYLE_FLOW};
    const int64_t *current = NULL;
    for (unsigned i = 0; i < stage->sides; i++) {
        const struct chart *chart = &stage->looks[i]->charts[index];
        int end = ui_min((int)chart->count, (int)(stage->looks[i]->now_ns / chart->step_ns));
        for (int k = (int)chart->first; k < end; k++)
            series.max = chart->samples[k] > series.max ? chart->samples[k] : series.max;
        const struct figure *figure = look_figure(stage->looks[i], chart->name);
        if (figure && figure->known && !figure->counting) {
            series.max = figure->value.number > series.max ? figure->value.number : series.max;
            current = i == side ? &figure->value.number : current;
        }
        if (i == side) {
            series.values = chart->samples + chart->first;
            series.count = end - (int)chart->first;
        }
    }
    series.max += series.max / 2; /* Full bars in adjacent rows would merge. */
    series.span = ui_max(series.count, area.columns - 1);
    if (series.count <= 0 || area.columns < 6)
        return;
    ui_sparkline(canvas, area.row, area.column, area.columns - 1, &series);
    /* The last cell is the printed value, which may be newer than the last sample. */
    int last = ui_min(series.count, area.columns - 1);
    series.values = current ? current : series.values + series.count - 1;
    series.count = series.span = 1;
    ui_sparkline(canvas, area.row, area.column + last, 1, &series);
}

/* The status bar draws the only client's throughput in finer steps, which show brief dips. */
static bool is_in_status_bar(struct stage *stage, const struct look *look,
                             const struct chart *chart)
{
    int clients = 0;
    bool matches = false;
    for (const struct part *part = look->parts; part < look->parts + look->part_count; part++) {
        if (part->kind != KIND_CLIENT)
            continue;
        clients++;
        matches = strcmp(chart->name, stage_print(stage, "%s.throughput", part->name)) == 0;
    }
    return clients == 1 && matches;
}

int panels_watched(struct stage *stage, unsigned side, struct canvas *canvas, struct rect area)
{
    const struct look *look = stage->looks[side];
    enum language language = stage->model->language;
    int count = ui_min((int)look->chart_count, area.rows - 1), names = 0;
    if (count <= 0)
        return 0;
    const char *title = tr(language, "Watched metrics", "관찰 중인 지표");
    ui_heading(canvas, area.row, area.column, area.columns,
               stage->sides > 1 ? stage_print(stage, "%c  %s", 'A' + side, title) : title,
               tr(language, "current value and trend", "현재 값과 추이"));
    for (int i = 0; i < count; i++)
        names = ui_max(names, ui_width(watched_name(stage, look, &look->charts[i])));
    int values_end = area.column + ui_min(names + 1 + VALUE_COLUMNS, area.columns);
    for (int i = 0; i < count; i++) {
        int row = area.row + 1 + i;
        const struct chart *chart = &look->charts[i];
        int start =
            ui_right(canvas, row, values_end, STYLE_TEXT, watched_value(stage, look, chart));
        ui_text_ellipsis(canvas, row, area.column, start - 1, STYLE_MUTED,
                         watched_name(stage, look, chart));
        if (is_in_status_bar(stage, look, chart))
            ui_text(canvas, row, values_end + 2, 0, STYLE_MUTED,
                    UI_FIT(area.column + area.columns - values_end - 2,
                           tr(language, "in the last second", "최근 1초 기준")));
        else if (!chart->hidden)
            watched_sparkline(
                stage, side, (uint32_t)i, canvas,
                (struct rect){row, values_end + 2, 1, area.column + area.columns - values_end - 2});
    }
    return 1 + count;
}

/* Names and values without sparklines, as many to a row as fit. */
static int watched_inline(struct stage *stage, struct canvas *canvas, struct rect area)
{
    const struct look *look = stage->looks[0];
    int rows = 0, column = area.column, end = area.column + area.columns;
    for (uint32_t i = 0; i < look->chart_count; i++) {
        const char *text = stage_print(stage, "%s%s " UI_TEXT("%s"),
                                       i ? "" : tr(stage->model->language, "Metrics: ", "지표: "),
                                       watched_name(stage, look, &look->charts[i]),
                                       watched_value(stage, look, &look->charts[i]));
        if (rows == 0 || column + ui_width(text) > end) {
            if (rows == area.rows || ui_width(text) > area.columns)
                break;
            rows++;
            column = area.column;
        }
        column = ui_text(canvas, area.row + rows - 1, column, end, STYLE_MUTED, text) + 3;
    }
    return rows;
}

/* --- Layouts ---------------------------------------------------------------------------------- */

/* Removes the rows that a panel used, and a blank one after them. */
static void skip_panel(struct rect *area, int rows)
{
    live_take_rows(area, rows + (rows > 0));
}

static void chart_draw(struct stage *stage, struct canvas *canvas, struct rect area,
                       enum status_field field, bool labelled)
{
    enum language language = stage->model->language;
    struct ui_marker markers[UI_MAX_MARKERS];
    const struct status_bar bar = live_status(stage, markers);
    bool latency = field == STATUS_LATENCY;
    struct status_series series;
    const char *note = tr(language, "successful requests only", "성공한 요청만 집계");
    status_series_take(&series, &bar, 0, field, bar.end_ns, STATUS_POINTS_MAX);
    for (int i = 0; i < series.series.count; i++)
        if (series.values[i] == INT64_MAX)
            note = tr(language, "× nothing succeeded", "× 성공한 요청 없음");
    ui_heading(canvas, area.row, area.column, area.columns,
               latency ? tr(language, "Latency p99", "지연 시간 p99")
                       : tr(language, "Capacity used", "용량 사용률"),
               latency ? note : tr(language, "the busiest resource", "가장 바쁜 자원 기준"));
    live_take_rows(&area, 1);
    status_chart_draw(canvas, area, &bar, 0, field, labelled);
}

/* The watched metrics take the place of the second chart unless there is room for all three. */
static void charts_draw(struct stage *stage, struct canvas *canvas, struct rect area)
{
    int watched = (int)stage->looks[0]->chart_count;
    if (watched > 0) {
        bool has_chart = area.rows >= watched + 1 + PANEL_CHART_ROWS;
        struct rect rows = live_take_last_rows(&area, has_chart ? watched + 1 : area.rows);
        panels_watched(stage, 0, canvas, rows);
        live_take_last_rows(&area, area.rows > PANEL_CHART_ROWS + 1);
    }
    bool has_two = area.rows >= 2 * PANEL_CHART_ROWS;
    if (area.rows < PANEL_CHART_ROWS)
        return;
    struct rect first = live_take_rows(&area, ui_min(area.rows / (1 + has_two), MAX_CHART_ROWS));
    chart_draw(stage, canvas, first, STATUS_LATENCY, true);
    if (!has_two)
        return;
    /* The charts share their time axis, so only the lower one has its labels. */
    canvas_fill(canvas, area.row - 1, area.column, 1, area.columns, STYLE_BASE);
    chart_draw(stage, canvas, live_take_rows(&area, first.rows), STATUS_CAPACITY, false);
}

static void side_draw(struct stage *stage, struct canvas *canvas, struct rect area, bool watched)
{
    struct rect rows = area;
    rows.rows = ui_max(area.rows - 4, area.rows / 2);
    skip_panel(&area, suggestions_draw(stage, canvas, rows, true));
    rows = area;
    rows.rows = area.rows < 6 ? 0 : (area.rows - 1) / 2;
    skip_panel(&area, live_utilization(stage, canvas, rows));
    if (watched)
        skip_panel(&area, panels_watched(stage, 0, canvas, area));
    live_events(stage, canvas, area, true, true);
}

void panels_draw(struct stage *stage, struct canvas *canvas, struct rect area, bool tall)
{
    int columns = ui_min(ui_max(area.columns * 2 / 5 - 1, 34), MAX_SIDE_COLUMNS);
    struct rect side = {area.row, area.column + area.columns - columns, area.rows, columns};
    area.columns -= columns + (canvas->large ? GAP_COLUMNS : 3);
    if (tall) {
        struct ui_marker markers[UI_MAX_MARKERS];
        const struct status_bar bar = live_status(stage, markers);
        status_charts_draw(canvas, area, &bar);
        live_take_rows(&side, area.rows > STATUS_CHART_ROWS);
    } else {
        charts_draw(stage, canvas, area);
    }
    side_draw(stage, canvas, side, tall);
}

int panels_compact_rows(const struct stage *stage)
{
    struct panel_row rows[PANEL_MAX];
    return ui_min((int)panel_suggestions(stage->model, rows), 4) +
           (stage->looks[0]->chart_count > 0);
}

void panels_draw_compact(struct stage *stage, struct canvas *canvas, struct rect area)
{
    live_take_rows(&area, suggestions_draw(stage, canvas, area, false));
    struct rect watched = area;
    watched.rows = area.rows > 2 ? 2 : ui_min(area.rows, 1);
    live_take_rows(&area, watched_inline(stage, canvas, watched));
    live_events(stage, canvas, area, false, false);
}
