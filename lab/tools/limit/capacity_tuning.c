/* Chooses the changes that a number of users needs. See capacity.h. */
#include <assert.h>

#include "lab/tools/limit/capacity.h"
#include "sim/engine/minmax.h"

static uint32_t get_first_change(uint32_t changes)
{
    return changes & ~(changes - 1);
}

static uint32_t get_last_change(uint32_t changes)
{
    while (changes != get_first_change(changes))
        changes &= changes - 1;
    return changes;
}

static uint32_t get_all_changes(const struct capacity_remedies *remedies)
{
    uint32_t changes = 0;
    for (enum capacity_cause cause = 0; cause < CAPACITY_RESOURCES; cause++)
        changes |= remedies->by_resource[cause];
    return changes;
}

/* The last change is the least welcome, so it gets the first chance to be dropped. */
static void drop_next_change(struct capacity_tuning *tuning)
{
    tuning->toggled = get_last_change(tuning->unproven);
    tuning->unproven &= ~tuning->toggled;
    tuning->changes &= ~tuning->toggled;
    tuning->phase = tuning->toggled ? CAPACITY_DROPPING : CAPACITY_TUNED;
}

/* Finds the fewest servers that suffice with every change, and the users that each must hold. */
static void record_sizing_trial(struct capacity_tuning *tuning,
                                const struct capacity_verdict *verdict)
{
    struct capacity_search *search = &tuning->sizing;
    capacity_search_record(search, verdict);
    tuning->passed = search->passed;
    if (search->initial.outcome != CAPACITY_KEEPS_UP) {
        tuning->next_users = search->next_users;
        if (!search->is_done)
            return;
        uint64_t limit = capacity_search_get_limit(search);
        uint64_t share =
            capacity_add_headroom(tuning->users, capacity_count_servers(tuning->users, limit));
        /* A trial with fewer users would shrink the room, which more servers do not do. */
        uint64_t room = capacity_add_headroom(min_u64(verdict->room_size, tuning->users), 1);
        tuning->next_users = min_u64(limit, max_u64(share, room));
    }
    tuning->unproven = tuning->next_users ? tuning->changes : 0;
    drop_next_change(tuning);
}

static void record_adding_trial(struct capacity_tuning *tuning,
                                const struct capacity_remedies *remedies,
                                const struct capacity_verdict *verdict)
{
    if (verdict->outcome == CAPACITY_KEEPS_UP) {
        if (verdict->users < tuning->next_users)
            return;
        tuning->passed = *verdict;
        /* The previous trial has already failed without the latest change. */
        tuning->unproven = tuning->changes & ~tuning->toggled;
        drop_next_change(tuning);
        return;
    }
    tuning->toggled = get_first_change(remedies->by_resource[verdict->cause] & ~tuning->changes);
    tuning->changes |= tuning->toggled;
    if (tuning->toggled)
        return;
    tuning->phase = CAPACITY_SIZING;
    if (tuning->changes == get_all_changes(remedies))
        record_sizing_trial(tuning, verdict);
    else
        tuning->changes = get_all_changes(remedies);
}

void capacity_tuning_record(struct capacity_tuning *tuning,
                            const struct capacity_remedies *remedies,
                            const struct capacity_verdict *verdict)
{
    assert(tuning->phase != CAPACITY_TUNED && verdict->cause < CAPACITY_RESOURCES);
    if (!tuning->users) {
        tuning->users = verdict->users;
        /* If even the largest trial is too small, the users need several servers anyway. */
        tuning->next_users = capacity_add_headroom(
            tuning->users, capacity_count_servers(tuning->users, CAPACITY_MAX_USERS));
    }
    if (tuning->phase == CAPACITY_ADDING) {
        record_adding_trial(tuning, remedies, verdict);
    } else if (tuning->phase == CAPACITY_SIZING) {
        record_sizing_trial(tuning, verdict);
    } else {
        if (verdict->outcome == CAPACITY_KEEPS_UP)
            tuning->passed = *verdict;
        else
            tuning->changes |= tuning->toggled;
        drop_next_change(tuning);
    }
}

struct capacity_search capacity_tuning_make_search(const struct capacity_tuning *tuning,
                                                   const struct capacity_remedies *remedies)
{
    struct capacity_search search = {0};
    const struct capacity_verdict *passed = &tuning->passed, *failed = &tuning->sizing.failed;
    bool has_failed = failed->users && tuning->changes == get_all_changes(remedies);
    /* A larger load that passed, or a smaller one that failed, decides the world's own load too. */
    if (passed->users && passed->users >= tuning->users)
        search.initial = *passed;
    else if (has_failed && failed->users <= tuning->users)
        search.initial = *failed;
    else
        return search;
    search.initial.users = tuning->users;
    search.trial_count = 1;
    if (has_failed)
        capacity_search_record(&search, failed);
    if (passed->users)
        capacity_search_record(&search, passed);
    return search;
}

void capacity_tuning_abandon(struct capacity_tuning *tuning,
                             const struct capacity_remedies *remedies)
{
    tuning->changes |=
        tuning->phase == CAPACITY_DROPPING ? tuning->toggled : get_all_changes(remedies);
    tuning->phase = CAPACITY_TUNED;
}
