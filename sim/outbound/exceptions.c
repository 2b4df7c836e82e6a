/* Logs failed calls as Java exceptions. See exceptions.h. */
#include "sim/outbound/exceptions.h"

#include <string.h>

#include "sim/engine/component_log.h"
#include "sim/net/failure.h"
#include "sim/net/http.h"
#include "sim/net/protocol.h"
#include "sim/net/resp.h"
#include "sim/outbound/state.h"

#define EXCEPTION_BYTES 256

static const char *exception_host(const struct world *world, const struct connector *connector)
{
    return component_at(world, component_at(world, connector->to)->machine)->name;
}

static bool exception_knows_peer(const struct world *world, const struct connector *connector)
{
    return connector->asks == 0 && connector->to != 0 &&
           component_kind(world, connector->to) != NULL;
}

/* Returns the message of the socket's own exception. */
static const char *exception_socket_message(const struct world *world,
                                            const struct connector *connector, enum refusal refusal)
{
    if (refusal == REFUSED_TIMED_OUT)
        return "Read timed out";
    if (refusal != REFUSED_CONNECT)
        return "Connection reset";
    if (connector->socket == 0 || quic_is(connector->socket) ||
        tcp_failure(world, connector->socket) == TCP_FINE)
        return "Connect timed out";
    return failure_strerror(tcp_failure(world, connector->socket));
}

/* Returns a Redis error without the sign that the protocol puts before it. */
static const char *exception_reply_text(const struct message *reply)
{
    const char *wire = message_row_of(reply)->wire;
    return wire + (wire[0] == '-');
}

/* The class that each client throws for a Redis error. The last row is for all other errors. */
static const struct exception_classes {
    uint16_t reply_type;
    const char *jedis, *lettuce, *redisson;
} exception_redis_classes[] = {{RESP_OOM, "Data", "CommandExecution", "OutOfMemory"},
                               {RESP_READONLY, "Data", "ReadOnly", "Readonly"},
                               {RESP_LOADING, "Data", "Loading", "Loading"},
                               {RESP_NOREPLICAS, "Data", "CommandExecution", "NoReplicas"},
                               {RESP_MASTERDOWN, "Data", "CommandExecution", "MasterDown"},
                               {RESP_CLUSTERDOWN, "Cluster", "CommandExecution", "ClusterDown"},
                               {RESP_UNSERVED, "Cluster", "CommandExecution", "ClusterDown"},
                               {RESP_BUSY, "Busy", "Busy", "Busy"},
                               {0, "Data", "CommandExecution", ""}};

static const struct exception_classes *exception_classes_of(const struct message *reply)
{
    const struct exception_classes *row = exception_redis_classes;
    while (row->reply_type != 0 && row->reply_type != reply->type)
        row++;
    return row;
}

/* Appends the peer as Java prints a resolved InetSocketAddress. */
static void exception_append_address(struct text *text, const struct world *world,
                                     const struct connector *connector)
{
    text_printf(text, "%s/", exception_host(world, connector));
    text_add_ip(text, tcp_address(world, component_at(world, connector->to)->machine));
    text_printf(text, ":%u", component_port(world, connector->to));
}

/* --- Pooled connections ----------------------------------------------------------------------- */

static void exception_append_jedis(struct text *text, const struct world *world,
                                   const struct connector *connector, enum refusal refusal,
                                   const struct message *reply)
{
    text_add(text, "redis.clients.jedis.exceptions.");
    if (reply != NULL)
        text_printf(text, "Jedis%sException: %s", exception_classes_of(reply)->jedis,
                    exception_reply_text(reply));
    else if (refusal == REFUSED_CONNECT)
        text_printf(text, "JedisConnectionException: Failed to connect to %s:%u.",
                    exception_host(world, connector), component_port(world, connector->to));
    else if (refusal == REFUSED_TIMED_OUT)
        text_add(text, "JedisConnectionException: java.net.SocketTimeoutException: Read timed out");
    else
        text_add(text, "JedisConnectionException: Unexpected end of stream.");
}

