/* Represents the Gradle and Maven modules of a project, and the apps that they form. */
#ifndef LAB_TOOLS_IMPORT_PROJECT_SPRING_MODULES_H
#define LAB_TOOLS_IMPORT_PROJECT_SPRING_MODULES_H

#include "lab/tools/import/project/spring/features.h"
#include "lab/tools/import/project/spring/properties.h"

struct spring_module {
    char *folder;          /* Empty, or ending with a slash. */
    char name[64];         /* The last component of the folder's path. */
    uint32_t first, count; /* Its files among the project's paths. */
    /* Its build file plus the blocks that parent build files add, without comments, or "". */
    char *build;
    char *http_lines; /* The lines in which its HTTP clients name a URL or a service. */
    struct mentions mentions;
    const char *config; /* Its first application.yml or the like, or NULL. */
    bool is_app, has_main_class_name, starts_spring, has_sources, is_deployed;
};

struct spring_modules {
    const struct project *project;
    struct spring_module *rows;
    struct source_index index;
    uint32_t count, app_count, source_count;
    bool is_truncated; /* The project has more modules than were read. */
};

/* A module and the modules that it depends on, with their findings combined. */
struct spring_app {
    const struct spring_module **modules; /* The app's own module comes first. */
    uint32_t count;
    /* The mentions under the active profiles. The modules own their strings. */
    struct mentions mentions;
    struct source_line features[FEATURE_COUNT]; /* The best mention of each feature. */
    bool has_sources;
};

void spring_modules_find(struct spring_modules *modules, const struct project *project);
void spring_modules_free(struct spring_modules *modules);
/* The caller frees app->modules and app->mentions.rows. */
void spring_app_collect(struct spring_app *app, const struct spring_modules *modules,
                        const struct spring_module *main_module);
/* Selects the mentions and features, once the app's profiles are known. */
void spring_app_activate(struct spring_app *app, const struct properties *properties);
/* Returns true if one of the app's build files has one of the words "a|b". */
bool spring_app_depends_on(const struct spring_app *app, const char *words);
bool spring_is_config_name(const char *name);

#endif
