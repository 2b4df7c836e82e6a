/* Draws a message's path through a STOMP server: Tomcat's threads, a queue and STOMP's threads. */
#ifndef LAB_PICTURES_CHAT_STOMP_PATH_H
#define LAB_PICTURES_CHAT_STOMP_PATH_H

#include "lab/pictures/shapes.h"

#define STOMP_PATH_ROWS 3

/* Uses the first STOMP_PATH_ROWS rows of the canvas. */
void stomp_path_draw(struct frame_context *frame, unsigned side, struct canvas *canvas,
                     const struct part *server);

#endif
