/* Follows the two requests of a race while the clock runs. */
#ifndef LAB_COURSE_EXPERIMENT_RACES_REQUEST_TRACKING_H
#define LAB_COURSE_EXPERIMENT_RACES_REQUEST_TRACKING_H

#include "lab/course/experiment/races/race.h"

/* The listener of the run's request_watch. */
void race_record_event(void *user, const struct world *world, const struct request_event *event);
void race_finish_step(struct race_run *run, int index);

/* These stop early if the run fails. */
void race_advance_time(struct race_run *run, uint64_t time_ns);
/* Runs until no line is in progress, and until the last line's effects have had time to arrive. */
void race_wait_until_idle(struct race_run *run);
/* Runs until a request can continue or has ended. Returns false if that did not happen in time. */
bool race_wait_for_state_change(struct race_run *run, uint64_t max_ns);

#endif
