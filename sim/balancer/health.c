/*
 * Health checks: each server is asked every `inter`; `fall` failures in a row take it out, `rise`
 * successes bring it back.
 *
 * A server is asked for a page (HAProxy's httpchk), a store only has to accept (a check of layer
 * 4), answer PING (redis-check), or say that it is the master (tcp-check expect string
 * role:master). Who is new counts as up, and falls at its first failure (HAProxy: "up, but will
 * fall down"). Without `timeout check`, `inter` is also the check's timeout; the next one comes
 * `inter` after the end of the one before. So a refused server is out after (fall-1) * inter and
 * what was left of the interval, one that is silent after fall * inter more (TRUTH
 * net.lb.failover.*).
 */
#include "sim/balancer/balancer_state.h"
#include "sim/engine/minmax.h"
#include "sim/net/connector.h"
#include "sim/net/resp.h"

#define INFO_BYTES 18u /* info replication\r\n */

static void event_set(struct world *world, uint32_t id, uint32_t place, uint64_t delay_ns)
{
    struct backend *backend = &balancer_of(world, id)->backends[place];
    struct payload payload = {.u32 = {place}};
    world_cancel(world, backend->event);
    backend->checked = 0; /* The new timer also replaces one that expired during a pause. */
    backend->event = world_after(world, delay_ns, id, BALANCER_EVENT_CHECK, &payload);
}

static bool checks(const struct world *world, uint32_t id)
{
    return parameter_get(world, id, BALANCER_CHECK) != 0;
}

/* The first checks of all servers are spread over one interval, so that not all are asked at once.
 */
void health_arm(struct world *world, uint32_t id, uint32_t place)
{
    struct balancer *b = balancer_of(world, id);
    uint64_t inter_ns = parameter_get(world, id, BALANCER_INTER);
    if (!component_at(world, id)->up || !checks(world, id) || b->backends[place].component == 0 ||
        b->backends[place].event != 0)
        return;
    event_set(world, id, place, inter_ns * place / (b->backend_count != 0 ? b->backend_count : 1));
}

static void check_close(struct world *world, uint32_t id, struct backend *backend)
{
    if (backend->check != 0)
        tcp_abort(world, backend->check, id);
    backend->check = 0;
}

static void stand_still(struct world *world, uint32_t id, struct backend *backend)
{
    world_cancel_timer(world, &backend->event);
    backend->checked = 0;
    if (component_at(world, id)->up)
        check_close(world, id, backend);
    backend->check = 0;
}

void health_begin(struct world *world, uint32_t id)
{
    struct balancer *b = balancer_of(world, id);
    b->started_ns = world->now_ns;
    for (uint32_t i = 0; i < b->backend_count; i++) {
        b->backends[i].up = 1;
        b->backends[i].in_a_row = b->backends[i].checked_well = 0;
        b->backends[i].changed_ns = world->now_ns;
        health_arm(world, id, i);
    }
}

void health_end(struct world *world, uint32_t id)
{
    struct balancer *b = balancer_of(world, id);
    for (uint32_t i = 0; i < b->backend_count; i++)
        stand_still(world, id, &b->backends[i]);
}

void health_drop(struct world *world, uint32_t id, uint32_t place)
{
    struct backend *backend = &balancer_of(world, id)->backends[place];
    stand_still(world, id, backend);
    backend->component = 0;
    front_queue_leaves(world, id, place + 1);
}

/* --- what a check says ---------------------------------------------------------------------- */

/* HAProxy's on-marked-down: who hangs on a server that is silent would wait for TCP to give up, and
 * who waits for its answer for as long as timeout_server lets them. */
static void shut_sessions(struct world *world, uint32_t id, uint32_t server)
{
    struct balancer *b = balancer_of(world, id);
    for (uint32_t i = 1; i <= b->fronts.used; i++) {
        const struct front *f = front_at(world, b, i);
        if (f->server != server)
            continue;
        if (f->state == FRONT_TUNNEL)
            front_fail(world, id, i, 503);
        else if (f->state == FRONT_ASKED)
            front_broken(world, id, i, (back_at(world, b, f->back)->flags & BACK_REUSED) != 0);
    }
}

