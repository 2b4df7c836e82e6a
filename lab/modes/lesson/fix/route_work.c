/*
 * Checks that a change has not deleted what the routes do, or the lines that measure a goal.
 *
 * An honest fix may replace a table with a Redis key, so the check counts the objects that each
 * route uses instead of comparing its lines. Work may also move to another route.
 */
#include <string.h>

#include "lab/judge/cheats/routes.h"
#include "lab/modes/lesson/fix/table.h"
#include "sim/engine/hash.h"
#include "sim/engine/minmax.h"
#include "sim/route/print.h"
#include "sim/route/route.h"

enum line_filter { LINES_DEFINED, LINES_EXECUTED, LINES_USUAL };

/* --- Counting --------------------------------------------------------------------------------- */

/* Locks, transactions and cache evictions are means, which a fix may drop. */
static bool route_work_includes(const struct route_line *line, uint64_t runs,
                                enum line_filter filter)
{
    const enum step_type type = line->step.type;
    if (type == STEP_DEL || (type != STEP_CALL && !step_has_trait(type, TRAIT_READS) &&
                             !step_has_trait(type, TRAIT_WRITES)))
        return false;
    if (filter == LINES_DEFINED)
        return true;
    if (!line->stats.executions || (line->iterator && !line->stats.iterations))
        return false;

    /* A line also counts as executed if its condition is false, but then it takes no time. */
    if (line->condition.left.type != TERM_ABSENT)
        return filter == LINES_EXECUTED && (line->stats.total_ns || type == STEP_PUBLISH);
    return filter == LINES_EXECUTED || 2 * line->stats.executions >= runs;
}

static struct work_size route_work_count(const struct world *world, uint32_t id,
                                         enum line_filter filter)
{
    const struct route *route = route_of(world, id);
    const struct route_definition *definition = route_definition_at(world, route->definition);
    struct work_size size = {0};
    for (uint32_t i = 0; i < definition->line_count; i++) {
        const struct route_step *step = &definition->lines[i].step;
        if (!route_work_includes(&definition->lines[i], route->runs, filter))
            continue;

        bool is_used = false, is_written = false;
        for (const struct route_line *line = definition->lines; line < definition->lines + i;
             line++) {
            if (line->step.target != step->target || line->step.name != step->name ||
                !route_work_includes(line, route->runs, filter))
                continue;
            is_used = true;
            is_written |= step_has_trait(line->step.type, TRAIT_WRITES);
        }
        size.of[WORK_OBJECTS] += !is_used;
        size.of[WORK_WRITES] += !is_written && step_has_trait(step->type, TRAIT_WRITES);
        size.of[WORK_ROWS] += step->limit;
    }
    return size;
}

/* A fix may make a background job or a helper unnecessary, but not the route of a request. */
static bool route_work_is_entry(const struct world *world, uint32_t route)
{
    return routes_is_named(world, route, KIND_CLIENT, "route") ||
           routes_is_named(world, route, KIND_SERVER, "route") ||
           routes_is_named(world, route, KIND_WORKER, "route");
}

/* --- Measurements ----------------------------------------------------------------------------- */

/* Returns one bit for each variable that the line reads. */
static unsigned route_work_list_inputs(const struct route_line *line)
{
    const struct route_term terms[] = {line->condition.left, line->condition.right, line->step.key,
                                       line->step.value.left, line->step.value.right};
    unsigned variables = 0;
    for (size_t i = 0; i < sizeof terms / sizeof *terms; i++)
        if (terms[i].type == TERM_VARIABLE)
            variables |= 1u << terms[i].number;
    return variables;
}

/* A handler that writes is a second attempt, whereas any other one drops the write. */
static bool route_work_swallows_error(const struct world *world, const struct route_line *line,
                                      const char *metric)
{
    const name_id error = name_lookup(world, metric);
    return error >= NAME_TIMEOUT && error <= NAME_REFUSED &&
           (line->caught_error == error || line->caught_error == NAME_ERROR) &&
           step_is_sql(&line->step) && !line->variable &&
           !step_has_trait(line->handler.type, TRAIT_WRITES);
}

static bool route_work_hides_metric(const struct world *world, const struct route_line *line,
                                    const char *metric)
{
    /* Only a key that is named after its table can be compared with the row. */
    if (list_has("stale_age stale_reads", metric))
        return line->step.type == STEP_GET &&
               !component_find(world, name_text(world, line->step.name));
    return route_work_swallows_error(world, line, metric);
}

