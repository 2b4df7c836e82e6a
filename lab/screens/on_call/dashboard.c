/* Draws the on-call monitoring dashboard: the clock, the alerts and the graphs. */
#include "lab/screens/on_call/draw.h"

#include <stdlib.h>
#include <string.h>

#include "lab/app/view/status_bar.h"

enum { MAX_ALERTS = 32, MAX_SAMPLES = 128, CHART_GUTTER = 7 };

/* The numbers do not change between scrapes although the clock runs, so the header shows their
 * age. */
static void append_scrape_age(struct text *to, struct oncall *oncall, enum language language)
{
    struct graph_point points[MAX_SAMPLES];
    uint64_t now_ns = oncall_now(oncall), minute_ns = 60 * SECOND_NS;
    uint32_t count = oncall_points(oncall, 0, now_ns > minute_ns ? now_ns - minute_ns : 0, now_ns,
                                   points, MAX_SAMPLES);
    if (count) /* The width is fixed, so that a title that barely fits does not flicker. */
        text_printf(
            to, tr(language, UI_MUTED("scraped %2u s ago") "  ", UI_MUTED("%2u초 전 수집") "  "),
            (unsigned)((now_ns - points[count - 1].at_ns) / SECOND_NS));
}

struct rect incident_header(const struct model *model, struct canvas *canvas)
{
    const struct on_call *call = on_call_of(model);
    char time[32], clock[128] = "";
    struct text right = TEXT(clock);
    bool is_fast_forward = call->stage == ONCALL_BEFORE_PAGE || call->stage == ONCALL_WAITING ||
                           call->stage == ONCALL_RESOLVED;
    clock_add(&TEXT(time), oncall_now(call->oncall), 0);
    if (model->screen == PLACE_CONSOLE && !is_fast_forward)
        append_scrape_age(&right, call->oncall, model->language);
    text_printf(&right, UI_STRONG("%s %s"),
                call->stage == ONCALL_PAUSED ? tr(model->language, "Paused", "일시 정지")
                : is_fast_forward            ? "▶▶"
                                             : "▶",
                time);
    return page_header(canvas, &(struct page_header){
                                   tr(model->language, "On call", "온콜"),
                                   model->screen == PLACE_CONSOLE
                                       ? oncall_incident(call->oncall)->text[model->language].title
                                       : NULL,
                                   .right = clock});
}

/* --- Alerts ----------------------------------------------------------------------------------- */

/* Describes the two common kinds of rule in plain words. Any other rule is shown as PromQL. */
static void append_rule(struct text *to, const struct oncall_alert *alert, enum language language)
{
    const struct promql_rule *rule = &alert->rule;
    char limit[32];
    bool in_range = rule->threshold > 0 && rule->threshold < 1e6;
    if (in_range && rule->form == RULE_P99_ABOVE) {
        ui_format_time(limit, sizeof limit, (uint64_t)(rule->threshold * 1e9 + 0.5), language);
        text_printf(to, tr(language, "p99 latency of %s is above %s", "%s p99 지연 시간 %s 초과"),
                    rule->component, limit);
    } else if (in_range && rule->form == RULE_ERROR_RATE_ABOVE) {
        text_add_decimal(&TEXT(limit), (int64_t)(rule->threshold * 1e5 + 0.5), 3);
        text_printf(to, tr(language, "error rate of %s is above %s%%", "%s 에러율 %s%% 초과"),
                    rule->component, limit);
    } else {
        text_add(to, alert->condition);
    }
}

