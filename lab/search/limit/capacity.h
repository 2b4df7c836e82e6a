/*
 * Estimates how many chat users a server can sustain, quickly enough for an interactive table.
 *
 * A trial connects a number of idle users, lets them chat, and judges the run by the goals of
 * `outage limit` (goals.h). It is shorter than a soak test, so it also requires spare capacity in
 * every resource. A search is a series of trials, each in a new session. It starts with the world's
 * own number of users, so that this verdict is known first.
 *
 * Until search.is_done is set, the caller begins a trial with search.next_users, advances it until
 * it has a verdict, passes that verdict to capacity_search_record(), and ends the trial.
 */
#ifndef LAB_SEARCH_LIMIT_CAPACITY_H
#define LAB_SEARCH_LIMIT_CAPACITY_H

#include "lab/search/limit/goals.h"
#include "sim/engine/resource.h"

#define CAPACITY_MAX_USERS 200000

enum capacity_outcome {
    CAPACITY_KEEPS_UP,
    CAPACITY_CANNOT_CONNECT,
    CAPACITY_OUT_OF_MEMORY,
    CAPACITY_OVERLOADED,
    CAPACITY_TOO_SLOW,
    CAPACITY_NO_HEADROOM,
    CAPACITY_OUTCOMES
};

/* Threads wait for the pool, and both wait for the CPU, so if two of the last three are busy,
 * the later one is the cause. */
enum capacity_cause {
    CAPACITY_CONNECTIONS,
    CAPACITY_HEAP,
    CAPACITY_RAM,
    CAPACITY_THREADS,
    CAPACITY_POOL,
    CAPACITY_CPU,
    CAPACITY_CAUSES
};

struct capacity_verdict {
    uint64_t users;
    enum capacity_outcome outcome;
    /* If the server keeps up, this is the resource that will run out first. */
    enum capacity_cause cause;
    uint64_t estimate; /* An estimate of the limit. It is exact for CAPACITY_CONNECTIONS. */
};

/* --- One trial (capacity_trial.c) ------------------------------------------------------------- */

struct capacity_trial {
    struct session *session; /* The caller opens and closes it. */
    struct capacity_verdict verdict;

    enum { CAPACITY_CONNECTING, CAPACITY_WARMING_UP, CAPACITY_MEASURING, CAPACITY_JUDGED } phase;
    uint32_t client, server;
    uint64_t send_rate, until_ns, measure_start_ns, window_ns;
    uint64_t max_connected, last_growth_ns;
    double idle_use[CAPACITY_THREADS]; /* The utilization before the first user connects. */
    /* These three members hold the values from the start of the measurement. */
    struct resource_list resources;
    uint64_t cpu_ns;
    int64_t deliveries;
    struct goals_measurement measurement;
};

/* The session must be at 0 s, and loses its scheduled commands. `users` may be 0 for the client's
 * own number. */
bool capacity_trial_begin(struct capacity_trial *trial, struct session *session, const char *client,
                          uint64_t users, struct error *error);
/* Simulates about `max_events` events, or any number if that is 0. Returns true once there is a
 * verdict, or if the session has failed. */
bool capacity_trial_advance(struct capacity_trial *trial, uint64_t max_events);
void capacity_trial_end(struct capacity_trial *trial); /* Accepts a zeroed trial. */

/* --- The search (capacity_search.c) ----------------------------------------------------------- */

/* A zeroed search first tries the world's own number of users. */
struct capacity_search {
    unsigned trial_count;
    bool is_done;
    uint64_t next_users;
    struct capacity_verdict initial;
    uint64_t max_passed; /* The highest number of users with which the server has kept up. */
    /* The trial with the fewest users that failed. `users` is 0 until a trial has failed. */
    struct capacity_verdict failed;
};

void capacity_search_record(struct capacity_search *search, const struct capacity_verdict *verdict);
/* Returns `max_passed`, rounded down to two digits unless a setting makes it exact. */
uint64_t capacity_search_get_limit(const struct capacity_search *search);
/* Returns whether the limit and its cause are known. Otherwise `max_passed` is only a lower
 * bound. */
static inline bool capacity_search_has_limit(const struct capacity_search *search)
{
    return search->is_done && search->failed.users != 0;
}

/* Keeps two significant digits, because further digits of a limit are noise. */
uint64_t capacity_round_down(uint64_t users);
/* Returns the cause's name in files and in JSON. */
const char *capacity_get_cause_name(enum capacity_cause cause);

#endif
