/* Decides which of a Spring app's Redis servers holds its sessions, its cache and its other data.
 */
#ifndef LAB_TOOLS_IMPORT_PROJECT_COMPOSE_REDIS_ROLES_H
#define LAB_TOOLS_IMPORT_PROJECT_COMPOSE_REDIS_ROLES_H

#include "lab/tools/import/project/spring/applications.h"

enum redis_role { ROLE_SESSIONS = 1, ROLE_CACHE = 2, ROLE_DATA = 4, ROLE_BUS = 8, ROLE_ANY = 15 };

/* If the app has several connection factories, connects it to the server of each one in use. */
void redis_factories_follow(struct compose *compose, struct compose_service *app);
/* Otherwise, this divides the roles among the servers that the app calls, which are `stores`. */
void redis_roles_assign(struct compose *compose, const struct compose_service *app,
                        const uint32_t *stores, uint32_t count);
/* Returns the roles that the server has if the app needs them. An app's only Redis has them all. */
unsigned redis_roles(const struct compose *compose, const struct compose_service *app,
                     const struct compose_service *redis);
/* Returns false if the RedisTemplate call at this line goes to another server. */
bool redis_receives_call(const struct compose *compose, const struct compose_service *app,
                         const struct compose_service *redis, struct source_line call);
/* Returns the mention of a client's setting that applies to this server, or NULL. `is_own`, which
 * may be NULL, tells whether it is a part of that server's factory, one of several. */
const struct mention *redis_client_mention(const struct compose *compose,
                                           const struct compose_service *app,
                                           const struct compose_service *redis,
                                           enum spring_feature feature, bool *is_own);
/* Returns the line of that mention. Its file is NULL if there is none. */
struct source_line redis_client_line(const struct compose *compose,
                                     const struct compose_service *app,
                                     const struct compose_service *redis,
                                     enum spring_feature feature);

#endif
