/*
 * The lock manager of a database, for table and row locks: holders, waiters, and how a wait ends.
 *
 * A session is identified by its index from 1, and a table by any number. A statement locks its
 * table and then, if it changes a row, that row. Plain reads take no row lock. The end of a wait is
 * always delivered as an event, never as a callback from within a call.
 */
#ifndef SIM_SQL_LOCKS_H
#define SIM_SQL_LOCKS_H

#include "sim/engine/rows.h"
#include "sim/engine/world.h"

#define LOCKS_EVENT 200 /* The database passes events with this number to locks_handle_event. */

enum lock_mode {
    LOCK_READ = 1,  /* Table lock for SELECT: AccessShareLock, SHARED_READ. */
    LOCK_WRITE,     /* Table lock for INSERT and UPDATE: RowExclusiveLock, SHARED_WRITE. */
    LOCK_EXCLUSIVE, /* Exclusive table lock for ALTER, LOCK and DROP. */
    LOCK_ROW,
    LOCK_UPGRADABLE, /* SHARED_UPGRADABLE: an online ALTER excludes only other DDL. */
    LOCK_NO_WRITE,   /* SHARED_NO_WRITE: an ALTER that copies the table also excludes writers. */
    LOCK_READ_ONLY,  /* SHARED_READ_ONLY: LOCK TABLES ... READ excludes writers. */
    /* Only declared tables have the following modes, and LOCK_ROW is their exclusive lock. */
    LOCK_SHARED,
    /* A full scan holds one of these on a range of LOCK_ALL_ROWS. It becomes a lock on a row
     * when a session requests that row. */
    LOCK_SCAN_SHARED,
    LOCK_SCAN_EXCLUSIVE,
    LOCK_GAP,
    LOCK_INSERT,     /* An insert intention lock, which waits for a gap lock around its key. */
    LOCK_KEY_SHARED, /* PostgreSQL's FOR KEY SHARE, which a child row takes on its parent. */
    LOCK_NO_KEY,     /* PostgreSQL's FOR NO KEY UPDATE, which an update takes. */
    LOCK_MODES
};

static inline bool lock_is_on_rows(unsigned mode)
{
    return mode == LOCK_ROW || mode >= LOCK_SHARED;
}

static inline bool lock_is_for_writing(unsigned mode)
{
    return mode == LOCK_ROW || mode == LOCK_NO_KEY;
}

#define LOCK_ALL_ROWS UINT32_MAX
#define LOCK_GAPS     (UINT32_MAX - 1)
/* The gaps of the primary key, if that is a generated id beside the table's key. */
#define LOCK_ID_GAPS (UINT32_MAX - 2)
/* InnoDB's index on a foreign key has entries, whose key is the value, and gaps. */
#define LOCK_VALUE_GAPS  (UINT32_MAX - 3)
#define LOCK_VALUE_ENTRY (UINT32_MAX - 4) /* The entry of one row, under the key of that row. */
#define LOCK_VALUE       (UINT32_MAX - 5)

/* A number with this bit is the name of a named lock instead of a table. */
#define LOCK_NAMED (1u << 20)

/* InnoDB keeps one structure for the locks of each kind, and counts these to choose a deadlock's
 * victim. The lock of an insert is implicit, and needs no structure until another session
 * requests it. */
enum lock_kind : uint8_t {
    LOCK_RECORD,
    LOCK_NEXT_KEY,
    LOCK_GAP_ONLY,
    LOCK_SECONDARY,
    LOCK_IMPLICIT,
    LOCK_CONVERTED /* A full scan has already counted this lock. */
};

/* The object to lock in a declared table. */
struct lock_target {
    uint32_t table;
    uint32_t row;      /* The row's serial + 1, or one of the values above. */
    int64_t key, last; /* These differ only for a range. */
    int64_t position;  /* The row's position in the order of a full scan. */
    uint32_t kind;     /* enum lock_kind */
    uint32_t exclusive;
};

enum lock_result {
    LOCK_GRANTED = 1,
    /* 55P03, 1205: the statement fails. PostgreSQL rolls back the transaction, and InnoDB does
     * so only with innodb_rollback_on_timeout. */
    LOCK_TIMED_OUT,
    LOCK_DEADLOCK /* 40P01, 1213: the whole transaction is rolled back. */
};

