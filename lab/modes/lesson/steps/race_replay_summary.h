/*
 * A summary of a race between two requests, reduced to the steps that caused it: the lock, the
 * reads and writes of the shared value, and the commits. It shows no times, and callouts are
 * inserted below the steps that they refer to.
 */
#ifndef LAB_MODES_LESSON_STEPS_RACE_REPLAY_SUMMARY_H
#define LAB_MODES_LESSON_STEPS_RACE_REPLAY_SUMMARY_H

#include "lab/modes/lesson/steps/callouts.h"
#include "lab/session/race_replay/race_replay.h"

struct race_summary {
    const struct race_replay *replay;
    /* Each callout's `target` is a name that race_replay_find_row() accepts. */
    const struct picture_callout *callouts;
    int callout_count;
};

/* Both functions omit minor steps to fit the area. The returned height exceeds the area if the
 * required steps alone do not fit. */
struct callout_layout race_summary_rows(struct frame_context *frame, const struct canvas *canvas,
                                        struct rect area, const struct race_summary *summary);
void race_summary_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                       const struct race_summary *summary);

#endif
