/* Saves the values that each process's counters had at its last restart. */
#include "sim/engine/process_counters.h"

#include "sim/engine/buckets.h"

/* An element of world->counted, which is indexed by component. */
struct saved_counters {
    ref values;     /* int64_t[count], or 0 if the process has never restarted */
    uint32_t count; /* one per metric, followed by BUCKETS for each histogram */
};

static struct saved_counters *saved_counters_of(const struct world *world, uint32_t id)
{
    return id < world->counted.count ? vector_at(&world->region, &world->counted, id) : NULL;
}

static struct saved_counters *saved_counters_find_or_create(struct world *world, uint32_t id)
{
    while (world->counted.count <= id)
        if (vector_push(&world->region, &world->counted, sizeof(struct saved_counters)) == NULL)
            return NULL;
    return saved_counters_of(world, id);
}

/* The index of this metric's first bucket; with `metric_count` it is the length of the array. */
static uint32_t first_bucket_index(const struct kind *kind, unsigned metric)
{
    uint32_t index = kind_metric_count(kind);
    for (unsigned i = 0; i < metric; i++)
        index += metric_is_histogram(&kind->metrics[i]) ? BUCKET_COUNT : 0;
    return index;
}

static void save_histogram_buckets(struct world *world, uint32_t id, unsigned metric,
                                   int64_t *values)
{
    uint64_t counts[BUCKET_COUNT];
    buckets_read(world, id, metric, counts);
    for (unsigned i = 0; i < BUCKET_COUNT; i++)
        values[i] = (int64_t)counts[i];
}

void process_counters_save(struct world *world, uint32_t id)
{
    const struct kind *kind = component_kind(world, id);
    struct saved_counters *saved = component_next(world, 0, KIND_MONITOR) == 0
                                       ? NULL
                                       : saved_counters_find_or_create(world, id);
    if (saved == NULL || kind_metric_count(kind) == 0)
        return;
    saved->count = first_bucket_index(kind, kind_metric_count(kind));
    if (saved->values == 0)
        saved->values = arena_take(&world->region, saved->count * sizeof(int64_t));
    for (unsigned i = 0; i < kind_metric_count(kind) && saved->values != 0; i++) {
        struct value value;
        bool has_value =
            kind->metrics[i].type == METRIC_COUNTER && metric_read(world, id, i, &value);
        if (kind->metrics[i].read_monotonic != NULL)
            value.number = (int64_t)kind->metrics[i].read_monotonic(world, id);
        int64_t *values = arena_at(&world->region, saved->values);
        values[i] = has_value ? value.number : 0;
        if (metric_is_histogram(&kind->metrics[i]))
            save_histogram_buckets(world, id, i, values + first_bucket_index(kind, i));
    }
}

int64_t process_counter_at_restart(const struct world *world, uint32_t id, unsigned metric,
                                   unsigned bucket)
{
    const struct saved_counters *saved = saved_counters_of(world, id);
    if (saved == NULL || saved->values == 0)
        return 0;
    uint32_t index =
        bucket == 0 ? metric : first_bucket_index(component_kind(world, id), metric) + bucket - 1;
    return ((const int64_t *)arena_at(&world->region, saved->values))[index];
}

void process_counters_free(struct world *world, uint32_t id)
{
    struct saved_counters *saved = saved_counters_of(world, id);
    if (saved == NULL || saved->values == 0)
        return;
    arena_give(&world->region, saved->values, saved->count * sizeof(int64_t));
    *saved = (struct saved_counters){0};
}
