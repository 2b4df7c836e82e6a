/*
 * Imports the settings of a Spring app's Redis client, JPA, listeners and Kafka producer. It starts
 * from Spring Boot's defaults and then applies the app's properties.
 */
#include "lab/tools/import/project/spring/clients.h"

#include "lab/tools/import/project/compose/redis_roles.h"
#include "lab/tools/import/project/spring/boot.h"
#include "lab/tools/import/project/spring/lettuce.h"
#include "lab/tools/import/project/spring/redisson.h"
#include "sim/engine/ascii.h"

#define READ_FROM_KEY "spring.data.redis.lettuce.read-from"
#define KAFKA         "spring.kafka."
#define RABBIT_PREFIX "spring.rabbitmq.listener.simple."

/* Applies the first of the listed properties that is set, and returns whether there is one. */
static bool property_apply(struct compose *compose, const struct compose_service *service,
                           struct component_settings *settings, const char *names,
                           const char *parameter)
{
    const struct kind *kind = catalog[settings->kind];
    int parameter_index = parameter_find(kind, parameter);
    char name[128];
    while (parameter_index >= 0 && text_list_next(&names, name, sizeof name)) {
        const struct property *property =
            boot_setting_find(compose, service, name, parameter, NULL);
        if (!property)
            continue;
        runtime_property_apply(compose, service, settings, property, parameter,
                               kind->parameters[parameter_index].unit == UNIT_DURATION);
        return true;
    }
    return false;
}

static bool property_contains(const struct compose_service *service, const char *name,
                              const char *words)
{
    char value[PROPERTY_VALUE_BYTES];
    compose_variable(service, name);
    return import_has(spring_value(service, name, value), words);
}

bool spring_keeps_sessions_in_redis(const struct compose_service *service)
{
    char type[PROPERTY_VALUE_BYTES];
    compose_variable(service, "SPRING_SESSION_STORE_TYPE");
    spring_value(service, "spring.session.store-type", type);
    if (spring_feature(service, FEATURE_REDIS_SESSIONS).file)
        return true;
    /* Since Spring Boot 3, the class path alone decides. */
    return type[0] && service->spring->version < 300
               ? import_has(type, "redis")
               : spring_depends_on(service, "session-data-redis|session.data.redis");
}

bool spring_limits_rate_in_redis(const struct compose_service *service)
{
    for (uint32_t i = 0; service->spring && i < service->spring->properties.active_count; i++) {
        const struct property *property = service->spring->properties.active[i];
        if (strstr(property->key, "redisratelimiter") ||
            (strstr(property->key, "filters") && strstr(property->value, "RequestRateLimiter")))
            return true;
    }
    return spring_feature(service, FEATURE_RATE_LIMITER).file != NULL;
}

/* --- Redis --- */

/* Spring Boot prefers Lettuce if both are present, so a build that has Jedis and still names
 * Lettuce usually excludes it. */
bool spring_uses_jedis(const struct compose_service *service)
{
    if (spring_feature(service, FEATURE_CUSTOM_LETTUCE).file)
        return false;
    return property_contains(service, "spring.data.redis.client-type", "jedis") ||
           property_contains(service, "spring.redis.client-type", "jedis") ||
           spring_feature(service, FEATURE_CUSTOM_JEDIS).file ||
           (spring_depends_on(service, "jedis") &&
            (!spring_depends_on(service, "starter-data-redis|starter.data.redis") ||
             (spring_depends_on(service, "exclu") && spring_depends_on(service, "lettuce"))));
}

