/*
 * A SQL database as a process: its state, and what its files call of each other.
 *
 * What is committed is a record of its log.  A place counts records from 1, an LSN counts their
 * bytes; a copy of a record has the same place and LSN in every database that has it.
 */
#ifndef SIM_SQL_SQL_H
#define SIM_SQL_SQL_H

#include "sim/engine/row_list.h"
#include "sim/ledger/ledger.h"
#include "sim/net/sql.h"
#include "sim/sql/locks.h"
#include "sim/sql/replication.h"

/* --- settings (sql_parameters.c)
 * -------------------------------------------------------------------- */

/* auto_increment_increment and auto_increment_offset.  PostgreSQL counts by 1, so both are 1. */
struct auto_increment {
    uint32_t increment, offset;
};

/* The parameters of all dialects in one form; what a dialect lacks is 0 or "". */
struct sql_settings {
    uint64_t max_connections, reserved_connections;
    uint64_t statement_ns, connection_bytes, recovery_speed, startup_ns;
    uint64_t level; /* enum sql_level */
    uint64_t fsync; /* MySQL: 1 */
    uint64_t writer_delay_ns;
    uint64_t deadlock_timeout_ns;
    uint64_t lock_timeout_ns;     /* of a table: lock_timeout, lock_wait_timeout; 0: never */
    uint64_t row_lock_timeout_ns; /* lock_timeout, innodb_lock_wait_timeout */
    uint64_t statement_timeout_ns, idle_in_transaction_ns, idle_ns;
    uint64_t log_bytes; /* max_wal_size, innodb_redo_log_capacity */
    uint64_t checkpoint_ns;
    uint64_t standby_delay_ns; /* UINT64_MAX: for ever */
    uint64_t standby_feedback;
    uint64_t slot_keep_bytes; /* UINT64_MAX: all */
    uint64_t archive_mode, archive_timeout_ns;
    uint64_t flush_at_commit, writer_threads, log_bin, sync_binlog;
    uint64_t deadlock_detect, rollback_on_timeout;
    uint64_t parallel_workers, connect_retry_ns;
    uint64_t semi_sync, semi_sync_timeout_ns;
    uint64_t read_only, super_read_only; /* PostgreSQL: default_transaction_read_only, and 0 */
    uint64_t after_commit;               /* 1: others see a commit while it waits for its replica */
    uint64_t isolation;                  /* enum sql_isolation */
    uint64_t row_ns;
    struct auto_increment auto_increment;
};

/* Parameters that are texts. */
enum sql_text { SQL_REPLICAOF, SQL_ARCHIVE_TO, SQL_STANDBY_NAMES };
unsigned sql_text_row(enum sql_text which); /* its row; the last one only PostgreSQL has */
const char *sql_text(const struct world *world, uint32_t id, enum sql_text which);
void sql_settings_read(struct world *world, uint32_t id);
/* Sets read_only (default_transaction_read_only) now and for later starts. */
void sql_read_only_set(struct world *world, uint32_t id, bool read_only);

/* --- the log (sql_log.c, sql_files.c) --------------------------------------------------------- */

enum sql_change {
    CHANGE_NOTHING,
    CHANGE_INSERT,
    CHANGE_UPDATE,
    CHANGE_ALTER,
    CHANGE_DROP,
    CHANGE_LOCK, /* PostgreSQL logs these two for its standbys. */
    CHANGE_UNLOCK
};

#define RECORD_COMMITS     1u  /* the last one of its transaction */
#define RECORD_SHOWN       2u  /* readers of this database see it */
#define RECORD_NO_BINLOG   4u  /* the tables have it, the binary log lost it */
#define RECORD_ACKED       8u  /* it counts for what a fault would take */
#define RECORD_BINLOG_ONLY 16u /* The binary log has it, but InnoDB lost it in a crash. */

/* A plain value: standbys, dumps and archives keep copies of it. */
struct sql_record {
    uint64_t key;
    uint64_t time_ns; /* of its commit */
    uint64_t end;     /* the LSN behind it */
    uint32_t bytes;
    uint32_t write;  /* of the ledger; 0: none */
    uint32_t origin; /* the ledger's member that committed it: with time_ns it tells logs apart */
    uint32_t before; /* this database's own: the place of the row's version before it */
    uint16_t table;
    uint8_t change; /* enum sql_change */
    uint8_t flags;
    uint32_t acked; /* sql_ledger.c */
    union {
        int64_t value;
        struct { /* Without a value: the places of the row's first and next version here. */
            uint32_t first, after;
        };
    };
    uint32_t depth; /* row_versions.c */
    uint32_t row;   /* 0 if the row has no value; else its serial + 1, and possibly ROW_DELETED. */
};

