/*
 * Reports the state of replication: the lag, the rows of the status views, and the names of the
 * messages.
 */
#include "sim/sql/replica_state.h"

uint32_t replication_replica_count(const struct world *world, uint32_t id)
{
    const struct replication_state *state = replication_state_of(world, id);
    uint32_t count = 0;
    for (uint32_t i = 0; i < state->senders.count; i++)
        count += sender_at(world, state, i)->state >= SENDER_CATCHUP;
    return count;
}

/* Returns the size and age of the records after `position`, up to `end`. */
static struct replication_lag lag_after_position(const struct world *world, const struct sql *db,
                                                 uint32_t position, uint32_t end)
{
    if (position >= end)
        return (struct replication_lag){0};
    return (struct replication_lag){sql_lsn(world, db, end) - sql_lsn(world, db, position),
                                    world->now_ns - sql_record(world, db, position + 1)->time_ns};
}

static struct replication_lag lag_of(const struct world *world, uint32_t standby, uint32_t source)
{
    const struct sql *standby_db = sql_of(world, standby), *source_db = sql_of(world, source);
    uint32_t end = backup_visible_position(world, source), low = 0;
    uint32_t high = sql_source_position(world, standby_db, backup_visible_position(world, standby));
    if (sql_log_shippable(world, source) > end)
        end = sql_log_shippable(world, source);
    if (high > end)
        high = end;
    while (low < high) {
        uint32_t middle = high - (high - low) / 2;
        const struct sql_record record = sql_source_record(world, standby_db, middle);
        if (same_commit(&record, sql_record(world, source_db, middle)))
            low = middle;
        else
            high = middle - 1;
    }
    return lag_after_position(world, source_db, low, end);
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

static const char *sync_state(const struct world *world, const struct replication_state *state,
                              uint32_t i)
{
    if (sender_at(world, state, i)->priority == 0)
        return "async";
    if (!sender_is_synchronous(world, state, i))
        return "potential";
    return state->waits.is_quorum ? "quorum" : "sync";
}

bool replication_replica_row(const struct world *world, uint32_t id, uint32_t i,
                             struct replica_row *row)
{
    static const char *const states[] = {"", "backup", "catchup", "streaming"};
    const struct replication_state *state = replication_state_of(world, id);
    const struct sql *db = sql_of(world, id);
    for (uint32_t at = 0; at < state->senders.count; at++) {
        const struct sender *sender = sender_at(world, state, at);
        if (sender->state == SENDER_FREE || !component_is_process(world, sender->peer) || i-- != 0)
            continue;
        *row = (struct replica_row){
            .component = sender->peer,
            .priority = sender->priority,
            .state = states[sender->state],
            .sync_state = sync_state(world, state, at),
            .sent_lsn = sql_lsn(world, db, sender->sent),
            .write_lsn = sql_lsn(world, db, sender->positions[0]),
            .flush_lsn = sql_lsn(world, db, sender->positions[1]),
            .replay_lsn = sql_lsn(world, db, sender->positions[2]),
            .replay_lag_ns =
                lag_after_position(world, db, sender->positions[2], sender->sent).time_ns};
        return true;
    }
    return false;
}

bool replication_receiver_row(const struct world *world, uint32_t id, struct receiver_row *row)
{
    const struct receiver *receiver = &replication_state_of(world, id)->receiver;
    const struct sql *db = sql_of(world, id);
    const struct replication_state *state = replication_state_of(world, id);
    struct sql_record received, last_replayed = {0};
    if (!db->replication.standby)
        return false;
    const uint32_t replayed = sql_source_position(world, db, db->log.replayed);
    const bool is_behind = replayed < relay_received(world, id, &received);
    if (replayed != 0)
        last_replayed = sql_source_record(world, db, replayed);
    *row = (struct receiver_row){
        .source = replication_source(world, id),
        .streaming = receiver->is_streaming != 0,
        .stopped =
            receiver->stopped || (receiver->refusal != REPL_NOT_REFUSED && !is_postgres(world, id)),
        .applying = !state->replay.stopped,
        .error = receiver_error(world, id),
        .received_lsn =
            is_postgres(world, id) ? sql_lsn(world, db, db->log.wal.synced) : received.end,
        .replayed_lsn = last_replayed.end,
        .replayed_ns = last_replayed.time_ns};
    if (is_behind && state->relay.records.count != 0 && replayed >= state->relay.base)
        row->behind_ns = world->now_ns - relay_record(world, &state->relay, replayed + 1)->time_ns;
    apply_append_error(&TEXT(row->apply_error), world, id);
    return true;
}

static void append_position_range(struct text *text, const struct message *message)
{
    text_printf(text, " %u..%u", message->wal.first, message->wal.last);
}

#define ROW(type, name, way, more) [(type) & 0xff] = {name, way, more, NULL, NULL}
static const struct message_row rows[] = {
    ROW(REPL_MSG_START, "START_REPLICATION", MESSAGE_IS_REQUEST, NULL),
    ROW(REPL_MSG_STREAMING, "Streaming", MESSAGE_IS_RESPONSE, NULL),
    ROW(REPL_MSG_REFUSED, "ERROR", MESSAGE_IS_RESPONSE, NULL),
    ROW(REPL_MSG_CHUNK, "Base backup", MESSAGE_IS_RESPONSE, NULL),
    ROW(REPL_MSG_LAST_CHUNK, "Base backup ends", MESSAGE_IS_RESPONSE, NULL),
    ROW(REPL_MSG_RECORDS, "Log", MESSAGE_IS_RESPONSE, append_position_range),
    ROW(REPL_MSG_STATUS, "Standby status", MESSAGE_IS_REQUEST, NULL),
    ROW(REPL_MSG_KEEPALIVE, "Keepalive", MESSAGE_IS_RESPONSE, NULL),
};

const struct protocol sql_replication_protocol = {PROTOCOL_OF(KIND_MYSQL), false,
                                                  sizeof rows / sizeof rows[0], rows};
