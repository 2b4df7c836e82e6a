/*
 * Chooses which consumer of a classic queue receives the next message.
 *
 * A connection can have several consumers, as Spring's listener container opens them. Each has its
 * own prefetch limit and its own turn in the round robin.
 */
#include <assert.h>

#include "sim/engine/hot.h"
#include "sim/rabbitmq/broker.h"

/* A classic queue passes at most this many messages to a channel before it waits for credit
 * (classic_queue_consumer_unsent_message_limit).  The next consumer subscribes during that wait. */
#define UNSENT_MESSAGE_LIMIT 200u

static uint32_t *consumer_unacked(const struct world *world, const struct channel *c,
                                  uint32_t consumer)
{
    assert(consumer < c->unacked_counts.count);
    return vector_at_sized(&world->region, &c->unacked_counts, consumer, sizeof(uint32_t));
}

/* Gives the entry to the connection's next consumer that is below its prefetch limit.  Returns
 * false when the connection's turn is over. */
static bool channel_assign_next_consumer(struct world *world, struct channel *c, struct entry *e)
{
    assert(c->consumer_count > 1);
    if (!vector_reach(&world->region, &c->unacked_counts, c->consumer_count - 1, sizeof(uint32_t)))
        return false; /* The region is full, so the world stops. */
    bool is_full = c->prefetch != 0 && c->unacked_count >= c->prefetch * c->consumer_count;
    while (!is_full && c->next_consumer < c->consumer_count) {
        uint32_t consumer = c->next_consumer++;
        uint32_t *unacked = consumer_unacked(world, c, consumer);
        if (c->prefetch != 0 && *unacked >= c->prefetch)
            continue;
        *unacked += (c->flags & CHANNEL_NO_ACK) == 0;
        e->consumer = (uint16_t)consumer;
        return true;
    }
    c->next_consumer = 0;
    return false;
}

uint32_t broker_assign_consumer(struct world *world, struct broker *b, struct entry *e)
{
    uint32_t channel = b->channels.count == 0 ? 0 : b->next_channel % b->channels.count;
    for (uint32_t visits = b->channels.count; visits != 0; visits--) {
        channel = channel == b->channels.count ? 1 : channel + 1;
        struct channel *c = channel_at(world, b, channel);
        if (c->socket == 0 || (c->flags & (CHANNEL_CONSUMES | CHANNEL_CLOSED)) != CHANNEL_CONSUMES)
            continue;
        if (c->consumer_count > 1) {
            visits += c->next_consumer != 0; /* Its earlier consumers come after all others. */
            if (!channel_assign_next_consumer(world, c, e))
                continue;
            b->next_channel = channel - 1;
            return channel;
        }
        if (c->prefetch != 0 && c->unacked_count >= c->prefetch)
            continue;
        e->consumer = 0;
        b->next_channel = channel % b->channels.count;
        return channel;
    }
    return 0;
}

/* Each consumer sends its own basic.consume, and the queue serves it before it reads the next. */
static void channel_deliver_backlog(struct world *world, uint32_t id, uint32_t channel)
{
    struct broker *b = broker_of(world, id);
    struct channel *c = channel_at(world, b, channel);
    uint32_t batch = UNSENT_MESSAGE_LIMIT;
    if (c->prefetch != 0 && c->prefetch < batch)
        batch = c->prefetch;
    if (!vector_reach(&world->region, &c->unacked_counts, c->consumer_count - 1, sizeof(uint32_t)))
        return; /* The region is full, so the world stops. */
    for (uint16_t consumer = 0; consumer < c->consumer_count; consumer++)
        for (uint32_t sent = 0; sent < batch && b->ready.first != 0; sent++) {
            *consumer_unacked(world, c, consumer) += (c->flags & CHANNEL_NO_ACK) == 0;
            entry_at(world, b, b->ready.first)->consumer = consumer;
            queue_deliver(world, id, channel, b->ready.first);
        }
}

COLD void broker_deliver_backlog(struct world *world, uint32_t id)
{
    struct broker *b = broker_of(world, id);
    b->has_new_consumers = 0;
    for (uint32_t channel = 1; channel <= b->channels.count; channel++) {
        struct channel *c = channel_at(world, b, channel);
        uint32_t state = c->flags & (CHANNEL_SUBSCRIBING | CHANNEL_CLOSED);
        c->flags &= ~(uint32_t)CHANNEL_SUBSCRIBING;
        if (c->socket != 0 && state == CHANNEL_SUBSCRIBING)
            channel_deliver_backlog(world, id, channel);
    }
}

void channel_release_prefetch_slot(const struct world *world, struct channel *c,
                                   const struct entry *e)
{
    assert(*consumer_unacked(world, c, e->consumer) != 0);
    --*consumer_unacked(world, c, e->consumer);
}
