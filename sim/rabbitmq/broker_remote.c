/*
 * Forwards traffic to a classic queue that another broker in the cluster hosts.
 *
 * Messages published here are forwarded to the queue's broker, and their confirms are relayed back.
 * A consumer here becomes a consumer there, and its deliveries and acks pass through this broker.
 * While the queue's broker is down, the queue is missing from this node's tables (mnesia_tables.c),
 * so publishes are confirmed and then discarded, and consumers are refused
 * (rabbit.classic-cluster.1).
 */
#include "sim/net/connector.h"
#include "sim/net/tcp/tcp.h"
#include "sim/rabbitmq/broker.h"

/* A forwarded publish whose confirm must be relayed back. `channel` is 0 in a free slot. */
struct forwarded_publish {
    uint32_t next; /* Links the free slots. */
    uint32_t channel, serial;
    uint32_t unused;
    uint64_t tag, write;
};

static struct forwarded_publish *forwarded_publish_at(const struct world *world,
                                                      const struct broker *b, uint32_t slot)
{
    return rows_at(&world->region, &b->forwarded, sizeof(struct forwarded_publish), slot);
}

/* --- Connections to the queue's broker -------------------------------------------------------- */

/* Opens a connection that accepts messages immediately, because it stands in for the single
 * existing connection between two nodes. */
static uint32_t connect_to_queue_host(struct world *world, uint32_t id,
                                      const struct message *first_message)
{
    uint32_t root = raft_root(world, id);
    /* The queue's broker may have been removed. */
    uint32_t socket = root == id ? 0 : connector_connect(world, id, root);
    if (socket == 0)
        return 0;
    message_tracking_open(world, socket);
    tcp_send(world, socket, id, first_message);
    return socket;
}

void remote_connection_abandoned(struct world *world, uint32_t id, uint32_t socket)
{
    uint32_t peer = tcp_peer(world, socket, id);
    const struct broker *b = peer != 0 && component_at(world, peer)->kind == KIND_RABBITMQ
                                 ? broker_of(world, peer)
                                 : NULL;
    for (uint32_t i = 1; b != NULL && i <= b->channels.count; i++)
        if (channel_at(world, b, i)->socket == socket)
            /* The other broker is still reading, and will report the end of the connection
             * itself. */
            return;
    message_tracking_reader_closed(world, socket, MESSAGE_TRACKING_TO_BROKER);
}

static void relay_confirm(struct world *world, uint32_t id, const struct message *received)
{
    struct broker *b = broker_of(world, id);
    uint32_t slot = (uint32_t)received->amqp.tag;
    if (slot == 0 || slot > b->forwarded.used || forwarded_publish_at(world, b, slot)->channel == 0)
        return;
    const struct forwarded_publish *p = forwarded_publish_at(world, b, slot);
    const struct confirm confirm = {p->channel, p->serial, p->tag, p->write, 0};
    rows_give(&world->region, &b->forwarded, sizeof *p, slot);
    channels_send_confirm(world, id, &confirm, (enum amqp_type)received->type);
}

/* Nacks every unconfirmed publish, because its outcome is unknown. */
static void handle_host_connection_lost(struct world *world, uint32_t id)
{
    struct broker *b = broker_of(world, id);
    remote_connection_abandoned(world, id, b->host_socket);
    b->host_socket = 0;
    for (uint32_t slot = 1; slot <= b->forwarded.used; slot++) {
        struct message nack = amqp_message(AMQP_NACK);
        nack.amqp.tag = slot;
        relay_confirm(world, id, &nack);
    }
    b->flow_blocked = 0;
    channels_resume_reading(world, id);
}

/* --- Publishers ------------------------------------------------------------------------------- */

