/* Keeps running totals of each writer's OP_OVERWRITES, so that counting them needs no scan. */
#include "sim/engine/minmax.h"
#include "sim/redis/journal/journal_state.h"

static const struct log_batch *batch_at(const struct world *world, const struct log *log,
                                        uint32_t index)
{
    return vector_at(&world->region, &log->batches, index);
}

void log_add_batch(struct world *world, struct log *log, uint32_t position, uint32_t count)
{
    const uint32_t old_count = log->batches.count;
    const uint64_t total = old_count == 0 ? 0 : batch_at(world, log, old_count - 1)->total;
    struct log_batch *batch = vector_push(&world->region, &log->batches, sizeof *batch);
    if (batch != NULL)
        *batch = (struct log_batch){.position = position, .total = total + count};
}

/* Counts the batches before `position`. */
static uint32_t batches_before(const struct world *world, const struct log *log, uint64_t position)
{
    uint32_t low = 0, high = log->batches.count;
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        if (batch_at(world, log, middle)->position < position)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

struct journal_batches journal_count_batches(const struct world *world, uint32_t writer,
                                             uint64_t from, uint64_t to)
{
    const struct log *log = log_of_writer(world, writer);
    if (log == NULL || to < from)
        return (struct journal_batches){0};
    const uint32_t first = batches_before(world, log, from);
    const uint32_t end = batches_before(world, log, to + 1);
    if (first == end)
        return (struct journal_batches){0};
    const uint64_t total_before = first == 0 ? 0 : batch_at(world, log, first - 1)->total;
    return (struct journal_batches){end - first,
                                    batch_at(world, log, end - 1)->total - total_before};
}

uint64_t journal_overwrites_above(const struct world *world, uint32_t redis_id, uint64_t position)
{
    const struct log *log = log_of(world, redis_id);
    uint64_t count = 0;
    if (log == NULL || journal_range_keys(world) == 0)
        return 0;
    for (uint32_t i = 0; i < log->lineage.count; i++) {
        const struct journal_interval *interval = vector_at(&world->region, &log->lineage, i);
        count += journal_count_batches(world, interval->writer,
                                       max_u64(interval->from, position + 1), interval->to)
                     .overwrites;
    }
    return count;
}

uint32_t journal_range_keys(const struct world *world)
{
    const struct journal *journal = journal_of(world);
    return journal == NULL ? 0 : journal->range_keys;
}

const struct session_range *journal_get_sessions(const struct world *world)
{
    static const struct session_range none = {0};
    const struct journal *journal = journal_of(world);
    if (journal == NULL)
        return &none;
    return &journal->sessions;
}

void journal_set_sessions(struct world *world, struct session_range sessions)
{
    journal_of(world)->sessions = sessions;
}
