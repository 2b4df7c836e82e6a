/* Declares the search prompt, which shows the results of its text while it is typed. */
#ifndef LAB_MODES_SEARCH_PROMPT_H
#define LAB_MODES_SEARCH_PROMPT_H

#include "lab/app/model/screens.h"

extern const struct screen search_field;
#define FIELD_SEARCH (&search_field)

void search_prompt_open(struct model *model);
/* Opens the results of the model's field, or says that there are none. */
void search_prompt_submit(struct model *model);

/* The results follow the text between frames, so that keys which arrive together cost one search.
 * The second function returns false if there was nothing to do. */
bool search_prompt_has_work(const struct model *model);
bool search_prompt_update_results(struct model *model);

#endif
