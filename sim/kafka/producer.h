/*
 * Kafka's producer, as clients, chat servers and routes use it.
 *
 * send() appends a record to the buffer of its partition.  Records leave in batches, which are
 * retried until the owner expires them (kafka.retries.1).  A partition that does not respond delays
 * no other.  With idempotence, batches have sequence numbers, so a retry writes no duplicate.
 */
#ifndef SIM_KAFKA_PRODUCER_H
#define SIM_KAFKA_PRODUCER_H

#include "sim/engine/row_list.h"
#include "sim/engine/rows.h"
#include "sim/kafka/producing.h"
#include "sim/kafka/view.h"

struct producer {
    struct kafka_view view;
    struct rows records, batches;
    struct vector partition_queues;    /* struct partition_queue, for each partition. */
    struct row_list active_queues;     /* The partition queues that have something to send. */
    struct row_list awaiting_metadata; /* Records that wait for the topic's metadata. */
    struct row_list by_age;            /* All records, with the oldest first. */
    uint32_t buffered, buffered_bytes;
    uint32_t last_serial;
    uint32_t id, epoch;      /* The id is 0 without idempotence. */
    uint32_t is_constructed; /* The owner has constructed the producer. */
    uint64_t oldest_sent_ns; /* No batch in flight was sent before this time. */
};

/* The owner fills in the fields from `tag` on. */
struct producer_record {
    uint32_t next, older, newer;
    uint32_t partition, batch; /* These are 0 until it has a partition and a batch. */
    uint32_t tag;
    uint32_t write, value_bytes;
    uint32_t keyed;   /* Other records may have the same key, so their order matters. */
    ref chat_message; /* The owner keeps this reference until the record completes. */
    uint64_t key, since_ns;
};

/* Records that have completed together. The owner takes each of them with producer_pop. */
struct producer_result {
    struct row_list records;
    enum producer_error error; /* It is 0 if the broker acknowledged them. */
    uint32_t broker;           /* The remaining fields are set only with an acknowledgment. */
    uint32_t first;            /* The first log_record. */
    uint64_t end_offset;       /* The offset after the batch. */
};

/* A producer with its owner and settings.  It lives on the stack for the length of one call. */
struct sender {
    struct world *world;
    uint32_t id;
    struct producer *producer;
    enum kafka_acks acks;
    bool idempotent;
    uint64_t linger_ns, max_request_bytes;
    void (*on_completion)(const struct sender *sender, struct producer_result *result);
    uint64_t *retries; /* If it is not NULL, this counts the records that are sent again. */
};

/* Returns a sender with the defaults of the Java client. */
struct sender sender_default(struct world *world, uint32_t id, struct producer *producer,
                             void (*on_completion)(const struct sender *,
                                                   struct producer_result *));

/* Returns false if send() would block because buffer.memory is exhausted. */
bool producer_has_room(const struct producer *producer, uint32_t value_bytes);
/* Buffers a record.  Returns its index, or 0 if it has failed already. */
uint32_t producer_send(const struct sender *sender, const struct producer_record *record);
/* Sends the batches that are ready. The owner calls view_refresh_metadata first. */
void producer_flush(const struct sender *sender);
void producer_handle_response(const struct sender *sender, uint32_t broker,
                              const struct message *response);
/* Retries the batches that were in flight to the broker. */
void producer_on_disconnect(struct world *world, struct producer *producer, uint32_t broker);
/* Applies request.timeout.ms to connections and batches. */
void producer_time_out(const struct sender *sender);
/* Handles an event on one of the view's sockets. */
enum view_event producer_on_socket(const struct sender *sender, uint32_t socket,
                                   enum socket_event event);
/* Returns when the producer next has work.  `oldest_ns` is when the oldest record was sent. */
uint64_t producer_deadline(const struct world *world, const struct producer *producer,
                           uint64_t linger_ns, uint64_t oldest_ns);

/* Fails a record, together with its batch, because delivery.timeout.ms has passed. */
void producer_expire(const struct sender *sender, uint32_t index);
void producer_expire_older(const struct sender *sender, uint64_t timeout_ns);
/* Returns the oldest record's `since_ns`, or TIME_NEVER if the buffer is empty. */
uint64_t producer_oldest_ns(const struct world *world, const struct producer *producer);
bool producer_pop(const struct sender *sender, struct producer_result *result,
                  struct producer_record *record);

/* When its process has ended, the owner may take the buffered records before it resets the rest. */
bool producer_discard(struct world *world, struct producer *producer,
                      struct producer_record *record);
void producer_reset(struct world *world, struct producer *producer);

#endif
