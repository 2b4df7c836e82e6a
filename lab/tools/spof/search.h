/* Declares the state and functions that the files of the worst-case search share. */
#ifndef LAB_TOOLS_SPOF_SEARCH_H
#define LAB_TOOLS_SPOF_SEARCH_H

#include "lab/tools/spof/worst_case.h"

#define WORST_GAPS_MAX 4

struct worst_pair {
    uint16_t first, second; /* Indexes into `components`. */
};

struct worst_search {
    struct worst *result;
    const struct worst_options *options;
    struct session *warm_session;
    struct worst_set given_set; /* The set of faults from `withs`. */
    struct spof_part *components;
    uint32_t component_count;
    /* The pairs that have not violated a goal so far, the most likely first. */
    struct worst_pair *pairs;
    uint32_t pair_count;
    /* The delay between the two faults in each round of pairs. The first is 0. */
    uint64_t gaps_ns[WORST_GAPS_MAX];
    uint32_t gap_count, gap;

    uint32_t trial_count; /* The number of trials in the current round. */
    uint64_t round_start; /* The position of that round's first trial. */
    bool ended;
};

/* --- setup.c ---------------------------------------------------------------------------------- */

bool worst_should_continue(struct worst_search *search);
/* Both end the search, and return false. */
bool worst_fail(struct worst_search *search, const char *location, const struct error *error);
bool worst_refuse(struct worst_search *search, const char *location, const char *en,
                  const char *ko);

/* --- trial.c ------------------------------------------------------------------------------------
 */

/* Advances `warm_session`. Returns false if the search has ended. */
bool worst_warm_up_until(struct worst_search *search, uint64_t until_ns);

/* --- pairs.c ---------------------------------------------------------------------------------- */

/* Fills `pairs` with all pairs of components. */
void worst_pairs_list(struct worst_search *search);

#endif