/* refused: what the system said of the check's connection; NULL nothing. */
static void turn(struct world *world, uint32_t id, struct backend *backend, bool up,
                 const char *refused)
{
    struct balancer *b = balancer_of(world, id);
    uint64_t lasted_ns = world->now_ns - backend->changed_ns;
    backend->up = up;
    backend->in_a_row = 0;
    backend->downs += !up;
    backend->down_ns += up ? lasted_ns : 0;
    backend->changed_ns = world->now_ns;
    balancer_log_turn(world, id, backend, refused);
    uint32_t server = (uint32_t)(backend - b->backends) + 1;
    if (up)
        backend_join(b, backend);
    else if (parameter_get(world, id, BALANCER_ON_MARKED_DOWN) == BALANCER_SHUTS_SESSIONS)
        shut_sessions(world, id, server);
    if (!up)
        front_queue_leaves(world, id, server);
    trace(world, id, up ? TRACE_BACKEND_UP : TRACE_BACKEND_DOWN, backend->component,
          backends_up(b));
    front_queue_moves(world, id);
}

static void result(struct world *world, uint32_t id, uint32_t place, enum check_status status,
                   const char *refused)
{
    struct balancer *b = balancer_of(world, id);
    struct backend *backend = &b->backends[place];
    uint64_t needed = parameter_get(world, id, backend->up ? BALANCER_FALL : BALANCER_RISE);
    bool passed = status == CHECK_L4OK || status == CHECK_L7OKD;
    backend->status = status;
    if (backend->up && backend->checked_well == 0)
        needed = 1;
    backend->checked_well |= passed;
    check_close(world, id, backend);
    b->checks_failed += !passed;
    backend->failures += !passed;
    event_set(world, id, place, parameter_get(world, id, BALANCER_INTER));
    if (passed == (backend->up != 0))
        backend->in_a_row = 0;
    else if (++backend->in_a_row >= needed)
        turn(world, id, backend, passed, refused);
}

/* The manual's entry for `timeout check` has this rule. */
static uint64_t health_connect_timeout_ns(const struct world *world, uint32_t id)
{
    const uint64_t inter_ns = parameter_get(world, id, BALANCER_INTER);
    const uint64_t connect_ns = parameter_get(world, id, BALANCER_TIMEOUT_CONNECT);
    if (parameter_get(world, id, BALANCER_TIMEOUT_CHECK) == 0 || connect_ns == 0)
        return inter_ns;
    return min_u64(inter_ns, connect_ns);
}

static void begin(struct world *world, uint32_t id, uint32_t place)
{
    struct backend *backend = &balancer_of(world, id)->backends[place];
    if (!checks(world, id) || backend->component == 0)
        return;
    backend->check_ns = world->now_ns;
    backend->asked = backend->code = 0;
    backend->check = connector_connect_with(world, id, backend->component, NULL);
    if (backend->check == 0) { /* it was removed: nobody has its address */
        result(world, id, place, CHECK_L4CON, "No route to host");
        return;
    }
    tcp_set_cookie(world, backend->check, id, (uint64_t)SOCKET_CHECK << 32 | place);
    event_set(world, id, place, health_connect_timeout_ns(world, id));
}

void health_due(struct world *world, uint32_t id, uint32_t place)
{
    struct backend *backend = &balancer_of(world, id)->backends[place];
    backend->event = 0;
    if (component_at(world, id)->paused) {
        backend->checked = 1;
        return;
    }
    backend->checked = 0;
    if (backend->check != 0)
        result(world, id, place, backend->asked != 0 ? CHECK_L7TOUT : CHECK_L4TOUT, NULL);
    else
        begin(world, id, place);
}

