/*
 * How much a world can take: the load rises until a goal breaks, and the wall is named by moving
 * it.
 *
 *     struct limit_search *search = limit_open(script, bytes, &options, &trouble);
 *     while (limit_work(search, TASK_EVENTS))
 *         draw(limit_result(search));
 *     limit_close(search);
 */
#ifndef LAB_SEARCH_LIMIT_LIMIT_H
#define LAB_SEARCH_LIMIT_LIMIT_H

#include "lab/search/limit/step.h"

#define LIMIT_WALLS     2
#define LIMIT_WALLS_MAX 8
#define LIMIT_SEEDS     5
#define LIMIT_SEEDS_MAX 100
#define LIMIT_TRIED_MAX 256
#define LIMIT_UNKNOWN   UINT64_MAX

/* Lists end with NULL, or are NULL.  All is copied. */
struct limit_options {
    const char *file;          /* as messages name it */
    const char *raise;         /* NAME.SETTING; NULL: of the first client */
    const char *const *untils; /* METRIC OP VALUE */
    const char *const *withs;  /* lines that act when the world is built */
    const char *const *sets;   /* NAME.SETTING=VALUE */
    uint32_t walls;         /* how many are named; the limit is searched behind all but the last */
    uint32_t seeds;         /* 1 at least */
    bool no_way_back;       /* going back is not tried */
    enum language language; /* of the trouble */
    const struct world_limits *limits; /* of each world; NULL and 0: the defaults */
    uint64_t arena_bytes;
};

/* Why it cannot begin, in whole sentences. */
struct limit_trouble {
    char words[1024];
};

/* A step of a search, in the order in which they were asked for. */
struct limit_tried {
    uint64_t load;
    uint32_t moved; /* how many walls were moved for it */
    bool held;
    struct goals_judged judged;
    struct limit_usage busiest[LIMIT_USAGES];
    uint8_t max_percent[RESOURCE_TYPES]; /* See struct limit_verdict. */
};

struct limit_wall {
    struct limit_changes moved; /* what had to be raised; none: no setting moves it */
    char words[2][256];         /* by enum language: "CPU on web-1 (cores=2)"; "" unknown */
    uint64_t limit;             /* that holds once it is moved; LIMIT_UNKNOWN: not measured */
    uint64_t breaks_at;         /* 0: nothing broke */
};

/* What is known; each stage has all that those before it have. */
enum limit_stage {
    LIMIT_SEARCHING,  /* tried */
    LIMIT_NAMING,     /* outcome, limit, breaks_at, held, broke */
    LIMIT_SEEDING,    /* walls[0] but for its limit */
    LIMIT_GOING_BACK, /* the verified limit, lowest, seeds, retest: the first answer */
    LIMIT_MOVING,     /* recovers_at */
    LIMIT_DONE
};

enum limit_outcome {
    LIMIT_FOUND,
    LIMIT_NEVER_HOLDS,  /* not even a load of 1: `broke` says why */
    LIMIT_NEVER_BREAKS, /* `limit` is the largest load that was tried */
    LIMIT_NO_PORTS,     /* the same, since the machine `generator` has no more ports */
    LIMIT_FAILED        /* `error` */
};

/* The limit and the way back of another search. */
struct limit_brief {
    bool known, went_back, cured;
    enum limit_outcome outcome;
    uint64_t limit, recovers_at;
};

/* When the file's scheduled lines, which the search leaves out, first act; TIME_NEVER: it has none.
 */
struct limit_plans {
    uint64_t once_ns, every_ns;
};

/* The lowest load that failed while the limit was verified. */
struct limit_retest {
    uint64_t load; /* It is 0 if none failed. */
    uint32_t seed; /* It counts as `--seed` does. */
    uint64_t after_ns;
    struct goals_judged judged;
};

struct limit_result {
    enum limit_stage stage;
    enum limit_outcome outcome;
    struct error error;
    struct limit_raised raised;
    struct goals goals;
    struct limit_plans plans;
    struct limit_tried tried[LIMIT_TRIED_MAX];
    uint32_t tried_count;
    uint64_t trying; /* the load of the step that is waited for; 0: none */
    uint64_t limit, breaks_at;
    struct goals_judged held, broke; /* at these two */
    struct route_outcomes outcomes;  /* at `limit` */
    uint64_t breaks_within_ns;       /* how long `outage run` has to go on at `breaks_at` */
    uint64_t lowest, highest;        /* The limit after and before it was verified. */
    uint32_t seeds;                  /* All of them passed `limit`. */
    uint64_t min_run_ns, max_run_ns; /* The lengths of their runs. */
    struct growth_forecast forecast; /* at `limit` */
    struct limit_retest retest;
    struct limit_wall walls[LIMIT_WALLS_MAX];
    uint32_t wall_count;
    char generator[NAME_BYTES];  /* the machine of the client */
    struct limit_changes helped; /* what the load generator got, to send as much */
    bool went_back;              /* it was tried */
    uint64_t recovers_at;        /* the load at which it was well again; 0: at none */
    uint64_t recovers_after_ns, overload_ns;
    bool cured;                 /* that is the first that was tried, 80 % of the limit */
    struct limit_changes cures; /* that are on, as the changes that switch them off */
    struct limit_brief without; /* them; known at LIMIT_DONE */
    uint32_t runs;
};

struct limit_search;

/* Builds the world and checks all options: it takes a moment only.  NULL with the trouble. */
struct limit_search *limit_open(const char *script, size_t bytes,
                                const struct limit_options *options, struct limit_trouble *trouble);
/* About `budget` events, without threads.  True: more is to do. */
bool limit_work(struct limit_search *search, uint64_t budget);
/* Completes the search with `jobs` threads, or one per core if it is 0.  `goes_on` is called on the
 * caller's thread as steps finish and ten times a second; if it returns false, so does this. */
bool limit_work_all(struct limit_search *search, unsigned jobs,
                    bool (*goes_on)(void *user, const struct limit_result *result), void *user);
/* As far as it is known; it stays where it is until the search is closed. */
const struct limit_result *limit_result(const struct limit_search *search);
/* Adds a world file that runs this load, with the first `moved` walls moved. */
void limit_script_add(struct text *text, const struct limit_search *search, uint64_t load,
                      uint32_t moved);
void limit_close(struct limit_search *search); /* at any time */

/* --- in words: summary_text.c
 * ---------------------------------------------------------------------------
 */

uint64_t limit_about(uint64_t load); /* It rounds down to three digits: 3,847 is 3,840. */
/* "4,000 users", "170 requests/s" */
void limit_load_add(struct text *text, const struct limit_raised *raised, uint64_t load,
                    enum language language);
/* "The limit is about 4,000 users. Bottleneck: CPU on web-1 (cores=2)."  From LIMIT_NAMING on. */
void limit_answer_add(struct text *text, const struct limit_result *result, enum language language);
/* Appends "All 5 runs of 20 to 120 s passed." */
void limit_evidence_append(struct text *text, const struct limit_result *result,
                           enum language language);
/* Continues a headline with that sentence, and with the resource that will run out. */
void limit_caveats_append(struct text *text, const struct limit_result *result,
                          enum language language);
/* "set chat maxThreads=400" */
void limit_changes_add(struct text *text, const struct limit_changes *changes);

#endif
