/*
 * Responses leave: piece by piece, as the kernel takes them.
 *
 * HTTP/1.x: one after the other; the one that ends the connection has the FIN on its last segment.
 * h2: streams take turns, a frame each.  h3: a stream is the kernel's no business, QUIC keeps it.
 */
#include "sim/server/server_state.h"

/* Tomcat counts requests only in Http11Processor, whereas nginx also counts HTTP/2 streams. */
static bool has_requests_left(const struct world *world, uint32_t id, const struct channel *s)
{
    return s->requests < parameter_get(world, id, SERVER_KEEPALIVE_REQUESTS) ||
           ((s->flags & CHANNEL_STREAMS) != 0 &&
            server_stack_is_tomcat(parameter_get(world, id, SERVER_STACK)));
}

/* Http11Processor.statusDropsConnection lists these, because the request may not have been read. */
static bool status_drops_connection(const struct world *world, uint32_t id, const struct channel *s,
                                    uint32_t status)
{
    static const uint16_t statuses[] = {400, 408, 411, 413, 414, 500, 501, 503};
    if (status < 400 || (s->flags & CHANNEL_STREAMS) != 0 ||
        !server_stack_is_tomcat(parameter_get(world, id, SERVER_STACK)))
        return false;
    for (size_t i = 0; i < sizeof statuses / sizeof *statuses; i++)
        if (status == statuses[i])
            return true;
    return false;
}

/* Which of the connection's ends is it?  The request's word, and the server's own limits. */
static bool persists(const struct world *world, uint32_t id, const struct channel *s,
                     const struct job *j, enum http_version version)
{
    struct message request = {.flags =
                                  (uint16_t)((j->flags & ~HTTP_VERSION_BITS) | (unsigned)version)};
    return http_persists(&request) && lifetime_keeps(world, id) &&
           parameter_get(world, id, SERVER_KEEPALIVE_TIMEOUT) != 0 &&
           has_requests_left(world, id, s);
}

static bool is_position(const struct job *j)
{
    return j->status == 200 && (j->type == POSITION_ASK || j->type == POSITION_AWAIT);
}

/* TRUTH ws.handshake.bytes: Tomcat's has a Date. */
static uint64_t switched_bytes(const struct world *world, uint32_t id)
{
    return server_stack_is_tomcat(parameter_get(world, id, SERVER_STACK)) ? WS_SWITCHED_DATE_BYTES
                                                                          : WS_SWITCHED_BYTES;
}

static uint16_t piece_type(const struct job *j)
{
    if (is_position(j))
        return POSITION;
    return j->status == 101 ? WS_SWITCHED : j->begun ? HTTP_BODY : HTTP_RESPONSE;
}

static uint64_t body_bytes(const struct world *world, uint32_t id, uint32_t status)
{
    return status == 101   ? 0
           : status == 200 ? parameter_get(world, id, SERVER_RESPONSE)
                           : http_error_body_bytes(status);
}

static bool sets_session(const struct job *j)
{
    return j->status == 200 && j->type == HTTP_REQUEST && (j->flags & HTTP_FLAG_SESSION) != 0;
}

