/*
 * The heartbeats of Spring's simple broker (SimpleBrokerMessageHandler.HeartbeatTask).
 *
 * One task visits all sessions once per interval. It writes only to a session that has received no
 * message for a whole interval, and closes one that has sent nothing for three. The broker sees a
 * frame only after the inbound queue, so blocked handlers make healthy clients look silent.
 */
#include "sim/engine/minmax.h"
#include "sim/server/server_state.h"

#define STOMP_HEARTBEAT_MULTIPLIER 3
/* After this many sessions, the task waits for the time that their writes take. At one instant,
 * the heartbeats of a large server would overflow its network queue. */
#define STOMP_HEARTBEAT_BATCH 2048

uint64_t stomp_heartbeat_negotiate(struct world *world, uint32_t id, uint32_t channel,
                                   uint64_t client_ns)
{
    struct server *server = server_of(world, id);
    const uint64_t server_ns = parameter_get(world, id, SERVER_HEARTBEAT);
    if (client_ns == 0 || server_ns == 0)
        return 0;

    /* The task has run since the JVM started, so its phase is unrelated to any session's. */
    if (server->stomp.heartbeat_due_ns == 0) {
        struct stream phase = stream_of(world->seed, component_at(world, id)->name, "heartbeat");
        server->stomp.heartbeat_due_ns = world->now_ns + 1 + stream_below(&phase, server_ns);
    }

    struct channel *session = channel_at(world, server, channel);
    session->heartbeat_ns = max_u64(client_ns, server_ns);
    session->written_ns = session->handled_ns = world->now_ns;
    return session->heartbeat_ns;
}

uint64_t stomp_heartbeat_due_ns(const struct world *world, uint32_t id)
{
    const uint64_t due_ns = server_of(world, id)->stomp.heartbeat_due_ns;
    if (due_ns == 0)
        return TIME_NEVER;
    return due_ns;
}

void stomp_heartbeat_send(struct world *world, uint32_t id, uint32_t channel)
{
    static const struct message frame = {.bytes = WS_HEARTBEAT_BYTES, .type = WS_HEARTBEAT};
    struct channel *session = channel_at(world, server_of(world, id), channel);
    if (session->socket != 0 && (session->flags & CHANNEL_FULL) == 0)
        channel_send_frame(world, id, session, &frame);
}

static void stomp_heartbeat_visit(struct world *world, uint32_t id, uint32_t channel)
{
    const struct channel *session = channel_at(world, server_of(world, id), channel);
    if (session->state == CHANNEL_FREE || session->socket == 0 || session->heartbeat_ns == 0)
        return;

    if (world->now_ns - session->handled_ns > STOMP_HEARTBEAT_MULTIPLIER * session->heartbeat_ns) {
        trace(world, id, TRACE_HEARTBEAT_LOST, socket_peer(world, session->socket, id),
              session->member);
        channel_close(world, id, channel);
    } else if (world->now_ns - session->written_ns > session->heartbeat_ns) {
        stomp_heartbeat_send(world, id, channel);
    }
}

void stomp_heartbeat_run_task(struct world *world, uint32_t id)
{
    struct server *server = server_of(world, id);
    if (stomp_heartbeat_due_ns(world, id) > world->now_ns)
        return;

    struct stomp *stomp = &server->stomp;
    if (stomp->heartbeat_visited == 0)
        stomp->heartbeat_began_ns = world->now_ns;
    const uint64_t end =
        min_u64(stomp->heartbeat_visited + STOMP_HEARTBEAT_BATCH, server->channels.used);
    while (stomp->heartbeat_visited < end)
        stomp_heartbeat_visit(world, id, (uint32_t)++stomp->heartbeat_visited);
    if (end < server->channels.used) {
        stomp->heartbeat_due_ns =
            world->now_ns + 1 +
            STOMP_HEARTBEAT_BATCH * parameter_get(world, id, SERVER_DELIVERY_COST);
        return;
    }

    const uint64_t interval_ns = parameter_get(world, id, SERVER_HEARTBEAT);
    stomp->heartbeat_visited = stomp->heartbeat_due_ns = 0;
    if (interval_ns != 0)
        stomp->heartbeat_due_ns =
            max_u64(stomp->heartbeat_began_ns + interval_ns, world->now_ns + 1);
}
