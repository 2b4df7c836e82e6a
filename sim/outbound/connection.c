/*
 * Manages the connection pool of each target and handles the responses that arrive on it.
 *
 * Idle connections are reused in LIFO order, as in Jedis and Apache HttpClient.
 */
#include "sim/outbound/lettuce_state.h"
#include "sim/outbound/redisson.h"
#include "sim/outbound/replica_reads.h"
#include "sim/ledger/ledger.h"
#include "sim/outbound/exceptions.h"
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

static struct connecting connection_params(const struct world *world, uint32_t id, uint32_t index)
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
        .open =
            target->settings.lookup == LOOKUP_DIRECT ? call_connect_directly : connector_connect,
        .cookie = CALL_COOKIE_BIT | index};
}

static void adjust_connection_count(struct world *world, struct call_target *target, uint32_t node,
                                    int change)
{
    struct node_pool *pool = node != 0 ? call_node_pool(world, target, node) : NULL;
    target->connection_count += (uint32_t)change;
    if (pool != NULL)
        pool->connections += (uint32_t)change;
}

/* The limit may have been lowered.  In a cluster, it applies to each node. */
static bool exceeds_connection_limit(struct world *world, struct call_target *target, uint32_t node)
{
    if (target->connection_count <= target->settings.max_connections)
        return false;
    return call_node_connections(world, target, node) > target->settings.max_connections;
}

void call_connection_open(struct world *world, uint32_t id, uint32_t call)
{
    uint32_t index = rows_take(&world->region, &calls_of(world, id)->connections,
                               sizeof(struct call_connection));
    struct outgoing_call *c = outgoing_call_at(world, id, call);
    c->state = index != 0 ? ATTEMPT_CONNECTED : ATTEMPT_GATED;
    if (index == 0)
        return; /* The region is full, so the simulation stops. */
    struct call_target *target = call_target_at(world, id, c->request.target);
    struct call_connection *connection = call_connection_at(world, id, index);
    bool dedicated = call_has_flag(c, CALL_SUBSCRIBES);
    *connection =
        (struct call_connection){.call = call,
                                 .target = c->request.target,
                                 .node = dedicated ? call_cluster_node(world, target, c) : c->node,
                                 .state = CONNECTION_IS_OPENING,
                                 .dedicated = dedicated};
    c->transport = index;
    adjust_connection_count(world, target, connection->node, !dedicated);
    busy_time_add(&target->busy, world->now_ns, !dedicated);
    const struct connecting params = connection_params(world, id, index);
    if (call_is_exchange(world, component_named(world, params.to, 0)))
        exchange_open(world, &params, CALL_EXCHANGE, false, &connection->link);
    else
        connector_open(world, &params, &connection->connector);
    keepalive_apply(world, id, connection->connector.socket, &target->settings);
}

bool call_connection_assign(struct world *world, uint32_t id, uint32_t index, uint32_t call,
                            struct call_result *result)
{
    struct call_connection *connection = call_connection_at(world, id, index);
    struct outgoing_call *c = outgoing_call_at(world, id, call);
    busy_time_add(&call_target_at(world, id, connection->target)->busy, world->now_ns, 1);
    connection->call = call;
    c->transport = index;
    c->state = ATTEMPT_CONNECTED;
    return request_send(world, id, index, result);
}

/* Reactor Netty lends its oldest idle connection first, and the other pools their newest. */
static inline void connection_put_idle(struct world *world, uint32_t id, struct call_target *target,
                                       uint32_t index)
{
    const struct row_links links = call_connection_links(world, id);
    if (target->first_idle == 0) {
        idle_put(links, &target->first_idle, index);
        target->last_idle = index;
    } else if (calls_of(world, id)->uses_web_client &&
               !call_connection_at(world, id, index)->is_redis) {
        idle_put(links, row_link(links, target->last_idle), index);
        target->last_idle = index;
    } else {
        idle_put(links, &target->first_idle, index);
    }
}

static void connection_forget_idle(struct world *world, uint32_t id, struct call_target *target,
                                   uint32_t index)
{
    const struct row_links links = call_connection_links(world, id);
    idle_forget(links, &target->first_idle, index);
    if (target->last_idle != index)
        return;
    for (uint32_t other = target->first_idle; other != 0; other = *row_link(links, other))
        target->last_idle = other;
}

