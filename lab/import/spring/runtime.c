/* A server's own settings: its threads, its connection pool, its timeouts and its heap. */
#include "lab/import/spring/runtime.h"

#define TR(en, ko)    tr(compose->import->language, en, ko)
#define COUNT_MAX     1000U
#define MIB           (UINT64_C(1) << 20)
#define JVM_MIN_BYTES (192 * MIB) /* A lower limit leaves no room for a JVM's own 92 MiB. */

/* --- Spring --- */

enum needs { ALWAYS, WITH_DATABASE, WITH_CACHE };
static const struct {
    const char *name, *parameter;
    enum needs needs;
    bool is_duration; /* It takes Spring's units. */
} spring_settings[] = {
    {"spring.datasource.hikari.maximum-pool-size", "maximumPoolSize", WITH_DATABASE, false},
    {"spring.datasource.hikari.minimum-idle", "minimumIdle", WITH_DATABASE, false},
    {"spring.datasource.hikari.connection-timeout", "connectionTimeout", WITH_DATABASE, false},
    {"spring.datasource.hikari.idle-timeout", "idleTimeout", WITH_DATABASE, false},
    {"spring.datasource.hikari.max-lifetime", "maxLifetime", WITH_DATABASE, false},
    {"spring.datasource.hikari.keepalive-time", "keepaliveTime", WITH_DATABASE, false},
    {"spring.datasource.hikari.validation-timeout", "validationTimeout", WITH_DATABASE, false},
    {"spring.datasource.hikari.leak-detection-threshold", "leakDetectionThreshold", WITH_DATABASE,
     false},
    {"spring.datasource.dbcp2.max-total", "maximumPoolSize", WITH_DATABASE, false},
    {"spring.datasource.tomcat.max-active", "maximumPoolSize", WITH_DATABASE, false},
    {"server.tomcat.max-threads", "maxThreads", ALWAYS, false},
    {"server.tomcat.threads.max", "maxThreads", ALWAYS, false},
    {"server.tomcat.max-connections", "maxConnections", ALWAYS, false},
    {"server.tomcat.accept-count", "acceptCount", ALWAYS, false},
    {"server.shutdown", "shutdown", ALWAYS, false},
    {"spring.lifecycle.timeout-per-shutdown-phase", "shutdown_timeout", ALWAYS, true},
    {"spring.cache.redis.time-to-live", "cache_ttl", WITH_CACHE, true}};

/* A DataSource that the app builds itself is bound to the prefix of its URL, and Spring Boot's own
 * pool settings do not reach it.  Returns false if the app uses Spring Boot's DataSource. */
static bool pool_prefix_find(const struct compose_service *service, bool is_replica,
                             struct text *prefix)
{
    const struct properties *properties = &service->spring->properties;
    char url[PROPERTY_VALUE_BYTES];
    bool has_standard =
        spring_value(service, "spring.datasource.url", url)[0] && !import_has(url, ":h2:|:hsqldb:");
    for (uint32_t i = 0; i < properties->active_count; i++) {
        const struct property *property = properties->active[i];
        const char *last = strrchr(property->name, '.');
        if (!last || !strstr(property->key, "datasource") ||
            !(text_same_letters(last + 1, "url") || text_same_letters(last + 1, "jdbc-url")) ||
            import_has(property->key, "springdatasourceurl|springdatasourcehikarijdbcurl") ||
            import_has(property->key, "read|slave|replica") != is_replica ||
            (has_standard && !is_replica && !import_has(property->key, "write|master|primary")))
            continue;
        text_add_bytes(prefix, property->name, (size_t)(last - property->name));
        return true;
    }
    return false;
}

static void unusable_note(struct compose *compose, const struct property *property,
                          const char *value)
{
    import_note(compose->import,
                strchr(value, '$')
                    ? TR("%s:%u: %s comes from a variable that is not set, so its default is used.",
                         "%s:%u: %s 값은 설정되지 않은 변수에서 오므로 기본값을 사용합니다.")
                    : TR("%s:%u: %s has an invalid or unsupported value, so its default is used.",
                         "%s:%u: %s 값이 잘못되었거나 지원 범위를 벗어나 기본값을 사용합니다."),
                import_short_path(compose->import, property->source.file), property->source.line,
                property->name);
}

