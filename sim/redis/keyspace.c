/*
 * Keys: names to numbers, rows to values.
 */
#include <string.h>

#include "sim/redis/keyspace.h"
#include "sim/net/payload.h"
#include "sim/net/resp.h"
#include "sim/redis/session_keys.h"

/* --- names ------------------------------------------------------------------------------------ */

/* The N of PREFIX:N written without leading zeros; UINT32_MAX when the name is another one. */
static uint32_t numbered(struct string name, const char *prefix, uint64_t end)
{
    uint32_t bytes = (uint32_t)strlen(prefix);
    if (name.bytes <= bytes || memcmp(name.at, prefix, bytes) != 0)
        return UINT32_MAX;
    const char *digits = name.at + bytes, *stop = name.at + name.bytes;
    if (*digits == '0' && stop - digits > 1)
        return UINT32_MAX;
    uint64_t number = 0;
    for (; digits < stop; digits++) {
        if (*digits < '0' || *digits > '9')
            return UINT32_MAX;
        number = number * 10 + (uint32_t)(*digits - '0');
        if (number >= end)
            return UINT32_MAX;
    }
    return (uint32_t)number;
}

/* Each step is one to one: equal names have equal hashes only in the same database. */
static uint32_t hash_of(struct string name, uint32_t database)
{
    uint32_t hash = 2166136261u + (database << 8);
    for (uint32_t i = 0; i < name.bytes; i++)
        hash = (hash ^ (uint8_t)name.at[i]) * 16777619u;
    return hash;
}

#define NAME_SLOTS_FIRST 64u

/* Names that end in consecutive numbers have hashes close to each other: all bits are mixed
 * (MurmurHash3's last step), or their slots form long runs. */
static uint32_t spread(uint32_t hash)
{
    hash = (hash ^ hash >> 16) * 0x85ebca6bu;
    hash = (hash ^ hash >> 13) * 0xc2b2ae35u;
    return hash ^ hash >> 16;
}

/* The slot of a name, or the free one where it belongs; a power of two of slots, half of them free
 * at least. */
static uint32_t *name_slot(const struct world *world, const struct key_names *names, uint32_t hash,
                           const struct string *name)
{
    uint32_t *slots = arena_at(&world->region, names->slots);
    for (uint32_t i = spread(hash);; i++) {
        uint32_t *slot = &slots[i & (names->slot_count - 1)];
        if (*slot == 0)
            return slot;
        const struct key_name *row = vector_at(&world->region, &names->rows, *slot - 1);
        if (name != NULL && row->hash == hash &&
            string_equals((struct string){arena_at(&world->region, row->words), row->bytes}, *name))
            return slot;
    }
}

/* Room for so many names. */
static bool name_slots_grow(struct world *world, struct key_names *names, uint32_t rows)
{
    uint32_t old = names->slot_count, count = old == 0 ? NAME_SLOTS_FIRST : old;
    while (count / 2 < rows && count <= UINT32_MAX / 2)
        count *= 2;
    if (count == old)
        return true;
    ref at = arena_take(&world->region, count * sizeof(uint32_t));
    if (at == 0)
        return false;
    if (old != 0)
        arena_give(&world->region, names->slots, old * sizeof(uint32_t));
    names->slots = at;
    names->slot_count = count;
    for (uint32_t i = 0; i < names->rows.count; i++) {
        const struct key_name *row = vector_at(&world->region, &names->rows, i);
        *name_slot(world, names, row->hash, NULL) = i + 1;
    }
    return true;
}

void key_names_expect(struct world *world, uint32_t count)
{
    struct key_names *names = journal_ensure_names(world);
    if (names != NULL && count <= KEY_NUMBER_MASK)
        name_slots_grow(world, names, names->rows.count + count);
}

