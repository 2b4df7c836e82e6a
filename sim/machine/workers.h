/* Memory accounting for a multi-process program whose memory is tracked as a single total. */
#ifndef SIM_MACHINE_WORKERS_H
#define SIM_MACHINE_WORKERS_H

#include "sim/engine/world.h"

/* Makes the OOM killer kill one of the component's worker processes instead of the component.
 * The memory is released, and the component receives the nonzero event `what` instead of
 * SIGKILL. This applies until the component frees all its memory. */
void memory_has_workers(struct world *world, uint32_t component, uint8_t what);

#endif
