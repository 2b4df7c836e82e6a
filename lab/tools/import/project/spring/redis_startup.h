/* Decides whether a Spring app can start while its Redis is down. */
#ifndef LAB_TOOLS_IMPORT_PROJECT_SPRING_REDIS_STARTUP_H
#define LAB_TOOLS_IMPORT_PROJECT_SPRING_REDIS_STARTUP_H

#include "lab/tools/import/project/spring/applications.h"

void redis_startup_read(struct mentions *mentions, const struct source_file *file);
/* Returns the line that makes the app's start fail without Redis. Its file is NULL if there is
 * none, and an assumption says so if that is uncertain. The service need not be a Spring app. */
struct source_line redis_startup_find(const struct compose_service *service);
/* Notes that the real app needs Redis to start, although the model does not. */
void redis_startup_note_unmodeled(const struct compose_service *service, struct source_line cause);

#endif
