/* A program of many processes whose memory is counted as one sum. */
#ifndef SIM_MACHINE_WORKERS_H
#define SIM_MACHINE_WORKERS_H

#include "sim/engine/world.h"

/* Until it gives all of its memory back, the OOM killer takes one of its workers: the memory is
 * gone, and in place of SIGKILL it gets the event `what`, which is not 0. */
void memory_has_workers(struct world *world, uint32_t component, uint8_t what);

#endif
