/*
 * Records facts that the source index reveals: calls inside transactions, calls that run only in
 * the background, and blocking Redis reads.
 */
#include "lab/tools/import/project/source/evidence.h"

#include "lab/base/files/alloc.h"
#include "lab/tools/import/project/compose/redis_roles.h"
#include "lab/tools/import/project/spring/clients.h"

#define TRANSACTION_CALLS_MAX 24U

/* The modules are indexed once, but the paths to a call differ from app to app. */
static void app_select(struct spring_modules *modules, const struct spring *spring)
{
    struct source_index *index = &modules->index;
    if (index->selected_app == spring)
        return;
    index->selected_app = spring;
    index->has_async = spring->app.features[FEATURE_ASYNC].file != NULL;
    bool *is_contained = xcalloc(modules->count, sizeof *is_contained);
    for (uint32_t i = 0; i < spring->app.count; i++)
        is_contained[spring->app.modules[i] - modules->rows] = true;
    for (uint32_t i = 0; i < index->method_count; i++) {
        struct source_method *method = &index->methods[i];
        bool is_active = is_contained[method->module] &&
                         properties_condition_matches(&spring->properties, method->profile);
        method->entry = is_active ? ENTRY_UNDECIDED : ENTRY_NONE;
        method->is_shared = modules->app_count > 1 && spring->app.count > 0 &&
                            &modules->rows[method->module] != spring->app.modules[0];
    }
    free(is_contained);
}

const struct source_call *source_call_next(const struct compose *compose,
                                           const struct compose_service *service,
                                           const struct source_call *call, enum call_kind kind)
{
    struct source_index *index = &compose->modules->index;
    app_select(compose->modules, service->spring);
    for (uint32_t i = call ? (uint32_t)(call - index->calls) + 1 : 0; i < index->call_count; i++)
        if (index->calls[i].kind == kind &&
            source_call_entry(index, &index->calls[i]) != ENTRY_NONE)
            return &index->calls[i];
    return NULL;
}

static bool is_background(const struct compose *compose, const struct source_call *call)
{
    return source_call_entry(&compose->modules->index, call) == ENTRY_BACKGROUND;
}

static const struct source_method *method_of(const struct compose *compose,
                                             const struct source_call *call)
{
    return &compose->modules->index.methods[call->method];
}

static struct fact *call_fact_add(struct compose *compose, const char *key, const char *target,
                                  const struct source_call *call, const char *format)
{
    char text[400];
    TEXT_TEMPLATE(&TEXT_CLEARED(text), format, method_of(compose, call)->qualified_name,
                  call->qualified_name);
    return import_fact(compose->import, key, target, call->source, "%s", text);
}

void source_call_cite(struct compose *compose, const char *key, const char *target,
                      const struct source_call *call)
{
    call_fact_add(compose, key, target, call, TR("{0} calls {1}", "{0}에서 {1} 호출"));
}

void source_request_check(struct compose *compose, const struct compose_service *service,
                          const char *target, const struct source_call *call)
{
    if (spring_feature(service, FEATURE_WEB).file &&
        source_call_entry(&compose->modules->index, call) < ENTRY_REQUEST)
        import_unknown_fact(compose->import, FACT_USER, target, call->source,
                            TR("no path from an endpoint to this call was found",
                               "엔드포인트에서 이 호출로 이어지는 경로를 찾지 못함"));
}

/* Records that the app's calls of this kind run only in the background, if that is so. */
static void background_fact_add(struct compose *compose, const struct compose_service *service,
                                const char *target, enum call_kind kind)
{
    const struct source_call *first = source_call_next(compose, service, NULL, kind);
    for (const struct source_call *call = first; call;
         call = source_call_next(compose, service, call, kind))
        if (!is_background(compose, call))
            return;
    if (first)
        call_fact_add(
            compose, FACT_BACKGROUND_CALL, target, first,
            TR("{0} calls {1} outside any request", "{0}에서 {1} 호출(요청 처리와 무관)"));
}

/* --- Redis --- */

const struct source_call *source_redis_call(const struct compose *compose,
                                            const struct compose_service *service,
                                            const struct compose_service *redis)
{
    struct source_index *index = &compose->modules->index;
    const struct source_call *best = NULL;
    for (const struct source_call *call = NULL;
         (call = source_call_next(compose, service, call, CALL_REDIS)) != NULL;)
        if ((!best || source_call_entry(index, call) > source_call_entry(index, best)) &&
            (!redis || redis_receives_call(compose, service, redis, call->source)))
            best = call;
    return best;
}

