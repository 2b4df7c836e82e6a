/* Draws a lesson's picture with the callouts of the Why step, by the rules of picture_modes.h. */
#ifndef LAB_MODES_LESSON_STEPS_CALLOUTS_H
#define LAB_MODES_LESSON_STEPS_CALLOUTS_H

#include "lab/app/view/picture_modes.h"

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

#endif