bool spring_handles_cache_errors(const struct compose_service *service)
{
    struct source_line cause = spring_feature(service, FEATURE_CACHE_RETHROW);
    const struct source_line handler = spring_feature(service, FEATURE_CACHE_HANDLER);
    const char *note = tr(
        service->import->language,
        "%s:%u: This CacheErrorHandler rethrows, so a cache error fails the request.",
        "%s:%u: 이 CacheErrorHandler는 예외를 다시 던지므로 캐시 에러가 나면 요청이 실패합니다.");
    if (!spring_feature(service, FEATURE_CACHING_CONFIGURER).file) {
        cause = handler;
        note = tr(service->import->language,
                  "%s:%u: Spring ignores this CacheErrorHandler, because no CachingConfigurer "
                  "returns it.",
                  "%s:%u: 이 CacheErrorHandler는 CachingConfigurer에 등록되지 않아 Spring이 "
                  "사용하지 않습니다.");
    }
    if (cause.file)
        import_assume(service->import, note, import_short_path(service->import, cause.file),
                      cause.line);
    return handler.file && !cause.file;
}

/* Returns the value of lettuce.read-from for the name of a ReadFrom, or NULL. As in Spring Boot,
 * only letters count, so this also accepts the constants. */
static const char *read_from_value(const char *name)
{
    static const struct {
        const char *names, *value;
    } values[] = {{"upstream master", "upstream"},
                  {"upstreampreferred masterpreferred", "upstream-preferred"},
                  {"replicapreferred slavepreferred", "replica-preferred"},
                  {"replica slave", "replica"},
                  {"lowestlatency nearest", "lowest-latency"},
                  {"any", "any"},
                  {"anyreplica", "any-replica"}};
    char letters[PROPERTY_VALUE_BYTES];
    struct text text = TEXT_CLEARED(letters);
    for (; *name != 0; name++)
        if (ascii_lower(*name) >= 'a' && ascii_lower(*name) <= 'z')
            text_add_char(&text, ascii_lower(*name));
    for (size_t i = 0; i < sizeof values / sizeof *values; i++)
        if (list_has(values[i].names, letters))
            return values[i].value;
    return NULL;
}

/* Returns whether the app sets a ReadFrom. The code runs after the properties, which apply only to
 * Spring Boot's own factory. */
static bool read_from_import(struct compose *compose, const struct compose_service *service,
                             struct component_settings *settings,
                             const struct compose_service *redis, bool has_topology)
{
    const struct mention *call =
        redis_client_mention(compose, service, redis, FEATURE_READ_FROM, NULL);
    const struct source_line code =
        call ? call->source : spring_feature(service, FEATURE_CUSTOM_LETTUCE);
    const struct property *property =
        boot_setting_find(compose, service, READ_FROM_KEY, NULL, redis->address);
    compose_variable(service, READ_FROM_KEY);
    if (property && code.file && !(call && strstr(call->value, READ_FROM_KEY)))
        runtime_note_overridden(service, property, code);
    if (!property && properties_find(&service->spring->properties, READ_FROM_KEY))
        import_note(compose->import,
                    TR("%s has no effect in %s, because Spring Boot reads it only since 3.5.",
                       "%s 키는 Spring Boot 3.5부터 읽으므로 %s 앱에서는 효과가 없습니다."),
                    READ_FROM_KEY, service->name);
    if (!call && (code.file || !property))
        return false;

    char name[PROPERTY_VALUE_BYTES], written[PROPERTY_VALUE_BYTES];
    const struct source_line source = call ? call->source : property->source;
    text_add(&TEXT_CLEARED(written), call ? call->value : property->value);
    properties_value(&service->spring->properties, &(struct property){.value = written}, name);
    const char *value = read_from_value(name);
    if (!value || (!has_topology && strcmp(value, "upstream") != 0))
        import_note(compose->import,
                    TR("%s:%u: this ReadFrom is not simulated, so the model reads from the master "
                       "instead of a replica.",
                       "%s:%u: 이 ReadFrom은 시뮬레이션하지 않으므로 모델은 레플리카 대신 "
                       "마스터에서 읽습니다."),
                    import_short_path(compose->import, source.file), source.line);
    if (!has_topology)
        return true;
    component_settings_try(settings, "lettuce.read-from", value ? value : "upstream");
    compose->import->needs_replicas |= value && list_has("replica any-replica", value);
    import_fact(compose->import, "lettuce.read-from", NULL, source, "%s",
                call ? "ReadFrom" : READ_FROM_KEY);
    return true;
}

