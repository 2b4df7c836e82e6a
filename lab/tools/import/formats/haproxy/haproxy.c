/*
 * Converts a haproxy.cfg to a world. Each pair of a frontend and a backend becomes a balancer, and
 * each server becomes a web server or a Redis server on its own host.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/tools/import/common/server_defaults.h"
#include "lab/base/files/alloc.h"
#include "lab/tools/import/formats/haproxy/file.h"

#define HAPROXY_MAX_BACKENDS 16u /* The maximum per balancer (sim/balancer/backends.c). */
#define REDIS_PORT           6379u

struct maker {
    struct import *import;
    struct plan *plan;
    const struct haproxy_file *file;
    struct haproxy_site *site;
    /* The number of the site's components that existed before this file was read. */
    uint32_t existing_count;
    FILE *balancers;      /* The balancers' lines, which are written after those of all servers. */
    bool first_is_named;  /* The first balancer has received the name from --name. */
    bool has_tcp_comment; /* The comment that servers in mode tcp use HTTP has been written. */
};

bool haproxy_cfg_is(const struct import *import)
{
    static const char *const sections[] = {"global", "defaults", "frontend", "backend", "listen"};
    const char *at = import->text, *line;
    size_t bytes;
    while ((line = import_line(&at, &bytes)) != NULL) {
        size_t blanks = strspn(line, " \t"), word = strcspn(line + blanks, " \t\r\n#");
        for (size_t i = 0; i < sizeof sections / sizeof sections[0]; i++)
            if (word == strlen(sections[i]) && strncmp(line + blanks, sections[i], word) == 0)
                return true;
    }
    return false;
}

static void skip_haproxy_item(struct maker *builder, uint32_t line, const char *name,
                              const char *en, const char *is_korean)
{
    plan_skip_line(builder->plan, line, name,
                   builder->import->language == LANGUAGE_KO ? is_korean : en);
}

/* --- Servers ---------------------------------------------------------------------------------- */

static bool is_redis(const struct haproxy_proxy *backend, const struct haproxy_server *server)
{
    return backend->tcp &&
           (backend->check_type == HAPROXY_CHECK_PING ||
            backend->check_type == HAPROXY_CHECK_MASTER || server->port == REDIS_PORT);
}

static bool contains_index(const uint32_t *indexes, uint32_t count, uint32_t index)
{
    for (uint32_t i = 0; i < count; i++)
        if (indexes[i] == index)
            return true;
    return false;
}

static uint32_t create_component(struct maker *builder, const struct haproxy_server *server,
                                 bool serves_redis, const char *master)
{
    builder->site->components =
        array_extend(builder->site->components, builder->site->component_count,
                     sizeof *builder->site->components);
    struct haproxy_component *component =
        &builder->site->components[builder->site->component_count];
    char machine[PLAN_NAME_BYTES], host[PLAN_NAME_BYTES + 8];
    component->is_redis = serves_redis;
    memcpy(component->address, server->address, sizeof component->address);
    plan_name(builder->plan, component->name, server->name, serves_redis ? "redis" : "server");
    snprintf(host, sizeof host, "%.26s-host", component->name);
    plan_name(builder->plan, machine, host, "host");
    fprintf(builder->import->world, "machine %s\nadd %s %s on %s", machine,
            serves_redis ? "store" : "server", component->name, machine);
    if (!serves_redis)
        server_defaults_record(builder->import, NULL);
    if (serves_redis && master)
        fprintf(builder->import->world, " replicaof=%s", master);
    fputc('\n', builder->import->world);
    return builder->site->component_count++;
}

/* Returns the component at this address that existed before the file was read, or NULL. */
static const struct haproxy_component *find_existing_component(const struct maker *builder,
                                                               const char *address)
{
    for (uint32_t i = 0; i < builder->existing_count; i++)
        if (strcmp(builder->site->components[i].address, address) == 0)
            return &builder->site->components[i];
    return NULL;
}

static bool is_redis_backend(const struct maker *builder, const struct haproxy_proxy *backend)
{
    for (uint32_t i = 0; i < backend->server_count; i++) {
        const struct haproxy_component *existing =
            find_existing_component(builder, backend->servers[i].address);
        if (!existing)
            return is_redis(backend, &backend->servers[i]);
        if (!existing->is_unreachable)
            return existing->is_redis;
    }
    return false;
}

