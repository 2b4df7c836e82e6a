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
    struct replication_state *c = replication_state_of(world, id);
    for (uint32_t i = 0; i < c->senders.count; i++)
        sender_close(world, id, sender_at(world, c, i));
}

static void sender_lost(struct world *world, uint32_t id, struct sender *sender)
{
    trace(world, id, TRACE_REPLICA_LOST, sender->peer, 0);
    sender_close(world, id, sender);
    waits_standby_progressed(world,
                             id); /* The next standby in the list may already have the commit. */
}

/* --- Sending ---------------------------------------------------------------------------------- */

static void lineage_add(struct world *world, uint32_t id, struct message *message)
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
        struct message piece = copy_message(last ? COPY_LAST_PIECE : COPY_PIECE,
                                            (uint32_t)(last ? sender->bytes_left : SEND_BYTES));
        piece.wal.first = sender->line;
        piece.wal.last = sender->sent;
        if (last)
            lineage_add(world, id, &piece);
        if (!tcp_send(world, sender->socket, id, &piece))
            return;
        sender->bytes_left -= piece.bytes;
        sender->said_ns = sender->heard_ns = world->now_ns;
    }
}

static bool records_send(struct world *world, uint32_t id, struct sender *sender, uint32_t end)
{
    const struct sql *db = sql_of(world, id);
    uint64_t from_lsn = sql_lsn(world, db, sender->sent);
    uint32_t last = sender->sent + 1;
    while (last < end && (sql_lsn(world, db, last) - from_lsn < SEND_BYTES ||
                          (sql_record(world, db, last)->flags & RECORD_COMMITS) == 0))
        last++;
    struct message message =
        copy_message(COPY_RECORDS, (uint32_t)(sql_lsn(world, db, last) - from_lsn) + FRAME_BYTES);
    message.wal.first = sender->sent + 1;
    message.wal.last = last;
    struct sql_record *records =
        payload_write(world, &message, (last - sender->sent) * (uint32_t)sizeof *records);
    if (records == NULL)
        return false;
    for (uint32_t position = sender->sent + 1; position <= last; position++) {
        *records = record_logged(*sql_record(world, db, position));
        records++->flags &= RECORD_COMMITS;
    }
    if (!tcp_send(world, sender->socket, id, &message))
        return false;
    sender->sent = last;
    sender->said_ns = world->now_ns;
    return true;
}

static void reject_standby(struct world *world, uint32_t id, struct sender *sender,
                           enum copy_refusal why)
{
    struct message message = copy_message(COPY_REFUSED, 120);
    message.wal.state = why;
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
            reject_standby(world, id, sender, COPY_REMOVED);
            return;
        }
        if (!records_send(world, id, sender, end))
            return;
    }
    if (sender->sent >= end && sender->state == SENDER_CATCHUP) {
        sender->state = SENDER_STREAMING;
        trace(world, id, TRACE_REPLICA_ONLINE, sender->peer, 0);
    }
}

void senders_send(struct world *world, uint32_t id)
{
    struct replication_state *c = replication_state_of(world, id);
    for (uint32_t i = 0; i < c->senders.count; i++)
        sender_send(world, id, sender_at(world, c, i));
}

void senders_tick(struct world *world, uint32_t id)
{
    struct replication_state *c = replication_state_of(world, id);
    const struct message alive = copy_message(COPY_KEEPALIVE, FRAME_BYTES);
    for (uint32_t i = 0; i < c->senders.count; i++) {
        struct sender *sender = sender_at(world, c, i);
        if (sender->state == SENDER_FREE)
            continue;
        if (world->now_ns - sender->heard_ns >= TIMEOUT_NS) {
            copy_log(world, id, "LOG:  terminating walsender process due to replication timeout",
                     "[Note] Stop binlog_dump to replica {0}", sender->name);
            sender_lost(world, id, sender);
        } else if (world->now_ns - sender->said_ns >= TIMEOUT_NS / 2) {
            sender->said_ns = world->now_ns;
            tcp_send(world, sender->socket, id, &alive);
        }
    }
}

bool replication_delays_shutdown(const struct world *world, uint32_t id)
{
    const struct replication_state *c = replication_state_of(world, id);
    for (uint32_t i = 0; i < c->senders.count && is_postgres(world, id); i++) {
        const struct sender *sender = sender_at(world, c, i);
        if (sender->state == SENDER_STREAMING && sender->has[1] < sql_log_shippable(world, id))
            return true;
    }
    return false;
}

/* --- A standby connects ----------------------------------------------------------------------- */

static enum copy_refusal check_replication_start(const struct world *world, uint32_t id,
                                                 const struct copy_start *start)
{
    const struct sql *db = sql_of(world, id);
    if (!is_postgres(world, id) && !db->set.log_bin)
        return COPY_NO_BINLOG;
    if (start->lineage.system != replication_state_of(world, id)->lineage.system &&
        (start->count != 0 || db->log.records.count != 0))
        return COPY_FOREIGN;
    if (start->count > db->log.records.count ||
        (start->count != 0 && !same_commit(&start->last, sql_record(world, db, start->count))))
        return COPY_FORKED;
    return start->count + 1 < sql_log_oldest(world, id) ? COPY_REMOVED : COPY_FINE;
}