#define ROW_DELETED (1u << 31) /* A delete is logged as a CHANGE_UPDATE with this bit. */
static inline uint32_t record_serial(const struct sql_record *record)
{
    return (record->row & ~ROW_DELETED) - 1;
}

/* The key of a CHANGE_ALTER has its duration and the lock that it works under; 0 is exclusive. */
#define ALTER_LOCK_BITS 3u
static inline uint64_t alter_takes_ns(const struct sql_record *record)
{
    return record->key >> ALTER_LOCK_BITS;
}
static inline uint64_t alter_lock(const struct sql_record *record)
{
    return record->key & ((1u << ALTER_LOCK_BITS) - 1);
}

/* The files of a log, and how far they are.  Places never lie within a transaction. */
struct sql_files {
    struct vector segments; /* struct sql_segment, the oldest first */
    uint64_t written_lsn, synced_lsn;
    uint32_t written; /* up to this place the kernel has it */
    uint32_t synced;  /* the process knows that it is on the disk; with fsync=off it thinks so */
    uint32_t wanted;  /* somebody waits for it to be synced */
    uint32_t syncing; /* 1: an fsync runs */
    uint32_t number;  /* in the name of the last segment */
    uint32_t unused;
};
struct sql_segment {
    uint64_t begin, end; /* LSNs: of its first byte, and when it is full */
    uint32_t file;
    uint32_t joined; /* 1: it stands for several */
};

struct sql_log {
    struct vector records;
    struct vector errant; /* sql_errant.c */

    uint64_t end;           /* LSN */
    struct sql_files wal;   /* WAL, redo log */
    struct sql_files bin;   /* the binary log */
    uint32_t whole;         /* the last place with RECORD_COMMITS: only up to here it is flushed */
    uint32_t lacked_room;   /* 1: it ended for want of a new segment */
    uint32_t decided;       /* MySQL: up to here the binary log has it as sync_binlog wants it */
    uint32_t replayed;      /* of a standby: shown up to here */
    uint32_t marked[3];     /* `decided` as the redo log has it: written, being synced, synced */
    uint32_t group;         /* the last place of the group that is on its way to the binary log */
    uint32_t unsynced;      /* groups since its last fsync */
    uint32_t stalled;       /* 1: it waits for room on the disk */
    uint64_t checkpoint;    /* LSN: a recovery begins here */
    uint64_t checkpointing; /* LSN of the one that is under way */
    uint64_t checkpoint_began_ns;
    uint16_t checkpoint_stage, checkpoint_again;
    uint32_t clean;        /* 1: it ended in good order */
    uint64_t binlog_lacks; /* records with RECORD_NO_BINLOG */
    event_id writer, checkpointer;
};

/* --- tables (sql_tables.c) -------------------------------------------------------------------- */

struct sql_table {
    uint64_t rows;    /* that were inserted or changed; any row may be asked for */
    uint32_t dropped; /* the place of its DROP TABLE; 0: it is there */
    ref data;         /* struct table_data, once a declared table is used */
};

struct sql_tables {
    struct vector tables; /* struct sql_table, by number */
    ref versions;         /* u32 places of updates, hashed by table and key */
    struct rows accesses; /* Of serializable transactions: see serializable.c. */
    uint32_t slots, used;
    uint32_t order; /* Counts the versions that were shown. A snapshot is a value of it. */
    uint64_t bytes; /* of all rows */
    uint32_t last_shown, last_write; /* The last record with a value, and its statement's write. */
    uint32_t losses, unused;         /* Counts lost versions and dropped tables. */
};

/* --- sessions (sql_sessions.c, sql_statement.c) ----------------------------------------------- */

enum sql_state {
    SESSION_FREE,
    SESSION_LOGS_IN,
    SESSION_IDLE,
    SESSION_WAITS_TABLE,
    SESSION_WAITS_ROW,
    SESSION_RUNS,   /* on a core, or waits for one */
    SESSION_SLEEPS, /* query_time */
    SESSION_COMMITS,
    SESSION_WAITS_COPY /* committed here; waits for a standby */
};

