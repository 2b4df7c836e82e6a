/*
 * The state machine of a quorum queue. All nodes apply the same commands in the same order.
 *
 * A message is delivered by the node to which its consumer is connected, and a publish is confirmed
 * by the node that proposed it.
 */
#include <string.h>

#include "sim/net/tcp/tcp.h"
#include "sim/rabbitmq/broker.h"

/* Returns the connection's first consumer with an index above `after`, or 0. */
static uint32_t consumer_find(const struct world *world, const struct raft *r, uint32_t node,
                              uint32_t channel, uint32_t serial, uint32_t after)
{
    for (uint32_t i = after + 1; i <= r->consumers.count; i++) {
        const struct raft_consumer *c = raft_consumer_at(world, r, i);
        if (c->node == node && c->channel == channel && c->serial == serial)
            return i;
    }
    return 0;
}

/* --- Proposals from this node's channels ------------------------------------------------------ */

void raft_publish(struct world *world, uint32_t id, uint32_t channel, const struct message *what,
                  bool tracked)
{
    const struct channel *c = channel_at(world, broker_of(world, id), channel);
    if (raft_reject_if_full(world, id, channel, what, tracked))
        return;
    const struct raft_command enqueue = {.op = RAFT_ENQUEUE,
                                         .key = what->amqp.key,
                                         .tag = what->amqp.tag,
                                         .write = (uint32_t)what->amqp.write,
                                         .body_bytes = (uint32_t)what->amqp.body_bytes,
                                         .channel = channel,
                                         .serial = c->serial,
                                         .flags = what->flags & (AMQP_KEYED | AMQP_HAS_DEATHS),
                                         .asks = (c->flags & CHANNEL_CONFIRMS) != 0 &&
                                                 (what->flags & AMQP_NO_ACK) == 0};
    if (!tracked)
        message_tracking_publish(world, raft_root(world, id), what->amqp.write);
    raft_propose(world, id, &enqueue);
}

static void propose_for(struct world *world, uint32_t id, uint32_t channel, enum raft_op op,
                        uint32_t argument, uint32_t tag)
{
    const struct channel *c = channel_at(world, broker_of(world, id), channel);
    const struct raft_command command = {.op = (uint8_t)op,
                                         .channel = channel,
                                         .serial = c->serial,
                                         .argument = argument,
                                         .tag = tag,
                                         .key = c->consumer,
                                         .flags = (c->flags & CHANNEL_NO_ACK) != 0};
    raft_propose(world, id, &command);
}

void raft_consume(struct world *world, uint32_t id, uint32_t channel)
{
    const struct channel *c = channel_at(world, broker_of(world, id), channel);
    propose_for(world, id, channel, RAFT_CONSUME, c->prefetch, c->consumer_count);
}

void raft_acked(struct world *world, uint32_t id, uint32_t channel, const struct message *ack)
{
    static const enum raft_op ops[] = {[OUTCOME_ACKED] = RAFT_SETTLE,
                                       [OUTCOME_REQUEUED] = RAFT_RETURN,
                                       [OUTCOME_REJECTED] = RAFT_DISCARD};
    struct broker *b = broker_of(world, id);
    uint64_t tag = ack->amqp.tag;
    if (tag == 0 || tag > b->entries.count)
        return;
    struct entry *e = entry_at(world, b, (uint32_t)tag);
    if (e->state != ENTRY_UNACKED || e->write != ack->amqp.write)
        return;
    const struct raft_consumer *consumer = raft_consumer_at(world, &b->raft, e->channel);
    if (consumer->node != id || consumer->channel != channel)
        return;
    e->state = ENTRY_ACKING;
    propose_for(world, id, channel, ops[amqp_outcome_of(ack)], (uint32_t)e->place, consumer->index);
}

void raft_cancel(struct world *world, uint32_t id, uint32_t channel)
{
    if (broker_serves(broker_of(world, id)) &&
        (channel_at(world, broker_of(world, id), channel)->flags & CHANNEL_CONSUMES) != 0)
        propose_for(world, id, channel, RAFT_CANCEL, 0, 0);
}

/* --- Messages --------------------------------------------------------------------------------- */

