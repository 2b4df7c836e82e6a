/*
 * The publishers of a process: a Kafka producer or a RabbitMQ connection for each list of brokers.
 *
 * The owner forwards events for the sockets that have its cookie, calls publishers_poll at
 * publishers_deadline, and collects finished publications with publishers_next.
 */
#ifndef SIM_OUTBOUND_PUBLISHER_H
#define SIM_OUTBOUND_PUBLISHER_H

#include "sim/engine/names.h"
#include "sim/engine/row_list.h"
#include "sim/engine/rows.h"
#include "sim/net/socket.h"

struct publishers {
    struct vector publishers;
    struct rows publications;
    struct row_list ended;
    uint64_t cookie; /* The owner sets it.  A socket's cookie is this plus its publisher's index. */
    uint64_t max_block_ns, delivery_ns; /* The owner sets Kafka's timeouts before each send. */
};

/* One message that is being published. The sender fills in the fields from `caller` to
 * `confirms`. */
struct publication {
    uint32_t before, after;
    uint32_t caller; /* An ID chosen by the sender, which must not be 0. */
    uint32_t write;  /* The publisher reports the outcome to the ledger. */
    uint64_t key;
    name_id brokers;
    uint8_t is_kafka;
    uint8_t keyed;    /* Messages with the same key are ordered. */
    /* The publication ends when the broker acknowledges it, instead of when it is sent. */
    uint8_t confirms;
    uint8_t state;
    uint8_t acked;   /* The ledger has recorded the write as acknowledged. */
    uint8_t why;     /* enum refusal; 0 for success. */
    uint8_t pending; /* Kafka's send() has returned, and the acknowledgment is still to come. */
    uint64_t since_ns;
};

/* Returns the publication's index, or 0 if the region is full. */
uint32_t publishers_send(struct world *world, uint32_t id, struct publishers *all,
                         const struct publication *publication);
/* Gives up waiting.  A message that is already in a buffer or a socket may still arrive. */
void publishers_abandon(struct world *world, uint32_t id, struct publishers *all, uint32_t row);
/* A publication to Kafka with `confirms` may first be reported as `pending`, in which case its
 * index stays valid. */
bool publishers_next(struct world *world, struct publishers *all, struct publication *ended);

void publishers_socket(struct world *world, uint32_t id, struct publishers *all, uint32_t index,
                       uint32_t socket, enum socket_event what);
void publishers_poll(struct world *world, uint32_t id, struct publishers *all);
uint64_t publishers_deadline(const struct world *world, const struct publishers *all);
/* Called when the process exits, which discards its buffered messages. */
void publishers_gone(struct world *world, struct publishers *all);

#endif
