/* Lays out the panel, and writes each chart's name and present figure. */
#include "lab/app/panel/series.h"

#define NARROW_PANEL_COLUMNS 64 /* In a narrower panel, names and figures go above the bars. */
#define WIDE_PANEL_COLUMNS   100
#define CLOCK_COLUMNS        10
#define STATE_COLUMNS        12
#define MAX_NAME_COLUMNS     24
#define SHORT_FIGURE_COLUMNS 18
#define LONG_FIGURE_COLUMNS  24
#define MIN_PLOT_ROWS        2
#define FIGURE_SPACING       2

static int measure_chart_names(const struct panel *panel)
{
    int width = 0;
    for (int i = 0; i < panel->chart_count; i++)
        width = ui_max(width, ui_width(panel->charts[i].label.in[panel->language]));
    return width;
}

static bool needs_chart_headings(const struct panel *panel, struct rect area)
{
    return area.columns < NARROW_PANEL_COLUMNS || panel->is_still ||
           measure_chart_names(panel) > MAX_NAME_COLUMNS;
}

void panel_place_plot(struct panel *panel, struct rect area, int left, int right)
{
    if (panel->chart_count && !needs_chart_headings(panel, area)) {
        left = ui_max(left, measure_chart_names(panel) + 1);
        right = ui_max(right, area.columns < WIDE_PANEL_COLUMNS ? SHORT_FIGURE_COLUMNS
                                                                : LONG_FIGURE_COLUMNS);
    } else if (area.columns >= NARROW_PANEL_COLUMNS && !panel->is_still) {
        right = ui_max(right, STATE_COLUMNS);
    }
    left = ui_min(ui_max(left, CLOCK_COLUMNS), area.columns / 2);
    panel->plot_column = area.column + left;
    panel->plot_columns = ui_max(1, ui_min(area.columns - left - right, PANEL_MAX_COLUMNS));
}

int panel_get_main_chart(const struct panel *panel)
{
    return panel->chart_count ? (panel->story_chart + panel->chart_shift) % panel->chart_count : 0;
}

static struct spot make_chart_spot(const struct panel *panel, int index)
{
    return (struct spot){SPOT_CHART,
                         (index + panel->chart_count - panel->story_chart) % panel->chart_count};
}

static const char *choose_chart_name(const struct panel_chart *chart, int columns,
                                     enum language language)
{
    const char *name = chart->label.in[language], *shorter = chart->short_label.in[language];
    return ui_width(name) > columns && shorter ? shorter : name;
}

/* Lists the charts other than `drawn`, which is -1 if there is no room for any. */
static void draw_figure_line(struct canvas *canvas, struct rect line, const struct panel *panel,
                             int drawn)
{
    const char *hint = tr(panel->language, UI_YOU("C") " next chart", UI_YOU("C") " 다음 차트");
    int column = line.column, end = line.column + line.columns;
    int remaining = panel->chart_count - (drawn >= 0);
    bool is_narrow = line.columns < NARROW_PANEL_COLUMNS;
    if (drawn >= 0 && !is_narrow) {
        end = ui_right(canvas, line.row, end, STYLE_MUTED, hint);
        canvas_spot(canvas, line.row, end, 1, ui_width(hint), spot_key("C"));
        end -= FIGURE_SPACING;
    }
    for (int i = 0; i < panel->chart_count; i++) {
        if (i == drawn)
            continue;
        int room = (end - column + FIGURE_SPACING) / ui_max(1, remaining--) - FIGURE_SPACING;
        const char *name =
            choose_chart_name(&panel->charts[i], room - STATE_COLUMNS, panel->language);
        char figure[PANEL_LABEL_BYTES] = "";
        panel_append_figure(&TEXT(figure), &panel->charts[i], panel->runs,
                            room - ui_width(name) - 1, panel->language);
        int width = ui_width(name) + 1 + ui_width(figure);
        if (column + width > end)
            continue;
        ui_printf(canvas, line.row, column, 0, STYLE_MUTED, "%s %s", name, figure);
        if (drawn >= 0)
            canvas_spot(canvas, line.row, column, 1, width, make_chart_spot(panel, i));
        column += width + FIGURE_SPACING + !is_narrow;
    }
}

