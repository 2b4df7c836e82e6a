/* Checks that a learner can reach each caption, and that it states only what it measured. */
#ifndef LAB_COURSE_EXPERIMENT_CHECK_CAPTIONS_H
#define LAB_COURSE_EXPERIMENT_CHECK_CAPTIONS_H

#include "lab/course/experiment/check_comparisons.h"
#include "lab/course/experiment/run.h"

#define CAPTIONS_ALL_STATES UINT32_MAX

struct caption_check {
    const struct experiment *experiment;
    experiment_mistake_handler *handler;
    void *user;
    bool reached_headlines[EXPERIMENT_HEADLINES];
    uint32_t effective_actions; /* The set of actions that have changed a column's value. */
};

/* Reports each headline that applies after a fault but has no `if=` condition. */
void captions_check_conditions(const struct caption_check *check);
/* Records the headlines that a finished run shows. */
void captions_check_run(struct caption_check *check, const struct experiment_run *run);
/* Runs a seeded sample of the combinations of values with up to two faults. Unused headlines and
 * ineffective faults are reported only if `count` is CAPTIONS_ALL_STATES. */
void captions_sweep_states(struct caption_check *check, uint32_t count);

#endif
