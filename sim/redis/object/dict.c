/* A hash table from strings to numbers, with incremental rehashing. See dict.h. */
#include "sim/redis/object/dict.h"

#include <string.h>

#define DICT_INITIAL_SLOTS 4u /* DICT_HT_INITIAL_SIZE */
#define DICT_EMPTY_VISITS_MAX                                                                      \
    10u /* The maximum number of empty slots that one rehash step skips. */
#define DICT_MIN_FILL_PERCENT                                                                      \
    10u /* A table shrinks below this fill percentage (HASHTABLE_MIN_FILL). */

static uint32_t hash_of(struct string key)
{
    uint32_t hash = 2166136261u;
    for (uint32_t i = 0; i < key.bytes; i++)
        hash = (hash ^ (uint8_t)key.at[i]) * 16777619u;
    hash = (hash ^ hash >> 16) * 0x85ebca6bu;
    return hash ^ hash >> 13;
}

static uint32_t *chain_of(const struct region *region, const struct dict_table *table,
                          uint32_t hash)
{
    return (uint32_t *)arena_at(region, table->chains) + (hash & (table->slots - 1));
}

/* --- Tables ----------------------------------------------------------------------------------- */

static void table_clear(struct region *region, struct dict_table *table)
{
    if (table->slots != 0)
        arena_give(region, table->chains, table->slots * sizeof(uint32_t));
    *table = (struct dict_table){0};
}

/* Allocates a table for this many entries. */
static bool table_new(struct region *region, struct dict_table *table, uint32_t entry_count)
{
    uint32_t slots = DICT_INITIAL_SLOTS;
    while (slots < entry_count)
        slots *= 2;
    ref chains = arena_take(region, slots * sizeof(uint32_t));
    if (chains != 0)
        *table = (struct dict_table){.chains = chains, .slots = slots};
    return chains != 0;
}

static void link_entry(const struct region *region, struct dict *dict, uint32_t index)
{
    struct dict_entry *entry = dict_at(region, dict, index);
    uint32_t *chain = chain_of(region, &dict->table, entry->hash);
    entry->next = *chain;
    *chain = index + 1;
    dict->table.used++;
}

/* Starts rehashing into a new table, as _dictExpand does. */
static bool resize(struct region *region, struct dict *dict, uint32_t entry_count)
{
    struct dict_table table;
    if (!table_new(region, &table, entry_count))
        return false;
    dict->old = dict->table;
    dict->table = table;
    dict->rehash_index = 0;
    return true;
}

void dict_rehash_step(struct region *region, struct dict *dict)
{
    uint32_t empty = 0;
    if (dict->old.slots == 0)
        return;
    uint32_t *chains = arena_at(region, dict->old.chains);
    while (dict->old.used != 0 && chains[dict->rehash_index] == 0) {
        dict->rehash_index++;
        if (++empty == DICT_EMPTY_VISITS_MAX)
            return;
    }
    if (dict->old.used != 0) {
        uint32_t next = chains[dict->rehash_index];
        chains[dict->rehash_index++] = 0;
        while (next != 0) {
            uint32_t index = next - 1;
            next = dict_at(region, dict, index)->next;
            link_entry(region, dict, index);
            dict->old.used--;
        }
    }
    if (dict->old.used == 0) {
        table_clear(region, &dict->old);
        dict->rehash_index = 0;
    }
}

bool dict_rehash_all(struct region *region, struct dict *dict)
{
    struct dict_table table;
    if (!table_new(region, &table, dict->rows.count))
        return false;
    table_clear(region, &dict->old);
    table_clear(region, &dict->table);
    dict->table = table;
    dict->rehash_index = 0;
    for (uint32_t i = 0; i < dict->rows.count; i++)
        link_entry(region, dict, i);
    return true;
}

/* --- Lookup and insertion --------------------------------------------------------------------- */

static struct dict_entry *row_find(const struct region *region, const struct dict *dict,
                                   struct string key, uint32_t hash)
{
    const struct dict_table *const tables[] = {&dict->old, &dict->table};
    for (unsigned i = 0; i < 2; i++) {
        if (tables[i]->used == 0)
            continue;
        for (uint32_t link = *chain_of(region, tables[i], hash); link != 0;) {
            struct dict_entry *entry = dict_at(region, dict, link - 1);
            if (entry->hash == hash && string_equals(dict_entry_key(region, entry), key))
                return entry;
            link = entry->next;
        }
    }
    return NULL;
}

