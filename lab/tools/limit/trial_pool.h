/*
 * Declares the state that the files of the capacity search share: the world to test, the steps so
 * far, and the search itself.
 */
#ifndef LAB_TOOLS_LIMIT_TRIAL_POOL_H
#define LAB_TOOLS_LIMIT_TRIAL_POOL_H

#include "lab/tools/limit/limit.h"

#define LIMIT_PORTS     "1024 65535"
#define LIMIT_PORTS_MAX 64511

/* A list of command lines, which owns its strings. */
struct limit_lines {
    char **items;
    uint32_t count, capacity;
};

/* An interned list of changes. Equal lists are stored once, so they can be compared by pointer. */
struct interned_changes {
    struct interned_changes *next;
    uint32_t count;
    struct limit_change list[];
};

enum limit_state { STEP_PENDING, STEP_RUNNING, STEP_DONE };

struct limit_entry {
    struct limit_step step; /* Its `changes` member is NULL. */
    const struct interned_changes *changes;
    enum limit_state state;
    /* The last pass of the plan that requested or prefetched the step. */
    uint32_t requested_pass, prefetched_pass;
    uint32_t position; /* The step's position in that pass. */
    struct limit_verdict verdict;
};

/* The system under test. It does not change once it is open, so all threads may read it. */
struct limit_setup {
    char *script; /* The lines that build the world. All other lines are blanked. */
    /* The commands that follow the script: --set, the port range and --with. */
    struct limit_lines start_commands;
    struct limit_lines
        timed_commands; /* The scheduled --with commands, timed from the first request. */
    struct limit_schedule schedule;
    bool has_faults;
    struct world_limits limits;
    uint64_t arena_bytes;
    struct limit_load_setting load_setting;
    /* The raised setting is a client's rate, send or connections. Other settings are applied
     * from the start. */
    bool varies_load;
    bool is_port_limited; /* load_setting.max is the maximum that one machine's ports allow. */
    char generator[NAME_BYTES];
    /* The wider port range for that machine. `component` is "" if it already had all ports. */
    struct limit_change ports;
    uint64_t original_ports;
    struct goals goals;
    /* The longest interval at which chat users poll for missed messages, or 0. Users who connected
     * together also poll together, so a run has to include such a burst. */
    uint64_t poll_interval_ns;
    struct limit_assumed_cpu assumed_cpu;
};

struct limit_trial_pool {
    struct limit_setup setup;
    struct session *session;
    struct interned_changes *interned;
    struct limit_entry **entries;
    uint32_t entry_count, entry_capacity;
    uint32_t pass, next_position, done_count;
};

/* --- setup.c ---------------------------------------------------------------------------------- */
bool limit_setup_open(struct limit_trial_pool *pool, const char *script, size_t bytes,
                      const struct limit_options *options, struct limit_error *error);
/* Adds the changes that spread the polls of the users whose number the search does not raise. */
void limit_spread_fixed_polls(const struct limit_trial_pool *pool, struct limit_changes *changes);
void limit_setup_close(struct limit_trial_pool *pool);
/* Builds the world at 0 s. On failure, sets the error and returns NULL. */
struct session *limit_setup_build(const struct limit_setup *setup, uint32_t seed,
                                  struct error *error);
/* Appends the command that sets the load. */
void limit_append_load_command(struct text *text, const struct limit_setup *setup, uint64_t load);
void limit_append_set_command(struct text *text, const char *component, const char *key,
                              const char *value);

/* --- trial_pool.c ----------------------------------------------------------------------------- */
void limit_trial_pool_begin_pass(struct limit_trial_pool *pool);
/* Marks the most urgent waiting step as running and returns it, or returns NULL if there is
 * none. */
struct limit_entry *limit_trial_pool_take(struct limit_trial_pool *pool);
bool limit_trial_pool_needs(const struct limit_trial_pool *pool, const struct limit_entry *entry);
void limit_trial_pool_close(struct limit_trial_pool *pool);

struct limit_search {
    struct limit_trial_pool pool;
    uint32_t max_bottlenecks, seeds;
    bool skip_recovery, defers_follow_up;
    struct limit_result result;
    struct limit_result unmitigated; /* The result for the world without its mitigations. */
    struct limit_changes changes;    /* The plan's working list of changes. */
    struct runner *runner;           /* Used by limit_work(). */
    /* The callback of limit_work_all(). */
    bool (*should_continue)(void *user, const struct limit_result *result);
    void *user;
};

/* Computes the result from the steps so far, and requests the missing steps (plan.c). */
void limit_plan(struct limit_search *search);
/* Appends a run to `trials`. Returns NULL if that list is full. */
struct limit_trial *limit_record_run(struct limit_result *result, uint64_t load, uint32_t fix_count,
                                     const struct limit_verdict *verdict);
/* Stores the first seed's run at the limit in the result. */
void limit_record_pass(struct limit_search *search, const struct limit_verdict *verdict);

#endif
