/*
 * What ends a system at its limit, and the way back from beyond it.  Both ask for steps as
 * lab/search/limit/step.h says: false means that a step is not known yet; call again when it is.
 */
#ifndef LAB_SEARCH_LIMIT_BOTTLENECK_H
#define LAB_SEARCH_LIMIT_BOTTLENECK_H

#include "lab/search/limit/limit.h"

/* Names the wall by moving it.  `before` are the changes with which `limit` held and `breaks_at`
 * did not.  Fills wall->moved (only what is new) and wall->words; leaves the rest.
 * The first wall is always confirmed by a full run.
 * *of_generator: wall->moved are settings of the load generator, which is no part of the system:
 * search again with them. */
bool limit_bottleneck_find(struct limit_trial_pool *bench, const struct limit_changes *before,
                           uint64_t limit, uint64_t breaks_at, bool is_first,
                           struct limit_wall *wall, bool *of_generator);

/* The same for a load that failed only in a longer run or with another seed, as `retest` did. */
bool limit_bottleneck_find_for_retest(struct limit_trial_pool *bench,
                                      const struct limit_step *retest, struct limit_wall *wall);

/* Fills went_back, recovers_at, recovers_after_ns and cured, from result->limit. */
bool limit_back_find(struct limit_trial_pool *bench, const struct limit_changes *changes,
                     struct limit_result *result);

/* --- in words ----------------------------------------------------------------------------------
 */

/* Appends a sentence on the recovery from an overload, or nothing if that was not tested. */
void limit_back_add(struct text *text, const struct limit_result *result, enum language language);
/* Whether the system kept failing after an overload, although the load was below its limit. */
bool limit_recovery_is_hard(const struct limit_result *result);

#endif