static struct row_links live_links(const struct world *world, const struct broker *b)
{
    return ROW_LINKS(struct entry, older, arena_at(&world->region, b->entries.at));
}

/* Removes the message from the queue's live list, although it may still have to be written to a
 * consumer's socket. */
static void remove_from_live_list(struct world *world, struct broker *b, uint32_t entry)
{
    row_list_take_out(live_links(world, b), &b->raft.live, entry);
}

void raft_finish(struct world *world, uint32_t id, uint32_t entry, enum ledger_cause cause)
{
    struct broker *b = broker_of(world, id);
    struct entry *e = entry_at(world, b, entry);
    uint32_t command = (uint32_t)e->tag;
    if (raft_command(world, command)->settled == 0) {
        raft_command(world, command)->settled = 1;
        message_tracking_drop(world, e->write, cause);
        if (cause == LOST_WORKER)
            trace(world, id, TRACE_QUEUE_ACKED, e->write, 0);
    }
    if (e->state != ENTRY_WRITING)
        remove_from_live_list(world, b, entry);
    e->state = ENTRY_SETTLED;
    queue_count_memory(world, id, e);
    raft_unref(world, command, cause);
    queue_free(world, b, entry);
}

/* Adds a message to the queue, as ready if `consumer` is 0 and as unacked otherwise. */
void raft_entry_put(struct world *world, uint32_t id, uint32_t entry, uint32_t consumer)
{
    struct broker *b = broker_of(world, id);
    struct entry *e = entry_at(world, b, entry);
    uint32_t hint = b->ready.last;
    row_list_put_last(live_links(world, b), &b->raft.live, entry);
    if (consumer == 0) {
        queue_insert_ready(world, b, entry, &hint);
    } else {
        e->channel = consumer;
        e->state = ENTRY_UNACKED;
        row_list_put_last(entry_links(world, b),
                          &raft_consumer_at(world, &b->raft, consumer)->unacked, entry);
        b->unacked_count++;
    }
    queue_count_memory(world, id, e);
}

static void send_consumer_deliveries(struct world *world, uint32_t id, uint32_t consumer)
{
    struct broker *b = broker_of(world, id);
    struct raft_consumer *to = raft_consumer_at(world, &b->raft, consumer);
    const struct channel *c =
        to->channel > b->channels.count ? NULL : channel_at(world, b, to->channel);
    if (c == NULL || c->socket == 0 || c->serial != to->serial || !broker_serves(b))
        return; /* The consumer has disconnected, and its messages will be requeued. */
    while (to->unsent != 0 && tcp_writable(world, c->socket, id)) {
        uint32_t entry = to->unsent;
        struct entry *e = entry_at(world, b, entry);
        e->consumer = to->index;
        if (e->stored == 0 && !channels_deliver(world, id, c->socket, entry))
            /* Retry later. An entry from a snapshot is skipped, because its body is gone. */
            return;
        to->unsent = e->after;
        if (e->state != ENTRY_WRITING)
            continue;
        row_list_take_out(entry_links(world, b), &to->unacked, entry);
        raft_finish(world, id, entry, LOST_WORKER);
    }
}

void raft_write_out(struct world *world, uint32_t id, uint32_t channel)
{
    const struct broker *b = broker_of(world, id);
    uint32_t serial = channel_at(world, b, channel)->serial;
    for (uint32_t i = 0; (i = consumer_find(world, &b->raft, id, channel, serial, i)) != 0;)
        send_consumer_deliveries(world, id, i);
}

static uint32_t consumer_next(const struct world *world, struct raft *r)
{
    for (uint32_t i = 0; i < r->consumers.count; i++) {
        uint32_t consumer = 1 + (r->turn + i) % r->consumers.count;
        const struct raft_consumer *c = raft_consumer_at(world, r, consumer);
        if (c->node == 0 || (c->prefetch != 0 && c->in_hand >= c->prefetch))
            continue;
        r->turn = consumer % r->consumers.count;
        return consumer;
    }
    return 0;
}

