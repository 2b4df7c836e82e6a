/* Indexes published events by table and key, and by write. */
#include "sim/ledger/events.h"

#include "sim/ledger/anomalies.h"

#define SLOTS_MIN 64u

struct event_write {
    uint32_t key;   /* The index + 1 in the table's keys, or 0 if the write is not an event. */
    uint16_t table; /* The index in `tables`. */
    uint8_t is_counted, is_unread;
};

struct events {
    struct vector tables, writes;
    uint64_t first_write;
};

static struct events *root_of(const struct world *world)
{
    return arena_at(&world->region, world->table_events);
}

struct event_table *events_of(const struct world *world, uint32_t table)
{
    for (uint32_t i = 0; world->table_events != 0 && i < root_of(world)->tables.count; i++) {
        struct event_table *events = vector_at(&world->region, &root_of(world)->tables, i);
        if (events->table == table)
            return events;
    }
    return NULL;
}

struct event_table *events_find_or_create(struct world *world, uint32_t table)
{
    struct event_table *events = events_of(world, table);
    if (world->table_events == 0)
        world->table_events = arena_take(&world->region, sizeof(struct events));
    if (events != NULL || world->table_events == 0)
        return events;
    events = vector_push(&world->region, &root_of(world)->tables, sizeof *events);
    if (events != NULL)
        *events = (struct event_table){.table = table};
    return events;
}

static struct event_key *key_at(const struct world *world, const struct event_table *events,
                                uint32_t key)
{
    return vector_at(&world->region, &events->keys, key - 1);
}

/* Returns the key's slot, or the empty slot where it belongs. */
static uint32_t *slot_of(const struct world *world, const struct event_table *events, int64_t key)
{
    for (uint32_t i = (uint32_t)((uint64_t)key * 0x9e3779b97f4a7c15ull >> 33);; i++) {
        uint32_t *slot = vector_at(&world->region, &events->slots, i & (events->slots.count - 1));
        if (*slot == 0 || key_at(world, events, *slot)->key == key)
            return slot;
    }
}

const struct event_key *events_find(const struct world *world, const struct event_table *events,
                                    int64_t key)
{
    uint32_t index = events->slots.count == 0 ? 0 : *slot_of(world, events, key);
    return index == 0 ? NULL : key_at(world, events, index);
}

static bool grow_event_slots(struct world *world, struct event_table *events)
{
    struct vector slots = {0};
    const uint32_t count = events->slots.count == 0 ? SLOTS_MIN : 2 * events->slots.count;
    if (!vector_reach(&world->region, &slots, count - 1, sizeof(uint32_t)))
        return false;
    vector_clear(&world->region, &events->slots);
    events->slots = slots;
    for (uint32_t key = 1; key <= events->keys.count; key++)
        *slot_of(world, events, key_at(world, events, key)->key) = key;
    return true;
}

struct event_key *events_find_or_add_key(struct world *world, struct event_table *events,
                                         int64_t key)
{
    if (2 * events->keys.count >= events->slots.count && !grow_event_slots(world, events))
        return NULL;
    uint32_t *slot = slot_of(world, events, key);
    if (*slot == 0) {
        if (vector_push(&world->region, &events->keys, sizeof(struct event_key)) == NULL)
            return NULL;
        *slot = events->keys.count;
        key_at(world, events, *slot)->key = key;
    }
    return key_at(world, events, *slot);
}

/* Adds the key to the sums, or takes it out with a `sign` of -1. */
static void update_event_sums(struct event_table *events, const struct event_key *key, int sign)
{
    if (key->message_count == 0)
        events->rows_without_event += (uint32_t)sign * key->inserts;
    else if (!key->has_row)
        events->events_without_row += (uint32_t)sign;
}

void events_set_rows(struct event_table *events, struct event_key *key, uint32_t inserts,
                     bool has_row)
{
    update_event_sums(events, key, -1);
    key->inserts = inserts;
    key->has_row = has_row;
    update_event_sums(events, key, 1);
}

void events_expect(struct world *world, struct event_table *events, int64_t key, uint64_t write,
                   bool unconfirmed)
{
    struct events *root = root_of(world);
    struct event_key *declared = events_find_or_add_key(world, events, key);
    if (declared == NULL)
        return;
    declared->last_write = write;
    const uint32_t *slot = slot_of(world, events, key);
    events->has_messages = 1;
    root->first_write = root->writes.count == 0 ? write : root->first_write;
    const uint64_t index = write - root->first_write;
    if (write < root->first_write + root->writes.count ||
        !vector_reach(&world->region, &root->writes, index, sizeof(struct event_write)))
        return;
    const struct event_table *first = vector_at(&world->region, &root->tables, 0);
    struct event_write *entry = vector_at(&world->region, &root->writes, (uint32_t)index);
    *entry = (struct event_write){
        .key = *slot, .table = (uint16_t)(events - first), .is_unread = unconfirmed};
}

void events_update_message(struct world *world, uint64_t write, bool exists, bool was_read)
{
    const struct events *root = root_of(world);
    if (write - root->first_write >= root->writes.count)
        return;
    struct event_write *entry =
        vector_at(&world->region, &root->writes, (uint32_t)(write - root->first_write));
    entry->is_unread = entry->is_unread && !was_read;
    if (entry->key == 0 || entry->is_counted == (exists && !entry->is_unread))
        return;
    struct event_table *events = vector_at(&world->region, &root->tables, entry->table);
    struct event_key *key = key_at(world, events, entry->key);
    entry->is_counted = !entry->is_counted;
    update_event_sums(events, key, -1);
    key->message_count = entry->is_counted ? key->message_count + 1 : key->message_count - 1;
    update_event_sums(events, key, 1);
    if (!entry->is_counted) {
        events->losses += key->message_count == 0;
    } else if (key->message_count == 1) {
        key->write = (uint32_t)write;
        key->time_ns = world->now_ns;
    } else {
        const struct origin origin = request_of_write(world, write);
        anomaly_report(world,
                       &(struct anomaly){.kind = ANOMALY_DUPLICATE_EVENT,
                                         .a = request_of_write(world, key->write).request,
                                         .b = origin.request,
                                         .origin = origin,
                                         .table = events->table,
                                         .key = key->key},
                       1);
    }
}
