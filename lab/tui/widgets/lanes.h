/* Bars of several pieces, lanes of them below each other. */
#ifndef LAB_TUI_WIDGETS_LANES_H
#define LAB_TUI_WIDGETS_LANES_H

#include "lab/tui/widgets/widgets.h"

#define FILL_NOTHING FILL_KINDS /* of a piece: the dots of the scale */

struct piece {
    int64_t amount;
    enum fill fill;
    const char *words; /* below it; NULL none */
};

/* Pieces one behind the other on one scale; what they leave of `most` is dots. */
struct band {
    const struct piece *pieces;
    int count;
    int64_t most;
    int64_t step; /* a blank column after each so much: steps that people count; 0 none */
};
void band_draw(struct canvas *canvas, const void *what);

/* A label, a band, what it comes to, and a remark: each in a column that all lanes share. */
struct lane {
    struct phrase label, words, remark;
    struct band band;
};
struct lanes {
    const struct lane *rows;
    int count;
    int before, after; /* so many more are not among the rows */
    int chosen;        /* from 1: it gets a cursor, and stays in sight; 0 none */
    int words_columns; /* at least, so that the bands keep their length while words change */
    const char *heading, *over_remarks; /* a first row, where there is room; NULL none */
};
void lanes_draw(struct canvas *canvas, const void *what);

#endif
