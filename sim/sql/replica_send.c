/*
 * Implements the primary's side of a replication connection. It sends the initial copy, and then
 * streams the log as it grows.
 */
#include "sim/sql/replica_state.h"

#include "sim/net/payload.h"
#include "sim/net/tcp/tcp.h"

#define SEND_BYTES (128 * 1024ull) /* MAX_SEND_SIZE of walsender.c */
/* wal_sender_timeout. Keepalives go out after half of it, in MySQL too. */
#define TIMEOUT_NS  (60 * SECOND_NS)
#define FRAME_BYTES 30u

static void sender_close(struct world *world, uint32_t id, struct sender *sender)
{
    if (sender->socket != 0 && sql_of(world, id)->phase != SQL_DOWN)
        tcp_close(world, sender->socket, id);
    *sender = (struct sender){0};
}

void senders_close(struct world *world, uint32_t id)
{
    struct replication_state *state = replication_state_of(world, id);
    for (uint32_t i = 0; i < state->senders.count; i++)
        sender_close(world, id, sender_at(world, state, i));
}

static void handle_sender_lost(struct world *world, uint32_t id, struct sender *sender)
{
    trace(world, id, TRACE_REPLICA_LOST, sender->peer, 0);
    sender_close(world, id, sender);
    sync_waits_on_progress(world,
                           id); /* The next standby in the list may already have the commit. */
}

/* --- Sending ---------------------------------------------------------------------------------- */

static void attach_lineage(struct world *world, uint32_t id, struct message *message)
{
    struct lineage *lineage = payload_write(world, message, sizeof *lineage);
    if (lineage != NULL)
        *lineage = replication_state_of(world, id)->lineage;
    /* The database may be removed while this message is in transit. */
    message->wal.state = sql_of(world, id)->member;
}

static void send_base_backup_chunks(struct world *world, uint32_t id, struct sender *sender)
{
    while (sender->bytes_left != 0 && tcp_writable(world, sender->socket, id)) {
        bool last = sender->bytes_left <= SEND_BYTES;
        struct message chunk =
            replication_message(last ? REPL_MSG_LAST_CHUNK : REPL_MSG_CHUNK,
                                (uint32_t)(last ? sender->bytes_left : SEND_BYTES));
        chunk.wal.first = sender->branch;
        chunk.wal.last = sender->sent;
        if (last)
            attach_lineage(world, id, &chunk);
        if (!tcp_send(world, sender->socket, id, &chunk))
            return;
        sender->bytes_left -= chunk.bytes;
        sender->last_sent_ns = sender->last_received_ns = world->now_ns;
    }
}

static bool send_records(struct world *world, uint32_t id, struct sender *sender, uint32_t end)
{
    const struct sql *db = sql_of(world, id);
    uint64_t from_lsn = sql_lsn(world, db, sender->sent);
    uint32_t last = sender->sent + 1;
    while (last < end && (sql_lsn(world, db, last) - from_lsn < SEND_BYTES ||
                          (sql_record(world, db, last)->flags & RECORD_ENDS_TRANSACTION) == 0))
        last++;
    struct message message = replication_message(
        REPL_MSG_RECORDS, (uint32_t)(sql_lsn(world, db, last) - from_lsn) + FRAME_BYTES);
    message.wal.first = sender->sent + 1;
    message.wal.last = last;
    struct sql_record *records =
        payload_write(world, &message, (last - sender->sent) * (uint32_t)sizeof *records);
    if (records == NULL)
        return false;
    for (uint32_t position = sender->sent + 1; position <= last; position++) {
        *records = record_as_logged(*sql_record(world, db, position));
        records++->flags &= RECORD_ENDS_TRANSACTION;
    }
    if (!tcp_send(world, sender->socket, id, &message))
        return false;
    sender->sent = last;
    sender->last_sent_ns = world->now_ns;
    return true;
}

static void reject_standby(struct world *world, uint32_t id, struct sender *sender,
                           enum replication_refusal refusal)
{
    struct message message = replication_message(REPL_MSG_REFUSED, 120);
    message.wal.state = refusal;
    message.wal.first = replication_state_of(world, id)->lineage.timeline;
    tcp_send(world, sender->socket, id, &message);
    sender_close(world, id, sender);
}

