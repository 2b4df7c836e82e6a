/* Shows that a page is taller than its area. */
#ifndef LAB_APP_VIEW_SCROLL_MARKS_H
#define LAB_APP_VIEW_SCROLL_MARKS_H

#include "lab/app/model/model.h"
#include "lab/tui/ui/controls.h"

/* Draws a scrollbar beside the area and a hint in the row below it, and sets the scroll range. */
void scroll_marks_draw(const struct model *model, struct canvas *canvas, struct rect area,
                       int first, int total);

#endif