static void draw_named_chart(struct canvas *canvas, struct rect area, const struct panel *panel,
                             int index)
{
    const struct panel_chart *chart = &panel->charts[index];
    bool has_heading = needs_chart_headings(panel, area);
    int row = has_heading ? area.row : area.row + area.rows - 1, end = area.column + area.columns;
    int name_end = panel->plot_column - 1,
        column = panel->plot_column + panel->plot_columns + FIGURE_SPACING;
    char figure[PANEL_LABEL_BYTES] = "";
    if (has_heading)
        column = area.column + ui_width(chart->label.in[panel->language]) + FIGURE_SPACING;
    if (!panel->is_still)
        panel_append_figure(&TEXT(figure), chart, panel->runs, end - column, panel->language);
    if (has_heading) {
        if (!chart->short_label.in[panel->language] && column + ui_width(figure) > end)
            figure[0] = 0; /* An author's heading has no shorter form. */
        column = ui_max(area.column + area.columns / 3, end - ui_width(figure));
        name_end = column - (figure[0] != 0);
    }
    ui_text_ellipsis(canvas, row, area.column, name_end, STYLE_TEXT,
                     choose_chart_name(chart, name_end - area.column, panel->language));
    ui_text(canvas, row, column, 0, STYLE_MUTED, UI_FIT(end - column, figure));
    panel_draw_plot(
        canvas,
        (struct rect){area.row + has_heading, area.column, area.rows - has_heading, area.columns},
        panel, chart);
}

/* The rows that cannot be divided evenly go to the first charts. */
static void draw_all_charts(struct canvas *canvas, struct rect area, const struct panel *panel)
{
    int end = area.row + area.rows;
    int gap =
        (area.rows + 1) / panel->chart_count > PANEL_CHART_ROWS + needs_chart_headings(panel, area);
    for (int i = 0; i < panel->chart_count; i++) {
        int remaining = panel->chart_count - i;
        area.rows = (end - area.row + gap + remaining - 1) / remaining - gap;
        draw_named_chart(canvas, area, panel, i);
        area.row += area.rows + gap;
    }
}

static void mark_panel_times(struct canvas *canvas, int row, int rows, const struct panel *panel)
{
    uint64_t span_ns = panel->window.end_ns - panel->window.start_ns;
    for (int i = 0; i < panel->plot_columns; i++) {
        /* The last column reaches the end of the run. */
        uint64_t time_ns =
            panel->window.start_ns + span_ns * (uint64_t)(i + (i + 1 == panel->plot_columns)) /
                                         (uint64_t)panel->plot_columns;
        canvas_spot(canvas, row, panel->plot_column + i, rows, 1,
                    (struct spot){SPOT_TIME, (int32_t)((time_ns + MS_NS - 1) / MS_NS)});
    }
}

static void draw_placed_panel(struct canvas *canvas, struct rect area, const struct panel *panel)
{
    int count = panel->chart_count, heading = needs_chart_headings(panel, area), drawn = -1;
    struct rect charts = {area.row + 1, area.column, area.rows - PANEL_AXIS_ROWS, area.columns};
    bool shows_all =
        charts.rows >= count * (heading + (count > 1 ? PANEL_CHART_ROWS : MIN_PLOT_ROWS));
    bool has_figures = count && !shows_all && area.rows != PANEL_AXIS_ROWS;
    struct rect line = {area.row + area.rows - 1, area.column, 1, area.columns};
    charts.rows -= has_figures;
    if (!shows_all && charts.rows >= heading + MIN_PLOT_ROWS)
        drawn = panel_get_main_chart(panel);
    if (panel->run_count && has_figures)
        draw_figure_line(canvas, line, panel, drawn);
    if (area.rows < PANEL_AXIS_ROWS)
        return;
    if (panel->run_count && count && shows_all)
        draw_all_charts(canvas, charts, panel);
    else if (panel->run_count && drawn >= 0)
        draw_named_chart(canvas, charts, panel, drawn);
    else
        charts.rows = 0;
    line.row -= has_figures;
    panel_draw_axis(canvas, line, panel);
    line.row -= charts.rows + 1;
    panel_draw_events(canvas, line, panel);
    if (panel->is_still)
        return;
    mark_panel_times(canvas, line.row, charts.rows + PANEL_AXIS_ROWS, panel);
    /* A finger needs a larger target than a line of figures. */
    if (drawn >= 0)
        canvas_spot(canvas, charts.row, area.column, charts.rows, panel->plot_column - area.column,
                    make_chart_spot(panel, drawn + 1));
}

void panel_draw(struct canvas *canvas, struct rect area, const struct panel *panel)
{
    struct panel placed = *panel;
    if (area.rows < 1 || area.columns < CLOCK_COLUMNS)
        return;
    if (!placed.plot_columns)
        panel_place_plot(&placed, area, 0, 0);
    draw_placed_panel(canvas, area, &placed);
}
