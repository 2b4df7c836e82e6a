/*
 * Departures: when each packet that waits for a wire will have left it.  Who puts a packet in knows
 * the time already, so that the length of the queue costs no event.
 */
#ifndef SIM_MACHINE_TRANSMIT_QUEUE_H
#define SIM_MACHINE_TRANSMIT_QUEUE_H

#include "sim/engine/world.h"

/* A ring in the arena. */
struct transmit_queue {
    ref times; /* u64[limit], never falling */
    uint32_t first, count, limit;
};

/* How many have not left at `time_ns`; those before are forgotten. */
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
/* Only while count < limit; transmit_queue_push makes room. */
static inline void transmit_queue_put(const struct world *world, struct transmit_queue *departures,
                                      uint64_t time_ns)
{
    uint64_t *times = arena_at(&world->region, departures->times);
    times[(departures->first + departures->count++) & (departures->limit - 1)] = time_ns;
}
/* False: the region is full. */
bool transmit_queue_push(struct world *world, struct transmit_queue *departures, uint64_t time_ns);
void transmit_queue_give(struct world *world, struct transmit_queue *departures);

#endif
