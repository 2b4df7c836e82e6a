/*
 * Generates the servers and workers for the user's own services, including what they call and how.
 */
#include "lab/tools/import/common/server_defaults.h"
#include "lab/tools/import/project/compose/backends.h"
#include "lab/tools/import/project/source/evidence.h"
#include "lab/tools/import/project/spring/chat.h"
#include "lab/tools/import/project/spring/clients.h"
#include "lab/tools/import/project/spring/code_settings.h"
#include "lab/tools/import/project/spring/redis_startup.h"
#include "lab/tools/import/project/spring/timeouts.h"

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
    bool has_database;
};

/* --- Downstream calls ------------------------------------------------------------------------- */

/* Returns true if a dependency is called only at startup. That applies to a configuration
 * server, and to any other server whose health the service merely waits for, unless it looks
 * like this service's backend. */
static bool is_startup_dependency(const struct compose_service *service,
                                  const struct compose_service *dependency, uint32_t use_flags)
{
    if (dependency->type != PART_SERVER || service->type != PART_SERVER)
        return false;
    if (compose_is_registry(dependency))
        return true;
    return (use_flags & USE_HEALTHY) && !compose_is_gateway(service) && !(use_flags & USE_NAMES) &&
           dependency->use_count == 0 &&
           !import_has_word(dependency->name, "api|backend|app|web|service") &&
           !import_has_word(service->name, "frontend|front|ui|nginx|proxy");
}

/* Without sources, a variable such as SPRING_CACHE_TYPE=redis is taken as enough evidence. */
static bool is_cache(const struct compose_service *service,
                     const struct compose_service *dependency, uint32_t use_flags)
{
    if (spring_has_sources(service) && dependency->type == PART_STORE)
        return spring_caches_in_redis(service);
    bool is_declared = dependency->type == PART_MEMCACHED ||
                       (dependency->type == PART_STORE && (use_flags & USE_CACHES));
    for (uint32_t i = 0; dependency->type == PART_STORE && i < service->environment.count; i++) {
        struct variable *variable = &service->environment.rows[i];
        if (import_has(variable->name, "CACHE") &&
            import_has(variable->name, "TYPE|DRIVER|STORE|BACKEND") &&
            import_has(variable->value, "redis"))
            is_declared = variable->is_consumed = true;
    }
    return is_declared;
}

/* Returns the service that really handles the calls: a Sentinel's Redis server, the backend of
 * an omitted proxy, or the first node of a cluster. */
static uint32_t resolve_call_target(const struct compose *compose, uint32_t index)
{
    const struct compose_service *dependency = &compose->services[index];
    uint32_t other = dependency->watched_redis     ? dependency->watched_redis
                     : dependency->proxied_service ? dependency->proxied_service
                                                   : dependency->group;
    return other ? other - 1 : index;
}

/* Returns true if the service depends on a database but does not call it directly. That applies
 * to the database behind its PgBouncer, to a replica of its database, and to a database other
 * than the one that its URL names. */
static bool is_bypassed(const struct compose *compose, const struct compose_service *service,
                        uint32_t index, uint32_t use_flags)
{
    const struct compose_service *dependency = &compose->services[index];
    for (uint32_t i = 0; i < service->use_count; i++) {
        uint32_t other = resolve_call_target(compose, service->uses[i].service);
        if (dependency->primary == other + 1 &&
            (!(use_flags & USE_NAMES) || dependency->type == PART_STORE))
            return true;
        if (compose_is_sql(dependency) && !(use_flags & USE_NAMES) &&
            compose_is_sql(&compose->services[other]) && (service->uses[i].flags & USE_NAMES))
            return true;
        if (compose->services[other].pooled_database == index + 1 &&
            (!(use_flags & USE_NAMES) || (service->uses[i].flags & USE_NAMES)))
            return true;
    }
    return false;
}

