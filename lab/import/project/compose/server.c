/*
 * Generates the servers and workers for the user's own services, including what they call and how.
 */
#include "lab/import/project/compose/backends.h"
#include "lab/import/project/source/evidence.h"
#include "lab/import/project/spring/clients.h"
#include "lab/import/project/spring/timeouts.h"

#define MAX_SERVER_CALLS PARAMETER_LIST_MOST
#define TR(en, ko)       tr(compose->import->language, en, ko)

/* How a service uses one of its dependencies. */
enum dependency_role {
    DEPENDENCY_UNUSED,
    DEPENDENCY_CALL,
    DEPENDENCY_STARTUP,
    DEPENDENCY_CACHE,
    DEPENDENCY_BROKER
};

struct calls {
    uint32_t indexes[MAX_SERVER_CALLS], count;
    int cache, queue, sessions; /* Service indexes, or -1 if there is none. */
    bool has_database, calls_http;
};

/* --- Downstream calls ------------------------------------------------------------------------- */

/* Returns true if a dependency is called only at startup. That applies to a configuration
 * server, and to any other server whose health the service merely waits for, unless it looks
 * like this service's backend. */
static bool is_startup_dependency(const struct compose_service *service,
                                  const struct compose_service *used, uint32_t how)
{
    if (used->part != PART_SERVER || service->part != PART_SERVER)
        return false;
    if (compose_is_registry(used))
        return true;
    return (how & USE_HEALTHY) && !compose_is_gateway(service) && !(how & USE_NAMES) &&
           used->use_count == 0 && !import_has_word(used->name, "api|backend|app|web|service") &&
           !import_has_word(service->name, "frontend|front|ui|nginx|proxy");
}

/* A dependency is modeled as a cache only if its errors count as misses. Spring propagates them
 * unless a handler swallows them. Without sources, a variable such as SPRING_CACHE_TYPE=redis is
 * taken as enough evidence. */
static bool is_cache(const struct compose_service *service, const struct compose_service *used,
                     uint32_t how)
{
    if (spring_has_sources(service) && used->part == PART_STORE)
        return spring_caches_in_redis(service) &&
               spring_feature(service, FEATURE_CACHE_HANDLER).file;
    bool is_declared =
        used->part == PART_MEMCACHED || (used->part == PART_STORE && (how & USE_CACHES));
    for (uint32_t i = 0; used->part == PART_STORE && i < service->environment.count; i++) {
        struct variable *row = &service->environment.rows[i];
        if (import_has(row->name, "CACHE") && import_has(row->name, "TYPE|DRIVER|STORE|BACKEND") &&
            import_has(row->value, "redis"))
            is_declared = row->read = true;
    }
    return is_declared;
}

/* Returns the service that really handles the calls: a Sentinel's Redis server, the backend of
 * an omitted proxy, or the first node of a cluster. */
static uint32_t resolve_call_target(const struct compose *compose, uint32_t index)
{
    const struct compose_service *used = &compose->services[index];
    uint32_t other = used->watches      ? used->watches
                     : used->stands_for ? used->stands_for
                                        : used->group;
    return other ? other - 1 : index;
}

/* Returns true if the service depends on a database but does not call it directly. That applies
 * to the database behind its PgBouncer, to a replica of its database, and to a database other
 * than the one that its URL names. */
static bool is_bypassed(const struct compose *compose, const struct compose_service *service,
                        uint32_t index, uint32_t how)
{
    const struct compose_service *used = &compose->services[index];
    for (uint32_t i = 0; i < service->use_count; i++) {
        uint32_t other = resolve_call_target(compose, service->uses[i].service);
        if (used->copies == other + 1 && (!(how & USE_NAMES) || used->part == PART_STORE))
            return true;
        if (compose_is_sql(used) && !(how & USE_NAMES) &&
            compose_is_sql(&compose->services[other]) && (service->uses[i].how & USE_NAMES))
            return true;
        if (compose->services[other].pools == index + 1 &&
            (!(how & USE_NAMES) || (service->uses[i].how & USE_NAMES)))
            return true;
    }
    return false;
}

