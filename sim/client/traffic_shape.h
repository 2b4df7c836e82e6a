/*
 * Varies a client's traffic over time with a spike, a daily cycle or a burst of requests (a rush).
 *
 * A spike and a daily cycle change one client parameter in steps, as `set` would, so every reader
 * sees the current value. A spike multiplies the underlying rate, whether that comes from a daily
 * cycle or from a `set` during the spike. Setting the rate ends a daily cycle.
 */
#ifndef SIM_CLIENT_TRAFFIC_SHAPE_H
#define SIM_CLIENT_TRAFFIC_SHAPE_H

#include "sim/engine/world.h"

/* events of the `world` component */
enum { TRAFFIC_SHAPE_EVENT_STEP = 22, TRAFFIC_SHAPE_EVENT_RUSH };
#define TRAFFIC_SHAPE_DAY_NS (86400 * SECOND_NS)

struct spike {
    uint64_t factor;  /* FACTOR_ONE means no change. */
    uint64_t hold_ns; /* time at the full factor; 0 means until it is ended */
    uint64_t rise_ns; /* duration of the ramp up, and also of the ramp down */
};

struct day {
    uint64_t low, high; /* rates */
    uint64_t period_ns; /* simulated duration of its 24 hours; 0 means no daily cycle */
    uint64_t peak_ns;   /* time of day of the peak */
};

/* Returns the parameter that a spike multiplies: the request rate, the message rate, or the
 * number of connections if the client has neither rate. Sets *base_value to its value without a
 * spike, which during a daily cycle is the peak value. */
unsigned traffic_shape_spike_parameter(const struct world *world, uint32_t id,
                                       uint64_t *base_value);

/* These replace the previous spike or daily cycle. They return false if the region is full. */
bool traffic_shape_spike(struct world *world, uint32_t id, const struct spike *spike);
bool traffic_shape_day(struct world *world, uint32_t id, unsigned parameter, const struct day *day);
void traffic_shape_spike_end(struct world *world, uint32_t id);
/* Sends `count` additional requests, evenly spaced over within_ns. */
void traffic_shape_rush(struct world *world, uint32_t id, uint32_t count, uint64_t within_ns);
/* Raises `connections` of a client with long-lived connections as `set` would, up to the maximum
 * of that parameter. */
void traffic_shape_add_users(struct world *world, uint32_t id, uint32_t count);

/* Call this after a command has set the client parameters that are marked in `is_set`. */
void traffic_shape_was_set(struct world *world, uint32_t id, const bool *is_set);
void traffic_shape_event(struct world *world, const struct event *event);

#endif
