/*
 * Prefetches the data of the next events while the current one runs.
 *
 * With a thousand parts, an event's data is not in the cache.  Its cache misses come one after the
 * other, because each line holds the address of the next.  So each coming event is prefetched in
 * steps: a step reads the lines that the previous step prefetched, and prefetches what they point
 * to.
 */
#include "sim/ahead.h"

#include "sim/engine/ask.h"
#include "sim/engine/hot.h"
#include "sim/machine/machine.h"
#include "sim/net/tcp/tcp.h"
#include "sim/net/tcp/tcp_ahead.h"

#define EVENTS_AHEAD 6
/* Asked for of each part; its kind's ask_ahead knows the rest. */
#define STATE_BYTES 512

HOT void part_step(const struct world *world, uint32_t id, unsigned step)
{
    const struct component *part = component_at(world, id);
    if (step == 0) {
        ask_line(part);
        ask_line(vector_at(&world->region, &world->listeners, id));
        return;
    }
    const struct kind *kind = catalog[part->kind];
    if (kind == NULL || !kind->process)
        return;
    const struct component *machine = component_at(world, part->machine);
    if (step == 1) {
        ask_line(machine);
        ask_lines(component_state(world, id), STATE_BYTES);
        ask_lines(arena_at(&world->region, part->running), 4 * REGION_LINE_BYTES);
    } else if (step == 2) {
        ask_lines(arena_at(&world->region, machine->state),
                  offsetof(struct machine_state, cpu.meter.start_ns));
        ask_lines(arena_at(&world->region, machine->running), 3 * REGION_LINE_BYTES);
    }
    if (kind->ask_ahead != NULL)
        kind->ask_ahead(world, id, step - 1);
}

/* An event of TCP takes one step to learn whose it is. */
HOT void event_step(const struct world *world, const struct event *event, unsigned step)
{
    if (!event_is_of_tcp(event)) {
        part_step(world, event->who, step);
        return;
    }
    tcp_ask_step(world, event->payload.u32[0], step);
    if (step == 2)
        ask_line(component_at(world, tcp_event_machine(world, event)));
    uint32_t reader = step > 0 ? tcp_reader(world, event) : 0;
    if (reader != 0)
        part_step(world, reader, step - 1);
}

COLD void ahead_of_parts(const struct world *world)
{
    const struct event *next[EVENTS_AHEAD];
    if (queue_guess(&world->region, &world->queue, next, EVENTS_AHEAD) < EVENTS_AHEAD)
        return;
#pragma GCC unroll 6
    for (unsigned step = 0; step < EVENTS_AHEAD; step++)
        event_step(world, next[EVENTS_AHEAD - 1 - step], step);
}