struct dict_entry *dict_find(const struct region *region, const struct dict *dict,
                             struct string key)
{
    return dict->rows.count == 0 ? NULL : row_find(region, dict, key, hash_of(key));
}

struct dict_entry *dict_put(struct region *region, struct dict *dict, struct string key,
                            bool *created)
{
    uint32_t hash = hash_of(key), count = dict->rows.count;
    dict_rehash_step(region, dict);
    struct dict_entry *entry = row_find(region, dict, key, hash);
    *created = entry == NULL;
    if (entry != NULL)
        return entry;
    if (dict->old.slots == 0 && count >= dict->table.slots && !resize(region, dict, count + 1))
        return NULL;
    ref key_copy = arena_take(region, (uint64_t)key.bytes + 1);
    entry = key_copy == 0 ? NULL : vector_push(region, &dict->rows, sizeof *entry);
    if (entry == NULL)
        return NULL;
    if (key.bytes != 0)
        memcpy(arena_at(region, key_copy), key.at, key.bytes);
    *entry = (struct dict_entry){.key = key_copy, .key_bytes = key.bytes, .hash = hash};
    link_entry(region, dict, count);
    return entry;
}

/* --- Removal ---------------------------------------------------------------------------------- */

/* Returns the link that points to an entry, which is a chain head or the previous entry's
 * `next`. Sets *table to the table that has the entry. */
static uint32_t *find_link_to(const struct region *region, struct dict *dict, uint32_t index,
                              struct dict_table **table)
{
    struct dict_table *const tables[] = {&dict->old, &dict->table};
    uint32_t hash = dict_at(region, dict, index)->hash;
    for (unsigned i = 0; i < 2; i++) {
        if (tables[i]->used == 0)
            continue;
        *table = tables[i];
        uint32_t *link = chain_of(region, tables[i], hash);
        while (*link != 0 && *link != index + 1)
            link = &dict_at(region, dict, *link - 1)->next;
        if (*link != 0)
            return link;
    }
    return NULL;
}

static void shift_chain_heads(const struct region *region, const struct dict_table *table,
                              uint32_t index)
{
    uint32_t *chains = arena_at(region, table->chains);
    for (uint32_t i = 0; i < table->slots; i++)
        chains[i] -= chains[i] > index;
}

/* Closes the gap at `index` by shifting all later entries. */
static void shift_entries_down(const struct region *region, const struct dict *dict, uint32_t index)
{
    uint32_t last = dict->rows.count - 1;
    struct dict_entry *entries = dict_at(region, dict, 0);
    memmove(entries + index, entries + index + 1, (last - index) * sizeof *entries);
    for (uint32_t i = 0; i < last; i++)
        entries[i].next -= entries[i].next > index;
    shift_chain_heads(region, &dict->table, index);
    shift_chain_heads(region, &dict->old, index);
}

static void shrink_if_sparse(struct region *region, struct dict *dict, uint32_t count)
{
    uint64_t slots = dict_slots(dict);
    if (dict->old.slots == 0 && slots > DICT_INITIAL_SLOTS &&
        count * 100ull / slots < DICT_MIN_FILL_PERCENT)
        resize(region, dict, count);
}

void dict_remove(struct region *region, struct dict *dict, const struct dict_entry *entry)
{
    uint32_t index = (uint32_t)(entry - dict_at(region, dict, 0)), last = dict->rows.count - 1;
    struct dict_table *table;
    dict_rehash_step(region, dict);
    uint32_t *link = find_link_to(region, dict, index, &table);
    *link = entry->next;
    table->used--;
    arena_give(region, entry->key, (uint64_t)entry->key_bytes + 1);
    if (dict->ordered != 0) {
        shift_entries_down(region, dict, index);
    } else if (index != last) {
        *find_link_to(region, dict, last, &table) = index + 1;
        *dict_at(region, dict, index) = *dict_at(region, dict, last);
    }
    *dict_at(region, dict, last) = (struct dict_entry){0};
    dict->rows.count--;
    shrink_if_sparse(region, dict, last);
}

void dict_clear(struct region *region, struct dict *dict)
{
    for (uint32_t i = 0; i < dict->rows.count; i++) {
        const struct dict_entry *entry = dict_at(region, dict, i);
        arena_give(region, entry->key, (uint64_t)entry->key_bytes + 1);
    }
    if (dict->rows.at != 0)
        vector_clear(region, &dict->rows);
    table_clear(region, &dict->table);
    table_clear(region, &dict->old);
    *dict = (struct dict){0};
}
