/*
 * Identifies a bottleneck by experiment. At a load above the limit, settings are raised until the
 * run passes, and are then reverted. The settings that cannot be reverted are the bottleneck.
 *
 * Saturated resources only suggest where to begin, which saves steps. A resource is never blamed
 * just for being saturated, unless no setting helps.
 */
#include "lab/search/limit/bottleneck_table.h"

#include <stdlib.h>

#include "lab/base/files/alloc.h"

/* If requests queue up within half of this time, a setting that prevents queueing for all of it
 * counts as a fix. Resources that fill slowly, or that make requests fail, need a full step. */
#define ENOUGH_NS (6 * SECOND_NS)

enum answer { PROBE_PENDING, PROBE_FAILED, PROBE_PASSED };

struct diagnosis {
    struct limit_trial_pool *pool;
    struct bottleneck_groups *groups;
    uint64_t load, enough_ns, short_ns;
    const struct limit_step *retest;      /* The run that failed, if an ordinary run passes. */
    bool is_first;                        /* This is the bottleneck of the unchanged system. */
    bool may_pass_short;                  /* A short run may show that a change helps. */
    bool has_short_pass;                  /* A short run has passed. */
    bool was_misled;                      /* The full run contradicted the short runs. */
    const struct limit_verdict *last;     /* The verdict of the last step. */
    const struct bottleneck_signs *signs; /* The saturation signs from the last step. */
    struct limit_changes changes;
};

/* Runs a step with the raised groups. A group that does not fit into the list of changes is no
 * longer raised. */
static enum answer probe_raised_groups(struct diagnosis *diagnosis)
{
    struct bottleneck_groups *groups = diagnosis->groups;
    diagnosis->changes.count = 0;
    if (groups->before)
        diagnosis->changes = *groups->before;
    for (int hint = HINT_HARD; hint >= HINT_NONE; hint--)
        for (struct bottleneck_group *group = groups->list; group < groups->list + groups->count;
             group++)
            if (group->raised && (int)group->hint == hint)
                group->raised = bottleneck_group_add(groups, group, &diagnosis->changes);
    const struct limit_step step = {.load = diagnosis->load,
                                    .seed = diagnosis->retest ? diagnosis->retest->seed : 0,
                                    .is_soak = diagnosis->retest && diagnosis->retest->is_soak,
                                    .changes = &diagnosis->changes,
                                    .enough_ns = diagnosis->retest ? 0 : diagnosis->enough_ns,
                                    .short_ns = diagnosis->short_ns,
                                    .purpose = LIMIT_FOR_BOTTLENECK,
                                    .look = bottleneck_signs_record};
    const struct limit_verdict *verdict = limit_request_step(diagnosis->pool, &step);
    if (verdict == NULL)
        return PROBE_PENDING;
    diagnosis->last = verdict;
    diagnosis->has_short_pass |= verdict->held && verdict->is_short;
    diagnosis->signs = (const struct bottleneck_signs *)(const void *)verdict->notes;
    return verdict->held && !verdict->refused ? PROBE_PASSED : PROBE_FAILED;
}

/* Reverts as many of these groups as possible while the run still passes: all at once, or else
 * each half in turn, the more expensive half first. `needed` means that the run is known to fail
 * without them. Returns false if a step is pending. */
static bool revert_unneeded_groups(struct diagnosis *diagnosis,
                                   struct bottleneck_group **candidates, uint32_t count,
                                   bool needed)
{
    if (!needed) {
        for (uint32_t i = 0; i < count; i++)
            candidates[i]->raised = false;
        enum answer probe_result = probe_raised_groups(diagnosis);
        if (probe_result != PROBE_FAILED)
            return probe_result == PROBE_PASSED;
        for (uint32_t i = 0; i < count; i++)
            candidates[i]->raised = true;
    }
    if (count <= 1)
        return true;
    const uint32_t half = count / 2;
    bool any_raised = false;
    if (!revert_unneeded_groups(diagnosis, candidates + half, count - half, false))
        return false;
    for (uint32_t i = half; i < count; i++)
        any_raised = any_raised || candidates[i]->raised;
    return revert_unneeded_groups(diagnosis, candidates, half, !any_raised);
}

/* Raises more and more groups until the run passes: first those that are certainly saturated,
 * then all that are saturated, then also the load generator, and finally everything. */
