/*
 * How an entry of the log changes the keyspace: the same when a command runs and when a file is
 * loaded.
 */
#include <string.h>

#include "sim/redis/key_sizes.h"
#include "sim/redis/store.h"

#define NUMBER_BYTES_MOST 20u /* -9223372036854775808 */
#define TABLE_FIRST_SLOTS 4u
/* While a child saves, a table grows only when it is this many times too full (dict.c,
 * dict_force_resize_ratio), and is not rehashed. */
#define FROZEN_LOAD             5u
#define REHASH_STEPS_PER_CHANGE 2u

static struct key_sizes row_sizes(const struct world *world, const struct keyspace *keys,
                                  const struct key_row *row, uint32_t key)
{
    const struct object *object = key_object(world, keys, row);
    if (object != NULL)
        return object_key_sizes(object, key_bytes(world, key), (row->use & KEY_EXPIRES) != 0);
    struct key_shape shape = {.key_bytes = key_bytes(world, key),
                              .value_bytes = key_value_bytes(world, keys, row),
                              .integer = (row->use & KEY_INTEGER) != 0,
                              .expires = (row->use & KEY_EXPIRES) != 0};
    key_number(world, keys, row, &shape.number);
    return key_sizes_of(&shape);
}

uint64_t key_usage(const struct world *world, const struct keyspace *keys,
                   const struct key_row *row, uint32_t key)
{
    return row_sizes(world, keys, row, key).data_bytes;
}

static void sizes_add(struct keyspace *keys, const struct key_sizes *sizes)
{
    keys->data_bytes += sizes->data_bytes;
    keys->rdb_bytes += sizes->rdb_bytes;
    keys->aof_bytes += sizes->aof_bytes;
}

static void sizes_take(struct keyspace *keys, const struct key_sizes *sizes)
{
    keys->data_bytes -= sizes->data_bytes;
    keys->rdb_bytes -= sizes->rdb_bytes;
    keys->aof_bytes -= sizes->aof_bytes;
}

/* --- extras ----------------------------------------------------------------------------------- */

struct key_extra *key_ensure_extra(struct world *world, struct keyspace *keys, struct key_row *row,
                                   uint32_t key)
{
    if (row->extra == 0 && keys->extras_free != 0) {
        row->extra = keys->extras_free;
        struct key_extra *free = vector_at(&world->region, &keys->extras, row->extra - 1);
        keys->extras_free = free->next;
        *free = (struct key_extra){.key = key};
    } else if (row->extra == 0) {
        struct key_extra *extra = vector_push(&world->region, &keys->extras, sizeof *extra);
        if (extra == NULL)
            return NULL;
        *extra = (struct key_extra){.key = key};
        row->extra = keys->extras.count;
    }
    return vector_at(&world->region, &keys->extras, row->extra - 1);
}

static void extra_drop(struct world *world, struct keyspace *keys, struct key_row *row)
{
    if (row->extra == 0 || (row->use & KEY_FLAGS) != 0)
        return;
    struct key_extra *extra = vector_at(&world->region, &keys->extras, row->extra - 1);
    *extra = (struct key_extra){.next = keys->extras_free};
    keys->extras_free = row->extra;
    row->extra = 0;
}

/* --- the hash tables -------------------------------------------------------------------------- */

void keyspace_rehash(struct keyspace *keys, uint64_t buckets)
{
    keys->rehash_left -= buckets < keys->rehash_left ? buckets : keys->rehash_left;
    if (keys->rehash_left == 0)
        keys->old_slots = 0;
}

static uint64_t table_for(uint64_t keys)
{
    uint64_t slots = TABLE_FIRST_SLOTS;
    while (slots < keys)
        slots *= 2;
    return keys == 0 ? 0 : slots;
}

static void named_count(const struct world *world, struct keyspace *keys, uint32_t key, int more,
                        int more_expires)
{
    if (key >> KEY_FAMILY_SHIFT != FAMILY_NAMED)
        return;
    struct database_count *count = &keys->named[named_database(world, key)];
    count->keys += (uint32_t)more;
    count->expires += (uint32_t)more_expires;
}

