/*
 * Imports the settings of a Spring app's Redis client, JPA, listeners and Kafka producer. It starts
 * from Spring Boot's defaults and then applies the app's properties.
 */
#include "lab/import/project/spring/clients.h"

#include "lab/import/project/spring/boot.h"
#include "lab/import/project/spring/lettuce.h"
#include "lab/import/project/spring/redisson.h"

#define TR(en, ko) tr(compose->import->language, en, ko)
#define KAFKA      "spring.kafka."
#define RABBIT     "spring.rabbitmq.listener.simple."

/* Applies the first of the listed properties that is set, and returns whether there is one. */
static bool property_take(struct compose *compose, const struct compose_service *service,
                          struct given *given, const char *names, const char *parameter)
{
    const struct kind *kind = catalog[given->kind];
    int row = parameter_find(kind, parameter);
    char name[128];
    while (row >= 0 && text_list_next(&names, name, sizeof name)) {
        const struct property *property =
            boot_setting_find(compose, service, name, parameter, NULL);
        if (!property)
            continue;
        runtime_setting_take(compose, service, given, property, parameter,
                             kind->parameters[row].unit == UNIT_DURATION);
        return true;
    }
    return false;
}

static bool property_has(const struct compose_service *service, const char *name, const char *words)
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
    /* Since Spring Boot 3, the class path alone decides. */
    return type[0] && service->spring->version < 300
               ? import_has(type, "redis")
               : spring_depends_on(service, "session-data-redis|session.data.redis");
}

/* --- Redis --- */

/* Spring Boot prefers Lettuce if both are present, so a build that has Jedis and still names
 * Lettuce usually excludes it. */
bool spring_uses_jedis(const struct compose_service *service)
{
    if (spring_feature(service, FEATURE_OWN_LETTUCE).file)
        return false;
    return property_has(service, "spring.data.redis.client-type", "jedis") ||
           property_has(service, "spring.redis.client-type", "jedis") ||
           spring_feature(service, FEATURE_OWN_JEDIS).file ||
           (spring_depends_on(service, "jedis") &&
            (!spring_depends_on(service, "starter-data-redis|starter.data.redis") ||
             (spring_depends_on(service, "exclu") && spring_depends_on(service, "lettuce"))));
}

/* Any ReadFrom makes Lettuce subscribe to the Sentinels.  Reads from replicas are not simulated. */
static void sentinel_take(struct compose *compose, const struct compose_service *service,
                          struct given *given, const char *address)
{
    const char *key = "spring.data.redis.lettuce.read-from";
    struct source_line factory = spring_feature(service, FEATURE_OWN_LETTUCE),
                       source = spring_feature(service, FEATURE_READ_FROM);
    const struct property *property =
        factory.file ? NULL : boot_setting_find(compose, service, key, NULL, address);
    if (!property && !source.file) {
        bool is_older = service->spring->version != 0 && service->spring->version < 305;
        import_fact(compose->import, FACT_FAILOVER_KEY, address,
                    factory.file ? factory : service->source, "%s",
                    factory.file || is_older ? "LettuceClientConfiguration.readFrom(UPSTREAM)"
                                             : "spring.data.redis.lettuce.read-from: upstream");
        return;
    }
    compose_variable(service, key);
    given_try(given, "lettuce.read-from", "upstream");
    import_fact(compose->import, "lettuce.read-from", NULL, property ? property->source : source,
                "%s", property ? key : "ReadFrom");
}