static uint32_t named(struct world *world, uint32_t database, struct string name, bool make)
{
    struct key_names *names = journal_ensure_names(world);
    if (names == NULL)
        return UINT32_MAX;
    uint32_t hash = hash_of(name, database);
    uint32_t *slot = names->slot_count == 0 ? NULL : name_slot(world, names, hash, &name);
    if (slot != NULL && *slot != 0)
        return (uint32_t)FAMILY_NAMED << KEY_FAMILY_SHIFT | (*slot - 1);
    if (!make)
        return UINT32_MAX;
    if (names->rows.count >= names->slot_count / 2) {
        if (!name_slots_grow(world, names, names->rows.count + 1))
            return UINT32_MAX;
        slot = name_slot(world, names, hash, NULL);
    }
    ref words = arena_take(&world->region, (uint64_t)name.bytes + 1);
    struct key_name *row = vector_push(&world->region, &names->rows, sizeof *row);
    if (words == 0 || row == NULL)
        return UINT32_MAX;
    if (name.bytes != 0)
        memcpy(arena_at(&world->region, words), name.at, name.bytes);
    *row = (struct key_name){words, name.bytes, hash, database};
    *slot = names->rows.count;
    return (uint32_t)FAMILY_NAMED << KEY_FAMILY_SHIFT | (names->rows.count - 1);
}

uint32_t key_of(struct world *world, struct string name, bool make)
{
    uint32_t number = numbered(name, "k:", KEY_NUMBER_MASK);
    if (number != UINT32_MAX && key_is_numbered(world, number))
        return number;
    number = session_keys_find(world, name);
    if (number != UINT32_MAX)
        return number;
    number = numbered(name, "key:", KEY_NUMBERED_MAX);
    if (number != UINT32_MAX)
        return (uint32_t)FAMILY_KEY << KEY_FAMILY_SHIFT | number;
    return named(world, 0, name, make);
}

uint32_t key_in(struct world *world, uint32_t database, struct string name, bool make)
{
    return database == 0 ? key_of(world, name, make) : named(world, database, name, make);
}

static const struct key_name *name_at(const struct world *world, uint32_t number)
{
    return vector_at(&world->region, &journal_names(world)->rows, number);
}

uint32_t named_database(const struct world *world, uint32_t key)
{
    return name_at(world, key & KEY_NUMBER_MASK)->database;
}

struct database_count database_count(const struct keyspace *keys, uint32_t database)
{
    struct database_count count = {(uint32_t)keys->keys, (uint32_t)keys->expires};
    if (database != 0)
        return keys->named[database];
    for (uint32_t i = 1; i < DATABASES; i++) {
        count.keys -= keys->named[i].keys;
        count.expires -= keys->named[i].expires;
    }
    return count;
}

uint32_t key_bytes(const struct world *world, uint32_t key)
{
    uint32_t number = key & KEY_NUMBER_MASK;
    switch (key >> KEY_FAMILY_SHIFT) {
    case FAMILY_K:
        if (session_keys_contain(world, key))
            return SESSION_KEY_BYTES;
        return 2 + resp_digits(number);
    case FAMILY_KEY:
        return 4 + resp_digits(number);
    default:
        return name_at(world, number)->bytes;
    }
}

static void key_add_name(struct text *text, const struct world *world, uint32_t key)
{
    uint32_t number = key & KEY_NUMBER_MASK;
    uint32_t family = key >> KEY_FAMILY_SHIFT;
    if (family == FAMILY_NAMED) {
        text_add(text, arena_at(&world->region, name_at(world, number)->words));
        return;
    }
    if (session_keys_contain(world, key)) {
        session_keys_append_name(text, key);
        return;
    }
    text_add(text, family == FAMILY_K ? "k:" : "key:");
    text_add_u64(text, number);
}

struct string key_name(const struct world *world, uint32_t key, char numbered[KEY_NAME_BYTES])
{
    uint32_t number = key & KEY_NUMBER_MASK;
    if (key >> KEY_FAMILY_SHIFT == FAMILY_NAMED) {
        const struct key_name *row = name_at(world, number);
        return (struct string){arena_at(&world->region, row->words), row->bytes};
    }
    struct text text = {.at = numbered, .bytes = KEY_NAME_BYTES};
    text_clear(&text);
    key_add_name(&text, world, key);
    return (struct string){numbered, (uint32_t)text.used};
}

/* --- values ----------------------------------------------------------------------------------- */

static const struct key_extra *extra_of(const struct world *world, const struct keyspace *keys,
                                        const struct key_row *row)
{
    return row->extra == 0 ? NULL : vector_at(&world->region, &keys->extras, row->extra - 1);
}

struct object *key_object(const struct world *world, const struct keyspace *keys,
                          const struct key_row *row)
{
    return (row->use & KEY_OBJECT) == 0
               ? NULL
               : arena_at(&world->region, extra_of(world, keys, row)->object);
}

