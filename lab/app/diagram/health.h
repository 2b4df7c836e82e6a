/* Finds the unhealthy components, which Tab selects first. */
#ifndef LAB_APP_HEALTH_H
#define LAB_APP_HEALTH_H

#include "lab/app/model/model.h"

enum health {
    HEALTH_OK,
    HEALTH_SLOW, /* A client at 10 times its usual latency, or a service at one of its limits. */
    HEALTH_UNAVAILABLE, /* A client that gets no responses. */
    HEALTH_PAUSED,
    HEALTH_DOWN,
    HEALTH_NO_POWER /* Its machine has no power. */
};

/* Whether it is unhealthy, or partitioned from a running component that it calls or replicates. */
bool health_has_problem(const struct look *snapshot, const struct part *component);
enum health health_of(const struct look *snapshot, const struct part *component);

#endif
