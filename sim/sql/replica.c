/*
 * Manages a database's replication role, primary or standby, and dispatches its replication events
 * and sockets.
 */
#include "sim/sql/replica_state.h"

#include "sim/machine/machine.h"
#include "sim/net/tcp/tcp.h"

/* --- Helpers for the replication and backup files --------------------------------------------- */

event_id replication_schedule(struct world *world, uint32_t id, uint64_t delay_ns,
                              enum replication_event_type event, uint64_t number)
{
    const struct payload payload = {
        .u64 = {number, 0, 0, replication_state_of(world, id)->generation}};
    return world_after(world, delay_ns, id, (uint8_t)event, &payload);
}

void replication_run_on_cpu(struct world *world, uint32_t id, uint64_t cost_ns,
                            enum replication_event_type event, uint64_t number)
{
    const struct payload payload = {
        .u64 = {number, 0, 0, replication_state_of(world, id)->generation}};
    cpu_run(world, id, cost_ns + 1, (uint8_t)event, &payload);
}

void replication_log(struct world *world, uint32_t id, const char *postgres, const char *mysql,
                     const char *argument)
{
    char line[400];
    const char *template = is_postgres(world, id) ? postgres : mysql;
    if (template == NULL)
        return;
    TEXT_TEMPLATE(&TEXT(line), template, argument);
    component_log_often(world, id, line);
}

struct message replication_message(enum replication_message_type type, uint32_t bytes)
{
    return (struct message){.type = (uint16_t)type, .bytes = bytes};
}

void remove_incoming_file(struct world *world, uint32_t id)
{
    uint32_t file = file_find(world, id, INCOMING_BACKUP_FILE);
    if (file != 0)
        file_remove(world, file);
}

/* --- Replacing the log ------------------------------------------------------------------------ */

static struct sql_record record_from(const struct world *world, struct tip tip, uint32_t base,
                                     uint32_t position)
{
    struct sql_record record = *vault_record(world, tip, position);
    if (position > base)
        record = record_as_logged(record);
    if (position <= base && (record.flags & RECORD_BINLOG_ONLY) != 0) {
        record.change = CHANGE_NOTHING;
        record.write = 0;
    }
    record.flags &= RECORD_ENDS_TRANSACTION;
    return record;
}

static uint32_t count_retained_records(const struct world *world, const struct sql *db,
                                       struct tip tip, uint32_t base)
{
    uint32_t retained = 0;
    for (uint32_t position = 1; position <= tip.count && position <= db->log.records.count;
         position++) {
        const struct sql_record *local = sql_record(world, db, position);
        const struct sql_record record = record_from(world, tip, base, position);
        if (!same_commit(local, &record) || local->change != record.change)
            break;
        if ((local->flags & RECORD_ENDS_TRANSACTION) != 0)
            retained = position;
    }
    return retained;
}

/* Resets the state that refers to log positions which may no longer exist. */
static void reset_log_positions(struct world *world, uint32_t id)
{
    struct replication_state *state = replication_state_of(world, id);
    const struct sql_log *log = &sql_of(world, id)->log;
    world_cancel_timer(world, &state->waits.timer);
    state->waits = (struct sync_replication_waits){0};
    state->replay = (struct replay){.synced = log->wal.synced, .chunk = log->wal.synced};
    if (state->archiver.lsn > log->end)
        state->archiver.lsn = log->end;
    for (uint32_t i = 0; i < REPLICATION_SLOTS_MAX; i++)
        if (state->slots[i].lsn > log->end)
            state->slots[i].lsn = log->end;
}

static void schedule_replication_tick(struct world *world, uint32_t id)
{
    struct replication_state *state = replication_state_of(world, id);
    world_cancel_timer(world, &state->tick);
    state->tick = replication_schedule(world, id, SECOND_NS, REPL_EVENT_TICK, 0);
}

void replication_install_log(struct world *world, uint32_t id, struct tip tip, uint32_t base,
                             enum ledger_cause cause)
{
    struct replication_state *state = replication_state_of(world, id);
    struct sql *db = sql_of(world, id);
    senders_close(world, id);
    jobs_abort(world, id);
    remove_incoming_file(world, id);
    state->generation++;
    state->running = 0; /* Suppress replication_on_log_advance while the log is replaced. */
    sql_log_truncate(world, id, count_retained_records(world, db, tip, base), cause);
    for (uint32_t position = db->log.records.count + 1; position <= tip.count; position++) {
        const struct sql_record record = record_from(world, tip, base, position);
        sql_log_add(world, id, &record);
    }
    sql_log_finish_restore(world, id);
    sql_log_replay(world, id, db->log.records.count);
    state->running = 1;
    state->vault_tip = (struct tip){tip.branch, base};
    state->archiver.lsn = db->log.end;
    reset_log_positions(world, id);
    schedule_replication_tick(world, id);
    sync_waits_reconfigure(world, id);
    standby_locks_recover(world, id);
}

/* --- Role changes ----------------------------------------------------------------------------- */

