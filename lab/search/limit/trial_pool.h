/*
 * Declares the state that the files of the capacity search share: the world to test, the steps so
 * far, and the search itself.
 */
#ifndef LAB_SEARCH_LIMIT_TRIAL_POOL_H
#define LAB_SEARCH_LIMIT_TRIAL_POOL_H

#include "lab/search/limit/limit.h"

#define LIMIT_PORTS     "1024 65535"
#define LIMIT_PORTS_MAX 64511

/* A list of command lines, which owns its strings. */
struct limit_lines {
    char **at;
    uint32_t count, room;
};

/* An interned list of changes. Equal lists are stored once, so they can be compared by pointer. */
struct limit_kept {
    struct limit_kept *next;
    uint32_t count;
    struct limit_change list[];
};

enum limit_state { STEP_WAITS, STEP_RUNS, STEP_DONE };

struct limit_entry {
    struct limit_step step; /* Its `changes` member is NULL. */
    const struct limit_kept *changes;
    enum limit_state state;
    /* The last pass of the plan that requested or prefetched the step. */
    uint32_t asked_in, foreseen_in;
    uint32_t place; /* The step's position in that pass. */
    struct limit_verdict verdict;
};

/* The system under test. It does not change once it is open, so all threads may read it. */
struct limit_setup {
    char *script; /* The lines that build the world. All other lines are blanked. */
    /* The commands that follow the script: --set, the port range and --with. */
    struct limit_lines start;
    struct limit_lines later; /* The scheduled --with commands, timed from the first request. */
    struct limit_plans plans;
    bool has_faults;
    struct world_limits limits;
    uint64_t arena_bytes;
    struct limit_raised raised;
    /* The raised setting is a client's rate, send or connections. Other settings are applied
     * from the start. */
    bool raised_is_load;
    bool ports_end_it; /* load_setting.max is the maximum that one machine's ports allow. */
    char generator[NAME_BYTES];
    /* The wider port range for that machine. `component` is "" if it already had all ports. */
    struct limit_change ports;
    uint64_t own_ports;
    struct goals goals;
};

struct limit_trial_pool {
    struct limit_setup setup;
    struct session *built;
    struct limit_kept *kept;
    struct limit_entry **entries;
    uint32_t entry_count, entry_room;
    uint32_t pass, places, asked;
};

/* --- setup.c ---------------------------------------------------------------------------------- */
bool limit_setup_open(struct limit_trial_pool *bench, const char *script, size_t bytes,
                      const struct limit_options *options, struct limit_trouble *trouble);
void limit_setup_close(struct limit_trial_pool *bench);
/* Builds the world at 0 s. On failure, sets the error and returns NULL. */
struct session *limit_setup_build(const struct limit_setup *setup, uint32_t seed,
                                  struct error *error);
/* Appends the command that sets the load. */
void limit_setup_load_add(struct text *text, const struct limit_setup *setup, uint64_t load);
void limit_set_add(struct text *text, const char *part, const char *key, const char *value);

/* --- trial_pool.c ----------------------------------------------------------------------------- */
void limit_trial_pool_begin_pass(struct limit_trial_pool *bench);
/* Marks the most urgent waiting step as running and returns it, or returns NULL if there is
 * none. */
struct limit_entry *limit_trial_pool_take(struct limit_trial_pool *bench);
bool limit_trial_pool_wants(const struct limit_trial_pool *bench, const struct limit_entry *entry);
void limit_trial_pool_close(struct limit_trial_pool *bench);

struct limit_search {
    struct limit_trial_pool bench;
    uint32_t walls, seeds;
    bool no_way_back;
    struct limit_result result;
    struct limit_result bare;     /* The result for the world without its mitigations. */
    struct limit_changes changes; /* The plan's working list of changes. */
    struct runner *runner;        /* Used by limit_work(). */
    /* The callback of limit_work_all(). */
    bool (*goes_on)(void *user, const struct limit_result *result);
    void *user;
};

/* Computes the result from the steps so far, and requests the missing steps (plan.c). */
void limit_plan(struct limit_search *search);
/* Appends a run to `trials`. Returns NULL if that list is full. */
struct limit_tried *limit_record_run(struct limit_result *result, uint64_t load, uint32_t moved,
                                     const struct limit_verdict *verdict);
/* Stores the first seed's run at the limit in the result. */
void limit_record_pass(struct limit_search *search, const struct limit_verdict *verdict);

#endif
