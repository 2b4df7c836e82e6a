/* Parses the arguments of a command or a link that opens Explore. */
#ifndef LAB_MODES_EXPLORE_ARGUMENTS_H
#define LAB_MODES_EXPLORE_ARGUMENTS_H

#include "lab/course/experiment/plan.h"

#define EXPLORE_ORDER_PREFIX "order="

bool explore_names_question(const char *const *args, int count);
/* Applies the arguments that choose a question or set a field, and returns the experiment to
 * which the other arguments apply. These are stored in `remaining`. On failure, returns NULL
 * with the reason in `error_text`. */
struct experiment *explore_apply_question_args(struct experiment *experiment,
                                               const char *const *args, int *count,
                                               const char **remaining, enum language language,
                                               struct text *error_text);
/* Returns the field that a `NAME=VALUE` argument names, or -1. */
int explore_find_argument_field(const struct script_fields *fields, const char *arg);

/* Returns the set of controls that were changed only because another setting depends on them.
 * explore_parse_position() must have built the plan from these arguments. */
uint32_t explore_find_implied_settings(const struct experiment *experiment,
                                       const struct experiment_plan *plan, const char *const *args,
                                       int count);

#endif
