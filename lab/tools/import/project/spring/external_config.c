/* Finds signs of configuration that is stored outside the repository. See config_files.h. */
#include <fnmatch.h>

#include "lab/base/files/alloc.h"
#include "lab/tools/import/project/spring/config_files.h"
#include "sim/engine/ascii.h"

/* Returns true if this is the shared file, or a file for one of the app's active profiles. */
static bool is_also_served(const struct spring *spring, const char *name)
{
    char profile[64];
    bool is_app_file = strncmp(name, spring->name, strlen(spring->name)) == 0;
    const char *rest = name + strlen(is_app_file ? spring->name : "application");
    if (!is_app_file && strncmp(name, "application", 11) != 0)
        return false;
    return sscanf(rest, "-%63[^.]", profile) == 1
               ? properties_condition_matches(&spring->properties, profile)
               : !is_app_file;
}

/* Loads the app's file from a config server in the same project, which keeps one file under the
 * name of each client. Returns true if there is one. A shared or profile-specific file in the
 * same folder is not read. */
static bool config_server_files_load(struct compose *compose, struct spring *spring)
{
    const struct project *project = compose->modules->project;
    size_t bytes = strlen(spring->name);
    const char *app_file = NULL;
    for (uint32_t i = 0; bytes > 0 && i < project->count; i++) {
        const char *path = project->paths[i], *name = path_base(path);
        if (strncmp(name, spring->name, bytes) == 0 && name[bytes] == '.' &&
            import_has(name + bytes, ".yml|.yaml|.properties") &&
            import_has(import_short_path(compose->import, path), "config"))
            config_file_load(compose, spring, app_file = path, RANK_IMPORTED);
    }
    properties_select(&spring->properties);
    for (uint32_t i = 0; app_file && i < project->count; i++) {
        const char *path = project->paths[i], *name = path_base(path);
        if (name - path == path_base(app_file) - app_file &&
            strncmp(path, app_file, (size_t)(name - path)) == 0 && is_also_served(spring, name))
            config_mark_unread(
                spring, (struct source_line){path, 1},
                TR("the config server's file %s was not read", "설정 서버의 %s 파일은 읽지 못함"),
                name);
    }
    return app_file != NULL;
}

static void config_server_find(struct compose *compose, struct compose_service *service)
{
    struct spring *spring = service->spring;
    struct source_line source = {0};
    char value[PROPERTY_VALUE_BYTES];
    for (uint32_t i = 0; i < spring->properties.count; i++) {
        const struct property *property = &spring->properties.rows[i];
        if ((strstr(property->value, "configserver:") ||
             import_has(property->key,
                        "springcloudconfiguri|springcloudconfigdiscovery|nacosconfig")) &&
            properties_is_active(&spring->properties,
                                 &spring->properties.documents[property->document]))
            source = property->source;
    }
    if (!source.file && spring_depends_on(service, "starter-config|config-client"))
        source = service->source;
    if (!source.file || spring_depends_on(service, "config-server") ||
        import_has(spring_value(service, "spring.cloud.config.enabled", value), "false") ||
        config_server_files_load(compose, spring))
        return;
    bool has_routes = false;
    for (uint32_t i = 0; i < spring->properties.active_count; i++)
        has_routes |= strstr(spring->properties.active[i]->key, "routes") != NULL;
    spring->unread_source.file = NULL;
    config_mark_unread(
        spring, source,
        spring_depends_on(service, "gateway|zuul") && !has_routes
            ? TR("%s can get routes and settings from a config server, and they were not read",
                 "%s에서 설정 서버로부터 받을 수 있는 라우트와 설정은 읽지 못함")
            : TR("%s can get settings from a config server, and they were not read",
                 "%s에서 설정 서버로부터 받을 수 있는 설정은 읽지 못함"),
        service->name);
    import_note(compose->import, "%s.", spring->unread_reason);
}

/* Teams often keep the file of the production profile out of Git. */
static void ignored_files_find(struct compose *compose, struct spring *spring, const char *folder)
{
    char *path = path_join(folder, ".gitignore");
    char *text = import_is_file(compose->import, path) ? project_read(path) : NULL;
    char stem[80] = "application", profile[64], name[96], ignored_name[96], pattern[256];
    for (const char *profiles = spring->properties.profiles; text;) {
        const char *rest = text, *line, *ignore_line = NULL;
        bool exists = false;
        for (const char *extensions = "properties yaml yml";
             text_list_next(&extensions, profile, 16);) {
            snprintf(name, sizeof name, "%s.%.10s", stem, profile);
            exists = exists || config_resource_find(compose, spring, name);
            rest = text;
            for (size_t bytes; (line = import_line(&rest, &bytes)) != NULL;) {
                snprintf(pattern, sizeof pattern, "%.*s", (int)bytes, line);
                if (!strchr("#!", pattern[0]) && strchr(path_base(pattern), '.') &&
                    fnmatch(path_base(pattern), name, 0) == 0) {
                    ignore_line = line;
                    text_add(&TEXT_CLEARED(ignored_name), name);
                }
            }
        }
        if (ignore_line && !exists && !spring->unread_source.file &&
            strcmp(stem, "application-default") != 0) {
            spring->git_file = xstrdup(path);
            const struct source_line source = {spring->git_file,
                                               import_line_number(text, ignore_line)};
            config_mark_unread(spring, source,
                               TR("Git ignores %s, so it may exist outside the repository",
                                  "%s 파일은 Git에서 제외되므로 저장소 밖에 있을 수 있음"),
                               ignored_name);
        }
        if (!text_list_next(&profiles, profile, sizeof profile))
            break;
        snprintf(stem, sizeof stem, "application-%s", profile);
    }
    free(text);
    free(path);
}

