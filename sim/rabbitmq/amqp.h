/*
 * AMQP 0-9-1 messages: the handshake of a connection with a single channel, and the methods that
 * publishers and consumers use on it.
 *
 * A published message carries its key and the number of its write, so that the ledger can track it.
 * Message sizes are those of the real frames, assuming short queue and consumer names.
 */
#ifndef SIM_RABBITMQ_AMQP_H
#define SIM_RABBITMQ_AMQP_H

#include "sim/net/message.h"

enum amqp_type {
    AMQP_HEADER = PROTOCOL_OF(KIND_RABBITMQ) << PROTOCOL_SHIFT,
    AMQP_START,
    AMQP_START_OK,
    AMQP_TUNE,
    AMQP_TUNE_OK, /* Includes connection.open. */
    AMQP_OPEN_OK,
    AMQP_CHANNEL_OPEN,
    AMQP_CHANNEL_OPEN_OK,
    AMQP_SELECT, /* confirm.select. The flags are 0. */
    /* Includes basic.qos. `tag` is the prefetch count, `flags` may have AMQP_NO_ACK, and `key`
     * is the number of consumers represented, where 0 means one. */
    AMQP_CONSUME,
    AMQP_PUBLISH,
    AMQP_CONFIRM, /* The broker's basic.ack. */
    AMQP_NACK,    /* The broker rejected the message. */
    /* `tag` has the delivery tag in its low 32 bits and the consumer's index in its high 32
     * bits. */
    AMQP_DELIVER,
    AMQP_ACK,
    AMQP_CLOSE, /* channel.close, and also its reply. */
    AMQP_HEARTBEAT,
    /* Messages between the nodes of a cluster (sim/rabbitmq/mesh.c, mnesia_tables.c, raft.c). */
    /* key: enum broker_state, with the number of clients in the high 32 bits. write: 1 if the
     * sender's tables list the classic queue. body_bytes: 1 for the first message on a
     * connection. tag: the nodes that the sender saw go down. */
    AMQP_NODE_ALIVE,
    /* key: the current term and the term of the preceding entry. write: that entry's index.
     * body_bytes: the commit index. tag: nonzero to request a reply. payload: the log entries. */
    AMQP_NODE_APPEND,
    /* key: the term. write: the index. body_bytes: 0 if the logs do not match. */
    AMQP_NODE_APPEND_REPLY,
    /* key: the term. write and body_bytes: the index and term of the candidate's last entry. */
    AMQP_NODE_VOTE,
    AMQP_NODE_VOTE_REPLY, /* key: the term. write: 1 if the vote is granted. */
    /* key: the term. tag: a command. write: the command's serial number. */
    AMQP_NODE_FORWARD,
    /* key: the current term and the snapshot's term. write: the snapshot's index. payload: the
     * queue's state. */
    AMQP_NODE_SNAPSHOT,
    AMQP_NODE_TABLE, /* key: 1 if the classic queue was declared, or 0 if it was deleted. */
    /* Checks for a partial partition. key: the lost node. write: the node that lost it. tag: 1
     * if the lost node is alive. body_bytes: how many times the relaying node has connected to
     * it. */
    AMQP_NODE_CHECK_PARTITION,
    AMQP_NODE_AUTOHEAL, /* key: a set of nodes. tag: the autoheal step (partition.c). */
    AMQP_NODE_END = AMQP_NODE_AUTOHEAL,
    /* Fanout exchanges and exclusive queues (sim/rabbitmq/amqp_exchange.h). */
    /* key: a hash of the exchange's name. Later publishes on the channel go to that exchange. */
    AMQP_EXCHANGE_DECLARE,
    AMQP_EXCHANGE_OK,
    AMQP_QUEUE_DECLARE, /* Declares an exclusive queue, which the broker names. */
    AMQP_QUEUE_OK,
    /* Binds the queue to the channel's exchange. Messages are acked automatically when they are
     * sent. */
    AMQP_QUEUE_BIND,
    AMQP_BIND_OK,
    AMQP_REJECT /* A consumer's basic.nack, with or without AMQP_REQUEUE. */
};

/* A consumer's decision about a message. */
enum amqp_outcome : uint16_t { OUTCOME_ACKED, OUTCOME_REQUEUED, OUTCOME_REJECTED };

/* Flags of a published or delivered message. */
enum amqp_flag {
    AMQP_PERSISTENT = 1, /* Delivery mode 2. */
    AMQP_KEYED = 2,      /* Other messages may have the same key, and their order matters. */
    AMQP_REDELIVERED = 4,
    /* On AMQP_CONSUME, deliveries are acked automatically. On AMQP_PUBLISH, no confirm is
     * requested. */
    AMQP_NO_ACK = 8,
    /* The message goes through an exchange. `key` is an application-defined number and `write`
     * is 0. */
    AMQP_FANOUT = 16,
    AMQP_REQUEUE = 32,
    /* A dead letter needs no confirm, so its tag holds its history (death_history.h). */
    AMQP_HAS_DEATHS = 64
};

static inline enum amqp_outcome amqp_outcome_of(const struct message *response)
{
    if (response->type == AMQP_ACK)
        return OUTCOME_ACKED;
    return (response->flags & AMQP_REQUEUE) != 0 ? OUTCOME_REQUEUED : OUTCOME_REJECTED;
}

static inline bool amqp_is(const struct message *message)
{
    return message_protocol(message) == PROTOCOL_OF(KIND_RABBITMQ);
}

/* Returns a message of this type without a body. */
struct message amqp_message(enum amqp_type type);
uint32_t amqp_publish_bytes(uint64_t body_bytes);
uint32_t amqp_deliver_bytes(uint64_t body_bytes);

/* Builds the client's reply to a handshake message. Returns false if the handshake is complete
 * and the channel is open. */
bool amqp_handshake_reply(enum amqp_type received, struct message *reply);

static inline bool amqp_is_cluster_message(const struct message *message)
{
    return message->type >= AMQP_NODE_ALIVE && message->type <= AMQP_NODE_END;
}

static inline bool amqp_is_greeting(const struct message *message)
{
    return message->type == AMQP_NODE_ALIVE && message->amqp.body_bytes != 0;
}

extern const struct protocol amqp_protocol;

#endif
