/* Tracks which room members have received a chat message that a bus delivers to several servers. */
#include "sim/net/bus_message.h"

static uint64_t bus_message_bytes(uint32_t words)
{
    return sizeof(struct bus_message) + (uint64_t)words * sizeof(uint64_t);
}

static uint64_t *delivered_bits(const struct world *world, ref post)
{
    return (uint64_t *)(void *)(bus_message_at(world, post) + 1);
}

static ref bus_message_alloc(struct world *world, const struct bus_message *post, uint32_t words)
{
    ref at = arena_take(&world->region, bus_message_bytes(words));
    if (at == 0)
        return 0;
    struct bus_message *row = bus_message_at(world, at);
    *row = *post;
    row->copies = 1;
    row->kept = 0;
    row->left = post->room.count;
    row->why = 0;
    row->words = words;
    world->payloads++;
    deliveries_posted(world, row->who.client, row->left);
    return at;
}

ref bus_message_new(struct world *world, const struct bus_message *post)
{
    return bus_message_alloc(world, post, (post->room.count + 63) / 64);
}

ref bus_message_new_published(struct world *world, struct string channel, struct string words)
{
    const struct string both[] = {channel, words};
    uint32_t bytes = strings_packed_bytes(both, 2);
    ref post = bus_message_alloc(world, &(struct bus_message){.said = bytes}, (bytes + 7) / 8);
    if (post != 0)
        strings_pack((char *)(bus_message_at(world, post) + 1), both, 2);
    return post;
}

bool bus_message_published_text(const struct world *world, ref post, struct string *channel,
                                struct string *words)
{
    const struct bus_message *p = post == 0 ? NULL : bus_message_at(world, post);
    if (p == NULL || p->said == 0)
        return false;
    const char *at = (const char *)(p + 1), *end = at + p->said;
    string_next(&at, end, channel);
    string_next(&at, end, words);
    return true;
}

/* Counts the members who received nothing. Each was either disconnected, on a server that got no
 * copy, or affected by a failure in transit. */
static void bus_message_close(struct world *world, ref post)
{
    struct bus_message *p = bus_message_at(world, post);
    const uint64_t *bits = delivered_bits(world, post);
    uint32_t client = ws_client_of(world, p->audience);
    p->away = p->others = 0;
    p->other = p->why != 0 ? p->why - 1 : MISSED_ELSEWHERE;
    for (uint32_t i = 0; p->left != 0 && i < p->room.count; i++) {
        if ((bits[i / 64] >> i % 64 & 1) != 0)
            continue;
        bool connected =
            client != 0 &&
            component_kind(world, client)->is_connected(world, client, p->room.first + i);
        p->others += connected;
        p->away += !connected;
    }
    /* A recipient may have connected between the fan-out and now. */
    for (; p->away < p->absent && p->others != 0; p->others--)
        p->away++;
    deliveries_posted(world, p->who.client, -(int64_t)p->left);
    deliveries_missed(world, p->who.client, MISSED_AWAY, p->away);
    deliveries_missed(world, p->who.client, (enum missed)p->other, p->others);
    if (client != 0)
        trace(world, client, TRACE_MESSAGE_ENDED, p->number, p->away + p->others);
}

static void bus_message_open(struct world *world, const struct bus_message *p)
{
    deliveries_posted(world, p->who.client, p->left);
    deliveries_missed(world, p->who.client, MISSED_AWAY, -(uint64_t)p->away);
    deliveries_missed(world, p->who.client, (enum missed)p->other, -(uint64_t)p->others);
}

static void bus_message_free(struct world *world, ref post)
{
    const struct bus_message *p = bus_message_at(world, post);
    if (p->copies == 0 && p->kept == 0)
        arena_give(&world->region, post, bus_message_bytes(p->words));
}

void bus_message_hold(struct world *world, ref post)
{
    struct bus_message *p = bus_message_at(world, post);
    world->payloads++;
    if (p->copies++ == 0)
        bus_message_open(world, p);
}

void bus_message_drop(struct world *world, ref post)
{
    world->payloads--;
    if (--bus_message_at(world, post)->copies > 0)
        return;
    bus_message_close(world, post);
    bus_message_free(world, post);
}

void bus_message_keep(struct world *world, ref post)
{
    bus_message_at(world, post)->kept++;
}

void bus_message_release(struct world *world, ref post)
{
    bus_message_at(world, post)->kept--;
    bus_message_free(world, post);
}

bool bus_message_mark_delivered(struct world *world, ref post, uint32_t number)
{
    struct bus_message *p = bus_message_at(world, post);
    uint32_t i = number - p->room.first;
    uint64_t *word = delivered_bits(world, post) + i / 64, bit = (uint64_t)1 << i % 64;
    if ((*word & bit) != 0)
        return false;
    *word |= bit;
    p->left--;
    deliveries_posted(world, p->who.client, -1);
    return true;
}