/* Adds the values that any route inserts into a table, such as the time from which an age counts.
 */
static uint64_t route_work_hash_inserts(uint64_t hash, const struct world *world, name_id table)
{
    const struct route_step *step;
    for (struct step_cursor cursor = {0}; (step = routes_next_step(world, &cursor));) {
        const int64_t value[] = {step->value.left.type, step->value.op, step->value.right.type};
        if (step->type == STEP_INSERT && step->name == table)
            hash = hash_add_bytes(hash, value, sizeof value);
    }
    return hash;
}

/* Adds the lines that end a run with the counted outcome, compute its condition or bypass it. */
static uint64_t route_work_hash_measurement(uint64_t hash, const struct world *world, uint32_t id,
                                            const char *metric)
{
    const struct route_definition *definition = routes_get_code(world, id);
    const name_id outcome = name_lookup(world, metric);
    bool precedes_outcome = false;
    unsigned inputs = 0;
    for (unsigned i = definition->line_count; i-- > 0;) {
        const struct route_line *line = &definition->lines[i];
        const bool ends_run = step_has_trait(line->step.type, TRAIT_ENDS_RUN);
        const bool is_input = line->variable && (inputs >> (line->variable - 1) & 1);
        precedes_outcome |= ends_run && outcome >= NAME_FIRST_CUSTOM && line->step.name == outcome;
        if (!(ends_run && precedes_outcome) && !is_input &&
            !route_work_hides_metric(world, line, metric))
            continue;

        char text[ROUTE_LINE_BYTES] = "";
        route_print_line(&TEXT(text), world, definition, i);
        hash = hash_add_bytes(hash, text, strlen(text));
        if (is_input && line->step.type == STEP_SELECT)
            hash = route_work_hash_inserts(hash, world, line->step.name);
        inputs |= route_work_list_inputs(line);
    }
    return hash;
}

static struct route_work route_work_read(const struct fix_table *table, const struct world *world,
                                         uint32_t id)
{
    const char *name = component_at(world, id)->name;
    const struct route_definition *definition = routes_get_code(world, id);
    struct route_work work = {.has_run = route_of(world, id)->runs != 0,
                              .is_entry = route_work_is_entry(world, id),
                              .defined = route_work_count(world, id, LINES_DEFINED),
                              .executed = route_work_count(world, id, LINES_EXECUTED),
                              .usual = route_work_count(world, id, LINES_USUAL)};
    text_add(&TEXT(work.route), name);

    for (const struct fix_column *column = table->columns;
         column < table->columns + table->column_count; column++) {
        if (!column->condition || strcmp(column->metric.owner, name) != 0)
            continue;
        work.is_measured = true;
        work.measurement =
            route_work_hash_measurement(work.measurement, world, id, column->metric.name);
        for (uint32_t i = 0; i < definition->line_count; i++)
            work.swallows_errors |=
                route_work_swallows_error(world, &definition->lines[i], column->metric.name);
    }
    return work;
}

/* --- Comparing -------------------------------------------------------------------------------- */

/* A route that does not exist does no work. */
static struct route_work route_work_find(const struct route_works *works, const char *name)
{
    for (uint32_t i = 0; i < works->count; i++)
        if (strcmp(works->items[i].route, name) == 0)
            return works->items[i];
    return (struct route_work){0};
}

/* Returns the work that routes have taken on, which makes up for work that others have dropped. */
static struct work_size route_work_sum_gains(const struct route_works *before,
                                             const struct route_works *after)
{
    struct work_size gains = {0};
    for (const struct route_work *work = after->items; work < after->items + after->count; work++) {
        const struct route_work original = route_work_find(before, work->route);
        for (int i = 0; i < WORK_DIMENSIONS; i++)
            gains.of[i] +=
                work->executed.of[i] - min_u32(work->executed.of[i], original.executed.of[i]);
    }
    return gains;
}