/* Without a ReadFrom, Lettuce does not subscribe to the Sentinels. */
static void sentinel_fix_record(struct compose *compose, const struct compose_service *service,
                                const struct compose_service *redis)
{
    const struct source_line factory =
        redis_client_line(compose, service, redis, FEATURE_CUSTOM_LETTUCE);
    const bool is_before_boot_3_5 = service->spring->version != 0 && service->spring->version < 305;
    import_fact(compose->import, FACT_FAILOVER_KEY, redis->address,
                factory.file ? factory : service->source, "%s",
                factory.file || is_before_boot_3_5 ? "LettuceClientConfiguration.readFrom(UPSTREAM)"
                                                   : READ_FROM_KEY ": upstream");
}

static void cluster_client_import(struct compose *compose, const struct compose_service *service,
                                  struct component_settings *settings,
                                  const struct compose_service *redis)
{
    struct source_line factory = redis_client_line(compose, service, redis, FEATURE_CUSTOM_LETTUCE),
                       periodic = spring_feature(service, FEATURE_PERIODIC_REFRESH);
    lettuce_import_adaptive_refresh(compose, service, settings);
    if (periodic.file) {
        component_settings_try(settings, "cluster.refresh.period", "60s");
        import_assume_setting(
            compose->import, "cluster.refresh.period",
            TR("cluster.refresh.period=60s: the periodic refresh at %s:%u is assumed to have "
               "Lettuce's default period.",
               "cluster.refresh.period=60s: %s:%u의 주기적 갱신은 Lettuce의 기본 주기를 "
               "사용한다고 가정합니다."),
            import_short_path(compose->import, periodic.file), periodic.line);
    }
    if (!factory.file) { /* Spring Boot applies its properties only to its own factory. */
        property_apply(compose, service, settings,
                       "spring.data.redis.lettuce.cluster.refresh.adaptive "
                       "spring.redis.lettuce.cluster.refresh.adaptive",
                       "cluster.refresh.adaptive");
        property_apply(compose, service, settings,
                       "spring.data.redis.lettuce.cluster.refresh.period "
                       "spring.redis.lettuce.cluster.refresh.period",
                       "cluster.refresh.period");
    }
    if (!variables_find(&settings->values, "cluster.refresh.period"))
        import_fact(compose->import, FACT_FAILOVER_KEY, redis->address,
                    factory.file ? factory : service->source, "%s",
                    factory.file ? "ClusterTopologyRefreshOptions.enablePeriodicRefresh(5 s)"
                    : service->spring->version / 100 == 2
                        ? "spring.redis.lettuce.cluster.refresh.period: 5s"
                        : "spring.data.redis.lettuce.cluster.refresh.period: 5s")
            ->number = 1;
}

/* --- databases --- */

static bool has_open_in_view(const struct component_settings *settings)
{
    const char *stack = variables_find(&settings->values, "stack");
    return stack && import_has(stack, "tomcat|stomp") &&
           !variables_find(&settings->values, "open-in-view");
}

/* Spring Boot registers the interceptor only in a servlet application with JPA. */
static void open_in_view_import(struct compose *compose, const struct compose_service *service,
                                struct component_settings *settings)
{
    const char *key = "spring.jpa.open-in-view";
    const struct property *property = properties_find(&service->spring->properties, key);
    if (!has_open_in_view(settings))
        return;
    if (!spring_depends_on(service, "data-jpa|data.jpa") ||
        !spring_depends_on(service, SPRING_SERVLET_STARTERS "|starter-websocket|data-rest") ||
        property_contains(service, key, "false") ||
        property_contains(service, "spring.main.web-application-type", "none|reactive")) {
        component_settings_try(settings, "open-in-view", "no");
        return;
    }
    import_fact(compose->import, "open-in-view", NULL,
                property ? property->source : service->source,
                property ? "%s: true"
                         : TR("%s is not set (the default is true)", "%s 설정 없음(기본값은 true)"),
                key);
}

