/* Counts data anomalies and keeps the first pairs of conflicting requests. See anomalies.h. */
#include "sim/ledger/anomalies.h"

#include <string.h>

#include "sim/ledger/ledger_state.h"

#define LINES_BYTES (sizeof(uint64_t) * ANOMALY_LINES_MAX * ANOMALY_KIND_COUNT)

struct counters {
    ref lines; /* For a route, a counter for each line and kind; otherwise 0. */
    uint32_t unused;
    uint64_t max_age_ns;
    uint64_t counts[ANOMALY_KIND_COUNT];
};

struct anomalies {
    struct vector counters; /* By component, with the whole world at 0. */
    struct vector pairs[ANOMALY_KIND_COUNT];
};

static struct anomalies *anomalies_of(const struct world *world)
{
    return world->anomalies == 0 ? NULL : arena_at(&world->region, world->anomalies);
}

static struct counters *counters_of(const struct world *world, uint32_t id)
{
    const struct anomalies *state = anomalies_of(world);
    return state == NULL || id >= state->counters.count
               ? NULL
               : vector_at(&world->region, &state->counters, id);
}

static uint64_t *line_counts(const struct world *world, const struct counters *entry, unsigned line)
{
    return (uint64_t *)arena_at(&world->region, entry->lines) + (size_t)line * ANOMALY_KIND_COUNT;
}

/* Returns NULL if the region is full. */
static struct counters *counters_find_or_create(struct world *world, uint32_t id)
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
static void save_anomaly_pair(struct world *world, const struct anomaly *anomaly)
{
    struct vector *pairs = &anomalies_of(world)->pairs[anomaly->kind];
    struct anomaly *saved = arena_at(&world->region, pairs->at);
    uint32_t i = pairs->count; /* The same pair, or else the route's last one. */
    bool is_known_pair = false;
    for (uint32_t j = 0; j < pairs->count && !is_known_pair; j++) {
        if (saved[j].origin.route != anomaly->origin.route)
            continue;
        i = j;
        is_known_pair = saved[j].a == anomaly->a && saved[j].b == anomaly->b &&
                        saved[j].key == anomaly->key && saved[j].table == anomaly->table;
    }
    if (!is_known_pair && (pairs->count < ANOMALY_PAIRS_MAX || i == pairs->count)) {
        i = pairs->count;
        if (vector_push(&world->region, pairs, sizeof *saved) == NULL)
            return;
        saved = arena_at(&world->region, pairs->at);
    } else if (anomaly->age_ns <= saved[i].age_ns) {
        return;
    }
    for (; i > 0 && saved[i - 1].age_ns < anomaly->age_ns; i--)
        saved[i] = saved[i - 1];
    saved[i] = *anomaly;
    saved[i].time_ns = world->now_ns;
}

void anomaly_report(struct world *world, const struct anomaly *anomaly, uint64_t amount)
{
    assert(anomaly->kind < ANOMALY_KIND_COUNT && anomaly->origin.line < ANOMALY_LINES_MAX);
    const uint32_t ids[] = {0, anomaly->origin.route, anomaly->process, anomaly->table,
                            anomaly->redis};
    for (unsigned i = 0; i < sizeof ids / sizeof *ids; i++) {
        if (i != 0 && ids[i] == 0)
            continue;
        struct counters *entry = counters_find_or_create(world, ids[i]);
        if (entry == NULL)
            return;
        entry->counts[anomaly->kind] += amount;
        entry->max_age_ns =
            anomaly->age_ns > entry->max_age_ns ? anomaly->age_ns : entry->max_age_ns;
        if (i == 1 && entry->lines == 0)
            entry->lines = arena_take(&world->region, LINES_BYTES);
        if (i == 1 && entry->lines != 0)
            line_counts(world, entry, anomaly->origin.line)[anomaly->kind] += amount;
    }
    save_anomaly_pair(world, anomaly);
}

void anomaly_retract(struct world *world, const struct anomaly *anomaly)
{
    const uint32_t ids[] = {0, anomaly->origin.route, anomaly->process, anomaly->table,
                            anomaly->redis};
    for (unsigned i = 0; i < sizeof ids / sizeof *ids; i++) {
        struct counters *entry = counters_of(world, ids[i]);
        if (entry == NULL || (i != 0 && ids[i] == 0))
            continue;
        entry->counts[anomaly->kind] -= entry->counts[anomaly->kind] != 0;
        if (i == 1 && anomaly_line_count(world, ids[i], anomaly->origin.line, anomaly->kind) != 0)
            line_counts(world, entry, anomaly->origin.line)[anomaly->kind]--;
    }
    const struct anomaly *pair;
    uint32_t index = 0;
    while ((pair = anomaly_pair(world, anomaly->kind, index)) != NULL &&
           memcmp(&pair->origin, &anomaly->origin, sizeof pair->origin) != 0)
        index++;
    if (pair == NULL)
        return;
    struct vector *pairs = &anomalies_of(world)->pairs[anomaly->kind];
    struct anomaly *saved = arena_at(&world->region, pairs->at);
    memmove(&saved[index], &saved[index + 1], (--pairs->count - index) * sizeof *saved);
    memset(&saved[pairs->count], 0, sizeof *saved);
}

uint64_t anomaly_count(const struct world *world, uint32_t component, enum anomaly_kind kind)
{
    const struct counters *entry = counters_of(world, component);
    return entry == NULL ? 0 : entry->counts[kind];
}

uint64_t anomaly_max_age_ns(const struct world *world, uint32_t component)
{
    const struct counters *entry = counters_of(world, component);
    return entry == NULL ? 0 : entry->max_age_ns;
}

uint64_t anomaly_line_count(const struct world *world, uint32_t route, unsigned line,
                            enum anomaly_kind kind)
{
    const struct counters *entry = counters_of(world, route);
    return entry == NULL || entry->lines == 0 ? 0 : line_counts(world, entry, line)[kind];
}

uint32_t anomaly_line_mask(const struct world *world, uint32_t route)
{
    uint32_t bits = 0;
    for (unsigned line = 0; line < ANOMALY_LINES_MAX; line++)
        for (unsigned kind = 0; kind < ANOMALY_KIND_COUNT; kind++)
            bits |= (uint32_t)(anomaly_line_count(world, route, line, kind) != 0) << line;
    return bits;
}

void anomaly_reset_lines(struct world *world, uint32_t route)
{
    struct counters *entry = counters_of(world, route);
    if (entry == NULL || entry->lines == 0)
        return;
    arena_give(&world->region, entry->lines, LINES_BYTES);
    entry->lines = 0;
}

const struct anomaly *anomaly_pair(const struct world *world, enum anomaly_kind kind,
                                   uint32_t index)
{
    const struct anomalies *state = anomalies_of(world);
    return state == NULL || index >= state->pairs[kind].count
               ? NULL
               : vector_at(&world->region, &state->pairs[kind], index);
}

void request_trace(const struct world *world, const struct request_event *event)
{
    if (request_is_traced(world, event->origin.request))
        world->outside->watch->listener(world->outside->watch->user, world, event);
}
