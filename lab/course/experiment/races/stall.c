/* Tracks the deadlines of a race's locks. See stall.h. */
#include "lab/course/experiment/races/stall.h"

#include "lab/course/experiment/races/route_facts.h"
#include "sim/engine/minmax.h"
#include "sim/engine/names.h"
#include "sim/sql/table.h"

#define STALLS_MAX 3 /* The maximum per order, which is enough for one wait and both leases. */
/* Every second of a stall is simulated, so a longer wait or lease is reported as untested. */
#define STALL_MAX_NS (24 * 3600 * SECOND_NS)
/* The database starts its timer only when the statement has arrived. */
#define STATEMENT_MARGIN_NS SECOND_NS

static bool step_claims_key(const struct route_step *step)
{
    return (step->type == STEP_SET && (step->flags & STEP_NX) != 0) || step->type == STEP_INCR;
}

/* A key is a hand-written lock if `set ... nx` or `incr` claims it at or before this line, and the
 * route deletes it later.  Returns the line of the `delete`, or 0.  Without one, the key is a
 * marker, a counter or a cached value. */
static unsigned find_release_of_key(const struct route_definition *code, unsigned line)
{
    const name_id key = code->lines[line].step.name;
    bool is_claimed = false;
    for (unsigned i = 0; i <= line; i++)
        is_claimed |= step_claims_key(&code->lines[i].step) && code->lines[i].step.name == key;
    for (unsigned i = code->line_count - 1; is_claimed && i > line; i--)
        if (code->lines[i].step.type == STEP_DEL && code->lines[i].step.name == key)
            return i;
    return 0;
}

/* Returns the index of the deadline at which this line's TTL ends, or -1 if no stall should reach
 * it. A key that is never deleted still guards the code after it if the route keeps the result of
 * its claim. A key that lives for a day is an idempotency key, which outlasts any stall. */
static int find_deadline_of_ttl(const struct route_definition *code, unsigned line)
{
    const struct route_step *step = &code->lines[line].step;
    if (step_option(step, OPTION_TTL, TIME_NEVER) >= STALL_MAX_NS ||
        (!step_claims_key(step) && step->type != STEP_EXPIRE))
        return -1;
    const unsigned release = find_release_of_key(code, line);
    if (release != 0)
        return (int)release;
    for (int i = (int)line; i >= 0; i--) {
        const struct route_line *claim = &code->lines[i];
        if (step_claims_key(&claim->step) && claim->step.name == step->name && claim->variable != 0)
            return i;
    }
    return -1;
}

/* An `incr` has created its key if the result equals the increment. */
static bool has_started_ttl(const struct route_step *step, const struct request_event *event)
{
    const bool has_increment = step->type == STEP_INCR && step->value.left.type == TERM_NUMBER;
    return event->kind == REQUEST_STEP_DONE &&
           event->value == (has_increment ? step->value.left.number : 1);
}

/* Returns how long the statement waits for a row lock if the route continues after that timeout,
 * and otherwise 0.  An uncaught timeout only rolls the request back. */
static uint64_t get_caught_wait_ns(const struct world *world, const struct route_line *line)
{
    const uint32_t table = route_step_target(world, &line->step);
    if (line->caught_error == NAME_TIMEOUT)
        return step_option(&line->step, OPTION_TIMEOUT, 0);
    if (line->caught_error != NAME_LOCK_TIMEOUT || table == 0)
        return 0;
    const uint32_t database = table_database(world, table);
    if (database == 0)
        return 0;
    return max_u64(parameter_by_name(world, database, "innodb_lock_wait_timeout"),
                   parameter_by_name(world, database, "lock_timeout") * MS_NS);
}

static bool is_within_stall(const struct route_step *step, enum step_option option)
{
    const uint64_t duration_ns = step_option(step, option, 0);
    return duration_ns != 0 && duration_ns <= STALL_MAX_NS;
}