/* --- any backend --- */

void spring_client_import(struct compose *compose, const struct compose_service *service,
                          struct component_settings *settings, int backend_index)
{
    if (backend_index < 0)
        return;
    const struct compose_service *backend = &compose->services[backend_index];
    if (!service->spring) {
        if (service->is_worker && backend->type == PART_STORE)
            component_settings_try(settings, "redis_client", "pool");
        return;
    }
    if (compose_is_sql(backend))
        open_in_view_import(compose, service, settings);
    if (backend->type != PART_STORE)
        return;
    /* A simulated worker calls its Redis node directly. */
    const bool has_topology =
        !service->is_worker && compose_uses_discovery(compose, service, (uint32_t)backend_index);
    if (uses_redisson(service) && has_topology)
        redisson_read_mode_import(compose, service, settings);
    if (uses_redisson(service) || spring_uses_jedis(service)) {
        component_settings_try(settings, "redis_client", "pool");
        return;
    }
    lettuce_import_keepalive(compose, service, settings);
    const bool has_read_from = read_from_import(compose, service, settings, backend, has_topology);
    if (has_topology && backend->cluster)
        cluster_client_import(compose, service, settings, backend);
    else if (has_topology && !has_read_from)
        sentinel_fix_record(compose, service, backend);
}

/* With open-in-view, every call after the first query holds a connection, so their order matters.
 * A cache lookup precedes the query, and the order of the other calls is unknown. */
void spring_calls_import(struct compose *compose, const struct compose_service *service,
                         struct component_settings *settings, uint32_t *backend_indexes,
                         uint32_t count)
{
    bool has_database = false;
    for (uint32_t i = 0; i < count; i++) {
        spring_client_import(compose, service, settings, (int)backend_indexes[i]);
        has_database |= compose_is_sql(&compose->services[backend_indexes[i]]);
    }
    if (!service->spring || !has_database || !has_open_in_view(settings))
        return;
    bool has_queried = false;
    for (uint32_t i = 0, redis_count = 0; i < count; i++) {
        uint32_t backend_index = backend_indexes[i];
        const struct compose_service *backend = &compose->services[backend_index];
        if (backend->type == PART_STORE) {
            memmove(backend_indexes + redis_count + 1, backend_indexes + redis_count,
                    (i - redis_count) * sizeof *backend_indexes);
            backend_indexes[redis_count++] = backend_index;
        } else if (compose_is_sql(backend)) {
            has_queried = true;
        } else if (has_queried) {
            import_assume_setting(compose->import, "open-in-view",
                                  TR("open-in-view=yes: %s is assumed to query its database before "
                                     "its HTTP calls, so a request "
                                     "holds its connection during these calls.",
                                     "open-in-view=yes: %s의 요청은 DB를 조회한 뒤에 HTTP 호출을 "
                                     "한다고 가정하므로, 호출하는 "
                                     "동안에도 커넥션을 점유합니다."),
                                  service->name);
        }
    }
}

/* --- listeners --- */

static void kafka_listener_import(struct compose *compose, const struct compose_service *service,
                                  struct component_settings *settings)
{
    /* A listener with a manual mode normally acknowledges each record after it has processed it. */
    if (property_contains(service, KAFKA "consumer.enable-auto-commit", "true"))
        component_settings_try(settings, "commit", "auto");
    else if (property_contains(service, KAFKA "listener.ack-mode", "record|manual"))
        component_settings_try(settings, "commit", "after");
    property_apply(compose, service, settings, KAFKA "listener.concurrency", "concurrency");
    property_apply(compose, service, settings,
                   KAFKA "consumer.properties.max.poll.records " KAFKA
                         "consumer.max-poll-records " KAFKA "properties.max.poll.records",
                   "max.poll.records");
    property_apply(compose, service, settings,
                   KAFKA "consumer.properties.max.poll.interval.ms " KAFKA
                         "consumer.max-poll-interval " KAFKA "properties.max.poll.interval.ms",
                   "max-poll-interval");
}

