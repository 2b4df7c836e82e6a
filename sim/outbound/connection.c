/*
 * Manages the connection pool of each target and handles the responses that arrive on it.
 *
 * Idle connections are reused in LIFO order, as in Jedis and Apache HttpClient.
 */
#include "sim/outbound/lettuce_state.h"
#include "sim/outbound/redisson.h"
#include "sim/outbound/replica_reads.h"
#include "sim/ledger/ledger.h"
#include "sim/net/failure.h"
#include "sim/net/http.h"
#include "sim/net/resp.h"
#include "sim/net/resp_target.h"
#include "sim/sentinel/sentinel.h"

static void keepalive_apply(struct world *world, uint32_t id, uint32_t socket,
                            const struct call_settings *settings)
{
    if (socket == 0 || !settings->keepalive)
        return;
    tcp_set_option(world, socket, id, TCP_OPTION_KEEPIDLE, settings->keepidle_ns);
    tcp_set_option(world, socket, id, TCP_OPTION_KEEPINTVL, settings->keepintvl_ns);
    tcp_set_option(world, socket, id, TCP_OPTION_KEEPCNT, settings->keepcnt);
    tcp_set_option(world, socket, id, TCP_OPTION_KEEPALIVE, 1);
}

static struct connecting connecting_of(const struct world *world, uint32_t id, uint32_t index)
{
    const struct call_connection *connection = call_connection_at(world, id, index);
    struct call_target *target = call_target_at(world, id, connection->target);
    const char *names = call_target_names(world, target);
    return (struct connecting){
        .component = id,
        .to = connection->node != 0 ? component_at(world, connection->node)->name : names,
        .via = connection->node == 0 && target->settings.lookup == LOOKUP_SENTINELS ? names : "",
        .guide = &sentinel_guide,
        .route = &target->discovery,
        .open = connector_connect,
        .cookie = CALL_COOKIE_BIT | index};
}

static void connections_add(struct world *world, struct call_target *target, uint32_t node,
                            int change)
{
    struct node_pool *pool = node != 0 ? call_node_pool(world, target, node) : NULL;
    target->connection_count += (uint32_t)change;
    if (pool != NULL)
        pool->connections += (uint32_t)change;
}

/* The limit may have been lowered.  In a cluster, it applies to each node. */
static bool has_too_many(struct world *world, struct call_target *target, uint32_t node)
{
    if (target->connection_count <= target->settings.connections)
        return false;
    return call_node_connections(world, target, node) > target->settings.connections;
}

void call_connection_open(struct world *world, uint32_t id, uint32_t call)
{
    uint32_t index = rows_take(&world->region, &calls_of(world, id)->connections,
                               sizeof(struct call_connection));
    struct outgoing_call *c = outgoing_at(world, id, call);
    c->state = index != 0 ? ATTEMPT_CONNECTED : ATTEMPT_GATED;
    if (index == 0)
        return; /* The region is full, so the simulation stops. */
    struct call_target *target = call_target_at(world, id, c->request.target);
    struct call_connection *connection = call_connection_at(world, id, index);
    bool dedicated = call_has(c, CALL_SUBSCRIBES);
    *connection =
        (struct call_connection){.call = call,
                                 .target = c->request.target,
                                 .node = dedicated ? call_cluster_node(world, target, c) : c->node,
                                 .state = CONNECTION_IS_OPENING,
                                 .dedicated = dedicated};
    c->carrier = index;
    connections_add(world, target, connection->node, !dedicated);
    busy_time_add(&target->busy, world->now_ns, !dedicated);
    const struct connecting by = connecting_of(world, id, index);
    if (call_is_exchange(world, component_named(world, by.to, 0)))
        exchange_open(world, &by, CALL_EXCHANGE, false, &connection->link);
    else
        connector_open(world, &by, &connection->on);
    keepalive_apply(world, id, connection->on.socket, &target->settings);
}

bool call_connection_lend(struct world *world, uint32_t id, uint32_t index, uint32_t call,
                          struct call_result *result)
{
    struct call_connection *connection = call_connection_at(world, id, index);
    struct outgoing_call *c = outgoing_at(world, id, call);
    busy_time_add(&call_target_at(world, id, connection->target)->busy, world->now_ns, 1);
    connection->call = call;
    c->carrier = index;
    c->state = ATTEMPT_CONNECTED;
    return request_send(world, id, index, result);
}

