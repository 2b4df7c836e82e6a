/*
 * Counts the requests that fall due while a client is down or frozen.
 *
 * They follow the configured rate without random gaps, so that counting them needs no events and
 * changes no run. A closed loop has none, and a client with `count=` sends its requests later.
 */
#ifndef SIM_CLIENT_UNSENT_H
#define SIM_CLIENT_UNSENT_H

#include "sim/engine/world.h"

struct unsent_requests {
    uint64_t total;   /* The requests that were due before `next_ns`. */
    uint64_t next_ns; /* When the next one is due. */
    uint64_t rate;    /* As in CLIENT_RATE, or 0 while the client misses nothing. */
};

uint64_t unsent_count(const struct world *world, const struct unsent_requests *unsent);
/* Call this after the client has stopped or started, or one of its settings has changed. */
void unsent_update(struct world *world, uint32_t id);

#endif
