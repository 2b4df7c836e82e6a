/* Draws a message's path through a STOMP server: Tomcat's threads, a queue and STOMP's threads. */
#ifndef LAB_APP_PICTURES_EXPLORE_STOMP_PATH_H
#define LAB_APP_PICTURES_EXPLORE_STOMP_PATH_H

#include "lab/app/pictures/explore/shapes.h"

#define STOMP_PATH_ROWS 3

/* Uses the first STOMP_PATH_ROWS rows of the canvas. */
void stomp_path_draw(struct frame_context *frame, unsigned side, struct canvas *canvas,
                     const struct part *server);

#endif
