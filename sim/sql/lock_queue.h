/*
 * Internals of the lock manager. Each locked table or row is a lock_object, which has a list of
 * holders and a queue of waiters. A claim is one session's granted or pending lock, and an `object`
 * field is the index of a lock_object.
 */
#ifndef SIM_SQL_LOCK_QUEUE_H
#define SIM_SQL_LOCK_QUEUE_H

#include "sim/sql/sql.h"

#define WHOLE_TABLE UINT64_MAX /* Used instead of a key. */

/* Modes that share a counter never occur on the same object. */
#define MODE_COUNTERS 8u

struct claim_list {
    uint32_t first, last, count;
    uint32_t modes; /* One bit for each mode that occurs in the list. */
    uint32_t by_mode[MODE_COUNTERS];
};

/* A locked table or row. It exists while a session holds it. */
struct lock_object {
    uint32_t next; /* Next object in the hash bucket. */
    uint32_t table;
    uint64_t key;
    struct claim_list holders, waiters;
    uint32_t search; /* The last deadlock search that visited it. */
    uint32_t row;    /* As in struct lock_target; 0 for a table and for an implicit row. */
};

/* PostgreSQL waits for a row in two steps, and each wait has its own timers. */
enum row_wait : uint8_t {
    ROW_QUEUED,         /* Waiting for the tuple lock. All other waits also have this value. */
    ROW_TUPLE_LOCK,     /* Holds the tuple lock and waits for the transaction that has the row. */
    ROW_FOLLOWED_UPDATE /* Followed an update to a new row version, and needs no tuple lock. */
};

enum locked_index { LOCKED_PRIMARY = 1, LOCKED_UNIQUE = 2 };

struct claim {
    uint32_t prev, next; /* Links among the holders or the waiters. */
    uint32_t next_held;  /* The session's next claim. */
    uint32_t object, session;
    uint8_t mode; /* enum lock_mode */
    enum lock_kind kind;
    enum row_wait step;
    uint8_t skips_queue; /* The claim does not wait for the claims ahead of it. */
    uint64_t indexes;    /* With a secondary UNIQUE key, the bits of enum locked_index. */
    uint64_t since_ns;
    int64_t key, last; /* As in struct lock_target. */
    int64_t
        reported_key; /* For reports: the key of the row, or of the insert that waits for a gap. */
};

/* The lock state of a session. */
struct locker {
    uint32_t tables, rows; /* Lists of the claims that the session holds. */
    uint32_t row_count;
    uint32_t structures;    /* InnoDB's lock structures, for declared tables. */
    uint64_t kinds[2];      /* Which of them exist: 16 bits for each table, modulo 8. */
    uint32_t waiting_claim; /* The claim that is waiting. */
    /* The last deadlock search that found the session, and its predecessor in that search. */
    uint32_t search, predecessor;
    uint32_t next_found;
    uint16_t committed;
    uint16_t has_named;          /* `tables` may contain named locks. */
    uint64_t row_waits_at_start; /* The value of row_waits when its wait for a row began. */
    uint64_t timers_start_ns;    /* When the timers of its wait last started. */
    uint64_t wait_id; /* Distinguishes the events of this wait from those of earlier ones. */
    uint64_t timeout_ns;
    event_id end_event, deadlock_check;
};

/* A handle to the locks of one database, valid during one call. */
struct lock_set {
    struct world *world;
    struct region *region;
    struct locks *locks;
    uint32_t id;
};

static inline struct lock_set lock_set_of(const struct world *world, uint32_t id)
{
    struct world *owner = (struct world *)(uintptr_t)world; /* Read-only callers use this too. */
    return (struct lock_set){owner, &owner->region, &sql_of(world, id)->locks, id};
}

static inline unsigned dialect_of(const struct lock_set *set)
{
    return sql_of(set->world, set->id)->dialect;
}

static inline struct lock_object *lock_object_at(const struct lock_set *set, uint32_t object)
{
    return rows_at(set->region, &set->locks->objects, sizeof(struct lock_object), object);
}
static inline struct claim *claim_at(const struct lock_set *set, uint32_t claim)
{
    return rows_at(set->region, &set->locks->claims, sizeof(struct claim), claim);
}
static inline bool claim_is_named(const struct lock_set *set, uint32_t claim)
{
    return (lock_object_at(set, claim_at(set, claim)->object)->table & LOCK_NAMED) != 0;
}
/* Returns NULL if the session has never requested a lock. */
static inline struct locker *locker_at(const struct lock_set *set, uint32_t session)
{
    const struct vector *lockers = &set->locks->lockers;
    return session < lockers->count
               ? vector_at_sized(set->region, lockers, session, sizeof(struct locker))
               : NULL;
}

