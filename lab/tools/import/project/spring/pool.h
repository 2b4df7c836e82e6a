/* Imports the settings of a Spring app's connection pool. */
#ifndef LAB_TOOLS_IMPORT_PROJECT_SPRING_POOL_H
#define LAB_TOOLS_IMPORT_PROJECT_SPRING_POOL_H

#include "lab/tools/import/project/spring/runtime.h"

/* Applies the pool's properties, and records those that the app's own DataSource bypasses. */
void spring_pool_import(struct compose *compose, const struct compose_service *service,
                        struct component_settings *settings);

#endif