/* Returns the column after the alert. A rule is never cut, because it ends with its threshold. */
static int alert_draw(struct canvas *canvas, int row, int column, int end,
                      const struct oncall_alert *alert, enum language language)
{
    char rule[LINE_BYTES] = "";
    bool pending = alert->state == ALERT_PENDING;
    column = ui_badge(canvas, row, column, pending ? STYLE_WARN : STYLE_BAD,
                      pending ? tr(language, "PENDING", "대기") : tr(language, "PAGE", "호출"));
    column = ui_text_ellipsis(canvas, row, column + 2, end, STYLE_STRONG, alert->name) + 2;
    append_rule(&TEXT(rule), alert, language);
    return ui_text(canvas, row, column, end, STYLE_TEXT,
                   UI_FIT(end - column, rule,
                          tr(language, "type " UI_CODE("page") " to see the rule",
                             UI_CODE("page") " 명령으로 규칙 확인")));
}

/* Draws the time since the page and the number of tickets, as far as they fit. */
static void alert_notes_draw(const struct model *model, struct canvas *canvas, struct rect area,
                             unsigned tickets)
{
    const struct oncall *oncall = on_call_of(model)->oncall;
    enum language language = model->language;
    char age[64], notes[200];
    unsigned seconds = (unsigned)((oncall_now(oncall) - oncall_paged_ns(oncall)) / SECOND_NS);
    if (!seconds)
        text_add(&TEXT(age), tr(language, "paged just now", "방금 호출"));
    else if (seconds < 120)
        text_printf(&TEXT(age), tr(language, "paged %u s ago", "%u초 전 호출"), seconds);
    else
        text_printf(&TEXT(age), tr(language, "paged %u min ago", "%u분 전 호출"), seconds / 60);
    text_printf(&TEXT(notes),
                tr(language,
                   tickets > 1 ? "%s   %u low-priority tickets" : "%s   %u low-priority ticket",
                   "%s   낮은 우선순위 티켓 %u건"),
                age, tickets);
    ui_right(canvas, area.row, area.column + area.columns, STYLE_MUTED,
             UI_FIT(area.columns, tickets ? notes : age, age));
}

void alerts_draw(const struct model *model, struct canvas *canvas, struct rect area)
{
    struct oncall_alert alerts[MAX_ALERTS], active[MAX_ALERTS];
    uint32_t count = oncall_alerts(on_call_of(model)->oncall, alerts, MAX_ALERTS);
    int active_count = 0, page_command = 0;
    unsigned tickets = 0;
    for (enum alert_state state = ALERT_FIRING; state != ALERT_INACTIVE;
         state = state == ALERT_FIRING ? ALERT_PENDING : ALERT_INACTIVE)
        for (uint32_t i = 0; i < count; i++)
            if (alerts[i].state == state && alerts[i].is_paging)
                active[active_count++] = alerts[i];
            else
                tickets += alerts[i].state == state;
    int column, end = area.column + area.columns;
    if (active_count > area.rows) {
        char more[32];
        text_printf(&TEXT(more), tr(model->language, "alerts +%d", "알림 +%d"),
                    active_count - area.rows);
        end = ui_right(canvas, area.row, end, STYLE_BAD, more) - 2;
    }
    if (active_count)
        column = alert_draw(canvas, area.row, area.column, end, &active[0], model->language);
    else
        column = ui_text(
            canvas, area.row, ui_badge(canvas, area.row, area.column, STYLE_GOOD, "OK") + 2, end,
            STYLE_TEXT,
            tr(model->language, "No paging alert is firing.", "발생 중인 온콜 알림이 없습니다."));
    alert_notes_draw(model, canvas, (struct rect){area.row, column + 2, 1, end - column - 2},
                     tickets);
    for (int i = 1; i < ui_min(active_count, area.rows); i++)
        alert_draw(canvas, area.row + i, area.column, area.column + area.columns, &active[i],
                   model->language);
    while (strcmp(oncall_commands[page_command].name, "page") != 0)
        page_command++;
    canvas_spot(canvas, area.row, area.column, 1, area.columns,
                spot_row(LINK_COMMAND + page_command));
}

/* --- Graphs ----------------------------------------------------------------------------------- */

struct plot {
    struct ui_chart chart;
    int64_t values[MAX_SAMPLES];
    uint8_t styles[MAX_SAMPLES];
    struct ui_marker markers[UI_MAX_MARKERS];
};

