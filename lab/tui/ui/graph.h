/*
 * The layout of boxes and arrows. Boxes stand in columns, and arrows branch and merge in the gaps
 * between the columns. A picture supplies the widths that its boxes need, and its edges.
 */
#ifndef LAB_TUI_UI_GRAPH_H
#define LAB_TUI_UI_GRAPH_H

#include "lab/tui/ui/diagram.h"

#define UI_GRAPH_STEPS 5

struct ui_graph_column {
    /* The widths of its boxes and of the gap before them. The first of each is the minimum, and
     * all columns reach one step before any takes the next. A column without a minimum is left
     * out, and the first column has no gap. */
    int widths[UI_GRAPH_STEPS], gaps[UI_GRAPH_STEPS];
    int left, width, gap; /* The result. */
};

/* Centers the columns in the area. Returns the unused width, which is negative if they do not fit.
 */
int ui_graph_place_columns(struct ui_graph_column *columns, int count, struct rect area);
/* Hands out `spare` one unit at a time, so that all sizes approach the preferred ones evenly. */
void ui_graph_grow(int *sizes, const int *preferred, int count, int *spare);

struct ui_graph_edge {
    int from_row, to_row;
    enum ui_wire_state state;
    bool is_cut;      /* It fails although its target runs, so the caller's end is marked too. */
    bool is_leftward; /* Only a straight edge can point back. */
    int bundle;       /* Set while drawing. The edges of a bundle share their vertical line. */
};

/* Returns the width between the first vertical line of a gap and the boxes after it. */
int ui_graph_measure_branch(int gap);
/* Draws the edges that cross the gap before a column. */
void ui_graph_draw_edges(struct canvas *canvas, const struct ui_graph_column *column,
                         struct ui_graph_edge *edges, int count, unsigned beat);
/* Draws an edge that has only one cell: `glyph`, or a cross if it fails. */
void ui_graph_draw_arrowhead(struct canvas *canvas, int row, int column, enum ui_wire_state state,
                             const char *glyph);
/* Returns the state that a wire shows where two edges overlap, which is the more active one. */
enum ui_wire_state ui_graph_merge_states(enum ui_wire_state a, enum ui_wire_state b);

#endif
