/* One try: a copy of the settled world gets its faults, has time to recover, and is judged. */
#include <stdlib.h>

#include "lab/output/report/spof_run.h"
#include "lab/search/spof/search.h"

#define SLICE_EVENTS 20000 /* between two questions whether the search goes on */

bool worst_go_to(struct worst_search *search, struct session *session, uint64_t until_ns)
{
    struct error error;
    do {
        if (!worst_goes_on(search))
            return false;
    } while (!session_approach(session, until_ns, SLICE_EVENTS));
    return spof_go_to(session, until_ns, &error) ||
           worst_fail(search, search->options->spof->file, &error);
}

static struct heard heard_now(struct world *world)
{
    struct heard rows[2];
    heard_take(world, &(struct islands){.count = 1}, true, rows);
    return rows[0];
}

static int64_t clients_lost(struct world *world)
{
    int64_t lost = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT));)
        lost += goals_figure(world, id, "acked_lost");
    return lost;
}

/* Requests may fail while failover has its time; acked writes may not get lost then. */
static void losses_judge(struct goals_judged *judged, int64_t lost)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < judged->count; i++)
        if (judged->broken[i].kind != GOAL_LOST)
            judged->broken[kept++] = judged->broken[i];
    judged->count = kept;
    if (lost <= 0)
        return;
    judged->count += kept < GOALS_BROKEN_MAX;
    judged->broken[judged->count - 1] = (struct goal_broken){.kind = GOAL_LOST, .found = lost};
}

/* A part may be gone already with its machine: only a line that a person gave has to act. */
static bool faults_make(struct worst_search *search, struct session *session,
                        const struct worst_set *set)
{
    struct error error = {0};
    for (uint32_t i = 0; i < set->count; i++) {
        if (!worst_go_to(search, session, search->worst->taken_ns + set->faults[i].after_ns))
            return false;
        if (!session_line(session, set->faults[i].line, &error) && set == &search->given)
            return worst_fail(search, "--with", &error);
    }
    return true;
}

static bool count_and_judge(struct worst_search *search, struct session *session,
                            struct worst_set *set)
{
    struct goals_count count;
    uint64_t began_ns = session_now(session);
    if (!goals_begin(&count, &search->worst->goals, session))
        abort();
    bool went = worst_go_to(search, session, began_ns + SPOF_GOES_ON_NS / 2);
    goals_half(&count, session);
    went = went && worst_go_to(search, session, began_ns + SPOF_GOES_ON_NS);
    goals_judge(&count, session, &set->judged);
    goals_end(&count);
    return went;
}

static bool try_in(struct worst_search *search, struct session *session, struct worst_set *set)
{
    struct world *world = session_variant(session, 0)->world;
    const struct heard first = heard_now(world);
    int64_t lost_before = clients_lost(world);
    if (!faults_make(search, session, set) ||
        !worst_go_to(search, session, session_now(session) + set->settle_ns))
        return false;
    const struct heard settled = heard_now(world);
    if (!count_and_judge(search, session, set))
        return false;
    const struct heard end = heard_now(world);
    set->availability = heard_availability(&settled, &end);
    set->acked_lost = end.lost > first.lost ? (uint64_t)(end.lost - first.lost) : 0;
    if (!search->worst->goals.count)
        losses_judge(&set->judged, clients_lost(world) - lost_before);
    return true;
}

bool worst_try(struct worst_search *search, struct worst_set *set, struct session **spent)
{
    const struct session_options options = {.alone = true};
    struct error error;
    if (!worst_goes_on(search))
        return false;
    struct session *session =
        session_copy_over(spent ? *spent : NULL, search->settled, 0, &options, &error);
    if (spent)
        *spent = session;
    if (!session)
        return worst_fail(search, search->options->spof->file, &error);
    bool tried = try_in(search, session, set);
    if (!spent)
        session_close(session);
    return tried;
}
