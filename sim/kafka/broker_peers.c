/*
 * Manages a broker's outbound connections to the other brokers, which carry fetches, heartbeats,
 * controller votes and their responses.
 */
#include "sim/engine/hot.h"
#include "sim/kafka/broker.h"
#include "sim/machine/machine.h"
#include "sim/net/connector.h"
#include "sim/net/tcp/tcp.h"

#define PEER_RESPONSE_CPU_NS        (20 * US_NS) /* CPU time to process one response */
#define RETRY_NS                    (100 * MS_NS)
#define QUORUM_REQUEST_TIMEOUT_NS   (2 * SECOND_NS)  /* controller.quorum.request.timeout.ms */
#define CONNECTION_SETUP_TIMEOUT_NS (10 * SECOND_NS) /* socket.connection.setup.timeout.ms */

uint32_t peers_find(const struct world *world, uint32_t id, uint32_t component)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    for (uint32_t i = 1; component != 0 && i <= b->peers.count; i++)
        if (kafka_broker_peer_at(world, b, i)->component == component)
            return i;
    return 0;
}

static void kafka_peer_connect(struct world *world, uint32_t id, uint32_t number)
{
    struct kafka_broker_peer *peer =
        kafka_broker_peer_at(world, kafka_broker_of(world, id), number);
    peer->socket = connector_connect(world, id, peer->component);
    peer->generation = component_at(world, peer->component)->life;
    peer->up = peer->is_fetching = 0;
    peer->wait_start_ns = world->now_ns;
}

COLD static void kafka_peer_disconnect(struct world *world, uint32_t id, uint32_t number)
{
    struct kafka_broker_peer *peer =
        kafka_broker_peer_at(world, kafka_broker_of(world, id), number);
    if (peer->socket != 0)
        tcp_close(world, peer->socket, id);
    peer->socket = peer->up = peer->is_fetching = 0;
    peer->retry_ns = world->now_ns + RETRY_NS;
}

static void peer_drop(struct world *world, uint32_t id, uint32_t number)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    kafka_peer_disconnect(world, id, number);
    *kafka_broker_peer_at(world, b, number) = *kafka_broker_peer_at(world, b, b->peers.count);
    *kafka_broker_peer_at(world, b, b->peers.count) = (struct kafka_broker_peer){0};
    b->peers.count--;
}

void peers_connect_all(struct world *world, uint32_t id)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    for (uint32_t i = b->peers.count; i > 0; i--) {
        const struct kafka_broker_peer *peer = kafka_broker_peer_at(world, b, i);
        const struct component *other = component_at(world, peer->component);
        if (other->kind != KIND_KAFKA || other->order != peer->order)
            peer_drop(world, id, i); /* The peer was removed from the cluster. */
    }
    for (uint32_t i = 0; (i = kafka_broker_next(world, id, i)) != 0;) {
        if (i == id || peers_find(world, id, i) != 0)
            continue;
        struct kafka_broker_peer *peer = vector_push(&world->region, &b->peers, sizeof *peer);
        if (peer == NULL)
            return;
        *peer = (struct kafka_broker_peer){.component = i,
                                           .order = component_at(world, i)->order,
                                           .last_response_ns = world->now_ns,
                                           .last_heartbeat_ns = world->now_ns};
    }
    for (uint32_t i = 1; i <= b->peers.count; i++) {
        const struct kafka_broker_peer *peer = kafka_broker_peer_at(world, b, i);
        uint64_t timeout_ns =
            peer->up != 0 ? QUORUM_REQUEST_TIMEOUT_NS : CONNECTION_SETUP_TIMEOUT_NS;
        if (peer->socket != 0 && peer->wait_start_ns != TIME_NEVER &&
            peer->wait_start_ns + timeout_ns <= world->now_ns)
            kafka_peer_disconnect(world, id, i);
        if (peer->socket == 0 && peer->retry_ns <= world->now_ns)
            kafka_peer_connect(world, id, i);
    }
}