/* Only a value that the simulator has accepted is shown, so it is a number or a keyword. */
void runtime_setting_take(struct compose *compose, const struct compose_service *service,
                          struct given *given, const struct property *property,
                          const char *parameter, bool is_duration)
{
    char value[PROPERTY_VALUE_BYTES], words[48] = "";
    uint64_t duration_ns;
    properties_value(&service->spring->properties, property, value);
    bool has_unit = value[strspn(value, "0123456789")] != 0;
    if ((is_duration || has_unit) && spring_duration(value, &duration_ns))
        value_add_exact(&TEXT(words), duration_ns, UNIT_DURATION, NULL);
    if (!given_try(given, parameter, words[0] ? words : value)) {
        unusable_note(compose, property, value);
        return;
    }
    compose_variable(service, property->name);
    import_fact(compose->import, parameter, NULL, property->source, "%s: %s", property->name,
                value);
}

/* PostgreSQL's driver takes these timeouts in seconds, and the others in milliseconds. */
static void driver_take(struct compose *compose, const struct compose_service *service,
                        struct given *given, const char *name, bool is_postgres)
{
    const struct properties *properties = &service->spring->properties;
    for (uint32_t i = 0; i < properties->active_count; i++) {
        const struct property *property = properties->active[i];
        char value[PROPERTY_VALUE_BYTES], words[48];
        const char *at = strstr(properties_value(properties, property, value), name),
                   *own = strrchr(property->name, '.');
        bool in_url = at && at[strlen(name)] == '=' && strncmp(value, "jdbc:", 5) == 0;
        if (!in_url && !(own && strstr(property->key, "datasourceproperties") &&
                         text_same_letters(own + 1, name)))
            continue;
        unsigned long number = strtoul(in_url ? at + strlen(name) + 1 : value, NULL, 10);
        snprintf(words, sizeof words, "%lu%s", number, is_postgres ? "s" : "ms");
        if (given_try(given, name, words))
            import_fact(compose->import, name, NULL, property->source, "%s=%lu", name, number);
    }
}

/* Only the source code says which calls a Resilience4j instance wraps, so the user has to opt in.
 */
static void breaker_offer(struct compose *compose, const struct compose_service *service,
                          const char *name)
{
    const struct properties *properties = &service->spring->properties;
    struct given given = compose_given(compose, KIND_SERVER);
    struct source_line source = {0};
    char value[PROPERTY_VALUE_BYTES], words[500];
    struct text command = TEXT_CLEARED(words);
    for (uint32_t i = 0; i < properties->active_count; i++) {
        const struct property *property = properties->active[i];
        const char *key = strrchr(property->name, '.');
        if (strncmp(property->key, "resilience4j", 12) != 0 || !key ||
            strstr(property->key, "timelimiter"))
            continue;
        source = source.file ? source : property->source;
        given_try(&given, "breaker", strstr(property->key, "circuitbreaker") ? "yes" : "");
        properties_value(properties, property, value);
        if (strstr(property->key, "ratethreshold") && strlen(value) < 8 && !strchr(value, '%'))
            memcpy(value + strlen(value), "%", 2);
        given_try(&given, key + 1, value);
    }
    for (uint32_t i = 0; i < given.values.count; i++)
        if (variables_find(&given.values, given.values.rows[i].name) == given.values.rows[i].value)
            text_printf(&command, " %s=%s", given.values.rows[i].name, given.values.rows[i].value);
    if (source.file && command.used > 0 && !command.cut) {
        import_fact(compose->import, FACT_CORRECTION, NULL, source, "set %s%s", name, words);
        import_assume_setting(
            compose->import, "breaker",
            TR("breaker=no: Resilience4j (%s:%u) is not applied to calls from %s, "
               "because the configuration does not show which calls it wraps.",
               "breaker=no: Resilience4j(%s:%u)는 %s의 호출에 적용하지 않았습니다. 적용 "
               "대상은 코드를 봐야 알 수 있습니다."),
            import_short_path(compose->import, source.file), source.line, name);
    }
    variables_free(&given.values);
}

