/*
 * Exclusive queues behind a fanout exchange, which copies each message to every bound queue.
 *
 * An exclusive queue exists only in memory and is deleted with its connection. Its consumer sends
 * no acks, so a message leaves the queue once it is written to the socket. A consumer that stops
 * reading keeps its connection, and its messages accumulate until the alarm blocks all publishers.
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
    ref post; /* The chat message (sim/net/bus_message.h), or 0. */
    uint32_t unused;
};

static struct copy *copy_at(const struct world *world, const struct broker *b, uint32_t copy)
{
    return rows_at(&world->region, &b->copies, sizeof(struct copy), copy);
}

static struct row_links copy_links(const struct world *world, const struct broker *b)
{
    return ROW_LINKS(struct copy, next, copy_at(world, b, 1));
}

static struct message delivery_of(const struct copy *copy)
{
    struct message delivery = {.bytes = amqp_deliver_bytes(copy->body_bytes),
                               .type = AMQP_DELIVER,
                               .flags = AMQP_FANOUT,
                               .amqp = {.key = copy->message_id, .body_bytes = copy->body_bytes}};
    bus_message_carry(&delivery, copy->post);
    return delivery;
}

static void copy_pop(struct world *world, struct broker *b, struct channel *c)
{
    uint32_t copy = row_queue_pop(copy_links(world, b), &c->copies);
    b->copy_bytes -= queue_message_bytes(copy_at(world, b, copy)->body_bytes);
    b->copy_count--;
    ref post = copy_at(world, b, copy)->post;
    b->copy_posts -= post != 0;
    rows_give(&world->region, &b->copies, sizeof(struct copy), copy);
    if (post != 0)
        bus_message_drop(world, post);
}

void exclusive_write(struct world *world, uint32_t id, uint32_t channel)
{
    struct broker *b = broker_of(world, id);
    struct channel *c = channel_at(world, b, channel);
    while (c->copies.first != 0 && tcp_writable(world, c->socket, id)) {
        const struct message delivery = delivery_of(copy_at(world, b, c->copies.first));
        if (!tcp_send(world, c->socket, id, &delivery))
            return;
        copy_pop(world, b, c);
    }
}

static void exclusive_enqueue_copy(struct world *world, uint32_t id, uint32_t channel,
                                   const struct message *what)
{
    struct broker *b = broker_of(world, id);
    uint32_t copy = rows_take(&world->region, &b->copies, sizeof(struct copy));
    if (copy == 0)
        return; /* The region is full, so the simulation stops. */
    *copy_at(world, b, copy) = (struct copy){.body_bytes = (uint32_t)what->amqp.body_bytes,
                                             .message_id = what->amqp.key,
                                             .post = bus_message_of(what)};
    if (bus_message_of(what) != 0)
        bus_message_hold(world, bus_message_of(what));
    b->copy_posts += bus_message_of(what) != 0;
    row_queue_push(copy_links(world, b), &channel_at(world, b, channel)->copies, copy);
    b->copy_bytes += queue_message_bytes(what->amqp.body_bytes);
    b->copy_count++;
    exclusive_write(world, id, channel);
}

/* Copies the message to this node's queues. */
static void route_to_local_queues(struct world *world, uint32_t id, uint64_t exchange,
                                  const struct message *what)
{
    struct broker *b = broker_of(world, id);
    uint32_t queues = 0;
    for (uint32_t i = 1; i <= b->channels.count; i++) {
        const struct channel *subscriber = channel_at(world, b, i);
        if (subscriber->socket == 0 || subscriber->bound == 0 || subscriber->exchange != exchange)
            continue;
        b->owed_ns += queues++ != 0 ? EXTRA_QUEUE_NS : 0;
        exclusive_enqueue_copy(world, id, i, what);
    }
}

/* Bindings are cluster-wide, so the other nodes get the message for their queues, too. */
void exclusive_publish(struct world *world, uint32_t id, uint32_t from, const struct message *what)
{
    const struct channel *c = channel_at(world, broker_of(world, id), from);
    const struct confirm to = {.channel = from, .serial = c->serial, .key = what->amqp.key};
    struct message forward = *what;
    forward.type = AMQP_DELIVER;
    forward.amqp.tag = c->exchange;
    route_to_local_queues(world, id, c->exchange, what);
    const struct mesh_peer *peer;
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        if (peer->up != 0)
            mesh_send(world, id, peer, &forward);
    if ((c->flags & CHANNEL_CONFIRMS) != 0)
        channels_send_confirm(world, id, &to, AMQP_CONFIRM);
}

void exclusive_handle_message(struct world *world, uint32_t id, uint32_t channel,
                              const struct message *what)
{
    struct channel *c = channel_at(world, broker_of(world, id), channel);
    const struct message reply = amqp_message((enum amqp_type)(what->type + 1));
    if (what->type == AMQP_DELIVER) { /* Another node forwarded it. */
        route_to_local_queues(world, id, what->amqp.tag, what);
        return;
    }
    if (what->type == AMQP_EXCHANGE_DECLARE)
        c->exchange = what->amqp.key;
    else if (what->type == AMQP_QUEUE_BIND)
        c->bound = 1;
    tcp_send(world, c->socket, id, &reply);
}

void exclusive_end(struct world *world, uint32_t id, uint32_t channel)
{
    struct broker *b = broker_of(world, id);
    struct channel *c = channel_at(world, b, channel);
    while (c->copies.first != 0) {
        bus_message_fails(world, copy_at(world, b, c->copies.first)->post, MISSED_BUS);
        copy_pop(world, b, c);
    }
    c->bound = 0;
}

void exclusive_forget(struct world *world, uint32_t id)
{
    struct broker *b = broker_of(world, id);
    for (uint32_t i = 1; i <= b->channels.count; i++)
        exclusive_end(world, id, i);
    rows_clear(&world->region, &b->copies, sizeof(struct copy));
}
