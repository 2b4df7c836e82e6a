/* Implements KEYS, SCAN and RANDOMKEY (db.c of Redis 7.0). */
#include "sim/engine/minmax.h"
#include "sim/redis/commands/members.h"

/* The CPU time to visit a key in a large table, which is not in the CPU cache. */
#define SCAN_VISIT_NS 200u
/* Limits the empty slots that one SCAN visits in a sparse keyspace. */
#define SCAN_MISSES_MAX (1u << 16)
#define RANDOMKEY_ATTEMPTS_MAX                                                                     \
    100u /* Limits the draws that hit an expired key or another database. */

static bool is_in_selected_database(const struct query *query, uint32_t key)
{
    return key_database(query->world, key) == query->visitor->database;
}

static uint64_t database_key_count(const struct query *query)
{
    return database_count(query_keys(query), query->visitor->database).keys;
}

static bool scanned_key_exists(const struct query *query, const struct key_row *entry)
{
    uint64_t now_ms = query->world->now_ns / MS_NS, expire_ms;
    if (entry == NULL || entry->holds == 0)
        return false;
    expire_ms = key_expire_ms(query->world, query_keys(query), entry);
    return expire_ms == 0 || expire_ms > now_ms;
}

void redis_keys(struct query *query)
{
    char name_buffer[KEY_NAME_BYTES];
    struct string pattern = query->words[1];
    bool matches_all = string_is(pattern, "*");
    if (query->visitor->database == 0 && !key_range_create_rows(query->world, query_keys(query))) {
        reply_error(query->reply, "ERR KEYS would list over a million counted keys; use SCAN");
        return;
    }
    uint32_t reply_start = reply_array_begin(query->reply), count = 0;
    const struct key_row *entry;
    for (uint32_t key = UINT32_MAX;
         (entry = key_next(query->world, query_keys(query), &key)) != NULL;) {
        if (!scanned_key_exists(query, entry) || !is_in_selected_database(query, key))
            continue;
        struct string name = key_name(query->world, key, name_buffer);
        if (!matches_all && !string_matches(pattern, name))
            continue;
        reply_word(query->reply, name);
        count++;
    }
    reply_array_end(query->reply, reply_start, count);
    query_charge(query,
                 database_key_count(query) * SCAN_VISIT_NS + count * (uint64_t)REPLY_ELEMENT_NS);
}

/* --- SCAN ----------------------------------------------------------------------------------------
 */

/* Finds the first key from *key onward that may exist, sets *key to its number, and returns its
 * entry. Returns NULL if there is none, with *key set to 0, or if the search took too long, with
 * *key set to where it must continue. */
static const struct key_row *find_next_key(const struct query *query, uint32_t *key,
                                           uint32_t *misses)
{
    struct keyspace *keys = query_keys(query);
    if (query->visitor->database != 0 && *key >> KEY_FAMILY_SHIFT < FAMILY_NAMED)
        *key = (uint32_t)FAMILY_NAMED << KEY_FAMILY_SHIFT;
    while (*key >> KEY_FAMILY_SHIFT < FAMILY_COUNT) {
        if ((*key & KEY_NUMBER_MASK) >= keys->reach[*key >> KEY_FAMILY_SHIFT]) {
            *key = ((*key >> KEY_FAMILY_SHIFT) + 1) << KEY_FAMILY_SHIFT;
            continue;
        }
        const struct key_row *entry = key_find(query->world, keys, *key);
        if (entry != NULL && entry->holds != 0 && is_in_selected_database(query, *key))
            return entry;
        *key = entry == NULL ? (*key | (KEY_BLOCK_ROWS - 1)) + 1 : *key + 1;
        if (++*misses > SCAN_MISSES_MAX)
            return NULL;
    }
    *key = 0;
    return NULL;
}

static bool scan_matches_key(struct query *query, const struct scan *scan, uint32_t key,
                             struct string name)
{
    const struct key_row *entry;
    if (scan->pattern.at != NULL && !string_matches(scan->pattern, name))
        return false;
    entry = change_lookup(query->world, query->id, key);
    if (entry == NULL)
        return false;
    enum object_type type = key_type(query->world, query_keys(query), entry);
    return scan->type.at == NULL || string_is(scan->type, object_kinds[type]->name);
}

/* The cursor is the number of the next key. Key numbers never change, so a key that exists
 * throughout the scan is never missed, and no key is returned twice. */
void redis_scan(struct query *query)
{
    char name_buffer[KEY_NAME_BYTES];
    struct scan scan;
    struct reply matches = {.world = query->world, .protocol = query->reply->protocol};
    uint32_t count = 0, misses = 0;
    if (!scan_parse_cursor(query, 1, &scan) || !scan_parse_options(query, 2, &scan))
        return;
    uint32_t next = scan.cursor > UINT32_MAX ? UINT32_MAX : (uint32_t)scan.cursor;
    for (; scan.count > 0 && find_next_key(query, &next, &misses) != NULL; scan.count--) {
        struct string name = key_name(query->world, next, name_buffer);
        query->cost_ns += SCAN_VISIT_NS;
        if (scan_matches_key(query, &scan, next++, name)) {
            reply_word(&matches, name);
            count++;
        }
    }
    if (scan.count == 0) /* Check whether another key follows. */
        find_next_key(query, &next, &misses);
    reply_array(query->reply, 2);
    reply_number_word(query->reply, next);
    reply_array(query->reply, count);
    if (count != 0)
        reply_raw(query->reply, reply_bytes(&matches), matches.used);
    reply_release(&matches);
}

/* --- RANDOMKEY -----------------------------------------------------------------------------------
 */

/* Picks a random key. If few entries hold a key of this database, the random draws may all miss,
 * so it falls back to a linear search. */
static uint32_t pick_random_key(struct query *query)
{
    struct keyspace *keys = query_keys(query);
    struct stream *stream = &store_at(query->world, query->id)->sampling;
    if (keys->range.count != 0 && query->visitor->database == 0) {
        const uint64_t index =
            stream_below(stream, max_u64(keys->range.count, database_key_count(query)));
        if (index < keys->range.count) /* The caller draws again if this key was deleted. */
            return (uint32_t)index;
    }
    uint32_t key = key_draw(query->world, keys, stream);
    for (uint32_t i = 0; i < RANDOMKEY_ATTEMPTS_MAX && key != UINT32_MAX; i++) {
        if (is_in_selected_database(query, key))
            return key;
        key = key_draw(query->world, keys, stream);
    }
    key = UINT32_MAX;
    uint64_t to_skip = stream_below(stream, database_key_count(query));
    const struct key_row *entry;
    while ((entry = key_next(query->world, keys, &key)) != NULL)
        if (entry->holds != 0 && is_in_selected_database(query, key) && to_skip-- == 0)
            return key;
    return UINT32_MAX;
}

void redis_randomkey(struct query *query)
{
    char name_buffer[KEY_NAME_BYTES];
    for (uint32_t i = 0; i < RANDOMKEY_ATTEMPTS_MAX && database_key_count(query) != 0; i++) {
        uint32_t key = pick_random_key(query);
        if (key != UINT32_MAX && change_lookup(query->world, query->id, key) != NULL) {
            reply_word(query->reply, key_name(query->world, key, name_buffer));
            return;
        }
    }
    reply_nil(query->reply);
}
