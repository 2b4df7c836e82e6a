/* A restart as systemd makes it. */
#ifndef SIM_ENGINE_RESTART_JOB_H
#define SIM_ENGINE_RESTART_JOB_H

#include "sim/engine/world.h"

/* SIGTERM, and a start when the process has ended.  One that stays gets SIGKILL after 90 s. */
void restart_cleanly(struct world *world, uint32_t id);

#endif
