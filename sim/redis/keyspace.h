/*
 * The keyspace: which key holds which entry of the log, and what that takes in memory and in files.
 *
 * A key is a number, the same in all stores: k:N (what clients write) and key:N (DEBUG POPULATE) by
 * their N, all others in the order in which they came.  A row says which entry the key holds; its
 * value's size is the entry's.  The same name in another database is another key; k:N and key:N
 * have their N in database 0 only.
 */
#ifndef SIM_REDIS_KEYSPACE_H
#define SIM_REDIS_KEYSPACE_H

#include "sim/engine/hot.h"
#include "sim/redis/key_number.h"
#include "sim/redis/journal/journal.h"
#include "sim/redis/object/object.h"

struct key_row {
    uint32_t holds;   /* the entry that the key holds, 0: there is no such key */
    uint32_t counted; /* what journal_holder made of it: differs while the process is down */
    uint32_t last;    /* the last entry of the key that was ever applied here */
    uint32_t extra;   /* place + 1 of a struct key_extra */
    uint32_t use;     /* last use or frequency (key_use.c) << KEY_USE_SHIFT | KEY_INTEGER ... */
};

#define KEY_INTEGER   1u
#define KEY_EXPIRES   2u
#define KEY_OBJECT    4u /* its value is an object, and not the words of its entry */
#define KEY_FLAGS     7u
#define KEY_USE_SHIFT 3u

/* What few keys have. */
struct key_extra {
    uint32_t key;
    uint32_t next; /* of the free ones */
    int64_t number;
    uint64_t expire_ms;
    ref object;     /* struct object; 0 none */
    uint32_t asked; /* 1: an app set its time to live */
};

struct key_name {
    ref words; /* closed by NUL */
    uint32_t bytes;
    uint32_t hash;
    uint32_t database;
};

#define DATABASES 16u
struct database_count {
    uint32_t keys, expires;
};

/* Four keys in a row have their rows side by side: where they are. */
#define KEY_BLOCK_SHIFT 2u
#define KEY_BLOCK_ROWS  (1u << KEY_BLOCK_SHIFT)
struct key_slot {
    uint32_t block; /* of keys: their numbers >> KEY_BLOCK_SHIFT */
    uint32_t place; /* of their rows + 1, 0 free */
};

/* "key:" and the digits of a number. */
#define KEY_NAME_BYTES 24u

/* The keys k:0 to k:count-1 exist without rows of their own (key_range.c). */
struct key_range {
    uint32_t position; /* Their OP_RANGE. */
    uint32_t count;    /* It is 0 if there is no range. */
    uint32_t value_bytes;
    uint32_t use; /* The `use` of a key that nobody has touched. */

    /* The rest is 0 unless the keys are sessions. */
    uint32_t rowless_sessions; /* Those that have no row yet. */
    uint32_t next_due;         /* The sessions before this one have rows, and are due to expire. */
};

struct keyspace {
    struct vector chunks; /* ref of KEY_CHUNK_ROWS rows, in the order in which keys came */
    ref index;            /* struct key_slot, a power of two of them */
    uint32_t index_count;
    uint32_t blocks;
    struct key_slot last; /* that key_need found: a command asks for its key more than once */
    uint32_t reach[FAMILY_COUNT]; /* all numbers of its keys are below: whole KEY_REACHes */
    uint32_t member;              /* the store's number in the ledger and the journal */
    uint32_t store;
    uint32_t extras_free;
    uint64_t keys;
    uint64_t data_bytes; /* of dict entries, keys and values */
    uint64_t rdb_bytes;  /* of the pairs in a snapshot */
    uint64_t aof_bytes;  /* of the pairs in a rewritten log */
    uint64_t slots;      /* of the hash table */
    uint64_t old_slots;  /* of the table that is being rehashed, 0 none */
    uint64_t expire_slots;
    uint64_t rehash_left;
    uint64_t frozen;  /* a child saves: tables do not grow (dict.c, dict_can_resize) */
    uint64_t expires; /* keys with a time to live */
    struct vector extras;
    struct database_count named[DATABASES]; /* of FAMILY_NAMED: database_count has the sums */
    struct key_range range;
};

