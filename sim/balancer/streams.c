/*
 * Terminates HTTP/2 from clients, where one connection carries many concurrent requests as streams.
 *
 * Each stream has its own struct front, which shares the socket of the connection's front. A stream
 * is therefore balanced, retried and answered like any other request, except that the connection
 * stays open when it ends. Backends are called over HTTP/1.1 (HAProxy: bind ... ssl alpn
 * h2,http/1.1). A client may also send the HTTP/2 preface without TLS, which HAProxy accepts unless
 * option disable-h2-upgrade is set.
 */
#include "sim/balancer/balancer_state.h"
#include "sim/net/payload.h"

#define RESET_BYTES 13u /* RST_STREAM: RFC 9113 6.4 */

bool stream_message(struct world *world, uint32_t id, uint32_t front, const struct message *message)
{
    struct front *f = front_at(world, balancer_of(world, id), front);
    if (message->type == HTTP_PREFACE) {
        const struct message settings = {
            .bytes = H2_SETTINGS_BYTES, .type = HTTP_PREFACE, .flags = HTTP_2};
        f->flags = (uint16_t)(f->flags | FRONT_STREAMS);
        workers_idle(world, id, front, false);
        tls_side_send(world, f->socket, id, (enum tls_version)f->tls, &settings, false);
    } else if ((f->flags & FRONT_STREAMS) != 0 && message->type == HTTP_REQUEST) {
        stream_begin(world, id, front, message);
    } else if ((f->flags & FRONT_STREAMS) == 0 || message->type != HTTP_SETTINGS_ACK) {
        return false;
    }
    front_note(world, id, front); /* More messages may be waiting. */
    return true;
}

void stream_begin(struct world *world, uint32_t id, uint32_t front, const struct message *message)
{
    struct balancer *b = balancer_of(world, id);
    uint32_t stream = rows_take(&world->region, &b->fronts, sizeof(struct front));
    if (stream == 0)
        return; /* The region is full, so the simulation stops. */
    struct front *connection = front_at(world, b, front);
    connection->streams++;
    front_timer_stop(world, connection);
    struct front *f = front_at(world, b, stream);
    *f = (struct front){.socket = connection->socket,
                        .state = FRONT_IDLE,
                        .flags = FRONT_SECURE,
                        .address = connection->address,
                        .tls = connection->tls,
                        .connection = front,
                        .request = *message};
    f->request.flags = (uint16_t)((message->flags & ~HTTP_VERSION_BITS) | HTTP_1_1);
    f->request.bytes = http_request_bytes(HTTP_1_1, HTTP_NO_HEADER, true);
    payload_keep(world, message);
    front_begin(world, id, stream);
}

/* Converts part of a backend's HTTP/1.1 response to HTTP/2 frames and sends it. The size
 * includes the headers and 9 bytes of framing per 8 KiB. */
bool stream_send(struct world *world, uint32_t id, const struct front *f,
                 const struct message *piece)
{
    struct message frames = *piece;
    uint64_t body_bytes = piece->bytes, header_bytes = http_response_bytes(HTTP_2, 200, 0, true);
    uint32_t status = (uint32_t)piece->http.status;
    if (piece->type == HTTP_RESPONSE) {
        bool keep_alive = (piece->flags & HTTP_FLAG_CLOSE) == 0;
        uint64_t total_bytes =
            http_response_bytes(HTTP_1_1, status, piece->http.body_bytes, keep_alive);
        body_bytes -= total_bytes - piece->http.body_bytes;
    }
    frames.bytes = (uint32_t)(http_response_bytes(HTTP_2, status, body_bytes, true) -
                              (piece->type == HTTP_RESPONSE ? 0 : header_bytes));
    frames.flags =
        (uint16_t)((piece->flags & ~(HTTP_VERSION_BITS | HTTP_FLAG_CLOSE)) | (unsigned)HTTP_2);
    return tls_side_send(world, f->socket, id, (enum tls_version)f->tls, &frames, false);
}

void stream_reset(struct world *world, uint32_t id, const struct front *f)
{
    const struct message reset = {
        .bytes = RESET_BYTES,
        .type = HTTP_BODY,
        .flags = HTTP_2 | HTTP_FLAG_LAST,
        .http = {.number = f->request.http.number, .status = 502, .tag = f->request.http.tag}};
    tls_side_send(world, f->socket, id, (enum tls_version)f->tls, &reset, false);
}

void streams_note_end(struct world *world, uint32_t id, uint32_t front)
{
    struct front *connection = front_at(world, balancer_of(world, id), front);
    connection->flags = (uint16_t)(connection->flags | FRONT_KEPT);
    if (--connection->streams == 0 && connection->socket != 0)
        timeouts_await_request(world, id, front);
}

void streams_drop(struct world *world, uint32_t id, uint32_t front)
{
    const struct balancer *b = balancer_of(world, id);
    for (uint32_t i = 1; i <= b->fronts.used; i++) {
        const struct front *f = front_at(world, b, i);
        if (f->connection == front && f->socket != 0)
            front_drop(world, id, i);
    }
}

void streams_note(struct world *world, uint32_t id, uint32_t front)
{
    const struct balancer *b = balancer_of(world, id);
    for (uint32_t i = 1; i <= b->fronts.used; i++) {
        const struct front *f = front_at(world, b, i);
        if (f->connection == front && f->socket != 0 &&
            (f->state == FRONT_ASKED || f->state == FRONT_FLUSHES))
            front_note(world, id, i);
    }
}
