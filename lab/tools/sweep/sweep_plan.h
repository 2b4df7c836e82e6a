/*
 * Declares the plan and the execution of `outage sweep`, which runs each seed with each combination
 * of settings.
 */
#ifndef LAB_TOOLS_SWEEP_SWEEP_PLAN_H
#define LAB_TOOLS_SWEEP_SWEEP_PLAN_H

#include "lab/session/session.h"
#include "lab/tools/sweep/sweep.h"

#define SWEEP_COMBINATIONS_MAX 1000
/* The maximum number of settings with several values. Ten would exceed SWEEP_COMBINATIONS_MAX. */
#define SWEEP_VARIED_MAX 9

/* --set NAME.PARAM=VALUE has one value, and --vary has any number of values. */
struct sweep_setting {
    bool varied;
    char *name;
    char **sets; /* For example, "cache.appendfsync=always". */
    uint32_t count, capacity;
};

struct sweep_seeds {
    uint64_t from, to; /* Both ends are inclusive. */
};

struct sweep_plan {
    enum language language;
    const char *file;
    char *script;
    size_t bytes;
    uint64_t until_ns;
    char until[32]; /* As a user would type it, or "" to run to the end. */
    struct sweep_setting settings[SWEEP_SETTINGS_MAX];
    uint32_t setting_count, combinations;
    struct sweep_seeds *seeds; /* Sorted, without duplicates. */
    uint32_t seeds_count, seeds_capacity;
    uint64_t first, end; /* The range of this shard's run numbers. `end` is exclusive. */
    uint32_t jobs;       /* The number of threads, or 0 for one per core. */
    bool shows_progress; /* Print the progress to standard error. */
    const struct sweep_columns *columns;
};

/* --- sweep_plan.c ----------------------------------------------------------------------------- */

/* Parses "NAME.PARAM=VALUE,VALUE". A value with commas or spaces is quoted. For --set,
 * everything after the equals sign is the value. */
bool sweep_parse_setting(struct sweep_plan *plan, const char *text, bool varied,
                         struct error *error);
bool sweep_parse_seeds(struct sweep_plan *plan, const char *text,
                       struct error *error); /* Parses a list such as "1..9,12". */
/* Counts the combinations and the runs, and selects the runs of shard `shard` (from 1) out of
 * `shards`. Runs are numbered by seed, and then by combination. */
bool sweep_plan_count(struct sweep_plan *plan, uint64_t shard, uint64_t shards,
                      struct error *error);
uint64_t sweep_seed_of(const struct sweep_plan *plan, uint64_t run);
/* Fills `sets` with the NULL-terminated settings of a combination, counted from 0, for
 * session_options. */
void sweep_get_settings(const struct sweep_plan *plan, uint32_t combination,
                        const char *sets[SWEEP_SETTINGS_MAX + 1]);
void sweep_plan_close(struct sweep_plan *plan);

/* --- sweep_metrics.c -------------------------------------------------------------------------- */

/* Builds each combination, and chooses the metrics to record: `requested`, or else the world's
 * key metrics. Prints the reason and returns false if a setting or a metric is invalid. */
bool sweep_choose_columns(const struct sweep_plan *plan, const char *const *requested,
                          uint32_t requested_count, struct sweep_columns *columns);

/* --- sweep_tree.c ----------------------------------------------------------------------------- */

/* A second ordering of the runs, by position, in which a setting that takes effect later varies
 * faster. Runs that are identical up to times_ns[level] then occupy spans[level] consecutive
 * positions. */
struct sweep_tree {
    const struct sweep_plan *plan;
    uint32_t depth; /* The number of distinct times at which runs begin to differ. */
    uint64_t times_ns[SWEEP_VARIED_MAX];
    uint32_t spans[SWEEP_VARIED_MAX + 1]; /* spans[depth] is 1. */
    struct sweep_digit {
        /* A setting's number of values, and the distance in run numbers from one value to the
         * next. */
        uint32_t values, stride;
    } digits[SWEEP_VARIED_MAX];
    uint32_t digit_count;
};
void sweep_tree_make(struct sweep_tree *tree, const struct sweep_plan *plan);
/* Returns the number of the run at this position. */
uint64_t sweep_tree_run(const struct sweep_tree *tree, uint64_t position);
/* Returns the position after all runs that are identical to this one up to times_ns[level]. */
uint64_t sweep_tree_end(const struct sweep_tree *tree, uint64_t position, uint32_t level);
/* Skips runs of other shards. Returns the next position of this shard from `position` on, or
 * `end`. */
uint64_t sweep_tree_next_in_shard(const struct sweep_tree *tree, uint64_t position, uint64_t end);

/* --- sweep_run.c ------------------------------------------------------------------------------ */

/* The outcome of one run, with one result for each variant of the world. */
struct sweep_outcome {
    uint32_t count;
    char variants[VARIANTS_MAX][32];
    struct sweep_run *runs[VARIANTS_MAX]; /* Their groups are not set yet. */
    char *error_message;   /* Why the run ended early, in the user's language, or NULL. */
    uint32_t expects_left; /* The number of expect lines that were not reached. */
    /* The time of the copy from which the run continued, or 0 if it ran from the start. */
    uint64_t shared_ns;
};
/* Starts a run. `from` is a copy of a run that has been identical so far, or NULL to start at 0
 * s. */
struct sweep_running *sweep_run_begin(const struct sweep_plan *plan, uint64_t run,
                                      const struct session *from);
/* Advances to the time at which a setting takes effect, and returns a copy for the runs that
 * differ from then on. Returns NULL if those runs have to start at 0 s. */
struct session *sweep_run_branch(struct sweep_running *running, uint64_t time_ns);
/* Finishes the run and frees `running`. */
struct sweep_outcome *sweep_run_end(struct sweep_running *running);
struct session_options sweep_options(const struct sweep_plan *plan, const char *const *sets,
                                     uint64_t seed);

/* --- sweep_scheduler.c ------------------------------------------------------------------------ */

/* Executes all runs of the plan on its threads, and passes the outcomes to `deliver` in order,
 * on the caller's thread. Returns false if `deliver` returned false or a signal ended the sweep
 * (see sweep_signal()). */
bool sweep_run_all(const struct sweep_plan *plan,
                   bool (*deliver)(void *user, uint64_t run, struct sweep_outcome *outcome),
                   void *user);
int sweep_signal(void); /* Returns the signal that ended the sweep, or 0. */

#endif
