/* Writes printf-formatted lines to a component's log. */
#include "sim/machine/log.h"

void log_printf(struct world *world, uint32_t id, const char *format, ...)
{
    char line[256];
    va_list arguments;
    va_start(arguments, format);
    text_vprintf(&TEXT(line), format, arguments);
    va_end(arguments);
    component_log(world, id, line);
}
