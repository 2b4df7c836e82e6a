/*
 * Holds the runs of a route before each line, so that a caller decides the order of the lines.
 *
 * A run is also held before each further iteration of `for`, and before a step after `catch` that
 * leaves the process. A held run keeps its thread, its connection and its locks. All of this is in
 * the region, so a copy of the world has it too.
 */
#ifndef SIM_ROUTE_HOLD_H
#define SIM_ROUTE_HOLD_H

#include "sim/ledger/requests.h"

enum hold_state {
    HOLD_READY,   /* The run is held, and hold_release_run() would run its line. */
    HOLD_BLOCKED, /* The run waits for a lock or a connection, or its process is paused. */
    HOLD_BUSY     /* The run is executing its line. */
};

/* A zeroed value is also the initial cursor for hold_find_next_run(). */
struct held_run {
    uint32_t process, index;
    uint32_t process_position;
    struct origin origin;
    enum hold_state state;
    bool in_handler; /* The step is the one after `catch`. */
    bool has_failed; /* The run is only cleaning up, so its `commit` is a ROLLBACK. */
};

/* Starts holding the route's runs. This replaces a pending `break`, and an edit of the route
 * ends the hold. */
void hold_start_step_mode(struct world *world, uint32_t route);
/* Ends the hold, so that all runs of the route continue normally. */
void hold_stop_step_mode(struct world *world, uint32_t route);
/* Iterates over the runs of held routes. */
bool hold_find_next_run(const struct world *world, struct held_run *held);
/* Runs the next line of a run that is HOLD_READY. */
void hold_release_run(struct world *world, const struct held_run *held);
/* Unlike `held->has_failed`, this is still current when the run reports its end. */
bool hold_has_run_failed(const struct world *world, const struct held_run *held);
/* Marks a run that has not started its first line as another attempt of this request. */
void hold_mark_run_as_retry(struct world *world, const struct held_run *held, uint32_t request);

#endif
