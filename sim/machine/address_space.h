/* The virtual size of a process, which ps shows as VSZ and the OOM killer as total-vm. */
#ifndef SIM_MACHINE_ADDRESS_SPACE_H
#define SIM_MACHINE_ADDRESS_SPACE_H

#include "sim/engine/world.h"

/* Records the addresses that a process has mapped, whether or not it has touched them. They take
 * no memory. This has no effect on a process that has no memory yet. */
void address_space_set(struct world *world, uint32_t id, uint64_t bytes);
/* Returns the virtual size of a process with this resident size. */
uint64_t address_space_bytes(const struct world *world, uint32_t id, uint64_t resident_bytes);

#endif
