/*
 * Exclusive queues behind a fanout exchange, which copies each message to every bound queue.
 *
 * An exclusive queue is deleted with its connection. Its consumer sends no acks, so a message
 * leaves the queue once it is written to the socket. A consumer that stops reading keeps its
 * connection, and its messages accumulate. With lazy=no, the alarm then blocks all publishers.
 * If no queue is bound, a message is confirmed and then discarded (rabbit.fanout.1,
 * rabbit.max-length.1).
 */
#include "sim/net/bus_message.h"
#include "sim/net/tcp/tcp.h"
#include "sim/rabbitmq/broker.h"

#define EXTRA_QUEUE_NS (13 * US_NS) /* CPU time for each additional queue (rabbit.fanout.1). */

struct copy {
    uint32_t next;
    uint32_t body_bytes;
    uint64_t message_id;
    ref chat_message; /* The chat message (sim/net/bus_message.h), or 0. */
    uint32_t memory_bytes;
};

static struct copy *copy_at(const struct world *world, const struct broker *b, uint32_t copy)
{
    return rows_at(&world->region, &b->exclusive_messages, sizeof(struct copy), copy);
}

static struct row_links copy_links(const struct world *world, const struct broker *b)
{
    return ROW_LINKS(struct copy, next, copy_at(world, b, 1));
}

static struct message build_delivery(const struct copy *copy)
{
    struct message delivery = {.bytes = amqp_deliver_bytes(copy->body_bytes),
                               .type = AMQP_DELIVER,
                               .flags = AMQP_FANOUT,
                               .amqp = {.key = copy->message_id, .body_bytes = copy->body_bytes}};
    bus_message_carry(&delivery, copy->chat_message);
    return delivery;
}

static void exclusive_pop_copy(struct world *world, struct broker *b, struct channel *c)
{
    uint32_t copy = row_queue_pop(copy_links(world, b), &c->exclusive_queue);
    b->exclusive_bytes -= copy_at(world, b, copy)->memory_bytes;
    b->exclusive_count--;
    ref chat_message = copy_at(world, b, copy)->chat_message;
    b->exclusive_payloads -= chat_message != 0;
    rows_give(&world->region, &b->exclusive_messages, sizeof(struct copy), copy);
    if (chat_message != 0)
        bus_message_drop(world, chat_message);
}

void exclusive_write(struct world *world, uint32_t id, uint32_t channel)
{
    struct broker *b = broker_of(world, id);
    struct channel *c = channel_at(world, b, channel);
    while (c->exclusive_queue.first != 0 && tcp_writable(world, c->socket, id)) {
        const struct message delivery = build_delivery(copy_at(world, b, c->exclusive_queue.first));
        if (!tcp_send(world, c->socket, id, &delivery))
            return;
        exclusive_pop_copy(world, b, c);
    }
}

static void exclusive_enqueue_copy(struct world *world, uint32_t id, uint32_t channel,
                                   const struct message *message)
{
    struct broker *b = broker_of(world, id);
    uint32_t copy = rows_take(&world->region, &b->exclusive_messages, sizeof(struct copy));
    if (copy == 0)
        return; /* The region is full, so the simulation stops. */
    const uint32_t memory_bytes = queue_ready_message_bytes(world, id, message->amqp.body_bytes);
    *copy_at(world, b, copy) = (struct copy){.body_bytes = (uint32_t)message->amqp.body_bytes,
                                             .message_id = message->amqp.key,
                                             .chat_message = bus_message_of(message),
                                             .memory_bytes = memory_bytes};
    if (bus_message_of(message) != 0)
        bus_message_hold(world, bus_message_of(message));
    b->exclusive_payloads += bus_message_of(message) != 0;
    row_queue_push(copy_links(world, b), &channel_at(world, b, channel)->exclusive_queue, copy);
    b->exclusive_bytes += memory_bytes;
    b->exclusive_count++;
    exclusive_write(world, id, channel);
}

/* Copies the message to this node's queues. */
static void route_to_local_queues(struct world *world, uint32_t id, uint64_t exchange,
                                  const struct message *message)
{
    struct broker *b = broker_of(world, id);
    uint32_t queues = 0;
    for (uint32_t i = 1; i <= b->channels.count; i++) {
        const struct channel *subscriber = channel_at(world, b, i);
        if (subscriber->socket == 0 || subscriber->bound == 0 || subscriber->exchange != exchange)
            continue;
        b->deferred_cpu_ns += queues++ != 0 ? EXTRA_QUEUE_NS : 0;
        exclusive_enqueue_copy(world, id, i, message);
    }
}

/* Bindings are cluster-wide, so the other nodes get the message for their queues, too. */
void exclusive_publish(struct world *world, uint32_t id, uint32_t channel,
                       const struct message *message)
{
    const struct channel *c = channel_at(world, broker_of(world, id), channel);
    const struct confirm confirm = {
        .channel = channel, .serial = c->serial, .key = message->amqp.key};
    struct message forwarded = *message;
    forwarded.type = AMQP_DELIVER;
    forwarded.amqp.tag = c->exchange;
    route_to_local_queues(world, id, c->exchange, message);
    const struct mesh_peer *peer;
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        if (peer->up != 0)
            mesh_send(world, id, peer, &forwarded);
    if ((c->flags & CHANNEL_CONFIRMS) != 0)
        channels_send_confirm(world, id, &confirm, AMQP_CONFIRM);
}

void exclusive_handle_message(struct world *world, uint32_t id, uint32_t channel,
                              const struct message *message)
{
    struct channel *c = channel_at(world, broker_of(world, id), channel);
    const struct message reply = amqp_message((enum amqp_type)(message->type + 1));
    if (message->type == AMQP_DELIVER) { /* Another node forwarded it. */
        route_to_local_queues(world, id, message->amqp.tag, message);
        return;
    }
    if (message->type == AMQP_EXCHANGE_DECLARE)
        c->exchange = message->amqp.key;
    else if (message->type == AMQP_QUEUE_BIND)
        c->bound = 1;
    tcp_send(world, c->socket, id, &reply);
}

void exclusive_delete_queue(struct world *world, uint32_t id, uint32_t channel)
{
    struct broker *b = broker_of(world, id);
    struct channel *c = channel_at(world, b, channel);
    while (c->exclusive_queue.first != 0) {
        bus_message_fails(world, copy_at(world, b, c->exclusive_queue.first)->chat_message,
                          MISSED_BUS);
        exclusive_pop_copy(world, b, c);
    }
    c->bound = 0;
}

void exclusive_clear(struct world *world, uint32_t id)
{
    struct broker *b = broker_of(world, id);
    for (uint32_t i = 1; i <= b->channels.count; i++)
        exclusive_delete_queue(world, id, i);
    rows_clear(&world->region, &b->exclusive_messages, sizeof(struct copy));
}
