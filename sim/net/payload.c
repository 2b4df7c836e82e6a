/* Tracks the ownership of message payloads and checks for leaks. */
#include "sim/net/payload.h"

#include <string.h>

#include "sim/net/bus_message.h"
#include "sim/net/quic/quic_state.h"
#include "sim/net/tcp/tcp_state.h"

/* A temporary payload, as listed in world->in_hand. */
struct temporary_payload {
    ref at;
    uint32_t bytes;
};

static void payload_free(struct world *world, ref at, uint32_t bytes)
{
    if (bytes == PAYLOAD_BUS_MESSAGE) {
        bus_message_drop(world, at);
        return;
    }
    arena_give(&world->region, at, bytes);
    world->payloads--;
}

static ref payload_alloc(struct world *world, uint32_t bytes)
{
    ref at = arena_take(&world->region, bytes);
    world->payloads += at != 0;
    return at;
}

void *payload_write_kept(struct world *world, struct message *message, uint32_t bytes)
{
    message->payload = payload_alloc(world, bytes);
    message->payload_bytes = bytes;
    return message->payload == 0 ? NULL : arena_at(&world->region, message->payload);
}

void *payload_write(struct world *world, struct message *message, uint32_t bytes)
{
    void *to = payload_write_kept(world, message, bytes);
    payload_drop(world, message);
    return to;
}

void payload_keep(struct world *world, const struct message *message)
{
    struct vector *temporary = &world->in_hand;
    for (uint32_t i = temporary->count; message->payload != 0 && i-- > 0;) {
        struct temporary_payload *entry = vector_at(&world->region, temporary, i);
        if (entry->at != message->payload)
            continue;
        struct temporary_payload *last = vector_at(&world->region, temporary, temporary->count - 1);
        *entry = *last;
        *last = (struct temporary_payload){0};
        temporary->count--;
        return;
    }
}

void payload_drop(struct world *world, const struct message *message)
{
    if (message->payload == 0)
        return;
    struct temporary_payload *entry = vector_push(&world->region, &world->in_hand, sizeof *entry);
    if (entry != NULL)
        *entry = (struct temporary_payload){message->payload, message->payload_bytes};
}

void payload_copy(struct world *world, struct message *sent)
{
    if (bus_message_of(sent) != 0) {
        bus_message_hold(world, sent->payload);
        return;
    }
    const void *from = payload_of(world, sent);
    if (from == NULL)
        return;
    sent->payload = payload_alloc(world, sent->payload_bytes);
    if (sent->payload != 0)
        memcpy(arena_at(&world->region, sent->payload), from, sent->payload_bytes);
}

void payload_lost(struct world *world, struct message *message)
{
    if (message->payload != 0)
        payload_free(world, message->payload, message->payload_bytes);
    message->payload = 0;
}

void payloads_free_temporary(struct world *world)
{
    for (uint32_t i = 0; i < world->in_hand.count; i++) {
        struct temporary_payload *entry = vector_at(&world->region, &world->in_hand, i);
        payload_free(world, entry->at, entry->bytes);
        *entry = (struct temporary_payload){0};
    }
    world->in_hand.count = 0;
}

/* --- The leak check --------------------------------------------------------------------------- */

static uint64_t count_payloads_in_transit(const struct world *world)
{
    uint64_t count = 0;
    for (uint32_t i = 1; i < world->region.slabs[SLAB_MESSAGE].used; i++)
        count += tcp_message_at(world, i)->message.payload != 0;
    for (uint32_t i = 1; world->quic != 0 && i <= quic_of(world)->messages.used; i++)
        count += quic_message_at(world, i)->message.payload != 0;
    return count;
}

bool payloads_check(const struct world *world, struct text *report)
{
    uint64_t found = world->in_hand.count + count_payloads_in_transit(world);
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (component_kind(world, id)->payloads != NULL)
            found += component_kind(world, id)->payloads(world, id);
    if (found == world->payloads)
        return true;
    text_printf(report, "payloads of messages: %" PRIu64 " were taken, %" PRIu64 " are found",
                world->payloads, found);
    return false;
}