static void sender_send(struct world *world, uint32_t id, struct sender *sender)
{
    if (sender->state == SENDER_BACKUP)
        send_base_backup_chunks(world, id, sender);
    if (sender->state < SENDER_CATCHUP)
        return;
    uint32_t end = sql_log_shippable(world, id);
    while (sender->sent < end && tcp_writable(world, sender->socket, id)) {
        if (sender->sent + 1 < sql_log_oldest(world, id)) {
            reject_standby(world, id, sender, REPL_REFUSED_LOG_REMOVED);
            return;
        }
        if (!send_records(world, id, sender, end))
            return;
    }
    if (sender->sent >= end && sender->state == SENDER_CATCHUP) {
        sender->state = SENDER_STREAMING;
        trace(world, id, TRACE_REPLICA_ONLINE, sender->peer, 0);
    }
}

void senders_send(struct world *world, uint32_t id)
{
    struct replication_state *state = replication_state_of(world, id);
    for (uint32_t i = 0; i < state->senders.count; i++)
        sender_send(world, id, sender_at(world, state, i));
}

void senders_tick(struct world *world, uint32_t id)
{
    struct replication_state *state = replication_state_of(world, id);
    const struct message keepalive = replication_message(REPL_MSG_KEEPALIVE, FRAME_BYTES);
    for (uint32_t i = 0; i < state->senders.count; i++) {
        struct sender *sender = sender_at(world, state, i);
        if (sender->state == SENDER_FREE)
            continue;
        if (world->now_ns - sender->last_received_ns >= TIMEOUT_NS) {
            replication_log(world, id,
                            "LOG:  terminating walsender process due to replication timeout",
                            "[Note] Stop binlog_dump to replica {0}", sender->name);
            handle_sender_lost(world, id, sender);
        } else if (world->now_ns - sender->last_sent_ns >= TIMEOUT_NS / 2) {
            sender->last_sent_ns = world->now_ns;
            tcp_send(world, sender->socket, id, &keepalive);
        }
    }
}

bool replication_delays_shutdown(const struct world *world, uint32_t id)
{
    const struct replication_state *state = replication_state_of(world, id);
    for (uint32_t i = 0; i < state->senders.count && is_postgres(world, id); i++) {
        const struct sender *sender = sender_at(world, state, i);
        if (sender->state == SENDER_STREAMING &&
            sender->positions[1] < sql_log_shippable(world, id))
            return true;
    }
    return false;
}

/* --- A standby connects ----------------------------------------------------------------------- */

static enum replication_refusal
check_replication_start(const struct world *world, uint32_t id,
                        const struct replication_start_request *start)
{
    const struct sql *db = sql_of(world, id);
    if (!is_postgres(world, id) && !db->settings.log_bin)
        return REPL_REFUSED_NO_BINLOG;
    if (start->lineage.system_id != replication_state_of(world, id)->lineage.system_id &&
        (start->count != 0 || db->log.records.count != 0))
        return REPL_REFUSED_OTHER_SYSTEM;
    if (start->count > db->log.records.count ||
        (start->count != 0 && !same_commit(&start->last, sql_record(world, db, start->count))))
        return REPL_REFUSED_DIVERGED;
    return start->count + 1 < sql_log_oldest(world, id) ? REPL_REFUSED_LOG_REMOVED
                                                        : REPL_NOT_REFUSED;
}

static bool needs_copy(const struct world *world, uint32_t id,
                       const struct replication_start_request *start,
                       enum replication_refusal refusal)
{
    if (refusal == REPL_REFUSED_NO_BINLOG)
        return false;
    if (refusal == REPL_REFUSED_OTHER_SYSTEM && start->count == 0)
        return true;
    return start->wants_full_copy ||
           (refusal != REPL_NOT_REFUSED && refusal != REPL_REFUSED_OTHER_SYSTEM &&
            start->lineage.loaded_ns < replication_state_of(world, id)->lineage.loaded_ns);
}

static void stream_begin(struct world *world, uint32_t id, struct sender *sender, uint32_t count)
{
    struct replication_state *state = replication_state_of(world, id);
    const struct sql *db = sql_of(world, id);
    struct message response = replication_message(REPL_MSG_STREAMING, FRAME_BYTES);
    attach_lineage(world, id, &response);
    tcp_send(world, sender->socket, id, &response);
    sender->state = SENDER_CATCHUP;
    sender->sent = count;
    sender->slot = slot_of_standby(state, sender->name);
    trace(world, id, TRACE_RESYNC_PARTIAL, sender->peer, db->log.end - sql_lsn(world, db, count));
    replication_log(world, id, NULL, "[Note] Start binlog_dump to replica {0}", sender->name);
}

