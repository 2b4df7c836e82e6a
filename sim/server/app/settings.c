/*
 * Binds the properties that the lab simulates.  Spring Boot's binder reads those of `spring` and
 * `server`, and the application reads its own with @Value, which has other errors.
 */
#include <string.h>

#include "sim/engine/ascii.h"
#include "sim/server/app/config.h"

#define BEAN_ERROR                                                                                 \
    "org.springframework.beans.factory.BeanCreationException: Error creating bean with name "
#define FIELD_ERROR                                                                                \
    "org.springframework.beans.factory.UnsatisfiedDependencyException: Error creating bean with "  \
    "name 'chat': Unsatisfied dependency expressed through field '%s'\nCaused by: "                \
    "org.springframework.beans.TypeMismatchException: Failed to convert value of type "            \
    "'java.lang.String' to required type "
#define ILLEGAL_ARGUMENT "\nCaused by: java.lang.IllegalArgumentException"
#define POOL_SIZE_KEY    "spring.datasource.hikari.maximum-pool-size"

enum { DEFAULT_HTTP_PORT = 8080, DEFAULT_POOL_SIZE = 10, DEFAULT_REDIS_PORT = 6379 };

struct app_value {
    const char *name;
    const struct app_property *property; /* NULL if no source has it. */
    bool is_resolved;                    /* Otherwise `missing` names a placeholder. */
    char text[APP_VALUE_BYTES], missing[APP_VALUE_BYTES];
};

static void app_value_read(struct app_config *config, const char *name, struct app_value *value)
{
    *value = (struct app_value){.name = name, .property = app_property_find(config, name)};
    if (value->property != NULL)
        value->is_resolved = app_property_expand(config, config->strings + value->property->value,
                                                 &TEXT(value->text), &TEXT(value->missing));
}

/* Spring removes all white space before it converts a string. */
static bool app_value_parse_int(const struct app_value *value, int64_t *number)
{
    const char *at = value->text + strspn(value->text, " ");
    const bool is_negative = *at == '-';
    at += *at == '-' || *at == '+';
    if (!ascii_is_digit(*at))
        return false;

    for (*number = 0; *at != '\0' && *number <= INT32_MAX; at++) {
        if (ascii_is_digit(*at))
            *number = *number * 10 + (*at - '0');
        else if (*at != ' ')
            return false;
    }
    if (*number > INT32_MAX)
        return false;
    if (is_negative)
        *number = -*number;
    return true;
}

/* --- The binder ------------------------------------------------------------------------------- */

static bool app_fail_binding(struct app_config *config, const struct app_value *value,
                             const char *prefix, const char *type, const char *reason)
{
    char origin[APP_VALUE_BYTES + 64];
    const struct app_property *property = value->property;
    const char *written = config->strings + property->name;
    if (property->source == APP_SOURCE_YAML)
        text_printf(&TEXT(origin), "URL [file:application.yml] - %u:%u", property->line,
                    property->column);
    else if (property->source == APP_SOURCE_PROPERTIES)
        text_printf(&TEXT(origin), "URL [file:application.properties] - %u:%u", property->line,
                    property->column);
    else if (property->source == APP_SOURCE_ENVIRONMENT)
        text_printf(&TEXT(origin), "System Environment Property \"%s\"", written);
    else
        text_printf(&TEXT(origin), "\"%s\" from property source \"systemProperties\"", written);

    return app_config_fail(config, APP_PROBLEM_ANALYZED,
                           "Failed to bind properties under '%s' to %s:\n    Property: %s\n"
                           "    Value: \"%s\"\n    Origin: %s\n    Reason: %s",
                           prefix, type, value->name, config->strings + property->value, origin,
                           reason);
}

/* Leaves the default in *number if the property is absent, or empty and of a boxed type. */
static bool app_bind_int(struct app_config *config, struct app_value *value, const char *type,
                         int64_t *number)
{
    const bool is_empty = value->text[0] == '\0';
    if (value->property == NULL || (is_empty && strcmp(type, "int") != 0))
        return true;
    if (!value->property->is_string)
        value->text[strcspn(value->text, ".")] = '\0'; /* The binder truncates a YAML float. */
    if (app_value_parse_int(value, number))
        return true;

    char reason[APP_VALUE_BYTES + 160];
    struct text text = TEXT(reason);
    text_printf(&text, "failed to convert java.lang.String to %s (caused by java.lang.", type);
    if (is_empty)
        text_add(&text,
                 "IllegalArgumentException: A null value cannot be assigned to a primitive type)");
    else
        text_printf(&text, "NumberFormatException: For input string: \"%s\")", value->text);
    return app_fail_binding(config, value, value->name, type, reason);
}

