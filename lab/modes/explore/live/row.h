/*
 * One running row of Explore's table: its session, its metrics over time, and its latest outcome.
 *
 * A row is inspected only at fixed simulated times, so nothing in it depends on the machine's
 * speed. It never rewinds; to reach an earlier moment, it starts again from 0 s.
 */
#ifndef LAB_MODES_EXPLORE_LIVE_ROW_H
#define LAB_MODES_EXPLORE_LIVE_ROW_H

#include "lab/modes/explore/rows.h"
#include "lab/app/background/worker.h"

#define LIVE_TICK_NS (100 * MS_NS) /* A fault comes at a multiple, so that links stay short. */

/* What the charts draw. A plot without a value has UI_NO_VALUE. */
struct live_sample {
    uint64_t time_ns, downtime_ns;
    int64_t status[STATUS_FIELDS], offered;
    int64_t waiting; /* The requests that are overdue. */
    enum status_unit lost_unit;
    enum status_response response;
    bool is_down, is_failing, is_underserving;
    int64_t values[EXPERIMENT_PLOTS], totals[EXPERIMENT_PLOTS];
};

/* How far the effects of the latest fault have developed, or those of the start if there is none.
 */
struct live_outcome {
    const struct experiment_headline *phase; /* May be NULL. */
    uint32_t phase_number;                   /* It grows whenever another phase begins. */
    uint64_t last_impact_ns; /* When clients last saw failures or a repair was in progress, or 0. */
    bool is_down, has_recovered;
    bool is_concluded; /* The caption may state the result. */
    bool is_settled;   /* The run has reached the moment that --compare reads. */
    /* The conditions at that moment, and those of them that have been false since. */
    bool settled_conditions[EXPERIMENT_CONDITIONS], lapsed_conditions[EXPERIMENT_CONDITIONS];
};

struct live_row {
    /* The screen reads only these. The plan of `shown` has just the faults that have happened. */
    struct explore_row shown;
    struct live_outcome shown_outcome;
    struct live_sample latest;
    struct live_sample *samples; /* Sample i is taken at (i + 1) * LOOK_SAMPLE_NS. */
    uint32_t shown_sample_count;
    enum unit units[EXPERIMENT_PLOTS];

    struct experiment_run run; /* Its session is opened by the first step. */
    struct trial_worker worker;
    struct recording recording;
    struct live_outcome outcome;
    unsigned record_flags;
    uint32_t sample_count, sample_capacity;
    bool has_milestone;  /* An event such as a promotion has happened since the last tick. */
    uint64_t reached_ns; /* Every event up to this time has happened. */
    uint64_t due_ns;     /* The next frame waits until the row is this far. */
};

/* `record_flags` selects the data that the pictures need. The row must not move in memory. */
struct live_row *live_row_open(const struct experiment *experiment,
                               const struct experiment_plan *plan, unsigned record_flags);
void live_row_close(struct live_row *row); /* Accepts NULL. */
/* Frees the session and the snapshot, but keeps what is shown. */
void live_row_restart(struct live_row *row);
/* Switches to a plan with the same values. Returns false if that changes the past, and the row
 * then has to be restarted. */
bool live_row_change_faults(struct live_row *row, const struct experiment_plan *plan);

uint64_t live_row_get_time_ns(const struct live_row *row);
uint64_t live_row_count_events(const struct live_row *row);
/* A row that has failed counts as having reached any time. */
bool live_row_has_reached(const struct live_row *row, uint64_t time_ns);
/* Simulates about `max_events` events, at most to the next tick. Returns true if it got there. */
bool live_row_step(struct live_row *row, uint64_t until_ns, uint64_t max_events);
/* Publishes the row's current state for the screen to read. */
void live_row_publish(struct live_row *row);

#endif
