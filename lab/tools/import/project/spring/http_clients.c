/* Finds the client behind each of an app's HTTP calls, and that client's read timeout. */
#include "lab/tools/import/project/source/evidence.h"
#include "lab/tools/import/project/spring/boot.h"
#include "lab/tools/import/project/spring/timeouts.h"

#define BOOT_KEYS     "spring.http.client.read-timeout spring.http.clients.read-timeout"
#define REACTIVE_KEYS "spring.http.reactiveclient.read-timeout spring.http.clients.read-timeout"
#define FEIGN_KEY     "feign.client.config.default.read-timeout"
#define CALLS_MAX     200U
#define CITED_MAX     8U

/* Where the timeout of a call comes from. */
struct origin {
    enum {
        ORIGIN_UNSET,  /* The code builds the client and sets no timeout. */
        ORIGIN_BOOT,   /* Only Spring Boot's properties could set a timeout. */
        ORIGIN_FEIGN,  /* Feign's default properties, or else its own default. */
        ORIGIN_OKHTTP, /* OkHttp's default. */
        ORIGIN_CODE,
        ORIGIN_UNKNOWN
    } kind;
    struct source_line source;
};

static const enum spring_feature built_features[] = {[HTTP_OTHER] = FEATURE_COUNT,
                                                     [HTTP_REST_TEMPLATE] = FEATURE_TEMPLATE_BUILT,
                                                     [HTTP_REST_CLIENT] = FEATURE_REST_CLIENT_BUILT,
                                                     [HTTP_WEB_CLIENT] = FEATURE_WEB_CLIENT_BUILT,
                                                     [HTTP_OKHTTP] = FEATURE_OKHTTP_BUILT};

static struct origin feign_origin(const struct compose_service *service,
                                  struct source_line call_source)
{
    const struct properties *properties = &service->spring->properties;
    struct source_line override = spring_feature(service, FEATURE_FEIGN_OPTIONS);
    /* One client can have its own timeout, and a circuit breaker adds a time limit. */
    for (uint32_t i = 0; i < properties->active_count; i++) {
        const struct property *property = properties->active[i];
        if (strstr(property->key, "feign") && !strstr(property->key, "configdefault") &&
            import_has(property->key, "readtimeout|circuitbreakerenabled|hystrixenabled") &&
            strcmp(property->value, "false") != 0)
            override = property->source;
    }
    return override.file ? (struct origin){ORIGIN_UNKNOWN, override}
                         : (struct origin){ORIGIN_FEIGN, call_source};
}

/* Returns ORIGIN_CODE if the code sets exactly one timeout for one client, and otherwise
 * ORIGIN_UNKNOWN. It looks in `file`, or in the whole app if that is NULL. */
static struct origin code_origin(const struct compose_service *service, const char *file,
                                 struct source_line fallback, bool is_single_client)
{
    const struct mentions *mentions = &service->spring->app.mentions;
    for (const struct mention *mention = mentions->rows;
         mention && mention < mentions->rows + mentions->count; mention++)
        if (mention->feature == FEATURE_HTTP_TIMEOUT && (!file || mention->source.file == file))
            return (struct origin){is_single_client &&
                                           mentions_count(service, mention->feature, file) == 1
                                       ? ORIGIN_CODE
                                       : ORIGIN_UNKNOWN,
                                   mention->source};
    return (struct origin){ORIGIN_UNKNOWN, fallback};
}

