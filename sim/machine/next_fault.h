/*
 * Finds the next scheduled fault that will hit a component.
 *
 * The data at risk depends on it. A killed process leaves its page cache intact but a power cut
 * does not, and data in transit to a replica arrives only if the network links stay up.
 */
#ifndef SIM_MACHINE_NEXT_FAULT_H
#define SIM_MACHINE_NEXT_FAULT_H

#include "sim/engine/world.h"

enum next_fault {
    NEXT_FAULT_NOTHING,
    NEXT_FAULT_KILL,   /* Only its process is killed. */
    NEXT_FAULT_POWER,  /* Its machine loses power. */
    NEXT_FAULT_CUT,    /* Power and network fail at the same instant. */
    NEXT_FAULT_DESTROY /* Power and disk are lost. */
};

enum next_fault next_fault_for_component(const struct world *world, uint32_t id);

#endif
