/*
 * Adds the dependencies that the clients in an app's source code use, and drops those that the code
 * does not use.
 */
#include "lab/base/files/alloc.h"
#include "lab/tools/import/project/compose/backends.h"
#include "lab/tools/import/project/source/evidence.h"
#include "lab/tools/import/project/spring/timeouts.h"

int compose_app_at_port(const struct compose *compose, const struct compose_service *caller,
                        unsigned long port)
{
    char value[PROPERTY_VALUE_BYTES];
    int found = -1;
    for (uint32_t i = 0; port != 0 && i < compose->service_count; i++) {
        const struct compose_service *other = &compose->services[i];
        const char *app_port = spring_value(other, "server.port", value);
        /* An app that listens on the port itself calls its own endpoint. */
        if (other->spring && strtoul(app_port[0] ? app_port : "8080", NULL, 10) == port &&
            (found < 0 || other == caller))
            found = (int)i;
    }
    return found;
}

/* Copies a line of code up to a default that never applies, as in @Value("${url:http://a}"). */
static char *strip_overridden_default(const struct compose_service *service, const char *line,
                                      size_t bytes)
{
    char *text = xstrndup(line, bytes), *key = strstr(text, "${"), name[128];
    if (key && sscanf(key + 2, "%127[^:}]", name) == 1 &&
        properties_find(&service->spring->properties, name))
        *key = 0;
    return text;
}

/* Finds the app in "http://localhost:8081", or in "${client.order-service.url}" if no file has that
 * property. */
static int app_find_in_code(const struct compose *compose, const struct compose_service *caller,
                            const char *line)
{
    char name[128];
    const char *url = strstr(line, "http://"), *key = strstr(line, "${");
    if (url && host_is_local(address_parse(url).host))
        return compose_app_at_port(compose, caller, address_parse(url).port);
    if (!key || sscanf(key + 2, "%127[^:}]", name) != 1 || !strchr(name, '.') ||
        properties_find(&caller->spring->properties, name))
        return -1;
    *strrchr(name, '.') = 0;
    const char *host = strchr(name, '.') ? strrchr(name, '.') + 1 : name;
    int found = compose_find(compose, host, strlen(host));
    return found >= 0 && compose->services[found].spring ? found : -1;
}

/* Returns true if the file is in a library module that both this app and a different one
 * contain. */
static bool is_in_shared_module(const struct compose *compose, const struct spring_app *app,
                                const char *file)
{
    for (uint32_t i = 0; i < compose->service_count; i++) {
        const struct spring *other = compose->services[i].spring;
        for (uint32_t j = 1;
             other && j < other->app.count && other->app.modules[0] != app->modules[0]; j++) {
            const struct spring_module *module = other->app.modules[j];
            if (module != app->modules[0] && module->name[0] &&
                strncmp(file, module->folder, strlen(module->folder)) == 0)
                return true;
        }
    }
    return false;
}

static void add_http_dependencies(struct compose *compose, struct compose_service *service)
{
    const struct source_line source = spring_feature(service, FEATURE_HTTP_CLIENT);
    const struct spring_app *app = &service->spring->app;
    const char *line;
    size_t bytes;
    /* A library that several apps share may declare a client that this one never calls. */
    bool is_used = source.file && (spring_feature(service, FEATURE_HTTP_UNTRACED).file ||
                                   source_call_next(compose, service, NULL, CALL_HTTP));
    if (!source.file || (!is_used && is_in_shared_module(compose, app, source.file)))
        return;
    for (uint32_t i = 0; i < app->mentions.count; i++) {
        const struct mention *mention = &app->mentions.rows[i];
        compose_use_add(compose, service,
                        compose_find(compose, mention->target, strlen(mention->target)), USE_NAMES,
                        mention->source);
    }
    for (uint32_t i = 0; i < app->count; i++)
        for (const char *at = app->modules[i]->http_lines;
             (line = import_line(&at, &bytes)) != NULL;) {
            char *text = strip_overridden_default(service, line, bytes);
            compose_use_add(compose, service, app_find_in_code(compose, service, text), USE_NAMES,
                            source);
            const char *host = strstr(text, "host:"); /* As in @Value("${order.host:order}"). */
            if (host)
                compose_use_add(compose, service,
                                compose_find(compose, host + 5, strcspn(host + 5, "}")), USE_NAMES,
                                source);
            compose_use_named_hosts(compose, service, text, false, USE_NAMES, source);
            free(text);
        }
    for (uint32_t i = 0; i < service->use_count; i++) {
        const struct compose_service *dependency = &compose->services[service->uses[i].service];
        if (dependency->type == PART_SERVER && !compose_is_registry(dependency))
            return;
    }
    /* In an app whose endpoints are known, a client that nothing calls is only a declaration. */
    if (compose_is_registry(service) || compose_is_gateway(service) ||
        (!is_used && spring_feature(service, FEATURE_WEB).file))
        return;
    import_assume(compose->import,
                  TR("%s calls HTTP services that were not identified, so they are "
                     "modeled as one external API (%s).",
                     "%s의 HTTP 클라이언트가 호출하는 대상을 파일에서 찾지 못해 외부 API "
                     "하나(%s)로 대신합니다."),
                  service->name, EXTERNAL_API);
    int found = compose_find(compose, EXTERNAL_API, strlen(EXTERNAL_API));
    if (found < 0)
        found = compose_add_external(compose, EXTERNAL_API, PART_STAND_IN, source);
    compose_use_add(compose, service, found, USE_NAMES, source);
}

bool compose_is_unused_library(const struct compose *compose, const struct compose_service *service,
                               enum spring_feature feature)
{
    const char *file = spring_feature(service, feature).file;
    if (!file || !is_in_shared_module(compose, &service->spring->app, file))
        return false;
    const struct source_call *call = source_redis_call(compose, service, NULL);
    return spring_feature(service, FEATURE_WEB).file &&
           (!call || source_call_entry(&compose->modules->index, call) == ENTRY_UNTRACED);
}

