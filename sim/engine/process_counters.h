/*
 * What a process has counted since it was started last.
 *
 * Metrics of the lab go on over a restart.  A real process counts from 0 again, and so does what an
 * exporter tells of it.  Only a world with a monitor keeps what there was at each restart.
 */
#ifndef SIM_ENGINE_PROCESS_COUNTERS_H
#define SIM_ENGINE_PROCESS_COUNTERS_H

#include "sim/engine/world.h"

/* Its process was started again just now. */
void counted_begin(struct world *world, uint32_t id);
/* What a counter had then, or a bucket (from 1 on) of a histogram: 0 for a process that was started
 * once. */
int64_t counted_before(const struct world *world, uint32_t id, unsigned metric, unsigned bucket);
/* It is removed. */
void counted_forget(struct world *world, uint32_t id);

#endif
