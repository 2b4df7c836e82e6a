/* Chooses the number of users for each trial. See capacity.h. */
#include "lab/tools/limit/capacity.h"
#include "sim/engine/minmax.h"

/* An estimate is usually right within three trials. If it is not, the search bisects. */
#define ESTIMATED_TRIALS 6
/* With fewer users than this, one unlucky burst can fail a trial far below the estimate. */
#define FEW_USERS 2000
/* A cap below Tomcat's default would also turn away ordinary HTTP clients. */
#define MIN_CONNECTION_CAP 8192

const char *capacity_get_cause_name(enum capacity_cause cause)
{
    static const char *const names[CAPACITY_CAUSES] = {"connections", "heap", "ram",   "threads",
                                                       "pool",        "cpu",  "bursts"};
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

uint64_t capacity_add_headroom(uint64_t users, uint64_t servers)
{
    uint64_t needed = (3 * users + 2 * servers - 1) / (2 * servers);
    return capacity_round_down(needed + get_grid_step(needed) - 1);
}

uint64_t capacity_count_servers(uint64_t users, uint64_t limit)
{
    limit = max_u64(1, capacity_round_down(limit));
    return max_u64(1, (3 * users + 2 * limit - 1) / (2 * limit));
}

uint64_t capacity_search_count_servers(const struct capacity_search *search)
{
    uint64_t limit = search->passed.users;
    /* A browser may have lacked the memory for the larger trials. */
    if (!search->failed.users)
        limit = max_u64(limit, min_u64(search->passed.estimate, CAPACITY_MAX_USERS));
    return capacity_count_servers(search->initial.users, limit);
}

bool capacity_search_holds_room(const struct capacity_search *search)
{
    return search->passed.users >= min_u64(search->initial.users, search->initial.room_size);
}

bool capacity_search_has_headroom(const struct capacity_search *search)
{
    return search->trial_count &&
           search->passed.users >= capacity_add_headroom(search->initial.users, 1);
}

bool capacity_search_knows_servers(const struct capacity_search *search)
{
    if (search->is_done || capacity_search_has_headroom(search))
        return true;
    if (!search->passed.users || !search->failed.users || !capacity_search_holds_room(search))
        return false;

    uint64_t max_limit = search->failed.users - 1;
    if (search->failed.crash_users)
        max_limit = min_u64(max_limit, search->failed.crash_users);
    return capacity_count_servers(search->initial.users, max_limit) ==
           capacity_search_count_servers(search);
}

bool capacity_search_has_verdict(const struct capacity_search *search)
{
    uint64_t needed = capacity_add_headroom(search->initial.users, 1);
    return search->is_done || capacity_search_has_headroom(search) ||
           (search->failed.users && search->failed.users <= needed);
}

bool capacity_search_is_tight(const struct capacity_search *search)
{
    return search->initial.outcome == CAPACITY_KEEPS_UP &&
           capacity_search_count_servers(search) > 1;
}

bool capacity_search_is_estimated(const struct capacity_search *search)
{
    if (!capacity_search_has_limit(search))
        return search->is_done && search->passed.is_sampled;
    return search->failed.cause >= CAPACITY_THREADS &&
           (search->passed.is_sampled || search->failed.is_sampled);
}

uint64_t capacity_search_get_limit(const struct capacity_search *search)
{
    if (search->failed.cause == CAPACITY_CONNECTIONS &&
        search->failed.estimate == search->passed.users)
        return search->passed.users;
    /* The limit must not appear to be below a load that has passed. */
    uint64_t initial_users =
        search->initial.outcome == CAPACITY_KEEPS_UP ? search->initial.users : 0;
    return max_u64(initial_users, capacity_round_down(search->passed.users));
}

uint64_t capacity_search_get_planned_users(const struct capacity_search *search)
{
    return capacity_round_down(2 * capacity_round_down(search->passed.users) / 3);
}

/* Returns 0 if nothing is left to try. */
static uint64_t choose_next_users(const struct capacity_search *search,
                                  const struct capacity_verdict *last)
{
    const struct capacity_verdict *failed = &search->failed;
    uint64_t end = failed->users ? failed->users : CAPACITY_MAX_USERS + 1;
    if (failed->users && failed->cause == CAPACITY_CONNECTIONS && failed->estimate < end)
        end = failed->estimate + 1;
    bool is_exact = last->cause == CAPACITY_CONNECTIONS && last->estimate > search->passed.users &&
                    last->estimate < end;
    if (is_exact)
        return last->estimate;
    uint64_t lowest =
        capacity_round_down(search->passed.users) + get_grid_step(search->passed.users);
    uint64_t highest = capacity_round_down(end - 1), target = last->estimate;
    if (lowest > highest)
        return 0;
    /* Bursts are a matter of chance near a limit, so this trial itself must decide the headroom.
     * Otherwise a search and a tuning could disagree about the same settings. */
    uint64_t needed = capacity_add_headroom(search->initial.users, 1);
    bool is_uncertain = needed < FEW_USERS || needed + needed / 4 > last->estimate;
    if (is_uncertain && last->cause >= CAPACITY_THREADS && needed >= lowest && needed <= highest)
        return needed;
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
        search->passed = *verdict;
        /* The server has reached its configured maximum, so no further trial is needed. */
        if (verdict->cause == CAPACITY_CONNECTIONS && verdict->estimate == verdict->users) {
            search->failed = *verdict;
            search->failed.users++;
            search->failed.outcome = CAPACITY_CANNOT_CONNECT;
        }
    }
    search->next_users = choose_next_users(search, verdict);
    search->is_done = search->next_users == 0;
}

uint64_t capacity_get_connection_cap(uint64_t limit, enum capacity_cause cause)
{
    /* Real servers held about 6% fewer users than the simulated ones. */
    if (cause != CAPACITY_CONNECTIONS)
        limit = capacity_round_down(limit - limit / 10);
    return max_u64(MIN_CONNECTION_CAP, limit);
}

uint64_t capacity_search_get_connection_cap(const struct capacity_search *search)
{
    enum capacity_cause cause = CAPACITY_CAUSES;
    if (search->failed.users)
        cause = search->failed.cause;
    return capacity_get_connection_cap(capacity_search_get_limit(search), cause);
}
