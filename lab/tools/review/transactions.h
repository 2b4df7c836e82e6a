/*
 * Produces the findings about calls inside @Transactional, which are simulated in small worlds of
 * their own.
 */
#ifndef LAB_TOOLS_REVIEW_TRANSACTIONS_H
#define LAB_TOOLS_REVIEW_TRANSACTIONS_H

#include "lab/tools/review/search.h"

/* Called once after the fault trials.  It may call finding_add and trial_add_script. */
void transactions_plan(struct review *review);
/* Called when those trials have finished, just before the findings are ranked. */
void transactions_evaluate(struct review *review);

#endif
