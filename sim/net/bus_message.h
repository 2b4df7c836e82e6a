/*
 * A message for a room that goes by way of a bus: to several servers, each of which has some of the
 * room.
 *
 * All its copies, in kernels, brokers and servers, share one record, and it ends with the last of
 * them.  Who of the room got nothing by then has missed it.  So the ledger of deliveries counts
 * each of the room once, on however many ways the message comes.
 *
 * A store also keeps messages for replicas that may come back.  That holds up no sum; when one does
 * come back, those who had missed the message are under way again.
 *
 * The words that an app publishes go the same ways as a post of no room: nobody counts who gets
 * them.
 *
 * A message carries its post as a payload (sim/net/payload.h), which is shared, not copied.
 */
#ifndef SIM_NET_BUS_MESSAGE_H
#define SIM_NET_BUS_MESSAGE_H

#include "sim/net/deliveries.h"
#include "sim/net/redis_string.h"

/* struct message.payload_bytes of one that carries a post. */
#define PAYLOAD_POST UINT32_MAX

struct bus_message {
    uint32_t copies, kept;
    uint32_t left;     /* of the room, that got nothing yet */
    uint32_t audience; /* ws_client_key of the client whose numbers the room's are */
    uint32_t body;     /* bytes of what is said */
    struct ws_who who; /* said it */
    struct ws_room room;
    uint64_t number, sent_ns;
    uint32_t why;    /* enum missed and 1: a copy came to nothing; 0: none did */
    uint32_t words;  /* u64 that follow: a bit for each of the room that got it */
    uint32_t away;   /* counted as missed when the last copy ended: for MISSED_AWAY, ... */
    uint32_t others; /* ... and for another cause */
    uint32_t other;  /* that one */
    uint32_t said;   /* bytes of a channel and words that follow instead, packed; 0: of a room */
    uint32_t absent; /* Recipients without a connection when the first server wrote to the room. */
    uint32_t first_server;
    uint32_t shard; /* 1: by SPUBLISH */
};

static inline struct bus_message *bus_message_at(const struct world *world, ref post)
{
    return (struct bus_message *)arena_at(&world->region, post);
}

/* Takes its numbers from *post; the caller has the first copy.  0: the region is full. */
ref bus_message_new(struct world *world, const struct bus_message *post);
/* What an app says in a channel. */
ref bus_message_new_said(struct world *world, struct string channel, struct string words);
/* False: it is of a room, as simulated servers say it. */
bool bus_message_said(const struct world *world, ref post, struct string *channel,
                      struct string *words);
/* One copy more, and one less. */
void bus_message_hold(struct world *world, ref post);
void bus_message_drop(struct world *world, ref post);

/* It is kept for later, and is not any more. */
void bus_message_keep(struct world *world, ref post);
void bus_message_leave(struct world *world, ref post);

/* The message carries it from now on; whoever sends the message sends a copy. */
static inline void bus_message_carry(struct message *message, ref post)
{
    message->payload = post;
    message->payload_bytes = post == 0 ? 0 : PAYLOAD_POST;
}
static inline ref bus_message_of(const struct message *message)
{
    return message->payload_bytes == PAYLOAD_POST ? message->payload : 0;
}

static inline bool bus_message_has_reached(const struct world *world, ref post, uint32_t number)
{
    const struct bus_message *p = bus_message_at(world, post);
    const uint64_t *bits = (const uint64_t *)(const void *)(p + 1);
    uint32_t i = number - p->room.first;
    return (bits[i / 64] >> i % 64 & 1) != 0;
}
/* Is written to the connection with this number of the room.  True: the first time, which is the
 * delivery that counts. */
bool bus_message_reaches(struct world *world, ref post, uint32_t number);
/* A copy came to nothing: who misses the message misses it for this, unless one did before. */
static inline void bus_message_fails(struct world *world, ref post, enum missed why)
{
    if (post != 0 && bus_message_at(world, post)->why == 0)
        bus_message_at(world, post)->why = (uint32_t)why + 1;
}

#endif
