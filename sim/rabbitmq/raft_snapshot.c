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

#define CURSOR_EVERY        2048u    /* RELEASE_CURSOR_EVERY */
#define CURSOR_INTERVAL_MAX 3200000u /* RELEASE_CURSOR_EVERY_MAX */
#define SNAPSHOT_EVERY      8192u    /* SNAPSHOT_INTERVAL */
#define HEAD_BYTES          200u
#define MESSAGE_BYTES       32u

/* The header of a captured state, which is identical on all nodes at the same index. */
struct raft_state_header {
    uint64_t places;
    uint64_t settings[RAFT_SETTINGS];
    uint32_t turn, refuses;
    uint32_t consumers, seen, messages;
    uint32_t enqueued, interval;
    uint32_t unused;
};
struct captured_message {
    uint32_t command, born;
    uint32_t place;
    uint32_t consumer; /* 0 if the message is ready. */
    uint32_t flags;
};

/* --- Capturing state -------------------------------------------------------------------------- */

/* The arrays that follow the header. */
struct state_arrays {
    struct raft_consumer *consumers;
    struct raft_seen *seen;
    struct captured_message *messages;
};

static struct state_arrays captured_state_arrays(struct raft_state_header *head)
{
    struct state_arrays state_arrays = {.consumers = (struct raft_consumer *)(void *)(head + 1)};
    state_arrays.seen = (struct raft_seen *)(void *)(state_arrays.consumers + head->consumers);
    state_arrays.messages = (struct captured_message *)(void *)(state_arrays.seen + head->seen);
    return state_arrays;
}

static void capture_live_messages(const struct world *world, uint32_t id,
                                  struct captured_message *to)
{
    const struct broker *b = broker_of(world, id);
    for (uint32_t i = b->raft.live.first; i != 0; i = entry_at(world, b, i)->newer) {
        const struct entry *e = entry_at(world, b, i);
        struct raft_command *command = raft_command(world, (uint32_t)e->tag);
        command->refs++;
        *to++ = (struct captured_message){(uint32_t)e->tag, command->born, (uint32_t)e->place,
                                          e->channel, e->flags};
    }
}

/* Captures the queue's current state. */
static struct raft_snapshot capture_queue_state(struct world *world, uint32_t id)
{
    const struct broker *b = broker_of(world, id);
    const struct raft *r = &b->raft;
    const struct raft_state_header head = {.places = b->places,
                                           .turn = r->turn,
                                           .refuses = r->refuses,
                                           .consumers = r->consumers.count,
                                           .seen = r->seen.count,
                                           .messages = b->ready_count + b->unacked_count,
                                           .enqueued = r->enqueued,
                                           .interval = r->interval};
    struct raft_snapshot snapshot = {.index = r->applied,
                                     .term = raft_term_at(world, r, r->applied)};
    snapshot.bytes = (uint32_t)(sizeof head + head.consumers * sizeof(struct raft_consumer) +
                                head.seen * sizeof(struct raft_seen) +
                                head.messages * sizeof(struct captured_message));
    snapshot.state = arena_take(&world->region, snapshot.bytes);
    if (snapshot.state == 0)
        return (struct raft_snapshot){0}; /* The region is full, so the simulation stops. */
    struct raft_state_header *state = arena_at(&world->region, snapshot.state);
    *state = head;
    memcpy(state->settings, r->settings, sizeof state->settings);
    const struct state_arrays state_arrays = captured_state_arrays(state);
    for (uint32_t i = 0; i < head.consumers; i++) {
        state_arrays.consumers[i] = *raft_consumer_at(world, r, i + 1);
        state_arrays.consumers[i].unsent = 0;
        state_arrays.consumers[i].unacked = (struct row_list){0, 0};
    }
    for (uint32_t i = 0; i < head.seen; i++)
        state_arrays.seen[i] = *(struct raft_seen *)vector_at(&world->region, &r->seen, i);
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
        for (uint32_t i = 0; i < state->messages; i++)
            raft_unref(world, state_arrays.messages[i].command, LOST_BEHIND);
        arena_give(&world->region, snapshot->state, snapshot->bytes);
    }
    *snapshot = (struct raft_snapshot){0};
}