static void report_skipped_call(const struct compose *compose,
                                const struct compose_service *service,
                                const struct compose_service *used, const char *en, const char *ko)
{
    char name[256];
    snprintf(name, sizeof name, "%s: %s", service->name, used->name);
    compose_report_skipped(compose, service->line, name, en, ko);
}

static enum dependency_role dependency_role(const struct compose *compose,
                                            const struct compose_service *service, uint32_t index,
                                            uint32_t how)
{
    const struct compose_service *used = &compose->services[index];
    if (used->made == 0 && used->part != PART_BESIDE && !used->none && used->replicas > 0)
        report_skipped_call(
            compose, service, used,
            "circular dependency; only the call in the other direction is simulated",
            "순환 의존입니다. 반대 방향의 호출만 시뮬레이션합니다");
    if (used->made == 0 || used->part == PART_MONITOR || used->background || used->works ||
        is_bypassed(compose, service, index, how))
        return DEPENDENCY_UNUSED;
    if (used->part == PART_QUEUE || used->part == PART_LOG)
        return DEPENDENCY_BROKER;
    if (service->background && used->part == PART_SERVER && !(how & USE_NAMES))
        return DEPENDENCY_UNUSED;
    return is_startup_dependency(service, used, how) ? DEPENDENCY_STARTUP
           : is_cache(service, used, how)            ? DEPENDENCY_CACHE
                                                     : DEPENDENCY_CALL;
}

static void call_add(struct compose *compose, const struct compose_service *service,
                     struct calls *calls, uint32_t index)
{
    struct compose_service *used = &compose->services[index];
    for (uint32_t i = 0; i < calls->count; i++)
        if (calls->indexes[i] == index)
            return;
    /* A worker has only one call, and the database takes priority. */
    if (service->works && calls->count == 1) {
        bool replaces = compose_is_sql(used) && !calls->has_database;
        report_skipped_call(compose, service,
                            replaces ? &compose->services[calls->indexes[0]] : used,
                            "a simulated worker calls only one component",
                            "워커는 구성 요소를 하나만 호출할 수 있습니다");
        if (!replaces)
            return;
        calls->count = 0;
    }
    if (calls->count == MAX_SERVER_CALLS) {
        report_skipped_call(compose, service, used,
                            "the server has reached its limit of downstream calls",
                            "서버 하나의 다운스트림 호출 수 한도를 넘었습니다");
        return;
    }
    calls->indexes[calls->count++] = index;
    calls->has_database = calls->has_database || compose_is_sql(used);
    calls->calls_http =
        calls->calls_http || used->part == PART_SERVER || used->part == PART_STAND_IN;
}

/* Without sources, any service that has a broker's address is assumed to publish to it. */
static bool publishes(const struct compose_service *service, const struct compose_service *broker)
{
    return !service->background &&
           (!spring_has_sources(service) ||
            spring_depends_on(service, "cloud-stream|starter-stream") ||
            spring_feature(service, broker->part == PART_LOG ? FEATURE_KAFKA_TEMPLATE
                                                             : FEATURE_RABBIT_TEMPLATE)
                .file);
}

static void broker_add(struct compose *compose, const struct compose_service *service,
                       struct calls *calls, uint32_t index)
{
    if (!service->works && !publishes(service, &compose->services[index]))
        return;
    if (calls->queue < 0 || calls->queue == (int)index)
        calls->queue = (int)index;
    else
        report_skipped_call(compose, service, &compose->services[index],
                            "a simulated process uses only one message broker",
                            "프로세스 하나는 메시지 브로커를 하나만 사용할 수 있습니다");
}