struct sql_session {
    uint32_t links[2]; /* among the commits that wait; the first also among the free rows */
    uint32_t socket;   /* 0: a person's, or the other side has gone */
    uint32_t peer;     /* component; 0: a person */
    uint32_t pid;      /* or MySQL's Id; never the same twice */
    uint8_t state;     /* enum sql_state */
    uint8_t in_transaction, aborted;
    uint8_t level, transaction_level; /* enum sql_level */
    uint8_t prepared;
    uint8_t read_only;   /* PostgreSQL decides this when a transaction begins. */
    uint8_t counted;     /* 1: it has one of max_connections */
    uint8_t login_step;  /* challenges so far */
    uint8_t altered;     /* An online ALTER has done its work and needs the exclusive lock. */
    uint8_t canceled;    /* A cancel arrived while its commit was being flushed. */
    uint8_t dumps;       /* It only holds the locks of a dump (backup_locks.c). */
    uint8_t closing;     /* 1: nothing comes any more */
    uint8_t released;    /* 1: its commit is shown, its locks are given back */
    uint8_t ends, fatal; /* it is ended, with this error, once its commit is on the disk */
    uint8_t applier;     /* Replication uses this session, which has no connection or timeouts. */
    uint8_t lock_logged; /* The WAL says that this session holds locked_table. */
    uint16_t locked_table;
    uint32_t work;            /* of the CPU */
    uint32_t first, place;    /* of its commit */
    uint32_t person;          /* the opener's own number */
    ref transaction;          /* query.h */
    uint32_t querying;        /* The statement runs on a declared table. */
    struct vector changes;    /* struct sql_record: what its transaction has changed */
    struct message statement; /* that runs, or ran last; type 0: none yet */
    uint64_t opened_ns, transaction_ns, statement_ns, state_ns; /* since when */
    uint64_t deadline_ns, timer_ns;
    event_id timer, sleep;
    struct auto_increment auto_increment; /* The global values when it connected. */
};

/* --- the process (sql.c, sql_lifecycle.c)
 * ---------------------------------------------------------- */

enum sql_phase {
    SQL_DOWN,
    SQL_BOOTS,
    SQL_RECOVERS,
    SQL_UP,
    SQL_SHUT,   /* runs, and takes nobody: sql_shut */
    SQL_DRAINS, /* stop smart */
    SQL_ENDS    /* writes its last checkpoint */
};
enum sql_stop { STOP_FAST, STOP_SMART, STOP_IMMEDIATE };

enum sql_event {
    SQL_EVENT_BOOTED,
    SQL_EVENT_READ,
    SQL_EVENT_REPLAYED,
    SQL_EVENT_WORKED,
    SQL_EVENT_SLEPT,
    SQL_EVENT_TIMER,
    SQL_EVENT_NEXT,
    SQL_EVENT_SYNCED,
    SQL_EVENT_WRITER,
    SQL_EVENT_ROOM,
    SQL_EVENT_CHECKPOINT,
    SQL_EVENT_CHECKPOINTED,
    SQL_EVENT_DRAINED,
    SQL_EVENT_OUT_OF_MEMORY,
    SQL_EVENT_FAILS
    /* COPY_EVENTS up to LOCKS_EVENT are the copies'; those behind it the persons'. */
};

#define SQL_TENTHS 11u

struct sql {
    struct sql_settings set;
    struct sql_log log;
    struct sql_tables tables;
    struct rows sessions;
    struct locks locks;
    struct replication replication;
    struct vector persons;               /* admin_session.c */
    struct row_list committing;          /* wait for the own disk, in the order of the log */
    struct row_list waiting[SQL_LEVELS]; /* wait for a standby */
    struct vector missed;                /* struct late_event */
    uint32_t dialect;                    /* enum sql_dialect */
    uint32_t phase;                      /* enum sql_phase */
    uint32_t stop;                       /* enum sql_stop: what the next SIGTERM means */
    uint32_t era;                        /* counts starts and crashes: older events are void */
    uint32_t member;                     /* of the ledger */
    uint32_t pids;
    uint32_t restarts; /* 1: it recovers because one of its processes died */
    uint32_t failing;  /* 1: it is about to end itself */
    uint32_t data_file, spare_file;
    uint64_t started_ns, recovery_began_ns, recovery_lsn;
    uint64_t memory;
    uint64_t unread;                      /* 1: parameters were set while it was paused */
    uint64_t tenth, answered[SQL_TENTHS]; /* statements in the last tenths of a second */
    /* Metrics. */
    uint64_t connections, active, idle_in_transaction, rejected, most_connections;
    uint64_t statements, commits, rollbacks, fsyncs, alters, checkpoints, recovery_ns;
};

static inline struct sql *sql_of(const struct world *world, uint32_t id)
{
    return component_state(world, id);
}
/* Rows 1..sessions.used; free ones have SESSION_FREE.  Valid until a session is opened. */
static inline struct sql_session *sql_session(const struct world *world, const struct sql *db,
                                              uint32_t session)
{
    return rows_at(&world->region, &db->sessions, sizeof(struct sql_session), session);
}
/* Places 1..log.records.count.  Valid until a record is added. */
static inline struct sql_record *sql_record(const struct world *world, const struct sql *db,
                                            uint32_t place)
{
    return vector_at_sized(&world->region, &db->log.records, place - 1, sizeof(struct sql_record));
}
static inline uint64_t sql_lsn(const struct world *world, const struct sql *db, uint32_t place)
{
    return place == 0 ? 0 : sql_record(world, db, place)->end;
}
/* It answers the sessions that it has. */
static inline bool sql_serves(const struct sql *db)
{
    return db->phase == SQL_UP || db->phase == SQL_DRAINS;
}