static void key_added(const struct world *world, struct keyspace *keys, uint32_t key)
{
    named_count(world, keys, key, 1, 0);
    if (keys->slots == 0) {
        keys->slots = TABLE_FIRST_SLOTS;
    } else if (keys->keys >= keys->slots && keys->old_slots == 0 &&
               (keys->frozen == 0 || keys->keys > keys->slots * FROZEN_LOAD)) {
        keys->old_slots = keys->rehash_left = keys->slots;
        keys->slots = table_for(keys->keys + 1);
    }
    keys->keys++;
}

void keyspace_settle(struct keyspace *keys)
{
    keys->slots = table_for(keys->keys);
    keys->expire_slots = table_for(keys->expires);
    keys->old_slots = keys->rehash_left = 0;
}

/* --- what entries do -------------------------------------------------------------------------- */

static void row_expire(struct world *world, struct keyspace *keys, struct key_row *row,
                       const struct journal_entry *entry)
{
    struct key_extra *extra = key_ensure_extra(world, keys, row, entry->key);
    if (extra == NULL)
        return;
    extra->expire_ms = entry_expire_ms(entry);
    extra->asked = entry_is_intended(entry);
    if ((row->use & KEY_EXPIRES) == 0) {
        keys->expires++;
        named_count(world, keys, entry->key, 0, 1);
    }
    row->use |= KEY_EXPIRES;
    if (keys->expires > keys->expire_slots)
        keys->expire_slots = table_for(keys->expires);
}

static void row_persist(struct world *world, struct keyspace *keys, struct key_row *row)
{
    if ((row->use & KEY_EXPIRES) == 0)
        return;
    row->use &= ~KEY_EXPIRES;
    keys->expires--;
    const struct key_extra *extra = vector_at(&world->region, &keys->extras, row->extra - 1);
    named_count(world, keys, extra->key, 0, -1);
    extra_drop(world, keys, row);
}

static void row_number(struct world *world, struct keyspace *keys, struct key_row *row,
                       uint32_t key, int64_t number)
{
    struct key_extra *extra = key_ensure_extra(world, keys, row, key);
    if (extra == NULL)
        return;
    extra->number = number;
    row->use |= KEY_INTEGER;
}

/* --- objects ---------------------------------------------------------------------------------- */

static void object_free(struct world *world, struct key_extra *extra)
{
    struct object *object = arena_at(&world->region, extra->object);
    object_kinds[object->type]->release(&world->region, object);
    dict_clear(&world->region, &object->dict);
    sequence_clear(&world->region, &object->order);
    arena_give(&world->region, extra->object, sizeof *object);
    extra->object = 0;
}

static void object_drop(struct world *world, struct keyspace *keys, struct key_row *row)
{
    if ((row->use & KEY_OBJECT) == 0)
        return;
    object_free(world, vector_at(&world->region, &keys->extras, row->extra - 1));
    row->use &= ~KEY_OBJECT;
}

/* What an edit changes: a string that was set at once becomes one that can be changed.  NULL: the
 * region is full. */
static struct object *object_need(struct world *world, struct keyspace *keys, struct key_row *row,
                                  uint32_t key, enum object_type type)
{
    struct object *object = key_object(world, keys, row);
    if (object != NULL)
        return object;
    bool was_string = row->holds != 0 && type == OBJECT_STRING;
    uint32_t room_bytes = was_string ? key_value_bytes(world, keys, row) + 1 : 1;
    ref room = arena_take(&world->region, room_bytes);
    struct string text = {"", 0};
    if (was_string && room != 0)
        text = key_string_at(world, keys, row, arena_at(&world->region, room));
    struct key_extra *extra = key_ensure_extra(world, keys, row, key);
    ref at = extra == NULL ? 0 : arena_take(&world->region, sizeof *object);
    if (at == 0)
        return NULL;
    extra->object = at;
    row->use = (row->use | KEY_OBJECT) & ~KEY_INTEGER;
    object = arena_at(&world->region, at);
    object->type = type;
    if (was_string)
        object_set_text(&world->region, object, text);
    arena_give(&world->region, room, room_bytes);
    return object;
}

/* An INCRBY: an integer stays one. */
static COLD void apply_delta(struct world *world, struct keyspace *keys, struct key_row *row,
                             uint32_t key, int64_t delta, uint32_t position)
{
    int64_t number = 0;
    if (row->holds != 0) {
        struct key_sizes old = row_sizes(world, keys, row, key);
        sizes_take(keys, &old);
        key_number(world, keys, row, &number);
        object_drop(world, keys, row);
    } else {
        key_added(world, keys, key);
    }
    row->holds = position;
    row_number(world, keys, row, key, number + delta);
    struct key_sizes now = row_sizes(world, keys, row, key);
    sizes_add(keys, &now);
}

