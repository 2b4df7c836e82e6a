/*
 * The journal's own state: read by the files of this folder only.
 */
#ifndef SIM_REDIS_JOURNAL_JOURNAL_STATE_H
#define SIM_REDIS_JOURNAL_JOURNAL_STATE_H

#include "sim/engine/hot.h"
#include "sim/redis/journal/journal.h"

/* Entries of a chunk: as many as fill 16 KiB of the arena. */
#define LOG_CHUNK_ENTRIES 682u
#define LOG_CHUNK_BYTES   (LOG_CHUNK_ENTRIES * (uint32_t)sizeof(struct journal_entry))
/* Entries of which one counter says how many are acked and there. */
#define LOG_BLOCK_SHIFT 12u

/* A write whose own entry is out of the lineage but whose key holds a later one. */
struct log_revived {
    uint32_t holder; /* the entry thanks to which it is not lost */
    uint32_t write;
};

/* The place of a write that was applied more than once, where it is not the ledger's. */
struct log_place {
    uint32_t write, position;
};

struct log_loss {
    uint32_t from, to; /* positions of a writer, both lost */
    uint32_t writer;
    uint32_t cause;
    uint64_t at_ns;
};

struct journal_text {
    uint32_t position;
    uint32_t said_bytes;
    ref at; /* 0: no words */
};

struct log_batch {
    uint64_t position; /* An OP_OVERWRITES. */
    uint64_t total;    /* The writer's overwrites up to and including this batch. */
};

/* What a store has of one writer's entries, itself or one that it copied: by their numbers. */
struct shelf {
    uint32_t writer;
    struct vector marks;  /* u8 an entry: MARK_* of the write that has its place there */
    struct vector bits;   /* u64: one bit an entry, acked and there in its own place */
    struct vector blocks; /* u32 a block of entries: how many bits are set */
    /* For each entry with MARK_REVIVED, a u32 holds the index of its row in `revived`. */
    struct vector revived_rows;
};

/* What a store's process holds of the journal, and what became of the writes there. */
struct log {
    uint32_t store;        /* the component; 0: it was removed */
    uint32_t writer;       /* its place + 1 */
    uint32_t end;          /* the last position that it ever held */
    uint32_t revival;      /* the last entry that made up for writes which were gone */
    uint64_t there;        /* acked writes that are not lost and were applied */
    struct vector own;     /* u32: the positions of what it wrote */
    struct vector shelves; /* struct shelf: of all whose entries it ever held */
    struct vector places;  /* struct log_place by write */
    struct vector lineage; /* struct journal_interval */
    uint64_t stage[STAGE_COUNT];
    struct vector revived; /* struct log_revived */
    uint64_t max_holder;   /* No row of `revived` has a later holder. */
    struct vector losses;  /* struct log_loss */
    struct vector faults;  /* struct log_loss: `from`, `to`, `at_ns`; only in worlds with a flush */
    struct vector
        missing; /* struct journal_interval: gone, and nobody has told why (journal_lose) */
    struct vector batches; /* struct log_batch */
};

void log_add_batch(struct world *world, struct log *log, uint32_t position, uint32_t count);

/* A write at a store: never applied there, there, or gone. */
#define MARK_STATE       3u
#define MARK_THERE       1u
#define MARK_GONE        2u
#define MARK_REVIVED     4u
#define MARK_TWICE       8u /* applied again while it was there */
#define MARK_CAUSE_SHIFT 4u

/* What all stores did, in one order. */
struct journal {
    uint32_t end;                /* position of the last entry */
    uint32_t has_partial_writes; /* It is 1 once an OP_INCR or an OP_EDIT exists. */
    struct vector chunks;        /* ref of LOG_CHUNK_BYTES */
    struct vector logs;          /* struct log, by the members' numbers */
    struct vector writers;       /* u32 by component: its number as a member, 0 none */
    struct vector flushes;       /* u32: positions of OP_FLUSH */
    struct vector texts;         /* struct journal_text */
    struct vector versions;      /* struct key_version, by position (sim/redis/versions.h) */
    struct key_names names;
    struct vector pictures;     /* u32: where its rows begin; they end where the next begins */
    struct vector picture_rows; /* struct journal_interval */
    uint32_t range_keys;        /* See journal_range_keys. */
};