/* What it says when it is asked; the first answer decides. */
static bool answered_well(struct world *world, uint32_t id, uint32_t connection, uint32_t *code)
{
    struct message message;
    while (tcp_receive(world, connection, id, &message)) {
        if (message.type == HTTP_RESPONSE) {
            *code = message.http.status;
            return message.http.status < 400;
        }
        if (message.type == RESP_INFO_HEAD)
            return (message.info.state & RESP_INFO_IS_SLAVE) == 0;
        if (message_protocol(&message) == PROTOCOL_RESP)
            return message.type == RESP_OK;
    }
    return false;
}

/* A page of its own is 1 byte longer than a client's "/small"; no page: connecting is all. */
static bool ask_server(const struct world *world, uint32_t id, struct message *ask)
{
    const char *page = parameter_text(world, id, BALANCER_HTTPCHK);
    bool own = page[0] == '/' && page[1] != 0;
    *ask = (struct message){.bytes = http_request_bytes(HTTP_1_1, HTTP_CLOSE, true) + own,
                            .type = HTTP_REQUEST,
                            .label = HTTP_ROUTE_NONE,
                            .flags = HTTP_FLAG_CLOSE | http_path_flags(page)};
    return page[0] == '/';
}

static bool ask_store(const struct world *world, uint32_t id, struct message *ask)
{
    uint64_t check = parameter_get(world, id, BALANCER_TCP_CHECK);
    bool master = check == BALANCER_WANTS_MASTER;
    *ask = (struct message){.bytes = master ? INFO_BYTES : resp_request_bytes(RESP_PING, 0, 0),
                            .type = master ? RESP_INFO : RESP_PING};
    return check != BALANCER_CONNECTS;
}

/* The connection stands: that may be all it had to do. */
static void ask(struct world *world, uint32_t id, uint32_t place)
{
    struct backend *backend = &balancer_of(world, id)->backends[place];
    struct message message;
    backend->asked = 1;
    if (parameter_get(world, id, BALANCER_TIMEOUT_CHECK) != 0)
        event_set(world, id, place, parameter_get(world, id, BALANCER_TIMEOUT_CHECK));
    bool server = component_at(world, backend->component)->kind == KIND_SERVER;
    if (server ? ask_server(world, id, &message) : ask_store(world, id, &message))
        tcp_send(world, backend->check, id, &message);
    else
        result(world, id, place, CHECK_L4OK, NULL);
}

static const char *refusal_of(const struct world *world, uint32_t connection)
{
    enum tcp_failure failure = tcp_failure(world, connection);
    return failure == TCP_REFUSED    ? "Connection refused"
           : failure == TCP_NO_ROUTE ? "No route to host"
           : failure == TCP_NO_PORT  ? "Cannot assign requested address"
                                     : NULL;
}

void health_socket(struct world *world, uint32_t id, uint32_t place, uint32_t connection,
                   enum socket_event what)
{
    struct backend *backend = &balancer_of(world, id)->backends[place];
    if (backend->check != connection)
        return;
    switch (what) {
    case SOCKET_CONNECTED:
        ask(world, id, place);
        break;
    case SOCKET_READABLE:
        result(world, id, place,
               answered_well(world, id, connection, &backend->code) ? CHECK_L7OKD : CHECK_L7STS,
               NULL);
        break;
    case SOCKET_FAILED:
    case SOCKET_RESET:
        backend->check = 0;
        result(world, id, place, backend->asked != 0 ? CHECK_L7RSP : CHECK_L4CON,
               refusal_of(world, connection));
        break;
    case SOCKET_CLOSED:
        result(world, id, place, CHECK_L7RSP, NULL);
        break;
    default:
        break;
    }
}

/* HAProxy's `disable health`: a server that nobody checks counts as up. */
void health_changed(struct world *world, uint32_t id)
{
    struct balancer *b = balancer_of(world, id);
    for (uint32_t i = 0; i < b->backend_count; i++) {
        struct backend *backend = &b->backends[i];
        if (checks(world, id)) {
            health_arm(world, id, i);
            continue;
        }
        stand_still(world, id, backend);
        if (backend->component != 0 && !backend->up)
            turn(world, id, backend, true, NULL);
    }
}
