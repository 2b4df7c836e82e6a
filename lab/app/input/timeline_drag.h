/* A drag that starts on a SPOT_TIME moves the clock with the screen's `seek`. A seek can be slow,
 * so motion only records the pointer's column, and the next frame seeks to the latest one. */
#ifndef LAB_APP_INPUT_TIMELINE_DRAG_H
#define LAB_APP_INPUT_TIMELINE_DRAG_H

#include "lab/app/model/model.h"
#include "lab/tui/canvas/canvas.h"

/* Returns false if the screen has no `seek`, or if an overlay, a prompt or a task has the input. */
bool timeline_can_seek(const struct model *model);

/* Must receive every input event. Returns true if it consumed the event, which it does with every
 * press and motion, and with the release that ends a drag on the timeline. */
bool timeline_drag_handle(struct model *model, const struct canvas *canvas, const struct key *key);

bool timeline_drag_is_pending(const struct model *model); /* A seek is waiting for a frame. */
void timeline_drag_on_frame(struct model *model);

#endif
