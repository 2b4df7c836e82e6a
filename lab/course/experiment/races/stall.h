/*
 * Models stalls, in which time passes between two lines, as it does during a GC pause or a slow
 * query, until a lock's `wait=` runs out, or a fixed `lease=` or a claimed key expires.
 */
#ifndef LAB_COURSE_EXPERIMENT_RACES_STALL_H
#define LAB_COURSE_EXPERIMENT_RACES_STALL_H

#include "lab/course/experiment/races/race.h"

/* Returns false if the step has a `wait=` or a `lease=` whose end the search does not try. */
bool stall_can_reach_deadlines(const struct race *race, const struct route_step *step);
/* Returns false if the step, which is in this line, sets a TTL whose end the search does not try.
 */
bool stall_can_reach_ttl(const struct race *race, const struct route_definition *code,
                         unsigned line, const struct route_step *step);
void stall_record_event(struct race_run *run, int side, const struct request_event *event);
/* Returns the earliest deadline that a stall could reach now, or NULL if no stall is possible. */
const struct lock_deadline *stall_find_deadline(const struct race_run *run);
/* Returns true if the same stall was possible before the last line.  The earlier one allows every
 * order that this one does, so a search can leave this one out. */
bool stall_is_redundant(const struct race_run *run);
/* Returns the request that did not get its lock and then ended without leaving a change, or
 * RACE_NO_SIDE. */
int stall_find_request_that_gave_up(const struct race_run *run);

#endif
