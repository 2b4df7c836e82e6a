/* Maintains the connections between cluster nodes and detects unresponsive nodes. See mesh.h. */
#include "sim/rabbitmq/mesh.h"

#include "sim/net/connector.h"
#include "sim/net/tcp/tcp.h"
#include "sim/rabbitmq/broker.h"

#define MESH_POLL_NS    SECOND_NS        /* RABBIT_DOWN_PING_INTERVAL */
#define SETUP_NS        (7 * SECOND_NS)  /* net_setuptime */
#define NET_TICKTIME_NS (60 * SECOND_NS) /* net_ticktime */
#define POLLS_PER_TICK  15u              /* Polls per tick, which is a quarter of net_ticktime. */

static struct mesh *mesh_of(const struct world *world, uint32_t id)
{
    return &broker_of(world, id)->mesh;
}

struct mesh_peer *mesh_peer_at(const struct world *world, uint32_t id, uint32_t i)
{
    const struct vector *peers = &mesh_of(world, id)->peers;
    return i >= peers->count ? NULL : vector_at(&world->region, peers, i);
}

struct mesh_peer *mesh_peer(const struct world *world, uint32_t id, uint32_t node)
{
    struct mesh_peer *peer;
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        if (peer->node == node)
            return peer;
    return NULL;
}

static void ensure_mesh_peer(struct world *world, uint32_t id, uint32_t node)
{
    struct mesh_peer *peer = mesh_peer(world, id, node);
    if (peer == NULL)
        peer = vector_push(&world->region, &mesh_of(world, id)->peers, sizeof *peer);
    if (peer != NULL)
        peer->node = node;
}

/* --- Sending ---------------------------------------------------------------------------------- */

bool mesh_send(struct world *world, uint32_t id, const struct mesh_peer *peer,
               const struct message *message)
{
    return peer != NULL && peer->connected != 0 && tcp_send(world, peer->socket, id, message);
}

/* `is_greeting` marks the first message on a new connection. */
static void send_alive_message(struct world *world, uint32_t id, const struct mesh_peer *peer,
                               bool is_greeting)
{
    const struct broker *b = broker_of(world, id);
    struct message alive = amqp_message(AMQP_NODE_ALIVE);
    alive.amqp.key = b->state | (uint64_t)channels_client_count(world, id) << 32;
    alive.amqp.write = b->queue_declared;
    alive.amqp.body_bytes = is_greeting;
    alive.amqp.tag = partition_lost_nodes(world, id);
    mesh_send(world, id, peer, &alive);
}

void mesh_broadcast_state(struct world *world, uint32_t id)
{
    const struct mesh_peer *peer;
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        send_alive_message(world, id, peer, false);
}

/* --- Peer state ------------------------------------------------------------------------------- */

static void update_peer_state(struct world *world, uint32_t id, struct mesh_peer *peer,
                              bool connected, uint32_t reported_state)
{
    const struct broker *b = broker_of(world, id);
    const uint32_t node = peer->node;
    const bool was_up = peer->up != 0, was_running = broker_state_is_running(peer->reported_state);
    const bool lost = !connected && peer->connected != 0;
    const bool up = connected && reported_state == BROKER_UP;
    peer->connected = connected;
    peer->reported_state = reported_state;
    peer->up = up;
    /* Otherwise, one of the two directions is still being opened. */
    peer->state_known |= connected == (reported_state != 0);
    peer->went_down |= was_running && !broker_state_is_running(reported_state) &&
                       broker_state_is_running(b->state);
    if (up != was_up && broker_is_serving(b))
        (up ? tables_node_up : tables_node_down)(world, id, node);
    if (lost)
        partition_on_node_lost(world, id);
    dead_letters_flush(world, id);
    broker_try_finish_boot(world, id);
}

/* Handles a broken connection, and discards the peer's unread messages. If `peer_exited` is set,
 * the peer's process has exited and its kernel closes the remaining connections. Otherwise this
 * node must close them. */
static void handle_peer_connection_lost(struct world *world, uint32_t id, struct mesh_peer *peer,
                                        bool peer_exited)
{
    const uint32_t node = peer->node;
    peer->socket = 0;
    update_peer_state(world, id, peer, false, 0);
    channels_close_from(world, id, node, peer_exited ? NODE_PORT : 0);
}

void mesh_disconnect(struct world *world, uint32_t id, uint32_t node)
{
    struct mesh_peer *peer = mesh_peer(world, id, node);
    if (peer == NULL || peer->socket == 0)
        return;
    tcp_close(world, peer->socket, id);
    handle_peer_connection_lost(world, id, peer, false);
}

/* --- Connections ------------------------------------------------------------------------------ */

/* Abandons an attempt that has lasted `timeout_ns` without a greeting, because a frozen process
 * also accepts connections. */
static void peer_connect(struct world *world, uint32_t id, struct mesh_peer *peer,
                         uint64_t timeout_ns)
{
    static const struct tcp_options options = {.nodelay = true, .port = NODE_PORT};
    if (peer->socket != 0 && peer->reported_state == 0 &&
        peer->connect_started_ns + timeout_ns <= world->now_ns) {
        tcp_close(world, peer->socket, id);
        peer->socket = peer->connected = 0;
        peer->state_known = 1;
    }
    if (peer->socket != 0)
        return;
    peer->socket = connector_connect_with(world, id, peer->node, &options);
    peer->connect_started_ns = world->now_ns;
}

/* Connects to all peers and starts polling. A classic queue's node that has no peers does not
 * poll. */
