/*
 * A Kafka client that writes to a topic and reads all of its partitions from the latest offset,
 * without a consumer group. Chat servers use it as their message bus.
 *
 * Each reader gets every record, in partition order. After a broker outage or a pause it resumes
 * from its offset, but a restarted process begins at the end.
 */
#ifndef SIM_KAFKA_TOPIC_H
#define SIM_KAFKA_TOPIC_H

#include "sim/kafka/fetcher.h"
#include "sim/kafka/producer.h"
#include "sim/net/deliveries.h"

/* An acknowledged record that a reader has not fetched yet. It holds a reference to the record's
 * chat message. */
struct topic_pending_record {
    uint32_t record, partition;
    uint64_t end_offset; /* The offset after its batch. */
    uint64_t acked_ns;
};

struct topic_link {
    struct producer producer; /* The reader shares its view and connections. */
    struct vector records;    /* uint32_t IDs of records that are fetched but not yet consumed */
    struct vector pending;    /* struct topic_pending_record, in order */
    uint32_t next_unread;     /* index of the next unread element of `records` */
    uint32_t is_consumer;     /* 1 if it also consumes */
    struct fetcher fetcher;
};

void topic_begin(struct world *world, uint32_t id, struct topic_link *link, bool is_consumer);
/* Closes the connections. */
void topic_end(struct world *world, uint32_t id, struct topic_link *link);
/* Called when the process exits. */
void topic_reset(struct world *world, struct topic_link *link);

/* Runs pending work. Call it every 100 ms and after each socket event. */
void topic_poll(struct world *world, uint32_t id, struct topic_link *link,
                const char *bootstrap_brokers);
/* Returns whether the reader has a position in every partition. */
bool topic_is_ready(const struct world *world, const struct topic_link *link);

/* Returns false if the chat message is too large to send. */
bool topic_accepts_message(struct world *world, uint32_t id, ref chat_message);
/* Records that a reader has yet to fetch this record. The message counts as in transit until the
 * reader gets it or no longer can. */
void topic_expect_record(struct world *world, struct topic_link *reader,
                         const struct topic_pending_record *pending);

/* Handles a socket event. Returns false if the socket does not belong to this link. */
bool topic_on_socket(struct world *world, uint32_t id, struct topic_link *link, uint32_t socket,
                     enum socket_event event);
/* Returns the next fetched record's chat message, or false if there is none. The caller must
 * drop the reference. */
bool topic_read(struct world *world, struct topic_link *link, ref *chat_message);
/* Counts the references to chat messages that the link holds. */
uint64_t topic_payloads(const struct world *world, const struct topic_link *link);
/* Handles the responses on the socket.  `sender` is that of the link's producer. */
void topic_receive(const struct sender *sender, struct topic_link *link, uint32_t socket);

#endif