/* Discards a message that has no bound queue. The message is still confirmed. */
static void discard_unrouted_publish(struct world *world, uint32_t id,
                                     const struct confirm *confirm, const struct message *message,
                                     bool tracked)
{
    struct broker *b = broker_of(world, id);
    if (!tracked)
        message_tracking_publish(world, raft_root(world, id), message->amqp.write);
    message_tracking_drop(world, message->amqp.write, LOST_UNROUTED);
    b->dropped++;
    trace(world, id, TRACE_QUEUE_DROPPED, message->amqp.write, trace_lost(0, LOST_UNROUTED, 0));
    if (confirm->channel != 0)
        channels_send_confirm(world, id, confirm, AMQP_CONFIRM);
}

void remote_publish(struct world *world, uint32_t id, uint32_t channel,
                    const struct message *message, bool tracked)
{
    struct broker *b = broker_of(world, id);
    const struct channel *c = channel_at(world, b, channel);
    const struct message select = amqp_message(AMQP_SELECT);
    bool wants_confirm = (c->flags & CHANNEL_CONFIRMS) != 0 && (message->flags & AMQP_NO_ACK) == 0;
    const struct confirm confirm = {wants_confirm ? channel : 0, c->serial, message->amqp.tag,
                                    message->amqp.write, 0};
    struct message forwarded = *message;
    if (b->queue_declared != 0 && b->host_socket == 0)
        b->host_socket = connect_to_queue_host(world, id, &select);
    if (b->queue_declared == 0 || b->host_socket == 0) {
        discard_unrouted_publish(world, id, &confirm, message, tracked);
        return;
    }
    if ((message->flags & AMQP_HAS_DEATHS) == 0)
        forwarded.amqp.tag = wants_confirm ? rows_take(&world->region, &b->forwarded,
                                                       sizeof(struct forwarded_publish))
                                           : 0;
    if (wants_confirm && forwarded.amqp.tag != 0)
        *forwarded_publish_at(world, b, (uint32_t)forwarded.amqp.tag) = (struct forwarded_publish){
            0, channel, c->serial, 0, message->amqp.tag, message->amqp.write};
    forwarded.flags |= wants_confirm ? 0 : AMQP_NO_ACK;
    tcp_send(world, b->host_socket, id, &forwarded);
    if (tracked)
        message_tracking_sent(world, b->host_socket, MESSAGE_TRACKING_TO_BROKER,
                              message->amqp.write);
    /* Stop reading from publishers while the send buffer is full. */
    b->flow_blocked = !tcp_writable(world, b->host_socket, id);
}

static bool handle_host_socket_event(struct world *world, uint32_t id, enum socket_event event)
{
    struct broker *b = broker_of(world, id);
    const uint32_t socket = b->host_socket;
    struct message received;
    switch (event) {
    case SOCKET_READABLE:
        while (tcp_receive(world, socket, id, &received))
            if (received.type == AMQP_CONFIRM || received.type == AMQP_NACK)
                relay_confirm(world, id, &received);
        break;
    case SOCKET_WRITABLE:
        b->flow_blocked = 0;
        channels_resume_reading(world, id);
        break;
    case SOCKET_CLOSED:
        handle_host_connection_lost(world, id);
        tcp_close(world, socket, id);
        break;
    case SOCKET_FAILED:
    case SOCKET_RESET:
        handle_host_connection_lost(world, id);
        break;
    default:
        break;
    }
    return true;
}

/* --- Consumers -------------------------------------------------------------------------------- */

static void close_consumer_channel(struct world *world, uint32_t id, uint32_t channel)
{
    struct channel *c = channel_at(world, broker_of(world, id), channel);
    const struct message close = amqp_message(AMQP_CLOSE);
    c->flags |= CHANNEL_CLOSED;
    tcp_send(world, c->socket, id, &close);
}

void remote_consume(struct world *world, uint32_t id, uint32_t channel)
{
    struct broker *b = broker_of(world, id);
    struct channel *c = channel_at(world, b, channel);
    struct message consume = amqp_message(AMQP_CONSUME);
    consume.amqp.tag = c->prefetch;
    consume.amqp.key = c->consumer_count;
    consume.flags = (c->flags & CHANNEL_NO_ACK) != 0 ? AMQP_NO_ACK : 0;
    if (b->queue_declared != 0)
        c->relay_socket = connect_to_queue_host(world, id, &consume);
    /* This is RabbitMQ's 404: the home node of the queue is down or inaccessible. */
    if (c->relay_socket == 0)
        close_consumer_channel(world, id, channel);
}

