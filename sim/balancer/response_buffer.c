/*
 * Holds the part of a response that nginx has read but a slow client cannot take yet. Real nginx
 * writes it to a temporary file, whose disk traffic is not simulated.
 */
#include "sim/balancer/balancer_state.h"
#include "sim/net/payload.h"

#define PROXY_MAX_TEMP_FILE_BYTES (UINT64_C(1) << 30)

struct response_buffer {
    struct vector pieces;
    uint32_t sent; /* The number of pieces that the client already has. */
    uint32_t file_bytes;
};

bool response_buffer_has_room(const struct world *world, uint32_t id, const struct front *front)
{
    if (front->buffer == 0)
        return balancer_of(world, id)->nginx.is_active && front->request.type != WS_UPGRADE &&
               parameter_get(world, id, BALANCER_PROXY_BUFFERING) != 0;
    const struct response_buffer *buffer = arena_at(&world->region, front->buffer);
    return buffer->file_bytes < PROXY_MAX_TEMP_FILE_BYTES;
}

static void response_buffer_free_if_empty(struct world *world, struct front *front)
{
    struct response_buffer *buffer = arena_at(&world->region, front->buffer);
    if (buffer->sent < buffer->pieces.count)
        return;
    vector_clear(&world->region, &buffer->pieces);
    arena_give(&world->region, front->buffer, sizeof *buffer);
    front->buffer = 0;
}

void response_buffer_push(struct world *world, struct front *front, const struct message *piece)
{
    if (front->buffer == 0)
        front->buffer = arena_take(&world->region, sizeof(struct response_buffer));
    if (front->buffer == 0)
        return; /* The region is full, so the simulation stops. */

    struct response_buffer *buffer = arena_at(&world->region, front->buffer);
    struct message *stored = vector_push(&world->region, &buffer->pieces, sizeof *stored);
    if (stored == NULL) {
        response_buffer_free_if_empty(world, front);
        return;
    }
    *stored = *piece;
    buffer->file_bytes += piece->bytes;
    payload_keep(world, piece);
}

struct message response_buffer_pop(struct world *world, struct front *front)
{
    struct response_buffer *buffer = arena_at(&world->region, front->buffer);
    const struct message *stored = vector_at(&world->region, &buffer->pieces, buffer->sent++);
    const struct message piece = *stored;
    payload_drop(world, &piece);
    response_buffer_free_if_empty(world, front);
    return piece;
}

void response_buffer_clear(struct world *world, struct front *front)
{
    while (front->buffer != 0)
        response_buffer_pop(world, front);
}

uint64_t response_buffer_count_payloads(const struct world *world, const struct front *front)
{
    if (front->buffer == 0)
        return 0;

    const struct response_buffer *buffer = arena_at(&world->region, front->buffer);
    uint64_t count = 0;
    for (uint32_t i = buffer->sent; i < buffer->pieces.count; i++) {
        const struct message *piece = vector_at(&world->region, &buffer->pieces, i);
        count += piece->payload != 0;
    }
    return count;
}