static void calls_find(struct compose *compose, const struct compose_service *service,
                       struct calls *calls)
{
    for (uint32_t i = 0; i < service->use_count; i++) {
        uint32_t index = resolve_call_target(compose, service->uses[i].service),
                 how = service->uses[i].how;
        enum dependency_role role = dependency_role(compose, service, index, how);
        if (how == USE_GUESSED && !compose_is_gateway(service))
            fprintf(compose->import->world,
                    tr(compose->import->language,
                       "# %s: assumed to call %s because of its environment variables\n",
                       "# %s: 환경 변수를 근거로 %s 서비스를 호출한다고 가정했습니다.\n"),
                    service->names[service->made], compose->services[index].address);
        const struct compose_service *used = &compose->services[index];
        bool is_cached =
            role == DEPENDENCY_CACHE && calls->cache < 0 && !service->works && !used->cluster;
        bool has_sessions = role != DEPENDENCY_UNUSED && used->part == PART_STORE &&
                            !service->works && calls->sessions < 0 &&
                            spring_keeps_sessions_in_redis(service);
        bool is_read = (how & (USE_NAMES | USE_LIKELY)) == USE_NAMES;
        if (role != DEPENDENCY_UNUSED)
            import_fact(compose->import, FACT_CALL, used->address, service->uses[i].source,
                        is_read ? TR("%s connects to %s", "%s → %s 연결")
                                : TR("%s is assumed to call %s", "%s → %s 호출 가정"),
                        service->name, used->name)
                ->basis = is_read ? BASIS_READ : BASIS_ASSUMED;
        if (role != DEPENDENCY_UNUSED) {
            source_backend_facts(compose, service, used);
            compose_discovery_assume(compose, service, index);
        }
        calls->cache = is_cached ? (int)index : calls->cache;
        calls->sessions = has_sessions ? (int)index : calls->sessions;
        if (role == DEPENDENCY_BROKER)
            broker_add(compose, service, calls, index);
        else if ((role == DEPENDENCY_CALL || role == DEPENDENCY_CACHE) &&
                 (spring_feature(service, FEATURE_REDIS_TEMPLATE).file ||
                  spring_feature(service, FEATURE_REDIS_HASH).file ||
                  spring_feature(service, FEATURE_REDISSON).file ||
                  !(is_cached || (has_sessions && !spring_caches_in_redis(service)))))
            call_add(compose, service, calls, index);
    }
    if (calls->cache >= 0 && !calls->has_database) {
        call_add(compose, service, calls, (uint32_t)calls->cache);
        calls->cache = -1;
    }
}

/* Sidekiq, Celery and RQ keep their jobs in Redis, so their web process writes there. */
static bool writes_to_redis(const struct compose *compose, const struct compose_service *service,
                            const struct compose_service *store)
{
    for (uint32_t i = 0; i < compose->service_count && !service->spring; i++)
        if (compose->services[i].background &&
            compose_uses(&compose->services[i], (uint32_t)(store - compose->services)) &&
            import_has(compose->services[i].command, "sidekiq|celery|rqworker|queue:work"))
            return true;
    return spring_feature(service, FEATURE_REDIS_TEMPLATE).file ||
           spring_feature(service, FEATURE_REDIS_HASH).file;
}

/* Returns the operation of a call. A request updates a row, except behind a cache or on a
 * replica, where it reads one. */
static const char *op_of(const struct compose *compose, const struct compose_service *service,
                         const struct compose_service *used, const struct calls *calls)
{
    if (!compose_is_sql(used))
        return used->part == PART_STORE && writes_to_redis(compose, service, used) ? "set" : "get";
    bool cached = calls->cache >= 0;
    for (const uint32_t *before = calls->indexes; &compose->services[*before] != used; before++)
        cached = cached && !compose_is_sql(&compose->services[*before]);
    return cached || !used->user || strstr(used->user, "select") ? "select" : "update";
}

/* via= applies to the first Redis in calls=, so the one that is found through Sentinel or
 * cluster discovery is moved to the front. Returns its service index, or -1 if there is none. */
