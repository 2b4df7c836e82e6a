/*
 * Tracks the connections that a power cut has left half-open, and the keepalive probes that end
 * them.
 *
 * The real kernel answers the app's probes by itself. This file therefore watches for probes and
 * forwards them to the simulation once the simulated machine is back, whose kernel then resets the
 * connection.
 */
#include "lab/tools/serve/serve_state.h"

#define HALF_OPEN_CHECK_NS (100 * MS_NS)
/* Grace period, so that the app's last, delayed ACK is not mistaken for a probe. */
#define ACK_GRACE_NS (300 * MS_NS)

static void half_open_clear(struct app_connection *connection)
{
    connection->half_open_ns = connection->timer_ns = 0;
    connection->has_segments = connection->has_keepalive_state = connection->probed = false;
}

/* Forwards a keepalive probe if one has arrived and the machine is back. Returns false during
 * the grace period and once a probe has been forwarded. */
static bool watch_for_probe(struct serve *serve, uint32_t number, bool is_machine_up,
                            uint64_t wall_ns)
{
    struct app_connection *connection = &serve->connections[number];
    connection->half_open_ns = connection->half_open_ns ? connection->half_open_ns : wall_ns;
    if (connection->probed || wall_ns < connection->half_open_ns + ACK_GRACE_NS)
        return false;
    if (!connection->has_segments)
        connection->segments = sockets_segments(serve->sockets, number);
    connection->has_segments = true;
    if (!is_machine_up || sockets_segments(serve->sockets, number) == connection->segments)
        return true;
    connection->probed =
        session_input(serve->session, &(struct external_app_input){.kind = EXTERNAL_APP_KEEPALIVE,
                                                                   .number = number});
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
        const struct app_connection *connection = &serve->connections[numbers[i]];
        due |= !connection->has_keepalive_state ||
               (connection->keepalive == PEER_KEEPALIVE && connection->timer_ns <= wall_ns);
        peers[i].number = numbers[i];
    }
    if (!due)
        return;
    sockets_peers(serve->sockets, peers, count);
    for (uint32_t i = 0; i < count; i++) {
        struct app_connection *line = &serve->connections[numbers[i]];
        line->has_keepalive_state = true;
        line->keepalive = (uint8_t)peers[i].keepalive;
        line->timer_ns = wall_ns + peers[i].timer_ns;
    }
}

static void timers_count(struct serve *serve, const uint32_t *numbers, uint32_t count,
                         uint64_t wall_ns)
{
    struct serve_half_open *half_open = &serve->half_open;
    for (uint32_t i = 0; i < count; i++) {
        const struct app_connection *connection = &serve->connections[numbers[i]];
        half_open->keepalive_on += connection->keepalive == PEER_KEEPALIVE;
        half_open->keepalive_off += connection->keepalive == PEER_NO_KEEPALIVE;
        half_open->keepalive_unknown += connection->keepalive == PEER_UNKNOWN;
        if (connection->timer_ns > wall_ns + half_open->timer_ns)
            half_open->timer_ns = connection->timer_ns - wall_ns;
    }
}

void half_open_update(struct serve *serve)
{
    uint64_t wall_ns = serve->options.wall_ns();
    uint32_t numbers[SOCKETS_MAX], count = 0;
    if (wall_ns < serve->half_open_checked_ns + HALF_OPEN_CHECK_NS)
        return;
    serve->half_open_checked_ns = wall_ns;
    serve->half_open = (struct serve_half_open){0};
    if (!component_is_process(served_world(serve), serve->app))
        return;
    for (uint32_t number = 1; number <= SOCKETS_MAX; number++) {
        const struct world *world = served_world(serve);
        uint32_t target = 0;
        enum external_app_half_open state =
            serve->connections[number].open
                ? external_app_half_open(world, serve->app, number, &target)
                : HALF_OPEN_NO;
        if (state == HALF_OPEN_NO) {
            half_open_clear(&serve->connections[number]);
            continue;
        }
        bool is_machine_up =
            component_is_process(world, target) &&
            external_app_connect_result(world, serve->app, target) != APP_CONNECT_NO_RESPONSE;
        if (!watch_for_probe(serve, number, is_machine_up, wall_ns) || !is_machine_up ||
            state == HALF_OPEN_IDLE)
            continue;
        serve->half_open.subscribers += state == HALF_OPEN_SUBSCRIBED;
        serve->half_open.blocked += state == HALF_OPEN_WAITING;
        numbers[count++] = number;
    }
    timers_read(serve, numbers, count, wall_ns);
    timers_count(serve, numbers, count, wall_ns);
}

struct serve_half_open serve_half_open(const struct serve *serve)
{
    return serve->half_open;
}
