/* Finds what a search has left untested. See coverage.h. */
#include "lab/course/experiment/races/coverage.h"

#include <string.h>

#include "lab/course/experiment/races/route_facts.h"
#include "lab/course/experiment/races/stall.h"
#include "sim/ids.h"
#include "sim/route/route.h"
#include "sim/warnings/loaded_entity.h"

static void keep_first_gap(struct race_gap *gap, int side, const char *route, unsigned line)
{
    if (gap->is_found)
        return;
    *gap = (struct race_gap){.is_found = true, .side = side, .line = line};
    text_add(&TEXT(gap->route), route);
}

/* --- Events ----------------------------------------------------------------------------------- */

/* A called route or a consumer has its own run, but the id of the request that caused it. */
static int find_side_of_event(const struct race_run *run, const struct request_event *event)
{
    for (int side = 0; side < RACE_SIDES; side++)
        if (event->origin.run == run->sides[side].run.origin.run)
            return side;
    return event->origin.request != run->watch.a;
}

/* These statements are branches in SQL, because correct code expects them to match no row at times.
 */
static bool is_conditional_write(const struct route_step *step)
{
    return step->type == STEP_DELETE ||
           (step->type == STEP_UPDATE && step->where.left.type != TERM_ABSENT);
}

static void inspect_reached_route(struct race_coverage *coverage, struct route_coverage *route,
                                  const struct race_run *run, const struct request_event *event,
                                  int side)
{
    const struct world *world = race_get_world(run);
    const struct route_definition *code = route_definition_at(world, event->definition);
    const struct race_request *requests = run->race->requests;
    struct race_scope *scope = &coverage->scope;
    text_add(&TEXT(route->name), component_at(world, code->route)->name);
    route->lines = (uint32_t)((UINT64_C(1) << code->line_count) - 1);
    for (unsigned i = 0; i < code->line_count; i++)
        route->conditional_writes |= (uint32_t)is_conditional_write(&code->lines[i].step) << i;
    route->writes =
        route_facts_list_writes(code, route_facts_get_code(world, requests[!side].route));
    coverage->has_per_request_terms |=
        route_facts_find_term(code, TERM_USER) >= 0 || route_facts_find_term(code, TERM_ID) >= 0;
    int random_line = route_facts_find_term(code, TERM_RANDOM);
    if (random_line >= 0)
        keep_first_gap(&scope->gaps[RACE_GAP_RANDOM], side, route->name, (unsigned)random_line);
    /* Nothing waits for a consumer, so even its only write could come at any later point. */
    bool writes_later = route->writes && component_at(world, event->process)->kind == KIND_WORKER;
    if (code->route != requests[0].route && code->route != requests[1].route &&
        (writes_later || route_facts_can_interleave(code)))
        keep_first_gap(&scope->gaps[RACE_GAP_CALLED_ROUTE], side, route->name, 0);
    for (unsigned i = 0; !scope->warning.id && i < code->line_count; i++)
        if (loaded_entity_find_warning(world, event->process, code, i, &scope->warning))
            text_add(&TEXT(scope->warned_route), route->name);
}

static void record_used_row(struct race_subject *subject, const char *table, int64_t key)
{
    for (int i = 0; i < subject->row_count; i++)
        if (subject->rows[i].key == key && strcmp(subject->rows[i].table, table) == 0)
            return;
    if (subject->row_count == RACE_LISTED_ROWS) {
        subject->has_more_rows = true;
        return;
    }
    struct race_row *row = &subject->rows[subject->row_count++];
    text_add(&TEXT(row->table), table);
    row->key = key;
}

/* An eviction is effective even if the key was missing, so DEL is not included. */
static bool step_counts_its_changes(const struct route_step *step)
{
    return step->type == STEP_UPDATE || step->type == STEP_DELETE || step->type == STEP_SET;
}

