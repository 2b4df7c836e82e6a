/*
 * Decides which steps a capacity search needs, and derives the result from their verdicts. The load
 * is doubled until a step fails, and then the gap is bisected.
 */
#include <string.h>

#include "lab/search/limit/trial_pool.h"
#include "lab/search/limit/mitigations.h"
#include "lab/search/limit/bisection.h"
#include "lab/search/limit/verify.h"
#include "lab/search/limit/bottleneck.h"

#define MAX_SPECULATIVE_STEPS 3 /* The maximum number of steps that are started speculatively. */
#define MAX_GENERATOR_FIXES   8 /* How often the load generator's settings may be raised. */
#define WITHOUT_MITIGATIONS   UINT32_MAX /* Passed in place of the number of fixed bottlenecks. */

/* The minimum length of a short run.  Utilization is measured only after the first second. */
#define SHORT_SEARCH_NS (1500 * MS_NS)

/* A run that would end the search by passing gets its full length immediately. */
static void step_choose_length(const struct limit_trial_pool *bench, struct bisection gap,
                               struct limit_step *step)
{
    bisection_record_load_verdict(&gap, step->load, NULL);
    bool is_last = bisection_choose_next_load(&gap, 0, bench->setup.raised.most) == 0;
    step->short_ns = !limit_allows_short_run(bench, step->load)     ? 0
                     : is_last && step->purpose == LIMIT_FOR_SEARCH ? TIME_NEVER
                                                                    : SHORT_SEARCH_NS;
}

/* Lets other cores continue as if this step passed. A step that fails usually does so early, so
 * little of their work is wasted. While the load is doubling they go only one step ahead,
 * because worlds grow with the load. */
static void prefetch_next_steps(struct limit_trial_pool *bench, struct bisection gap,
                                struct limit_step step)
{
    bisection_record_load_verdict(&gap, step.load, NULL);
    for (unsigned unknown = 0; unknown < (gap.high ? MAX_SPECULATIVE_STEPS : 1);) {
        if (!(step.load = bisection_choose_next_load(&gap, 0, bench->setup.raised.most)))
            return;
        step_choose_length(bench, gap, &step);
        const struct limit_verdict *verdict = limit_prefetch_step(bench, &step);
        bisection_record_load_verdict(&gap, step.load, verdict);
        unknown += !verdict;
    }
}

/* Requests the step. With `needs_full_run`, also requests its full run if the verdict came from
 * a short run. */
static const struct limit_verdict *request_search_step(struct limit_trial_pool *bench,
                                                       struct limit_step step, bool in_full)
{
    const struct limit_verdict *verdict = limit_request_step(bench, &step);
    step.short_ns = 0;
    return verdict && verdict->is_short && in_full ? limit_request_step(bench, &step) : verdict;
}

struct limit_tried *limit_record_run(struct limit_result *result, uint64_t load, uint32_t moved,
                                     const struct limit_verdict *verdict)
{
    if (result->tried_count == LIMIT_TRIED_MAX)
        return NULL;
    struct limit_tried *tried = &result->tried[result->tried_count++];
    *tried = (struct limit_tried){load, moved, verdict->held, .judged = verdict->judged};
    memcpy(tried->busiest, verdict->busiest, sizeof tried->busiest);
    memcpy(tried->max_percent, verdict->max_percent, sizeof tried->max_percent);
    return tried;
}

static bool gap_narrow(struct limit_search *search, uint64_t start, uint32_t moved, bool in_full,
                       struct bisection *gap)
{
    struct limit_result *result = &search->result;
    struct limit_step step = {.changes = &search->changes,
                              .purpose = moved ? LIMIT_FOR_FIX : LIMIT_FOR_SEARCH};
    *gap = (struct bisection){0};
    while ((step.load = bisection_choose_next_load(gap, start, result->raised.most))) {
        step_choose_length(&search->bench, *gap, &step);
        const struct limit_verdict *verdict = request_search_step(&search->bench, step, in_full);
        if (!verdict) {
            result->trying = result->trying ? result->trying : step.load;
            prefetch_next_steps(&search->bench, *gap, step);
            return false;
        }
        bisection_record_load_verdict(gap, step.load, verdict);
        /* After a fix, the search begins at twice the load that passed, and that load may be
         * rejected. */
        bool may_be_rejected = moved && moved != WITHOUT_MITIGATIONS && step.load == start;
        if (verdict->refused ? !may_be_rejected : gap->broke && gap->broke->refused)
            break;
        if (!verdict->refused && moved != WITHOUT_MITIGATIONS)
            limit_record_run(result, step.load, moved, verdict);
    }
    return true;
}

