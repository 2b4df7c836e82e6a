/* The caption for a run that no authored sentence covers. Every clause is read from the state. */
#ifndef LAB_APP_EXPLORE_STATE_REPORT_H
#define LAB_APP_EXPLORE_STATE_REPORT_H

#include "lab/app/explore/explore.h"

/* Reports what is broken in the player's frame, and what the latest fault has cost. */
void explore_report_state(struct explore_caption *caption, const struct model *model);
/* Appends only the cost, or nothing if no action has happened in this row. */
void explore_append_fault_cost(struct text *to, const struct explore *explore,
                               const struct explore_row *row, enum language language);

#endif
