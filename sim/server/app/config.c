/* Runs the readers in order, and keeps the properties that they find. */
#include "sim/server/app/config.h"

#include <string.h>

#include "sim/engine/ascii.h"

#define PLACEHOLDER_LOOKUPS_MAX 32u /* This also ends a circular reference. */

static const struct error_code app_setting_unsupported = {
    .message = {{"the lab cannot simulate `{0}`", "`{0}` 설정은 시뮬레이션할 수 없습니다"}}};
static const struct error_code app_config_too_large = {
    .message = {{"the lab reads at most 200 settings, with names and values of up to 255 bytes, "
                 "and 1,000 bytes of JAVA_OPTS",
                 "설정은 200개까지, 이름과 값은 255바이트까지, JAVA_OPTS는 1,000바이트까지 읽을 수 "
                 "있습니다"}}};

/* --- Problems and notes ----------------------------------------------------------------------- */

bool app_config_fail(struct app_config *config, enum app_problem problem, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    text_vprintf(&TEXT_CLEARED(config->message), format, arguments);
    va_end(arguments);
    config->problem = problem;
    return false;
}

bool app_config_refuse(struct app_config *config, const char *setting)
{
    config->problem = APP_PROBLEM_UNSUPPORTED;
    return error_set(&config->unsupported, &app_setting_unsupported, 0, setting);
}

bool app_config_refuse_size(struct app_config *config)
{
    config->problem = APP_PROBLEM_UNSUPPORTED;
    return error_set(&config->unsupported, &app_config_too_large, 0, NULL);
}

void app_config_ignore(struct app_config *config, const char *name, const char *value)
{
    struct text text = TEXT(config->ignored);
    text.used = strlen(config->ignored);
    text_printf(&text, "%.*s\t%.*s\n", (int)strcspn(name, "\t\n"), name, (int)strcspn(value, "\n"),
                value);
}

/* --- Properties ------------------------------------------------------------------------------- */

static uint16_t app_config_keep(struct app_config *config, const struct text *text)
{
    const uint32_t offset = config->strings_used;
    memcpy(config->strings + offset, text->at, text->used);
    config->strings_used += (uint32_t)text->used + 1;
    return (uint16_t)offset;
}

struct app_property *app_property_add(struct app_config *config, enum app_source source,
                                      const struct text *name, const struct text *value)
{
    if (name->cut || value->cut || config->property_count == APP_PROPERTIES_MAX ||
        config->strings_used + name->used + value->used + 2 > sizeof config->strings) {
        app_config_refuse_size(config);
        return NULL;
    }

    struct app_property *property = &config->properties[config->property_count++];
    *property =
        (struct app_property){.source = (uint8_t)source, .has_value = true, .is_string = true};
    property->name = app_config_keep(config, name);
    property->value = app_config_keep(config, value);
    return property;
}

/* Relaxed binding ignores case, dashes and underscores. */
static bool app_names_match(const char *written, const char *name)
{
    for (;; written++, name++) {
        written += strspn(written, "-_");
        name += strspn(name, "-_");
        if (ascii_lower(*written) != ascii_lower(*name))
            return false;
        if (*name == '\0')
            return true;
    }
}

/* A variable has an underscore for each dot, and an underscore or nothing for each dash. */
static bool app_variable_matches(const char *variable, const char *name)
{
    for (; *name != '\0'; name++) {
        if (*name == '-')
            variable += *variable == '_';
        else if (ascii_lower(*variable) == ascii_lower(*name) || (*name == '.' && *variable == '_'))
            variable++;
        else
            return false;
    }
    return *variable == '\0';
}

/* Within a source, the exact name wins over other spellings, and its last value counts. */
const struct app_property *app_property_find(struct app_config *config, const char *name)
{
    const struct app_property *found = NULL;
    for (uint32_t i = 0; i < config->property_count; i++) {
        struct app_property *property = &config->properties[i];
        const char *written = config->strings + property->name;
        bool matches = app_names_match(written, name);
        if (property->source == APP_SOURCE_ENVIRONMENT)
            matches = app_variable_matches(written, name);
        if (!matches || !property->has_value)
            continue;

        property->is_used = true;
        if (found == NULL || property->source > found->source ||
            (property->source == found->source &&
             (strcmp(written, name) == 0 || strcmp(written, config->strings + found->name) == 0)))
            found = property;
    }
    return found;
}

/* --- Placeholders ----------------------------------------------------------------------------- */

struct app_expansion {
    struct app_config *config;
    struct text *text, *missing;
    unsigned lookups;
};

/* Returns the closing brace of the placeholder whose contents start here, or NULL. */
static const char *app_placeholder_end(const char *at, const char *end)
{
    for (unsigned depth = 0; at < end; at++) {
        if (*at == '}' && depth-- == 0)
            return at;
        depth += *at == '{';
    }
    return NULL;
}

static bool app_expand_range(struct app_expansion *expansion, const char *at, const char *end)
{
    bool is_resolved = true;
    while (at < end) {
        const char *close = NULL;
        if (at[0] == '$' && at[1] == '{')
            close = app_placeholder_end(at + 2, end);
        if (close == NULL) {
            text_add_char(expansion->text, *at++);
            continue;
        }

        char name[APP_VALUE_BYTES];
        const char *colon = at + strcspn(at, ":}");
        text_add_bytes(&TEXT_CLEARED(name), at + 2, (size_t)(colon - at - 2));
        const struct app_property *property = app_property_find(expansion->config, name);
        const bool may_continue = expansion->lookups++ < PLACEHOLDER_LOOKUPS_MAX;
        if (may_continue && property != NULL) {
            const char *value = expansion->config->strings + property->value;
            is_resolved &= app_expand_range(expansion, value, value + strlen(value));
        } else if (may_continue && *colon == ':') {
            is_resolved &= app_expand_range(expansion, colon + 1, close);
        } else {
            text_add_bytes(expansion->text, at, (size_t)(close + 1 - at));
            if (expansion->missing->used == 0)
                text_add(expansion->missing, name);
            is_resolved = false;
        }
        at = close + 1;
    }
    return is_resolved;
}

bool app_property_expand(struct app_config *config, const char *value, struct text *text,
                         struct text *missing)
{
    struct app_expansion expansion = {config, text, missing, 0};
    return app_expand_range(&expansion, value, value + strlen(value));
}

/* --- Reading ---------------------------------------------------------------------------------- */

bool app_config_read(struct app_config *config, const char *environment, const char *yaml,
                     const char *properties)
{
    if (environment == NULL)
        return app_config_fail(config, APP_PROBLEM_ENVIRONMENT,
                               "Failed to load environment files: No such file or directory\n"
                               "Failed to run 'start' task: No such file or directory");

    /* Spring Boot starts without application.yml, and only then misses the properties. */
    if (!app_environment_read(config, environment) || !app_jvm_options_read(config) ||
        (yaml != NULL && !app_yaml_read(config, yaml)) ||
        (properties != NULL && !app_properties_read(config, properties)))
        return false;
    const bool is_bound = app_settings_bind(config);

    for (uint32_t i = 0; i < config->property_count; i++) {
        const struct app_property *property = &config->properties[i];
        if (property->has_value && !property->is_used)
            app_config_ignore(config, config->strings + property->name,
                              config->strings + property->value);
    }
    return is_bound;
}
