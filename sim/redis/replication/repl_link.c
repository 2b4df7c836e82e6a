/*
 * A replica and its master: connect, handshake, PSYNC, and the stream that follows.
 *
 * connectWithMaster, syncWithMaster, slaveTryPartialResynchronization,
 * replicationHandleMasterDisconnection of Redis 7.0 (replication.c).
 */
#include "sim/net/connector.h"
#include "sim/net/bus_message.h"
#include "sim/net/failure.h"
#include "sim/net/protocol.h"
#include "sim/redis/server_log.h"
#include "sim/redis/store_state.h"

#define PSYNC_LATER "Master is currently unable to PSYNC but should be in the future"

bool repl_is_link(const struct world *world, uint32_t id, uint32_t connection)
{
    return connection != 0 && repl_of(world, id)->link == connection;
}

static void open_link(struct world *world, uint32_t id)
{
    struct repl *repl = repl_of(world, id);
    repl->heard_s = clock_s(world);
    /* A replica of itself refuses its own PSYNC, because it has no link to a master. */
    if (repl->master == id) {
        redis_log_notice(world, id, "%s", PSYNC_LATER);
        return;
    }
    repl->state = LINK_CONNECTING;
    repl->link = component_at(world, repl->master)->kind == KIND_STORE
                     ? connector_connect(world, id, repl->master)
                     : 0;
    if (repl->link == 0)
        repl->state = LINK_CONNECT;
}

void repl_connect(struct world *world, uint32_t id)
{
    redis_log_notice(world, id, "Connecting to MASTER %s",
                     REPL_ADDRESS(world, repl_of(world, id)->master));
    open_link(world, id);
}

static void ask(struct world *world, uint32_t id, enum resp_type type, uint64_t replid,
                uint64_t offset)
{
    bool takes =
        type == RESP_PSYNC && store_at(world, id)->tools.takeover.state == TAKEOVER_RUNNING;
    const struct message message = {.bytes = resp_request_bytes(type, offset, 0),
                                    .type = (uint16_t)type,
                                    .flags = takes, /* PSYNC ... FAILOVER */
                                    .sync = {replid, offset}};
    tcp_send(world, repl_of(world, id)->link, id, &message);
}

/* --- the link goes ---------------------------------------------------------------------------- */

/* Applies the commands that were already read, and forgets the socket without closing it. */
static void detach_link(struct world *world, uint32_t id)
{
    struct repl *repl = repl_of(world, id);
    if (repl->state == LINK_CONNECTED)
        loop_run_link(world, id);
    loop_forget(world, id, repl->link);
    repl->link = 0;
}

void repl_link_close(struct world *world, uint32_t id)
{
    struct repl *repl = repl_of(world, id);
    const uint32_t link = repl->link;
    if (link != 0) {
        detach_link(world, id);
        tcp_close(world, link, id);
    }
    repl_transfer_forget(world, id);
    if (repl->state == LINK_CONNECTED) {
        redis_log_warning(world, id, "Connection with master lost.");
        trace(world, id, TRACE_LINK_LOST, repl->master, 0);
        repl->cached = 1;
        repl->cached_id = repl->replid;
        repl->cached_offset = repl->offset;
        repl->down_since_s = clock_s(world) + 1;
    }
    repl->state = repl->master == 0 ? LINK_NONE : LINK_CONNECT;
}

void repl_reconnect(struct world *world, uint32_t id)
{
    const struct repl *repl = repl_of(world, id);
    const char *suffix = repl->state == LINK_CONNECTED ? "" : " after failure";
    repl_link_close(world, id);
    redis_log_notice(world, id, "Reconnecting to MASTER %s%s", REPL_ADDRESS(world, repl->master),
                     suffix);
    open_link(world, id);
}

static void handle_disconnect(struct world *world, uint32_t id, const char *reason)
{
    switch ((enum link_state)repl_of(world, id)->state) {
    case LINK_SYNCING: /* The snapshot is complete, so Redis loads it before it notices. */
        break;
    case LINK_TRANSFER:
        redis_log_warning(world, id, "I/O error trying to sync with MASTER: %s", reason);
        repl_reconnect(world, id);
        break;
    case LINK_CONNECTED: /* A second later, the backlog may no longer have its offset. */
        repl_reconnect(world, id);
        break;
    default:
        repl_link_close(world, id);
        break;
    }
}