void coverage_record_event(struct race_coverage *coverage, const struct race_run *run,
                           const struct request_event *event)
{
    if (!event->origin.route || !event->definition)
        return;
    const struct world *world = race_get_world(run);
    const struct route_definition *code = route_definition_at(world, event->definition);
    const int side = find_side_of_event(run, event);
    const unsigned line = event->origin.line;
    /* A correct retry skips the writes of its first attempt, so the two count as one request. */
    const int owner = run->race->requests[side].is_retry ? 0 : side;
    struct route_coverage *route =
        &coverage->requests[owner].routes[route_of(world, event->origin.route)->slot];
    struct race_gap *gaps = coverage->scope.gaps;
    /* A run starts before the race knows which request it is. */
    if (event->kind == REQUEST_RUN_STARTED)
        return;
    if (!route->name[0])
        inspect_reached_route(coverage, route, run, event, side);
    if (line >= code->line_count)
        return;
    const bool in_handler = (event->flags & REQUEST_EVENT_CAUGHT) != 0;
    const struct route_step *step = definition_step(code, 2 * line + in_handler);
    if (event->kind <= REQUEST_STEP_FAILED)
        route->started_lines |= 1u << line;
    if (event->kind == REQUEST_STEP_STARTED) {
        coverage->scope.has_untested_deadline |= !stall_can_reach_deadlines(run->race, step);
        coverage->scope.has_untested_ttl |= !stall_can_reach_ttl(run->race, code, line, step);
        /* The request that starts first gets the lower id, so only one of the cases is listed. */
        if (step_is_sql(step) && (event->flags & REQUEST_EVENT_HAS_KEY) &&
            (run->order[0] == 'a' || !run->race->requests[0].client))
            record_used_row(&coverage->scope.subjects[side], name_text(world, step->name),
                            event->key);
        if (route_facts_can_read_stale_data(world, event->process, code, line, step))
            keep_first_gap(&gaps[RACE_GAP_REPLICA_LAG], side, route->name, line);
        if (step->type == STEP_LOCK && step->targets == NAME_NONE)
            keep_first_gap(&coverage->local_lock, side, route->name, line);
    } else if (event->kind == REQUEST_STEP_DONE) {
        if (!in_handler && (event->value != 0 || !step_counts_its_changes(step)))
            route->effective_writes |= 1u << line;
    } else if (event->kind == REQUEST_STEP_FAILED && step->type == STEP_CALL &&
               name_lookup(world, event->name) == NAME_TIMEOUT && !race_has_played_fault(run)) {
        keep_first_gap(&gaps[RACE_GAP_CALL_TIMEOUT], side, route->name, line);
    }
}

/* --- Orders ----------------------------------------------------------------------------------- */

static bool counts_only_own_rows(const struct route_step *step)
{
    const struct route_expression *where = &step->where;
    return step->type == STEP_SELECT && where->op == OPERATOR_EQUAL &&
           (where->left.type == TERM_USER || where->left.type == TERM_ID ||
            where->right.type == TERM_USER || where->right.type == TERM_ID);
}

/* Returns true if `write` may change what `other` reads or writes. */
static bool steps_conflict(const struct race_run *run, const struct order_step *write,
                           const struct order_step *other)
{
    const struct route_step *a = race_get_played_step(run, write),
                            *b = race_get_played_step(run, other);
    if (a->type == STEP_CALL || a->type == STEP_PUBLISH)
        return true;
    if (!step_has_trait(a->type, TRAIT_WRITES) || a->name != b->name ||
        step_class_of(a->type) != step_class_of(b->type) || counts_only_own_rows(b))
        return false;
    /* Rows with different keys can still collide in a unique column. */
    if (b->type == STEP_INSERT && other->status == ORDER_STEP_FAILED)
        return true;
    if (write->has_key && other->has_key)
        return write->key == other->key;
    return a->type != STEP_INSERT || b->type != STEP_INSERT;
}

static bool has_step_run(const struct order_step *step)
{
    return step->side != RACE_NO_SIDE &&
           (step->status == ORDER_STEP_DONE || step->status == ORDER_STEP_FAILED);
}

static bool has_step_taken_effect(const struct race_run *run, const struct order_step *step)
{
    return step->status == ORDER_STEP_DONE &&
           (step->result != 0 || !step_counts_its_changes(race_get_played_step(run, step)));
}

static void record_conflicts(struct race_coverage *coverage, const struct race_run *run)
{
    const struct order_step *end = run->steps + run->move_count;
    for (const struct order_step *a = run->steps; a < end && !coverage->has_effective_conflict;
         a++) {
        for (const struct order_step *b = run->steps; b < end && has_step_run(a); b++) {
            if (!has_step_run(b) || a->side == b->side || !steps_conflict(run, a, b))
                continue;
            coverage->has_conflict = true;
            coverage->has_effective_conflict |= has_step_taken_effect(run, a);
        }
    }
}

/* A `throw` without a condition stages a rollback, and a retry is expected to be rejected. */
static bool is_failure_intended(const struct race_run *run, const struct order_step *step)
{
    const struct route_line *line = race_get_played_line(run, step);
    const name_id error = name_lookup(race_get_world(run), run->sides[step->side].outcome);
    if (run->race->requests[step->side].is_retry)
        return error != NAME_REFUSED && error != NAME_TIMEOUT;
    return line->step.type == STEP_THROW && line->condition.left.type == TERM_ABSENT;
}

static void record_request_end(struct race_coverage *coverage, const struct race_run *run, int side)
{
    const struct world *world = race_get_world(run);
    const struct race_side *state = &run->sides[side];
    struct request_coverage *request = &coverage->requests[side];
    if (!state->run.origin.run)
        return;
    request->has_started = true;
    coverage->scope.subjects[side].user = race_get_user(run->race, side);
    if (race_has_request_succeeded(run, side)) {
        coverage->has_success = request->has_ended_as_intended = true;
        return;
    }
    if (!state->has_failed)
        return;
    const struct order_step *step = &run->steps[state->failed_step];
    request->has_ended_as_intended |= is_failure_intended(run, step);
    if (request->failure.is_found)
        return;
    keep_first_gap(&request->failure, side, component_at(world, state->run.origin.route)->name,
                   step->line);
    text_add(&TEXT(request->failure.error), state->outcome);
}

