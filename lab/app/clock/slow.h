/*
 * Slow motion, whose end brings the speed back by itself.  Through a fault: from one second before
 * it, slower and slower down to x0.01 at the instant itself, and then faster.  By hand: news that
 * come while the speed is below x1 are seen at that speed for a second.
 */
#ifndef LAB_APP_SLOW_H
#define LAB_APP_SLOW_H

#include "lab/app/model/model.h"

/* Stands one second before the fault that is nearest and runs; a watched run comes there fast.
 * False: no fault was run. */
bool slow_begin(struct model *model);
/* The speeds of a lesson, until a person chooses another one. */
void slow_pace(struct drive *drive, const struct pace *pace, uint64_t now_ns);
/* News came. */
void slow_heard(struct drive *drive, uint64_t time_ns);
/* The speed is below x1 because of a fault; it is x1 again (false: it was not). */
bool slow_can_end(const struct drive *drive);
bool slow_leave(struct drive *drive);
void slow_end_fault(struct drive *drive); /* what is slow by hand goes on */
/* Where the world's clock is after so much of the wall's time; sets the speed that is shown. */
uint64_t slow_goal(struct drive *drive, uint64_t now_ns, uint64_t elapsed_ns);
/* The clock went on in another way than by the wall's time. */
void slow_follow(struct drive *drive, uint64_t now_ns);

#endif
