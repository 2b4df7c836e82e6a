/*
 * A queue of the departure times of packets that wait for a link. The time is known when a packet
 * is enqueued, so tracking the queue length needs no events.
 */
#ifndef SIM_MACHINE_TRANSMIT_QUEUE_H
#define SIM_MACHINE_TRANSMIT_QUEUE_H

#include "sim/engine/world.h"

/* A ring buffer in the arena. */
struct transmit_queue {
    ref times; /* A uint64_t array, in nondecreasing order. */
    uint32_t first, count, limit;
};

/* Drops the packets that have departed by `time_ns`, and returns how many remain. */
static inline uint32_t transmit_queue_after(const struct world *world,
                                            struct transmit_queue *departures, uint64_t time_ns)
{
    const uint64_t *times = (const uint64_t *)arena_at(&world->region, departures->times);
    while (departures->count > 0 && times[departures->first] <= time_ns) {
        departures->first = (departures->first + 1) & (departures->limit - 1);
        departures->count--;
    }
    return departures->count;
}
/* The ring must have a free slot. transmit_queue_push grows it if necessary. */
static inline void transmit_queue_put(const struct world *world, struct transmit_queue *departures,
                                      uint64_t time_ns)
{
    uint64_t *times = arena_at(&world->region, departures->times);
    times[(departures->first + departures->count++) & (departures->limit - 1)] = time_ns;
}
/* Returns false if the region is full. */
bool transmit_queue_push(struct world *world, struct transmit_queue *departures, uint64_t time_ns);
void transmit_queue_free(struct world *world, struct transmit_queue *departures);

#endif