static void spring_take(struct compose *compose, const struct compose_service *service,
                        struct given *given, const struct runtime_needs *needs)
{
    const struct properties *properties = &service->spring->properties;
    char value[PROPERTY_VALUE_BYTES];
    bool is_reactive = (compose_is_gateway(service) &&
                        !spring_depends_on(service, "gateway-mvc|gateway-server-webmvc|zuul")) ||
                       (spring_depends_on(service, "webflux") &&
                        !spring_depends_on(service, SPRING_SERVLET_STARTERS) &&
                        spring_depends_on(service, "r2dbc|reactive"));
    bool has_virtual_threads =
        strcmp(spring_value(service, "spring.threads.virtual.enabled", value), "true") == 0;
    char prefix[128];
    if (pool_prefix_find(service, true, &TEXT_CLEARED(prefix)))
        import_fact(compose->import, FACT_POOL_PREFIX, "replica", service->source, "%s", prefix);
    bool is_hand_bound = pool_prefix_find(service, false, &TEXT_CLEARED(prefix));
    if (is_hand_bound)
        import_fact(compose->import, FACT_POOL_PREFIX, "primary", service->source, "%s", prefix);
    given_try(given, "stack", is_reactive ? "netty" : "tomcat");
    import_fact(compose->import, FACT_RUNTIME, NULL, service->source, "spring");
    import_flag(compose->import, FACT_SPRING);
    for (size_t i = 0; i < sizeof spring_settings / sizeof *spring_settings; i++) {
        enum needs need = spring_settings[i].needs;
        const struct property *property = properties_find(properties, spring_settings[i].name);
        if (is_hand_bound && need == WITH_DATABASE)
            property = properties_find_pool_setting(properties, prefix, spring_settings[i].name);
        if (property && (need == ALWAYS       ? !service->works
                         : need == WITH_CACHE ? needs->has_cache
                                              : needs->database != NULL))
            runtime_setting_take(compose, service, given, property, spring_settings[i].parameter,
                                 spring_settings[i].is_duration);
    }
    if (needs->database &&
        import_has(spring_value(service, "spring.datasource.type", value), "dbcp|tomcat|druid")) {
        import_fact(compose->import, FACT_OTHER_POOL, NULL, service->source, "%s", "");
        import_assume(
            compose->import,
            TR("The connection pool of %s is modeled as HikariCP, although the app uses a "
               "different pool.",
               "%s의 커넥션 풀은 HikariCP가 아니지만 HikariCP처럼 동작한다고 가정합니다."),
            service->name);
    }
    if (has_virtual_threads && !is_reactive) /* Only Tomcat's connection limit bounds them. */
        given_try(given, "maxThreads", "8192");
    if (needs->database) {
        bool is_postgres =
            needs->database->part == PART_POSTGRES || needs->database->part == PART_BOUNCER;
        driver_take(compose, service, given, "socketTimeout", is_postgres);
        driver_take(compose, service, given, "connectTimeout", is_postgres);
    }
    if (needs->database && spring_feature(service, FEATURE_ROW_LOCK).file)
        import_fact(compose->import, FACT_ROW_LOCK, NULL, spring_feature(service, FEATURE_ROW_LOCK),
                    "PESSIMISTIC_WRITE");
    breaker_offer(compose, service, compose->import->component);
}

/* --- timeouts --- */

/* Returns the timeout of the first of these properties that has one, or 0. */
static uint64_t timeout_find(struct compose *compose, const struct compose_service *service,
                             const char *target, const char *names)
{
    char name[128], value[PROPERTY_VALUE_BYTES];
    uint64_t timeout_ns = 0;
    while (timeout_ns == 0 && text_list_next(&names, name, sizeof name)) {
        const struct property *property = properties_find(&service->spring->properties, name);
        if (!property)
            continue;
        if (!spring_duration(properties_value(&service->spring->properties, property, value),
                             &timeout_ns)) {
            unusable_note(compose, property, value);
            continue;
        }
        compose_variable(service, property->name);
        import_fact(compose->import, FACT_TIMEOUT, target, property->source, "%s: %s",
                    property->name, value);
        spring_timeout_key_add(compose->import, target, property->source, name);
    }
    return timeout_ns;
}

/* Returns the timeout that the code sets at `source`, or 0.  If the code takes it from elsewhere,
 * the property whose key has one of the `words` is the likeliest origin. */
