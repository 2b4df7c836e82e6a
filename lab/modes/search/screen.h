/* Declares the search prompt and the screen of search results. */
#ifndef LAB_MODES_SEARCH_SCREEN_H
#define LAB_MODES_SEARCH_SCREEN_H

#include "lab/modes/search/index/results.h"

extern const struct screen found_screen; /* Its `open` shows the latest results again. */
extern const struct screen search_entry; /* Its `open` takes 0 or SEARCH_ALL_ANSWERS. */
extern const struct screen passage_screen;

extern const struct screen search_field;
#define PLACE_FOUND  (&found_screen)
#define FIELD_SEARCH (&search_field)

void view_found(const struct model *model, struct canvas *canvas);
const char *found_get_open_label(const struct found_row *row, enum language language);
void found_open_selected(struct model *model); /* It is a lesson, an answer or an experiment. */

#endif
