/*
 * Manages a database's replication role, primary or standby, and dispatches its replication events
 * and sockets.
 */
#include "sim/sql/replica_state.h"

#include "sim/machine/machine.h"
#include "sim/net/tcp/tcp.h"

/* --- Helpers for the replication and backup files --------------------------------------------- */

event_id copy_after(struct world *world, uint32_t id, uint64_t delay_ns, enum copy_event what,
                    uint64_t number)
{
    const struct payload payload = {.u64 = {number, 0, 0, replication_state_of(world, id)->era}};
    return world_after(world, delay_ns, id, (uint8_t)what, &payload);
}

void copy_work(struct world *world, uint32_t id, uint64_t cost_ns, enum copy_event what,
               uint64_t number)
{
    const struct payload payload = {.u64 = {number, 0, 0, replication_state_of(world, id)->era}};
    cpu_run(world, id, cost_ns + 1, (uint8_t)what, &payload);
}

void copy_log(struct world *world, uint32_t id, const char *postgres, const char *mysql,
              const char *what)
{
    char line[400];
    const char *words = is_postgres(world, id) ? postgres : mysql;
    if (words == NULL)
        return;
    TEXT_TEMPLATE(&TEXT(line), words, what);
    component_log_often(world, id, line);
}

struct message copy_message(enum copy_type type, uint32_t bytes)
{
    return (struct message){.type = (uint16_t)type, .bytes = bytes};
}

void incoming_remove(struct world *world, uint32_t id)
{
    uint32_t file = file_find(world, id, COPY_INCOMING);
    if (file != 0)
        file_remove(world, file);
}

/* --- Replacing the log ------------------------------------------------------------------------ */

static struct sql_record record_from(const struct world *world, struct tip tip, uint32_t base,
                                     uint32_t position)
{
    struct sql_record record = *vault_record(world, tip, position);
    if (position > base)
        record = record_logged(record);
    if (position <= base && (record.flags & RECORD_BINLOG_ONLY) != 0) {
        record.change = CHANGE_NOTHING;
        record.write = 0;
    }
    record.flags &= RECORD_COMMITS;
    return record;
}

static uint32_t count_retained_records(const struct world *world, const struct sql *db,
                                       struct tip tip, uint32_t base)
{
    uint32_t retained = 0;
    for (uint32_t position = 1; position <= tip.count && position <= db->log.records.count;
         position++) {
        const struct sql_record *own = sql_record(world, db, position);
        const struct sql_record record = record_from(world, tip, base, position);
        if (!same_commit(own, &record) || own->change != record.change)
            break;
        if ((own->flags & RECORD_COMMITS) != 0)
            retained = position;
    }
    return retained;
}

/* Resets the state that refers to log positions which may no longer exist. */
static void reset_log_positions(struct world *world, uint32_t id)
{
    struct replication_state *c = replication_state_of(world, id);
    const struct sql_log *log = &sql_of(world, id)->log;
    world_cancel_timer(world, &c->waits.timer);
    c->waits = (struct sync_replication_waits){0};
    c->replay = (struct replay){.synced = log->wal.synced, .chunk = log->wal.synced};
    if (c->archiver.lsn > log->end)
        c->archiver.lsn = log->end;
    for (uint32_t i = 0; i < REPLICATION_SLOTS_MAX; i++)
        if (c->slots[i].lsn > log->end)
            c->slots[i].lsn = log->end;
}

static void schedule_replication_tick(struct world *world, uint32_t id)
{
    struct replication_state *c = replication_state_of(world, id);
    world_cancel_timer(world, &c->tick);
    c->tick = copy_after(world, id, SECOND_NS, COPY_EVENT_TICK, 0);
}

