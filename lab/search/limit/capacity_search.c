/* Chooses the number of users for each trial. See capacity.h. */
#include "lab/search/limit/capacity.h"
#include "sim/engine/minmax.h"

/* An estimate is usually right within three trials. If it is not, the search bisects. */
#define ESTIMATED_TRIALS 6

const char *capacity_get_cause_name(enum capacity_cause cause)
{
    static const char *const names[CAPACITY_CAUSES] = {"connections", "heap", "ram",
                                                       "threads",     "pool", "cpu"};
    return names[cause];
}

/* Only numbers with two significant digits are tried. */
static uint64_t get_grid_step(uint64_t users)
{
    uint64_t step = 1;
    while (users / step >= 100)
        step *= 10;
    return step;
}

uint64_t capacity_round_down(uint64_t users)
{
    return users - users % get_grid_step(users);
}

uint64_t capacity_search_get_limit(const struct capacity_search *search)
{
    if (search->failed.cause == CAPACITY_CONNECTIONS &&
        search->failed.estimate == search->max_passed)
        return search->max_passed;
    /* The limit must not appear to be below a load that has passed. */
    uint64_t initial_users =
        search->initial.outcome == CAPACITY_KEEPS_UP ? search->initial.users : 0;
    return max_u64(initial_users, capacity_round_down(search->max_passed));
}

/* Returns 0 if nothing is left to try. */
static uint64_t choose_next_users(const struct capacity_search *search,
                                  const struct capacity_verdict *last)
{
    const struct capacity_verdict *failed = &search->failed;
    uint64_t end = failed->users ? failed->users : CAPACITY_MAX_USERS + 1;
    if (failed->users && failed->cause == CAPACITY_CONNECTIONS && failed->estimate < end)
        end = failed->estimate + 1;
    bool is_exact = last->cause == CAPACITY_CONNECTIONS && last->estimate > search->max_passed &&
                    last->estimate < end;
    if (is_exact)
        return last->estimate;
    uint64_t lowest = capacity_round_down(search->max_passed) + get_grid_step(search->max_passed);
    uint64_t highest = capacity_round_down(end - 1), target = last->estimate;
    if (lowest > highest)
        return 0;
    if (search->trial_count >= ESTIMATED_TRIALS)
        target = min_u64(2 * lowest, (lowest + highest) / 2);
    return max_u64(lowest, min_u64(capacity_round_down(target), highest));
}

void capacity_search_record(struct capacity_search *search, const struct capacity_verdict *verdict)
{
    if (search->trial_count++ == 0)
        search->initial = *verdict;
    if (verdict->outcome != CAPACITY_KEEPS_UP) {
        search->failed = *verdict;
    } else {
        search->max_passed = verdict->users;
        /* The server has reached its configured maximum, so no further trial is needed. */
        if (verdict->cause == CAPACITY_CONNECTIONS && verdict->estimate == verdict->users)
            search->failed = (struct capacity_verdict){verdict->users + 1, CAPACITY_CANNOT_CONNECT,
                                                       CAPACITY_CONNECTIONS, verdict->users};
    }
    search->next_users = choose_next_users(search, verdict);
    search->is_done = search->next_users == 0;
}
