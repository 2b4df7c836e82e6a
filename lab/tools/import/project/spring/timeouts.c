/*
 * Finds the timeouts of an app's calls in its properties, its code or its Redis client's defaults.
 */
#include "lab/tools/import/project/spring/timeouts.h"

#include "lab/tools/import/project/compose/redis_roles.h"
#include "lab/tools/import/project/source/evidence.h"
#include "lab/tools/import/project/spring/boot.h"
#include "lab/tools/import/project/spring/clients.h"
#include "lab/tools/import/project/spring/redisson.h"
#include "sim/outbound/call.h"
#include "sim/outbound/lettuce.h"
#include "sim/server/http/calls.h"

unsigned mentions_count(const struct compose_service *service, enum spring_feature feature,
                        const char *file)
{
    const struct mentions *mentions = &service->spring->app.mentions;
    unsigned count = 0;
    for (uint32_t i = 0; i < mentions->count; i++)
        count += mentions->rows[i].feature == feature &&
                 (!file || mentions->rows[i].source.file == file);
    return count;
}

/* Reads a literal such as Duration.ofSeconds(3) from the call of a timeout's setter. */
static bool literal_timeout_parse(struct source_line source, uint64_t *timeout_ns)
{
    char *text = source_code_read(source.file), call[128] = "", *end;
    const char *rest = text, *line = NULL;
    size_t bytes = 0;
    for (uint32_t i = 0; text && i < source.line; i++)
        line = import_line(&rest, &bytes);
    static const char *const setters[] = {"ndTimeout(", "adTimeout(", "seTimeout(", "etTimeout("};
    const char *at = NULL;
    for (size_t i = 0; line && !at && i < sizeof setters / sizeof *setters; i++)
        at = memmem(line, bytes, setters[i], strlen(setters[i]));
    for (size_t used = 0, i = strlen(setters[0]);
         at && !strchr(")\n", at[i]) && used + 1 < sizeof call; i++)
        if (at[i] != '_')
            call[used++] = at[i];
    free(text);
    const char *digits =
        strncmp(call, "Duration.of", 11) == 0 && strchr(call, '(') ? strchr(call, '(') + 1 : call;
    uint64_t count = strtoull(digits, &end, 10);
    bool is_millis = import_has(call, "millis") || (digits == call && *end != ',');
    *timeout_ns = count * (is_millis                     ? SECOND_NS / 1000
                           : import_has(call, "minutes") ? 60 * SECOND_NS
                                                         : SECOND_NS);
    return strcmp(call, "Duration.ZERO") == 0 ||
           (end > digits && count <= 3600000 && strchr(",L", *end) && !strchr(call, '*') &&
            (is_millis || import_has(call, "ofSeconds|.SECONDS|minutes")));
}

uint64_t property_timeout_import(struct compose *compose, const struct compose_service *service,
                                 const char *target, const char *names)
{
    char name[128], value[PROPERTY_VALUE_BYTES];
    uint64_t timeout_ns = 0;
    while (timeout_ns == 0 && text_list_next(&names, name, sizeof name)) {
        const struct property *property =
            boot_setting_find(compose, service, name, FACT_TIMEOUT, target);
        if (!property)
            continue;
        if (!spring_duration_parse(properties_value(&service->spring->properties, property, value),
                                   &timeout_ns)) {
            runtime_report_unusable(compose, property, value, FACT_TIMEOUT, target);
            continue;
        }
        compose_variable(service, property->name);
        import_fact(compose->import, FACT_TIMEOUT, target, property->source, "%s: %s",
                    property->name, value);
        spring_timeout_key_add(compose->import, target, property->source, name);
    }
    return timeout_ns;
}

