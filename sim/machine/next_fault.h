/*
 * Which scheduled fault takes a part next.
 *
 * "What would be lost now" depends on it: a killed process leaves its page cache, a machine without
 * power does not, and what is on its way to a copy arrives only when the lines hold.
 */
#ifndef SIM_MACHINE_NEXT_FAULT_H
#define SIM_MACHINE_NEXT_FAULT_H

#include "sim/engine/world.h"

enum coming {
    COMING_NOTHING,
    COMING_KILL,   /* of its process alone */
    COMING_POWER,  /* its machine's */
    COMING_CUT,    /* power and lines in the same instant */
    COMING_DESTROY /* power and disk */
};

enum coming coming_fault(const struct world *world, uint32_t id);

#endif