COLD void call_connection_close(struct world *world, uint32_t id, uint32_t index)
{
    struct call_connection *connection = call_connection_at(world, id, index);
    struct call_target *target = call_target_at(world, id, connection->target);
    if (connection->on.socket != 0)
        tcp_close(world, connection->on.socket, id);
    if (connection->state == CONNECTION_IS_IDLE)
        idle_forget(call_connection_links(world, id), &target->idle, index);
    if (!connection->dedicated) {
        connections_add(world, target, connection->node, -1);
        busy_time_add(&target->busy, world->now_ns, -(connection->call != 0));
    }
    rows_give(&world->region, &calls_of(world, id)->connections, sizeof *connection, index);
}

void call_connection_release(struct world *world, uint32_t id, uint32_t index, bool closes)
{
    struct call_connection *connection = call_connection_at(world, id, index);
    struct call_target *target = call_target_at(world, id, connection->target);
    if (closes || connection->obsolete || has_too_many(world, target, connection->node)) {
        call_connection_close(world, id, index);
        return;
    }
    idle_put(call_connection_links(world, id), &target->idle, index);
    busy_time_add(&target->busy, world->now_ns, -1);
    connection->call = 0;
    connection->state = CONNECTION_IS_IDLE;
    connection->released_ns = world->now_ns;
}

/* --- Failures --------------------------------------------------------------------------------- */

COLD static bool connection_fail(struct world *world, uint32_t id, uint32_t index, unsigned why,
                                 struct call_result *result)
{
    const struct call_connection *connection = call_connection_at(world, id, index);
    uint32_t call = connection->call, target = connection->target;
    *result = (struct call_result){.to = connection->on.asks == 0 ? connection->on.to : 0};
    call_connection_close(world, id, index);
    call_cluster_refresh(world, id, target);
    return call != 0 && call_complete(world, id, call, why, result);
}

static void skip_broker(struct world *world, uint32_t id, const struct call_connection *connection)
{
    struct call_target *target = call_target_at(world, id, connection->target);
    if (connection->state == CONNECTION_IS_OPENING)
        call_skip_broker(world, call_target_names(world, target), &target->discovery,
                         connection->on.to);
}

bool call_connection_time_out(struct world *world, uint32_t id, uint32_t index,
                              struct call_result *result)
{
    const struct call_connection *connection = call_connection_at(world, id, index);
    bool opening = connection->state == CONNECTION_IS_OPENING;
    failure_log(world, id, &connection->on, opening ? REFUSED_CONNECT : REFUSED_TIMED_OUT, NULL);
    connector_skip_discovery_node(&connection->on,
                                  &call_target_at(world, id, connection->target)->discovery);
    skip_broker(world, id, connection);
    return connection_fail(world, id, index, REFUSED_TIMED_OUT, result);
}

/* After a reset the socket no longer exists, but after the peer's FIN it must still be closed. */
COLD static bool connection_lost(struct world *world, uint32_t id, uint32_t index, bool closed,
                                 struct call_result *result)
{
    struct call_connection *connection = call_connection_at(world, id, index);
    enum refusal why =
        connection->state == CONNECTION_IS_OPENING ? REFUSED_CONNECT : REFUSED_BROKEN;
    if (!closed)
        connection->on.socket = 0;
    if (connection->state == CONNECTION_IS_BUSY && connection->is_redis &&
        redisson_awaits_timeout(world, id, connection->call)) {
        const uint32_t target = connection->target;
        outgoing_at(world, id, connection->call)->state = ATTEMPT_ORPHANED;
        call_connection_close(world, id, index);
        call_cluster_refresh(world, id, target);
        return false;
    }
    if (connection->call != 0)
        failure_log(world, id, &connection->on, why, NULL);
    return connection_fail(world, id, index, why, result);
}

/* --- Responses -------------------------------------------------------------------------------- */

