/*
 * Stores time series in the arena.
 *
 * Evenly spaced samples with the same value are run-length encoded, so a constant series does not
 * grow. A target's series are sorted by metric and found by binary search.
 */
#include "sim/monitor/samples.h"

#define STALE 0x7ff0000000000002ull /* the special NaN that Prometheus uses as its stale marker */

/* `count` samples of one value, each `step_ms` after the one before. */
struct sample_run {
    uint64_t first_ms;
    uint64_t value; /* the bits of a double, because a marker is a NaN and never compares equal */
    uint32_t step_ms, count;
};

struct series {
    uint16_t metric, bucket;
    uint32_t first; /* Runs before this index have expired. */
    struct vector runs;
};

struct target {
    char name[NAME_BYTES];
    uint32_t kind;
    struct vector series;
};

static struct target *target_at(const struct world *world, const struct samples *samples,
                                uint32_t target)
{
    return vector_at(&world->region, &samples->targets, target - 1);
}

const char *samples_target_name(const struct world *world, const struct samples *samples,
                                uint32_t target)
{
    return target_at(world, samples, target)->name;
}

enum kind_id samples_target_kind(const struct world *world, const struct samples *samples,
                                 uint32_t target)
{
    return (enum kind_id)target_at(world, samples, target)->kind;
}

/* --- Targets and series ----------------------------------------------------------------------- */

/* Returns the name's position in the sorted index, or the position at which it would be
 * inserted. */