static bool app_refuse_value(struct app_config *config, const struct app_value *value)
{
    char setting[2 * APP_VALUE_BYTES];
    text_printf(&TEXT(setting), "%s: %s", value->name, value->text);
    return app_config_refuse(config, setting);
}

static bool app_bind_port(struct app_config *config)
{
    struct app_value value;
    int64_t port = DEFAULT_HTTP_PORT;
    app_value_read(config, "server.port", &value);
    if (!app_bind_int(config, &value, "java.lang.Integer", &port))
        return false;

    if (port <= 0) /* These values choose a random port, or none. */
        return app_refuse_value(config, &value);
    if (port > UINT16_MAX)
        return app_config_fail(config, APP_PROBLEM_VALUE,
                               "org.springframework.context.ApplicationContextException: Failed to "
                               "start bean 'webServerStartStop'" ILLEGAL_ARGUMENT
                               ": port out of range:%" PRId64,
                               port);
    config->settings.port = (uint32_t)port;
    return true;
}

static bool app_bind_url(struct app_config *config)
{
    struct app_value value;
    struct jdbc_url url;
    app_value_read(config, "spring.datasource.url", &value);
    jdbc_url_parse(value.text, &url);
    const bool is_empty = value.text[0] == '\0';

    if (!is_empty && strncmp(value.text, "jdbc", strlen("jdbc")) != 0)
        return app_config_fail(config, APP_PROBLEM_VALUE,
                               BEAN_ERROR "'dataSource'" ILLEGAL_ARGUMENT
                                          ": 'url' must start with \"jdbc\"");
    if (url.status == JDBC_URL_NO_DRIVER)
        return app_config_fail(
            config, APP_PROBLEM_ANALYZED,
            "Failed to configure a DataSource: %sno embedded datasource could "
            "be configured.\nReason: Failed to determine a suitable driver class",
            is_empty ? "'url' attribute is not specified and " : "");
    if ((config->drivers >> url.dialect & 1) == 0)
        return app_config_fail(config, APP_PROBLEM_VALUE,
                               BEAN_ERROR
                               "'dataSource'\nCaused by: java.lang.RuntimeException: "
                               "Failed to load driver class %s in either of HikariConfig "
                               "class loader or Thread context classloader",
                               jdbc_url_driver(url.dialect));
    if (url.status == JDBC_URL_UNSUPPORTED)
        return app_refuse_value(config, &value);

    if (url.options[0] != '\0')
        app_config_ignore(config, url.options, "");
    text_add(&TEXT(config->settings.url), value.text);
    return true;
}

static bool app_bind_pool_size(struct app_config *config)
{
    struct app_value value;
    int64_t size = DEFAULT_POOL_SIZE;
    app_value_read(config, POOL_SIZE_KEY, &value);
    if (!app_bind_int(config, &value, "int", &size))
        return false;

    if (size < 1)
        return app_fail_binding(config, &value, "spring.datasource.hikari",
                                "com.zaxxer.hikari.HikariDataSource",
                                "java.lang.IllegalArgumentException: maxPoolSize cannot be less "
                                "than 1");
    config->settings.pool_size = (uint32_t)size;
    return true;
}

static bool app_bind_dialect(struct app_config *config)
{
    static const char package[] = "org.hibernate.dialect.";
    struct app_value value, platform;
    app_value_read(config, "spring.jpa.properties.hibernate.dialect", &value);
    app_value_read(config, "spring.jpa.database-platform", &platform);
    if (value.text[0] == '\0')
        value = platform;
    if (value.text[0] == '\0')
        return true;

    config->settings.has_dialect = 1;
    if (list_has("MySQL MariaDB PostgreSQL", value.text) ||
        (strncmp(value.text, package, strlen(package)) == 0 &&
         list_has("MySQLDialect MySQL8Dialect MariaDBDialect PostgreSQLDialect",
                  value.text + strlen(package))))
        return true;
    if (list_has("H2 Oracle SQLServer", value.text) ||
        list_has("org.hibernate.dialect.H2Dialect org.hibernate.dialect.OracleDialect "
                 "org.hibernate.dialect.SQLServerDialect",
                 value.text))
        return app_refuse_value(config, &value);

    return app_config_fail(config, APP_PROBLEM_VALUE,
                           BEAN_ERROR
                           "'entityManagerFactory'\nCaused by: org.hibernate.boot."
                           "registry.selector.spi.StrategySelectionException: Unable to "
                           "resolve name [%s] as strategy [org.hibernate.dialect.Dialect]",
                           value.text);
}

