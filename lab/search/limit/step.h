/*
 * One step of a search for the limit: the world at one load, with some settings changed.
 *
 * Who searches is a plain function that asks for steps.  An answer that is not there yet is NULL:
 * the function gives up, the step is run (in slices, or on another core), and the function is
 * called again from its beginning.  So it keeps no state, and what it finds cannot depend on how
 * many cores there are.
 *
 *     const struct limit_verdict *verdict = limit_ask(bench, &step);
 *     if (verdict == NULL)
 *         return false;
 */
#ifndef LAB_SEARCH_LIMIT_STEP_H
#define LAB_SEARCH_LIMIT_STEP_H

#include "lab/search/limit/goals.h"
#include "lab/search/limit/growth.h"
#include "sim/engine/resource.h"

#define LIMIT_CHANGES_MAX 256
#define LIMIT_NOTES_BYTES 1024
/* A crowd's first messages may fill the heap or the memory, so its short runs last at least so
 * long. */
#define LIMIT_SHORT_CROWD_NS (2 * SECOND_NS)
#define LIMIT_SEED_FIRST     1u /* as `--seed` takes it; all steps of the search itself have it */

/* set PART KEY=VALUE */
struct limit_change {
    char part[NAME_BYTES];
    char key[48];
    char value[64], was[64]; /* as a person types them */
};

/* Of two for the same setting the later one wins. */
struct limit_changes {
    uint32_t count;
    struct limit_change list[LIMIT_CHANGES_MAX];
};

enum limit_purpose {
    LIMIT_FOR_SEARCH, /* of the limit itself */
    LIMIT_FOR_SEED,
    LIMIT_FOR_WALL,
    LIMIT_FOR_MOVED, /* the search behind a wall that was moved */
    LIMIT_FOR_BACK
};

/* Going back: 10 s at the step's load, 10 s at `peak`, then at `down` for 30 s.  A short run
 * may shorten each part. */
struct limit_wave {
    uint64_t peak, down; /* peak 0: the load stays */
};

struct limit_step {
    uint64_t load;                       /* a count; of a rate: a second */
    uint32_t seed;                       /* 0: the first; 1, 2, ...: the others */
    const struct limit_changes *changes; /* copied; NULL: none */
    struct limit_wave wave;
    uint64_t
        enough_ns; /* whole seconds: it has held if the goals hold easily then; 0: no such time */
    /* A short run (see short_run.h) may pass from this time on.  With TIME_NEVER it may only fail
     * early, and with 0 it is a full run. */
    uint64_t short_ns;
    bool is_soak; /* The run is extended up to LIMIT_SOAK_NS while something grows. */
    enum limit_purpose purpose;
    /* Called when counting begins (`counted_ns` 0), each second, and at the end, from any thread.
     * It may only read; `notes` are LIMIT_NOTES_BYTES, zero at first, and end up in the verdict.
     * NULL: none.  A step with another function is another step. */
    void (*look)(struct session *session, uint64_t counted_ns, void *notes);
};

/* A resource's mean utilization during a step.  An unused entry has no owner. */
#define LIMIT_USAGES 8
struct limit_usage {
    char owner[NAME_BYTES];
    enum resource_type type;
    unsigned percent;
};

/* How the runs of the routes ended while a step was counted.  Further outcomes are left out. */
#define LIMIT_OUTCOMES_MAX 32
struct route_outcomes {
    uint32_t count;
    struct route_outcome {
        char route[40], name[32];
        int64_t runs;
    } list[LIMIT_OUTCOMES_MAX];
};

struct limit_verdict {
    bool held;     /* of a wave: it was well again */
    bool refused;  /* a change or the load was not taken, or the world is full: `error` */
    bool is_short; /* The run stopped at a clear trend, so a full run might end differently. */
    struct error error;
    struct goals_judged judged;
    /* These describe the last time that the run passed, because a soak run may fail later. */
    uint64_t passed_ns;
    struct goals_judged passed;
    struct growth_forecast forecast; /* Only LIMIT_FOR_SEARCH has one. */
    bool was_at_risk;  /* Some forecast doubted that p99 would meet its goal for LIMIT_SOAK_NS. */
    uint64_t estimate; /* of the limit, from what a failed run under a high load served; or 0 */
    uint64_t overload_ns;   /* of a wave */
    uint64_t counted_ns;    /* less than planned when it ended early */
    uint64_t plain_run_ns;  /* a run with the load from 0 s on needs so long to count as much */
    uint64_t well_after_ns; /* of a wave: since the load went down; TIME_NEVER: not within 30 s */
    uint64_t free_ports;    /* the fewest that the client had */
    struct limit_usage busiest[LIMIT_USAGES]; /* Sorted; only for LIMIT_FOR_SEARCH. */
    struct route_outcomes outcomes;
    /* For each type, the highest mean utilization outside the load generator, however low. */
    uint8_t max_percent[RESOURCE_TYPES];
    _Alignas(8) unsigned char notes[LIMIT_NOTES_BYTES];
};

enum limit_unit {
    LIMIT_REQUESTS, /* a second */
    LIMIT_WRITES,   /* a second */
    LIMIT_MESSAGES, /* a second */
    LIMIT_PEOPLE,
    LIMIT_CONNECTIONS,
    LIMIT_EACH_SENDS, /* messages a second of each person */
    LIMIT_OTHER       /* the setting's name says it */
};

/* What rises. */
struct limit_raised {
    char part[NAME_BYTES], key[48];
    enum limit_unit unit;
    enum unit kept_as;    /* of the setting */
    uint64_t one;         /* what a load of 1 is kept as: RATE_ONE of a rate */
    bool with_people;     /* the client's `people` rise with its connections */
    uint64_t start, most; /* loads: the file's own, and the largest that is tried */
};

struct limit_trial_pool;

/* The verdict, which stays where it is; NULL: it is not known yet, and will be worked on.  Asking
 * for several before giving up lets them run side by side. */
const struct limit_verdict *limit_ask(struct limit_trial_pool *bench,
                                      const struct limit_step *step);
/* It may be asked for next: a core that has nothing to do begins with it.  The verdict, if
 * there is one, may only choose what else is foreseen: whether it is there depends on the cores. */
const struct limit_verdict *limit_foresee(struct limit_trial_pool *bench,
                                          const struct limit_step *step);

/* Whether the load is high enough, and the system steady enough, for a step to set `short_ns`. */
bool limit_allows_short_run(const struct limit_trial_pool *bench, uint64_t load);
/* Whether requests queued or users could not connect, which even a short run shows. */
bool limit_failure_is_overload(const struct goals_judged *judged);

/* The world as it is built, with --set and --with, at 0 s: to read its parts and settings. */
struct world *limit_trial_pool_world(const struct limit_trial_pool *bench);
const struct limit_raised *limit_trial_pool_raised(const struct limit_trial_pool *bench);

#endif
