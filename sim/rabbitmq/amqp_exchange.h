/*
 * A process's connection to a fanout exchange of a RabbitMQ, as its client library speaks AMQP.
 *
 * Who subscribes declares an exclusive queue and binds it to the exchange: from then on it gets
 * each word that anybody publishes there, its own too, in one order a broker.  The queue ends with
 * its connection: what is published while a subscriber is away never reaches it, though it was
 * confirmed.  Who reads nothing is not cut off: its words wait in the broker's memory, until the
 * broker's alarm stops all publishers (rabbit.fanout.1).
 *
 *     struct exchange_link link = {0};                             // in your kind's state
 *     const struct connecting by = {.component = id, .to = "mq", .via = "", .route = &route,
 *                                   .open = connector_connect, .cookie = cookie};
 *     exchange_open(world, &by, "chat", true, &link);
 *
 *     // in your kind's socket function, when the connection is link.on.socket:
 *     if (!exchange_socket(world, id, &link, what))
 *         ;                                                        // it is gone: open it again
 *     while (exchange_hear(world, id, &link, &news))
 *         switch (news.what) {
 *         case EXCHANGE_READY:     // it may publish, and a subscriber misses nothing from now on
 *         case EXCHANGE_WORD:      // news.word: somebody published it
 *         case EXCHANGE_CONFIRMED: // news.word.id: the broker has given it to each queue
 *         }
 *     if (!exchange_publish(world, id, &link, &word))
 *         ;                                                        // as a call that hangs: below
 *
 * A word is a number of yours, the bytes that it stands for, and the message of a chat that all its
 * copies share (sim/net/bus_message.h), if it is one.
 *
 * There is no time limit here: the owner gives up a connection that is not ready, or a word without
 * a confirm, when its patience is over (exchange_close), and says when it tries again.
 */
#ifndef SIM_RABBITMQ_AMQP_EXCHANGE_H
#define SIM_RABBITMQ_AMQP_EXCHANGE_H

#include "sim/net/connector.h"
#include "sim/rabbitmq/amqp.h"

enum exchange_state { EXCHANGE_CLOSED, EXCHANGE_CONNECTS, EXCHANGE_OPEN };

struct exchange_link {
    struct connector on;
    uint64_t exchange; /* its name as a number */
    uint32_t state;    /* enum exchange_state */
    uint32_t subscribes;
    uint64_t heartbeat_ns;         /* The negotiated timeout; 0 if heartbeats are off. */
    uint64_t received_ns, sent_ns; /* The last frame received and the last heartbeat sent. */
};

struct exchange_word {
    uint64_t id;
    uint64_t bytes; /* of the body */
    ref post;       /* 0: none.  Of one that was heard it is in hand until the event is over */
};

enum exchange_what { EXCHANGE_READY, EXCHANGE_WORD, EXCHANGE_CONFIRMED };
struct exchange_news {
    enum exchange_what what;
    struct exchange_word word;
};

/* Opens a connection, and subscribes or only publishes.  link->on.socket is 0 when nobody is there.
 */
void exchange_open(struct world *world, const struct connecting *by, const char *exchange,
                   bool subscribes, struct exchange_link *link);

/* What its socket tells.  False: the connection is gone, and the link is closed.  Else hear what
 * came; after SOCKET_WRITABLE the kernel takes words again. */
bool exchange_socket(struct world *world, uint32_t id, struct exchange_link *link,
                     enum socket_event what);

/* The next thing that came; false: there is none.  Who does not ask does not read: TCP's window
 * closes, and words wait at the broker. */
bool exchange_hear(struct world *world, uint32_t id, struct exchange_link *link,
                   struct exchange_news *news);

/* False: it is not ready, or the kernel takes no more, as in a broker's alarm; then SOCKET_WRITABLE
 * comes when it does. */
bool exchange_publish(struct world *world, uint32_t id, const struct exchange_link *link,
                      const struct exchange_word *word);

/* Sends a heartbeat if one is due. Returns false if the broker has been silent for two heartbeat
 * timeouts. The owner calls it at the time that exchange_heartbeat_due returns. */
bool exchange_heartbeat(struct world *world, uint32_t id, struct exchange_link *link);
uint64_t exchange_heartbeat_due(const struct exchange_link *link);

void exchange_close(struct world *world, uint32_t id, struct exchange_link *link);

#endif