static enum answer raise_groups_until_pass(struct diagnosis *diagnosis)
{
    enum { RAISE_HARD_HINTS, RAISE_SOFT_HINTS, RAISE_GENERATOR, RAISE_ALL };
    struct bottleneck_groups *groups = diagnosis->groups;
    for (int round = RAISE_HARD_HINTS; round <= RAISE_ALL; round++) {
        bool is_more = false;
        for (struct bottleneck_group *group = groups->list; group < groups->list + groups->count;
             group++) {
            int from = group->hint == HINT_HARD         ? RAISE_HARD_HINTS
                       : group->hint == HINT_SOFT       ? RAISE_SOFT_HINTS
                       : bottleneck_is_generator(group) ? RAISE_GENERATOR
                                                        : RAISE_ALL;
            is_more = is_more || from == round;
            group->raised = from <= round;
        }
        enum answer probe_result = is_more ? probe_raised_groups(diagnosis) : PROBE_FAILED;
        if (probe_result != PROBE_FAILED)
            return probe_result;
    }
    return PROBE_FAILED;
}

static bool minimize_raised_groups(struct diagnosis *diagnosis)
{
    struct bottleneck_group *raised[LIMIT_CHANGES_MAX];
    uint32_t count = 0;
    for (uint32_t i = 0; i < diagnosis->groups->count && count < LIMIT_CHANGES_MAX; i++)
        if (diagnosis->groups->list[i].raised)
            raised[count++] = &diagnosis->groups->list[i];
    return revert_unneeded_groups(diagnosis, raised, count, true);
}

/* Identical components are raised together, but those that were not saturated are blamed only if
 * the fix needs them. */
static bool drop_unsaturated_peers(struct diagnosis *diagnosis,
                                   const struct bottleneck_signs *signs)
{
    struct bottleneck_groups *groups = diagnosis->groups;
    for (struct bottleneck_group *group = groups->list; group < groups->list + groups->count;
         group++) {
        const struct bottleneck_group whole = *group;
        if (!group->raised || !bottleneck_group_narrow(groups, group, signs))
            continue;
        enum answer probe_result = probe_raised_groups(diagnosis);
        if (probe_result == PROBE_PENDING)
            return false;
        if (probe_result == PROBE_FAILED)
            *group = whole;
    }
    return true;
}

/* Copies the raised groups to bottleneck->fix. If any belong to the load generator, only those
 * are copied, because the system's bottleneck is unknown until the generator can send enough. */
static void collect_bottleneck_changes(const struct bottleneck_groups *groups,
                                       struct limit_wall *wall, bool *of_generator)
{
    const struct bottleneck_group *end = groups->list + groups->count;
    for (const struct bottleneck_group *group = groups->list; group < end; group++)
        *of_generator = *of_generator || (group->raised && bottleneck_is_generator(group));
    for (const struct bottleneck_group *group = groups->list; group < end; group++)
        if (group->raised && bottleneck_is_generator(group) == *of_generator)
            /* It fitted in the step, so it fits here. */
            (void)bottleneck_group_add(groups, group, &wall->moved);
}

static bool queued_immediately(const struct limit_verdict *verdict)
{
    const struct goals_judged *judged = &verdict->judged;
    return judged->count && !judged->failed && verdict->counted_ns <= ENOUGH_NS / 2 &&
           (judged->broken[0].kind == GOAL_PILES_UP || judged->broken[0].kind == GOAL_SLOW);
}

/* Repeats the fix in a full run if it was chosen by short runs. A fix of the load generator is
 * not repeated, because the search continues after it and tests it anyway. */
static enum answer confirm_fix(struct diagnosis *diagnosis, bool misses_users)
{
    const struct bottleneck_groups *groups = diagnosis->groups;
    if (!diagnosis->has_short_pass || (misses_users && !diagnosis->is_first))
        return PROBE_PASSED;
    for (const struct bottleneck_group *group = groups->list; group < groups->list + groups->count;
         group++)
        if (group->raised && bottleneck_is_generator(group))
            return PROBE_PASSED;
    diagnosis->short_ns = TIME_NEVER;
    return probe_raised_groups(diagnosis);
}

/* A heavy overload ends a run so soon that a background job, such as an AOF rewrite, can hide the
 * saturated resource.  A run just above the limit lasts longer. */
static bool name_from_longer_run(struct diagnosis *diagnosis, uint64_t breaks_at,
                                 struct limit_wall *wall)
{
    diagnosis->load = breaks_at;
    diagnosis->short_ns = diagnosis->enough_ns = 0;
    if (probe_raised_groups(diagnosis) == PROBE_PENDING)
        return false;
    (void)bottleneck_describe_signs(wall, diagnosis->groups, diagnosis->signs);
    return true;
}