static enum style value_style(enum oncall_measure measure, int64_t value, enum style healthy)
{
    return measure == ONCALL_ERRORS && value > 0 ? STYLE_BAD
           : measure == ONCALL_LATENCY && value >= (int64_t)STATUS_SLOW_NS(STATUS_DEFAULT_GOAL_NS)
               ? STYLE_WARN
               : healthy;
}

static void format_value(char *to, size_t bytes, int64_t value, const void *graph)
{
    oncall_graph_value_add(&(struct text){to, bytes, 0, false}, graph, value);
}

/* Loads the latest scrapes that fit. In a retry, they alternate with the first attempt's
 * scrapes, which are grey. */
static void load_scrape_plot(struct plot *plot, struct oncall *oncall,
                             const struct oncall_graph *graph, uint32_t index, int columns)
{
    struct graph_point points[4 * MAX_SAMPLES];
    uint64_t now_ns = oncall_now(oncall), minute_ns = 60 * SECOND_NS;
    uint32_t count = oncall_points(oncall, index, now_ns > minute_ns ? now_ns - minute_ns : 0,
                                   now_ns, points, 4 * MAX_SAMPLES);
    uint64_t step_ns =
        count < 2 ? 15 * SECOND_NS : points[count - 1].at_ns - points[count - 2].at_ns;
    uint64_t last_ns = count ? points[count - 1].at_ns : now_ns;
    int attempts = 1 + oncall_is_replay(oncall);
    int samples =
        ui_max(2, ui_min(ui_min(columns, MAX_SAMPLES), attempts * (int)(last_ns / step_ns)));
    uint64_t span_ns = (uint64_t)((samples - 1) / attempts) * step_ns,
             from_ns = last_ns > span_ns ? last_ns - span_ns : 0;
    plot->chart =
        (struct ui_chart){.series = {plot->values, samples, .max = 1, .styles = plot->styles},
                          .end_ns = span_ns,
                          .markers = plot->markers,
                          .format = format_value,
                          .user = graph};
    for (int i = 0; i < samples; i++)
        plot->values[i] = UI_NO_VALUE;
    for (int earlier = 0; earlier < attempts; earlier++) {
        count = (earlier ? oncall_first_run_points : oncall_points)(oncall, index, from_ns, last_ns,
                                                                    points, MAX_SAMPLES);
        for (const struct graph_point *point = points; point < points + count; point++) {
            int at = samples - 1 - earlier - attempts * (int)((last_ns - point->at_ns) / step_ns);
            if (at < 0 || !point->has_value)
                continue;
            plot->values[at] = point->number;
            plot->styles[at] =
                (uint8_t)(earlier ? STYLE_LINE
                                  : value_style(graph->measure, point->number, STYLE_FLOW));
            if (point->number > plot->chart.series.max)
                plot->chart.series.max = point->number;
        }
    }
    if (graph->unit == UNIT_PERCENT && plot->chart.series.max < 100000)
        plot->chart.series.max = 100000; /* Otherwise an idle CPU would look busy. */
    for (uint32_t i = oncall_entry_count(oncall);
         i-- > 0 && plot->chart.marker_count < UI_MAX_MARKERS;) {
        struct oncall_entry entry = oncall_entry(oncall, i);
        if (entry.is_change && entry.at_ns >= from_ns)
            plot->markers[plot->chart.marker_count++] =
                (struct ui_marker){(int64_t)(entry.at_ns + span_ns - last_ns), .style = STYLE_YOU};
    }
}

/* A latency axis ends at the highest value, because a low chart has too few bar heights to place
 * that value between two round numbers. */
enum { FITTED_MAX = 600 };

struct fitted_axis {
    const struct oncall_graph *graph;
    int64_t max;
};

static void format_fitted(char *to, size_t bytes, int64_t value, const void *user)
{
    const struct fitted_axis *axis = user;
    format_value(to, bytes, value * axis->max / FITTED_MAX, axis->graph);
}

