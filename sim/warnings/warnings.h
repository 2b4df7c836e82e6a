/* Finds settings that are accepted but have no effect, or that the real program would refuse. */
#ifndef SIM_WARNINGS_WARNINGS_H
#define SIM_WARNINGS_WARNINGS_H

#include "sim/engine/world.h"

#define WARNING_BYTES 640
#define SETTING_HOSTED_PROCESS                                                                     \
    (PARAMETERS_MOST - 3)                    /* Planned only: a machine gets a server or worker. */
#define SETTING_RELAY  (PARAMETERS_MOST - 2) /* Planned only: some server gets subscribe=. */
#define SETTING_DEPLOY (PARAMETERS_MOST - 1) /* Rules name the command `deploy` like a setting. */

/* A component, and what one command has changed in it. */
struct subject {
    const struct world *world;
    uint32_t id;
    bool given[PARAMETERS_MOST];
    bool planned[PARAMETERS_MOST];   /* A later command sets it, which may enable a feature. */
    bool set_later[PARAMETERS_MOST]; /* A later command has set it at the same instant. */
    bool routes_planned;             /* A later command may change which steps a process runs. */
    bool history_planned; /* A later command gives a server history= or history_route=. */
};

/* Tries the rules from *index on, starting at 0. If one is violated, this writes the warning,
 * sets *parameter to the parameter that caused it, moves *index past that rule, and returns
 * true. */
bool warning_next(struct subject *subject, unsigned *index, unsigned *parameter, struct text *text,
                  enum language language);

/* Finds the setting, if any, that must be checked again when the connections between other
 * components change. */
bool warning_topology_setting(const struct world *world, uint32_t id, uint32_t *parameter);

/* Reads a metric for the user.  Unlike metric_read, it has no value instead of 0 if the metric
 * cannot observe what it counts in this setup. */
bool metric_observe(struct world *world, uint32_t id, unsigned metric, struct value *value);

/* Appends a line for each process that never started or cannot restart, with the reason. */
void warnings_never_started(struct world *world, struct text *text, enum language language);

#endif
