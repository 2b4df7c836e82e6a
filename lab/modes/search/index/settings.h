/* Finds the setting of an experiment, or the row of an answer, that a query names. */
#ifndef LAB_MODES_SEARCH_INDEX_SETTINGS_H
#define LAB_MODES_SEARCH_INDEX_SETTINGS_H

#include "lab/course/experiment/experiment.h"
#include "lab/modes/search/index/ranking.h"
#include "lab/modes/search/index/results.h"

/* Sets the row's setting and value, or its option. They stay 0 unless one label matches best. */
void settings_match_row(struct found_row *row, const struct model *model,
                        const struct ranking *ranking);
/* Returns the plan with the row's value, in which its setting has a tab. The row must have one. */
struct experiment_plan settings_make_plan(const struct found_row *row,
                                          const struct experiment *experiment);

#endif
