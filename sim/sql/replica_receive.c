/*
 * Implements the standby's side of replication. It connects to the primary, takes the initial copy,
 * writes the log that it receives and reports its progress.
 */
#include "sim/sql/replica_state.h"

#include "sim/machine/machine.h"
#include "sim/net/connector.h"
#include "sim/net/payload.h"

#define TIMEOUT_NS         (60 * SECOND_NS) /* wal_receiver_timeout, replica_net_timeout */
#define STATUS_INTERVAL_NS (10 * SECOND_NS) /* wal_receiver_status_interval */
#define POSTGRES_RETRY_NS  (5 * SECOND_NS)  /* wal_retrieve_retry_interval */

void receiver_close(struct world *world, uint32_t id)
{
    struct receiver *receiver = &replication_state_of(world, id)->receiver;
    if (receiver->socket != 0 && sql_of(world, id)->phase != SQL_DOWN)
        tcp_close(world, receiver->socket, id);
    if (receiver->copying)
        remove_incoming_file(world, id);
    world_cancel_timer(world, &receiver->retry);
    receiver->socket = receiver->is_streaming = receiver->copying = 0;
}

/* Both databases reconnect at once when a stream breaks, and then at intervals. */
static void receiver_retry(struct world *world, uint32_t id)
{
    struct receiver *receiver = &replication_state_of(world, id)->receiver;
    uint64_t delay_ns =
        is_postgres(world, id) ? POSTGRES_RETRY_NS : sql_of(world, id)->settings.connect_retry_ns;
    if (receiver->is_streaming) {
        trace(world, id, TRACE_LINK_LOST, replication_source(world, id), 0);
        delay_ns = 0;
    }
    receiver_close(world, id);
    receiver->failed = 1;
    receiver->retry = replication_schedule(world, id, delay_ns, REPL_EVENT_CONNECT, 0);
}

static void handle_connection_failure(struct world *world, uint32_t id)
{
    const struct receiver *receiver = &replication_state_of(world, id)->receiver;
    if (receiver->is_streaming)
        replication_log(
            world, id,
            "FATAL:  could not receive data from WAL stream: server closed the connection "
            "unexpectedly",
            "[ERROR] Error reading packet from server: Lost connection to MySQL server during "
            "query (server_errno=2013)",
            NULL);
    else
        replication_log(
            world, id,
            "FATAL:  could not connect to the primary server: connection to server at \"{0}\" "
            "failed",
            "[ERROR] Replica I/O: Error connecting to source '{0}'", receiver->source);
    receiver_retry(world, id);
}

void receiver_connect(struct world *world, uint32_t id)
{
    struct receiver *receiver = &replication_state_of(world, id)->receiver;
    if (receiver->socket != 0 || receiver->copying || receiver->stopped || *receiver->source == 0)
        return;
    world_cancel_timer(world, &receiver->retry);
    receiver->last_received_ns = world->now_ns;
    receiver->socket = connector_connect(world, id, replication_source(world, id));
    if (receiver->socket != 0)
        tcp_set_cookie(world, receiver->socket, id, REPLICATION_COOKIE);
    else
        handle_connection_failure(world, id);
}

static void send_start(struct world *world, uint32_t id)
{
    const struct replication_state *state = replication_state_of(world, id);
    struct message message = replication_message(REPL_MSG_START, 120);
    struct replication_start_request *start = payload_write(world, &message, sizeof *start);
    if (start == NULL)
        return;
    start->lineage = state->lineage;
    start->count = relay_received(world, id, &start->last);
    start->wants_full_copy = state->receiver.wants_full_copy;
    tcp_send(world, state->receiver.socket, id, &message);
}