/* Every node assigns messages to consumers; only the consumer's own node sends them. */
static void check_out_first(struct world *world, uint32_t id, uint32_t consumer)
{
    struct broker *b = broker_of(world, id);
    uint32_t entry = b->ready.first;
    struct entry *e = entry_at(world, b, entry);
    struct raft_consumer *c = raft_consumer_at(world, &b->raft, consumer);
    queue_remove_ready(world, b, entry);
    b->redelivered += (e->flags & AMQP_REDELIVERED) != 0;
    e->channel = consumer;
    e->given_ns = world->now_ns;
    e->state = c->no_ack != 0 ? ENTRY_WRITING : ENTRY_UNACKED;
    if (c->no_ack != 0)
        remove_from_live_list(world, b, entry);
    queue_count_memory(world, id, e);
    if (c->no_ack != 0 && c->node != id) {
        raft_finish(world, id, entry, LOST_WORKER);
        return;
    }
    row_list_put_last(entry_links(world, b), &c->unacked, entry);
    c->in_hand += c->no_ack == 0;
    b->unacked_count += c->no_ack == 0;
    if (c->unsent == 0 && c->node == id)
        c->unsent = entry;
    if (c->node == id)
        send_consumer_deliveries(world, id, consumer);
}

static void check_out(struct world *world, uint32_t id)
{
    struct broker *b = broker_of(world, id);
    uint32_t consumer;
    while (b->ready.first != 0 && (consumer = consumer_next(world, &b->raft)) != 0)
        check_out_first(world, id, consumer);
}

/* Each consumer subscribes separately, so it uses up its credit before the next one exists. */
static void check_out_backlog(struct world *world, uint32_t id, uint32_t consumer)
{
    enum { UNLIMITED_PREFETCH_COUNT = 2000 }; /* RabbitMQ's credit for a prefetch of 0. */
    const struct broker *b = broker_of(world, id);
    uint32_t prefetch = raft_consumer_at(world, &b->raft, consumer)->prefetch;
    uint32_t credit = prefetch != 0 ? prefetch : UNLIMITED_PREFETCH_COUNT;
    for (; credit != 0 && b->ready.first != 0; credit--)
        check_out_first(world, id, consumer);
}

/* Removes the consumer, and returns the number of messages that are requeued. */
static uint32_t remove_quorum_consumer(struct world *world, uint32_t id, uint32_t consumer)
{
    struct broker *b = broker_of(world, id);
    struct raft_consumer *c = raft_consumer_at(world, &b->raft, consumer);
    uint32_t hint = 0, count = 0;
    while (c->unacked.first != 0) {
        uint32_t entry = c->unacked.first;
        struct entry *e = entry_at(world, b, entry);
        row_list_take_out(entry_links(world, b), &c->unacked, entry);
        if (e->state == ENTRY_WRITING) {
            raft_finish(world, id, entry, LOST_WORKER);
            continue;
        }
        b->unacked_count--;
        count++;
        e->flags |= AMQP_REDELIVERED;
        queue_insert_ready(world, b, entry, &hint);
        queue_count_memory(world, id, e);
        if (b->raft.role == RAFT_LEADER)
            trace(world, id, TRACE_REQUEUED, e->write, 0);
    }
    *c = (struct raft_consumer){0};
    return count;
}

/* --- Commands --------------------------------------------------------------------------------- */

static void enqueue(struct world *world, uint32_t id, uint32_t command)
{
    struct broker *b = broker_of(world, id);
    struct raft_command *c = raft_command(world, command);
    const struct confirm to = {c->channel, c->serial, c->tag, c->write, 0};
    const uint64_t ttl_ms = (b->raft.settings[RAFT_TTL_NS] + MS_NS - 1) / MS_NS;
    uint32_t entry = queue_alloc_entry(world, b);
    if (entry == 0)
        return;
    c->refs++;
    c->ttl_ms = ttl_ms < UINT32_MAX ? (uint32_t)ttl_ms : 0;
    *entry_at(world, b, entry) = (struct entry){.write = c->write,
                                                .key = c->key,
                                                .place = ++b->places,
                                                .since_ns = c->at_ns,
                                                .body_bytes = c->body_bytes,
                                                .flags = c->flags,
                                                .published = 1,
                                                .asker = 1,
                                                .tag = command};
    b->published++;
    b->raft.enqueued++;
    if (b->raft.role == RAFT_LEADER)
        trace(world, id, TRACE_QUEUED, c->write, b->ready_count);
    raft_entry_put(world, id, entry, 0);
    if (c->node == id && c->asks != 0)
        channels_send_confirm(world, id, &to, AMQP_CONFIRM);
}

