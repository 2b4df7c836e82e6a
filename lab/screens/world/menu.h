/* Declares the overlay that shows the open menu (lab/app/menus/menu.h). */
#ifndef LAB_SCREENS_WORLD_MENU_H
#define LAB_SCREENS_WORLD_MENU_H

#include "lab/app/menus/menu.h"

void menu_draw(const struct model *model, struct canvas *canvas);
/* Returns whether the selected row has commands that the user may edit before they run. */
bool menu_has_commands(const struct model *model);

#endif