void copy_install(struct world *world, uint32_t id, struct tip tip, uint32_t base,
                  enum ledger_cause cause)
{
    struct replication_state *c = replication_state_of(world, id);
    struct sql *db = sql_of(world, id);
    senders_close(world, id);
    jobs_gone(world, id);
    incoming_remove(world, id);
    c->era++;
    c->running = 0; /* Suppress replication_logged while the log is replaced. */
    sql_log_cut(world, id, count_retained_records(world, db, tip, base), cause);
    for (uint32_t position = db->log.records.count + 1; position <= tip.count; position++) {
        const struct sql_record record = record_from(world, tip, base, position);
        sql_log_add(world, id, &record);
    }
    sql_log_settle(world, id);
    sql_log_replay(world, id, db->log.records.count);
    c->running = 1;
    c->kept = (struct tip){tip.line, base};
    c->archiver.lsn = db->log.end;
    reset_log_positions(world, id);
    schedule_replication_tick(world, id);
    waits_changed(world, id);
    standby_locks_recover(world, id);
}

/* --- Role changes ----------------------------------------------------------------------------- */

uint32_t replication_source(const struct world *world, uint32_t id)
{
    uint32_t source = component_find(world, sql_text(world, id, SQL_REPLICAOF));
    bool fits = source != 0 && source != id &&
                component_at(world, source)->kind == component_at(world, id)->kind;
    return fits ? source : 0;
}

bool replication_check_source(struct world *world, uint32_t id, const char *name, unsigned row,
                              struct error *error)
{
    uint32_t source = component_find(world, name);
    if (source == 0 ||
        (source != id && component_at(world, source)->kind == component_at(world, id)->kind))
        return true;
    return error_set(error, ERROR_COPY_OTHER_KIND, (uint16_t)row, name,
                     component_kind(world, source)->name, component_kind(world, id)->name);
}

void copy_promoted(struct world *world, uint32_t id)
{
    struct replication_state *c = replication_state_of(world, id);
    struct sql *db = sql_of(world, id);
    char number[24];
    c->replay.promoting = 0;
    c->archiver.lsn = db->log.end;
    db->replication.standby = 0;
    text_add_u64(&TEXT(number), ++c->lineage.timeline);
    copy_log(world, id, "LOG:  selected new timeline ID: {0}", NULL, number);
    copy_log(world, id, "LOG:  database system is ready to accept connections",
             "[Note] Replica SQL thread exiting, replication stopped", NULL);
    trace(world, id, TRACE_SQL_PROMOTED, db->log.records.count, 0);
    standby_locks_recover(world, id);
    replication_cut(world, id, LOST_BEHIND);
}

/* PostgreSQL needs a restart for this, so its sessions end. MySQL keeps them. */
static void demote(struct world *world, uint32_t id)
{
    struct sql *db = sql_of(world, id);
    bool served = db->phase == SQL_UP && is_postgres(world, id);
    if (served)
        sql_shut(world, id);
    db->replication.standby = 1;
    sql_log_flush(world, id);
    sql_log_replay(world, id, db->log.records.count);
    if (served)
        sql_open(world, id);
}

/* An empty database is already a complete copy of an empty source. For any other source, it
 * needs a base backup. */
static void prepare_initial_sync(struct world *world, uint32_t id)
{
    struct replication_state *c = replication_state_of(world, id);
    uint32_t source = replication_source(world, id);
    if (source == 0 || sql_of(world, id)->log.records.count != 0 ||
        c->lineage.system == replication_state_of(world, source)->lineage.system)
        return;
    if (sql_of(world, source)->log.records.count == 0) {
        c->lineage = replication_state_of(world, source)->lineage;
        ledger_join(world, id, source);
        senders_close(world, id);
    } else if (sql_of(world, id)->phase == SQL_UP) {
        c->receiver.bare = 1;
        sql_shut(world, id);
    }
}

void copy_follow(struct world *world, uint32_t id)
{
    struct replication_state *c = replication_state_of(world, id);
    struct sql *db = sql_of(world, id);
    const char *name = sql_text(world, id, SQL_REPLICAOF);
    if (strcmp(name, c->receiver.source) == 0 || backup_is_restoring(world, id))
        return;
    bool bare = c->receiver.bare != 0;
    receiver_close(world, id);
    c->receiver = (struct receiver){0};
    text_add(&TEXT(c->receiver.source), name);
    if (bare)
        sql_open(world, id);
    c->replay.promoting = *name == 0;
    c->replay.stopped = c->replay.error = c->replay.retries = 0;
    if (*name == 0) {
        copy_log(world, id, "LOG:  received promote request", NULL, NULL);
        replay_next(world, id);
        return;
    }
    if (!db->replication.standby) {
        demote(world, id);
        trace(world, id, TRACE_REPLICA_OF, component_find(world, name), db->log.end);
    }
    prepare_initial_sync(world, id);
    c->receiver.retry = copy_after(world, id, 0, COPY_EVENT_CONNECT, 0);
    replay_next(world, id);
}

