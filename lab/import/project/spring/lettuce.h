/* Lettuce's options, from the defaults of the app's Spring Boot version, its properties and code.
 */
#ifndef LAB_IMPORT_PROJECT_SPRING_LETTUCE_H
#define LAB_IMPORT_PROJECT_SPRING_LETTUCE_H

#include "lab/import/project/spring/runtime.h"

void lettuce_import_keepalive(struct compose *compose, const struct compose_service *service,
                              struct given *given);
/* Adds the default of adaptive refresh, and what the code sets in its place. */
void lettuce_import_adaptive_refresh(struct compose *compose, const struct compose_service *service,
                                     struct given *given);

#endif
