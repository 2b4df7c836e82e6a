/*
 * Assigns the sequence numbers of an idempotent producer, as Kafka's TransactionManager does. The
 * broker uses them to detect duplicates.
 *
 * A record gets its number when its batch is first sent, and keeps it on every retry. When a batch
 * expires, the producer cannot know whether it was written, so no new batch gets numbers until all
 * in-flight batches of that partition have ended. If the last of them was not acknowledged, the
 * producer moves to its next epoch for that partition and restarts at 0.
 */
#include "sim/kafka/batches.h"
#include "sim/kafka/shared.h"

static bool has_sequenced_batch(const struct world *world, const struct producer *p,
                                const struct partition_queue *queue)
{
    return queue->batches.first != 0 && batch_at(world, p, queue->batches.first)->has_sequence != 0;
}

/* Restarts the partition's sequence at 0. Batches in flight get new numbers on their next
 * attempt. */
static void restart_sequence(const struct world *world, const struct producer *p,
                             struct partition_queue *queue)
{
    queue->epoch = p->epoch;
    queue->sequence = queue->acked_sequence = queue->unresolved_sequence = 0;
    for (uint32_t i = queue->batches.first; i != 0; i = batch_at(world, p, i)->next) {
        struct batch *batch = batch_at(world, p, i);
        if (batch->has_sequence == 0)
            continue;
        batch->sequence = queue->sequence;
        batch->is_renumbered = 1;
        queue->sequence += batch->count;
    }
}

static void bump_producer_epoch(const struct world *world, struct producer *p,
                                struct partition_queue *queue)
{
    p->epoch++; /* Other partitions switch once they have nothing in flight. */
    restart_sequence(world, p, queue);
}

void sequences_init_producer_id(struct world *world, struct producer *p, bool idempotent)
{
    if ((p->id != 0) == idempotent)
        return;
    p->id = idempotent ? kafka_producer_id_new(world) : 0;
    p->epoch = 0;
    for (uint32_t partition = 0; partition < p->partition_queues.count; partition++)
        restart_sequence(world, p, partition_queue_at(world, p, partition));
}

bool sequences_can_assign(const struct world *world, struct producer *p,
                          struct partition_queue *queue)
{
    if (p->id == 0)
        return true;
    if ((queue->unresolved_sequence != 0 || queue->epoch != p->epoch) &&
        has_sequenced_batch(world, p, queue))
        return false;
    if (queue->unresolved_sequence != 0 && queue->acked_sequence != queue->sequence)
        bump_producer_epoch(world, p, queue);
    else if (queue->epoch != p->epoch)
        restart_sequence(world, p, queue);
    queue->unresolved_sequence = 0;
    return true;
}

bool sequences_assign(struct world *world, const struct producer *p,
                      const struct partition_queue *queue, struct batch *batch)
{
    /* Copy the records, because a broker may still read the old ones. */
    if (batch->is_renumbered != 0) {
        uint32_t first = log_record_new(world, batch->count);
        if (first == 0)
            return false;
        for (uint32_t i = 0; i < batch->count; i++)
            *log_record(world, first + i) = *log_record(world, batch->first_record + i);
        batch->first_record = first;
        batch->is_renumbered = 0;
    } else if (batch->has_sequence != 0) {
        return true;
    } else {
        batch->sequence = queue->sequence;
    }
    for (uint32_t i = 0; i < batch->count; i++) {
        struct log_record *record = log_record(world, batch->first_record + i);
        record->producer = p->id;
        record->epoch = queue->epoch;
        record->sequence = batch->sequence + i;
    }
    return true;
}

void sequences_on_sent(struct partition_queue *queue, struct batch *batch)
{
    if (batch->has_sequence != 0)
        return;
    batch->has_sequence = 1;
    queue->sequence += batch->count;
}

void sequences_on_acked(struct partition_queue *queue, const struct batch *batch)
{
    uint32_t end = batch->sequence + batch->count;
    queue->acked_sequence = end > queue->acked_sequence ? end : queue->acked_sequence;
}

/* As in Kafka, a batch whose only attempt is still unanswered is not marked as unresolved. If it
 * was not written, later batches are rejected until they expire too. */
void sequences_on_expired(struct partition_queue *queue, const struct batch *batch)
{
    uint32_t end = batch->sequence + batch->count;
    bool was_tried_again = batch->attempts > (batch->broker != 0);
    if (was_tried_again && end > queue->unresolved_sequence)
        queue->unresolved_sequence = end;
}

void sequences_on_out_of_order(const struct world *world, struct producer *p,
                               struct partition_queue *queue, const struct batch *batch)
{
    bool is_next = batch->is_renumbered == 0 && batch->sequence == queue->acked_sequence;
    if (queue->unresolved_sequence != 0 ? batch->sequence == queue->unresolved_sequence : is_next)
        bump_producer_epoch(world, p, queue);
}

void sequences_on_rejected(const struct world *world, struct producer *p,
                           struct partition_queue *queue)
{
    if (p->id != 0)
        bump_producer_epoch(world, p, queue);
}