COLD static bool error_received(struct world *world, uint32_t id, uint32_t index, unsigned why,
                                struct call_result *result)
{
    const struct call_connection *connection = call_connection_at(world, id, index);
    const struct message *response = &result->response;
    uint32_t call = connection->call;
    enum call_lookup lookup = call_target_at(world, id, connection->target)->settings.lookup;
    if (why == REFUSED_STATUS)
        mitigations_of(world, id)->status = (uint16_t)response->http.status;
    if (why != REFUSED_MOVED)
        failure_log(world, id, &connection->on, (enum refusal)why, response);
    /* After a master has become a replica, a new connection queries the Sentinels again. */
    call_connection_release(world, id, index,
                            why == REFUSED_STATUS
                                ? (response->flags & HTTP_FLAG_CLOSE) != 0
                                : why == REFUSED_READONLY && lookup == LOOKUP_SENTINELS);
    if (lookup == LOOKUP_CLUSTER && call_cluster_redirect(world, id, call, response, why))
        return false;
    return call_complete(world, id, call, why, result);
}

/* A nil reply to a write means that its condition, such as NX, has prevented it. */
uint64_t call_write_answered(struct world *world, uint32_t id, const struct outgoing_call *c,
                             uint64_t write, const struct call_result *result)
{
    if (result->response.type == RESP_NIL) {
        ledger_end(world, write, LEDGER_REFUSED);
        return 0;
    }
    ledger_ack(world, write, result->to, result->response.reply.position);
    trace(world, id, TRACE_WRITE_ACKED, write, world->now_ns - c->request.since_ns);
    return write;
}

HOT bool response_received(struct world *world, uint32_t id, uint32_t index,
                           struct call_result *result)
{
    const struct call_connection *connection = call_connection_at(world, id, index);
    const struct message *response = &result->response;
    bool http = message_protocol(response) != PROTOCOL_RESP;
    if (connection->state != CONNECTION_IS_BUSY ||
        (http && (response->flags & HTTP_FLAG_LAST) == 0))
        return false;
    uint32_t call = connection->call;
    const struct outgoing_call *c = outgoing_at(world, id, call);
    if (call_has(c, CALL_PIPELINED) && !pipeline_receive(world, id, c, connection->on.to, result))
        return false;
    unsigned why = !http                         ? resp_refusal((enum resp_type)response->type)
                   : response->http.status < 400 ? 0
                                                 : REFUSED_STATUS;
    result->to = connection->on.to;
    result->write = 0;
    if (why != 0 && (connection->node != 0 || !call_has(c, CALL_HEALTH)))
        return error_received(world, id, index, why, result);
    if (http)
        result->write = response->http.wrote;
    else if (c->write != 0)
        result->write = call_write_answered(world, id, c, c->write, result);
    call_connection_release(world, id, index, http && (response->flags & HTTP_FLAG_CLOSE) != 0);
    return call_complete(world, id, call, 0, result);
}

bool call_subscription_next(struct world *world, uint32_t id, struct call_result *result)
{
    struct row_list *readable = &calls_of(world, id)->readable;
    for (uint32_t call; (call = readable->first) != 0;) {
        struct outgoing_call *c = outgoing_at(world, id, call);
        const struct connector *on = &call_connection_at(world, id, c->carrier)->on;
        *result = (struct call_result){.news = CALL_MESSAGE,
                                       .origin = (enum call_origin)c->request.origin,
                                       .caller = c->request.caller,
                                       .to = on->to};
        if (tcp_receive(world, on->socket, id, &result->response)) {
            if (c->timer != 0)
                world_cancel(world, c->timer);
            c->timer = c->expired = 0;
            return true;
        }
        row_list_take_out(outgoing_links(world, id), readable, call);
        c->is_readable = 0;
    }
    return false;
}

/* AMQP has a handshake before the first message, and a confirm for each message. */
static bool exchange_event(struct world *world, uint32_t id, uint32_t index, enum socket_event what,
                           struct call_result *result)
{
    struct call_connection *connection = call_connection_at(world, id, index);
    struct exchange_link_event news;
    uint32_t call = connection->call;
    if (!exchange_socket(world, id, &connection->link, what)) {
        skip_broker(world, id, connection);
        return connection_lost(world, id, index, false, result);
    }
    while (exchange_receive(world, id, &connection->link, &news)) {
        calls_of(world, id)->heartbeat_ns = exchange_heartbeat_due(&connection->link);
        if (news.what == EXCHANGE_READY)
            return request_send(world, id, index, result);
        if (news.what == EXCHANGE_CONFIRMED) {
            call_connection_release(world, id, index, false);
            return call_finish(world, id, call, 0, result);
        }
    }
    return false;
}

