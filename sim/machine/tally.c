/* Counts a disk's I/O, in total and for the last full second. */
#include "sim/machine/inside.h"

/* Advances the per-second snapshots to the start of `second`. */
static void advance_disk_tallies(struct disk_tallies *tallies, uint64_t second)
{
    if (second == tallies->second)
        return;
    tallies->at_second[1] = second == tallies->second + 1 ? tallies->at_second[0] : tallies->all;
    tallies->at_second[0] = tallies->all;
    tallies->second = second;
}

struct disk_tally *disk_tally_now(struct world *world, uint32_t machine)
{
    struct disk_tallies *tallies = &machine_at(world, machine)->disk.tallies;
    advance_disk_tallies(tallies, world->now_ns / SECOND_NS);
    return &tallies->all;
}

static struct disk_moves io_counters_between(struct disk_moves from, struct disk_moves to)
{
    return (struct disk_moves){to.operations - from.operations, to.bytes - from.bytes,
                               to.time_ns - from.time_ns};
}

struct disk_tally disk_last_second(const struct world *world, uint32_t machine)
{
    struct disk_tallies tallies = machine_at(world, machine)->disk.tallies;
    advance_disk_tallies(&tallies, world->now_ns / SECOND_NS);
    const struct disk_tally *from = &tallies.at_second[1], *to = &tallies.at_second[0];
    return (struct disk_tally){io_counters_between(from->read, to->read),
                               io_counters_between(from->written, to->written),
                               to->flushes - from->flushes};
}
