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

/* --- Fix -------------------------------------------------------------------------------------- */

/* Draws the first case of `frame` against that of `baseline`, which is "No change" at the same
 * moment. Its red and amber amounts read "1,480 → 0". To draw "No change" itself, pass NULL as the
 * baseline. */
int picture_draw_compared(struct frame_context *frame, struct frame_context *baseline,
                          struct canvas *canvas, struct rect area);

#endif
