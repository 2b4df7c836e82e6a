/*
 * Loads an app's configuration files and follows spring.config.import, according to Spring Boot's
 * "Externalized Configuration" rules.
 */
#include "lab/tools/import/project/spring/config_files.h"

#include "lab/base/files/alloc.h"

#define IMPORTS_MAX 64U

void config_file_load(struct compose *compose, struct spring *spring, const char *path,
                      enum property_rank rank)
{
    char *text = document_text(compose, 0, "", path, true);
    if (text)
        properties_load(&spring->properties, compose->import, path_base(path),
                        (struct source_line){path, 1}, text, rank);
    free(text);
}

static const char *resource_name(const struct spring_module *module, const char *path)
{
    const char *name = path + strlen(module->folder) + strlen("src/main/");
    return name + (strncmp(name, "resources/", 10) == 0 ? 10 : 0);
}

const char *config_resource_find(const struct compose *compose, const struct spring *spring,
                                 const char *name)
{
    for (uint32_t m = 0; m < spring->app.count; m++) {
        const struct spring_module *module = spring->app.modules[m];
        for (uint32_t i = module->first; i < module->first + module->count; i++)
            if (strcmp(resource_name(module, compose->modules->project->paths[i]), name) == 0)
                return compose->modules->project->paths[i];
    }
    return NULL;
}

void config_files_load(struct compose *compose, struct spring *spring)
{
    for (uint32_t m = spring->app.count; m-- > 0;) {
        const struct spring_module *module = spring->app.modules[m];
        for (uint32_t i = module->first; i < module->first + module->count; i++) {
            const char *path = compose->modules->project->paths[i], *base = path_base(path),
                       *name = resource_name(module, path);
            if (!spring_is_config_name(base) || strstr(name, "static/") ||
                config_resource_find(compose, spring, name) != path)
                continue;
            enum property_rank rank = name == base ? RANK_CLASSPATH
                                      : name + 7 == base && strncmp(name, "config/", 7) == 0
                                          ? RANK_CONFIG_FOLDER
                                          : RANK_OTHER_FOLDER;
            config_file_load(compose, spring, path, rank + (strstr(base, ".properties") != NULL));
        }
    }
}

void config_mark_unread(struct spring *spring, struct source_line source, const char *format,
                        const char *name)
{
    if (spring->unread_source.file)
        return;
    spring->unread_source = source;
    text_printf(&TEXT_CLEARED(spring->unread_reason), format, name);
}

/* --- spring.config.import --- */

static void imports_follow(struct compose *compose, struct spring *spring, uint32_t first_property,
                           bool has_profiles);

/* Returns false if the project has no such file. */
static bool import_load(struct compose *compose, struct spring *spring, const char *name,
                        struct property importer, bool has_profiles)
{
    struct properties *properties = &spring->properties;
    const char *path = config_resource_find(compose, spring, name);
    if (!path && path_base(importer.source.file) != importer.source.file) {
        char *folder = xstrndup(importer.source.file,
                                (size_t)(path_base(importer.source.file) - importer.source.file));
        char *sibling_path = path_join(folder, name),
             *resources = strstr(sibling_path, "/resources/");
        path = resources ? config_resource_find(compose, spring, resources + strlen("/resources/"))
                         : NULL;
        free(sibling_path);
        free(folder);
    }
    if (!path || variables_find(&spring->imported_paths, path) ||
        spring->imported_paths.count >= IMPORTS_MAX)
        return path != NULL;
    uint32_t first_property = properties->count, first_document = properties->document_count;
    variables_add(&spring->imported_paths, path, "");
    config_file_load(compose, spring, path, RANK_IMPORTED);
    properties_nest(properties, first_document, importer.document);
    imports_follow(compose, spring, first_property, has_profiles);
    return true;
}

static void location_load(struct compose *compose, struct spring *spring, const char *location,
                          struct property importer, bool has_profiles)
{
    const char *name = location + (strncmp(location, "optional:", 9) == 0 ? 9 : 0);
    char scheme[32] = "", profile[64], variant[400];
    if (strchr(name, ':')) {
        snprintf(scheme, sizeof scheme, "%.*s", (int)strcspn(name, ":"), name);
        name = strchr(name, ':') + 1;
    }
    /* The rest of such a location is not shown, because a URL can hold a password. */
    if (scheme[0] && !import_has(scheme, "classpath|file")) {
        if (has_profiles && strcmp(scheme, "configserver") != 0)
            config_mark_unread(spring, importer.source,
                               TR("the settings imported from %s were not read",
                                  "%s에서 가져오는 설정은 읽지 못함"),
                               scheme);
        return;
    }
    name += strncmp(name, "./", 2) == 0 ? 2 : name[0] == '/';
    /* A .env file fills placeholders, and a placeholder without a value is unknown anyway.  An
     * optional file for local development is not deployed. */
    bool is_local = strncmp(location, "optional:", 9) == 0 && import_has_word(name, "local");
    if (!import_load(compose, spring, name, importer, has_profiles) && has_profiles && !is_local &&
        !import_has_word(path_base(name), "env"))
        config_mark_unread(spring, importer.source,
                           TR("the imported file %s was not read", "import한 %s 파일은 읽지 못함"),
                           name);
    const char *dot = strrchr(name, '.'), *profiles = spring->properties.profiles;
    while (has_profiles && dot && text_list_next(&profiles, profile, sizeof profile)) {
        snprintf(variant, sizeof variant, "%.*s-%s%s", (int)(dot - name), name, profile, dot);
        import_load(compose, spring, variant, importer, true);
    }
}

static void imports_follow(struct compose *compose, struct spring *spring, uint32_t first_property,
                           bool has_profiles)
{
    struct properties *properties = &spring->properties;
    for (uint32_t i = first_property, end = properties->count; i < end; i++) {
        /* A copy, because loading a file reallocates the array. */
        const struct property property = properties->rows[i];
        const struct property_document *document = &properties->documents[property.document];
        char value[PROPERTY_VALUE_BYTES], location[256];
        if (!import_has_word(property.key, "springconfigimport|springredisredissonfile") ||
            !property.source.file ||
            (has_profiles ? !properties_is_active(properties, document)
                          : document->condition || document->file_profile[0]))
            continue;
        properties_select(properties);
        for (const char *list = properties_value(properties, &property, value);
             text_list_next(&list, location, sizeof location);)
            location_load(compose, spring, location, property, has_profiles);
    }
}

void config_imports_load(struct compose *compose, struct spring *spring, bool has_profiles)
{
    imports_follow(compose, spring, 0, has_profiles);
    properties_select(&spring->properties);
}