/* --- for people ------------------------------------------------------------------------------- */

/* An administrator's session without a socket; 0: *why not. */
uint32_t sql_session_open(struct world *world, uint32_t id, uint32_t person, enum sql_error *why);
/* A question to an idle one.  The answer comes to admin_session_answered, maybe from within; so
 * does an error with SQL_FATAL, after which the session is gone.  A crash says nothing:
 * persons_gone. */
void sql_session_ask(struct world *world, uint32_t id, uint32_t session,
                     const struct message *question);
/* pg_cancel_backend, KILL QUERY: the statement fails; false: none runs, or it is past that. */
bool sql_session_cancel(struct world *world, uint32_t id, uint32_t session, enum sql_error why);
/* pg_terminate_backend, KILL.  SQL_FINE: without a word. */
void sql_session_end(struct world *world, uint32_t id, uint32_t session, enum sql_error why);

struct sql_table sql_table_of(const struct world *world, uint32_t id, uint32_t table);
void sql_checkpoint(struct world *world, uint32_t id); /* CHECKPOINT */
void sql_kill_backend(struct world *world, uint32_t id);
/* A line of its log, behind the dialect's word for a note. */
void sql_note(struct world *world, uint32_t id, const char *words);
/* After a command that changed it from outside: memory follows, and the kernel may kill it. */
void sql_settle(struct world *world, uint32_t id);

/* --- for copies ------------------------------------------------------------------------------- */

/* Up to this place standbys may get the log: synced WAL, or what the binary log has. */
uint32_t sql_log_shippable(const struct world *world, uint32_t id);
/* The first place whose record the files of the log still have. */
uint32_t sql_log_oldest(const struct world *world, uint32_t id);
/* The last place that ends at or before an LSN. */
uint32_t sql_log_place(const struct world *world, const struct sql *db, uint64_t lsn);
/* Adds a copy of another database's record (or a CHANGE_NOTHING), not shown yet; ledger_join first.
 */
void sql_log_add(struct world *world, uint32_t id, const struct sql_record *record);
/* Writes all that was added, and syncs it: log.wal.written, log.wal.synced, replication_logged. */
void sql_log_flush(struct world *world, uint32_t id);
/* Commits what was added as the durability settings require, and returns how far that has come. */
void sql_log_commit(struct world *world, uint32_t id, bool waits);
uint32_t sql_log_safe(const struct world *world, uint32_t id);
/* The last place that would survive a power cut. */
uint32_t sql_log_durable(const struct world *world, uint32_t id);
/* Tells the ledger that the relay log has a write (LOST_CAUSES), or why it lost the write. */
void sql_books_relay(struct world *world, uint32_t id, uint32_t write, enum ledger_cause cause);
/* Opens a session whose answers go to replication_answered. */
uint32_t sql_applier_open(struct world *world, uint32_t id);
/* Readers see all up to here. */
void sql_log_replay(struct world *world, uint32_t id, uint32_t place);
/* Only so many records stay; no session may be open. */
void sql_log_cut(struct world *world, uint32_t id, uint32_t count, enum ledger_cause cause);
/* All that was added is in the tables' files on the disk, and the log begins anew behind it: the
 * end of a base backup or a restore. */
void sql_log_settle(struct world *world, uint32_t id);
/* A writable MySQL replica also logs its own (errant) commits, so its places can be ahead of its
 * source's. This converts to the source's, and changes nothing if there are no errant commits. */
uint32_t sql_source_place(const struct world *world, const struct sql *db, uint32_t place);
struct sql_record sql_source_record(const struct world *world, const struct sql *db,
                                    uint32_t source_place);
/* Asks replication_confirms again for the commits that wait. */
void sql_commits_confirm(struct world *world, uint32_t id);
/* Ends all sessions and refuses new ones, until sql_open.  Neither tells the copies. */
void sql_shut(struct world *world, uint32_t id);
void sql_open(struct world *world, uint32_t id);

/* --- for faults ------------------------------------------------------------------------------- */

void sql_disk_gone(struct world *world, uint32_t machine);

/* The books (sql_ledger.c) record what became of each write, by ledger member. */
extern const struct ledger_keeper sql_keeper;
uint32_t books_component(const struct world *world, uint32_t member); /* 0: it was removed */

#endif