static void report_skipped_call(const struct compose *compose,
                                const struct compose_service *service,
                                const struct compose_service *dependency, const char *en,
                                const char *ko)
{
    char name[256];
    snprintf(name, sizeof name, "%s: %s", service->name, dependency->name);
    compose_report_skipped(compose, service->line, name, en, ko);
}

static enum dependency_role dependency_role(const struct compose *compose,
                                            const struct compose_service *service,
                                            uint32_t service_index, uint32_t use_flags)
{
    const struct compose_service *dependency = &compose->services[service_index];
    if (dependency->component_count == 0 && dependency->type != PART_BESIDE &&
        !dependency->is_omitted && dependency->replicas > 0)
        report_skipped_call(
            compose, service, dependency,
            "circular dependency; only the call in the other direction is simulated",
            "순환 의존입니다. 반대 방향의 호출만 시뮬레이션합니다");
    if (dependency->component_count == 0 || dependency->type == PART_MONITOR ||
        dependency->background || dependency->is_worker ||
        is_bypassed(compose, service, service_index, use_flags))
        return DEPENDENCY_UNUSED;
    if (dependency->type == PART_QUEUE || dependency->type == PART_LOG)
        return DEPENDENCY_BROKER;
    if (service->background && dependency->type == PART_SERVER && !(use_flags & USE_NAMES))
        return DEPENDENCY_UNUSED;
    return is_startup_dependency(service, dependency, use_flags) ? DEPENDENCY_STARTUP
           : is_cache(service, dependency, use_flags)            ? DEPENDENCY_CACHE
                                                                 : DEPENDENCY_CALL;
}

static void call_add(struct compose *compose, const struct compose_service *service,
                     struct calls *calls, uint32_t index)
{
    struct compose_service *dependency = &compose->services[index];
    for (uint32_t i = 0; i < calls->count; i++)
        if (calls->indexes[i] == index)
            return;
    /* A worker has only one call, and the database takes priority. */
    if (service->is_worker && calls->count == 1) {
        bool is_replacement = compose_is_sql(dependency) && !calls->has_database;
        report_skipped_call(compose, service,
                            is_replacement ? &compose->services[calls->indexes[0]] : dependency,
                            "a simulated worker calls only one component",
                            "워커는 구성 요소를 하나만 호출할 수 있습니다");
        if (!is_replacement)
            return;
        calls->count = 0;
    }
    if (calls->count == MAX_SERVER_CALLS) {
        report_skipped_call(compose, service, dependency,
                            "the server has reached its limit of downstream calls",
                            "서버 하나의 다운스트림 호출 수 한도를 넘었습니다");
        return;
    }
    calls->indexes[calls->count++] = index;
    calls->has_database = calls->has_database || compose_is_sql(dependency);
}

/* Without sources, any service that has a broker's address is assumed to publish to it. */
static bool is_publisher(const struct compose_service *service,
                         const struct compose_service *broker)
{
    return !service->background &&
           (!spring_has_sources(service) ||
            spring_depends_on(service, "cloud-stream|starter-stream") ||
            spring_feature(service, broker->type == PART_LOG ? FEATURE_KAFKA_TEMPLATE
                                                             : FEATURE_RABBIT_TEMPLATE)
                .file);
}

