/* The facts that are stored with a log line. The console builds each line's prefix from them. */
#ifndef SIM_ENGINE_COMPONENT_LOG_H
#define SIM_ENGINE_COMPONENT_LOG_H

#include "sim/engine/world.h"

/* The levels of syslog, in rising order. component_log and log_printf use SEVERITY_INFO. */
enum log_severity {
    SEVERITY_INFO,
    SEVERITY_NOTICE,
    SEVERITY_WARN,
    SEVERITY_ERROR,
    SEVERITY_CRIT,
    SEVERITY_ALERT,
    SEVERITY_EMERG
};

enum log_source {
    LOG_SOURCE_PROCESS,
    LOG_SOURCE_NGINX, /* The line has the format of nginx's error.log. */
    LOG_SOURCE_BARE,  /* It has no prefix, like the lines of an exception or of the JVM itself. */
    /* These lines appear in the journal, but not in the log file. */
    LOG_SOURCE_SYSTEMD, /* The journal puts the unit's name before the line. */
    LOG_SOURCE_SYSTEMD_JOB,
    LOG_SOURCE_UNIT_EVENT /* Only the lab's screens show it, because the journal has the event. */
};

struct log_facts {
    enum log_severity severity;
    enum log_source source;
    uint32_t pid; /* A writer passes 0 for the component's main process. */
    char role;    /* Redis prints M, S or C after the PID. */
    /* Rare lines, and those of systemd, are dropped from a full log only if they fill over half of
     * it, so that a flood of errors cannot push them out. */
    bool is_rare;
    /* The text for the console, if it differs from the line on the lab's screens, or NULL. */
    const char *console_text;
};

void component_log_with(struct world *world, uint32_t id, struct log_facts facts, const char *line);
/* Folds the line into a recent one with the same text and PID, like component_log_often. */
void component_log_often_with(struct world *world, uint32_t id, struct log_facts facts,
                              const char *line);
void component_log_at(struct world *world, uint32_t id, enum log_severity severity,
                      const char *line);
void component_log_often_at(struct world *world, uint32_t id, enum log_severity severity,
                            const char *line);

/* Returns the facts of a line that component_log_line has found. `console_text` is never NULL. */
struct log_facts component_log_facts(const struct world *world, uint32_t id, uint32_t index);

#endif
