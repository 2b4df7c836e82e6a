/* What the files of the search for the worst case share. */
#ifndef LAB_SEARCH_SPOF_SEARCH_H
#define LAB_SEARCH_SPOF_SEARCH_H

#include "lab/search/spof/worst_case.h"

#define WORST_GAPS_MAX 4

struct worst_pair {
    uint16_t first, second; /* rows of `parts` */
};

struct worst_search {
    struct worst *worst;
    const struct worst_options *options;
    struct session *settled;
    struct worst_set given; /* by `withs` */
    struct spof_part *parts;
    uint32_t part_count;
    struct worst_pair *pairs; /* that have broken nothing so far, the likely ones first */
    uint32_t pair_count;
    uint64_t gaps_ns[WORST_GAPS_MAX]; /* of the rounds of pairs; the first is 0 */
    uint32_t gap_count, gap;

    uint32_t tries;       /* of the present round */
    uint64_t round_place; /* of its first try */
    bool ended;
};

/* --- setup.c ---------------------------------------------------------------------------------- */

bool worst_goes_on(struct worst_search *search);
/* Both end the search, and return false. */
bool worst_fail(struct worst_search *search, const char *place, const struct error *error);
bool worst_refuse(struct worst_search *search, const char *place, const char *en, const char *ko);

/* --- trial.c ------------------------------------------------------------------------------------
 */

/* Advances `settled`.  Returns false if the search has ended. */
bool worst_settle_until(struct worst_search *search, uint64_t until_ns);

/* --- pairs.c ---------------------------------------------------------------------------------- */

/* Fills `pairs` with all pairs of parts. */
void worst_pairs_list(struct worst_search *search);

#endif
