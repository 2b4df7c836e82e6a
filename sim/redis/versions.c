/* Tracks where the values of keys came from, and finds stale cached values. See versions.h. */
#include "sim/redis/versions.h"

#include <string.h>

#include "sim/redis/journal/journal_state.h"
#include "sim/redis/store_state.h"

const struct key_version *key_version_at(const struct world *world, uint64_t position)
{
    const struct journal *journal = journal_of(world);
    if (journal == NULL || journal->versions.count == 0)
        return NULL;
    const struct key_version *first = vector_at(&world->region, &journal->versions, 0);
    for (size_t count = journal->versions.count, half; (half = count / 2) != 0; count -= half)
        first = first[half].position <= position ? first + half : first;
    return first->position == position ? first : NULL;
}

void key_version_append(struct world *world, struct key_version version)
{
    struct key_version *slot =
        version.position == 0
            ? NULL
            : vector_push(&world->region, &journal_of(world)->versions, sizeof *slot);
    if (slot != NULL)
        *slot = version;
}

/* A write without a record came from `tell`, an app or a client, and counts as one update. */
uint32_t key_version_depth(const struct world *world, uint32_t position)
{
    uint32_t depth = 0;
    for (; position != 0; position = entry_at(world, position)->previous) {
        const struct key_version *version = key_version_at(world, position);
        if (version != NULL)
            return depth + version->depth;
        uint8_t op = entry_at(world, position)->op;
        depth += op == OP_SET || op == OP_INCR || op == OP_EDIT;
    }
    return depth;
}

bool key_version_is_replaced(const struct world *world, const struct key_version *version,
                             uint64_t key, struct table_change *change)
{
    const struct resp_cached_row *row = &version->row;
    return row->database != 0 && sql_is_database(component_at(world, row->database)->kind) &&
           sql_write_replaced(world, row->database, row->table, key, row->write, change);
}

/* Returns the table if the name has the form TABLE:KEY, and 0 otherwise. */
static uint32_t key_cached_table(const struct world *world, const char *name, int64_t *key)
{
    char prefix[NAME_BYTES] = "";
    const char *colon = strchr(name, ':');
    if (colon == NULL || !string_number(string_of(colon + 1), key))
        return 0;
    text_add_bytes(&TEXT(prefix), name, (size_t)(colon - name));
    uint32_t table = component_find(world, prefix);
    return table != 0 && component_at(world, table)->kind == KIND_TABLE ? table : 0;
}

static bool is_readable(const struct world *world, const struct keyspace *keys,
                        const struct key_row *row)
{
    uint64_t expire_ms = row->holds == 0 ? 0 : key_expire_ms(world, keys, row);
    return row->holds != 0 && (expire_ms == 0 || expire_ms > world->now_ns / MS_NS);
}

/* Returns false if the key has never been a cached row. */
static bool count_if_stale(const struct world *world, const struct keyspace *keys, uint32_t key,
                           const struct key_row *row, int64_t *count)
{
    bool readable = is_readable(world, keys, row);
    char name_buffer[KEY_NAME_BYTES];
    const char *name = key_name(world, key, name_buffer).at;
    int64_t row_key = 0, number;
    const struct key_version *version = key_version_at(world, row->holds);
    if (version != NULL && version->row.database != 0) {
        string_number(string_of(name + strlen("k:")), &row_key);
        *count += readable && key_version_is_replaced(world, version, (uint64_t)row_key,
                                                      &(struct table_change){0});
        return true;
    }
    uint32_t table = key_cached_table(world, name, &row_key);
    if (table == 0 || key_database(world, key) != 0)
        return false;
    *count += readable && (!key_number(world, keys, row, &number) ||
                           number != table_row(world, table, row_key).value);
    return true;
}

bool store_read_stale_keys(struct world *world, uint32_t id, struct value *value)
{
    const struct store *redis = store_at(world, id);
    bool observed = redis->caches_rows != 0;
    value->number = 0;
    if (journal_of(world) == NULL ||
        (journal_of(world)->versions.count == 0 && component_next(world, 0, KIND_TABLE) == 0))
        return false;
    const struct key_row *row;
    for (uint32_t key = UINT32_MAX; (row = key_next(world, &redis->keys, &key)) != NULL;)
        if (row->last != 0)
            observed |= count_if_stale(world, &redis->keys, key, row, &value->number);
    return observed;
}

/* Finds the key's row, and the keyspace of the node that serves it.  Returns NULL if it is missing.
 */
static const struct key_row *peek_key_row(struct world *world, uint32_t id, const char *name,
                                          const struct keyspace **owner)
{
    const struct kind *kind = component_kind(world, id);
    if (kind != NULL && kind != &store_kind && kind->leads_to != NULL)
        id = kind->leads_to(world, id, 0);
    if (id == 0 || component_kind(world, id) != &store_kind)
        return NULL;
    if (store_at(world, id)->cluster != 0)
        cluster_check_slot(world, id, slot_of(name, strlen(name)), true, false, &id);
    if (component_kind(world, id) != &store_kind || !store_is_up(world, id))
        return NULL;
    const struct keyspace *keys = &store_at(world, id)->keys;
    uint32_t key = key_of(world, string_of(name), false);
    const struct key_row *row = key == UINT32_MAX ? NULL : key_row(world, keys, key);
    *owner = keys;
    return row != NULL && is_readable(world, keys, row) ? row : NULL;
}

bool store_peek_number(struct world *world, uint32_t id, const char *name, int64_t *number)
{
    const struct keyspace *keys;
    const struct key_row *row = peek_key_row(world, id, name, &keys);
    return row != NULL && key_number(world, keys, row, number);
}