static void broker_add(struct compose *compose, const struct compose_service *service,
                       struct calls *calls, uint32_t index)
{
    if (!service->is_worker && !is_publisher(service, &compose->services[index]))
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
                 use_flags = service->uses[i].flags;
        enum dependency_role role = dependency_role(compose, service, index, use_flags);
        if (use_flags == USE_GUESSED && !compose_is_gateway(service))
            fprintf(compose->import->world,
                    tr(compose->import->language,
                       "# %s: assumed to call %s because of its environment variables\n",
                       "# %s: 환경 변수를 근거로 %s 서비스를 호출한다고 가정했습니다.\n"),
                    service->names[service->component_count], compose->services[index].address);
        const struct compose_service *dependency = &compose->services[index];
        bool is_cache_backend = role == DEPENDENCY_CACHE && calls->cache < 0 &&
                                !service->is_worker && !dependency->cluster;
        bool has_sessions = role != DEPENDENCY_UNUSED && dependency->type == PART_STORE &&
                            !service->is_worker && calls->sessions < 0 &&
                            spring_keeps_sessions_in_redis(service);
        bool is_explicit = (use_flags & (USE_NAMES | USE_LIKELY)) == USE_NAMES;
        if (role != DEPENDENCY_UNUSED)
            import_fact(compose->import, FACT_CALL, dependency->address, service->uses[i].source,
                        is_explicit ? TR("%s connects to %s", "%s → %s 연결")
                                    : TR("%s is assumed to call %s", "%s → %s 호출 가정"),
                        service->name, dependency->name)
                ->basis = is_explicit ? BASIS_READ : BASIS_ASSUMED;
        if (role != DEPENDENCY_UNUSED) {
            source_backend_facts_add(compose, service, dependency);
            compose_discovery_assume(compose, service, index);
        }
        calls->cache = is_cache_backend ? (int)index : calls->cache;
        calls->sessions = has_sessions ? (int)index : calls->sessions;
        if (role == DEPENDENCY_BROKER)
            broker_add(compose, service, calls, index);
        else if ((role == DEPENDENCY_CALL || role == DEPENDENCY_CACHE) &&
                 (spring_feature(service, FEATURE_REDIS_TEMPLATE).file ||
                  spring_feature(service, FEATURE_REDIS_HASH).file ||
                  spring_feature(service, FEATURE_REDISSON).file ||
                  !(is_cache_backend || (has_sessions && !spring_caches_in_redis(service)))))
            call_add(compose, service, calls, index);
    }
    if (calls->cache >= 0 && !calls->has_database) {
        call_add(compose, service, calls, (uint32_t)calls->cache);
        calls->cache = -1;
    }
}

/* Sidekiq, Celery and RQ keep their jobs in Redis, so their web process writes there. */
static bool writes_to_redis(const struct compose *compose, const struct compose_service *service,
                            const struct compose_service *redis)
{
    for (uint32_t i = 0; i < compose->service_count && !service->spring; i++)
        if (compose->services[i].background &&
            compose_uses(&compose->services[i], (uint32_t)(redis - compose->services)) &&
            import_has(compose->services[i].command, "sidekiq|celery|rqworker|queue:work"))
            return true;
    return spring_feature(service, FEATURE_REDIS_TEMPLATE).file ||
           spring_feature(service, FEATURE_REDIS_HASH).file;
}

/* Returns the operation of a call. A request updates a row, except behind a cache or on a
 * replica, where it reads one. */
