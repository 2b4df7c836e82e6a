/*
 * Snapshots of a quorum queue. A snapshot is the queue's state at a log index whose messages have
 * all left the queue since.
 *
 * Message bodies exist only in the log, so the log cannot be truncated beyond the oldest ready or
 * unacked message. One message that is never acked therefore keeps all later ones on disk
 * (rabbit_fifo.erl, update_smallest_raft_index). The queue's state is captured as a release cursor
 * every 2048 messages, or after as many messages as the queue holds if that is more. A cursor can
 * become a snapshot once its last message is gone. A node that has been down for a long time
 * receives the snapshot instead of the log.
 */
#include <string.h>

#include "sim/machine/machine.h"
#include "sim/rabbitmq/broker.h"

#define CURSOR_INTERVAL     2048u    /* RELEASE_CURSOR_EVERY */
#define CURSOR_INTERVAL_MAX 3200000u /* RELEASE_CURSOR_EVERY_MAX */
#define SNAPSHOT_INTERVAL   8192u    /* SNAPSHOT_INTERVAL */
#define HEADER_BYTES        200u
#define MESSAGE_BYTES       32u

/* The header of a captured state, which is identical on all nodes at the same index. */
struct raft_state_header {
    uint64_t position_count;
    uint64_t settings[RAFT_SETTINGS];
    uint32_t next_consumer, rejecting;
    uint32_t consumer_count, last_applied_count, message_count;
    uint32_t enqueued, cursor_interval;
    uint32_t unused;
};
struct captured_message {
    uint32_t command, command_serial;
    uint32_t position;
    uint32_t consumer; /* 0 if the message is ready. */
    uint32_t flags;
    uint32_t return_count;
};

/* --- Capturing state -------------------------------------------------------------------------- */

/* The arrays that follow the header. */
struct state_arrays {
    struct raft_consumer *consumers;
    struct raft_last_applied *last_applied;
    struct captured_message *messages;
};

static struct state_arrays captured_state_arrays(struct raft_state_header *header)
{
    struct state_arrays state_arrays = {.consumers = (struct raft_consumer *)(void *)(header + 1)};
    state_arrays.last_applied =
        (struct raft_last_applied *)(void *)(state_arrays.consumers + header->consumer_count);
    state_arrays.messages =
        (struct captured_message *)(void *)(state_arrays.last_applied + header->last_applied_count);
    return state_arrays;
}

static void capture_live_messages(const struct world *world, uint32_t id,
                                  struct captured_message *out)
{
    const struct broker *b = broker_of(world, id);
    for (uint32_t i = b->raft.live.first; i != 0; i = entry_at(world, b, i)->newer) {
        const struct entry *e = entry_at(world, b, i);
        struct raft_command *command = raft_command(world, (uint32_t)e->tag);
        command->refs++;
        *out++ = (struct captured_message){
            (uint32_t)e->tag, command->command_serial, (uint32_t)e->position, e->channel,
            e->flags,         e->return_count};
    }
}

