/*
 * Implements the standby's side of replication. It connects to the primary, takes the initial copy,
 * writes the log that it receives and reports its progress.
 */
#include "sim/sql/replica_state.h"

#include "sim/machine/machine.h"
#include "sim/net/connector.h"
#include "sim/net/payload.h"

#define TIMEOUT_NS        (60 * SECOND_NS) /* wal_receiver_timeout, replica_net_timeout */
#define STATUS_NS         (10 * SECOND_NS) /* wal_receiver_status_interval */
#define POSTGRES_RETRY_NS (5 * SECOND_NS)  /* wal_retrieve_retry_interval */

void receiver_close(struct world *world, uint32_t id)
{
    struct receiver *r = &replication_state_of(world, id)->receiver;
    if (r->socket != 0 && sql_of(world, id)->phase != SQL_DOWN)
        tcp_close(world, r->socket, id);
    if (r->copying)
        incoming_remove(world, id);
    world_cancel_timer(world, &r->retry);
    r->socket = r->streams = r->copying = 0;
}

/* Both databases reconnect at once when a stream breaks, and then at intervals. */
static void receiver_retry(struct world *world, uint32_t id)
{
    struct receiver *r = &replication_state_of(world, id)->receiver;
    uint64_t delay_ns =
        is_postgres(world, id) ? POSTGRES_RETRY_NS : sql_of(world, id)->set.connect_retry_ns;
    if (r->streams) {
        trace(world, id, TRACE_LINK_LOST, replication_source(world, id), 0);
        delay_ns = 0;
    }
    receiver_close(world, id);
    r->failed = 1;
    r->retry = copy_after(world, id, delay_ns, COPY_EVENT_CONNECT, 0);
}

static void handle_connection_failure(struct world *world, uint32_t id)
{
    const struct receiver *r = &replication_state_of(world, id)->receiver;
    if (r->streams)
        copy_log(world, id,
                 "FATAL:  could not receive data from WAL stream: server closed the connection "
                 "unexpectedly",
                 "[ERROR] Error reading packet from server: Lost connection to MySQL server during "
                 "query (server_errno=2013)",
                 NULL);
    else
        copy_log(world, id,
                 "FATAL:  could not connect to the primary server: connection to server at \"{0}\" "
                 "failed",
                 "[ERROR] Replica I/O: Error connecting to source '{0}'", r->source);
    receiver_retry(world, id);
}

void receiver_connect(struct world *world, uint32_t id)
{
    struct receiver *r = &replication_state_of(world, id)->receiver;
    if (r->socket != 0 || r->copying || r->stopped || *r->source == 0)
        return;
    world_cancel_timer(world, &r->retry);
    r->heard_ns = world->now_ns;
    r->socket = connector_connect(world, id, replication_source(world, id));
    if (r->socket != 0)
        tcp_set_cookie(world, r->socket, id, COPY_COOKIE);
    else
        handle_connection_failure(world, id);
}

static void start_send(struct world *world, uint32_t id)
{
    const struct replication_state *c = replication_state_of(world, id);
    struct message message = copy_message(COPY_START, 120);
    struct copy_start *start = payload_write(world, &message, sizeof *start);
    if (start == NULL)
        return;
    start->lineage = c->lineage;
    start->count = relay_received(world, id, &start->last);
    start->anew = c->receiver.anew;
    tcp_send(world, c->receiver.socket, id, &message);
}

static void status_send(struct world *world, uint32_t id, bool force)
{
    struct receiver *r = &replication_state_of(world, id)->receiver;
    const struct sql_log *log = &sql_of(world, id)->log;
    /* MySQL reports only the position of its relay log. */
    bool all = is_postgres(world, id);
    const uint32_t positions[3] = {all ? log->wal.written : relay_received(world, id, NULL),
                                   all ? log->wal.synced : 0, all ? log->replayed : 0};
    struct message message = copy_message(COPY_STATUS, 39);
    if (!force && memcmp(positions, r->told, sizeof positions) == 0)
        return;
    memcpy(r->told, positions, sizeof positions);
    r->said_ns = world->now_ns;
    if (r->streams) {
        message.wal.written = positions[0];
        message.wal.synced = positions[1];
        message.wal.applied = positions[2];
    }
    tcp_send(world, r->socket, id, &message);
}

void receiver_report_progress(struct world *world, uint32_t id)
{
    if (replication_state_of(world, id)->receiver.streams)
        status_send(world, id, false);
}

