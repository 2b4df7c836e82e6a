/* What the files of the search for the worst case share. */
#ifndef LAB_SEARCH_SPOF_SEARCH_H
#define LAB_SEARCH_SPOF_SEARCH_H

#include <pthread.h>

#include "lab/search/spof/worst.h"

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

    pthread_mutex_t lock; /* of what follows, and of `worst` */
    uint32_t next, tries; /* of the present round */
    uint64_t round_place; /* of its first try */
    bool ended;
};

/* --- setup.c ---------------------------------------------------------------------------------- */

bool worst_goes_on(struct worst_search *search);
/* Both end the search, and return false. */
bool worst_fail(struct worst_search *search, const char *place, const struct error *error);
bool worst_refuse(struct worst_search *search, const char *place, const char *en, const char *ko);

/* --- try.c ------------------------------------------------------------------------------------ */

/* Both are false when the search has ended. */
bool worst_go_to(struct worst_search *search, struct session *session, uint64_t until_ns);
/* Runs one set of faults and writes the result into `set`.  To reuse memory between tries, pass the
 * same `spent` (pointing to NULL at first) and close that session at the end; or pass NULL. */
bool worst_try(struct worst_search *search, struct worst_set *set, struct session **spent);

/* --- pairs.c ---------------------------------------------------------------------------------- */

/* Fills `pairs` with all pairs of parts. */
void worst_pairs_list(struct worst_search *search);

#endif
