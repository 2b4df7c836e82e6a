/*
 * Tracks the connections that a power cut has left half-open, and the keepalive probes that end
 * them.
 *
 * The real kernel answers the app's probes by itself. This file therefore watches for probes and
 * forwards them to the simulation once the simulated machine is back, whose kernel then resets the
 * connection.
 */
#include "lab/serve/serve_state.h"

#define HALF_OPEN_CHECK_NS (100 * MS_NS)
/* Grace period, so that the app's last, delayed ACK is not mistaken for a probe. */
#define ACK_GRACE_NS (300 * MS_NS)

static void half_open_clear(struct line *line)
{
    line->deaf_ns = line->timer_ns = 0;
    line->counted = line->looked = line->probed = false;
}

/* Forwards a keepalive probe if one has arrived and the machine is back. Returns false during
 * the grace period and once a probe has been forwarded. */
static bool watch_for_probe(struct serve *serve, uint32_t number, bool back, uint64_t wall_ns)
{
    struct line *line = &serve->lines[number];
    line->deaf_ns = line->deaf_ns ? line->deaf_ns : wall_ns;
    if (line->probed || wall_ns < line->deaf_ns + ACK_GRACE_NS)
        return false;
    if (!line->counted)
        line->segments = sockets_segments(serve->sockets, number);
    line->counted = true;
    if (!back || sockets_segments(serve->sockets, number) == line->segments)
        return true;
    line->probed =
        session_input(serve->session,
                      &(struct external_app_input){.kind = EXTERNAL_APP_PROBES, .number = number});
    return false;
}

/* Reads the keepalive timers of the app's sockets. Expired timers are read again, because a
 * timer restarts if the connection has not been idle for long enough. */
static void timers_read(struct serve *serve, const uint32_t *numbers, uint32_t count,
                        uint64_t wall_ns)
{
    struct peer peers[SOCKETS_MAX];
    bool due = false;
    for (uint32_t i = 0; i < count; i++) {
        const struct line *line = &serve->lines[numbers[i]];
        due |= !line->looked || (line->keepalive == PEER_KEEPALIVE && line->timer_ns <= wall_ns);
        peers[i].number = numbers[i];
    }
    if (!due)
        return;
    sockets_peers(serve->sockets, peers, count);
    for (uint32_t i = 0; i < count; i++) {
        struct line *line = &serve->lines[numbers[i]];
        line->looked = true;
        line->keepalive = (uint8_t)peers[i].keepalive;
        line->timer_ns = wall_ns + peers[i].timer_ns;
    }
}

static void timers_count(struct serve *serve, const uint32_t *numbers, uint32_t count,
                         uint64_t wall_ns)
{
    struct serve_half_open *deaf = &serve->deaf;
    for (uint32_t i = 0; i < count; i++) {
        const struct line *line = &serve->lines[numbers[i]];
        deaf->timed += line->keepalive == PEER_KEEPALIVE;
        deaf->never += line->keepalive == PEER_NO_KEEPALIVE;
        deaf->unseen += line->keepalive == PEER_UNSEEN;
        if (line->timer_ns > wall_ns + deaf->timer_ns)
            deaf->timer_ns = line->timer_ns - wall_ns;
    }
}

void half_open_update(struct serve *serve)
{
    uint64_t wall_ns = serve->options.wall_ns();
    uint32_t numbers[SOCKETS_MAX], count = 0;
    if (wall_ns < serve->deaf_looked_ns + HALF_OPEN_CHECK_NS)
        return;
    serve->deaf_looked_ns = wall_ns;
    serve->deaf = (struct serve_half_open){0};
    if (!component_is_process(served_world(serve), serve->guest))
        return;
    for (uint32_t number = 1; number <= SOCKETS_MAX; number++) {
        const struct world *world = served_world(serve);
        uint32_t to = 0;
        enum external_app_half_open how =
            serve->lines[number].open ? external_app_half_open(world, serve->guest, number, &to)
                                      : HALF_OPEN_NO;
        if (how == HALF_OPEN_NO) {
            half_open_clear(&serve->lines[number]);
            continue;
        }
        bool back = component_is_process(world, to) &&
                    external_app_connect_result(world, serve->guest, to) != APP_CONNECT_NO_RESPONSE;
        if (!watch_for_probe(serve, number, back, wall_ns) || !back || how == HALF_OPEN_IDLE)
            continue;
        serve->deaf.listen += how == HALF_OPEN_SUBSCRIBED;
        serve->deaf.wait += how == HALF_OPEN_WAITING;
        numbers[count++] = number;
    }
    timers_read(serve, numbers, count, wall_ns);
    timers_count(serve, numbers, count, wall_ns);
}

struct serve_half_open serve_half_open(const struct serve *serve)
{
    return serve->deaf;
}
