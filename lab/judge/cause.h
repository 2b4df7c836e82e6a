/*
 * Finds the component behind a failed goal. It uses only what the simulator records about any
 * system: failed and waiting requests, and lost writes.
 */
#ifndef LAB_JUDGE_CAUSE_H
#define LAB_JUDGE_CAUSE_H

#include "lab/judge/sum.h"
#include "lab/session/snapshot/root_cause.h"
#include "sim/ledger/ledger.h"
#include "sim/net/failure_cause.h"

/* The goals on these metrics fail because of data, and not because of requests. */
#define JUDGE_DATA_METRICS "lost acked_lost unreachable unreadable logged_out"

struct judge_cause {
    uint32_t component; /* 0 if the run has recorded no cause. */
    const struct words
        *label; /* Such as "pool exhausted". It is NULL if `impairment` is the cause. */
    enum impairment impairment;
};

struct judge_cause_tally {
    struct failure_cause cause;
    uint32_t votes;
    bool has_value;
    int64_t value; /* The goal's value at its last failing sample. */
};

extern const struct words judge_request_labels[FAILURE_REASONS];

/* Call this in each second in which the goal on this sum fails. */
void judge_cause_sample(struct judge_cause_tally *tally, const struct judge_sum *sum,
                        struct world *world);
struct judge_cause judge_cause_find(const struct judge_cause_tally *tally,
                                    const struct judge_sum *sum, struct world *world);
/* Returns the root cause of what clients suffer now, as a caption names it. */
struct judge_cause judge_cause_find_root(struct world *world);
struct judge_cause judge_cause_describe_loss(struct world *world);
/* Returns the main reason for the lost writes and the store that lost them, or LOST_CAUSES and 0.
 */
enum ledger_cause judge_cause_find_loss(struct world *world, uint32_t *component);

#endif
