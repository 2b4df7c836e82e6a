/* Finds the sentence of a result that matches the query best, for its preview. */
#ifndef LAB_APP_SEARCH_EXCERPT_H
#define LAB_APP_SEARCH_EXCERPT_H

#include "lab/app/search/ranking.h"
#include "lab/course/experiment/tradeoffs.h"

/* If no sentence has a word of the query, these append the one that introduces the result. */
void excerpt_append_lesson(struct text *to, const struct ranking *ranking,
                           const struct lesson *lesson, enum language language);
void excerpt_append_answer(struct text *to, const struct ranking *ranking,
                           const struct tradeoffs *table, enum language language);

#endif