void replication_set_running(struct world *world, uint32_t id, bool io, bool sql, bool running)
{
    struct receiver *r = &replication_state_of(world, id)->receiver;
    if (io && !running) {
        if (r->streams)
            trace(world, id, TRACE_LINK_LOST, replication_source(world, id), 0);
        receiver_close(world, id);
        r->stopped = 1;
    } else if (io && (r->stopped || r->refusal != COPY_FINE)) {
        r->stopped = r->failed = r->refusal = 0;
        receiver_connect(world, id);
    }
    if (io && !running)
        copy_log(world, id, NULL, "[Note] Replica I/O thread exiting", NULL);
    if (sql && !running)
        copy_log(world, id, NULL, "[Note] Replica SQL thread exiting, replication stopped", NULL);
    if (sql)
        apply_set_running(world, id, running);
}

static void clear_text_parameter(struct world *world, ref values, unsigned row)
{
    uint64_t *value = (uint64_t *)arena_at(&world->region, values) + row;
    string_give(world, (ref)*value);
    *value = string_take(world, "");
}

bool replication_promote(struct world *world, uint32_t id)
{
    const struct component *process = component_at(world, id);
    if (!sql_of(world, id)->replication.standby || !sql_serves(sql_of(world, id)))
        return false;
    clear_text_parameter(world, process->running, sql_text_row(SQL_REPLICAOF));
    clear_text_parameter(world, process->file, sql_text_row(SQL_REPLICAOF));
    sql_read_only_set(world, id, false);
    copy_follow(world, id);
    return true;
}

/* --- Lifecycle -------------------------------------------------------------------------------- */

/* Starts a new system identifier and timeline, as initdb does. */
static void init_lineage(struct world *world, uint32_t id)
{
    struct replication_state *c = replication_state_of(world, id);
    c->disk_gone_ns = file_gone_ns(world, id);
    c->lineage = (struct lineage){
        .system = c->disk_gone_ns << 16 ^ (component_at(world, id)->order + 1), .timeline = 1};
    c->archiver = (struct archiver){0};
    memset(c->slots, 0, sizeof c->slots);
}

void replication_init(struct world *world, uint32_t id)
{
    struct replication *replication = &sql_of(world, id)->replication;
    replication->state = arena_take(&world->region, sizeof(struct replication_state));
    replication->standby = *sql_text(world, id, SQL_REPLICAOF) != 0;
    if (replication->state != 0)
        init_lineage(world, id);
}

static bool replication_is_running(const struct world *world, uint32_t id)
{
    return sql_of(world, id)->replication.state != 0 &&
           replication_state_of(world, id)->running != 0;
}

void replication_start(struct world *world, uint32_t id)
{
    struct sql *db = sql_of(world, id);
    if (db->replication.state == 0)
        return;
    struct replication_state *c = replication_state_of(world, id);
    bool standby = *sql_text(world, id, SQL_REPLICAOF) != 0;
    if (c->disk_gone_ns != file_gone_ns(world, id))
        init_lineage(world, id);
    c->lineage.timeline += db->replication.standby && !standby;
    db->replication.standby = standby;
    if (standby)
        sql_log_replay(world, id, db->log.records.count);
    else
        replication_cut(world, id, LOST_BEHIND); /* A primary never applies its relay log. */
    c->running = 1;
    incoming_remove(world, id);
    reset_log_positions(world, id);
    schedule_replication_tick(world, id);
    waits_changed(world, id);
    jobs_start(world, id);
    standby_locks_recover(world, id);
    copy_follow(world, id);
}