COLD void call_connection_close(struct world *world, uint32_t id, uint32_t index)
{
    struct call_connection *connection = call_connection_at(world, id, index);
    struct call_target *target = call_target_at(world, id, connection->target);
    if (connection->connector.socket != 0)
        tcp_close(world, connection->connector.socket, id);
    if (connection->state == CONNECTION_IS_IDLE)
        connection_forget_idle(world, id, target, index);
    if (!connection->dedicated) {
        adjust_connection_count(world, target, connection->node, -1);
        busy_time_add(&target->busy, world->now_ns, -(connection->call != 0));
    }
    rows_give(&world->region, &calls_of(world, id)->connections, sizeof *connection, index);
}

void call_connection_release(struct world *world, uint32_t id, uint32_t index, bool must_close)
{
    struct call_connection *connection = call_connection_at(world, id, index);
    struct call_target *target = call_target_at(world, id, connection->target);
    if (must_close || connection->obsolete ||
        exceeds_connection_limit(world, target, connection->node)) {
        call_connection_close(world, id, index);
        return;
    }
    connection_put_idle(world, id, target, index);
    busy_time_add(&target->busy, world->now_ns, -1);
    connection->call = 0;
    connection->state = CONNECTION_IS_IDLE;
    connection->released_ns = world->now_ns;
}

/* --- Failures --------------------------------------------------------------------------------- */

COLD static bool connection_fail(struct world *world, uint32_t id, uint32_t index, unsigned refusal,
                                 struct call_result *result)
{
    const struct call_connection *connection = call_connection_at(world, id, index);
    uint32_t call = connection->call, target = connection->target;
    *result = (struct call_result){
        .peer = connection->connector.asks == 0 ? connection->connector.to : 0};
    call_connection_close(world, id, index);
    call_cluster_refresh(world, id, target);
    return call != 0 && call_complete(world, id, call, refusal, result);
}

static void skip_broker(struct world *world, uint32_t id, const struct call_connection *connection)
{
    struct call_target *target = call_target_at(world, id, connection->target);
    if (connection->state == CONNECTION_IS_OPENING)
        call_skip_broker(world, call_target_names(world, target), &target->discovery,
                         connection->connector.to);
}

bool call_connection_time_out(struct world *world, uint32_t id, uint32_t index,
                              struct call_result *result)
{
    const struct call_connection *connection = call_connection_at(world, id, index);
    bool opening = connection->state == CONNECTION_IS_OPENING;
    exception_log_connection(world, id, connection, opening ? REFUSED_CONNECT : REFUSED_TIMED_OUT,
                             NULL);
    connector_skip_discovery_node(&connection->connector,
                                  &call_target_at(world, id, connection->target)->discovery);
    skip_broker(world, id, connection);
    return connection_fail(world, id, index, REFUSED_TIMED_OUT, result);
}

/* After a reset the socket no longer exists, but after the peer's FIN it must still be closed. */
COLD static bool connection_lost(struct world *world, uint32_t id, uint32_t index, bool closed,
                                 struct call_result *result)
{
    struct call_connection *connection = call_connection_at(world, id, index);
    enum refusal refusal =
        connection->state == CONNECTION_IS_OPENING ? REFUSED_CONNECT : REFUSED_BROKEN;
    mitigations_note_cause(
        world, id, failure_cause_of_connection(world, id, &connection->connector, REASON_CLOSED));
    const bool is_orphaned = connection->state == CONNECTION_IS_BUSY && connection->is_redis &&
                             redisson_awaits_timeout(world, id, connection->call);
    /* Only the socket knows why it has failed, so the log comes first. */
    if (connection->call != 0 && !is_orphaned)
        exception_log_connection(world, id, connection, refusal, NULL);

    if (!closed)
        connection->connector.socket = 0;
    if (is_orphaned) {
        const uint32_t target = connection->target;
        outgoing_call_at(world, id, connection->call)->state = ATTEMPT_ORPHANED;
        call_connection_close(world, id, index);
        call_cluster_refresh(world, id, target);
        return false;
    }
    return connection_fail(world, id, index, refusal, result);
}

/* --- Responses -------------------------------------------------------------------------------- */