/* Captures the queue's current state. */
static struct raft_snapshot capture_queue_state(struct world *world, uint32_t id)
{
    const struct broker *b = broker_of(world, id);
    const struct raft *r = &b->raft;
    const struct raft_state_header header = {.position_count = b->position_count,
                                             .next_consumer = r->next_consumer,
                                             .rejecting = r->rejecting,
                                             .consumer_count = r->consumers.count,
                                             .last_applied_count = r->last_applied.count,
                                             .message_count = b->ready_count + b->unacked_count,
                                             .enqueued = r->enqueued,
                                             .cursor_interval = r->cursor_interval};
    struct raft_snapshot snapshot = {.index = r->applied_index,
                                     .term = raft_term_at(world, r, r->applied_index)};
    snapshot.bytes =
        (uint32_t)(sizeof header + header.consumer_count * sizeof(struct raft_consumer) +
                   header.last_applied_count * sizeof(struct raft_last_applied) +
                   header.message_count * sizeof(struct captured_message));
    snapshot.state = arena_take(&world->region, snapshot.bytes);
    if (snapshot.state == 0)
        return (struct raft_snapshot){0}; /* The region is full, so the simulation stops. */
    struct raft_state_header *state = arena_at(&world->region, snapshot.state);
    *state = header;
    memcpy(state->settings, r->settings, sizeof state->settings);
    const struct state_arrays state_arrays = captured_state_arrays(state);
    for (uint32_t i = 0; i < header.consumer_count; i++) {
        state_arrays.consumers[i] = *raft_consumer_at(world, r, i + 1);
        state_arrays.consumers[i].first_unsent = 0;
        state_arrays.consumers[i].unacked = (struct row_list){0, 0};
    }
    for (uint32_t i = 0; i < header.last_applied_count; i++)
        state_arrays.last_applied[i] =
            *(struct raft_last_applied *)vector_at(&world->region, &r->last_applied, i);
    capture_live_messages(world, id, state_arrays.messages);
    return snapshot;
}

/* Frees a captured state. The caller deletes its file, because only the caller knows whether the
 * disk still exists. */
static void free_captured_state(struct world *world, struct raft_snapshot *snapshot)
{
    if (snapshot->state != 0) {
        struct raft_state_header *state = arena_at(&world->region, snapshot->state);
        const struct state_arrays state_arrays = captured_state_arrays(state);
        for (uint32_t i = 0; i < state->message_count; i++)
            raft_unref(world, state_arrays.messages[i].command, LOST_BEHIND);
        arena_give(&world->region, snapshot->state, snapshot->bytes);
    }
    *snapshot = (struct raft_snapshot){0};
}

uint32_t raft_snapshot_wire_bytes(const struct raft_snapshot *snapshot)
{
    return HEADER_BYTES +
           snapshot->bytes / (uint32_t)sizeof(struct captured_message) * MESSAGE_BYTES;
}

/* --- Writing to disk -------------------------------------------------------------------------- */

static void snapshot_write(struct world *world, uint32_t id, struct raft_snapshot snapshot)
{
    struct raft *r = raft_of(world, id);
    char path[48];
    struct text name = TEXT(path);
    uint64_t written = 0;
    index_file_name(world, id, &name, "snapshot-", 1 + ++r->snapshot_count);
    r->pending_snapshot = snapshot;
    r->pending_snapshot.file = file_create(world, id, path);
    if (file_append(world, r->pending_snapshot.file, raft_snapshot_wire_bytes(&snapshot),
                    &written) != FILE_OK)
        component_log(world, id, "ra: no space left on device");
    file_fsync(world, id, r->pending_snapshot.file, BROKER_EVENT_SNAPSHOT,
               r->pending_snapshot.index);
}

void raft_snapshot_synced(struct world *world, uint32_t id, const struct payload *payload)
{
    struct raft *r = raft_of(world, id);
    struct raft_snapshot finished = r->pending_snapshot;
    if (finished.state == 0 || payload->u64[3] != finished.index)
        return;
    r->pending_snapshot = (struct raft_snapshot){0};
    if (payload->u64[2] != FILE_OK) {
        file_remove(world, finished.file);
        free_captured_state(world, &finished);
        return;
    }
    if (r->snapshot.file != 0)
        file_remove(world, r->snapshot.file);
    free_captured_state(world, &r->snapshot);
    r->snapshot = finished;
    r->installing_snapshot = 0;
    if (r->snapshot_index < finished.index)
        raft_log_release(world, id, finished.index, finished.term);
}

