/*
 * How the figures of each part went so far: those that its kind names (struct over_time), taken
 * each half second of simulated time.
 */
#ifndef LAB_SESSION_SNAPSHOT_METRIC_HISTORY_H
#define LAB_SESSION_SNAPSHOT_METRIC_HISTORY_H

#include "lab/session/snapshot/look.h"

/* Takes the figures of all parts over from a world now. */
void metric_history_sample(struct tracks *tracks, struct world *world);
void metric_history_back(struct tracks *tracks, uint64_t time_ns); /* removes later samples */
void metric_history_copy(struct tracks *to, const struct tracks *from);
void metric_history_release(struct tracks *tracks);

/* A figure over time, as the screen shows it: a counter as its growth per second. */
struct track {
    const struct chart *chart;
    bool grows;     /* it is a counter */
    enum unit unit; /* of bytes that grow UNIT_SIZE: so many each second */
    int64_t now;    /* of a counter, over the last second */
    bool known;     /* there is a value now */
};
/* A row of the kind's list; false: it was never taken, or a prediction hides it. */
bool track_of(const struct look *look, const struct part *part, unsigned row, struct track *track);
/* The same by its metric; also false if that metric is not tracked. */
bool track_named(const struct look *look, const struct part *part, const char *metric,
                 struct track *track);
/* The same of what the script watches; its part, NULL as above. */
const struct part *track_watched(const struct look *look, uint32_t i, struct track *track);
/* The value in a sample; false: it was not taken. */
bool track_at(const struct track *track, uint32_t sample, int64_t *value);

#endif