void object_limit(const struct world *world, const struct keyspace *keys, struct object *object)
{
    static const enum store_parameter entries[OBJECT_TYPES] = {
        [OBJECT_HASH] = STORE_HASH_MAX_LISTPACK_ENTRIES,
        [OBJECT_SET] = STORE_SET_MAX_INTSET_ENTRIES,
        [OBJECT_ZSET] = STORE_ZSET_MAX_LISTPACK_ENTRIES,
        [OBJECT_STREAM] = STORE_STREAM_NODE_MAX_ENTRIES};
    static const enum store_parameter values[OBJECT_TYPES] = {
        [OBJECT_HASH] = STORE_HASH_MAX_LISTPACK_VALUE,
        [OBJECT_ZSET] = STORE_ZSET_MAX_LISTPACK_VALUE,
        [OBJECT_STREAM] = STORE_STREAM_NODE_MAX_BYTES};
    if (entries[object->type] != 0)
        object->entries_most = (uint32_t)parameter_get(world, keys->store, entries[object->type]);
    if (values[object->type] != 0)
        object->value_most = (uint32_t)parameter_get(world, keys->store, values[object->type]);
}

static COLD void apply_edit(struct world *world, struct keyspace *keys, struct key_row *row,
                            const struct journal_entry *entry, uint32_t position)
{
    const struct edit edit = edit_unpack(journal_text(world, position), entry->value_bytes);
    const char *at = edit.words;
    struct string word;
    int64_t delta = 0;
    if (edit.op == EDIT_INCRBY) {
        string_next(&at, edit.end, &word);
        string_number(word, &delta);
        apply_delta(world, keys, row, entry->key, delta, position);
        return;
    }
    if (row->holds != 0) {
        struct key_sizes old = row_sizes(world, keys, row, entry->key);
        sizes_take(keys, &old);
    } else {
        key_added(world, keys, entry->key);
    }
    struct object *object = object_need(world, keys, row, entry->key, edit_type(edit.op));
    if (object == NULL)
        return;
    object_limit(world, keys, object);
    object_kinds[object->type]->edit(&world->region, object, &edit);
    row->holds = position;
    struct key_sizes now = row_sizes(world, keys, row, entry->key);
    sizes_add(keys, &now);
}

/* --- strings, and the end of a key -------------------------------------------------------------
 */

static bool text_is_number(const struct world *world, const struct journal_entry *entry,
                           uint32_t position, int64_t *number)
{
    return (entry->flags & ENTRY_TEXT) != 0 && entry->value_bytes <= NUMBER_BYTES_MOST &&
           string_number((struct string){journal_text(world, position), entry->value_bytes},
                         number);
}

/* Neither the old value nor the new one is an integer or an object, or has a time to live. */
static void apply_plain_set(struct world *world, struct keyspace *keys, struct key_row *row,
                            const struct journal_entry *entry, uint32_t position)
{
    uint32_t held = row->holds;
    row->holds = position;
    if (held == 0) {
        key_added(world, keys, entry->key);
    } else {
        uint32_t old_bytes = journal_entry(world, held)->value_bytes;
        if (old_bytes == entry->value_bytes)
            return;
        struct key_sizes old = plain_key_sizes(key_bytes(world, entry->key), old_bytes);
        sizes_take(keys, &old);
    }
    struct key_sizes now = plain_key_sizes(key_bytes(world, entry->key), entry->value_bytes);
    sizes_add(keys, &now);
}

static COLD void apply_set(struct world *world, struct keyspace *keys, struct key_row *row,
                           const struct journal_entry *entry, uint32_t position)
{
    if (row->holds != 0) {
        struct key_sizes old = row_sizes(world, keys, row, entry->key);
        sizes_take(keys, &old);
        object_drop(world, keys, row);
        if ((entry->flags & ENTRY_KEEPTTL) == 0)
            row_persist(world, keys, row);
    } else {
        key_added(world, keys, entry->key);
    }
    row->use &= ~KEY_INTEGER;
    row->holds = position;
    int64_t number;
    if (text_is_number(world, entry, position, &number))
        row_number(world, keys, row, entry->key, number);
    extra_drop(world, keys, row);
    struct key_sizes now = row_sizes(world, keys, row, entry->key);
    sizes_add(keys, &now);
}