/* All ranges of one type in a table share one object, because they overlap. */
static inline uint64_t target_key(const struct lock_target *target)
{
    return target->row >= LOCK_VALUE_GAPS ? 0 : (uint64_t)target->key;
}

#define MODE_BIT(mode) (1u << (mode))
/* For each mode, the modes that other sessions cannot hold at the same time. */
extern const uint16_t lock_conflicts[LOCK_MODES];

uint32_t lock_object_find(const struct lock_set *set, uint32_t table, uint64_t key,
                          uint32_t row); /* Returns 0 if it is not locked. */
/* These find or create the entry, and return NULL or 0 if the region is full. */
struct locker *locker_ensure(const struct lock_set *set, uint32_t session);
uint32_t lock_object_ensure(const struct lock_set *set, uint32_t table, uint64_t key, uint32_t row);
void lock_object_drop(const struct lock_set *set, uint32_t object);
void lock_objects_clear(const struct lock_set *set);

/* Returns the modes in which a session holds a table, or an object in a declared table. */
uint32_t modes_held(const struct lock_set *set, uint32_t session, uint32_t object);
/* Returns whether the claim is compatible with the current holders, ignoring the queue. */
bool claim_is_compatible(const struct lock_set *set, const struct claim *entry);
/* Returns whether a holder blocks a claim that waits for these modes. */
static inline bool claim_blocks(const struct claim *holder, const struct claim *request,
                                uint32_t modes)
{
    return holder->session != request->session && (modes & MODE_BIT(holder->mode)) != 0 &&
           holder->key <= request->last && request->key <= holder->last;
}
/* Returns the modes that a waiting claim waits for, either itself or through the claims ahead of
 * it. */
uint32_t modes_awaited(const struct lock_set *set, const struct claim *request);

enum claim_state { CLAIM_HELD, CLAIM_GRANTABLE, CLAIM_BLOCKED };
/* Fills in the claim for a lock in a declared table. Its `object` is 0 if nothing is locked. */
enum claim_state claim_prepare(const struct lock_set *set, uint32_t session,
                               const struct lock_target *target, enum lock_mode mode,
                               struct claim *claim);
void claim_hold(const struct lock_set *set, uint32_t claim);
/* Returns the next locked row of a declared table after this object, or 0 if there is none. */
uint32_t locked_row_next(const struct lock_set *set, uint32_t table, uint32_t object);
/* Inserts the claim ahead of the claim `before`, or at the end if that is 0. */
void claim_insert(const struct lock_set *set, struct claim_list *list, uint32_t claim,
                  uint32_t before);
void claim_remove(const struct lock_set *set, struct claim_list *list, uint32_t claim);

/* Lists the sessions that block a waiting session, as pg_blocking_pids does: the holders and the
 * earlier waiters whose modes conflict. Stores at most `capacity` sessions and returns their
 * number. */
uint32_t lock_blockers(const struct lock_set *set, uint32_t session, uint32_t *sessions,
                       uint32_t capacity);

/* --- deadlock.c ------------------------------------------------------------------------------- */

uint32_t deadlock_find_cycle(const struct lock_set *set, uint32_t start);
uint32_t deadlock_choose_victim(const struct lock_set *set, uint32_t start, uint32_t end);

/* --- lock_innodb.c ---------------------------------------------------------------------------- */

/* Gives the sessions whose full scans have passed a row their locks on that row. */
void convert_scan_locks(const struct lock_set *set, const struct lock_target *target);
/* Counts the structures for a lock that the session is about to hold or to wait for. */
void count_lock_structures(const struct lock_set *set, const struct lock_target *target,
                           const struct claim *claim, enum claim_state state);
/* Counts the structure for a row that is locked in two indexes. */
void count_second_index_structure(const struct lock_set *set, uint32_t session, uint32_t table,
                                  bool exclusive);
uint64_t locker_weight(const struct lock_set *set, uint32_t session);
/* Returns the one session that a waiter in a declared table is known to wait for, or 0. */
uint32_t innodb_blocker(const struct lock_set *set, const struct claim *request);

/* Returns the waiter that gets a released row in MySQL. */
uint32_t row_heaviest_waiter(const struct lock_set *set, uint32_t object);

#endif
