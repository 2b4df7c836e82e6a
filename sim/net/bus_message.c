/* Tracks which room members have received a chat message that a bus delivers to several servers. */
#include "sim/net/bus_message.h"

static uint64_t bus_message_bytes(uint32_t bitmap_words)
{
    return sizeof(struct bus_message) + (uint64_t)bitmap_words * sizeof(uint64_t);
}

static uint64_t *delivered_bits(const struct world *world, ref id)
{
    return (uint64_t *)(void *)(bus_message_at(world, id) + 1);
}

static ref bus_message_alloc(struct world *world, const struct bus_message *fields,
                             uint32_t bitmap_words)
{
    ref at = arena_take(&world->region, bus_message_bytes(bitmap_words));
    if (at == 0)
        return 0;
    struct bus_message *record = bus_message_at(world, at);
    *record = *fields;
    record->copies = 1;
    record->retained = 0;
    record->undelivered = fields->room.count;
    record->failure_cause = 0;
    record->bitmap_words = bitmap_words;
    world->payloads++;
    deliveries_posted(world, record->sender.client, record->undelivered);
    return at;
}

ref bus_message_new(struct world *world, const struct bus_message *fields)
{
    return bus_message_alloc(world, fields, (fields->room.count + 63) / 64);
}

ref bus_message_new_published(struct world *world, struct string channel, struct string text)
{
    const struct string strings[] = {channel, text};
    uint32_t bytes = strings_packed_bytes(strings, 2);
    ref id =
        bus_message_alloc(world, &(struct bus_message){.published_bytes = bytes}, (bytes + 7) / 8);
    if (id != 0)
        strings_pack((char *)(bus_message_at(world, id) + 1), strings, 2);
    return id;
}

bool bus_message_published_text(const struct world *world, ref id, struct string *channel,
                                struct string *text)
{
    const struct bus_message *record = id == 0 ? NULL : bus_message_at(world, id);
    if (record == NULL || record->published_bytes == 0)
        return false;
    const char *at = (const char *)(record + 1), *end = at + record->published_bytes;
    string_next(&at, end, channel);
    string_next(&at, end, text);
    return true;
}

/* Counts the members who received nothing. Each was either disconnected, on a server that got no
 * copy, or affected by a failure in transit. */
static void count_missed_deliveries(struct world *world, ref id)
{
    struct bus_message *record = bus_message_at(world, id);
    const uint64_t *bits = delivered_bits(world, id);
    uint32_t client = ws_client_of(world, record->audience);
    record->missed_away = record->missed_other = record->withdrawn = 0;
    record->missed_other_cause =
        record->failure_cause != 0 ? record->failure_cause - 1 : MISSED_ELSEWHERE;
    for (uint32_t i = 0; record->undelivered != 0 && i < record->room.count; i++) {
        if ((bits[i / 64] >> i % 64 & 1) != 0)
            continue;
        if (client != 0 &&
            !deliveries_is_recipient(world, client, record->room.first + i, record->sent_ns)) {
            record->withdrawn++;
            continue;
        }
        bool connected =
            client != 0 &&
            component_kind(world, client)->is_connected(world, client, record->room.first + i);
        record->missed_other += connected;
        record->missed_away += !connected;
    }
    /* A recipient may have connected between the fan-out and now. */
    for (; record->missed_away < record->absent && record->missed_other != 0;
         record->missed_other--)
        record->missed_away++;
    deliveries_posted(world, record->sender.client, -(int64_t)record->undelivered);
    deliveries_missed(world, record->sender.client, MISSED_WITHDRAWN, record->withdrawn,
                      record->sent_ns);
    deliveries_missed(world, record->sender.client, MISSED_AWAY, record->missed_away,
                      record->sent_ns);
    deliveries_missed(world, record->sender.client, (enum missed)record->missed_other_cause,
                      record->missed_other, record->sent_ns);
    if (client != 0)
        trace(world, client, TRACE_MESSAGE_ENDED, record->number,
              record->missed_away + record->missed_other);
}

static void undo_missed_deliveries(struct world *world, const struct bus_message *record)
{
    deliveries_posted(world, record->sender.client, record->undelivered);
    deliveries_missed(world, record->sender.client, MISSED_WITHDRAWN, -(uint64_t)record->withdrawn,
                      record->sent_ns);
    deliveries_missed(world, record->sender.client, MISSED_AWAY, -(uint64_t)record->missed_away,
                      record->sent_ns);
    deliveries_missed(world, record->sender.client, (enum missed)record->missed_other_cause,
                      -(uint64_t)record->missed_other, record->sent_ns);
}

static void bus_message_free(struct world *world, ref id)
{
    const struct bus_message *record = bus_message_at(world, id);
    if (record->copies == 0 && record->retained == 0)
        arena_give(&world->region, id, bus_message_bytes(record->bitmap_words));
}

void bus_message_hold(struct world *world, ref id)
{
    struct bus_message *record = bus_message_at(world, id);
    world->payloads++;
    if (record->copies++ == 0)
        undo_missed_deliveries(world, record);
}

void bus_message_drop(struct world *world, ref id)
{
    world->payloads--;
    if (--bus_message_at(world, id)->copies > 0)
        return;
    count_missed_deliveries(world, id);
    bus_message_free(world, id);
}

void bus_message_keep(struct world *world, ref id)
{
    bus_message_at(world, id)->retained++;
}

void bus_message_release(struct world *world, ref id)
{
    bus_message_at(world, id)->retained--;
    bus_message_free(world, id);
}

bool bus_message_mark_delivered(struct world *world, ref id, uint32_t number)
{
    struct bus_message *record = bus_message_at(world, id);
    uint32_t i = number - record->room.first;
    uint64_t *word = delivered_bits(world, id) + i / 64, bit = (uint64_t)1 << i % 64;
    if ((*word & bit) != 0)
        return false;
    *word |= bit;
    record->undelivered--;
    deliveries_posted(world, record->sender.client, -1);
    return true;
}
