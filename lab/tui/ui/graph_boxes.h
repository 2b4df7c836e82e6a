/* Draws boxes of labels and values in the layout of graph.h, or as a list where that does not fit.
 */
#ifndef LAB_TUI_UI_GRAPH_BOXES_H
#define LAB_TUI_UI_GRAPH_BOXES_H

#include "lab/tui/ui/graph.h"
#include "sim/engine/text.h"

enum { UI_GRAPH_BOXES = 24, UI_GRAPH_LINES = 4, UI_GRAPH_TEXT_BYTES = 96 };

struct ui_graph_line {
    char label[2 * UI_GRAPH_TEXT_BYTES], value[UI_GRAPH_TEXT_BYTES];
    char short_label[UI_GRAPH_TEXT_BYTES]; /* If set, it replaces a label that does not fit. */
    enum style style;
};

struct ui_graph_box {
    char title[UI_GRAPH_TEXT_BYTES];
    const char *tag, *legend;
    enum style border;
    struct ui_graph_line lines[UI_GRAPH_LINES];
    int line_count;
    bool has_footer; /* Its last line stays at the bottom while others come and go. */
    struct ui_dots dots;
    int lines_below_dots; /* If set, the dots follow the first line and leave this many rows. */

    int column;       /* The boxes of a column are stacked in the order of the list. */
    uint32_t callers; /* A bit for the index of each box in the previous column that leads here. */
    struct ui_wire wire;
    /* Sizes that are zero follow the text. Set them so that nothing moves when the text changes. */
    int min_width, width, height;
    struct rect area; /* Set while drawing. */
};

struct ui_graph {
    struct ui_graph_box boxes[UI_GRAPH_BOXES];
    int count, min_gap, max_gap;
    bool is_prose; /* The labels wrap, and there are no values. */
    unsigned beat; /* Advancing it moves the dots on the wires. */
};

/* Adds an empty box. */
struct ui_graph_box *ui_graph_add_box(struct ui_graph *graph, const char *title, int column);
/* Returns the line's value, for the caller to write. */
struct text ui_graph_add_line(struct ui_graph_box *box, enum style style, const char *label);
/* These return the rows that they use. The first two return 0 if the boxes do not fit. */
int ui_graph_draw_columns(struct ui_graph *graph, struct canvas *canvas, struct rect area);
int ui_graph_draw_stack(struct ui_graph *graph, struct canvas *canvas, struct rect area);
int ui_graph_draw_list(const struct ui_graph *graph, struct canvas *canvas, struct rect area);

#endif
