/*
 * The log of a quorum queue node: the shared commands and their storage on disk.
 *
 * New entries go to a write-ahead log, and also stay in memory until that file is full. A new file
 * is then started, and the entries that no snapshot covers are copied to segments, which later
 * snapshots delete one by one (ra_log_wal.erl, ra_log_segment_writer.erl).
 */
#include "sim/machine/machine.h"
#include "sim/rabbitmq/broker.h"

#define RECORD_BYTES       60u        /* The overhead besides a message's body. */
#define RAFT_WAL_MAX_BYTES 256000000u /* WAL_DEFAULT_MAX_SIZE_BYTES */
#define SEGMENT_ENTRIES    4096u      /* segment_max_entries */

/* --- Commands --------------------------------------------------------------------------------- */

/* Slot 0 is not a command. Its `write` is the head of the free list, and its `command_serial`
 * counts the commands created. */
struct raft_command *raft_command(const struct world *world, uint32_t command)
{
    return vector_at(&world->region, message_tracking_commands(world), command);
}

uint32_t raft_command_new(struct world *world, const struct raft_command *prototype)
{
    struct vector *commands = message_tracking_ensure_commands(world);
    if (commands == NULL ||
        (commands->count == 0 && vector_push(&world->region, commands, sizeof *prototype) == NULL))
        return 0;
    uint32_t command = raft_command(world, 0)->write;
    if (command != 0)
        raft_command(world, 0)->write = raft_command(world, command)->write;
    else if (vector_push(&world->region, commands, sizeof *prototype) != NULL)
        command = commands->count - 1;
    else
        return 0;
    *raft_command(world, command) = *prototype;
    raft_command(world, command)->command_serial = ++raft_command(world, 0)->command_serial;
    return command;
}

bool raft_command_is_live(const struct world *world, uint32_t command, uint32_t command_serial)
{
    return command != 0 && command < message_tracking_commands(world)->count &&
           raft_command(world, command)->refs != 0 &&
           raft_command(world, command)->command_serial == command_serial;
}

/* Drops a reference. After the last one, no node has the command or will propose it again, so an
 * unsettled message is lost. */
void raft_unref(struct world *world, uint32_t command, enum ledger_cause cause)
{
    struct raft_command *c = raft_command(world, command);
    if (--c->refs != 0)
        return;
    if (c->op == RAFT_ENQUEUE && c->settled == 0)
        message_tracking_drop(world, c->write, cause);
    *c = (struct raft_command){.write = raft_command(world, 0)->write};
    raft_command(world, 0)->write = command;
}

/* --- The log ---------------------------------------------------------------------------------- */

void raft_log_add(struct world *world, uint32_t id, uint32_t command, uint32_t term)
{
    struct raft *r = &broker_of(world, id)->raft;
    struct raft_command *c = raft_command(world, command);
    struct raft_slot *slot = vector_push(&world->region, &r->log, sizeof *slot);
    if (slot == NULL)
        return;
    *slot = (struct raft_slot){command, term};
    c->refs++;
    if (c->appended_ns == 0)
        c->appended_ns = world->now_ns;
}

void raft_log_truncate(struct world *world, uint32_t id, uint32_t last, enum ledger_cause cause)
{
    struct raft *r = &broker_of(world, id)->raft;
    while (raft_last_index(r) > last && r->log.count != 0) {
        struct raft_slot *slot = raft_slot(world, r, raft_last_index(r));
        uint32_t command = slot->command;
        *slot = (struct raft_slot){0};
        r->log.count--;
        raft_unref(world, command, cause);
    }
    r->written_index = r->written_index < last ? r->written_index : last;
    r->synced_index = r->synced_index < last ? r->synced_index : last;
    /* A power cut may have lost entries that other nodes have committed. */
    r->commit_index = r->commit_index < last ? r->commit_index : last;
    r->flushed_index = r->flushed_index < last ? r->flushed_index : last;
    r->old_wal_last_index = r->old_wal_last_index < last ? r->old_wal_last_index : last;
}