void receiver_tick(struct world *world, uint32_t id)
{
    const struct receiver *r = &replication_state_of(world, id)->receiver;
    if (r->socket == 0)
        return;
    if (world->now_ns - r->heard_ns >= TIMEOUT_NS) {
        copy_log(world, id, "FATAL:  terminating walreceiver due to timeout",
                 "[Note] Replica I/O thread: Failed reading log event, reconnecting to retry",
                 NULL);
        receiver_retry(world, id);
    } else if ((r->streams || r->copying) && world->now_ns - r->said_ns >= STATUS_NS) {
        status_send(world, id, true);
    }
}

/* --- Rejection by the primary ----------------------------------------------------------------- */

static const char *const postgres_refusals[] = {
    [COPY_FOREIGN] = "FATAL:  database system identifier differs between the primary and standby",
    [COPY_FORKED] = "FATAL:  could not receive data from WAL stream: ERROR:  requested starting "
                    "point is ahead of the WAL flush position of this server",
    [COPY_REMOVED] =
        "FATAL:  could not receive data from WAL stream: ERROR:  requested WAL segment "
        "has already been removed",
    [COPY_NO_BINLOG] = ""};
#define FATAL_1236 "Got fatal error 1236 from source when reading data from binary log: "
static const char *const mysql_refusals[] = {
    [COPY_FOREIGN] = FATAL_1236 "'Could not find first log file name in binary log index file'",
    [COPY_FORKED] = FATAL_1236 "'Client requested source to start replication from position > file "
                               "size'",
    [COPY_REMOVED] = FATAL_1236 "'Cannot replicate because the source purged required binary logs'",
    [COPY_NO_BINLOG] = FATAL_1236 "'Binary log is not open'"};

const char *receiver_error(const struct world *world, uint32_t id)
{
    const struct receiver *r = &replication_state_of(world, id)->receiver;
    if (r->refusal != COPY_FINE)
        return (is_postgres(world, id) ? postgres_refusals : mysql_refusals)[r->refusal];
    if (!r->failed)
        return "";
    return is_postgres(world, id) ? "could not connect to the primary server"
                                  : "Error connecting to source";
}

static void lsn_add(struct text *text, uint64_t lsn)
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

static void fork_log(struct world *world, uint32_t id, uint32_t timeline)
{
    char line[160];
    struct text text = TEXT(line);
    text_add(&text, "LOG:  new timeline ");
    text_printf(&text,
                "%u forked off current database system timeline %u before current recovery point ",
                timeline, replication_state_of(world, id)->lineage.timeline);
    lsn_add(&text, sql_of(world, id)->log.end);
    component_log_often(world, id, line);
}

/* PostgreSQL keeps retrying, whereas MySQL's I/O thread exits. */
static void handle_primary_rejection(struct world *world, uint32_t id,
                                     const struct message *message)
{
    struct replication_state *c = replication_state_of(world, id);
    if (c->receiver.refusal != message->wal.state)
        trace(world, id, TRACE_SQL_CANNOT_FOLLOW, replication_source(world, id), 0);
    c->receiver.refusal = message->wal.state;
    if (is_postgres(world, id) && message->wal.state == COPY_FORKED &&
        message->wal.first > c->lineage.timeline)
        fork_log(world, id, message->wal.first);
    else
        copy_log(world, id, "{0}", "[ERROR] Replica I/O: {0}", receiver_error(world, id));
    receiver_close(world, id);
    if (is_postgres(world, id))
        receiver_retry(world, id);
}

/* --- The initial copy ------------------------------------------------------------------------- */

static void copy_failed(struct world *world, uint32_t id, bool full)
{
    copy_log(world, id, "pg_basebackup: error: could not write to file: {0}",
             "[ERROR] Clone: Error writing file: {0}",
             full ? "No space left on device" : "Input/output error");
    receiver_retry(world, id);
}

static void receive_base_backup_chunk(struct world *world, uint32_t id, const struct message *piece)
{
    struct replication_state *c = replication_state_of(world, id);
    struct receiver *r = &c->receiver;
    uint32_t file =
        r->copying ? file_find(world, id, COPY_INCOMING) : file_create(world, id, COPY_INCOMING);
    uint64_t written;
    r->copying = 1;
    enum file_error error =
        file == 0 ? FILE_FULL : file_append(world, file, piece->bytes, &written);
    if (error != FILE_OK) {
        copy_failed(world, id, error == FILE_FULL);
        return;
    }
    if (piece->type != COPY_LAST_PIECE || piece->payload == 0)
        return;
    r->copying = 2;
    r->copy = (struct tip){piece->wal.first, piece->wal.last};
    r->copy_lineage = *(const struct lineage *)payload_of(world, piece);
    ledger_join_members(world, sql_of(world, id)->member, piece->wal.state);
    file_fsync(world, id, file, COPY_EVENT_COPIED, c->era);
}

