/* Writes Redis's log lines with their level, role and PID. */
#include "sim/redis/server_log.h"

#include "sim/machine/log.h"
#include "sim/redis/store_state.h"

struct log_facts redis_log_facts(const struct world *world, uint32_t id, enum log_severity severity)
{
    struct log_facts facts = {.severity = severity, .role = 'M'};
    if (component_at(world, id)->kind == KIND_STORE && store_at(world, id)->repl.master != 0)
        facts.role = 'S';
    return facts;
}

void redis_log_notice(struct world *world, uint32_t id, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    log_vprintf(world, id, redis_log_facts(world, id, SEVERITY_NOTICE), format, arguments);
    va_end(arguments);
}

void redis_log_warning(struct world *world, uint32_t id, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    log_vprintf(world, id, redis_log_facts(world, id, SEVERITY_WARN), format, arguments);
    va_end(arguments);
}

void redis_log_child(struct world *world, uint32_t id, uint32_t pid, enum log_severity severity,
                     const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    log_vprintf(world, id, (struct log_facts){.severity = severity, .pid = pid, .role = 'C'},
                format, arguments);
    va_end(arguments);
}