/* Redisson continues each message with its channel and command, which are left out. */
static void exception_append_redisson(struct text *text, const struct world *world,
                                      const struct connector *connector, enum refusal refusal,
                                      const struct message *reply)
{
    text_add(text, "org.redisson.client.");
    if (reply == NULL && refusal == REFUSED_CONNECT) {
        text_add(text, "RedisConnectionException: Unable to connect to Redis server: ");
        exception_append_address(text, world, connector);
    } else if (reply == NULL) {
        text_add(text, "RedisResponseTimeoutException: Redis server response timeout");
    } else {
        const char *error = exception_reply_text(reply);
        if (reply->type == RESP_OOM)
            error += strlen("OOM ");
        text_printf(text, "Redis%sException: %s", exception_classes_of(reply)->redisson, error);
    }
}

/* --- HTTP ------------------------------------------------------------------------------------- */

/* RestTemplate and WebClient have a nested class for each common status. */
static const struct exception_status {
    unsigned status;
    const char *nested_class, *reason;
} exception_statuses[] = {{400, "$BadRequest", "Bad Request"},
                          {401, "$Unauthorized", "Unauthorized"},
                          {403, "$Forbidden", "Forbidden"},
                          {404, "$NotFound", "Not Found"},
                          {409, "$Conflict", "Conflict"},
                          {429, "$TooManyRequests", "Too Many Requests"},
                          {500, "$InternalServerError", "Internal Server Error"},
                          {502, "$BadGateway", "Bad Gateway"},
                          {503, "$ServiceUnavailable", "Service Unavailable"},
                          {504, "$GatewayTimeout", "Gateway Timeout"},
                          {0, "", ""}};

static const struct exception_status *exception_status_of(const struct message *response)
{
    const struct exception_status *row = exception_statuses;
    while (row->status != 0 && row->status != response->http.status)
        row++;
    return row;
}

static void exception_append_url(struct text *text, const struct world *world,
                                 const struct connector *connector)
{
    text_printf(text, "http://%s:%u/", exception_host(world, connector),
                component_port(world, connector->to));
}

/* The response's body is left out. */
static void exception_append_rest_template(struct text *text, const struct world *world,
                                           const struct connector *connector, enum refusal refusal,
                                           const struct message *response)
{
    char url[NAME_BYTES + 16];
    exception_append_url(&TEXT(url), world, connector);

    text_add(text, "org.springframework.web.client.");
    if (response == NULL) {
        text_printf(text, "ResourceAccessException: I/O error on GET request for \"%s\": %s", url,
                    exception_socket_message(world, connector, refusal));
        return;
    }
    const unsigned status = response->http.status;
    text_printf(text, "Http%sErrorException%s: %u %s on GET request for \"%s\"",
                status < 500 ? "Client" : "Server", exception_status_of(response)->nested_class,
                status, exception_status_of(response)->reason, url);
}

/* These are the messages of Netty's epoll transport, which Reactor Netty uses on Linux. */
static void exception_append_netty(struct text *text, const struct world *world,
                                   const struct connector *connector, enum refusal refusal,
                                   uint64_t timeout_ns)
{
    enum tcp_failure failure = TCP_FINE;
    if (connector->socket != 0 && !quic_is(connector->socket))
        failure = tcp_failure(world, connector->socket);

    if (refusal != REFUSED_CONNECT) {
        if (failure == TCP_FINE)
            text_add(text, "Connection prematurely closed BEFORE response");
        else
            text_printf(text, "recvAddress(..) failed with error(-%u): %s", failure_errno(failure),
                        failure_strerror(failure));
        return;
    }

    if (failure == TCP_FINE)
        text_printf(text, "connection timed out after %u ms: ", (unsigned)(timeout_ns / MS_NS));
    else
        text_printf(text, "finishConnect(..) failed with error(-%u): %s: ", failure_errno(failure),
                    failure_strerror(failure));
    exception_append_address(text, world, connector);
}

/* Appends the last line of the exception, and logs any line before it. */
static void exception_append_web_client(struct text *text, struct world *world, uint32_t id,
                                        const struct call_connection *connection,
                                        enum refusal refusal, const struct message *response)
{
    const struct connector *connector = &connection->connector;
    text_add(text, "org.springframework.web.reactive.function.client.WebClient");
    if (response != NULL) {
        text_printf(text, "ResponseException%s: %u %s from GET ",
                    exception_status_of(response)->nested_class, (unsigned)response->http.status,
                    exception_status_of(response)->reason);
        exception_append_url(text, world, connector);
        return;
    }

