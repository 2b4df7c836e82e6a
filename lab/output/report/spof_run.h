/*
 * Internal to the single-point-of-failure search. Declares a run in which a component is taken
 * down, and the request counts from which its availability is computed.
 */
#ifndef LAB_OUTPUT_REPORT_SPOF_RUN_H
#define LAB_OUTPUT_REPORT_SPOF_RUN_H

#include "lab/output/report/spof.h"

/* Totals since the start of the run. They count requests and, for WebSockets, the messages that
 * were or should have been delivered. */
struct client_counts {
    int64_t acked, refused, timed_out, in_flight;
    int64_t expected; /* WebSocket messages that should arrive, including those still pending. */
    int64_t delivered, missed; /* A late or overdue delivery counts as missed. */
    int64_t recovered; /* Deliveries that only a catch-up, a resend or an acknowledgment made. */
    int64_t offline, stranded;
    int64_t calls_failed;       /* Failed downstream calls of servers. */
    int64_t produced, appended; /* Records that servers sent to Kafka, and that brokers stored. */
};

/* The counts of a single client, or of the runs of a route. */
struct spof_client_tally {
    int64_t well, ended, waiting;
    int64_t connected, stranded; /* WebSockets only. A stranded user is not connected. */
};

struct client_counts spof_read_counts(struct world *world);
/* Fills an entry for each client, and then for each route. */
void spof_read_clients(struct world *world, struct spof_client_tally *clients, uint32_t count);

/* --- A single run (spof_run.c) ---------------------------------------------------------------- */

/* Returns the availability between two samples, counting the requests that finished and treating
 * pending messages as failed. */
uint64_t spof_availability_between(const struct client_counts *from,
                                   const struct client_counts *to);

/* The configuration of one run. */
struct spof_try {
    const struct spof_options *options;
    const char *script;
    size_t bytes;
    uint64_t taken_ns;
    /* A session at the time of the fault to copy, or NULL to run from the start. */
    const struct session *from;
    /* With `from`, spof_open reuses the memory of the previous session. */
    struct session *session;
    bool has_left_out; /* A line of the script was left out. */
    bool has_struck;   /* The tested fault has been injected. */
};

/* Opens the run's session. Returns NULL and sets `error` on failure. */
struct session *spof_open(struct spof_try *trial, struct error *error);
/* Advances the clock, and continues past script lines that fail because a component is down.
 * Returns false and sets `error` if the world cannot continue, for example because its memory is
 * full. */
bool spof_go_to(struct session *session, uint64_t time_ns, struct error *error);

#define SPOF_SAMPLE_INTERVAL_NS (100 * MS_NS) /* How often the request counts are sampled. */

/* One run, in which a component is taken down. It has the counts at the fault (`at_fault`), at the
 * previous sample (`previous`) and after the time allowed for failover (`settled`). */
struct spof_run {
    uint32_t replicas[16], replica_count; /* The component had these replicas before the fault. */
    uint64_t last_recovery_ns;            /* The last sample in which `recovered` rose, or 0. */
    uint64_t last_offline_ns; /* The last sample with more users offline than before, or 0. */
    struct spof_part *part;   /* It has no command in the baseline run. */
    struct impact impact_at_fault;
    uint64_t unreachable_at_fault;
    struct client_counts at_fault, previous, settled;
    /* The last sample in which requests failed, and when the balancer removed the component. */
    uint64_t last_failure_ns, removed_ns;
    struct client_counts slice_start; /* The counts at the start of the current slice. */
    uint32_t slice;
    uint64_t fault_ns, span_ns; /* The start and total length of the slices. */
    bool undelivered;           /* Servers kept producing, but no Kafka broker stored a record. */
    int64_t backends;           /* The balancer's healthy backends before the fault. */
    bool untouched;             /* This is the baseline run. */
    struct spof_client_tally *settled_clients, *end_clients;
    uint32_t client_count;
    enum { SPOF_BEFORE, SPOF_SETTLING, SPOF_COUNTING } phase;
    struct world *world; /* The world in which the component was taken down. */
    uint64_t next_ns;    /* The time of the next sample, or 0 if it is not chosen yet. */
};

/* Runs one step of the search in the open session, using about `budget` events. The steps take
 * down the component and fill in its results, except for the per-client results. */
enum spof_step spof_run_step(const struct spof *spof, struct spof_try *trial, struct spof_run *run,
                             uint64_t budget, struct error *error);
/* Returns the session's error with its position in the file. */
void spof_copy_error(struct session *session, struct error *error);

#endif
