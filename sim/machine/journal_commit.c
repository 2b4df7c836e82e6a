/*
 * Models the file system's journal: its commits, which run one at a time, and the operations that
 * wait for them.
 *
 * An fsync writes the file's data and then requests a commit. The changed inodes go to the journal
 * in one write, the disk's cache is flushed, and a final write stores the commit record. The kernel
 * also commits five seconds after the first change. While the inodes are being written, a write(2)
 * to one of those files blocks, because it would modify the inode (jbd2:
 * jbd2_journal_commit_transaction, do_get_write_access; TRUTH redis.slowdisk.*).
 *
 * An fsync that has the disk to itself is a single operation (disk.c), whose commit starts at a
 * known time, `planned_ns`. Stages that nothing waits for end without an event, and the next caller
 * advances them (commit_settle).
 *
 * Only a main thread's log writes block here, not the writes of a child process or a replica
 * transfer. Files whose inodes share a block are not modeled.
 */
#include "sim/machine/inside.h"

#include <string.h>

#define COMMIT_NS (5 * SECOND_NS) /* ext4's mount option commit=5 */

static struct commits *commits_at(const struct world *world, uint32_t machine)
{
    return &machine_at(world, machine)->disk.commits;
}

/* Returns the transaction being committed, or 0 if there is none. */
static uint32_t committing_transaction(const struct commits *commits)
{
    return commits->stage == COMMIT_NONE ? 0 : commits->running - 1;
}

/* --- Durations -------------------------------------------------------------------------------- */

static uint64_t flush_ns(const struct world *world, uint32_t machine)
{
    return scale(parameter_get(world, machine, MACHINE_FSYNC),
                 parameter_get(world, machine, MACHINE_FLUSH), SHARE_ALL);
}

uint64_t commit_write_ns(const struct world *world, uint32_t machine)
{
    return (parameter_get(world, machine, MACHINE_FSYNC) - flush_ns(world, machine)) / 3;
}

static uint64_t stage_ns(const struct world *world, uint32_t machine, uint32_t stage)
{
    uint64_t time_ns = commit_write_ns(world, machine);

    if (stage == COMMIT_RECORD)
        time_ns += flush_ns(world, machine);
    return disk_bulk_left_ns(world, machine) +
           scale(time_ns, SHARE_ALL, parameter_get(world, machine, MACHINE_DISK_SPEED));
}

/* --- Stages ----------------------------------------------------------------------------------- */

static void stage_begin(struct world *world, uint32_t machine, uint32_t stage, uint64_t at_ns)
{
    struct commits *commits = commits_at(world, machine);

    commits->stage = stage;
    commits->ends_ns = stage == COMMIT_NONE ? at_ns : at_ns + stage_ns(world, machine, stage);
}

static void commit_begin(struct world *world, uint32_t machine, uint32_t stage, uint64_t at_ns)
{
    struct commits *commits = commits_at(world, machine);

    commits->running++;
    commits->changed_ns = TIME_NEVER;
    stage_begin(world, machine, stage, at_ns);
}

/* Returns when the next commit starts by itself, either for an uncontended fsync or on the
 * kernel's timer. */
static uint64_t next_commit_start_ns(const struct commits *commits)
{
    uint64_t at_ns = commits->planned_ns;

    if (at_ns == TIME_NEVER && commits->changed_ns != TIME_NEVER)
        at_ns = commits->changed_ns + COMMIT_NS;
    return at_ns > commits->ends_ns ? at_ns : commits->ends_ns;
}

static COLD void advance_commit_stages(struct world *world, uint32_t machine)
{
    struct commits *commits = commits_at(world, machine);

    for (;;) {
        const bool is_running = commits->stage != COMMIT_NONE;
        const uint64_t at_ns = is_running ? commits->ends_ns : next_commit_start_ns(commits);

        if (at_ns > world->now_ns)
            return;
        if (is_running) {
            stage_begin(world, machine, (commits->stage + 1) % COMMIT_STAGES, at_ns);
            continue;
        }
        /* The kernel's own commit writes the file data first (data=ordered). */
        commit_begin(world, machine,
                     commits->planned_ns == TIME_NEVER ? COMMIT_DATA : COMMIT_INODES, at_ns);
        commits->planned_ns = TIME_NEVER;
    }
}

void commit_settle(struct world *world, uint32_t machine)
{
    const struct commits *commits = commits_at(world, machine);

    if ((commits->stage != COMMIT_NONE ? commits->ends_ns : next_commit_start_ns(commits)) <=
        world->now_ns)
        advance_commit_stages(world, machine);
}