static bool sentinel_event(struct world *world, uint32_t id, uint32_t index, enum socket_event what,
                           struct call_result *result)
{
    struct call_connection *connection = call_connection_at(world, id, index);
    const struct connecting by = connecting_of(world, id, index);
    uint32_t socket = connection->on.socket;
    if (!connector_handle_discovery(world, &by, &connection->on, what)) {
        failure_log(world, id, &connection->on, REFUSED_CONNECT, NULL);
        return connection_fail(world, id, index, REFUSED_CONNECT, result);
    }
    if (connection->on.socket != socket)
        keepalive_apply(world, id, connection->on.socket,
                        &call_target_at(world, id, connection->target)->settings);
    return false;
}

COLD static bool other_event(struct world *world, uint32_t id, uint32_t index,
                             enum socket_event what, struct call_result *result)
{
    struct call_connection *connection = call_connection_at(world, id, index);
    if (connection->on.asks != 0)
        return sentinel_event(world, id, index, what, result);
    if (call_is_exchange(world, connection->on.to))
        return exchange_event(world, id, index, what, result);
    if (what == SOCKET_CONNECTED && !connection->dedicated &&
        calls_of(world, id)->read_mode != READ_MODE_MASTER &&
        call_target_at(world, id, connection->target)->settings.lookup == LOOKUP_CLUSTER) {
        replica_reads_enable(world, id, connection->on.socket);
        return false;
    }
    /* While the connection is opening, the only possible reply is the one to READONLY. */
    if (what == SOCKET_CONNECTED ||
        (what == SOCKET_READABLE && connection->state == CONNECTION_IS_OPENING &&
         tcp_receive(world, connection->on.socket, id, &(struct message){0}))) {
        connection->is_redis = connection->on.to != 0 && resp_is_target(world, connection->on.to);
        connection->is_pooled = !connection->dedicated;
        return request_send(world, id, index, result);
    }
    if (what == SOCKET_WRITABLE && connection->state == CONNECTION_IS_BUSY &&
        call_has(outgoing_at(world, id, connection->call), CALL_PIPELINED))
        pipeline_send(world, id, outgoing_at(world, id, connection->call), connection->on.socket);
    if (what == SOCKET_READABLE && connection->dedicated &&
        !outgoing_at(world, id, connection->call)->is_readable) {
        outgoing_at(world, id, connection->call)->is_readable = 1;
        row_list_put_last(outgoing_links(world, id), &calls_of(world, id)->readable,
                          connection->call);
    }
    return (what == SOCKET_FAILED || what == SOCKET_RESET || what == SOCKET_CLOSED) &&
           connection_lost(world, id, index, what == SOCKET_CLOSED, result);
}

__attribute__((flatten)) bool calls_socket(struct world *world, uint32_t id, uint64_t cookie,
                                           uint32_t socket, enum socket_event what,
                                           struct call_result *result)
{
    uint32_t index = (uint32_t)cookie;
    if ((cookie & CALL_COOKIE_OTHER) != 0) {
        *result = (struct call_result){
            .news = CALL_OTHER_SOCKET, .caller = index, .why = what, .to = socket};
        return true;
    }
    if ((cookie & (SLOTS_COOKIE_BIT | SCAN_COOKIE_BIT)) != 0) {
        if ((cookie & SLOTS_COOKIE_BIT) != 0)
            call_cluster_socket(world, id, index, socket, what);
        else
            replica_scan_on_socket_event(world, id, index, socket, what);
        return false;
    }
    if ((cookie & LETTUCE_COOKIE_BIT) != 0) {
        lettuce_socket(world, id, index, socket, what);
        return false;
    }
    if (index - 1 >= calls_of(world, id)->connections.used)
        return false;
    const struct call_connection *connection = call_connection_at(world, id, index);
    if (connection->on.socket != socket)
        return false;
    if (what != SOCKET_READABLE || !connection->is_pooled)
        return other_event(world, id, index, what, result);
    /* The socket is read until it is empty, and whatever follows the response is discarded. */
    struct message unexpected;
    bool ended = false;
    while (connection->on.socket == socket &&
           tcp_receive(world, socket, id, ended ? &unexpected : &result->response))
        ended = ended || response_received(world, id, index, result);
    return ended;
}
