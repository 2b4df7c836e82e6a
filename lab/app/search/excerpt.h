/* Finds the passage and the sentence of a result that match the query best. */
#ifndef LAB_APP_SEARCH_EXCERPT_H
#define LAB_APP_SEARCH_EXCERPT_H

#include "lab/app/search/ranking.h"
#include "lab/app/search/results.h"

/* Sets the preview and the passage of a lesson's or an answer's row. If no sentence has a word of
 * the query, the preview is the one that introduces the result. */
void excerpt_fill_row(struct found_row *row, const struct model *model,
                      const struct ranking *ranking);

#endif
