/* Declares the screen of `report spof`, which lists single points of failure. */
#ifndef LAB_TOOLS_SPOF_SCREEN_SCREEN_H
#define LAB_TOOLS_SPOF_SCREEN_SCREEN_H

#include "lab/app/model/screens.h"

extern const struct screen spof_report_screen;
#define PLACE_SPOF (&spof_report_screen)

void spof_screen_draw(const struct model *model, struct canvas *canvas);

#endif
