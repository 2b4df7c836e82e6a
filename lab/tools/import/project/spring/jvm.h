/* Finds the options that reach a container's JVM, and the heap and collector that they set. */
#ifndef LAB_TOOLS_IMPORT_PROJECT_SPRING_JVM_H
#define LAB_TOOLS_IMPORT_PROJECT_SPRING_JVM_H

#include "lab/tools/import/project/compose/file.h"

/* Adds each option as a variable name, with its source location. The value is "jvm" for a JVM
 * option and "app" for an application argument. A later option overrides an earlier one. */
void jvm_options_collect(const struct compose_service *service, struct variables *options);
/* Records whether a variable such as JAVA_OPTS, which only start scripts read, has an effect. */
void jvm_variables_check(const struct compose *compose, const struct compose_service *service);
void jvm_write_heap_settings(const struct compose *compose, const struct compose_service *service);

#endif