uint64_t code_timeout_import(struct compose *compose, const struct compose_service *service,
                             const char *target, struct source_line source, const char *words)
{
    const struct properties *properties = &service->spring->properties;
    char value[PROPERTY_VALUE_BYTES] = "";
    uint64_t timeout_ns = 0;
    bool is_literal = literal_timeout_parse(source, &timeout_ns), is_known = is_literal;
    const struct property *origin = NULL;
    unsigned candidate_count = 0;
    for (uint32_t i = 0; !is_literal && i < properties->active_count; i++)
        if (import_has(properties->active[i]->key, words)) {
            origin = properties->active[i];
            candidate_count++;
        }
    if (candidate_count == 1 &&
        spring_duration_parse(properties_value(properties, origin, value), &timeout_ns)) {
        is_known = true;
        import_assume(compose->import,
                      TR("The timeout set at %s:%u is assumed to come from %s.",
                         "%s:%u에서 설정하는 타임아웃은 %s 값이라고 가정합니다."),
                      import_short_path(compose->import, source.file), source.line, origin->name);
    }
    if (!is_literal)
        import_unknown_fact(compose->import, FACT_TIMEOUT, target, source,
                            TR("the code sets a timeout whose value was not read",
                               "코드에서 타임아웃을 설정하지만 값은 읽지 못함"));
    if (!is_known)
        return 0;
    value_add_exact(&TEXT_CLEARED(value), timeout_ns, UNIT_DURATION, NULL);
    import_fact(compose->import, FACT_TIMEOUT, target, source,
                TR("the code sets a timeout of %s", "코드에서 설정한 타임아웃 %s"),
                timeout_ns ? value : TR("0 (no limit)", "0(제한 없음)"))
        ->number = is_literal;
    return timeout_ns ? timeout_ns : NO_TIMEOUT_NS;
}

/* --- Redis --- */

static uint64_t default_timeout_record(struct compose *compose, const char *target,
                                       struct source_line source, const char *key,
                                       const char *client, unsigned seconds)
{
    char text[200];
    TEXT_TEMPLATE(
        &TEXT_CLEARED(text),
        TR("{0} is not set ({1}'s default is {2} s)", "{0} 설정 없음({1} 기본값은 {2}초)"), key,
        client, GROUPED(seconds));
    spring_timeout_key_add(compose->import, target, source, key);
    import_fact(compose->import, FACT_TIMEOUT, target, source, "%s", text)->basis = BASIS_DEFAULT;
    return seconds * SECOND_NS;
}

/* Spring Boot applies its properties only to its own connection factory. */
static uint64_t factory_timeout_import(struct compose *compose,
                                       const struct compose_service *service, const char *target,
                                       enum spring_feature feature, struct source_line factory)
{
    const struct mentions *mentions = &service->spring->app.mentions;
    const bool is_jedis = feature == FEATURE_CUSTOM_JEDIS;
    const char *name = is_jedis ? "JedisConnectionFactory" : "LettuceConnectionFactory",
               *key = is_jedis ? "JedisClientConfiguration.readTimeout"
                               : "LettuceClientConfiguration.commandTimeout";
    char detail[200], fix[200];
    bool is_certain = true;
    snprintf(detail, sizeof detail,
             TR("The app builds its own %s, which does not read this key.",
                "앱이 직접 만든 %s는 이 키를 읽지 않습니다."),
             name);
    snprintf(fix, sizeof fix, TR("Pass the value to %s", "값을 %s에 전달"), key);
    for (uint32_t i = 0; i < mentions->count; i++) {
        char *code = mentions->rows[i].feature == feature
                         ? source_code_read(mentions->rows[i].source.file)
                         : NULL;
        is_certain &= !code || !import_has(code, "@Conditional|etTimeout(|.timeout|adTimeout|"
                                                 "TimeoutOptions");
        free(code);
    }
    const struct bypass bypass = {factory, detail, fix};
    is_certain =
        is_certain &&
        boot_setting_mark_bypassed(compose, service, "spring.data.redis.timeout", target, bypass) &&
        boot_setting_mark_bypassed(compose, service, "spring.redis.timeout", target, bypass);
    spring_timeout_key_add(compose->import, target, factory, key);
    struct fact *fact =
        import_fact(compose->import, FACT_TIMEOUT, target, factory,
                    is_certain ? TR("this %s sets no timeout (the default is %u s)",
                                    "직접 만든 %s에 타임아웃 설정 없음(기본값은 %u초)")
                               : TR("the timeout of this hand-built %s was not read",
                                    "직접 만든 %s의 타임아웃은 읽지 못함"),
                    name, is_jedis ? 2U : 60U);
    fact->basis = is_certain ? BASIS_DEFAULT : BASIS_UNKNOWN;
    fact->number = is_certain;
    return (is_jedis ? 2 : 60) * SECOND_NS;
}

