/*
 * Imports the settings of a Spring app's Redis client, JPA, message listeners and Kafka producer.
 */
#ifndef LAB_TOOLS_IMPORT_PROJECT_SPRING_CLIENTS_H
#define LAB_TOOLS_IMPORT_PROJECT_SPRING_CLIENTS_H

#include "lab/tools/import/project/spring/runtime.h"

/* Adds the settings of the client with which the service reaches the backend. Does nothing if
 * `backend_index` is -1 or the service is not a Spring app. */
void spring_client_import(struct compose *compose, const struct compose_service *service,
                          struct component_settings *settings, int backend_index);
/* Does the same for each backend of calls=. With open-in-view, it also reorders
 * `backend_indexes`. */
void spring_calls_import(struct compose *compose, const struct compose_service *service,
                         struct component_settings *settings, uint32_t *backend_indexes,
                         uint32_t count);
/* Adds a server's producer settings, or a worker's listener settings.  Error handling matters only
 * if the worker `has_calls`. */
void spring_broker_import(struct compose *compose, const struct compose_service *service,
                          struct component_settings *settings, int broker, bool has_calls);
bool spring_uses_jedis(const struct compose_service *service);
bool spring_keeps_sessions_in_redis(const struct compose_service *service);
/* Returns true if a CacheErrorHandler turns errors into misses. Otherwise, a comment says why the
 * app's handler does not. */
bool spring_handles_cache_errors(const struct compose_service *service);
/* Returns true if a gateway has the RequestRateLimiter filter. */
bool spring_limits_rate_in_redis(const struct compose_service *service);

#endif