/* A reference in the code does not prove a call path, so a shared module's client may serve only
 * the other apps. */
static void mark_shared_use_as_assumed(struct compose *compose,
                                       const struct compose_service *service,
                                       struct compose_use *use)
{
    static const struct {
        enum spring_feature feature;
        enum compose_service_type component;
    } client_features[] = {
        {FEATURE_CACHEABLE, PART_STORE},    {FEATURE_REDIS_HASH, PART_STORE},
        {FEATURE_REDISSON, PART_STORE},     {FEATURE_REDIS_TEMPLATE, PART_STORE},
        {FEATURE_KAFKA_TEMPLATE, PART_LOG}, {FEATURE_RABBIT_TEMPLATE, PART_QUEUE}};
    const struct compose_service *dependency = &compose->services[use->service];
    struct source_line evidence = use->source;
    if (evidence.file && !is_in_shared_module(compose, &service->spring->app, evidence.file))
        return;
    for (size_t i = 0; i < sizeof client_features / sizeof *client_features; i++) {
        const struct source_line code = spring_feature(service, client_features[i].feature);
        if (client_features[i].component != dependency->type || !code.file)
            continue;
        if (!is_in_shared_module(compose, &service->spring->app, code.file))
            return;
        evidence = code;
    }
    if (!evidence.file || compose_is_sql(dependency) ||
        !is_in_shared_module(compose, &service->spring->app, evidence.file))
        return;
    use->flags |= USE_LIKELY;
    import_assume(
        compose->import,
        TR("%s uses %s. The only evidence is in a module that several apps share (%s:%u).",
           "%s 앱이 %s 서비스를 사용한다고 가정합니다. 근거는 여러 앱이 공유하는 "
           "모듈(%s:%u)에만 있습니다."),
        service->name, dependency->name, import_short_path(compose->import, evidence.file),
        evidence.line);
}

/* Requests do not wait for a Redis server that only listeners and jobs use. */
static void drop_background_redis(struct compose *compose, struct compose_service *service)
{
    const struct source_line template = spring_feature(service, FEATURE_REDIS_TEMPLATE),
                             redisson = spring_feature(service, FEATURE_REDISSON);
    uint32_t kept_count = 0;
    if (!template.file || !spring_is_background(template.file) ||
        (redisson.file && !spring_is_background(redisson.file)) || service->background ||
        spring_feature(service, FEATURE_CACHEABLE).file ||
        spring_feature(service, FEATURE_REDIS_HASH).file || spring_depends_on(service, "session"))
        return;
    for (uint32_t i = 0; i < service->use_count; i++)
        if (compose->services[service->uses[i].service].type != PART_STORE)
            service->uses[kept_count++] = service->uses[i];
    service->use_count = kept_count;
    import_note(compose->import,
                TR("%s seems to use Redis only in listeners or jobs (%s:%u). Those calls are not "
                   "simulated.",
                   "%s 앱은 리스너나 배치 작업에서만 Redis를 사용하는 것으로 보이며(%s:%u), 이 "
                   "호출은 시뮬레이션하지 않습니다."),
                service->name, path_base(template.file), template.line);
}

/* A build file or a ConfigMap that all apps share adds a database even to an app that excludes
 * DataSourceAutoConfiguration. */
static void drop_excluded_database(const struct compose *compose, struct compose_service *service)
{
    char value[PROPERTY_VALUE_BYTES];
    uint32_t kept_count = 0;
    if (spring_feature(service, FEATURE_SQL).file ||
        !strstr(spring_value(service, "spring.autoconfigure.exclude", value),
                "DataSourceAutoConfiguration"))
        return;
    for (uint32_t i = 0; i < service->use_count; i++)
        if (!compose_is_sql(&compose->services[service->uses[i].service]))
            service->uses[kept_count++] = service->uses[i];
    service->use_count = kept_count;
}

void compose_sources_follow(struct compose *compose, struct compose_service *service)
{
    add_http_dependencies(compose, service);
    drop_background_redis(compose, service);
    drop_excluded_database(compose, service);
    for (uint32_t i = 0; i < service->use_count && spring_has_sources(service); i++)
        mark_shared_use_as_assumed(compose, service, &service->uses[i]);
}

void compose_blocking_reads_record(struct compose *compose, const struct compose_service *service)
{
    enum { READS_MAX = 50 };
    struct import *import = compose->import;
    const struct compose_service *redis = NULL;
    if (!spring_has_sources(service))
        return;
    const struct fact *recorded =
        facts_find(&import->facts, import->component, FACT_BLOCKING_READ, NULL);
    const struct source_call *call = source_call_next(compose, service, NULL, CALL_BLOCKING_READ);
    for (uint32_t i = 0; call && !redis && i < compose->service_count; i++)
        if (compose->services[i].type == PART_STORE &&
            (!recorded || strcmp(compose->services[i].address, recorded->target) == 0))
            redis = &compose->services[i];
    if (!redis)
        return;
    for (unsigned count = 0; !recorded && call && count < READS_MAX;
         count++, call = source_call_next(compose, service, call, CALL_BLOCKING_READ))
        import_fact(import, FACT_BLOCKING_READ, redis->address, call->source,
                    TR("%s makes blocking reads", "%s에서 블로킹 읽기 사용"),
                    compose->modules->index.methods[call->method].qualified_name)
            ->number = call->wait_ms;
    if (!facts_find(&import->facts, import->component, FACT_TIMEOUT_KEY, redis->address))
        (void)runtime_timeout_ns(compose, service, redis);
}