void raft_snapshot_discard_all(struct world *world, uint32_t id, bool delete_files)
{
    struct raft *r = raft_of(world, id);
    if (delete_files && r->snapshot.file != 0)
        file_remove(world, r->snapshot.file);
    if (delete_files && r->pending_snapshot.file != 0)
        file_remove(world, r->pending_snapshot.file);
    free_captured_state(world, &r->snapshot);
    free_captured_state(world, &r->pending_snapshot);
    for (uint32_t i = 0; i < r->cursors.count; i++)
        free_captured_state(world, vector_at(&world->region, &r->cursors, i));
    vector_clear(&world->region, &r->cursors);
    r->enqueued = r->cursor_interval = r->installing_snapshot = 0;
}

/* Discards a partly written snapshot. If that snapshot came from the leader, the node is left
 * with no state at all. */
void raft_snapshot_stop(struct world *world, uint32_t id)
{
    struct raft *r = raft_of(world, id);
    if (r->installing_snapshot == 0) {
        if (r->pending_snapshot.file != 0)
            file_remove(world, r->pending_snapshot.file);
        free_captured_state(world, &r->pending_snapshot);
        return;
    }
    raft_snapshot_discard_all(world, id, true);
    raft_log_truncate(world, id, r->snapshot_index, LOST_BEHIND);
    raft_clear_queue(world, id, LOST_BEHIND);
    r->snapshot_index = r->snapshot_term = r->written_index = r->synced_index = 0;
}

/* --- When to take a snapshot ------------------------------------------------------------------ */

/* Returns true if a snapshot at this index is worthwhile. Only one is written at a time. */
static bool is_raft_snapshot_due(const struct world *world, const struct raft *r, uint32_t index)
{
    const struct raft_segment *oldest =
        r->segments.count == 0 ? NULL : vector_at(&world->region, &r->segments, 0);
    return r->pending_snapshot.state == 0 && index > r->snapshot_index &&
           (index - r->snapshot_index > SNAPSHOT_INTERVAL ||
            (oldest != NULL && oldest->last <= index));
}

/* Removes and returns the newest cursor whose messages are all gone, and frees the older ones. */
static struct raft_snapshot pop_released_cursor(struct world *world, struct raft *r,
                                                uint32_t oldest_live)
{
    struct raft_snapshot newest = {0};
    uint32_t released = 0;
    struct raft_snapshot *cursors =
        r->cursors.count == 0 ? NULL : vector_at(&world->region, &r->cursors, 0);
    for (; released < r->cursors.count && cursors[released].index < oldest_live; released++) {
        free_captured_state(world, &newest);
        newest = cursors[released];
    }
    if (released == 0)
        return newest;
    memmove(cursors, cursors + released, (r->cursors.count - released) * sizeof *cursors);
    memset(cursors + (r->cursors.count - released), 0, released * sizeof *cursors);
    r->cursors.count -= released;
    return newest;
}

static void store_release_cursor(struct world *world, uint32_t id, uint32_t total)
{
    struct raft *r = raft_of(world, id);
    uint32_t capped_total = total < CURSOR_INTERVAL_MAX ? total : CURSOR_INTERVAL_MAX;
    r->enqueued = 0;
    if (total == 0)
        return;
    r->cursor_interval = capped_total > CURSOR_INTERVAL ? capped_total : CURSOR_INTERVAL;
    const struct raft_snapshot cursor = capture_queue_state(world, id);
    struct raft_snapshot *slot = vector_push(&world->region, &r->cursors, sizeof *slot);
    if (slot != NULL)
        *slot = cursor;
}

void raft_update_release_cursor(struct world *world, uint32_t id)
{
    const struct broker *b = broker_of(world, id);
    struct raft *r = raft_of(world, id);
    uint32_t total = b->ready_count + b->unacked_count;
    struct raft_snapshot snapshot;
    if (r->enqueued >= (r->cursor_interval != 0 ? r->cursor_interval : CURSOR_INTERVAL))
        store_release_cursor(world, id, total);
    if (total == 0) {
        r->cursor_interval = r->enqueued = 0;
        snapshot = pop_released_cursor(world, r, UINT32_MAX);
        free_captured_state(world, &snapshot);
        if (is_raft_snapshot_due(world, r, r->applied_index))
            snapshot_write(world, id, capture_queue_state(world, id));
        return;
    }
    if (r->cursors.count == 0)
        return;
    uint32_t oldest = (uint32_t)entry_at(world, b, r->live.first)->tag;
    snapshot = pop_released_cursor(world, r, raft_command(world, oldest)->index);
    if (snapshot.state != 0 && is_raft_snapshot_due(world, r, snapshot.index))
        snapshot_write(world, id, snapshot);
    else
        free_captured_state(world, &snapshot);
}

