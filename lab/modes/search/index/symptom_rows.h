/* Adds the results whose symptoms occur in the query. */
#ifndef LAB_MODES_SEARCH_INDEX_SYMPTOM_ROWS_H
#define LAB_MODES_SEARCH_INDEX_SYMPTOM_ROWS_H

#include "lab/modes/search/index/ranking.h"
#include "lab/modes/search/index/results.h"

/* Call it after the other lessons, answers and drills were added, because it replaces their rows.
 */
void symptom_rows_add(struct found *found, const struct model *model,
                      const struct ranking *ranking);

#endif