/* Without a free port, connect() itself fails, so Redis never waits for the socket. */
static void repl_log_connect_error(struct world *world, uint32_t id, enum tcp_failure failure)
{
    if (failure == TCP_NO_PORT)
        redis_log_warning(world, id, "Unable to connect to MASTER: %s", failure_strerror(failure));
    else
        redis_log_warning(world, id, "Error condition on socket for SYNC: %s",
                          failure_strerror(failure));
}

void repl_link_socket(struct world *world, uint32_t id, enum socket_event what)
{
    struct repl *repl = repl_of(world, id);
    uint32_t link = repl->link;
    switch (what) {
    case SOCKET_CONNECTED:
        redis_log_notice(world, id, "Non blocking connect for SYNC fired the event.");
        repl->heard_s = clock_s(world);
        repl->state = LINK_PING;
        ask(world, id, RESP_PING, 0, 0);
        break;
    case SOCKET_FAILED:
        repl_log_connect_error(world, id, tcp_failure(world, link));
        detach_link(world, id);
        repl_link_close(world, id);
        break;
    case SOCKET_CLOSED:
    case SOCKET_RESET:
        loop_run_link(world,
                      id); /* Redis handles the data before it reads the end of the stream. */
        if (repl->link != link)
            break;
        detach_link(world, id);
        if (what == SOCKET_RESET) {
            handle_disconnect(world, id, failure_strerror(tcp_failure(world, link)));
            break;
        }
        tcp_close(world, link, id);
        handle_disconnect(world, id, "connection lost");
        break;
    default:
        break;
    }
}

/* --- handshake -------------------------------------------------------------------------------- */

static void psync_ask(struct world *world, uint32_t id)
{
    struct repl *repl = repl_of(world, id);
    repl->state = LINK_PSYNC;
    redis_log_notice(world, id, "%s",
                     repl->cached != 0
                         ? "Trying a partial resynchronization."
                         : "Partial resynchronization not possible (no cached master)");
    ask(world, id, RESP_PSYNC, repl->cached != 0 ? repl->cached_id : 0,
        repl->cached != 0 ? repl->cached_offset : UINT64_MAX);
}

/* PING's answer, then the two of REPLCONF. */
static void handshake_heard(struct world *world, uint32_t id, const struct message *message)
{
    struct repl *repl = repl_of(world, id);
    if (message->type != RESP_OK) {
        redis_log_warning(world, id, "Error reply to PING from master: '%s'",
                          message_row_of(message)->wire);
        repl_link_close(world, id);
        return;
    }
    if (repl->state == LINK_PING) {
        redis_log_notice(world, id, "Master replied to PING, replication can continue...");
        repl->state = LINK_REPLCONF;
        repl->oks = 2;
        ask(world, id, RESP_REPLCONF, 0, 0);
        ask(world, id, RESP_REPLCONF, 1, 0);
    } else if (--repl->oks == 0) {
        psync_ask(world, id);
    }
}

/* The master goes on from where the stream stopped; its id may be a new one. */
static void continued(struct world *world, uint32_t id, uint64_t replid)
{
    struct repl *repl = repl_of(world, id);
    redis_log_notice(world, id, "Successful partial resynchronization with master.");
    if (replid != repl->cached_id) {
        repl->replid2 = repl->cached_id;
        repl->second_offset = repl->offset;
        repl_drop_all(world, id);
    }
    repl->replid = replid;
    repl->cached = 0;
    repl->state = LINK_CONNECTED;
    repl_join(world, id, repl->master); /* its master may copy another by now */
    repl->down_since_s = 0;
    repl_backlog_open(world, id);
    trace(world, id, TRACE_LINK_UP, repl->master, repl->offset);
}

