/* Tracks which connection has read which key, and sends the invalidations. See tracking.h. */
#include "sim/redis/commands/tracking.h"

#include <string.h>

#define TRACKED_KEYS_MAX 1000000u /* tracking-table-max-keys */

/* The readers of a key or a prefix. */
struct reader_set {
    struct dict readers; /* The dictionary keys are struct client_ref. */
    /* For a prefix, the keys changed in this loop iteration and the connection that wrote each. */
    struct dict changed;
};

struct invalidation {
    struct reader reader;
    ref name; /* 0 invalidates all keys. */
    uint32_t bytes;
};

enum script_reads { SCRIPT_NONE, SCRIPT_RUNS, SCRIPT_HAS_READ };

/* The target of client_registry.tracking_table. */
struct tracked {
    struct dict keys, prefixes; /* The values are refs to struct reader_set. */
    struct vector due;          /* struct invalidation */
    uint32_t clients;
    uint32_t writer;     /* The connection whose command is running, or 0. */
    uint32_t script;     /* enum script_reads */
    uint32_t broadcasts; /* A prefix has changed keys. */
    uint64_t items;      /* The total number of readers over all keys. */
};

static struct tracked *tracked_of(const struct world *world, uint32_t id)
{
    ref at = store_at(world, id)->visitors.tracked;
    return at == 0 ? NULL : arena_at(&world->region, at);
}

/* --- Readers ---------------------------------------------------------------------------------- */

static struct reader_set *reader_set_at(const struct region *region, const struct dict_row *row)
{
    return arena_at(region, (ref)row->value);
}

static struct reader reader_at(const struct region *region, const struct reader_set *reader_set,
                               uint32_t i)
{
    struct reader reader;
    memcpy(&reader, dict_word(region, dict_at(region, &reader_set->readers, i)).at, sizeof reader);
    return reader;
}

/* Returns NULL if the connection has been closed. */
static struct redis_client_state *reader_find(const struct world *world, uint32_t id,
                                              struct reader reader)
{
    struct redis_client_state *visitor = redis_client_state_of(world, id, reader.connection);
    return visitor != NULL && visitor->number == reader.number ? visitor : NULL;
}

/* Returns false if the client was already a reader or the region is full. */
static bool reader_add(struct region *region, struct dict *table, struct string name,
                       const struct redis_client_state *visitor)
{
    const struct reader reader = {visitor->connection, visitor->number};
    bool created = false;
    struct dict_row *row = dict_put(region, table, name, &created);
    if (row == NULL)
        return false;
    if (created)
        row->value = arena_take(region, sizeof(struct reader_set));
    if (row->value == 0) {
        dict_remove(region, table, row);
        return false;
    }
    return dict_put(region, &reader_set_at(region, row)->readers,
                    (struct string){(const char *)&reader, sizeof reader}, &created) != NULL &&
           created;
}

static void reader_set_drop(struct region *region, struct dict *table, const struct dict_row *row)
{
    dict_clear(region, &reader_set_at(region, row)->readers);
    dict_clear(region, &reader_set_at(region, row)->changed);
    arena_give(region, (ref)row->value, sizeof(struct reader_set));
    dict_remove(region, table, row);
}

static void table_clear(struct region *region, struct dict *table)
{
    while (table->rows.count != 0)
        reader_set_drop(region, table, dict_at(region, table, table->rows.count - 1));
    dict_clear(region, table);
}

static void due_clear(struct region *region, struct tracked *tracked)
{
    for (uint32_t i = 0; i < tracked->due.count; i++) {
        const struct invalidation *due = vector_at(region, &tracked->due, i);
        if (due->name != 0)
            arena_give(region, due->name, (uint64_t)due->bytes + 1);
    }
    if (tracked->due.at != 0)
        vector_clear(region, &tracked->due);
}

struct tracker *tracker_enable(struct world *world, uint32_t id, struct redis_client_state *visitor)
{
    struct visitors *visitors = &store_at(world, id)->visitors;
    if (visitors->tracked == 0)
        visitors->tracked = arena_take(&world->region, sizeof(struct tracked));
    if (visitors->tracked != 0 && visitor->tracking == 0) {
        visitor->tracking = arena_take(&world->region, sizeof(struct tracker));
        tracked_of(world, id)->clients += visitor->tracking != 0;
    }
    return tracker_of(world, visitor);
}

