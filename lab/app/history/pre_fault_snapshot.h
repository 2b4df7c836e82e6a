/*
 * A copy of the figures from just before the last fault.  A dead process reports 0, so the screen
 * takes from here what it held.
 */
#ifndef LAB_APP_BEFORE_H
#define LAB_APP_BEFORE_H

#include "lab/session/snapshot/look.h"

#define BEFORE_SIDES 2
/* Faults within this time count as one, such as a power cut and the link that fails with it. */
#define BEFORE_BURST_NS SECOND_NS

struct before {
    struct look looks[BEFORE_SIDES]; /* of the world, or of the two that are compared */
    uint64_t since_ns[BEFORE_SIDES]; /* time of the fault + 1; 0: no fault yet */
};

struct model;

struct before *before_of(const struct model *model);

/* A fault happens in this world now. */
void before_take(struct model *model, int variant, struct world *world);
void before_back(struct before *before, uint64_t now_ns); /* faults after that are undone */
void before_release(struct before *before);
/* NULL: nothing broke there yet. */
const struct look *before_fault(const struct before *before, unsigned side);

#endif