enum object_type key_type(const struct world *world, const struct keyspace *keys,
                          const struct key_row *row)
{
    if (row == NULL || row->holds == 0)
        return OBJECT_NONE;
    const struct object *object = key_object(world, keys, row);
    return object == NULL ? OBJECT_STRING : (enum object_type)object->type;
}

bool key_number(const struct world *world, const struct keyspace *keys, const struct key_row *row,
                int64_t *number)
{
    const struct object *object = key_object(world, keys, row);
    if (object != NULL)
        return object->type == OBJECT_STRING &&
               string_number(
                   (struct string){arena_at(&world->region, object->text), object->text_bytes},
                   number);
    if ((row->use & KEY_INTEGER) == 0)
        return false;
    *number = extra_of(world, keys, row)->number;
    return true;
}

uint64_t key_expire_ms(const struct world *world, const struct keyspace *keys,
                       const struct key_row *row)
{
    return (row->use & KEY_EXPIRES) == 0 ? 0 : extra_of(world, keys, row)->expire_ms;
}

bool key_expire_is_asked(const struct world *world, const struct keyspace *keys, uint32_t key)
{
    const struct key_row *row = key_row(world, keys, key);
    return (row->use & KEY_EXPIRES) != 0 && extra_of(world, keys, row)->asked != 0;
}

uint32_t key_value_bytes(const struct world *world, const struct keyspace *keys,
                         const struct key_row *row)
{
    const struct object *object = key_object(world, keys, row);
    if (object != NULL)
        return object->text_bytes;
    int64_t number;
    if (!key_number(world, keys, row, &number))
        return journal_entry(world, row->holds)->value_bytes;
    return resp_digits(number < 0 ? 0 - (uint64_t)number : (uint64_t)number) + (number < 0);
}

/* A client's value: which write it is, where there is room for that, then random letters, which no
 * program makes shorter.  The same each time that they are looked at. */
static void letters_write(char *to, const struct journal_entry *entry, uint32_t position)
{
    uint64_t state = (uint64_t)position * 0x9e3779b97f4a7c15u + entry->key;
    struct text text = {.at = to, .bytes = (size_t)entry->value_bytes + 1};
    text_clear(&text);
    if (entry->write != 0 && entry->value_bytes > strlen("write ") + resp_digits(entry->write)) {
        text_add(&text, "write ");
        text_add_u64(&text, entry->write);
        text_add_char(&text, ' ');
    }
    for (uint32_t i = (uint32_t)text.used; i < entry->value_bytes; i++) {
        state = state * 6364136223846793005u + 1442695040888963407u;
        to[i] = (char)('a' + (state >> 33) % 26);
    }
    to[entry->value_bytes] = '\0';
}

struct string entry_string(const struct world *world, uint32_t position, char *room)
{
    const struct journal_entry *entry = journal_entry(world, position);
    if ((entry->flags & ENTRY_TEXT) != 0)
        return (struct string){journal_text(world, position), entry->value_bytes};
    letters_write(room, entry, position);
    return (struct string){room, entry->value_bytes};
}

struct string key_string_at(const struct world *world, const struct keyspace *keys,
                            const struct key_row *row, char *room)
{
    const struct object *object = key_object(world, keys, row);
    int64_t number;
    if (object != NULL)
        return (struct string){object->text == 0 ? "" : arena_at(&world->region, object->text),
                               object->text_bytes};
    if (!key_number(world, keys, row, &number))
        return entry_string(world, row->holds, room);
    uint32_t bytes = key_value_bytes(world, keys, row);
    struct text text = {.at = room, .bytes = (size_t)bytes + 1};
    text_clear(&text);
    text_add_i64(&text, number);
    return (struct string){room, bytes};
}

struct string key_string(struct world *world, const struct keyspace *keys,
                         const struct key_row *row)
{
    bool kept = (row->use & KEY_INTEGER) == 0 &&
                (journal_entry(world, row->holds)->flags & ENTRY_TEXT) != 0;
    struct message scratch = {0};
    char *room = NULL;
    if (!kept && key_object(world, keys, row) == NULL) {
        room = payload_write(world, &scratch, key_value_bytes(world, keys, row) + 1);
        if (room == NULL)
            return (struct string){"", 0};
    }
    return key_string_at(world, keys, row, room);
}
