/* Writes Redis's log lines, at the levels of the serverLog calls in Redis 7.0.15. */
#ifndef SIM_REDIS_SERVER_LOG_H
#define SIM_REDIS_SERVER_LOG_H

#include "sim/engine/component_log.h"

/* Returns the facts of a line that the main process writes in its current role. */
struct log_facts redis_log_facts(const struct world *world, uint32_t id,
                                 enum log_severity severity);

void redis_log_notice(struct world *world, uint32_t id, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void redis_log_warning(struct world *world, uint32_t id, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Logs with the role C, which marks a forked child, and also the server before initServer. */
void redis_log_child(struct world *world, uint32_t id, uint32_t pid, enum log_severity severity,
                     const char *format, ...) __attribute__((format(printf, 5, 6)));

#endif
