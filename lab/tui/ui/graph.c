/* Places columns of boxes, and routes the arrows between them. See graph.h. */
#include "lab/tui/ui/graph.h"

enum { GRAPH_LEFT = 1, GRAPH_RIGHT = 2, GRAPH_UP = 4, GRAPH_DOWN = 8 };

static void graph_grow_once(int *size, int preferred, int *spare)
{
    if (*spare > 0 && *size < preferred) {
        ++*size;
        --*spare;
    }
}

void ui_graph_grow(int *sizes, const int *preferred, int count, int *spare)
{
    for (int before = 0; *spare != before;) {
        before = *spare;
        for (int i = 0; i < count; i++)
            graph_grow_once(&sizes[i], preferred[i], spare);
    }
}

static void graph_widen_columns(struct ui_graph_column *columns, int count, int step, int *spare)
{
    for (int before = 0; *spare != before;) {
        before = *spare;
        for (struct ui_graph_column *column = columns; column < columns + count; column++) {
            if (column->gap > 0)
                graph_grow_once(&column->gap, column->gaps[step], spare);
            if (column->width > 0)
                graph_grow_once(&column->width, column->widths[step], spare);
        }
    }
}

int ui_graph_place_columns(struct ui_graph_column *columns, int count, struct rect area)
{
    int spare = area.columns;
    for (struct ui_graph_column *column = columns; column < columns + count; column++) {
        column->width = column->widths[0];
        column->gap = column->width > 0 && spare < area.columns ? column->gaps[0] : 0;
        spare -= column->gap + column->width;
    }
    for (int step = 1; step < UI_GRAPH_STEPS; step++)
        graph_widen_columns(columns, count, step, &spare);

    int end = area.column + ui_max(0, spare) / 2;
    for (struct ui_graph_column *column = columns; column < columns + count; column++) {
        column->left = end + column->gap;
        end = column->left + column->width;
    }
    return spare;
}

/* --- Edges ------------------------------------------------------------------------------------ */

struct graph_gap {
    struct ui_graph_edge *edges, *end;
    int left, width;
    unsigned beat;
};

enum ui_wire_state ui_graph_merge_states(enum ui_wire_state a, enum ui_wire_state b)
{
    static const enum ui_wire_state order[] = {WIRE_FLOWING, WIRE_WAITING, WIRE_FAILING, WIRE_IDLE};
    for (size_t i = 0; i < sizeof order / sizeof *order; i++)
        if (a == order[i] || b == order[i])
            return order[i];
    return WIRE_UNUSED;
}

void ui_graph_draw_arrowhead(struct canvas *canvas, int row, int column, enum ui_wire_state state,
                             const char *glyph)
{
    if (state == WIRE_FAILING)
        canvas_write(canvas, row, column, 0, STYLE_BAD | STYLE_BOLD, "×");
    else if (state != WIRE_UNUSED)
        canvas_write(canvas, row, column, 0, state == WIRE_FLOWING ? STYLE_FLOW : STYLE_LINE,
                     glyph);
}

/* Edges that have an end in the same row form a bundle, which has the index of one of them. */
static void graph_assign_bundles(const struct graph_gap *gap)
{
    for (struct ui_graph_edge *edge = gap->edges; edge < gap->end; edge++) {
        edge->bundle = (int)(edge - gap->edges);
        for (const struct ui_graph_edge *other = gap->edges; other < edge; other++) {
            const int old = edge->bundle;
            if (old == other->bundle ||
                (other->from_row != edge->from_row && other->to_row != edge->to_row &&
                 other->from_row != edge->to_row && other->to_row != edge->from_row))
                continue;
            for (struct ui_graph_edge *member = gap->edges; member <= edge; member++)
                if (member->bundle == old)
                    member->bundle = other->bundle;
        }
    }
}