void remote_forward_ack(struct world *world, uint32_t id, uint32_t channel,
                        const struct message *ack)
{
    uint32_t relay = channel_at(world, broker_of(world, id), channel)->relay_socket;
    if (relay != 0)
        tcp_send(world, relay, id, ack);
}

/* Relays deliveries from the queue's broker to the local consumer until its send buffer is full. */
void remote_relay_deliveries(struct world *world, uint32_t id, uint32_t channel)
{
    const struct channel *c = channel_at(world, broker_of(world, id), channel);
    struct message message;
    while (c->relay_socket != 0 && tcp_writable(world, c->socket, id) &&
           tcp_receive(world, c->relay_socket, id, &message)) {
        if (message.type == AMQP_CLOSE)
            close_consumer_channel(world, id, channel);
        if (message.type != AMQP_DELIVER)
            continue;
        message_tracking_received(world, c->relay_socket, MESSAGE_TRACKING_TO_WORKER,
                                  message.amqp.write);
        tcp_send(world, c->socket, id, &message);
        message_tracking_sent(world, c->socket, MESSAGE_TRACKING_TO_WORKER, message.amqp.write);
    }
}

void remote_close_relay(struct world *world, uint32_t id, uint32_t channel)
{
    struct channel *c = channel_at(world, broker_of(world, id), channel);
    if (c->relay_socket == 0)
        return;
    message_tracking_reader_closed(world, c->relay_socket, MESSAGE_TRACKING_TO_WORKER);
    tcp_close(world, c->relay_socket, id);
    c->relay_socket = 0;
}

static bool handle_relay_socket_event(struct world *world, uint32_t id, uint32_t channel,
                                      enum socket_event event)
{
    struct channel *c = channel_at(world, broker_of(world, id), channel);
    switch (event) {
    case SOCKET_READABLE:
        remote_relay_deliveries(world, id, channel);
        break;
    case SOCKET_CLOSED:
        remote_close_relay(world, id, channel);
        close_consumer_channel(world, id, channel);
        break;
    case SOCKET_FAILED:
    case SOCKET_RESET:
        message_tracking_reader_closed(world, c->relay_socket, MESSAGE_TRACKING_TO_WORKER);
        c->relay_socket = 0;
        close_consumer_channel(world, id, channel);
        break;
    default:
        break;
    }
    return true;
}

bool remote_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event event)
{
    const struct broker *b = broker_of(world, id);
    if (socket == 0)
        return false;
    if (socket == b->host_socket)
        return handle_host_socket_event(world, id, event);
    for (uint32_t i = 1; i <= b->channels.count; i++)
        if (channel_at(world, b, i)->relay_socket == socket)
            return handle_relay_socket_event(world, id, i, event);
    return false;
}

void remote_on_host_down(struct world *world, uint32_t id)
{
    const struct broker *b = broker_of(world, id);
    const uint32_t host_socket = b->host_socket;
    if (host_socket != 0) {
        handle_host_connection_lost(world, id);
        tcp_close(world, host_socket, id);
    }
    for (uint32_t i = 1; i <= b->channels.count; i++) {
        if (channel_at(world, b, i)->relay_socket == 0)
            continue;
        remote_close_relay(world, id, i);
        close_consumer_channel(world, id, i);
    }
}

void remote_clear(struct world *world, uint32_t id)
{
    struct broker *b = broker_of(world, id);
    for (uint32_t i = 1; i <= b->channels.count; i++)
        if (channel_at(world, b, i)->relay_socket != 0)
            message_tracking_reader_closed(world, channel_at(world, b, i)->relay_socket,
                                           MESSAGE_TRACKING_TO_WORKER);
    rows_clear(&world->region, &b->forwarded, sizeof(struct forwarded_publish));
    b->host_socket = 0;
}