static uint64_t code_timeout(struct compose *compose, const struct compose_service *service,
                             const char *target, struct source_line source, const char *words)
{
    const struct properties *properties = &service->spring->properties;
    char value[PROPERTY_VALUE_BYTES] = "";
    uint64_t timeout_ns = 0;
    bool is_known = spring_literal_timeout(source, &timeout_ns);
    for (uint32_t i = 0; !is_known && i < properties->active_count; i++) {
        const struct property *property = properties->active[i];
        is_known = import_has(property->key, words) &&
                   spring_duration(properties_value(properties, property, value), &timeout_ns);
        if (is_known)
            import_assume(compose->import,
                          TR("The timeout set at %s:%u comes from %s.",
                             "%s:%u에서 설정하는 타임아웃은 %s 값입니다."),
                          import_short_path(compose->import, source.file), source.line,
                          property->name);
    }
    if (!is_known)
        return 0;
    value_add_exact(&TEXT_CLEARED(value), timeout_ns, UNIT_DURATION, NULL);
    import_fact(compose->import, FACT_TIMEOUT, target, source,
                TR("the code sets a timeout of %s", "코드에서 설정한 타임아웃 %s"),
                timeout_ns ? value : TR("0 (no limit)", "0(제한 없음)"));
    return timeout_ns ? timeout_ns : NO_TIMEOUT_NS;
}

static uint64_t redis_timeout(struct compose *compose, const struct compose_service *service,
                              const char *target, struct source_line source)
{
    /* Redisson's starter replaces Lettuce, also behind RedisTemplate. */
    bool has_template = spring_feature(service, FEATURE_REDIS_TEMPLATE).file ||
                        spring_feature(service, FEATURE_CACHEABLE).file;
    bool is_redisson = spring_feature(service, FEATURE_REDISSON).file && !has_template;
    bool may_be_redisson = spring_depends_on(service, "redisson-spring");
    bool is_boot2 = properties_find(&service->spring->properties, "spring.redis.host") &&
                    !properties_find(&service->spring->properties, "spring.data.redis.host");
    const struct source_line factory = spring_feature(service, FEATURE_OWN_LETTUCE);
    struct source_line in_code = spring_feature(service, FEATURE_REDISSON_TIMEOUT);
    if (!in_code.file || !(is_redisson || (may_be_redisson && !factory.file)))
        in_code = spring_feature(service, FEATURE_REDIS_TIMEOUT);
    if (in_code.file) { /* An unknown value must not fall back to Lettuce's 60 s, which the code has
                           replaced. */
        uint64_t code_ns = code_timeout(compose, service, target, in_code,
                                        "redistimeout|commandtimeout|redissontimeout");
        return code_ns ? code_ns : SECOND_NS;
    }
    if (factory.file &&
        !is_redisson) { /* Spring Boot applies its properties only to its own factory. */
        spring_timeout_key_add(compose->import, target, factory,
                               "LettuceClientConfiguration.commandTimeout");
        import_fact(
            compose->import, FACT_TIMEOUT, target, factory,
            TR("this LettuceConnectionFactory has no commandTimeout (the default is 60 s)",
               "직접 만든 LettuceConnectionFactory에 commandTimeout 설정 없음(기본값은 60초)"));
        return 60 * SECOND_NS;
    }
    uint64_t timeout_ns = timeout_find(
        compose, service, target,
        "singleServerConfig.timeout clusterServersConfig.timeout sentinelServersConfig.timeout "
        "spring.data.redis.timeout spring.redis.timeout");
    const char *key = is_boot2 ? "spring.redis.timeout" : "spring.data.redis.timeout";
    if (timeout_ns != 0)
        return timeout_ns;
    spring_timeout_key_add(compose->import, target, source,
                           is_redisson && !may_be_redisson ? "Redisson timeout" : key);
    if (is_redisson || may_be_redisson) {
        import_fact(compose->import, FACT_TIMEOUT, target, source,
                    TR("no timeout is set (Redisson's default is 3 s per attempt)",
                       "타임아웃 설정 없음(Redisson 기본값은 시도마다 3초)"));
        return 3 * SECOND_NS;
    }
    import_fact(
        compose->import, FACT_TIMEOUT, target, source,
        TR("%s is not set (Lettuce's default is 60 s)", "%s 설정 없음(Lettuce 기본값은 60초)"),
        key);
    return 60 * SECOND_NS;
}

