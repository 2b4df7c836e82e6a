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

static struct disk_others *others_at(const struct world *world, uint32_t machine)
{
    return &machine_at(world, machine)->disk.others;
}

bool others_active(const struct world *world, uint32_t machine)
{
    const struct disk_others *others = others_at(world, machine);

    return others->bulk_rate != 0 || others->bulk_runs != 0 || others->sync_every_ns != 0 ||
           others->sync_runs != 0;
}

/* --- The bulk write --------------------------------------------------------------------------- */

/* Returns the maximum dirty data that the bulk write keeps in the page cache. */
static uint64_t bulk_dirty_limit(const struct world *world, uint32_t machine)
{
    const uint64_t set = parameter_get(world, machine, MACHINE_DIRTY_BYTES);
    const uint64_t limit = set != 0 ? set : memory_left(world, machine) / 100 * DIRTY_RATIO;

    return limit / 2 < BULK_WRITE_MIN_BYTES ? BULK_WRITE_MIN_BYTES : limit / 2;
}

#define SECOND_US (SECOND_NS / US_NS)

/* Returns the bytes written but not yet submitted to the disk. Beyond the dirty limit, the
 * writer itself waits. */
static uint64_t bulk_waiting(const struct world *world, uint32_t machine)
{
    const struct disk_others *others = others_at(world, machine);
    const uint64_t max_dirty = bulk_dirty_limit(world, machine);
    const uint64_t us = (world->now_ns - others->bulk_since_ns) / US_NS;
    uint64_t bytes;

    if (others->bulk_rate == UINT64_MAX)
        return max_dirty;
    bytes = scale(others->bulk_rate, us < UINT32_MAX ? us : UINT32_MAX, SECOND_US);
    return bytes < max_dirty ? bytes : max_dirty;
}

static uint64_t bulk_time_ns(const struct disk_others *others, uint64_t bytes)
{
    return others->bulk_rate == UINT64_MAX
               ? 0
               : scale(bytes, SECOND_US, others->bulk_rate) * US_NS + US_NS;
}

static void continue_bulk_write(struct world *world, uint32_t machine)
{
    struct disk_others *others = others_at(world, machine);
    const uint64_t queue = parameter_get(world, machine, MACHINE_DISK_QUEUE) * QUEUE_BYTES;
    uint64_t waiting;

    if (others->bulk_rate == 0 || others->bulk_runs != 0 || others->bulk != 0 ||
        commit_holds_inodes(world, machine))
        return;
    waiting = bulk_waiting(world, machine);
    if (waiting < BULK_WRITE_MIN_BYTES) {
        others->bulk = world_after(world, bulk_time_ns(others, BULK_WRITE_MIN_BYTES - waiting),
                                   machine, MACHINE_BULK_DUE, NULL);
        return;
    }
    const struct disk_request request = {.type = DISK_BULK,
                                         .upto = waiting < queue ? waiting : queue};

    others->bulk_runs = 1;
    others->bulk_since_ns = world->now_ns - bulk_time_ns(others, waiting - request.upto);
    disk_submit(world, machine, &request);
}

void others_bulk_due(struct world *world, uint32_t machine)
{
    others_at(world, machine)->bulk = 0;
    continue_bulk_write(world, machine);
}

void others_bulk_done(struct world *world, uint32_t machine)
{
    others_at(world, machine)->bulk_runs = 0;
    continue_bulk_write(world, machine);
}

void disk_bulk_write(struct world *world, uint32_t machine, uint64_t rate)
{
    struct disk_others *others = others_at(world, machine);

    world_cancel_timer(world, &others->bulk);
    others->bulk_rate = rate;
    others->bulk_since_ns = world->now_ns;
    continue_bulk_write(world, machine);
}

/* --- The process that calls fsync ------------------------------------------------------------- */

/* The process writes constantly, so its inode is in every commit and its next write waits for
 * that commit. */
void others_sync_due(struct world *world, uint32_t machine)
{
    struct disk_others *others = others_at(world, machine);
    const struct disk_request request = {.type = DISK_NEIGHBOUR};

    others->sync = 0;
    if (commit_holds_inodes(world, machine)) {
        others->sync = world_at(world, machine_at(world, machine)->disk.commits.ends_ns, machine,
                                MACHINE_SYNC_DUE, NULL);
        return;
    }
    others->sync_runs = 1;
    others->sync_began_ns = world->now_ns;
    disk_submit(world, machine, &request);
}

void others_sync_done(struct world *world, uint32_t machine)
{
    struct disk_others *others = others_at(world, machine);
    const uint64_t next_ns = others->sync_began_ns + others->sync_every_ns;

    others->sync_runs = 0;
    if (others->sync_every_ns != 0)
        others->sync = world_at(world, next_ns > world->now_ns ? next_ns : world->now_ns, machine,
                                MACHINE_SYNC_DUE, NULL);
}

void disk_sync_every(struct world *world, uint32_t machine, uint64_t every_ns)
{
    struct disk_others *others = others_at(world, machine);

    world_cancel_timer(world, &others->sync);
    others->sync_every_ns = every_ns;
    if (every_ns != 0 && others->sync_runs == 0)
        others->sync = world_after(world, 0, machine, MACHINE_SYNC_DUE, NULL);
}

/* --- Both workloads --------------------------------------------------------------------------- */

void others_go_on(struct world *world, uint32_t machine)
{
    continue_bulk_write(world, machine);
}

void others_lost(struct world *world, uint32_t machine)
{
    struct disk_others *others = others_at(world, machine);

    world_cancel_timer(world, &others->bulk);
    world_cancel_timer(world, &others->sync);
    *others = (struct disk_others){0};
}
