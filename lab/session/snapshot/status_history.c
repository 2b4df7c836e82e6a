/* The samples of a system's status over simulated time. */
#include "lab/session/snapshot/status.h"

#include <stdlib.h>
#include <string.h>

#define SAMPLES_MAX 4096u

static bool reserve_samples(struct status_history *history, uint32_t count)
{
    uint32_t capacity = history->capacity ? history->capacity : 64;
    if (count <= history->capacity)
        return true;
    while (capacity < count)
        capacity *= 2;
    struct system_status *samples = realloc(history->samples, capacity * sizeof *samples);
    if (!samples)
        return false;
    history->samples = samples;
    history->capacity = capacity;
    return true;
}

/* Drops every other sample in the older half, so that a long run needs bounded memory and its
 * end stays exact. */
static void downsample(struct status_history *history)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < history->count; i++)
        if (i >= history->count / 2 || i % 2 == 0)
            history->samples[kept++] = history->samples[i];
    history->count = kept;
}

uint32_t status_history_until(const struct status_history *history, uint64_t time_ns)
{
    uint32_t low = 0, high = history->count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (history->samples[middle].now_ns <= time_ns)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

void status_history_sample(struct status_history *history, struct world *world)
{
    history->count = world->now_ns ? status_history_until(history, world->now_ns - 1) : 0;
    if (history->count == SAMPLES_MAX)
        downsample(history);
    if (!reserve_samples(history, history->count + 1))
        return;
    status_take(&history->samples[history->count], world, history);
    history->count++;
}

void status_history_rewind(struct status_history *history, uint64_t time_ns)
{
    history->count = status_history_until(history, time_ns);
}

void status_history_copy(struct status_history *to, const struct status_history *from)
{
    to->count = 0;
    to->probes = from->probes;
    if (from->count == 0 || !reserve_samples(to, from->count))
        return;
    memcpy(to->samples, from->samples, from->count * sizeof *from->samples);
    to->count = from->count;
}

void status_history_free(struct status_history *history)
{
    free(history->samples);
    *history = (struct status_history){0};
}

/* Arrivals are random, so a second counts as failing only when a tenth of its requests is missing.
 */
static int64_t success_percent(const struct system_status *status)
{
    int64_t successful = status->values[STATUS_THROUGHPUT];
    if (status->response <= STATUS_WAITING || 10 * successful >= 9 * status->offered)
        return status->response > STATUS_RESPONDING ? 0 : 100;
    return 100 * successful / status->offered;
}

uint64_t status_worst_moment(const struct status_history *history, uint64_t from_ns)
{
    uint32_t first = from_ns ? status_history_until(history, from_ns - 1) : 0;
    if (first == history->count)
        return from_ns;
    const struct system_status *begin = &history->samples[first],
                               *end = history->samples + history->count;
    const struct system_status *lowest = begin, *slowest = begin;
    int64_t lost = end[-1].values[STATUS_LOST];
    for (const struct system_status *sample = begin; sample < end; sample++) {
        if (lost > 0 && sample->values[STATUS_LOST] == lost)
            return sample->now_ns;
        if (success_percent(sample) <= success_percent(lowest))
            lowest = sample;
        if (sample->values[STATUS_LATENCY] > slowest->values[STATUS_LATENCY])
            slowest = sample;
    }
    return success_percent(lowest) < 100 ? lowest->now_ns : slowest->now_ns;
}
