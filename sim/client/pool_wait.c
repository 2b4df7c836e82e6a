/* Handles a client's connection attempts that time out or fail. */
#include "sim/net/failure.h"
#include "sim/client/places.h"

/* Returns the shorter of connect_timeout and `timeout`. */
static uint64_t pool_connect_timeout(const struct world *world, uint32_t id)
{
    uint64_t timeout_ns = parameter_get(world, id, CLIENT_TIMEOUT);
    uint64_t connect_ns = parameter_get(world, id, CLIENT_CONNECT_TIMEOUT);
    return connect_ns != 0 && connect_ns < timeout_ns ? connect_ns : timeout_ns;
}

uint64_t pool_deadline(const struct world *world, uint32_t id)
{
    const struct client *c = client_of(world, id);
    if (client_produces(world, id))
        return produce_deadline(world, id);
    uint64_t connect_timeout_ns = pool_connect_timeout(world, id);
    uint64_t slot_map_deadline_ns = nodes_deadline(world, id, connect_timeout_ns);
    if (c->connecting.first == 0)
        return slot_map_deadline_ns;
    uint64_t connect_deadline_ns =
        place_at(world, c, c->connecting.first)->since_ns + connect_timeout_ns;
    return connect_deadline_ns < slot_map_deadline_ns ? connect_deadline_ns : slot_map_deadline_ns;
}

void pool_turn(struct world *world, uint32_t id)
{
    if (client_publishes(world, id))
        client_of(world, id)->route.node_index++;
}

static void abandon_connection_attempt(struct world *world, uint32_t id, uint32_t index,
                                       enum request_outcome outcome)
{
    struct client *c = client_of(world, id);
    bool in_handshake = outcome == REQUEST_BROKEN || outcome == REQUEST_STATUS;
    failure_log(world, id, &place_at(world, c, index)->on,
                in_handshake ? REFUSED_BROKEN : REFUSED_CONNECT, NULL);
    const enum failure_reason reason =
        outcome == REQUEST_TIMED_OUT ? REASON_NO_RESPONSE : REASON_CLOSED;
    mitigations_note_cause(
        world, id, failure_cause_of_connection(world, id, &place_at(world, c, index)->on, reason));
    c->connect_failures++;
    pool_turn(world, id);
    trace(world, id, TRACE_CONNECT_FAILED, place_at(world, c, index)->on.to, 0);
    pool_close(world, id, index, outcome);
    nodes_ask(world, id);
}

void pool_cancel_connect(struct world *world, uint32_t id, uint32_t place)
{
    struct client *c = client_of(world, id);
    connector_skip_discovery_node(&place_at(world, c, place)->on, &c->route);
    abandon_connection_attempt(world, id, place, REQUEST_TIMED_OUT);
}

void pool_failed(struct world *world, uint32_t id, uint32_t place, enum request_outcome how)
{
    struct client *c = client_of(world, id);
    uint32_t i = place_at(world, c, place)->target;
    const bool has_owner = place_at(world, c, place)->asked.first != 0;
    abandon_connection_attempt(world, id, place, how);
    if (has_owner)
        return;
    struct target *target = target_at(world, c, i);
    uint32_t request = request_pop(world, &target->waiting);
    if (request == 0)
        return;
    target->waiting_count--;
    arrival_users_done(world, id, request_fail(world, id, request, how));
}

/* If `timeout` expired, the waiting request times out by itself. If connect_timeout expired
 * first, the request is failed here. */
void pool_time_out(struct world *world, uint32_t id)
{
    struct client *c = client_of(world, id);
    if (client_produces(world, id)) {
        produce_time_out(world, id);
        return;
    }
    uint64_t connect_timeout_ns = pool_connect_timeout(world, id);
    bool fails_request = connect_timeout_ns < parameter_get(world, id, CLIENT_TIMEOUT);
    for (uint32_t i = c->connecting.first; i != 0; i = c->connecting.first) {
        const struct place *conn = place_at(world, c, i);
        if (conn->since_ns + connect_timeout_ns > world->now_ns)
            break;
        pool_grow_after_lost_syn(world, id, conn);
        connector_skip_discovery_node(&conn->on, &c->route);
        if (fails_request)
            pool_failed(world, id, i, REQUEST_TIMED_OUT);
        else
            abandon_connection_attempt(world, id, i, REQUEST_TIMED_OUT);
    }
    nodes_time_out(world, id, connect_timeout_ns);
}
