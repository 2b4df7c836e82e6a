/* Finds the configuration files that Spring Boot loads for an app, and notes the missing ones. */
#ifndef LAB_TOOLS_IMPORT_PROJECT_SPRING_CONFIG_FILES_H
#define LAB_TOOLS_IMPORT_PROJECT_SPRING_CONFIG_FILES_H

#include "lab/tools/import/project/spring/applications.h"

/* Loads the application files on the app's classpath. */
void config_files_load(struct compose *compose, struct spring *spring);
/* Follows spring.config.import.  Until the profiles are known, it follows only the imports that
 * every profile has. */
void config_imports_load(struct compose *compose, struct spring *spring, bool has_profiles);
/* Looks for a config server and for files that Git ignores. */
void config_external_find(struct compose *compose, struct compose_service *service);

void config_file_load(struct compose *compose, struct spring *spring, const char *path,
                      enum property_rank rank);
/* Returns the path of a classpath resource, or NULL. The class loader returns only the first
 * resource with a given name, and the app's own resources come first. */
const char *config_resource_find(const struct compose *compose, const struct spring *spring,
                                 const char *name);
/* Makes every property unknown.  `format` has one %s, and only the first reason is kept. */
void config_mark_unread(struct spring *spring, struct source_line source, const char *format,
                        const char *name);

#endif
