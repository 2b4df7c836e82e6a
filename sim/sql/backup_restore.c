/*
 * Restores a database: chooses the backup, finds how far the log continues it, and replaces the
 * data.
 */
#include "sim/sql/replica_state.h"

#include "sim/machine/machine.h"

struct choice {
    struct backup_label label;
    uint32_t file;
    uint32_t rank;
    uint32_t broken; /* The newest incomplete backup. */
};

static bool can_be_read(const struct world *world, uint32_t machine)
{
    const struct machine_state *state = component_state(world, machine);
    return component_at(world, machine)->up && !state->disk.fails;
}

static uint64_t lsn_of(const struct world *world, struct tip tip)
{
    return tip.count == 0 ? 0 : vault_record(world, tip, tip.count)->end;
}

static uint64_t time_of(const struct world *world, struct tip tip)
{
    return tip.count == 0 ? 0 : vault_record(world, tip, tip.count)->time_ns;
}

/* --- Choosing the backup ---------------------------------------------------------------------- */

/* Picks the newest backup, but prefers one of this database or its replicas to one of another
 * database. */
static void choose_backup_on_machine(const struct world *world, uint32_t id,
                                     const struct restore_options *options, uint32_t machine,
                                     struct choice *backup_choice)
{
    unsigned kind = options->with_log && is_postgres(world, id) ? BACKUP_BASE : BACKUP_DUMP;
    struct backup_label label;
    for (uint32_t file = 0; (file = backup_next(world, machine, file, &label)) != 0;) {
        uint32_t rank = 1u + ledger_are_kin(world, sql_of(world, id)->member, label.member);
        if (label.kind != kind || label.began_ns > options->until_ns ||
            (label.database_kind == KIND_POSTGRES) != is_postgres(world, id) ||
            rank < backup_choice->rank ||
            (rank == backup_choice->rank && label.began_ns < backup_choice->label.began_ns))
            continue;
        if (file_at(world, file)->length < label.bytes)
            backup_choice->broken = file;
        else
            *backup_choice = (struct choice){.label = label, .file = file, .rank = rank};
    }
}

/* --- The log that follows the backup ---------------------------------------------------------- */

/* A readable range of the log, in an archive or in a database's own files. */
struct log_range {
    struct tip tip;
    uint64_t first_lsn;
};

static void log_range_add(struct world *world, struct vector *log_ranges, struct tip tip,
                          uint64_t first_lsn)
{
    struct log_range *log_range = vector_push(&world->region, log_ranges, sizeof *log_range);
    if (log_range != NULL)
        *log_range = (struct log_range){tip, first_lsn};
}

/* Adds the binary log or, for PostgreSQL, the WAL in pg_wal that may not have been archived yet. */
static void own_log_add(struct world *world, uint32_t id, struct vector *log_ranges)
{
    const struct sql *db = sql_of(world, id);
    uint32_t end = sql_log_shippable(world, id);
    if (!can_be_read(world, component_at(world, id)->machine) ||
        !(is_postgres(world, id) ? db->set.archive_mode : db->set.log_bin))
        return;
    if (db->phase == SQL_UP && backup_visible_position(world, id) > end)
        end = backup_visible_position(world, id);
    log_range_add(world, log_ranges, vault_keep(world, id, end),
                  sql_lsn(world, db, sql_log_oldest(world, id) - 1));
}

static void find_log_ranges(struct world *world, uint32_t id, const struct backup_label *base,
                            struct vector *log_ranges)
{
    struct backup_label label;
    for (uint32_t at = 0; (at = component_next(world, at, KIND_NONE)) != 0;) {
        unsigned kind = component_at(world, at)->kind;
        if (sql_is_database(kind) && (at == id || sql_of(world, at)->member == base->member) &&
            ledger_are_kin(world, sql_of(world, at)->member, base->member))
            own_log_add(world, at, log_ranges);
        if (kind != KIND_MACHINE || !can_be_read(world, at))
            continue;
        for (uint32_t file = 0; (file = backup_next(world, at, file, &label)) != 0;)
            if (label.kind == BACKUP_ARCHIVE && label.system == base->system)
                log_range_add(world, log_ranges, label.tip, label.first_lsn);
    }
}

/* Returns how far the ranges continue the log from `from` toward `to` without a gap. */
static struct tip extend_through_log_ranges(const struct world *world,
                                            const struct vector *log_ranges, struct tip from,
                                            struct tip to)
{
    if (vault_common(world, from, to) != from.count)
        return from;
    for (bool further = true; further;) {
        further = false;
        for (uint32_t i = 0; i < log_ranges->count; i++) {
            const struct log_range *log_range = vector_at(&world->region, log_ranges, i);
            uint32_t count = vault_common(world, log_range->tip, to);
            if (count <= from.count || log_range->first_lsn > lsn_of(world, from))
                continue;
            from = (struct tip){to.line, count};
            further = true;
        }
    }
    return from;
}

