/*
 * Searches all execution orders (interleavings) of a race.
 *
 * By default a request continues until it waits or ends. The search plays that order first, then
 * all orders that differ from it in one decision, then in two, and so on. Most races need few
 * decisions, so a search that stops at its limit has still tried the likeliest orders.
 */
#ifndef LAB_COURSE_EXPERIMENT_RACES_ORDER_SEARCH_H
#define LAB_COURSE_EXPERIMENT_RACES_ORDER_SEARCH_H

#include "lab/course/experiment/races/verdict.h"

/* The maximum number of orders played. Orders that differ only in their waits may be reported as
 * one. */
#define ORDER_SEARCH_LIMIT 20000

struct order_counts {
    uint32_t orders; /* The number of orders with distinct signatures. See race_hash_order(). */
    uint32_t violations, deadlocks;
    uint64_t events;  /* The number of events that the search has simulated in its moves. */
    bool is_complete; /* Every order was played. */
    enum race_verdict verdict; /* This and `scope` are set when the search is over. */
    /* The verdict is "unsafe" only for deadlocks that the database ends with the data intact. */
    bool needs_only_retry;
    struct race_scope scope;
    /* The shortest order of each kind. A tie goes to the order that switches between requests
     * least often. */
    char shortest_violation[ORDER_BYTES], shortest_deadlock[ORDER_BYTES];
    struct error error; /* `id` is NULL unless an order has failed, which ends the search. */
};

struct order_search;

/* The race must outlive the search. */
struct order_search *order_search_open(const struct race *race, uint32_t limit);
void order_search_close(struct order_search *search); /* Accepts NULL. */
/* Plays one more order and returns its run, which is valid until the next call. Returns NULL
 * when the search is over. */
const struct race_run *order_search_play_next(struct order_search *search);
const struct order_counts *order_search_get_counts(const struct order_search *search);

#endif
