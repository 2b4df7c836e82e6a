/* Sizes and draws the boxes of a graph. See graph_boxes.h. */
#include "lab/tui/ui/graph_boxes.h"

#include <assert.h>

enum {
    GRAPH_MIN_ROWS = 3,
    GRAPH_MARGIN = 4,
    GRAPH_MIN_PADDED_WIDTH = 14,
    GRAPH_MIN_WIDTH = 15,
    GRAPH_ROOMY_WIDTH = 22
};

struct ui_graph_box *ui_graph_add_box(struct ui_graph *graph, const char *title, int column)
{
    assert(graph->count < UI_GRAPH_BOXES);
    struct ui_graph_box *box = &graph->boxes[graph->count++];
    *box = (struct ui_graph_box){.column = ui_min(column, UI_GRAPH_BOXES - 1)};
    text_add(&TEXT(box->title), title);
    return box;
}

struct text ui_graph_add_line(struct ui_graph_box *box, enum style style, const char *label)
{
    assert(box->line_count < UI_GRAPH_LINES);
    struct ui_graph_line *line = &box->lines[box->line_count++];
    text_add(&TEXT(line->label), label);
    line->style = style;
    return TEXT(line->value);
}

static int graph_count_text_rows(const struct ui_graph *graph, const struct ui_graph_box *box,
                                 int width)
{
    int rows = 0;
    for (int i = 0; i < box->line_count; i++)
        rows += graph->is_prose ? ui_paragraph_rows(width, box->lines[i].label) : 1;
    return rows;
}

/* Takes the line's rows from the area. A value matters more than the end of its label. */
static void graph_draw_line(const struct ui_graph *graph, struct canvas *canvas, struct rect *area,
                            const struct ui_graph_line *line)
{
    const char *value = UI_FIT(area->columns, line->value), *label = line->label;
    const int end = ui_right(canvas, area->row, area->column + area->columns, STYLE_MUTED, value) -
                    (*value != 0);
    if (line->short_label[0] && ui_width(label) > end - area->column)
        label = line->short_label;

    int rows = 1;
    if (graph->is_prose && area->rows > 1)
        rows = ui_paragraph(canvas, *area, 0, line->style, label);
    else if (area->columns < GRAPH_MIN_PADDED_WIDTH - GRAPH_MARGIN &&
             ui_width(label) <= area->columns && !*value)
        ui_center(canvas, area->row, area->column, area->columns, line->style, label);
    else if (end > area->column + 2)
        ui_text_ellipsis(canvas, area->row, area->column, end, line->style, label);
    area->row += rows;
    area->rows -= rows;
}

static void graph_draw_box(const struct ui_graph *graph, struct canvas *canvas,
                           const struct ui_graph_box *box)
{
    const int padding = (box->area.columns >= GRAPH_MIN_PADDED_WIDTH) +
                        (canvas->large && !graph->is_prose && box->area.columns > 32);
    struct rect inside =
        ui_frame(canvas, box->area, padding,
                 &(struct ui_frame){box->title, box->tag, box->legend, box->border});
    for (int i = 0; i < box->line_count && inside.rows > 0; i++) {
        if (box->has_footer && i + 1 == box->line_count)
            inside = (struct rect){inside.row + inside.rows - 1, inside.column, 1, inside.columns};
        graph_draw_line(graph, canvas, &inside, &box->lines[i]);

        struct rect dots = inside;
        dots.rows -= box->lines_below_dots;
        if (box->dots.capacity && dots.rows > 0 &&
            (box->lines_below_dots || i + 1 == box->line_count)) {
            ui_dots(canvas, dots, &box->dots);
            inside.row += dots.rows;
            inside.rows -= dots.rows;
        }
    }
}

/* --- Columns ---------------------------------------------------------------------------------- */

static void graph_request_width(const struct ui_graph_box *box, int widths[UI_GRAPH_STEPS])
{
    const int title = ui_width(box->title) + GRAPH_MARGIN;
    widths[0] = ui_max(widths[0], box->min_width ? box->min_width : ui_max(GRAPH_MIN_WIDTH, title));
    widths[1] = ui_max(widths[1], box->width ? box->width : title + 2);
    for (int i = 0; i < box->line_count && !box->width; i++) {
        widths[1] = ui_max(widths[1], ui_width(box->lines[i].label) + GRAPH_MARGIN);
        widths[2] = GRAPH_ROOMY_WIDTH;
    }
}

/* A column's boxes share its rows. Returns the rows that they take, which may be too many. */
static int graph_stack_column(struct ui_graph *graph, int column, struct rect area)
{
    int heights[UI_GRAPH_BOXES] = {0}, preferred[UI_GRAPH_BOXES] = {0}, spare = area.rows;
    for (int i = 0; i < graph->count; i++) {
        const struct ui_graph_box *box = &graph->boxes[i];
        if (box->column != column)
            continue;
        heights[i] = GRAPH_MIN_ROWS;
        preferred[i] = box->height
                           ? box->height
                           : 2 + graph_count_text_rows(graph, box, area.columns - GRAPH_MARGIN);
        spare -= GRAPH_MIN_ROWS;
    }
    ui_graph_grow(heights, preferred, graph->count, &spare);

    for (int i = 0; i < graph->count; area.row += heights[i++])
        if (heights[i])
            graph->boxes[i].area = (struct rect){area.row, area.column, heights[i], area.columns};
    return area.rows - spare;
}

