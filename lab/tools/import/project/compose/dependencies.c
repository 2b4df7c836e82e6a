/*
 * Finds the dependencies between the services of a compose file, and the containers that run only
 * once.
 */
#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "lab/tools/import/project/compose/network.h"
#include "lab/tools/import/project/spring/applications.h"
#include "lab/tools/import/formats/nginx/nginx.h"

static const char letters[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_.-";

bool compose_is_sql(const struct compose_service *service)
{
    return service->type == PART_POSTGRES || service->type == PART_MYSQL ||
           service->type == PART_MARIADB || service->type == PART_BOUNCER;
}

static const char *build_of(const struct compose *compose, const struct compose_service *service)
{
    yaml_value build = compose_at(compose, service, "build");
    const char *text = yaml_text(compose->yaml, build);
    text = text ? text : yaml_text(compose->yaml, yaml_at(compose->yaml, build, "context"));
    return text ? text : "";
}

bool compose_are_alike(const struct compose *compose, const struct compose_service *first,
                       const struct compose_service *other)
{
    static const char digits[] = "0123456789-_";
    size_t a = strlen(first->name), b = strlen(other->name);
    while (a > 1 && strchr(digits, first->name[a - 1]))
        a--;
    while (b > 1 && strchr(digits, other->name[b - 1]))
        b--;
    bool same_name = a == b && strncmp(first->name, other->name, a) == 0;
    bool image = first->program[0] && strcmp(first->program, other->program) == 0 &&
                 strcmp(first->command, other->command) == 0;
    bool folder = !first->program[0] && !other->program[0] && build_of(compose, first)[0] &&
                  strcmp(build_of(compose, first), ".") != 0 &&
                  strcmp(build_of(compose, first), build_of(compose, other)) == 0;
    return same_name || image || folder;
}

/* --- Declared dependencies -------------------------------------------------------------------- */

uint32_t compose_uses(const struct compose_service *service, uint32_t other)
{
    for (uint32_t i = 0; i < service->use_count; i++)
        if (service->uses[i].service == other)
            return service->uses[i].flags;
    return 0;
}

void compose_use_add(struct compose *compose, struct compose_service *service, int other,
                     uint32_t flags, struct source_line source)
{
    if (other < 0 || &compose->services[other] == service)
        return;
    for (uint32_t i = 0; i < service->use_count; i++)
        if (service->uses[i].service == (uint32_t)other) {
            if (!(service->uses[i].flags & USE_NAMES) && (flags & USE_NAMES))
                service->uses[i].source = source;
            service->uses[i].flags |= flags;
            return;
        }
    *ARRAY_PUSH(service->uses, service->use_count) =
        (struct compose_use){(uint32_t)other, flags, source};
}

bool compose_is_named(const struct compose *compose, const char *text, uint32_t index)
{
    for (const char *at = text; *at;) {
        size_t bytes = strspn(at, letters);
        if (bytes > 0 && compose_find(compose, at, bytes) == (int)index)
            return true;
        at += bytes > 0 ? bytes : 1;
    }
    return false;
}

/* `named` is the service with the name before the port, or -1. An app's own port is no dependency.
 */
static int find_host_and_port(const struct compose *compose, const struct compose_service *service,
                              const char *host, size_t bytes, int named)
{
    struct address address = {.port = strtoul(host + bytes + 1, NULL, 10)};
    text_add_bytes(&TEXT(address.host), host, bytes);
    const int found = network_resolve(compose, service, address);
    return found == service - compose->services ? named : found;
}

bool compose_use_named_hosts(struct compose *compose, struct compose_service *service,
                             const char *text, bool accepts_bare_word, uint32_t flags,
                             struct source_line source)
{
    bool any = false;
    for (const char *at = text; *at;) {
        size_t bytes = strspn(at, letters);
        const char *end = at + bytes;
        bool url = at - text > 1 && at[-1] == '/' && at[-2] == '/';
        bool user = url && end[strcspn(end, "@/ ,\n")] == '@';
        bool has_prefix = url || (at > text && at[-1] == '@') ||
                          (at - text > 4 && strncmp(at - 4, "ost=", 4) == 0) ||
                          (at - text > 5 && strncmp(at - 5, "ost: ", 5) == 0);
        bool port = end[0] == ':' && end[1] >= '0' && end[1] <= '9';
        bool word = accepts_bare_word && !strstr(text, "://");
        int found = bytes > 0 && !user && (has_prefix || port || word)
                        ? compose_find(compose, at, bytes)
                        : -1;
        if (bytes > 0 && bytes < HOST_BYTES && !user && port)
            found = find_host_and_port(compose, service, at, bytes, found);
        compose_use_add(compose, service, found, flags, source);
        any = any || found >= 0;
        at += bytes > 0 ? bytes : 1;
    }
    return any;
}

/* A ConfigMap that lists every service's address also names the service itself.  In that case the
 * code shows which of the addresses it uses, if it refers to any. */
static bool is_unused_address(const struct compose *compose, const struct compose_service *service,
                              const struct variable *row)
{
    bool names_itself = false, uses_other = false;
    if (!service->pod || !spring_has_sources(service) || !row->file)
        return false;
    const char *code = service->spring->app.modules[0]->http_lines;
    int target = compose_find(compose, row->value, strcspn(row->value, ":"));
    for (uint32_t i = 0; i < service->environment.count; i++) {
        const struct variable *other = &service->environment.rows[i];
        int found = other->file == row->file
                        ? compose_find(compose, other->value, strcspn(other->value, ":"))
                        : -1;
        names_itself = names_itself || found == service - compose->services;
        uses_other = uses_other || (found >= 0 && strstr(code, other->name));
    }
    return target >= 0 && compose->services[target].type == PART_SERVER && names_itself &&
           uses_other && !strstr(code, row->name);
}

static void follow_environment(struct compose *compose, struct compose_service *service)
{
    const struct variables *variables = &service->environment;
    for (uint32_t i = 0; i < variables->count; i++) {
        const char *name = variables->rows[i].name, *value = variables->rows[i].value;
        bool alone = import_has(
            name, "HOST|SERVER|ADDR|URL|URI|NODE|BROKER|PEER|ENDPOINT|SEEDS|CLUSTER_WITH");
        if (variables_find(variables, name) != value || /* A later definition replaces this one. */
            import_has(name, "CORS|ORIGIN|ALLOWED|TRUSTED|VIRTUAL_HOST|NO_PROXY|PASSWORD") ||
            compose_is_idle_address(compose, service, &variables->rows[i]) ||
            is_unused_address(compose, service, &variables->rows[i]))
            continue;
        if (compose_use_named_hosts(compose, service, value, alone,
                                    USE_NAMES | (import_has(name, "CACHE") ? USE_CACHES : 0),
                                    compose_variable_source(service, &variables->rows[i])))
            compose_variable(service, name);
    }
}

/* Reads `depends_on` (a list, or a map with conditions) or `links` (SERVICE or SERVICE:ALIAS). */
static void read_dependency_list(struct compose *compose, struct compose_service *service,
                                 const char *key, uint32_t flags)
{
    const struct yaml *yaml = compose->yaml;
    for (uint32_t level = compose_levels(compose, service, key); level-- > 0;)
        for (yaml_value i = yaml_first(yaml, yaml_at(yaml, service->levels[level], key)); i;
             i = yaml_next(yaml, i)) {
            const char *name = yaml_key(yaml, i) ? yaml_key(yaml, i) : yaml_text(yaml, i);
            const char *condition = yaml_text(yaml, yaml_at(yaml, i, "condition"));
            uint32_t condition_flag = !condition                       ? 0
                                      : strstr(condition, "healthy")   ? USE_HEALTHY
                                      : strstr(condition, "completed") ? USE_FINISHED
                                                                       : 0;
            if (name)
                compose_use_add(compose, service, compose_find(compose, name, strcspn(name, ":")),
                                flags | condition_flag, compose_source(compose, service, key));
        }
}

bool compose_is_gateway(const struct compose_service *service)
{
    if (spring_has_sources(service) && service->spring->app.modules[0]->build[0])
        return spring_depends_on(service, "starter-gateway|starter.gateway|gateway-server|zuul");
    for (uint32_t i = 0; service->spring && i < service->spring->properties.active_count; i++)
        if (strncmp(service->spring->properties.active[i]->key, "springcloudgateway", 18) == 0)
            return true;
    return service->type == PART_SERVER &&
           (service->forwards || import_has_word(service->name, "gateway|apigateway|kong|zuul"));
}

bool compose_is_registry(const struct compose_service *service)
{
    static const char words[] =
        "config|configserver|configuration|discovery|eureka|registry|consul|vault|nacos";
    return import_has_word(service->name, words) || import_has_word(service->program, words);
}

/* Traefik and nginx-proxy discover their backends through the backends' own labels or variables. */
static bool registers_with_proxy(const struct compose *compose,
                                 const struct compose_service *service,
                                 const struct compose_service *proxy)
{
    const struct yaml *yaml = compose->yaml;
    yaml_value labels = compose_at(compose, service, "labels");
    if (strcmp(proxy->program, "nginx-proxy") == 0)
        return compose_variable(service, "VIRTUAL_HOST") != NULL;
    labels = labels ? labels : yaml_at(yaml, compose_at(compose, service, "deploy"), "labels");
    for (yaml_value i = yaml_first(yaml, labels); i; i = yaml_next(yaml, i)) {
        const char *label = yaml_key(yaml, i) ? yaml_key(yaml, i) : yaml_text(yaml, i);
        if (label && import_has(label, "traefik.http.|traefik.frontend."))
            return true;
    }
    return false;
}

static void read_proxy_backends(struct compose *compose, struct compose_service *service)
{
    static const char *const patterns[] = {"/etc/caddy/*", "/etc/envoy/*"};
    char *path = compose_haproxy_path(compose, service);
    char *text = path ? document_text(compose, service->value, service->name, path, true) : NULL;
    if (text)
        compose_use_named_hosts(compose, service, text, false, USE_NAMES, service->source);
    free(text);
    free(path);
    for (size_t i = 0; i < sizeof patterns / sizeof *patterns; i++) {
        text = compose_mounted_text(service, patterns[i]);
        compose_use_named_hosts(compose, service, text, false, USE_NAMES, service->source);
        free(text);
    }
    compose_nginx_read(compose, service);
    for (uint32_t i = 0; service->nginx && i < service->nginx->server_count; i++) {
        const char *address = service->nginx->servers[i].address;
        compose_use_add(compose, service, network_resolve(compose, service, address_parse(address)),
                        USE_NAMES,
                        (struct source_line){service->nginx->servers[i].directive->file,
                                             service->nginx->servers[i].directive->line});
    }
    compose_host_network_use(compose, service);
    bool discovers_backends =
        strcmp(service->program, "traefik") == 0 || strcmp(service->program, "nginx-proxy") == 0;
    for (uint32_t i = 0; discovers_backends && i < compose->service_count; i++)
        if (registers_with_proxy(compose, &compose->services[i], service))
            compose_use_add(compose, service, (int)i, USE_NAMES, service->source);
}

/* A prebuilt web server's configuration is usually in the folder that has the service's name. */
static void read_forwarding_rules(struct compose *compose, struct compose_service *service)
{
    const struct project *project = compose->import->project;
    char pattern[128];
    snprintf(pattern, sizeof pattern, "*/%.100s/*.conf", service->name);
    for (uint32_t i = 0; project && i < project->count; i++) {
        const char *path = project->paths[i], *line;
        char *text = fnmatch(pattern, path, 0) == 0 || fnmatch(pattern + 2, path, 0) == 0
                         ? project_read(path)
                         : NULL,
             text_line[256];
        struct source_line source = {path, 1};
        size_t bytes;
        for (const char *at = text; text && (line = import_line(&at, &bytes)) != NULL;
             source.line++) {
            text_add_bytes(&TEXT_CLEARED(text_line), line, bytes);
            if (!import_has(text_line, "ProxyPass |proxy_pass ") || strchr(text_line, '#') ||
                !compose_use_named_hosts(compose, service, text_line, false, USE_NAMES, source))
                continue;
            service->forwards = true;
            import_file_read(compose->import, path);
            import_assume(compose->import,
                          tr(compose->import->language, "The image of %s contains %s.",
                             "%s 이미지에는 %s 파일이 들어 있습니다."),
                          service->name, import_short_path(compose->import, path));
        }
        free(text);
    }
}

/* --- One-off containers ----------------------------------------------------------------------- */

static bool runs_once(const struct compose *compose, const struct compose_service *service)
{
    const char *restart = yaml_text(compose->yaml, compose_at(compose, service, "restart"));
    const char *command = service->command;
    if (service->published || service->type == PART_BESIDE || service->pod || service->is_external)
        return false;
    /* A database or broker image may be used only for its client program. */
    if (service->type != PART_SERVER)
        return import_has_word(service->name, "init|setup|clustering|creator") ||
               (import_has(command, "redis-cli|valkey-cli|psql |pg_dump|pg_restore|mysql -|mariadb "
                                    "-|mysqldump|mysqlsh|"
                                    "kafka-topics|rabbitmqadmin|rpk topic|mongosh|mongo -") &&
                !import_has(command, "redis-server |valkey-server |keydb-server |rabbitmq-server "
                                     "|-sentinel |pg_basebackup|docker-entrypoint|mysqld "
                                     "|mariadbd|mongod |server-start|/run"));
    if (restart && import_has(restart, "always|unless-stopped"))
        return false;
    return import_has_word(service->name, "migrate|migration|migrations|migrator|init|setup|seed|"
                                          "seeder|prestart|createbuckets") ||
           (import_has_word(command, "migrate|alembic upgrade") && !strpbrk(command, "&;\n"));
}

static void mark_one_off_job(struct compose_service *service)
{
    static const char *const reason[LANGUAGES] = {"a one-off job",
                                                  "한 번 실행하고 종료되는 컨테이너입니다"};
    service->type = PART_BESIDE;
    service->background = false;
    service->skip_reason = reason;
}

/* A service that waits for a migration depends on the database being migrated. */
static void inherit_job_dependencies(struct compose *compose, struct compose_service *service)
{
    for (uint32_t i = 0; i < service->use_count; i++) {
        struct compose_service *job = &compose->services[service->uses[i].service];
        if (!(service->uses[i].flags & USE_FINISHED))
            continue;
        mark_one_off_job(job);
        for (uint32_t j = 0; service->type == PART_SERVER && j < job->use_count; j++)
            if (compose->services[job->uses[j].service].type != PART_SERVER)
                compose_use_add(compose, service, (int)job->uses[j].service, USE_DEPENDS_ON,
                                service->source);
    }
}

/* --- Inferred dependencies -------------------------------------------------------------------- */

/* Drops reverse dependencies. A backend that has the address of its frontend is assumed not to
 * call it if the frontend depends on that backend. */
static void drop_reverse_dependencies(const struct compose *compose, uint32_t index)
{
    struct compose_service *service = &compose->services[index];
    uint32_t kept = 0;
    for (uint32_t i = 0; i < service->use_count; i++) {
        struct compose_use use = service->uses[i];
        const struct compose_service *other = &compose->services[use.service];
        uint32_t reverse_flags = compose_uses(other, index);
        bool backwards = other->type == PART_BALANCER
                             ? (reverse_flags & USE_NAMES) || ((reverse_flags & USE_DEPENDS_ON) &&
                                                               !(use.flags & USE_DEPENDS_ON))
                             : other->type == PART_SERVER && (reverse_flags & USE_DEPENDS_ON) &&
                                   !(use.flags & USE_DEPENDS_ON);
        if (service->type != PART_SERVER || !backwards)
            service->uses[kept++] = use;
    }
    service->use_count = kept;
}

/* Returns true if a variable such as POSTGRES_DB suggests a database dependency that is not yet
 * known. The address itself is then in the app's own files. */
static bool hints_at_database(const struct compose *compose, const struct compose_service *service)
{
    for (uint32_t i = 0; i < service->use_count; i++)
        if (compose_is_sql(&compose->services[service->uses[i].service]))
            return false;
    for (uint32_t i = 0; i < service->environment.count; i++)
        if (import_has_word(service->environment.rows[i].name,
                            "POSTGRES|POSTGRESQL|MYSQL|MARIADB|DB|DATABASE|DATASOURCE"))
            return true;
    return false;
}

static void guess_database(struct compose *compose)
{
    int database = -1;
    for (uint32_t i = 0; i < compose->service_count; i++) {
        if (!compose_is_sql(&compose->services[i]))
            continue;
        if (database >= 0)
            return;
        database = (int)i;
    }
    for (uint32_t i = 0; database >= 0 && i < compose->service_count; i++)
        if (compose->services[i].type == PART_SERVER &&
            hints_at_database(compose, &compose->services[i]))
            compose_use_add(compose, &compose->services[i], database, USE_GUESSED,
                            compose->services[i].source);
}

/* Returns true if both services are instances of one gateway. */
static bool is_same_gateway(const struct compose *compose, const struct compose_service *gateway,
                            const struct compose_service *other)
{
    if (spring_has_sources(gateway) && spring_has_sources(other))
        return gateway->spring->app.modules[0] == other->spring->app.modules[0];
    return compose_is_gateway(other) && compose_are_alike(compose, gateway, other);
}

/* With service discovery or routes in code, a gateway's files name none of its services. */
static void guess_gateway_targets(struct compose *compose, struct compose_service *gateway)
{
    uint32_t kept = 0;
    bool has_target = false;
    for (uint32_t i = 0; i < gateway->use_count; i++) {
        const struct compose_service *used = &compose->services[gateway->uses[i].service];
        if (is_same_gateway(compose, gateway, used) && !(gateway->uses[i].flags & USE_ROUTE))
            continue;
        gateway->uses[kept++] = gateway->uses[i];
        has_target |= used->type == PART_SERVER && !compose_is_registry(used);
    }
    gateway->use_count = kept;

    for (uint32_t i = 0; !has_target && i < compose->service_count; i++) {
        const struct compose_service *other = &compose->services[i];
        if (other->spring && !compose_is_registry(other) && !other->background &&
            !is_same_gateway(compose, gateway, other))
            compose_use_add(compose, gateway, (int)i, USE_GUESSED, gateway->source);
    }
}

/* A blue-green deployment serves from one color at a time, unless a proxy names both. */
static void drop_idle_color(struct compose *compose, uint32_t green)
{
    static const char *const idle[LANGUAGES] = {"the idle half of a blue-green deployment",
                                                "블루-그린 배포에서 대기 중인 쪽입니다"};
    struct compose_service *service = &compose->services[green];
    const struct compose_service *blue = NULL;
    if (service->type != PART_SERVER || !import_has_word(service->name, "green"))
        return;
    for (uint32_t i = 0; i < compose->service_count; i++) {
        const struct compose_service *other = &compose->services[i];
        if (compose_uses(other, green) & USE_NAMES)
            return;
        if (other->type == PART_SERVER && import_has_word(other->name, "blue") &&
            strcmp(other->program, service->program) == 0)
            blue = other;
    }
    if (!blue)
        return;
    service->type = PART_BESIDE;
    service->skip_reason = idle;
    import_assume(compose->import,
                  tr(compose->import->language,
                     "Only one of %s and %s serves at a time, and the model uses the first.",
                     "%s, %s 중 하나만 요청을 처리하며 모델에서는 앞의 것을 사용합니다."),
                  blue->name, service->name);
}

/* A proxy whose configuration is not in the repository is most likely in front of the app. */
static void guess_proxy_target(struct compose *compose, struct compose_service *proxy)
{
    const struct compose_service *app = NULL;
    if (proxy->type != PART_BALANCER || proxy->use_count > 0 || proxy->nginx ||
        !compose->import->project || !import_has(proxy->program, "nginx|caddy|haproxy|traefik") ||
        import_has_word(proxy->name, "frontend|front|ui|static"))
        return;
    for (uint32_t i = 0; i < compose->service_count; i++) {
        const struct compose_service *other = &compose->services[i];
        if (other->type != PART_SERVER || !other->spring || other->background ||
            (app && !compose_are_alike(compose, app, other)))
            continue;
        app = other;
        compose_use_add(compose, proxy, (int)i, USE_DEPENDS_ON, proxy->source);
        import_assume(
            compose->import,
            tr(compose->import->language,
               "%s forwards requests to %s. Its configuration was not read.",
               "%s 프록시는 %s 서비스로 요청을 전달합니다. 프록시 설정 파일은 읽지 못했습니다."),
            proxy->name, app->name);
    }
}

/* If a project has only one app service and it runs a prebuilt image, that image is assumed to
 * be built from the project's Dockerfile. */
static void guess_dockerfile(struct compose *compose)
{
    struct compose_service *only = NULL;
    for (uint32_t i = 0; i < compose->service_count; i++) {
        if (compose->services[i].type != PART_SERVER)
            continue;
        if (only)
            return;
        only = &compose->services[i];
    }
    if (only && !only->spring && compose->import->project)
        compose_dockerfile_guess(compose, only, compose->import->project->prefix);
}

static void read_declared_dependencies(struct compose *compose, struct compose_service *service)
{
    read_dependency_list(compose, service, "depends_on", USE_DEPENDS_ON);
    read_dependency_list(compose, service, "links", USE_DEPENDS_ON | USE_NAMES | USE_LIKELY);
    follow_environment(compose, service);
    compose_use_named_hosts(compose, service, service->command, false, USE_NAMES,
                            compose_source(compose, service, "command"));
    if (service->type == PART_BALANCER)
        read_proxy_backends(compose, service);
    if (service->type == PART_SERVER && !service->spring && service->use_count == 0)
        read_forwarding_rules(compose, service);
    if (runs_once(compose, service))
        mark_one_off_job(service);
}

void uses_read(struct compose *compose)
{
    uint32_t declared = compose->service_count;
    network_omit_placeholders(compose);
    guess_dockerfile(compose);
    compose_jobs_find(compose);
    for (unsigned pass = 0; pass < 3; pass++)
        for (uint32_t i = 0; i < declared; i++) {
            struct compose_service *service = &compose->services[i];
            const char *previous_file = service_enter(compose, service);
            if (pass == 0)
                read_declared_dependencies(compose, service);
            else if (pass == 1 && service->type == PART_SERVER)
                compose_backends_find(compose, service);
            else if (pass == 2 && service->nginx)
                compose_upstreams_find(compose, service);
            else if (pass == 2 && compose_is_gateway(service))
                guess_gateway_targets(compose, service);
            document_leave(compose, previous_file);
        }
    network_assign_published_ports(compose);
    for (uint32_t i = 0; i < declared; i++) {
        compose_start_order_drop(compose, &compose->services[i]);
        drop_idle_color(compose, i);
    }
    for (uint32_t i = 0; i < compose->service_count; i++) {
        guess_proxy_target(compose, &compose->services[i]);
        inherit_job_dependencies(compose, &compose->services[i]);
        drop_reverse_dependencies(compose, i);
    }
    guess_database(compose);
    for (uint32_t i = 0; i < compose->service_count; i++)
        for (uint32_t j = 0; j < compose->services[i].use_count; j++)
            compose->services[compose->services[i].uses[j].service].user_count +=
                compose->services[i].type != PART_BESIDE &&
                compose->services[i].type != PART_MONITOR;
    /* An app that no file deploys has a port, and users connect to it unless another app calls
     * it. */
    for (struct compose_service *app = compose->services; app < compose->services + declared; app++)
        app->published = app->published || (app->is_external && app->user_count == 0 &&
                                            !app->background && !compose_is_registry(app));
}