#define KEY_REACH       1024u
#define KEY_CHUNK_ROWS  204u
#define KEY_CHUNK_BYTES (KEY_CHUNK_ROWS * (uint32_t)sizeof(struct key_row))

/* The row of a key; NULL when it never had one.  key_need makes it (NULL: the region is full). */
struct key_row *key_row(const struct world *world, const struct keyspace *keys, uint32_t key);
struct key_row *key_need(struct world *world, struct keyspace *keys, uint32_t key);

/* Like key_row, but it creates the row of a key in the counted range. */
static inline struct key_row *key_find(struct world *world, struct keyspace *keys, uint32_t key)
{
    return key < keys->range.count ? key_need(world, keys, key) : key_row(world, keys, key);
}
void key_range_apply(struct world *world, struct keyspace *keys, uint32_t position);
/* Makes a row without a value hold its key, if that key is in the range. */
void key_range_fill_row(struct world *world, struct keyspace *keys, struct key_row *row,
                        uint32_t key);
/* Gives each key of the range a row, so that key_next finds it.  Returns false for too many. */
bool key_range_create_rows(struct world *world, struct keyspace *keys);
/* Whether k:N has N as its number.  A counted range may exceed KEY_NUMBERED_MAX. */
static inline bool key_is_numbered(const struct world *world, uint64_t number)
{
    return number < KEY_NUMBERED_MAX || number < journal_range_keys(world);
}

/* The row after this one, in no order that means anything: start with *key = UINT32_MAX.  No key
 * may be made meanwhile. */
struct key_row *key_next(const struct world *world, const struct keyspace *keys, uint32_t *key);

/* The last entry of a key that a store, or one that ever copied it or was copied, knows; 0 none:
 * the entry before the next one.  And before two such families become one: their entries, too. */
uint32_t key_tip(const struct world *world, uint32_t store, uint32_t key);
/* key_tip, when the store's own row of the key is at hand. */
uint32_t key_row_tip(const struct world *world, const struct keyspace *keys,
                     const struct key_row *row, uint32_t key);
void key_families_join(struct world *world, uint32_t store, uint32_t other);
/* The store is removed: another one of its family knows its last entries from now on. */
void key_family_leave(struct world *world, uint32_t store);

/* A random key that is there; UINT32_MAX: none was hit. */
uint32_t key_draw(const struct world *world, const struct keyspace *keys, struct stream *stream);

/* The number of a name; `make`: gives it one (else UINT32_MAX when it has none). */
uint32_t key_of(struct world *world, struct string name, bool make); /* in database 0 */
uint32_t key_in(struct world *world, uint32_t database, struct string name, bool make);
uint32_t named_database(const struct world *world, uint32_t key);
static inline uint32_t key_database(const struct world *world, uint32_t key)
{
    return key >> KEY_FAMILY_SHIFT == FAMILY_NAMED ? named_database(world, key) : 0;
}
/* The database in which a command ran, by its last entry; OP_FLUSH has it in place of a key. */
static inline uint32_t entry_database(const struct world *world, const struct journal_entry *entry)
{
    return entry->op == OP_FLUSH ? entry->key : key_database(world, entry->key);
}
struct database_count database_count(const struct keyspace *keys, uint32_t database);
/* So many new names are about to come: their table grows once. */
void key_names_expect(struct world *world, uint32_t count);
struct string key_name(const struct world *world, uint32_t key, char numbered[KEY_NAME_BYTES]);
uint32_t key_bytes(const struct world *world, uint32_t key);

/* --- values ---------------------------------------------------------------------------------- */
enum object_type key_type(const struct world *world, const struct keyspace *keys,
                          const struct key_row *row); /* NULL: OBJECT_NONE */
