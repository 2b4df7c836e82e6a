/* Finds the mistakes in the entries of faq.h, for `outage check`. */
#ifndef LAB_COURSE_FAQ_CHECK_H
#define LAB_COURSE_FAQ_CHECK_H

#include "lab/course/experiment/check.h"

/* These report each error as "FILE:LINE:COLUMN: ...", and return the number of errors. They skip a
 * lesson or an experiment that cannot be read, because its own check reports that. */
uint32_t faq_check_lesson(const char *folder, enum language language, experiment_report *report,
                          void *user);
uint32_t faq_check_experiment(const char *path, enum language language, experiment_report *report,
                              void *user);

#endif
