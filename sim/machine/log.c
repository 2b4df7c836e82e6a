/* Writes printf-formatted lines to a component's log. */
#include "sim/machine/log.h"

void log_vprintf(struct world *world, uint32_t id, struct log_facts facts, const char *format,
                 va_list arguments)
{
    char line[256];
    text_vprintf(&TEXT(line), format, arguments);
    component_log_with(world, id, facts, line);
}

void log_printf(struct world *world, uint32_t id, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    log_vprintf(world, id, (struct log_facts){.severity = SEVERITY_INFO}, format, arguments);
    va_end(arguments);
}

void log_printf_at(struct world *world, uint32_t id, enum log_severity severity, const char *format,
                   ...)
{
    va_list arguments;
    va_start(arguments, format);
    log_vprintf(world, id, (struct log_facts){.severity = severity}, format, arguments);
    va_end(arguments);
}