static uint64_t http_timeout(struct compose *compose, const struct compose_service *service,
                             const char *target, struct source_line source)
{
    const struct source_line in_code = spring_feature(service, FEATURE_HTTP_TIMEOUT);
    const char *feign = spring_feature(service, FEATURE_FEIGN).file;
    bool is_gateway = compose_is_gateway(service),
         is_feign =
             feign &&
             (feign == spring_feature(service, FEATURE_HTTP_CLIENT).file ||
              (source.file && strcmp(import_short_path(compose->import, feign), source.file) == 0));
    if (is_gateway && spring_uses_ribbon(service, target)) {
        spring_timeout_key_add(compose->import, target, source, "ribbon.ReadTimeout");
        return timeout_find(compose, service, target, "ribbon.ReadTimeout");
    }
    const char *names = is_gateway ? "spring.cloud.gateway.httpclient.response-timeout "
                                     "spring.cloud.gateway.server.webflux.httpclient.response-"
                                     "timeout zuul.host.socket-timeout-millis"
                        : is_feign
                            ? "spring.cloud.openfeign.client.config.default.read-timeout "
                              "feign.client.config.default.read-timeout"
                            : "spring.http.client.read-timeout spring.http.clients.read-timeout";
    uint64_t timeout_ns = timeout_find(compose, service, target, names);
    if (timeout_ns != 0)
        return timeout_ns;
    char first[128];
    if ((is_gateway || is_feign) && text_list_next(&names, first, sizeof first))
        spring_timeout_key_add(compose->import, target, source, first);
    if (!is_gateway && (in_code.file || !spring_has_sources(service)))
        return in_code.file
                   ? code_timeout(compose, service, target, in_code, "readtimeout|responsetimeout")
                   : 0;
    import_fact(compose->import, FACT_TIMEOUT, target, source,
                is_feign && !is_gateway
                    ? TR("no read timeout is set (Feign's default is 60 s)",
                         "읽기 타임아웃 설정 없음(Feign 기본값은 60초)")
                    : TR("no read timeout was found", "읽기 타임아웃 설정을 찾지 못함"));
    return is_feign && !is_gateway ? 60 * SECOND_NS : NO_TIMEOUT_NS;
}

uint64_t runtime_timeout_ns(struct compose *compose, const struct compose_service *service,
                            const struct compose_service *used, struct source_line source)
{
    uint64_t timeout_ns = 0;
    if (compose_is_sql(used))
        return NO_TIMEOUT_NS;
    if (service->spring && used->part == PART_STORE)
        timeout_ns = redis_timeout(compose, service, used->address, source);
    else if (service->spring &&
             (used->part != PART_STAND_IN || strcmp(used->name, EXTERNAL_API) == 0))
        timeout_ns = http_timeout(compose, service, used->address, source);
    if (timeout_ns == 0)
        import_assume_setting(
            compose->import, "calls_timeout",
            TR("calls_timeout=1s applies to calls whose timeout is not in the configuration files.",
               "calls_timeout=1s: 설정 파일에 타임아웃이 없는 호출은 1초 뒤에 타임아웃됩니다."));
    return timeout_ns;
}

/* --- other runtimes --- */

/* Returns what follows an option in the command, a variable or the Dockerfile, or NULL. */
static const char *option_of(const struct compose_service *service, const char *option)
{
    const char *at = strstr(service->command, option);
    for (uint32_t i = service->environment.count; i > 0 && !at; i--)
        if ((at = strstr(service->environment.rows[i - 1].value, option)) != NULL)
            service->environment.rows[i - 1].read = true;
    at = at ? at : strstr(service->image_command, option);
    return at ? at + strlen(option) : NULL;
}

/* Returns the number after one of the options, else that of the variable, else `otherwise`. */
static unsigned long count_of(const struct compose_service *service, const char *options,
                              const char *variable, unsigned long otherwise)
{
    char option[32] = " ";
    const char *at = NULL;
    while (!at && text_list_next(&options, option + 1, sizeof option - 1))
        at = option_of(service, option);
    at = at || !variable ? at : compose_variable(service, variable);
    unsigned long count = at ? strtoul(at + strspn(at, " ="), NULL, 10) : 0;
    return count > 0 && count <= COUNT_MAX ? count : otherwise;
}

