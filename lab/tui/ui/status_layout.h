/*
 * The layout algorithm of every status bar, and a generic bar for values that do not come from a
 * world.
 */
#ifndef LAB_TUI_UI_STATUS_LAYOUT_H
#define LAB_TUI_UI_STATUS_LAYOUT_H

#include "lab/tui/ui/controls.h"

#define UI_STATUS_FIELDS 6
#define UI_STATUS_GAP    2

/* One size variant of a field. Its first form has a label and makes the field appear. Each later
 * form has a longer label or more room for the value. */
struct ui_status_form {
    int field;
    const char *label; /* NULL keeps the label. */
    int value_columns; /* The columns that are reserved for the value. 0 keeps them. */
};

struct ui_status_layout {
    bool one_row; /* A value follows its label instead of appearing below it. */
    struct ui_status_column {
        const char *label; /* NULL if the field is omitted. */
        int column;        /* Offset from the start of the bar. */
        int columns;       /* Width of the label and the value, without the gap. */
        int value_columns;
    } fields[UI_STATUS_FIELDS];
};

/* Applies the forms that fit into `columns`, in order of priority. The fields appear in the
 * order of their numbers. Values are not measured, so columns do not move while a number
 * changes. */
struct ui_status_layout ui_status_lay_out(const struct ui_status_form *forms, int count,
                                          int columns, bool one_row);

struct ui_status_field {
    const char *label, *value;
    const char *detail; /* Follows the value if it fits, and must include its own leading space. */
    enum style style;   /* The value's style, which is plain by default. */
    int columns;        /* The room for its value and the gap. */
};
/* Draws the bar in the bottom rows of `body` and shrinks `body`. It takes 4 rows on screens of
 * at least 120x40, and otherwise 2. */
void ui_status_bar(struct canvas *canvas, struct rect *body, const struct ui_status_field *fields,
                   int count);

#endif
