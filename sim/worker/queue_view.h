/*
 * A read-only view of a RabbitMQ queue: which messages are waiting, which worker holds each one,
 * and which were requeued.
 *
 * `queue` is any broker that stores the queue or belongs to its cluster. `leader` is the broker
 * that delivers its messages.
 */
#ifndef SIM_WORKER_QUEUE_VIEW_H
#define SIM_WORKER_QUEUE_VIEW_H

#include "sim/engine/world.h"

/* Returns true for a replicated (quorum) queue. */
bool queue_is_quorum(const struct world *world, uint32_t queue);
/* Returns the broker that hosts the queue, or the leader of a quorum queue. Returns 0 if the
 * queue is unavailable. */
uint32_t queue_leader(const struct world *world, uint32_t queue);
/* Iterate over the queue's brokers and workers. They return 0 at the end. */
uint32_t queue_broker_next(const struct world *world, uint32_t queue, uint32_t broker);
uint32_t queue_worker_next(const struct world *world, uint32_t queue, uint32_t worker);

struct queue_message {
    uint64_t write;
    bool redelivered; /* The message was redelivered. */
    bool in_progress; /* A worker is processing it. */
    bool acked;       /* Its worker acked it before finishing, so only that worker still has it. */
};
/* Lists the first ready messages in queue order, and returns the number of rows. Each row covers
 * `per_row` messages: it has the first one's write, and `redelivered` is set if any of them was
 * redelivered. */
uint32_t queue_read_ready_messages(const struct world *world, uint32_t leader, uint32_t per_row,
                                   struct queue_message *rows, uint32_t capacity);
/* Lists a worker's messages in processing order. Returns their total number, which may exceed
 * `capacity`. */
uint32_t queue_read_worker_messages(const struct world *world, uint32_t worker,
                                    struct queue_message *rows, uint32_t capacity);

/* Returns the time since which the first unprocessed message has waited, in the queue or in the
 * worker's memory. Returns TIME_NEVER if there is none. */
uint64_t queue_waiting_since(const struct world *world, uint32_t leader, uint32_t worker);

/* What happened to a worker's messages when the worker stopped. */
struct stopped_worker_messages {
    uint32_t
        unacked; /* Still unacked, because the broker has not noticed that the worker is gone. */
    uint32_t requeued; /* Messages that were requeued at their original positions. */
    /* When they were requeued. After a graceful shutdown, this precedes the process's exit. */
    uint64_t requeued_ns;
    uint32_t in_progress; /* Messages that were in progress when the process ended. */
    /* Messages that were acked but not finished when the process ended, and so were lost. */
    uint32_t lost;
};
struct stopped_worker_messages queue_stopped_worker_messages(const struct world *world,
                                                             uint32_t leader, uint32_t worker);

#endif
