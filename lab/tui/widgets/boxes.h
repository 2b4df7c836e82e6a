/*
 * Shares out the cells of a screen.  A box says the least that it needs, what it would like, and
 * its weight in what is left over.  No drawing computes a row or a column, and no two boxes have a
 * cell in common.
 */
#ifndef LAB_TUI_WIDGETS_BOXES_H
#define LAB_TUI_WIDGETS_BOXES_H

#include "lab/tui/canvas/canvas.h"

#define BOXES_MOST 40

/* Cells in one direction.  wish 0: the least is enough. */
struct share {
    int least, wish, weight;
};

/* A table of boxes: the first is the whole canvas, and each stands behind the one that it is in. */
struct box {
    int in;      /* the place of the box around it in the table */
    bool across; /* what is in it stands side by side, else one below the other */
    int gap;     /* blank cells between what is in it */
    int rank;    /* 0: always there; the others are left out whole where room is short, the highest
                    rank first */
    struct share rows, columns;
    /* Draws on a canvas that is as large as the box.  NULL: nothing by itself. */
    void (*draw)(struct canvas *canvas, const void *what);
    const void *what;
};

struct area {
    int at[2], size[2]; /* rows, columns; a size of 0: there is no room for it */
};

/* `count` is at most BOXES_MOST; `areas` gets as many. */
void boxes_lay(const struct box *boxes, int count, int rows, int columns, struct area *areas);
void boxes_draw(const struct box *boxes, int count, struct canvas *canvas);

#endif
