/*
 * Finds problems that would make the table of a user's experiment misleading, even though the file
 * is valid.
 */
#ifndef LAB_COURSE_EXPERIMENT_WARNINGS_H
#define LAB_COURSE_EXPERIMENT_WARNINGS_H

#include "lab/course/experiment/check.h"

struct experiment_warning_output {
    enum language language;
    bool omits_world;          /* The caller has already printed the warnings of `outage run`. */
    experiment_report *report; /* Receives "FILE:LINE:COLUMN: warning: ...". */
    void *user;
};

/* Builds the system with each value, while the other settings are as in `plan`. Nothing is run. */
void experiment_report_warnings(const struct experiment *experiment,
                                const struct experiment_plan *plan,
                                struct experiment_warning_output output);
/* Reports one warning that a run revealed, in the same form. */
void experiment_report_warning(const struct experiment *experiment, const struct error *warning,
                               struct experiment_warning_output output);

#endif
