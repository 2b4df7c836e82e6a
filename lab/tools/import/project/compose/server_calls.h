/* Divides a server's dependencies into its calls, its cache, its sessions and its broker. */
#ifndef LAB_TOOLS_IMPORT_PROJECT_COMPOSE_SERVER_CALLS_H
#define LAB_TOOLS_IMPORT_PROJECT_COMPOSE_SERVER_CALLS_H

#include "lab/tools/import/project/compose/backends.h"

#define MAX_SERVER_CALLS PARAMETER_LIST_MOST

struct calls {
    uint32_t indexes[MAX_SERVER_CALLS], count;
    int cache, queue, sessions; /* Service indexes, or -1 if there is none. */
    int route_redis;            /* The Redis that a gateway's routes call, or -1. */
    int optional;               /* A cache among the calls whose errors the app handles, or -1. */
    bool has_database;
};

extern const struct calls no_calls;

/* `calls` starts as `no_calls`. */
void calls_find(struct compose *compose, const struct compose_service *service,
                struct calls *calls);
bool calls_is_startup_dependency(const struct compose_service *service,
                                 const struct compose_service *dependency, uint32_t use_flags);
bool calls_is_bypassed(const struct compose *compose, const struct compose_service *service,
                       uint32_t index, uint32_t use_flags);
/* Returns true if the app's own code sends commands to this server. */
bool calls_has_redis_commands(const struct compose *compose, const struct compose_service *service,
                              const struct compose_service *redis);
void calls_report_skipped(const struct compose *compose, const struct compose_service *service,
                          const struct compose_service *dependency, const char *en, const char *ko);

#endif