static void graph_draw_calls(const struct ui_graph *graph, struct canvas *canvas,
                             const struct ui_graph_column *columns, int column)
{
    struct ui_graph_edge edges[UI_GRAPH_BOXES * UI_GRAPH_BOXES / 4];
    int count = 0;
    for (const struct ui_graph_box *to = graph->boxes; to < graph->boxes + graph->count; to++)
        for (int i = 0; i < graph->count && to->column == column; i++)
            if (to->callers >> i & 1 && graph->boxes[i].column == column - 1)
                edges[count++] =
                    (struct ui_graph_edge){graph->boxes[i].area.row + 1, to->area.row + 1,
                                           to->wire.state, .is_leftward = to->wire.leftward};
    ui_graph_draw_edges(canvas, &columns[column], edges, count, graph->beat);
}

int ui_graph_draw_columns(struct ui_graph *graph, struct canvas *canvas, struct rect area)
{
    struct ui_graph_column columns[UI_GRAPH_BOXES];
    for (int i = 0; i < UI_GRAPH_BOXES; i++) /* A branching arrow needs one more column. */
        columns[i] = (struct ui_graph_column){
            .gaps = {graph->min_gap, 0, graph->min_gap + 1, graph->max_gap}};
    for (int i = 0; i < graph->count; i++)
        graph_request_width(&graph->boxes[i], columns[graph->boxes[i].column].widths);

    /* Neighbors that ask for the same width get it, so that their dots have the same scale. */
    ui_graph_place_columns(columns, UI_GRAPH_BOXES, area);
    for (int i = 0; i < UI_GRAPH_BOXES; i++) {
        int last = i;
        while (last + 1 < UI_GRAPH_BOXES && columns[last + 1].widths[1] == columns[i].widths[1])
            last++;
        columns[i].widths[1] = ui_min(columns[i].widths[1], columns[last].width);
    }
    const int spare = ui_graph_place_columns(columns, UI_GRAPH_BOXES, area);

    int rows = 0;
    for (int i = 0; i < UI_GRAPH_BOXES && spare >= 0; i++) {
        columns[i].left -= spare / 2; /* The boxes line up with the text around them. */
        rows = ui_max(rows, graph_stack_column(graph, i,
                                               (struct rect){area.row, columns[i].left, area.rows,
                                                             columns[i].width}));
    }
    if (spare < 0 || rows > area.rows)
        return 0;

    for (int i = 1; i < UI_GRAPH_BOXES; i++)
        graph_draw_calls(graph, canvas, columns, i);
    for (int i = 0; i < graph->count; i++)
        graph_draw_box(graph, canvas, &graph->boxes[i]);
    return rows;
}

/* --- Narrow areas ----------------------------------------------------------------------------- */

int ui_graph_draw_stack(struct ui_graph *graph, struct canvas *canvas, struct rect area)
{
    int spare = area.rows, grids = 0, rows = 0;
    for (int i = 0; i < graph->count; i++) {
        spare -= graph->boxes[i].line_count + 2;
        grids += graph->boxes[i].dots.capacity != 0;
    }

    for (int i = 0; i < graph->count && spare >= 0; i++) {
        struct ui_graph_box *box = &graph->boxes[i];
        box->area = (struct rect){area.row + rows, area.column, box->line_count + 2, area.columns};
        box->lines_below_dots = ui_min(box->lines_below_dots, box->line_count - 1);
        if (box->dots.capacity)
            box->area.rows += ui_min(2, spare / ui_max(1, grids));
        graph_draw_box(graph, canvas, box);
        rows += box->area.rows;
    }
    return rows;
}

/* Prose is indented by its column, and starts beside the title if it fits there. Returns the
 * number of rows. */
static int graph_draw_item(const struct ui_graph *graph, struct canvas *canvas, struct rect area,
                           const struct ui_graph_box *box)
{
    const int end = area.column + area.columns;
    const struct ui_graph_line *line = box->lines;
    int left = area.column + 2;
    if (graph->is_prose) {
        left = area.column + ui_max(0, box->column - 1);
        if (box->column > 0)
            left = ui_text(canvas, area.row, left, end, STYLE_LINE, "▶ ");
        const int free_column =
            2 + ui_text_ellipsis(canvas, area.row, left, end, STYLE_STRONG, box->title);
        const int start = end - ui_width(line->label);
        if (area.rows == 1 || start >= free_column) {
            ui_text_ellipsis(canvas, area.row, ui_max(start, free_column), end, line->style,
                             line->label);
            line++;
        }
    } else {
        char note[sizeof *line] = "";
        const char *tag = box->tag ? box->tag : "";
        text_printf(&TEXT(note), "%s %s", line->label, box->tag ? tag : line->value);
        ui_heading(canvas, area.row, area.column, area.columns, box->title,
                   area.rows > 1 || (box->tag && !line->short_label[0]) ? tag : note);
    }

    struct rect rest = {area.row + 1, left, area.rows - 1, end - left};
    for (; line < box->lines + box->line_count && rest.rows > 0; line++)
        graph_draw_line(graph, canvas, &rest, line);
    return area.rows - ui_max(0, rest.rows);
}

int ui_graph_draw_list(const struct ui_graph *graph, struct canvas *canvas, struct rect area)
{
    int shares[UI_GRAPH_BOXES] = {0}, preferred[UI_GRAPH_BOXES] = {0};
    int spare = area.rows, rows = 0;
    for (int i = 0; i < graph->count; i++)
        preferred[i] = graph->is_prose ? 1 : 1 + graph->boxes[i].line_count;
    ui_graph_grow(shares, preferred, graph->count, &spare);

    /* Prose that wraps takes its further rows from the spare ones. */
    for (int column = 0; column < UI_GRAPH_BOXES; column++)
        for (int i = 0; i < graph->count; i++) {
            if (graph->boxes[i].column != column || shares[i] == 0)
                continue;
            const int used = graph_draw_item(
                graph, canvas,
                (struct rect){area.row + rows, area.column, shares[i] + spare, area.columns},
                &graph->boxes[i]);
            spare -= used - shares[i];
            rows += used;
        }
    return rows;
}
