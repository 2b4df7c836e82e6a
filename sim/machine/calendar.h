/* The date that the simulated hosts show. */
#ifndef SIM_MACHINE_CALENDAR_H
#define SIM_MACHINE_CALENDAR_H

#include "sim/engine/world.h"

#define CALENDAR_START_S 1767225600 /* This is midnight on January 1, 2026. */

/* Returns the Unix time at which the run began. Real applications bring the real date. */
static inline uint64_t calendar_start_s(const struct world *world)
{
    return world->date_ms != 0 ? world->date_ms / 1000 : CALENDAR_START_S;
}

#endif