static const char *call_op_of(const struct compose *compose, const struct compose_service *service,
                              const struct compose_service *dependency, const struct calls *calls)
{
    if (!compose_is_sql(dependency))
        return dependency->type == PART_STORE && writes_to_redis(compose, service, dependency)
                   ? "set"
                   : "get";
    bool is_cached = calls->cache >= 0;
    for (const uint32_t *earlier = calls->indexes; &compose->services[*earlier] != dependency;
         earlier++)
        is_cached = is_cached && !compose_is_sql(&compose->services[*earlier]);
    return is_cached || !dependency->workload || strstr(dependency->workload, "select") ? "select"
                                                                                        : "update";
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
        if (via >= 0 || service->is_worker) {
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
    FILE *out = compose->import->world;
    bool has_ops = calls->has_database;
    int via = via_find(compose, service, calls);
    for (uint32_t i = 0; i < calls->count; i++) {
        struct compose_service *dependency = &compose->services[calls->indexes[i]];
        dependency->is_called = dependency->is_called || !service->background || service->is_worker;
        has_ops = has_ops || call_op_of(compose, service, dependency, calls)[0] == 's';
        if (via < 0 || calls->count > 1)
            fprintf(out, "%s%s", i > 0 ? "," : " calls=", dependency->address);
    }
    if (via >= 0)
        compose_write_target(compose, (uint32_t)via, "calls");
    for (uint32_t i = 0; has_ops && !service->is_worker && i < calls->count; i++)
        fprintf(out, "%s%s", i > 0 ? "," : " calls_op=",
                call_op_of(compose, service, &compose->services[calls->indexes[i]], calls));
}

/* Writes " KEY=NAMES" with the Redis server or broker, or with the cluster nodes or Sentinels
 * through which it is found. */
static void write_backend_parameter(struct compose *compose, const struct compose_service *service,
                                    const char *key, int index)
{
    char parameter[1024];
    if (index < 0)
        return;
    if (compose->services[index].type == PART_STORE &&
        !compose_uses_discovery(compose, service, (uint32_t)index)) {
        fprintf(compose->import->world, " %s=%s", key, compose->services[index].address);
    } else {
        compose_append_target(compose, (uint32_t)index, key, &TEXT_CLEARED(parameter));
        fprintf(compose->import->world, " %s%s", key, strchr(parameter, '='));
    }
    compose->services[index].is_called = compose->services[index].is_called || !service->background;
}

static void write_call_timeouts(struct compose *compose, const struct compose_service *service,
                                const struct calls *calls)
{
    FILE *out = compose->import->world;
    char list[400];
    struct text timeouts = TEXT_CLEARED(list);
    bool has_timeout = false;
    for (uint32_t i = 0; i < calls->count; i++) {
        const struct compose_service *dependency = &compose->services[calls->indexes[i]];
        const uint64_t timeout_ns = runtime_timeout_ns(compose, service, dependency);
        text_add(&timeouts, i > 0 ? "," : "");
        if (runtime_timeout_is_default(service, dependency, timeout_ns)) {
            text_add(&timeouts, "default");
            continue;
        }
        has_timeout = true;
        value_add_exact(&timeouts, timeout_ns, UNIT_DURATION, NULL);
    }

    /* A single calls_timeout also applies to the cache and the sessions unless they have their
     * own. */
    const struct {
        int index;
        const char *key;
    } stores[] = {{calls->cache, "cache_timeout"}, {calls->sessions, "redis_timeout"}};
    for (size_t i = 0; i < sizeof stores / sizeof *stores; i++) {
        if (stores[i].index < 0)
            continue;
        const struct compose_service *store = &compose->services[stores[i].index];
        const uint64_t timeout_ns = runtime_timeout_ns(compose, service, store);
        if (!runtime_timeout_is_default(service, store, timeout_ns) ||
            (has_timeout && calls->count == 1))
            plan_write_setting(out, stores[i].key, timeout_ns, UNIT_DURATION);
    }

    const struct fact *retries = facts_find(&compose->import->facts, compose->import->component,
                                            FACT_REDISSON_RETRIES, NULL);
    if (retries)
        plan_write_setting(out, "retryAttempts", retries->number, UNIT_COUNT);
    if (has_timeout)
        fprintf(out, " calls_timeout=%s", list);
    if (calls->sessions >= 0)
        import_assume(
            compose->import,
            TR("Every request to %s reads a session.", "%s의 모든 요청은 세션을 읽습니다."),
            compose->import->component);
}

/* A gateway forwards each request to one service, so each service gets a route in place of a call.
 * Returns the timeout of these routes, or 0 if it is the default. */
static uint64_t write_gateway_routes(struct compose *compose, struct compose_service *service,
                                     struct calls *calls)
{
    struct text mix = TEXT(service->mix);
    uint32_t count = 0;
    uint64_t timeout_ns = 0;
    for (uint32_t i = 0; i < calls->count; i++)
        if (compose->services[calls->indexes[i]].type == PART_SERVER)
            calls->indexes[count++] = calls->indexes[i];
    for (uint32_t i = 0; i < count; i++) {
        struct compose_service *dependency = &compose->services[calls->indexes[i]];
        char route[PLAN_NAME_BYTES], full_name[PLAN_NAME_BYTES + 8];
        timeout_ns = runtime_timeout_ns(compose, service, dependency);
        if (runtime_timeout_is_default(service, dependency, timeout_ns))
            timeout_ns = 0;
        if (service->component_count > 0)
            continue; /* The first replica has defined the routes. */
        dependency->is_called = dependency->behind_balancer = true;
        snprintf(full_name, sizeof full_name, "to-%s", dependency->names[0]);
        plan_name(compose->plan, route, full_name, "route");
        fprintf(compose->import->world, "route %s \"call %s\"\n", route, dependency->address);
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

/* Returns the Redis that belongs in calls_at_start=, or -1. That parameter cannot find a master
 * through discovery, and it takes any target but the bus away from the requests. */
static int startup_redis_find(struct compose *compose, const struct compose_service *service,
                              const struct calls *calls, int bus)
{
    const struct source_line cause = redis_startup_find(service);
    int redis = -1;
    for (uint32_t i = 0; cause.file && i < service->use_count; i++) {
        const uint32_t index = resolve_call_target(compose, service->uses[i].service);
        if (compose->services[index].type == PART_STORE &&
            compose->services[index].component_count > 0 && (redis < 0 || (int)index == bus))
            redis = (int)index;
    }
    if (redis < 0)
        return -1;

    bool is_possible = !service->is_worker && calls->count < MAX_SERVER_CALLS &&
                       !compose_uses_discovery(compose, service, (uint32_t)redis);
    for (uint32_t i = 0; i < calls->count; i++)
        is_possible = is_possible && ((int)calls->indexes[i] != redis || redis == bus);
    if (is_possible)
        return redis;
    redis_startup_note_unmodeled(service, cause);
    return -1;
}

static void write_startup_calls(struct compose *compose, const struct compose_service *service,
                                const struct calls *calls, int bus)
{
    const int redis = startup_redis_find(compose, service, calls, bus);
    unsigned count = redis >= 0;
    if (redis >= 0)
        fprintf(compose->import->world, " calls_at_start=%s", compose->services[redis].address);

    for (uint32_t i = 0; i < service->use_count; i++) {
        struct compose_service *dependency = &compose->services[service->uses[i].service];
        if (dependency->component_count == 0 || dependency->is_worker ||
            !is_startup_dependency(service, dependency, service->uses[i].flags))
            continue;
        dependency->called_at_startup = true;
        if (service->is_worker || calls->count + count == MAX_SERVER_CALLS)
            report_skipped_call(compose, service, dependency, "this startup call is not simulated",
                                "기동할 때 보내는 요청은 시뮬레이션하지 않습니다");
        else
            fprintf(compose->import->world, "%s%s",
                    count++ ? "," : " calls_at_start=", dependency->address);
    }
}

/* --- The component ---------------------------------------------------------------------------- */

/* A service is a worker if it consumes from a broker, has no ports and is not used by any other
 * service. */
static bool is_worker(const struct compose *compose, const struct compose_service *service)
{
    for (uint32_t i = 0; i < service->use_count && !service->published &&
                         service->user_count == 0 && !(service->pod && service->pod->has_service);
         i++) {
        const struct compose_service *dependency = &compose->services[service->uses[i].service];
        if ((dependency->type == PART_QUEUE || dependency->type == PART_LOG) &&
            dependency->component_count > 0 &&
            (!spring_has_sources(service) ||
             (service->background && compose_is_listener(service, dependency))))
            return true;
    }
    return false;
}

static void write_server_assumptions(const struct compose *compose,
                                     const struct compose_service *service,
                                     const struct calls *calls, const char *name)
{
    const struct import *import = compose->import;
    if (service->type == PART_STAND_IN && !service->is_external)
        fprintf(import->world,
                tr(import->language, "# %s: %s is simulated as a generic server\n",
                   "# %s: %s 대신 일반 서버를 사용합니다.\n"),
                name, service->program[0] ? service->program : name);
    if (service->background && !service->is_worker)
        fprintf(import->world,
                tr(import->language, "# %s: its background jobs are not simulated\n",
                   "# %s: 백그라운드 작업은 시뮬레이션하지 않습니다.\n"),
                name);
    if (calls->cache >= 0 && !service->background)
        import_assume_setting(
            compose->import, "cold",
            TR("cold=10%%: all requests to %s are reads, and 10%% of them miss the cache.",
               "cold=10%%: %s의 요청은 모두 읽기이고 10%%가 캐시 미스입니다."),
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
    FILE *out = compose->import->world;
    service->is_worker = service->type == PART_SERVER && is_worker(compose, service);
    struct component_settings settings =
        compose_settings_init(compose, service->is_worker ? KIND_WORKER : KIND_SERVER);
    if (service->type != PART_STAND_IN)
        calls_find(compose, service, &calls);
    uint64_t route_timeout_ns = compose_is_gateway(service) && !service->is_worker
                                    ? write_gateway_routes(compose, service, &calls)
                                    : 0;
    struct runtime_needs needs = {.has_cache = calls.cache >= 0,
                                  .has_sessions = calls.sessions >= 0};
    for (uint32_t i = calls.count; i-- > 0;)
        needs.database = compose_is_sql(&compose->services[calls.indexes[i]])
                             ? &compose->services[calls.indexes[i]]
                             : needs.database;
    runtime_settings_import(compose, service, &settings, &needs);
    spring_calls_import(compose, service, &settings, calls.indexes, calls.count);
    spring_client_import(compose, service, &settings, calls.cache);
    spring_client_import(compose, service, &settings, calls.sessions);
    spring_broker_import(compose, service, &settings, calls.queue, calls.count > 0);
    const int bus = spring_chat_import(compose, service, &settings);
    if (calls.queue >= 0 && spring_chat_is_enabled(service))
        component_settings_try(&settings, "publish_chat", "no");
    code_settings_import(service, &settings);
    if (!service->is_worker && !variables_find(&settings.values, "service"))
        server_defaults_record(compose->import, variables_find(&settings.values, "stack"));
    write_server_assumptions(compose, service, &calls, name);
    compose_component_begin(compose, service, catalog[settings.kind]->name, name);
    if (service->is_worker && calls.queue >= 0) {
        compose_write_target(compose, (uint32_t)calls.queue, "from");
        compose->services[calls.queue].has_consumer = true;
    }
    write_server_calls(compose, service, &calls);
    write_startup_calls(compose, service, &calls, bus);
    write_backend_parameter(compose, service, "cache", calls.cache);
    write_backend_parameter(compose, service, "sessions", calls.sessions);
    write_backend_parameter(compose, service, "publish", service->is_worker ? -1 : calls.queue);
    write_backend_parameter(compose, service, "bus", bus);
    write_call_timeouts(compose, service, &calls);
    compose_blocking_reads_record(compose, service);
    if (service->mix[0]) /* A request that names no route uses the first one. */
        fprintf(out, " route=%.*s", (int)strcspn(service->mix, ":"), service->mix);
    if (route_timeout_ns != 0)
        plan_write_setting(out, "calls_timeout", route_timeout_ns, UNIT_DURATION);
    char moved[512];
    code_settings_move_overflow(service, &settings, &TEXT_CLEARED(moved));
    component_settings_write(&settings);
    if (!service->is_worker) {
        jvm_write_heap_settings(compose, service);
        service->workload = "op=http";
    }
    if (service->pod && !service->is_worker && service->type != PART_STAND_IN &&
        service->pod->replicas > 1)
        fprintf(out, " replicas=%u", service->pod->replicas);
    fputc('\n', out);
    if (moved[0])
        fprintf(out, "set %s%s\n", name, moved);
    variables_free(&settings.values);
}
