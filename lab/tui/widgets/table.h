/*
 * Widgets for many facts at once: a table, and the meters and strips that its cells may hold.
 */
#ifndef LAB_TUI_WIDGETS_TABLE_H
#define LAB_TUI_WIDGETS_TABLE_H

#include "lab/tui/widgets/boxes.h"
#include "lab/tui/widgets/widgets.h"

/* A bar of several amounts, one behind the other; dots for the rest of the scale. */
#define METER_SPANS 4
struct span {
    int64_t amount;
    struct phrase sign; /* one cell wide */
};
struct meter {
    struct span spans[METER_SPANS];
    int64_t most;
    struct span mark; /* words that end at their amount; NULL: none */
    bool bare;        /* no dots */
};
struct span meter_span(enum fill fill, int64_t amount);
void meter_draw(struct canvas *canvas, const void *what);

/* Phrases one behind the other, in as many rows as there are.  Each is whole or not there. */
struct strip {
    struct phrase *phrases;
    int count;
    int64_t each;   /* not 0: each stands for so many, and "+1,200" counts those without room */
    int64_t beyond; /* so many more have no phrase */
};
void strip_draw(struct canvas *canvas, const void *what);
int strip_rows(const struct strip *strip, int columns); /* that all of it takes */

/* Words in one row; where they are cut they end in " ...". */
void shortened_draw(struct canvas *canvas, const void *what); /* struct phrase */

#define TABLE_COLUMNS 16

/* A column is as wide as its longest words; with a `least` its words may be cut.  Where room is
 * short, the one with the highest rank is left out. */
struct column {
    const char *title; /* no column has one: there is no heading */
    bool right;        /* numbers end where it ends */
    int rank;
    struct share share;
};
struct entry {
    const char *words;
    enum style style;
    bool runs_on; /* to the end of the row, and does not widen its column */
    void (*draw)(struct canvas *canvas, const void *what); /* a widget in place of words */
    const void *what;
};
struct table_row {
    struct entry at[TABLE_COLUMNS];
    struct spot spot; /* what a click on it means */
};
/* Which rows are seen when not all are. */
enum table_moves {
    TABLE_FOLLOWS, /* those around row `place` */
    TABLE_SCROLLS, /* from row `place` on */
    TABLE_ENDS     /* the last ones, `place` rows back */
};
struct table {
    struct column columns[TABLE_COLUMNS];
    struct table_row *rows;
    int count;
    enum table_moves moves;
    int place;
    int head, foot;   /* so many of the first and of the last rows are always seen */
    const char *more; /* beside the count of rows that are not seen: where they are */
    bool quiet;       /* they are not counted */
    bool tight;       /* one blank between columns, also where two have room */
};
void table_draw(struct canvas *canvas, const void *what);
int table_rows(const struct table *table); /* that all of it takes */

#endif