COLD static void answer_in_pieces(struct world *world, uint32_t id, uint32_t job, uint32_t status)
{
    struct server *v = server_of(world, id);
    struct job *j = job_at(world, v, job);
    struct channel *s = channel_at(world, v, j->channel);
    enum http_version version =
        http_common((enum http_version)(j->flags & HTTP_VERSION_BITS),
                    (enum http_version)parameter_get(world, id, SERVER_HTTP));
    bool open = status == 101 || (persists(world, id, s, j, version) &&
                                  !status_drops_connection(world, id, s, status));
    j->state = JOB_WRITES;
    j->status = (uint16_t)status;
    const bool is_scrape =
        status == 200 && j->type == HTTP_REQUEST && (j->flags & HTTP_FLAG_METRICS) != 0;
    j->body = is_position(j) ? position_of(world, j)
              : is_scrape    ? HTTP_METRICS_BYTES
                             : body_bytes(world, id, status);
    j->left = is_position(j)  ? POSITION_HEAD_BYTES + POSITION_BYTES
              : status == 101 ? switched_bytes(world, id)
                              : http_response_bytes(version, status, j->body, open);
    if (status != 101 || parameter_get(world, id, SERVER_DEFLATE) == 0)
        j->flags &= (uint16_t)~WS_FLAG_DEFLATE; /* The server declines the offer. */
    if ((j->flags & WS_FLAG_DEFLATE) != 0)
        j->left += sizeof WS_DEFLATE_ACCEPT - 1;
    if (sets_session(j))
        j->left += HTTP_SET_SESSION_BYTES;
    v->admission.useless += j->worked && (s->socket == 0 || (s->flags & CHANNEL_ENDED) != 0);
    if (s->socket == 0) {
        work_answered(world, id, job);
        return;
    }
    if (status >= 400)
        v->errors++;
    if (!open)
        s->flags = (uint16_t)(s->flags | CHANNEL_LAST);
    j->begun = 0;
    job_push(world, v, &s->writing, job);
    answer_continue(world, id, j->channel);
}

uint32_t answer_page_bytes(const struct world *world, uint32_t id)
{
    enum http_version newest = (enum http_version)parameter_get(world, id, SERVER_HTTP);
    uint64_t bytes = http_response_bytes(HTTP_1_1, 200, body_bytes(world, id, 200), true);
    bool keeps = parameter_get(world, id, SERVER_KEEPALIVE_TIMEOUT) != 0;
    return http_common(HTTP_1_1, newest) == HTTP_1_1 && keeps && bytes <= HTTP_PIECE_BYTES
               ? (uint32_t)bytes
               : 0;
}

/* The usual page, in one piece, on an HTTP/1.1 connection that stays and has nothing else to say.
 */
static inline bool is_usual(const struct world *world, uint32_t id, const struct server *v,
                            const struct channel *s, const struct job *j)
{
    const unsigned asked =
        HTTP_VERSION_BITS | HTTP_FLAG_CLOSE | HTTP_FLAG_SESSION | HTTP_FLAG_METRICS;
    const unsigned unusual = CHANNEL_ENDED | CHANNEL_LAST | CHANNEL_STREAMS | CHANNEL_FULL;
    return j->type == HTTP_REQUEST && (j->flags & asked) == HTTP_1_1 && v->usual.page_bytes != 0 &&
           v->draining == 0 && s->socket != 0 && (s->flags & unusual) == 0 &&
           s->writing.jobs.first == 0 &&
           s->requests < parameter_get(world, id, SERVER_KEEPALIVE_REQUESTS);
}

void answer_begin(struct world *world, uint32_t id, uint32_t job, uint32_t status)
{
    struct server *v = server_of(world, id);
    struct job *j = job_at(world, v, job);
    const struct channel *s = channel_at(world, v, j->channel);
    if (status == 200 && is_usual(world, id, v, s, j)) {
        enum tls_version tls = (enum tls_version)s->tls;
        uint32_t bytes = v->usual.page_bytes;
        const struct message page = {
            .bytes = tls == TLS_NO ? bytes : (uint32_t)tls_record_bytes(tls, bytes),
            .type = HTTP_RESPONSE,
            .flags = HTTP_FLAG_LAST,
            .http = {.number = j->number,
                     .body_bytes = body_bytes(world, id, 200),
                     .status = 200,
                     .wrote = (uint32_t)j->wrote,
                     .tag = j->tag}};
        j->status = 200;
        if (tcp_send(world, s->socket, id, &page)) {
            work_answered(world, id, job);
            return;
        }
    }
    answer_in_pieces(world, id, job, status);
}

