/*
 * Verifies the limit that the first seed found.  A load is verified if every seed passes it, and if
 * it lasts in a soak run where something grows.
 */
#ifndef LAB_TOOLS_LIMIT_VERIFY_H
#define LAB_TOOLS_LIMIT_VERIFY_H

#include "lab/tools/limit/trial_pool.h"

/* Lowers the result's limit until it is verified.  `first` is the first seed's full run at that
 * limit.  Returns false while a run is missing, as step.h describes. */
bool limit_verify(struct limit_search *search, const struct limit_verdict *first);
/* Lets an idle core start the longer run while the bottleneck is still being identified. */
void limit_verify_prefetch(struct limit_search *search, const struct limit_verdict *first);

#endif