static int via_find(const struct compose *compose, const struct compose_service *service,
                    struct calls *calls)
{
    int via = -1;
    for (uint32_t i = 0; i < calls->count; i++) {
        uint32_t index = calls->indexes[i];
        if (!compose_uses_discovery(compose, service, index))
            continue;
        if (via >= 0 || service->works) {
            report_skipped_call(
                compose, service, &compose->services[index],
                "the service calls this node directly, without Sentinel or cluster discovery",
                "Sentinel이나 클러스터를 거치지 않고 이 노드를 직접 호출합니다");
            continue;
        }
        via = (int)index;
        calls->indexes[i] = calls->indexes[0];
        calls->indexes[0] = index;
    }
    return via;
}

static void write_server_calls(struct compose *compose, const struct compose_service *service,
                               struct calls *calls)
{
    FILE *to = compose->import->world;
    bool has_ops = calls->has_database;
    int via = via_find(compose, service, calls);
    for (uint32_t i = 0; i < calls->count; i++) {
        struct compose_service *used = &compose->services[calls->indexes[i]];
        used->called = used->called || !service->background || service->works;
        has_ops = has_ops || op_of(compose, service, used, calls)[0] == 's';
        if (via < 0 || calls->count > 1)
            fprintf(to, "%s%s", i > 0 ? "," : " calls=", used->address);
    }
    if (via >= 0)
        compose_write_target(compose, (uint32_t)via, "calls");
    for (uint32_t i = 0; has_ops && !service->works && i < calls->count; i++)
        fprintf(to, "%s%s", i > 0 ? "," : " calls_op=",
                op_of(compose, service, &compose->services[calls->indexes[i]], calls));
}

/* Writes " KEY=NAMES" with the Redis server or broker, or with the cluster nodes or Sentinels
 * through which it is found. */
static void write_backend_parameter(struct compose *compose, const struct compose_service *service,
                                    const char *key, int index)
{
    char words[1024];
    if (index < 0)
        return;
    if (compose->services[index].part == PART_STORE &&
        !compose_uses_discovery(compose, service, (uint32_t)index)) {
        fprintf(compose->import->world, " %s=%s", key, compose->services[index].address);
    } else {
        compose_append_target(compose, (uint32_t)index, key, &TEXT_CLEARED(words));
        fprintf(compose->import->world, " %s%s", key, strchr(words, '='));
    }
    compose->services[index].called = compose->services[index].called || !service->background;
}

static void write_call_timeouts(struct compose *compose, const struct compose_service *service,
                                const struct calls *calls)
{
    FILE *to = compose->import->world;
    char list[400];
    struct text timeouts = TEXT_CLEARED(list);
    bool has_timeout = false;
    for (uint32_t i = 0; i < calls->count; i++) {
        const struct compose_service *used = &compose->services[calls->indexes[i]];
        uint64_t timeout_ns = runtime_timeout_ns(compose, service, used);
        has_timeout = has_timeout || (timeout_ns != 0 && !compose_is_sql(used));
        text_add(&timeouts, i > 0 ? "," : "");
        value_add_exact(&timeouts, timeout_ns ? timeout_ns : SECOND_NS, UNIT_DURATION, NULL);
    }
    uint64_t cache_ns = calls->cache >= 0
                            ? runtime_timeout_ns(compose, service, &compose->services[calls->cache])
                            : 0;
    uint64_t sessions_ns =
        calls->sessions >= 0
            ? runtime_timeout_ns(compose, service, &compose->services[calls->sessions])
            : 0;
    const struct fact *retries = facts_find(&compose->import->facts, compose->import->component,
                                            FACT_REDISSON_RETRIES, NULL);
    if (retries)
        plan_write_setting(to, "retryAttempts", retries->number, UNIT_COUNT);
    if (cache_ns != 0)
        plan_write_setting(to, "cache_timeout", cache_ns, UNIT_DURATION);
    if (sessions_ns != 0) { /* A per-call timeout list has no entry for the session store. */
        plan_write_setting(to, "calls_timeout", sessions_ns, UNIT_DURATION);
        import_assume(
            compose->import,
            TR("Every request to %s reads a session, and the session store's timeout applies to "
               "all of the server's calls.",
               "%s의 모든 요청은 세션을 읽고, 세션 저장소의 타임아웃을 모든 호출에 적용합니다."),
            compose->import->component);
    } else if (has_timeout) {
        fprintf(to, " calls_timeout=%s", list);
    }
}