static void send_status(struct world *world, uint32_t id, bool force)
{
    struct receiver *receiver = &replication_state_of(world, id)->receiver;
    const struct sql_log *log = &sql_of(world, id)->log;
    /* MySQL reports only the position of its relay log. */
    bool reports_all = is_postgres(world, id);
    const uint32_t positions[3] = {reports_all ? log->wal.written : relay_received(world, id, NULL),
                                   reports_all ? log->wal.synced : 0,
                                   reports_all ? log->replayed : 0};
    struct message message = replication_message(REPL_MSG_STATUS, 39);
    if (!force && memcmp(positions, receiver->reported, sizeof positions) == 0)
        return;
    memcpy(receiver->reported, positions, sizeof positions);
    receiver->last_sent_ns = world->now_ns;
    if (receiver->is_streaming) {
        message.wal.written = positions[0];
        message.wal.synced = positions[1];
        message.wal.applied = positions[2];
    }
    tcp_send(world, receiver->socket, id, &message);
}

void receiver_report_progress(struct world *world, uint32_t id)
{
    if (replication_state_of(world, id)->receiver.is_streaming)
        send_status(world, id, false);
}

void receiver_tick(struct world *world, uint32_t id)
{
    const struct receiver *receiver = &replication_state_of(world, id)->receiver;
    if (receiver->socket == 0)
        return;
    if (world->now_ns - receiver->last_received_ns >= TIMEOUT_NS) {
        replication_log(
            world, id, "FATAL:  terminating walreceiver due to timeout",
            "[Note] Replica I/O thread: Failed reading log event, reconnecting to retry", NULL);
        receiver_retry(world, id);
    } else if ((receiver->is_streaming || receiver->copying) &&
               world->now_ns - receiver->last_sent_ns >= STATUS_INTERVAL_NS) {
        send_status(world, id, true);
    }
}

/* --- Rejection by the primary ----------------------------------------------------------------- */

static const char *const postgres_refusals[] = {
    [REPL_REFUSED_OTHER_SYSTEM] =
        "FATAL:  database system identifier differs between the primary and standby",
    [REPL_REFUSED_DIVERGED] =
        "FATAL:  could not receive data from WAL stream: ERROR:  requested starting "
        "point is ahead of the WAL flush position of this server",
    [REPL_REFUSED_LOG_REMOVED] =
        "FATAL:  could not receive data from WAL stream: ERROR:  requested WAL segment "
        "has already been removed",
    [REPL_REFUSED_NO_BINLOG] = ""};
#define FATAL_1236 "Got fatal error 1236 from source when reading data from binary log: "
static const char *const mysql_refusals[] = {
    [REPL_REFUSED_OTHER_SYSTEM] =
        FATAL_1236 "'Could not find first log file name in binary log index file'",
    [REPL_REFUSED_DIVERGED] =
        FATAL_1236 "'Client requested source to start replication from position > file "
                   "size'",
    [REPL_REFUSED_LOG_REMOVED] =
        FATAL_1236 "'Cannot replicate because the source purged required binary logs'",
    [REPL_REFUSED_NO_BINLOG] = FATAL_1236 "'Binary log is not open'"};

const char *receiver_error(const struct world *world, uint32_t id)
{
    const struct receiver *receiver = &replication_state_of(world, id)->receiver;
    if (receiver->refusal != REPL_NOT_REFUSED)
        return (is_postgres(world, id) ? postgres_refusals : mysql_refusals)[receiver->refusal];
    if (!receiver->failed)
        return "";
    return is_postgres(world, id) ? "could not connect to the primary server"
                                  : "Error connecting to source";
}

static void append_lsn(struct text *text, uint64_t lsn)
{
    for (unsigned half = 0; half < 2; half++) {
        uint32_t number = (uint32_t)(half == 0 ? lsn >> 32 : lsn);
        for (unsigned shift = 32; shift != 0; shift -= 4)
            if (shift == 4 || number >> (shift - 4) != 0)
                text_add_char(text, "0123456789ABCDEF"[number >> (shift - 4) & 15]);
        if (half == 0)
            text_add_char(text, '/');
    }
}

