/* Draws a sweep as an SVG chart, with a box plot for each metric and a row for each combination. */
#include <stdlib.h>
#include <string.h>

#include "lab/base/words/utf8.h"
#include "lab/tools/sweep/sweep.h"
#include "lab/output/export/svg.h"

#define WIDTH             1280
#define TITLE_HEIGHT      76 /* The height of the title. */
#define ROW_HEIGHT        44 /* The height of one combination's row. */
#define BOX_HEIGHT        22
#define SEED_COLUMN_WIDTH 190 /* The width to the right of a plot. */
#define MAX_NAME_WIDTH    420 /* The maximum width of the names to its left. */
#define WORDS_BYTES       512

#define BOX_COLOUR    "#9ec5e8"
#define MEDIAN_COLOUR "#0060a8"

enum chart_label_id {
    CHART_LABEL_RUNS,
    CHART_LABEL_SEED,
    CHART_LABEL_LEGEND,
    CHART_LABEL_ALL,
    CHART_LABEL_COUNT
};
static const char *const chart_label[CHART_LABEL_COUNT][LANGUAGES] = {
    [CHART_LABEL_RUNS] = {" runs", "회 실행"},
    [CHART_LABEL_SEED] = {"worst seed", "최악의 시드"},
    [CHART_LABEL_LEGEND] = {"Box: p5 to p95. Line: median. Dot: worst run.",
                            "상자: p5~p95, 선: 중앙값, 점: 최악의 실행"},
    [CHART_LABEL_ALL] = {"all runs", "모든 실행"},
};

struct chart {
    struct svg svg;
    const struct sweep_results *results;
    enum language language;
    char **names; /* The rows' names from the bottom up, made of the values that differ. */
    double top;
};

/* Appends the names of the labels that differ between the rows or, if `group` is given, their
 * values in that row. */
static void append_differing_labels(struct text *text, const struct sweep_results *results,
                                    const struct sweep_group *group)
{
    static const char *const names[SWEEP_SETTINGS] = {"file", "variant", "until", "version"};
    for (uint32_t i = 0; i < SWEEP_SETTINGS + results->columns.setting_count; i++) {
        if (!sweep_label_differs(results, i))
            continue;
        if (text->used)
            text_add(text, ", ");
        if (group)
            text_add(text, group->labels[i][0] ? group->labels[i] : "\"\"");
        else
            text_add(text,
                     i < SWEEP_SETTINGS ? names[i] : results->columns.settings[i - SWEEP_SETTINGS]);
    }
}

static void build_row_names(struct chart *chart)
{
    uint32_t count = chart->results->group_count;
    chart->names = sweep_alloc((count + 1) * sizeof *chart->names);
    for (uint32_t i = 0; i < count; i++) {
        char buffer[WORDS_BYTES];
        struct text text = TEXT_CLEARED(buffer);
        append_differing_labels(&text, chart->results, chart->results->groups[count - 1 - i]);
        if (!text.used)
            text_add(&text, chart_label[CHART_LABEL_ALL][chart->language]);
        while (svg_text_width(buffer, SVG_FONT_SIZE) > MAX_NAME_WIDTH && text.used > 4) {
            text.used = utf8_character_start(buffer, text.used - 1);
            strcpy(buffer + text.used, "...");
        }
        chart->names[i] = sweep_copy_string(buffer, strlen(buffer));
    }
}

static void draw_box_plot_row(struct chart *chart, const struct svg_plot *plot, int64_t row,
                              const struct sweep_statistics *statistics)
{
    const struct svg_point worst = {statistics->worst, row};
    char buffer[24];
    double y = svg_plot_y(plot, row), low = svg_plot_x(plot, statistics->p5);
    double median = svg_plot_x(plot, statistics->median);
    svg_line(&chart->svg, svg_plot_x(plot, statistics->best), y,
             svg_plot_x(plot, statistics->worst), y, 2, SVG_DIM, NULL);
    svg_rect(&chart->svg, low, y - BOX_HEIGHT / 2.0, svg_plot_x(plot, statistics->p95) - low,
             BOX_HEIGHT, BOX_COLOUR);
    svg_line(&chart->svg, median, y - BOX_HEIGHT / 2.0, median, y + BOX_HEIGHT / 2.0, 4,
             MEDIAN_COLOUR, NULL);
    svg_curve(&chart->svg, plot, 0, &worst, 1, SVG_MARKERS);
    text_add_u64(&TEXT(buffer), statistics->worst_run->seed);
    svg_text(&chart->svg, WIDTH - SVG_MARGIN, y + SVG_FONT_SIZE * 0.35, SVG_END, SVG_FONT_SIZE,
             SVG_DIM, buffer);
}

