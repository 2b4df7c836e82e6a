/* Loads the properties that apply to a Spring Boot service. */
#include "lab/tools/import/project/spring/applications.h"

#include "lab/base/files/alloc.h"
#include "lab/tools/import/project/spring/boot.h"
#include "lab/tools/import/project/spring/config_files.h"
#include "lab/tools/import/project/spring/jvm.h"
#include "sim/engine/ascii.h"

const char *spring_value(const struct compose_service *service, const char *name,
                         char value[PROPERTY_VALUE_BYTES])
{
    const struct properties *properties = service->spring ? &service->spring->properties : NULL;
    return properties_value(properties, properties ? properties_find(properties, name) : NULL,
                            value);
}

struct source_line spring_key_location(const struct compose_service *service, const char *keys,
                                       struct source_line fallback)
{
    const struct properties *properties = &service->spring->properties;
    const struct property *best = NULL;
    for (uint32_t i = 0; i < properties->count; i++) {
        const struct property *property = &properties->rows[i];
        const struct property_document *document = &properties->documents[property->document];
        if (document->rank < RANK_MOUNTED && import_has_word(property->key, keys) &&
            properties_is_active(properties, document) && (!best || property->rank >= best->rank))
            best = property;
    }
    return best ? best->source : fallback;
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
    free(spring->app.mentions.rows);
    variables_free(&spring->imported_paths);
    free(spring->version_file);
    free(spring->git_file);
    free(spring);
}

/* --- the container --- */

/* Adds the options that start with `prefix`, which is -D or --, as properties. */
static void options_add(struct properties *properties, const struct variables *options,
                        const char *prefix, enum property_rank rank)
{
    char name[128], value[256];
    properties_begin(properties, "", rank);
    for (uint32_t i = 0; i < options->count; i++) {
        const struct variable *option = &options->rows[i];
        if (strncmp(option->name, prefix, 2) == 0 &&
            (prefix[1] == '-' || option->value[0] == 'j') &&
            sscanf(option->name + 2, "%127[^=]=" ASCII_SCAN_WORD(255), name, value) == 2)
            properties_add(properties, name, value,
                           (struct source_line){option->file, option->line});
    }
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
    struct variables options = {0};
    jvm_options_collect(service, &options);
    options_add(properties, &options, "-D", RANK_SYSTEM_PROPERTY);
    options_add(properties, &options, "--", RANK_ARGUMENT);
    variables_free(&options);
    for (uint32_t i = 0; i < environment->count; i++) {
        struct variable *variable = &environment->rows[i];
        if (strcmp(variable->name, "SPRING_APPLICATION_JSON") != 0 || variable->value[0] != '{')
            continue;
        variable->is_consumed = true;
        properties_load(properties, compose->import, "", compose_variable_source(service, variable),
                        variable->value, RANK_JSON);
    }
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

/* Finds a profile such as prod-main, which a start script selects. */
static bool production_variant_find(const struct properties *properties,
                                    char profile[PROPERTY_VALUE_BYTES])
{
    for (uint32_t i = 0; i < properties->document_count; i++) {
        const struct property_document *document = &properties->documents[i];
        const char *name = document->condition ? document->condition + 1 : document->file_profile;
        if (strncmp(name, "prod", 4) == 0 && sscanf(name, "%63[a-zA-Z0-9_-]", profile) == 1)
            return true;
    }
    return false;
}

/* Chooses the active profiles. A profile set by the deployment takes precedence over the files'
 * default. That default is avoided if it is an in-memory development setup, which would say
 * nothing about the real system. */
static void profiles_choose(struct compose *compose, struct compose_service *service,
                            char profiles[PROPERTY_VALUE_BYTES])
{
    static const char *const common_profiles[] = {"prod",   "production", "prd",  "live",
                                                  "docker", "dev",        "local"};
    enum { PRODUCTION_PROFILE_COUNT = 4 };
    struct properties *properties = &service->spring->properties;
    const struct property *active = properties_find(properties, "spring.profiles.active");
    active = active ? active : properties_find(properties, "spring.profiles.default");
    if (strchr(properties_value(properties, active, profiles), '$'))
        profiles[0] = 0;
    bool is_set_by_deployment =
        profiles[0] && active->rank >= RANK_MOUNTED && strcmp(profiles, "default") != 0;
    if (compose->import->profile &&
        (!is_set_by_deployment || properties_have_profile(properties, compose->import->profile))) {
        snprintf(profiles, PROPERTY_VALUE_BYTES, "%s", compose->import->profile);
        return;
    }
    if (is_set_by_deployment) {
        compose_variable(service, active->name);
        return;
    }
    properties_activate(properties, profiles);
    bool has_database = has_real_database(properties);
    for (size_t i = 0; i < sizeof common_profiles / sizeof *common_profiles; i++) {
        if (!properties_have_profile(properties, common_profiles[i]) ||
            (has_database && (i >= PRODUCTION_PROFILE_COUNT || (!service->is_external && !active))))
            continue;
        service->spring->is_profile_assumed = strcmp(profiles, common_profiles[i]) != 0;
        snprintf(profiles, PROPERTY_VALUE_BYTES, "%s", common_profiles[i]);
        break;
    }
    if (!profiles[0] && !has_database)
        service->spring->is_profile_assumed = production_variant_find(properties, profiles);
    if (profiles[0])
        import_assume(compose->import,
                      TR("The Spring profile is %s in the model of %s. --profile selects another.",
                         "모델의 Spring 프로필은 %s입니다(%s). --profile로 바꿀 수 있습니다."),
                      profiles, service->name);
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
            compose->modules->rows[spring->app.modules[i] - compose->modules->rows].is_deployed |=
                i == 0 || !spring->app.modules[i]->starts_spring;
        compose_dockerfile_guess(compose, service, module->folder);
        boot_version_find(compose, spring, module->folder);
    }
    config_files_load(compose, spring);
    if (compose->lone_properties)
        properties_load(&spring->properties, compose->import, compose->lone_properties,
                        service->source, compose->import->text, RANK_IMPORTED);
    container_load(compose, service);
    properties_activate(&spring->properties, "");
    config_imports_load(compose, spring, false);
    profiles_choose(compose, service, profiles);
    properties_activate(&spring->properties, profiles);
    config_imports_load(compose, spring, true);
    spring_app_activate(&spring->app, &spring->properties);
    if (!service->is_external && profiles[0] && word_listed(profiles, "local dev"))
        compose->import->facts.is_development = true;
    if (strcmp(profiles, "default") != 0)
        snprintf(spring->profiles, sizeof spring->profiles, "%.63s", profiles);
    if (!strchr(spring_value(service, "spring.application.name", name), '$'))
        text_add(&TEXT(spring->name), name);
    config_external_find(compose, service);
    compose_host_add(service, spring->name);
}

bool spring_caches_in_redis(const struct compose_service *service)
{
    char type[PROPERTY_VALUE_BYTES];
    spring_value(service, "spring.cache.type", type);
    if (spring_feature(service, FEATURE_REDIS_CACHE_MANAGER).file)
        return spring_feature(service, FEATURE_CACHEABLE).file != NULL;
    return spring_feature(service, FEATURE_CACHEABLE).file &&
           (type[0] ? import_has(type, "redis")
                    : !spring_depends_on(service, "caffeine|ehcache|hazelcast"));
}