static uint32_t search_target_name(const struct world *world, const struct samples *samples,
                                   const char *name, enum kind_id kind, uint32_t *target)
{
    uint32_t low = 0, high = samples->by_name.count;
    *target = 0;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        uint32_t id = *(uint32_t *)vector_at(&world->region, &samples->by_name, middle);
        const struct target *candidate = target_at(world, samples, id);
        int order = strcmp(candidate->name, name);
        if (order == 0)
            order = candidate->kind<(uint32_t)kind ? -1 : candidate->kind>(uint32_t) kind;
        if (order == 0) {
            *target = id;
            return middle;
        }
        if (order < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

uint32_t samples_find(const struct world *world, const struct samples *samples, const char *name,
                      enum kind_id kind)
{
    uint32_t target;
    search_target_name(world, samples, name, kind, &target);
    return target;
}

uint32_t samples_target(struct world *world, struct samples *samples, const char *name,
                        enum kind_id kind)
{
    uint32_t id, index = search_target_name(world, samples, name, kind, &id);
    if (id)
        return id;
    struct target *target = vector_push(&world->region, &samples->targets, sizeof *target);
    if (!target)
        return 0;
    text_add(&TEXT(target->name), name);
    target->kind = kind;
    uint32_t *last = vector_push(&world->region, &samples->by_name, sizeof *last);
    if (!last)
        return 0;
    uint32_t *at = vector_at(&world->region, &samples->by_name, index);
    memmove(at + 1, at, (size_t)(last - at) * sizeof *at);
    *at = samples->targets.count;
    return *at;
}

static struct series *search_target_series(const struct world *world, const struct samples *samples,
                                           struct series_name name, uint32_t *index)
{
    const struct vector *series_list = &target_at(world, samples, name.target)->series;
    uint32_t key = (uint32_t)name.metric << 16 | name.bucket, low = 0, high = series_list->count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        struct series *candidate = vector_at(&world->region, series_list, middle);
        uint32_t other = (uint32_t)candidate->metric << 16 | candidate->bucket;
        if (other == key)
            return candidate;
        if (other < key)
            low = middle + 1;
        else
            high = middle;
    }
    *index = low;
    return NULL;
}

static struct series *series_find_or_create(struct world *world, struct samples *samples,
                                            struct series_name name)
{
    uint32_t index;
    struct series *series = search_target_series(world, samples, name, &index);
    if (series)
        return series;
    struct vector *series_list = &target_at(world, samples, name.target)->series;
    series = vector_push(&world->region, series_list, sizeof *series);
    if (!series)
        return NULL;
    struct series *at = vector_at(&world->region, series_list, index);
    memmove(at + 1, at, (size_t)(series - at) * sizeof *at);
    *at = (struct series){.metric = name.metric, .bucket = name.bucket};
    return at;
}

/* --- Adding samples --------------------------------------------------------------------------- */

static uint64_t last_ms(const struct sample_run *run)
{
    return run->first_ms + (uint64_t)(run->count - 1) * run->step_ms;
}

/* Skips the expired runs, and compacts the array once they make up half of it. */
static void series_trim(struct world *world, const struct samples *samples, struct series *series,
                        uint64_t at_ms)
{
    uint64_t retention_ms = samples->retention_ns / MS_NS;
    struct sample_run *runs = vector_at(&world->region, &series->runs, 0);
    while (series->first + 1 < series->runs.count &&
           last_ms(&runs[series->first]) + retention_ms < at_ms)
        series->first++;
    if (series->first < 4 || series->first < series->runs.count / 2)
        return;
    uint32_t remaining = series->runs.count - series->first;
    memmove(runs, runs + series->first, remaining * sizeof *runs);
    memset(runs + remaining, 0, series->first * sizeof *runs);
    series->runs.count = remaining;
    series->first = 0;
}

static void append_sample_bits(struct world *world, struct samples *samples, struct series *series,
                               uint64_t at_ms, uint64_t bits)
{
    if (series->runs.count) {
        struct sample_run *last = vector_at(&world->region, &series->runs, series->runs.count - 1);
        uint64_t step_ms = at_ms - last_ms(last);
        if (at_ms <= last_ms(last))
            return; /* A sample that is not newer than the last one is dropped. */
        if (bits == last->value && step_ms <= UINT32_MAX &&
            (last->count == 1 || step_ms == last->step_ms)) {
            last->step_ms = (uint32_t)step_ms;
            last->count++;
            return;
        }
    }
    struct sample_run *run = vector_push(&world->region, &series->runs, sizeof *run);
    if (!run)
        return;
    *run = (struct sample_run){.first_ms = at_ms, .value = bits, .count = 1};
    series_trim(world, samples, series, at_ms);
}

void samples_add(struct world *world, struct samples *samples, struct series_name name,
                 uint64_t at_ns, double value)
{
    struct series *series = name.target ? series_find_or_create(world, samples, name) : NULL;
    uint64_t bits;
    memcpy(&bits, &value, sizeof bits);
    if (series)
        append_sample_bits(world, samples, series, at_ns / MS_NS, bits);
}

/* A series that has ended needs no second marker. */
static void append_stale_marker(struct world *world, struct samples *samples, struct series *series,
                                uint64_t at_ns)
{
    if (!series->runs.count)
        return;
    const struct sample_run *last =
        vector_at(&world->region, &series->runs, series->runs.count - 1);
    uint64_t at_ms = at_ns / MS_NS, after_ms = last_ms(last) + 1;
    if (last->value != STALE)
        append_sample_bits(world, samples, series, at_ms > after_ms ? at_ms : after_ms, STALE);
}

void samples_add_stale(struct world *world, struct samples *samples, struct series_name name,
                       uint64_t at_ns)
{
    uint32_t index;
    struct series *series = name.target ? search_target_series(world, samples, name, &index) : NULL;
    if (series)
        append_stale_marker(world, samples, series, at_ns);
}

void samples_end_target(struct world *world, struct samples *samples, uint32_t target,
                        uint64_t at_ns, bool removed)
{
    uint32_t count = target ? target_at(world, samples, target)->series.count : 0;
    for (uint32_t i = 0; i < count; i++) {
        struct series *series =
            vector_at(&world->region, &target_at(world, samples, target)->series, i);
        if (removed || series->metric != SERIES_UP)
            append_stale_marker(world, samples, series, at_ns);
    }
}

void samples_clear(struct world *world, struct samples *samples)
{
    struct region *region = &world->region;
    for (uint32_t id = 1; id <= samples->targets.count; id++) {
        struct vector *series_list = &target_at(world, samples, id)->series;
        for (uint32_t i = 0; i < series_list->count; i++)
            vector_clear(region, &((struct series *)vector_at(region, series_list, i))->runs);
        vector_clear(region, series_list);
    }
    vector_clear(region, &samples->targets);
    vector_clear(region, &samples->by_name);
}

/* --- Reading ---------------------------------------------------------------------------------- */

struct sample_cursor samples_from(const struct world *world, const struct samples *samples,
                                  struct series_name name, uint64_t from_ns)
{
    uint32_t index;
    struct sample_cursor cursor = {0};
    const struct series *series =
        name.target ? search_target_series(world, samples, name, &index) : NULL;
    if (!series || !series->runs.count)
        return cursor;
    const struct sample_run *runs = vector_at(&world->region, &series->runs, 0);
    uint64_t from_ms = from_ns / MS_NS + (from_ns % MS_NS != 0);
    uint32_t low = series->first, high = series->runs.count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (last_ms(&runs[middle]) < from_ms)
            low = middle + 1;
        else
            high = middle;
    }
    cursor.run = runs + low;
    cursor.end = runs + series->runs.count;
    if (cursor.run < cursor.end && cursor.run->first_ms < from_ms)
        cursor.index = (uint32_t)((from_ms - cursor.run->first_ms + cursor.run->step_ms - 1) /
                                  cursor.run->step_ms);
    return cursor;
}