uint32_t raft_snapshot_wire_bytes(const struct raft_snapshot *snapshot)
{
    return HEAD_BYTES + snapshot->bytes / (uint32_t)sizeof(struct captured_message) * MESSAGE_BYTES;
}

/* --- Writing to disk -------------------------------------------------------------------------- */

static void snapshot_write(struct world *world, uint32_t id, struct raft_snapshot snapshot)
{
    struct raft *r = raft_of(world, id);
    char path[48];
    struct text name = TEXT(path);
    uint64_t written = 0;
    index_name_file(world, id, &name, "snapshot-", 1 + ++r->snapshots);
    r->writing = snapshot;
    r->writing.file = file_create(world, id, path);
    if (file_append(world, r->writing.file, raft_snapshot_wire_bytes(&snapshot), &written) !=
        FILE_OK)
        component_log(world, id, "ra: no space left on device");
    file_fsync(world, id, r->writing.file, BROKER_EVENT_SNAPSHOT, r->writing.index);
}

void raft_snapshot_synced(struct world *world, uint32_t id, const struct payload *payload)
{
    struct raft *r = raft_of(world, id);
    struct raft_snapshot done = r->writing;
    if (done.state == 0 || payload->u64[3] != done.index)
        return;
    r->writing = (struct raft_snapshot){0};
    if (payload->u64[2] != FILE_OK) {
        file_remove(world, done.file);
        free_captured_state(world, &done);
        return;
    }
    if (r->kept.file != 0)
        file_remove(world, r->kept.file);
    free_captured_state(world, &r->kept);
    r->kept = done;
    r->installs = 0;
    if (r->cut < done.index)
        raft_log_release(world, id, done.index, done.term);
}

void raft_snapshot_forget(struct world *world, uint32_t id, bool files)
{
    struct raft *r = raft_of(world, id);
    if (files && r->kept.file != 0)
        file_remove(world, r->kept.file);
    if (files && r->writing.file != 0)
        file_remove(world, r->writing.file);
    free_captured_state(world, &r->kept);
    free_captured_state(world, &r->writing);
    for (uint32_t i = 0; i < r->cursors.count; i++)
        free_captured_state(world, vector_at(&world->region, &r->cursors, i));
    vector_clear(&world->region, &r->cursors);
    r->enqueued = r->interval = r->installs = 0;
}

/* Discards a partly written snapshot. If that snapshot came from the leader, the node is left
 * with no state at all. */
void raft_snapshot_stop(struct world *world, uint32_t id)
{
    struct raft *r = raft_of(world, id);
    if (r->installs == 0) {
        if (r->writing.file != 0)
            file_remove(world, r->writing.file);
        free_captured_state(world, &r->writing);
        return;
    }
    raft_snapshot_forget(world, id, true);
    raft_log_truncate(world, id, r->cut, LOST_BEHIND);
    raft_forget_queue(world, id, LOST_BEHIND);
    r->cut = r->cut_term = r->written = r->synced = 0;
}

/* --- When to take a snapshot ------------------------------------------------------------------ */

/* Returns true if a snapshot at this index is worthwhile. Only one is written at a time. */
static bool is_raft_snapshot_due(const struct world *world, const struct raft *r, uint32_t index)
{
    const struct raft_segment *oldest =
        r->segments.count == 0 ? NULL : vector_at(&world->region, &r->segments, 0);
    return r->writing.state == 0 && index > r->cut &&
           (index - r->cut > SNAPSHOT_EVERY || (oldest != NULL && oldest->last <= index));
}

/* Removes and returns the newest cursor whose messages are all gone, and frees the older ones. */
static struct raft_snapshot pop_released_cursor(struct world *world, struct raft *r,
                                                uint32_t oldest_live)
{
    struct raft_snapshot best = {0};
    uint32_t passed = 0;
    struct raft_snapshot *cursors =
        r->cursors.count == 0 ? NULL : vector_at(&world->region, &r->cursors, 0);
    for (; passed < r->cursors.count && cursors[passed].index < oldest_live; passed++) {
        free_captured_state(world, &best);
        best = cursors[passed];
    }
    if (passed == 0)
        return best;
    memmove(cursors, cursors + passed, (r->cursors.count - passed) * sizeof *cursors);
    memset(cursors + (r->cursors.count - passed), 0, passed * sizeof *cursors);
    r->cursors.count -= passed;
    return best;
}