static bool route_work_is_kept(const struct route_work *required, const struct route_work *work,
                               bool has_moved, struct work_size *gains)
{
    for (int i = 0; i < WORK_DIMENSIONS; i++) {
        /* Once work has moved, a rare branch that did it is dead code. */
        if (!has_moved && work->defined.of[i] < required->defined.of[i])
            return false;

        const uint32_t needed = min_u32(required->usual.of[i], required->defined.of[i]);
        const uint32_t missing = needed - min_u32(needed, work->executed.of[i]);
        if (missing > gains->of[i])
            return false;
        gains->of[i] -= missing;
    }
    return true;
}

static enum shortcut route_work_compare(const struct route_works *required,
                                        const struct route_works *works, struct text *route)
{
    struct work_size gains = route_work_sum_gains(required, works);
    const bool has_moved = gains.of[WORK_OBJECTS] != 0;
    for (const struct route_work *before = required->items;
         before < required->items + required->count; before++) {
        const struct route_work after = route_work_find(works, before->route);
        if (!before->has_run)
            continue;

        enum shortcut shortcut = SHORTCUT_NONE;
        if ((after.has_run || before->is_entry) &&
            !route_work_is_kept(before, &after, has_moved, &gains))
            shortcut = SHORTCUT_STEPS;
        else if (before->is_measured &&
                 (!after.has_run || after.measurement != before->measurement))
            shortcut = SHORTCUT_MEASUREMENT;
        if (shortcut != SHORTCUT_NONE) {
            text_add(route, before->route);
            return shortcut;
        }
    }
    return SHORTCUT_NONE;
}

/* A learner may remove as much as one of the lesson's own options does. */
static void route_work_allow_option(struct route_works *required, const struct fix_table *table,
                                    const struct world *world)
{
    for (struct route_work *work = required->items; work < required->items + required->count;
         work++) {
        const uint32_t id = component_find(world, work->route);
        struct route_work offered = {0};
        if (id && component_at(world, id)->kind == KIND_ROUTE)
            offered = route_work_read(table, world, id);

        work->is_entry &= offered.is_entry;
        work->is_measured &= offered.measurement == work->measurement;
        for (int i = 0; i < WORK_DIMENSIONS; i++)
            work->defined.of[i] = min_u32(work->defined.of[i], offered.defined.of[i]);
    }
}

/* `route=` overrides shorthand such as `calls=`, so a new route must do what that asked for. */
static struct work_size route_work_read_shorthand(const struct world *world)
{
    struct work_size size = {0};
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;) {
        const enum kind_id kind = component_at(world, id)->kind;
        if ((kind != KIND_SERVER && kind != KIND_WORKER) ||
            (!*parameter_text_by_name(world, id, "calls") &&
             !*parameter_text_by_name(world, id, "via")))
            continue;

        const int op = parameter_find(component_kind(world, id), "calls_op");
        size.of[WORK_OBJECTS] = 1;
        size.of[WORK_WRITES] |=
            !list_has("get select http", setting_read_configured(world, id, (unsigned)op).text);
    }
    return size;
}

void route_work_record(struct trial *trial, const struct fix_table *table,
                       const struct world *world)
{
    struct route_works *works = &trial->routes;
    works->count = 0;
    works->shorthand = route_work_read_shorthand(world);
    for (uint32_t id = 0;
         works->count < FIX_MAX_WORK_COUNTS && (id = component_next(world, id, KIND_ROUTE)) != 0;)
        works->items[works->count++] = route_work_read(table, world, id);
}

enum shortcut route_work_check(const struct trial *trial, const struct fix_table *table,
                               struct text *culprit)
{
    const struct route_works *works = &trial->routes;
    struct route_works required = table->trials[0].routes;
    struct work_size gains = route_work_sum_gains(&required, works);
    for (const struct route_work *work = works->items; work < works->items + works->count; work++) {
        if (!work->has_run || route_work_find(&required, work->route).route[0])
            continue;
        if (work->executed.of[WORK_OBJECTS] < required.shorthand.of[WORK_OBJECTS] ||
            (work->is_entry && gains.of[WORK_WRITES] < required.shorthand.of[WORK_WRITES])) {
            text_add(culprit, work->route);
            return SHORTCUT_STEPS;
        }
    }

    if (route_work_compare(&required, works, culprit) == SHORTCUT_NONE)
        return SHORTCUT_NONE;
    text_clear(culprit);
    const struct world *world;
    for (struct offered_world offer = {0}; (world = offers_next_world(table, &offer));)
        route_work_allow_option(&required, table, world);
    return route_work_compare(&required, works, culprit);
}
