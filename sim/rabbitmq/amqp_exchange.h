/*
 * An AMQP client library for a process's connection to a RabbitMQ fanout exchange.
 *
 * A subscriber declares an exclusive queue and binds it to the exchange. From then on it receives
 * every message published there, including its own, in a single order per broker. The queue is
 * deleted with its connection, so a subscriber never receives a message that was published while it
 * was disconnected, even though the broker confirmed that message. A subscriber that stops reading
 * is not disconnected. Its messages accumulate in the broker's memory until the broker's alarm
 * blocks all publishers (rabbit.fanout.1).
 *
 * The owner keeps a zeroed struct exchange_link in its state and calls exchange_open. It passes the
 * events of link.connector.socket to exchange_socket, and opens the link again if that returns
 * false. Otherwise it calls exchange_receive in a loop, which yields these events:
 * - EXCHANGE_READY: publishing works, and a subscriber misses nothing from now on.
 * - EXCHANGE_MESSAGE: event.message is a published message.
 * - EXCHANGE_CONFIRMED: the broker has routed event.message.id to every queue.
 *
 * A message consists of an identifier chosen by the publisher, a body size and, for a chat, the
 * chat message that all of its copies share (sim/net/bus_message.h).
 *
 * This module has no timeout for connecting or for confirms, and a failed exchange_publish should
 * be treated like a call that hangs. When the owner's own timeout expires, the owner calls
 * exchange_close and decides when to retry.
 */
#ifndef SIM_RABBITMQ_AMQP_EXCHANGE_H
#define SIM_RABBITMQ_AMQP_EXCHANGE_H

#include "sim/net/connector.h"
#include "sim/rabbitmq/amqp.h"

enum exchange_state : uint32_t { EXCHANGE_CLOSED, EXCHANGE_CONNECTING, EXCHANGE_OPEN };

struct exchange_link {
    struct connector connector;
    uint64_t exchange; /* A hash of the exchange's name. */
    enum exchange_state state;
    uint32_t is_subscriber;
    uint64_t heartbeat_ns;         /* The negotiated timeout; 0 if heartbeats are off. */
    uint64_t received_ns, sent_ns; /* The last frame received and the last heartbeat sent. */
};

struct exchange_message {
    uint64_t id;
    uint64_t bytes; /* The size of the body. */
    /* The chat message, or 0. For a received message, it is valid until the end of the current
     * event. */
    ref chat_message;
};

enum exchange_event_type { EXCHANGE_READY, EXCHANGE_MESSAGE, EXCHANGE_CONFIRMED };
struct exchange_link_event {
    enum exchange_event_type type;
    struct exchange_message message;
};

/* Opens a connection that subscribes or only publishes. link->connector.socket is 0 if the
 * broker does not exist. */
void exchange_open(struct world *world, const struct connecting *options, const char *exchange,
                   bool is_subscriber, struct exchange_link *link);

/* Handles a socket event. Returns false if the connection is lost, in which case the link is
 * closed. Otherwise, call exchange_receive next. After SOCKET_WRITABLE, the socket accepts
 * messages again. */
bool exchange_socket(struct world *world, uint32_t id, struct exchange_link *link,
                     enum socket_event event);

/* Gets the next event, or returns false if there is none. The socket is only read here, so if
 * the owner stops calling this, the TCP window closes and messages wait at the broker. */
bool exchange_receive(struct world *world, uint32_t id, struct exchange_link *link,
                      struct exchange_link_event *event);

/* Returns false if the link is not ready or the send buffer is full, as happens during a broker
 * alarm. SOCKET_WRITABLE follows when the buffer has room again. */
bool exchange_publish(struct world *world, uint32_t id, const struct exchange_link *link,
                      const struct exchange_message *message);

/* Sends a heartbeat if one is due. Returns false if the broker has been silent for two heartbeat
 * timeouts. The owner calls it at the time that exchange_heartbeat_due returns. */
bool exchange_heartbeat(struct world *world, uint32_t id, struct exchange_link *link);
uint64_t exchange_heartbeat_due(const struct exchange_link *link);

void exchange_close(struct world *world, uint32_t id, struct exchange_link *link);

#endif