static void mesh_connect(struct world *world, uint32_t id)
{
    const struct payload generation = life_of(world, id);
    struct mesh *mesh = mesh_of(world, id);
    struct mesh_peer *peer;
    for (uint32_t i = 0; (i = component_next(world, i, KIND_RABBITMQ)) != 0;)
        if (i != id && mesh_same_cluster(world, id, i))
            ensure_mesh_peer(world, id, i);
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        peer_connect(world, id, peer, SETUP_NS);
    if (mesh->generation == generation.u32[0] ||
        (mesh->peers.count == 0 && !raft_is_quorum_node(world, id)))
        return;
    mesh->generation = generation.u32[0];
    world_after(world, MESH_POLL_NS, id, BROKER_EVENT_POLL, &generation);
}

struct mesh_peer *mesh_add_peer(struct world *world, uint32_t id, uint32_t node)
{
    if (mesh_peer(world, id, node) == NULL) {
        ensure_mesh_peer(world, id, node);
        mesh_connect(world, id);
    }
    return mesh_peer(world, id, node);
}

/* Each node's ticks start at a random offset. */
void mesh_start(struct world *world, uint32_t id)
{
    const struct component *component = component_at(world, id);
    struct stream random = stream_of(world->seed, component->name, "nodes");
    if (component->life == 1)
        mesh_of(world, id)->poll_count = (uint32_t)stream_below(&random, POLLS_PER_TICK);
    mesh_connect(world, id);
}

void mesh_reset_peers(struct world *world, uint32_t id)
{
    struct mesh_peer *peer;
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        *peer = (struct mesh_peer){peer->node, .connect_count = peer->connect_count,
                                   .went_down = peer->went_down};
}

/* Runs at every tick, and disconnects the peers that have been silent for four ticks. */
static void disconnect_silent_peers(struct world *world, uint32_t id)
{
    const struct mesh_peer *peer;
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++) {
        if (peer->connected == 0 || peer->received_ns + NET_TICKTIME_NS > world->now_ns)
            continue;
        tables_log(world, id, "** Node ", peer->node, " not responding **");
        mesh_disconnect(world, id, peer->node);
    }
}

void mesh_poll(struct world *world, uint32_t id)
{
    const struct payload generation = life_of(world, id);
    const struct broker *b = broker_of(world, id);
    uint32_t poll_count = ++mesh_of(world, id)->poll_count;
    mesh_connect(world, id);
    if (poll_count % POLLS_PER_TICK == 0)
        disconnect_silent_peers(world, id);
    mesh_broadcast_state(world, id);
    if (raft_is_quorum_node(world, id) && broker_is_serving(b))
        raft_poll(world, id);
    partition_poll(world, id);
    dead_letters_flush(world, id);
    broker_try_finish_boot(world, id);
    world_after(world, MESH_POLL_NS, id, BROKER_EVENT_POLL, &generation);
}

/* --- Receiving -------------------------------------------------------------------------------- */

/* Two nodes are partitioned only if each saw the other go down. A starting node takes the tables
 * of the other, which also ends the partition (mnesia_monitor.erl, detect_inconsistency). */
static void handle_alive_message(struct world *world, uint32_t id, struct mesh_peer *peer,
                                 const struct message *alive)
{
    const uint32_t state = broker_of(world, id)->state, reported_state = (uint32_t)alive->amqp.key;
    const bool is_starting = state == BROKER_WAITING || reported_state == BROKER_WAITING;
    if (amqp_is_greeting(alive) && peer->connected != 0 && peer->reported_state != 0) {
        /* The peer is reconnecting, so the previous connection has broken. */
        mesh_disconnect(world, id, peer->node);
        return;
    }
    if (broker_state_is_running(state) && broker_state_is_running(reported_state) &&
        (is_starting || !partition_contains_node(world, id, alive->amqp.tag)))
        peer->went_down = 0;
    peer->clients = (uint32_t)(alive->amqp.key >> 32);
    peer->partitioned_from = alive->amqp.tag;
    peer->queue_declared = (uint32_t)alive->amqp.write;
    update_peer_state(world, id, peer, peer->connected != 0, reported_state);
}

void mesh_handle_message(struct world *world, uint32_t id, uint32_t from,
                         const struct message *message)
{
    struct mesh_peer *peer = mesh_add_peer(world, id, from);
    if (peer == NULL)
        return;
    if (peer->connected == 0)
        peer_connect(world, id, peer, MESH_POLL_NS);
    peer->received_ns = world->now_ns;
    if (message->type == AMQP_NODE_ALIVE)
        handle_alive_message(world, id, peer, message);
    else if (message->type == AMQP_NODE_AUTOHEAL)
        partition_handle_message(world, id, message);
    else if (message->type == AMQP_NODE_TABLE || message->type == AMQP_NODE_CHECK_PARTITION)
        tables_handle_message(world, id, peer, message);
    else if (raft_is_quorum_node(world, id) && broker_is_serving(broker_of(world, id)))
        raft_handle_message(world, id, peer, message);
}

bool mesh_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event event)
{
    struct mesh_peer *peer = NULL;
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL && peer->socket != socket; i++)
        ;
    if (socket == 0 || peer == NULL)
        return false;
    switch (event) {
    case SOCKET_CONNECTED:
        peer->connected = 1;
        peer->connect_count++;
        peer->received_ns = world->now_ns;
        send_alive_message(world, id, peer, true);
        update_peer_state(world, id, peer, true, peer->reported_state);
        break;
    case SOCKET_CLOSED:
        tcp_close(world, socket, id);
        handle_peer_connection_lost(world, id, peer, true);
        break;
    case SOCKET_FAILED:
    case SOCKET_RESET:
        handle_peer_connection_lost(world, id, peer, event == SOCKET_FAILED);
        break;
    case SOCKET_WRITABLE:
        queue_process(world, id);
        break;
    default:
        break;
    }
    return true;
}