/* A call uses the client that its own file builds, or else any client of its type. */
static struct origin origin_of(const struct compose_service *service,
                               const struct source_call *call, bool may_have_timeout)
{
    if (call->client == HTTP_FEIGN)
        return feign_origin(service, call->source);
    const struct mentions *mentions = &service->spring->app.mentions;
    const enum spring_feature feature = built_features[call->client];
    const struct source_line any_timeout = spring_feature(service, FEATURE_ANY_TIMEOUT);
    const char *builder_file =
        mentions_count(service, feature, call->source.file) ? call->source.file : NULL;
    const struct mention *first = NULL, *configured = NULL;
    unsigned manual_count = 0;
    bool is_managed = false, has_several_files = false;
    for (const struct mention *mention = mentions->rows;
         mention && mention < mentions->rows + mentions->count; mention++) {
        if (mention->feature != feature || (builder_file && mention->source.file != builder_file))
            continue;
        has_several_files |= first && first->source.file != mention->source.file;
        first = first && !(first->is_managed && !mention->is_managed) ? first : mention;
        manual_count += !mention->is_managed;
        /* A builder type in a file that builds its client by hand does not show that Spring Boot
         * injects it. */
        is_managed |= mention->is_managed &&
                      (first->is_managed || first->source.file != mention->source.file);
        if (mention->has_timeout ||
            (any_timeout.file && (mention->has_factory || mention->is_managed)))
            configured = mention;
    }
    if (configured)
        return code_origin(service, configured->source.file, configured->source,
                           !has_several_files && manual_count <= 1);
    if (may_have_timeout)
        return (struct origin){ORIGIN_UNKNOWN, call->source};
    if (!first)
        return any_timeout.file ? code_origin(service, NULL, any_timeout,
                                              call->client != HTTP_OTHER || !call->qualified_name)
                                : (struct origin){ORIGIN_BOOT, call->source};
    /* With several clients of one type, the sources do not show which one the call gets. */
    return (struct origin){call->client == HTTP_OKHTTP ? ORIGIN_OKHTTP
                           : is_managed                ? ORIGIN_BOOT
                                                       : ORIGIN_UNSET,
                           manual_count > 1 || has_several_files ? call->source : first->source};
}

static struct origin call_origin(const struct compose *compose,
                                 const struct compose_service *service,
                                 const struct source_call *call)
{
    return origin_of(service, call,
                     compose->modules->index.methods[call->method].flags & METHOD_MAY_HAVE_TIMEOUT);
}

static bool is_blocking(const struct source_call *call)
{
    return call->timing <= TIMING_IN_CATCH;
}

/* Ranks a call by importance. A call that blocks a request without a timeout ranks highest,
 * especially if it is a payment. */
static unsigned call_weight(const struct compose *compose, const struct compose_service *service,
                            const struct source_call *call)
{
    struct source_index *index = &compose->modules->index;
    const enum entry entry = source_call_entry(index, call);
    return (entry > ENTRY_BACKGROUND ? 32U : 0) + (is_blocking(call) ? 16U : 0) +
           (call_origin(compose, service, call).kind < ORIGIN_CODE ? 8U : 0) +
           (entry > ENTRY_UNTRACED ? 4U : 0) +
           (!call->is_unsafe                                                 ? 0
            : import_has(index->methods[call->method].qualified_name, "pay") ? 3U
                                                                             : 1U);
}

static void boot_keys_mark_bypassed(struct compose *compose, const struct compose_service *service,
                                    const char *target, struct source_line client)
{
    const struct mentions *mentions = &service->spring->app.mentions;
    const struct bypass bypass = {
        client,
        TR("This key applies only to the builders that Spring Boot injects, but the app builds its "
           "own HTTP client.",
           "이 키는 Spring Boot가 주입하는 빌더에만 적용되는데, 앱이 HTTP 클라이언트를 직접 "
           "만듭니다."),
        TR("Build the client with an injected builder", "주입받은 빌더로 클라이언트 생성")};
    char name[64];
    for (uint32_t i = 0; i < mentions->count; i++)
        if (mentions->rows[i].is_managed)
            return;
    for (const char *names = BOOT_KEYS; text_list_next(&names, name, sizeof name);)
        if (boot_setting_find(compose, service, name, NULL, target))
            boot_setting_mark_bypassed(compose, service, name, target, bypass);
}

static uint64_t feign_timeout_import(struct compose *compose, const struct compose_service *service,
                                     const char *target, struct source_line source)
{
    uint64_t timeout_ns = property_timeout_import(compose, service, target,
                                                  "spring.cloud.open" FEIGN_KEY " " FEIGN_KEY);
    if (timeout_ns != 0)
        return timeout_ns;
    if (service->spring->version != 0)
        spring_timeout_key_add(compose->import, target, source,
                               service->spring->version / 100 == 2 ? FEIGN_KEY
                                                                   : "spring.cloud.open" FEIGN_KEY);
    import_fact(compose->import, FACT_TIMEOUT, target, source,
                TR("no read timeout is set (Feign's default is 60 s)",
                   "읽기 타임아웃 설정 없음(Feign 기본값은 60초)"))
        ->basis = BASIS_DEFAULT;
    return 60 * SECOND_NS;
}

