/* Derives the provisional range of the limit from the runs that a search has finished. */
#ifndef LAB_TOOLS_LIMIT_RANGE_H
#define LAB_TOOLS_LIMIT_RANGE_H

#include "lab/tools/limit/limit.h"

/* Both bounds are loads that were run, or 0 if there is no such run yet. A retest can still lower
 * `passed`, and a fix of the load generator can still lift `failed`. */
struct limit_range {
    uint64_t passed, failed;
};

/* Returns the range after the first `trial_count` runs. Runs after a fix do not count. */
struct limit_range limit_range_of(const struct limit_result *result, uint32_t trial_count);

#endif