    text_add(text, "RequestException");
    /* A timeout has no message, so only its cause explains it. */
    if (refusal == REFUSED_TIMED_OUT) {
        component_log_often_at(world, id, SEVERITY_ERROR, text->at);
        text_clear(text);
        text_add(text, "Caused by: io.netty.handler.timeout.ReadTimeoutException");
        return;
    }

    uint64_t timeout_ns = call_target_at(world, id, connection->target)->settings.timeout_ns;
    if (connection->call != 0 &&
        outgoing_call_at(world, id, connection->call)->request.timeout_ns != 0)
        timeout_ns = outgoing_call_at(world, id, connection->call)->request.timeout_ns;
    text_add(text, ": ");
    exception_append_netty(text, world, connector, refusal, timeout_ns);
}

void exception_log_connection(struct world *world, uint32_t id,
                              const struct call_connection *connection, enum refusal refusal,
                              const struct message *response)
{
    const struct connector *connector = &connection->connector;
    char line[EXCEPTION_BYTES] = "";
    if (calls_of(world, id)->is_java && exception_knows_peer(world, connector)) {
        const struct call_target *target = call_target_at(world, id, connection->target);
        const bool is_redis =
            call_names_are_redis(world, call_target_names(world, target), target->settings.lookup);
        const unsigned kind = component_at(world, connector->to)->kind;
        const bool is_http = response != NULL ? response->type == HTTP_RESPONSE
                                              : kind == KIND_SERVER || kind == KIND_BALANCER;

        if (is_redis && calls_of(world, id)->uses_redisson)
            exception_append_redisson(&TEXT(line), world, connector, refusal, response);
        else if (is_redis)
            exception_append_jedis(&TEXT(line), world, connector, refusal, response);
        else if (is_http && calls_of(world, id)->uses_web_client)
            exception_append_web_client(&TEXT(line), world, id, connection, refusal, response);
        else if (is_http)
            exception_append_rest_template(&TEXT(line), world, connector, refusal, response);
    }

    if (line[0] != 0)
        component_log_often_at(world, id, SEVERITY_ERROR, line);
    else
        failure_log(world, id, connector, refusal, response);
}

/* --- Lettuce ---------------------------------------------------------------------------------- */

void exception_log_lettuce_reply(struct world *world, uint32_t id,
                                 const struct connector *connector, const struct message *reply)
{
    if (message_protocol(reply) != PROTOCOL_RESP) {
        failure_log(world, id, connector, REFUSED_BROKEN, reply);
        return;
    }

    char line[EXCEPTION_BYTES];
    text_printf(&TEXT(line), "io.lettuce.core.Redis%sException: %s",
                exception_classes_of(reply)->lettuce, exception_reply_text(reply));
    component_log_often_at(world, id, SEVERITY_ERROR, line);
}

void exception_log_lettuce_timeout(struct world *world, uint32_t id, uint64_t timeout_ns)
{
    static const struct {
        uint64_t ns;
        const char *name;
    } units[] = {{60 * SECOND_NS, "minute(s)"},
                 {SECOND_NS, "second(s)"},
                 {MS_NS, "millisecond(s)"},
                 {1, "ns"}};
    size_t unit = 0;
    while (timeout_ns % units[unit].ns != 0)
        unit++;

    char line[EXCEPTION_BYTES];
    text_printf(&TEXT(line),
                "io.lettuce.core.RedisCommandTimeoutException: Command timed out after %" PRIu64
                " %s",
                timeout_ns / units[unit].ns, units[unit].name);
    component_log_often_at(world, id, SEVERITY_ERROR, line);
}

void exception_log_lettuce_reconnect(struct world *world, uint32_t id,
                                     const struct connector *connector)
{
    if (!exception_knows_peer(world, connector))
        return;

    char line[EXCEPTION_BYTES];
    struct text text = TEXT(line);
    text_printf(&text,
                "i.l.core.protocol.ConnectionWatchdog : Cannot reconnect to [%s/<unresolved>:%u]: "
                "%s: ",
                exception_host(world, connector), component_port(world, connector->to),
                exception_socket_message(world, connector, REFUSED_CONNECT));
    exception_append_address(&text, world, connector);
    component_log_often_at(world, id, SEVERITY_WARN, line);
}