static void cursor_store(struct world *world, uint32_t id, uint32_t total)
{
    struct raft *r = raft_of(world, id);
    uint32_t capped_total = total < CURSOR_INTERVAL_MAX ? total : CURSOR_INTERVAL_MAX;
    r->enqueued = 0;
    if (total == 0)
        return;
    r->interval = capped_total > CURSOR_EVERY ? capped_total : CURSOR_EVERY;
    const struct raft_snapshot cursor = capture_queue_state(world, id);
    struct raft_snapshot *row = vector_push(&world->region, &r->cursors, sizeof *row);
    if (row != NULL)
        *row = cursor;
}

void raft_cursor(struct world *world, uint32_t id)
{
    const struct broker *b = broker_of(world, id);
    struct raft *r = raft_of(world, id);
    uint32_t total = b->ready_count + b->unacked_count;
    struct raft_snapshot snapshot;
    if (r->enqueued >= (r->interval != 0 ? r->interval : CURSOR_EVERY))
        cursor_store(world, id, total);
    if (total == 0) {
        r->interval = r->enqueued = 0;
        snapshot = pop_released_cursor(world, r, UINT32_MAX);
        free_captured_state(world, &snapshot);
        if (is_raft_snapshot_due(world, r, r->applied))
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
static void messages_load(struct world *world, uint32_t id, struct raft_state_header *state)
{
    struct broker *b = broker_of(world, id);
    const struct raft_command placeholder = {.op = RAFT_ENQUEUE, .refs = 1, .settled = 1};
    for (uint32_t i = 0; i < state->messages; i++) {
        struct captured_message *captured = &captured_state_arrays(state).messages[i];
        if (raft_command_is_live(world, captured->command, captured->born))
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
                                                    .place = captured->place,
                                                    .flags = (uint8_t)captured->flags,
                                                    .published = 1,
                                                    .asker = 1,
                                                    .stored = 1,
                                                    .tag = captured->command};
        raft_entry_put(world, id, entry, captured->consumer);
    }
}

void raft_snapshot_install(struct world *world, uint32_t id, const struct raft_snapshot *other)
{
    struct broker *b = broker_of(world, id);
    struct raft *r = &b->raft;
    struct raft_snapshot mine = *other;
    mine.state = arena_take(&world->region, mine.bytes);
    if (mine.state == 0)
        return;
    memcpy(arena_at(&world->region, mine.state), arena_at(&world->region, other->state),
           mine.bytes);
    raft_log_truncate(world, id, r->cut, LOST_BEHIND);
    raft_forget_queue(world, id, LOST_BEHIND);
    raft_snapshot_forget(world, id, true);
    struct raft_state_header *state = arena_at(&world->region, mine.state);
    const struct state_arrays state_arrays = captured_state_arrays(state);
    b->places = state->places;
    memcpy(r->settings, state->settings, sizeof r->settings);
    r->turn = state->turn;
    r->refuses = state->refuses;
    r->enqueued = state->enqueued;
    r->interval = state->interval;
    for (uint32_t i = 0; i < state->consumers; i++) {
        struct raft_consumer *row =
            vector_push(&world->region, &r->consumers, sizeof(struct raft_consumer));
        if (row != NULL)
            *row = state_arrays.consumers[i];
    }
    for (uint32_t i = 0; i < state->seen; i++) {
        struct raft_seen *row = vector_push(&world->region, &r->seen, sizeof *row);
        if (row != NULL)
            *row = state_arrays.seen[i];
    }
    messages_load(world, id, state);
    raft_log_release(world, id, mine.index, mine.term);
    r->written = r->synced = r->commit = r->applied = r->agreed = mine.index;
    r->installs = 1;
    snapshot_write(world, id, mine);
}
