/* Declares the screen of search results. */
#ifndef LAB_MODES_SEARCH_SCREEN_H
#define LAB_MODES_SEARCH_SCREEN_H

#include "lab/modes/search/index/results.h"
#include "lab/modes/search/prompt.h"

extern const struct screen found_screen; /* Its `open` shows the latest results again. */
extern const struct screen search_entry; /* Its `open` takes 0 or SEARCH_ALL_ANSWERS. */
extern const struct screen passage_screen;

#define PLACE_FOUND (&found_screen)

void view_found(const struct model *model, struct canvas *canvas);
void found_draw_results(const struct model *model, struct canvas *canvas,
                        const struct found *found);
/* Copies the results, closes the prompt and shows them. */
void found_show_results(struct model *model, const struct found *results);
void found_open_result(struct model *model); /* Opens the selected one, at its passage if any. */
const char *found_get_open_label(const struct found_row *row, enum language language);
void found_open_selected(struct model *model); /* Opens its content, which is no page or system. */

#endif
