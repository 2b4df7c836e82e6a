/*
 * Shows two requests that raced side by side on a timeline, with the shared state between them.
 *
 * The simulator keeps only the IDs of the pair (sim/ledger/anomalies.h), so race_replay_read
 * replays the run while tracing both. The result is plain text and flags, which a screen can draw
 * without the world. A replay can take as long as the run did, so callers keep the result.
 */
#ifndef LAB_SESSION_RACE_REPLAY_RACE_REPLAY_H
#define LAB_SESSION_RACE_REPLAY_RACE_REPLAY_H

#include "lab/session/session.h"
#include "lab/session/snapshot/route_command.h"
#include "sim/ledger/anomalies.h"
#include "sim/route/definition.h"

#define RACE_REPLAY_ROWS_MAX 48

enum race_replay_side { RACE_REPLAY_A, RACE_REPLAY_B, RACE_REPLAY_BETWEEN };
/* The bar beside a request.  A side with several runs shows the greatest of their values. */
enum race_replay_bar { BAR_ABSENT, BAR_RUNNING, BAR_HOLDS_LOCK, BAR_WAITING };
enum race_replay_tone { NOTE_PLAIN, NOTE_VALUE, NOTE_WAITING, NOTE_SUCCESS, NOTE_FAILURE };
/* A read points from the shared state to the row's side, and a write points the other way. */
enum race_replay_arrow { ARROW_ABSENT, ARROW_READ, ARROW_WRITE };

/* The step that a row shows.  A row without `code` has STEP_ABSENT. */
struct race_replay_step {
    enum step_type type;
    /* The position of "n = " in `code`; 0 bytes if there is none. */
    uint8_t variable_at, variable_bytes;
    uint8_t option_count; /* The last words of `code` are this many options. */
};

/* One action of one request. A row between the requests is a fault, a client's timeout or a gap. */
struct race_replay_row {
    uint64_t time_ns; /* Time since the first row. */
    enum race_replay_side side;
    enum race_replay_bar bars[2];
    enum race_replay_tone tone; /* The tone of the note. */
    enum race_replay_arrow arrow;
    bool is_anomaly; /* The row is part of the anomaly, and is drawn in red. */
    char code[128];  /* The step with its operands, such as "update coupons 1 = 99", or "". */
    char note[160];  /* "100", "waits for A", "✓ committed" or "". */
    char shared[96]; /* The shared state at the arrow. */
    bool arrow_replaces_note; /* The arrow already shows the value that was read. */
    struct race_replay_step step;
    struct route_command command; /* The step of `code`, as the program sends it. */
    struct {
        char process[NAME_BYTES]; /* The affected component, or "" if the row is not a fault. */
        char description[128];    /* The note without that name. */
    } fault;
};

struct race_replay {
    enum anomaly_kind kind;
    uint64_t start_ns;
    bool is_retry; /* B is a second attempt of A's request. */
    struct {
        char title[48];           /* "A: request 1", or "" if only one request is involved. */
        char process[NAME_BYTES]; /* The process that ran the request. */
    } sides[2];
    char shared_title[128];
    char headline[320];
    char cause[400];   /* From the rule that matches the route's code, or "" if none does. */
    char concept[128]; /* "This is a lost update." */
    char advice[240];
    uint32_t row_count;
    struct race_replay_row rows[RACE_REPLAY_ROWS_MAX];
};

/* If no pair is found, show both texts, because some races leave no trace in the counters. */
extern const struct words race_replay_none, race_replay_coverage;

/* Lists the kept pairs of a kind that `route` counted, or that any route did if it is 0. */
uint32_t race_replay_list(struct world *world, uint32_t route, enum anomaly_kind kind,
                          struct anomaly pairs[ANOMALY_PAIRS_MAX]);
/* Returns the kind that occurred first, or ANOMALY_KIND_COUNT if none was detected. */
enum anomaly_kind race_replay_first_kind(struct world *world, uint32_t route);
/* Returns the kind that a metric such as "lost_updates" counts, or else ANOMALY_KIND_COUNT. */
enum anomaly_kind race_replay_kind_of_metric(const char *name);
/* Replays a pair, with text in the session's language. The result has no rows if the history
 * does not reach back to the requests. `label` names the shared row, or is NULL. Returns false
 * if out of memory. */
bool race_replay_read(struct session *session, uint32_t variant, const struct anomaly *pair,
                      const char *label, struct race_replay *replay);

/* A lesson's callout names a row as "a.unlock", as "b.select.2" for B's second select, or as
 * "event" for the first fault or timeout between the requests. */
bool race_replay_is_row_name(const char *name);
/* Appends the name of a row, or nothing if it has none. */
void race_replay_append_row_name(struct text *to, const struct race_replay *replay, uint32_t row);
/* Returns the index of the row with this name, or -1. */
int race_replay_find_row(const struct race_replay *replay, const char *name);

#endif
