/* Asks for the memory of a connection before an event needs it (sim/ahead.c). */
#ifndef SIM_NET_TCP_TCP_AHEAD_H
#define SIM_NET_TCP_TCP_AHEAD_H

#include "sim/engine/ask.h"
#include "sim/net/tcp/tcp_state.h"
#include "sim/net/way.h"

/* Step 0: the connection.  1: its ways, and what its ends have.  2: what waits for the ways. */
static inline void tcp_ask_step(const struct world *world, uint32_t index, unsigned step)
{
    const struct connection *connection = tcp_at(world, index);
    if (step == 0)
        ask_bytes(connection, sizeof *connection);
    for (unsigned e = 0; e < 2 && (step == 1 || step == 2); e++) {
        const struct tcp_end *end = &connection->ends[e];
        const struct way *way = way_at(world, connection->ways[e]);
        if (step == 2) {
            const uint64_t *times = arena_at(&world->region, way->leaving.times);
            ask_line(times + way->leaving.first);
            continue;
        }
        ask_lines(way, offsetof(struct way, dropped));
        ask_line(arena_at(&world->region, end->options));
        if (end->flight != 0)
            ask_lines(tcp_flight(world, end), sizeof(struct tcp_flight));
    }
}

/* The machine of a timer's end; for other events, that of either end. */
static inline uint32_t tcp_event_machine(const struct world *world, const struct event *event)
{
    const struct connection *connection = tcp_at(world, event->payload.u32[0]);
    return way_at(world, connection->ways[event->payload.u32[1] % 2])->from;
}

/* The component that an event of TCP brings data to; 0: it brings none. */
static inline uint32_t tcp_reader(const struct world *world, const struct event *event)
{
    struct segment segment;
    if (event_what(event) == TCP_EVENT_TIMER || event_what(event) == TCP_EVENT_TELL)
        return 0;
    memcpy(&segment, &event->payload, sizeof segment);
    return segment.length != 0 ? tcp_at(world, segment.connection)->ends[segment.to].component : 0;
}

#endif
