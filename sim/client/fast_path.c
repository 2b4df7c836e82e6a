/* Implements the fast path for a client's requests. See fast_path.h. */
#include "sim/client/fast_path.h"

#include "sim/net/resp.h"
#include "sim/client/places.h"
#include "sim/client/pool_idle.h"

/* Calls that started under resilience policies also finish under them, even if the policies have
 * since been turned off. */
static bool fast_path_is_possible(const struct world *world, uint32_t id)
{
    const struct client *c = client_of(world, id);
    bool one_target = c->people.count == 0 && !c->by_slots && !c->nowhere;
    bool asks = !c->is_crowd && !c->publishes && !c->produces && !c->queries;
    return one_target && asks && !c->pools.cures.on && c->pools.cures.calls.count == 0 &&
           parameter_get(world, id, CLIENT_KEEPALIVE) != 0 &&
           parameter_get(world, id, CLIENT_PIPELINE) == 1 &&
           parameter_get(world, id, CLIENT_WAIT) == 0 && !pool_limits_idle_time(world, id);
}

void client_cache_request_settings(struct world *world, uint32_t id)
{
    static const uint16_t types[] = {[CLIENT_SET] = RESP_SET,
                                     [CLIENT_GET] = RESP_GET,
                                     [CLIENT_INCR] = RESP_INCR,
                                     [CLIENT_DEL] = RESP_DEL,
                                     [CLIENT_OP_HTTP] = HTTP_REQUEST};
    uint64_t op = parameter_get(world, id, CLIENT_OP);
    uint32_t bytes = (uint32_t)parameter_get(world, id, CLIENT_VALUE);
    const struct operation *kind_operation = client_operation(op);
    struct asking asking = {.direct = fast_path_is_possible(world, id)};
    if (kind_operation) {
        asking.type = kind_operation->message;
        asking.value_bytes = kind_operation->bytes != 0 ? kind_operation->bytes : bytes;
        asking.writes = kind_operation->writes;
    } else if (op <= CLIENT_OP_HTTP) {
        asking.type = types[op];
        asking.value_bytes = op == CLIENT_SET ? bytes : 0;
        const bool writes = op != CLIENT_GET && op != CLIENT_OP_HTTP;
        asking.is_disposable = writes && parameter_get(world, id, CLIENT_DISPOSABLE) != 0;
        asking.writes = writes && !asking.is_disposable;
        asking.key_offset = (uint32_t)parameter_get(world, id, CLIENT_KEY_OFFSET);
    }
    client_of(world, id)->asking = asking;
    workload_configure(world, id);
}

static inline bool connection_has_outstanding(const struct place *p, uint32_t requests)
{
    return p->state == PLACE_OPEN && p->outstanding == requests &&
           !http_has_streams((enum http_version)p->http);
}

/* --- Sending requests ------------------------------------------------------------------------- */

/* The response to the last request has acknowledged all sent data, except that TLS sends
 * messages of its own. */
static inline bool connection_is_drained(const struct world *world, uint32_t id,
                                         const struct place *p)
{
    return ((p->flags & PLACE_SPOKEN) != 0 && p->tls == TLS_NO) ||
           tcp_unacked(world, p->on.socket, id) == 0;
}

/* Sends the oldest waiting request on the first available connection. */
static void fast_path_send_request(struct world *world, uint32_t id, struct client *c,
                                   struct place *p)
{
    uint32_t place = c->first.roomy.first, request = c->first.waiting.first;
    struct request *r = request_at(world, request);
    row_queue_pop(request_queue_links(world), &c->first.waiting);
    c->first.waiting_count--;
    r->state = REQUEST_ASKED;
    r->place = place;
    row_list_take_out(place_links(world, c), &c->first.roomy, place);
    p->asked = (struct row_list){request, request};
    p->outstanding = 1;
    p->roomy = 0;
    p->flags &= (uint16_t)~PLACE_CUT;
    if (!speak_ask_one(world, id, p, request))
        pool_close(world, id, place, REQUEST_BROKEN);
}

/* Assigns waiting requests to connections. Returns true if none is left waiting and the next
 * available connection, if any, is ready for a request. */
