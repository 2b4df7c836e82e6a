/* Writes printf-formatted lines to a component's log. */
#ifndef SIM_MACHINE_LOG_H
#define SIM_MACHINE_LOG_H

#include "sim/engine/world.h"

/* Like component_log, with a format for text_printf. */
void log_printf(struct world *world, uint32_t id, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

#endif
