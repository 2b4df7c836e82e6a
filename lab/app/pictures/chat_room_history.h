/* Draws `view: phones` for a world that stores its messages. */
#ifndef LAB_APP_PICTURES_CHAT_ROOM_HISTORY_H
#define LAB_APP_PICTURES_CHAT_ROOM_HISTORY_H

#include "lab/app/pictures/endpoints.h"

/* `broker` is the servers' bus, or NULL. */
void phones_history_draw(struct frame_context *frame, unsigned side, struct canvas *canvas,
                         const struct part *broker);

#endif
