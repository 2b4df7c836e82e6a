/* The CPU of one process, as top(1) has it. */
#ifndef SIM_MACHINE_CPU_USE_H
#define SIM_MACHINE_CPU_USE_H

#include "sim/engine/world.h"

#define CORE_FULL (95 * PERCENT_ONE) /* of one core */

/* In the last whole second, with its children: thousandths of a percent of one core. */
uint64_t process_cpu(const struct world *world, uint32_t id);
/* It is on a core now, or waits for one. */
bool process_works(const struct world *world, uint32_t id);

#endif
