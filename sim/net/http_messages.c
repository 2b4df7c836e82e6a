/* Defines the display names of HTTP messages and the wire format of HTTP/1. */
#include <string.h>

#include "sim/net/http.h"
#include "sim/net/protocol.h"

static void append_http_status(struct text *text, const struct message *message)
{
    text_printf(text, "%u ", message->http.status);
    message_append_size(text, message);
}

static const char *connection_header_line(const struct message *message)
{
    return message->flags & HTTP_FLAG_CLOSE  ? "Connection: close\r\n"
           : message->flags & HTTP_FLAG_KEEP ? "Connection: keep-alive\r\n"
                                             : "";
}

uint16_t http_path_flags(const char *path)
{
    static const char actuator[] = "/actuator/health";
    const size_t suffix_bytes = sizeof actuator - 1;
    if (path[0] != '/' || path[1] == 0)
        return 0;
    size_t length = strcspn(path, "?");
    length -= path[length - 1] == '/';
    bool is_actuator = length >= suffix_bytes &&
                       strncmp(path + length - suffix_bytes, actuator, suffix_bytes) == 0;
    return is_actuator ? HTTP_FLAG_HEALTH | HTTP_FLAG_ACTUATOR : HTTP_FLAG_HEALTH;
}

/* The path is padded to give the request its size. */
static void serialize_http_request(struct spelling *wire_bytes, const struct message *message,
                                   const char *wire)
{
    struct text *head = &wire_bytes->head;
    const char *version = http_version_of(message) == HTTP_1_0 ? "1.0" : "1.1";
    if ((message->flags & HTTP_FLAG_HEALTH) != 0)
        wire = (message->flags & HTTP_FLAG_ACTUATOR) != 0 ? "GET /actuator/health" : "GET /health";
    if ((message->flags & HTTP_FLAG_METRICS) != 0)
        wire = "GET /actuator/prometheus";
    if ((message->flags & HTTP_FLAG_POST) != 0)
        wire = "POST /small";
    const char *connection = connection_header_line(message);
    size_t base_bytes = strlen(wire) + strlen(" HTTP/1.1\r\nHost: x\r\n\r\n") + strlen(connection);
    if (http_version_of(message) == HTTP_2)
        return;
    text_add(head, wire);
    for (size_t i = base_bytes; i < message->bytes && !head->cut; i++)
        text_add_char(head, 'l');
    text_add(head, " HTTP/");
    text_add(head, version);
    text_add(head, "\r\nHost: x\r\n");
    text_add(head, connection);
    text_add(head, "\r\n");
}

static const char *http_reason_phrase(uint64_t status)
{
    switch (status) {
    case 400:
        return "Bad Request";
    case 502:
        return "Bad Gateway";
    case 503:
        return "Service Temporarily Unavailable";
    case 504:
        return "Gateway Time-out";
    default:
        return "OK";
    }
}

/* The last header is padded to give the headers the size that the server sent. */
static void serialize_http_response(struct spelling *wire_bytes, const struct message *message,
                                    const char *wire)
{
    struct text *head = &wire_bytes->head;
    bool is_closing = (message->flags & HTTP_FLAG_CLOSE) != 0;
    enum http_version version = http_version_of(message);
    uint64_t status = message->http.status, body = message->http.body_bytes;
    uint64_t bytes = http_response_bytes(version, (uint32_t)status, body, !is_closing) - body;
    if (version == HTTP_2)
        return;
    text_add(head, version == HTTP_1_0 ? "HTTP/1.0 " : "HTTP/1.1 ");
    text_add_u64(head, status);
    text_add_char(head, ' ');
    text_add(head, http_reason_phrase(status));
    text_add(head, "\r\nContent-Type: text/plain\r\nContent-Length: ");
    text_add_u64(head, body);
    text_add(head, is_closing ? "\r\nConnection: close" : "\r\nConnection: keep-alive");
    text_add(head, wire);
    while (head->used + 4 < bytes && !head->cut)
        text_add_char(head, '0');
    text_add(head, "\r\n\r\n");
    wire_format_fill(wire_bytes, 'x');
}

static void serialize_http_body(struct spelling *wire_bytes, const struct message *message,
                                const char *wire)
{
    if (http_version_of(message) != HTTP_2)
        wire_format_fill(wire_bytes, wire[0]);
}

static const struct message_row http_rows[] = {
    [HTTP_REQUEST & 0xff] = {"GET /", MESSAGE_IS_REQUEST, NULL, serialize_http_request,
                             "GET /small"},
    [HTTP_RESPONSE & 0xff] = {"", MESSAGE_IS_RESPONSE, append_http_status, serialize_http_response,
                              "\r\nServer: outage/"},
    [HTTP_BODY & 0xff] = {"", MESSAGE_IS_RESPONSE, message_append_size, serialize_http_body, "x"},
    [HTTP_PREFACE & 0xff] = {"SETTINGS", MESSAGE_EITHER, NULL, NULL, NULL},
    [HTTP_SETTINGS_ACK & 0xff] = {"SETTINGS ACK", MESSAGE_EITHER, NULL, NULL, NULL},
};

const struct protocol http_protocol = {PROTOCOL_HTTP, false, sizeof http_rows / sizeof http_rows[0],
                                       http_rows};