static void delete_released_segments(struct world *world, struct raft *r)
{
    uint32_t kept_count = 0;
    for (uint32_t i = 0; i < r->segments.count; i++) {
        const struct raft_segment segment =
            *(struct raft_segment *)vector_at(&world->region, &r->segments, i);
        if (segment.last <= r->snapshot_index)
            file_remove(world, segment.file);
        else
            *(struct raft_segment *)vector_at(&world->region, &r->segments, kept_count++) = segment;
    }
    while (r->segments.count > kept_count)
        *(struct raft_segment *)vector_at(&world->region, &r->segments, --r->segments.count) =
            (struct raft_segment){0};
}

void raft_log_release(struct world *world, uint32_t id, uint32_t index, uint32_t term)
{
    struct raft *r = &broker_of(world, id)->raft;
    uint32_t count = index - r->snapshot_index,
             remaining = count < r->log.count ? r->log.count - count : 0;
    /* Freed slots are zeroed. */
    struct raft_slot *slots = r->log.count == 0 ? NULL : vector_at(&world->region, &r->log, 0);
    count = r->log.count - remaining;
    for (uint32_t i = 0; i < count; i++)
        raft_unref(world, slots[i].command, LOST_BEHIND);
    if (slots != NULL) {
        memmove(slots, slots + count, remaining * sizeof *slots);
        memset(slots + remaining, 0, count * sizeof *slots);
    }
    r->log.count = remaining;
    r->snapshot_index = index;
    r->snapshot_term = term;
    delete_released_segments(world, r);
}

/* --- Files ------------------------------------------------------------------------------------ */

static uint64_t log_range_bytes(const struct world *world, const struct raft *r, uint32_t first,
                                uint32_t last)
{
    uint64_t bytes = 0;
    for (uint32_t i = first; i <= last; i++)
        bytes += RECORD_BYTES + raft_command(world, raft_slot(world, r, i)->command)->body_bytes;
    return bytes;
}

static uint32_t create_log_file(struct world *world, uint32_t id, const char *base_name,
                                uint64_t number)
{
    char path[48];
    struct text name = TEXT(path);
    index_file_name(world, id, &name, base_name, number);
    return file_create(world, id, path);
}

/* Deletes the old WAL file and frees its in-memory copy, once all of its entries are in segments
 * on disk. */
static void remove_old_wal_file(struct world *world, struct raft *r)
{
    file_remove(world, r->old_wal_file);
    r->flushed_index = r->old_wal_last_index;
    r->old_wal_file = r->old_wal_last_index = 0;
    r->old_table_bytes = 0;
}

/* Starts a new WAL file because the current one is full. */
static void roll_over_wal(struct world *world, uint32_t id)
{
    struct raft *r = &broker_of(world, id)->raft;
    r->old_wal_file = r->wal_file;
    r->old_wal_last_index = r->written_index;
    r->old_table_bytes = r->table_bytes;
    r->table_bytes = 0;
    r->wal_file = create_log_file(world, id, "wal-", 1 + ++r->wal_number);
    raft_log_move_to_segments(world, id);
}

/* Deletes the segments of an attempt that failed because the disk was full or the process died. */
static void delete_incomplete_segments(struct world *world, struct raft *r)
{
    while (r->segments.count != 0) {
        struct raft_segment *last = vector_at(&world->region, &r->segments, r->segments.count - 1);
        if (last->last <= r->flushed_index)
            return;
        r->flushed_index = last->first <= r->flushed_index ? last->first - 1 : r->flushed_index;
        file_remove(world, last->file);
        *last = (struct raft_segment){0};
        r->segments.count--;
    }
}

static bool segment_write(struct world *world, uint32_t id, uint32_t first, uint32_t last)
{
    struct raft *r = &broker_of(world, id)->raft;
    uint64_t written = 0;
    struct raft_segment *segment = vector_push(&world->region, &r->segments, sizeof *segment);
    if (segment == NULL)
        return false;
    *segment = (struct raft_segment){first, last, create_log_file(world, id, "segment-", first)};
    if (file_append(world, segment->file, log_range_bytes(world, r, first, last), &written) !=
        FILE_OK)
        return false;
    r->pending_flushes++;
    file_fsync(world, id, segment->file, BROKER_EVENT_SEGMENT, 0);
    return true;
}

