/* Bars of several pieces, lanes of them below each other, and a bell. */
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

/* Equal places side by side, of which the first ones are taken; a bar where they have no room. */
struct places_taken {
    int64_t taken, count;
    enum fill fill;
};
void places_taken_draw(struct canvas *canvas, const void *what);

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

/* Something rings: a solid block with a word, between waves that move with `beat`. */
struct bell {
    struct phrase word;
    bool waves;
    unsigned beat;
};
void bell_draw(struct canvas *canvas, const void *what);

#endif
