/* Reports the CPU usage of one process, as top(1) shows it. */
#ifndef SIM_MACHINE_CPU_USE_H
#define SIM_MACHINE_CPU_USE_H

#include "sim/engine/world.h"

#define CORE_FULL (95 * PERCENT_ONE) /* the usage at which one core counts as saturated */

/* Returns the usage in the last full second, including child processes, in thousandths of a
 * percent of one core. */
uint64_t process_cpu(const struct world *world, uint32_t id);
/* Returns whether the process is running on a core or waiting for one. */
bool process_is_runnable(const struct world *world, uint32_t id);

#endif