/* Part of the database's state. A zeroed struct is empty. */
struct locks {
    struct vector lockers; /* Indexed by session. */
    struct rows objects, claims;
    ref buckets; /* uint32_t indexes into `objects`, hashed by table and key. */
    uint32_t bucket_count, object_count;
    uint32_t scans;               /* How many tables have locks of a full scan. */
    uint32_t search_count;        /* Number of deadlock searches so far. */
    uint64_t last_wait_id;        /* Source of the unique numbers in locker.wait_id. */
    uint64_t waiting;             /* Sessions that are waiting now. */
    uint64_t deadlocks, timeouts; /* Cumulative counts. */
    uint64_t row_waiting, row_waits, row_wait_ns;
};

/* Returns true if the session holds the lock, including when it already did. Otherwise the
 * session waits, and locks_handle_event reports how the wait ends. A session waits for one lock at
 * a time. */
bool lock_table(struct world *world, uint32_t id, uint32_t session, uint32_t table,
                enum lock_mode mode);
bool lock_row(struct world *world, uint32_t id, uint32_t session, uint32_t table, uint64_t key);
/* These locks are granted in arrival order. A session that already holds a lock on the target goes
 * first, and in PostgreSQL so does any lock that no holder conflicts with. */
bool lock_declared(struct world *world, uint32_t id, uint32_t session,
                   const struct lock_target *target, enum lock_mode mode);
/* Returns whether lock_declared would succeed without waiting. */
bool lock_is_free(struct world *world, uint32_t id, uint32_t session,
                  const struct lock_target *target, enum lock_mode mode);
/* Releases one lock before the end of the transaction, if the session holds it. */
void lock_drop(struct world *world, uint32_t id, uint32_t session, const struct lock_target *target,
               enum lock_mode mode);
/* Returns another session that holds the lock that this one waits for, or 0. */
uint32_t locks_holder(const struct world *world, uint32_t id, uint32_t session);

/* A named lock outlasts locks_release, and must be dropped as often as it was taken. Without
 * `may_wait`, a false result means that the session has given up. */
bool lock_named(struct world *world, uint32_t id, uint32_t session, uint32_t name, uint64_t key,
                bool may_wait);
/* Returns false if the session does not hold the lock. */
bool lock_drop_named(struct world *world, uint32_t id, uint32_t session, uint32_t name,
                     uint64_t key);
void locks_release_named(struct world *world, uint32_t id, uint32_t session);

/* Releases the session's last table lock, which an online ALTER needs only to prepare. */
void locks_downgrade(struct world *world, uint32_t id, uint32_t session);
/* Records that locks_release will follow a commit, which creates new versions of the rows. */
void locks_mark_committed(struct world *world, uint32_t id, uint32_t session);

/* Sets the session's own lock_timeout or lock_wait_timeout until locks_release. 0 uses the
 * database's setting, and TIME_NEVER disables the timeout. */
void locks_set_timeout(struct world *world, uint32_t id, uint32_t session, uint64_t timeout_ns);

/* Handles a LOCKS_EVENT. Returns 0 if no wait has ended. Otherwise returns how the wait of
 * *session ended, and counts it. After a failure, the session keeps its other locks until
 * locks_release. */
enum lock_result locks_handle_event(struct world *world, uint32_t id, const struct event *event,
                                    uint32_t *session);

/* Cancels the session's wait, if any, because its statement was canceled. It keeps its locks. */
void locks_cancel_wait(struct world *world, uint32_t id, uint32_t session);

/* Cancels the session's wait and releases its locks, at the end of its transaction or of the
 * session. A commit does this when it can be acknowledged, after the fsyncs and the standbys.
 * InnoDB without a binary log does it before its fsync. */
void locks_release(struct world *world, uint32_t id, uint32_t session);

/* Frees everything but the counters, because the process has exited. */
void locks_clear(struct world *world, uint32_t id);

/* A lock that a session holds or waits for. */
struct lock_claim {
    uint32_t session, table;
    uint64_t key; /* For a row lock. */
    enum lock_mode mode;
    bool granted;
    uint64_t since_ns;
};

/* Gets the lock that the session waits for. Returns false if it is not waiting. */
bool locks_wait_of(const struct world *world, uint32_t id, uint32_t session,
                   struct lock_claim *claim);

#endif
