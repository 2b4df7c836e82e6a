/* Finds the mistakes in the entries of faq.h, for `outage check`. */
#ifndef LAB_COURSE_FAQ_CHECK_H
#define LAB_COURSE_FAQ_CHECK_H

#include "lab/course/experiment/check.h"

/* Checks the entries of a lesson's folder or an experiment's file. Reports each error as
 * "FILE:LINE:COLUMN: ...", and returns their number. It skips other content, and content that
 * cannot be read, because its own check reports that. */
uint32_t faq_check(const char *content, enum language language, experiment_report *report,
                   void *user);

#endif
