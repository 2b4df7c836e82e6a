/*
 * Pub/Sub of simulated servers: who subscribed to the rooms of a chat, and what waits for each of
 * them.  Apps that listen are query/channels.c's.
 *
 * Nothing is stored: a message goes to those who are there now.  What a subscriber's socket does
 * not take waits in its output buffer, until client-output-buffer-limit cuts it off.  All
 * subscribers get the same messages in the same order, so they are kept once, and each
 * subscriber knows how far it is.
 *
 * Sentinels' hellos are watched.c's.
 */
#ifndef SIM_REDIS_PUBSUB_H
#define SIM_REDIS_PUBSUB_H

#include "sim/net/message.h"
#include "sim/net/redis_string.h"

#define DELIVERY_NS 250u /* a message copied into an output buffer */

struct subscriber {
    uint32_t connection;
    uint32_t unused;
    uint64_t at; /* the message that is written to it next */
};

/* A message, while somebody has not got it. */
struct published {
    ref post;       /* sim/net/bus_message.h; 0: an app's words, which servers do not read */
    uint32_t bytes; /* as a subscriber gets it */
};

struct pubsub {
    struct vector subscribers; /* struct subscriber, in the order of PSUBSCRIBE */
    ref ring;                  /* struct published */
    uint32_t limit;
    uint32_t payloads; /* posts in the ring */
    uint64_t first, next;
};

/* PSUBSCRIBE room:*, and PUBLISH; other types are not answered here (RESP_NONE). */
struct message pubsub_run(struct world *world, uint32_t id, uint32_t connection,
                          const struct message *request);
/* It came by the replication stream or over the cluster bus: it goes to the subscribers of this
 * server.  Returns how many get it. */
uint32_t pubsub_hear(struct world *world, uint32_t id, ref post);
/* The channel, and what a simulated server says there: it has a size and no words, so letters stand
 * for them. */
void pubsub_room_words(struct world *world, ref post, struct string words[2]);
/* An app publishes.  How many subscribers of this server get it. */
uint32_t pubsub_tell(struct world *world, uint32_t id, struct string channel, struct string words);
/* SPUBLISH: in a cluster only the master of its slot and that master's replicas hear it. */
uint32_t pubsub_tell_shard(struct world *world, uint32_t id, struct string channel,
                           struct string words);

void pubsub_write(struct world *world, uint32_t id); /* what the sockets take */
void pubsub_closed(struct world *world, uint32_t id, uint32_t connection);
void pubsub_clear(struct world *world, uint32_t id); /* the process is gone */
/* It is cut off for reading too slowly: loop_closed follows. */
void pubsub_cut(struct world *world, uint32_t id, uint32_t connection);
bool pubsub_is_subscriber(const struct world *world, uint32_t id, uint32_t connection);
uint64_t pubsub_waiting(const struct world *world, uint32_t id, uint32_t connection); /* bytes */

#endif
