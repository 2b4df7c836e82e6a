/*
 * Finds an app's Spring Boot version, and the settings that this version or the app's code ignores.
 */
#ifndef LAB_TOOLS_IMPORT_PROJECT_SPRING_BOOT_H
#define LAB_TOOLS_IMPORT_PROJECT_SPRING_BOOT_H

#include "lab/tools/import/project/spring/applications.h"

/* Looks for the version in the build files of this folder and its parents. Defined in
 * boot_version.c. */
void boot_version_find(struct compose *compose, struct spring *spring, const char *folder);
/* Records the version, the configuration that was not read, and obsolete keys. */
void boot_facts_add(struct compose *compose, const struct compose_service *service);
/* Returns a property that the app's version of Spring Boot reads, or NULL.  If it is set but
 * ignored, this records FACT_NO_EFFECT.  If that cannot be decided, the fact `key` is unknown. */
const struct property *boot_setting_find(struct compose *compose,
                                         const struct compose_service *service, const char *name,
                                         const char *key, const char *target);
/* Explains why a setting has no effect: the responsible line, a description and the suggested
 * fix. */
struct bypass {
    struct source_line source;
    const char *detail, *fix;
};

/* Records that a bean bypasses this property, if it is set.  Returns false instead if
 * the app may read the property itself. */
bool boot_setting_mark_bypassed(struct compose *compose, const struct compose_service *service,
                                const char *name, const char *target, struct bypass bypass);
/* Returns where the app's sources first contain one of the words "a|b". Comments and the code of
 * other profiles are never searched. Strings, which can name properties, are searched only if
 * `with_strings` is set. */
struct source_line spring_code_find(const struct compose *compose,
                                    const struct compose_service *service, const char *words,
                                    bool with_strings);

#endif
