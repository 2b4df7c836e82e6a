/*
 * The journal: what all stores did to their keys, in one order, and what each of them holds of it.
 *
 * Each change of a keyspace is an entry: positions count through the world from 1 and never go
 * back, also not over a restart.  An entry has a writer, the store that made it (its number as a
 * member of the ledger); replicas take it over.  What a process holds is a lineage: intervals of
 * positions, each of one writer.  A restart that does not bring some back takes them out of the
 * lineage, and so does a replication that puts another history in its place; what its keys then
 * hold says which writes are gone here.
 */
#ifndef SIM_REDIS_JOURNAL_JOURNAL_H
#define SIM_REDIS_JOURNAL_JOURNAL_H

#include "sim/ledger/ledger.h"
#include "sim/net/redis_string.h"

enum journal_stage {
    STAGE_APPLIED,  /* in the process's memory */
    STAGE_KILL,     /* would be there after SIGKILL and a start */
    STAGE_POWER,    /* would be there after a power cut */
    STAGE_SNAPSHOT, /* in the last complete snapshot */
    STAGE_LOGGED,   /* written to the append only file: in the page cache */
    STAGE_FSYNCED,  /* and on the disk */
    STAGE_DISK,     /* on a replica: would be there without the disk */
    STAGE_COUNT
};

/* What an entry does to the keyspace. */
enum journal_op {
    OP_NONE,
    OP_SET,
    OP_INCR,   /* value_bytes: the digits of the result */
    OP_EXPIRE, /* entry_expire_ms: when the key goes */
    OP_PERSIST,
    OP_DEL,     /* this and the next three: value_bytes is the time in milliseconds */
    OP_EXPIRED, /* its time was over */
    OP_EVICT,
    OP_FLUSH, /* all keys */
    OP_EDIT,  /* a piece of a value: the text is an edit (sim/redis/object/object.h) */
    OP_EXEC,  /* ends a transaction: there is no key */
    /* In these two, `key` is a count (sim/redis/dataset.h). */
    OP_RANGE,     /* It creates so many keys, each with a value of value_bytes. */
    OP_OVERWRITES /* It stands for so many SET commands, each of value_bytes in the log. */
};

static inline bool op_is_counted(unsigned op)
{
    return op >= OP_RANGE;
}

enum journal_flag {
    ENTRY_MORE =
        1, /* the next entry belongs to the same command: this one has no bytes of its own */
    ENTRY_TEXT = 2,     /* the value's words are kept (journal_text) */
    ENTRY_UNLOGGED = 4, /* not for the append only file (DEBUG POPULATE) */
    ENTRY_PXAT = 8,     /* SET ... PXAT: an OP_EXPIRE follows */
    ENTRY_KEEPTTL = 16, /* SET ... KEEPTTL */
    ENTRY_SAID = 32,    /* the log has the client's own command, of journal_said_bytes */
    ENTRY_OPEN = 64,    /* of a transaction: it counts when its OP_EXEC is there */
    ENTRY_ASKED = 128   /* OP_EXPIRE, OP_EXPIRED, OP_FLUSH: an app wants the keys to go */
};

/* All that changes a keyspace, in its order. */
struct journal_entry {
    uint32_t key;   /* sim/redis/keyspace.h says which */
    uint32_t write; /* number of the client's write, 0 none */
    uint32_t value_bytes;
    uint32_t previous; /* previous entry of this key, 0 none; OP_EXPIRE: high bits of the time */
    uint32_t number;   /* how many entries its writer made before */
    uint8_t op;        /* enum journal_op */
    uint8_t flags;     /* enum journal_flag */
    uint16_t writer;   /* the store that made it (ledger_member) */
};

/* Of a deletion: did a client want it?  Then what goes by it is not lost. */
static inline bool entry_is_asked(const struct journal_entry *entry)
{
    return entry->write != 0 || (entry->flags & ENTRY_ASKED) != 0;
}

/* Whether the key ends as its app intended but without a write in the ledger, like an expired key
 * or a released lock.  The value that it held then counts as kept. */
static inline bool entry_retires(const struct journal_entry *entry)
{
    return (entry->op == OP_EXPIRED || entry->op == OP_DEL) && (entry->flags & ENTRY_ASKED) != 0;
}

