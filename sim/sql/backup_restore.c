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
static void choose_on(const struct world *world, uint32_t id, const struct restore_wish *wish,
                      uint32_t machine, struct choice *choice)
{
    unsigned kind = wish->with_log && is_postgres(world, id) ? BACKUP_BASE : BACKUP_DUMP;
    struct backup_label label;
    for (uint32_t file = 0; (file = backup_next(world, machine, file, &label)) != 0;) {
        uint32_t rank = 1u + ledger_are_kin(world, sql_of(world, id)->member, label.member);
        if (label.kind != kind || label.began_ns > wish->until_ns ||
            (label.database_kind == KIND_POSTGRES) != is_postgres(world, id) ||
            rank < choice->rank ||
            (rank == choice->rank && label.began_ns < choice->label.began_ns))
            continue;
        if (file_at(world, file)->length < label.bytes)
            choice->broken = file;
        else
            *choice = (struct choice){.label = label, .file = file, .rank = rank};
    }
}

/* --- The log that follows the backup ---------------------------------------------------------- */

/* A readable range of the log, in an archive or in a database's own files. */
struct stretch {
    struct tip tip;
    uint64_t first_lsn;
};

static void stretch_add(struct world *world, struct vector *stretches, struct tip tip,
                        uint64_t first_lsn)
{
    struct stretch *stretch = vector_push(&world->region, stretches, sizeof *stretch);
    if (stretch != NULL)
        *stretch = (struct stretch){tip, first_lsn};
}

/* Adds the binary log or, for PostgreSQL, the WAL in pg_wal that may not have been archived yet. */
static void own_log_add(struct world *world, uint32_t id, struct vector *stretches)
{
    const struct sql *db = sql_of(world, id);
    uint32_t end = sql_log_shippable(world, id);
    if (!can_be_read(world, component_at(world, id)->machine) ||
        !(is_postgres(world, id) ? db->set.archive_mode : db->set.log_bin))
        return;
    if (db->phase == SQL_UP && backup_shown(world, id) > end)
        end = backup_shown(world, id);
    stretch_add(world, stretches, vault_keep(world, id, end),
                sql_lsn(world, db, sql_log_oldest(world, id) - 1));
}

static void stretches_find(struct world *world, uint32_t id, const struct backup_label *base,
                           struct vector *stretches)
{
    struct backup_label label;
    for (uint32_t at = 0; (at = component_next(world, at, KIND_NONE)) != 0;) {
        unsigned kind = component_at(world, at)->kind;
        if (sql_is_database(kind) && (at == id || sql_of(world, at)->member == base->member) &&
            ledger_are_kin(world, sql_of(world, at)->member, base->member))
            own_log_add(world, at, stretches);
        if (kind != KIND_MACHINE || !can_be_read(world, at))
            continue;
        for (uint32_t file = 0; (file = backup_next(world, at, file, &label)) != 0;)
            if (label.kind == BACKUP_ARCHIVE && label.system == base->system)
                stretch_add(world, stretches, label.tip, label.first_lsn);
    }
}

/* Returns how far the ranges continue the log from `from` toward `to` without a gap. */
static struct tip reach(const struct world *world, const struct vector *stretches, struct tip from,
                        struct tip to)
{
    if (vault_common(world, from, to) != from.count)
        return from;
    for (bool further = true; further;) {
        further = false;
        for (uint32_t i = 0; i < stretches->count; i++) {
            const struct stretch *stretch = vector_at(&world->region, stretches, i);
            uint32_t count = vault_common(world, stretch->tip, to);
            if (count <= from.count || stretch->first_lsn > lsn_of(world, from))
                continue;
            from = (struct tip){to.line, count};
            further = true;
        }
    }
    return from;
}

/* After an earlier restore there are several histories. Returns the tip that comes closest to
 * the target time. */
static struct tip furthest(struct world *world, uint32_t id, const struct backup_label *base,
                           uint64_t until_ns)
{
    struct vector stretches = {0};
    struct tip best = base->tip;
    stretches_find(world, id, base, &stretches);
    for (uint32_t i = 0; i < stretches.count; i++) {
        const struct stretch *stretch = vector_at(&world->region, &stretches, i);
        const struct tip tip =
            reach(world, &stretches, base->tip, vault_until(world, stretch->tip, until_ns));
        if (time_of(world, tip) > time_of(world, best))
            best = tip;
    }
    vector_clear(&world->region, &stretches);
    return best;
}

/* --- Restoring -------------------------------------------------------------------------------- */

static void file_words(struct text *text, const struct world *world, uint32_t file)
{
    text_printf(text, "%s:%s", component_at(world, file_at(world, file)->machine)->name,
                file_at(world, file)->name);
}

static void answer_add(struct text *answer, const struct world *world, const struct choice *choice,
                       struct tip tip)
{
    uint64_t time_ns = time_of(world, tip);
    if (choice->broken != 0) {
        file_words(answer, world, choice->broken);
        text_add(answer, ": unexpected end of file\n");
    }
    file_words(answer, world, choice->file);
    text_add(answer, " -> ");
    clock_add(answer, time_ns > choice->label.began_ns ? time_ns : choice->label.began_ns, 3);
    text_add_char(answer, '\n');
}

bool backup_restore(struct world *world, uint32_t id, const struct restore_wish *wish,
                    struct text *answer)
{
    struct choice choice = {0};
    for (uint32_t machine = 0; (machine = component_next(world, machine, KIND_MACHINE)) != 0;)
        if ((wish->machine == 0 || wish->machine == machine) && can_be_read(world, machine))
            choose_on(world, id, wish, machine, &choice);
    if (choice.file == 0)
        return false;
    const struct backup_label *label = &choice.label;
    struct job job = {.kind = JOB_RESTORE,
                      .machine = file_at(world, choice.file)->machine,
                      .tip =
                          wish->with_log ? furthest(world, id, label, wish->until_ns) : label->tip,
                      .base = label->tip.count,
                      .member = label->member,
                      .system = label->system,
                      .plain_bytes = label->kind == BACKUP_BASE ? label->bytes : 0};
    job.bytes = label->bytes + lsn_of(world, job.tip) - lsn_of(world, label->tip);
    memcpy(job.name, file_at(world, choice.file)->name, sizeof job.name);
    answer_add(answer, world, &choice, job.tip);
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
static void lineage_after(struct world *world, uint32_t id, const struct job *job)
{
    struct lineage *lineage = &copies_of(world, id)->lineage;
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
    bool opens = copies_of(world, id)->running && db->phase == SQL_SHUT;
    if (failure == NULL && !opens)
        failure = "server closed the connection unexpectedly";
    if (failure != NULL) {
        incoming_remove(world, id);
        trace(world, id, TRACE_SQL_RESTORE_FAILED, 0, 0);
        copy_log(world, id, "pg_restore: error: {0}", "mysql: ERROR: {0}", failure);
    } else {
        ledger_join_members(world, db->member, job->member);
        lineage_after(world, id, job);
        copy_install(world, id, job->tip, job->base, LOST_RESTORE);
        trace(world, id, TRACE_SQL_RESTORED, job->tip.count, 0);
    }
    if (!opens)
        return;
    sql_open(world, id);
    copy_follow(world, id);
}
