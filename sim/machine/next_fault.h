/*
 * Which scheduled fault takes a part next.
 *
 * "What would be lost now" depends on it: a killed process leaves its page cache, a machine without
 * power does not, and what is on its way to a copy arrives only when the lines hold.
 */
#ifndef SIM_MACHINE_NEXT_FAULT_H
#define SIM_MACHINE_NEXT_FAULT_H

#include "sim/engine/world.h"

enum next_fault {
    NEXT_FAULT_NOTHING,
    NEXT_FAULT_KILL,   /* of its process alone */
    NEXT_FAULT_POWER,  /* its machine's */
    NEXT_FAULT_CUT,    /* power and lines in the same instant */
    NEXT_FAULT_DESTROY /* power and disk */
};

enum next_fault next_fault_fault(const struct world *world, uint32_t id);

#endif
