/* Writes printf-formatted lines to a component's log. */
#ifndef SIM_MACHINE_LOG_H
#define SIM_MACHINE_LOG_H

#include "sim/engine/component_log.h"

/* Like component_log, with a format for text_printf. */
void log_printf(struct world *world, uint32_t id, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void log_printf_at(struct world *world, uint32_t id, enum log_severity severity, const char *format,
                   ...) __attribute__((format(printf, 4, 5)));
void log_vprintf(struct world *world, uint32_t id, struct log_facts facts, const char *format,
                 va_list arguments) __attribute__((format(printf, 4, 0)));

#endif
