/*
 * Redis Pub/Sub for simulated servers that subscribe to chat rooms, including each subscriber's
 * pending output. Subscriptions of apps are handled in commands/channels.c.
 *
 * Messages are not stored, so only current subscribers receive them. Messages that do not fit into
 * a subscriber's socket wait in its output buffer, until client-output-buffer-limit disconnects it.
 * All subscribers receive the same messages in the same order, so each message is kept once and
 * each subscriber has a position in the sequence.
 *
 * Sentinel's hello messages are handled in watched.c.
 */
#ifndef SIM_REDIS_PUBSUB_H
#define SIM_REDIS_PUBSUB_H

#include "sim/net/message.h"
#include "sim/net/redis_string.h"

#define DELIVERY_NS 250u /* The CPU time to copy a message into an output buffer. */

struct subscriber {
    uint32_t connection;
    uint32_t unused;
    uint64_t next_message; /* The next message to write to this subscriber. */
};

/* A message that has not been sent to every subscriber yet. */
struct pubsub_message {
    /* The chat message (sim/net/bus_message.h), or 0 for an app's message, which simulated
     * servers do not read. */
    ref chat_message;
    uint32_t bytes; /* The size that a subscriber receives. */
};

struct pubsub {
    struct vector subscribers; /* struct subscriber, in the order of PSUBSCRIBE. */
    ref ring;                  /* struct pubsub_message */
    uint32_t capacity;
    uint32_t payloads; /* The number of chat messages in the ring. */
    uint64_t first, next;
};

/* Runs PSUBSCRIBE room:* or PUBLISH. Returns a message of type RESP_NONE for any other request. */
struct message pubsub_run(struct world *world, uint32_t id, uint32_t connection,
                          const struct message *request);
/* Delivers a message, such as one from the replication stream or the cluster bus, to this
 * server's subscribers. Returns the number of receivers. */
uint32_t pubsub_deliver_local(struct world *world, uint32_t id, ref chat_message);
/* Builds the channel name and the text of a simulated server's message. The message only has a
 * size, so its text is filled with letters. */
void pubsub_room_arguments(struct world *world, ref chat_message, struct string args[2]);
/* Publishes an app's message. Returns the number of receivers on this server. */
uint32_t pubsub_publish_from_app(struct world *world, uint32_t id, struct string channel,
                                 struct string message);
/* Implements SPUBLISH. In a cluster, only the slot's master and its replicas receive the
 * message. */
uint32_t pubsub_spublish_from_app(struct world *world, uint32_t id, struct string channel,
                                  struct string message);

/* Writes as much as the subscribers' sockets accept. */
void pubsub_write(struct world *world, uint32_t id);
void pubsub_on_connection_closed(struct world *world, uint32_t id, uint32_t connection);
void pubsub_clear(struct world *world, uint32_t id); /* Called when the process has exited. */
/* Records that a subscriber is being disconnected for reading too slowly. loop_closed must
 * follow. */
void pubsub_mark_slow_subscriber(struct world *world, uint32_t id, uint32_t connection);
bool pubsub_is_subscriber(const struct world *world, uint32_t id, uint32_t connection);
/* Returns the subscriber's pending bytes. */
uint64_t pubsub_waiting(const struct world *world, uint32_t id, uint32_t connection);

#endif
