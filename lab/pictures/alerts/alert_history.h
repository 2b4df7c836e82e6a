/*
 * Draws the part of `view: resolved` that shows the scrapes, an alert's state and the pages over
 * time.
 */
#ifndef LAB_PICTURES_ALERTS_ALERT_HISTORY_H
#define LAB_PICTURES_ALERTS_ALERT_HISTORY_H

#include "lab/app/view/picture.h"
#include "lab/tui/ui/text.h"

#define ALERT_HISTORY_ROWS 3

/* Returns the recorded states of the foremost alert, or NULL if the world does not watch them. */
const struct chart *alert_history_find_states(const struct look *snapshot);

/* Returns whether the world records the alert's states, even while a question hides them. */
bool alert_history_is_recorded(const struct look *snapshot);
/* The area needs ALERT_HISTORY_ROWS.  If it has room, blank rows separate the three. */
void alert_history_draw(struct frame_context *frame, unsigned side, struct canvas *canvas,
                        struct rect area, const struct chart *states);

#endif
