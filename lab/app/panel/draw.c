/* Lays out the panel's cards, and writes each card's title and figure. */
#include "lab/app/panel/series.h"

#define MIN_CARD_COLUMNS    24 /* Narrower cards do not stand side by side. */
#define MIN_PANEL_COLUMNS   16
#define ROOMY_PANEL_COLUMNS 100
#define CARD_FIGURE_COLUMNS 9 /* A title that leaves less room has its figure on a second line. */
#define CARD_AXIS_ROWS      2 /* The markers are above a plot, and the times below it. */
#define CARD_TARGET_ROWS    3 /* On a phone, a target of this height has 44 px. */
#define MIN_PLOT_ROWS       2
#define NEXT_CARD_HINT      " " UI_YOU("›")

/* The geometry that all cards of a panel share. */
struct card_grid {
    int count, columns, gap, padding;
    int top_edge, heading_rows, plot_rows, bottom_edge;
};

static int get_story_chart(const struct panel *panel)
{
    if (panel->story_chart == PANEL_WORST_CHART)
        return panel_find_worst_chart(panel);
    return panel->story_chart;
}

int panel_get_main_chart(const struct panel *panel)
{
    if (panel->chart_count < 2)
        return 0;
    return (get_story_chart(panel) + panel->chart_shift) % panel->chart_count;
}

static const char *choose_card_title(const struct panel_chart *chart, int columns,
                                     enum language language)
{
    if (ui_width(chart->label.in[language]) > columns && chart->short_label.in[language])
        return chart->short_label.in[language];
    return chart->label.in[language];
}

/* --- Layout ----------------------------------------------------------------------------------- */

/* The grid depends on the titles but not on the figures, so that the cards never move in a run. */
static struct card_grid divide_card_columns(const struct panel *panel, const struct canvas *canvas,
                                            int columns)
{
    const bool is_roomy = columns >= ROOMY_PANEL_COLUMNS;
    struct card_grid grid = {.count = panel->chart_count,
                             .gap = 1 + 2 * is_roomy,
                             .padding = 1 + is_roomy,
                             .top_edge = canvas->flat,
                             .heading_rows = 1};
    if (canvas->phone || columns < grid.count * (MIN_CARD_COLUMNS + grid.gap))
        grid.count = 1;
    grid.columns = (columns + grid.gap) / grid.count - grid.gap;

    const int room = grid.columns - 2 * grid.padding - CARD_FIGURE_COLUMNS;
    for (int i = 0; i < panel->chart_count; i++)
        if (ui_width(choose_card_title(&panel->charts[i], room, panel->language)) > room)
            grid.heading_rows = 2;
    return grid;
}

/* Half a row of padding above and below the cards is added as their plots grow. */
static void divide_card_rows(struct card_grid *grid, int rows)
{
    grid->heading_rows = ui_min(grid->heading_rows, rows);
    const int spare = rows - grid->heading_rows - CARD_AXIS_ROWS;
    if (spare - grid->top_edge < MIN_PLOT_ROWS) {
        grid->top_edge = rows > grid->heading_rows;
        grid->bottom_edge = rows > grid->heading_rows + 1;
        return;
    }

    grid->top_edge |= spare > PANEL_LOW_PLOT_ROWS;
    grid->bottom_edge = spare > PANEL_FULL_PLOT_ROWS + 1;
    grid->plot_rows = spare - grid->top_edge - grid->bottom_edge;
}

int panel_count_rows(const struct panel *panel, const struct canvas *canvas, int columns,
                     int plot_rows)
{
    if (!panel->chart_count)
        return PANEL_AXIS_ROWS;

    const struct card_grid grid = divide_card_columns(panel, canvas, columns);
    const int rows = 1 + (grid.top_edge || plot_rows > PANEL_LOW_PLOT_ROWS) + grid.heading_rows;
    if (!plot_rows)
        return rows;
    return rows + CARD_AXIS_ROWS + plot_rows + (plot_rows > PANEL_FULL_PLOT_ROWS);
}

/* --- Drawing ---------------------------------------------------------------------------------- */

static void fill_chart_card(struct canvas *canvas, struct rect card, const struct card_grid *grid)
{
    if (canvas->flat) {
        if (grid->top_edge)
            ui_repeat(canvas, card.row - 1, card.column, card.columns, STYLE_LINE, "─");
        return;
    }

    canvas_fill(canvas, card.row, card.column, card.rows, card.columns, STYLE_SURFACE);
    if (grid->top_edge && !canvas->ascii)
        ui_repeat(canvas, card.row - 1, card.column, card.columns, STYLE_SURFACE, "▄");
    if (grid->bottom_edge && !canvas->ascii)
        ui_repeat(canvas, card.row + card.rows, card.column, card.columns, STYLE_SURFACE, "▀");
}

