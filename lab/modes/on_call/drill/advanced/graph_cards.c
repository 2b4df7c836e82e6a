/* Gives the monitor's scrapes to the live panel, which draws a card for each graph. */
#include "lab/modes/on_call/drill/advanced/advanced.h"

#include "lab/app/panel/panel.h"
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
                                             const struct panel_chart *, uint32_t index)
{
    const struct graph_samples *samples = run->samples;
    const struct graph_point *point = &samples->points[index];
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

void graph_cards_draw_paging(struct canvas *canvas, struct rect area, struct oncall *oncall,
                             enum language language)
{
    graph_draw_card(canvas, area, oncall, graph_find_paging(oncall), language, false);
}

/* The paging graph is the first to get a plot. A retry shows its first attempt below it. */
int graph_cards_draw_column(const struct model *model, struct canvas *canvas, struct rect area)
{
    struct oncall *oncall = advanced_get_console(model);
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
    struct oncall *oncall = advanced_get_console(model);
    struct oncall_graph graphs[ONCALL_GRAPHS];
    const int count = (int)oncall_graphs(oncall, graphs);
    if (canvas->phone && canvas->rows < SHORT_PHONE_ROWS) {
        area.rows = count > 0;
        graph_cards_draw_paging(canvas, area, oncall, model->language);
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