bool commit_holds_inodes(struct world *world, uint32_t machine)
{
    commit_settle(world, machine);
    return commits_at(world, machine)->stage == COMMIT_INODES;
}

/* --- An uncontended fsync --------------------------------------------------------------------- */

bool commit_idle(struct world *world, uint32_t machine)
{
    const struct commits *commits = commits_at(world, machine);

    commit_settle(world, machine);
    return commits->stage == COMMIT_NONE && commits->syncs.count == 0 &&
           !others_active(world, machine);
}

/* Adds jitter: the data write takes up to 1/16 more or less than its third of the write time,
 * and the rest of the fsync compensates. Otherwise a forced write on a whole second would
 * collide with the inode stage either always or never. */
void commit_plan(struct world *world, uint32_t machine, uint64_t at_ns)
{
    struct commits *commits = commits_at(world, machine);
    const uint64_t max_jitter_ns = stage_ns(world, machine, COMMIT_INODES) / 16;

    commits->planned_ns =
        at_ns == TIME_NEVER
            ? at_ns
            : at_ns - max_jitter_ns + stream_next(&commits->draws) % (2 * max_jitter_ns + 1);
}

void commit_planned_done(struct world *world, uint32_t machine)
{
    struct commits *commits = commits_at(world, machine);

    commit_settle(world, machine);
    commits->planned_ns = TIME_NEVER;
    if (commits->stage != COMMIT_NONE)
        stage_begin(world, machine, COMMIT_NONE, world->now_ns);
}

/* --- Waiting for a commit --------------------------------------------------------------------- */

/* Returns the time of the next stage change that something is waiting for. */
static uint64_t next_commit_deadline_ns(const struct world *world, uint32_t machine)
{
    const struct commits *commits = commits_at(world, machine);
    const bool has_waiters =
        commits->syncs.count > 0 || commits->writers.count > 0 || others_active(world, machine);
    uint64_t due = has_waiters && commits->stage != COMMIT_NONE ? commits->ends_ns : TIME_NEVER;

    for (uint32_t i = 0; i < commits->syncs.count; i++) {
        const struct disk_sync *sync = vector_at(&world->region, &commits->syncs, i);

        if (sync->commit != 0 && sync->commit != committing_transaction(commits))
            due = world->now_ns;
        else if (sync->commit == 0 && sync->ready_ns < due &&
                 (sync->ready_ns > world->now_ns || commits->stage == COMMIT_NONE))
            due = sync->ready_ns;
    }
    return due < world->now_ns ? world->now_ns : due;
}

static void commit_arm(struct world *world, uint32_t machine)
{
    struct commits *commits = commits_at(world, machine);
    const uint64_t due = next_commit_deadline_ns(world, machine);

    if (commits->event != 0 && commits->due_ns == due)
        return;
    if (commits->event != 0)
        world_cancel(world, commits->event);
    commits->due_ns = due;
    commits->event =
        due == TIME_NEVER ? 0 : world_at(world, due, machine, MACHINE_COMMIT_DUE, NULL);
}

void commit_want(struct world *world, uint32_t machine, const struct disk_request *request,
                 uint64_t ready_ns, bool began)
{
    struct commits *commits = commits_at(world, machine);
    struct disk_sync *sync = vector_push(&world->region, &commits->syncs, sizeof *sync);

    if (sync != NULL)
        *sync = (struct disk_sync){
            .request = *request, .ready_ns = ready_ns, .commit = began ? commits->running - 1 : 0};
    commit_arm(world, machine);
}

/* An fsync can join the current commit if that commit has not finished writing its inodes and
 * the file has no later changes. */
static bool can_join_commit(const struct world *world, const struct commits *commits,
                            const struct disk_sync *sync)
{
    const uint32_t file = sync->request.file;

    return sync->commit == 0 && sync->ready_ns <= world->now_ns &&
           (commits->stage == COMMIT_DATA || commits->stage == COMMIT_INODES) && file != 0 &&
           file_at(world, file)->transaction <= committing_transaction(commits);
}

static void assign_syncs_to_commit(struct world *world, uint32_t machine)
{
    struct commits *commits = commits_at(world, machine);
    bool should_begin = false;

    for (uint32_t i = 0; i < commits->syncs.count && commits->stage == COMMIT_NONE; i++) {
        const struct disk_sync *sync = vector_at(&world->region, &commits->syncs, i);

        should_begin = should_begin || (sync->commit == 0 && sync->ready_ns <= world->now_ns);
    }
    if (should_begin)
        commit_begin(world, machine, COMMIT_INODES, world->now_ns);
    for (uint32_t i = 0; i < commits->syncs.count; i++) {
        struct disk_sync *sync = vector_at(&world->region, &commits->syncs, i);

        if (can_join_commit(world, commits, sync) ||
            (should_begin && sync->commit == 0 && sync->ready_ns <= world->now_ns))
            sync->commit = committing_transaction(commits);
    }
}

