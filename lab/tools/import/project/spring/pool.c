/*
 * Imports a Spring app's connection pool settings. Spring Boot's pool properties apply only to the
 * DataSource that Spring Boot builds, so a DataSource that the app builds is handled separately.
 */
#include "lab/tools/import/project/spring/pool.h"

#include "lab/tools/import/project/spring/boot.h"

#define HIKARI "spring.datasource.hikari"

static const struct {
    const char *name, *parameter;
} pool_settings[] = {{HIKARI ".maximum-pool-size", "maximumPoolSize"},
                     {HIKARI ".minimum-idle", "minimumIdle"},
                     {HIKARI ".connection-timeout", "connectionTimeout"},
                     {HIKARI ".idle-timeout", "idleTimeout"},
                     {HIKARI ".max-lifetime", "maxLifetime"},
                     {HIKARI ".keepalive-time", "keepaliveTime"},
                     {HIKARI ".validation-timeout", "validationTimeout"},
                     {HIKARI ".leak-detection-threshold", "leakDetectionThreshold"},
                     {"spring.datasource.dbcp2.max-total", "maximumPoolSize"},
                     {"spring.datasource.tomcat.max-active", "maximumPoolSize"}};

/* Returns where the code names the prefix, as @ConfigurationProperties does. */
static struct source_line binding_find(const struct compose *compose,
                                       const struct compose_service *service, const char *prefix)
{
    char words[512];
    snprintf(words, sizeof words, "\"%s\"|\"%s.hikari\"|\"%s.configuration\"", prefix, prefix,
             prefix);
    return spring_code_find(compose, service, words, true);
}

/* A DataSource that the app builds itself is bound to the prefix of its URL.  Returns false if no
 * URL has a prefix of its own. */
static bool prefix_find(const struct compose *compose, const struct compose_service *service,
                        bool is_replica, struct text *prefix)
{
    const struct properties *properties = &service->spring->properties;
    char url[PROPERTY_VALUE_BYTES];
    bool has_standard =
        spring_value(service, "spring.datasource.url", url)[0] && !import_has(url, ":h2:|:hsqldb:");
    for (uint32_t i = 0; i < properties->active_count; i++) {
        const struct property *property = properties->active[i];
        const char *last_dot = strrchr(property->name, '.');
        bool is_jdbc_url = last_dot && import_has_word(last_dot + 1, "jdbc-url|jdbcurl|jdbc_url");
        if (!last_dot || !(is_jdbc_url || text_same_letters(last_dot + 1, "url")) ||
            !(is_jdbc_url || strstr(property->key, "datasource") ||
              strncmp(property->value, "jdbc:", 5) == 0) ||
            import_has(property->key,
                       "springdatasourceurl|springdatasourcehikarijdbcurl|flyway|liquibase") ||
            import_has(property->key, "read|slave|replica") != is_replica ||
            (has_standard && !is_replica && !import_has(property->key, "write|master|primary")))
            continue;
        text_clear(prefix);
        text_add_bytes(prefix, property->name, (size_t)(last_dot - property->name));
        import_fact(compose->import, FACT_POOL_PREFIX, is_replica ? "replica" : "primary",
                    property->source, "%.*s", (int)(last_dot - property->name), property->name);
        return true;
    }
    return false;
}

/* The model has one pool per app, so a value that only another pool has makes the setting unknown.
 */
static void other_pools_check(struct compose *compose, const struct compose_service *service,
                              const struct property *applied, const struct property *bypassed,
                              const char *parameter)
{
    const struct properties *properties = &service->spring->properties;
    for (uint32_t i = 0; i < properties->active_count; i++) {
        const struct property *other = properties->active[i];
        if (other != bypassed && import_has(other->key, parameter) &&
            import_has(other->key, "datasource|hikari|db|jdbc|master|slave|replica") &&
            (!applied || strcmp(other->value, applied->value) != 0))
            import_unknown_fact(compose->import, parameter, NULL, other->source,
                                TR("this value may apply to another of the app's pools",
                                   "이 값은 앱의 다른 커넥션 풀에 적용될 수 있음"));
    }
}