/* A gateway forwards each request to one service, so each service gets a route in place of a call.
 * Returns the timeout of these routes, or 0. */
static uint64_t write_gateway_routes(struct compose *compose, struct compose_service *service,
                                     struct calls *calls)
{
    struct text mix = TEXT(service->mix);
    uint32_t count = 0;
    uint64_t timeout_ns = 0;
    for (uint32_t i = 0; i < calls->count; i++)
        if (compose->services[calls->indexes[i]].part == PART_SERVER)
            calls->indexes[count++] = calls->indexes[i];
    for (uint32_t i = 0; i < count; i++) {
        struct compose_service *used = &compose->services[calls->indexes[i]];
        char route[PLAN_NAME], longer[PLAN_NAME + 8];
        timeout_ns = runtime_timeout_ns(compose, service, used);
        if (service->made > 0)
            continue; /* The first replica has defined the routes. */
        used->called = used->behind = true;
        snprintf(longer, sizeof longer, "to-%s", used->names[0]);
        plan_name(compose->plan, route, longer, "route");
        fprintf(compose->import->world, "route %s \"call %s\"\n", route, used->address);
        text_printf(&mix, "%s%s:%u%%", i > 0 ? "," : "", route, 100 / count + (i < 100 % count));
    }
    if (count == 0)
        return 0;
    *calls = (struct calls){.cache = -1, .queue = -1, .sessions = -1};
    import_assume(compose->import,
                  TR("%s forwards an equal share of the requests to each of its services.",
                     "%s 게이트웨이는 각 서비스에 같은 비율로 요청을 전달합니다."),
                  service->name);
    return timeout_ns;
}

static void write_startup_calls(struct compose *compose, const struct compose_service *service,
                                const struct calls *calls)
{
    unsigned count = 0;
    for (uint32_t i = 0; i < service->use_count; i++) {
        struct compose_service *used = &compose->services[service->uses[i].service];
        if (used->made == 0 || used->works ||
            !is_startup_dependency(service, used, service->uses[i].how))
            continue;
        used->at_start = true;
        if (service->works || calls->count + count == MAX_SERVER_CALLS)
            report_skipped_call(compose, service, used, "this startup call is not simulated",
                                "기동할 때 보내는 요청은 시뮬레이션하지 않습니다");
        else
            fprintf(compose->import->world, "%s%s",
                    count++ ? "," : " calls_at_start=", used->address);
    }
}

/* --- The component ---------------------------------------------------------------------------- */

/* A service is a worker if it consumes from a broker, has no ports and is not used by any other
 * service. */
static bool is_worker(const struct compose *compose, const struct compose_service *service)
{
    for (uint32_t i = 0; i < service->use_count && !service->published && service->used == 0 &&
                         !(service->pod && service->pod->has_service);
         i++) {
        const struct compose_service *used = &compose->services[service->uses[i].service];
        if ((used->part == PART_QUEUE || used->part == PART_LOG) && used->made > 0 &&
            (!spring_has_sources(service) ||
             (service->background && compose_listens(service, used))))
            return true;
    }
    return false;
}