static bool identify_bottleneck(struct diagnosis *diagnosis, uint64_t breaks_at,
                                struct limit_wall *wall, bool *of_generator)
{
    struct bottleneck_groups *groups = diagnosis->groups;
    enum answer probe_result = probe_raised_groups(diagnosis);
    if (probe_result == PROBE_PASSED) { /* The run passed by chance. */
        diagnosis->load = breaks_at;
        probe_result = probe_raised_groups(diagnosis);
    }
    if (probe_result != PROBE_FAILED)
        return probe_result == PROBE_PASSED;
    const struct bottleneck_signs *baseline_signs = diagnosis->signs;
    const struct goals_judged *missed = &diagnosis->last->judged;
    for (struct bottleneck_group *group = groups->list; group < groups->list + groups->count;
         group++)
        group->hint =
            bottleneck_signs_include(baseline_signs, groups, group) ? group->row->hint : HINT_NONE;
    diagnosis->enough_ns = queued_immediately(diagnosis->last) ? ENOUGH_NS : 0;
    if (diagnosis->short_ns && diagnosis->may_pass_short && limit_failure_is_overload(missed) &&
        diagnosis->last->counted_ns <= ENOUGH_NS / 2)
        diagnosis->short_ns =
            groups->raised->unit == LIMIT_USERS ? LIMIT_SHORT_CROWD_NS : SECOND_NS;
    probe_result = raise_groups_until_pass(diagnosis);
    if (probe_result == PROBE_FAILED && !bottleneck_describe_backlog(wall, missed) &&
        !bottleneck_describe_signs(wall, groups, diagnosis->signs) &&
        !bottleneck_describe_signs(wall, groups, baseline_signs))
        return name_from_longer_run(diagnosis, breaks_at, wall);
    if (probe_result != PROBE_PASSED)
        return probe_result == PROBE_FAILED;
    if (!minimize_raised_groups(diagnosis) || !drop_unsaturated_peers(diagnosis, baseline_signs))
        return false;
    probe_result = confirm_fix(diagnosis, missed->broken[0].kind == GOAL_LEFT_OUT);
    diagnosis->was_misled = probe_result == PROBE_FAILED;
    if (probe_result != PROBE_PASSED)
        return false;
    collect_bottleneck_changes(groups, wall, of_generator);
    bottleneck_describe_groups(wall, groups, baseline_signs);
    return true;
}

bool limit_bottleneck_find(struct limit_trial_pool *pool, const struct limit_changes *before,
                           uint64_t limit, uint64_t breaks_at, bool is_first,
                           struct limit_wall *wall, bool *of_generator)
{
    struct diagnosis *diagnosis = malloc(sizeof *diagnosis);
    uint64_t load = limit + (limit + 2) / 4, most = limit_trial_pool_raised(pool)->most;
    bool known = true; /* If allocation fails, the bottleneck stays unnamed. */
    wall->moved.count = 0;
    wall->words[LANGUAGE_EN][0] = wall->words[LANGUAGE_KO][0] = '\0';
    *of_generator = false;
    load = load < most ? load : most;
    load = load > breaks_at ? load : breaks_at;
    for (unsigned attempt = 0; diagnosis && (attempt == 0 || diagnosis->was_misled); attempt++) {
        *diagnosis =
            (struct diagnosis){.pool = pool,
                               .groups = bottleneck_groups_open(pool, before),
                               .load = load,
                               .short_ns = limit_allows_short_run(pool, load) ? TIME_NEVER : 0,
                               .is_first = is_first,
                               .may_pass_short = attempt == 0};
        known = !diagnosis->groups || identify_bottleneck(diagnosis, breaks_at, wall, of_generator);
        bottleneck_groups_close(diagnosis->groups);
    }
    free(diagnosis);
    return known;
}

bool limit_bottleneck_find_for_retest(struct limit_trial_pool *pool,
                                      const struct limit_step *retest, struct limit_wall *wall)
{
    struct diagnosis *diagnosis = xcalloc(1, sizeof *diagnosis);
    bool of_generator = false;
    *wall = (struct limit_wall){.limit = LIMIT_UNKNOWN};
    *diagnosis = (struct diagnosis){.pool = pool,
                                    .groups = bottleneck_groups_open(pool, retest->changes),
                                    .load = retest->load,
                                    .retest = retest,
                                    .is_first = true};
    const bool known =
        !diagnosis->groups || identify_bottleneck(diagnosis, retest->load, wall, &of_generator);
    if (of_generator)
        *wall = (struct limit_wall){.limit = LIMIT_UNKNOWN};
    bottleneck_groups_close(diagnosis->groups);
    free(diagnosis);
    return known;
}