static void cluster_take(struct compose *compose, const struct compose_service *service,
                         struct given *given, const char *address)
{
    struct source_line factory = spring_feature(service, FEATURE_OWN_LETTUCE),
                       periodic = spring_feature(service, FEATURE_PERIODIC_REFRESH);
    lettuce_import_adaptive_refresh(compose, service, given);
    if (periodic.file) {
        given_try(given, "cluster.refresh.period", "60s");
        import_assume_setting(
            compose->import, "cluster.refresh.period",
            TR("cluster.refresh.period=60s: the periodic refresh at %s:%u is assumed to have "
               "Lettuce's default period.",
               "cluster.refresh.period=60s: %s:%u의 주기적 갱신은 Lettuce의 기본 주기를 "
               "사용한다고 가정합니다."),
            import_short_path(compose->import, periodic.file), periodic.line);
    }
    if (!factory.file) { /* Spring Boot applies its properties only to its own factory. */
        property_take(compose, service, given,
                      "spring.data.redis.lettuce.cluster.refresh.adaptive "
                      "spring.redis.lettuce.cluster.refresh.adaptive",
                      "cluster.refresh.adaptive");
        property_take(compose, service, given,
                      "spring.data.redis.lettuce.cluster.refresh.period "
                      "spring.redis.lettuce.cluster.refresh.period",
                      "cluster.refresh.period");
    }
    if (!variables_find(&given->values, "cluster.refresh.period"))
        import_fact(compose->import, FACT_FAILOVER_KEY, address,
                    factory.file ? factory : service->source, "%s",
                    factory.file ? "ClusterTopologyRefreshOptions.enablePeriodicRefresh(5 s)"
                    : service->spring->version / 100 == 2
                        ? "spring.redis.lettuce.cluster.refresh.period: 5s"
                        : "spring.data.redis.lettuce.cluster.refresh.period: 5s")
            ->number = 1;
}

/* --- databases --- */

/* Spring Boot registers the interceptor only in a servlet application with JPA. */
static void open_in_view_take(struct compose *compose, const struct compose_service *service,
                              struct given *given)
{
    const char *key = "spring.jpa.open-in-view", *stack = variables_find(&given->values, "stack");
    const struct property *property = properties_find(&service->spring->properties, key);
    if (!stack || !import_has(stack, "tomcat|stomp") ||
        !spring_depends_on(service, "data-jpa|data.jpa") ||
        !spring_depends_on(service, SPRING_SERVLET_STARTERS "|starter-websocket|data-rest") ||
        property_has(service, key, "false") ||
        property_has(service, "spring.main.web-application-type", "none|reactive"))
        return;
    given_try(given, "open-in-view", "yes");
    import_fact(compose->import, "open-in-view", NULL,
                property ? property->source : service->source,
                property ? "%s: true"
                         : TR("%s is not set (the default is true)", "%s 설정 없음(기본값은 true)"),
                key);
}

/* --- any backend --- */

void spring_client_take(struct compose *compose, const struct compose_service *service,
                        struct given *given, int place)
{
    if (place < 0 || !service->spring)
        return;
    const struct compose_service *used = &compose->services[place];
    if (compose_is_sql(used))
        open_in_view_take(compose, service, given);
    if (used->part != PART_STORE)
        return;
    /* A simulated worker calls its Redis node directly. */
    const bool has_topology =
        !service->works && compose_uses_discovery(compose, service, (uint32_t)place);
    if (uses_redisson(service) && has_topology)
        redisson_read_mode_take(compose, service, given);
    if (uses_redisson(service) || spring_uses_jedis(service))
        return;
    given_try(given, "redis_client", "lettuce");
    lettuce_import_keepalive(compose, service, given);
    if (has_topology)
        (used->cluster ? cluster_take : sentinel_take)(compose, service, given, used->address);
}

/* With open-in-view, every call after the first query holds a connection, so their order matters.
 * A cache lookup precedes the query, and the order of the other calls is unknown. */
