/* Finds the timeouts of an app's calls to Redis and to HTTP services. */
#ifndef LAB_TOOLS_IMPORT_PROJECT_SPRING_TIMEOUTS_H
#define LAB_TOOLS_IMPORT_PROJECT_SPRING_TIMEOUTS_H

#include "lab/tools/import/project/spring/runtime.h"

/* Returns the timeout of the service's calls to `target_service`, or NO_TIMEOUT_NS. If the files do
 * not show it, this adds an assumption and returns the assumed value. */
uint64_t runtime_timeout_ns(struct compose *compose, const struct compose_service *service,
                            const struct compose_service *target_service);
/* Returns whether the model has this timeout for these calls if no parameter sets one. */
bool runtime_timeout_is_default(const struct compose_service *service,
                                const struct compose_service *target_service, uint64_t timeout_ns);
/* Returns the timeout of the first of these properties that has one, or 0. */
uint64_t property_timeout_import(struct compose *compose, const struct compose_service *service,
                                 const char *target, const char *names);
/* Returns the timeout that the code sets at `source`, or 0.  If the code takes it from elsewhere,
 * the only property whose key has one of the `words` is the likeliest origin. */
uint64_t code_timeout_import(struct compose *compose, const struct compose_service *service,
                             const char *target, struct source_line source, const char *words);
/* Counts the app's mentions of a feature, in one file or, if that is NULL, in all. */
unsigned mentions_count(const struct compose_service *service, enum spring_feature feature,
                        const char *file);

/* --- http_clients.c --- */

uint64_t http_timeout_import(struct compose *compose, const struct compose_service *service,
                             const struct compose_service *target_service,
                             struct source_line source);

#endif
