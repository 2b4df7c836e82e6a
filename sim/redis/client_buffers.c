/* Buffers for a Redis server's pending commands and replies. See client_buffers.h. */
#include "sim/redis/client_buffers.h"

#include "sim/engine/hot.h"
#include "sim/net/resp.h"

COLD bool client_buffers_grow(struct world *world, struct client_buffers *buffers)
{
    uint32_t capacity = buffers->limit == 0 ? 4 : buffers->limit * 2;
    ref at = arena_grow(&world->region, buffers->at, buffers->limit * sizeof(struct letter),
                        capacity * sizeof(struct letter));
    if (at == 0)
        return false;
    buffers->at = at;
    buffers->limit = capacity;
    return true;
}

void client_buffers_clear(struct world *world, struct client_buffers *buffers)
{
    for (uint32_t i = 0; i < buffers->count; i++)
        letter_take(world, buffers, i);
    buffers->count = 0;
}

uint64_t client_buffers_payloads(const struct world *world, const struct client_buffers *buffers)
{
    uint64_t count = 0;
    for (uint32_t i = 0; i < buffers->count; i++)
        count += letter_at(world, buffers, i)->message.payload != 0;
    return count;
}

void client_buffers_detach(struct world *world, struct client_buffers *buffers, uint32_t connection)
{
    for (uint32_t i = 0; i < buffers->count; i++) {
        struct letter *entry = letter_at(world, buffers, i);
        if (entry->connection != connection)
            continue;
        entry->connection = 0;
        /* The server now has a different master or none, so the command must not run. */
        if (entry->link != 0)
            entry->message.type = RESP_NONE;
    }
}
