/* Finds the mistakes in an experiment that only building or running it reveals. */
#ifndef LAB_COURSE_EXPERIMENT_CHECK_H
#define LAB_COURSE_EXPERIMENT_CHECK_H

#include "lab/course/experiment/experiment.h"

typedef void experiment_report(void *user, const char *line);

/* Builds the system once for each value, without running it. On failure, returns false and
 * writes the first error to `error_text`, as "FILE:LINE:COLUMN: ...". */
bool experiment_check_builds(const struct experiment *experiment, enum language language,
                             struct text *error_text);

/* These functions apply the rules of `outage check`, which also runs each value with each fault,
 * and each stop of the tours. They report each error once, and return the number of errors,
 * which is 0 for a lesson or a file without an experiment. `state_count` is the size of the
 * sweep (check_captions.h). */
uint32_t experiment_check_lesson(const char *folder, uint32_t state_count, enum language language,
                                 experiment_report *report, void *user);
uint32_t experiment_check_file(const char *path, uint32_t state_count, enum language language,
                               experiment_report *report, void *user);

#endif
