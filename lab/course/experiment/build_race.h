/*
 * Builds a race from one version of a stepper's code, so that its execution orders can be played or
 * searched.
 */
#ifndef LAB_COURSE_EXPERIMENT_BUILD_RACE_H
#define LAB_COURSE_EXPERIMENT_BUILD_RACE_H

#include "lab/course/experiment/run.h"

#define RACE_EDITS_BYTES 1024

/* All inputs that determine the possible execution orders. */
struct race_version {
    struct experiment_plan plan;
    /* The set of actions that are available as moves, if the plan meets their `when=`. */
    uint32_t actions;
    char edits[RACE_EDITS_BYTES]; /* The learner's commands, each of which ends with a newline. */
};

bool race_version_equals(const struct experiment *experiment, const struct race_version *a,
                         const struct race_version *b);

/* On failure, returns false and sets the error with its line. The caller must close
 * `race->start` in either case. */
bool experiment_build_race(struct race *race, const struct experiment *experiment,
                           const struct race_version *version, struct error *error);
/* Returns the last `request` line of this side that the plan meets, or NULL. */
const struct experiment_request *experiment_find_request(const struct experiment *experiment,
                                                         const struct experiment_plan *plan,
                                                         int side);
/* Returns the line of the race's invariant with this index, or NULL after the last one. */
const struct experiment_invariant *experiment_get_invariant(const struct experiment *experiment,
                                                            const struct experiment_plan *plan,
                                                            int index);
/* Reads the current values of the experiment's metrics and conditions. */
struct experiment_result experiment_measure_race(const struct experiment *experiment,
                                                 const struct race_run *run);

#endif