/* Spring Boot 3 counts three attempts, and Spring Boot 4 counts three retries after the first. */
static void rabbit_attempts_import(struct compose *compose, const struct compose_service *service,
                                   struct component_settings *settings)
{
    component_settings_try(settings, "max-failures", service->spring->version >= 400 ? "4" : "3");
    const struct property *retries = boot_setting_find(
        compose, service, RABBIT_PREFIX "retry.max-retries", "max-failures", NULL);
    if (retries) {
        char value[PROPERTY_VALUE_BYTES], attempts[24];
        const size_t digits =
            strspn(properties_value(&service->spring->properties, retries, value), "0123456789");
        snprintf(attempts, sizeof attempts, "%lu", strtoul(value, NULL, 10) + 1);
        if (digits != 0 && digits < 10 && !value[digits] &&
            component_settings_try(settings, "max-failures", attempts)) {
            compose_variable(service, retries->name);
            import_fact(compose->import, "max-failures", NULL, retries->source, "%s: %s",
                        retries->name, value);
        } else {
            runtime_report_unusable(compose, retries, value, "max-failures", NULL);
        }
    }
    property_apply(compose, service, settings, RABBIT_PREFIX "retry.max-attempts", "max-failures");
}

static void rabbit_listener_import(struct compose *compose, const struct compose_service *service,
                                   struct component_settings *settings, bool has_calls)
{
    property_apply(compose, service, settings, RABBIT_PREFIX "concurrency", "concurrency");
    if (property_contains(service, RABBIT_PREFIX "acknowledge-mode", "none")) {
        component_settings_try(settings, "ack", "none");
        return;
    }
    property_apply(compose, service, settings, RABBIT_PREFIX "prefetch", "prefetch");
    if (has_calls && property_contains(service, RABBIT_PREFIX "retry.enabled", "true")) {
        rabbit_attempts_import(compose, service, settings);
        component_settings_try(settings, "failure-backoff", "1s");
        property_apply(compose, service, settings, RABBIT_PREFIX "retry.initial-interval",
                       "failure-backoff");
    } else if (has_calls) {
        property_apply(compose, service, settings, RABBIT_PREFIX "default-requeue-rejected",
                       "default-requeue-rejected");
    }
}

/* A worker has the defaults of Spring's listeners, which other consumers do not share. */
static void other_consumer_import(struct compose *compose, const struct compose_service *service,
                                  struct component_settings *settings, bool is_kafka,
                                  bool has_calls)
{
    if (!is_kafka || service->spring) {
        import_assume(compose->import,
                      TR("The consumer settings of %s were not read, so it is modeled as a Spring "
                         "listener with default settings.",
                         "%s의 컨슈머 설정은 읽지 않았으므로 기본 설정의 Spring 리스너처럼 "
                         "동작한다고 가정합니다."),
                      service->name);
        return;
    }

    /* Kafka's own clients commit automatically, and have no error handler that skips a record. */
    component_settings_try(settings, "commit", "auto");
    if (has_calls)
        component_settings_try(settings, "max-failures", "no");
}

void spring_broker_import(struct compose *compose, const struct compose_service *service,
                          struct component_settings *settings, int broker, bool has_calls)
{
    if (broker < 0)
        return;
    const bool is_kafka = compose->services[broker].type == PART_LOG;
    /* Spring Cloud Stream's binders have other defaults and properties. */
    if (!service->spring || spring_depends_on(service, "cloud-stream|starter-stream")) {
        if (service->is_worker)
            other_consumer_import(compose, service, settings, is_kafka, has_calls);
        return;
    }

    if (settings->kind == KIND_SERVER && is_kafka)
        property_apply(compose, service, settings,
                       KAFKA "producer.properties.max.block.ms " KAFKA "properties.max.block.ms",
                       "max.block.ms");
    else if (is_kafka)
        kafka_listener_import(compose, service, settings);
    else if (settings->kind == KIND_WORKER)
        rabbit_listener_import(compose, service, settings, has_calls);
}