static uint64_t redis_code_timeout_import(struct compose *compose,
                                          const struct compose_service *service,
                                          const struct compose_service *redis,
                                          enum spring_feature feature)
{
    const char *target = redis->address;
    bool is_own = false;
    const struct source_line source =
        redis_client_mention(compose, service, redis, feature, &is_own)->source;
    uint64_t timeout_ns = code_timeout_import(compose, service, target, source,
                                              "redistimeout|commandtimeout|redissontimeout");
    if (!is_own && (mentions_count(service, feature, NULL) > 1 ||
                    (feature == FEATURE_REDIS_TIMEOUT &&
                     mentions_count(service, FEATURE_CUSTOM_LETTUCE, NULL) >
                         mentions_count(service, FEATURE_CUSTOM_LETTUCE, source.file))))
        import_unknown_fact(compose->import, FACT_TIMEOUT, target, source,
                            TR("this timeout may not apply to every Redis client of the app",
                               "이 타임아웃이 앱의 모든 Redis 클라이언트에 적용되는지 알 수 없음"));
    spring_timeout_key_add(compose->import, target, source,
                           feature == FEATURE_REDIS_TIMEOUT
                               ? "LettuceClientConfiguration.commandTimeout"
                               : "Redisson timeout");
    return timeout_ns;
}

static uint64_t redis_timeout_import(struct compose *compose, const struct compose_service *service,
                                     const struct compose_service *redis, struct source_line source)
{
    const struct spring *spring = service->spring;
    const char *target = redis->address;
    const bool is_redisson = uses_redisson(service);
    const struct source_line custom_redisson = spring_feature(service, FEATURE_CUSTOM_REDISSON);
    bool is_boot2 = spring->version != 0
                        ? spring->version < 300
                        : properties_find(&spring->properties, "spring.redis.host") &&
                              !properties_find(&spring->properties, "spring.data.redis.host");
    const char *key = is_boot2 ? "spring.redis.timeout" : "spring.data.redis.timeout";
    const struct source_line redisson_factory = spring_feature(service, FEATURE_REDISSON_FACTORY),
                             lettuce = spring_feature(service, FEATURE_CUSTOM_LETTUCE);
    if (lettuce.file &&
        (redisson_factory.file || spring_feature(service, FEATURE_CUSTOM_JEDIS).file))
        import_unknown_fact(compose->import, FACT_TIMEOUT, target, lettuce,
                            TR("the app has connection factories of different libraries",
                               "앱에 서로 다른 라이브러리의 커넥션 팩토리가 있음"));
    const enum spring_feature setter =
        is_redisson ? FEATURE_REDISSON_TIMEOUT : FEATURE_REDIS_TIMEOUT;
    if (redis_client_line(compose, service, redis, setter).file)
        return redis_code_timeout_import(compose, service, redis, setter);
    for (enum spring_feature feature = FEATURE_CUSTOM_LETTUCE; feature <= FEATURE_CUSTOM_JEDIS;
         feature++) {
        const struct source_line factory = redis_client_line(compose, service, redis, feature);
        if (!is_redisson && factory.file)
            return factory_timeout_import(compose, service, target, feature, factory);
    }
    uint64_t timeout_ns = property_timeout_import(
        compose, service, target,
        "singleServerConfig.timeout clusterServersConfig.timeout sentinelServersConfig.timeout");
    if (timeout_ns == 0 && !(is_redisson && custom_redisson.file))
        timeout_ns = property_timeout_import(compose, service, target,
                                             "spring.data.redis.timeout spring.redis.timeout");
    if (timeout_ns != 0)
        return timeout_ns;
    if (!is_redisson)
        return spring_uses_jedis(service)
                   ? default_timeout_record(compose, target, source, key, "Jedis", 2)
                   : default_timeout_record(compose, target, source, key, "Lettuce", 60);
    if (custom_redisson.file || !spring_depends_on(service, "redisson-spring"))
        key = "Redisson timeout";
    return default_timeout_record(compose, target, custom_redisson.file ? custom_redisson : source,
                                  key, "Redisson", 3);
}

