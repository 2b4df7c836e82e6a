/* Opens the fault proxy's ports, applies its faults and runs its event loop. See fault_proxy.h. */
#include <errno.h>
#include <stdlib.h>

#include "lab/serve/proxy/state.h"

#define PORT_ABOVE   10000u /* For example, 15432 for 5432. */
#define PORTS_TRIED  100u
#define ACCEPTS_MOST 64 /* Per event and loop iteration. */

/* Opens the listening port of endpoint `i`, and stores the last port attempted in `tried`. */
static bool line_open(struct through *through, uint32_t i, uint16_t *tried)
{
    uint32_t named = through->options.port, server = through->targets.at[i].at.port;
    uint32_t first = named                                            ? named + i
                     : server + PORT_ABOVE + PORTS_TRIED > UINT16_MAX ? server - PORT_ABOVE
                                                                      : server + PORT_ABOVE;
    struct plug_line *line = &through->lines[i];
    line->state = LINE_WELL;
    line->since_ns = through->now_ns;
    line->delay_ns = THROUGH_SECOND;
    for (uint32_t port = first; port < first + (named ? 1 : PORTS_TRIED); port++) {
        *tried = (uint16_t)port;
        errno = EADDRINUSE;
        if (port <= UINT16_MAX && !targets_have_port(&through->targets, port) &&
            stream_port_open(&through->streams, &line->port, *tried, i))
            return true;
    }
    return false;
}

struct through *through_open(const struct targets *targets, const struct through_options *options,
                             uint16_t *failed)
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
        if (line_open(through, i, failed))
            continue;
        int reason = errno;
        through->targets.count = i;
        through_close(through);
        errno = reason;
        return NULL;
    }
    return through;
}

void through_close(struct through *through)
{
    for (uint32_t i = 0; i < through->targets.count; i++)
        stream_port_close(&through->lines[i].port);
    for (uint32_t i = 0; i < through->used; i++)
        if (through->links[i].open)
            link_close(through, &through->links[i], true);
    streams_close(&through->streams);
    free(through);
}

int through_descriptor(const struct through *through)
{
    return through->streams.descriptor;
}

uint32_t through_lines(const struct through *through)
{
    return through->targets.count;
}

const struct target *through_target(const struct through *through, uint32_t line)
{
    return &through->targets.at[line];
}

/* --- Event loop ------------------------------------------------------------------------------- */

/* Accepts one connection. Returns false if none is pending. */
static bool line_accept(struct through *through, uint32_t line)
{
    uint32_t index = through->first_free ? through->first_free - 1 : through->used;
    uint16_t from = 0;
    int stream =
        stream_accept(&through->streams, &through->lines[line].port, link_tag(index, APP), &from);
    if (stream == STREAM_WAITS)
        return false;
    if (stream < 0 || index == THROUGH_LINKS_MAX) {
        if (stream >= 0)
            stream_close(stream, true);
        line_turned_away(through, line);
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
    link_due(through, link, 0);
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
void through_turn(struct through *through)
{
    struct stream_event events[STREAM_EVENTS];
    int count = streams_events(&through->streams, events);
    through->now_ns = through->options.wall_ns();
    for (const struct stream_event *event = events; event < events + count; event++) {
        if (event->tag < TARGETS_MAX) {
            for (int i = 0; i < ACCEPTS_MOST && line_accept(through, event->tag); i++)
                continue;
            continue;
        }
        uint32_t tag = event->tag - TARGETS_MAX;
        struct link *link = &through->links[tag / SIDES];
        link->sides[tag % SIDES].readable |= event->readable;
        link->sides[tag % SIDES].writable |= event->writable;
        link->app_closed |= tag % SIDES == APP && event->closed;
        link_due(through, link, 0);
    }
    pump_due(through);
}

/* --- Faults ----------------------------------------------------------------------------------- */

static void line_wake(struct through *through, uint32_t line)
{
    for (struct link *link = through->links; link < through->links + through->used; link++) {
        if (!link->open || link->line != line)
            continue;
        if (through->lines[line].state == LINE_KILLED)
            link_close(through, link, true);
        else
            link_due(through, link, 0);
    }
    pump_due(through);
}

bool through_set(struct through *through, uint32_t line, enum line_state state)
{
    struct plug_line *of = &through->lines[line];
    if (of->state == state)
        return true;
    through_turn(through); /* Handle the bytes that arrived under the old state. */
    if (!stream_port_set(&through->streams, &of->port,
                         state == LINE_CUT      ? PORT_SILENT
                         : state == LINE_KILLED ? PORT_REFUSES
                                                : PORT_OPEN))
        return false;
    for (uint32_t i = 0; of->state == LINE_CUT && i < through->used; i++)
        if (through->links[i].open && through->links[i].line == line)
            link_cut_ends(through, &through->links[i]);
    of->state = state;
    of->since_ns = through->now_ns;
    line_wake(through, line);
    return true;
}

void through_set_delay(struct through *through, uint32_t line, uint64_t delay_ns)
{
    through->now_ns = through->options.wall_ns();
    through->lines[line].delay_ns = delay_ns < THROUGH_DELAY_MAX ? delay_ns : THROUGH_DELAY_MAX;
    line_wake(through, line);
}
