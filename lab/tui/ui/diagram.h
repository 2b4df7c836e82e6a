/* Widgets for drawing a system: boxes, dots, wires and meters, and a row of connected boxes. */
#ifndef LAB_TUI_UI_DIAGRAM_H
#define LAB_TUI_UI_DIAGRAM_H

#include "lab/tui/ui/controls.h"

/* The style of a utilization: amber from 80%, and red from 98%. */
enum style ui_utilization_style(int64_t used, int64_t total);

/* One row with a label, a bar on a grey track, and a value. */
struct ui_meter {
    const char *label, *value;
    int64_t used, total;
    enum style style;                 /* By default, that of the utilization. */
    int label_columns, value_columns; /* These align a list of meters; 0 fits the text. */
    bool hidden;                      /* An empty track, and `?` as the value. */
};
void ui_meter(struct canvas *canvas, int row, int column, int columns,
              const struct ui_meter *meter);

/* An amount as a grid of dots, filled from the left.  STYLE_BAD is drawn as lost, with open dots.
 */
#define UI_DOT_GROUPS   4
#define UI_MAX_DOT_ROWS 5
struct ui_dots {
    struct ui_dot_group {
        int64_t amount;
        enum style style;
    } groups[UI_DOT_GROUPS];
    /* The amount that fills the grid. If it is small enough, one dot is one item. */
    int64_t capacity;
    const char *unit; /* For a box's legend, with its space: " orders", "건".  NULL: no legend. */
    bool is_limit;    /* The capacity is a setting, such as the size of a pool, and not a scale. */
};
/* Returns the amount that one dot stands for, which is 1, 2, 2.5 or 5 times a power of ten.
 * A single row is too coarse for that, so it becomes a bar and 0 is returned. */
int64_t ui_dots(struct canvas *canvas, struct rect area, const struct ui_dots *dots);

enum ui_wire_state { WIRE_IDLE, WIRE_FLOWING, WIRE_WAITING, WIRE_FAILING, WIRE_UNUSED, WIRE_NONE };
struct ui_wire {
    enum ui_wire_state state;
    bool leftward;
    unsigned animation_step;   /* Advancing it moves the dots. */
    const char *above, *below; /* A label that does not fit is left out. */
};
void ui_wire(struct canvas *canvas, int row, int column, int columns, const struct ui_wire *wire);

/* What a line of a box is about, so that a screen can hide or replace it. */
enum ui_topic { UI_TOPIC_OTHER, UI_TOPIC_RATE, UI_TOPIC_TOTAL };

/* A component.  From the top it has its lines, its meter and its dots, as far as they fit. */
#define UI_BOX_LINES 5
struct ui_box {
    const char *title, *tag, *legend;
    const char *state; /* In capitals and in the border's style, in place of the tag. */
    enum style border; /* STYLE_BAD for the cause of a failure, STYLE_WARN for a blocker. */
    bool selected;
    const char *lines[UI_BOX_LINES];       /* Muted by default; the most important comes first. */
    const char *short_lines[UI_BOX_LINES]; /* Each replaces its line in a narrow box. */
    enum ui_topic topics[UI_BOX_LINES];
    struct ui_meter meter; /* Drawn if it has a total. */
    struct ui_dots dots;   /* Drawn if it has a capacity. */
    /* The names by which a callout can refer to it (picture_regions.h). Either may be NULL. */
    const char *name, *component;
    /* The widths that its short and its full lines need. ui_chain measures them unless they are
     * set, so copying them from another box gives this one the same position. */
    int min_columns, full_columns;
};
/* Returns the free rows below its content.  A line that does not fit is left out, never cut. */
struct rect ui_box(struct canvas *canvas, struct rect area, const struct ui_box *box);

/* Boxes from left to right, each as tall as its content and centered on the wires. */
#define UI_MAX_NODES 8
struct ui_node {
    struct ui_wire wire; /* From the box on its left. */
    struct ui_box box;
    /* Its width if there is room. Set it so that the box does not resize as numbers grow. */
    int columns;
    int extra_rows; /* Rows that the caller wants to draw into. */
    /* If the row is too narrow, the highest is dropped first; 0 is never dropped. */
    int drop_order;
    bool hidden; /* A wire takes its place, so that the other boxes stay where they are. */
    struct rect area, free_area; /* Set by ui_chain; both are empty for a box that was left out. */
};
void ui_chain(struct canvas *canvas, struct rect area, struct ui_node *nodes, int count);

#endif