static void redis_facts_add(struct compose *compose, const struct compose_service *service,
                            const struct compose_service *redis)
{
    const char *target = redis->address;
    const unsigned roles = redis_roles(compose, service, redis);
    const bool has_cache = (roles & ROLE_CACHE) && spring_caches_in_redis(service);
    const bool has_sessions = (roles & ROLE_SESSIONS) && spring_keeps_sessions_in_redis(service);
    static const enum spring_feature non_cache_features[] = {
        FEATURE_REDIS_TEMPLATE, FEATURE_REDISSON, FEATURE_REDIS_HASH, FEATURE_REDIS_DATA,
        FEATURE_REDIS_UNTRACED};
    const struct source_call *longest = NULL;
    for (const struct source_call *call = NULL;
         (call = source_call_next(compose, service, call, CALL_BLOCKING_READ)) != NULL;)
        if (!longest || call->wait_ms == 0 ||
            (longest->wait_ms != 0 && call->wait_ms > longest->wait_ms))
            longest = call;
    if (longest)
        call_fact_add(compose, FACT_BLOCKING_READ, target, longest,
                      TR("{0} makes blocking reads", "{0}에서 블로킹 읽기 사용"))
            ->number = longest->wait_ms;
    if (!has_cache && !has_sessions && !spring_feature(service, FEATURE_REDISSON).file &&
        !spring_feature(service, FEATURE_REDIS_HASH).file &&
        !spring_feature(service, FEATURE_REDIS_UNTRACED).file && !compose_is_gateway(service))
        background_fact_add(compose, service, target, CALL_REDIS);
    bool is_cache_only = has_cache && !has_sessions;
    for (size_t i = 0; (roles & (ROLE_DATA | ROLE_BUS)) &&
                       i < sizeof non_cache_features / sizeof *non_cache_features;
         i++)
        is_cache_only = is_cache_only && !spring_feature(service, non_cache_features[i]).file;
    if (is_cache_only)
        import_fact(compose->import, FACT_CACHE_ONLY, target,
                    spring_feature(service, FEATURE_CACHEABLE),
                    TR("@Cacheable is the only use of Redis that was found in %s",
                       "%s에서 찾은 Redis 용도는 @Cacheable뿐임"),
                    service->name);
}

void source_backend_facts_add(struct compose *compose, const struct compose_service *service,
                              const struct compose_service *backend)
{
    if (!spring_has_sources(service))
        return;
    if (backend->type == PART_STORE)
        redis_facts_add(compose, service, backend);
    else if (!compose_is_gateway(service) && compose_is_http_target(backend) &&
             !spring_feature(service, FEATURE_HTTP_UNTRACED).file &&
             !spring_depends_on(service, "grpc|dubbo"))
        background_fact_add(compose, service, backend->address, CALL_HTTP);
}

/* --- transactions --- */

/* A transacted producer commits after the database, and an outbox relay sends committed rows. */
static bool is_unsafe_send(const struct compose_service *service, const struct source_call *call,
                           uint32_t flags)
{
    char value[PROPERTY_VALUE_BYTES];
    if ((flags & (METHOD_READ_ONLY | METHOD_OUTBOX)) || call->timing != TIMING_INLINE)
        return false;
    return call->kind == CALL_RABBIT
               ? !spring_feature(service, FEATURE_RABBIT_TRANSACTED).file
               : !spring_feature(service, FEATURE_KAFKA_TRANSACTED).file &&
                     !spring_value(service, "spring.kafka.producer.transaction-id-prefix",
                                   value)[0];
}

static bool transaction_fact_add(struct compose *compose, const struct compose_service *service,
                                 const struct source_call *call)
{
    const struct source_method *method = method_of(compose, call);
    /* The transaction of a suspending or reactive method is not tied to a pooled JDBC connection.
     */
    const uint32_t mask =
        METHOD_TRANSACTIONAL | METHOD_NO_TRANSACTION | METHOD_ASYNC | METHOD_FUTURE;
    bool is_http = call->kind == CALL_HTTP;
    if ((method->flags & mask) != METHOD_TRANSACTIONAL || call->timing > TIMING_IN_CATCH ||
        (!is_http && !is_unsafe_send(service, call, method->flags)) ||
        source_method_bypasses_proxy(&compose->modules->index, method))
        return false;
    struct fact *fact =
        call_fact_add(compose, is_http ? FACT_HTTP_IN_TRANSACTION : FACT_SEND_IN_TRANSACTION, NULL,
                      call, TR("{0} calls {1}", "{0}에서 {1} 호출"));
    fact->number = (method->flags & METHOD_READ_ONLY ? IN_TRANSACTION_READ_ONLY
                    : call->is_unsafe                ? IN_TRANSACTION_UNSAFE
                                                     : 0U) |
                   (call->kind == CALL_RABBIT ? IN_TRANSACTION_RABBIT : 0U) |
                   (is_background(compose, call) ? IN_TRANSACTION_BACKGROUND : 0U);
    fact_explain(compose->import, fact, method->transaction, method->qualified_name);
    return true;
}

void source_transaction_facts_add(struct compose *compose, const struct compose_service *service)
{
    char value[PROPERTY_VALUE_BYTES];
    if (!spring_has_sources(service))
        return;
    bool has_database = spring_depends_on(service, "data-jpa|data.jpa|jdbc|mybatis");
    for (uint32_t i = 0; i < service->use_count; i++)
        has_database |= compose_is_sql(&compose->services[service->uses[i].service]);
    for (enum call_kind kind = CALL_HTTP; has_database && kind <= CALL_RABBIT; kind++) {
        unsigned count = 0;
        for (const struct source_call *call = NULL;
             count < TRANSACTION_CALLS_MAX &&
             (call = source_call_next(compose, service, call, kind)) != NULL;)
            count += transaction_fact_add(compose, service, call);
    }
    struct source_line lazy_connection = spring_feature(service, FEATURE_LAZY_CONNECTION);
    const struct property *property =
        properties_find(&service->spring->properties,
                        "spring.jpa.properties.hibernate.connection.provider_disables_autocommit");
    if (property &&
        import_has(properties_value(&service->spring->properties, property, value), "true"))
        lazy_connection = property->source;
    if (lazy_connection.file)
        import_unknown_fact(compose->import, FACT_HTTP_IN_TRANSACTION, NULL, lazy_connection,
                            TR("a transaction may take its connection only at its first query",
                               "트랜잭션이 첫 쿼리에서야 커넥션을 가져올 수 있음"));
}
