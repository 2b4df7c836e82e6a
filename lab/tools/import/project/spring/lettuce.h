/*
 * Imports Lettuce's options from the defaults of the app's Spring Boot version, its properties and
 * its code.
 */
#ifndef LAB_TOOLS_IMPORT_PROJECT_SPRING_LETTUCE_H
#define LAB_TOOLS_IMPORT_PROJECT_SPRING_LETTUCE_H

#include "lab/tools/import/project/spring/runtime.h"

void lettuce_import_keepalive(struct compose *compose, const struct compose_service *service,
                              struct component_settings *settings);
/* Applies the default for adaptive topology refresh, and any value that the code sets instead. */
void lettuce_import_adaptive_refresh(struct compose *compose, const struct compose_service *service,
                                     struct component_settings *settings);

#endif
