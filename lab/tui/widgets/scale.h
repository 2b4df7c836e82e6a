/* A logarithmic axis of loads: what held, what broke, what is being tried, and the guesses. */
#ifndef LAB_TUI_WIDGETS_SCALE_H
#define LAB_TUI_WIDGETS_SCALE_H

#include "lab/tui/widgets/widgets.h"

#define SCALE_ROWS_LEAST 5 /* tries, their signs, the bar, its ticks, the guesses */

#define SCALE_ENDLESS (-1) /* it grows out of the picture */

struct scale_try {
    int64_t at;
    enum fill fill;    /* FILL_SAFE: it held; FILL_MOVES: it is under way; else it broke */
    const char *words; /* NULL: only its sign */
    int64_t height;    /* of its column; 0: it has none; SCALE_ENDLESS */
    const char *height_words;
};

struct scale {
    int64_t held, broke; /* the bar is green up to the one, amber from the other; 0: not known */
    int64_t before;      /* grey up to here: so much held before a change */
    const struct scale_try *tries; /* where room is short, the first ones get their words */
    int try_count;
    const struct guess_mark *guesses; /* the smallest first */
    int guess_count;
    const char *heights; /* what the columns measure */
};

/* It reaches from the power of ten below all its numbers to the one above them. */
void scale_draw(struct canvas *canvas, const void *what);
/* A column for each try, to stand above a scale that is as wide. */
void scale_heights_draw(struct canvas *canvas, const void *what);

#endif