bool samples_next(struct sample_cursor *cursor, struct sample *sample)
{
    const struct sample_run *run = cursor->run;
    if (run == cursor->end)
        return false;
    sample->at_ns = (run->first_ms + (uint64_t)cursor->index * run->step_ms) * MS_NS;
    sample->stale = run->value == STALE;
    sample->value = 0;
    if (!sample->stale)
        memcpy(&sample->value, &run->value, sizeof run->value);
    if (++cursor->index == run->count) {
        cursor->run++;
        cursor->index = 0;
    }
    return true;
}

bool samples_last(const struct world *world, const struct samples *samples, struct series_name name,
                  uint64_t at_ns, struct sample *sample)
{
    uint32_t index;
    const struct series *series =
        name.target ? search_target_series(world, samples, name, &index) : NULL;
    uint64_t at_ms = at_ns / MS_NS;
    if (!series)
        return false;
    for (uint32_t i = series->runs.count; i > series->first; i--) {
        const struct sample_run *run = vector_at(&world->region, &series->runs, i - 1);
        if (run->first_ms > at_ms)
            continue;
        uint64_t steps = run->count > 1 ? (at_ms - run->first_ms) / run->step_ms : 0;
        if (steps >= run->count)
            steps = run->count - 1;
        struct sample_cursor cursor = {run, run + 1, (uint32_t)steps};
        samples_next(&cursor, sample);
        return !sample->stale && sample->at_ns + LOOK_BACK_NS >= at_ms * MS_NS;
    }
    return false;
}

/* --- Values ----------------------------------------------------------------------------------- */

bool sample_value(const struct kind *kind, unsigned metric, const struct value *value,
                  double *number)
{
    uint64_t index;
    struct error ignored;
    *number = (double)value->number;
    switch ((enum unit)value->unit) {
    case UNIT_DURATION:
        *number /= (double)SECOND_NS;
        return true;
    case UNIT_RATE:
        *number /= (double)RATE_ONE;
        return true;
    case UNIT_PERCENT:
    case UNIT_FACTOR:
    case UNIT_MS:
        *number /= 1000;
        return true;
    case UNIT_CHOICE:
        if (!kind->metric_named ||
            !value_parse(value->words, UNIT_CHOICE, kind->metric_named(metric), &index, &ignored))
            return false;
        *number = (double)(int64_t)index;
        return true;
    case UNIT_TEXT:
        return false;
    default:
        return true;
    }
}