/* Without a delivery limit, the message goes to the back (TRUTH brokers.rabbit.requeue-quorum.1).
 */
static void entry_return(struct world *world, uint32_t id, uint32_t entry)
{
    struct broker *b = broker_of(world, id);
    struct entry *e = entry_at(world, b, entry);
    uint32_t hint = 0;
    e->flags |= AMQP_REDELIVERED;
    e->place = ++b->places;
    queue_insert_ready(world, b, entry, &hint);
    queue_count_memory(world, id, e);
    if (b->raft.role == RAFT_LEADER)
        trace(world, id, TRACE_NACKED, e->write, 0);
}

static void apply_settlement(struct world *world, uint32_t id, const struct raft_command *c)
{
    struct broker *b = broker_of(world, id);
    uint32_t consumer = 0;
    do
        consumer = consumer_find(world, &b->raft, c->node, c->channel, c->serial, consumer);
    while (consumer != 0 && raft_consumer_at(world, &b->raft, consumer)->index != c->tag);
    struct raft_consumer *from = consumer == 0 ? NULL : raft_consumer_at(world, &b->raft, consumer);
    uint32_t entry = from == NULL ? 0 : from->unacked.first;
    while (entry != 0 && entry_at(world, b, entry)->place != c->argument)
        entry = entry_at(world, b, entry)->after;
    if (entry == 0)
        return; /* The message has already been requeued. */
    row_list_take_out(entry_links(world, b), &from->unacked, entry);
    from->in_hand--;
    b->unacked_count--;
    if (c->op == RAFT_RETURN)
        entry_return(world, id, entry);
    else if (c->op == RAFT_DISCARD)
        raft_discard(world, id, entry, LOST_REJECTED);
    else
        raft_finish(world, id, entry, LOST_WORKER);
}

static void consume(struct world *world, uint32_t id, const struct raft_command *c)
{
    struct raft *r = &broker_of(world, id)->raft;
    uint32_t consumer = 1;
    queue_note_return(world, id, (uint32_t)c->key, 0);
    if (consumer_find(world, r, c->node, c->channel, c->serial, 0) != 0)
        return; /* The consumer has already been registered again. */
    for (uint16_t index = 0; index < c->tag; index++) {
        while (consumer <= r->consumers.count && raft_consumer_at(world, r, consumer)->node != 0)
            consumer++;
        if (consumer > r->consumers.count &&
            vector_push(&world->region, &r->consumers, sizeof(struct raft_consumer)) == NULL)
            return;
        *raft_consumer_at(world, r, consumer) = (struct raft_consumer){.node = c->node,
                                                                       .channel = c->channel,
                                                                       .serial = c->serial,
                                                                       .prefetch = c->argument,
                                                                       .no_ack = c->flags,
                                                                       .index = index};
        if (c->tag > 1) {
            raft_expire(world, id, c->at_ns);
            check_out_backlog(world, id, consumer);
        }
    }
}

static void connection_cancel(struct world *world, uint32_t id, const struct raft_command *c)
{
    const struct raft *r = &broker_of(world, id)->raft;
    uint32_t returned = 0;
    for (uint32_t i = 0; (i = consumer_find(world, r, c->node, c->channel, c->serial, i)) != 0;)
        returned += remove_quorum_consumer(world, id, i);
    if (returned != 0)
        queue_note_return(world, id, (uint32_t)c->key, returned);
}

/* Removes a node's consumers. If the node was only unreachable, its consumers are still
 * connected, so it subscribes them again. */
static void remove_node_consumers(struct world *world, uint32_t id, uint32_t node)
{
    const struct broker *b = broker_of(world, id);
    for (uint32_t i = 1; i <= b->raft.consumers.count; i++)
        if (raft_consumer_at(world, &b->raft, i)->node == node)
            remove_quorum_consumer(world, id, i);
    for (uint32_t i = 1; node == id && i <= b->channels.count; i++)
        if (channel_at(world, b, i)->socket != 0 &&
            (channel_at(world, b, i)->flags & (CHANNEL_CONSUMES | CHANNEL_CLOSED)) ==
                CHANNEL_CONSUMES)
            raft_consume(world, id, i);
}