/* Finds or creates the server's component. The same address in another backend is the same
 * process. `chosen` lists the components that this backend already has. */
static uint32_t find_or_create_component(struct maker *builder, const struct haproxy_server *server,
                                         bool serves_redis, const uint32_t *chosen, uint32_t count)
{
    for (uint32_t i = 0; i < builder->site->component_count && server->address[0] != ':'; i++)
        if (strcmp(builder->site->components[i].address, server->address) == 0 &&
            builder->site->components[i].is_redis == serves_redis &&
            !contains_index(chosen, count, i))
            return i;
    char master[PLAN_NAME_BYTES] = "";
    if (count > 0)
        memcpy(master, builder->site->components[chosen[0]].name, sizeof master);
    return create_component(builder, server, serves_redis, count > 0 ? master : NULL);
}

/* --- Balancers -------------------------------------------------------------------------------- */

static void add_count(FILE *to, const char *name, uint64_t number)
{
    if (number != HAPROXY_UNSET)
        fprintf(to, " %s=%llu", name, (unsigned long long)number);
}

static void add_time(FILE *to, const char *name, uint64_t time_ns)
{
    char duration[32] = "";
    value_add_exact(&TEXT(duration), time_ns, UNIT_DURATION, NULL);
    if (time_ns != HAPROXY_UNSET)
        fprintf(to, " %s=%s", name, duration);
}

/* Returns the first server that has a health check, or NULL. A simulated balancer uses its check
 * settings for all servers. */
static const struct haproxy_server *first_checked_server(struct maker *builder,
                                                         const struct haproxy_proxy *backend)
{
    const struct haproxy_server *first = NULL;
    for (uint32_t i = 0; i < backend->server_count; i++)
        if (!first && backend->servers[i].check)
            first = &backend->servers[i];
    for (uint32_t i = 0; first && i < backend->server_count; i++) {
        const struct haproxy_server *server = &backend->servers[i];
        if (server->check != first->check || server->inter_ns != first->inter_ns ||
            server->fall != first->fall || server->rise != first->rise)
            skip_haproxy_item(builder, server->line, "server: check",
                              "all servers use the first server's health check settings",
                              "모든 서버에 첫 번째 서버의 헬스 체크 설정을 적용합니다");
    }
    return first;
}

static void write_check_settings(struct maker *builder, const struct haproxy_proxy *backend,
                                 bool serves_redis)
{
    static const char *const check_names[] = {"connect", "connect", "ping", "role:master"};
    FILE *to = builder->balancers;
    const struct haproxy_server *first = first_checked_server(builder, backend);
    if (!first) {
        fputs(" check=no", to);
        return;
    }
    add_time(to, "inter", first->inter_ns);
    add_time(to, "timeout_check", backend->check_timeout_ns);
    add_count(to, "fall", first->fall);
    add_count(to, "rise", first->rise);
    if (first->shutdown_sessions)
        fputs(" on_marked_down=shutdown-sessions", to);
    if (serves_redis)
        fprintf(to, " tcp_check=%s", check_names[backend->check_type]);
    else if (backend->check_type == HAPROXY_CHECK_HTTP && backend->check_uri[0] == '/' &&
             !strpbrk(backend->check_uri, "\"\\ "))
        fprintf(to, " httpchk=\"%s\"", backend->check_uri);
    else if (backend->check_type == HAPROXY_CHECK_HTTP)
        fputs(" httpchk=/", to);
}

static void write_ring_settings(struct maker *builder, const struct haproxy_proxy *backend)
{
    bool has_all_ids = true;
    for (uint32_t i = 0; i < backend->server_count; i++) {
        uint32_t id = backend->servers[i].id;
        has_all_ids = has_all_ids && id != 0;
        if (id != 0 && id != i + 1)
            skip_haproxy_item(builder, backend->servers[i].line, "server: id",
                              "the simulated ring numbers the servers from 1",
                              "시뮬레이션하는 링은 서버 번호를 1부터 매깁니다");
    }
    fputs(" policy=consistent", builder->balancers);
    if (has_all_ids)
        fputs(" server_ids=fixed", builder->balancers);
}

/* Without `timeout tunnel`, the shorter of the client's and the server's timeouts closes an idle
 * tunnel. A timeout of 0 is infinite. */
