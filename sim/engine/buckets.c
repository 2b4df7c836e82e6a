/* Converts a histogram to Prometheus buckets. */
#include "sim/engine/buckets.h"

#include "sim/engine/histogram.h"

static const struct {
    const char *label;
    uint64_t ns;
} bounds[BUCKET_COUNT] = {{"0.005", 5 * MS_NS}, {"0.01", 10 * MS_NS},   {"0.025", 25 * MS_NS},
                          {"0.05", 50 * MS_NS}, {"0.1", 100 * MS_NS},   {"0.25", 250 * MS_NS},
                          {"0.5", 500 * MS_NS}, {"1", SECOND_NS},       {"2.5", 2500 * MS_NS},
                          {"5", 5 * SECOND_NS}, {"10", 10 * SECOND_NS}, {"+Inf", UINT64_MAX}};

const char *bucket_bound(unsigned bucket)
{
    return bounds[bucket - 1].label;
}

uint64_t bucket_bound_ns(unsigned bucket)
{
    return bounds[bucket - 1].ns;
}

bool metric_is_histogram(const struct metric *metric)
{
    size_t bytes = strlen(metric->name), suffix_bytes = strlen(BUCKET_SUFFIX);
    return bytes > suffix_bytes && strcmp(metric->name + bytes - suffix_bytes, BUCKET_SUFFIX) == 0;
}

void buckets_read(const struct world *world, uint32_t id, unsigned metric,
                  uint64_t counts[BUCKET_COUNT])
{
    const struct metric *definition = &component_kind(world, id)->metrics[metric];
    const struct histogram *histogram =
        (const void *)((const char *)component_state(world, id) + definition->offset);
    for (unsigned i = 0; i < BUCKET_COUNT; i++)
        counts[i] = histogram_up_to(&world->region, histogram, bounds[i].ns);
}
