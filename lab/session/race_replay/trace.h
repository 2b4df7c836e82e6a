/* Declares the raw trace of a race replay, which is private to the files in this folder. */
#ifndef LAB_SESSION_RACE_REPLAY_TRACE_H
#define LAB_SESSION_RACE_REPLAY_TRACE_H

#include "lab/session/race_replay/race_replay.h"

#define TRACED_RUNS_MAX 64
#define TRACED_ROWS_MAX 2048

/* The causes that the explanation knows, in the order in which it prefers them. */
enum race_replay_rule {
    RULE_LEASE_EXPIRED,
    RULE_UNLOCK_BEFORE_COMMIT,
    RULE_READ_BEFORE_LOCK,
    RULE_DELETE_IN_TRANSACTION,
    RULE_PUBLISH_IN_TRANSACTION,
    RACE_REPLAY_RULES
};

struct traced_run {
    struct origin origin;
    char process[NAME_BYTES];
    struct traced_run *caller, *callee;
    struct traced_row *step; /* The row of the step in progress, or NULL. */
    int64_t key, value;      /* The operands of that step. */
    uint32_t scope;          /* From request_run_scope. */
    uint32_t operands;       /* REQUEST_EVENT_HAS_KEY and so on. */
    unsigned rules;          /* A bit for each rule that its code matches. */
    unsigned locks, transactions;
    bool live, is_calling, is_waiting;
    bool serializable, needs_fsync, has_written; /* These describe its transaction. */
    bool applied;             /* A database or Redis has applied the write of the current step. */
    bool has_effect;          /* The run has changed the shared state. */
    bool has_write;           /* The run has an uncommitted change to the shared state. */
    char write[96];           /* The description of that change. */
    enum race_replay_bar bar; /* The current bar while the rows are laid out. */
    int side;                 /* enum race_replay_side, or -1 if the run is not shown. */
};

struct traced_row {
    struct race_replay_row row;
    struct traced_run *run; /* NULL for a row between the requests. */
    /* The run's bar after this row. row.bars[0] is its bar in the row itself. */
    enum race_replay_bar bar_after;
    bool hidden;
};

struct race_replay_trace {
    struct anomaly pair;
    enum language language;
    const char *label; /* The label of the shared row, or NULL. */
    char table[NAME_BYTES];
    struct traced_row *stall; /* The latest fault, if it is a `break`. */
    unsigned writes, late_faults;
    uint32_t run_count, row_count;
    struct traced_run runs[TRACED_RUNS_MAX];
    struct traced_row rows[TRACED_ROWS_MAX + 1]; /* The last entry absorbs any overflow. */
};

/* This is the listener of the replay, whose `user` is the trace. */
void race_replay_on_event(void *user, const struct world *world, const struct request_event *event);
/* Appends a row at the given time.  `run` is NULL for a row between the requests. */
struct traced_row *race_replay_append(struct race_replay_trace *trace, struct traced_run *run,
                                      uint64_t time_ns);
/* Finds the callee of a run whose call has just succeeded without a known one. */
void race_replay_claim_callee(struct race_replay_trace *trace, struct traced_run *run);
struct route_definition;
/* Returns a bit for each rule that the code matches. */
unsigned race_replay_rules(const struct route_definition *definition);
/* Marks the rows of the anomaly, and writes the titles and the explanation. */
void race_replay_explain(struct race_replay_trace *trace, struct race_replay *replay);

static inline bool anomaly_is_duplicate(uint32_t kind)
{
    return kind >= ANOMALY_DUPLICATED && kind <= ANOMALY_DUPLICATE_EVENT;
}

/* The steps that `calls=`, `cache=` and `publish=` generate have no loops, and use a write's
 * `iteration` to tell the servers apart. */
static inline bool anomaly_is_at(const struct anomaly *pair, struct origin origin)
{
    return origin.route == pair->origin.route && origin_site(origin) == origin_site(pair->origin) &&
           (origin.route == 0 || origin.iteration == pair->origin.iteration);
}

#endif