static void handle_replication_start(struct world *world, uint32_t id, struct sender *sender,
                                     const struct message *message)
{
    const struct replication_start_request *start = payload_of(world, message);
    if (start == NULL)
        return;
    enum replication_refusal refusal = check_replication_start(world, id, start);
    if (needs_copy(world, id, start, refusal)) {
        const struct tip tip = vault_store(world, id, sql_log_shippable(world, id));
        sender->state = SENDER_BACKUP;
        sender->branch = tip.branch;
        sender->sent = tip.count;
        sender->bytes_left = sql_of(world, id)->tables.bytes + BACKUP_HEADER_BYTES;
        trace(world, id, TRACE_RESYNC_FULL, sender->peer, 0);
    } else if (refusal != REPL_NOT_REFUSED) {
        reject_standby(world, id, sender, refusal);
        return;
    } else {
        stream_begin(world, id, sender, start->count);
    }
    sender_send(world, id, sender);
    sync_waits_reconfigure(world, id);
}

/* Returns the index of a free sender, after closing any earlier connection of the same standby. */
static uint32_t allocate_sender(struct world *world, uint32_t id, uint32_t peer)
{
    struct replication_state *state = replication_state_of(world, id);
    uint32_t position = state->senders.count;
    for (uint32_t i = state->senders.count; i-- > 0;) {
        struct sender *sender = sender_at(world, state, i);
        if (sender->peer == peer)
            sender_close(world, id, sender);
        if (sender->state == SENDER_FREE)
            position = i;
    }
    if (position == state->senders.count)
        vector_push(&world->region, &state->senders, sizeof(struct sender));
    return position;
}

void replication_accept(struct world *world, uint32_t id, uint32_t socket,
                        const struct message *first)
{
    struct replication_state *state = replication_state_of(world, id);
    uint32_t peer = tcp_peer(world, socket, id);
    bool accepts = state->running && sql_of(world, id)->phase == SQL_UP &&
                   first->type == REPL_MSG_START && component_is_process(world, peer);
    uint32_t i = accepts ? allocate_sender(world, id, peer) : state->senders.count;
    if (i == state->senders.count) {
        tcp_close(world, socket, id);
        return;
    }
    struct sender *sender = sender_at(world, state, i);
    *sender = (struct sender){.socket = socket,
                              .peer = peer,
                              .last_received_ns = world->now_ns,
                              .last_sent_ns = world->now_ns};
    text_add(&TEXT(sender->name), component_at(world, peer)->name);
    tcp_set_cookie(world, socket, id, REPLICATION_COOKIE | (i + 1));
    tcp_set_option(world, socket, id, TCP_OPTION_NODELAY, 1);
    handle_replication_start(world, id, sender, first);
}

/* --- Status messages from the standby --------------------------------------------------------- */

static void handle_standby_status(struct world *world, uint32_t id, struct sender *sender,
                                  const struct message *status)
{
    struct replication_state *state = replication_state_of(world, id);
    if (sender->state < SENDER_CATCHUP)
        return;
    sender->positions[0] = status->wal.written;
    sender->positions[1] = status->wal.synced;
    sender->positions[2] = status->wal.applied;
    if (sender->slot != 0) {
        state->slots[sender->slot - 1].lsn = sql_lsn(world, sql_of(world, id), status->wal.synced);
        state->slots[sender->slot - 1].lost = 0;
    }
    sync_waits_on_progress(world, id);
}

void senders_on_socket(struct world *world, uint32_t id, uint32_t i, enum socket_event event)
{
    struct sender *sender = sender_at(world, replication_state_of(world, id), i);
    struct message message;
    if (event == SOCKET_RESET)
        sender->socket = 0;
    if (event == SOCKET_RESET || event == SOCKET_CLOSED)
        handle_sender_lost(world, id, sender);
    else if (event == SOCKET_WRITABLE)
        sender_send(world, id, sender);
    while (event == SOCKET_READABLE && sender->socket != 0 &&
           tcp_receive(world, sender->socket, id, &message)) {
        sender->last_received_ns = world->now_ns;
        if (message.type == REPL_MSG_STATUS)
            handle_standby_status(world, id, sender, &message);
    }
}
