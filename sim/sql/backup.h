/*
 * Backups of a database: dumps, base backups, the archive of its log, and the way back.
 *
 * They are files of the machine that they are on, so they outlive their database.
 */
#ifndef SIM_SQL_BACKUP_H
#define SIM_SQL_BACKUP_H

#include "sim/ledger/ledger.h"
#include "sim/net/sql.h"

enum backup_kind { BACKUP_DUMP = 1, BACKUP_BASE, BACKUP_ARCHIVE };

/* Begins a dump or a base backup.  As with cron, only the log tells of a failure.  `lock` is the
 * lock_mode in which it holds the tables, or 0. */
void backup_begin(struct world *world, uint32_t id, enum backup_kind kind, uint32_t machine,
                  unsigned lock);

/* The session through which a dump holds its table locks (backup_locks.c). */
struct dump_locks {
    uint32_t session, pid, mode;
    uint32_t next_table;        /* The first table that it has not requested yet. */
    uint64_t rows, rows_locked; /* Rows in all tables, and in those that it has requested. */
};
/* These return the reason why the dump fails, or SQL_FINE. */
enum sql_error dump_locks_open(struct world *world, uint32_t id, struct dump_locks *locks);
enum sql_error dump_locks_advance(struct world *world, uint32_t id, struct dump_locks *locks,
                                  uint64_t percent_done, bool *waits);
void dump_locks_close(struct world *world, uint32_t id, const struct dump_locks *locks);

/* Where archive_to says; else the database's own. */
uint32_t backup_archive_machine(const struct world *world, uint32_t id);

struct restore_wish {
    bool with_log;     /* and the archived or binary log behind the backup */
    uint32_t machine;  /* that has the backup; 0: any */
    uint64_t until_ns; /* TIME_NEVER: as far as it goes */
};
/* Begins a restore, now or when the database has started; `answer` says from which file and to
 * which time.  False: there is no whole backup. */
bool backup_restore(struct world *world, uint32_t id, const struct restore_wish *wish,
                    struct text *answer);
bool backup_restores(const struct world *world, uint32_t id);
/* A standby takes a new copy of its primary, and drops what it has when the copy is whole. */
void backup_copy_anew(struct world *world, uint32_t id);

/* The `count_backed_up` of a database's struct ledger_keeper (backup_scan.c). */
uint64_t backup_count_restorable_writes(const struct world *world, uint32_t member,
                                        struct loss_scan *scan);

/* pg_stat_archiver */
struct archiver_row {
    uint64_t archived, failed;
    uint64_t archived_ns, failed_ns; /* the last time; 0: never */
};
struct archiver_row backup_archiver(const struct world *world, uint32_t id);

#endif
