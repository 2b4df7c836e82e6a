/* Tells whether a link of an earlier version still opens the experiment that its author saw. */
#ifndef LAB_COURSE_EXPERIMENT_CHANGES_H
#define LAB_COURSE_EXPERIMENT_CHANGES_H

#include "lab/course/experiment/experiment.h"

/* `version` has the form "0.11.0". Returns false if it is empty, and for a user's experiment, whose
 * history is unknown. */
bool experiment_has_changed_since(const struct experiment *experiment, const char *version);

#endif