static uint64_t missing_timeout_record(struct compose *compose, const char *target,
                                       struct origin origin)
{
    import_fact(compose->import, FACT_TIMEOUT, target, origin.source,
                TR("no read timeout was found", "읽기 타임아웃 설정을 찾지 못함"))
        ->number = origin.kind == ORIGIN_UNSET;
    return NO_TIMEOUT_NS;
}

static uint64_t origin_timeout_import(struct compose *compose,
                                      const struct compose_service *service, const char *target,
                                      struct origin origin, enum http_client client)
{
    const struct source_line code_source = spring_feature(service, FEATURE_HTTP_TIMEOUT);
    const char *key_words = "readtimeout|responsetimeout";
    uint64_t timeout_ns;
    switch (origin.kind) {
    case ORIGIN_UNSET:
        boot_keys_mark_bypassed(compose, service, target, origin.source);
        return missing_timeout_record(compose, target, origin);
    case ORIGIN_BOOT:
        timeout_ns = property_timeout_import(compose, service, target,
                                             client == HTTP_WEB_CLIENT ? REACTIVE_KEYS : BOOT_KEYS);
        return timeout_ns || !spring_has_sources(service)
                   ? timeout_ns
                   : missing_timeout_record(compose, target, origin);
    case ORIGIN_FEIGN:
        return feign_timeout_import(compose, service, target, origin.source);
    case ORIGIN_OKHTTP:
        import_fact(compose->import, FACT_TIMEOUT, target, origin.source,
                    TR("no read timeout is set (OkHttp's default is 10 s)",
                       "읽기 타임아웃 설정 없음(OkHttp 기본값은 10초)"))
            ->basis = BASIS_DEFAULT;
        return 10 * SECOND_NS;
    case ORIGIN_CODE:
        return code_timeout_import(compose, service, target, origin.source, key_words);
    default:
        import_unknown_fact(compose->import, FACT_TIMEOUT, target, origin.source,
                            TR("the timeout of each HTTP client could not be determined",
                               "HTTP 클라이언트별 타임아웃을 확인하지 못함"));
        return code_source.file
                   ? code_timeout_import(compose, service, target, code_source, key_words)
                   : 0;
    }
}

static uint64_t gateway_timeout_import(struct compose *compose,
                                       const struct compose_service *service, const char *target,
                                       struct source_line source)
{
    const struct properties *properties = &service->spring->properties;
    const bool is_ribbon = spring_uses_ribbon(service, target);
    const char *names = is_ribbon
                            ? "ribbon.ReadTimeout"
                            : "spring.cloud.gateway.httpclient.response-timeout "
                              "spring.cloud.gateway.server.webflux.httpclient.response-timeout "
                              "zuul.host.socket-timeout-millis";
    uint64_t timeout_ns = property_timeout_import(compose, service, target, names);
    struct source_line override = spring_code_find(
        compose, service, "TimeLimiter|ircuitBreaker(|esponseTimeout|RESPONSE_TIMEOUT", false);
    /* A route can have its own timeout or a circuit breaker, which adds a time limit. */
    for (uint32_t i = 0; i < properties->active_count; i++)
        if (strstr(properties->active[i]->key, "routes") &&
            (strstr(properties->active[i]->key, "timeout") ||
             strstr(properties->active[i]->value, "CircuitBreaker")))
            override = properties->active[i]->source;
    /* Zuul runs its routes in Hystrix's thread pool, which has limits of its own. */
    if (!override.file &&
        spring_depends_on(service, timeout_ns == 0 ? "gateway-mvc|server-webmvc|zuul" : "zuul"))
        override = source;
    if (override.file)
        import_unknown_fact(
            compose->import, FACT_TIMEOUT, target, override,
            TR("the timeout of each route was not read", "라우트별 타임아웃은 읽지 못함"));
    if (timeout_ns != 0)
        return timeout_ns;
    bool has_server_prefix = false;
    for (uint32_t i = 0; i < properties->active_count; i++)
        has_server_prefix |= strstr(properties->active[i]->key, "gatewayserverwebflux") != NULL;
    spring_timeout_key_add(compose->import, target, source,
                           is_ribbon ? names
                           : has_server_prefix || service->spring->version >= 400 ||
                                   spring_depends_on(service, "gateway-server-webflux")
                               ? "spring.cloud.gateway.server.webflux.httpclient.response-timeout"
                               : "spring.cloud.gateway.httpclient.response-timeout");
    return is_ribbon
               ? 0
               : missing_timeout_record(compose, target, (struct origin){ORIGIN_BOOT, source});
}