/* Returns an axis from the smallest to the largest value of all rows. */
static struct svg_axis values_axis(const struct sweep_results *results, uint32_t metric,
                                   const struct sweep_statistics *statistics)
{
    int64_t min_value = INT64_MAX, max_value = INT64_MIN;
    for (uint32_t g = 0; g < results->group_count; g++) {
        if (!statistics[g].runs)
            continue;
        int64_t low =
            statistics[g].worst < statistics[g].best ? statistics[g].worst : statistics[g].best;
        int64_t high =
            statistics[g].worst < statistics[g].best ? statistics[g].best : statistics[g].worst;
        min_value = low < min_value ? low : min_value;
        max_value = high > max_value ? high : max_value;
    }
    return svg_axis_of(results->columns.metrics[metric].unit, min_value, max_value, 5);
}

static double plot_height(const struct sweep_results *results)
{
    return results->group_count * ROW_HEIGHT;
}

static void draw_metric_plot(struct chart *chart, uint32_t metric,
                             const struct sweep_statistics *statistics)
{
    uint32_t count = chart->results->group_count;
    struct svg_axis rows = svg_axis_named((const char *const *)chart->names, count);
    double left = SVG_MARGIN + svg_axis_label_width(&rows);
    const struct svg_plot plot = {.left = left,
                                  .top = chart->top + SVG_LINE_HEIGHT,
                                  .width = WIDTH - SVG_MARGIN - SEED_COLUMN_WIDTH - left,
                                  .height = plot_height(chart->results),
                                  .x = values_axis(chart->results, metric, statistics),
                                  .y = rows,
                                  .title = chart->results->columns.metrics[metric].name,
                                  .x_title = ""};
    svg_plot(&chart->svg, &plot);
    svg_text(&chart->svg, WIDTH - SVG_MARGIN, plot.top - SVG_FONT_SIZE / 2.0, SVG_END,
             SVG_FONT_SIZE, SVG_DIM, chart_label[CHART_LABEL_SEED][chart->language]);
    for (uint32_t g = 0; g < count; g++)
        if (statistics[g].runs)
            draw_box_plot_row(chart, &plot, count - 1 - g, &statistics[g]);
    chart->top = plot.top + plot.height + 2 * SVG_LINE_HEIGHT;
}

/* A metric that is the same in every run is not worth drawing. */
static bool should_draw_metric(const struct sweep_results *results, uint32_t metric,
                               struct sweep_statistics **statistics)
{
    uint32_t worst;
    *statistics = sweep_group_statistics(results, metric, &worst);
    return (*statistics)[worst].runs && !sweep_is_constant(results, *statistics);
}

static void append_title(struct text *text, const struct chart *chart)
{
    const struct sweep_results *results = chart->results;
    text_clear(text);
    if (results->group_count && !sweep_label_differs(results, SWEEP_FILE))
        text_printf(text, "%s: ", results->groups[0]->labels[SWEEP_FILE]);
    text_printf(text, "%s%s", GROUPED(results->run_count),
                chart_label[CHART_LABEL_RUNS][chart->language]);
}

void sweep_write_chart(FILE *file, const struct sweep_results *results, enum language language)
{
    struct chart storage = {.results = results, .language = language}, *chart = &storage;
    char buffer[WORDS_BYTES];
    struct text text = TEXT(buffer);
    struct sweep_statistics *statistics;
    double height = TITLE_HEIGHT + 3 * SVG_LINE_HEIGHT;
    for (uint32_t m = 0; m < results->columns.metric_count; m++, free(statistics))
        if (should_draw_metric(results, m, &statistics))
            height += plot_height(results) + 3 * SVG_LINE_HEIGHT;
    build_row_names(chart);
    append_title(&text, chart);
    svg_open(&chart->svg, file, WIDTH, (int)height, buffer);
    text_clear(&text);
    append_differing_labels(&text, results, NULL);
    svg_text(&chart->svg, SVG_MARGIN, TITLE_HEIGHT + 8, SVG_START, SVG_FONT_SIZE, SVG_DIM, buffer);
    chart->top = TITLE_HEIGHT + SVG_LINE_HEIGHT;
    for (uint32_t m = 0; m < results->columns.metric_count; m++, free(statistics))
        if (should_draw_metric(results, m, &statistics))
            draw_metric_plot(chart, m, statistics);
    svg_text(&chart->svg, SVG_MARGIN, chart->top + SVG_LINE_HEIGHT, SVG_START, SVG_FONT_SIZE,
             SVG_DIM, chart_label[CHART_LABEL_LEGEND][chart->language]);
    svg_close(&chart->svg);
    for (uint32_t i = 0; i < results->group_count; i++)
        free(chart->names[i]);
    free(chart->names);
}
