/* Searches the lessons and the reference.  Incidents are left out, to keep their causes secret. */
#ifndef LAB_APP_SEARCH_SEARCH_H
#define LAB_APP_SEARCH_SEARCH_H

#include "lab/app/model/model.h"
#include "lab/app/search/results.h"

/* Replaces the contents of `found`, and returns false if there is nothing to show. The text may be
 * a whole log. */
bool search(struct model *model, const char *typed, struct found *found);
/* Gives only the first part of those results, without previews, the systems and the reference. */
void search_lessons_and_answers(struct model *model, const char *query, struct found *found);
/* Decides whether the lab answers a question. The first call reads every lesson. */
struct relevance search_judge(struct model *model, const char *question);
/* Returns the lab's own wording of what was found, or "" for RELEVANCE_NONE. */
const char *search_get_own_question(const struct model *model, const struct relevance *relevance,
                                    enum language language);
/* Lists every answer, with an empty query. */
void search_list_answers(struct model *model, struct found *found);

#endif
