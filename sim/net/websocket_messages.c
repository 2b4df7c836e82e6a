/*
 * Defines the display names and wire format of WebSocket and location messages: the upgrade request
 * and its 101 response, frame headers with their masks (RFC 6455 5.2), and location polling over
 * HTTP.
 */
#include <string.h>

#include "sim/net/protocol.h"
#include "sim/net/ws.h"

#define MASKED 0x80u

/* The sample key of RFC 6455 1.3 and its accept value. */
#define UPGRADE_HEADERS                                                                            \
    "\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"                                            \
    "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n"                                              \
    "Sec-WebSocket-Version: 13\r\n"
static const char switching_protocols_header[] =
    "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\n"
    "Connection: Upgrade\r\n"
    "Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n";

static void append_ws_message_number(struct text *text, const struct message *message)
{
    text_printf(text, " #%" PRIu64, message->ws.number);
}

static void append_history_page(struct text *text, const struct message *message)
{
    text_printf(text, " after ID %u", message->page.after);
    if (message->type == WS_PAGE)
        text_printf(text, ", count %u", message->page.count);
}

/* --- HTTP headers ----------------------------------------------------------------------------- */

/* Writes `begin` and `end`, with enough filler between them to reach `bytes`. */
static void serialize_padded_header(struct spelling *wire_bytes, const char *begin, const char *end,
                                    uint64_t bytes)
{
    struct text *text = &wire_bytes->head;
    text_add(text, begin);
    while (text->used + strlen(end) < bytes && !text->cut)
        text_add_char(text, 'x');
    text_add(text, end);
    wire_format_fill(wire_bytes, 'x');
}

static void serialize_ws_upgrade(struct spelling *wire_bytes, const struct message *message,
                                 const char *wire)
{
    if ((message->flags & WS_FLAG_DEFLATE) != 0)
        serialize_padded_header(wire_bytes, wire, UPGRADE_HEADERS WS_DEFLATE_OFFER "\r\n",
                                message->bytes);
    else
        serialize_padded_header(wire_bytes, wire, UPGRADE_HEADERS "\r\n", message->bytes);
}

static void serialize_ws_accept(struct spelling *wire_bytes, const struct message *message,
                                const char *wire)
{
    const char *extensions = (message->flags & WS_FLAG_DEFLATE) != 0 ? WS_DEFLATE_ACCEPT : "";
    text_add(&wire_bytes->head, wire);
    text_add(&wire_bytes->head, extensions);
    if (message->bytes > WS_SWITCHED_BYTES + strlen(extensions))
        serialize_padded_header(wire_bytes, "Date: ", "\r\n\r\n", message->bytes);
    else
        text_add(&wire_bytes->head, "\r\n");
}

static void serialize_position_request(struct spelling *wire_bytes, const struct message *message,
                                       const char *wire)
{
    serialize_padded_header(wire_bytes, wire, "\r\n\r\n", message->bytes);
}

static void serialize_position_response(struct spelling *wire_bytes, const struct message *,
                                        const char *wire)
{
    serialize_padded_header(wire_bytes, wire, "\r\n\r\n", POSITION_HEAD_BYTES);
}

/* --- Frames ----------------------------------------------------------------------------------- */

/* Frames from a client are masked. Either side may send a close frame, so its length shows which
 * one did. */
static bool is_masked(const struct message *message)
{
    return message->type == WS_TEXT || message->type == WS_PONG || message->type == WS_CATCH_UP ||
           (message->type == WS_CLOSE && message->bytes > WS_CLOSE_BYTES) ||
           (message->type == WS_HEARTBEAT && message->bytes == WS_MASKED_HEARTBEAT_BYTES);
}

static void append_frame_byte(struct text *head, uint64_t byte)
{
    text_add_char(head, (char)(uint8_t)byte);
}