/* Repeats a bound at full length if a short run set it.  Returns false until that run is done. */
static bool bound_confirm(struct limit_search *search, uint32_t moved, uint64_t load,
                          const struct limit_verdict **bound)
{
    struct limit_result *result = &search->result;
    const struct limit_step step = {.load = load,
                                    .changes = &search->changes,
                                    .purpose = moved ? LIMIT_FOR_FIX : LIMIT_FOR_SEARCH};
    if (!*bound || !(*bound)->is_short)
        return true;
    if (!(*bound = limit_request_step(&search->bench, &step))) {
        result->trying = result->trying ? result->trying : load;
        return false;
    }
    for (uint32_t i = 0; i < result->tried_count; i++)
        if (result->tried[i].load == load && result->tried[i].moved == moved)
            result->tried[i].judged = (*bound)->judged;
    return true;
}

/* Short runs narrow the gap, and full runs confirm its bounds.  If they disagree, short runs are
 * misleading for this system, and the search is repeated without them. */
static bool gap_find(struct limit_search *search, uint64_t start, uint32_t moved,
                     struct bisection *gap)
{
    uint32_t tried_count = search->result.tried_count;
    if (!gap_narrow(search, start, moved, false, gap))
        return false;
    /* After a fix, a limit on the number of users is evident from the users who could and could
     * not connect, and a longer run would only repeat the messages of the connected users. */
    if (moved && moved != WITHOUT_MITIGATIONS && gap->broke && gap->broke->judged.count &&
        gap->broke->judged.broken[0].kind == GOAL_LEFT_OUT)
        return true;
    bool low_is_known = bound_confirm(search, moved, gap->low, &gap->held);
    if (!bound_confirm(search, moved, gap->high, &gap->broke) || !low_is_known)
        return false;
    if ((!gap->held || gap->held->held) && (!gap->broke || !gap->broke->held))
        return true;
    search->result.tried_count = tried_count;
    return gap_narrow(search, start, moved, true, gap);
}

static enum limit_outcome outcome_of(const struct limit_setup *setup, const struct bisection *gap)
{
    /* The simulator's capacity or the setting's range was exceeded. */
    if (gap->broke && gap->broke->refused)
        return gap->low ? LIMIT_NEVER_FAILS : LIMIT_FAILED;
    if (!gap->low)
        return LIMIT_NEVER_PASSES;
    if (!gap->broke)
        return setup->ports_end_it ? LIMIT_NO_PORTS : LIMIT_NEVER_FAILS;
    return gap->broke->free_ports == 0 && !setup->raised.with_people ? LIMIT_NO_PORTS : LIMIT_FOUND;
}

static void changes_join(struct limit_changes *to, const struct limit_changes *more)
{
    for (uint32_t i = 0; i < more->count; i++) {
        const struct limit_change *change = &more->list[i];
        uint32_t at = 0;
        while (at < to->count && (strcmp(to->list[at].part, change->part) != 0 ||
                                  strcmp(to->list[at].key, change->key) != 0))
            at++;
        if (at < to->count)
            memcpy(to->list[at].value, change->value, sizeof change->value);
        else if (at < LIMIT_CHANGES_MAX)
            to->list[to->count++] = *change;
    }
}

void limit_record_pass(struct limit_search *search, const struct limit_verdict *verdict)
{
    const struct limit_setup *setup = &search->bench.setup;
    struct limit_result *result = &search->result;
    result->held = verdict->passed;
    result->outcomes = verdict->outcomes;
    result->forecast = verdict->forecast;
    result->min_run_ns = result->max_run_ns = verdict->passed_ns;
    bool has_ports = result->helped.count > search->changes.count;
    if (!has_ports && setup->ports.part[0] && verdict->free_ports <= LIMIT_PORTS_MAX &&
        LIMIT_PORTS_MAX - verdict->free_ports >= setup->own_ports &&
        result->helped.count < LIMIT_CHANGES_MAX)
        result->helped.list[result->helped.count++] = setup->ports;
}

static void record_limit_result(struct limit_search *search, const struct bisection *gap)
{
    const struct limit_setup *setup = &search->bench.setup;
    struct limit_result *result = &search->result;
    result->stage = LIMIT_DIAGNOSING;
    result->outcome = outcome_of(setup, gap);
    result->limit = result->lowest = result->highest = gap->low;
    result->breaks_at = gap->broke && !gap->broke->refused ? gap->high : 0;
    result->seeds = 1;
    result->helped = search->changes;
    if (gap->broke) {
        result->broke = gap->broke->judged;
        result->breaks_within_ns = gap->broke->plain_run_ns;
        result->error = gap->broke->error;
    }
    if (gap->held)
        limit_record_pass(search, gap->held);
}

enum found { FOUND_NOTHING, FOUND_GAP, FOUND_WALL };

/* Finds the limit with the first `fix_count` bottlenecks fixed, and the bottleneck at that
 * limit. If the bottleneck is the load generator, its settings are raised and the search
 * continues. */
