/* Formats an app's log lines for failed requests. */
#include "sim/net/failure.h"

#include "sim/engine/component_log.h"
#include "sim/net/http.h"
#include "sim/net/protocol.h"

static const struct {
    uint32_t number;
    const char *description;
} socket_errors[] = {[TCP_FINE] = {0, NULL}, /* abandoned without a response */
                     [TCP_REFUSED] = {111, "Connection refused"},
                     [TCP_TIMED_OUT] = {110, "Connection timed out"},
                     [TCP_RESET_BY_PEER] = {104, "Connection reset by peer"},
                     [TCP_LOCAL_POWER] = {0, NULL},
                     [TCP_NO_PORT] = {99, "Cannot assign requested address"},
                     [TCP_NO_ROUTE] = {113, "No route to host"}};

const char *failure_strerror(enum tcp_failure failure)
{
    const char *description = socket_errors[failure].description;
    return description != NULL ? description : socket_errors[TCP_REFUSED].description;
}

unsigned failure_errno(enum tcp_failure failure)
{
    if (socket_errors[failure].description == NULL)
        return socket_errors[TCP_REFUSED].number;
    return socket_errors[failure].number;
}

static void append_host_and_port(const struct world *world, uint32_t to, struct text *text)
{
    /* Every failed request gets here, so this avoids the cost of a format string. */
    text_add(text, component_at(world, component_at(world, to)->machine)->name);
    text_add_char(text, ':');
    text_add_u64(text, component_port(world, to));
}

static void append_connect_error(const struct world *world, const struct connector *connector,
                                 struct text *text)
{
    enum tcp_failure failure = connector->socket == 0 || quic_is(connector->socket)
                                   ? TCP_FINE
                                   : tcp_failure(world, connector->socket);
    if (socket_errors[failure].description == NULL) {
        text_add(text, "Timeout connecting to ");
        append_host_and_port(world, connector->to, text);
        return;
    }
    text_printf(text, "Error %u connecting to ", socket_errors[failure].number);
    append_host_and_port(world, connector->to, text);
    text_printf(text, ". %s.", socket_errors[failure].description);
}

static const char *http_status_reason(uint32_t status)
{
    switch (status) {
    case 400:
        return "Bad Request";
    case 401:
        return "Unauthorized";
    case 502:
        return "Bad Gateway";
    case 503:
        return "Service Unavailable";
    case 504:
        return "Gateway Timeout";
    default:
        return status < 500 ? "Client Error" : "Internal Server Error";
    }
}

static void append_error_response(const struct world *world, uint32_t to,
                                  const struct message *response, struct text *text)
{
    const struct message_row *row = message_row_of(response);
    if (message_protocol(response) == PROTOCOL_RESP) {
        text_add(text, row->wire + (row->wire[0] == '-'));
        return;
    }
    if (response->type != HTTP_RESPONSE) {
        text_printf(text, "%s from ", row->name);
        append_host_and_port(world, to, text);
        return;
    }
    text_printf(text, "%u %s Error: %s for url: http://", response->http.status,
                response->http.status < 500 ? "Client" : "Server",
                http_status_reason(response->http.status));
    append_host_and_port(world, to, text);
    text_add_char(text, '/');
}

void failure_log(struct world *world, uint32_t id, const struct connector *connector,
                 enum refusal refusal, const struct message *response)
{
    char line[192] = "";
    struct text text = TEXT(line);
    if (connector->asks != 0) {
        text_add(&text, "No master found: no Sentinel answers.");
    } else if (connector->to == 0 || component_kind(world, connector->to) == NULL) {
        text_add(&text, "Error -2 connecting. Name or service not known.");
    } else if (response != NULL) {
        append_error_response(world, connector->to, response, &text);
    } else if (refusal == REFUSED_CONNECT) {
        append_connect_error(world, connector, &text);
    } else {
        text_add(&text, refusal == REFUSED_TIMED_OUT ? "Timeout reading from "
                                                     : "Connection closed by server ");
        append_host_and_port(world, connector->to, &text);
    }
    component_log_often_at(world, id, SEVERITY_ERROR, line);
}

void failure_log_pool(struct world *world, uint32_t id)
{
    component_log_often_at(world, id, SEVERITY_ERROR, "No connection available.");
}