static inline struct journal *journal_of(const struct world *world)
{
    return world->journal.count == 0 ? NULL : arena_at(&world->region, world->journal.at);
}

/* The journal where there is an entry or a log: then it exists. */
static inline struct journal *journal_at(const struct world *world)
{
    return arena_at(&world->region, world->journal.at);
}

static inline struct log *log_at(const struct world *world, uint32_t writer)
{
    return vector_at_sized(&world->region, &journal_at(world)->logs, writer - 1,
                           sizeof(struct log));
}

static inline struct log *log_of_writer(const struct world *world, uint32_t writer)
{
    const struct journal *journal = journal_of(world);
    return journal != NULL && writer - 1 < journal->logs.count ? log_at(world, writer) : NULL;
}

static inline struct log *log_of(const struct world *world, uint32_t store)
{
    const struct journal *journal = journal_of(world);
    return journal == NULL || store >= journal->writers.count
               ? NULL
               : log_of_writer(world,
                               *(uint32_t *)vector_at(&world->region, &journal->writers, store));
}

static inline struct journal_entry *entry_at(const struct world *world, uint32_t position)
{
    const struct journal *journal = journal_at(world);
    uint32_t place = position - 1;
    const ref *chunk =
        vector_at_sized(&world->region, &journal->chunks, place / LOG_CHUNK_ENTRIES, sizeof(ref));
    return (struct journal_entry *)arena_at(&world->region, *chunk) + place % LOG_CHUNK_ENTRIES;
}

/* Has the lineage this position, which `writer` wrote? */
static inline bool log_holds(const struct world *world, const struct log *log, uint32_t position,
                             uint32_t writer)
{
    const struct journal_interval *rows = arena_at(&world->region, log->lineage.at);
    for (uint32_t i = log->lineage.count; i-- > 0;)
        if (position >= rows[i].from && position <= rows[i].to && writer == rows[i].writer)
            return true;
    return false;
}
bool log_in_lineage(const struct world *world, const struct log *log, uint32_t position);
void log_flushes(struct world *world, struct log *log); /* what it holds is about to be missing */
/* How many entries a writer made before `position`. */
uint32_t log_own_before(const struct world *world, const struct log *log, uint64_t position);

/* --- a write at a store (marks.c) ------------------------------------------------------------- */

/* What it has of a writer's entries; NULL: it never held one. */
static inline struct shelf *log_shelf(const struct world *world, const struct log *log,
                                      uint32_t writer)
{
    struct shelf *shelves = arena_at(&world->region, log->shelves.at);
    for (uint32_t i = 0; i < log->shelves.count; i++)
        if (shelves[i].writer == writer)
            return &shelves[i];
    return NULL;
}
void log_make_kin(struct world *world, struct log *log, uint32_t writer);
unsigned log_mark(const struct world *world, const struct log *log, uint64_t write);
static inline bool log_mark_is(unsigned mark, unsigned state)
{
    return (mark & MARK_STATE) == state;
}
uint32_t log_place(const struct world *world, const struct log *log, uint64_t write);
void log_put_place(struct world *world, struct log *log, uint32_t write, uint32_t position);
/* The write counts as there, thanks to the entry at `holder`, or as gone. */
void log_keep(struct world *world, struct log *log, uint32_t write, uint32_t holder);
void log_lose(struct world *world, struct log *log, uint32_t write, enum ledger_cause cause);
/* Overwrites a row of `revived`, and records its index so that a loss needs no search. */
void log_set_revived(struct world *world, struct log *log, uint32_t index, struct log_revived row);
/* Its own place is in the lineage again. */
void log_unrevive(struct world *world, struct log *log, uint32_t write);

#endif