COLD static bool handle_error_response(struct world *world, uint32_t id, uint32_t index,
                                       unsigned refusal, struct call_result *result)
{
    const struct call_connection *connection = call_connection_at(world, id, index);
    const struct message *response = &result->response;
    uint32_t call = connection->call;
    enum call_lookup lookup = call_target_at(world, id, connection->target)->settings.lookup;
    mitigations_note_cause(
        world, id, failure_cause_of_refusal(id, connection->connector.to, refusal, response));
    if (refusal == REFUSED_STATUS)
        mitigations_of(world, id)->status = (uint16_t)response->http.status;
    if (refusal != REFUSED_MOVED)
        exception_log_connection(world, id, connection, (enum refusal)refusal, response);
    /* After a master has become a replica, a new connection queries the Sentinels again. */
    call_connection_release(world, id, index,
                            refusal == REFUSED_STATUS
                                ? (response->flags & HTTP_FLAG_CLOSE) != 0
                                : refusal == REFUSED_READONLY && lookup == LOOKUP_SENTINELS);
    if (lookup == LOOKUP_CLUSTER && call_cluster_redirect(world, id, call, response, refusal))
        return false;
    return call_complete(world, id, call, refusal, result);
}

/* A nil reply to a write means that its condition, such as NX, has prevented it. */
uint64_t call_record_write_reply(struct world *world, uint32_t id, const struct outgoing_call *c,
                                 uint64_t write, const struct call_result *result)
{
    if (result->response.type == RESP_NIL) {
        ledger_end(world, write, LEDGER_REFUSED);
        return 0;
    }
    ledger_ack(world, write, result->peer, result->response.reply.position);
    trace(world, id, TRACE_WRITE_ACKED, write, world->now_ns - c->request.start_ns);
    return write;
}

HOT bool handle_call_response(struct world *world, uint32_t id, uint32_t index,
                              struct call_result *result)
{
    const struct call_connection *connection = call_connection_at(world, id, index);
    const struct message *response = &result->response;
    bool is_http = message_protocol(response) != PROTOCOL_RESP;
    if (connection->state != CONNECTION_IS_BUSY ||
        (is_http && (response->flags & HTTP_FLAG_LAST) == 0))
        return false;
    uint32_t call = connection->call;
    const struct outgoing_call *c = outgoing_call_at(world, id, call);
    if (call_has_flag(c, CALL_PIPELINED) &&
        !pipeline_receive(world, id, c, connection->connector.to, result))
        return false;
    unsigned refusal = !is_http                      ? resp_refusal((enum resp_type)response->type)
                       : response->http.status < 400 ? 0
                                                     : REFUSED_STATUS;
    result->peer = connection->connector.to;
    result->write = 0;
    if (refusal != 0 && (connection->node != 0 || !call_has_flag(c, CALL_HEALTH)))
        return handle_error_response(world, id, index, refusal, result);
    if (is_http)
        result->write = refusal == 0 ? response->http.wrote : 0;
    else if (c->write != 0)
        result->write = call_record_write_reply(world, id, c, c->write, result);
    call_connection_release(world, id, index, is_http && (response->flags & HTTP_FLAG_CLOSE) != 0);
    return call_complete(world, id, call, 0, result);
}

bool call_subscription_next(struct world *world, uint32_t id, struct call_result *result)
{
    struct row_list *readable = &calls_of(world, id)->readable;
    for (uint32_t call; (call = readable->first) != 0;) {
        struct outgoing_call *c = outgoing_call_at(world, id, call);
        const struct connector *connector = &call_connection_at(world, id, c->transport)->connector;
        *result = (struct call_result){.news = CALL_MESSAGE,
                                       .origin = (enum call_origin)c->request.origin,
                                       .caller = c->request.caller,
                                       .peer = connector->to};
        if (tcp_receive(world, connector->socket, id, &result->response)) {
            if (c->timer != 0)
                world_cancel(world, c->timer);
            c->timer = c->expired = 0;
            return true;
        }
        row_list_take_out(outgoing_call_links(world, id), readable, call);
        c->is_readable = 0;
    }
    return false;
}

/* AMQP has a handshake before the first message, and a confirm for each message. */
static bool handle_exchange_event(struct world *world, uint32_t id, uint32_t index,
                                  enum socket_event event, struct call_result *result)
{
    struct call_connection *connection = call_connection_at(world, id, index);
    struct exchange_link_event link_event;
    uint32_t call = connection->call;
    if (!exchange_socket(world, id, &connection->link, event)) {
        skip_broker(world, id, connection);
        return connection_lost(world, id, index, false, result);
    }
    while (exchange_receive(world, id, &connection->link, &link_event)) {
        calls_of(world, id)->heartbeat_ns = exchange_heartbeat_due(&connection->link);
        if (link_event.type == EXCHANGE_READY)
            return request_send(world, id, index, result);
        if (link_event.type == EXCHANGE_CONFIRMED) {
            call_connection_release(world, id, index, false);
            return call_finish(world, id, call, 0, result);
        }
    }
    return false;
}