void peers_clear(struct world *world, uint32_t id)
{
    vector_clear(&world->region, &kafka_broker_of(world, id)->peers);
}

void peers_reconnect_if_stale(struct world *world, uint32_t id, uint32_t component)
{
    uint32_t number = peers_find(world, id, component);
    if (number == 0)
        return;
    const struct kafka_broker_peer *peer =
        kafka_broker_peer_at(world, kafka_broker_of(world, id), number);
    if (peer->up != 0 && peer->generation == component_at(world, component)->life)
        return;
    if (peer->up == 0 && peer->socket != 0 && peer->wait_start_ns + SECOND_NS > world->now_ns)
        return; /* A connection attempt has only just started. */
    kafka_peer_disconnect(world, id, number);
    kafka_peer_connect(world, id, number);
}

bool peers_send(struct world *world, uint32_t id, uint32_t number, const struct message *message)
{
    struct kafka_broker_peer *peer =
        kafka_broker_peer_at(world, kafka_broker_of(world, id), number);
    if (peer->up == 0 || !tcp_send(world, peer->socket, id, message))
        return false;
    if (peer->wait_start_ns == TIME_NEVER && message->type != KAFKA_ALTER_PARTITION &&
        message->type != KAFKA_BROKER_HEARTBEAT)
        peer->wait_start_ns = world->now_ns;
    return true;
}

/* --- Socket events ---------------------------------------------------------------------------- */

static uint32_t kafka_peer_by_socket(const struct world *world, const struct kafka_broker *b,
                                     uint32_t socket)
{
    for (uint32_t i = 1; socket != 0 && i <= b->peers.count; i++)
        if (kafka_broker_peer_at(world, b, i)->socket == socket)
            return i;
    return 0;
}

static void schedule_peer_responses(struct world *world, uint32_t id, uint32_t socket)
{
    uint32_t waiting = tcp_waiting(world, socket, id);
    const struct payload payload = {.u32 = {socket, waiting}};
    if (waiting != 0)
        cpu_run(world, id, waiting * PEER_RESPONSE_CPU_NS, KAFKA_BROKER_EVENT_PEER_RESPONSES,
                &payload);
}

void peers_process_responses(struct world *world, uint32_t id, const struct payload *payload)
{
    struct message message;
    for (uint32_t i = 0; i < payload->u32[1]; i++) {
        const struct kafka_broker *b = kafka_broker_of(world, id);
        uint32_t number = kafka_peer_by_socket(world, b, payload->u32[0]);
        if (number == 0 || !tcp_receive(world, payload->u32[0], id, &message))
            return;
        kafka_broker_peer_at(world, b, number)->wait_start_ns =
            kafka_broker_peer_at(world, b, number)->is_fetching != 0 &&
                    message.type != KAFKA_FETCH_RESPONSE
                ? world->now_ns
                : TIME_NEVER;
        if (message.type == KAFKA_FETCH_RESPONSE)
            follower_handle_response(world, id, number, &message);
        else
            quorum_handle_response(world, id, number, &message);
    }
}

bool peers_on_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event event)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    uint32_t number = kafka_peer_by_socket(world, b, socket);
    if (number == 0)
        return false;
    struct kafka_broker_peer *peer = kafka_broker_peer_at(world, b, number);
    switch (event) {
    case SOCKET_CONNECTED:
        peer->up = peer->needs_full_fetch = 1;
        peer->is_follow_set_valid = 0;
        peer->wait_start_ns = TIME_NEVER;
        /* If this broker is the controller, it sends the metadata on its next tick. */
        b->append_ns = 0;
        follower_fetch(world, id, number);
        break;
    case SOCKET_READABLE:
        schedule_peer_responses(world, id, socket);
        break;
    case SOCKET_CLOSED:
        kafka_peer_disconnect(world, id, number);
        break;
    case SOCKET_FAILED:
    case SOCKET_RESET:
        peer->socket = 0;
        kafka_peer_disconnect(world, id, number);
        break;
    default:
        break;
    }
    return true;
}
