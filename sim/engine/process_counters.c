/* Saves the values that each process's counters had at its last restart. */
#include "sim/engine/process_counters.h"

#include "sim/engine/buckets.h"

/* An element of world->counted, which is indexed by component. */
struct counted {
    ref before;     /* int64_t[count], or 0 if the process has never restarted */
    uint32_t count; /* one per metric, followed by BUCKETS for each histogram */
};

static struct counted *saved_counters_of(const struct world *world, uint32_t id)
{
    return id < world->counted.count ? vector_at(&world->region, &world->counted, id) : NULL;
}

static struct counted *saved_counters_find_or_create(struct world *world, uint32_t id)
{
    while (world->counted.count <= id)
        if (vector_push(&world->region, &world->counted, sizeof(struct counted)) == NULL)
            return NULL;
    return saved_counters_of(world, id);
}

/* The index of this metric's first bucket; with `metric_count` it is the length of the array. */
static uint32_t buckets_at(const struct kind *kind, unsigned metric)
{
    uint32_t at = kind_metric_count(kind);
    for (unsigned i = 0; i < metric; i++)
        at += metric_is_histogram(&kind->metrics[i]) ? BUCKETS : 0;
    return at;
}

static void save_histogram_buckets(struct world *world, uint32_t id, unsigned metric,
                                   int64_t *before)
{
    uint64_t counts[BUCKETS];
    buckets_read(world, id, metric, counts);
    for (unsigned i = 0; i < BUCKETS; i++)
        before[i] = (int64_t)counts[i];
}

void process_counters_save(struct world *world, uint32_t id)
{
    const struct kind *kind = component_kind(world, id);
    struct counted *counted = component_next(world, 0, KIND_MONITOR) == 0
                                  ? NULL
                                  : saved_counters_find_or_create(world, id);
    if (counted == NULL || kind_metric_count(kind) == 0)
        return;
    counted->count = buckets_at(kind, kind_metric_count(kind));
    if (counted->before == 0)
        counted->before = arena_take(&world->region, counted->count * sizeof(int64_t));
    for (unsigned i = 0; i < kind_metric_count(kind) && counted->before != 0; i++) {
        struct value value;
        bool known = kind->metrics[i].type == METRIC_COUNTER && metric_read(world, id, i, &value);
        if (kind->metrics[i].read_monotonic != NULL)
            value.number = (int64_t)kind->metrics[i].read_monotonic(world, id);
        int64_t *before = arena_at(&world->region, counted->before);
        before[i] = known ? value.number : 0;
        if (metric_is_histogram(&kind->metrics[i]))
            save_histogram_buckets(world, id, i, before + buckets_at(kind, i));
    }
}

int64_t process_counter_at_restart(const struct world *world, uint32_t id, unsigned metric,
                                   unsigned bucket)
{
    const struct counted *counted = saved_counters_of(world, id);
    if (counted == NULL || counted->before == 0)
        return 0;
    uint32_t at = bucket == 0 ? metric : buckets_at(component_kind(world, id), metric) + bucket - 1;
    return ((const int64_t *)arena_at(&world->region, counted->before))[at];
}

void process_counters_free(struct world *world, uint32_t id)
{
    struct counted *counted = saved_counters_of(world, id);
    if (counted == NULL || counted->before == 0)
        return;
    arena_give(&world->region, counted->before, counted->count * sizeof(int64_t));
    *counted = (struct counted){0};
}
