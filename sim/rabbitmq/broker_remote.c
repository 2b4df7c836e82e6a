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
struct passed {
    uint32_t next; /* Links the free slots. */
    uint32_t channel, serial;
    uint32_t unused;
    uint64_t tag, write;
};

static struct passed *passed_at(const struct world *world, const struct broker *b, uint32_t passed)
{
    return rows_at(&world->region, &b->passed, sizeof(struct passed), passed);
}

/* --- Connections to the queue's broker -------------------------------------------------------- */

/* Opens a connection that accepts messages immediately, because it stands in for the single
 * existing connection between two nodes. */
static uint32_t connect_to_queue_home(struct world *world, uint32_t id, const struct message *first)
{
    uint32_t root = raft_root(world, id);
    /* The queue's broker may have been removed. */
    uint32_t socket = root == id ? 0 : connector_connect(world, id, root);
    if (socket == 0)
        return 0;
    message_tracking_open(world, socket);
    tcp_send(world, socket, id, first);
    return socket;
}

void remote_connection_abandoned(struct world *world, uint32_t id, uint32_t socket)
{
    uint32_t to = tcp_peer(world, socket, id);
    const struct broker *b =
        to != 0 && component_at(world, to)->kind == KIND_RABBITMQ ? broker_of(world, to) : NULL;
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
    uint32_t row = (uint32_t)received->amqp.tag;
    if (row == 0 || row > b->passed.used || passed_at(world, b, row)->channel == 0)
        return;
    const struct passed *p = passed_at(world, b, row);
    const struct confirm to = {p->channel, p->serial, p->tag, p->write, 0};
    rows_give(&world->region, &b->passed, sizeof *p, row);
    channels_send_confirm(world, id, &to, (enum amqp_type)received->type);
}

/* Nacks every unconfirmed publish, because its outcome is unknown. */
static void home_lost(struct world *world, uint32_t id)
{
    struct broker *b = broker_of(world, id);
    remote_connection_abandoned(world, id, b->home);
    b->home = 0;
    for (uint32_t row = 1; row <= b->passed.used; row++) {
        struct message nack = amqp_message(AMQP_NACK);
        nack.amqp.tag = row;
        relay_confirm(world, id, &nack);
    }
    b->starved = 0;
    channels_resume_reading(world, id);
}

/* --- Publishers ------------------------------------------------------------------------------- */

/* Discards a message that has no bound queue. The message is still confirmed. */
static void discard_unrouted_publish(struct world *world, uint32_t id, const struct confirm *to,
                                     const struct message *what, bool tracked)
{
    struct broker *b = broker_of(world, id);
    if (!tracked)
        message_tracking_publish(world, raft_root(world, id), what->amqp.write);
    message_tracking_drop(world, what->amqp.write, LOST_UNROUTED);
    b->dropped++;
    trace(world, id, TRACE_QUEUE_DROPPED, what->amqp.write, trace_lost(0, LOST_UNROUTED, 0));
    if (to->channel != 0)
        channels_send_confirm(world, id, to, AMQP_CONFIRM);
}

void remote_publish(struct world *world, uint32_t id, uint32_t channel, const struct message *what,
                    bool tracked)
{
    struct broker *b = broker_of(world, id);
    const struct channel *c = channel_at(world, b, channel);
    const struct message select = amqp_message(AMQP_SELECT);
    bool wants_confirm = (c->flags & CHANNEL_CONFIRMS) != 0 && (what->flags & AMQP_NO_ACK) == 0;
    const struct confirm to = {wants_confirm ? channel : 0, c->serial, what->amqp.tag,
                               what->amqp.write, 0};
    struct message forwarded = *what;
    if (b->listed != 0 && b->home == 0)
        b->home = connect_to_queue_home(world, id, &select);
    if (b->listed == 0 || b->home == 0) {
        discard_unrouted_publish(world, id, &to, what, tracked);
        return;
    }
    if ((what->flags & AMQP_HAS_DEATHS) == 0)
        forwarded.amqp.tag =
            wants_confirm ? rows_take(&world->region, &b->passed, sizeof(struct passed)) : 0;
    if (wants_confirm && forwarded.amqp.tag != 0)
        *passed_at(world, b, (uint32_t)forwarded.amqp.tag) =
            (struct passed){0, channel, c->serial, 0, what->amqp.tag, what->amqp.write};
    forwarded.flags |= wants_confirm ? 0 : AMQP_NO_ACK;
    tcp_send(world, b->home, id, &forwarded);
    if (tracked)
        message_tracking_sent(world, b->home, MESSAGE_TRACKING_TO_BROKER, what->amqp.write);
    /* Stop reading from publishers while the send buffer is full. */
    b->starved = !tcp_writable(world, b->home, id);
}