void spring_calls_take(struct compose *compose, const struct compose_service *service,
                       struct given *given, uint32_t *places, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        spring_client_take(compose, service, given, (int)places[i]);
    if (!variables_find(&given->values, "open-in-view"))
        return;
    bool has_queried = false;
    for (uint32_t i = 0, stores = 0; i < count; i++) {
        uint32_t place = places[i];
        const struct compose_service *used = &compose->services[place];
        if (used->part == PART_STORE) {
            memmove(places + stores + 1, places + stores, (i - stores) * sizeof *places);
            places[stores++] = place;
        } else if (compose_is_sql(used)) {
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

static void kafka_listener_take(struct compose *compose, const struct compose_service *service,
                                struct given *given, bool has_calls)
{
    /* A listener with a manual mode normally acknowledges each record after it has processed it. */
    given_try(given, "commit",
              property_has(service, KAFKA "consumer.enable-auto-commit", "true")  ? "auto"
              : property_has(service, KAFKA "listener.ack-mode", "record|manual") ? "after"
                                                                                  : "batch");
    given_try(given, "concurrency", "1");
    property_take(compose, service, given, KAFKA "listener.concurrency", "concurrency");
    property_take(compose, service, given,
                  KAFKA "consumer.properties.max.poll.records " KAFKA
                        "consumer.max-poll-records " KAFKA "properties.max.poll.records",
                  "max.poll.records");
    property_take(compose, service, given,
                  KAFKA "consumer.properties.max.poll.interval.ms " KAFKA
                        "consumer.max-poll-interval " KAFKA "properties.max.poll.interval.ms",
                  "max-poll-interval");
    if (has_calls)
        given_try(given, "max-failures", "10");
}

/* Spring Boot 3 counts three attempts, and Spring Boot 4 counts three retries after the first. */
static void rabbit_attempts_take(struct compose *compose, const struct compose_service *service,
                                 struct given *given)
{
    given_try(given, "max-failures", service->spring->version >= 400 ? "4" : "3");
    const struct property *retries =
        boot_setting_find(compose, service, RABBIT "retry.max-retries", "max-failures", NULL);
    if (retries) {
        char value[PROPERTY_VALUE_BYTES], attempts[24];
        const size_t digits =
            strspn(properties_value(&service->spring->properties, retries, value), "0123456789");
        snprintf(attempts, sizeof attempts, "%lu", strtoul(value, NULL, 10) + 1);
        if (digits != 0 && digits < 10 && !value[digits] &&
            given_try(given, "max-failures", attempts)) {
            compose_variable(service, retries->name);
            import_fact(compose->import, "max-failures", NULL, retries->source, "%s: %s",
                        retries->name, value);
        } else {
            runtime_unusable_note(compose, retries, value, "max-failures", NULL);
        }
    }
    property_take(compose, service, given, RABBIT "retry.max-attempts", "max-failures");
}

static void rabbit_listener_take(struct compose *compose, const struct compose_service *service,
                                 struct given *given, bool has_calls)
{
    property_take(compose, service, given, RABBIT "concurrency", "concurrency");
    if (property_has(service, RABBIT "acknowledge-mode", "none")) {
        given_try(given, "ack", "none");
        return;
    }
    property_take(compose, service, given, RABBIT "prefetch", "prefetch");
    if (has_calls && property_has(service, RABBIT "retry.enabled", "true")) {
        rabbit_attempts_take(compose, service, given);
        given_try(given, "failure-backoff", "1s");
        property_take(compose, service, given, RABBIT "retry.initial-interval", "failure-backoff");
    } else if (has_calls) {
        given_try(given, "default-requeue-rejected", "yes");
        property_take(compose, service, given, RABBIT "default-requeue-rejected",
                      "default-requeue-rejected");
    }
}

void spring_broker_take(struct compose *compose, const struct compose_service *service,
                        struct given *given, int broker, bool has_calls)
{
    /* Spring Cloud Stream's binders have other defaults and properties. */
    if (broker < 0 || !service->spring || spring_depends_on(service, "cloud-stream|starter-stream"))
        return;
    bool is_kafka = compose->services[broker].part == PART_LOG;
    if (given->kind == KIND_SERVER && is_kafka)
        property_take(compose, service, given,
                      KAFKA "producer.properties.max.block.ms " KAFKA "properties.max.block.ms",
                      "max.block.ms");
    else if (is_kafka)
        kafka_listener_take(compose, service, given, has_calls);
    else if (given->kind == KIND_WORKER)
        rabbit_listener_take(compose, service, given, has_calls);
}
