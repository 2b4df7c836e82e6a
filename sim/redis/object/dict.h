/*
 * A hash table from strings to numbers, used by hashes, sets and sorted sets.
 *
 * The entries are stored contiguously. When an entry is removed, the last entry takes its place or,
 * in an ordered table (which models a listpack), all later entries shift down. An incremental scan
 * from the last entry to the first therefore misses no entry that stays, because entries only move
 * toward the part that has not been visited yet.
 *
 * Lookups work as in dict.c of Redis 7.0, by chaining in a table with as many slots as entries. A
 * full table is rehashed incrementally into one of twice the size, and each change moves one chain.
 * Both tables use memory until the old one is empty, which dict_slots accounts for.
 */
#ifndef SIM_REDIS_OBJECT_DICT_H
#define SIM_REDIS_OBJECT_DICT_H

#include "sim/engine/region.h"
#include "sim/net/redis_string.h"

struct dict_entry {
    ref key; /* The key's bytes, followed by a NUL. */
    uint32_t key_bytes;
    uint32_t hash;
    uint32_t next;  /* The index plus 1 of the next entry in the chain. */
    uint64_t value; /* Defined by the dict's owner. */
};

struct dict_table {
    ref chains;     /* u32: the index plus 1 of each chain's first entry, or 0. */
    uint32_t slots; /* A power of two, or 0. */
    uint32_t used;
};

struct dict {
    struct vector rows; /* struct dict_entry */
    struct dict_table table;
    struct dict_table old; /* The table that is being rehashed into `table`. */
    uint32_t rehash_index; /* The number of its chains that have been moved. */
    /* 1 if the entries keep their insertion order, which is only meant for a few hundred
     * entries. */
    uint32_t ordered;
};

/* Returns NULL if the key is absent. */
struct dict_entry *dict_find(const struct region *region, const struct dict *dict,
                             struct string key);
/* Finds or inserts a key, and sets *created accordingly. Returns NULL if the region is full. */
struct dict_entry *dict_put(struct region *region, struct dict *dict, struct string key,
                            bool *created);
/* The owner must first free anything that the entry's value refers to. */
void dict_remove(struct region *region, struct dict *dict, const struct dict_entry *entry);
void dict_clear(struct region *region, struct dict *dict);

/* Rehashes one more chain. Redis also does this whenever it looks up a key in order to change
 * it. */
void dict_rehash_step(struct region *region, struct dict *dict);
/* Rehashes all entries into a single table, as happens when a value changes its encoding. */
bool dict_rehash_all(struct region *region, struct dict *dict);

static inline struct dict_entry *dict_at(const struct region *region, const struct dict *dict,
                                         uint32_t i)
{
    return vector_at(region, &dict->rows, i);
}
static inline struct string dict_entry_key(const struct region *region,
                                           const struct dict_entry *entry)
{
    return (struct string){arena_at(region, entry->key), entry->key_bytes};
}
/* Returns the slots of both tables. Each takes eight bytes in Redis. */
static inline uint64_t dict_slots(const struct dict *dict)
{
    return (uint64_t)dict->table.slots + dict->old.slots;
}

#endif
