/* Finds the relays and replicas of a world, and judges whether they keep up. */
#include "lab/tools/limit/backlogs.h"

#include <string.h>

#include "lab/base/files/alloc.h"
#include "sim/net/sql.h"
#include "sim/route/route.h"
#include "sim/sql/replication.h"

#define RELAY_RUNS_MIN 16    /* With this many runs, each period contains the end of a batch. */
#define REQUESTS_MIN   22500 /* This many requests reveal an overload of 2%. */
#define LAG_NOISE_NS   ((int64_t)(100 * MS_NS))
#define LAG_CERTAIN_NS ((int64_t)SECOND_NS)

struct backlog {
    uint32_t id; /* The table or the replica. */
    const char *metric;
    enum goal_kind kind;
    /* For a table: the relay's route, the number of processes that run it, and its `limit`. */
    uint32_t relay, instances, batch;
    uint64_t runs; /* The relay's runs before the step. */
    int64_t min, max, previous_min;
};

/* --- Relays ----------------------------------------------------------------------------------- */

static const struct route_definition *definition_of(const struct world *world, uint32_t route)
{
    return route_definition_at(world, route_of(world, route)->definition);
}

static uint32_t scheduled_route(const struct world *world, uint32_t process)
{
    int index = parameter_find(component_kind(world, process), "scheduled");
    return index < 0 ? 0 : component_find(world, parameter_text(world, process, (unsigned)index));
}

/* Returns the route's step that reads a batch of the table's keys, or NULL. */
static const struct route_step *batch_step(const struct world *world, uint32_t route,
                                           uint32_t table)
{
    const struct route_definition *definition = definition_of(world, route);
    for (unsigned i = 0; i < 2 * definition->line_count; i++) {
        const struct route_step *step = definition_step(definition, i);
        if (step->type == STEP_SELECT && step->limit && route_step_target(world, step) == table)
            return step;
    }
    return NULL;
}

/* Returns whether the route deletes the table's rows (STEP_DELETE) or publishes them
 * (STEP_PUBLISH). */
static bool consumes_table(const struct world *world, uint32_t route, uint32_t table,
                           enum step_type type)
{
    const struct route_definition *definition = definition_of(world, route);
    for (unsigned i = 0; i < 2 * definition->line_count; i++) {
        const struct route_step *step = definition_step(definition, i);
        if (step->type == type && component_find(world, name_text(world, step->name)) == table)
            return true;
    }
    return false;
}

/* Returns the table's metric that counts the rows waiting for this route, or NULL if the route
 * is not a relay. A scheduled relay may leave the deletion to a consumer, or advance an offset. */
static const char *backlog_metric(const struct world *world, uint32_t route, uint32_t table,
                                  bool is_scheduled)
{
    const struct route_step *select = batch_step(world, route, table);
    if (!select)
        return NULL;
    for (uint32_t other = 0; (other = component_next(world, other, KIND_ROUTE)) != 0;)
        if ((other == route ||
             (is_scheduled && consumes_table(world, route, table, STEP_PUBLISH))) &&
            consumes_table(world, other, table, STEP_DELETE))
            return "rows";
    return select->key.type == TERM_VARIABLE && consumes_table(world, route, table, STEP_PUBLISH)
               ? "rows_without_event"
               : NULL;
}

bool backlogs_has_relay(const struct world *world, uint32_t process)
{
    uint32_t route = scheduled_route(world, process);
    for (uint32_t table = 0; route && (table = component_next(world, table, KIND_TABLE)) != 0;)
        if (backlog_metric(world, route, table, true))
            return true;
    return false;
}

static bool relay_find(const struct world *world, struct backlog *backlog)
{
    for (uint32_t route = 0; (route = component_next(world, route, KIND_ROUTE)) != 0;) {
        const struct route_step *select = batch_step(world, route, backlog->id);
        uint32_t instances = 0;
        for (uint32_t id = 0; select && (id = component_next(world, id, KIND_NONE)) != 0;)
            instances += scheduled_route(world, id) == route;
        backlog->runs = route_of(world, route)->runs;
        backlog->metric = backlog_metric(world, route, backlog->id, instances > 0);
        /* A client may trigger the relay instead of a schedule, but something must run it. */
        if (!select || !backlog->metric || (instances == 0 && backlog->runs == 0))
            continue;
        backlog->kind = GOAL_TABLE_GROWS;
        backlog->relay = route;
        backlog->instances = instances ? instances : 1;
        backlog->batch = select->limit;
        return true;
    }
    return false;
}

/* --- Sampling --------------------------------------------------------------------------------- */

void backlogs_begin(struct backlogs *backlogs, struct world *world)
{
    *backlogs = (struct backlogs){0};
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;) {
        enum kind_id kind = (enum kind_id)component_at(world, id)->kind;
        struct backlog backlog = {.id = id, .kind = GOAL_LAG_GROWS, .metric = "replication_lag"};
        if (kind == KIND_STORE) {
            backlog.kind = GOAL_WRITES_BEHIND;
            backlog.metric = "writes_behind";
        } else if (kind == KIND_TABLE ? !relay_find(world, &backlog) : !sql_is_database(kind)) {
            continue;
        }
        backlogs->list = xrealloc(backlogs->list, (backlogs->count + 1) * sizeof backlog);
        backlogs->list[backlogs->count++] = backlog;
    }
}

