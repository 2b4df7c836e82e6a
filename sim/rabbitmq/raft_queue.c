/*
 * The state machine of a quorum queue. All nodes apply the same commands in the same order.
 *
 * A message is delivered by the node to which its consumer is connected, and a publish is confirmed
 * by the node that proposed it.
 */
#include <assert.h>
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

void raft_publish(struct world *world, uint32_t id, uint32_t channel, const struct message *message,
                  bool tracked)
{
    const struct channel *c = channel_at(world, broker_of(world, id), channel);
    if (raft_reject_if_full(world, id, channel, message, tracked))
        return;
    const struct raft_command command = {.op = RAFT_ENQUEUE,
                                         .key = message->amqp.key,
                                         .tag = message->amqp.tag,
                                         .write = (uint32_t)message->amqp.write,
                                         .body_bytes = (uint32_t)message->amqp.body_bytes,
                                         .channel = channel,
                                         .channel_serial = c->serial,
                                         .flags = message->flags & (AMQP_KEYED | AMQP_HAS_DEATHS),
                                         .wants_confirm = (c->flags & CHANNEL_CONFIRMS) != 0 &&
                                                          (message->flags & AMQP_NO_ACK) == 0};
    if (!tracked)
        message_tracking_publish(world, raft_root(world, id), message->amqp.write);
    raft_propose(world, id, &command);
}

static void propose_channel_command(struct world *world, uint32_t id, uint32_t channel,
                                    enum raft_op op, uint32_t argument, uint32_t tag)
{
    const struct channel *c = channel_at(world, broker_of(world, id), channel);
    const struct raft_command command = {.op = (uint8_t)op,
                                         .channel = channel,
                                         .channel_serial = c->serial,
                                         .argument = argument,
                                         .tag = tag,
                                         .key = c->consumer,
                                         .flags = (c->flags & CHANNEL_NO_ACK) != 0};
    raft_propose(world, id, &command);
}

void raft_consume(struct world *world, uint32_t id, uint32_t channel)
{
    const struct channel *c = channel_at(world, broker_of(world, id), channel);
    propose_channel_command(world, id, channel, RAFT_CONSUME, c->prefetch, c->consumer_count);
}

void raft_propose_ack(struct world *world, uint32_t id, uint32_t channel, const struct message *ack)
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
    propose_channel_command(world, id, channel, ops[amqp_outcome_of(ack)], (uint32_t)e->position,
                            consumer->index);
}

void raft_cancel(struct world *world, uint32_t id, uint32_t channel)
{
    if (broker_is_serving(broker_of(world, id)) &&
        (channel_at(world, broker_of(world, id), channel)->flags & CHANNEL_CONSUMES) != 0)
        propose_channel_command(world, id, channel, RAFT_CANCEL, 0, 0);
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

void raft_settle_entry(struct world *world, uint32_t id, uint32_t entry, enum ledger_cause cause)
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
void raft_add_entry(struct world *world, uint32_t id, uint32_t entry, uint32_t consumer)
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
    struct raft_consumer *target = raft_consumer_at(world, &b->raft, consumer);
    const struct channel *c =
        target->channel > b->channels.count ? NULL : channel_at(world, b, target->channel);
    if (c == NULL || c->socket == 0 || c->serial != target->serial || !broker_is_serving(b))
        return; /* The consumer has disconnected, and its messages will be requeued. */
    while (target->first_unsent != 0 && tcp_writable(world, c->socket, id)) {
        uint32_t entry = target->first_unsent;
        struct entry *e = entry_at(world, b, entry);
        e->consumer = target->index;
        if (e->in_segment == 0 && !channels_deliver(world, id, c->socket, entry))
            /* Retry later. An entry from a snapshot is skipped, because its body is gone. */
            return;
        target->first_unsent = e->next;
        if (e->state != ENTRY_WRITING)
            continue;
        row_list_take_out(entry_links(world, b), &target->unacked, entry);
        raft_settle_entry(world, id, entry, LOST_WORKER);
    }
}

void raft_send_deliveries(struct world *world, uint32_t id, uint32_t channel)
{
    const struct broker *b = broker_of(world, id);
    uint32_t serial = channel_at(world, b, channel)->serial;
    for (uint32_t i = 0; (i = consumer_find(world, &b->raft, id, channel, serial, i)) != 0;)
        send_consumer_deliveries(world, id, i);
}