static void chart_draw(struct canvas *canvas, struct rect area, struct oncall *oncall,
                       const struct oncall_graph *graph, uint32_t index, enum language language)
{
    struct plot plot;
    int row = area.row + area.rows - 1;
    load_scrape_plot(&plot, oncall, graph, index, area.columns - CHART_GUTTER);
    plot.chart.language = language;
    const struct fitted_axis axis = {graph, plot.chart.series.max};
    if (graph->measure == ONCALL_LATENCY && axis.max > FITTED_MAX) {
        for (int i = 0; i < plot.chart.series.count; i++)
            if (plot.values[i] > 0)
                plot.values[i] = (plot.values[i] * FITTED_MAX + axis.max - 1) / axis.max;
        plot.chart.series.max = FITTED_MAX;
        plot.chart.format = format_fitted;
        plot.chart.user = &axis;
    }
    struct rect bars = ui_chart(canvas, area, &plot.chart);
    unsigned seconds = (unsigned)(plot.chart.end_ns / SECOND_NS);
    canvas_fill(canvas, row, area.column, 1, area.columns, STYLE_BASE);
    if (bars.columns < 12)
        return;
    ui_printf(canvas, row, bars.column, 0, STYLE_MUTED,
              seconds < 120 ? tr(language, "-%u s", "%u초 전") : tr(language, "-%u min", "%u분 전"),
              seconds < 120 ? seconds : (seconds + 30) / 60);
    ui_right(canvas, row, bars.column + bars.columns, STYLE_MUTED, tr(language, "latest", "최근"));
}

/* Draws the graph's current value at the right end of a row, and returns its first column. */
static int value_draw(struct canvas *canvas, int row, int end, const struct oncall_graph *graph,
                      enum language language)
{
    char value[64];
    format_value(value, sizeof value, graph->number, graph);
    if (!graph->known)
        return ui_right(canvas, row, end, STYLE_MUTED, tr(language, "no data", "값 없음"));
    return ui_right(canvas, row, end,
                    value_style(graph->measure, graph->number, STYLE_STRONG) | STYLE_BOLD, value);
}

/* With two rows, each graph is a sparkline in half of a row. */
void graphs_draw(const struct model *model, struct canvas *canvas, struct rect area)
{
    struct oncall *oncall = on_call_of(model)->oncall;
    struct oncall_graph graphs[ONCALL_GRAPHS];
    int count = (int)oncall_graphs(oncall, graphs), per_row = area.rows > 2 ? ui_max(2, count) : 2;
    int columns = (area.columns + 2) / per_row - 2, title_columns[2] = {0};
    for (int i = 0; i < count; i++)
        title_columns[i % 2] =
            ui_min(columns / 2 + 2, ui_max(title_columns[i % 2], ui_width(graphs[i].title)));
    for (int i = 0; i < count; i++) {
        char number[] = {(char)('1' + i), 0};
        int row = area.row + i / per_row, column = area.column + i % per_row * (columns + 2);
        int value_column = value_draw(canvas, row, column + columns, &graphs[i], model->language);
        bool is_selectable = oncall_predictable_graphs(oncall) >> i & 1;
        ui_text(canvas, row, column, 0, is_selectable ? STYLE_YOU | STYLE_BOLD : STYLE_MUTED,
                number);
        if (area.rows > 2) {
            ui_heading(canvas, row, column + 2, value_column - column - 3, graphs[i].title, NULL);
            chart_draw(canvas, (struct rect){row + 1, column, area.rows - 1, columns}, oncall,
                       &graphs[i], (uint32_t)i, model->language);
        } else {
            struct plot plot;
            int start = column + title_columns[i % 2] + 3,
                width = ui_min(value_column - 1, column + columns - 8) - start;
            ui_text_ellipsis(canvas, row, column + 2, start - 1, STYLE_TEXT, graphs[i].title);
            load_scrape_plot(&plot, oncall, &graphs[i], (uint32_t)i, width);
            for (int k = 0; k < plot.chart.series.count; k++)
                if (plot.values[k] != UI_NO_VALUE && plot.styles[k] == STYLE_LINE)
                    plot.values[k] = UI_NO_VALUE; /* A sparkline has no grey bars. */
                else if (plot.values[k] > 0 && plot.styles[k] == STYLE_BAD &&
                         plot.values[k] <= plot.chart.series.max * 2 / 7)
                    plot.values[k] =
                        plot.chart.series.max * 2 / 7 + 1; /* The lowest bar looks like 0. */
            ui_sparkline(canvas, row, start, width, &plot.chart.series);
        }
        if (is_selectable)
            canvas_spot(canvas, row, column, area.rows > 2 ? area.rows : 1, columns,
                        spot_key(number));
    }
}

