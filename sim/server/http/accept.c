/*
 * Connections come: one acceptor takes them out of the kernel's queue, each for its CPU time.
 *
 * At maxConnections it does not call accept (Tomcat's countUpOrAwaitConnection): what comes then
 * waits in the kernel's queue of acceptCount, and past that nobody answers the SYN.  Without a free
 * file descriptor accept fails; it is tried again when one is free.  Node does not let them wait:
 * it keeps a spare descriptor, accepts with that and closes at once (libuv uv__emfile_trick).
 */
#include "sim/server/server_state.h"

#include "sim/engine/component_log.h"
#include "sim/server/spring_log.h"

#define FILES_OWN 8u /* standard streams, listener, epoll, log */

static void turn_away(struct world *world, uint32_t id)
{
    if (parameter_get(world, id, SERVER_STACK) != STACK_NODE)
        return;
    for (uint32_t socket = tcp_accept(world, id); socket != 0; socket = tcp_accept(world, id))
        tcp_close(world, socket, id);
}

static void accept_log_failure(struct world *world, uint32_t id)
{
    if (!server_stack_is_tomcat(parameter_get(world, id, SERVER_STACK))) {
        component_log_at(world, id, SEVERITY_ERROR, "accept() failed (24: Too many open files)");
        return;
    }

    spring_log(world, id, SEVERITY_ERROR, "org.apache.tomcat.util.net.Acceptor",
               "Socket accept failed");
    component_log_often_at(world, id, SEVERITY_ERROR, "java.io.IOException: Too many open files");
}

static bool is_below_limits(struct world *world, uint32_t id)
{
    struct server *v = server_of(world, id);
    if (v->accepting != 0 || v->connections >= parameter_get(world, id, SERVER_MAX_CONNECTIONS))
        return false;
    if (v->connections + FILES_OWN < parameter_get(world, id, SERVER_NOFILE)) {
        v->files_full = 0;
        return true;
    }
    if (v->files_full == 0)
        accept_log_failure(world, id);
    v->files_full = 1;
    turn_away(world, id);
    return false;
}

static void accept_open_channel(struct world *world, uint32_t id)
{
    struct server *v = server_of(world, id);
    uint32_t channel = v->accepting;
    struct channel *s = channel_at(world, v, channel);
    v->accepting = 0;
    if (quic_is(s->socket))
        s->flags = (uint16_t)(s->flags | CHANNEL_STREAMS);
    else
        s->tls = (uint16_t)parameter_get(world, id, SERVER_TLS);
    s->state = s->tls != TLS_NO ? CHANNEL_SECURING : CHANNEL_OPEN;
    if (s->tls != TLS_NO)
        channel_grow_heap(world, id, s, s->heap_bytes); /* This adds the buffers of TLS. */
    channel_job_over(world, id, channel);
}

COLD bool accept_settle(struct world *world, uint32_t id)
{
    struct server *v = server_of(world, id);
    if (!is_below_limits(world, id))
        return false;
    uint32_t socket = tcp_accept(world, id);
    if (socket != 0)
        tcp_set_option(world, socket, id, TCP_OPTION_NODELAY, 1); /* as nginx and Tomcat do */
    else
        socket = quic_accept(world, id);
    v->may_accept = socket != 0;
    if (socket == 0)
        return false;
    uint32_t channel = rows_take(&world->region, &v->channels, sizeof(struct channel));
    if (channel == 0)
        return false; /* the region is full: the world stops */
    struct channel *s = channel_at(world, v, channel);
    s->socket = socket;
    s->state = CHANNEL_ACCEPTING;
    s->jobs = 1; /* the row stays until the accept is done */
    if (v->loop_count != 0) {
        s->loop = v->loop_next;
        v->loop_next = (v->loop_next + 1) % v->loop_count;
    }
    socket_set_cookie(world, socket, id, channel);
    s->heap_bytes = (uint32_t)server_http_connection_bytes(world, id);
    s->heap_taken = heap_take(world, id, s->heap_bytes);
    v->accepted++;
    v->connections++;
    if (v->connections_max < v->connections)
        v->connections_max = v->connections;
    v->accepting = channel;
    trace(world, id, TRACE_ACCEPTED, socket_peer(world, socket, id), 0);
    uint64_t cost_ns = parameter_get(world, id, SERVER_ACCEPT_COST);
    if (cost_ns == 0)
        accept_open_channel(world, id);
    else
        cpu_run_charged(world, id, cost_ns, SERVER_EVENT_ACCEPTED, (struct payload){0});
    return true;
}

/* The acceptor is a thread of its own, which keeps its core until the backlog is empty. If the new
 * connection's worker took that core, the acceptor would wait behind all workers after each accept,
 * and an overloaded server would never fill its threads (TRUTH ws.tomcat.overload). */
COLD void accept_done(struct world *world, uint32_t id)
{
    const struct server *v = server_of(world, id);
    accept_open_channel(world, id);
    if (v->may_accept && !server_stands(world, id) && v->heap.due == 0 && v->heap.out == 0)
        accept_settle(world, id);
}
