/*
 * The classic queue, which keeps messages in order, delivers them to consumers round robin, and
 * requeues them when a consumer disconnects.
 *
 * Unacked messages return to their original positions, only ready messages count toward max-length,
 * and only the message at the head expires (rabbit.consumer-dies.1, rabbit.max-length.1,
 * rabbit.dead-letter.1).
 */
#include "sim/engine/hot.h"
#include "sim/rabbitmq/broker.h"

/* The memory used by a 1000-byte message, in a normal queue and in a lazy queue (rabbit.lazy.1). */
#define MESSAGE_BYTES       959u
#define INCLUDED_BODY_BYTES 1000u
#define LAZY_BYTES          3u
#define QUORUM_BYTES        32u /* The body is only on disk once the log has rolled over (raft_log.c). */
/* credit_flow_default_credit. At this mailbox size, channels wait for the queue. */
#define MAILBOX_MAX 400u

uint32_t queue_message_bytes(uint64_t body)
{
    return MESSAGE_BYTES + (body > INCLUDED_BODY_BYTES ? (uint32_t)body - INCLUDED_BODY_BYTES : 0);
}

/* Updates the memory that a message uses. A settled message uses none. */
void queue_count_memory(struct world *world, uint32_t id, struct entry *e)
{
    struct broker *b = broker_of(world, id);
    bool lazy = parameter_get(world, id, BROKER_LAZY) != 0 && e->state == ENTRY_READY &&
                !raft_is_quorum_node(world, id);
    uint32_t bytes = queue_message_bytes(e->body_bytes);
    if (raft_is_quorum_node(world, id))
        bytes = QUORUM_BYTES;
    b->content_bytes -= e->memory_bytes;
    e->memory_bytes = e->state == ENTRY_SETTLED ? 0 : lazy ? LAZY_BYTES : bytes;
    b->content_bytes += e->memory_bytes;
}

/* --- Entries ---------------------------------------------------------------------------------- */

uint32_t queue_alloc_entry(struct world *world, struct broker *b)
{
    uint32_t entry = b->free_entries;
    if (entry != 0) {
        b->free_entries = entry_at(world, b, entry)->after;
        entry_at(world, b, entry)->after = 0;
        return entry;
    }
    return vector_push(&world->region, &b->entries, sizeof(struct entry)) == NULL
               ? 0
               : b->entries.count;
}

void queue_free(struct world *world, struct broker *b, uint32_t entry)
{
    *entry_at(world, b, entry) = (struct entry){.after = b->free_entries};
    b->free_entries = entry;
}

/* Updates the counters when an entry joins the ready list (`delta` is 1) or leaves it
 * (UINT32_MAX, that is, -1). */
static void ready_count(struct broker *b, const struct entry *e, uint32_t delta)
{
    b->ready_count += delta;
    if (e->published == 0)
        b->transient += delta;
    else if (e->asker == 0 && e->published == b->flush)
        b->unwritten += delta;
    else if (e->asker == 0 && b->syncs != 0 && e->published == b->written)
        b->unsynced += delta;
}

void queue_remove_ready(struct world *world, struct broker *b, uint32_t entry)
{
    row_list_take_out(entry_links(world, b), &b->ready, entry);
    ready_count(b, entry_at(world, b, entry), UINT32_MAX);
}

/* Inserts the entry into the ready list by its position. Requeued messages arrive roughly in
 * order, so the search starts from the previously inserted entry, `*hint`. */
void queue_insert_ready(struct world *world, struct broker *b, uint32_t entry, uint32_t *hint)
{
    struct entry *e = entry_at(world, b, entry);
    uint32_t after = *hint; /* The entry is inserted after this one. */
    if (after == 0 && b->ready.last != 0 && entry_at(world, b, b->ready.last)->place < e->place)
        after = b->ready.last;
    while (after != 0 && entry_at(world, b, after)->place > e->place)
        after = entry_at(world, b, after)->before;
    for (uint32_t next = after == 0 ? b->ready.first : entry_at(world, b, after)->after;
         next != 0 && entry_at(world, b, next)->place < e->place;
         next = entry_at(world, b, next)->after)
        after = next;
    uint32_t before = after == 0 ? b->ready.first : entry_at(world, b, after)->after;
    e->before = after;
    e->after = before;
    if (after != 0)
        entry_at(world, b, after)->after = entry;
    else
        b->ready.first = entry;
    if (before != 0)
        entry_at(world, b, before)->before = entry;
    else
        b->ready.last = entry;
    e->state = ENTRY_READY;
    e->channel = 0;
    ready_count(b, e, 1);
    *hint = entry;
}

