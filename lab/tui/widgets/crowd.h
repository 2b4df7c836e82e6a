/* Widgets for many people at a server: its limits, and the people themselves. */
#ifndef LAB_TUI_WIDGETS_CROWD_H
#define LAB_TUI_WIDGETS_CROWD_H

#include "lab/tui/widgets/table.h"

/* A tank that holds another widget, below its lines. */
struct framed {
    struct tank tank;
    void (*draw)(struct canvas *canvas, const void *what); /* NULL: nothing */
    const void *what;
};
void framed_draw(struct canvas *canvas, const void *what);

/* Bars below each other that run to one wall.  Where rows are short, the highest ranks go. */
struct gauge {
    const char *label, *words;
    int64_t amount, most;
    enum fill fill;
    bool full, endless; /* endless: it has no wall */
    int rank;
};
struct gauges {
    const struct gauge *rows;
    int count, words_columns;
};
void gauges_draw(struct canvas *canvas, const void *what);

/* The amounts of a meter as a field of signs, row after row. */
struct throng {
    struct meter meter;
    bool apart; /* a blank between two signs */
};
void throng_draw(struct canvas *canvas, const void *what);

#endif