static bool needs_copy(const struct world *world, uint32_t id, const struct copy_start *start,
                       enum copy_refusal why)
{
    if (why == COPY_NO_BINLOG)
        return false;
    if (why == COPY_FOREIGN && start->count == 0)
        return true;
    return start->anew ||
           (why != COPY_FINE && why != COPY_FOREIGN &&
            start->lineage.loaded_ns < replication_state_of(world, id)->lineage.loaded_ns);
}

static void stream_begin(struct world *world, uint32_t id, struct sender *sender, uint32_t count)
{
    struct replication_state *c = replication_state_of(world, id);
    const struct sql *db = sql_of(world, id);
    struct message answer = copy_message(COPY_STREAMS, FRAME_BYTES);
    lineage_add(world, id, &answer);
    tcp_send(world, sender->socket, id, &answer);
    sender->state = SENDER_CATCHUP;
    sender->sent = count;
    sender->slot = slot_of_standby(c, sender->name);
    trace(world, id, TRACE_RESYNC_PARTIAL, sender->peer, db->log.end - sql_lsn(world, db, count));
    copy_log(world, id, NULL, "[Note] Start binlog_dump to replica {0}", sender->name);
}

static void handle_replication_start(struct world *world, uint32_t id, struct sender *sender,
                                     const struct message *message)
{
    const struct copy_start *start = payload_of(world, message);
    if (start == NULL)
        return;
    enum copy_refusal why = check_replication_start(world, id, start);
    if (needs_copy(world, id, start, why)) {
        const struct tip tip = vault_keep(world, id, sql_log_shippable(world, id));
        sender->state = SENDER_BACKUP;
        sender->line = tip.line;
        sender->sent = tip.count;
        sender->bytes_left = sql_of(world, id)->tables.bytes + COPY_HEADER_BYTES;
        trace(world, id, TRACE_RESYNC_FULL, sender->peer, 0);
    } else if (why != COPY_FINE) {
        reject_standby(world, id, sender, why);
        return;
    } else {
        stream_begin(world, id, sender, start->count);
    }
    sender_send(world, id, sender);
    waits_changed(world, id);
}

/* Returns the index of a free sender, after closing any earlier connection of the same standby. */
static uint32_t allocate_sender(struct world *world, uint32_t id, uint32_t peer)
{
    struct replication_state *c = replication_state_of(world, id);
    uint32_t position = c->senders.count;
    for (uint32_t i = c->senders.count; i-- > 0;) {
        struct sender *sender = sender_at(world, c, i);
        if (sender->peer == peer)
            sender_close(world, id, sender);
        if (sender->state == SENDER_FREE)
            position = i;
    }
    if (position == c->senders.count)
        vector_push(&world->region, &c->senders, sizeof(struct sender));
    return position;
}

void replication_accept(struct world *world, uint32_t id, uint32_t socket,
                        const struct message *first)
{
    struct replication_state *c = replication_state_of(world, id);
    uint32_t peer = tcp_peer(world, socket, id);
    bool accepts = c->running && sql_of(world, id)->phase == SQL_UP && first->type == COPY_START &&
                   component_is_process(world, peer);
    uint32_t i = accepts ? allocate_sender(world, id, peer) : c->senders.count;
    if (i == c->senders.count) {
        tcp_close(world, socket, id);
        return;
    }
    struct sender *sender = sender_at(world, c, i);
    *sender = (struct sender){
        .socket = socket, .peer = peer, .heard_ns = world->now_ns, .said_ns = world->now_ns};
    text_add(&TEXT(sender->name), component_at(world, peer)->name);
    tcp_set_cookie(world, socket, id, COPY_COOKIE | (i + 1));
    tcp_set_option(world, socket, id, TCP_OPTION_NODELAY, 1);
    handle_replication_start(world, id, sender, first);
}

/* --- Status messages from the standby --------------------------------------------------------- */

static void handle_standby_status(struct world *world, uint32_t id, struct sender *sender,
                                  const struct message *status)
{
    struct replication_state *c = replication_state_of(world, id);
    if (sender->state < SENDER_CATCHUP)
        return;
    sender->has[0] = status->wal.written;
    sender->has[1] = status->wal.synced;
    sender->has[2] = status->wal.applied;
    if (sender->slot != 0) {
        c->slots[sender->slot - 1].lsn = sql_lsn(world, sql_of(world, id), status->wal.synced);
        c->slots[sender->slot - 1].lost = 0;
    }
    waits_standby_progressed(world, id);
}

void senders_socket(struct world *world, uint32_t id, uint32_t i, enum socket_event what)
{
    struct sender *sender = sender_at(world, replication_state_of(world, id), i);
    struct message message;
    if (what == SOCKET_RESET)
        sender->socket = 0;
    if (what == SOCKET_RESET || what == SOCKET_CLOSED)
        sender_lost(world, id, sender);
    else if (what == SOCKET_WRITABLE)
        sender_send(world, id, sender);
    while (what == SOCKET_READABLE && sender->socket != 0 &&
           tcp_receive(world, sender->socket, id, &message)) {
        sender->heard_ns = world->now_ns;
        if (message.type == COPY_STATUS)
            handle_standby_status(world, id, sender, &message);
    }
}
