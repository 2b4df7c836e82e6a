/* Declares the search prompt and the screen of search results. */
#ifndef LAB_SCREENS_FOUND_SCREEN_H
#define LAB_SCREENS_FOUND_SCREEN_H

#include "lab/app/search/results.h"

extern const struct screen found_screen;

extern const struct screen search_field;
#define PLACE_FOUND  (&found_screen)
#define FIELD_SEARCH (&search_field)

void view_found(const struct model *model, struct canvas *canvas);

#endif