/* Removes the first waiter whose wait is over and copies out its request. Returns false if there
 * is none. */
static bool pop_finished_commit_waiter(struct world *world, uint32_t machine,
                                       struct disk_request *request)
{
    struct commits *commits = commits_at(world, machine);

    for (uint32_t i = 0; i < commits->writers.count; i++) {
        const struct disk_sync *writer = vector_at(&world->region, &commits->writers, i);

        if (writer->commit == committing_transaction(commits) && commits->stage <= COMMIT_INODES)
            continue;
        *request = writer->request;
        vector_drop(world, &commits->writers, i);
        return true;
    }
    for (uint32_t i = 0; i < commits->syncs.count; i++) {
        const struct disk_sync *sync = vector_at(&world->region, &commits->syncs, i);

        if (sync->commit == 0 || sync->commit == committing_transaction(commits))
            continue;
        *request = sync->request;
        vector_drop(world, &commits->syncs, i);
        return true;
    }
    return false;
}

void commit_due(struct world *world, uint32_t machine)
{
    struct disk_request request;

    commits_at(world, machine)->event = 0;
    commit_settle(world, machine);
    assign_syncs_to_commit(world, machine);
    others_go_on(world, machine);
    while (pop_finished_commit_waiter(world, machine, &request))
        disk_request_done(world, machine, &request);
    commit_arm(world, machine);
}

/* --- Files ------------------------------------------------------------------------------------ */

void commit_change(struct world *world, uint32_t id)
{
    struct file *file = file_at(world, id);
    struct commits *commits = commits_at(world, file->machine);

    commit_settle(world, file->machine);
    if (file->transaction != commits->running) {
        file->twice = file->transaction == commits->running - 1;
        file->transaction = commits->running;
    }
    if (commits->changed_ns == TIME_NEVER)
        commits->changed_ns = world->now_ns;
}

/* Returns whether the file's inode is in the commit in progress. */
static bool in_commit(const struct commits *commits, const struct file *file)
{
    return file->transaction == committing_transaction(commits) ||
           (file->transaction == commits->running && file->twice != 0);
}

bool file_write_waits(struct world *world, uint32_t component, uint32_t id, uint8_t what)
{
    const struct file *file = file_at(world, id);
    struct commits *commits = commits_at(world, file->machine);

    if (!commit_holds_inodes(world, file->machine) || !in_commit(commits, file))
        return false;
    const struct disk_sync writer = {
        .request = {.component = component, .file = id, .type = DISK_WRITER, .what = what},
        .commit = committing_transaction(commits)};
    struct disk_sync *slot = vector_push(&world->region, &commits->writers, sizeof *slot);

    if (slot == NULL)
        return false;
    *slot = writer;
    commit_arm(world, file->machine);
    return true;
}

/* --- Startup and cleanup ---------------------------------------------------------------------- */

void commit_forget(struct world *world, uint32_t machine, uint32_t component, uint32_t file)
{
    struct commits *commits = commits_at(world, machine);
    struct vector *lists[] = {&commits->syncs, &commits->writers};

    for (unsigned k = 0; k < 2; k++) {
        for (uint32_t i = 0; i < lists[k]->count; i++) {
            struct disk_sync *sync = vector_at(&world->region, lists[k], i);

            if (component != 0 && sync->request.component == component)
                sync->request.component = 0;
            if (file != 0 && sync->request.file == file)
                sync->request.file = 0;
        }
    }
}

void commit_start(struct world *world, uint32_t machine)
{
    struct commits *commits = commits_at(world, machine);

    commits->draws = stream_of(world->seed, component_at(world, machine)->name, "journal");
    commits->running = 2;
    commits->changed_ns = commits->planned_ns = TIME_NEVER;
}

void commit_lost(struct world *world, uint32_t machine)
{
    struct commits *commits = commits_at(world, machine);

    world_cancel_timer(world, &commits->event);
    commits->running += 2; /* Earlier changes are either on disk or lost. */
    commits->changed_ns = commits->planned_ns = TIME_NEVER;
    stage_begin(world, machine, COMMIT_NONE, world->now_ns);
    vector_clear(&world->region, &commits->syncs);
    vector_clear(&world->region, &commits->writers);
}
