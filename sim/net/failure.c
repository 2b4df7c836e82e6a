/* Formats an app's log lines for failed requests. */
#include "sim/net/failure.h"

#include "sim/net/http.h"
#include "sim/net/protocol.h"

static void append_host_and_port(const struct world *world, uint32_t to, struct text *text)
{
    /* Every failed request gets here, so this avoids the cost of a format string. */
    text_add(text, component_at(world, component_at(world, to)->machine)->name);
    text_add_char(text, ':');
    text_add_u64(text, component_port(world, to));
}

static void append_connect_error(const struct world *world, const struct connector *on,
                                 struct text *text)
{
    static const struct {
        uint32_t number;
        const char *words;
    } errors[] = {[TCP_FINE] = {0, NULL}, /* abandoned without a response */
                  [TCP_REFUSED] = {111, "Connection refused"},
                  [TCP_TIMED_OUT] = {110, "Connection timed out"},
                  [TCP_RESET_BY_PEER] = {104, "Connection reset by peer"},
                  [TCP_LOCAL_POWER] = {0, NULL},
                  [TCP_NO_PORT] = {99, "Cannot assign requested address"},
                  [TCP_NO_ROUTE] = {113, "No route to host"}};
    enum tcp_failure why =
        on->socket == 0 || quic_is(on->socket) ? TCP_FINE : tcp_failure(world, on->socket);
    if (errors[why].words == NULL) {
        text_add(text, "Timeout connecting to ");
        append_host_and_port(world, on->to, text);
        return;
    }
    text_printf(text, "Error %u connecting to ", errors[why].number);
    append_host_and_port(world, on->to, text);
    text_printf(text, ". %s.", errors[why].words);
}

static const char *reason_of(uint32_t status)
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
                                  const struct message *answer, struct text *text)
{
    const struct message_row *row = message_row_of(answer);
    if (message_protocol(answer) == PROTOCOL_RESP) {
        text_add(text, row->wire + (row->wire[0] == '-'));
        return;
    }
    if (answer->type != HTTP_RESPONSE) {
        text_printf(text, "%s from ", row->name);
        append_host_and_port(world, to, text);
        return;
    }
    text_printf(text, "%u %s Error: %s for url: http://", answer->http.status,
                answer->http.status < 500 ? "Client" : "Server", reason_of(answer->http.status));
    append_host_and_port(world, to, text);
    text_add_char(text, '/');
}

void failure_log(struct world *world, uint32_t id, const struct connector *on, enum refusal why,
                 const struct message *answer)
{
    char words[192] = "";
    struct text text = TEXT(words);
    if (on->asks != 0) {
        text_add(&text, "No master found: no Sentinel answers.");
    } else if (on->to == 0 || component_kind(world, on->to) == NULL) {
        text_add(&text, "Error -2 connecting. Name or service not known.");
    } else if (answer != NULL) {
        append_error_response(world, on->to, answer, &text);
    } else if (why == REFUSED_CONNECT) {
        append_connect_error(world, on, &text);
    } else {
        text_add(&text, why == REFUSED_TIMED_OUT ? "Timeout reading from "
                                                 : "Connection closed by server ");
        append_host_and_port(world, on->to, &text);
    }
    component_log_often(world, id, words);
}

void failure_log_pool(struct world *world, uint32_t id)
{
    component_log_often(world, id, "No connection available.");
}