/* The line that makes a call is better evidence than the address in a configuration file. */
static void redis_usage_cite(struct compose *compose, const struct compose_service *service,
                             const struct compose_service *redis)
{
    const char *target = redis->address;
    const unsigned roles = redis_roles(compose, service, redis);
    const bool has_cache = (roles & ROLE_CACHE) && spring_caches_in_redis(service);
    const bool has_sessions = (roles & ROLE_SESSIONS) && spring_keeps_sessions_in_redis(service);
    const struct source_call *call = source_redis_call(compose, service, redis);
    struct source_line template = {0}, redisson = {0}, hash = {0};
    if (roles & ROLE_DATA) {
        template = spring_feature(service, FEATURE_REDIS_TEMPLATE);
        hash = spring_feature(service, FEATURE_REDIS_HASH);
        if (uses_redisson(service))
            redisson = spring_feature(service, FEATURE_REDISSON);
    }
    if (call && !has_cache && !has_sessions)
        source_request_check(compose, service, target, call);
    if (!template.file && !redisson.file && spring_feature(service, FEATURE_WEB).file &&
        !has_cache && !has_sessions && !hash.file && !call && !spring_limits_rate_in_redis(service))
        import_unknown_fact(
            compose->import, FACT_USER, target, (struct source_line){0},
            TR("no code that uses Redis was found", "Redis를 사용하는 코드를 찾지 못함"));
    if (call && source_call_entry(&compose->modules->index, call) > ENTRY_BACKGROUND)
        source_call_cite(compose, FACT_USER, target, call);
    else if (!call && (hash.file || template.file || redisson.file))
        import_fact(compose->import, FACT_USER, target,
                    hash.file       ? hash
                    : template.file ? template
                                    : redisson,
                    TR("this code refers to %s", "이 코드에서 %s 참조"),
                    hash.file       ? "@RedisHash"
                    : template.file ? "RedisTemplate"
                                    : "RedissonClient");
    else if (has_cache && !spring_handles_cache_errors(service))
        import_fact(
            compose->import, FACT_CACHE_ERRORS, target, spring_feature(service, FEATURE_CACHEABLE),
            "%s",
            spring_feature(service, FEATURE_CACHE_HANDLER).file
                ? TR("@Cacheable, whose CacheErrorHandler rethrows or is not in a "
                     "CachingConfigurer",
                     "CacheErrorHandler가 예외를 다시 던지거나 CachingConfigurer에 없는 @Cacheable")
                : TR("@Cacheable without a CacheErrorHandler",
                     "CacheErrorHandler 없는 @Cacheable"));
}

uint64_t runtime_timeout_ns(struct compose *compose, const struct compose_service *service,
                            const struct compose_service *target_service)
{
    const struct fact *address = facts_find(&compose->import->facts, compose->import->component,
                                            FACT_CALL, target_service->address);
    const struct source_line source =
        address ? (struct source_line){address->file, address->line} : service->source;
    uint64_t timeout_ns = 0;
    if (compose_is_sql(target_service))
        return NO_TIMEOUT_NS;
    if (service->spring && target_service->type == PART_STORE) {
        timeout_ns = redis_timeout_import(
            compose, service, target_service,
            spring_key_location(service, "springdataredishost|springredishost", source));
        redisson_retries_find(compose, service, source);
        redis_usage_cite(compose, service, target_service);
    } else if (service->spring && (target_service->type != PART_STAND_IN ||
                                   strcmp(target_service->name, EXTERNAL_API) == 0)) {
        timeout_ns = http_timeout_import(compose, service, target_service, source);
    }
    if (timeout_ns != 0)
        return timeout_ns;

    import_assume_setting(compose->import, "calls_timeout",
                          TR("calls_timeout=1s is assumed for calls whose timeout is unknown.",
                             "calls_timeout=1s: 타임아웃을 알 수 없는 호출은 1초라고 가정합니다."));
    return SECOND_NS;
}

bool runtime_timeout_is_default(const struct compose_service *service,
                                const struct compose_service *target_service, uint64_t timeout_ns)
{
    if (compose_is_sql(target_service))
        return timeout_ns == NO_TIMEOUT_NS;
    if (!service->spring && !service->is_worker)
        return timeout_ns == CALL_TIMEOUT_DEFAULT_NS;
    if (target_service->type != PART_STORE)
        return timeout_ns == NO_TIMEOUT_NS;
    if (!service->spring || uses_redisson(service) || spring_uses_jedis(service))
        return timeout_ns == JEDIS_TIMEOUT_NS;
    return timeout_ns == LETTUCE_TIMEOUT_NS;
}
