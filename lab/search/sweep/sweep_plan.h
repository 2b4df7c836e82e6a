/*
 * Which runs `outage sweep` makes, and how: each seed with each combination of settings.
 */
#ifndef LAB_SEARCH_SWEEP_SWEEP_PLAN_H
#define LAB_SEARCH_SWEEP_SWEEP_PLAN_H

#include "lab/search/sweep/sweep.h"
#include "lab/session/session.h"

#define SWEEP_COMBINATIONS_MAX 1000
#define SWEEP_VARIED_MAX       9 /* settings with several values: ten make too many combinations */

/* --set NAME.PARAM=VALUE has one value, --vary any number of them. */
struct sweep_setting {
    bool varied;
    char *name;
    char **sets; /* "cache.appendfsync=always" */
    uint32_t count, limit;
};

struct sweep_seeds {
    uint64_t from, to; /* both belong to it */
};

struct sweep_plan {
    enum language language;
    const char *file;
    char *script;
    size_t bytes;
    uint64_t until_ns;
    char until[32]; /* as a person would type it; "": to the end */
    struct sweep_setting settings[SWEEP_SETTINGS_MAX];
    uint32_t setting_count, combinations;
    struct sweep_seeds *seeds; /* in order, none twice */
    uint32_t seeds_count, seeds_limit;
    uint64_t first, end; /* the numbers of this shard's runs, the end not among them */
    uint32_t jobs;       /* threads; 0: one per core */
    bool tells;          /* how far it is, on standard error */
    const struct sweep_columns *columns;
};

/* --- sweep_plan.c ----------------------------------------------------------------------------- */

/* "NAME.PARAM=VALUE,VALUE": commas and blanks of a value stand in quotes.  Of --set all behind the
 * sign is the value. */
bool sweep_setting_take(struct sweep_plan *plan, const char *words, bool varied,
                        struct error *error);
bool sweep_seeds_take(struct sweep_plan *plan, const char *words,
                      struct error *error); /* 1..9,12 */
/* Counts the combinations and the runs, of which shard `shard` of `shards` (from 1) makes its part;
 * they are numbered by seed, then by combination. */
bool sweep_plan_count(struct sweep_plan *plan, uint64_t shard, uint64_t shards,
                      struct error *error);
uint64_t sweep_seed_of(const struct sweep_plan *plan, uint64_t run);
/* The settings of a combination, from 0, for session_options: NULL at the end. */
void sweep_sets(const struct sweep_plan *plan, uint32_t combination,
                const char *sets[SWEEP_SETTINGS_MAX + 1]);
void sweep_plan_close(struct sweep_plan *plan);

/* --- sweep_metrics.c -------------------------------------------------------------------------- */

/* Builds each combination, and chooses what is counted: `wanted`, or what tells the story of this
 * world.  False, said why, when a setting or a metric is wrong. */
bool sweep_look(const struct sweep_plan *plan, const char *const *wanted, uint32_t wanted_count,
                struct sweep_columns *columns);

/* --- sweep_tree.c ----------------------------------------------------------------------------- */

/* The runs in a second order, by their place: a setting that acts later changes faster.  Runs that
 * are the same up to times_ns[level] are then spans[level] places in a row. */
struct sweep_tree {
    const struct sweep_plan *plan;
    uint32_t depth; /* how many times there are at which runs begin to differ */
    uint64_t times_ns[SWEEP_VARIED_MAX];
    uint32_t spans[SWEEP_VARIED_MAX + 1]; /* spans[depth] is 1 */
    struct sweep_digit {
        uint32_t values, stride; /* of a setting: from one value to the next, in run numbers */
    } digits[SWEEP_VARIED_MAX];
    uint32_t digit_count;
};
void sweep_tree_make(struct sweep_tree *tree, const struct sweep_plan *plan);
uint64_t sweep_tree_run(const struct sweep_tree *tree, uint64_t place); /* its number */
/* The place behind all runs that are the same as this one up to times_ns[level]. */
uint64_t sweep_tree_end(const struct sweep_tree *tree, uint64_t place, uint32_t level);
/* Skips runs of other shards.  Returns the next place of this shard from `place` on, or `end`. */
uint64_t sweep_tree_wanted(const struct sweep_tree *tree, uint64_t place, uint64_t end);

/* --- sweep_run.c ------------------------------------------------------------------------------ */

/* What one run gives: of a world with variants a result for each. */
struct sweep_outcome {
    uint32_t count;
    char variants[VARIANTS_MAX][32];
    struct sweep_run *runs[VARIANTS_MAX]; /* without their groups */
    char *said;                           /* why it ended early, as a person reads it; NULL */
    uint32_t expects_left;                /* not reached */
    uint64_t shared_ns; /* it went on from a copy taken at this time; 0: it ran from the start */
};
/* A run that is under way.  `from`: a copy of a run that was the same so far; NULL: it starts at
 * 0 s. */
struct sweep_running *sweep_run_begin(const struct sweep_plan *plan, uint64_t run,
                                      const struct session *from);
/* Goes on to the time of a setting, and returns a copy for the runs that differ from then on.
 * NULL: they have to start at 0 s. */
struct session *sweep_run_branch(struct sweep_running *running, uint64_t time_ns);
struct sweep_outcome *sweep_run_end(struct sweep_running *running); /* frees `running` */
struct session_options sweep_options(const struct sweep_plan *plan, const char *const *sets,
                                     uint64_t seed);

/* --- sweep_scheduler.c
 * ----------------------------------------------------------------------------- */

/* Makes all runs of the plan on its threads and hands the outcomes over in their order, on the
 * caller's thread.  False: `take` said no, or a person or the system ended it (sweep_signal). */
bool sweep_crew(const struct sweep_plan *plan,
                bool (*take)(void *user, uint64_t run, struct sweep_outcome *outcome), void *user);
int sweep_signal(void); /* that ended it; 0 none */

#endif
