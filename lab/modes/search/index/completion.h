/* Completes a word that is still being typed, so that "websoc" already finds WebSockets. */
#ifndef LAB_MODES_SEARCH_INDEX_COMPLETION_H
#define LAB_MODES_SEARCH_INDEX_COMPLETION_H

#include "lab/app/model/model.h"

/* If the query ends in an English word that the course lacks, appends the rest of the commonest
 * word of the lab's questions that starts with it. Returns false if it appends nothing. A Korean
 * word needs no completion, because its syllables match in pairs. */
bool completion_extend_query(struct field *query, struct model *model);

#endif