/* OP_EXPIRE: milliseconds of the clock, in the places of value_bytes and previous. */
static inline uint64_t entry_expire_ms(const struct journal_entry *entry)
{
    return (uint64_t)entry->previous << 32 | entry->value_bytes;
}

/* A writer's positions from..to, both in it. */
struct journal_interval {
    uint32_t from, to;
    uint32_t writer;
};

/* Makes it a member of the ledger, too: returns its number, 0 when the region is full. */
uint32_t journal_open(struct world *world, uint32_t store);
void journal_close(struct world *world, uint32_t store); /* it is removed: its part stays */
uint32_t journal_store(const struct world *world, uint32_t member); /* 0: it was removed */
/* Appends what a member did, and sets the entry's writer and number.  0: the region is full. */
uint32_t journal_append(struct world *world, uint32_t member, struct journal_entry *entry);
/* These entries count by themselves: their transaction has no other. */
void journal_close_alone(struct world *world, uint32_t from, uint32_t to);
/* The store applies an entry that another one wrote: it is in its lineage now. */
void journal_take(struct world *world, uint32_t store, uint32_t position);
const struct journal_entry *journal_entry(const struct world *world, uint64_t position);
/* An entry that is there, and whether the one before it has ENTRY_MORE. */
const struct journal_entry *journal_entry_joined(const struct world *world, uint32_t position,
                                                 bool *joined);
/* Two chains of entries of one key, each from its last one back, become one. */
void journal_merge(struct world *world, uint32_t one, uint32_t other);
/* A writer's first position from `position` on; UINT32_MAX: there is none. */
uint32_t journal_next(const struct world *world, uint32_t writer, uint64_t position);
/* The same and all its later ones, until the journal grows: *count of them. */
const uint32_t *journal_own_from(const struct world *world, uint32_t writer, uint64_t position,
                                 uint32_t *count);
/* How many entries a writer made from `from` to `to`. */
uint64_t journal_count(const struct world *world, uint32_t writer, uint64_t from, uint64_t to);
/* The OP_OVERWRITES among those entries, and the writes that they stand for. */
struct journal_batches {
    uint64_t entries, overwrites;
};
struct journal_batches journal_count_batches(const struct world *world, uint32_t writer,
                                             uint64_t from, uint64_t to);
/* Counts the overwrites that the store's lineage has after `position`. */
uint64_t journal_overwrites_above(const struct world *world, uint32_t store, uint64_t position);
/* Returns the number of keys in the world's largest counted range, or 0 if there is none. */
uint32_t journal_range_keys(const struct world *world);
/* The last position that the store ever held, and the last of all. */
uint64_t journal_end_position(const struct world *world, uint32_t store);
uint64_t journal_end(const struct world *world);
/* Of a TRACE_LOST record (a, b): had one of these writes got its OK? */
bool journal_lost_acked(const struct world *world, uint64_t from, uint64_t b);
void journal_mark(struct world *world, uint32_t store, enum journal_stage stage, uint64_t position);
uint64_t journal_position(const struct world *world, uint32_t store, enum journal_stage stage);

/* What a person or an app wrote: value_bytes of any bytes, closed by a NUL; and how long their
 * command is in the log, where the entry does not say it (ENTRY_SAID). */
void journal_keep_text(struct world *world, uint32_t position, struct string text,
                       uint32_t said_bytes);
const char *journal_text(const struct world *world, uint32_t position);
uint32_t journal_said_bytes(const struct world *world, uint32_t position);

/* The names of keys, the same for all stores (keyspace.c). */
struct key_names {
    struct vector rows;
    ref slots; /* u32: places + 1 of rows by their hash, 0 free */
    uint32_t slot_count;
};
const struct key_names *journal_names(const struct world *world); /* NULL: there are none */
struct key_names *journal_names_need(struct world *world);        /* NULL: the region is full */

/* The process holds other positions from now on (a start); new ones follow.  What it has again goes
 * to the trace, what is missing is told by journal_lose afterwards, its keys by journal_hold. While
 * a store writes itself, its last interval is open (to = UINT32_MAX). */
