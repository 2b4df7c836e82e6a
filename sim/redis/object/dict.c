/* A hash table from strings to numbers, with incremental rehashing. See dict.h. */
#include "sim/redis/object/dict.h"

#include <string.h>

#define DICT_INITIAL_SLOTS 4u /* DICT_HT_INITIAL_SIZE */
#define DICT_EMPTY_VISITS_MAX                                                                      \
    10u /* The maximum number of empty slots that one rehash step skips. */
#define DICT_MIN_FILL_PERCENT                                                                      \
    10u /* A table shrinks below this fill percentage (HASHTABLE_MIN_FILL). */

static uint32_t hash_of(struct string word)
{
    uint32_t hash = 2166136261u;
    for (uint32_t i = 0; i < word.bytes; i++)
        hash = (hash ^ (uint8_t)word.at[i]) * 16777619u;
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
static bool table_new(struct region *region, struct dict_table *table, uint32_t rows)
{
    uint32_t slots = DICT_INITIAL_SLOTS;
    while (slots < rows)
        slots *= 2;
    ref at = arena_take(region, slots * sizeof(uint32_t));
    if (at != 0)
        *table = (struct dict_table){.chains = at, .slots = slots};
    return at != 0;
}

static void row_link(const struct region *region, struct dict *dict, uint32_t index)
{
    struct dict_row *row = dict_at(region, dict, index);
    uint32_t *chain = chain_of(region, &dict->table, row->hash);
    row->next = *chain;
    *chain = index + 1;
    dict->table.rows++;
}

/* Starts rehashing into a new table, as _dictExpand does. */
static bool resize(struct region *region, struct dict *dict, uint32_t rows)
{
    struct dict_table table;
    if (!table_new(region, &table, rows))
        return false;
    dict->old = dict->table;
    dict->table = table;
    dict->moved = 0;
    return true;
}

void dict_step(struct region *region, struct dict *dict)
{
    uint32_t empty = 0;
    if (dict->old.slots == 0)
        return;
    uint32_t *chains = arena_at(region, dict->old.chains);
    while (dict->old.rows != 0 && chains[dict->moved] == 0) {
        dict->moved++;
        if (++empty == DICT_EMPTY_VISITS_MAX)
            return;
    }
    if (dict->old.rows != 0) {
        uint32_t next = chains[dict->moved];
        chains[dict->moved++] = 0;
        while (next != 0) {
            uint32_t index = next - 1;
            next = dict_at(region, dict, index)->next;
            row_link(region, dict, index);
            dict->old.rows--;
        }
    }
    if (dict->old.rows == 0) {
        table_clear(region, &dict->old);
        dict->moved = 0;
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
    dict->moved = 0;
    for (uint32_t i = 0; i < dict->rows.count; i++)
        row_link(region, dict, i);
    return true;
}

/* --- Lookup and insertion --------------------------------------------------------------------- */

static struct dict_row *row_find(const struct region *region, const struct dict *dict,
                                 struct string word, uint32_t hash)
{
    const struct dict_table *const tables[] = {&dict->old, &dict->table};
    for (unsigned i = 0; i < 2; i++) {
        if (tables[i]->rows == 0)
            continue;
        for (uint32_t at = *chain_of(region, tables[i], hash); at != 0;) {
            struct dict_row *row = dict_at(region, dict, at - 1);
            if (row->hash == hash && string_equals(dict_word(region, row), word))
                return row;
            at = row->next;
        }
    }
    return NULL;
}

struct dict_row *dict_find(const struct region *region, const struct dict *dict, struct string word)
{
    return dict->rows.count == 0 ? NULL : row_find(region, dict, word, hash_of(word));
}

struct dict_row *dict_put(struct region *region, struct dict *dict, struct string word,
                          bool *created)
{
    uint32_t hash = hash_of(word), count = dict->rows.count;
    dict_step(region, dict);
    struct dict_row *row = row_find(region, dict, word, hash);
    *created = row == NULL;
    if (row != NULL)
        return row;
    if (dict->old.slots == 0 && count >= dict->table.slots && !resize(region, dict, count + 1))
        return NULL;
    ref at = arena_take(region, (uint64_t)word.bytes + 1);
    row = at == 0 ? NULL : vector_push(region, &dict->rows, sizeof *row);
    if (row == NULL)
        return NULL;
    if (word.bytes != 0)
        memcpy(arena_at(region, at), word.at, word.bytes);
    *row = (struct dict_row){.at = at, .bytes = word.bytes, .hash = hash};
    row_link(region, dict, count);
    return row;
}

/* --- Removal ---------------------------------------------------------------------------------- */

/* Returns the link that points to an entry, which is a chain head or the previous entry's
 * `next`. Sets *table to the table that has the entry. */
static uint32_t *link_to(const struct region *region, struct dict *dict, uint32_t index,
                         struct dict_table **table)
{
    struct dict_table *const tables[] = {&dict->old, &dict->table};
    uint32_t hash = dict_at(region, dict, index)->hash;
    for (unsigned i = 0; i < 2; i++) {
        if (tables[i]->rows == 0)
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

static void links_move_up(const struct region *region, const struct dict_table *table,
                          uint32_t index)
{
    uint32_t *chains = arena_at(region, table->chains);
    for (uint32_t i = 0; i < table->slots; i++)
        chains[i] -= chains[i] > index;
}

/* Closes the gap at `index` by shifting all later entries. */
static void rows_move_up(const struct region *region, const struct dict *dict, uint32_t index)
{
    uint32_t last = dict->rows.count - 1;
    struct dict_row *rows = dict_at(region, dict, 0);
    memmove(rows + index, rows + index + 1, (last - index) * sizeof *rows);
    for (uint32_t i = 0; i < last; i++)
        rows[i].next -= rows[i].next > index;
    links_move_up(region, &dict->table, index);
    links_move_up(region, &dict->old, index);
}

static void shrink(struct region *region, struct dict *dict, uint32_t count)
{
    uint64_t slots = dict_slots(dict);
    if (dict->old.slots == 0 && slots > DICT_INITIAL_SLOTS &&
        count * 100ull / slots < DICT_MIN_FILL_PERCENT)
        resize(region, dict, count);
}

void dict_remove(struct region *region, struct dict *dict, const struct dict_row *row)
{
    uint32_t index = (uint32_t)(row - dict_at(region, dict, 0)), last = dict->rows.count - 1;
    struct dict_table *table;
    dict_step(region, dict);
    uint32_t *link = link_to(region, dict, index, &table);
    *link = row->next;
    table->rows--;
    arena_give(region, row->at, (uint64_t)row->bytes + 1);
    if (dict->ordered != 0) {
        rows_move_up(region, dict, index);
    } else if (index != last) {
        *link_to(region, dict, last, &table) = index + 1;
        *dict_at(region, dict, index) = *dict_at(region, dict, last);
    }
    *dict_at(region, dict, last) = (struct dict_row){0};
    dict->rows.count--;
    shrink(region, dict, last);
}

void dict_clear(struct region *region, struct dict *dict)
{
    for (uint32_t i = 0; i < dict->rows.count; i++) {
        const struct dict_row *row = dict_at(region, dict, i);
        arena_give(region, row->at, (uint64_t)row->bytes + 1);
    }
    if (dict->rows.at != 0)
        vector_clear(region, &dict->rows);
    table_clear(region, &dict->table);
    table_clear(region, &dict->old);
    *dict = (struct dict){0};
}