uint32_t replication_source(const struct world *world, uint32_t id)
{
    uint32_t source = component_find(world, sql_text(world, id, SQL_REPLICAOF));
    bool is_valid = source != 0 && source != id &&
                    component_at(world, source)->kind == component_at(world, id)->kind;
    return is_valid ? source : 0;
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

void replication_finish_promotion(struct world *world, uint32_t id)
{
    struct replication_state *state = replication_state_of(world, id);
    struct sql *db = sql_of(world, id);
    char number[24];
    state->replay.promoting = 0;
    state->archiver.lsn = db->log.end;
    db->replication.standby = 0;
    text_add_u64(&TEXT(number), ++state->lineage.timeline);
    replication_log(world, id, "LOG:  selected new timeline ID: {0}", NULL, number);
    replication_log(world, id, "LOG:  database system is ready to accept connections",
                    "[Note] Replica SQL thread exiting, replication stopped", NULL);
    trace(world, id, TRACE_SQL_PROMOTED, db->log.records.count, 0);
    standby_locks_recover(world, id);
    replication_on_log_truncate(world, id, LOST_BEHIND);
}

/* PostgreSQL needs a restart for this, so its sessions end. MySQL keeps them. */
static void demote(struct world *world, uint32_t id)
{
    struct sql *db = sql_of(world, id);
    bool must_restart = db->phase == SQL_UP && is_postgres(world, id);
    if (must_restart)
        sql_refuse_sessions(world, id);
    db->replication.standby = 1;
    sql_log_flush(world, id);
    sql_log_replay(world, id, db->log.records.count);
    if (must_restart)
        sql_accept_sessions(world, id);
}

/* An empty database is already a complete copy of an empty source. For any other source, it
 * needs a base backup. */
static void prepare_initial_sync(struct world *world, uint32_t id)
{
    struct replication_state *state = replication_state_of(world, id);
    uint32_t source = replication_source(world, id);
    if (source == 0 || sql_of(world, id)->log.records.count != 0 ||
        state->lineage.system_id == replication_state_of(world, source)->lineage.system_id)
        return;
    if (sql_of(world, source)->log.records.count == 0) {
        state->lineage = replication_state_of(world, source)->lineage;
        ledger_join(world, id, source);
        senders_close(world, id);
    } else if (sql_of(world, id)->phase == SQL_UP) {
        state->receiver.is_empty = 1;
        sql_refuse_sessions(world, id);
    }
}

void replication_follow_source(struct world *world, uint32_t id)
{
    struct replication_state *state = replication_state_of(world, id);
    struct sql *db = sql_of(world, id);
    const char *name = sql_text(world, id, SQL_REPLICAOF);
    if (strcmp(name, state->receiver.source) == 0 || backup_is_restoring(world, id))
        return;
    bool is_empty = state->receiver.is_empty != 0;
    receiver_close(world, id);
    state->receiver = (struct receiver){0};
    text_add(&TEXT(state->receiver.source), name);
    if (is_empty)
        sql_accept_sessions(world, id);
    state->replay.promoting = *name == 0;
    state->replay.stopped = state->replay.error = state->replay.retries = 0;
    if (*name == 0) {
        replication_log(world, id, "LOG:  received promote request", NULL, NULL);
        replay_next(world, id);
        return;
    }
    if (!db->replication.standby) {
        demote(world, id);
        trace(world, id, TRACE_REPLICA_OF, component_find(world, name), db->log.end);
    }
    prepare_initial_sync(world, id);
    state->receiver.retry = replication_schedule(world, id, 0, REPL_EVENT_CONNECT, 0);
    replay_next(world, id);
}

void replication_set_running(struct world *world, uint32_t id, bool io, bool sql, bool running)
{
    struct receiver *receiver = &replication_state_of(world, id)->receiver;
    if (io && !running) {
        if (receiver->is_streaming)
            trace(world, id, TRACE_LINK_LOST, replication_source(world, id), 0);
        receiver_close(world, id);
        receiver->stopped = 1;
    } else if (io && (receiver->stopped || receiver->refusal != REPL_NOT_REFUSED)) {
        receiver->stopped = receiver->failed = receiver->refusal = 0;
        receiver_connect(world, id);
    }
    if (io && !running)
        replication_log(world, id, NULL, "[Note] Replica I/O thread exiting", NULL);
    if (sql && !running)
        replication_log(world, id, NULL, "[Note] Replica SQL thread exiting, replication stopped",
                        NULL);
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
    if (!sql_of(world, id)->replication.standby || !sql_is_serving(sql_of(world, id)))
        return false;
    clear_text_parameter(world, process->running, sql_text_parameter_index(SQL_REPLICAOF));
    clear_text_parameter(world, process->file, sql_text_parameter_index(SQL_REPLICAOF));
    sql_set_read_only(world, id, false);
    replication_follow_source(world, id);
    return true;
}

/* --- Lifecycle -------------------------------------------------------------------------------- */

/* Starts a new system identifier and timeline, as initdb does. */
static void init_lineage(struct world *world, uint32_t id)
{
    struct replication_state *state = replication_state_of(world, id);
    state->disk_lost_ns = file_gone_ns(world, id);
    state->lineage = (struct lineage){.system_id = state->disk_lost_ns << 16 ^
                                                   (component_at(world, id)->order + 1),
                                      .timeline = 1};
    state->archiver = (struct archiver){0};
    memset(state->slots, 0, sizeof state->slots);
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
    struct replication_state *state = replication_state_of(world, id);
    bool standby = *sql_text(world, id, SQL_REPLICAOF) != 0;
    if (state->disk_lost_ns != file_gone_ns(world, id))
        init_lineage(world, id);
    state->lineage.timeline += db->replication.standby && !standby;
    db->replication.standby = standby;
    if (standby)
        sql_log_replay(world, id, db->log.records.count);
    else
        replication_on_log_truncate(world, id,
                                    LOST_BEHIND); /* A primary never applies its relay log. */
    state->running = 1;
    remove_incoming_file(world, id);
    reset_log_positions(world, id);
    schedule_replication_tick(world, id);
    sync_waits_reconfigure(world, id);
    jobs_start(world, id);
    standby_locks_recover(world, id);
    replication_follow_source(world, id);
}

void replication_on_exit(struct world *world, uint32_t id)
{
    if (!replication_is_running(world, id))
        return;
    struct replication_state *state = replication_state_of(world, id);
    state->running = 0;
    state->generation++;
    senders_close(world, id);
    receiver_close(world, id);
    state->receiver = (struct receiver){0};
    jobs_abort(world, id);
    world_cancel_timer(world, &state->tick);
    world_cancel_timer(world, &state->waits.timer);
}

void replication_on_remove(struct world *world, uint32_t id)
{
    struct replication *replication = &sql_of(world, id)->replication;
    if (replication->state == 0)
        return;
    replication_on_log_truncate(world, id, LOST_COMMAND);
    vector_clear(&world->region, &replication_state_of(world, id)->senders);
    vector_clear(&world->region, &replication_state_of(world, id)->jobs);
    arena_give(&world->region, replication->state, sizeof(struct replication_state));
    replication->state = 0;
}

void replication_on_settings_change(struct world *world, uint32_t id)
{
    if (!replication_is_running(world, id))
        return;
    replication_follow_source(world, id);
    sync_waits_reconfigure(world, id);
    archive_poll(world, id);
}

void replication_on_log_advance(struct world *world, uint32_t id)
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
void replication_on_response(struct world *world, uint32_t id, uint32_t session,
                             const struct message *response)
{
    struct replication_state *state = replication_state_of(world, id);
    const bool expected = is_postgres(world, id) || state->replay.session == session;
    const struct payload payload = {
        .u64 = {0, response->type, response->sql.error, state->generation}};
    if (expected && (response->flags & SQL_FATAL) != 0)
        state->replay.session = 0;
    if (expected)
        world_after(world, 0, id, REPL_EVENT_RESPONSE, &payload);
}

void replication_on_event(struct world *world, uint32_t id, const struct event *event)
{
    const uint64_t *numbers = event->payload.u64;
    if (!replication_is_running(world, id) ||
        numbers[3] != replication_state_of(world, id)->generation)
        return;
    switch ((enum replication_event_type)event_what(event)) {
    case REPL_EVENT_TICK:
        tick(world, id);
        break;
    case REPL_EVENT_CONNECT:
        receiver_connect(world, id);
        break;
    case REPL_EVENT_COPIED:
        if (numbers[0] != 0)
            receiver_on_copy_synced(world, id, numbers[2] != FILE_OK);
        break;
    case REPL_EVENT_REPLAYED:
        replay_done(world, id, numbers[0]);
        break;
    case REPL_EVENT_EXECUTED:
        apply_on_executed(world, id, (uint32_t)numbers[0]);
        break;
    case REPL_EVENT_RESPONSE:
        if (is_postgres(world, id))
            replay_resume(world, id);
        else
            apply_on_response(world, id, numbers[1] == SQL_ERROR, (enum sql_error)numbers[2]);
        break;
    case REPL_EVENT_CONFLICT:
        replay_resume(world, id);
        break;
    case REPL_EVENT_LOCK_LOGGED:
        sql_log_commit(world, id, false);
        break;
    case REPL_EVENT_SEMI_SYNC:
        sync_waits_on_timer(world, id);
        break;
    case REPL_EVENT_JOB:
        job_step(world, id, (uint32_t)numbers[0]);
        break;
    case REPL_EVENT_JOB_CPU_DONE:
        job_on_cpu_done(world, id, (uint32_t)numbers[0]);
        break;
    }
}

void replication_on_socket(struct world *world, uint32_t id, uint32_t socket,
                           enum socket_event event)
{
    uint32_t sender = (uint32_t)tcp_cookie(world, socket, id);
    if (!replication_is_running(world, id))
        return;
    if (sender != 0)
        senders_on_socket(world, id, sender - 1, event);
    else
        receiver_on_socket(world, id, event);
}