void raft_log_move_to_segments(struct world *world, uint32_t id)
{
    struct raft *r = &broker_of(world, id)->raft;
    if (r->old_wal_file == 0 || r->pending_flushes != 0)
        return;
    delete_incomplete_segments(world, r);
    uint32_t first =
        1 + (r->flushed_index > r->snapshot_index ? r->flushed_index : r->snapshot_index);
    bool ok = true;
    for (; ok && first <= r->old_wal_last_index; first += SEGMENT_ENTRIES) {
        uint32_t last = first + SEGMENT_ENTRIES - 1;
        ok = segment_write(world, id, first,
                           last < r->old_wal_last_index ? last : r->old_wal_last_index);
    }
    r->flush_failed = !ok;
    if (!ok)
        component_log(world, id, "ra: no space left on device");
    else if (r->pending_flushes == 0)
        remove_old_wal_file(world, r);
}

void raft_log_flushed(struct world *world, uint32_t id)
{
    struct raft *r = &broker_of(world, id)->raft;
    if (r->pending_flushes != 0 && --r->pending_flushes == 0 && r->flush_failed == 0)
        remove_old_wal_file(world, r);
}

void raft_log_sync(struct world *world, uint32_t id)
{
    struct raft *r = &broker_of(world, id)->raft;
    uint64_t written = 0, old_length = file_at(world, r->wal_file)->length;
    if (r->syncing != 0 || r->synced_index == raft_last_index(r))
        return;
    uint64_t bytes = log_range_bytes(world, r, r->written_index + 1, raft_last_index(r));
    if (bytes != 0 && file_append(world, r->wal_file, bytes, &written) != FILE_OK) {
        file_truncate(world, r->wal_file, old_length);
        component_log(world, id, "ra: no space left on device");
        return; /* The next poll tries again. */
    }
    r->table_bytes += bytes;
    r->written_index = raft_last_index(r);
    r->syncing = 1;
    file_fsync(world, id, r->wal_file, BROKER_EVENT_WAL, r->written_index);
}

void raft_log_synced(struct world *world, uint32_t id, const struct payload *payload)
{
    struct raft *r = &broker_of(world, id)->raft;
    uint32_t up_to = (uint32_t)payload->u64[3];
    r->syncing = 0;
    if (payload->u64[2] != FILE_OK)
        return;
    /* The log may have been truncated during the fsync. */
    up_to = up_to < r->written_index ? up_to : r->written_index;
    r->synced_index = r->synced_index < up_to ? up_to : r->synced_index;
    if (r->old_wal_file == 0 && file_at(world, r->wal_file)->length >= RAFT_WAL_MAX_BYTES)
        roll_over_wal(world, id);
}

/* --- Startup ---------------------------------------------------------------------------------- */

/* On a new disk, the node starts empty and gets everything from the leader. */
void raft_log_open(struct world *world, uint32_t id)
{
    struct raft *r = &broker_of(world, id)->raft;
    char path[48];
    struct text name = TEXT(path);
    index_file_name(world, id, &name, "wal-", 1 + r->wal_number);
    r->wal_file = file_find(world, id, path);
    if (r->wal_file != 0)
        return;
    raft_snapshot_discard_all(world, id, false);
    raft_log_truncate(world, id, r->snapshot_index, LOST_DISK);
    raft_clear_queue(world, id, LOST_DISK);
    vector_clear(&world->region, &r->segments);
    r->snapshot_index = r->snapshot_term = r->written_index = r->synced_index = r->flushed_index =
        0;
    r->old_wal_file = r->old_wal_last_index = 0;
    r->table_bytes = r->old_table_bytes = 0;
    r->wal_file = create_log_file(world, id, "wal-", 1 + r->wal_number);
}