static uint64_t haproxy_tunnel_timeout_ns(const struct haproxy_proxy *frontend,
                                          const struct haproxy_proxy *backend)
{
    const uint64_t client_ns = frontend->client_timeout_ns, server_ns = backend->server_timeout_ns;
    const bool is_set =
        backend->tunnel_timeout_ns != HAPROXY_UNSET && backend->tunnel_timeout_ns != 0;
    if (!is_set && client_ns != 0 && (server_ns == 0 || client_ns < server_ns))
        return client_ns;
    return backend->tunnel_timeout_ns;
}

static void write_balancer_settings(struct maker *builder, const struct haproxy_proxy *frontend,
                                    const struct haproxy_proxy *backend, bool serves_redis)
{
    FILE *to = builder->balancers;
    uint64_t maxconn =
        frontend->maxconn < builder->file->maxconn ? frontend->maxconn : builder->file->maxconn;
    if (backend->tcp || serves_redis)
        fputs(" mode=tcp", to);
    if (backend->cookie && !backend->tcp)
        fputs(" policy=cookie", to);
    else if (backend->consistent && strcmp(backend->policy, "source") == 0)
        write_ring_settings(builder, backend);
    else if (backend->policy[0])
        fprintf(to, " policy=%s", backend->policy);
    write_check_settings(builder, backend, serves_redis);
    add_count(to, "retries", backend->retries);
    if (backend->redispatch)
        fputs(" redispatch=yes", to);
    /* Without `timeout connect`, the kernel gives up after a little over two minutes. */
    add_time(to, "timeout_connect",
             backend->connect_timeout_ns == HAPROXY_UNSET ? 180 * SECOND_NS
                                                          : backend->connect_timeout_ns);
    /* The lab has Debian's timeouts, whereas a file that omits one has no limit. */
    if (backend->server_timeout_ns == HAPROXY_UNSET)
        fputs(" timeout_server=off", to);
    add_time(to, "timeout_server", backend->server_timeout_ns);
    add_time(to, "timeout_queue", backend->queue_timeout_ns);
    add_time(to, "timeout_tunnel", haproxy_tunnel_timeout_ns(frontend, backend));
    add_count(to, "maxconn", maxconn);
    if (backend->tcp || serves_redis)
        return;

    if (frontend->client_timeout_ns == HAPROXY_UNSET || frontend->client_timeout_ns == 0)
        fputs(" client_keepalive_timeout=unlimited", to);
    else
        add_time(to, "client_keepalive_timeout", frontend->client_timeout_ns);
    if (!frontend->tls)
        fputs(" tls=no", to);
}

/* Writes the per-server settings, which are applied through the balancer's admin socket. */
static void write_server_admin_commands(struct maker *builder, const char *balancer,
                                        const struct haproxy_server *server, const char *name)
{
    if (server->maxconn != HAPROXY_UNSET)
        fprintf(builder->balancers, "tell %s set maxconn server %s %llu\n", balancer, name,
                (unsigned long long)server->maxconn);
    if (server->disabled)
        fprintf(builder->balancers, "tell %s disable server %s\n", balancer, name);
}

/* If the address belongs to existing components, returns whether one of them can be added to the
 * balancer. A service's address is used once for each of its replicas. */
static bool can_use_existing_component(struct maker *builder, const struct haproxy_server *server,
                                       bool serves_redis, const uint32_t *chosen, uint32_t count)
{
    const struct haproxy_component *existing = find_existing_component(builder, server->address);
    if (!existing)
        return true;
    if (existing->is_unreachable) {
        skip_haproxy_item(builder, server->line, server->name,
                          "no imported server has this address",
                          "이 주소를 사용하는 서버가 없습니다");
        return false;
    }
    if (existing->is_unsupported || existing->is_redis != serves_redis) {
        skip_haproxy_item(builder, server->line, server->name,
                          "a simulated load balancer cannot mix web servers and Redis",
                          "로드 밸런서 하나에 웹 서버와 Redis를 함께 연결할 수 없습니다");
        return false;
    }
    for (uint32_t i = 0; i < builder->existing_count; i++)
        if (strcmp(builder->site->components[i].address, server->address) == 0 &&
            !contains_index(chosen, count, i))
            return true;
    skip_haproxy_item(builder, server->line, server->name,
                      "already a backend of this load balancer",
                      "이미 이 로드 밸런서에 연결된 서버입니다");
    return false;
}

