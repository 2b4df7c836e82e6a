/*
 * Ends a request that got no response from a backend, either with the balancer's own error page or
 * by closing the connection.
 */
#include "sim/balancer/balancer_state.h"
#include "sim/balancer/access_log.h"
#include "sim/balancer/blocker.h"
#include "sim/net/shell_request.h"

void front_close(struct world *world, uint32_t id, uint32_t front)
{
    const struct front *f = front_at(world, balancer_of(world, id), front);
    if (f->connection != 0)
        stream_reset(world, id, f);
    else
        tcp_close(world, f->socket, id);
    front_drop(world, id, front);
}

void front_answer(struct world *world, uint32_t id, uint32_t front, uint32_t status, bool closes,
                  struct failure_cause cause)
{
    struct balancer *b = balancer_of(world, id);
    struct front *f = front_at(world, b, front);
    b->errors++;
    if (f->server != 0)
        b->backends[f->server - 1].errors++;
    trace(world, id, TRACE_BALANCER_ANSWERED, ws_request_number(&f->request), status);
    if (balancer_is_tcp(world, id) || (f->flags & FRONT_BEGUN) != 0) {
        if (f->connection != 0)
            stream_reset(world, id, f);
        else
            tcp_abort(world, f->socket, id);
        front_drop(world, id, front);
        return;
    }
    struct shell_request *curl = shell_request_of(world, &f->request);
    if (curl != NULL) {
        curl->responder = id;
        curl->is_handshake = false;
    }
    b->responses_5xx += status >= 500;
    uint64_t body = http_error_body_bytes(status);
    access_log_record(world, id, f, status, body);
    struct message response = {.bytes =
                                   (uint32_t)http_response_bytes(HTTP_1_1, status, body, !closes),
                               .type = HTTP_RESPONSE,
                               .flags = (uint16_t)((closes ? HTTP_FLAG_CLOSE : 0) | HTTP_FLAG_LAST),
                               .http = {.number = f->request.http.number,
                                        .body_bytes = body,
                                        .status = status,
                                        .wrote = failure_cause_pack(cause),
                                        .tag = f->request.http.tag}};
    if (f->connection == 0 && !closes &&
        tls_side_send(world, f->socket, id, (enum tls_version)f->tls, &response, false)) {
        front_abandon_request(world, id, front);
        front_rest(world, id, front, true);
        return;
    }
    if (f->connection != 0)
        stream_send(world, id, f, &response);
    else if (!tls_side_send(world, f->socket, id, (enum tls_version)f->tls, &response, true))
        tcp_close(world, f->socket, id);
    front_drop(world, id, front);
}

/* HAProxy closes the connection after a response that it generates itself, whereas nginx keeps
 * it after a 502, 503 or 504. */
void front_fail(struct world *world, uint32_t id, uint32_t front, uint32_t status)
{
    const struct balancer *b = balancer_of(world, id);
    const bool closes =
        !b->nginx.is_active || status < 502 || (front_at(world, b, front)->flags & FRONT_LAST) != 0;
    front_answer(world, id, front, status, closes,
                 balancer_explain_error(world, id, front, status));
}

/* Handles a broken backend connection. If that connection was reused, the client's connection is
 * closed without a response, so the client must retry as it would when a server closes an idle
 * connection (HAProxy http_wait_for_response, abort_keep_alive). */
void front_broken(struct world *world, uint32_t id, uint32_t front, bool reused)
{
    struct front *f = front_at(world, balancer_of(world, id), front);
    if (balancer_of(world, id)->nginx.next != 0 && f->state == FRONT_ASKED) {
        /* shutdown-sessions leaves the backend connection open. Drop it, so that a retry does
         * not end up with two. */
        const uint32_t back = f->back;
        f->back = 0;
        if (back != 0)
            back_drop(world, id, back, true);
        next_after_failure(world, id, front, FAILURE_CLOSED, reused);
        return;
    }
    peer_note_failure(world, id, f);
    if (reused && (f->flags & FRONT_BEGUN) == 0)
        front_close(world, id, front);
    else
        front_fail(world, id, front, 502);
}