void tracker_prefix_add(struct world *world, uint32_t id, struct redis_client_state *visitor,
                        struct string prefix)
{
    bool created;
    if (dict_put(&world->region, &tracker_of(world, visitor)->prefixes, prefix, &created) != NULL)
        reader_add(&world->region, &tracked_of(world, id)->prefixes, prefix, visitor);
}

static void prefix_leave(struct region *region, struct dict *prefixes, struct string prefix,
                         struct reader reader)
{
    const struct dict_row *row = dict_find(region, prefixes, prefix);
    if (row == NULL)
        return;
    struct dict *readers = &reader_set_at(region, row)->readers;
    const struct dict_row *own =
        dict_find(region, readers, (struct string){(const char *)&reader, sizeof reader});
    if (own != NULL)
        dict_remove(region, readers, own);
    if (readers->rows.count == 0)
        reader_set_drop(region, prefixes, row);
}

/* The client stays among the readers of its keys until they change or the last tracking client
 * leaves. */
void tracker_forget(struct world *world, uint32_t id, struct redis_client_state *visitor)
{
    struct region *region = &world->region;
    struct tracker *tracker = tracker_of(world, visitor);
    struct tracked *tracked = tracked_of(world, id);
    if (tracker == NULL)
        return;
    for (uint32_t i = 0; i < tracker->prefixes.rows.count; i++)
        prefix_leave(region, &tracked->prefixes,
                     dict_word(region, dict_at(region, &tracker->prefixes, i)),
                     (struct reader){visitor->connection, visitor->number});
    dict_clear(region, &tracker->prefixes);
    arena_give(region, visitor->tracking, sizeof *tracker);
    visitor->tracking = visitor->caching = 0;
    if (--tracked->clients != 0)
        return;
    table_clear(region, &tracked->keys);
    table_clear(region, &tracked->prefixes);
    due_clear(region, tracked);
    arena_give(region, store_at(world, id)->visitors.tracked, sizeof *tracked);
    store_at(world, id)->visitors.tracked = 0;
}

struct tracking_counts tracking_counts(const struct world *world, uint32_t id)
{
    const struct tracked *tracked = tracked_of(world, id);
    if (tracked == NULL)
        return (struct tracking_counts){0};
    return (struct tracking_counts){tracked->clients, tracked->keys.rows.count, tracked->items,
                                    tracked->prefixes.rows.count};
}

/* --- Changes ---------------------------------------------------------------------------------- */

static void due_add(struct region *region, struct tracked *tracked, struct reader reader,
                    const struct string *name)
{
    struct invalidation *due = vector_push(region, &tracked->due, sizeof *due);
    if (due == NULL)
        return;
    *due = (struct invalidation){.reader = reader};
    due->name = name == NULL ? 0 : arena_take(region, (uint64_t)name->bytes + 1);
    if (due->name == 0)
        return;
    due->bytes = name->bytes;
    memcpy(arena_at(region, due->name), name->at, name->bytes);
}

/* Each reader is notified once, and must read the key again to be notified again. */
static void key_invalidate(struct world *world, uint32_t id, const struct dict_row *row,
                           uint32_t writer)
{
    struct region *region = &world->region;
    struct tracked *tracked = tracked_of(world, id);
    const struct reader_set *reader_set = reader_set_at(region, row);
    const struct string name = dict_word(region, row);
    for (uint32_t i = 0; i < reader_set->readers.rows.count; i++) {
        struct reader reader = reader_at(region, reader_set, i);
        const struct tracker *tracker = tracker_of(world, reader_find(world, id, reader));
        if (tracker != NULL && (tracker->modes & TRACK_BCAST) == 0 &&
            ((tracker->modes & TRACK_NOLOOP) == 0 || reader.connection != writer))
            due_add(region, tracked, reader, &name);
    }
    tracked->items -= reader_set->readers.rows.count;
    reader_set_drop(region, &tracked->keys, row);
}

