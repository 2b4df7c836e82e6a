/*
 * The number of Redis commands that a post and a feed read cost, for `view: fan-out`. This is part
 * of the snapshot.
 */
#ifndef LAB_SESSION_SNAPSHOT_FAN_OUT_H
#define LAB_SESSION_SNAPSHOT_FAN_OUT_H

#include <stdint.h>

#include "sim/engine/world.h"

struct fan_out_traffic {
    uint32_t client;  /* It is 0 if there is no such client. */
    uint32_t queue;   /* The broker whose consumers finish each request, or 0. */
    int64_t commands; /* The measured mean per request. It is 0 until the first one has ended. */
};

struct look_fan_out {
    struct fan_out_traffic posts; /* The busiest client whose route writes, and its Redis writes. */
    struct fan_out_traffic reads; /* The busiest of the other clients, and its Redis reads. */
};

void measure_fan_out_traffic(struct look_fan_out *fan_out, const struct world *world);

#endif
