/*
 * Traffic as it comes: a spike, a day, a rush.
 *
 * A spike and a day move one parameter of the client in steps, as `set` would, so that all who read
 * it see what holds now.  A spike multiplies whatever the rate would be without it: that of a day,
 * or one that is set meanwhile.  A `set` of the rate ends a day.
 */
#ifndef SIM_CLIENT_TRAFFIC_SHAPE_H
#define SIM_CLIENT_TRAFFIC_SHAPE_H

#include "sim/engine/world.h"

enum { TRAFFIC_SHAPE_EVENT_STEP = 22, TRAFFIC_SHAPE_EVENT_RUSH }; /* of the kind `world` */
#define TRAFFIC_SHAPE_DAY_NS (86400 * SECOND_NS)

struct spike {
    uint64_t factor;  /* FACTOR_ONE: none */
    uint64_t for_ns;  /* at the full factor; 0: until it is ended */
    uint64_t rise_ns; /* before that, and again after it */
};

struct day {
    uint64_t low, high; /* rates */
    uint64_t over_ns;   /* how long its 24 hours take; 0: there is none */
    uint64_t peak_ns;   /* on its own clock */
};

/* The parameter that a spike multiplies: the rate of requests or of messages; of who has neither
 * the connections.  And what it is without a spike; during a day its highest value. */
unsigned traffic_shape_spiked(const struct world *world, uint32_t id, uint64_t *usual);

/* In place of the one before.  False: the region is full. */
bool traffic_shape_spike(struct world *world, uint32_t id, const struct spike *spike);
bool traffic_shape_day(struct world *world, uint32_t id, unsigned parameter, const struct day *day);
void traffic_shape_spike_end(struct world *world, uint32_t id);
/* So many requests, evenly within this time. */
void traffic_shape_rush(struct world *world, uint32_t id, uint32_t count, uint64_t within_ns);
/* Raises a crowd's `connections` as `set` would, up to the maximum of that parameter. */
void traffic_shape_add_users(struct world *world, uint32_t id, uint32_t count);

/* A command has set those of the client's parameters that are `given`. */
void traffic_shape_was_set(struct world *world, uint32_t id, const bool *given);
void traffic_shape_event(struct world *world, const struct event *event);

#endif