static uint32_t next_available_consumer(const struct world *world, struct raft *r)
{
    for (uint32_t i = 0; i < r->consumers.count; i++) {
        uint32_t consumer = 1 + (r->next_consumer + i) % r->consumers.count;
        const struct raft_consumer *c = raft_consumer_at(world, r, consumer);
        if (c->node == 0 || (c->prefetch != 0 && c->unacked_count >= c->prefetch))
            continue;
        r->next_consumer = consumer % r->consumers.count;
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
    e->delivered_ns = world->now_ns;
    e->state = c->no_ack != 0 ? ENTRY_WRITING : ENTRY_UNACKED;
    if (c->no_ack != 0)
        remove_from_live_list(world, b, entry);
    queue_count_memory(world, id, e);
    if (c->no_ack != 0 && c->node != id) {
        raft_settle_entry(world, id, entry, LOST_WORKER);
        return;
    }
    row_list_put_last(entry_links(world, b), &c->unacked, entry);
    c->unacked_count += c->no_ack == 0;
    b->unacked_count += c->no_ack == 0;
    if (c->first_unsent == 0 && c->node == id)
        c->first_unsent = entry;
    if (c->node == id)
        send_consumer_deliveries(world, id, consumer);
}

static void check_out(struct world *world, uint32_t id)
{
    struct broker *b = broker_of(world, id);
    uint32_t consumer;
    while (b->ready.first != 0 && (consumer = next_available_consumer(world, &b->raft)) != 0)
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

/* Counts a return of the message, and discards it if that was its last delivery. Returns true if
 * the message stays in the queue. A lost consumer counts like a nack (rabbit_fifo.erl of RabbitMQ
 * 4.2, return_one). */
static bool count_return(struct world *world, uint32_t id, uint32_t entry)
{
    struct broker *b = broker_of(world, id);
    struct entry *e = entry_at(world, b, entry);
    const uint64_t max_deliveries = b->raft.settings[RAFT_MAX_DELIVERIES];
    assert(e->state == ENTRY_UNACKED || e->state == ENTRY_ACKING);
    if (max_deliveries == 0 || ++e->return_count < max_deliveries)
        return true;
    raft_discard(world, id, entry, LOST_DELIVERY_LIMIT);
    return false;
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
            raft_settle_entry(world, id, entry, LOST_WORKER);
            continue;
        }
        b->unacked_count--;
        if (!count_return(world, id, entry))
            continue;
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

static void apply_enqueue(struct world *world, uint32_t id, uint32_t command)
{
    struct broker *b = broker_of(world, id);
    struct raft_command *c = raft_command(world, command);
    const struct confirm confirm = {c->channel, c->channel_serial, c->tag, c->write, 0};
    const uint64_t ttl_ms = (b->raft.settings[RAFT_TTL_NS] + MS_NS - 1) / MS_NS;
    uint32_t entry = queue_alloc_entry(world, b);
    if (entry == 0)
        return;
    c->refs++;
    c->ttl_ms = ttl_ms < UINT32_MAX ? (uint32_t)ttl_ms : 0;
    *entry_at(world, b, entry) = (struct entry){.write = c->write,
                                                .key = c->key,
                                                .position = ++b->position_count,
                                                .enqueued_ns = c->appended_ns,
                                                .body_bytes = c->body_bytes,
                                                .flags = c->flags,
                                                .publish_flush = 1,
                                                .confirm_channel = 1,
                                                .tag = command};
    b->published++;
    b->raft.enqueued++;
    if (b->raft.role == RAFT_LEADER)
        trace(world, id, TRACE_QUEUED, c->write, b->ready_count);
    raft_add_entry(world, id, entry, 0);
    if (c->node == id && c->wants_confirm != 0)
        channels_send_confirm(world, id, &confirm, AMQP_CONFIRM);
}

/* With a delivery limit, the message keeps its place (TRUTH brokers.rabbit.delivery-limit.1).
 * Without one, it goes to the back (TRUTH brokers.rabbit.requeue-quorum.1). */
static void requeue_entry(struct world *world, uint32_t id, uint32_t entry)
{
    struct broker *b = broker_of(world, id);
    struct entry *e = entry_at(world, b, entry);
    uint32_t hint = 0;
    if (!count_return(world, id, entry))
        return;
    e->flags |= AMQP_REDELIVERED;
    if (b->raft.settings[RAFT_MAX_DELIVERIES] == 0)
        e->position = ++b->position_count;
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
        consumer = consumer_find(world, &b->raft, c->node, c->channel, c->channel_serial, consumer);
    while (consumer != 0 && raft_consumer_at(world, &b->raft, consumer)->index != c->tag);
    struct raft_consumer *owner =
        consumer == 0 ? NULL : raft_consumer_at(world, &b->raft, consumer);
    uint32_t entry = owner == NULL ? 0 : owner->unacked.first;
    while (entry != 0 && entry_at(world, b, entry)->position != c->argument)
        entry = entry_at(world, b, entry)->next;
    if (entry == 0)
        return; /* The message has already been requeued. */
    row_list_take_out(entry_links(world, b), &owner->unacked, entry);
    owner->unacked_count--;
    b->unacked_count--;
    if (c->op == RAFT_RETURN)
        requeue_entry(world, id, entry);
    else if (c->op == RAFT_DISCARD)
        raft_discard(world, id, entry, LOST_REJECTED);
    else
        raft_settle_entry(world, id, entry, LOST_WORKER);
}

static void apply_consume(struct world *world, uint32_t id, const struct raft_command *c)
{
    struct raft *r = &broker_of(world, id)->raft;
    uint32_t consumer = 1;
    queue_record_requeue(world, id, (uint32_t)c->key, 0);
    if (consumer_find(world, r, c->node, c->channel, c->channel_serial, 0) != 0)
        return; /* The consumer has already been registered again. */
    for (uint16_t index = 0; index < (uint16_t)c->tag; index++) {
        while (consumer <= r->consumers.count && raft_consumer_at(world, r, consumer)->node != 0)
            consumer++;
        if (consumer > r->consumers.count &&
            vector_push(&world->region, &r->consumers, sizeof(struct raft_consumer)) == NULL)
            return;
        *raft_consumer_at(world, r, consumer) = (struct raft_consumer){.node = c->node,
                                                                       .channel = c->channel,
                                                                       .serial = c->channel_serial,
                                                                       .prefetch = c->argument,
                                                                       .no_ack = c->flags,
                                                                       .index = index};
        if (c->tag > 1) {
            raft_expire(world, id, c->appended_ns);
            check_out_backlog(world, id, consumer);
        }
    }
}

static void apply_cancel(struct world *world, uint32_t id, const struct raft_command *c)
{
    const struct raft *r = &broker_of(world, id)->raft;
    uint32_t requeued = 0;
    for (uint32_t i = 0;
         (i = consumer_find(world, r, c->node, c->channel, c->channel_serial, i)) != 0;)
        requeued += remove_quorum_consumer(world, id, i);
    if (requeued != 0)
        queue_record_requeue(world, id, (uint32_t)c->key, requeued);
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
static bool record_and_check_duplicate(struct world *world, struct raft *r,
                                       const struct raft_command *c)
{
    struct raft_last_applied *record = NULL;
    for (uint32_t i = 0; i < r->last_applied.count && record == NULL; i++) {
        struct raft_last_applied *candidate = vector_at(&world->region, &r->last_applied, i);
        record = candidate->node == c->node ? candidate : NULL;
    }
    if (record == NULL)
        record = vector_push(&world->region, &r->last_applied, sizeof *record);
    if (record == NULL || c->number <= record->number)
        return true;
    *record = (struct raft_last_applied){c->node, c->number};
    return false;
}

void raft_apply(struct world *world, uint32_t id, uint32_t command)
{
    struct raft *r = &broker_of(world, id)->raft;
    struct raft_command *c = raft_command(world, command);
    if (c->number == 0 || record_and_check_duplicate(world, r, c))
        return;
    c->index = r->applied_index;
    switch ((enum raft_op)c->op) {
    case RAFT_NOOP:
        r->expiry_pending = 0;
        break;
    case RAFT_ENQUEUE:
        apply_enqueue(world, id, command);
        break;
    case RAFT_CONSUME:
        apply_consume(world, id, c);
        break;
    case RAFT_SETTLE:
    case RAFT_RETURN:
    case RAFT_DISCARD:
        apply_settlement(world, id, c);
        break;
    case RAFT_CANCEL:
        apply_cancel(world, id, c);
        break;
    case RAFT_NODE_DOWN:
        remove_node_consumers(world, id, c->argument);
        break;
    case RAFT_SETTING:
        raft_apply_setting(world, id, c);
        break;
    }
    raft_expire(world, id, c->appended_ns);
    check_out(world, id);
    raft_enforce_max_length(world, id);
    raft_update_release_cursor(world, id);
    if (c->node == id && r->first_pending < r->proposals.count &&
        *(uint32_t *)vector_at(&world->region, &r->proposals, r->first_pending) == command) {
        r->first_pending++;
        r->first_unforwarded =
            r->first_unforwarded < r->first_pending ? r->first_pending : r->first_unforwarded;
        raft_unref(world, command, LOST_CAUSES);
        if (r->first_pending == r->proposals.count) {
            vector_clear(&world->region, &r->proposals);
            r->first_pending = r->first_unforwarded = 0;
        }
    }
}

uint64_t raft_oldest_unacked_ns(const struct world *world, uint32_t id, uint32_t channel)
{
    const struct broker *b = broker_of(world, id);
    uint32_t serial = channel_at(world, b, channel)->serial;
    uint64_t oldest_ns = 0;
    for (uint32_t i = 0; (i = consumer_find(world, &b->raft, id, channel, serial, i)) != 0;) {
        uint32_t first = raft_consumer_at(world, &b->raft, i)->unacked.first;
        const struct entry *e = first == 0 ? NULL : entry_at(world, b, first);
        if (e != NULL && e->state == ENTRY_UNACKED &&
            (oldest_ns == 0 || e->delivered_ns < oldest_ns))
            oldest_ns = e->delivered_ns;
    }
    return oldest_ns;
}

/* Clears the queue, because the disk is new or another node's snapshot is being installed. */
void raft_clear_queue(struct world *world, uint32_t id, enum ledger_cause cause)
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
    vector_clear(&world->region, &b->raft.last_applied);
    b->ready = b->raft.live = (struct row_list){0, 0};
    b->ready_count = b->unacked_count = b->transient = 0;
    b->position_count = b->content_bytes = 0;
    b->raft.commit_index = b->raft.applied_index = b->raft.next_consumer = b->raft.rejecting = 0;
    memset(b->raft.settings, 0, sizeof b->raft.settings);
}