static bool home_socket(struct world *world, uint32_t id, enum socket_event what)
{
    struct broker *b = broker_of(world, id);
    const uint32_t socket = b->home;
    struct message received;
    switch (what) {
    case SOCKET_READABLE:
        while (tcp_receive(world, socket, id, &received))
            if (received.type == AMQP_CONFIRM || received.type == AMQP_NACK)
                relay_confirm(world, id, &received);
        break;
    case SOCKET_WRITABLE:
        b->starved = 0;
        channels_resume_reading(world, id);
        break;
    case SOCKET_CLOSED:
        home_lost(world, id);
        tcp_close(world, socket, id);
        break;
    case SOCKET_FAILED:
    case SOCKET_RESET:
        home_lost(world, id);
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
    if (b->listed != 0)
        c->relay = connect_to_queue_home(world, id, &consume);
    /* This is RabbitMQ's 404: the home node of the queue is down or inaccessible. */
    if (c->relay == 0)
        close_consumer_channel(world, id, channel);
}

void remote_acked(struct world *world, uint32_t id, uint32_t channel, const struct message *ack)
{
    uint32_t relay = channel_at(world, broker_of(world, id), channel)->relay;
    if (relay != 0)
        tcp_send(world, relay, id, ack);
}

/* Relays deliveries from the queue's broker to the local consumer until its send buffer is full. */
void remote_relay_deliveries(struct world *world, uint32_t id, uint32_t channel)
{
    const struct channel *c = channel_at(world, broker_of(world, id), channel);
    struct message what;
    while (c->relay != 0 && tcp_writable(world, c->socket, id) &&
           tcp_receive(world, c->relay, id, &what)) {
        if (what.type == AMQP_CLOSE)
            close_consumer_channel(world, id, channel);
        if (what.type != AMQP_DELIVER)
            continue;
        message_tracking_received(world, c->relay, MESSAGE_TRACKING_TO_WORKER, what.amqp.write);
        tcp_send(world, c->socket, id, &what);
        message_tracking_sent(world, c->socket, MESSAGE_TRACKING_TO_WORKER, what.amqp.write);
    }
}

void remote_close_relay(struct world *world, uint32_t id, uint32_t channel)
{
    struct channel *c = channel_at(world, broker_of(world, id), channel);
    if (c->relay == 0)
        return;
    message_tracking_reader_closed(world, c->relay, MESSAGE_TRACKING_TO_WORKER);
    tcp_close(world, c->relay, id);
    c->relay = 0;
}

static bool relay_socket(struct world *world, uint32_t id, uint32_t channel, enum socket_event what)
{
    struct channel *c = channel_at(world, broker_of(world, id), channel);
    switch (what) {
    case SOCKET_READABLE:
        remote_relay_deliveries(world, id, channel);
        break;
    case SOCKET_CLOSED:
        remote_close_relay(world, id, channel);
        close_consumer_channel(world, id, channel);
        break;
    case SOCKET_FAILED:
    case SOCKET_RESET:
        message_tracking_reader_closed(world, c->relay, MESSAGE_TRACKING_TO_WORKER);
        c->relay = 0;
        close_consumer_channel(world, id, channel);
        break;
    default:
        break;
    }
    return true;
}

bool remote_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event what)
{
    const struct broker *b = broker_of(world, id);
    if (socket == 0)
        return false;
    if (socket == b->home)
        return home_socket(world, id, what);
    for (uint32_t i = 1; i <= b->channels.count; i++)
        if (channel_at(world, b, i)->relay == socket)
            return relay_socket(world, id, i, what);
    return false;
}

void remote_home_gone(struct world *world, uint32_t id)
{
    const struct broker *b = broker_of(world, id);
    const uint32_t home = b->home;
    if (home != 0) {
        home_lost(world, id);
        tcp_close(world, home, id);
    }
    for (uint32_t i = 1; i <= b->channels.count; i++) {
        if (channel_at(world, b, i)->relay == 0)
            continue;
        remote_close_relay(world, id, i);
        close_consumer_channel(world, id, i);
    }
}

void remote_forget(struct world *world, uint32_t id)
{
    struct broker *b = broker_of(world, id);
    for (uint32_t i = 1; i <= b->channels.count; i++)
        if (channel_at(world, b, i)->relay != 0)
            message_tracking_reader_closed(world, channel_at(world, b, i)->relay,
                                           MESSAGE_TRACKING_TO_WORKER);
    rows_clear(&world->region, &b->passed, sizeof(struct passed));
    b->home = 0;
}