void coverage_record_order(struct race_coverage *coverage, const struct race_run *run)
{
    for (int side = 0; side < RACE_SIDES; side++)
        record_request_end(coverage, run, side);
    record_conflicts(coverage, run);
    if (run->outcome == ORDER_DEADLOCK) {
        coverage->scope.has_violating_deadlock |= run->violated != 0;
        coverage->scope.has_failed_victim |=
            !race_has_request_succeeded(run, 0) || !race_has_request_succeeded(run, 1);
    }
    coverage->scope.has_excused_order |= run->is_violation_excused;
    coverage->has_two_processes |=
        run->sides[0].run.process != run->sides[1].run.process && !race_has_played_fault(run);
}

/* --- The whole search ------------------------------------------------------------------------- */

static bool has_effective_write(const struct request_coverage *request)
{
    for (unsigned slot = 0; slot < ROUTES_MAX; slot++)
        if (request->routes[slot].writes & request->routes[slot].effective_writes)
            return true;
    return false;
}

static void list_unreached_lines(struct race_coverage *coverage)
{
    struct race_scope *scope = &coverage->scope;
    for (unsigned slot = 0; slot < ROUTES_MAX && scope->unreached_count < RACE_LISTED_ROUTES;
         slot++) {
        const struct route_coverage *a = &coverage->requests[0].routes[slot],
                                    *b = &coverage->requests[1].routes[slot];
        const uint32_t lines = (a->lines | b->lines) & ~(a->started_lines | b->started_lines);
        const uint32_t ineffective = (a->conditional_writes | b->conditional_writes) & ~lines &
                                     ~(a->effective_writes | b->effective_writes);
        if (!lines && !ineffective)
            continue;
        struct unreached_lines *unreached = &scope->unreached[scope->unreached_count++];
        text_add(&TEXT(unreached->route), a->name[0] ? a->name : b->name);
        unreached->lines = lines;
        unreached->ineffective_writes = ineffective;
        scope->has_unreached_write |= ((lines | ineffective) & (a->writes | b->writes)) != 0;
    }
}

static void find_gaps_of_request(struct race_coverage *coverage, const struct race *race, int side)
{
    const struct world *world = session_variant(race->start, 0)->world;
    const struct request_coverage *request = &coverage->requests[side];
    struct race_gap *gaps = coverage->scope.gaps;
    if (!request->has_started) {
        keep_first_gap(&gaps[RACE_GAP_NOT_STARTED], side,
                       component_at(world, race->requests[side].route)->name, 0);
        return;
    }
    if (request->failure.is_found && (!request->has_ended_as_intended || !coverage->has_success)) {
        if (!gaps[RACE_GAP_ALWAYS_FAILS].is_found)
            gaps[RACE_GAP_ALWAYS_FAILS] = request->failure;
        return;
    }
    /* One set of data cannot take both sides of a branch.  The race was still tested if the request
     * wrote something, and a write of one request changed what the other one uses. */
    const bool was_tested = coverage->has_effective_conflict && has_effective_write(request);
    for (unsigned slot = 0; slot < ROUTES_MAX; slot++) {
        const struct route_coverage *route = &request->routes[slot];
        const uint32_t missing =
            route->writes & ~route->effective_writes &
            (was_tested ? route->started_lines & ~route->conditional_writes : route->lines);
        if (missing)
            keep_first_gap(&gaps[RACE_GAP_WRITE_NOT_RUN], side, route->name,
                           (unsigned)__builtin_ctz(missing));
    }
}

void coverage_finish(struct race_coverage *coverage, const struct race *race, bool is_complete)
{
    struct race_gap *gaps = coverage->scope.gaps;
    gaps[RACE_GAP_INCOMPLETE].is_found = !is_complete;
    if (!is_complete)
        return;
    for (int side = 0; side < RACE_SIDES; side++)
        find_gaps_of_request(coverage, race, side);
    list_unreached_lines(coverage);
    if (!coverage->has_two_processes &&
        (race->requests[0].has_server_choice || race->requests[1].has_server_choice))
        gaps[RACE_GAP_ONE_SERVER] = coverage->local_lock;
    if (verdict_find_first_gap(&coverage->scope) == RACE_GAP_KINDS)
        gaps[RACE_GAP_DIFFERENT_ROWS].is_found = coverage->has_per_request_terms &&
                                                 !coverage->has_conflict &&
                                                 !race->requests[1].is_retry;
}