/* If the index has no call, the declarations determine which client the app uses. */
static enum http_client declared_client(const struct compose_service *service)
{
    for (enum http_client client = HTTP_REST_TEMPLATE; client <= HTTP_OKHTTP; client++)
        if (spring_feature(service, built_features[client]).file)
            return client;
    return spring_feature(service, FEATURE_FEIGN).file ? HTTP_FEIGN : HTTP_OTHER;
}

/* The calls that may go to one target. */
struct target_calls {
    struct compose *compose;
    const struct compose_service *service, *target_service;
    /* The search stops here, because examining each call is slow. */
    const struct source_call *last;
    bool is_named; /* A Feign client names the target, so only its calls count. */
};

static const struct source_call *target_call_next(const struct target_calls *calls,
                                                  const struct source_call *call)
{
    const struct compose *compose = calls->compose;
    while (call != calls->last) {
        call = source_call_next(compose, calls->service, call, CALL_HTTP);
        int named_index =
            call->service ? compose_find(compose, call->service, strlen(call->service)) : -1;
        if (named_index < 0 ? !calls->is_named
                            : &compose->services[named_index] == calls->target_service)
            return call;
    }
    return NULL;
}

static const struct source_call *main_call_find(const struct target_calls *calls)
{
    const struct source_call *best = NULL;
    unsigned best_weight = 0;
    for (const struct source_call *call = NULL; (call = target_call_next(calls, call)) != NULL;) {
        unsigned weight = call_weight(calls->compose, calls->service, call) + 1;
        best = weight > best_weight ? call : best;
        best_weight = weight > best_weight ? weight : best_weight;
    }
    return best;
}

/* Cites the main call, and the calls of requests that share its client. */
static void calls_cite(const struct target_calls *calls, const struct source_call *main_call)
{
    struct compose *compose = calls->compose;
    struct source_index *index = &compose->modules->index;
    const struct origin origin = call_origin(compose, calls->service, main_call);
    const bool is_traced = source_call_entry(index, main_call) >= ENTRY_REQUEST;
    const char *target = calls->target_service->address;
    unsigned cited_count = 0;
    source_call_cite(compose, main_call->is_unsafe ? FACT_UNSAFE_CALL : FACT_USER, target,
                     main_call);
    for (const struct source_call *call = NULL;
         cited_count < CITED_MAX && (call = target_call_next(calls, call)) != NULL;) {
        const struct origin other = call_origin(compose, calls->service, call);
        if (call == main_call ||
            source_call_entry(index, call) < (is_traced ? ENTRY_REQUEST : ENTRY_UNTRACED) ||
            call->client != main_call->client || other.kind != origin.kind ||
            other.source.file != origin.source.file)
            continue;
        source_call_cite(compose, FACT_USER, target, call);
        cited_count++;
    }
}

/* Marks the calls to the target as unidentified, unless all calls have the same kind of timeout
 * and there is no other HTTP target. */
static void ambiguity_check(const struct target_calls *calls, const struct source_call *main_call,
                            struct source_line source)
{
    struct compose *compose = calls->compose;
    const struct compose_service *service = calls->service;
    const struct origin origin = call_origin(compose, service, main_call);
    bool is_ambiguous = false;
    for (const struct source_call *call = NULL; (call = target_call_next(calls, call)) != NULL;)
        is_ambiguous |= call_origin(compose, service, call).kind != origin.kind;
    for (uint32_t i = 0; i < service->use_count; i++) {
        const struct compose_service *other = &compose->services[service->uses[i].service];
        is_ambiguous |= other != calls->target_service && compose_is_http_target(other);
    }
    if (is_ambiguous)
        import_unknown_fact(compose->import, FACT_USER, calls->target_service->address, source,
                            TR("the calls to this service were not identified",
                               "이 서비스로 가는 호출을 식별하지 못함"));
}

