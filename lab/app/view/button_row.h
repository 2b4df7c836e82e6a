/*
 * Draws a screen's main buttons, which are in the same place on every screen: at the left margin,
 * directly above the key line. A large screen pads them, and a phone stretches the first one.
 */
#ifndef LAB_APP_VIEW_BUTTON_ROW_H
#define LAB_APP_VIEW_BUTTON_ROW_H

#include "lab/tui/ui/controls.h"

/* Returns the rows of the buttons with their padding, which are the last rows of page_body(). */
struct rect button_row_get_area(const struct canvas *canvas);
/* Does the same for the last rows of `body`. If that is centered, the buttons still start at the
 * page's margin. */
struct rect button_row_get_area_in(const struct canvas *canvas, struct rect body);
/* Shortens an area so that it ends above the buttons. */
void button_row_reserve(const struct canvas *canvas, struct rect *area);
/* Leaves out each button that has no label or no room. It sets `padded` itself. */
void button_row_draw(struct canvas *canvas, const struct ui_button *buttons, int count);

#endif
