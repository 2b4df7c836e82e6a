/* Gives the monitor's scrapes to the live panel, which draws a card for each graph. */
#include "lab/modes/on_call/advanced/draw.h"

#include "lab/app/panel/panel.h"
#include "lab/course/path/lesson_list.h"
#include "sim/engine/minmax.h"

enum {
    GRAPH_MAX_SAMPLES = 256,
    GRAPH_PLOT_ROWS = 5, /* The lowest card that has a plot. */
    GRAPH_ROOMY_ROWS = 9
};
#define GRAPH_WINDOW_NS (300 * SECOND_NS)
#define GRAPH_MAX_NS    (1200 * SECOND_NS)

struct graph_samples {
    struct graph_point points[GRAPH_MAX_SAMPLES];
    struct oncall_graph graph;
};

static struct panel_sample graph_read_sample(const struct panel_run *run,
                                             const struct panel_chart *chart, uint32_t index)
{
    const struct graph_samples *samples = run->samples;
    const struct graph_point *point = &samples->points[index];
    (void)chart;
    return (struct panel_sample){point->at_ns,
                                 .value = point->has_value ? point->number : UI_NO_VALUE};
}

/* The last sample is the present, which has the latest scrape unless that is too old. */
static struct panel_run graph_make_run(struct graph_samples *samples, uint32_t count,
                                       uint64_t now_ns, uint64_t baseline_ns)
{
    samples->points[count] =
        (struct graph_point){now_ns, samples->graph.known, samples->graph.number};
    return (struct panel_run){graph_read_sample, samples, .count = count + 1,
                              .baseline_ns = baseline_ns};
}

static struct panel_chart graph_make_chart(const struct oncall_graph *graph)
{
    struct panel_chart chart =
        panel_make_metric_chart(graph->metric, graph->is_rate ? UNIT_PER_SECOND : graph->unit);
    chart.label = (struct words){{graph->title, graph->title}};
    if (graph->measure == ONCALL_ERRORS)
        chart.sense = SENSE_HARM;
    return chart;
}

/* With `is_first_attempt`, the card has that run's scrapes up to the same time. */
static void graph_draw_card(struct canvas *canvas, struct rect area, struct oncall *oncall,
                            uint32_t index, enum language language, bool is_first_attempt)
{
    struct oncall_graph graphs[ONCALL_GRAPHS];
    if (index >= oncall_graphs(oncall, graphs))
        return;

    const uint64_t now_ns = oncall_now(oncall), paged_ns = min_u64(oncall_paged_ns(oncall), now_ns);
    const uint64_t keep_ns = paged_ns - min_u64(paged_ns, GRAPH_WINDOW_NS / 4);
    struct panel panel = {.language = language, .now_ns = now_ns, .chart_count = 1, .run_count = 1};
    panel.window = panel_choose_window(now_ns, keep_ns, GRAPH_WINDOW_NS);
    if (now_ns - keep_ns > GRAPH_MAX_NS)
        panel.window = panel_choose_window(now_ns, TIME_NEVER, GRAPH_MAX_NS);
    panel.charts[0] = graph_make_chart(&graphs[index]);
    for (uint32_t i = 0; i < oncall_entry_count(oncall) && !is_first_attempt; i++)
        if (oncall_entry(oncall, i).is_change)
            panel_add_event(&panel, oncall_entry(oncall, i).at_ns, PANEL_CHANGE, "");

    struct graph_samples samples = {.graph = graphs[index]};
    const uint32_t count = (is_first_attempt ? oncall_first_run_points : oncall_points)(
        oncall, index, panel.window.start_ns, now_ns, samples.points, GRAPH_MAX_SAMPLES - 1);
    if (is_first_attempt) {
        panel.charts[0].label = (struct words){{"First attempt", "첫 시도"}};
        samples.graph.known = count && samples.points[count - 1].has_value;
        samples.graph.number = count ? samples.points[count - 1].number : 0;
    }
    panel.runs[0] = graph_make_run(&samples, count, now_ns, panel.window.start_ns + 30 * SECOND_NS);
    panel_draw_cards(canvas, area, &panel);

    if (!is_first_attempt && oncall_predictable_graphs(oncall) >> index & 1)
        canvas_spot(canvas, area.row, area.column, area.rows, area.columns,
                    spot_key((char[]){(char)('1' + index), 0}));
}

/* Returns the graph that shows why the alert paged. */
static uint32_t graph_find_paging(struct oncall *oncall)
{
    struct oncall_alert alert;
    struct oncall_graph graphs[ONCALL_GRAPHS];
    uint32_t index = 0;
    if (!oncall_page(oncall, &alert))
        return 0;

    /* With several error graphs, the first may belong to a healthy client. */
    for (uint32_t i = 0, count = oncall_graphs(oncall, graphs); i < count; i++) {
        const bool has_more_errors = graphs[i].measure == ONCALL_ERRORS &&
                                     graphs[index].measure == ONCALL_ERRORS &&
                                     graphs[i].number > graphs[index].number;
        if (alert.rule.reads_latency ? graphs[i].measure == ONCALL_LATENCY : has_more_errors)
            index = i;
    }
    return index;
}