static void draw_card_heading(struct canvas *canvas, struct rect area, const struct panel *panel,
                              const struct panel_chart *chart, const char *hint)
{
    const int end = area.column + area.columns;
    const char *title =
        choose_card_title(chart, area.columns - CARD_FIGURE_COLUMNS, panel->language);
    int room = area.columns;
    if (area.rows == 1)
        room -= ui_width(title) + ui_width(hint) + 2;

    char figure[PANEL_LABEL_BYTES] = "";
    if (panel->run_count && panel->is_still)
        panel_append_worst_value(&TEXT(figure), panel, chart);
    else if (panel->run_count)
        panel_append_figure(&TEXT(figure), chart, panel->runs, room, panel->language);
    if (panel->is_still && ui_width(figure) > room) /* The author's title matters more. */
        figure[0] = 0;

    int title_end = ui_right(canvas, area.row + area.rows - 1, end, STYLE_MUTED,
                             UI_FIT(area.columns - 4, figure)) -
                    1;
    if (area.rows > 1)
        title_end = end;
    title_end = ui_text_ellipsis(canvas, area.row, area.column, title_end - ui_width(hint),
                                 STYLE_STRONG, title);
    ui_text(canvas, area.row, title_end, 0, STYLE_TEXT, hint);
}

static void draw_chart_card(struct canvas *canvas, struct rect card, const struct card_grid *grid,
                            const struct panel *panel, int index)
{
    const struct panel_chart *chart = &panel->charts[index];
    const bool has_next = grid->count < panel->chart_count;
    struct rect bars = {card.row, card.column + grid->padding, grid->heading_rows,
                        card.columns - 2 * grid->padding};
    fill_chart_card(canvas, card, grid);
    draw_card_heading(canvas, bars, panel, chart, has_next ? NEXT_CARD_HINT : "");

    if (grid->plot_rows) {
        bars.row += grid->heading_rows + 1;
        bars.rows = grid->plot_rows;
        bars = panel_draw_plot(canvas, bars, panel, chart);
        panel_draw_markers(canvas, (struct rect){bars.row - 1, bars.column, 1, bars.columns},
                           panel);
        panel_draw_times(canvas, (struct rect){bars.row + bars.rows, bars.column, 1, bars.columns},
                         panel);
    }

    panel_mark_times(canvas, card, bars, panel);
    /* A finger needs a larger target than the title's row. */
    if (has_next)
        canvas_spot(canvas, card.row - grid->top_edge, card.column,
                    ui_min(grid->top_edge + card.rows,
                           ui_max(CARD_TARGET_ROWS, grid->top_edge + grid->heading_rows + 1)),
                    card.columns, spot_key("C"));
}

void panel_draw_cards(struct canvas *canvas, struct rect area, const struct panel *panel)
{
    if (area.rows < 1 || area.columns < MIN_PANEL_COLUMNS || !panel->chart_count)
        return;

    struct card_grid grid = divide_card_columns(panel, canvas, area.columns);
    divide_card_rows(&grid, area.rows);
    struct rect card = {area.row + grid.top_edge, area.column, grid.heading_rows, grid.columns};
    if (grid.plot_rows)
        card.rows += CARD_AXIS_ROWS + grid.plot_rows;

    if (grid.count == 1) {
        draw_chart_card(canvas, card, &grid, panel, panel_get_main_chart(panel));
        return;
    }
    for (int i = 0; i < grid.count; i++, card.column += card.columns + grid.gap) {
        card.columns = grid.columns + (i < (area.columns + grid.gap) % grid.count);
        draw_chart_card(canvas, card, &grid, panel, i);
    }
}

void panel_draw(struct canvas *canvas, struct rect area, const struct panel *panel)
{
    if (area.rows < 1 || area.columns < MIN_PANEL_COLUMNS)
        return;

    if (area.rows > 1) {
        panel_draw_event_line(canvas, (struct rect){area.row, area.column, 1, area.columns}, panel);
        area.row++;
        area.rows--;
    }
    if (panel->chart_count)
        panel_draw_cards(canvas, area, panel);
    else
        panel_draw_axis(canvas, (struct rect){area.row, area.column, 1, area.columns}, panel);
}