static inline bool fast_path_dispatch(struct world *world, uint32_t id, struct client *c)
{
    while (c->first.roomy.first != 0) {
        struct place *p = place_at(world, c, c->first.roomy.first);
        if (!connection_has_outstanding(p, 0))
            return false;
        if (c->first.waiting.first == 0)
            return true;
        if (quic_is(p->on.socket) || !connection_is_drained(world, id, p))
            return false;
        fast_path_send_request(world, id, c, p);
    }
    return c->first.waiting.first == 0;
}

static inline bool timer_is_early_enough(const struct world *world, uint32_t id,
                                         const struct client *c)
{
    if (c->connecting.first != 0)
        return false;
    return c->open.first == 0 ||
           (c->timer != 0 && c->timer_ns <= request_at(world, c->open.first)->attempt_ns +
                                                parameter_get(world, id, CLIENT_TIMEOUT));
}

void fast_path_settle(struct world *world, uint32_t id)
{
    struct client *c = client_of(world, id);
    if (c->state != CLIENT_RUNNING)
        return;
    if (!fast_path_dispatch(world, id, c))
        pool_settle(world, id);
    else if (!timer_is_early_enough(world, id, c))
        request_arm(world, id);
}

/* --- Receiving responses ---------------------------------------------------------------------- */

/* Returns whether this is a complete, successful response that affects neither the connection
 * nor the user's session. */
static inline bool is_plain_ok(const struct place *p, const struct message *answer)
{
    if (answer->type != HTTP_RESPONSE)
        return answer->type == RESP_OK || answer->type == RESP_NIL || answer->type == RESP_COUNT;
    unsigned flags = answer->flags & (HTTP_FLAG_LAST | HTTP_FLAG_CLOSE | HTTP_FLAG_SESSION);
    return flags == HTTP_FLAG_LAST && answer->http.status < 400 &&
           (http_cookie(answer) == 0 || http_cookie(answer) == p->browser.cookie);
}

static inline bool connection_stays_in_pool(const struct world *world, uint32_t id,
                                            const struct client *c, const struct place *p)
{
    return connection_has_outstanding(p, 1) && !p->roomy &&
           request_at(world, p->asked.first)->wait == 0 &&
           c->first.place_count <= (uint32_t)parameter_get(world, id, CLIENT_CONNECTIONS);
}

static inline void answered(struct world *world, uint32_t id, struct client *c, uint32_t place,
                            const struct message *answer)
{
    struct place *p = place_at(world, c, place);
    uint32_t request = p->asked.first, users = p->answered;
    p->asked = (struct row_list){0, 0};
    p->outstanding = p->answered = 0;
    p->since_ns = world->now_ns;
    p->roomy = 1;
    if (client_thinks(world, id))
        row_list_put_last(place_links(world, c), &c->first.roomy, place);
    else
        row_list_put_first(place_links(world, c), &c->first.roomy, place);
    uint64_t write_position =
        answer->type == HTTP_RESPONSE ? answer->http.wrote : answer->reply.position;
    users += request_ack(world, id, request, p->on.to, write_position);
    if (users != 0)
        arrival_users_done(world, id, users);
}

bool fast_path_readable(struct world *world, uint32_t id, uint32_t socket)
{
    struct client *c = client_of(world, id);
    uint32_t place = quic_is(socket) ? 0 : (uint32_t)tcp_cookie(world, socket, id);
    if (place == 0 || place > c->place_limit || place_at(world, c, place)->on.asks != 0) {
        pool_socket(world, id, socket, SOCKET_READABLE);
        return false;
    }
    bool plain = true;
    struct message message;
    while (place_at(world, c, place)->on.socket == socket &&
           tcp_receive(world, socket, id, &message)) {
        const struct place *p = place_at(world, c, place);
        plain = plain && is_plain_ok(p, &message) && connection_stays_in_pool(world, id, c, p);
        if (plain)
            answered(world, id, c, place, &message);
        else
            pool_handle_message(world, id, place, &message);
    }
    /* A response never makes a deadline earlier. */
    return plain && c->first.waiting.first == 0 && c->first.roomy.first == place;
}