/* One wrong indentation puts the pool's settings below spring.jpa or spring. */
static void misplaced_keys_find(struct compose *compose, const struct compose_service *service)
{
    const struct bypass bypass = {{0},
                                  TR("Spring Boot reads the pool's settings only below " HIKARI ".",
                                     "Spring Boot는 커넥션 풀 설정을 " HIKARI
                                     " 아래에서만 읽습니다."),
                                  TR("Move the hikari block below spring.datasource",
                                     "hikari 블록을 spring.datasource 아래로 이동")};
    char prefix[32], name[96];
    for (const char *prefixes = "spring spring.jpa spring.jpa.properties";
         text_list_next(&prefixes, prefix, sizeof prefix);) {
        snprintf(name, sizeof name, "%s.hikari.maximum-pool-size", prefix);
        boot_setting_mark_bypassed(compose, service, name, NULL, bypass);
    }
}

/* Spring Boot 3.4 has HikariCP 5.1, which sends no keepalives unless the app asks for them. */
static void keepalive_default_apply(struct compose *compose, const struct compose_service *service,
                                    struct component_settings *settings)
{
    const struct spring *spring = service->spring;
    if (spring->version == 0 || spring->version >= 305 ||
        variables_find(&settings->values, "keepaliveTime"))
        return;
    component_settings_try(settings, "keepaliveTime", "0");
    import_fact(compose->import, "keepaliveTime", NULL,
                (struct source_line){spring->version_file, spring->version_line},
                TR("HikariCP's keepalive is off by default before Spring Boot 3.5",
                   "Spring Boot 3.5 이전에는 HikariCP의 keepalive가 기본으로 꺼져 있음"))
        ->basis = BASIS_DEFAULT;
}

void spring_pool_import(struct compose *compose, const struct compose_service *service,
                        struct component_settings *settings)
{
    const struct properties *properties = &service->spring->properties;
    char prefix[128], detail[300], fix[300], setter[96];
    bool has_replica = prefix_find(compose, service, true, &TEXT_CLEARED(prefix));
    bool has_prefix = prefix_find(compose, service, false, &TEXT_CLEARED(prefix));
    const struct source_line bean =
        spring_code_find(compose, service,
                         "HikariDataSource(|HikariConfig(|DataSourceBuilder.|"
                         "initializeDataSourceBuilder(|ManagerDataSource(",
                         false);
    const struct source_line binding =
        bean.file ? binding_find(compose, service, has_prefix ? prefix : "spring.datasource")
                  : bean;
    snprintf(detail, sizeof detail,
             TR("The app builds its own DataSource from the keys below %s.",
                "앱이 %s 아래의 키로 DataSource를 직접 만듭니다."),
             prefix);
    snprintf(fix, sizeof fix, TR("Move the key below %s", "키를 %s 아래로 이동"), prefix);
    if (!bean.file && !has_prefix) {
        import_fact(compose->import, FACT_DATASOURCE, NULL,
                    spring_key_location(service, "springdatasourceurl", (struct source_line){0}),
                    "%s", "");
        boot_setting_find(compose, service, "spring.datasource.maximum-pool-size", NULL, NULL);
        boot_setting_find(compose, service, "spring.datasource.connection-timeout", NULL, NULL);
        misplaced_keys_find(compose, service);
    }
    for (size_t i = 0; i < sizeof pool_settings / sizeof *pool_settings; i++) {
        const char *name = pool_settings[i].name, *parameter = pool_settings[i].parameter;
        const struct property *standard = properties_find(properties, name),
                              *property = has_prefix ? properties_find_pool_setting(properties,
                                                                                    prefix, name)
                                                     : standard;
        if (property)
            runtime_property_apply(compose, service, settings, property, parameter, false);
        if (!import_has(name, "maximum-pool-size|connection-timeout"))
            continue;
        if (has_prefix || has_replica || bean.file)
            other_pools_check(compose, service, property, has_prefix ? standard : NULL, parameter);
        if (!bean.file)
            continue;
        snprintf(setter, sizeof setter, "%s(|%s =", parameter + 1, parameter);
        const struct source_line code_source = spring_code_find(compose, service, setter, false);
        if (code_source.file || !binding.file)
            import_unknown_fact(
                compose->import, parameter, NULL, code_source.file ? code_source : bean,
                TR("the code configures its own DataSource", "코드에서 DataSource를 직접 설정함"));
        else if (has_prefix && property != standard)
            boot_setting_mark_bypassed(compose, service, name, NULL,
                                       (struct bypass){binding, detail, fix});
    }
    keepalive_default_apply(compose, service, settings);
}
