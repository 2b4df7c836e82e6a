/*
 * Manages the relay log of a MySQL replica, which holds what the replica has received but not
 * durably committed. It is never fsynced. Log positions in this file are the source's.
 */
#include "sim/sql/replica_state.h"

#include "sim/machine/machine.h"

#define RELAY_FILE      "relay-bin"
#define RELAY_MAX_BYTES (1ull << 30) /* max_relay_log_size */

uint32_t relay_committed(const struct world *world, uint32_t id)
{
    const struct sql *db = sql_of(world, id);
    return sql_source_position(world, db, db->log.records.count);
}

uint32_t relay_received(const struct world *world, uint32_t id, struct sql_record *last)
{
    const struct relay *relay = &replication_state_of(world, id)->relay;
    const uint32_t count = relay->records.count;
    const uint32_t position = count != 0 ? relay->base + count : relay_committed(world, id);
    if (last != NULL)
        *last = count != 0      ? *relay_record(world, relay, position)
                : position != 0 ? sql_source_record(world, sql_of(world, id), position)
                                : (struct sql_record){0};
    return position;
}

uint32_t replication_received_position(const struct world *world, uint32_t id, uint32_t source)
{
    const struct sql *db = sql_of(world, source);
    struct sql_record last;
    const uint32_t position = relay_received(world, id, &last);
    const bool matches = position != 0 && position <= db->log.records.count &&
                         same_commit(&last, sql_record(world, db, position));
    return matches ? position : 0;
}

bool relay_append(struct world *world, uint32_t id, const struct sql_record *records,
                  uint32_t count)
{
    struct relay *relay = &replication_state_of(world, id)->relay;
    uint64_t written, bytes = 0;
    uint32_t file = file_find(world, id, RELAY_FILE);
    for (uint32_t i = 0; i < count; i++)
        bytes += records[i].bytes;
    file = file != 0 ? file : file_add(world, id, RELAY_FILE);
    if (file == 0 || file_append(world, file, bytes, &written) != FILE_OK) {
        if (file != 0)
            file_truncate(world, file, relay->file_bytes);
        return false;
    }
    relay->file_bytes += bytes;
    if (relay->records.count == 0)
        relay->base = relay->parsed = relay->dispatched = relay_committed(world, id);
    for (uint32_t i = 0; i < count; i++) {
        struct sql_record *copy = vector_push(&world->region, &relay->records, sizeof *copy);
        if (copy == NULL)
            return false;
        *copy = records[i];
        sql_ledger_record_relay(world, id, copy->write, LOST_CAUSES);
    }
    return true;
}

void relay_purge(struct world *world, uint32_t id)
{
    struct relay *relay = &replication_state_of(world, id)->relay;
    const struct sql *db = sql_of(world, id);
    if (relay->records.count == 0)
        return;
    const uint32_t durable = sql_log_durable(world, id);
    const uint32_t position =
        sql_source_position(world, db, durable < db->log.replayed ? durable : db->log.replayed);
    if (position <= relay->base || position - relay->base < relay->records.count / 2)
        return;
    const uint32_t purged = position - relay->base, remaining = relay->records.count - purged;
    struct sql_record *first = relay_record(world, relay, relay->base + 1);
    memmove(first, first + purged, remaining * sizeof *first);
    memset(first + remaining, 0, purged * sizeof *first);
    relay->base = position;
    relay->records.count = remaining;
    if (relay->file_bytes >= RELAY_MAX_BYTES) {
        relay->file_bytes =
            remaining != 0 ? first[remaining - 1].end - first->end + first->bytes : 0;
        file_truncate(world, file_find(world, id, RELAY_FILE), relay->file_bytes);
    }
}

void replication_on_log_truncate(struct world *world, uint32_t id, enum ledger_cause cause)
{
    if (sql_of(world, id)->replication.state == 0 || is_postgres(world, id))
        return;
    struct relay *relay = &replication_state_of(world, id)->relay;
    const uint32_t file = file_find(world, id, RELAY_FILE), committed = relay_committed(world, id);
    uint64_t surviving_bytes = cause == LOST_KILL || cause == LOST_SHUTDOWN ? relay->file_bytes : 0;
    if (cause == LOST_POWER && file != 0)
        surviving_bytes = file_at(world, file)->durable;
    while (relay->records.count != 0) {
        const uint32_t position = relay->base + relay->records.count;
        struct sql_record *last = relay_record(world, relay, position);
        if (relay->file_bytes <= surviving_bytes && (last->flags & RECORD_ENDS_TRANSACTION) != 0 &&
            committed >= relay->base && position > committed)
            break;
        sql_ledger_record_relay(world, id, last->write, cause);
        relay->file_bytes -= last->bytes;
        *last = (struct sql_record){0};
        relay->records.count--;
    }
    /* The transactions that the crash rolled back are applied again after the restart. */
    for (uint32_t i = 0; i < relay->records.count; i++) {
        struct sql_record *record = relay_record(world, relay, relay->base + i + 1);
        record->flags &= RECORD_ENDS_TRANSACTION;
        sql_ledger_record_relay(world, id, record->write, LOST_CAUSES);
    }
    relay->parsed = relay->dispatched = committed;
    if (relay->records.count == 0) {
        vector_clear(&world->region, &relay->records);
        *relay = (struct relay){0};
    }
    if (file != 0 && relay->records.count == 0)
        file_remove(world, file);
    else if (file != 0)
        file_truncate(world, file, relay->file_bytes);
}