static void write_server_assumptions(const struct compose *compose,
                                     const struct compose_service *service,
                                     const struct calls *calls, const char *name)
{
    const struct import *import = compose->import;
    if (service->part == PART_STAND_IN && !service->is_outside)
        fprintf(import->world,
                tr(import->language, "# %s: %s is simulated as a generic server\n",
                   "# %s: %s 대신 일반 서버를 사용합니다.\n"),
                name, service->program[0] ? service->program : name);
    if (service->background && !service->works)
        fprintf(import->world,
                tr(import->language, "# %s: its background jobs are not simulated\n",
                   "# %s: 백그라운드 작업은 시뮬레이션하지 않습니다.\n"),
                name);
    if (calls->cache >= 0 && !service->background)
        import_assume_setting(
            compose->import, "cold",
            TR("cold=10%%: all requests to %s are reads, 10%% of them miss the cache, "
               "and a cache error counts as a miss.",
               "cold=10%%: %s의 요청은 모두 읽기이고 10%%가 캐시 미스이며, 캐시 오류도 "
               "미스로 처리합니다."),
            name);
    if (calls->count + (calls->queue >= 0) > 1 && !service->background)
        import_assume(compose->import, "%s",
                      TR("Each request uses all the dependencies of its server. Without a cache, "
                         "it also writes to the database.",
                         "요청 하나가 해당 서버의 의존 대상을 모두 호출하며, 캐시를 쓰지 않으면 "
                         "DB에 씁니다."));
}

void compose_server_make(struct compose *compose, struct compose_service *service, const char *name)
{
    struct calls calls = {.cache = -1, .queue = -1, .sessions = -1};
    FILE *to = compose->import->world;
    service->works = service->part == PART_SERVER && is_worker(compose, service);
    struct given given = compose_given(compose, service->works ? KIND_WORKER : KIND_SERVER);
    if (service->part != PART_STAND_IN)
        calls_find(compose, service, &calls);
    uint64_t route_timeout_ns = compose_is_gateway(service) && !service->works
                                    ? write_gateway_routes(compose, service, &calls)
                                    : 0;
    struct runtime_needs needs = {.has_cache = calls.cache >= 0};
    for (uint32_t i = calls.count; i-- > 0;)
        needs.database = compose_is_sql(&compose->services[calls.indexes[i]])
                             ? &compose->services[calls.indexes[i]]
                             : needs.database;
    runtime_take(compose, service, &given, &needs);
    spring_calls_take(compose, service, &given, calls.indexes, calls.count);
    spring_client_take(compose, service, &given, calls.cache);
    spring_client_take(compose, service, &given, calls.sessions);
    spring_broker_take(compose, service, &given, calls.queue, calls.count > 0);
    write_server_assumptions(compose, service, &calls, name);
    compose_part_begin(compose, service, catalog[given.kind]->name, name);
    if (service->works && calls.queue >= 0) {
        compose_write_target(compose, (uint32_t)calls.queue, "from");
        compose->services[calls.queue].has_consumer = true;
    }
    write_server_calls(compose, service, &calls);
    write_startup_calls(compose, service, &calls);
    write_backend_parameter(compose, service, "cache", calls.cache);
    write_backend_parameter(compose, service, "sessions", calls.sessions);
    write_backend_parameter(compose, service, "publish", service->works ? -1 : calls.queue);
    write_call_timeouts(compose, service, &calls);
    compose_blocking_reads_record(compose, service);
    if (service->mix[0]) /* A request that names no route uses the first one. */
        fprintf(to, " route=%.*s", (int)strcspn(service->mix, ":"), service->mix);
    if (route_timeout_ns != 0)
        plan_write_setting(to, "calls_timeout", route_timeout_ns, UNIT_DURATION);
    /* Java opens an HTTP connection per thread, so maximumPoolSize limits the SQL pool
     * separately. */
    if (calls.calls_http && service->spring && !service->works) {
        fputs(" calls_connections=200", to);
        if (!variables_find(&given.values, "maximumPoolSize"))
            given_try(&given, "maximumPoolSize", "10");
    }
    given_write_settings(&given);
    if (!service->works) {
        jvm_heap_put(compose, service);
        service->user = "op=http";
    }
    if (service->pod && !service->works && service->part != PART_STAND_IN &&
        service->pod->replicas > 1)
        fprintf(to, " replicas=%u", service->pod->replicas);
    fputc('\n', to);
    variables_free(&given.values);
}
