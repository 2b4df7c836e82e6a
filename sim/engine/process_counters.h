/*
 * Makes counters restart from 0 with their process, as seen by a monitor.
 *
 * The simulator's own metrics keep counting across a restart, but a real process starts from 0, and
 * so do the values that its exporter reports. The value of each counter is therefore saved at a
 * restart, though only in a world that has a monitor.
 */
#ifndef SIM_ENGINE_PROCESS_COUNTERS_H
#define SIM_ENGINE_PROCESS_COUNTERS_H

#include "sim/engine/world.h"

/* Saves the counters of a process that has just restarted. */
void process_counters_save(struct world *world, uint32_t id);
/* Returns the value that a counter, or a histogram bucket (numbered from 1), had at the last
 * restart. Returns 0 if the process has never restarted. */
int64_t process_counter_at_restart(const struct world *world, uint32_t id, unsigned metric,
                                   unsigned bucket);
/* Frees the saved counters of a removed component. */
void process_counters_free(struct world *world, uint32_t id);

#endif
