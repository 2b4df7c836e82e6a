/* The rules of `outage check` that compare runs: those of the scenes and the trade-off table. */
#ifndef LAB_COURSE_EXPERIMENT_CHECK_COMPARISONS_H
#define LAB_COURSE_EXPERIMENT_CHECK_COMPARISONS_H

#include "lab/course/experiment/experiment.h"

/* The error includes its line number. `plan` is the run that revealed it, or NULL. */
typedef void experiment_mistake_handler(void *user, const struct error *error,
                                        const struct experiment_plan *plan);

void experiment_check_comparisons(const struct experiment *experiment,
                                  experiment_mistake_handler *handler,
                                  experiment_mistake_handler *warning_handler, void *user);

#endif
