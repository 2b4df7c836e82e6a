/*
 * Converts a haproxy.cfg to a world. Each pair of a frontend and a backend becomes a balancer, and
 * each server becomes a web server or a Redis server on its own host.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/import/formats/haproxy/file.h"

#define HAPROXY_MAX_BACKENDS 16u /* The maximum per balancer (sim/balancer/backends.c). */
#define REDIS_PORT           6379u

struct maker {
    struct import *import;
    struct plan *plan;
    const struct haproxy_file *file;
    struct haproxy_site *site;
    /* The number of the site's components that existed before this file was read. */
    uint32_t given;
    FILE *balancers;      /* The balancers' lines, which are written after those of all servers. */
    bool named;           /* The first balancer has received the name from --name. */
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

static void skip_haproxy_item(struct maker *maker, uint32_t line, const char *name, const char *en,
                              const char *ko)
{
    plan_skip_line(maker->plan, line, name, maker->import->language == LANGUAGE_KO ? ko : en);
}

/* --- Servers ---------------------------------------------------------------------------------- */

static bool is_redis(const struct haproxy_proxy *back, const struct haproxy_server *server)
{
    return back->tcp &&
           (back->asks == ASKS_PING || back->asks == ASKS_MASTER || server->port == REDIS_PORT);
}

static bool is_one_of(const uint32_t *parts, uint32_t count, uint32_t part)
{
    for (uint32_t i = 0; i < count; i++)
        if (parts[i] == part)
            return true;
    return false;
}

static uint32_t part_new(struct maker *maker, const struct haproxy_server *server, bool store,
                         const char *master)
{
    maker->site->parts =
        plan_grow_array(maker->site->parts, maker->site->part_count, sizeof *maker->site->parts);
    struct haproxy_part *part = &maker->site->parts[maker->site->part_count];
    char machine[PLAN_NAME], host[PLAN_NAME + 8];
    part->store = store;
    memcpy(part->address, server->address, sizeof part->address);
    plan_name(maker->plan, part->name, server->name, store ? "redis" : "server");
    snprintf(host, sizeof host, "%.26s-host", part->name);
    plan_name(maker->plan, machine, host, "host");
    fprintf(maker->import->world, "machine %s\nadd %s %s on %s", machine,
            store ? "store" : "server", part->name, machine);
    if (store && master)
        fprintf(maker->import->world, " replicaof=%s", master);
    fputc('\n', maker->import->world);
    return maker->site->part_count++;
}

/* Returns the component at this address that existed before the file was read, or NULL. */
static const struct haproxy_part *given_part(const struct maker *maker, const char *address)
{
    for (uint32_t i = 0; i < maker->given; i++)
        if (strcmp(maker->site->parts[i].address, address) == 0)
            return &maker->site->parts[i];
    return NULL;
}

static bool is_redis_backend(const struct maker *maker, const struct haproxy_proxy *back)
{
    const struct haproxy_part *given =
        back->server_count > 0 ? given_part(maker, back->servers[0].address) : NULL;
    return given ? given->store : back->server_count > 0 && is_redis(back, &back->servers[0]);
}

/* Finds or creates the server's component. The same address in another backend is the same
 * process. `chosen` lists the components that this backend already has. */
static uint32_t part_of(struct maker *maker, const struct haproxy_server *server, bool store,
                        const uint32_t *chosen, uint32_t count)
{
    for (uint32_t i = 0; i < maker->site->part_count && server->address[0] != ':'; i++)
        if (strcmp(maker->site->parts[i].address, server->address) == 0 &&
            maker->site->parts[i].store == store && !is_one_of(chosen, count, i))
            return i;
    char master[PLAN_NAME] = "";
    if (count > 0)
        memcpy(master, maker->site->parts[chosen[0]].name, sizeof master);
    return part_new(maker, server, store, count > 0 ? master : NULL);
}

/* --- Balancers -------------------------------------------------------------------------------- */

static void add_count(FILE *to, const char *name, uint64_t number)
{
    if (number != HAPROXY_UNSET)
        fprintf(to, " %s=%llu", name, (unsigned long long)number);
}

static void add_time(FILE *to, const char *name, uint64_t time_ns)
{
    char words[32] = "";
    value_add_exact(&TEXT(words), time_ns, UNIT_DURATION, NULL);
    if (time_ns != HAPROXY_UNSET)
        fprintf(to, " %s=%s", name, words);
}

/* Returns the first server that has a health check, or NULL. A simulated balancer uses its check
 * settings for all servers. */
static const struct haproxy_server *first_checked_server(struct maker *maker,
                                                         const struct haproxy_proxy *back)
{
    const struct haproxy_server *first = NULL;
    for (uint32_t i = 0; i < back->server_count; i++)
        if (!first && back->servers[i].check)
            first = &back->servers[i];
    for (uint32_t i = 0; first && i < back->server_count; i++) {
        const struct haproxy_server *server = &back->servers[i];
        if (server->check != first->check || server->inter_ns != first->inter_ns ||
            server->fall != first->fall || server->rise != first->rise)
            skip_haproxy_item(maker, server->line, "server: check",
                              "all servers use the first server's health check settings",
                              "모든 서버에 첫 번째 서버의 헬스 체크 설정을 적용합니다");
    }
    return first;
}

static void checks_add(struct maker *maker, const struct haproxy_proxy *back, bool store)
{
    static const char *const asks[] = {"connect", "connect", "ping", "role:master"};
    FILE *to = maker->balancers;
    const struct haproxy_server *first = first_checked_server(maker, back);
    if (!first) {
        fputs(" check=no", to);
        return;
    }
    add_time(to, "inter", first->inter_ns);
    add_count(to, "fall", first->fall);
    add_count(to, "rise", first->rise);
    if (first->shuts_sessions)
        fputs(" on_marked_down=shutdown-sessions", to);
    if (store)
        fprintf(to, " tcp_check=%s", asks[back->asks]);
    else if (back->asks == ASKS_PAGE && back->page[0] == '/' && !strpbrk(back->page, "\"\\ "))
        fprintf(to, " httpchk=\"%s\"", back->page);
    else
        fputs(back->asks == ASKS_PAGE ? " httpchk=/" : " httpchk=no", to);
}

static void ring_settings_add(struct maker *maker, const struct haproxy_proxy *back)
{
    bool has_all_ids = true;
    for (uint32_t i = 0; i < back->server_count; i++) {
        uint32_t id = back->servers[i].id;
        has_all_ids = has_all_ids && id != 0;
        if (id != 0 && id != i + 1)
            skip_haproxy_item(maker, back->servers[i].line, "server: id",
                              "the simulated ring numbers the servers from 1",
                              "시뮬레이션하는 링은 서버 번호를 1부터 매깁니다");
    }
    fprintf(maker->balancers, " policy=consistent server_ids=%s",
            has_all_ids ? "fixed" : "position");
}

static void settings_add(struct maker *maker, const struct haproxy_proxy *front,
                         const struct haproxy_proxy *back, bool store)
{
    FILE *to = maker->balancers;
    uint64_t maxconn =
        front->maxconn < maker->file->maxconn ? front->maxconn : maker->file->maxconn;
    if (back->tcp || store)
        fputs(" mode=tcp", to);
    if (back->cookie && !back->tcp)
        fputs(" policy=cookie", to);
    else if (back->consistent && strcmp(back->policy, "source") == 0)
        ring_settings_add(maker, back);
    else if (back->policy[0])
        fprintf(to, " policy=%s", back->policy);
    checks_add(maker, back, store);
    add_count(to, "retries", back->retries);
    fprintf(to, " redispatch=%s", back->redispatch ? "yes" : "no");
    /* Without `timeout connect`, the kernel gives up after a little over two minutes. */
    add_time(to, "timeout_connect",
             back->connect_ns == HAPROXY_UNSET ? 180 * SECOND_NS : back->connect_ns);
    add_time(to, "timeout_server", back->answer_ns);
    add_time(to, "timeout_tunnel", back->tunnel_ns);
    add_count(to, "maxconn", maxconn);
    if (!back->tcp && !store)
        /* This corresponds to pool-purge-delay. */
        fprintf(to, " keepalive_timeout=5s%s", front->tls ? "" : " tls=no");
}

/* Writes the per-server settings, which are applied through the balancer's admin socket. */
static void write_server_admin_commands(struct maker *maker, const char *balancer,
                                        const struct haproxy_server *server, const char *name)
{
    if (server->maxconn != HAPROXY_UNSET)
        fprintf(maker->balancers, "tell %s set maxconn server %s %llu\n", balancer, name,
                (unsigned long long)server->maxconn);
    if (server->disabled)
        fprintf(maker->balancers, "tell %s disable server %s\n", balancer, name);
}

/* If the address belongs to existing components, returns whether one of them can be added to the
 * balancer. A service's address is used once for each of its replicas. */
static bool can_use_existing_component(struct maker *maker, const struct haproxy_server *server,
                                       bool store, const uint32_t *chosen, uint32_t count)
{
    const struct haproxy_part *given = given_part(maker, server->address);
    if (!given)
        return true;
    if (given->foreign || given->store != store) {
        skip_haproxy_item(maker, server->line, server->name,
                          "a simulated load balancer cannot mix web servers and Redis",
                          "로드 밸런서 하나에 웹 서버와 Redis를 함께 연결할 수 없습니다");
        return false;
    }
    for (uint32_t i = 0; i < maker->given; i++)
        if (strcmp(maker->site->parts[i].address, server->address) == 0 &&
            !is_one_of(chosen, count, i))
            return true;
    skip_haproxy_item(maker, server->line, server->name, "already a backend of this load balancer",
                      "이미 이 로드 밸런서에 연결된 서버입니다");
    return false;
}

static bool can_add_backend_server(struct maker *maker, const struct haproxy_server *server,
                                   bool store, const uint32_t *chosen, uint32_t count)
{
    if (!can_use_existing_component(maker, server, store, chosen, count))
        return false;
    if (count >= HAPROXY_MAX_BACKENDS)
        skip_haproxy_item(maker, server->line, server->name,
                          "a simulated load balancer supports at most 16 servers",
                          "로드 밸런서 하나에 서버를 최대 16대까지 연결할 수 있습니다");
    return count < HAPROXY_MAX_BACKENDS;
}

static void backups_add(struct maker *maker, const struct haproxy_proxy *back,
                        const struct haproxy_server *const *servers, const uint32_t *chosen,
                        uint32_t count)
{
    unsigned backups = 0;
    for (uint32_t i = 0; i < count; i++)
        if (servers[i]->backup)
            fprintf(maker->balancers, "%s%s",
                    backups++ ? "," : " backup=", maker->site->parts[chosen[i]].name);
    if (backups > 1 && back->all_backups)
        fputs(" allbackups=yes", maker->balancers);
}

static void balancer_comment(struct maker *maker, const struct haproxy_proxy *back, bool store)
{
    bool ko = maker->import->language == LANGUAGE_KO;
    if (store && back->server_count > 1 && maker->given == 0)
        fputs(ko ? "# haproxy.cfg에는 복제 구성이 없으므로 첫 번째 서버를 마스터로 가정합니다.\n"
                 : "# haproxy.cfg does not describe replication, so the first server is assumed to "
                   "be the master\n",
              maker->balancers);
    else if (!store && back->tcp && !maker->has_tcp_comment)
        fputs(ko ? "# mode tcp: 실제 프로토콜과 관계없이 시뮬레이션 서버는 HTTP로 응답합니다.\n"
                 : "# mode tcp: the simulated servers use HTTP regardless of the real protocol\n",
              maker->balancers);
    maker->has_tcp_comment = maker->has_tcp_comment || (!store && back->tcp);
}

/* Chooses the balancer's name. If a server has the same name, which is common, the server keeps
 * it and the balancer becomes NAME-lb. */
static void balancer_name(struct maker *maker, char name[PLAN_NAME], const char *wanted)
{
    char own[PLAN_NAME], other[PLAN_NAME], longer[PLAN_NAME + 4];
    bool taken = false;
    if (maker->site->name && !maker->named) {
        snprintf(name, PLAN_NAME, "%s", maker->site->name);
        maker->named = true;
        return;
    }
    if (maker->import->name && !maker->named)
        wanted = maker->import->name;
    maker->named = true;
    import_name(own, wanted, "lb", 1);
    for (uint32_t i = 0; i < maker->file->proxy_count; i++)
        for (uint32_t j = 0; j < maker->file->proxies[i].server_count && !taken; j++) {
            import_name(other, maker->file->proxies[i].servers[j].name, "server", 1);
            taken = strcmp(own, other) == 0;
        }
    snprintf(longer, sizeof longer, "%.28s%s", own, taken ? "-lb" : "");
    plan_name(maker->plan, name, longer, "lb");
}

/* Returns the client's parameters. Replicas reject writes, and if health checks find the master,
 * the client waits for them before it starts. */
static const char *haproxy_client_parameters(const struct haproxy_proxy *back, bool store,
                                             uint32_t count)
{
    if (!store)
        return "op=http rate=200/s";
    if (back->asks == ASKS_MASTER && count > 1)
        return "op=set rate=200/s start=5s";
    return count > 1 ? "op=get rate=200/s" : "op=set rate=200/s";
}

static void balancer_make(struct maker *maker, const char *wanted,
                          const struct haproxy_proxy *front, const struct haproxy_proxy *back)
{
    uint32_t chosen[HAPROXY_MAX_BACKENDS];
    const struct haproxy_server *servers[HAPROXY_MAX_BACKENDS];
    char name[PLAN_NAME];
    uint32_t count = 0;
    bool store = is_redis_backend(maker, back);
    bool weighted = false;
    balancer_name(maker, name, wanted);
    for (uint32_t i = 0; i < back->server_count; i++) {
        if (!can_add_backend_server(maker, &back->servers[i], store, chosen, count))
            continue;
        servers[count] = &back->servers[i];
        weighted = weighted || back->servers[i].weight != HAPROXY_UNSET;
        chosen[count] = part_of(maker, servers[count], store, chosen, count);
        count++;
    }
    if (count == 0) { /* This happens only if the servers already existed. */
        maker->named = false;
        return;
    }
    balancer_comment(maker, back, store);
    fprintf(maker->balancers, "add balancer %s on %s to=", name, maker->site->machine);
    for (uint32_t i = 0; i < count; i++)
        fprintf(maker->balancers, "%s%s", i > 0 ? "," : "", maker->site->parts[chosen[i]].name);
    for (uint32_t i = 0; weighted && i < count; i++)
        fprintf(maker->balancers, "%s%llu", i > 0 ? "," : " weights=",
                servers[i]->weight == HAPROXY_UNSET ? 1ull
                                                    : (unsigned long long)servers[i]->weight);
    backups_add(maker, back, servers, chosen, count);
    settings_add(maker, front, back, store);
    fputc('\n', maker->balancers);
    for (uint32_t i = 0; i < count; i++)
        write_server_admin_commands(maker, name, servers[i], maker->site->parts[chosen[i]].name);
    if (maker->site->way_count < HAPROXY_MAX_ENTRY_POINTS) {
        memcpy(maker->site->ways[maker->site->way_count].name, name, sizeof name);
        maker->site->ways[maker->site->way_count++].words =
            haproxy_client_parameters(back, store, count);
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
static bool has_earlier_route_to_backend(const struct haproxy_proxy *front, uint32_t route)
{
    for (uint32_t i = 0; i < front->route_count; i++)
        if (strcmp(front->routes[i].backend, front->routes[route].backend) == 0 &&
            front->routes[i].usual >= front->routes[route].usual &&
            (i < route || front->routes[i].usual > front->routes[route].usual))
            return true;
    return false;
}

static void route_make(struct maker *maker, const struct haproxy_proxy *front, uint32_t route_index)
{
    const struct haproxy_route *route = &front->routes[route_index];
    const struct haproxy_proxy *back = backend_find(maker->file, route->backend);
    bool usual = route->usual || front->route_count == 1;
    if (!back || back->server_count == 0)
        skip_haproxy_item(maker, route->line, route->backend, "this backend has no servers",
                          "서버가 없는 백엔드입니다");
    else if (!has_earlier_route_to_backend(front, route_index))
        balancer_make(maker, usual ? front->name : back->name, front, back);
}

/* Creates a balancer for each backend that the frontend uses. The default backend comes first,
 * and gets the frontend's name. */
static void frontend_make(struct maker *maker, const struct haproxy_proxy *front)
{
    if (front->disabled) {
        skip_haproxy_item(maker, front->line, front->name, "it is disabled",
                          "비활성화(disabled)되어 있습니다");
        return;
    }
    if (front->server_count > 0)
        balancer_make(maker, front->name, front, front);
    for (uint32_t i = 0; i < front->route_count; i++)
        if (front->routes[i].usual)
            route_make(maker, front, i);
    for (uint32_t i = 0; i < front->route_count; i++)
        if (!front->routes[i].usual)
            route_make(maker, front, i);
    if (front->server_count == 0 && front->route_count == 0)
        skip_haproxy_item(maker, front->line, front->name, "this frontend has no backend servers",
                          "요청을 전달할 서버가 없습니다");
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
static void backends_make(struct maker *maker)
{
    const struct haproxy_file *file = maker->file;
    bool alone = maker->site->way_count == 0;
    for (uint32_t i = 0; i < file->proxy_count; i++) {
        const struct haproxy_proxy *back = &file->proxies[i];
        if (back->section != SECTION_BACKEND || is_backend_referenced(file, back->name))
            continue;
        if (back->server_count > 0 && (alone || file->chooses))
            balancer_make(maker, back->name, back, back);
        else
            skip_haproxy_item(maker, back->line, back->name, "no frontend uses this backend",
                              "이 백엔드를 사용하는 frontend가 없습니다");
    }
}

static void clients_make(struct import *import, struct plan *plan, const struct haproxy_site *site)
{
    for (uint32_t i = 0; i < site->way_count; i++) {
        char name[PLAN_NAME], machine[PLAN_NAME], words[128];
        bool store = strncmp(site->ways[i].words, "op=http", 7) != 0;
        plan_name(plan, name, store ? "orders" : "visitors", "client");
        plan_name(plan, machine, store ? "app" : "users", "client-host");
        snprintf(words, sizeof words, "to=%s %s", site->ways[i].name, site->ways[i].words);
        import_client_as(import, name, machine, words);
    }
}

void haproxy_site_make(struct haproxy_site *site, struct import *import, struct plan *plan,
                       const struct haproxy_file *file)
{
    struct maker maker = {
        .import = import, .plan = plan, .file = file, .site = site, .given = site->part_count};
    char *balancers = NULL;
    size_t bytes;
    maker.balancers = or_abort(open_memstream(&balancers, &bytes));
    for (uint32_t i = 0; i < file->proxy_count; i++)
        if (is_frontend(&file->proxies[i]))
            frontend_make(&maker, &file->proxies[i]);
    backends_make(&maker);
    if (fclose(maker.balancers) != 0)
        abort();
    if (!site->name && site->way_count > 0)
        fprintf(import->world, "machine %s\n", site->machine);
    fputs(balancers, import->world);
    free(balancers);
}

void haproxy_cfg_import(struct import *import)
{
    struct haproxy_file file;
    struct plan *plan = plan_open(import);
    char machine[PLAN_NAME];
    struct haproxy_site site = {.machine = machine};
    haproxy_read(&file, import, plan);
    plan_name(plan, machine, import->machine ? import->machine : "haproxy-1", "haproxy-1");
    haproxy_site_make(&site, import, plan, &file);
    if (site.way_count == 0 && import->wrong == 0)
        import_empty(import, "server NAME ADDRESS:PORT");
    clients_make(import, plan, &site);
    plan_close(plan);
    haproxy_free(&file);
    free(site.parts);
}
