/*
 * Finds the unhealthy components and when they became so. The map marks them, its first row names
 * them, and Tab selects them.
 */
#ifndef LAB_APP_HEALTH_H
#define LAB_APP_HEALTH_H

#include "lab/app/model/model.h"

enum health {
    HEALTH_OK,
    HEALTH_SLOW, /* A client at 10 times its usual latency, or a service at one of its limits. */
    HEALTH_UNAVAILABLE, /* A client that gets no responses. */
    HEALTH_PARTITIONED, /* Partitioned from a component that it calls or replicates. */
    HEALTH_PAUSED,
    HEALTH_DOWN,
    HEALTH_NO_POWER /* Its machine has no power. */
};

struct health_problem {
    /* `other` is the unreachable component, for HEALTH_PARTITIONED. */
    const struct part *component, *other;
    enum health health;
    uint64_t since_ns; /* 0 if unknown. */
};

#define HEALTH_PROBLEMS_MAX 64
/* Lists all problems, newest first, and returns their number. */
unsigned health_find_problems(const struct model *model,
                              struct health_problem problems[HEALTH_PROBLEMS_MAX]);
/* Returns the health of a component on its own, which is never HEALTH_PARTITIONED. */
enum health health_of(const struct look *snapshot, const struct part *component);

#endif
