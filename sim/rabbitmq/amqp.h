/*
 * AMQP 0-9-1 as a broker speaks it: the handshake of a connection with its one channel, and what
 * publishers and consumers say on it.
 *
 * A message that is published carries its key and the number of its write, so that the ledger can
 * follow it.  Sizes are those of the frames, with short names for queue and consumer.
 */
#ifndef SIM_RABBITMQ_AMQP_H
#define SIM_RABBITMQ_AMQP_H

#include "sim/net/message.h"

enum amqp_type {
    AMQP_HEADER = PROTOCOL_OF(KIND_RABBITMQ) << PROTOCOL_SHIFT,
    AMQP_START,
    AMQP_START_OK,
    AMQP_TUNE,
    AMQP_TUNE_OK, /* and connection.open */
    AMQP_OPEN_OK,
    AMQP_CHANNEL_OPEN,
    AMQP_CHANNEL_OPEN_OK,
    AMQP_SELECT,  /* confirm.select; flags: 0 */
    AMQP_CONSUME, /* and basic.qos: tag is the prefetch; flags: AMQP_NO_ACK; key: the number of
                   * consumers that it stands for, where 0 means one */
    AMQP_PUBLISH,
    AMQP_CONFIRM, /* basic.ack of the broker */
    AMQP_NACK,    /* the broker did not take it */
    AMQP_DELIVER, /* tag: the delivery tag, and above 32 bits the consumer's index */
    AMQP_ACK,
    AMQP_CLOSE, /* of the channel, and its answer */
    AMQP_HEARTBEAT,
    /* Between the nodes of a cluster (sim/rabbitmq/mesh.c, tables.c, raft.c). */
    AMQP_NODE_ALIVE,  /* key: enum broker_state, and above 32 bits its clients; write: 1 its tables
                       * have the classic queue; body_bytes: 1 the first on a connection; tag: the
                       * nodes that it saw go */
    AMQP_NODE_APPEND, /* key: term and that of the entry before; write: its index; body_bytes: up
                       * to where all is done; tag: an answer is wanted; payload: the log's slots */
    AMQP_NODE_APPENDED, /* key: term; write: the index; body_bytes: 0 it does not fit */
    AMQP_NODE_VOTE,     /* key: term; write, body_bytes: its last index and its term */
    AMQP_NODE_VOTED,    /* key: term; write: 1 granted */
    AMQP_NODE_FORWARD,  /* key: term; tag: a command; write: when it was born */
    AMQP_NODE_SNAPSHOT, /* key: term and that of the index; write: the index; payload: the queue */
    AMQP_NODE_TABLE,    /* key: 1 the classic queue is declared, 0 deleted */
    AMQP_NODE_SEES, /* key: a node that was lost; write: by whom; tag: 1 it lives; body_bytes: how
                     * often who passes this on has met it */
    AMQP_NODE_HEAL, /* key: nodes; tag: a step (partition.c) */
    AMQP_NODE_END = AMQP_NODE_HEAL,
    /* A fanout exchange, and a queue that ends with its connection (sim/rabbitmq/amqp_exchange.h).
     */
    AMQP_EXCHANGE_DECLARE, /* key: its name as a number; what is published on the channel goes there
                            */
    AMQP_EXCHANGE_OK,
    AMQP_QUEUE_DECLARE, /* exclusive; the broker names it */
    AMQP_QUEUE_OK,
    AMQP_QUEUE_BIND, /* to the exchange of the channel; each message is acked when it is sent */
    AMQP_BIND_OK,
    AMQP_REJECT /* A consumer's basic.nack, with or without AMQP_REQUEUE. */
};

/* What a consumer has decided about a message. */
enum amqp_outcome { OUTCOME_ACKED, OUTCOME_REQUEUED, OUTCOME_REJECTED };

/* Flags of a message that is published or delivered. */
enum amqp_flag {
    AMQP_PERSISTENT = 1, /* delivery mode 2 */
    AMQP_KEYED = 2,      /* others may have the same key: their order counts */
    AMQP_REDELIVERED = 4,
    AMQP_NO_ACK = 8,  /* of AMQP_CONSUME: what is handed out is acked; of AMQP_PUBLISH: it is not to
                       * be confirmed */
    AMQP_FANOUT = 16, /* of an exchange: the key is a number of the application's, write is 0 */
    AMQP_REQUEUE = 32,
    AMQP_HAS_DEATHS = 64 /* A dead letter needs no confirm, so its tag is its death_history.h. */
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

/* A message of this type without a body. */
struct message amqp_message(enum amqp_type type);
uint32_t amqp_publish_bytes(uint64_t body);
uint32_t amqp_deliver_bytes(uint64_t body);

/* What the side that opened the connection answers to a step of the handshake; false: it is over,
 * and the channel is open. */
bool amqp_next(enum amqp_type heard, struct message *answer);

static inline bool amqp_is_of_nodes(const struct message *message)
{
    return message->type >= AMQP_NODE_ALIVE && message->type <= AMQP_NODE_END;
}

static inline bool amqp_is_greeting(const struct message *message)
{
    return message->type == AMQP_NODE_ALIVE && message->amqp.body_bytes != 0;
}

extern const struct protocol amqp_protocol;

#endif
