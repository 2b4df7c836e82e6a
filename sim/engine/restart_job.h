/* What a supervisor does when a process is stopped or restarted, or when its host reboots. */
#ifndef SIM_ENGINE_RESTART_JOB_H
#define SIM_ENGINE_RESTART_JOB_H

#include "sim/engine/world.h"

/* Time from SIGTERM to SIGKILL in a manual stop; TIME_NEVER if no SIGKILL follows. */
uint64_t restart_stop_timeout(const struct world *world, uint32_t id);
/* Sends SIGTERM, and SIGKILL after the stop timeout.  The process stays down. */
void restart_stop(struct world *world, uint32_t id);
/* Sends a SIGTERM that does not come from the supervisor, so the restart policy still applies. */
void restart_terminate(struct world *world, uint32_t id);
/* Stops the process and starts it once it has exited. */
void restart_cleanly(struct world *world, uint32_t id);
/* Does the same for a unit with TimeoutStopSec=0, so only a configured timeout sends SIGKILL. */
void restart_without_timeout(struct world *world, uint32_t id);

/* These deliver SIGNAL_POWER and, if the supervisor starts the process at boot, SIGNAL_START. */
void restart_power_off(struct world *world, uint32_t id);
void restart_power_on(struct world *world, uint32_t id);

#endif
