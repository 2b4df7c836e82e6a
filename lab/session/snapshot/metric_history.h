/*
 * Keeps a time series of each component's metrics. The metrics that its kind lists (struct
 * over_time) are sampled every half second of simulated time.
 */
#ifndef LAB_SESSION_SNAPSHOT_METRIC_HISTORY_H
#define LAB_SESSION_SNAPSHOT_METRIC_HISTORY_H

#include "lab/session/snapshot/look.h"

/* Samples the metrics of all components at the world's current time. */
void metric_history_sample(struct tracks *tracks, struct world *world);
void metric_history_rewind(struct tracks *tracks, uint64_t time_ns); /* Removes later samples. */
void metric_history_copy(struct tracks *to, const struct tracks *from);
void metric_history_release(struct tracks *tracks);

/* A metric's time series as the screen shows it, with a counter converted to a rate per second. */
struct track {
    const struct chart *chart;
    bool grows;      /* The metric is a counter. */
    enum unit unit;  /* For a byte counter, UNIT_SIZE means bytes per second. */
    int64_t current; /* The current value. For a counter, this is the rate over the last second. */
    bool known;      /* A current value is available. */
};
/* Gets the series for a row of the kind's over_time list. Returns false if it was never sampled
 * or a prediction hides it. */
bool track_of(const struct look *snapshot, const struct part *component, unsigned row,
              struct track *track);
/* Like track_of, but by metric name. Also returns false if that metric is not tracked. */
bool track_named(const struct look *snapshot, const struct part *component, const char *metric,
                 struct track *track);
/* Gets the series of the script's watched metric `i`. Returns its component, or NULL where
 * track_of would return false. */
const struct part *track_watched(const struct look *snapshot, uint32_t i, struct track *track);
/* Gets the value of a sample. Returns false if there is no such sample. */
bool track_at(const struct track *track, uint32_t sample, int64_t *value);

#endif
