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

enum answer { UNKNOWN, BREAKS, HOLDS };

struct naming {
    struct limit_trial_pool *bench;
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
static enum answer try_it(struct naming *naming)
{
    struct bottleneck_groups *groups = naming->groups;
    naming->changes.count = 0;
    if (groups->before)
        naming->changes = *groups->before;
    for (int hint = HINT_HARD; hint >= HINT_NONE; hint--)
        for (struct bottleneck_group *group = groups->list; group < groups->list + groups->count;
             group++)
            if (group->raised && (int)group->hint == hint)
                group->raised = bottleneck_group_add(groups, group, &naming->changes);
    const struct limit_step step = {.load = naming->load,
                                    .seed = naming->retest ? naming->retest->seed : 0,
                                    .is_soak = naming->retest && naming->retest->is_soak,
                                    .changes = &naming->changes,
                                    .enough_ns = naming->retest ? 0 : naming->enough_ns,
                                    .short_ns = naming->short_ns,
                                    .purpose = LIMIT_FOR_WALL,
                                    .look = bottleneck_signs_look};
    const struct limit_verdict *verdict = limit_ask(naming->bench, &step);
    if (verdict == NULL)
        return UNKNOWN;
    naming->last = verdict;
    naming->has_short_pass |= verdict->held && verdict->is_short;
    naming->signs = (const struct bottleneck_signs *)(const void *)verdict->notes;
    return verdict->held && !verdict->refused ? HOLDS : BREAKS;
}

/* Reverts as many of these groups as possible while the run still passes: all at once, or else
 * each half in turn, the more expensive half first. `needed` means that the run is known to fail
 * without them. Returns false if a step is pending. */
static bool take_back(struct naming *naming, struct bottleneck_group **these, uint32_t count,
                      bool needed)
{
    if (!needed) {
        for (uint32_t i = 0; i < count; i++)
            these[i]->raised = false;
        enum answer answer = try_it(naming);
        if (answer != BREAKS)
            return answer == HOLDS;
        for (uint32_t i = 0; i < count; i++)
            these[i]->raised = true;
    }
    if (count <= 1)
        return true;
    const uint32_t half = count / 2;
    bool any_stays = false;
    if (!take_back(naming, these + half, count - half, false))
        return false;
    for (uint32_t i = half; i < count; i++)
        any_stays = any_stays || these[i]->raised;
    return take_back(naming, these, half, !any_stays);
}

/* Raises more and more groups until the run passes: first those that are certainly saturated,
 * then all that are saturated, then also the load generator, and finally everything. */
static enum answer raise_enough(struct naming *naming)
{
    enum { SURELY_FULL, FULL, GENERATOR, EVERYTHING };
    struct bottleneck_groups *groups = naming->groups;
    for (int round = SURELY_FULL; round <= EVERYTHING; round++) {
        bool is_more = false;
        for (struct bottleneck_group *group = groups->list; group < groups->list + groups->count;
             group++) {
            int from = group->hint == HINT_HARD         ? SURELY_FULL
                       : group->hint == HINT_SOFT       ? FULL
                       : bottleneck_is_generator(group) ? GENERATOR
                                                        : EVERYTHING;
            is_more = is_more || from == round;
            group->raised = from <= round;
        }
        enum answer answer = is_more ? try_it(naming) : BREAKS;
        if (answer != BREAKS)
            return answer;
    }
    return BREAKS;
}

static bool keep_the_needed(struct naming *naming)
{
    struct bottleneck_group *raised[LIMIT_CHANGES_MAX];
    uint32_t count = 0;
    for (uint32_t i = 0; i < naming->groups->count && count < LIMIT_CHANGES_MAX; i++)
        if (naming->groups->list[i].raised)
            raised[count++] = &naming->groups->list[i];
    return take_back(naming, raised, count, true);
}

/* Identical components are raised together, but those that were not saturated are blamed only if
 * the fix needs them. */
static bool drop_idle_twins(struct naming *naming, const struct bottleneck_signs *signs)
{
    struct bottleneck_groups *groups = naming->groups;
    for (struct bottleneck_group *group = groups->list; group < groups->list + groups->count;
         group++) {
        const struct bottleneck_group whole = *group;
        if (!group->raised || !bottleneck_group_narrow(groups, group, signs))
            continue;
        enum answer answer = try_it(naming);
        if (answer == UNKNOWN)
            return false;
        if (answer == BREAKS)
            *group = whole;
    }
    return true;
}

/* Copies the raised groups to wall->moved. If any belong to the load generator, only those are
 * copied, because the system's bottleneck is unknown until the generator can send enough. */
static void moved_take(const struct bottleneck_groups *groups, struct limit_wall *wall,
                       bool *of_generator)
{
    const struct bottleneck_group *end = groups->list + groups->count;
    for (const struct bottleneck_group *group = groups->list; group < end; group++)
        *of_generator = *of_generator || (group->raised && bottleneck_is_generator(group));
    for (const struct bottleneck_group *group = groups->list; group < end; group++)
        if (group->raised && bottleneck_is_generator(group) == *of_generator)
            /* It fitted in the step, so it fits here. */
            (void)bottleneck_group_add(groups, group, &wall->moved);
}

static bool queued_at_once(const struct limit_verdict *verdict)
{
    const struct goals_judged *judged = &verdict->judged;
    return judged->count && !judged->failed && verdict->counted_ns <= ENOUGH_NS / 2 &&
           (judged->broken[0].kind == GOAL_PILES_UP || judged->broken[0].kind == GOAL_SLOW);
}

/* Repeats the fix in a full run if it was chosen by short runs. A fix of the load generator is
 * not repeated, because the search continues after it and tests it anyway. */
static enum answer confirm_fix(struct naming *naming, bool misses_users)
{
    const struct bottleneck_groups *groups = naming->groups;
    if (!naming->has_short_pass || (misses_users && !naming->is_first))
        return HOLDS;
    for (const struct bottleneck_group *group = groups->list; group < groups->list + groups->count;
         group++)
        if (group->raised && bottleneck_is_generator(group))
            return HOLDS;
    naming->short_ns = TIME_NEVER;
    return try_it(naming);
}

/* A heavy overload ends a run so soon that a background job, such as an AOF rewrite, can hide the
 * saturated resource.  A run just above the limit lasts longer. */
static bool name_from_longer_run(struct naming *naming, uint64_t breaks_at, struct limit_wall *wall)
{
    naming->load = breaks_at;
    naming->short_ns = naming->enough_ns = 0;
    if (try_it(naming) == UNKNOWN)
        return false;
    (void)bottleneck_words_of_signs(wall, naming->groups, naming->signs);
    return true;
}

static bool name_it(struct naming *naming, uint64_t breaks_at, struct limit_wall *wall,
                    bool *of_generator)
{
    struct bottleneck_groups *groups = naming->groups;
    enum answer answer = try_it(naming);
    if (answer == HOLDS) { /* The run passed by chance. */
        naming->load = breaks_at;
        answer = try_it(naming);
    }
    if (answer != BREAKS)
        return answer == HOLDS;
    const struct bottleneck_signs *as_it_is = naming->signs;
    const struct goals_judged *missed = &naming->last->judged;
    for (struct bottleneck_group *group = groups->list; group < groups->list + groups->count;
         group++)
        group->hint = bottleneck_signs_show(as_it_is, groups, group) ? group->row->hint : HINT_NONE;
    naming->enough_ns = queued_at_once(naming->last) ? ENOUGH_NS : 0;
    if (naming->short_ns && naming->may_pass_short && limit_failure_is_overload(missed) &&
        naming->last->counted_ns <= ENOUGH_NS / 2)
        naming->short_ns = groups->raised->unit == LIMIT_PEOPLE ? LIMIT_SHORT_CROWD_NS : SECOND_NS;
    answer = raise_enough(naming);
    if (answer == BREAKS && !bottleneck_words_of_backlog(wall, missed) &&
        !bottleneck_words_of_signs(wall, groups, naming->signs) &&
        !bottleneck_words_of_signs(wall, groups, as_it_is))
        return name_from_longer_run(naming, breaks_at, wall);
    if (answer != HOLDS)
        return answer == BREAKS;
    if (!keep_the_needed(naming) || !drop_idle_twins(naming, as_it_is))
        return false;
    answer = confirm_fix(naming, missed->broken[0].kind == GOAL_LEFT_OUT);
    naming->was_misled = answer == BREAKS;
    if (answer != HOLDS)
        return false;
    moved_take(groups, wall, of_generator);
    bottleneck_words_of_groups(wall, groups, as_it_is);
    return true;
}

bool limit_bottleneck_find(struct limit_trial_pool *bench, const struct limit_changes *before,
                           uint64_t limit, uint64_t breaks_at, bool is_first,
                           struct limit_wall *wall, bool *of_generator)
{
    struct naming *naming = malloc(sizeof *naming);
    uint64_t load = limit + (limit + 2) / 4, most = limit_trial_pool_raised(bench)->most;
    bool known = true; /* If allocation fails, the bottleneck stays unnamed. */
    wall->moved.count = 0;
    wall->words[LANGUAGE_EN][0] = wall->words[LANGUAGE_KO][0] = '\0';
    *of_generator = false;
    load = load < most ? load : most;
    load = load > breaks_at ? load : breaks_at;
    for (unsigned attempt = 0; naming && (attempt == 0 || naming->was_misled); attempt++) {
        *naming = (struct naming){.bench = bench,
                                  .groups = bottleneck_groups_open(bench, before),
                                  .load = load,
                                  .short_ns = limit_allows_short_run(bench, load) ? TIME_NEVER : 0,
                                  .is_first = is_first,
                                  .may_pass_short = attempt == 0};
        known = !naming->groups || name_it(naming, breaks_at, wall, of_generator);
        bottleneck_groups_close(naming->groups);
    }
    free(naming);
    return known;
}

bool limit_bottleneck_find_for_retest(struct limit_trial_pool *bench,
                                      const struct limit_step *retest, struct limit_wall *wall)
{
    struct naming *naming = xcalloc(1, sizeof *naming);
    bool of_generator = false;
    *wall = (struct limit_wall){.limit = LIMIT_UNKNOWN};
    *naming = (struct naming){.bench = bench,
                              .groups = bottleneck_groups_open(bench, retest->changes),
                              .load = retest->load,
                              .retest = retest,
                              .is_first = true};
    const bool known = !naming->groups || name_it(naming, retest->load, wall, &of_generator);
    if (of_generator)
        *wall = (struct limit_wall){.limit = LIMIT_UNKNOWN};
    bottleneck_groups_close(naming->groups);
    free(naming);
    return known;
}
