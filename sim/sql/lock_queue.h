/* Inside the locks: for each locked table or row, the list of who has it and the line before it. */
#ifndef SIM_SQL_LOCK_QUEUE_H
#define SIM_SQL_LOCK_QUEUE_H

#include "sim/sql/sql.h"

#define WHOLE_TABLE UINT64_MAX /* in the place of a key */

/* Modes that share a counter never occur on the same thing. */
#define MODE_COUNTERS 8u

struct claim_list {
    uint32_t first, last, count;
    uint32_t modes; /* One bit for each mode that occurs in the list. */
    uint32_t by_mode[MODE_COUNTERS];
};

/* A table or a row.  It is there while somebody has it. */
struct lock_thing {
    uint32_t next; /* in its bucket */
    uint32_t table;
    uint64_t key;
    struct claim_list holders, waiters;
    uint32_t search; /* the last one that came by */
    uint32_t row;    /* As in struct lock_target; 0 for a table and for an implicit row. */
};

/* PostgreSQL waits for a row in two steps, and each wait has its own timers. */
enum row_wait {
    ROW_QUEUED,     /* It waits for the tuple lock. All other waits also have this value. */
    ROW_TUPLE_LOCK, /* It holds the tuple lock and waits for the transaction that has the row. */
    ROW_FOLLOWS     /* It followed an update to a new row version, and needs no tuple lock. */
};

struct claim {
    uint32_t before, next; /* among the holders or the waiters */
    uint32_t next_held;    /* of its session */
    uint32_t thing, session;
    uint8_t mode;              /* enum lock_mode */
    uint8_t kind;              /* enum lock_kind */
    uint8_t step;              /* enum row_wait */
    uint8_t passes;            /* It does not wait for the claims ahead of it. */
    uint64_t has_unique_entry; /* It also locks the row's entry in a secondary UNIQUE index. */
    uint64_t since_ns;
    int64_t key, last; /* As in struct lock_target. */
    int64_t shown_key; /* For reports: the key of the row, or of the insert that waits for a gap. */
};

/* A session, as the locks know it. */
struct locker {
    uint32_t tables, rows; /* lists of the claims that it has */
    uint32_t row_count;
    uint32_t structures;   /* InnoDB's lock structures, for declared tables. */
    uint64_t kinds[2];     /* Which of them exist: 16 bits for each table, modulo 8. */
    uint32_t wanted;       /* the claim that waits */
    uint32_t search, from; /* the last search that found it, and through whom */
    uint32_t next_found;
    uint16_t committed;
    uint16_t has_named; /* `tables` may contain named locks. */
    uint64_t row_wait;  /* The value of row_waits when its wait for a row began. */
    uint64_t timers_ns; /* When the timers of its wait last started. */
    uint64_t turn;      /* tells the events of this wait from those of earlier ones */
    uint64_t timeout_ns;
    event_id end, look;
};

/* The locks of one database, for the length of a call. */
struct lock_set {
    struct world *world;
    struct region *region;
    struct locks *locks;
    uint32_t id;
};

static inline struct lock_set lock_set_of(const struct world *world, uint32_t id)
{
    struct world *owner = (struct world *)(uintptr_t)world; /* readers use it, too */
    return (struct lock_set){owner, &owner->region, &sql_of(world, id)->locks, id};
}

static inline unsigned dialect_of(const struct lock_set *set)
{
    return sql_of(set->world, set->id)->dialect;
}

static inline struct lock_thing *thing_at(const struct lock_set *set, uint32_t thing)
{
    return rows_at(set->region, &set->locks->things, sizeof(struct lock_thing), thing);
}
static inline struct claim *claim_at(const struct lock_set *set, uint32_t claim)
{
    return rows_at(set->region, &set->locks->claims, sizeof(struct claim), claim);
}
static inline bool claim_is_named(const struct lock_set *set, uint32_t claim)
{
    return (thing_at(set, claim_at(set, claim)->thing)->table & LOCK_NAMED) != 0;
}
/* NULL: it never asked for a lock. */
static inline struct locker *locker_at(const struct lock_set *set, uint32_t session)
{
    const struct vector *lockers = &set->locks->lockers;
    return session < lockers->count
               ? vector_at_sized(set->region, lockers, session, sizeof(struct locker))
               : NULL;
}

