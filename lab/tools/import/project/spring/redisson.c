/* Finds retryAttempts and readMode in the code or in Redisson's configuration file. */
#include "lab/tools/import/project/spring/redisson.h"

#define RETRIES_MAX 100u

/* Redisson's starter replaces Lettuce, unless the app makes its own connection factory. */
bool uses_redisson(const struct compose_service *service)
{
    bool has_template = spring_feature(service, FEATURE_REDIS_TEMPLATE).file ||
                        spring_feature(service, FEATURE_CACHEABLE).file;
    return (spring_feature(service, FEATURE_REDISSON).file && !has_template) ||
           ((spring_depends_on(service, "redisson-spring") ||
             spring_feature(service, FEATURE_REDISSON_FACTORY).file) &&
            !spring_feature(service, FEATURE_CUSTOM_LETTUCE).file &&
            !spring_feature(service, FEATURE_CUSTOM_JEDIS).file);
}

/* Returns false unless the text starts with a count that the simulator accepts. */
static bool count_parse(const char *text, uint32_t *count)
{
    char *end;
    unsigned long number = strtoul(text, &end, 10);
    if (end == text || number > RETRIES_MAX || (*end != 0 && *end != ')'))
        return false;
    *count = (uint32_t)number;
    return true;
}

static bool retries_read_from_code(struct source_line source, uint32_t *count)
{
    char *text = source.file ? source_code_read(source.file) : NULL;
    const char *call = text ? strstr(text, REDISSON_RETRIES_SETTER) : NULL;
    bool is_literal = call && count_parse(call + strlen(REDISSON_RETRIES_SETTER), count);
    free(text);
    return is_literal;
}

/* Redisson 3.48 raised the default from 3 to 4.  Without a version, the current one is assumed. */
static uint32_t default_retries(const struct spring_app *app, bool *is_known)
{
    for (uint32_t i = 0; i < app->count; i++) {
        const char *at = strstr(app->modules[i]->build, "org.redisson");
        size_t skipped = at ? strcspn(at, "0123456789$") : 0;
        *is_known = at && skipped < 120 && strncmp(at + skipped, "3.", 2) == 0;
        if (*is_known)
            return strtoul(at + skipped + 2, NULL, 10) < 48 ? 3 : 4;
    }
    return 4;
}

void redisson_retries_find(struct compose *compose, const struct compose_service *service,
                           struct source_line source)
{
    struct import *import = compose->import;
    const struct properties *properties = &service->spring->properties;
    if (!uses_redisson(service) ||
        facts_find(&import->facts, import->component, FACT_REDISSON_RETRIES, NULL))
        return;
    bool has_version = false;
    uint32_t count = default_retries(&service->spring->app, &has_version);
    struct source_line origin = spring_feature(service, FEATURE_REDISSON_RETRIES);
    bool is_known = retries_read_from_code(origin, &count);
    for (uint32_t i = 0; !is_known && i < properties->active_count; i++) {
        const struct property *property = properties->active[i];
        char value[PROPERTY_VALUE_BYTES];
        is_known = import_has(property->key, "configretryattempts|redissonretryattempts") &&
                   count_parse(properties_value(properties, property, value), &count);
        origin = property->source;
    }
    struct fact *fact = import_fact(import, FACT_REDISSON_RETRIES, NULL, is_known ? origin : source,
                                    is_known ? "Redisson retryAttempts: %u"
                                             : tr(import->language,
                                                  "Redisson resends a command %u times by default",
                                                  "Redisson은 기본으로 명령을 %u번 재전송"),
                                    count);
    fact->number = count;
    fact->basis = is_known ? BASIS_READ : has_version ? BASIS_DEFAULT : BASIS_ASSUMED;
}

void redisson_read_mode_import(struct compose *compose, const struct compose_service *service,
                               struct component_settings *settings)
{
    struct import *import = compose->import;
    const struct properties *properties = &service->spring->properties;
    struct source_line source = spring_feature(service, FEATURE_READ_MODE);
    char *code = source.file ? source_code_read(source.file) : NULL;
    char mode[PROPERTY_VALUE_BYTES] = "";
    for (const char *at = code; at && !mode[0] && (at = strstr(at, "ReadMode.")) != NULL; at++)
        sscanf(at, "ReadMode.%15[A-Z_]", mode);
    free(code);
    for (uint32_t i = 0; !mode[0] && i < properties->active_count; i++)
        if (import_has(properties->active[i]->key, "configreadmode|redissonreadmode")) {
            properties_value(properties, properties->active[i], mode);
            source = properties->active[i]->source;
        }
    if (mode[0] && component_settings_try(settings, "readMode", mode)) {
        import_fact(import, "readMode", NULL, source, "Redisson readMode: %s", mode);
        return;
    }
    component_settings_try(settings, "readMode", "slave");
    import_fact(import, "readMode", NULL, source.file ? source : service->source, "%s",
                tr(import->language, "Redisson reads from replicas by default",
                   "Redisson은 기본으로 레플리카에서 읽음"))
        ->basis = source.file ? BASIS_ASSUMED : BASIS_DEFAULT;
}
