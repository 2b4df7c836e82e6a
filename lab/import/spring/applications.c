/* Loads the properties that apply to a Spring Boot service. */
#include "lab/import/spring/applications.h"

#include "lab/base/files/alloc.h"

#define TR(en, ko) tr(compose->import->language, en, ko)

const char *spring_value(const struct compose_service *service, const char *name,
                         char value[PROPERTY_VALUE_BYTES])
{
    const struct properties *properties = service->spring ? &service->spring->properties : NULL;
    return properties_value(properties, properties ? properties_find(properties, name) : NULL,
                            value);
}

struct source_line spring_feature(const struct compose_service *service,
                                  enum spring_feature feature)
{
    return service->spring ? service->spring->app.features[feature] : (struct source_line){0};
}

bool spring_has_sources(const struct compose_service *service)
{
    return service->spring && service->spring->app.has_sources;
}

bool spring_depends_on(const struct compose_service *service, const char *words)
{
    return service->spring && spring_app_depends_on(&service->spring->app, words);
}

bool spring_uses_ribbon(const struct compose_service *service, const char *target)
{
    const struct properties *properties = &service->spring->properties;
    for (uint32_t i = 0; i < properties->active_count; i++)
        if (strncmp(properties->active[i]->key, "zuulroutes", 10) == 0 &&
            strstr(properties->active[i]->value, "://") &&
            import_has_word(properties->active[i]->value, target))
            return false;
    return spring_depends_on(service, "zuul");
}

void spring_free(struct spring *spring)
{
    if (!spring)
        return;
    properties_free(&spring->properties);
    free((void *)spring->app.modules);
    free(spring);
}

/* --- files --- */

static void file_load(struct compose *compose, struct spring *spring, const char *path,
                      enum property_rank rank)
{
    char *text = document_text(compose, 0, "", path, true);
    if (text)
        properties_load(&spring->properties, compose->import, path_base(path),
                        (struct source_line){path, 1}, text, rank);
    free(text);
}

/* Loads a module's application files, or those of its files that `imports` names. */
static void module_load(struct compose *compose, struct spring *spring,
                        const struct spring_module *module, const char *imports,
                        enum property_rank rank)
{
    /* In reverse order, x.properties comes after x.yml and overrides it, as in Spring. */
    for (uint32_t i = module->first + module->count; i-- > module->first;) {
        const char *path = compose->modules->project->paths[i], *name = path_base(path);
        if (imports
                ? import_has_word(imports, name)
                : spring_is_config_name(name) && !strstr(path + strlen(module->folder), "/static/"))
            file_load(compose, spring, path, rank);
    }
}

static void imports_load(struct compose *compose, struct spring *spring)
{
    char imports[4 * PROPERTY_VALUE_BYTES], value[PROPERTY_VALUE_BYTES];
    struct text text = TEXT_CLEARED(imports);
    const struct properties *properties = &spring->properties;
    for (uint32_t i = 0; i < properties->count; i++) {
        const struct property *row = &properties->rows[i];
        const struct property_document *document = &properties->documents[row->document];
        bool is_conditional = document->condition || document->file_profile[0];
        if (strstr(row->key, "redisredissonconfig") && strncmp(row->value, "classpath:", 10) == 0)
            import_note(compose->import,
                        TR("%s:%u: this file was not read, because Redisson's current starter "
                           "loads a file only from spring.redis.redisson.file.",
                           "%s:%u: 현재 Redisson 스타터는 spring.redis.redisson.file에 지정한 "
                           "파일만 읽으므로 이 파일은 읽지 않았습니다."),
                        import_short_path(compose->import, row->source.file), row->source.line);
        if (import_has_word(row->key, "springconfigimport|springredisredissonfile") &&
            (!is_conditional || properties_find(properties, row->name) == row))
            text_printf(&text, "%s,", properties_value(properties, row, value));
    }
    for (uint32_t i = 0; imports[0] && i < spring->app.count; i++)
        module_load(compose, spring, spring->app.modules[i], imports, RANK_IMPORTED);
    /* A config server in the same project keeps a file under the name of each of its clients. */
    const struct project *project = compose->modules->project;
    size_t bytes = strlen(spring->name);
    for (uint32_t i = 0;
         bytes > 0 && spring_app_depends_on(&spring->app, "starter-config|config-client") &&
         i < project->count;
         i++) {
        const char *name = path_base(project->paths[i]);
        if (strncmp(name, spring->name, bytes) == 0 && name[bytes] == '.' &&
            import_has(project->paths[i] + strlen(project->prefix), "config"))
            file_load(compose, spring, project->paths[i], RANK_IMPORTED);
    }
}

/* -Dname=value and --name=value among other words. */
static void arguments_add(struct properties *properties, const char *words,
                          struct source_line source)
{
    char name[128], value[256];
    for (const char *at = words; (at = strchr(at, '-')) != NULL; at++)
        if ((at[1] == 'D' || at[1] == '-') && (at == words || at[-1] == ' ') &&
            sscanf(at + 2, "%127[^= ]=%255s", name, value) == 2)
            properties_add(properties, name, value, source);
}

