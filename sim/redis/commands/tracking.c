/* Tracks which connection has read which key, and sends the invalidations. See tracking.h. */
#include "sim/redis/commands/tracking.h"

#include <string.h>

#define TRACKED_KEYS_MAX 1000000u /* tracking-table-max-keys */

/* The readers of a key or a prefix. */
struct reader_set {
    struct dict readers; /* The dictionary keys are struct client_ref. */
    /* For a prefix, the keys changed in this loop iteration and the connection that wrote each. */
    struct dict changed_keys;
};

struct invalidation {
    struct client_ref reader;
    ref name; /* 0 invalidates all keys. */
    uint32_t bytes;
};

enum script_read_state : uint32_t { SCRIPT_NONE, SCRIPT_RUNNING, SCRIPT_HAS_READ };

/* The target of visitors.tracking_table. */
struct tracking_table {
    struct dict keys, prefixes; /* The values are refs to struct reader_set. */
    struct vector pending;      /* struct invalidation */
    uint32_t client_count;
    uint32_t writer; /* The connection whose command is running, or 0. */
    enum script_read_state script_state;
    uint32_t has_broadcasts; /* A prefix has changed keys. */
    uint64_t items;          /* The total number of readers over all keys. */
};

static struct tracking_table *tracking_table_of(const struct world *world, uint32_t id)
{
    ref at = store_at(world, id)->visitors.tracked;
    return at == 0 ? NULL : arena_at(&world->region, at);
}

/* --- Readers ---------------------------------------------------------------------------------- */

static struct reader_set *reader_set_at(const struct region *region, const struct dict_entry *slot)
{
    return arena_at(region, (ref)slot->value);
}

static struct client_ref reader_at(const struct region *region, const struct reader_set *reader_set,
                                   uint32_t i)
{
    struct client_ref reader;
    memcpy(&reader, dict_entry_key(region, dict_at(region, &reader_set->readers, i)).at,
           sizeof reader);
    return reader;
}

/* Returns NULL if the connection has been closed. */
static struct redis_client_state *reader_find(const struct world *world, uint32_t id,
                                              struct client_ref reader)
{
    struct redis_client_state *state = redis_client_state_of(world, id, reader.connection);
    return state != NULL && state->client_id == reader.client_id ? state : NULL;
}

/* Returns false if the client was already a reader or the region is full. */
static bool reader_add(struct region *region, struct dict *table, struct string name,
                       const struct redis_client_state *state)
{
    const struct client_ref reader = {state->connection, state->client_id};
    bool created = false;
    struct dict_entry *slot = dict_put(region, table, name, &created);
    if (slot == NULL)
        return false;
    if (created)
        slot->value = arena_take(region, sizeof(struct reader_set));
    if (slot->value == 0) {
        dict_remove(region, table, slot);
        return false;
    }
    return dict_put(region, &reader_set_at(region, slot)->readers,
                    (struct string){(const char *)&reader, sizeof reader}, &created) != NULL &&
           created;
}

static void reader_set_drop(struct region *region, struct dict *table,
                            const struct dict_entry *slot)
{
    dict_clear(region, &reader_set_at(region, slot)->readers);
    dict_clear(region, &reader_set_at(region, slot)->changed_keys);
    arena_give(region, (ref)slot->value, sizeof(struct reader_set));
    dict_remove(region, table, slot);
}

static void clear_reader_sets(struct region *region, struct dict *table)
{
    while (table->rows.count != 0)
        reader_set_drop(region, table, dict_at(region, table, table->rows.count - 1));
    dict_clear(region, table);
}

static void clear_invalidations(struct region *region, struct tracking_table *table)
{
    for (uint32_t i = 0; i < table->pending.count; i++) {
        const struct invalidation *invalidation = vector_at(region, &table->pending, i);
        if (invalidation->name != 0)
            arena_give(region, invalidation->name, (uint64_t)invalidation->bytes + 1);
    }
    if (table->pending.at != 0)
        vector_clear(region, &table->pending);
}

struct tracker *tracker_enable(struct world *world, uint32_t id, struct redis_client_state *client)
{
    struct visitors *registry = &store_at(world, id)->visitors;
    if (registry->tracked == 0)
        registry->tracked = arena_take(&world->region, sizeof(struct tracking_table));
    if (registry->tracked != 0 && client->tracking == 0) {
        client->tracking = arena_take(&world->region, sizeof(struct tracker));
        tracking_table_of(world, id)->client_count += client->tracking != 0;
    }
    return tracker_of(world, client);
}