void replication_gone(struct world *world, uint32_t id)
{
    if (!replication_is_running(world, id))
        return;
    struct replication_state *c = replication_state_of(world, id);
    c->running = 0;
    c->era++;
    senders_close(world, id);
    receiver_close(world, id);
    c->receiver = (struct receiver){0};
    jobs_gone(world, id);
    world_cancel_timer(world, &c->tick);
    world_cancel_timer(world, &c->waits.timer);
}

void replication_removed(struct world *world, uint32_t id)
{
    struct replication *replication = &sql_of(world, id)->replication;
    if (replication->state == 0)
        return;
    replication_cut(world, id, LOST_COMMAND);
    vector_clear(&world->region, &replication_state_of(world, id)->senders);
    vector_clear(&world->region, &replication_state_of(world, id)->jobs);
    arena_give(&world->region, replication->state, sizeof(struct replication_state));
    replication->state = 0;
}

void replication_changed(struct world *world, uint32_t id)
{
    if (!replication_is_running(world, id))
        return;
    copy_follow(world, id);
    waits_changed(world, id);
    archive_poll(world, id);
}

void replication_logged(struct world *world, uint32_t id)
{
    if (!replication_is_running(world, id))
        return;
    senders_send(world, id);
    if (sql_of(world, id)->replication.standby) {
        receiver_report_progress(world, id);
        replay_next(world, id);
    }
    archive_poll(world, id);
}

/* --- Events and sockets ----------------------------------------------------------------------- */

static void tick(struct world *world, uint32_t id)
{
    replication_state_of(world, id)->tick = 0;
    schedule_replication_tick(world, id);
    senders_tick(world, id);
    receiver_tick(world, id);
    slots_tick(world, id);
    relay_purge(world, id);
    archive_poll(world, id);
}

/* The response is handled in an event of its own, because the session is still in use here. */
void replication_answered(struct world *world, uint32_t id, uint32_t session,
                          const struct message *answer)
{
    struct replication_state *c = replication_state_of(world, id);
    const bool expected = is_postgres(world, id) || c->replay.session == session;
    const struct payload payload = {.u64 = {0, answer->type, answer->sql.error, c->era}};
    if (expected && (answer->flags & SQL_FATAL) != 0)
        c->replay.session = 0;
    if (expected)
        world_after(world, 0, id, COPY_EVENT_ANSWERED, &payload);
}

void replication_event(struct world *world, uint32_t id, const struct event *event)
{
    const uint64_t *numbers = event->payload.u64;
    if (!replication_is_running(world, id) || numbers[3] != replication_state_of(world, id)->era)
        return;
    switch ((enum copy_event)event_what(event)) {
    case COPY_EVENT_TICK:
        tick(world, id);
        break;
    case COPY_EVENT_CONNECT:
        receiver_connect(world, id);
        break;
    case COPY_EVENT_COPIED:
        if (numbers[0] != 0)
            receiver_copied(world, id, numbers[2] != FILE_OK);
        break;
    case COPY_EVENT_REPLAYED:
        replay_done(world, id, numbers[0]);
        break;
    case COPY_EVENT_EXECUTED:
        apply_executed(world, id, (uint32_t)numbers[0]);
        break;
    case COPY_EVENT_ANSWERED:
        if (is_postgres(world, id))
            replay_resume(world, id);
        else
            apply_answered(world, id, numbers[1] == SQL_ERROR, (enum sql_error)numbers[2]);
        break;
    case COPY_EVENT_CONFLICT:
        replay_resume(world, id);
        break;
    case COPY_EVENT_LOCK_LOGGED:
        sql_log_commit(world, id, false);
        break;
    case COPY_EVENT_SEMI_SYNC:
        waits_timer(world, id);
        break;
    case COPY_EVENT_JOB:
        job_step(world, id, (uint32_t)numbers[0]);
        break;
    case COPY_EVENT_JOB_WORKED:
        job_worked(world, id, (uint32_t)numbers[0]);
        break;
    }
}

void replication_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event what)
{
    uint32_t sender = (uint32_t)tcp_cookie(world, socket, id);
    if (!replication_is_running(world, id))
        return;
    if (sender != 0)
        senders_socket(world, id, sender - 1, what);
    else
        receiver_socket(world, id, what);
}