void tracking_flushed(struct world *world, uint32_t id)
{
    struct tracked *tracked = tracked_of(world, id);
    const struct vector *clients = &store_at(world, id)->clients;
    if (tracked == NULL)
        return;
    for (uint32_t i = 0; i < clients->count; i++) {
        const struct store_client *client = vector_at(&world->region, clients, i);
        const struct reader reader = {client->connection, client->number};
        if (client->visitor != 0 &&
            tracker_of(world, arena_at(&world->region, client->visitor)) != NULL)
            due_add(&world->region, tracked, reader, NULL);
    }
    table_clear(&world->region, &tracked->keys);
    tracked->items = 0;
}

void tracking_changed(struct world *world, uint32_t id, const struct journal_entry *entry)
{
    struct region *region = &world->region;
    struct tracked *tracked = tracked_of(world, id);
    const struct redis_command *command = command_numbered(store_at(world, id)->asked.command);
    char numbered[KEY_NAME_BYTES];
    bool created;
    if (entry->op == OP_FLUSH)
        tracking_flushed(world, id);
    if (entry->op == OP_FLUSH || entry->op == OP_EXEC ||
        (command != NULL && command->run == redis_flushall))
        return;
    struct string name = key_name(world, entry->key, numbered);
    for (uint32_t i = 0; i < tracked->prefixes.rows.count; i++) {
        const struct dict_row *row = dict_at(region, &tracked->prefixes, i);
        struct string prefix = dict_word(region, row);
        if (prefix.bytes > name.bytes || memcmp(prefix.at, name.at, prefix.bytes) != 0)
            continue;
        struct dict_row *key =
            dict_put(region, &reader_set_at(region, row)->changed, name, &created);
        if (key != NULL)
            key->value = entry->op == OP_EXPIRED || entry->op == OP_EVICT ? 0 : tracked->writer;
        tracked->broadcasts = 1;
    }
    const struct dict_row *row = dict_find(region, &tracked->keys, name);
    if (row != NULL)
        key_invalidate(world, id, row, tracked->writer);
}

/* --- Reads ------------------------------------------------------------------------------------ */

static void keys_remember(const struct query *query)
{
    struct world *world = query->world;
    struct tracked *tracked = tracked_of(world, query->id);
    const struct redis_client_state *visitor =
        redis_client_state_of(world, query->id, query->visitor->connection);
    const struct tracker *tracker = tracker_of(world, visitor);
    if (tracker == NULL || (tracker->modes & TRACK_BCAST) != 0 ||
        (tracker->modes & (visitor->caching != 0 ? TRACK_OPTOUT : TRACK_OPTIN)) != 0)
        return;
    for (uint32_t index = 0; command_key_next(query->row, query->words, query->count, &index);)
        tracked->items += reader_add(&world->region, &tracked->keys, query->words[index], visitor);
    while (tracked->keys.rows.count > TRACKED_KEYS_MAX) {
        uint64_t drawn = stream_below(&store_at(world, query->id)->choices, TRACKED_KEYS_MAX);
        key_invalidate(world, query->id, dict_at(&world->region, &tracked->keys, (uint32_t)drawn),
                       0);
    }
}

/* A script that reads anything counts as having read exactly the keys that it declares. */
void tracking_run(struct query *query)
{
    struct tracked *tracked = tracked_of(query->world, query->id);
    bool script = strncmp(query->row->name, "EVAL", 4) == 0;
    bool reads = (query->row->flags & COMMAND_READS) != 0;
    uint32_t outer = tracked->writer;
    tracked->writer = outer != 0 ? outer : query->visitor->connection;
    tracked->script = script ? SCRIPT_RUNS : tracked->script;
    query->row->run(query);
    /* Otherwise, a later send could close it while the tables are being traversed. */
    if (query->visitor->closes != 0)
        tracker_forget(query->world, query->id, query->visitor);
    /* CLIENT TRACKING OFF may have freed the table. */
    tracked = tracked_of(query->world, query->id);
    if (tracked == NULL)
        return;
    tracked->writer = outer;
    if (script) {
        reads = tracked->script == SCRIPT_HAS_READ;
        tracked->script = SCRIPT_NONE;
    }
    if (reads && tracked->script != SCRIPT_NONE)
        tracked->script = SCRIPT_HAS_READ;
    else if (reads)
        keys_remember(query);
}

