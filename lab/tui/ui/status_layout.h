/* The layout rule of every status bar, and a bar for figures that are not those of a world. */
#ifndef LAB_TUI_UI_STATUS_LAYOUT_H
#define LAB_TUI_UI_STATUS_LAYOUT_H

#include "lab/tui/ui/controls.h"

#define UI_BAND_FIELDS 6
#define UI_BAND_GAP    2

/* One length of a field. Its first form has a label and makes the field appear. Each later form
 * has a longer label or more room for the value. */
struct ui_band_form {
    int field;
    const char *label; /* NULL keeps the label. */
    int room;          /* The columns that are reserved for the value. 0 keeps them. */
};

struct ui_band_layout {
    bool one_row; /* A value follows its label, instead of standing below it. */
    struct ui_band_column {
        const char *label; /* NULL if the field is left out. */
        int column;        /* From the start of the bar. */
        int columns;       /* Of the label and the value, without the gap. */
        int room;
    } fields[UI_BAND_FIELDS];
};

/* Applies the forms that fit into `columns`, in the order of their priority. The fields stand in
 * the order of their numbers. No value is measured, so no column moves while a number runs. */
struct ui_band_layout ui_band_lay_out(const struct ui_band_form *forms, int count, int columns,
                                      bool one_row);

struct ui_band_field {
    const char *label, *value;
    const char *detail; /* It follows the value if it fits, and brings its own space. */
    enum style style;   /* Of the value; plain by default. */
    int columns;        /* The room for its value and the gap. */
};
/* Takes its rows from the bottom of `body`: 4 from 120x40, else 2. */
void ui_band(struct canvas *canvas, struct rect *body, const struct ui_band_field *fields,
             int count);

#endif
