/*
 * Reports the state of replication: the lag, the rows of the status views, and the names of the
 * messages.
 */
#include "sim/sql/replica_state.h"

uint32_t replication_replicas(const struct world *world, uint32_t id)
{
    const struct replication_state *c = replication_state_of(world, id);
    uint32_t count = 0;
    for (uint32_t i = 0; i < c->senders.count; i++)
        count += sender_at(world, c, i)->state >= SENDER_CATCHUP;
    return count;
}

/* Returns the size and age of the records after `position`, up to `end`. */
static struct replication_lag lag_after_position(const struct world *world, const struct sql *db,
                                                 uint32_t has, uint32_t end)
{
    if (has >= end)
        return (struct replication_lag){0};
    return (struct replication_lag){sql_lsn(world, db, end) - sql_lsn(world, db, has),
                                    world->now_ns - sql_record(world, db, has + 1)->time_ns};
}

static struct replication_lag lag_of(const struct world *world, uint32_t standby, uint32_t source)
{
    const struct sql *own = sql_of(world, standby), *other = sql_of(world, source);
    uint32_t end = backup_visible_position(world, source), low = 0;
    uint32_t high = sql_source_position(world, own, backup_visible_position(world, standby));
    if (sql_log_shippable(world, source) > end)
        end = sql_log_shippable(world, source);
    if (high > end)
        high = end;
    while (low < high) {
        uint32_t middle = high - (high - low) / 2;
        const struct sql_record record = sql_source_record(world, own, middle);
        if (same_commit(&record, sql_record(world, other, middle)))
            low = middle;
        else
            high = middle - 1;
    }
    return lag_after_position(world, other, low, end);
}

struct replication_lag replication_lag(const struct world *world, uint32_t id)
{
    enum kind_id kind = (enum kind_id)component_at(world, id)->kind;
    uint32_t source = replication_source(world, id);
    struct replication_lag worst = {0};
    if (source != 0)
        return lag_of(world, id, source);
    for (uint32_t other = 0; (other = component_next(world, other, kind)) != 0;) {
        if (replication_source(world, other) != id)
            continue;
        const struct replication_lag lag = lag_of(world, other, id);
        if (lag.bytes > worst.bytes)
            worst = lag;
    }
    return worst;
}

static const char *sync_state(const struct world *world, const struct replication_state *c,
                              uint32_t i)
{
    if (sender_at(world, c, i)->priority == 0)
        return "async";
    if (!waits_is_sync(world, c, i))
        return "potential";
    return c->waits.any ? "quorum" : "sync";
}

bool replication_row(const struct world *world, uint32_t id, uint32_t i, struct replica_row *row)
{
    static const char *const states[] = {"", "backup", "catchup", "streaming"};
    const struct replication_state *c = replication_state_of(world, id);
    const struct sql *db = sql_of(world, id);
    for (uint32_t at = 0; at < c->senders.count; at++) {
        const struct sender *sender = sender_at(world, c, at);
        if (sender->state == SENDER_FREE || !component_is_process(world, sender->peer) || i-- != 0)
            continue;
        *row = (struct replica_row){
            .component = sender->peer,
            .priority = sender->priority,
            .state = states[sender->state],
            .sync_state = sync_state(world, c, at),
            .sent_lsn = sql_lsn(world, db, sender->sent),
            .write_lsn = sql_lsn(world, db, sender->has[0]),
            .flush_lsn = sql_lsn(world, db, sender->has[1]),
            .replay_lsn = sql_lsn(world, db, sender->has[2]),
            .replay_lag_ns = lag_after_position(world, db, sender->has[2], sender->sent).time_ns};
        return true;
    }
    return false;
}

bool replication_receiver(const struct world *world, uint32_t id, struct receiver_row *row)
{
    const struct receiver *r = &replication_state_of(world, id)->receiver;
    const struct sql *db = sql_of(world, id);
    const struct replication_state *c = replication_state_of(world, id);
    struct sql_record received, shown = {0};
    if (!db->replication.standby)
        return false;
    const uint32_t replayed = sql_source_position(world, db, db->log.replayed);
    const bool behind = replayed < relay_received(world, id, &received);
    if (replayed != 0)
        shown = sql_source_record(world, db, replayed);
    *row = (struct receiver_row){
        .source = replication_source(world, id),
        .streaming = r->streams != 0,
        .stopped = r->stopped || (r->refusal != COPY_FINE && !is_postgres(world, id)),
        .applying = !c->replay.stopped,
        .error = receiver_error(world, id),
        .received_lsn =
            is_postgres(world, id) ? sql_lsn(world, db, db->log.wal.synced) : received.end,
        .replayed_lsn = shown.end,
        .replayed_ns = shown.time_ns};
    if (behind && c->relay.records.count != 0 && replayed >= c->relay.base)
        row->behind_ns = world->now_ns - relay_record(world, &c->relay, replayed + 1)->time_ns;
    apply_error_add(&TEXT(row->apply_error), world, id);
    return true;
}

static void append_position_range(struct text *text, const struct message *message)
{
    text_printf(text, " %u..%u", message->wal.first, message->wal.last);
}

#define ROW(type, name, way, more) [(type)&0xff] = {name, way, more, NULL, NULL}
static const struct message_row rows[] = {
    ROW(COPY_START, "START_REPLICATION", MESSAGE_IS_REQUEST, NULL),
    ROW(COPY_STREAMS, "Streaming", MESSAGE_IS_RESPONSE, NULL),
    ROW(COPY_REFUSED, "ERROR", MESSAGE_IS_RESPONSE, NULL),
    ROW(COPY_PIECE, "Base backup", MESSAGE_IS_RESPONSE, NULL),
    ROW(COPY_LAST_PIECE, "Base backup ends", MESSAGE_IS_RESPONSE, NULL),
    ROW(COPY_RECORDS, "Log", MESSAGE_IS_RESPONSE, append_position_range),
    ROW(COPY_STATUS, "Standby status", MESSAGE_IS_REQUEST, NULL),
    ROW(COPY_KEEPALIVE, "Keepalive", MESSAGE_IS_RESPONSE, NULL),
};

const struct protocol sql_copy_protocol = {PROTOCOL_OF(KIND_MYSQL), false,
                                           sizeof rows / sizeof rows[0], rows};
