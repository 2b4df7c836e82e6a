/* Widgets for many people at a server: its limits, the people themselves, their phones, a taxi. */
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

/* Phones side by side, as large as there is room. */
struct phone {
    const char *word; /* three cells at most */
    enum fill fill;   /* FILL_OVER: it is dark */
};
struct phones {
    const struct phone *all;
    int count;
};
void phones_draw(struct canvas *canvas, const void *what);

/* A taxi drives to the right, a step for each move.  Roads with the same `lead` show the same
 * stretch. */
struct road {
    uint64_t lead;   /* the newest move */
    uint64_t first;  /* the oldest one that leaves a mark */
    uint64_t at;     /* where this taxi stands */
    uint64_t passed; /* bit i: it stood at `at` - i; the other moves it jumped over */
    enum fill fill;  /* FILL_HIDDEN: a ? for each move; FILL_OVER: there is no taxi */
    const char *word;
};
void road_draw(struct canvas *canvas, const void *what);

#endif
