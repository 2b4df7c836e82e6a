/*
 * A table from words to numbers, as hashes, sets and sorted sets need it.
 *
 * Its rows stand side by side.  When one goes, the last one takes its place, or in an ordered table
 * (a listpack has an order) all behind it move up.  So who looks at all rows step by step, from the
 * last to the first, misses none that stays: what moves, moves towards those still to come.
 *
 * They are found as in dict.c of Redis 7.0: by chains, in a table of as many slots as rows.  A full
 * table is followed by one of twice the size, and each change moves a chain over.  Until the old
 * one is empty both take memory, and that is what dict_slots counts.
 */
#ifndef SIM_REDIS_OBJECT_DICT_H
#define SIM_REDIS_OBJECT_DICT_H

#include "sim/engine/region.h"
#include "sim/net/redis_string.h"

struct dict_row {
    ref at; /* of the word's bytes, closed by a NUL */
    uint32_t bytes;
    uint32_t hash;
    uint32_t next;  /* place + 1 of the next row of its chain */
    uint64_t value; /* its owner's */
};

struct dict_table {
    ref chains;     /* u32: place + 1 of the first row of each, 0 none */
    uint32_t slots; /* a power of two, or 0 */
    uint32_t rows;
};

struct dict {
    struct vector rows; /* struct dict_row */
    struct dict_table table;
    struct dict_table old; /* its rows move to `table` */
    uint32_t moved;        /* so many chains of it */
    uint32_t ordered; /* 1: rows keep the order in which they came; for a few hundred at most */
};

/* NULL: it is not there. */
struct dict_row *dict_find(const struct region *region, const struct dict *dict,
                           struct string word);
/* Finds it or makes it; *made says which.  NULL: the region is full. */
struct dict_row *dict_put(struct region *region, struct dict *dict, struct string word, bool *made);
/* What its value stands for is its owner's to give back, before. */
void dict_remove(struct region *region, struct dict *dict, const struct dict_row *row);
void dict_clear(struct region *region, struct dict *dict);

/* One more chain moves: Redis does so whenever it looks something up for a change, too. */
void dict_step(struct region *region, struct dict *dict);
/* All rows into one table, as a value gets it that changes its encoding. */
bool dict_settle(struct region *region, struct dict *dict);

static inline struct dict_row *dict_at(const struct region *region, const struct dict *dict,
                                       uint32_t i)
{
    return vector_at(region, &dict->rows, i);
}
static inline struct string dict_word(const struct region *region, const struct dict_row *row)
{
    return (struct string){arena_at(region, row->at), row->bytes};
}
/* Of eight bytes each in Redis. */
static inline uint64_t dict_slots(const struct dict *dict)
{
    return (uint64_t)dict->table.slots + dict->old.slots;
}

#endif