static enum found find_limit_and_bottleneck(struct limit_search *search, uint64_t start,
                                            uint32_t moved, struct bisection *gap)
{
    struct limit_result *result = &search->result;
    struct limit_wall *wall = &result->walls[moved];
    for (uint32_t generator_fixes = 0;; generator_fixes++) {
        bool of_generator = false;
        if (!moved)
            result->stage = LIMIT_SEARCHING;
        if (!gap_find(search, start, moved, gap))
            return FOUND_NOTHING;
        if (!moved)
            record_limit_result(search, gap);
        if (outcome_of(&search->bench.setup, gap) != LIMIT_FOUND)
            return FOUND_WALL;
        memset(wall, 0, sizeof *wall);
        wall->limit = LIMIT_UNKNOWN;
        if (!limit_bottleneck_find(&search->bench, &search->changes, gap->low, gap->high,
                                   moved == 0, wall, &of_generator))
            return FOUND_GAP;
        if (!of_generator || generator_fixes == MAX_GENERATOR_FIXES) {
            /* If no bottlenecks were requested, this only checked for the load generator. */
            result->wall_count = search->walls ? moved + 1 : 0;
            return FOUND_WALL;
        }
        changes_join(&search->changes, &wall->moved);
        start = gap->low;
    }
}

static bool search_after_fixes(struct limit_search *search)
{
    struct limit_result *result = &search->result;
    uint64_t held = result->highest;
    for (uint32_t moved = 1; moved < search->walls && moved <= result->wall_count; moved++) {
        struct limit_wall *wall = &result->walls[moved - 1];
        struct bisection gap;
        if (wall->moved.count == 0)
            break;
        changes_join(&search->changes, &wall->moved);
        /* The load that passed before the fix is tried only if twice that load fails. */
        uint64_t start = held * 2 <= result->raised.most ? held * 2 : held;
        enum found found = find_limit_and_bottleneck(search, start, moved, &gap);
        if (found == FOUND_NOTHING)
            return false;
        wall->limit = gap.low ? gap.low : LIMIT_UNKNOWN;
        wall->breaks_at = outcome_of(&search->bench.setup, &gap) == LIMIT_FOUND ? gap.high : 0;
        if (found == FOUND_GAP)
            return false;
        held = gap.low;
    }
    return true;
}

/* Repeats the search with all mitigations disabled. The load generator keeps its raised
 * settings. */
static bool search_without_mitigations(struct limit_search *search)
{
    struct limit_result *result = &search->result, *bare = &search->bare;
    struct bisection gap;
    if (result->cures.count == 0)
        return true;
    search->changes = result->helped;
    changes_join(&search->changes, &result->cures);
    if (!gap_find(search, result->raised.start, WITHOUT_MITIGATIONS, &gap))
        return false;
    bare->outcome = outcome_of(&search->bench.setup, &gap);
    bare->limit = bare->highest = gap.low;
    bare->went_back = false;
    if (bare->outcome == LIMIT_FOUND && !search->no_way_back &&
        !limit_recovery_find(&search->bench, &search->changes, bare))
        return false;
    result->without = limit_brief_of(bare);
    result->without.known = bare->outcome != LIMIT_FAILED;
    return true;
}

/* Requests the steps of later stages even while an earlier stage is pending, because other cores
 * may be idle. */
static void run_search_stages(struct limit_search *search)
{
    struct limit_result *result = &search->result;
    struct bisection gap;
    enum found found = find_limit_and_bottleneck(search, result->raised.start, 0, &gap);
    if (found != FOUND_WALL)
        return;
    bool seeded = result->outcome != LIMIT_FOUND || limit_verify(search, gap.held);
    if (result->outcome != LIMIT_FOUND) {
        result->stage = LIMIT_DONE;
        return;
    }
    bool back = search->no_way_back ||
                (seeded && limit_recovery_find(&search->bench, &search->changes, result));
    bool moved = search_after_fixes(search);
    moved = search_without_mitigations(search) && moved;
    result->stage = !seeded  ? LIMIT_VERIFYING
                    : !back  ? LIMIT_TESTING_RECOVERY
                    : !moved ? LIMIT_TESTING_FIXES
                             : LIMIT_DONE;
}

void limit_plan(struct limit_search *search)
{
    const struct limit_setup *setup = &search->bench.setup;
    struct limit_result *result = &search->result;
    memset(result, 0, sizeof *result);
    result->raised = setup->raised;
    result->goals = setup->goals;
    result->plans = setup->plans;
    memcpy(result->generator, setup->generator, sizeof result->generator);
    limit_mitigations_find(&result->cures, limit_trial_pool_world(&search->bench), &setup->raised);
    search->changes.count = 0;
    limit_trial_pool_begin_pass(&search->bench);
    run_search_stages(search);
    result->runs = search->bench.asked;
}