/* After an earlier restore there are several histories. Returns the tip that comes closest to
 * the target time. */
static struct tip find_recovery_target(struct world *world, uint32_t id,
                                       const struct backup_label *base, uint64_t until_ns)
{
    struct vector log_ranges = {0};
    struct tip best = base->tip;
    find_log_ranges(world, id, base, &log_ranges);
    for (uint32_t i = 0; i < log_ranges.count; i++) {
        const struct log_range *log_range = vector_at(&world->region, &log_ranges, i);
        const struct tip tip = extend_through_log_ranges(
            world, &log_ranges, base->tip, vault_until(world, log_range->tip, until_ns));
        if (time_of(world, tip) > time_of(world, best))
            best = tip;
    }
    vector_clear(&world->region, &log_ranges);
    return best;
}

/* --- Restoring -------------------------------------------------------------------------------- */

static void append_backup_path(struct text *text, const struct world *world, uint32_t file)
{
    text_printf(text, "%s:%s", component_at(world, file_at(world, file)->machine)->name,
                file_at(world, file)->name);
}

static void append_restore_summary(struct text *answer, const struct world *world,
                                   const struct choice *backup_choice, struct tip tip)
{
    uint64_t time_ns = time_of(world, tip);
    if (backup_choice->broken != 0) {
        append_backup_path(answer, world, backup_choice->broken);
        text_add(answer, ": unexpected end of file\n");
    }
    append_backup_path(answer, world, backup_choice->file);
    text_add(answer, " -> ");
    clock_add(answer,
              time_ns > backup_choice->label.began_ns ? time_ns : backup_choice->label.began_ns, 3);
    text_add_char(answer, '\n');
}

bool backup_restore(struct world *world, uint32_t id, const struct restore_options *options,
                    struct text *answer)
{
    struct choice backup_choice = {0};
    for (uint32_t machine = 0; (machine = component_next(world, machine, KIND_MACHINE)) != 0;)
        if ((options->machine == 0 || options->machine == machine) && can_be_read(world, machine))
            choose_backup_on_machine(world, id, options, machine, &backup_choice);
    if (backup_choice.file == 0)
        return false;
    const struct backup_label *label = &backup_choice.label;
    struct job job = {.kind = JOB_RESTORE,
                      .machine = file_at(world, backup_choice.file)->machine,
                      .tip = options->with_log
                                 ? find_recovery_target(world, id, label, options->until_ns)
                                 : label->tip,
                      .base = label->tip.count,
                      .member = label->member,
                      .system = label->system,
                      .plain_bytes = label->kind == BACKUP_BASE ? label->bytes : 0};
    job.bytes = label->bytes + lsn_of(world, job.tip) - lsn_of(world, label->tip);
    memcpy(job.name, file_at(world, backup_choice.file)->name, sizeof job.name);
    append_restore_summary(answer, world, &backup_choice, job.tip);
    job_add(world, id, &job);
    return true;
}

void restore_begin(struct world *world, uint32_t id, const struct job *job)
{
    trace(world, id, TRACE_SQL_RESTORES, job->machine, 0);
    file_create(world, id, COPY_INCOMING);
    senders_close(world, id);
    sql_shut(world, id);
}

/* A base backup brings its system identifier and starts a new timeline. A dump is only
 * statements. */
static void update_lineage_after_restore(struct world *world, uint32_t id, const struct job *job)
{
    struct lineage *lineage = &replication_state_of(world, id)->lineage;
    if (job->plain_bytes == 0) {
        lineage->loaded_ns = world->now_ns;
        return;
    }
    lineage->system = job->system;
    lineage->timeline++;
    component_log(world, id, "LOG:  archive recovery complete");
}

void restore_ended(struct world *world, uint32_t id, const struct job *job, const char *failure)
{
    const struct sql *db = sql_of(world, id);
    bool opens = replication_state_of(world, id)->running && db->phase == SQL_SHUT;
    if (failure == NULL && !opens)
        failure = "server closed the connection unexpectedly";
    if (failure != NULL) {
        incoming_remove(world, id);
        trace(world, id, TRACE_SQL_RESTORE_FAILED, 0, 0);
        copy_log(world, id, "pg_restore: error: {0}", "mysql: ERROR: {0}", failure);
    } else {
        ledger_join_members(world, db->member, job->member);
        update_lineage_after_restore(world, id, job);
        copy_install(world, id, job->tip, job->base, LOST_RESTORE);
        trace(world, id, TRACE_SQL_RESTORED, job->tip.count, 0);
    }
    if (!opens)
        return;
    sql_open(world, id);
    copy_follow(world, id);
}
