/*
 * The worst case: the smallest sets of faults that break a goal.
 *
 * The file's world settles once, and each try goes on from a copy of it.  Rounds follow each other:
 * no fault, each part alone, pairs at once, then pairs in both orders with more and more time
 * between them.  A round depends only on those before it, so threads do not change the result.
 */
#ifndef LAB_SEARCH_SPOF_WORST_CASE_H
#define LAB_SEARCH_SPOF_WORST_CASE_H

#include "lab/search/limit/goals.h"
#include "lab/output/report/spof.h"

#define WORST_FOR_NS     (60 * SECOND_NS) /* on the clock of this computer */
#define WORST_FAULTS_MAX 8                /* lines of a set */
#define WORST_LINE_BYTES 256

struct worst_fault {
    char line[WORST_LINE_BYTES];
    uint64_t after_ns; /* since the world has settled */
};

struct worst_set {
    struct worst_fault faults[WORST_FAULTS_MAX]; /* the earliest first */
    uint32_t count;
    uint32_t parts[2], part_count; /* rows of spof_parts that the faults take away */
    uint64_t settle_ns;            /* from the last fault until it is counted */
    uint64_t place;                /* in the order of the tries */
    struct goals_judged judged;
    uint64_t availability; /* while it was counted; PERCENT_ONE is 1 % */
    uint64_t acked_lost;   /* since the first fault */
};

enum worst_stage { WORST_SETTLING, WORST_SINGLES, WORST_PAIRS, WORST_TIMES };

struct worst {
    struct goals goals;
    char *script; /* the lines of the file that build its world */
    uint64_t seed, taken_ns;
    uint64_t untouched;     /* availability without a fault, or SPOF_UNKNOWN */
    struct worst_set *sets; /* that break a goal, the smallest first; with `withs` that one */
    uint32_t count, room;
    enum worst_stage stage;
    uint64_t tried, not_tried;
    bool whole;        /* it was not ended early */
    char trouble[640]; /* why there is no result */
};

struct worst_options {
    /* Of these count: language, seed, sets, file, settle_ns and jobs. */
    const struct spof_options *spof;
    const char *const *withs; /* only this set is tried: "[after D] COMMAND"; NULL ends the list */
    /* Optional.  Called often, on the caller's thread; returning false cancels the search. */
    bool (*goes_on)(void *user, const struct worst *worst);
    void *user;
};

/* Builds the world and lets it settle.  NULL: worst->trouble says why.  worst_free follows in any
 * case. */
struct worst_search *worst_open(struct worst *worst, const char *script,
                                const struct worst_options *options);
/* False: worst->trouble says why.  Without threads the caller's own does all tries. */
bool worst_find(struct worst_search *search);
void worst_close(struct worst_search *search);
void worst_free(struct worst *worst);

/* --- report.c --------------------------------------------------------------------------------- */

struct json;
void worst_report_put(FILE *file, const struct worst *worst, const struct worst_options *options);
void worst_json_put(struct json *json, const struct worst *worst,
                    const struct worst_options *options); /* fields of an open object */

/* outage spof FILE */
int spof_command(int argc, char **argv, enum language language);

#endif
