/* Imports the TTL of the cache and the timeout of sessions. See expiry.h. */
#include "lab/tools/import/project/spring/expiry.h"

#include "lab/tools/import/project/source/numbers.h"
#include "lab/tools/import/project/spring/boot.h"
#include "lab/tools/import/project/spring/code_settings.h"

/* If the code has several of these, the first one here decides. */
static const struct {
    const char *name;
    enum spring_feature feature;
} setters[] = {{"entryTtl", FEATURE_CACHE_TTL},
               {"setMaxInactiveInterval", FEATURE_SESSION_TIMEOUT},
               {"setDefaultMaxInactiveInterval", FEATURE_SESSION_TIMEOUT},
               {"maxInactiveIntervalInSeconds", FEATURE_SESSION_TIMEOUT}};

/* Returns true if the token is in the settings of one named cache, rather than in the defaults. */
static bool is_for_named_cache(const struct source_file *file, uint32_t at)
{
    while ((at = token_at(file, at)->parent) != 0)
        if (token_is(file, at - 1, "put of mapOf withCacheConfiguration withInitialCache*"))
            return true;
    return false;
}

void expiry_read(struct mentions *mentions, const struct source_file *file)
{
    if (!strstr(file->code, "entryTtl") && !strstr(file->code, "axInactiveInterval"))
        return;

    for (size_t i = 0; i < sizeof setters / sizeof *setters; i++)
        for (uint32_t at = 1; at < file->end; at++) {
            uint32_t argument = code_setting_find_argument(file, at, setters[i].name);
            if (token_is(file, at, setters[i].name) && token_is(file, at + 1, "="))
                argument = at + 2;
            if (argument == 0)
                continue;
            const struct source_scope scope = scope_around(file, at);
            struct mention *mention =
                mention_add(mentions, file, setters[i].feature, token_at(file, at)->start);
            mention->setter = setters[i].name;
            mention->precedence = (unsigned)i + is_for_named_cache(file, at);
            source_duration_read(&scope, argument, &TEXT(mention->value));
        }
}

/* Sets the parameter to a duration in Spring's notation, where a bare number has `unit`. */
static bool duration_apply(struct component_settings *settings, const char *parameter,
                           const char *value, const char *unit)
{
    char text[PROPERTY_VALUE_BYTES];
    uint64_t duration_ns;
    const bool is_bare = value[strspn(value, "0123456789")] == 0;
    text_printf(&TEXT_CLEARED(text), "%s%s", value, is_bare ? unit : "");
    if (!spring_duration_parse(text, &duration_ns))
        return false;
    value_add_exact(&TEXT_CLEARED(text), duration_ns, UNIT_DURATION, NULL);
    return component_settings_try(settings, parameter, text);
}

/* Returns false if the code does not set this duration. */
static bool code_import(const struct compose_service *service, struct component_settings *settings,
                        enum spring_feature feature, const char *parameter, const char *unit)
{
    const struct mentions *mentions = &service->spring->app.mentions;
    const struct mention *best = NULL;
    for (uint32_t i = 0; i < mentions->count; i++)
        if (mentions->rows[i].feature == feature &&
            (!best || mentions->rows[i].precedence < best->precedence))
            best = &mentions->rows[i];
    if (!best)
        return false;

    char written[sizeof best->value], value[PROPERTY_VALUE_BYTES];
    memcpy(written, best->value, sizeof written);
    properties_value(&service->spring->properties, &(struct property){.value = written}, value);
    if (!duration_apply(settings, parameter, value, unit)) {
        code_setting_note_unread(service, settings, best->source, best->setter, parameter);
        return true;
    }
    const char *applied = variables_find(&settings->values, parameter);
    import_fact(service->import, parameter, NULL, best->source, "%s: %s", best->setter, applied);
    for (uint32_t i = 0; i < mentions->count; i++)
        if (mentions->rows[i].feature == feature && strcmp(mentions->rows[i].value, written) != 0)
            import_assume_setting(
                service->import, parameter,
                tr(service->import->language,
                   "%s=%s: the code sets several values, and the model uses the one at %s:%u.",
                   "%s=%s: 코드에서 여러 값을 설정하며 모델에서는 %s:%u의 값을 사용합니다."),
                parameter, applied, import_short_path(service->import, best->source.file),
                best->source.line);
    return true;
}

/* The code takes precedence over the first of these properties that is set. Spring Boot also
 * ignores the property if the app has the feature `replacement`, which replaces its own beans. */
static void duration_import(struct compose *compose, const struct compose_service *service,
                            struct component_settings *settings, const char *parameter,
                            const char *names, enum spring_feature feature,
                            enum spring_feature replacement)
{
    const char *unit = feature == FEATURE_CACHE_TTL ? "ms" : "s";
    const bool is_in_code = code_import(service, settings, feature, parameter, unit);
    const struct property *property = NULL;
    char name[64], value[PROPERTY_VALUE_BYTES];
    while (!property && text_list_next(&names, name, sizeof name))
        property = boot_setting_find(compose, service, name, parameter, NULL);
    if (!property)
        return;

    compose_variable(service, property->name);
    const struct source_line code = spring_feature(service, is_in_code ? feature : replacement);
    if (code.file) {
        if (!is_in_code || !spring_code_find(compose, service, name, true).file)
            runtime_note_overridden(service, property, code);
        return;
    }
    properties_value(&service->spring->properties, property, value);
    if (duration_apply(settings, parameter, value, unit))
        import_fact(service->import, parameter, NULL, property->source, "%s: %s", property->name,
                    value);
    else
        runtime_report_unusable(compose, property, value, parameter, NULL);
}

void expiry_import_cache_ttl(struct compose *compose, const struct compose_service *service,
                             struct component_settings *settings)
{
    const char *key = "spring.cache.redis.time-to-live";
    duration_import(compose, service, settings, "cache_ttl", key, FEATURE_CACHE_TTL,
                    FEATURE_CACHE_CONFIGURATION);
    if (!variables_find(&settings->values, "cache_ttl"))
        import_assume_setting(
            service->import, "cache_ttl",
            tr(service->import->language,
               "cache_ttl=0s: no time-to-live was read for %s, so its cached values are assumed "
               "never to expire.",
               "cache_ttl=0s: %s에서 읽은 time-to-live가 없으므로 캐시가 만료되지 않는다고 "
               "가정합니다."),
            service->import->component);
}

/* Spring Session falls back to the web server's timeout. */
void expiry_import_session_timeout(struct compose *compose, const struct compose_service *service,
                                   struct component_settings *settings)
{
    duration_import(
        compose, service, settings, "session_timeout",
        "spring.session.timeout server.servlet.session.timeout server.reactive.session.timeout",
        FEATURE_SESSION_TIMEOUT, FEATURE_REDIS_SESSIONS);
}