void queue_load(struct world *world, uint32_t id)
{
    const struct broker *b = broker_of(world, id);
    for (uint32_t i = b->ready.first; i != 0; i = entry_at(world, b, i)->after) {
        entry_at(world, b, i)->memory_bytes = 0;
        queue_count_memory(world, id, entry_at(world, b, i));
    }
}

/* --- Incoming publishes and acks -------------------------------------------------------------- */

static void queue_mailbox_push(struct world *world, struct broker *b, uint32_t entry)
{
    row_list_put_last(entry_links(world, b), &b->mail, entry);
    b->mail_count++;
    b->starved |= b->mail_count >= MAILBOX_MAX;
}

void queue_arrived(struct world *world, uint32_t id, uint32_t channel, const struct message *what,
                   bool tracked)
{
    struct broker *b = broker_of(world, id);
    uint32_t entry = queue_alloc_entry(world, b);
    if (entry == 0)
        return; /* The region is full, so the simulation stops. */
    const struct channel *c = channel_at(world, b, channel);
    struct entry *e = entry_at(world, b, entry);
    *e = (struct entry){.write = (uint32_t)what->amqp.write,
                        .key = what->amqp.key,
                        .body_bytes = (uint32_t)what->amqp.body_bytes,
                        .flags = (uint8_t)what->flags,
                        .state = ENTRY_ARRIVED,
                        .tracked = tracked,
                        .tag = what->amqp.tag};
    if ((c->flags & CHANNEL_CONFIRMS) != 0 && (what->flags & AMQP_NO_ACK) == 0) {
        e->asker = channel;
        e->asker_serial = c->serial;
    }
    queue_mailbox_push(world, b, entry);
}

void queue_acked(struct world *world, uint32_t id, uint32_t channel, const struct message *ack)
{
    struct broker *b = broker_of(world, id);
    uint64_t tag = ack->amqp.tag;
    if (tag == 0 || tag > b->entries.count)
        return;
    struct entry *e = entry_at(world, b, (uint32_t)tag);
    if (e->state != ENTRY_UNACKED || e->channel != channel)
        return;
    row_list_take_out(entry_links(world, b), &channel_at(world, b, channel)->unacked,
                      (uint32_t)tag);
    e->state = ENTRY_ACKING;
    e->outcome = (uint16_t)amqp_outcome_of(ack);
    queue_mailbox_push(world, b, (uint32_t)tag);
}

/* --- Removing messages ------------------------------------------------------------------------ */

/* Releases an acked message. The on-disk index may still list it. */
void queue_settle(struct world *world, uint32_t id, uint32_t entry)
{
    struct broker *b = broker_of(world, id);
    struct entry *e = entry_at(world, b, entry);
    e->state = ENTRY_SETTLED;
    e->channel = 0;
    queue_count_memory(world, id, e);
    message_tracking_drop(world, e->write, LOST_WORKER);
    if (!index_acked(world, id, e)) {
        queue_free(world, b, entry);
        return;
    }
    row_list_put_last(entry_links(world, b), &b->settled, entry);
}

/* Dead-letters or drops a message that is in no list. */
COLD static void entry_discard(struct world *world, uint32_t id, uint32_t entry,
                               enum ledger_cause cause)
{
    struct broker *b = broker_of(world, id);
    uint64_t write = entry_at(world, b, entry)->write;
    if (letters_are_enabled(world, id)) {
        letters_send(world, id, entry, cause);
        return;
    }
    b->dropped++;
    trace(world, id, TRACE_QUEUE_DROPPED, write, trace_lost(0, (unsigned)cause, 0));
    /* Hold an extra copy, so that the loss is recorded under `cause` rather than LOST_WORKER. */
    message_tracking_copy(world, write);
    queue_settle(world, id, entry);
    message_tracking_drop(world, write, cause);
}

/* Dead-letters or drops the message at the head of the queue. */
COLD static void drop_first(struct world *world, uint32_t id, enum ledger_cause cause)
{
    struct broker *b = broker_of(world, id);
    uint32_t entry = b->ready.first;
    queue_remove_ready(world, b, entry);
    entry_discard(world, id, entry, cause);
}

/* A requeued message returns to its original position (TRUTH brokers.rabbit.requeue.1). */
COLD static void entry_nacked(struct world *world, uint32_t id, uint32_t entry)
{
    struct broker *b = broker_of(world, id);
    struct entry *e = entry_at(world, b, entry);
    uint32_t hint = 0;
    e->channel = 0;
    if (e->outcome == OUTCOME_REJECTED) {
        entry_discard(world, id, entry, LOST_REJECTED);
        return;
    }
    e->flags |= AMQP_REDELIVERED;
    queue_insert_ready(world, b, entry, &hint);
    queue_count_memory(world, id, e);
    trace(world, id, TRACE_NACKED, e->write, 0);
}