/* Returns the call's origin at a line that builds a client, because the timeout belongs there.  If
 * the call could get several clients, the next likeliest is cited too. */
static struct origin builder_origin(const struct target_calls *calls,
                                    const struct source_call *call)
{
    struct compose *compose = calls->compose;
    const struct mentions *mentions = &calls->service->spring->app.mentions;
    struct origin origin = call_origin(compose, calls->service, call);
    if (origin.kind >= ORIGIN_CODE || call->client == HTTP_FEIGN ||
        origin.source.file != call->source.file || origin.source.line != call->source.line)
        return origin;
    /* A client in the call's own file is the likeliest.  One in a file that makes calls itself is
     * the least likely, because it is usually private to that file. */
    const struct mention *best = NULL, *second = NULL;
    unsigned best_rank = 0;
    for (const struct mention *mention = mentions->rows;
         mention && mention < mentions->rows + mentions->count; mention++) {
        if (mention->feature != built_features[call->client])
            continue;
        unsigned rank = mention->source.file == call->source.file ? 3 : 2;
        for (const struct source_call *other = NULL;
             rank == 2 && (other = target_call_next(calls, other)) != NULL;)
            rank -= other->source.file == mention->source.file;
        if (rank > best_rank) {
            best = mention;
            best_rank = rank;
            second = NULL;
        } else if (rank == best_rank && !second &&
                   (mention->source.file != best->source.file ||
                    mention->source.line != best->source.line)) {
            second = mention;
        }
    }
    if (second)
        import_fact(
            compose->import, FACT_OTHER_CLIENT, calls->target_service->address, second->source,
            "%s",
            TR("the call may use this client instead", "호출이 이 클라이언트를 쓸 수도 있음"));
    origin.source = best ? best->source : origin.source;
    return origin;
}

uint64_t http_timeout_import(struct compose *compose, const struct compose_service *service,
                             const struct compose_service *target_service,
                             struct source_line source)
{
    const char *target = target_service->address;
    if (compose_is_gateway(service)) {
        if (!(compose_uses(service, (uint32_t)(target_service - compose->services)) & USE_ROUTE))
            import_unknown_fact(
                compose->import, FACT_USER, target, source,
                TR("no route to this service was read", "이 서비스로 가는 라우트를 읽지 못함"));
        return gateway_timeout_import(compose, service, target, source);
    }
    struct target_calls calls = {compose, service, target_service, NULL, true};
    const struct source_call *next;
    for (unsigned i = 0; i < CALLS_MAX &&
                         (next = source_call_next(compose, service, calls.last, CALL_HTTP)) != NULL;
         i++)
        calls.last = next;
    calls.is_named = target_call_next(&calls, NULL) != NULL;
    const struct source_call *best = main_call_find(&calls);
    if (!best) {
        const struct source_call call = {.source = source, .client = declared_client(service)};
        if (spring_feature(service, FEATURE_WEB).file)
            import_unknown_fact(
                compose->import, FACT_USER, target, source,
                TR("no call of an HTTP client was found", "HTTP 클라이언트 호출을 찾지 못함"));
        return origin_timeout_import(compose, service, target, origin_of(service, &call, false),
                                     call.client);
    }
    if (calls.is_named || strcmp(target_service->name, EXTERNAL_API) == 0)
        calls_cite(&calls, best);
    else
        ambiguity_check(&calls, best, source);
    source_request_check(compose, service, target, best);
    if (!is_blocking(best))
        import_unknown_fact(
            compose->import, FACT_TIMEOUT, target, best->source,
            TR("this call may be asynchronous, and its caller may set a timeout",
               "비동기 호출일 수 있으며 호출하는 쪽에서 타임아웃을 설정할 수 있음"));
    const struct source_line limiter = spring_feature(service, FEATURE_TIME_LIMITER);
    return origin_timeout_import(compose, service, target,
                                 limiter.file ? (struct origin){ORIGIN_UNKNOWN, limiter}
                                              : builder_origin(&calls, best),
                                 best->client);
}
