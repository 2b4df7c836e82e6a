/* Draws `view: phones` for a world that stores its messages. */
#ifndef LAB_PICTURES_CHAT_CHAT_ROOM_HISTORY_H
#define LAB_PICTURES_CHAT_CHAT_ROOM_HISTORY_H

#include "lab/pictures/endpoints.h"

/* `broker` is the servers' bus, or NULL. */
void phones_history_draw(struct frame_context *frame, unsigned side, struct canvas *canvas,
                         const struct part *broker);

#endif
