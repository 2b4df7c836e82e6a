/*
 * Buffers for a Redis server's commands that are read but not yet executed, and replies that are
 * not yet sent.
 */
#ifndef SIM_REDIS_CLIENT_BUFFERS_H
#define SIM_REDIS_CLIENT_BUFFERS_H

#include "sim/net/message.h"
#include "sim/net/payload.h"

/* A message and its connection, which is 0 if the connection has been closed since. */
struct letter {
    uint32_t connection;
    uint32_t link; /* 1 if the message came from the master. */
    struct message message;
};

struct client_buffers {
    ref at;
    uint32_t count, limit;
    uint32_t unused;
};

static inline struct letter *letter_at(const struct world *world,
                                       const struct client_buffers *buffers, uint32_t i)
{
    return (struct letter *)arena_at(&world->region, buffers->at) + i;
}
bool client_buffers_grow(struct world *world, struct client_buffers *buffers);
/* Appends a message and keeps its payload. Returns false if the region is full. */
static inline bool letter_push(struct world *world, struct client_buffers *buffers,
                               uint32_t connection, bool from_master, const struct message *message)
{
    if (buffers->count == buffers->limit && !client_buffers_grow(world, buffers))
        return false;
    struct letter *entry = letter_at(world, buffers, buffers->count++);
    entry->connection = connection;
    entry->link = from_master;
    entry->message = *message;
    if (message->payload != 0)
        payload_keep(world, message);
    return true;
}
/* Returns message `i`, whose payload is released at the end of the current event. The slot stays
 * in the buffer. */
static inline struct letter letter_take(struct world *world, struct client_buffers *buffers,
                                        uint32_t i)
{
    struct letter *entry = letter_at(world, buffers, i);
    const struct letter copy = *entry;
    if (copy.message.payload != 0) {
        payload_drop(world, &entry->message);
        entry->message.payload = 0;
    }
    return copy;
}
void client_buffers_clear(struct world *world, struct client_buffers *buffers);
/* Detaches the buffered messages from a connection that has been closed. */
void client_buffers_detach(struct world *world, struct client_buffers *buffers,
                           uint32_t connection);
uint64_t client_buffers_payloads(const struct world *world, const struct client_buffers *buffers);

#endif
