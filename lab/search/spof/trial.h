/* Tries one set of faults on a copy of the warmed-up world. */
#ifndef LAB_SEARCH_SPOF_TRIAL_H
#define LAB_SEARCH_SPOF_TRIAL_H

#include "lab/output/report/spof_run.h"
#include "lab/search/spof/search.h"

/* The run of one set of faults. Start with a zeroed struct; later trials reuse its memory. */
struct worst_try {
    struct worst_set *set; /* Receives the result. */
    struct session *session;
    enum { TRY_NEW, TRY_FAULTS, TRY_SETTLING, TRY_FIRST_HALF, TRY_SECOND_HALF } phase;
    uint32_t fault;    /* The index of the next fault to inject. */
    uint64_t until_ns; /* The end of the phase, or the time of that fault. */
    struct client_counts first, settled;
    int64_t lost_before;
    struct goals_count count;
    bool failed;
    const char *failed_place;
    struct error error;
};

void worst_try_begin(struct worst_try *try, struct worst_set *set);
/* Simulates about `max_events` events and returns true when the trial is over or has failed. */
bool worst_try_step(const struct worst_search *search, struct worst_try *try, uint64_t max_events);
void worst_try_release(struct worst_try *try);
/* Runs a whole trial on the caller's thread. Returns false if the search has ended. */
bool worst_try(struct worst_search *search, struct worst_set *set);

#endif
