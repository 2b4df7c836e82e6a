/*
 * Converts the findings in an app's Java and Kotlin sources into facts about the current component.
 */
#ifndef LAB_TOOLS_IMPORT_PROJECT_SOURCE_EVIDENCE_H
#define LAB_TOOLS_IMPORT_PROJECT_SOURCE_EVIDENCE_H

#include "lab/tools/import/project/spring/applications.h"

/* Returns the app's next call of this kind, or its first if `call` is NULL. */
const struct source_call *source_call_next(const struct compose *compose,
                                           const struct compose_service *service,
                                           const struct source_call *call, enum call_kind kind);
/* Returns the RedisTemplate call that most requests are likely to make, or NULL. Unless `redis` is
 * NULL, only the calls to that server count. */
const struct source_call *source_redis_call(const struct compose *compose,
                                            const struct compose_service *service,
                                            const struct compose_service *redis);
/* Records a fact that names the call and its method. */
void source_call_cite(struct compose *compose, const char *key, const char *target,
                      const struct source_call *call);
/* If the app has endpoints but none leads to this call, records that it is unknown whether
 * requests wait for the call. */
void source_request_check(struct compose *compose, const struct compose_service *service,
                          const char *target, const struct source_call *call);
/* Records how the service uses this backend. The service need not be a Spring app. */
void source_backend_facts_add(struct compose *compose, const struct compose_service *service,
                              const struct compose_service *backend);
/* Records the HTTP calls and the sends that the app makes inside @Transactional. */
void source_transaction_facts_add(struct compose *compose, const struct compose_service *service);

#endif
