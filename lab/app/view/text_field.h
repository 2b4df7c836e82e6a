/* Draws a single-line text field with a cursor. */
#ifndef LAB_APP_VIEW_TEXT_FIELD_H
#define LAB_APP_VIEW_TEXT_FIELD_H

#include "lab/app/model/field.h"
#include "lab/tui/ui/controls.h"

/* Draws the first row of the area, scrolled sideways so that the cursor is visible. */
void text_field_draw(struct canvas *canvas, struct rect area, const struct field *field);

#endif
