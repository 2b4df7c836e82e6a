/* The partitions of a log. */
#ifndef LAB_SCREENS_PARTITIONS_SCREEN_H
#define LAB_SCREENS_PARTITIONS_SCREEN_H

#include "lab/app/screens.h"

extern const struct screen partitions_screen;
#define PLACE_PARTITIONS (&partitions_screen)

void view_partitions(const struct model *model, struct canvas *canvas);

#endif