static COLD void apply_delete(struct world *world, struct keyspace *keys, struct key_row *row,
                              uint32_t key)
{
    if (row->holds == 0)
        return;
    struct key_sizes old = row_sizes(world, keys, row, key);
    sizes_take(keys, &old);
    object_drop(world, keys, row);
    row_persist(world, keys, row);
    row->use &= ~KEY_INTEGER;
    extra_drop(world, keys, row);
    row->holds = 0;
    keys->keys--;
    named_count(world, keys, key, -1, 0);
}

static COLD void apply_time(struct world *world, struct keyspace *keys, struct key_row *row,
                            const struct journal_entry *entry)
{
    if (row->holds == 0)
        return;
    struct key_sizes old = row_sizes(world, keys, row, entry->key);
    sizes_take(keys, &old);
    if (entry->op == OP_EXPIRE)
        row_expire(world, keys, row, entry);
    else
        row_persist(world, keys, row);
    struct key_sizes now = row_sizes(world, keys, row, entry->key);
    sizes_add(keys, &now);
}

void extras_clear(struct world *world, struct keyspace *keys)
{
    for (uint32_t i = 0; i < keys->extras.count; i++) {
        struct key_extra *extra = vector_at(&world->region, &keys->extras, i);
        if (extra->object != 0)
            object_free(world, extra);
    }
    vector_clear(&world->region, &keys->extras);
    keys->extras_free = 0;
}

/* The process's memory of all keys is gone; the names and what the ledger counted stay. */
void keyspace_forget(struct world *world, struct keyspace *keys)
{
    struct key_row *row;
    for (uint32_t key = UINT32_MAX; (row = key_next(world, keys, &key)) != NULL;) {
        row->holds = 0;
        row->extra = 0;
        row->use = 0;
    }
    extras_clear(world, keys);
    keys->keys = keys->expires = keys->data_bytes = keys->rdb_bytes = keys->aof_bytes = 0;
    keys->slots = keys->old_slots = keys->rehash_left = keys->expire_slots = 0;
    memset(keys->named, 0, sizeof keys->named);
    keys->range = (struct key_range){0};
}

void key_row_apply(struct world *world, struct keyspace *keys, struct key_row *row,
                   const struct journal_entry *entry, uint32_t position)
{
    int64_t number;
    if (entry->op != OP_EXPIRE && entry->op != OP_PERSIST && position > row->last)
        row->last = position;
    if (keys->old_slots != 0 && keys->frozen == 0)
        keyspace_rehash(keys, REHASH_STEPS_PER_CHANGE);
    switch ((enum journal_op)entry->op) {
    case OP_SET:
        if ((row->use & KEY_FLAGS) == 0 && !text_is_number(world, entry, position, &number))
            apply_plain_set(world, keys, row, entry, position);
        else
            apply_set(world, keys, row, entry, position);
        break;
    case OP_INCR:
        apply_delta(world, keys, row, entry->key, 1, position);
        break;
    case OP_EDIT:
        apply_edit(world, keys, row, entry, position);
        break;
    case OP_EXPIRE:
    case OP_PERSIST:
        apply_time(world, keys, row, entry);
        break;
    case OP_DEL:
    case OP_EXPIRED:
    case OP_EVICT:
        apply_delete(world, keys, row, entry->key);
        break;
    case OP_FLUSH:
    case OP_EXEC:
    case OP_NONE:
    case OP_RANGE:
    case OP_OVERWRITES:
        break;
    }
}

void key_apply(struct world *world, struct keyspace *keys, uint32_t position)
{
    const struct journal_entry entry = *journal_entry(world, position);
    if (entry.op == OP_FLUSH) {
        keyspace_forget(world, keys);
        return;
    }
    if (entry.op == OP_RANGE)
        key_range_apply(world, keys, position);
    if (entry.op == OP_EXEC || op_is_counted(entry.op)) /* These have no key. */
        return;
    struct key_row *row = key_need(world, keys, entry.key);
    if (row != NULL)
        key_row_apply(world, keys, row, &entry, position);
}