/* Returns the directions in which a bundle leaves its vertical line in a row. */
static unsigned graph_find_junction(const struct graph_gap *gap, int bundle, int row)
{
    unsigned directions = 0;
    for (const struct ui_graph_edge *edge = gap->edges; edge < gap->end; edge++) {
        const int top = ui_min(edge->from_row, edge->to_row);
        const int bottom = ui_max(edge->from_row, edge->to_row);
        if (edge->bundle == bundle && row >= top && row <= bottom)
            directions |= (unsigned)(GRAPH_LEFT * (row == edge->from_row) +
                                     GRAPH_RIGHT * (row == edge->to_row) + GRAPH_UP * (row > top) +
                                     GRAPH_DOWN * (row < bottom));
    }
    return directions;
}

static void graph_draw_ends(struct canvas *canvas, const struct graph_gap *gap, int row, int bend,
                            unsigned directions)
{
    enum ui_wire_state inbound = WIRE_UNUSED, outbound = WIRE_UNUSED;
    bool is_cut = false, is_leftward = false;
    for (const struct ui_graph_edge *edge = gap->edges; edge < gap->end; edge++) {
        if (edge->to_row == row)
            inbound = ui_graph_merge_states(inbound, edge->state);
        if (edge->from_row == row)
            outbound = ui_graph_merge_states(outbound, edge->state);
        is_leftward |= edge->to_row == row && edge->is_leftward;
        is_cut |= edge->from_row == row && edge->is_cut;
    }

    const int start = directions == GRAPH_LEFT + GRAPH_RIGHT ? 0 : bend + 1;
    if (directions & GRAPH_RIGHT && inbound == WIRE_UNUSED && start + 1 == gap->width)
        ui_text(canvas, row, gap->left + start, 0, STYLE_LINE, "╌"); /* A lone head looks used. */
    else if (directions & GRAPH_RIGHT)
        ui_wire(canvas, row, gap->left + start, gap->width - start,
                &(struct ui_wire){inbound, is_leftward, .animation_step = gap->beat});
    if (!(directions & GRAPH_LEFT) || start <= 1)
        return;

    ui_repeat(canvas, row, gap->left, bend, STYLE_LINE,
              outbound == WIRE_UNUSED || outbound == WIRE_FAILING ? "╌" : "─");
    if (outbound == WIRE_FLOWING && bend > 1)
        ui_text(canvas, row, gap->left + (int)((gap->beat + 1) % (unsigned)bend), 0, STYLE_FLOW,
                "●");
    if (outbound == WIRE_FAILING && is_cut) /* The far end may show another caller's traffic. */
        ui_graph_draw_arrowhead(canvas, row, gap->left + bend - 1, outbound, "");
}

int ui_graph_measure_branch(int gap)
{
    return gap - 1 - (gap < 7 ? gap > 2 : (gap - 3) / 2);
}

void ui_graph_draw_edges(struct canvas *canvas, const struct ui_graph_column *column,
                         struct ui_graph_edge *edges, int count, unsigned beat)
{
    static const char *const junctions[] = {"",  "─", "─", "─", "│", "╯", "╰", "┴",
                                            "│", "╮", "╭", "┬", "│", "┤", "├", "┼"};
    const struct graph_gap gap = {edges, edges + count, column->left - column->gap, column->gap,
                                  beat};
    int bend = gap.width - 1 - ui_graph_measure_branch(gap.width);
    graph_assign_bundles(&gap);

    for (int bundle = 0; bundle < count; bundle++) {
        if (edges[bundle].bundle != bundle)
            continue;
        for (int row = 0; row < canvas->rows; row++) {
            const unsigned directions = graph_find_junction(&gap, bundle, row);
            canvas_write(canvas, row, gap.left + bend, 0, STYLE_LINE, junctions[directions]);
            graph_draw_ends(canvas, &gap, row, bend, directions);
        }
        if (bend + 3 < gap.width) /* The next bundle gets a vertical line of its own. */
            bend += 2;
    }
}