static bool can_add_backend_server(struct maker *builder, const struct haproxy_server *server,
                                   bool serves_redis, const uint32_t *chosen, uint32_t count)
{
    if (!can_use_existing_component(builder, server, serves_redis, chosen, count))
        return false;
    if (count >= HAPROXY_MAX_BACKENDS)
        skip_haproxy_item(builder, server->line, server->name,
                          "a simulated load balancer supports at most 16 servers",
                          "로드 밸런서 하나에 서버를 최대 16대까지 연결할 수 있습니다");
    return count < HAPROXY_MAX_BACKENDS;
}

static void write_backups(struct maker *builder, const struct haproxy_proxy *backend,
                          const struct haproxy_server *const *servers, const uint32_t *chosen,
                          uint32_t count)
{
    unsigned backups = 0;
    for (uint32_t i = 0; i < count; i++)
        if (servers[i]->backup)
            fprintf(builder->balancers, "%s%s",
                    backups++ ? "," : " backup=", builder->site->components[chosen[i]].name);
    if (backups > 1 && backend->all_backups)
        fputs(" allbackups=yes", builder->balancers);
}

static void write_balancer_comment(struct maker *builder, const struct haproxy_proxy *backend,
                                   bool serves_redis)
{
    bool is_korean = builder->import->language == LANGUAGE_KO;
    if (serves_redis && backend->server_count > 1 && builder->existing_count == 0)
        fputs(
            is_korean
                ? "# haproxy.cfg에는 복제 구성이 없으므로 첫 번째 서버를 마스터로 가정합니다.\n"
                : "# haproxy.cfg does not describe replication, so the first server is assumed to "
                  "be the master\n",
            builder->balancers);
    else if (!serves_redis && backend->tcp && !builder->has_tcp_comment)
        fputs(is_korean
                  ? "# mode tcp: 실제 프로토콜과 관계없이 시뮬레이션 서버는 HTTP로 응답합니다.\n"
                  : "# mode tcp: the simulated servers use HTTP regardless of the real protocol\n",
              builder->balancers);
    builder->has_tcp_comment = builder->has_tcp_comment || (!serves_redis && backend->tcp);
}

/* Chooses the balancer's name. If a server has the same name, which is common, the server keeps
 * it and the balancer becomes NAME-lb. */
static void choose_balancer_name(struct maker *builder, char name[PLAN_NAME_BYTES],
                                 const char *wanted)
{
    char base[PLAN_NAME_BYTES], server_name[PLAN_NAME_BYTES], candidate[PLAN_NAME_BYTES + 4];
    bool taken = false;
    if (builder->site->name && !builder->first_is_named) {
        snprintf(name, PLAN_NAME_BYTES, "%s", builder->site->name);
        builder->first_is_named = true;
        return;
    }
    if (builder->import->name && !builder->first_is_named)
        wanted = builder->import->name;
    builder->first_is_named = true;
    import_name(base, wanted, "lb", 1);
    for (uint32_t i = 0; i < builder->file->proxy_count; i++)
        for (uint32_t j = 0; j < builder->file->proxies[i].server_count && !taken; j++) {
            import_name(server_name, builder->file->proxies[i].servers[j].name, "server", 1);
            taken = strcmp(base, server_name) == 0;
        }
    snprintf(candidate, sizeof candidate, "%.28s%s", base, taken ? "-lb" : "");
    plan_name(builder->plan, name, candidate, "lb");
}

/* Returns the client's parameters. Replicas reject writes, and if health checks find the master,
 * the client waits for them before it starts. */
static const char *haproxy_client_parameters(const struct haproxy_proxy *backend, bool serves_redis,
                                             uint32_t count)
{
    if (!serves_redis)
        return "op=http rate=200/s";
    if (backend->check_type == HAPROXY_CHECK_MASTER && count > 1)
        return "op=set rate=200/s start=5s";
    return count > 1 ? "op=get rate=200/s" : "op=set rate=200/s";
}