/* All ranges of one type in a table share one thing, because they overlap. */
static inline uint64_t target_key(const struct lock_target *target)
{
    return target->row >= LOCK_VALUE_GAPS ? 0 : (uint64_t)target->key;
}

#define MODE_BIT(mode) (1u << (mode))
/* The modes that nobody else may hold together with this one. */
extern const uint16_t lock_conflicts[LOCK_MODES];

uint32_t thing_find(const struct lock_set *set, uint32_t table, uint64_t key,
                    uint32_t row); /* 0: it is free */
/* NULL, 0: the world is full. */
struct locker *locker_need(const struct lock_set *set, uint32_t session);
uint32_t thing_need(const struct lock_set *set, uint32_t table, uint64_t key, uint32_t row);
void thing_drop(const struct lock_set *set, uint32_t thing);
void things_clear(const struct lock_set *set);

/* The modes in which a session holds a table, or something in a declared table. */
uint32_t modes_held(const struct lock_set *set, uint32_t session, uint32_t thing);
/* Could it have its lock beside those who have it, were nobody in line? */
bool claim_fits(const struct lock_set *set, const struct claim *entry);
/* Does a holder block a claim that waits for these modes? */
static inline bool claim_blocks(const struct claim *holder, const struct claim *wanted,
                                uint32_t modes)
{
    return holder->session != wanted->session && (modes & MODE_BIT(holder->mode)) != 0 &&
           holder->key <= wanted->last && wanted->key <= holder->last;
}
/* The modes that a waiting claim waits for, either itself or through the claims ahead of it. */
uint32_t modes_awaited(const struct lock_set *set, const struct claim *wanted);

enum claim_state { CLAIM_HELD, CLAIM_FITS, CLAIM_BLOCKED };
/* Fills in the claim for a lock in a declared table, whose `thing` is 0 if nothing is locked. */
enum claim_state claim_prepare(const struct lock_set *set, uint32_t session,
                               const struct lock_target *target, enum lock_mode mode,
                               struct claim *claim);
void claim_hold(const struct lock_set *set, uint32_t claim);
/* Returns the next locked row of a declared table after this thing; 0 if there is none. */
uint32_t locked_row_next(const struct lock_set *set, uint32_t table, uint32_t thing);
/* `before`: a claim of the list; 0: at its end. */
void claim_insert(const struct lock_set *set, struct claim_list *list, uint32_t claim,
                  uint32_t before);
void claim_remove(const struct lock_set *set, struct claim_list *list, uint32_t claim);

/* The sessions in the way of a waiting one, as pg_blocking_pids counts them: who has the lock and
 * who stands before it, if they cannot have it together.  At most `room`; returns how many. */
uint32_t lock_blockers(const struct lock_set *set, uint32_t session, uint32_t *sessions,
                       uint32_t room);

/* --- deadlock.c ------------------------------------------------------------------------------- */

uint32_t circle_find(const struct lock_set *set, uint32_t start);
uint32_t circle_victim(const struct lock_set *set, uint32_t start, uint32_t end);

/* --- lock_innodb.c ---------------------------------------------------------------------------- */

/* Gives the sessions whose full scans have passed a row their locks on that row. */
void scans_convert(const struct lock_set *set, const struct lock_target *target);
/* Counts the structures for a lock that the session is about to hold or to wait for. */
void structures_count(const struct lock_set *set, const struct lock_target *target,
                      const struct claim *claim, enum claim_state state);
/* Counts the structure for a row that is locked in two indexes. */
void structures_count_second_index(const struct lock_set *set, uint32_t session, uint32_t table,
                                   bool exclusive);
uint64_t locker_weight(const struct lock_set *set, uint32_t session);
/* Returns the one session that a waiter in a declared table is known to wait for, or 0. */
uint32_t innodb_blocker(const struct lock_set *set, const struct claim *wanted);

/* The waiter that gets a released row in MySQL. */
uint32_t row_heaviest_waiter(const struct lock_set *set, uint32_t thing);

#endif
