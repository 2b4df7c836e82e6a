/*
 * Implements replication slots, and computes how much old log the slots, the archiver and base
 * backups retain.
 */
#include "sim/engine/minmax.h"
#include "sim/sql/replica_state.h"

uint32_t slot_of_standby(const struct replication_state *state, const char *name)
{
    for (uint32_t i = 0; i < REPLICATION_SLOTS_MAX; i++)
        if (*state->slots[i].name != 0 && text_same_key(state->slots[i].name, name))
            return i + 1;
    return 0;
}

static bool is_active(const struct world *world, const struct replication_state *state,
                      uint32_t slot)
{
    for (uint32_t i = 0; i < state->senders.count; i++)
        if (sender_at(world, state, i)->slot == slot)
            return true;
    return false;
}

enum slot_result replication_slot_create(struct world *world, uint32_t id, const char *name)
{
    struct replication_state *state = replication_state_of(world, id);
    size_t length = 0;
    while (name[length] != 0 && strchr("abcdefghijklmnopqrstuvwxyz0123456789_", name[length]))
        length++;
    if (length == 0 || length >= SLOT_NAME_BYTES || name[length] != 0)
        return SLOT_BAD_NAME;
    if (slot_of_standby(state, name) != 0)
        return SLOT_EXISTS;
    uint32_t i = 0;
    while (i < REPLICATION_SLOTS_MAX && *state->slots[i].name != 0)
        i++;
    if (i == REPLICATION_SLOTS_MAX)
        return SLOT_ALL_USED;
    state->slots[i].lsn = sql_of(world, id)->log.end;
    text_add(&TEXT(state->slots[i].name), name);
    for (uint32_t j = 0; j < state->senders.count; j++)
        if (sender_at(world, state, j)->state >= SENDER_CATCHUP)
            sender_at(world, state, j)->slot =
                slot_of_standby(state, sender_at(world, state, j)->name);
    return SLOT_OK;
}

enum slot_result replication_slot_drop(struct world *world, uint32_t id, const char *name)
{
    struct replication_state *state = replication_state_of(world, id);
    uint32_t slot = slot_of_standby(state, name);
    if (slot == 0)
        return SLOT_UNKNOWN;
    if (is_active(world, state, slot))
        return SLOT_ACTIVE;
    state->slots[slot - 1] = (struct slot){0};
    return SLOT_OK;
}

static uint64_t log_bytes_after(const struct sql *db, uint64_t lsn)
{
    return lsn < db->log.end ? db->log.end - lsn : 0;
}

static uint64_t slot_retained_bytes(const struct sql *db, const struct slot *slot)
{
    uint64_t bytes = *slot->name == 0 || slot->lost ? 0 : log_bytes_after(db, slot->lsn);
    return bytes < db->settings.slot_keep_bytes ? bytes : db->settings.slot_keep_bytes;
}

static bool is_removed(const struct world *world, uint32_t id, const struct slot *slot)
{
    return slot->lsn < sql_lsn(world, sql_of(world, id), sql_log_oldest(world, id) - 1);
}

void slots_tick(struct world *world, uint32_t id)
{
    struct slot *slots = replication_state_of(world, id)->slots;
    for (uint32_t i = 0; i < REPLICATION_SLOTS_MAX; i++) {
        if (*slots[i].name == 0 || slots[i].lost || !is_removed(world, id, &slots[i]))
            continue;
        slots[i].lost = 1;
        replication_log(world, id,
                        "LOG:  invalidating slot \"{0}\" because its restart_lsn exceeds "
                        "max_slot_wal_keep_size",
                        NULL, slots[i].name);
    }
}

bool replication_slot_row(const struct world *world, uint32_t id, uint32_t i, struct slot_row *row)
{
    const struct replication_state *state = replication_state_of(world, id);
    const struct sql *db = sql_of(world, id);
    for (uint32_t at = 0; at < REPLICATION_SLOTS_MAX; at++) {
        const struct slot *slot = &state->slots[at];
        if (*slot->name == 0 || i-- != 0)
            continue;
        uint64_t bytes = log_bytes_after(db, slot->lsn);
        bool lost = slot->lost || is_removed(world, id, slot);
        *row = (struct slot_row){.name = slot->name,
                                 .wal_status = lost                                   ? "lost"
                                               : bytes > db->settings.slot_keep_bytes ? "unreserved"
                                               : bytes > db->settings.log_bytes       ? "extended"
                                                                                      : "reserved",
                                 .active = is_active(world, state, at + 1),
                                 .lost = lost,
                                 .restart_lsn = slot->lsn,
                                 .retained_bytes = lost ? 0 : slot_retained_bytes(db, slot)};
        return true;
    }
    return false;
}

uint64_t replication_slot_bytes(const struct world *world, uint32_t id)
{
    uint64_t bytes = 0;
    for (uint32_t i = 0; i < REPLICATION_SLOTS_MAX; i++)
        bytes = max_u64(bytes, slot_retained_bytes(sql_of(world, id),
                                                   &replication_state_of(world, id)->slots[i]));
    return bytes;
}

uint64_t replication_retained_bytes(const struct world *world, uint32_t id)
{
    const struct replication_state *state = replication_state_of(world, id);
    const struct sql *db = sql_of(world, id);
    uint64_t bytes = replication_slot_bytes(world, id);
    if (db->settings.archive_mode && !db->replication.standby)
        bytes = max_u64(bytes, log_bytes_after(db, state->archiver.lsn));
    /* pg_basebackup holds a slot for as long as it runs. */
    for (uint32_t i = 0; i < state->senders.count; i++)
        if (sender_at(world, state, i)->state == SENDER_BACKUP)
            bytes = max_u64(
                bytes, log_bytes_after(db, sql_lsn(world, db, sender_at(world, state, i)->sent)));
    return bytes;
}
