/*
 * The small lists below the world's picture: what to add, what to change, more faults, keeping it.
 */
#ifndef LAB_SCREENS_WORLD_MENU_H
#define LAB_SCREENS_WORLD_MENU_H

#include "lab/app/menu.h"

void menu_draw(const struct model *model, struct canvas *canvas);

void menu_of_additions(struct model *model);
void menu_of_settings(struct model *model);
void menu_of_cures(struct model *model);
void menu_of_faults(struct model *model);
void menu_of_keeping(struct model *model, bool leaving);

#endif
