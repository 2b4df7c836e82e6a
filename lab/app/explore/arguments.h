/* The words of a command or a link that opens Explore. */
#ifndef LAB_APP_EXPLORE_ARGUMENTS_H
#define LAB_APP_EXPLORE_ARGUMENTS_H

#include "lab/course/experiment/plan.h"

#define EXPLORE_ORDER_WORD "order="

/* Returns the set of controls that were changed only because another setting depends on them.
 * explore_parse_position() must have made the plan from these words. */
uint32_t explore_find_implied_settings(const struct experiment *experiment,
                                       const struct experiment_plan *plan, const char *const *words,
                                       int count);

#endif