/* --- Installing the leader's snapshot --------------------------------------------------------- */

/* Loads a snapshot's messages. They are only placeholders, because later log entries will remove
 * them from the queue. */
static void load_snapshot_messages(struct world *world, uint32_t id,
                                   struct raft_state_header *state)
{
    struct broker *b = broker_of(world, id);
    const struct raft_command placeholder = {.op = RAFT_ENQUEUE, .refs = 1, .settled = 1};
    for (uint32_t i = 0; i < state->message_count; i++) {
        struct captured_message *captured = &captured_state_arrays(state).messages[i];
        if (raft_command_is_live(world, captured->command, captured->command_serial))
            raft_command(world, captured->command)->refs++;
        else
            captured->command = raft_command_new(world, &placeholder);
        uint32_t entry = queue_alloc_entry(world, b);
        if (entry == 0 || captured->command == 0)
            return; /* The region is full, so the simulation stops. */
        struct raft_command *command = raft_command(world, captured->command);
        command->refs++;
        *entry_at(world, b, entry) = (struct entry){.write = command->write,
                                                    .key = command->key,
                                                    .position = captured->position,
                                                    .flags = (uint8_t)captured->flags,
                                                    .publish_flush = 1,
                                                    .return_count = captured->return_count,
                                                    .confirm_channel = 1,
                                                    .in_segment = 1,
                                                    .tag = captured->command};
        raft_add_entry(world, id, entry, captured->consumer);
    }
}

void raft_snapshot_install(struct world *world, uint32_t id, const struct raft_snapshot *snapshot)
{
    struct broker *b = broker_of(world, id);
    struct raft *r = &b->raft;
    struct raft_snapshot copy = *snapshot;
    copy.state = arena_take(&world->region, copy.bytes);
    if (copy.state == 0)
        return;
    memcpy(arena_at(&world->region, copy.state), arena_at(&world->region, snapshot->state),
           copy.bytes);
    raft_log_truncate(world, id, r->snapshot_index, LOST_BEHIND);
    raft_clear_queue(world, id, LOST_BEHIND);
    raft_snapshot_discard_all(world, id, true);
    struct raft_state_header *state = arena_at(&world->region, copy.state);
    const struct state_arrays state_arrays = captured_state_arrays(state);
    b->position_count = state->position_count;
    memcpy(r->settings, state->settings, sizeof r->settings);
    r->next_consumer = state->next_consumer;
    r->rejecting = state->rejecting;
    r->enqueued = state->enqueued;
    r->cursor_interval = state->cursor_interval;
    for (uint32_t i = 0; i < state->consumer_count; i++) {
        struct raft_consumer *slot =
            vector_push(&world->region, &r->consumers, sizeof(struct raft_consumer));
        if (slot != NULL)
            *slot = state_arrays.consumers[i];
    }
    for (uint32_t i = 0; i < state->last_applied_count; i++) {
        struct raft_last_applied *row = vector_push(&world->region, &r->last_applied, sizeof *row);
        if (row != NULL)
            *row = state_arrays.last_applied[i];
    }
    load_snapshot_messages(world, id, state);
    raft_log_release(world, id, copy.index, copy.term);
    r->written_index = r->synced_index = r->commit_index = r->applied_index = r->matched_index =
        copy.index;
    r->installing_snapshot = 1;
    snapshot_write(world, id, copy);
}
