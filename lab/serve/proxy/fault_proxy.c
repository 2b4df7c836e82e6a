/* Opens the fault proxy's ports, applies its faults and runs its event loop. See fault_proxy.h. */
#include <errno.h>
#include <stdlib.h>

#include "lab/serve/proxy/state.h"

#define PORT_OFFSET         10000u /* For example, 15432 for 5432. */
#define PROXY_PORT_ATTEMPTS 100u
#define ACCEPTS_MAX         64 /* Per event and loop iteration. */

/* Opens the listening port of endpoint `i`, and stores the last port attempted in `last_port`. */
static bool endpoint_listen(struct through *through, uint32_t i, uint16_t *tried)
{
    uint32_t named = through->options.port, server = through->targets.at[i].at.port;
    uint32_t first = named ? named + i
                     : server + PORT_OFFSET + PROXY_PORT_ATTEMPTS > UINT16_MAX
                         ? server - PORT_OFFSET
                         : server + PORT_OFFSET;
    struct proxy_endpoint *line = &through->lines[i];
    line->state = LINE_HEALTHY;
    line->since_ns = through->now_ns;
    line->delay_ns = FAULT_PROXY_SECOND;
    for (uint32_t port = first; port < first + (named ? 1 : PROXY_PORT_ATTEMPTS); port++) {
        *tried = (uint16_t)port;
        errno = EADDRINUSE;
        if (port <= UINT16_MAX && !targets_have_port(&through->targets, port) &&
            stream_port_open(&through->streams, &line->port, *tried, i))
            return true;
    }
    return false;
}

struct through *fault_proxy_open(const struct targets *targets,
                                 const struct fault_proxy_options *options, uint16_t *failed)
{
    struct through *through = calloc(1, sizeof *through);
    *failed = 0;
    if (!through || !streams_open(&through->streams)) {
        free(through);
        return NULL;
    }
    through->targets = *targets;
    through->options = *options;
    through->now_ns = options->wall_ns();
    for (uint32_t i = 0; i < targets->count; i++) {
        if (endpoint_listen(through, i, failed))
            continue;
        int reason = errno;
        through->targets.count = i;
        fault_proxy_close(through);
        errno = reason;
        return NULL;
    }
    return through;
}

void fault_proxy_close(struct through *through)
{
    for (uint32_t i = 0; i < through->targets.count; i++)
        stream_port_close(&through->lines[i].port);
    for (uint32_t i = 0; i < through->used; i++)
        if (through->links[i].open)
            link_close(through, &through->links[i], true);
    streams_close(&through->streams);
    free(through);
}

int fault_proxy_descriptor(const struct through *through)
{
    return through->streams.descriptor;
}

uint32_t fault_proxy_lines(const struct through *through)
{
    return through->targets.count;
}

const struct target *fault_proxy_target(const struct through *through, uint32_t line)
{
    return &through->targets.at[line];
}

/* --- Event loop ------------------------------------------------------------------------------- */

/* Accepts one connection. Returns false if none is pending. */
static bool endpoint_accept(struct through *through, uint32_t line)
{
    uint32_t index = through->first_free ? through->first_free - 1 : through->used;
    uint16_t from = 0;
    int stream =
        stream_accept(&through->streams, &through->lines[line].port, link_tag(index, APP), &from);
    if (stream == STREAM_WAITS)
        return false;
    if (stream < 0 || index == FAULT_PROXY_LINKS_MAX) {
        if (stream >= 0)
            stream_close(stream, true);
        line_count_rejection(through, line);
        return true;
    }
    struct link *link = &through->links[index];
    through->used += !through->first_free;
    through->first_free = link->next_free;
    *link = (struct link){.sides = {{.stream = stream}, {.stream = -1}},
                          .open = true,
                          .state = LINK_IDLE,
                          .from = from,
                          .line = line,
                          .since_ns = through->now_ns};
    link_schedule(through, link, 0);
    return true;
}

/* Services the connections that are due. Each is serviced at most once per iteration, so that an
 * endless stream cannot block keyboard input. */
static void pump_due(struct through *through)
{
    through->turn++;
    while (through->due_count > 0) {
        struct link *link = through->due[1];
        if (link->due_ns > through->now_ns || link->turn == through->turn)
            break;
        link->turn = through->turn;
        link_pump(through, link);
    }
    uint64_t next_ns = through->due_count ? through->due[1]->due_ns : DUE_NEVER;
    streams_wake(&through->streams, next_ns == DUE_NEVER ? 0 : next_ns ? next_ns : 1);
}

/* All events are recorded before any connection is closed, so an event never applies to an
 * earlier connection in the same slot. */
void fault_proxy_turn(struct through *through)
{
    struct stream_event events[STREAM_EVENTS];
    int count = streams_events(&through->streams, events);
    through->now_ns = through->options.wall_ns();
    for (const struct stream_event *event = events; event < events + count; event++) {
        if (event->tag < TARGETS_MAX) {
            for (int i = 0; i < ACCEPTS_MAX && endpoint_accept(through, event->tag); i++)
                continue;
            continue;
        }
        uint32_t tag = event->tag - TARGETS_MAX;
        struct link *link = &through->links[tag / SIDES];
        link->sides[tag % SIDES].readable |= event->readable;
        link->sides[tag % SIDES].writable |= event->writable;
        link->app_closed |= tag % SIDES == APP && event->closed;
        link_schedule(through, link, 0);
    }
    pump_due(through);
}

/* --- Faults ----------------------------------------------------------------------------------- */

static void endpoint_apply_state(struct through *through, uint32_t line)
{
    for (struct link *link = through->links; link < through->links + through->used; link++) {
        if (!link->open || link->line != line)
            continue;
        if (through->lines[line].state == LINE_KILLED)
            link_close(through, link, true);
        else
            link_schedule(through, link, 0);
    }
    pump_due(through);
}

bool fault_proxy_set(struct through *through, uint32_t line, enum line_state state)
{
    struct proxy_endpoint *endpoint = &through->lines[line];
    if (endpoint->state == state)
        return true;
    fault_proxy_turn(through); /* Handle the bytes that arrived under the old state. */
    if (!stream_port_set(&through->streams, &endpoint->port,
                         state == LINE_CUT      ? PORT_SILENT
                         : state == LINE_KILLED ? PORT_REFUSES
                                                : PORT_OPEN))
        return false;
    for (uint32_t i = 0; endpoint->state == LINE_CUT && i < through->used; i++)
        if (through->links[i].open && through->links[i].line == line)
            link_schedule_retransmit(through, &through->links[i]);
    endpoint->state = state;
    endpoint->since_ns = through->now_ns;
    endpoint_apply_state(through, line);
    return true;
}

void fault_proxy_set_delay(struct through *through, uint32_t line, uint64_t delay_ns)
{
    through->now_ns = through->options.wall_ns();
    through->lines[line].delay_ns =
        delay_ns < FAULT_PROXY_DELAY_MAX ? delay_ns : FAULT_PROXY_DELAY_MAX;
    endpoint_apply_state(through, line);
}
