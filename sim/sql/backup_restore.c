/*
 * Restores a database: chooses the backup, finds how far the log continues it, and replaces the
 * data.
 */
#include "sim/sql/replica_state.h"

#include "sim/machine/machine.h"

struct backup_choice {
    struct backup_label label;
    uint32_t file;
    uint32_t rank;
    uint32_t incomplete_file; /* The newest incomplete backup. */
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
                                     struct backup_choice *backup_choice)
{
    unsigned kind = options->with_log && is_postgres(world, id) ? BACKUP_BASE : BACKUP_DUMP;
    struct backup_label label;
    for (uint32_t file = 0; (file = backup_next(world, machine, file, &label)) != 0;) {
        uint32_t rank = 1u + ledger_are_kin(world, sql_of(world, id)->member, label.member);
        if (label.kind != kind || label.start_ns > options->until_ns ||
            (label.database_kind == KIND_POSTGRES) != is_postgres(world, id) ||
            rank < backup_choice->rank ||
            (rank == backup_choice->rank && label.start_ns < backup_choice->label.start_ns))
            continue;
        if (file_at(world, file)->length < label.bytes)
            backup_choice->incomplete_file = file;
        else
            *backup_choice = (struct backup_choice){.label = label, .file = file, .rank = rank};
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
static void add_database_log_range(struct world *world, uint32_t id, struct vector *log_ranges)
{
    const struct sql *db = sql_of(world, id);
    uint32_t end = sql_log_shippable(world, id);
    if (!can_be_read(world, component_at(world, id)->machine) ||
        !(is_postgres(world, id) ? db->settings.archive_mode : db->settings.log_bin))
        return;
    if (db->phase == SQL_UP && backup_visible_position(world, id) > end)
        end = backup_visible_position(world, id);
    log_range_add(world, log_ranges, vault_store(world, id, end),
                  sql_lsn(world, db, sql_log_oldest(world, id) - 1));
}

static void find_log_ranges(struct world *world, uint32_t id, const struct backup_label *base,
                            struct vector *log_ranges)
{
    struct backup_label label;
    for (uint32_t component = 0; (component = component_next(world, component, KIND_NONE)) != 0;) {
        unsigned kind = component_at(world, component)->kind;
        if (sql_is_database(kind) &&
            (component == id || sql_of(world, component)->member == base->member) &&
            ledger_are_kin(world, sql_of(world, component)->member, base->member))
            add_database_log_range(world, component, log_ranges);
        if (kind != KIND_MACHINE || !can_be_read(world, component))
            continue;
        for (uint32_t file = 0; (file = backup_next(world, component, file, &label)) != 0;)
            if (label.kind == BACKUP_ARCHIVE && label.system_id == base->system_id)
                log_range_add(world, log_ranges, label.tip, label.first_lsn);
    }
}

/* Returns how far the ranges continue the log from `from` toward `to` without a gap. */
static struct tip extend_through_log_ranges(const struct world *world,
                                            const struct vector *log_ranges, struct tip from,
                                            struct tip to)
{
    if (vault_common_prefix(world, from, to) != from.count)
        return from;
    for (bool extended = true; extended;) {
        extended = false;
        for (uint32_t i = 0; i < log_ranges->count; i++) {
            const struct log_range *log_range = vector_at(&world->region, log_ranges, i);
            uint32_t count = vault_common_prefix(world, log_range->tip, to);
            if (count <= from.count || log_range->first_lsn > lsn_of(world, from))
                continue;
            from = (struct tip){to.branch, count};
            extended = true;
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
            world, &log_ranges, base->tip, vault_tip_at_time(world, log_range->tip, until_ns));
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

static void append_restore_summary(struct text *output, const struct world *world,
                                   const struct backup_choice *backup_choice, struct tip tip)
{
    uint64_t time_ns = time_of(world, tip);
    if (backup_choice->incomplete_file != 0) {
        append_backup_path(output, world, backup_choice->incomplete_file);
        text_add(output, ": unexpected end of file\n");
    }
    append_backup_path(output, world, backup_choice->file);
    text_add(output, " -> ");
    clock_add(output,
              time_ns > backup_choice->label.start_ns ? time_ns : backup_choice->label.start_ns, 3);
    text_add_char(output, '\n');
}

bool backup_restore(struct world *world, uint32_t id, const struct restore_options *options,
                    struct text *output)
{
    struct backup_choice backup_choice = {0};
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
                      .system_id = label->system_id,
                      .plain_bytes = label->kind == BACKUP_BASE ? label->bytes : 0};
    job.bytes = label->bytes + lsn_of(world, job.tip) - lsn_of(world, label->tip);
    memcpy(job.name, file_at(world, backup_choice.file)->name, sizeof job.name);
    append_restore_summary(output, world, &backup_choice, job.tip);
    job_add(world, id, &job);
    return true;
}

void restore_begin(struct world *world, uint32_t id, const struct job *job)
{
    trace(world, id, TRACE_SQL_RESTORES, job->machine, 0);
    file_create(world, id, INCOMING_BACKUP_FILE);
    senders_close(world, id);
    sql_refuse_sessions(world, id);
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
    lineage->system_id = job->system_id;
    lineage->timeline++;
    component_log(world, id, "LOG:  archive recovery complete");
}

void restore_ended(struct world *world, uint32_t id, const struct job *job, const char *failure)
{
    const struct sql *db = sql_of(world, id);
    bool must_reopen = replication_state_of(world, id)->running && db->phase == SQL_REFUSING;
    if (failure == NULL && !must_reopen)
        failure = "server closed the connection unexpectedly";
    if (failure != NULL) {
        remove_incoming_file(world, id);
        trace(world, id, TRACE_SQL_RESTORE_FAILED, 0, 0);
        replication_log(world, id, "pg_restore: error: {0}", "mysql: ERROR: {0}", failure);
    } else {
        ledger_join_members(world, db->member, job->member);
        update_lineage_after_restore(world, id, job);
        replication_install_log(world, id, job->tip, job->base, LOST_RESTORE);
        trace(world, id, TRACE_SQL_RESTORED, job->tip.count, 0);
    }
    if (!must_reopen)
        return;
    sql_accept_sessions(world, id);
    replication_follow_source(world, id);
}