static bool handle_discovery_event(struct world *world, uint32_t id, uint32_t index,
                                   enum socket_event event, struct call_result *result)
{
    struct call_connection *connection = call_connection_at(world, id, index);
    const struct connecting params = connection_params(world, id, index);
    uint32_t socket = connection->connector.socket;
    if (!connector_handle_discovery(world, &params, &connection->connector, event)) {
        exception_log_connection(world, id, connection, REFUSED_CONNECT, NULL);
        mitigations_note_cause(world, id, (struct failure_cause){REASON_NO_MASTER, id});
        return connection_fail(world, id, index, REFUSED_CONNECT, result);
    }
    if (connection->connector.socket != socket)
        keepalive_apply(world, id, connection->connector.socket,
                        &call_target_at(world, id, connection->target)->settings);
    return false;
}

COLD static bool handle_other_socket_event(struct world *world, uint32_t id, uint32_t index,
                                           enum socket_event event, struct call_result *result)
{
    struct call_connection *connection = call_connection_at(world, id, index);
    if (connection->connector.asks != 0)
        return handle_discovery_event(world, id, index, event, result);
    if (call_is_exchange(world, connection->connector.to))
        return handle_exchange_event(world, id, index, event, result);
    if (event == SOCKET_CONNECTED && !connection->dedicated &&
        calls_of(world, id)->read_mode != READ_MODE_MASTER &&
        call_target_at(world, id, connection->target)->settings.lookup == LOOKUP_CLUSTER) {
        replica_reads_enable(world, id, connection->connector.socket);
        return false;
    }
    /* While the connection is opening, the only possible reply is the one to READONLY. */
    if (event == SOCKET_CONNECTED ||
        (event == SOCKET_READABLE && connection->state == CONNECTION_IS_OPENING &&
         tcp_receive(world, connection->connector.socket, id, &(struct message){0}))) {
        connection->is_redis =
            connection->connector.to != 0 && resp_is_target(world, connection->connector.to);
        connection->is_pooled = !connection->dedicated;
        return request_send(world, id, index, result);
    }
    if (event == SOCKET_WRITABLE && connection->state == CONNECTION_IS_BUSY &&
        call_has_flag(outgoing_call_at(world, id, connection->call), CALL_PIPELINED))
        pipeline_send(world, id, outgoing_call_at(world, id, connection->call),
                      connection->connector.socket);
    if (event == SOCKET_READABLE && connection->dedicated &&
        !outgoing_call_at(world, id, connection->call)->is_readable) {
        outgoing_call_at(world, id, connection->call)->is_readable = 1;
        row_list_put_last(outgoing_call_links(world, id), &calls_of(world, id)->readable,
                          connection->call);
    }
    return (event == SOCKET_FAILED || event == SOCKET_RESET || event == SOCKET_CLOSED) &&
           connection_lost(world, id, index, event == SOCKET_CLOSED, result);
}

__attribute__((flatten)) bool calls_socket(struct world *world, uint32_t id, uint64_t cookie,
                                           uint32_t socket, enum socket_event event,
                                           struct call_result *result)
{
    uint32_t index = (uint32_t)cookie;
    if ((cookie & CALL_COOKIE_OTHER) != 0) {
        *result = (struct call_result){
            .news = CALL_OTHER_SOCKET, .caller = index, .why = event, .peer = socket};
        return true;
    }
    if ((cookie & (SLOTS_COOKIE_BIT | SCAN_COOKIE_BIT)) != 0) {
        if ((cookie & SLOTS_COOKIE_BIT) != 0)
            call_cluster_on_socket(world, id, index, socket, event);
        else
            replica_scan_on_socket_event(world, id, index, socket, event);
        return false;
    }
    if ((cookie & LETTUCE_COOKIE_BIT) != 0) {
        lettuce_on_socket(world, id, index, socket, event);
        return false;
    }
    if (index - 1 >= calls_of(world, id)->connections.used)
        return false;
    const struct call_connection *connection = call_connection_at(world, id, index);
    if (connection->connector.socket != socket)
        return false;
    if (event != SOCKET_READABLE || !connection->is_pooled)
        return handle_other_socket_event(world, id, index, event, result);
    /* The socket is read until it is empty, and whatever follows the response is discarded. */
    struct message unexpected;
    bool ended = false;
    while (connection->connector.socket == socket &&
           tcp_receive(world, socket, id, ended ? &unexpected : &result->response))
        ended = ended || handle_call_response(world, id, index, result);
    return ended;
}
