/* The lines that Spring Boot itself writes to an application's log. */
#ifndef SIM_SERVER_SPRING_LOG_H
#define SIM_SERVER_SPRING_LOG_H

#include "sim/engine/component_log.h"

/* Logs a message, and folds its repeats. Only the console shows the logger. A message at
 * SEVERITY_INFO reports a rare event, so it outlasts a flood of errors. */
void spring_log(struct world *world, uint32_t id, enum log_severity severity, const char *logger,
                const char *format, ...) __attribute__((format(printf, 5, 6)));

/* Appends a name such as `order-api` in the form of a Java class, OrderApi. */
void spring_append_class_name(struct text *text, const char *name);

/* These two do nothing for a server that is not a Spring application. */
void spring_log_started(struct world *world, uint32_t id);
enum spring_shutdown { SHUTDOWN_BEGUN, SHUTDOWN_COMPLETE, SHUTDOWN_ABORTED };
void spring_log_shutdown(struct world *world, uint32_t id, enum spring_shutdown stage);
/* Logs that STOMP handlers were still running when the shutdown's timeout expired. */
void spring_log_inbound_timeout(struct world *world, uint32_t id);

#endif