static void reply_to_publisher(struct world *world, uint32_t id, const struct entry *e,
                               enum amqp_type type)
{
    const struct confirm to = {e->asker, e->asker_serial, e->tag, e->write, 0};
    if (e->asker != 0)
        channels_send_confirm(world, id, &to, type);
}

/* Rejects a publish because the queue is full. Only a publisher that asked for a confirm is
 * notified. */
COLD static void reject_publish(struct world *world, uint32_t id, uint32_t entry)
{
    struct broker *b = broker_of(world, id);
    const struct entry *e = entry_at(world, b, entry);
    reply_to_publisher(world, id, e, AMQP_NACK);
    if (e->tracked != 0) {
        b->dropped++;
        trace(world, id, TRACE_QUEUE_DROPPED, e->write, trace_lost(0, LOST_LENGTH, 0));
        message_tracking_drop(world, e->write, LOST_LENGTH);
    }
    queue_free(world, b, entry);
}

/* --- The queue's process ---------------------------------------------------------------------- */

static void enqueue_published_message(struct world *world, uint32_t id, uint32_t entry)
{
    struct broker *b = broker_of(world, id);
    struct entry *e = entry_at(world, b, entry);
    uint64_t max_length = parameter_get(world, id, BROKER_MAX_LENGTH);
    if (max_length != 0 && b->ready_count >= max_length &&
        parameter_get(world, id, BROKER_OVERFLOW) == OVERFLOW_REJECT_PUBLISH) {
        reject_publish(world, id, entry);
        return;
    }
    if (e->tracked == 0)
        message_tracking_publish(world, id, e->write);
    e->tracked = 1;
    e->since_ns = world->now_ns;
    e->place = ++b->places;
    b->published++;
    trace(world, id, TRACE_QUEUED, e->write, b->ready_count);
    index_published(world, id, e);
    if (e->published == 0) {
        reply_to_publisher(world, id, e, AMQP_CONFIRM);
    } else if (e->asker != 0) {
        struct confirm *confirm = vector_push(&world->region, &b->confirms, sizeof *confirm);
        if (confirm != NULL)
            *confirm = (struct confirm){e->asker, e->asker_serial, e->tag, e->write, 0};
    }
    uint32_t hint = b->ready.last;
    queue_insert_ready(world, b, entry, &hint);
    queue_count_memory(world, id, e);
}

/* Drops messages from the head until the queue is within max-length. Consumers are served first. */
static void drop_overflow_from_head(struct world *world, uint32_t id)
{
    const struct broker *b = broker_of(world, id);
    uint64_t max_length = parameter_get(world, id, BROKER_MAX_LENGTH);
    while (max_length != 0 && b->ready_count > max_length &&
           parameter_get(world, id, BROKER_OVERFLOW) == OVERFLOW_DROP_HEAD)
        drop_first(world, id, LOST_LENGTH);
}

void queue_deliver(struct world *world, uint32_t id, uint32_t channel, uint32_t entry)
{
    struct broker *b = broker_of(world, id);
    struct entry *e = entry_at(world, b, entry);
    queue_remove_ready(world, b, entry);
    e->state = ENTRY_UNACKED;
    queue_count_memory(world, id, e);
    channels_assign_delivery(world, id, channel, entry);
}

static void deliver_ready_messages(struct world *world, uint32_t id)
{
    struct broker *b = broker_of(world, id);
    while (b->ready.first != 0) {
        uint32_t entry = b->ready.first;
        struct entry *e = entry_at(world, b, entry);
        uint32_t channel = broker_assign_message_to_consumer(world, b, e);
        if (channel == 0)
            return;
        queue_deliver(world, id, channel, entry);
    }
}

COLD static void expire_head_messages(struct world *world, uint32_t id)
{
    static const struct payload nothing;
    struct broker *b = broker_of(world, id);
    uint64_t ttl_ns = parameter_get(world, id, BROKER_MESSAGE_TTL);
    while (b->ready.first != 0 &&
           entry_at(world, b, b->ready.first)->since_ns + ttl_ns <= world->now_ns)
        drop_first(world, id, LOST_TTL);
    if (b->ready.first != 0 && b->expires == 0)
        b->expires = world_at(world, entry_at(world, b, b->ready.first)->since_ns + ttl_ns, id,
                              BROKER_EVENT_EXPIRES, &nothing);
}