static void create_balancer(struct maker *builder, const char *wanted,
                            const struct haproxy_proxy *frontend,
                            const struct haproxy_proxy *backend)
{
    uint32_t chosen[HAPROXY_MAX_BACKENDS];
    const struct haproxy_server *servers[HAPROXY_MAX_BACKENDS];
    char name[PLAN_NAME_BYTES];
    uint32_t count = 0;
    bool serves_redis = is_redis_backend(builder, backend);
    bool weighted = false;
    choose_balancer_name(builder, name, wanted);
    for (uint32_t i = 0; i < backend->server_count; i++) {
        if (!can_add_backend_server(builder, &backend->servers[i], serves_redis, chosen, count))
            continue;
        servers[count] = &backend->servers[i];
        weighted = weighted || backend->servers[i].weight != HAPROXY_UNSET;
        chosen[count] =
            find_or_create_component(builder, servers[count], serves_redis, chosen, count);
        count++;
    }
    if (count == 0) { /* This happens only if the servers already existed. */
        builder->first_is_named = false;
        return;
    }
    write_balancer_comment(builder, backend, serves_redis);
    fprintf(builder->balancers, "add balancer %s on %s to=", name, builder->site->machine);
    for (uint32_t i = 0; i < count; i++)
        fprintf(builder->balancers, "%s%s", i > 0 ? "," : "",
                builder->site->components[chosen[i]].name);
    for (uint32_t i = 0; weighted && i < count; i++)
        fprintf(builder->balancers, "%s%llu", i > 0 ? "," : " weights=",
                servers[i]->weight == HAPROXY_UNSET ? 1ull
                                                    : (unsigned long long)servers[i]->weight);
    write_backups(builder, backend, servers, chosen, count);
    write_balancer_settings(builder, frontend, backend, serves_redis);
    fputc('\n', builder->balancers);
    for (uint32_t i = 0; i < count; i++)
        write_server_admin_commands(builder, name, servers[i],
                                    builder->site->components[chosen[i]].name);
    if (builder->site->entry_point_count < HAPROXY_MAX_ENTRY_POINTS) {
        memcpy(builder->site->entry_points[builder->site->entry_point_count].name, name,
               sizeof name);
        builder->site->entry_points[builder->site->entry_point_count++].client_parameters =
            haproxy_client_parameters(backend, serves_redis, count);
    }
}

/* --- Frontends and routes --------------------------------------------------------------------- */

static const struct haproxy_proxy *backend_find(const struct haproxy_file *file, const char *name)
{
    for (uint32_t i = 0; i < file->proxy_count; i++) {
        const struct haproxy_proxy *proxy = &file->proxies[i];
        if ((proxy->section == SECTION_BACKEND || proxy->section == SECTION_LISTEN) &&
            strcmp(proxy->name, name) == 0)
            return proxy;
    }
    return NULL;
}

static bool is_frontend(const struct haproxy_proxy *proxy)
{
    return proxy->section == SECTION_FRONTEND || proxy->section == SECTION_LISTEN;
}

/* Returns whether another route of the frontend has already created this backend's balancer. The
 * default backend comes before all others. */
static bool has_earlier_route_to_backend(const struct haproxy_proxy *frontend, uint32_t route)
{
    for (uint32_t i = 0; i < frontend->route_count; i++)
        if (strcmp(frontend->routes[i].backend, frontend->routes[route].backend) == 0 &&
            frontend->routes[i].is_default >= frontend->routes[route].is_default &&
            (i < route || frontend->routes[i].is_default > frontend->routes[route].is_default))
            return true;
    return false;
}

static void import_route(struct maker *builder, const struct haproxy_proxy *frontend,
                         uint32_t route_index)
{
    const struct haproxy_route *route = &frontend->routes[route_index];
    const struct haproxy_proxy *backend = backend_find(builder->file, route->backend);
    bool is_default = route->is_default || frontend->route_count == 1;
    if (!backend || backend->server_count == 0)
        skip_haproxy_item(builder, route->line, route->backend, "this backend has no servers",
                          "서버가 없는 백엔드입니다");
    else if (!has_earlier_route_to_backend(frontend, route_index))
        create_balancer(builder, is_default ? frontend->name : backend->name, frontend, backend);
}

/* Creates a balancer for each backend that the frontend uses. The default backend comes first,
 * and gets the frontend's name. */
