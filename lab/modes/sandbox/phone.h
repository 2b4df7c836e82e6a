/* The sandbox's buttons and menu on a phone. */
#ifndef LAB_MODES_SANDBOX_PHONE_H
#define LAB_MODES_SANDBOX_PHONE_H

#include "lab/app/view/phone_controls.h"

extern const struct action world_phone_keys[];

/* Removes the buttons' rows from the end of the body. */
void world_draw_phone_buttons(const struct model *model, struct canvas *canvas, struct rect *body);
unsigned world_list_phone_menu(const struct model *model, struct action rows[MENU_ROWS_MAX]);
void world_open_component_menu(struct model *model);

/* Gives neighboring components that are too low for a finger one SPOT_ITEM, whose value is that of
 * the first one's spot. A tap on it opens the list. */
void world_share_small_targets(struct canvas *canvas);
void world_open_component_list(struct model *model, int first_spot_value);

#endif
