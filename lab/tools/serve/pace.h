/*
 * Keeps simulated time in step with the wall clock.
 *
 * If the computer is too slow or the program was suspended, the simulation falls behind. It never
 * skips time that connected apps would have experienced.
 */
#ifndef LAB_TOOLS_SERVE_PACE_H
#define LAB_TOOLS_SERVE_PACE_H

#include <stdint.h>

/* The caller must update the simulation at least every PACE_POLL_NS. Any part of a gap beyond
 * PACE_MAX_GAP_NS is not simulated. */
#define PACE_POLL_NS    UINT64_C(100000000)
#define PACE_MAX_GAP_NS UINT64_C(250000000)

struct pace {
    /* A wall-clock time and the simulated time that corresponds to it. */
    uint64_t wall_ns, world_ns;
    uint64_t latest_wall_ns;                /* The latest wall-clock time seen. */
    uint64_t since_wall_ns, since_world_ns; /* Start of the current speed measurement. */
    uint32_t speed;                         /* Speed over the last full second, in percent. */
};

/* Aligns the two clocks at the given times. */
void pace_begin(struct pace *pace, uint64_t wall_ns, uint64_t world_ns);

/* Returns the time that the simulation should have reached by now. The result does not decrease
 * unless the clocks are realigned. */
uint64_t pace_due_ns(struct pace *pace, uint64_t wall_ns);

/* Records that the simulation only reached `world_ns` in the time available, and realigns the
 * clocks there. */
void pace_fell_behind(struct pace *pace, uint64_t world_ns);

/* Returns the wall-clock time at which the simulation should reach `world_ns`. */
uint64_t pace_wall_ns(const struct pace *pace, uint64_t world_ns);

/* Returns the speed as a percentage of real time: 100 is real time and 40 is 0.4x. */
uint32_t pace_speed(const struct pace *pace);

#endif
