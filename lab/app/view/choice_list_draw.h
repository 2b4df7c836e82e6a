/*
 * Draws a list of choices, which lab/app/input/choice_list.h defines.
 *
 * The rows are spaced if the area allows it. A list that is too tall scrolls with its selection,
 * and on a phone it turns whole pages, so that a row stays under the finger. A phone's rows are at
 * least TAP_ROWS high, unless the area cannot even hold one row and the buttons that turn the page.
 */
#ifndef LAB_APP_VIEW_CHOICE_LIST_DRAW_H
#define LAB_APP_VIEW_CHOICE_LIST_DRAW_H

#include "lab/app/input/choice_list.h"
#include "lab/tui/ui/text.h"

/* Returns the height of the whole list with its heading, if it is `columns` wide. */
int choice_list_measure(const struct model *model, const struct canvas *canvas, int columns,
                        const struct choice_list *list, bool is_spaced);
/* Returns the number of rows that it has used. */
int choice_list_draw(const struct model *model, struct canvas *canvas, struct rect area,
                     const struct choice_list *list);

#endif