/* --- The incident card, shown in the list and when paged -------------------------------------- */

static void page_graph_draw(struct canvas *canvas, struct rect area, struct oncall *oncall,
                            enum language language)
{
    struct oncall_alert alert;
    struct oncall_graph graphs[ONCALL_GRAPHS];
    uint32_t count = oncall_graphs(oncall, graphs), graph_index = 0;
    if (!oncall_page(oncall, &alert) || !count)
        return;
    /* With several error graphs, the first may belong to a healthy client. */
    for (uint32_t i = 0; i < count; i++)
        if (alert.rule.reads_latency ? graphs[i].measure == ONCALL_LATENCY
                                     : graphs[i].measure == ONCALL_ERRORS &&
                                           graphs[graph_index].measure == ONCALL_ERRORS &&
                                           graphs[i].number > graphs[graph_index].number)
            graph_index = i;
    alert.condition = "";
    alert.rule.form = RULE_OTHER;
    alert.state = ALERT_FIRING;
    alert_draw(canvas, area.row, area.column, area.column + area.columns, &alert, language);
    int row = area.row + 1 + canvas->large;
    int value_column =
        value_draw(canvas, row, area.column + area.columns, &graphs[graph_index], language);
    ui_heading(canvas, row, area.column, value_column - area.column - 1, graphs[graph_index].title,
               NULL);
    chart_draw(canvas,
               (struct rect){row + 1, area.column, area.row + area.rows - row - 1, area.columns},
               oncall, &graphs[graph_index], graph_index, language);
}

int incident_card_draw(const struct model *model, struct canvas *canvas, struct rect body,
                       const struct incident_card *card)
{
    int large = canvas->large, graph_columns = large ? 43 : 28,
        columns = body.columns - graph_columns - (large ? 12 : 7);
    int text_rows = ui_min(ui_paragraph_rows(columns, card->text), 8);
    body.rows = ui_max(text_rows + 1 + 4 * large, large ? 10 : 6) + 2;
    struct rect inside = ui_frame(canvas, body, 1 + 2 * large,
                                  &(struct ui_frame){card->title, card->tag, .border = STYLE_YOU});
    int row = inside.row + inside.rows - 1 - 2 * large;
    ui_paragraph(canvas, (struct rect){inside.row + large, inside.column, text_rows, columns}, 0,
                 STYLE_TEXT, card->text);
    int column =
        ui_button(canvas, row, inside.column,
                  &(struct ui_button){"Enter", card->button, .primary = true, .padded = large,
                                      .disabled = model->screen == PLACE_PAGER && !card->oncall});
    ui_button(canvas, row, column + 1 + large,
              &(struct ui_button){
                  "y",
                  large ? tr(model->language, "Copy a link for the group", "모임에 보낼 링크 복사")
                        : tr(model->language, "Copy a link", "링크 복사"),
                  .padded = large});
    if (card->oncall)
        page_graph_draw(canvas,
                        (struct rect){inside.row + large,
                                      inside.column + inside.columns - graph_columns,
                                      inside.rows - large, graph_columns},
                        card->oncall, model->language);
    return body.row + body.rows;
}