bool stall_can_reach_deadlines(const struct race *race, const struct route_step *step)
{
    const uint64_t longest_ns =
        max_u64(step_option(step, OPTION_LEASE, 0), step_option(step, OPTION_WAIT, 0));
    return longest_ns <= (race->has_no_stalls ? 0 : STALL_MAX_NS);
}

bool stall_can_reach_ttl(const struct race *race, const struct route_definition *code,
                         unsigned line, const struct route_step *step)
{
    if (!step_has_option(step, OPTION_TTL))
        return true;
    const bool is_stepped =
        code->route == race->requests[0].route || code->route == race->requests[1].route;
    const enum term_type increment = step->type == STEP_INCR ? step->value.left.type : TERM_ABSENT;
    return is_stepped && !race->has_no_stalls && step == &code->lines[line].step &&
           (increment == TERM_ABSENT || increment == TERM_NUMBER) &&
           find_deadline_of_ttl(code, line) >= 0;
}

void stall_record_event(struct race_run *run, int side, const struct request_event *event)
{
    const struct world *world = race_get_world(run);
    if (!event->definition || event->kind < REQUEST_STEP_STARTED ||
        event->kind > REQUEST_STEP_FAILED || (event->flags & REQUEST_EVENT_CAUGHT) != 0)
        return;
    const struct route_definition *code = route_definition_at(world, event->definition);
    const unsigned line = event->origin.line;
    const struct route_step *step = &code->lines[line].step;
    struct lock_deadline *deadlines = run->sides[side].deadlines;
    if (step->type == STEP_UNLOCK)
        deadlines[step->partner].time_ns = 0;
    struct lock_deadline deadline = {.side = side, .move_count = run->move_count};
    if (step->type == STEP_DEL)
        deadlines[line].time_ns = 0;
    const int ttl_index = has_started_ttl(step, event) ? find_deadline_of_ttl(code, line) : -1;
    if (ttl_index >= 0) {
        /* Redis counts a TTL in whole milliseconds, and `jitter` can lengthen it. */
        const uint64_t ttl_ns = step->options[OPTION_TTL];
        deadline.time_ns =
            world->now_ns + ttl_ns + (step_has_option(step, OPTION_JITTER) ? ttl_ns : MS_NS);
        deadline.is_lease = true;
        deadline.is_guard = find_release_of_key(code, line) == 0;
        deadlines[ttl_index] = deadline;
    }
    if (step_is_sql(step)) {
        const uint64_t wait_ns = get_caught_wait_ns(world, &code->lines[line]);
        if (event->kind == REQUEST_STEP_STARTED && wait_ns != 0 && wait_ns <= STALL_MAX_NS)
            deadline.time_ns = world->now_ns + wait_ns + STATEMENT_MARGIN_NS;
        deadlines[line] = deadline;
    }
    if (step->type != STEP_LOCK)
        return;
    /* A request that polls notices the end of its wait only at its next attempt. */
    if (event->kind == REQUEST_STEP_STARTED && is_within_stall(step, OPTION_WAIT))
        deadline.time_ns =
            world->now_ns + step->options[OPTION_WAIT] + step_option(step, OPTION_POLL, 0);
    if (event->kind == REQUEST_STEP_DONE && is_within_stall(step, OPTION_LEASE)) {
        deadline.time_ns = world->now_ns + step->options[OPTION_LEASE];
        deadline.is_lease = true;
    }
    deadlines[line] = deadline;
}

/* An expired lease changes nothing unless the other request can still take a lock. */
static bool may_still_lock(const struct race_run *run, int side)
{
    const struct route_definition *code =
        route_facts_get_code(race_get_world(run), run->race->requests[side].route);
    bool may_repeat = false;
    for (unsigned i = 0; run->sides[side].state != SIDE_ENDED && i < code->line_count; i++) {
        const struct route_step *step = &code->lines[i].step;
        may_repeat |= step_has_option(step, OPTION_RETRY);
        if ((step->type == STEP_LOCK || step_claims_key(step)) &&
            (may_repeat || i >= run->sides[side].run.origin.line))
            return true;
    }
    return false;
}

