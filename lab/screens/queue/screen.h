/* What waits in a queue. */
#ifndef LAB_SCREENS_QUEUE_SCREEN_H
#define LAB_SCREENS_QUEUE_SCREEN_H

#include "lab/app/screens.h"

extern const struct screen queue_screen;
#define PLACE_QUEUE (&queue_screen)

void view_queue(const struct model *model, struct canvas *canvas);

#endif
