/*
 * Implements proxy_next_upstream, which retries a failed request on another server (TRUTH
 * cures.nginx.*).
 *
 * No server is tried twice. A POST that was already sent is retried only with non_idempotent,
 * because the server may have processed it. Errors and timeouts before the response header count
 * toward max_fails. An HTTP status counts only if the directive lists it, and 403 and 404 never
 * count. The last server's response is forwarded unchanged.
 */
#include "sim/balancer/balancer_state.h"
#include "sim/balancer/error_log.h"

uint32_t next_retries(const struct world *world, uint32_t id)
{
    uint64_t tries = parameter_get(world, id, BALANCER_NEXT_TRIES);
    uint64_t retries = parameter_get(world, id, BALANCER_RETRIES);
    if (balancer_of(world, id)->nginx.next != 0 &&
        !parameter_is_written(world, id, BALANCER_RETRIES))
        retries = BACKENDS_MAX;
    /* nginx has no `retries`, so a reload derives them from the servers that it has now. */
    if (balancer_of(world, id)->nginx.reloads != 0 &&
        retries + 1 < balancer_of(world, id)->backend_count)
        retries = balancer_of(world, id)->backend_count - 1;
    return (uint32_t)(tries != 0 && tries - 1 < retries ? tries - 1 : retries);
}

void next_no_live_upstreams(struct world *world, uint32_t id, uint32_t front)
{
    struct front *f = front_at(world, balancer_of(world, id), front);
    f->server = 0;
    error_log_no_live_upstreams(world, id, f);
    front_fail(world, id, front, 502);
}

static bool upstream_retry_is_allowed(const struct balancer *b, const struct front *f,
                                      uint32_t retry_case, bool sent)
{
    bool is_post = f->request.type == HTTP_REQUEST &&
                   ((f->request.flags & HTTP_FLAG_POST) != 0 || f->request.payload != 0);
    uint32_t needed = retry_case | (sent && is_post ? NEXT_NON_IDEMPOTENT : 0);
    return (b->nginx.next & needed) == needed && (f->flags & FRONT_BEGUN) == 0;
}

static void next_mark_tried(struct front *f)
{
    f->refused[(f->server - 1) / 64] |= UINT64_C(1) << (f->server - 1) % 64;
}

/* Marks the current server as tried. If a retry and an untried server remain, uses up the retry
 * and returns true. */
static bool consume_upstream_try(const struct world *world, uint32_t id, struct front *f)
{
    next_mark_tried(f);
    if (f->tries == 0 || !backends_untried(world, id, f))
        return false;
    f->tries--;
    return true;
}

static void try_next_upstream(struct world *world, uint32_t id, uint32_t front)
{
    struct balancer *b = balancer_of(world, id);
    struct front *f = front_at(world, b, front);
    uint32_t server = backend_pick_untried(world, id, f);
    front_timer_stop(world, f);
    if (server == 0) {
        next_no_live_upstreams(world, id, front);
        return;
    }
    b->retries++;
    b->redispatched += server != f->server;
    f->server = server;
    backend_take(world, id, f, false);
    front_connect(world, id, front);
}

void next_after_failure(struct world *world, uint32_t id, uint32_t front, enum next_failure failure,
                        bool reused)
{
    const struct balancer *b = balancer_of(world, id);
    struct front *f = front_at(world, b, front);
    bool timed_out = failure == FAILURE_UNREACHED || failure == FAILURE_SILENT;
    bool sent = failure == FAILURE_SILENT || failure == FAILURE_CLOSED;
    bool allowed = upstream_retry_is_allowed(b, f, timed_out ? NEXT_TIMEOUT : NEXT_ERROR, sent);

    error_log_failure(world, id, f, failure);
    peer_note_failure(world, id, f);

    /* A failure on a reused connection uses up no retry, so a single server is tried again. */
    if (allowed && reused) {
        if (!peers_is_single(b))
            next_mark_tried(f);
        try_next_upstream(world, id, front);
        return;
    }
    if (allowed && consume_upstream_try(world, id, f))
        try_next_upstream(world, id, front);
    else
        front_fail(world, id, front, timed_out ? 504 : 502);
}

static uint32_t next_case_for_status(uint32_t status)
{
    static const uint16_t statuses[] = {500, 502, 503, 504, 403, 404, 429};
    for (unsigned i = 0; i < sizeof statuses / sizeof *statuses; i++)
        if (statuses[i] == status)
            return (uint32_t)NEXT_HTTP_500 << i;
    return 0;
}

bool next_after_status(struct world *world, uint32_t id, uint32_t front, uint32_t status)
{
    const struct balancer *b = balancer_of(world, id);
    struct front *f = front_at(world, b, front);
    uint32_t retry_case = next_case_for_status(status), back = f->back;
    if (retry_case == 0 || !upstream_retry_is_allowed(b, f, retry_case, true) ||
        !consume_upstream_try(world, id, f))
        return false;
    if (status != 403 && status != 404)
        peer_note_failure(world, id, f);
    f->back = 0;
    back_drop(world, id, back, false);
    try_next_upstream(world, id, front);
    return true;
}
