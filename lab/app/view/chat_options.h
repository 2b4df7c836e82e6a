/* Draws a line of the paste preview for which the user chooses among the reader's options. */
#ifndef LAB_APP_VIEW_CHAT_OPTIONS_H
#define LAB_APP_VIEW_CHAT_OPTIONS_H

#include "lab/app/model/model.h"
#include "lab/tui/canvas/canvas.h"

/* Draws the answers that an unread line may mean side by side. Returns the number of rows. */
int chat_options_draw_readings(const struct model *model, struct canvas *canvas, int top,
                               uint32_t line);

#endif
