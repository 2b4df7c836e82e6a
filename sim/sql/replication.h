/*
 * Database replication: standbys and replicas, synchronous commits, slots and promotion.
 *
 * A position counts the records in the database's log, and the log maps it to a size in bytes.
 */
#ifndef SIM_SQL_REPLICATION_H
#define SIM_SQL_REPLICATION_H

#include "sim/ledger/ledger.h"
#include "sim/net/protocol.h"

/* Events from this number on, and sockets with this bit in their cookie, belong to replication. */
#define REPL_EVENT_FIRST   128u
#define REPLICATION_COOKIE (1ull << 62)

struct replication {
    ref state;             /* See replica_state.h. It is 0 until replication_init. */
    uint32_t standby;      /* 1 if the database is a standby or replica. */
    struct vector skipped; /* Its own records, returned by circular replication (sql_errant.c). */
};

/* --- Notifications from the database, which also drive the backups ---------------------------- */

void replication_init(struct world *world, uint32_t id);  /* The database was added. */
void replication_start(struct world *world, uint32_t id); /* Recovery has finished. */
/* The process has exited, for any reason. */
void replication_on_exit(struct world *world, uint32_t id);
void replication_on_remove(struct world *world, uint32_t id);
void replication_on_settings_change(struct world *world, uint32_t id); /* Parameters were set. */
void replication_on_event(struct world *world, uint32_t id, const struct event *event);
void replication_on_socket(struct world *world, uint32_t id, uint32_t socket,
                           enum socket_event event);
/* Takes over an accepted connection whose first message is not a client's. */
void replication_accept(struct world *world, uint32_t id, uint32_t socket,
                        const struct message *first);
void replication_on_log_advance(struct world *world,
                                uint32_t id); /* More of the log was written or synced. */

/* The log was truncated by a crash, a restore or the loss of the disk. */
void replication_on_log_truncate(struct world *world, uint32_t id, enum ledger_cause cause);
/* A session has taken an exclusive table lock, or one with `lock_logged` has released its locks. */
void replication_on_table_lock(struct world *world, uint32_t id, uint32_t session);
void replication_on_table_unlock(struct world *world, uint32_t id, uint32_t session);
/* Receives the responses of the sessions from sql_applier_open. */
void replication_on_response(struct world *world, uint32_t id, uint32_t session,
                             const struct message *response);

struct sql_record;
/* Returns whether a record of the source is an errant commit of this database that has come
 * back. */
bool errant_is_own(const struct world *world, uint32_t id, const struct sql_record *record);
/* Skips the source's next record without logging it. Returns false if the region is full. */
bool errant_skip(struct world *world, uint32_t id, const struct sql_record *record);

/* --- Queries from the database ---------------------------------------------------------------- */

/* Returns whether the commit at this position may be acknowledged. `level` is its
 * synchronous_commit. After false, sql_commits_confirm is called when it is worth checking
 * again. */
bool replication_confirm_commit(struct world *world, uint32_t id, unsigned level,
                                uint64_t position);
/* Returns true while a PostgreSQL shutdown must wait, because a connected standby has not synced
 * all WAL. */
bool replication_delays_shutdown(const struct world *world, uint32_t id);
/* Returns how many bytes at the end of the log the slots and the archiver still need. */
uint64_t replication_retained_bytes(const struct world *world, uint32_t id);
/* Returns the same for the slots only. */
uint64_t replication_slot_bytes(const struct world *world, uint32_t id);
/* These validate replicaof and synchronous_standby_names ("" for none). An error points at the
 * parameter `row`. */
bool replication_check_source(struct world *world, uint32_t id, const char *name, unsigned row,
                              struct error *error);
bool replication_check_names(const char *names, unsigned row, struct error *error);

/* --- Metrics ---------------------------------------------------------------------------------- */

/* Returns the database that this one replicates, or 0. */
uint32_t replication_source(const struct world *world, uint32_t id);
/* Returns how many replicas are receiving the log now. */
uint32_t replication_replica_count(const struct world *world, uint32_t id);
bool replication_semi_sync_is_on(const struct world *world, uint32_t id);
/* Returns the last position of `source` that `id` has received, applied or not, or 0 if their
 * logs differ. */
uint32_t replication_received_position(const struct world *world, uint32_t id, uint32_t source);
/* The size of the log that is not visible on a standby yet, and the age of its oldest record.
 * For a primary, this is the largest lag among the standbys that name it, connected or not. */
struct replication_lag {
    uint64_t bytes, time_ns;
};
struct replication_lag replication_lag(const struct world *world, uint32_t id);

/* --- Admin commands --------------------------------------------------------------------------- */

/* Promotes a standby, which becomes a primary once it has replayed everything that it has.
 * Returns false if the database is not a standby or is not serving. */
bool replication_promote(struct world *world, uint32_t id);

/* START REPLICA and STOP REPLICA, for the I/O thread, the SQL thread or both. */
void replication_set_running(struct world *world, uint32_t id, bool io, bool sql, bool running);

/* A row of pg_stat_replication or SHOW REPLICAS. replication_replica_row counts from 0 and returns
 * false after the last row. */
struct replica_row {
    uint32_t component;
    uint32_t priority;      /* sync_priority */
    const char *state;      /* backup, catchup, streaming */
    const char *sync_state; /* async, potential, sync, quorum */
    uint64_t sent_lsn, write_lsn, flush_lsn, replay_lsn;
    uint64_t replay_lag_ns;
};
bool replication_replica_row(const struct world *world, uint32_t id, uint32_t i,
                             struct replica_row *row);

/* pg_stat_wal_receiver or SHOW REPLICA STATUS. replication_receiver_row returns false if the
 * database is not a standby. */
struct receiver_row {
    uint32_t source; /* The source component, or 0 if none has that name. */
    bool streaming;
    bool stopped;      /* MySQL's I/O thread was stopped, or has exited with `error`. */
    const char *error; /* The last error, or "". */
    bool applying;     /* MySQL's SQL thread is running. */
    char apply_error[160];
    uint64_t received_lsn, replayed_lsn;
    uint64_t replayed_ns; /* pg_last_xact_replay_timestamp, or 0. */
    /* Seconds_Behind_Source. It covers only received records, so it is 0 on a dead link. */
    uint64_t behind_ns;
};
bool replication_receiver_row(const struct world *world, uint32_t id, struct receiver_row *row);

/* A standby uses the slot that has its name, with _ in place of -. */
#define SLOT_NAME_BYTES       64u
#define REPLICATION_SLOTS_MAX 10u /* max_replication_slots */
enum slot_result { SLOT_OK, SLOT_BAD_NAME, SLOT_EXISTS, SLOT_ALL_USED, SLOT_UNKNOWN, SLOT_ACTIVE };
enum slot_result replication_slot_create(struct world *world, uint32_t id, const char *name);
enum slot_result replication_slot_drop(struct world *world, uint32_t id, const char *name);
/* A row of pg_replication_slots. */
struct slot_row {
    const char *name;
    const char *wal_status; /* reserved, extended, unreserved, lost */
    bool active, lost;
    uint64_t restart_lsn, retained_bytes;
};
bool replication_slot_row(const struct world *world, uint32_t id, uint32_t i, struct slot_row *row);

extern const struct protocol sql_replication_protocol;

#endif