/* Returns true if the command has been applied before, which happens when a node sent it to two
 * leaders. */
static bool seen_before(struct world *world, struct raft *r, const struct raft_command *c)
{
    struct raft_seen *row = NULL;
    for (uint32_t i = 0; i < r->seen.count && row == NULL; i++) {
        struct raft_seen *candidate = vector_at(&world->region, &r->seen, i);
        row = candidate->node == c->node ? candidate : NULL;
    }
    if (row == NULL)
        row = vector_push(&world->region, &r->seen, sizeof *row);
    if (row == NULL || c->number <= row->number)
        return true;
    *row = (struct raft_seen){c->node, c->number};
    return false;
}

void raft_apply(struct world *world, uint32_t id, uint32_t command)
{
    struct raft *r = &broker_of(world, id)->raft;
    struct raft_command *c = raft_command(world, command);
    if (c->number == 0 || seen_before(world, r, c))
        return;
    c->index = r->applied;
    switch ((enum raft_op)c->op) {
    case RAFT_NOOP:
        r->expires = 0;
        break;
    case RAFT_ENQUEUE:
        enqueue(world, id, command);
        break;
    case RAFT_CONSUME:
        consume(world, id, c);
        break;
    case RAFT_SETTLE:
    case RAFT_RETURN:
    case RAFT_DISCARD:
        apply_settlement(world, id, c);
        break;
    case RAFT_CANCEL:
        connection_cancel(world, id, c);
        break;
    case RAFT_NODE_GONE:
        remove_node_consumers(world, id, c->argument);
        break;
    case RAFT_SETTING:
        raft_set(world, id, c);
        break;
    }
    raft_expire(world, id, c->at_ns);
    check_out(world, id);
    raft_limit(world, id);
    raft_cursor(world, id);
    if (c->node == id && r->waiting_first < r->waiting.count &&
        *(uint32_t *)vector_at(&world->region, &r->waiting, r->waiting_first) == command) {
        r->waiting_first++;
        r->forwarded = r->forwarded < r->waiting_first ? r->waiting_first : r->forwarded;
        raft_unref(world, command, LOST_CAUSES);
        if (r->waiting_first == r->waiting.count) {
            vector_clear(&world->region, &r->waiting);
            r->waiting_first = r->forwarded = 0;
        }
    }
}

uint64_t raft_oldest_ns(const struct world *world, uint32_t id, uint32_t channel)
{
    const struct broker *b = broker_of(world, id);
    uint32_t serial = channel_at(world, b, channel)->serial;
    uint64_t oldest_ns = 0;
    for (uint32_t i = 0; (i = consumer_find(world, &b->raft, id, channel, serial, i)) != 0;) {
        uint32_t first = raft_consumer_at(world, &b->raft, i)->unacked.first;
        const struct entry *e = first == 0 ? NULL : entry_at(world, b, first);
        if (e != NULL && e->state == ENTRY_UNACKED && (oldest_ns == 0 || e->given_ns < oldest_ns))
            oldest_ns = e->given_ns;
    }
    return oldest_ns;
}

/* Clears the queue, because the disk is new or another node's snapshot is being installed. */
void raft_forget_queue(struct world *world, uint32_t id, enum ledger_cause cause)
{
    struct broker *b = broker_of(world, id);
    for (uint32_t i = 1; i <= b->entries.count; i++) {
        const struct entry *e = entry_at(world, b, i);
        if (e->state == ENTRY_FREE || e->state == ENTRY_DEAD)
            continue; /* A dead letter has already left the queue. */
        raft_unref(world, (uint32_t)e->tag, cause);
        queue_free(world, b, i);
    }
    vector_clear(&world->region, &b->raft.consumers);
    vector_clear(&world->region, &b->raft.seen);
    b->ready = b->raft.live = (struct row_list){0, 0};
    b->ready_count = b->unacked_count = b->transient = 0;
    b->places = b->content_bytes = 0;
    b->raft.commit = b->raft.applied = b->raft.turn = b->raft.refuses = 0;
    memset(b->raft.settings, 0, sizeof b->raft.settings);
}
