/* Imports how long an app's sessions and cached values live, from its code or its properties. */
#ifndef LAB_TOOLS_IMPORT_PROJECT_SPRING_EXPIRY_H
#define LAB_TOOLS_IMPORT_PROJECT_SPRING_EXPIRY_H

#include "lab/tools/import/project/spring/runtime.h"

/* Adds a FEATURE_CACHE_TTL or a FEATURE_SESSION_TIMEOUT for each duration that the code sets. */
void expiry_read(struct mentions *mentions, const struct source_file *file);
void expiry_import_cache_ttl(struct compose *compose, const struct compose_service *service,
                             struct component_settings *settings);
void expiry_import_session_timeout(struct compose *compose, const struct compose_service *service,
                                   struct component_settings *settings);

#endif
