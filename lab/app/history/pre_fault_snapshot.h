/*
 * A copy of the figures from just before the last fault.  A dead process reports 0, so the screen
 * takes from here what it held.
 */
#ifndef LAB_APP_BEFORE_H
#define LAB_APP_BEFORE_H

#include "lab/session/snapshot/look.h"

#define PRE_FAULT_SIDES 2
/* Faults within this time count as one, such as a power cut and the link that fails with it. */
#define PRE_FAULT_BURST_NS SECOND_NS

struct pre_fault {
    struct look looks[PRE_FAULT_SIDES]; /* of the world, or of the two that are compared */
    uint64_t since_ns[PRE_FAULT_SIDES]; /* time of the fault + 1; 0: no fault yet */
};

struct model;

struct pre_fault *pre_fault_of(const struct model *model);

/* A fault happens in this world now. */
void pre_fault_take(struct model *model, int variant, struct world *world);
void pre_fault_back(struct pre_fault *before, uint64_t now_ns); /* faults after that are undone */
void pre_fault_release(struct pre_fault *before);
/* NULL: nothing broke there yet. */
const struct look *pre_fault_fault(const struct pre_fault *before, unsigned side);

#endif
