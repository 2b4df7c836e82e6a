/*
 * The whole public face of the simulation: a world as a value.
 *
 * A world lives in memory that the caller hands over.  Commands and time go in; trace, metrics and
 * the ledger come out.  No clock, no files, no output, no memory of its own.
 * script + seed + log of commands = the same bytes of trace, on any machine.
 */
#ifndef SIM_SIM_H
#define SIM_SIM_H

#include "sim/engine/verb.h"
#include "sim/engine/schedule.h"
#include "sim/client/external_app.h"

/* How large a world may become.  Zero fields take the default in brackets. */
struct world_limits {
    uint32_t components;  /* [16,384] */
    uint32_t connections; /* [1,310,720] */
    uint32_t events;      /* waiting ones [8,388,608] */
    uint32_t requests;    /* [2,097,152] */
};

/* Puts the default where a limit is 0. */
struct world_limits world_limits_whole(const struct world_limits *limits);

/* Bytes of memory that the slabs of these limits take; the arena takes what is beyond (64 MiB at
 * least). */
uint64_t world_bytes(const struct world_limits *limits);

/* Makes an empty world in zeroed memory (mapped or allocated by the caller, who keeps it).  NULL
 * and an error when it is too small. */
struct world *world_open(void *memory, size_t bytes, const struct world_limits *limits,
                         struct outside *outside, struct error *error);

/* Clone, fork and restore: makes `to` (opened with the same bytes and limits) the same as `from`;
 * each keeps its own `outside`. */
void world_copy(struct world *to, const struct world *from);

/* Carries one command out that changes the world: building, set, remove, a fault, tell.
 * What it answers (tell) is added to `answer`.  A command that fails changes nothing. */
bool world_command(struct world *world, const struct command *command, struct text *answer,
                   struct error *error);

/* Why world_run came back. */
enum world_stop {
    WORLD_TIME,   /* it stands at until_ns */
    WORLD_EVENTS, /* the budget of events is used up */
    WORLD_DUE,    /* a scheduled command is due: world_due gives it; carry it out, then run on */
    WORLD_FULL    /* the region is full: ERROR_NO_MEMORY */
};

/* Fires events up to and with until_ns, at most `budget` of them (0: any number). */
enum world_stop world_run(struct world *world, uint64_t until_ns, uint64_t budget);

/* What an app outside of the world does: at now_ns, after all events before it.  To repeat a run,
 * put the same inputs in at the same places.  False: see external_app_input. */
bool world_input(struct world *world, const struct external_app_input *input);

/* Time of the next event, TIME_NEVER when none waits. */
uint64_t world_next(struct world *world);

/* --- looking ------------------------------------------------------------------------------- */

/* Of a gauge its largest value, of a counter how much it grew since the last mark. */
enum metric_form { METRIC_NOW, METRIC_PEAK, METRIC_SINCE };
/* Reads what follows a metric's name, and returns false unless it is "", ".peak" or ".since". */
bool metric_form_parse(const char *suffix, enum metric_form *form);

/* Where a metric's name leads: component and row, and which of its forms is meant. */
struct metric_ref {
    uint32_t component; /* a machine where `other` is one, too: the way between them has no link */
    uint32_t other;
    uint16_t metric;
    uint16_t form; /* enum metric_form: NAME.METRIC.peak, NAME.METRIC.since */
};

/* Finds "orders.acked", "a~b.bytes", "world.events", "cache.used_memory.peak",
 * "orders.acked.since". */
bool world_metric(const struct world *world, const char *name, struct metric_ref *to,
                  struct error *error);
bool world_read(struct world *world, struct metric_ref metric, struct value *value);

/* The row behind it: unit, help. */
const struct metric *world_metric_row(const struct world *world, struct metric_ref metric);

/* Both forms are counted from the moment in which they are asked for: peaks after each event. */
bool world_watch_peak(struct world *world, struct metric_ref metric);
void world_reset_peaks(struct world *world); /* at a mark */

/* For tests: checks the invariants by full sums.  If one fails, returns false and says why. */
bool world_check(struct world *world, struct text *why);

#endif
