/*
 * Models other workloads on a machine's disk: a bulk write (such as a backup or a large log), and a
 * process that repeatedly writes a little and calls fsync (such as a database).
 *
 * A bulk write goes through the page cache. The kernel starts writeback at half of the dirty limit,
 * so that much data is pending if the writer is faster than the disk. The disk accepts as much of
 * it at a time as its queue holds. New blocks are journaled too, so the bulk write submits nothing
 * while a commit writes its inodes. TRUTH redis.slowdisk.answers-neighbour, answers-bulk.
 *
 * The files of both workloads are not modeled, so a bulk write overwrites the same bytes.
 */
#include "sim/machine/inside.h"

#define BULK_WRITE_MIN_BYTES (256 * 1024ull) /* Smaller amounts are not worth a write. */
#define QUEUE_BYTES          (1024 * 1024ull)
#define DIRTY_RATIO          20 /* vm.dirty_ratio, as a percentage of free memory */

static struct disk_others *background_io_of(const struct world *world, uint32_t machine)
{
    return &machine_at(world, machine)->disk.others;
}

bool others_active(const struct world *world, uint32_t machine)
{
    const struct disk_others *workloads = background_io_of(world, machine);

    return workloads->bulk_rate != 0 || workloads->bulk_runs != 0 ||
           workloads->sync_every_ns != 0 || workloads->sync_runs != 0;
}

/* --- The bulk write --------------------------------------------------------------------------- */

/* Returns the maximum dirty data that the bulk write keeps in the page cache. */
static uint64_t bulk_dirty_limit(const struct world *world, uint32_t machine)
{
    const uint64_t configured = parameter_get(world, machine, MACHINE_DIRTY_BYTES);
    const uint64_t limit =
        configured != 0 ? configured : memory_left(world, machine) / 100 * DIRTY_RATIO;

    return limit / 2 < BULK_WRITE_MIN_BYTES ? BULK_WRITE_MIN_BYTES : limit / 2;
}

#define SECOND_US (SECOND_NS / US_NS)

/* Returns the bytes written but not yet submitted to the disk. Beyond the dirty limit, the
 * writer itself waits. */
static uint64_t bulk_pending_bytes(const struct world *world, uint32_t machine)
{
    const struct disk_others *workloads = background_io_of(world, machine);
    const uint64_t max_dirty = bulk_dirty_limit(world, machine);
    const uint64_t elapsed_us = (world->now_ns - workloads->bulk_since_ns) / US_NS;
    uint64_t bytes;

    if (workloads->bulk_rate == UINT64_MAX)
        return max_dirty;
    bytes =
        scale(workloads->bulk_rate, elapsed_us < UINT32_MAX ? elapsed_us : UINT32_MAX, SECOND_US);
    return bytes < max_dirty ? bytes : max_dirty;
}

static uint64_t bulk_time_ns(const struct disk_others *workloads, uint64_t bytes)
{
    return workloads->bulk_rate == UINT64_MAX
               ? 0
               : scale(bytes, SECOND_US, workloads->bulk_rate) * US_NS + US_NS;
}

void others_go_on(struct world *world, uint32_t machine)
{
    struct disk_others *workloads = background_io_of(world, machine);
    const uint64_t queue_bytes = parameter_get(world, machine, MACHINE_DISK_QUEUE) * QUEUE_BYTES;
    uint64_t pending_bytes;

    if (workloads->bulk_rate == 0 || workloads->bulk_runs != 0 || workloads->bulk != 0 ||
        commit_holds_inodes(world, machine))
        return;
    pending_bytes = bulk_pending_bytes(world, machine);
    if (pending_bytes < BULK_WRITE_MIN_BYTES) {
        workloads->bulk =
            world_after(world, bulk_time_ns(workloads, BULK_WRITE_MIN_BYTES - pending_bytes),
                        machine, MACHINE_BULK_DUE, NULL);
        return;
    }
    const struct disk_request request = {
        .type = DISK_BULK, .upto = pending_bytes < queue_bytes ? pending_bytes : queue_bytes};

    workloads->bulk_runs = 1;
    workloads->bulk_since_ns =
        world->now_ns - bulk_time_ns(workloads, pending_bytes - request.upto);
    disk_submit(world, machine, &request);
}

void others_bulk_due(struct world *world, uint32_t machine)
{
    background_io_of(world, machine)->bulk = 0;
    others_go_on(world, machine);
}

void others_bulk_done(struct world *world, uint32_t machine)
{
    background_io_of(world, machine)->bulk_runs = 0;
    others_go_on(world, machine);
}

void disk_bulk_write(struct world *world, uint32_t machine, uint64_t rate)
{
    struct disk_others *workloads = background_io_of(world, machine);

    world_cancel_timer(world, &workloads->bulk);
    workloads->bulk_rate = rate;
    workloads->bulk_since_ns = world->now_ns;
    others_go_on(world, machine);
}

/* --- The process that calls fsync ------------------------------------------------------------- */

/* The process writes constantly, so its inode is in every commit and its next write waits for
 * that commit. */
void others_sync_due(struct world *world, uint32_t machine)
{
    struct disk_others *workloads = background_io_of(world, machine);
    const struct disk_request request = {.type = DISK_NEIGHBOUR};

    workloads->sync = 0;
    if (commit_holds_inodes(world, machine)) {
        workloads->sync = world_at(world, machine_at(world, machine)->disk.commits.ends_ns, machine,
                                   MACHINE_SYNC_DUE, NULL);
        return;
    }
    workloads->sync_runs = 1;
    workloads->sync_began_ns = world->now_ns;
    disk_submit(world, machine, &request);
}

void others_sync_done(struct world *world, uint32_t machine)
{
    struct disk_others *workloads = background_io_of(world, machine);
    const uint64_t next_ns = workloads->sync_began_ns + workloads->sync_every_ns;

    workloads->sync_runs = 0;
    if (workloads->sync_every_ns != 0)
        workloads->sync = world_at(world, next_ns > world->now_ns ? next_ns : world->now_ns,
                                   machine, MACHINE_SYNC_DUE, NULL);
}

void disk_sync_every(struct world *world, uint32_t machine, uint64_t every_ns)
{
    struct disk_others *workloads = background_io_of(world, machine);

    world_cancel_timer(world, &workloads->sync);
    workloads->sync_every_ns = every_ns;
    if (every_ns != 0 && workloads->sync_runs == 0)
        workloads->sync = world_after(world, 0, machine, MACHINE_SYNC_DUE, NULL);
}

/* --- Both workloads --------------------------------------------------------------------------- */

void others_lost(struct world *world, uint32_t machine)
{
    struct disk_others *workloads = background_io_of(world, machine);

    world_cancel_timer(world, &workloads->bulk);
    world_cancel_timer(world, &workloads->sync);
    *workloads = (struct disk_others){0};
}