/* --- Sending invalidations -------------------------------------------------------------------- */

static void notify_redirect_broken(struct world *world, uint32_t id,
                                   const struct redis_client_state *visitor)
{
    struct tracker *tracker = tracker_of(world, visitor);
    struct reply reply = {.world = world, .protocol = visitor->protocol};
    tracker->modes |= TRACK_BROKEN;
    if (visitor->protocol == 2)
        return;
    reply_push(&reply, 2);
    reply_words(&reply, "tracking-redir-broken");
    reply_integer(&reply, tracker->redirect.number);
    query_push(world, id, visitor->connection, &reply);
    reply_release(&reply);
}

/* `names` holds `count` key names in RESP, and a count of 0 means all keys. RESP2 has no push
 * messages, so only a subscribed redirect connection can receive the invalidation. */
static void invalidation_send(struct world *world, uint32_t id, struct reader reader,
                              const struct reply *names, uint32_t count)
{
    const struct redis_client_state *visitor = reader_find(world, id, reader), *to = visitor;
    const struct tracker *tracker = tracker_of(world, visitor);
    if (tracker == NULL)
        return;
    if (tracker->redirect.number != 0)
        to = reader_find(world, id, tracker->redirect);
    if (to == NULL) {
        notify_redirect_broken(world, id, visitor);
        return;
    }
    if (to->protocol == 2 && (tracker->redirect.number == 0 || !redis_client_is_subscribed(to)))
        return;
    struct reply reply = {.world = world, .protocol = to->protocol};
    reply_push(&reply, to->protocol == 2 ? 3 : 2);
    if (to->protocol == 2)
        reply_words(&reply, "message");
    reply_words(&reply, to->protocol == 2 ? "__redis__:invalidate" : "invalidate");
    if (count == 0) {
        reply_nil(&reply);
    } else {
        reply_array(&reply, count);
        reply_raw(&reply, reply_bytes(names), names->used);
    }
    store_at(world, id)->extra_ns += DELIVERY_NS;
    query_push(world, id, to->connection, &reply);
    reply_release(&reply);
}

static void changed_send(struct world *world, uint32_t id, const struct dict *changed,
                         struct reader reader)
{
    const struct tracker *tracker = tracker_of(world, reader_find(world, id, reader));
    struct reply names = {.world = world, .protocol = 2};
    uint32_t count = 0;
    for (uint32_t i = 0; tracker != NULL && i < changed->rows.count; i++) {
        const struct dict_row *key = dict_at(&world->region, changed, i);
        if ((tracker->modes & TRACK_NOLOOP) != 0 && key->value == reader.connection)
            continue;
        reply_word(&names, dict_word(&world->region, key));
        count++;
    }
    if (count != 0)
        invalidation_send(world, id, reader, &names, count);
    reply_release(&names);
}

static void broadcasts_send(struct world *world, uint32_t id, struct tracked *tracked)
{
    struct region *region = &world->region;
    tracked->broadcasts = 0;
    for (uint32_t i = 0; i < tracked->prefixes.rows.count; i++) {
        struct reader_set *reader_set =
            reader_set_at(region, dict_at(region, &tracked->prefixes, i));
        for (uint32_t n = 0;
             reader_set->changed.rows.count != 0 && n < reader_set->readers.rows.count; n++)
            changed_send(world, id, &reader_set->changed, reader_at(region, reader_set, n));
        dict_clear(region, &reader_set->changed);
    }
}

void tracking_send(struct world *world, uint32_t id, bool turn_ends)
{
    struct tracked *tracked = tracked_of(world, id);
    if (tracked == NULL)
        return;
    for (uint32_t i = 0; i < tracked->due.count; i++) {
        const struct invalidation *due = vector_at(&world->region, &tracked->due, i);
        struct reply name = {.world = world, .protocol = 2};
        if (due->name != 0)
            reply_word(&name, (struct string){arena_at(&world->region, due->name), due->bytes});
        invalidation_send(world, id, due->reader, &name, due->name != 0);
        reply_release(&name);
    }
    due_clear(&world->region, tracked);
    if (turn_ends && tracked->broadcasts != 0)
        broadcasts_send(world, id, tracked);
}
