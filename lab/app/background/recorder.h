/*
 * Records the data from which a background run's picture is drawn.
 *
 * Such a run has its own session, which is closed when the run has its result. A recorder follows
 * that session as the model follows its own, and a snapshot keeps one instant of it.
 */
#ifndef LAB_APP_BACKGROUND_RECORDER_H
#define LAB_APP_BACKGROUND_RECORDER_H

#include "lab/app/history/ladders.h"
#include "lab/app/history/request_log.h"
#include "lab/app/model/model.h"

struct trial_snapshot {
    struct look current;
    struct look pre_fault; /* The state just before the last fault, if `has_fault` is set. */
    bool has_fault;
    struct news events[NEWS_KEPT];
    uint32_t event_count;
    struct ladder_side *capture;  /* NULL unless the picture shows packets. */
    struct request_log *requests; /* NULL unless the picture shows requests over time. */
};

/* The recorder of one variant. */
struct recorder {
    /* In `live.current`, only the charts and tracks are kept up to date. */
    struct trial_snapshot live;
    uint64_t fault_ns; /* When `live.pre_fault` was taken. */
};

/* The recorder must be closed before the session is. */
struct recorder *recorder_open(struct session *session, uint32_t variant, unsigned record_flags);
void recorder_close(struct recorder *recorder); /* Accepts NULL. */
void recorder_sample(struct recorder *recorder, struct world *world);
void recorder_on_trace_record(struct recorder *recorder, struct world *world,
                              const struct record *record);

/* Replaces *snapshot, which may be NULL, with the present state of the variant. */
void trial_snapshot_take(struct trial_snapshot **snapshot, const struct recorder *recorder,
                         struct session *session, uint32_t variant);
/* Makes the frame show the snapshot instead of the model's session. */
struct frame_context;
void trial_snapshot_show(const struct trial_snapshot *snapshot, struct frame_context *frame);
void trial_snapshot_free(struct trial_snapshot *snapshot); /* Accepts NULL. */

#endif
