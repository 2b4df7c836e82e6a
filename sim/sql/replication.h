/*
 * Copies of a database: standbys and replicas, who waits for them, slots, and promotion.
 *
 * A position is a number of commits in the database's log; the log says how many bytes that is.
 */
#ifndef SIM_SQL_REPLICATION_H
#define SIM_SQL_REPLICATION_H

#include "sim/ledger/ledger.h"
#include "sim/net/protocol.h"

/* Events from this number on, and sockets with this bit in their cookie, are the copies' own. */
#define COPY_EVENTS 128u
#define COPY_COOKIE (1ull << 62)

struct replication {
    ref state;             /* replica_state.h; 0 until the database has to do with copies */
    uint32_t standby;      /* 1: it takes no writes */
    struct vector skipped; /* The records that came back to it in a ring (sql_errant.c). */
};

/* --- what the database tells; each covers the backups, too ------------------------------------ */

void replication_init(struct world *world, uint32_t id);  /* it was added */
void replication_start(struct world *world, uint32_t id); /* recovery is over */
void replication_gone(struct world *world, uint32_t id);  /* its process ended, in any way */
void replication_removed(struct world *world, uint32_t id);
void replication_changed(struct world *world, uint32_t id); /* parameters were set */
void replication_event(struct world *world, uint32_t id, const struct event *event);
void replication_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event what);
/* The first message of an accepted connection is not a client's: the socket is the copies' now. */
void replication_accept(struct world *world, uint32_t id, uint32_t socket,
                        const struct message *first);
void replication_logged(struct world *world,
                        uint32_t id); /* more of the log is written or synced */

/* The log was cut by a crash, a restore or the loss of the disk. */
void replication_cut(struct world *world, uint32_t id, enum ledger_cause cause);
/* A session has taken an exclusive table lock, or one with `lock_logged` has released its locks. */
void replication_locked(struct world *world, uint32_t id, uint32_t session);
void replication_unlocked(struct world *world, uint32_t id, uint32_t session);
/* Receives the answers of the sessions from sql_applier_open. */
void replication_answered(struct world *world, uint32_t id, uint32_t session,
                          const struct message *answer);

struct sql_record;
/* Whether a record of the source is an errant commit of this database, which has come back. */
bool errant_is_own(const struct world *world, uint32_t id, const struct sql_record *record);
/* Passes over the source's next record without logging it.  Returns false if the region is full. */
bool errant_skip(struct world *world, uint32_t id, const struct sql_record *record);

/* --- what the database asks ------------------------------------------------------------------- */

/* May the commit at this position have its OK?  level: synchronous_commit.  After a false the
 * database is told when to ask again. */
bool replication_confirms(struct world *world, uint32_t id, unsigned level, uint64_t position);
/* PostgreSQL ends in good order only when each connected standby has synced all. */
bool replication_holds_end(const struct world *world, uint32_t id);
/* Bytes at the end of the log that slots and the archive still need. */
uint64_t replication_kept_bytes(const struct world *world, uint32_t id);
/* Of these, for slots. */
uint64_t replication_slot_bytes(const struct world *world, uint32_t id);
/* The values of replicaof and synchronous_standby_names ("" for none); word of the error: `row`. */
bool replication_check_source(struct world *world, uint32_t id, const char *name, unsigned row,
                              struct error *error);
bool replication_check_names(const char *names, unsigned row, struct error *error);

/* --- metrics ---------------------------------------------------------------------------------- */

uint32_t replication_source(const struct world *world, uint32_t id);   /* 0: it copies nobody */
uint32_t replication_replicas(const struct world *world, uint32_t id); /* that get its log now */
bool replication_semi_sync(const struct world *world, uint32_t id);
/* The last place of `source` that `id` has received, applied or not; 0 if their logs differ. */
uint32_t replication_received(const struct world *world, uint32_t id, uint32_t source);
/* What a standby does not show yet, and the age of the oldest of it; of a primary the most of all
 * that name it, connected or not. */
struct replication_lag {
    uint64_t bytes, time_ns;
};
struct replication_lag replication_lag(const struct world *world, uint32_t id);

/* --- for people ------------------------------------------------------------------------------- */

/* False: it is no standby, or does not serve.  It is a primary when it has replayed all it has. */
bool replication_promote(struct world *world, uint32_t id);

/* START REPLICA and STOP REPLICA, for the I/O thread, the SQL thread or both. */
void replication_set_running(struct world *world, uint32_t id, bool io, bool sql, bool running);

/* A row of pg_stat_replication, of SHOW REPLICAS; from 0 on, false: there are no more. */
struct replica_row {
    uint32_t component;
    uint32_t priority;      /* sync_priority */
    const char *state;      /* backup, catchup, streaming */
    const char *sync_state; /* async, potential, sync, quorum */
    uint64_t sent_lsn, write_lsn, flush_lsn, replay_lsn;
    uint64_t replay_lag_ns;
};
bool replication_row(const struct world *world, uint32_t id, uint32_t i, struct replica_row *row);

/* pg_stat_wal_receiver, SHOW REPLICA STATUS; false: it is no standby. */
struct receiver_row {
    uint32_t source; /* component; 0: nobody has that name */
    bool streaming;
    bool stopped;      /* MySQL's I/O thread has ended with `error` */
    const char *error; /* the last one, "" none */
    bool applying;     /* MySQL's SQL thread is running. */
    char apply_error[160];
    uint64_t received_lsn, replayed_lsn;
    uint64_t replayed_ns; /* pg_last_xact_replay_timestamp; 0: none */
    uint64_t behind_ns;   /* Seconds_Behind_Source: of what it has received, so 0 on a dead line */
};
bool replication_receiver(const struct world *world, uint32_t id, struct receiver_row *row);

/* A standby uses the slot that has its name, with _ for -. */
#define SLOT_NAME_BYTES 64u
#define SLOTS_MOST      10u /* max_replication_slots */
enum slot_result {
    SLOT_DONE,
    SLOT_BAD_NAME,
    SLOT_EXISTS,
    SLOT_ALL_USED,
    SLOT_UNKNOWN,
    SLOT_ACTIVE
};
enum slot_result replication_slot_create(struct world *world, uint32_t id, const char *name);
enum slot_result replication_slot_drop(struct world *world, uint32_t id, const char *name);
/* A row of pg_replication_slots. */
struct slot_row {
    const char *name;
    const char *wal_status; /* reserved, extended, unreserved, lost */
    bool active, lost;
    uint64_t restart_lsn, kept_bytes;
};
bool replication_slot_row(const struct world *world, uint32_t id, uint32_t i, struct slot_row *row);

extern const struct protocol sql_copy_protocol;

#endif