static void log_timeline_fork(struct world *world, uint32_t id, uint32_t timeline)
{
    char line[160];
    struct text text = TEXT(line);
    text_add(&text, "LOG:  new timeline ");
    text_printf(&text,
                "%u forked off current database system timeline %u before current recovery point ",
                timeline, replication_state_of(world, id)->lineage.timeline);
    append_lsn(&text, sql_of(world, id)->log.end);
    component_log_often(world, id, line);
}

/* PostgreSQL keeps retrying, whereas MySQL's I/O thread exits. */
static void handle_primary_rejection(struct world *world, uint32_t id,
                                     const struct message *message)
{
    struct replication_state *state = replication_state_of(world, id);
    if (state->receiver.refusal != message->wal.state)
        trace(world, id, TRACE_SQL_CANNOT_FOLLOW, replication_source(world, id), 0);
    state->receiver.refusal = message->wal.state;
    if (is_postgres(world, id) && message->wal.state == REPL_REFUSED_DIVERGED &&
        message->wal.first > state->lineage.timeline)
        log_timeline_fork(world, id, message->wal.first);
    else
        replication_log(world, id, "{0}", "[ERROR] Replica I/O: {0}", receiver_error(world, id));
    receiver_close(world, id);
    if (is_postgres(world, id))
        receiver_retry(world, id);
}

/* --- The initial copy ------------------------------------------------------------------------- */

static void handle_copy_failure(struct world *world, uint32_t id, bool full)
{
    replication_log(world, id, "pg_basebackup: error: could not write to file: {0}",
                    "[ERROR] Clone: Error writing file: {0}",
                    full ? "No space left on device" : "Input/output error");
    receiver_retry(world, id);
}

static void receive_base_backup_chunk(struct world *world, uint32_t id, const struct message *chunk)
{
    struct replication_state *state = replication_state_of(world, id);
    struct receiver *receiver = &state->receiver;
    uint32_t file = receiver->copying ? file_find(world, id, INCOMING_BACKUP_FILE)
                                      : file_create(world, id, INCOMING_BACKUP_FILE);
    uint64_t written;
    receiver->copying = 1;
    enum file_error error =
        file == 0 ? FILE_FULL : file_append(world, file, chunk->bytes, &written);
    if (error != FILE_OK) {
        handle_copy_failure(world, id, error == FILE_FULL);
        return;
    }
    if (chunk->type != REPL_MSG_LAST_CHUNK || chunk->payload == 0)
        return;
    receiver->copying = 2;
    receiver->copy = (struct tip){chunk->wal.first, chunk->wal.last};
    receiver->copy_lineage = *(const struct lineage *)payload_of(world, chunk);
    ledger_join_members(world, sql_of(world, id)->member, chunk->wal.state);
    file_fsync(world, id, file, REPL_EVENT_COPIED, state->generation);
}

void receiver_on_copy_synced(struct world *world, uint32_t id, bool failed)
{
    struct replication_state *state = replication_state_of(world, id);
    struct receiver *receiver = &state->receiver;
    if (receiver->copying != 2)
        return;
    if (failed) {
        handle_copy_failure(world, id, false);
        return;
    }
    bool must_reopen = receiver->is_empty || sql_of(world, id)->phase == SQL_UP;
    receiver_close(world, id);
    if (!must_reopen)
        return; /* The database is shutting down. */
    if (!receiver->is_empty)
        sql_refuse_sessions(world, id);
    receiver->is_empty = receiver->wants_full_copy = 0;
    state->lineage = receiver->copy_lineage;
    replication_install_log(world, id, receiver->copy, receiver->copy.count, LOST_RESYNC);
    sql_accept_sessions(world, id);
    receiver_connect(world, id);
}

void backup_reinitialize_standby(struct world *world, uint32_t id)
{
    receiver_close(world, id);
    replication_state_of(world, id)->receiver.wants_full_copy = 1;
    replication_state_of(world, id)->receiver.stopped = 0;
    replication_state_of(world, id)->receiver.retry =
        replication_schedule(world, id, 0, REPL_EVENT_CONNECT, 0);
}

