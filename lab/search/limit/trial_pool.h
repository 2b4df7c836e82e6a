/* What the files of the search share: the world to try, the steps so far, and who runs one. */
#ifndef LAB_SEARCH_LIMIT_TRIAL_POOL_H
#define LAB_SEARCH_LIMIT_TRIAL_POOL_H

#include "lab/search/limit/limit.h"

#define LIMIT_PORTS      "1024 65535"
#define LIMIT_PORTS_MOST 64511

/* Lines that a bench owns. */
struct limit_lines {
    char **at;
    uint32_t count, room;
};

/* The same changes are kept once, so that a pointer tells them apart. */
struct limit_kept {
    struct limit_kept *next;
    uint32_t count;
    struct limit_change list[];
};

enum limit_state { STEP_WAITS, STEP_RUNS, STEP_DONE };

struct limit_entry {
    struct limit_step step; /* without its changes */
    const struct limit_kept *changes;
    enum limit_state state;
    uint32_t asked_in, foreseen_in; /* the last pass of the plan that did so */
    uint32_t place;                 /* in that pass */
    struct limit_verdict verdict;
};

/* What is tried; nothing of it changes once it is open, so all threads read it. */
struct limit_setup {
    char *script;             /* the lines that build the world; the others are empty */
    struct limit_lines start; /* that follow them: --set, the ports, --with */
    struct limit_lines later; /* of --with: what is scheduled, counted from the first request */
    struct limit_plans plans;
    bool has_faults;
    struct world_limits limits;
    uint64_t arena_bytes;
    struct limit_raised raised;
    bool raised_is_load; /* rate, send or connections of a client; others are set from the start */
    bool ports_end_it;   /* raised.most is what one machine's ports allow */
    char generator[NAME_BYTES];
    struct limit_change ports; /* of that machine; part "": it had all */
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

/* setup.c */
bool limit_setup_open(struct limit_trial_pool *bench, const char *script, size_t bytes,
                      const struct limit_options *options, struct limit_trouble *trouble);
void limit_setup_close(struct limit_trial_pool *bench);
/* The world at 0 s.  NULL with the error. */
struct session *limit_setup_build(const struct limit_setup *setup, uint32_t seed,
                                  struct error *error);
/* The line that sets the load. */
void limit_setup_load_add(struct text *text, const struct limit_setup *setup, uint64_t load);
void limit_set_add(struct text *text, const char *part, const char *key, const char *value);

/* trial_pool.c */
void limit_trial_pool_begin_pass(struct limit_trial_pool *bench);
/* The most urgent step that nobody runs, which then runs; NULL: none. */
struct limit_entry *limit_trial_pool_take(struct limit_trial_pool *bench);
bool limit_trial_pool_wants(const struct limit_trial_pool *bench, const struct limit_entry *entry);
void limit_trial_pool_close(struct limit_trial_pool *bench);

struct limit_search {
    struct limit_trial_pool bench;
    uint32_t walls, seeds;
    bool no_way_back;
    struct limit_result result;
    struct limit_result bare;     /* of the world without its cures */
    struct limit_changes changes; /* the plan's own */
    struct runner *runner;        /* of limit_work */
    bool (*goes_on)(void *user, const struct limit_result *result); /* of limit_work_all */
    void *user;
};

/* plan.c: the result as far as the steps so far tell it; asks for those that are missing. */
void limit_plan(struct limit_search *search);
/* Appends a run to `tried`.  Returns NULL if that list is full. */
struct limit_tried *limit_record_run(struct limit_result *result, uint64_t load, uint32_t moved,
                                     const struct limit_verdict *verdict);
/* Stores the first seed's run at the limit in the result. */
void limit_record_pass(struct limit_search *search, const struct limit_verdict *verdict);

#endif