void tracker_add_prefix(struct world *world, uint32_t id, struct redis_client_state *client,
                        struct string prefix)
{
    bool created;
    if (dict_put(&world->region, &tracker_of(world, client)->prefixes, prefix, &created) != NULL)
        reader_add(&world->region, &tracking_table_of(world, id)->prefixes, prefix, client);
}

static void remove_prefix_reader(struct region *region, struct dict *prefixes, struct string prefix,
                                 struct client_ref reader)
{
    const struct dict_entry *slot = dict_find(region, prefixes, prefix);
    if (slot == NULL)
        return;
    struct dict *readers = &reader_set_at(region, slot)->readers;
    const struct dict_entry *reader_slot =
        dict_find(region, readers, (struct string){(const char *)&reader, sizeof reader});
    if (reader_slot != NULL)
        dict_remove(region, readers, reader_slot);
    if (readers->rows.count == 0)
        reader_set_drop(region, prefixes, slot);
}

/* The client stays among the readers of its keys until they change or the last tracking client
 * leaves. */
void tracker_disable(struct world *world, uint32_t id, struct redis_client_state *client)
{
    struct region *region = &world->region;
    struct tracker *tracker = tracker_of(world, client);
    struct tracking_table *table = tracking_table_of(world, id);
    if (tracker == NULL)
        return;
    for (uint32_t i = 0; i < tracker->prefixes.rows.count; i++)
        remove_prefix_reader(region, &table->prefixes,
                             dict_entry_key(region, dict_at(region, &tracker->prefixes, i)),
                             (struct client_ref){client->connection, client->client_id});
    dict_clear(region, &tracker->prefixes);
    arena_give(region, client->tracking, sizeof *tracker);
    client->tracking = client->caching = 0;
    if (--table->client_count != 0)
        return;
    clear_reader_sets(region, &table->keys);
    clear_reader_sets(region, &table->prefixes);
    clear_invalidations(region, table);
    arena_give(region, store_at(world, id)->visitors.tracked, sizeof *table);
    store_at(world, id)->visitors.tracked = 0;
}

struct tracking_counts tracking_counts(const struct world *world, uint32_t id)
{
    const struct tracking_table *table = tracking_table_of(world, id);
    if (table == NULL)
        return (struct tracking_counts){0};
    return (struct tracking_counts){table->client_count, table->keys.rows.count, table->items,
                                    table->prefixes.rows.count};
}

/* --- Changes ---------------------------------------------------------------------------------- */

static void queue_invalidation(struct region *region, struct tracking_table *table,
                               struct client_ref reader, const struct string *name)
{
    struct invalidation *invalidation = vector_push(region, &table->pending, sizeof *invalidation);
    if (invalidation == NULL)
        return;
    *invalidation = (struct invalidation){.reader = reader};
    invalidation->name = name == NULL ? 0 : arena_take(region, (uint64_t)name->bytes + 1);
    if (invalidation->name == 0)
        return;
    invalidation->bytes = name->bytes;
    memcpy(arena_at(region, invalidation->name), name->at, name->bytes);
}

/* Each reader is notified once, and must read the key again to be notified again. */
static void invalidate_key(struct world *world, uint32_t id, const struct dict_entry *slot,
                           uint32_t writer)
{
    struct region *region = &world->region;
    struct tracking_table *table = tracking_table_of(world, id);
    const struct reader_set *reader_set = reader_set_at(region, slot);
    const struct string name = dict_entry_key(region, slot);
    for (uint32_t i = 0; i < reader_set->readers.rows.count; i++) {
        struct client_ref reader = reader_at(region, reader_set, i);
        const struct tracker *tracker = tracker_of(world, reader_find(world, id, reader));
        if (tracker != NULL && (tracker->modes & TRACK_BCAST) == 0 &&
            ((tracker->modes & TRACK_NOLOOP) == 0 || reader.connection != writer))
            queue_invalidation(region, table, reader, &name);
    }
    table->items -= reader_set->readers.rows.count;
    reader_set_drop(region, &table->keys, slot);
}