void receiver_copied(struct world *world, uint32_t id, bool failed)
{
    struct replication_state *c = replication_state_of(world, id);
    struct receiver *r = &c->receiver;
    if (r->copying != 2)
        return;
    if (failed) {
        copy_failed(world, id, false);
        return;
    }
    bool opens = r->bare || sql_of(world, id)->phase == SQL_UP;
    receiver_close(world, id);
    if (!opens)
        return; /* The database is shutting down. */
    if (!r->bare)
        sql_shut(world, id);
    r->bare = r->anew = 0;
    c->lineage = r->copy_lineage;
    copy_install(world, id, r->copy, r->copy.count, LOST_RESYNC);
    sql_open(world, id);
    receiver_connect(world, id);
}

void backup_reinitialize_standby(struct world *world, uint32_t id)
{
    receiver_close(world, id);
    replication_state_of(world, id)->receiver.anew = 1;
    replication_state_of(world, id)->receiver.stopped = 0;
    replication_state_of(world, id)->receiver.retry =
        copy_after(world, id, 0, COPY_EVENT_CONNECT, 0);
}

/* --- Streaming -------------------------------------------------------------------------------- */

static void stream_began(struct world *world, uint32_t id, const struct message *message)
{
    const struct lineage *lineage = payload_of(world, message);
    struct replication_state *c = replication_state_of(world, id);
    struct receiver *r = &c->receiver;
    uint32_t source = tcp_peer(world, r->socket, id);
    char words[80];
    struct text text = TEXT(words);
    if (lineage->system != c->lineage.system)
        senders_close(world, id);
    c->lineage = *lineage;
    ledger_join_members(world, sql_of(world, id)->member, message->wal.state);
    if (r->bare)
        sql_open(world, id);
    r->streams = 1;
    r->bare = r->failed = r->refusal = 0;
    lsn_add(&text, sql_of(world, id)->log.end);
    text_printf(&text, " on timeline %u", lineage->timeline);
    copy_log(world, id, "LOG:  started streaming WAL from primary at {0}", NULL, words);
    copy_log(world, id, NULL, "[System] Replica receiver thread: connected to source '{0}'",
             r->source);
    trace(world, id, TRACE_LINK_UP, source, sql_of(world, id)->log.end);
    status_send(world, id, true);
}

static void receive_log_records(struct world *world, uint32_t id, const struct message *message)
{
    const struct sql_record *records = payload_of(world, message);
    const uint32_t count = records != NULL ? message->wal.last - message->wal.first + 1 : 0;
    if (is_postgres(world, id)) {
        for (uint32_t i = 0; i < count; i++)
            sql_log_add(world, id, &records[i]);
    } else if (!relay_append(world, id, records, count)) {
        copy_log(world, id, NULL, "[ERROR] Replica I/O: Relay log write failure", NULL);
        trace(world, id, TRACE_LINK_LOST, replication_source(world, id), 0);
        replication_state_of(world, id)->receiver.streams =
            0; /* An immediate retry would fail again. */
        receiver_retry(world, id);
    }
}

static void receiver_read(struct world *world, uint32_t id)
{
    struct receiver *r = &replication_state_of(world, id)->receiver;
    const struct sql *db = sql_of(world, id);
    uint32_t received_before = relay_received(world, id, NULL);
    struct message message;
    while (r->socket != 0 && tcp_receive(world, r->socket, id, &message)) {
        r->heard_ns = world->now_ns;
        if (db->phase == SQL_ENDS)
            continue; /* The shutdown checkpoint is in progress. */
        if (message.type == COPY_RECORDS)
            receive_log_records(world, id, &message);
        else if (message.type == COPY_STREAMS && message.payload != 0)
            stream_began(world, id, &message);
        else if (message.type == COPY_PIECE || message.type == COPY_LAST_PIECE)
            receive_base_backup_chunk(world, id, &message);
        else if (message.type == COPY_REFUSED)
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

void receiver_socket(struct world *world, uint32_t id, enum socket_event what)
{
    struct receiver *r = &replication_state_of(world, id)->receiver;
    if (what == SOCKET_FAILED || what == SOCKET_RESET)
        r->socket = 0;
    if (what == SOCKET_CONNECTED)
        start_send(world, id);
    else if (what == SOCKET_READABLE)
        receiver_read(world, id);
    else if (what != SOCKET_WRITABLE && r->copying != 2)
        handle_connection_failure(world, id);
}