static void workers_take(struct compose *compose, const struct compose_service *service,
                         struct given *given)
{
    const char *command = service->command[0] ? service->command : service->image_command;
    const struct source_line source = service->command[0]
                                          ? compose_source(compose, service, "command")
                                          : service->image_command_source;
    char words[24];
    bool is_async = import_has(command, "uvicorn|gevent|eventlet|daphne|hypercorn");
    bool is_gunicorn = strstr(command, "gunicorn") && !import_has(command, " -c | --config");
    unsigned long workers = count_of(service, "--workers -w", "WEB_CONCURRENCY", 1), threads = 0;
    if (is_async || import_has_word(service->base, "node") ||
        import_has_word(command, "node|npm|yarn|pnpm")) {
        snprintf(words, sizeof words, "%lu", is_async ? workers : 1);
        given_try(given, is_async ? "model" : "stack", is_async ? "eventloop" : "node");
        given_try(given, "loops", words);
        import_fact(compose->import, FACT_RUNTIME, NULL, source, is_async ? "asgi" : "node");
        return;
    }
    const char *runtime = is_gunicorn ? "gunicorn" : strstr(command, "uwsgi") ? "uwsgi" : "puma";
    if (is_gunicorn) {
        threads = count_of(service, "--threads", NULL, 1);
    } else if (strstr(command, "uwsgi")) {
        workers = count_of(service, "--processes --workers", "UWSGI_PROCESSES", 0);
        threads = count_of(service, "--threads", "UWSGI_THREADS", 0);
        threads = workers > 0 ? threads + (threads == 0) : 0;
    } else if (import_has_word(command, "puma|rails")) {
        threads = count_of(service, "", "RAILS_MAX_THREADS", 0);
    }
    if (threads == 0) {
        import_assume_setting(compose->import, "maxThreads",
                              TR("maxThreads=200 and a pool of 10 connections are assumed "
                                 "unless a server's configuration overrides them.",
                                 "maxThreads=200: 파일에 설정이 없는 서버는 스레드 "
                                 "200개와 커넥션 10개를 사용합니다."));
        return;
    }
    snprintf(words, sizeof words, "%lu", workers * threads);
    given_try(given, "maxThreads", words);
    if (workers * threads > 10) /* Each thread has its own connection. */
        given_try(given, "maximumPoolSize", words);
    import_fact(compose->import, FACT_RUNTIME, NULL, source, "%s", runtime);
    import_fact(
        compose->import, "maxThreads", NULL, source,
        TR("%s: workers %lu, threads per worker %lu", "%s: 워커 %lu개, 워커당 스레드 %lu개"),
        runtime, workers, threads);
}

void runtime_take(struct compose *compose, const struct compose_service *service,
                  struct given *given, const struct runtime_needs *needs)
{
    if (needs->has_cache) {
        given_try(given, "cache_ttl", "30s");
        given_try(given, "cold", "10%");
    }
    if (service->spring)
        spring_take(compose, service, given, needs);
    else if (service->part == PART_SERVER && !service->works && !service->background)
        workers_take(compose, service, given);
    if (strcmp(service->name, EXTERNAL_API) == 0 && service->is_outside) {
        given_try(given, "service", "0.01ms");
        given_try(given, "external", "50ms");
        given_try(given, "maxThreads", "10000");
    }
}

/* A JVM without -Xmx takes a quarter of its limit. */
void runtime_heap_put(const struct compose *compose, const struct compose_service *service)
{
    FILE *to = compose->import->world;
    const char *max = option_of(service, "-Xmx"), *share = option_of(service, "MaxRAMPercentage=");
    const char *node = option_of(service, "max-old-space-size=");
    uint64_t limit = compose_memory(compose, service),
             percent = share ? strtoull(share, NULL, 10) : 0;
    uint64_t heap = max    ? compose_bytes(max)
                    : node ? (strtoull(node, NULL, 10) % MIB) * MIB
                    : percent > 0 && percent <= 100
                        ? (limit ? limit : 4096 * MIB) / MIB * percent / 100 * MIB
                        : limit / 4 / MIB * MIB;
    if (heap < MIB || heap > MIB * MIB)
        return;
    plan_put(to, "heap", heap, UNIT_SIZE);
    if (limit == 0 || limit >= JVM_MIN_BYTES || max || service->jvm)
        return;
    plan_put(to, "base_heap", limit / 32, UNIT_SIZE);
    plan_put(to, "base_memory", limit / 4, UNIT_SIZE);
    compose_left(
        compose, service->line, service->name,
        "the memory limit is too small for a JVM, so base_heap and base_memory are estimates",
        "메모리 한도가 JVM을 실행하기에 너무 작아 base_heap과 base_memory에 추정값을 넣었습니다");
}