void tracking_invalidate_all(struct world *world, uint32_t id)
{
    struct tracking_table *table = tracking_table_of(world, id);
    const struct vector *clients = &store_at(world, id)->clients;
    if (table == NULL)
        return;
    for (uint32_t i = 0; i < clients->count; i++) {
        const struct store_client *client = vector_at(&world->region, clients, i);
        const struct client_ref reader = {client->connection, client->client_id};
        if (client->state != 0 &&
            tracker_of(world, arena_at(&world->region, client->state)) != NULL)
            queue_invalidation(&world->region, table, reader, NULL);
    }
    clear_reader_sets(&world->region, &table->keys);
    table->items = 0;
}

void tracking_invalidate_entry(struct world *world, uint32_t id, const struct journal_entry *entry)
{
    struct region *region = &world->region;
    struct tracking_table *table = tracking_table_of(world, id);
    const struct redis_command *command = command_by_number(store_at(world, id)->asked.command);
    char name_buffer[KEY_NAME_BYTES];
    bool created;
    if (entry->op == OP_FLUSH)
        tracking_invalidate_all(world, id);
    if (entry->op == OP_FLUSH || entry->op == OP_EXEC ||
        (command != NULL && command->run == redis_flushall))
        return;
    struct string name = key_name(world, entry->key, name_buffer);
    for (uint32_t i = 0; i < table->prefixes.rows.count; i++) {
        const struct dict_entry *row = dict_at(region, &table->prefixes, i);
        struct string prefix = dict_entry_key(region, row);
        if (prefix.bytes > name.bytes || memcmp(prefix.at, name.at, prefix.bytes) != 0)
            continue;
        struct dict_entry *key =
            dict_put(region, &reader_set_at(region, row)->changed_keys, name, &created);
        if (key != NULL)
            key->value = entry->op == OP_EXPIRED || entry->op == OP_EVICT ? 0 : table->writer;
        table->has_broadcasts = 1;
    }
    const struct dict_entry *slot = dict_find(region, &table->keys, name);
    if (slot != NULL)
        invalidate_key(world, id, slot, table->writer);
}

/* --- Reads ------------------------------------------------------------------------------------ */

static void remember_read_keys(const struct query *query)
{
    struct world *world = query->world;
    struct tracking_table *table = tracking_table_of(world, query->id);
    const struct redis_client_state *state =
        redis_client_state_of(world, query->id, query->visitor->connection);
    const struct tracker *tracker = tracker_of(world, state);
    if (tracker == NULL || (tracker->modes & TRACK_BCAST) != 0 ||
        (tracker->modes & (state->caching != 0 ? TRACK_OPTOUT : TRACK_OPTIN)) != 0)
        return;
    for (uint32_t index = 0; command_key_next(query->command, query->words, query->count, &index);)
        table->items += reader_add(&world->region, &table->keys, query->words[index], state);
    while (table->keys.rows.count > TRACKED_KEYS_MAX) {
        uint64_t victim = stream_below(&store_at(world, query->id)->choices, TRACKED_KEYS_MAX);
        invalidate_key(world, query->id, dict_at(&world->region, &table->keys, (uint32_t)victim),
                       0);
    }
}

/* A script that reads anything counts as having read exactly the keys that it declares. */
void tracking_run_command(struct query *query)
{
    struct tracking_table *table = tracking_table_of(query->world, query->id);
    bool is_script = strncmp(query->command->name, "EVAL", 4) == 0;
    bool has_read = (query->command->flags & COMMAND_READS) != 0;
    uint32_t outer_writer = table->writer;
    table->writer = outer_writer != 0 ? outer_writer : query->visitor->connection;
    table->script_state = is_script ? SCRIPT_RUNNING : table->script_state;
    query->command->run(query);
    /* Otherwise, a later send could close it while the tables are being traversed. */
    if (query->visitor->closes != 0)
        tracker_disable(query->world, query->id, query->visitor);
    /* CLIENT TRACKING OFF may have freed the table. */
    table = tracking_table_of(query->world, query->id);
    if (table == NULL)
        return;
    table->writer = outer_writer;
    if (is_script) {
        has_read = table->script_state == SCRIPT_HAS_READ;
        table->script_state = SCRIPT_NONE;
    }
    if (has_read && table->script_state != SCRIPT_NONE)
        table->script_state = SCRIPT_HAS_READ;
    else if (has_read)
        remember_read_keys(query);
}