/* `wire` holds the opcode. The data is filler, and a close frame starts with status code 1000. */
static void serialize_ws_frame(struct spelling *wire_bytes, const struct message *message,
                               const char *wire)
{
    struct text *head = &wire_bytes->head;
    bool masked = is_masked(message);
    uint64_t data_bytes = ws_data_bytes(message->bytes, masked);
    uint32_t mask = masked ? (uint32_t)(message->ws.number + 1) * 0x9E3779B1u : 0;
    uint32_t length_bytes = data_bytes <= 125 ? 0 : data_bytes <= 65535 ? 2 : 8;
    append_frame_byte(head, 0x80u | (uint8_t)wire[0]); /* FIN */
    append_frame_byte(head, (masked ? MASKED : 0u) | (length_bytes == 0   ? data_bytes
                                                      : length_bytes == 2 ? 126u
                                                                          : 127u));
    for (uint32_t i = length_bytes; i-- > 0;)
        append_frame_byte(head, data_bytes >> (8 * i));
    for (uint32_t i = 0; masked && i < 4; i++)
        append_frame_byte(head, mask >> (24 - 8 * i));
    if (message->type == WS_CLOSE) {
        append_frame_byte(head, (1000 >> 8) ^ (mask >> 24));
        append_frame_byte(head, (1000 & 0xff) ^ (mask >> 16));
    }
    for (uint32_t i = 0; i < 4; i++)
        wire_bytes->fill[i] = (char)(uint8_t)('x' ^ (mask >> (24 - 8 * i)));
}

/* --- Protocol tables -------------------------------------------------------------------------- */

static const struct message_row ws_rows[] = {
    [WS_UPGRADE & 0xff] = {"GET /chat Upgrade", MESSAGE_IS_REQUEST, NULL, serialize_ws_upgrade,
                           "GET /chat HTTP/1.1\r\nHost: "},
    [WS_SWITCHED & 0xff] = {"101 Switching Protocols", MESSAGE_IS_RESPONSE, NULL,
                            serialize_ws_accept, switching_protocols_header},
    [WS_TEXT & 0xff] = {"text", MESSAGE_IS_REQUEST, append_ws_message_number, serialize_ws_frame,
                        "\x1"},
    [WS_DELIVERY & 0xff] = {"text", MESSAGE_IS_RESPONSE, append_ws_message_number,
                            serialize_ws_frame, "\x1"},
    [WS_PING & 0xff] = {"ping", MESSAGE_IS_RESPONSE, NULL, serialize_ws_frame, "\x9"},
    [WS_PONG & 0xff] = {"pong", MESSAGE_IS_REQUEST, NULL, serialize_ws_frame, "\xa"},
    [WS_CLOSE & 0xff] = {"close", MESSAGE_EITHER, NULL, serialize_ws_frame, "\x8"},
    [WS_POSITION & 0xff] = {"position", MESSAGE_IS_RESPONSE, NULL, serialize_ws_frame, "\x1"},
    [WS_ACK & 0xff] = {"ack", MESSAGE_IS_RESPONSE, append_ws_message_number, serialize_ws_frame,
                       "\x1"},
    [WS_CATCH_UP & 0xff] = {"catch-up", MESSAGE_IS_REQUEST, append_history_page, serialize_ws_frame,
                            "\x1"},
    [WS_PAGE & 0xff] = {"page", MESSAGE_IS_RESPONSE, append_history_page, serialize_ws_frame,
                        "\x1"},
    [WS_CONNECT & 0xff] = {"CONNECT", MESSAGE_IS_REQUEST, NULL, serialize_ws_frame, "\x1"},
    [WS_CONNECTED & 0xff] = {"CONNECTED", MESSAGE_IS_RESPONSE, NULL, serialize_ws_frame, "\x1"},
    [WS_HEARTBEAT & 0xff] = {"heartbeat", MESSAGE_EITHER, NULL, serialize_ws_frame, "\x1"},
};

static const struct message_row position_rows[] = {
    [POSITION_ASK & 0xff] = {"GET /position", MESSAGE_IS_REQUEST, NULL, serialize_position_request,
                             "GET /position HTTP/1.1\r\nHost: x\r\nCookie: "},
    [POSITION_AWAIT & 0xff] = {"GET /position?wait", MESSAGE_IS_REQUEST, NULL,
                               serialize_position_request,
                               "GET /position?wait HTTP/1.1\r\nHost: x\r\nCookie: "},
    [POSITION & 0xff] = {"200 position", MESSAGE_IS_RESPONSE, NULL, serialize_position_response,
                         "HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\nContent-Length: 88\r\n"
                         "Server: outage/"},
};

const struct protocol ws_protocol = {PROTOCOL_WEBSOCKET, false, sizeof ws_rows / sizeof ws_rows[0],
                                     ws_rows};
const struct protocol position_protocol = {
    PROTOCOL_POSITION, false, sizeof position_rows / sizeof position_rows[0], position_rows};
