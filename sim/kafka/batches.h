/* The internals of Kafka's producer: its batches and their sequence numbers. */
#ifndef SIM_KAFKA_BATCHES_H
#define SIM_KAFKA_BATCHES_H

#include "sim/kafka/producer.h"

/* Records of one partition that are sent together. */
struct batch {
    uint32_t prev, next; /* links in its partition queue's list */
    uint32_t partition;
    uint32_t broker; /* the broker that it is in flight to, or 0 while it waits to be sent */
    struct row_list records;      /* linked through `next` */
    uint32_t first_record, count; /* a range of struct log_record */
    uint32_t bytes, attempts;
    uint32_t serial;            /* distinguishes it from other batches that used this slot */
    uint32_t sequence;          /* sequence number of its first record */
    uint32_t has_sequence;      /* 1 once it has been sent with sequence numbers */
    uint32_t is_renumbered;     /* 1 if its sequence numbers have changed since then */
    uint64_t sent_ns, ready_ns; /* It is not sent before ready_ns. */
};

/* The producer's queue for one partition. */
struct partition_queue {
    uint32_t prev, next; /* links in the list of queues that have something to send */
    uint32_t is_active;
    uint32_t in_flight;        /* batches in flight */
    struct row_list unbatched; /* Records that are in no batch yet. */
    struct row_list batches;   /* in sending order */
    uint32_t epoch, sequence;  /* for the next record that gets a sequence number */
    uint32_t acked_sequence;   /* the sequence number after the last acknowledged record */
    /* the sequence number after the last expired batch that may have been written, or 0 */
    uint32_t unresolved_sequence;
    uint64_t linger_start_ns; /* start of the linger time for the unbatched records */
    uint32_t unbatched_bytes, unused;
};

static inline struct partition_queue *
partition_queue_at(const struct world *world, const struct producer *p, uint32_t partition)
{
    return vector_at(&world->region, &p->partition_queues, partition);
}
static inline struct batch *batch_at(const struct world *world, const struct producer *p,
                                     uint32_t batch)
{
    return rows_at(&world->region, &p->batches, sizeof(struct batch), batch);
}

/* --- sequences.c: the sequence numbers with which a broker detects duplicates ----------------- */

void sequences_init_producer_id(struct world *world, struct producer *p, bool idempotent);
/* Returns whether a new batch may get sequence numbers. It may not while the outcome of earlier
 * batches is unknown. */
bool sequences_can_assign(const struct world *world, struct producer *p,
                          struct partition_queue *queue);
/* Stamps the records of a batch that is about to be sent. Returns false if the region is full. */
bool sequences_assign(struct world *world, const struct producer *p,
                      const struct partition_queue *queue, struct batch *batch);
void sequences_on_sent(struct partition_queue *queue, struct batch *batch);
/* These record a batch's outcome: acknowledged, expired or permanently rejected. */
void sequences_on_acked(struct partition_queue *queue, const struct batch *batch);
void sequences_on_expired(struct partition_queue *queue, const struct batch *batch);
void sequences_on_rejected(const struct world *world, struct producer *p,
                           struct partition_queue *queue);
/* Handles OUT_OF_ORDER_SEQUENCE_NUMBER, which means that the broker is missing an earlier batch. */
void sequences_on_out_of_order(const struct world *world, struct producer *p,
                               struct partition_queue *queue, const struct batch *batch);

#endif