/* Some teams keep production configuration in a private repository, which they add as a Git
 * submodule. */
static void submodules_find(struct compose *compose, struct spring *spring)
{
    char *path = path_join(compose->import->project->prefix, ".gitmodules"), name[200];
    char *text = import_is_file(compose->import, path) ? project_read(path) : NULL;
    const char *rest = text, *line;
    size_t bytes;
    for (uint32_t line_number = 1; text && (line = import_line(&rest, &bytes)) != NULL;
         line_number++) {
        if (spring->unread_source.file ||
            sscanf(line, "%*[ \t]path =" ASCII_SCAN_WORD(199), name) != 1 ||
            !import_has(name, "resources|conf|secret|private|secur|env|yml|yaml|submodule|propert"))
            continue;
        spring->git_file = xstrdup(path);
        config_mark_unread(
            spring, (struct source_line){spring->git_file, line_number},
            TR("the Git submodule %s was not read", "Git 서브모듈 %s의 내용은 읽지 못함"), name);
    }
    free(text);
    free(path);
}

/* Some teams have their CI write the configuration file from a secret. */
static void workflows_find(struct compose *compose, struct spring *spring)
{
    const struct project *project = compose->import->project;
    for (uint32_t i = 0; i < project->count && !spring->unread_source.file; i++) {
        char *text = strstr(project->paths[i], ".github/workflows/")
                         ? project_read(project->paths[i])
                         : NULL;
        const char *rest = text, *line;
        size_t bytes;
        for (uint32_t line_number = 1; text && (line = import_line(&rest, &bytes)) != NULL;
             line_number++) {
            char line_text[512], name[64], profile[64];
            text_add_bytes(&TEXT_CLEARED(line_text), line, bytes);
            const char *target = strrchr(line_text, '>');
            if (!target || !strstr(line_text, "secrets.") || import_has(target, "test") ||
                sscanf(strstr(target, "application") ? strstr(target, "application") : "",
                       "%63[a-zA-Z0-9_.-]", name) != 1 ||
                !spring_is_config_name(name))
                continue;
            if (sscanf(name, "application-%63[^.]", profile) != 1 || !spring->profiles[0] ||
                properties_condition_matches(&spring->properties, profile))
                config_mark_unread(spring, (struct source_line){project->paths[i], line_number},
                                   TR("CI writes %s from a secret, so it was not read",
                                      "%s 파일은 CI가 시크릿으로 만들므로 읽지 못함"),
                                   name);
        }
        free(text);
    }
}

/* A production app with JPA has a URL, so if no file has one, a file is missing. */
static void missing_url_find(struct compose *compose, const struct compose_service *service)
{
    const struct properties *properties = &service->spring->properties;
    const struct source_line entity = spring_feature(service, FEATURE_SQL);
    for (uint32_t i = 0; i < properties->active_count; i++) {
        const struct property *property = properties->active[i];
        if (import_has(property->value, "jdbc:|r2dbc:") ||
            (import_has(property->key, "datasource|r2dbc") && strstr(property->key, "url")))
            return;
    }
    const char *app_folder = service->spring->app.modules[0]->folder;
    if (entity.file &&
        (compose->modules->app_count == 1 ||
         strncmp(entity.file, app_folder, strlen(app_folder)) == 0) &&
        spring_depends_on(service, "mysql|mariadb|postgresql"))
        config_mark_unread(
            service->spring, entity,
            TR("no database URL was found for %s, so other settings may be missing too",
               "%s의 DB URL을 찾지 못해 다른 설정도 빠졌을 수 있음"),
            service->name);
}

void config_external_find(struct compose *compose, struct compose_service *service)
{
    const struct properties *properties = &service->spring->properties;
    for (uint32_t i = 0; i < properties->active_count; i++) {
        const struct property *property = properties->active[i];
        if (strstr(property->key, "redisredissonconfig") &&
            strncmp(property->value, "classpath:", 10) == 0)
            import_note(compose->import,
                        TR("%s:%u: this file was not read, because Redisson's current starter "
                           "loads a file only from spring.redis.redisson.file.",
                           "%s:%u: 현재 Redisson 스타터는 spring.redis.redisson.file에 지정한 "
                           "파일만 읽으므로 이 파일은 읽지 않았습니다."),
                        import_short_path(compose->import, property->source.file),
                        property->source.line);
        if (import_has_word(property->key, "springconfiglocation|springconfigadditionallocation|"
                                           "springconfigname"))
            config_mark_unread(
                service->spring, property->source,
                TR("the files that %s names were not read", "%s에 지정한 파일은 읽지 못함"),
                property->name);
    }
    config_server_find(compose, service);
    if (!compose->import->project || service->spring->app.count == 0)
        return;
    ignored_files_find(compose, service->spring, compose->import->project->prefix);
    ignored_files_find(compose, service->spring, service->spring->app.modules[0]->folder);
    submodules_find(compose, service->spring);
    workflows_find(compose, service->spring);
    missing_url_find(compose, service);
}
