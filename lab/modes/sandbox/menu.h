/* Declares the overlay that shows the open menu (lab/app/menus/menu.h). */
#ifndef LAB_MODES_SANDBOX_MENU_H
#define LAB_MODES_SANDBOX_MENU_H

#include "lab/app/menus/menu.h"
#include "lab/tui/ui/text.h"

void menu_draw(const struct model *model, struct canvas *canvas);
void menu_draw_for_phone(const struct model *model, struct canvas *canvas);
/* Draws the tabs in `row`, and their rule below it. */
void menu_draw_tabs(struct canvas *canvas, int row, struct rect area, const struct menu *menu);
const char *menu_get_button_label(const struct model *model);
/* Returns whether the selected row has commands that the user may edit before they run. */
bool menu_has_commands(const struct model *model);

/* Scales the load of the selected client, or of the one nearest to the selection. */
void menu_open_traffic(struct model *model);
bool menu_has_traffic(const struct model *model);
void menu_open_save(struct model *model, bool leaving);

#endif
