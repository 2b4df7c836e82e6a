/*
 * Draws a lesson's picture for the Guess, Why and Fix steps. Each function draws `frame->picture`
 * from the top of `area`, without host tags and dot legends, and returns the number of rows used.
 * The picture uses at most PICTURE_MAX_ROWS and shrinks to fit, so pass all available rows.
 *
 * The `_rows` functions draw nothing. They return what the drawing function would return, and use
 * the canvas only for its display settings. The result exceeds `area.rows` if even the smallest
 * form does not fit.
 */
#ifndef LAB_APP_VIEW_PICTURE_MODES_H
#define LAB_APP_VIEW_PICTURE_MODES_H

#include "lab/app/view/picture.h"
#include "lab/tui/ui/text.h"

#define PICTURE_MAX_ROWS     9 /* The height of one case, excluding its heading and callouts. */
#define PICTURE_MAX_CALLOUTS 2

/* --- Guess ------------------------------------------------------------------------------------ */

/* Hides whatever would reveal the mechanism, and draws cases that look alike only once. */
int picture_draw_guess(struct frame_context *frame, struct canvas *canvas, struct rect area);
int picture_guess_rows(struct frame_context *frame, const struct canvas *canvas, struct rect area);
/* Whether there are two cases whose pictures differ at most in their running numbers. */
bool picture_cases_look_alike(struct frame_context *frame);

/* --- Why -------------------------------------------------------------------------------------- */

struct picture_callout {
    const char *variant; /* The case's name in the world file.  NULL or "" names no case. */
    const char *target;  /* A component, or a part of this view in views.def. */
    const char *text;    /* It may have the styles of lesson prose. */
};

struct callout_layout {
    int rows;
    bool all_found; /* A callout whose target is not found is still listed below the picture. */
};

/* Draws the cases that the callouts name, or all cases if they name none.  Everything that no
 * callout points at is grey, except red.  With a `count` of 0, the picture keeps its colors. */
struct callout_layout picture_draw_callouts(struct frame_context *frame, struct canvas *canvas,
                                            struct rect area,
                                            const struct picture_callout *callouts, int count);
struct callout_layout picture_callout_rows(struct frame_context *frame, const struct canvas *canvas,
                                           struct rect area, const struct picture_callout *callouts,
                                           int count);

/* --- Fix -------------------------------------------------------------------------------------- */

/* Draws one case of `frame` against the same case of `baseline`, which is "No change" at the
 * same moment. Its red and amber amounts read "1,480 → 0". To draw "No change" itself, pass NULL
 * as the baseline. `side` is 0 unless the frames have two cases. */
int picture_draw_compared(struct frame_context *frame, struct frame_context *baseline,
                          unsigned side, struct canvas *canvas, struct rect area);
int picture_compared_rows(struct frame_context *frame, struct frame_context *baseline,
                          unsigned side, const struct canvas *canvas, struct rect area);

#endif