/* The paging graph is the first to get a plot. A retry shows its first attempt below it. */
int graph_cards_draw_column(const struct model *model, struct canvas *canvas, struct rect area)
{
    struct oncall *oncall = on_call_of(model)->oncall;
    struct oncall_graph graphs[ONCALL_GRAPHS];
    const int graph_count = (int)oncall_graphs(oncall, graphs);
    const int count = graph_count + (graph_count && oncall_is_replay(oncall));
    const int paging = (int)graph_find_paging(oncall);
    const int plots = ui_max(0, area.rows + 1 - 2 * count) / (GRAPH_PLOT_ROWS - 1);
    if (!count)
        return 0;

    const int gap = area.rows + 1 >= 2 * count;
    const int plot_rows =
        ui_max(GRAPH_PLOT_ROWS, ui_min(GRAPH_ROOMY_ROWS, (area.rows + 1) / count - 1));
    int row = area.row;
    for (int i = 0; i < count; i++) {
        const int extra = count - graph_count;
        const bool is_first_attempt = extra && i == paging + 1;
        const int index = i > paging ? i - extra : i;
        const int rank = index == paging ? is_first_attempt : i + (i < paging) * (1 + extra);
        const int rows = rank < plots ? plot_rows : 1;
        if (row + rows > area.row + area.rows)
            break;

        graph_draw_card(canvas, (struct rect){row, area.column, rows, area.columns - 1}, oncall,
                        (uint32_t)index, model->language, is_first_attempt);
        row += rows + gap;
    }
    return area.rows;
}

int graph_cards_draw_summary(const struct model *model, struct canvas *canvas, struct rect area)
{
    struct oncall *oncall = on_call_of(model)->oncall;
    struct oncall_graph graphs[ONCALL_GRAPHS];
    const int count = (int)oncall_graphs(oncall, graphs);
    if (canvas->phone && canvas->rows < SHORT_PHONE_ROWS) {
        area.rows = count > 0;
        graph_draw_card(canvas, area, oncall, graph_find_paging(oncall), model->language, false);
        return area.rows;
    }

    const int per_row = canvas->phone ? 1 : 2, columns = (area.columns + 1) / per_row - 1;
    for (int i = 0; i < count; i++)
        graph_draw_card(canvas,
                        (struct rect){area.row + i / per_row,
                                      area.column + i % per_row * (columns + 1), 1, columns},
                        oncall, (uint32_t)i, model->language, false);
    return (count + per_row - 1) / per_row;
}

/* --- The list's card -------------------------------------------------------------------------- */

/* A phone's card has no graph, and one height for every incident so that the list stays put. */
static int incident_card_draw_narrow(const struct model *model, struct canvas *canvas,
                                     struct rect body, const struct incident_card *card)
{
    enum { TEXT_ROWS = 5, LINK_COLUMNS = 10 };
    body.rows = TEXT_ROWS + TAP_ROWS + 2;
    const struct rect inside =
        ui_frame(canvas, body, 1, &(struct ui_frame){card->title, card->tag, .border = STYLE_YOU});
    ui_paragraph(canvas, (struct rect){inside.row, inside.column, TEXT_ROWS, inside.columns}, 0,
                 STYLE_TEXT, card->text);

    const int row = inside.row + TEXT_ROWS + 1;
    const int column =
        ui_button(canvas, row, inside.column,
                  &(struct ui_button){"Enter", card->button, .primary = true, .padded = true,
                                      .columns = inside.columns - LINK_COLUMNS - 1});
    ui_button(canvas, row, column + 1,
              &(struct ui_button){"y", tr(model->language, "Link", "링크"), .padded = true,
                                  .columns = LINK_COLUMNS});
    return body.row + body.rows;
}

int incident_card_draw(const struct model *model, struct canvas *canvas, struct rect body,
                       const struct incident_card *card)
{
    if (canvas->phone)
        return incident_card_draw_narrow(model, canvas, body, card);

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
                  &(struct ui_button){"Enter", card->button, .primary = true, .padded = large});
    ui_button(canvas, row, column + 1 + large,
              &(struct ui_button){
                  "y",
                  large ? tr(model->language, "Copy a link for the group", "모임에 보낼 링크 복사")
                        : tr(model->language, "Copy a link", "링크 복사"),
                  .padded = large});
    if (card->oncall && oncall_stage(card->oncall) == ONCALL_RINGING)
        graph_draw_card(canvas,
                        (struct rect){inside.row + large,
                                      inside.column + inside.columns - graph_columns,
                                      inside.rows - large, graph_columns},
                        card->oncall, graph_find_paging(card->oncall), model->language, false);
    return body.row + body.rows;
}