/* NULL: its value is a string that was set at once. */
struct object *key_object(const struct world *world, const struct keyspace *keys,
                          const struct key_row *row);
/* Of a string. */
uint32_t key_value_bytes(const struct world *world, const struct keyspace *keys,
                         const struct key_row *row);
/* The bytes of a string, until the event is over.  An integer, or what a simulated client wrote, is
 * spelled out for that. */
struct string key_string(struct world *world, const struct keyspace *keys,
                         const struct key_row *row);
/* The same without a place in the region: what is spelled out stands in `room`, of
 * key_value_bytes and a NUL. */
struct string key_string_at(const struct world *world, const struct keyspace *keys,
                            const struct key_row *row, char *room);
/* What an OP_SET set; `room`: for value_bytes and a NUL. */
struct string entry_string(const struct world *world, uint32_t position, char *room);
/* False when it is not an integer. */
bool key_number(const struct world *world, const struct keyspace *keys, const struct key_row *row,
                int64_t *number);
uint64_t key_expire_ms(const struct world *world, const struct keyspace *keys,
                       const struct key_row *row); /* 0 never */
bool key_expire_is_asked(const struct world *world, const struct keyspace *keys, uint32_t key);

/* --- changes: what the entry at `position` does, live or at a load ---------------------------- */
void key_apply(struct world *world, struct keyspace *keys, uint32_t position);
/* The same for an entry that has a key, when both the entry and the key's row are at hand. */
void key_row_apply(struct world *world, struct keyspace *keys, struct key_row *row,
                   const struct journal_entry *entry, uint32_t position);
/* All that the process knew is gone: rows keep what the ledger counted. */
void keyspace_forget(struct world *world, struct keyspace *keys);
/* Until when an object keeps its small encoding: the store's settings. */
void object_limit(const struct world *world, const struct keyspace *keys, struct object *object);
/* Returns the row's extra, which it creates if necessary, or NULL if the region is full. */
struct key_extra *key_ensure_extra(struct world *world, struct keyspace *keys, struct key_row *row,
                                   uint32_t key);
void extras_clear(struct world *world, struct keyspace *keys);
/* The tables as a load makes them: of one size, at once. */
void keyspace_settle(struct keyspace *keys);
void keyspace_rehash(struct keyspace *keys, uint64_t buckets);
void keyspace_release(struct world *world, struct keyspace *keys);

/* --- sizes ----------------------------------------------------------------------------------- */
uint64_t jemalloc_bytes(uint64_t bytes);
uint64_t keyspace_table_bytes(const struct keyspace *keys);
uint64_t key_usage(const struct world *world, const struct keyspace *keys,
                   const struct key_row *row, uint32_t key); /* MEMORY USAGE */
uint64_t rdb_length_bytes(uint64_t length);
/* Bytes of the command that ends with this entry, as the append only file and the replication
 * stream have it; 0 for an entry that is not its last. */
uint64_t entry_command_bytes(const struct world *world, uint32_t position);
/* The same of an entry at hand; joined: as journal_entry_joined says. */
uint64_t entry_bytes(const struct world *world, const struct journal_entry *entry,
                     uint32_t position, bool joined);
uint32_t entry_command_first(const struct world *world, uint32_t position); /* of its entries */
/* What counts together with the command or the transaction that ends here: its first entry, and
 * all bytes. */
uint32_t entry_whole_first(const struct world *world, uint32_t position, uint64_t *bytes);
uint64_t resp_bulk_bytes(uint64_t bytes);
static inline uint32_t select_bytes(uint32_t database)
{
    return database < 10 ? 23 : 24;
}
/* The database of the command that begins at this entry. */
uint32_t command_database(const struct world *world, uint32_t first);
/* Of a snapshot and of a rewritten log: what stands before the keys of all databases. */
uint64_t databases_rdb_bytes(const struct keyspace *keys);
uint64_t databases_aof_bytes(const struct keyspace *keys);

#endif
