/* Counts the runs on each line on demand, so that the view adds no cost to running a route. */
#include "sim/route/interpreter.h"
#include "sim/route/route.h"
#include "sim/route/shorthand.h"
#include "sim/sql/table.h"

/* Only the databases know which statements are blocked. A statement whose run has ended is
 * ignored. */
static void count_row_locks(const struct world *world, const struct route_definition *compiled,
                            struct line_view *lines)
{
    for (uint32_t id = 0;
         compiled->route != 0 && (id = component_next(world, id, KIND_NONE)) != 0;) {
        struct origin origin;
        for (uint32_t session = 0; sql_is_database(component_at(world, id)->kind) &&
                                   sql_next_lock_waiter(world, id, &session, &origin);)
            if (origin.route == compiled->route && origin.line < compiled->line_count &&
                lines[origin.line].waiting[RUN_WAIT_NONE] != 0) {
                lines[origin.line].waiting[RUN_WAIT_NONE]--;
                lines[origin.line].waiting[RUN_WAIT_ROW_LOCK]++;
            }
    }
}

uint32_t route_view(const struct world *world, ref definition, struct line_view *lines)
{
    const struct route_definition *compiled = route_definition_at(world, definition);
    for (uint32_t i = 0; i < compiled->line_count; i++) {
        const struct route_line_stats *stats = &compiled->lines[i].stats;
        lines[i] = (struct line_view){.executions = stats->executions};
        if (stats->executions != 0) {
            lines[i].mean_ns = stats->total_ns / stats->executions;
            lines[i].iterations = (stats->iterations + stats->executions / 2) / stats->executions;
        }
    }
    for (uint32_t i = 0; world->runs != 0 && i < run_registry(world)->processes.count; i++) {
        uint32_t id = *(uint32_t *)vector_at(&world->region, &run_registry(world)->processes, i);
        const struct shorthand *shorthand = shorthand_of(world, id);
        for (uint32_t stage_index = 0;
             shorthand->parts[0] == definition && stage_index < shorthand->stage_count;
             stage_index++) {
            const struct shorthand_stage *stage = &shorthand->stages[stage_index];
            struct line_view *line =
                &lines[stage->direct_line != 0 ? stage->direct_line - 1 : stage->first_line];
            line->requests += shorthand->direct_calls[stage_index];
            line->waiting[RUN_WAIT_NONE] += shorthand->direct_calls[stage_index];
        }
        for (uint32_t index = 1; index <= runs_of(world, id)->runs.used; index++) {
            const struct run *run = run_at(world, id, index);
            if (run->definition != definition)
                continue;
            bool is_waiting = run->state == RUN_IS_WAITING || run->state == RUN_IS_DELAYED;
            struct line_view *line = &lines[run->origin.line];
            line->requests++;
            line->waiting[is_waiting ? run->wait : RUN_WAIT_NONE]++;
        }
    }
    count_row_locks(world, compiled, lines);
    return compiled->line_count;
}

static bool find_value_read(const struct world *world, const struct run *run, int64_t *value)
{
    const struct route_line *lines = route_definition_at(world, run->definition)->lines;
    for (unsigned i = run->origin.line; run->depth != 0 && i-- > 0;)
        if (lines[i].step.type == STEP_SELECT && lines[i].variable != 0 && !lines[i].step.limit) {
            *value = run->variables[lines[i].variable - 1].number;
            return true;
        }
    return false;
}

static bool is_registered_process(const struct world *world, uint32_t id)
{
    for (uint32_t i = 0; world->runs != 0 && i < run_registry(world)->processes.count; i++)
        if (*(uint32_t *)vector_at(&world->region, &run_registry(world)->processes, i) == id)
            return true;
    return false;
}

bool route_view_process(const struct world *world, uint32_t id, struct process_view *view)
{
    uint64_t oldest_ns = TIME_NEVER;
    unsigned furthest_line = 0;
    *view = (struct process_view){0};
    if (!is_registered_process(world, id))
        return false;
    for (uint32_t index = 1; index <= runs_of(world, id)->runs.used; index++) {
        const struct run *run = run_at(world, id, index);
        if (run->state != RUN_IS_WAITING && run->state != RUN_IS_DELAYED)
            continue;
        const struct route_line *line = run_line(world, run);
        view->waiting[run->wait]++;
        if (line->iterator != 0 && line->step.type == STEP_CALL && run->started_ns < oldest_ns) {
            oldest_ns = run->started_ns;
            view->calls_done = run->origin.iteration;
            view->calls_total = (uint32_t)run->variables[line->list.number].number;
        }
        if (run->wait == RUN_WAIT_NONE && run->origin.line > furthest_line &&
            find_value_read(world, run, &view->value_read)) {
            furthest_line = run->origin.line;
            view->has_read = true;
        }
    }
    return true;
}

const char *route_outcome_at(const struct world *world, uint32_t id, unsigned index, uint64_t *runs)
{
    const struct route *route = route_of(world, id);
    unsigned builtin = NAME_OK + index, custom = builtin - NAME_ERROR;
    if (builtin >= NAME_ERROR && custom >= route->outcome_count)
        return NULL;
    *runs = builtin < NAME_ERROR ? route->builtin_outcomes[builtin] : route->outcomes[custom];
    return name_text(world, builtin < NAME_ERROR ? (name_id)builtin : route->outcome_names[custom]);
}
