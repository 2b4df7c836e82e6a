/* The rows of a stepper's table: one search over all orders for each version of the code. */
#ifndef LAB_MODES_EXPLORE_STEPPER_ORDER_ROWS_H
#define LAB_MODES_EXPLORE_STEPPER_ORDER_ROWS_H

#include "lab/course/experiment/build_race.h"
#include "lab/course/experiment/races/order_search.h"

#define ORDER_REQUESTED_ROWS (EXPERIMENT_VALUES + 2)
#define ORDER_CACHED_ROWS    24

struct order_row {
    struct race_version version;
    bool is_done;
    uint64_t last_use; /* 0 if the row is free. The least recently used row is evicted first. */
    struct order_counts counts; /* They grow while the row is searched. */
};

/* A zeroed struct is empty. */
struct order_rows {
    const struct experiment *experiment;
    struct order_row cache[ORDER_CACHED_ROWS];
    struct order_row *requested[ORDER_REQUESTED_ROWS];
    int requested_count;
    uint64_t use_clock;
    /* One row is searched at a time, which bounds the memory. */
    struct order_row *active;
    struct race race;
    struct order_search *search;
};

/* Requests a search for each of these versions, in order. */
void order_rows_queue_searches(struct order_rows *rows, const struct experiment *experiment,
                               const struct race_version *versions, int count);
/* Returns NULL if the row has not been requested. */
const struct order_row *order_rows_find(const struct order_rows *rows,
                                        const struct race_version *version);
bool order_rows_are_pending(const struct order_rows *rows);
/* Does a few milliseconds of work, and returns false if all requested rows were done already. */
bool order_rows_run_slice(struct order_rows *rows);
void order_rows_clear_cache(struct order_rows *rows);

/* Both accept NULL. */
static inline bool order_row_has_verdict(const struct order_row *row)
{
    return row && row->is_done && !row->counts.error.id;
}

static inline bool order_row_is_inconclusive(const struct order_row *row)
{
    return order_row_has_verdict(row) && row->counts.verdict == RACE_INCONCLUSIVE;
}

#endif