/* --- Streaming -------------------------------------------------------------------------------- */

static void handle_stream_start(struct world *world, uint32_t id, const struct message *message)
{
    const struct lineage *lineage = payload_of(world, message);
    struct replication_state *state = replication_state_of(world, id);
    struct receiver *receiver = &state->receiver;
    uint32_t source = tcp_peer(world, receiver->socket, id);
    char position[80];
    struct text text = TEXT(position);
    if (lineage->system_id != state->lineage.system_id)
        senders_close(world, id);
    state->lineage = *lineage;
    ledger_join_members(world, sql_of(world, id)->member, message->wal.state);
    if (receiver->is_empty)
        sql_accept_sessions(world, id);
    receiver->is_streaming = 1;
    receiver->is_empty = receiver->failed = receiver->refusal = 0;
    append_lsn(&text, sql_of(world, id)->log.end);
    text_printf(&text, " on timeline %u", lineage->timeline);
    replication_log(world, id, "LOG:  started streaming WAL from primary at {0}", NULL, position);
    replication_log(world, id, NULL, "[System] Replica receiver thread: connected to source '{0}'",
                    receiver->source);
    trace(world, id, TRACE_LINK_UP, source, sql_of(world, id)->log.end);
    send_status(world, id, true);
}

static void receive_log_records(struct world *world, uint32_t id, const struct message *message)
{
    const struct sql_record *records = payload_of(world, message);
    const uint32_t count = records != NULL ? message->wal.last - message->wal.first + 1 : 0;
    if (is_postgres(world, id)) {
        for (uint32_t i = 0; i < count; i++)
            sql_log_add(world, id, &records[i]);
    } else if (!relay_append(world, id, records, count)) {
        replication_log(world, id, NULL, "[ERROR] Replica I/O: Relay log write failure", NULL);
        trace(world, id, TRACE_LINK_LOST, replication_source(world, id), 0);
        replication_state_of(world, id)->receiver.is_streaming =
            0; /* An immediate retry would fail again. */
        receiver_retry(world, id);
    }
}

static void receiver_read(struct world *world, uint32_t id)
{
    struct receiver *receiver = &replication_state_of(world, id)->receiver;
    const struct sql *db = sql_of(world, id);
    uint32_t received_before = relay_received(world, id, NULL);
    struct message message;
    while (receiver->socket != 0 && tcp_receive(world, receiver->socket, id, &message)) {
        receiver->last_received_ns = world->now_ns;
        if (db->phase == SQL_STOPPING)
            continue; /* The shutdown checkpoint is in progress. */
        if (message.type == REPL_MSG_RECORDS)
            receive_log_records(world, id, &message);
        else if (message.type == REPL_MSG_STREAMING && message.payload != 0)
            handle_stream_start(world, id, &message);
        else if (message.type == REPL_MSG_CHUNK || message.type == REPL_MSG_LAST_CHUNK)
            receive_base_backup_chunk(world, id, &message);
        else if (message.type == REPL_MSG_REFUSED)
            handle_primary_rejection(world, id, &message);
    }
    if (relay_received(world, id, NULL) == received_before)
        return;
    if (is_postgres(world, id))
        sql_log_flush(world, id);
    else
        apply_next(world, id);
    receiver_report_progress(world, id);
}

void receiver_on_socket(struct world *world, uint32_t id, enum socket_event event)
{
    struct receiver *receiver = &replication_state_of(world, id)->receiver;
    if (event == SOCKET_FAILED || event == SOCKET_RESET)
        receiver->socket = 0;
    if (event == SOCKET_CONNECTED)
        send_start(world, id);
    else if (event == SOCKET_READABLE)
        receiver_read(world, id);
    else if (event != SOCKET_WRITABLE && receiver->copying != 2)
        handle_connection_failure(world, id);
}