void journal_set_lineage(struct world *world, uint32_t store,
                         const struct journal_interval *intervals, uint32_t count);
/* What it holds up to a position, kept for good: what a snapshot shows.  Picture 0 has no rows. */
uint32_t journal_picture_take(struct world *world, uint32_t store, uint64_t position);
uint32_t journal_picture_rows(const struct world *world, uint32_t picture);
struct journal_interval journal_picture_row(const struct world *world, uint32_t picture,
                                            uint32_t i);
/* Has it the position?  Up to where do two stores hold the same? */
bool journal_holds(const struct world *world, uint32_t store, uint64_t position);
uint64_t journal_common(const struct world *world, uint32_t store, uint32_t other);
/* Has it a FLUSHALL behind the position, from this time at the latest? */
bool journal_flushed(const struct world *world, uint32_t store, uint32_t position,
                     uint64_t time_ns);

/* What a key holds for the ledger: the entry that it holds or, when there is no such key, the last
 * deletion of it by a client in the lineage, a later write than those before it; 0: nothing. */
uint32_t journal_holder(const struct world *world, uint32_t store, uint32_t tip, uint32_t there);
/* A key held `before` and holds `after` now, both as journal_holder says; `tip` is the last entry
 * of the key that may count, of any writer.  Counts what is gone by it, or there again.
 * LOST_CAUSES: the cause that journal_lose was told for each position. */
void journal_hold(struct world *world, uint32_t store, uint32_t tip, uint32_t before,
                  uint32_t after, enum ledger_cause cause);
/* The entry at `position` was applied by the member (its own, or taken over): it is the write's
 * place there now. */
void journal_applied(struct world *world, uint32_t member, const struct journal_entry *entry,
                     uint32_t position);
/* What is missing of the positions from+1..to since the last journal_set_lineage or OP_FLUSH, and
 * was not told yet, is lost by this: when and why. */
void journal_lose(struct world *world, uint32_t store, uint64_t from, uint64_t to, uint64_t at_ns,
                  enum ledger_cause cause);

/* Acked writes that are there and stand after this position: what a start from files that end there
 * loses, when the lineage goes on from there and no entry behind it made up for writes that were
 * gone before. */
uint64_t journal_above(const struct world *world, uint32_t store, uint64_t position);
bool journal_made_up(const struct world *world, uint32_t store, uint64_t position);
/* The same for one key, whatever happened to it; tip, counted: of its row.  `position` is an entry
 * of it behind `limit`, where the files end: 0 for all but its last. */
uint64_t journal_key_behind(const struct world *world, uint32_t store, uint64_t position,
                            uint32_t tip, uint32_t counted, uint64_t limit);
/* And when the files hold these positions, whatever the lineage is. */
uint64_t journal_key_outside(const struct world *world, uint32_t store,
                             const struct journal_interval *rows, uint32_t count, uint32_t tip,
                             uint32_t counted);

/* Receives an acked write that is there, and the position on which it depends. */
struct journal_visitor {
    void (*visit)(void *user, uint32_t write, uint32_t position);
    void *user;
};
/* Visits the writes that journal_above counts.  The member's store may have been removed. */
void journal_visit_above(const struct world *world, uint32_t member, uint64_t position,
                         const struct journal_visitor *visitor);
/* Visits the writes that journal_key_outside counts. */
void journal_visit_key_outside(const struct world *world, uint32_t store,
                               const struct journal_interval *rows, uint32_t count, uint32_t tip,
                               uint32_t counted, const struct journal_visitor *visitor);

/* --- what the ledger asks (struct ledger_keeper) ---------------------------------------------- */
struct ledger_fate journal_fate(const struct world *world, uint32_t member, uint64_t write);
struct ledger_fate journal_acked(struct world *world, uint32_t member, uint64_t write);
uint64_t journal_gone_ns(const struct world *world, uint32_t member, uint64_t write);
uint32_t journal_place(const struct world *world, uint32_t member, uint64_t write);
uint32_t journal_taker(const struct world *world, uint64_t position);
bool journal_check(const struct world *world, uint32_t member, struct text *why);

#endif
