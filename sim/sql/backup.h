/*
 * Backups of a database: dumps, base backups, the archive of its log, and the way back.
 *
 * They are files of the machine that they are on, so they outlive their database.
 */
#ifndef SIM_SQL_BACKUP_H
#define SIM_SQL_BACKUP_H

#include "sim/engine/world.h"

enum backup_kind { BACKUP_DUMP = 1, BACKUP_BASE, BACKUP_ARCHIVE };

/* Begins a dump or a base backup.  As with cron, only the log tells of a failure. */
void backup_begin(struct world *world, uint32_t id, enum backup_kind kind, uint32_t machine);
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

/* pg_stat_archiver */
struct archiver_row {
    uint64_t archived, failed;
    uint64_t archived_ns, failed_ns; /* the last time; 0: never */
};
struct archiver_row backup_archiver(const struct world *world, uint32_t id);

#endif