static void import_frontend(struct maker *builder, const struct haproxy_proxy *frontend)
{
    if (frontend->disabled) {
        skip_haproxy_item(builder, frontend->line, frontend->name, "it is disabled",
                          "비활성화(disabled)되어 있습니다");
        return;
    }
    if (frontend->server_count > 0)
        create_balancer(builder, frontend->name, frontend, frontend);
    for (uint32_t i = 0; i < frontend->route_count; i++)
        if (frontend->routes[i].is_default)
            import_route(builder, frontend, i);
    for (uint32_t i = 0; i < frontend->route_count; i++)
        if (!frontend->routes[i].is_default)
            import_route(builder, frontend, i);
    if (frontend->server_count == 0 && frontend->route_count == 0)
        skip_haproxy_item(builder, frontend->line, frontend->name,
                          "this frontend has no backend servers", "요청을 전달할 서버가 없습니다");
}

static bool is_backend_referenced(const struct haproxy_file *file, const char *backend)
{
    for (uint32_t i = 0; i < file->proxy_count; i++)
        for (uint32_t j = 0; j < file->proxies[i].route_count; j++)
            if (strcmp(file->proxies[i].routes[j].backend, backend) == 0)
                return true;
    return false;
}

/* Handles the backends that no frontend names. They are either chosen dynamically, or the file
 * is only a fragment. */
static void import_unreferenced_backends(struct maker *builder)
{
    const struct haproxy_file *file = builder->file;
    bool is_fragment = builder->site->entry_point_count == 0;
    for (uint32_t i = 0; i < file->proxy_count; i++) {
        const struct haproxy_proxy *backend = &file->proxies[i];
        if (backend->section != SECTION_BACKEND || is_backend_referenced(file, backend->name))
            continue;
        if (backend->server_count > 0 && (is_fragment || file->has_dynamic_backend))
            create_balancer(builder, backend->name, backend, backend);
        else
            skip_haproxy_item(builder, backend->line, backend->name,
                              "no frontend uses this backend",
                              "이 백엔드를 사용하는 frontend가 없습니다");
    }
}

static void create_clients(struct import *import, struct plan *plan,
                           const struct haproxy_site *site)
{
    for (uint32_t i = 0; i < site->entry_point_count; i++) {
        char name[PLAN_NAME_BYTES], machine[PLAN_NAME_BYTES], parameters[128];
        bool serves_redis = strncmp(site->entry_points[i].client_parameters, "op=http", 7) != 0;
        plan_name(plan, name, serves_redis ? "orders" : "visitors", "client");
        plan_name(plan, machine, serves_redis ? "app" : "users", "client-host");
        snprintf(parameters, sizeof parameters, "to=%s %s", site->entry_points[i].name,
                 site->entry_points[i].client_parameters);
        import_client_as(import, name, machine, parameters);
    }
}

void haproxy_site_build(struct haproxy_site *site, struct import *import, struct plan *plan,
                        const struct haproxy_file *file)
{
    struct maker builder = {.import = import,
                            .plan = plan,
                            .file = file,
                            .site = site,
                            .existing_count = site->component_count};
    char *balancers = NULL;
    size_t bytes;
    builder.balancers = or_abort(open_memstream(&balancers, &bytes));
    for (uint32_t i = 0; i < file->proxy_count; i++)
        if (is_frontend(&file->proxies[i]))
            import_frontend(&builder, &file->proxies[i]);
    import_unreferenced_backends(&builder);
    if (fclose(builder.balancers) != 0)
        abort();
    if (!site->name && site->entry_point_count > 0)
        fprintf(import->world, "machine %s\n", site->machine);
    fputs(balancers, import->world);
    free(balancers);
}

void haproxy_cfg_import(struct import *import)
{
    struct haproxy_file file;
    struct plan *plan = plan_open(import);
    char machine[PLAN_NAME_BYTES];
    struct haproxy_site site = {.machine = machine};
    haproxy_read(&file, import, plan);
    plan_name(plan, machine, import->machine ? import->machine : "haproxy-1", "haproxy-1");
    haproxy_site_build(&site, import, plan, &file);
    if (site.entry_point_count == 0 && import->error_count == 0)
        import_report_empty(import, "server NAME ADDRESS:PORT");
    create_clients(import, plan, &site);
    plan_close(plan);
    haproxy_free(&file);
    free(site.components);
}