void queue_expired(struct world *world, uint32_t id)
{
    broker_of(world, id)->expires = 0;
    if (raft_is_quorum_node(world, id))
        raft_time_passed(world, id);
    queue_turn(world, id);
}

static void process_queue_mailbox(struct world *world, uint32_t id)
{
    struct broker *b = broker_of(world, id);
    while (b->mail.first != 0) {
        uint32_t entry = b->mail.first;
        struct entry *e = entry_at(world, b, entry);
        row_list_take_out(entry_links(world, b), &b->mail, entry);
        b->mail_count--;
        b->active_ns = world->now_ns;
        if (e->state == ENTRY_ARRIVED) {
            enqueue_published_message(world, id, entry);
            /* A waiting consumer gets the message before it counts toward the limit. */
            deliver_ready_messages(world, id);
            drop_overflow_from_head(world, id);
            continue;
        }
        b->unacked_count--;
        if (e->channel != 0) {
            struct channel *c = channel_at(world, b, e->channel);
            c->in_hand--;
            if (c->consumer_count > 1)
                channel_release_prefetch_slot(world, c, e);
        }
        if (e->outcome != OUTCOME_ACKED) {
            entry_nacked(world, id, entry);
            continue;
        }
        trace(world, id, TRACE_QUEUE_ACKED, e->write, 0);
        queue_settle(world, id, entry);
    }
}

void queue_turn(struct world *world, uint32_t id)
{
    struct broker *b = broker_of(world, id);
    if (raft_is_quorum_node(world, id)) {
        if (broker_serves(b))
            raft_process_pending(world, id);
        return;
    }
    if (b->syncs != 0 || (b->state != BROKER_UP && b->state != BROKER_STOPPING))
        return;
    bool expires = parameter_get(world, id, BROKER_MESSAGE_TTL) != 0;
    if (b->has_new_consumers != 0) {
        if (expires)
            expire_head_messages(world, id);
        broker_deliver_backlog(world, id);
    }
    process_queue_mailbox(world, id);
    if (expires)
        expire_head_messages(world, id);
    if (b->ready.first != 0)
        deliver_ready_messages(world, id);
    if (expires)
        expire_head_messages(world, id);
    index_flush_if_needed(world, id);
    if (b->starved != 0 && b->mail_count < MAILBOX_MAX && !remote_hosts_queue(world, id)) {
        b->starved = 0;
        channels_resume_reading(world, id);
    }
}

void queue_note_return(struct world *world, uint32_t id, uint32_t consumer, uint32_t count)
{
    struct broker *b = broker_of(world, id);
    struct queue_return *row = NULL;
    if (consumer == 0)
        return;
    for (uint32_t i = 0; i < b->returns.count && row == NULL; i++) {
        struct queue_return *delta = vector_at(&world->region, &b->returns, i);
        row = delta->consumer == consumer ? delta : NULL;
    }
    if (row == NULL && count != 0)
        row = vector_push(&world->region, &b->returns, sizeof *row);
    if (row != NULL)
        *row = (struct queue_return){consumer, count, world->now_ns};
}

void queue_requeue_unacked(struct world *world, uint32_t id, uint32_t channel)
{
    struct broker *b = broker_of(world, id);
    struct channel *c = channel_at(world, b, channel);
    uint32_t hint = 0, unsent = c->unsent, count = 0;
    bool sent = true;
    if (raft_is_quorum_node(world, id)) {
        raft_cancel(world, id, channel);
        return;
    }
    for (uint32_t i = b->mail.first; i != 0; i = entry_at(world, b, i)->after)
        if (entry_at(world, b, i)->channel == channel)
            entry_at(world, b, i)->channel = 0; /* The ack is still applied. */
    while (c->unacked.first != 0) {
        uint32_t entry = c->unacked.first;
        struct entry *e = entry_at(world, b, entry);
        sent = sent && entry != unsent;
        row_list_take_out(entry_links(world, b), &c->unacked, entry);
        /* Already acked automatically, so it is lost with the connection. */
        if (e->state == ENTRY_WRITING) {
            queue_settle(world, id, entry);
            continue;
        }
        b->unacked_count--;
        count++;
        e->flags |= AMQP_REDELIVERED;
        queue_insert_ready(world, b, entry, &hint);
        queue_count_memory(world, id, e);
        if (broker_serves(b))
            trace(world, id, TRACE_REQUEUED, e->write, sent);
    }
    c->unsent = 0;
    c->in_hand = 0;
    vector_clear(&world->region, &c->unacked_counts);
    if (count != 0)
        queue_note_return(world, id, c->consumer, count);
}