static void container_load(struct compose *compose, struct compose_service *service)
{
    struct properties *properties = &service->spring->properties;
    const struct variables *environment = &service->environment;
    const struct pod *pod = service->pod;
    if (pod && pod->config_text)
        properties_load(properties, compose->import, pod->config_name, pod->config_source,
                        pod->config_text, RANK_MOUNTED);
    properties_begin(properties, "", RANK_ENVIRONMENT);
    /* An empty variable usually comes from a secret that is not in the repository. */
    for (uint32_t i = 0; i < environment->count; i++)
        properties_add(properties, environment->rows[i].name,
                       environment->rows[i].value[0] ? environment->rows[i].value : "${}",
                       compose_variable_source(service, &environment->rows[i]));
    properties_begin(properties, "", RANK_ARGUMENT);
    arguments_add(properties, service->image_command, service->image_command_source);
    for (uint32_t i = 0; i < environment->count; i++)
        arguments_add(properties, environment->rows[i].value,
                      compose_variable_source(service, &environment->rows[i]));
    arguments_add(properties, service->command, service->source);
}

/* --- profiles --- */

static bool has_real_database(const struct properties *properties)
{
    char value[PROPERTY_VALUE_BYTES];
    for (uint32_t i = 0; i < properties->active_count; i++)
        if (strstr(properties->active[i]->key, "datasource") &&
            strstr(properties->active[i]->key, "url") &&
            !import_has(properties_value(properties, properties->active[i], value),
                        ":h2:|:hsqldb:"))
            return true;
    return false;
}

/* The deployment decides.  Otherwise the files' default applies, unless it is an in-memory setup
 * for development, which would say nothing about the real system. */
static void profiles_choose(struct compose *compose, struct compose_service *service,
                            char profiles[PROPERTY_VALUE_BYTES])
{
    static const char *const usual[] = {"prod",   "production", "prd",  "live",
                                        "docker", "dev",        "local"};
    enum { PRODUCTION_NAMES = 4 };
    struct properties *properties = &service->spring->properties;
    const struct property *active = properties_find(properties, "spring.profiles.active");
    active = active ? active : properties_find(properties, "spring.profiles.default");
    if (strchr(properties_value(properties, active, profiles), '$'))
        profiles[0] = 0;
    bool is_deployed =
        profiles[0] && active->rank >= RANK_MOUNTED && strcmp(profiles, "default") != 0;
    if (compose->import->profile &&
        (!is_deployed || properties_have_profile(properties, compose->import->profile))) {
        snprintf(profiles, PROPERTY_VALUE_BYTES, "%s", compose->import->profile);
        return;
    }
    if (is_deployed) {
        compose_variable(service, active->name);
        return;
    }
    properties_activate(properties, profiles);
    bool is_complete = has_real_database(properties);
    for (size_t i = 0; i < sizeof usual / sizeof *usual; i++) {
        if (!properties_have_profile(properties, usual[i]) ||
            (is_complete && (i >= PRODUCTION_NAMES || (!service->is_outside && !active))))
            continue;
        snprintf(profiles, PROPERTY_VALUE_BYTES, "%s", usual[i]);
        break;
    }
    if (profiles[0])
        import_assume(compose->import,
                      TR("The Spring profile is %s. --profile selects another.",
                         "Spring 프로필은 %s입니다. --profile로 바꿀 수 있습니다."),
                      profiles);
}

void spring_load(struct compose *compose, struct compose_service *service,
                 struct spring_module *module)
{
    char profiles[PROPERTY_VALUE_BYTES], name[PROPERTY_VALUE_BYTES];
    struct spring *spring = service->spring = xcalloc(1, sizeof *spring);
    service->jvm = true;
    if (module) {
        spring_app_collect(&spring->app, compose->modules, module);
        for (uint32_t i = 0; i < spring->app.count; i++)
            compose->modules->rows[spring->app.modules[i] - compose->modules->rows].is_deployed =
                true;
        compose_dockerfile_guess(compose, service, module->folder);
    }
    for (uint32_t i = spring->app.count; i-- > 0;)
        module_load(compose, spring, spring->app.modules[i], NULL,
                    i == 0 ? RANK_OWN : RANK_LIBRARY);
    if (compose->lone_properties)
        properties_load(&spring->properties, compose->import, compose->lone_properties,
                        service->source, compose->import->text, RANK_IMPORTED);
    container_load(compose, service);
    properties_activate(&spring->properties, "");
    profiles_choose(compose, service, profiles);
    properties_activate(&spring->properties, profiles);
    if (!strchr(spring_value(service, "spring.application.name", name), '$'))
        text_add(&TEXT(spring->name), name);
    imports_load(compose, spring);
    properties_activate(&spring->properties, profiles);
    compose_host_add(service, spring->name);
}

bool spring_caches_in_redis(const struct compose_service *service)
{
    char type[PROPERTY_VALUE_BYTES];
    spring_value(service, "spring.cache.type", type);
    return spring_feature(service, FEATURE_CACHEABLE).file &&
           (type[0] ? import_has(type, "redis")
                    : !spring_depends_on(service, "caffeine|ehcache|hazelcast"));
}
