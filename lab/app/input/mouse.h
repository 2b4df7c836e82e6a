/* Translates mouse events into key actions, using the last drawn canvas to find their targets. */
#ifndef LAB_APP_MOUSE_H
#define LAB_APP_MOUSE_H

#include "lab/app/model/model.h"
#include "lab/tui/canvas/canvas.h"

/* Handles a mouse event, and passes any other input to update_key. */
void mouse_handle_input(struct model *model, const struct canvas *canvas, const struct key *key);

#endif