static bool app_bind_redis(struct app_config *config)
{
    struct app_value host, port;
    int64_t number = DEFAULT_REDIS_PORT;
    app_value_read(config, "spring.data.redis.host", &host);
    app_value_read(config, "spring.data.redis.port", &port);
    if (!app_bind_int(config, &port, "int", &number))
        return false;

    if (number < 1 || number > UINT16_MAX)
        return app_refuse_value(config, &port);
    if (host.property == NULL)
        text_add(&TEXT(host.text), "localhost");
    if (host.text[0] == '\0')
        return app_config_fail(config, APP_PROBLEM_VALUE,
                               BEAN_ERROR "'redisConnectionFactory'" ILLEGAL_ARGUMENT
                                          ": 'host' must not be empty");
    text_add(&TEXT(config->settings.redis_host), host.text);
    config->settings.redis_port = (uint32_t)number;
    return true;
}

/* --- @Value ----------------------------------------------------------------------------------- */

static bool app_inject(struct app_config *config, const char *name, struct app_value *value)
{
    char written[APP_VALUE_BYTES];
    app_value_read(config, name, value);
    if (value->is_resolved)
        return true;

    if (value->property == NULL) {
        text_add(&TEXT(value->missing), name);
        text_printf(&TEXT(written), "${%s}", name);
    } else {
        text_add(&TEXT(written), config->strings + value->property->value);
    }
    return app_config_fail(config, APP_PROBLEM_VALUE,
                           BEAN_ERROR "'chat': Injection of autowired dependencies failed\n"
                                      "Caused by: org.springframework.util."
                                      "PlaceholderResolutionException: Could not resolve "
                                      "placeholder '%s' in value \"%s\"",
                           value->missing, written);
}

static bool app_inject_threads(struct app_config *config)
{
    struct app_value value;
    int64_t threads = 0;
    if (!app_inject(config, "chat.inbound-threads", &value))
        return false;

    if (!app_value_parse_int(&value, &threads))
        return app_config_fail(config, APP_PROBLEM_VALUE,
                               FIELD_ERROR "'int'; For input string: \"%s\"", "threads",
                               value.text);
    if (threads < 0)
        return app_config_fail(config, APP_PROBLEM_VALUE,
                               BEAN_ERROR "'clientInboundChannelExecutor'" ILLEGAL_ARGUMENT);

    /* A ThreadPoolExecutor without core threads still starts one for its queue. */
    config->settings.inbound_threads = (uint32_t)threads + (threads == 0);
    return true;
}

static bool app_inject_archive(struct app_config *config)
{
    struct app_value value;
    char lower[APP_VALUE_BYTES];
    if (!app_inject(config, "chat.archive.enabled", &value))
        return false;

    text_add_lower(&TEXT_CLEARED(lower), value.text);
    config->settings.archives = list_has("true on yes 1", lower);
    return config->settings.archives || list_has("false off no 0", lower) ||
           app_config_fail(config, APP_PROBLEM_VALUE,
                           FIELD_ERROR "'boolean'; Invalid boolean value [%s]", "archive",
                           value.text);
}

/* Every step runs, so that the properties after a wrong one still count as used.  The last step is
 * the first of a real start, so its problem remains, unless the lab has refused a value. */
bool app_settings_bind(struct app_config *config)
{
    static bool (*const steps[])(struct app_config *) = {
        app_bind_redis,     app_inject_archive, app_inject_threads, app_bind_dialect,
        app_bind_pool_size, app_bind_url,       app_bind_port};
    for (size_t i = 0; i < sizeof steps / sizeof *steps; i++)
        if (!steps[i](config) && config->problem == APP_PROBLEM_UNSUPPORTED)
            break;
    return config->problem == APP_PROBLEM_NONE;
}
