/* Counts data anomalies and keeps the first pairs of conflicting requests. See anomalies.h. */
#include "sim/ledger/anomalies.h"

#include <string.h>

#include "sim/ledger/ledger_state.h"

#define LINES_BYTES (sizeof(uint64_t) * ANOMALY_LINES_MAX * ANOMALY_KINDS)

struct counters {
    ref lines; /* For a route, a counter for each line and kind; otherwise 0. */
    uint32_t unused;
    uint64_t max_age_ns;
    uint64_t counts[ANOMALY_KINDS];
};

struct anomalies {
    struct vector counters; /* By component, with the whole world at 0. */
    struct vector pairs[ANOMALY_KINDS];
};

static struct anomalies *anomalies_of(const struct world *world)
{
    return world->anomalies == 0 ? NULL : arena_at(&world->region, world->anomalies);
}

static struct counters *counters_of(const struct world *world, uint32_t id)
{
    const struct anomalies *all = anomalies_of(world);
    return all == NULL || id >= all->counters.count ? NULL
                                                    : vector_at(&world->region, &all->counters, id);
}

static uint64_t *line_counts(const struct world *world, const struct counters *row, unsigned line)
{
    return (uint64_t *)arena_at(&world->region, row->lines) + (size_t)line * ANOMALY_KINDS;
}

/* Returns NULL if the region is full. */
static struct counters *counters_need(struct world *world, uint32_t id)
{
    if (world->anomalies == 0)
        world->anomalies = arena_take(&world->region, sizeof(struct anomalies));
    if (world->anomalies == 0 ||
        !vector_reach(&world->region, &anomalies_of(world)->counters, id, sizeof(struct counters)))
        return NULL;
    return counters_of(world, id);
}

/* Stale reads are sorted by age, so the first pair shows the value that stayed wrong longest.
 * A route's first pair is kept even if other routes have filled the list.  A full list
 * evicts only within a route, so it grows by at most one pair per route. */
static void keep_pair(struct world *world, const struct anomaly *anomaly)
{
    struct vector *pairs = &anomalies_of(world)->pairs[anomaly->kind];
    struct anomaly *kept = arena_at(&world->region, pairs->at);
    uint32_t i = pairs->count; /* The same pair, or else the route's last one. */
    bool is_kept = false;
    for (uint32_t j = 0; j < pairs->count && !is_kept; j++) {
        if (kept[j].at.route != anomaly->at.route)
            continue;
        i = j;
        is_kept = kept[j].a == anomaly->a && kept[j].b == anomaly->b &&
                  kept[j].key == anomaly->key && kept[j].table == anomaly->table;
    }
    if (!is_kept && (pairs->count < ANOMALY_PAIRS_MAX || i == pairs->count)) {
        i = pairs->count;
        if (vector_push(&world->region, pairs, sizeof *kept) == NULL)
            return;
        kept = arena_at(&world->region, pairs->at);
    } else if (anomaly->age_ns <= kept[i].age_ns) {
        return;
    }
    for (; i > 0 && kept[i - 1].age_ns < anomaly->age_ns; i--)
        kept[i] = kept[i - 1];
    kept[i] = *anomaly;
    kept[i].time_ns = world->now_ns;
}

void anomaly_report(struct world *world, const struct anomaly *anomaly, uint64_t amount)
{
    assert(anomaly->kind < ANOMALY_KINDS && anomaly->at.line < ANOMALY_LINES_MAX);
    const uint32_t ids[] = {0, anomaly->at.route, anomaly->process, anomaly->table, anomaly->store};
    for (unsigned i = 0; i < sizeof ids / sizeof *ids; i++) {
        if (i != 0 && ids[i] == 0)
            continue;
        struct counters *row = counters_need(world, ids[i]);
        if (row == NULL)
            return;
        row->counts[anomaly->kind] += amount;
        row->max_age_ns = anomaly->age_ns > row->max_age_ns ? anomaly->age_ns : row->max_age_ns;
        if (i == 1 && row->lines == 0)
            row->lines = arena_take(&world->region, LINES_BYTES);
        if (i == 1 && row->lines != 0)
            line_counts(world, row, anomaly->at.line)[anomaly->kind] += amount;
    }
    keep_pair(world, anomaly);
}

void anomaly_retract(struct world *world, const struct anomaly *anomaly)
{
    const uint32_t ids[] = {0, anomaly->at.route, anomaly->process, anomaly->table, anomaly->store};
    for (unsigned i = 0; i < sizeof ids / sizeof *ids; i++) {
        struct counters *row = counters_of(world, ids[i]);
        if (row == NULL || (i != 0 && ids[i] == 0))
            continue;
        row->counts[anomaly->kind] -= row->counts[anomaly->kind] != 0;
        if (i == 1 && anomaly_line_count(world, ids[i], anomaly->at.line, anomaly->kind) != 0)
            line_counts(world, row, anomaly->at.line)[anomaly->kind]--;
    }
    const struct anomaly *pair;
    uint32_t index = 0;
    while ((pair = anomaly_pair(world, anomaly->kind, index)) != NULL &&
           memcmp(&pair->at, &anomaly->at, sizeof pair->at) != 0)
        index++;
    if (pair == NULL)
        return;
    struct vector *pairs = &anomalies_of(world)->pairs[anomaly->kind];
    struct anomaly *kept = arena_at(&world->region, pairs->at);
    memmove(&kept[index], &kept[index + 1], (--pairs->count - index) * sizeof *kept);
    memset(&kept[pairs->count], 0, sizeof *kept);
}

uint64_t anomaly_count(const struct world *world, uint32_t component, enum anomaly_kind kind)
{
    const struct counters *row = counters_of(world, component);
    return row == NULL ? 0 : row->counts[kind];
}

uint64_t anomaly_max_age_ns(const struct world *world, uint32_t component)
{
    const struct counters *row = counters_of(world, component);
    return row == NULL ? 0 : row->max_age_ns;
}

uint64_t anomaly_line_count(const struct world *world, uint32_t route, unsigned line,
                            enum anomaly_kind kind)
{
    const struct counters *row = counters_of(world, route);
    return row == NULL || row->lines == 0 ? 0 : line_counts(world, row, line)[kind];
}

uint32_t anomaly_lines(const struct world *world, uint32_t route)
{
    uint32_t bits = 0;
    for (unsigned line = 0; line < ANOMALY_LINES_MAX; line++)
        for (unsigned kind = 0; kind < ANOMALY_KINDS; kind++)
            bits |= (uint32_t)(anomaly_line_count(world, route, line, kind) != 0) << line;
    return bits;
}

void anomaly_reset_lines(struct world *world, uint32_t route)
{
    struct counters *row = counters_of(world, route);
    if (row == NULL || row->lines == 0)
        return;
    arena_give(&world->region, row->lines, LINES_BYTES);
    row->lines = 0;
}

const struct anomaly *anomaly_pair(const struct world *world, enum anomaly_kind kind,
                                   uint32_t index)
{
    const struct anomalies *all = anomalies_of(world);
    return all == NULL || index >= all->pairs[kind].count
               ? NULL
               : vector_at(&world->region, &all->pairs[kind], index);
}

void request_trace(const struct world *world, const struct request_event *event)
{
    if (request_is_traced(world, event->origin.request))
        world->outside->watch->listener(world->outside->watch->user, world, event);
}