static int count_stalls(const struct race_run *run)
{
    int count = 0;
    for (int i = 0; i < run->move_count; i++)
        count += run->order[i] == RACE_STALL;
    return count;
}

const struct lock_deadline *stall_find_deadline(const struct race_run *run)
{
    const struct lock_deadline *first = NULL;
    if (run->race->has_no_stalls || count_stalls(run) == STALLS_MAX)
        return NULL;
    const uint64_t now_ns = session_now(run->session);
    for (int side = 0; side < RACE_SIDES; side++) {
        for (unsigned i = 0; run->sides[side].state != SIDE_ENDED && i < ROUTE_LINES_MAX; i++) {
            const struct lock_deadline *deadline = &run->sides[side].deadlines[i];
            if (deadline->time_ns > now_ns && (!first || deadline->time_ns < first->time_ns) &&
                (!deadline->is_lease || may_still_lock(run, !side)))
                first = deadline;
        }
    }
    return first;
}

bool stall_is_redundant(const struct race_run *run)
{
    return stall_find_deadline(run)->move_count < run->move_count &&
           run->steps[run->move_count - 1].side != RACE_NO_SIDE;
}

static bool has_played_action(const struct race_run *run)
{
    for (int i = 0; i < run->move_count; i++)
        if (run->steps[i].side == RACE_NO_SIDE && run->order[i] != RACE_STALL)
            return true;
    return false;
}

/* Returns true if the step did not get its lock because the other request held it.  After a fault,
 * the holder may have died instead, so only a wait that a stall has ended counts then. */
static bool was_refused_lock(const struct race_run *run, const struct order_step *step)
{
    const struct world *world = race_get_world(run);
    const struct route_step *source = race_get_played_step(run, step);
    const name_id error = name_lookup(world, step->error);
    if (step->status == ORDER_STEP_FAILED && run->order[step->ended_at] == RACE_STALL)
        return error == NAME_LOCK_TIMEOUT || (error == NAME_TIMEOUT && step_is_sql(source));
    if (has_played_action(run) || run->sides[step->side].has_timed_out_in_deadlock)
        return false;
    if (step->status == ORDER_STEP_FAILED)
        return error == NAME_LOCK_TIMEOUT && source->type == STEP_LOCK;
    return source->type == STEP_SET && step_claims_key(source) && step->result == 0 &&
           find_release_of_key(route_facts_get_code(world, run->race->requests[step->side].route),
                               step->line) != 0;
}

static bool has_given_up(const struct race_run *run, int side)
{
    bool was_refused = false, has_uncommitted_writes = false;
    int depth = 0;
    for (const struct order_step *step = run->steps; step < run->steps + run->move_count; step++) {
        if (step->side != side || step->status == ORDER_STEP_SKIPPED)
            continue;
        const struct route_step *source = race_get_played_step(run, step);
        const bool is_refused = was_refused_lock(run, step);
        const bool writes = route_facts_may_write(source) && !is_refused;
        if ((writes && !(step_is_sql(source) && depth > 0)) ||
            (was_refused && (writes || step_has_trait(source->type, TRAIT_READS))) ||
            (source->type == STEP_COMMIT && !step->is_rollback && has_uncommitted_writes))
            return false;
        was_refused |= is_refused;
        depth += (source->type == STEP_BEGIN) - (source->type == STEP_COMMIT);
        has_uncommitted_writes = (has_uncommitted_writes || writes) && depth > 0;
    }
    return was_refused && run->sides[side].state == SIDE_ENDED;
}

int stall_find_request_that_gave_up(const struct race_run *run)
{
    for (int side = 0; side < RACE_SIDES; side++)
        if (has_given_up(run, side))
            return side;
    return RACE_NO_SIDE;
}