/* The last piece of the last answer: the socket is closed behind it. */
static bool send_last(struct world *world, uint32_t id, const struct channel *s,
                      const struct message *piece)
{
    if (quic_is(s->socket)) {
        bool sent = quic_send(world, s->socket, id, piece);
        quic_close(world, s->socket, id);
        return sent;
    }
    if (s->tls == TLS_NO)
        return tcp_send_last(world, s->socket, id, piece);
    struct message notify = {.bytes = tls_bytes(TLS_CLOSE_NOTIFY, (enum tls_version)s->tls, false),
                             .type = TLS_CLOSE_NOTIFY,
                             .flags = s->tls};
    if (!tcp_send_more(world, s->socket, id, piece))
        return false;
    if (!tcp_send_last(world, s->socket, id, &notify))
        tcp_close(world, s->socket, id); /* the piece took the last room */
    return true;
}

/* Only load shedding returns 503 before a thread has begun the request. */
static uint32_t job_pack_cause(const struct job *job, uint32_t id)
{
    if (job->cause != 0)
        return job->cause;

    bool was_shed = job->status == 503 && !job->worked;
    return failure_cause_pack(
        (struct failure_cause){was_shed ? REASON_REJECTED : REASON_ERROR, id});
}

/* Hands the next piece over; false when the kernel takes no more. */
COLD static bool answer_piece(struct world *world, uint32_t id, uint32_t channel, uint32_t job)
{
    struct server *v = server_of(world, id);
    struct channel *s = channel_at(world, v, channel);
    struct job *j = job_at(world, v, job);
    bool h2 = (s->flags & CHANNEL_STREAMS) != 0;
    uint64_t most = quic_is(s->socket) ? j->left : h2 ? H2_FRAME_BYTES : HTTP_PIECE_BYTES;
    uint64_t bytes = j->left < most ? j->left : most;
    bool ends = bytes == j->left, closes = ends && (s->flags & CHANNEL_LAST) != 0 && s->jobs == 1;
    struct message piece = {
        .bytes = (uint32_t)tls_record_bytes((enum tls_version)s->tls, bytes),
        .type = piece_type(j),
        .flags = (uint16_t)((ends ? HTTP_FLAG_LAST : 0) | (j->flags & WS_FLAG_DEFLATE) |
                            (sets_session(j) ? HTTP_FLAG_SESSION : 0) |
                            ((s->flags & CHANNEL_LAST) != 0 ? HTTP_FLAG_CLOSE : 0)),
        .http = {.number = j->number,
                 .body_bytes = j->body,
                 .status = j->status,
                 .wrote = (uint32_t)j->wrote,
                 .tag = j->tag}};
    http_set_failure(&piece, j->failure);
    if (j->status >= 400)
        piece.http.wrote = job_pack_cause(j, id);
    if (piece.type == POSITION)
        piece.position.move_ns = j->body;
    if (piece.type == WS_SWITCHED && job_opens_stomp(v, j))
        piece.flags |= WS_FLAG_STOMP;
    bool sent =
        closes ? send_last(world, id, s, &piece) : socket_send(world, s->socket, id, &piece);
    if (!sent)
        return false;
    j->begun = 1;
    j->left -= bytes;
    job_pop(world, v, &s->writing);
    if (!ends) {
        job_push(world, v, &s->writing, job); /* h1 has no other: it goes on with the same */
        return true;
    }
    if (j->status == 101)
        channel_upgrade(world, id, channel, job);
    work_answered(world, id, job);
    if (closes)
        channel_drop(world, id, channel);
    return true;
}

void answer_continue(struct world *world, uint32_t id, uint32_t channel)
{
    struct server *v = server_of(world, id);
    for (;;) {
        struct channel *s = channel_at(world, v, channel);
        if (s->socket == 0 || s->writing.jobs.first == 0 || (s->flags & CHANNEL_FULL) != 0)
            return;
        if (answer_piece(world, id, channel, s->writing.jobs.first))
            continue;
        s->flags = (uint16_t)(s->flags | CHANNEL_FULL);
        return;
    }
}