/* A primary is skipped because it repeats the lag of its replicas, and a replica that is down
 * counts as not lagging. */
static int64_t backlog_read(struct world *world, const struct backlog *backlog)
{
    const struct component *component = component_at(world, backlog->id);
    if (component->kind == KIND_NONE || (backlog->kind != GOAL_TABLE_GROWS && !component->up) ||
        (backlog->kind == GOAL_LAG_GROWS && replication_source(world, backlog->id) == 0))
        return 0;
    return metric_by_name(world, backlog->id, backlog->metric);
}

void backlogs_sample(struct backlogs *backlogs, struct world *world, uint64_t measured_ns,
                     uint64_t planned_ns)
{
    /* The periods are the second and the fourth quarter of the run. */
    bool is_outside_period = measured_ns <= planned_ns / 4 ||
                             (measured_ns > planned_ns / 2 && measured_ns <= planned_ns / 4 * 3);
    for (uint32_t i = 0; i < backlogs->count; i++) {
        struct backlog *backlog = &backlogs->list[i];
        int64_t value = backlog_read(world, backlog);
        backlog->min = is_outside_period || value < backlog->min ? value : backlog->min;
        backlog->max = value > backlog->max ? value : backlog->max;
    }
}

void backlogs_mark_halfway(struct backlogs *backlogs)
{
    for (uint32_t i = 0; i < backlogs->count; i++)
        backlogs->list[i].previous_min = backlogs->list[i].min;
}

bool backlogs_are_negligible(const struct backlogs *backlogs, struct world *world)
{
    for (uint32_t i = 0; i < backlogs->count; i++)
        if (backlog_read(world, &backlogs->list[i]) > GOALS_GROWTH_MIN)
            return false;
    return true;
}

void backlogs_end(struct backlogs *backlogs)
{
    free(backlogs->list);
    *backlogs = (struct backlogs){0};
}

/* --- Judging ---------------------------------------------------------------------------------- */

enum trend { TREND_STEADY, TREND_UNCLEAR, TREND_GROWS };

/* The periods are half a run apart, so a lag that gains 1/80 of the run is a 2.5% overload. */
static enum trend lag_trend(const struct backlog *backlog, uint64_t measured_ns, bool may_continue)
{
    int64_t increase = backlog->min - backlog->previous_min;
    if (increase <= 0 || backlog->min <= LAG_NOISE_NS)
        return TREND_STEADY;
    if (increase > LAG_CERTAIN_NS ||
        (!may_continue && increase > LAG_NOISE_NS && increase > (int64_t)measured_ns / 80))
        return TREND_GROWS;
    return TREND_UNCLEAR;
}

static enum trend count_trend(const struct backlog *backlog, struct world *world,
                              uint64_t measured_ns, int64_t requests, bool may_continue)
{
    bool is_table = backlog->kind == GOAL_TABLE_GROWS;
    if (is_table && may_continue && component_at(world, backlog->relay)->kind == KIND_ROUTE &&
        route_of(world, backlog->relay)->runs - backlog->runs <
            (uint64_t)RELAY_RUNS_MIN * backlog->instances)
        return TREND_UNCLEAR;
    /* A sample can miss the lowest value by the requests that arrive between two samples. */
    int64_t per_second = requests * 1000 / (int64_t)(measured_ns / MS_NS);
    if (backlog->min - backlog->previous_min > GOALS_GROWTH_MIN + per_second / 4)
        return TREND_GROWS;
    bool has_headroom = is_table ? backlog->max <= backlog->batch / 2 : backlog->min == 0;
    return has_headroom || requests >= REQUESTS_MIN ||
                   (!is_table && backlog->min <= backlog->previous_min + per_second / 100)
               ? TREND_STEADY
               : TREND_UNCLEAR;
}

bool backlogs_judge(const struct backlogs *backlogs, struct world *world, uint64_t measured_ns,
                    bool may_continue, struct goals_judgment *judgment)
{
    bool is_decided = true;
    for (uint32_t i = 0; i < backlogs->count; i++) {
        const struct backlog *backlog = &backlogs->list[i];
        enum trend trend =
            backlog->kind == GOAL_LAG_GROWS
                ? lag_trend(backlog, measured_ns, may_continue)
                : count_trend(backlog, world, measured_ns, judgment->requests, may_continue);
        is_decided = is_decided && (trend != TREND_UNCLEAR || !may_continue);
        if (trend == TREND_GROWS)
            goals_add_violation(judgment, component_at(world, backlog->id), backlog->metric,
                                backlog->kind, backlog_read(world, backlog), backlog->previous_min);
    }
    return is_decided;
}
