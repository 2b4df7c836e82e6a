/* Replicas, Sentinels and the nodes of a cluster. */
#ifndef LAB_SCREENS_COPIES_SCREEN_H
#define LAB_SCREENS_COPIES_SCREEN_H

#include "lab/app/screens.h"

extern const struct screen copies_screen;
#define PLACE_COPIES (&copies_screen)

void view_copies(const struct model *model, struct canvas *canvas);

#endif
