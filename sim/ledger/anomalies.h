/*
 * Tracks data anomalies such as lost updates: their counters, the first pairs of conflicting
 * requests, and the tracing of such a pair.
 *
 * The layer that detects an anomaly reports it here. No history is kept for any request. To show a
 * conflict, the lab replays the run with a watch on the two requests
 * (lab/session/race_replay/race_replay.h).
 */
#ifndef SIM_LEDGER_ANOMALIES_H
#define SIM_LEDGER_ANOMALIES_H

#include "sim/ledger/requests.h"

#define ANOMALY_PAIRS_MAX 16
#define ANOMALY_LINES_MAX 32u /* The maximum number of lines in a route. */

/* The comments name the requests A and B. */
enum anomaly_kind : uint32_t {
    ANOMALY_LOST_UPDATE,       /* A wrote the version that B overwrote. */
    ANOMALY_DUPLICATED,        /* A is the first attempt, and B is a later one. */
    ANOMALY_DUPLICATE_ROW,     /* A inserted the first row with the key, and B another. */
    ANOMALY_DUPLICATE_EVENT,   /* A published the first message with the key, and B another. */
    ANOMALY_STALE_READ,        /* A cached the old value (0 on a standby), and B changed the row. */
    ANOMALY_LOCK_OVERLAP,      /* A assumed that it still held the lock that B acquired. */
    ANOMALY_DEADLOCK,          /* A is the victim, which waited for B. */
    ANOMALY_ROW_WITHOUT_EVENT, /* A inserted the row.  There is no B. */
    ANOMALY_EVENT_WITHOUT_ROW, /* A published the message.  There is no B. */
    ANOMALY_KIND_COUNT
};

#define ANOMALY_NAME_BYTES 40

struct anomaly {
    enum anomaly_kind kind;
    uint32_t a, b;        /* The ids of the requests, or 0 if unknown. */
    uint32_t process;     /* The server that also counts the anomaly (for `cache=`), or 0. */
    struct origin origin; /* The line that counts it: B's, the stale reader's or the victim's. */
    uint32_t table;       /* The table of the shared row, or 0. */
    uint32_t redis;       /* The Redis process that has the shared key or lock, or 0. */
    int64_t key;          /* The key of the row or message. */
    uint64_t age_ns;      /* For a stale read, the time since the value was replaced. */
    uint64_t is_gap_lock; /* In this deadlock, the insert of `key` waited for a gap lock. */
    uint64_t time_ns;     /* This is set by anomaly_report. */
    char name[ANOMALY_NAME_BYTES]; /* The Redis key or the lock, such as "prices:7", or "". */
};

/* Adds `amount` (usually 1) to the counters of the world, the route, its line, the process, the
 * table and the Redis instance, and keeps the pair if it is among the first of its kind. For
 * stale reads, it keeps the oldest ones, one for each pair. */
void anomaly_report(struct world *world, const struct anomaly *anomaly, uint64_t amount);
/* Withdraws one report because its write was lost. */
void anomaly_retract(struct world *world, const struct anomaly *anomaly);

/* `component` is a route, process, table or Redis instance, or 0 for the whole world. For a
 * client, ANOMALY_DUPLICATED counts its requests that had any effect more than once. */
uint64_t anomaly_count(const struct world *world, uint32_t component, enum anomaly_kind kind);
uint64_t anomaly_max_age_ns(const struct world *world, uint32_t component);
uint64_t anomaly_line_count(const struct world *world, uint32_t route, unsigned line,
                            enum anomaly_kind kind);
/* Returns a bit for each line of the route at which an anomaly was counted. */
uint32_t anomaly_line_mask(const struct world *world, uint32_t route);
/* Clears the counters of the lines, because an edit has moved the lines. */
void anomaly_reset_lines(struct world *world, uint32_t route);
/* Returns a kept pair, or NULL if `index` is past the last one. */
const struct anomaly *anomaly_pair(const struct world *world, enum anomaly_kind kind,
                                   uint32_t index);

/* --- Tracing two requests --------------------------------------------------------------------- */

enum request_event_kind {
    /* The interpreter reports these five. */
    REQUEST_RUN_STARTED,
    REQUEST_STEP_STARTED, /* `key` and `value` are the evaluated operands, if the step has them. */
    REQUEST_STEP_DONE,    /* `value` is the result.  A step that takes no time reports it too. */
    REQUEST_STEP_FAILED,  /* `name` is the error.  A step after `catch` then starts on that line. */
    REQUEST_RUN_ENDED,    /* `name` is the outcome, or NULL if the process died. */
    /* The layer that makes a step wait reports these, with the holder in `lock_holder` if it is
       known. */
    REQUEST_WAITS_FOR_LOCK,
    REQUEST_WAITS_FOR_ROW,
    REQUEST_WAITS_FOR_CONNECTION,
    /* Redis reports that the lease of the request's lock has expired. */
    REQUEST_LEASE_EXPIRED,
    /* The ledger reports that a write was committed or applied. */
    REQUEST_WRITE_APPLIED,
    /* The client reports the end of an attempt.  `value` is 0 or an enum refusal. */
    REQUEST_ATTEMPT_ENDED
};

#define REQUEST_EVENT_HAS_KEY   1u
#define REQUEST_EVENT_HAS_VALUE 2u /* Without it, the result of a finished step is nil. */
#define REQUEST_EVENT_ROLLBACK  4u /* The `commit` line performs a ROLLBACK. */
#define REQUEST_EVENT_CAUGHT    8u /* This is the step after `catch`. */

/* Only `kind` and `origin.request` are always set. */
struct request_event {
    enum request_event_kind kind;
    struct origin origin;
    uint32_t process;     /* The server or worker that runs the route. */
    ref definition;       /* The run's definition, which differs from the route's after an edit. */
    uint32_t lock_holder; /* The id of the request that holds the lock. */
    uint32_t flags;
    int64_t key, value;
    const char *name;
};

/* A watch lives outside the region, so it changes neither the state nor the digest. */
struct request_watch {
    uint32_t a, b;
    void (*listener)(void *user, const struct world *world, const struct request_event *event);
    void *user;
};

/* Callers check this before they build an event, so that tracing costs nothing in a normal run. */
static inline bool request_is_traced(const struct world *world, uint32_t request)
{
    const struct request_watch *watch = world->outside != NULL ? world->outside->watch : NULL;
    return watch != NULL && request != 0 && (request == watch->a || request == watch->b);
}
/* Does nothing unless the request is traced. */
void request_trace(const struct world *world, const struct request_event *event);

#endif