/* --- Sending invalidations -------------------------------------------------------------------- */

static void notify_redirect_broken(struct world *world, uint32_t id,
                                   const struct redis_client_state *state)
{
    struct tracker *tracker = tracker_of(world, state);
    struct reply reply = {.world = world, .protocol = state->protocol};
    tracker->modes |= TRACK_BROKEN;
    if (state->protocol == 2)
        return;
    reply_push(&reply, 2);
    reply_words(&reply, "tracking-redir-broken");
    reply_integer(&reply, tracker->redirect.client_id);
    query_push(world, id, state->connection, &reply);
    reply_release(&reply);
}

/* `names` holds `count` key names in RESP, and a count of 0 means all keys. RESP2 has no push
 * messages, so only a subscribed redirect connection can receive the invalidation. */
static void send_invalidation(struct world *world, uint32_t id, struct client_ref reader,
                              const struct reply *names, uint32_t count)
{
    const struct redis_client_state *state = reader_find(world, id, reader), *receiver = state;
    const struct tracker *tracker = tracker_of(world, state);
    if (tracker == NULL)
        return;
    if (tracker->redirect.client_id != 0)
        receiver = reader_find(world, id, tracker->redirect);
    if (receiver == NULL) {
        notify_redirect_broken(world, id, state);
        return;
    }
    if (receiver->protocol == 2 &&
        (tracker->redirect.client_id == 0 || !redis_client_is_subscribed(receiver)))
        return;
    struct reply reply = {.world = world, .protocol = receiver->protocol};
    reply_push(&reply, receiver->protocol == 2 ? 3 : 2);
    if (receiver->protocol == 2)
        reply_words(&reply, "message");
    reply_words(&reply, receiver->protocol == 2 ? "__redis__:invalidate" : "invalidate");
    if (count == 0) {
        reply_nil(&reply);
    } else {
        reply_array(&reply, count);
        reply_raw(&reply, reply_bytes(names), names->used);
    }
    store_at(world, id)->extra_ns += DELIVERY_NS;
    query_push(world, id, receiver->connection, &reply);
    reply_release(&reply);
}

static void send_changed_keys(struct world *world, uint32_t id, const struct dict *changed_keys,
                              struct client_ref reader)
{
    const struct tracker *tracker = tracker_of(world, reader_find(world, id, reader));
    struct reply names = {.world = world, .protocol = 2};
    uint32_t count = 0;
    for (uint32_t i = 0; tracker != NULL && i < changed_keys->rows.count; i++) {
        const struct dict_entry *key = dict_at(&world->region, changed_keys, i);
        if ((tracker->modes & TRACK_NOLOOP) != 0 && key->value == reader.connection)
            continue;
        reply_word(&names, dict_entry_key(&world->region, key));
        count++;
    }
    if (count != 0)
        send_invalidation(world, id, reader, &names, count);
    reply_release(&names);
}

static void send_broadcasts(struct world *world, uint32_t id, struct tracking_table *table)
{
    struct region *region = &world->region;
    table->has_broadcasts = 0;
    for (uint32_t i = 0; i < table->prefixes.rows.count; i++) {
        struct reader_set *reader_set = reader_set_at(region, dict_at(region, &table->prefixes, i));
        for (uint32_t n = 0;
             reader_set->changed_keys.rows.count != 0 && n < reader_set->readers.rows.count; n++)
            send_changed_keys(world, id, &reader_set->changed_keys,
                              reader_at(region, reader_set, n));
        dict_clear(region, &reader_set->changed_keys);
    }
}

void tracking_send(struct world *world, uint32_t id, bool at_iteration_end)
{
    struct tracking_table *table = tracking_table_of(world, id);
    if (table == NULL)
        return;
    for (uint32_t i = 0; i < table->pending.count; i++) {
        const struct invalidation *invalidation = vector_at(&world->region, &table->pending, i);
        struct reply name = {.world = world, .protocol = 2};
        if (invalidation->name != 0)
            reply_word(&name, (struct string){arena_at(&world->region, invalidation->name),
                                              invalidation->bytes});
        send_invalidation(world, id, invalidation->reader, &name, invalidation->name != 0);
        reply_release(&name);
    }
    clear_invalidations(&world->region, table);
    if (at_iteration_end && table->has_broadcasts != 0)
        send_broadcasts(world, id, table);
}
