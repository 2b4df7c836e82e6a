/* A table whose columns are as wide as their content.  Only the visible rows are filled in. */
#ifndef LAB_TUI_UI_TABLE_H
#define LAB_TUI_UI_TABLE_H

#include "lab/tui/ui/controls.h"
#include "sim/engine/language.h"

#define UI_TABLE_COLUMNS 12
#define UI_TABLE_ROWS    64

struct ui_table {
    const char *headings[UI_TABLE_COLUMNS]; /* Terminated by the first NULL. */
    unsigned right_aligned_mask;            /* A bit for each right-aligned column. */
    unsigned
        optional_mask;  /* A bit for each column that a narrow table drops, the last one first. */
    bool is_selectable; /* The row `selected` is marked, and a click selects another. */
    int selected;
    enum language language;

    struct rect area; /* These are set by ui_table_window. */
    int total, first, count;
    /* The cells of the rows from `first` onward. */
    const char *cells[UI_TABLE_ROWS][UI_TABLE_COLUMNS];
};

/* Decides which of `total` rows are visible: those from `first` on, or around the selection. */
void ui_table_window(struct ui_table *table, const struct canvas *canvas, struct rect area,
                     int total, int first);
/* Draws the table and returns the row after it. */
int ui_table(struct canvas *canvas, const struct ui_table *table);
/* Draws the number of hidden rows of any list, as in "↑ 3 more ↓ 40 more". */
void ui_hidden_rows(struct canvas *canvas, int row, int column, int above, int below,
                    enum language language);

#endif