static void psync_heard(struct world *world, uint32_t id, const struct message *message)
{
    switch ((enum resp_type)message->type) {
    case RESP_CONTINUE:
        continued(world, id, message->sync.replid);
        takeover_answered(world, id, true);
        break;
    case RESP_FULLRESYNC:
        redis_log_notice(world, id, "Full resync from master");
        if (!repl_transfer_begin(world, id, message))
            repl_link_close(world, id);
        takeover_answered(world, id, true);
        break;
    case RESP_NEWLINE:
        break;
    default:
        redis_log_notice(world, id, "%s", PSYNC_LATER);
        repl_link_close(world, id);
        takeover_answered(world, id, false);
        break;
    }
}

/* --- the stream ------------------------------------------------------------------------------- */

void repl_send_ack(struct world *world, uint32_t id)
{
    ask(world, id, RESP_ACK, 0, repl_of(world, id)->offset);
}

/* processCommand: what the master orders is not refused, so a replica that cannot keep it ends. */
static bool cannot_write(const struct world *world, uint32_t id)
{
    return (store_at(world, id)->wants & WANT_PANIC) != 0 ||
           (parameter_get(world, id, STORE_IGNORE_DISK_ERRORS) == 0 &&
            store_denies(world, id) == RESP_MISCONF);
}

/* For INFO commandstats: the journal tells the command only of strings and deletions. */
static void stream_count(struct world *world, uint32_t id, unsigned op)
{
    static const uint8_t types[] = {[OP_SET] = RESP_SET,
                                    [OP_INCR] = RESP_INCR,
                                    [OP_DEL] = RESP_DEL,
                                    [OP_EXPIRED] = RESP_DEL,
                                    [OP_EVICT] = RESP_DEL};
    store_at(world, id)->tools.calls.heard[op < sizeof types ? types[op] : RESP_NONE]++;
}

static void stream_heard(struct world *world, uint32_t id, const struct message *message)
{
    static const uint32_t kinds[] = {[RESP_COMMAND - RESP_COMMAND] = REPL_COMMAND,
                                     [RESP_SELECT - RESP_COMMAND] = REPL_SELECT,
                                     [RESP_STREAM_PING - RESP_COMMAND] = REPL_PING,
                                     [RESP_GETACK - RESP_COMMAND] = REPL_GETACK,
                                     [RESP_STREAM_PUBLISH - RESP_COMMAND] = REPL_PUBLISH,
                                     [RESP_STREAM_POST - RESP_COMMAND] = REPL_POST};
    if (message->type < RESP_COMMAND || message->type > RESP_STREAM_POST)
        return;
    ref post = bus_message_of(message);
    const struct repl_item item = {.from = post != 0 ? post : (uint32_t)message->stream.first,
                                   .to = (uint32_t)message->stream.last,
                                   .bytes = message->bytes,
                                   .kind = kinds[message->type - RESP_COMMAND]};
    if (item.kind == REPL_COMMAND && cannot_write(world, id)) {
        store_at(world, id)->wants |= WANT_PANIC;
        return;
    }
    if (item.kind == REPL_COMMAND) {
        uint32_t writer = journal_entry(world, item.to)->writer;
        stream_count(world, id, journal_entry(world, item.from)->op);
        for (uint32_t p = item.from; p <= item.to; p++)
            if (journal_entry(world, p)->writer == writer)
                change_take(world, id, p);
    }
    if (item.kind == REPL_PING)
        store_at(world, id)->tools.calls.heard[RESP_PING]++;
    if (item.kind == REPL_POST)
        pubsub_deliver_local(world, id, post);
    if (item.kind == REPL_GETACK)
        repl_send_ack(world, id);
    repl_push(world, id, &item);
}

void repl_link_message(struct world *world, uint32_t id, const struct message *message)
{
    struct repl *repl = repl_of(world, id);
    repl->heard_s = clock_s(world);
    switch ((enum link_state)repl->state) {
    case LINK_PING:
    case LINK_REPLCONF:
        handshake_heard(world, id, message);
        break;
    case LINK_PSYNC:
        psync_heard(world, id, message);
        break;
    case LINK_TRANSFER:
        repl_transfer_piece(world, id, message);
        break;
    case LINK_CONNECTED:
        stream_heard(world, id, message);
        break;
    default:
        break;
    }
}
