/* Grows and frees the ring of packet departure times. See transmit_queue.h. */
#include "sim/machine/transmit_queue.h"

#include "sim/engine/hot.h"

#define INITIAL_RING_CAPACITY 16u

static COLD bool grow(struct world *world, struct transmit_queue *departures)
{
    uint32_t capacity = departures->limit == 0 ? INITIAL_RING_CAPACITY : departures->limit * 2;
    ref new_times = arena_take(&world->region, (uint64_t)capacity * sizeof(uint64_t));
    if (new_times == 0)
        return false;
    uint64_t *to = arena_at(&world->region, new_times);
    const uint64_t *from = arena_at(&world->region, departures->times);
    for (uint32_t i = 0; i < departures->count; i++)
        to[i] = from[(departures->first + i) & (departures->limit - 1)];
    arena_give(&world->region, departures->times, (uint64_t)departures->limit * sizeof(uint64_t));
    departures->times = new_times;
    departures->limit = capacity;
    departures->first = 0;
    return true;
}

bool transmit_queue_push(struct world *world, struct transmit_queue *departures, uint64_t time_ns)
{
    if (departures->count == departures->limit && !grow(world, departures))
        return false;
    transmit_queue_put(world, departures, time_ns);
    return true;
}

void transmit_queue_free(struct world *world, struct transmit_queue *departures)
{
    arena_give(&world->region, departures->times, (uint64_t)departures->limit * sizeof(uint64_t));
    *departures = (struct transmit_queue){0};
}
