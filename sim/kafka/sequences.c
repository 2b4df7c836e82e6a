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

static bool lane_has_numbered_batch(const struct world *world, const struct producer *p,
                                    const struct lane *lane)
{
    return lane->batches.first != 0 && batch_at(world, p, lane->batches.first)->numbered != 0;
}

/* Restarts the partition's sequence at 0. Batches in flight get new numbers on their next
 * attempt. */
static void restart_lane_sequence(const struct world *world, const struct producer *p,
                                  struct lane *lane)
{
    lane->epoch = p->epoch;
    lane->sequence = lane->acked = lane->unresolved = 0;
    for (uint32_t i = lane->batches.first; i != 0; i = batch_at(world, p, i)->after) {
        struct batch *batch = batch_at(world, p, i);
        if (batch->numbered == 0)
            continue;
        batch->sequence = lane->sequence;
        batch->renumbered = 1;
        lane->sequence += batch->count;
    }
}

static void bump_producer_epoch(const struct world *world, struct producer *p, struct lane *lane)
{
    p->epoch++; /* Other partitions switch once they have nothing in flight. */
    restart_lane_sequence(world, p, lane);
}

void sequences_identify(struct world *world, struct producer *p, bool idempotent)
{
    if ((p->id != 0) == idempotent)
        return;
    p->id = idempotent ? kafka_producer_id_new(world) : 0;
    p->epoch = 0;
    for (uint32_t place = 0; place < p->lanes.count; place++)
        restart_lane_sequence(world, p, lane_at(world, p, place));
}

bool sequences_can_assign(const struct world *world, struct producer *p, struct lane *lane)
{
    if (p->id == 0)
        return true;
    if ((lane->unresolved != 0 || lane->epoch != p->epoch) &&
        lane_has_numbered_batch(world, p, lane))
        return false;
    if (lane->unresolved != 0 && lane->acked != lane->sequence)
        bump_producer_epoch(world, p, lane);
    else if (lane->epoch != p->epoch)
        restart_lane_sequence(world, p, lane);
    lane->unresolved = 0;
    return true;
}

bool sequences_assign(struct world *world, const struct producer *p, const struct lane *lane,
                      struct batch *batch)
{
    /* Copy the records, because a broker may still read the old ones. */
    if (batch->renumbered != 0) {
        uint32_t first = log_record_new(world, batch->count);
        if (first == 0)
            return false;
        for (uint32_t i = 0; i < batch->count; i++)
            *log_record(world, first + i) = *log_record(world, batch->first + i);
        batch->first = first;
        batch->renumbered = 0;
    } else if (batch->numbered != 0) {
        return true;
    } else {
        batch->sequence = lane->sequence;
    }
    for (uint32_t i = 0; i < batch->count; i++) {
        struct log_record *record = log_record(world, batch->first + i);
        record->producer = p->id;
        record->epoch = lane->epoch;
        record->sequence = batch->sequence + i;
    }
    return true;
}

void sequences_sent(struct lane *lane, struct batch *batch)
{
    if (batch->numbered != 0)
        return;
    batch->numbered = 1;
    lane->sequence += batch->count;
}

void sequences_acked(struct lane *lane, const struct batch *batch)
{
    uint32_t end = batch->sequence + batch->count;
    lane->acked = end > lane->acked ? end : lane->acked;
}

/* As in Kafka, a batch whose only attempt is still unanswered is not marked as unresolved. If it
 * was not written, later batches are rejected until they expire too. */
void sequences_expired(struct lane *lane, const struct batch *batch)
{
    uint32_t end = batch->sequence + batch->count;
    bool was_tried_again = batch->tries > (batch->to != 0);
    if (was_tried_again && end > lane->unresolved)
        lane->unresolved = end;
}

void sequences_gap(const struct world *world, struct producer *p, struct lane *lane,
                   const struct batch *batch)
{
    bool is_next = batch->renumbered == 0 && batch->sequence == lane->acked;
    if (lane->unresolved != 0 ? batch->sequence == lane->unresolved : is_next)
        bump_producer_epoch(world, p, lane);
}

void sequences_refused(const struct world *world, struct producer *p, struct lane *lane)
{
    if (p->id != 0)
        bump_producer_epoch(world, p, lane);
}
