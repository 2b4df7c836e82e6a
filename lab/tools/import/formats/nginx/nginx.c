/*
 * Converts nginx's configuration to a world, with a balancer for each upstream that receives
 * requests.
 */
#include "lab/tools/import/formats/nginx/nginx.h"

#include <glob.h>
#include <string.h>

#include "lab/tools/import/common/server_defaults.h"
#include "sim/engine/minmax.h"

#define NGINX_MAX_BACKENDS 16u

/* The backends of one balancer. */
struct backends {
    char names[NGINX_MAX_BACKENDS][PLAN_NAME_BYTES];
    const struct nginx_server *servers[NGINX_MAX_BACKENDS];
    uint32_t count;
};

static void add_nginx_backend(const struct nginx_builder *builder, const struct nginx_route *route,
                              const struct nginx_server *server, struct backends *backends)
{
    char names[NGINX_MAX_BACKENDS][PLAN_NAME_BYTES];
    const struct nginx_site *site = builder->site;
    if (backends->count == NGINX_MAX_BACKENDS) {
        nginx_skip_directive(site, server->directive, server->address,
                             "a simulated load balancer supports at most 16 servers",
                             "로드 밸런서 하나에 서버를 최대 16대까지 연결할 수 있습니다");
        return;
    }
    uint32_t count = builder->list_components(builder->user, route, server, names,
                                              NGINX_MAX_BACKENDS - backends->count);
    if (count == 0)
        nginx_skip_directive(site, server->directive, server->address,
                             "no imported server has this address",
                             "이 주소를 사용하는 서버가 없습니다");
    for (uint32_t i = 0; i < count; i++) {
        bool is_duplicate = false;
        for (uint32_t j = 0; j < backends->count; j++)
            is_duplicate = is_duplicate || strcmp(backends->names[j], names[i]) == 0;
        if (is_duplicate) {
            nginx_skip_directive(site, server->directive, server->address,
                                 "already a backend of this load balancer",
                                 "이미 이 로드 밸런서에 연결된 서버입니다");
            continue;
        }
        memcpy(backends->names[backends->count], names[i], PLAN_NAME_BYTES);
        backends->servers[backends->count++] = server;
    }
}

static void write_nginx_backends(FILE *to, const struct backends *backends)
{
    bool weighted = false;
    unsigned backups = 0, down = 0;
    for (uint32_t i = 0; i < backends->count; i++) {
        fprintf(to, "%s%s", i > 0 ? "," : " to=", backends->names[i]);
        weighted = weighted || backends->servers[i]->weight != 1;
    }
    for (uint32_t i = 0; weighted && i < backends->count; i++)
        fprintf(to, "%s%u", i > 0 ? "," : " weights=", (unsigned)backends->servers[i]->weight);
    for (uint32_t i = 0; i < backends->count; i++)
        if (backends->servers[i]->backup)
            fprintf(to, "%s%s", backups++ ? "," : " backup=", backends->names[i]);
    for (uint32_t i = 0; i < backends->count; i++)
        if (backends->servers[i]->down)
            fprintf(to, "%s%s", down++ ? "," : " down=", backends->names[i]);
}

static void write_failure_settings(FILE *to, const struct backends *backends)
{
    const struct nginx_server *first = backends->servers[0];
    if (first->max_fails != 1)
        plan_write_setting(to, "max_fails", first->max_fails, UNIT_COUNT);
    if (first->fail_timeout_ns != 10 * SECOND_NS)
        plan_write_setting(to, "fail_timeout", first->fail_timeout_ns, UNIT_DURATION);

    bool counts_differ = false, timeouts_differ = false;
    for (uint32_t i = 1; i < backends->count; i++) {
        counts_differ |= backends->servers[i]->max_fails != first->max_fails;
        timeouts_differ |= backends->servers[i]->fail_timeout_ns != first->fail_timeout_ns;
    }
    for (uint32_t i = 0; counts_differ && i < backends->count; i++)
        fprintf(to, "%s%u",
                i > 0 ? "," : " server_max_fails=", (unsigned)backends->servers[i]->max_fails);
    for (uint32_t i = 0; timeouts_differ && i < backends->count; i++) {
        char timeout[40];
        value_add_exact(&TEXT(timeout), backends->servers[i]->fail_timeout_ns, UNIT_DURATION, NULL);
        fprintf(to, "%s%s", i > 0 ? "," : " server_fail_timeout=", timeout);
    }
}

static void write_stream_retries(FILE *to, const struct nginx_settings *settings, uint64_t tries)
{
    if (strcmp(settings->next_upstream, "off") == 0)
        tries = 1;
    else if (settings->next_upstream_tries != 0)
        tries = min_u64(tries, settings->next_upstream_tries);
    plan_write_setting(to, "retries", tries - 1, UNIT_COUNT);
}

static void write_nginx_settings(FILE *to, const struct nginx_builder *builder,
                                 const struct nginx_route *route, const struct backends *backends)
{
    const struct nginx_site *site = builder->site;
    const struct nginx_settings *settings = &route->settings;
    if (settings->is_stream)
        fputs(" mode=tcp", to);
    if (settings->policy)
        fprintf(to, " policy=%s", settings->policy);
    fputs(" program=nginx", to);
    if (builder->is_container)
        fputs(NGINX_CONTAINER_NOFILE, to);
    write_failure_settings(to, backends);
    if (settings->is_stream)
        write_stream_retries(to, settings, backends->count);

    struct nginx_settings tunnel;
    nginx_conf_settings(&site->file.conf,
                        nginx_site_handshake(site, route, builder->app.ws_path).pass, &tunnel);
    plan_write_setting(to, "timeout_connect", max_u64(settings->connect_ns, MS_NS), UNIT_DURATION);
    plan_write_setting(to, "timeout_server", settings->read_ns, UNIT_DURATION);
    if (tunnel.read_ns != 0 && tunnel.read_ns != settings->read_ns)
        plan_write_setting(to, "timeout_tunnel", tunnel.read_ns, UNIT_DURATION);
    nginx_note_overridden_locations(site, route, tunnel.read_ns);

    nginx_write_keepalive(to, route, &builder->app);
    nginx_write_limits_and_retries(to, site, route, tunnel.pass);
    if (settings->client_keepalive_ns != 75 * SECOND_NS)
        plan_write_setting(to, "client_keepalive_timeout", settings->client_keepalive_ns,
                           UNIT_DURATION);
    if (!settings->is_buffered)
        fputs(" proxy_buffering=no", to);
    nginx_write_headers(to, site, route, &builder->app);
}

static void write_nginx_admin_commands(FILE *to, const struct nginx_site *site, const char *name,
                                       const struct backends *backends)
{
    for (uint32_t i = 0; i < backends->count; i++) {
        const struct nginx_server *server = backends->servers[i];
        if (server->max_conns == 0)
            continue;
        fprintf(to, "tell %s set maxconn server %s %u\n", name, backends->names[i],
                (unsigned)server->max_conns);
        nginx_skip_directive(
            site, server->directive, "max_conns",
            "when every server is at max_conns, simulated requests queue, whereas nginx "
            "returns 502",
            "모든 서버가 max_conns에 도달하면 nginx는 502를 반환하지만 시뮬레이션에서는 "
            "요청이 대기합니다");
    }
}

/* `first` records the backends of the first balancer. */
static void balancer_make(struct nginx_builder *builder, const struct nginx_route *route,
                          struct backends *first)
{
    const struct nginx_site *site = builder->site;
    FILE *to = site->file.import->world;
    struct backends backends = {0};
    char name[PLAN_NAME_BYTES], qualified_name[2 * PLAN_NAME_BYTES];
    builder->app = (struct nginx_app){0};
    for (uint32_t i = 0; i < route->count; i++)
        add_nginx_backend(builder, route, &site->servers[route->first + i], &backends);
    if (backends.count == 0)
        return;
    bool is_same = site->file.import->project && backends.count == first->count;
    for (uint32_t i = 0; is_same && i < backends.count; i++)
        is_same = strcmp(backends.names[i], first->names[i]) == 0;
    if (is_same) {
        nginx_skip_directive(
            site, route->settings.pass, route->settings.target,
            "the model merges this location with the first, whose settings it uses",
            "모델에서는 첫 location과 합치고 그 설정을 적용했습니다");
        return;
    }
    if (builder->entry_point_count == 0)
        *first = backends;
    snprintf(name, sizeof name, "%s", builder->name);
    snprintf(qualified_name, sizeof qualified_name, "%.15s-%.*s", builder->name,
             (int)strcspn(route->settings.target, ":") % PLAN_NAME_BYTES, route->settings.target);
    if (builder->entry_point_count == 0)
        builder->write_host(builder->user, builder->host);
    else
        plan_name(site->file.plan, name, qualified_name, "lb");
    nginx_keepalive_explain(to, site, route, &builder->app, name);
    fprintf(to, "add balancer %s on %s", name, builder->host);
    write_nginx_backends(to, &backends);
    write_nginx_settings(to, builder, route, &backends);
    fputc('\n', to);
    write_nginx_admin_commands(to, site, name, &backends);
    if (builder->entry_point_count < NGINX_MAX_ENTRY_POINTS) {
        builder->tcp[builder->entry_point_count] = route->settings.is_stream;
        memcpy(builder->entry_points[builder->entry_point_count++], name, sizeof name);
    }
}

void nginx_build(struct nginx_builder *builder)
{
    struct backends first = {0};
    /* The route for / comes first, so that it gets nginx's own name. */
    for (int root = 1; root >= 0; root--)
        for (uint32_t i = 0; i < builder->site->route_count; i++)
            if (builder->site->locations[builder->site->routes[i].location].is_root == root)
                balancer_make(builder, &builder->site->routes[i], &first);
}

/* --- Importing a file alone ------------------------------------------------------------------- */

struct standalone {
    struct import *import;
    struct plan *plan;
    const char *path;
    struct variables components; /* The components' names, keyed by address. */
    char host[PLAN_NAME_BYTES];  /* nginx's host, once its line is written. */
};

bool nginx_conf_is(const struct import *import)
{
    static const char *const blocks[] = {"http",     "events", "stream",
                                         "upstream", "server", "location"};
    const char *at = import->text, *line;
    size_t bytes;
    while ((line = import_line(&at, &bytes)) != NULL) {
        const char *word = line + strspn(line, " \t"), *rest = word + strcspn(word, " \t\r\n{");
        const char *next = rest + strspn(rest, " \t\r\n");
        for (size_t i = 0; i < sizeof blocks / sizeof *blocks; i++) {
            if (strlen(blocks[i]) != (size_t)(rest - word) ||
                strncmp(word, blocks[i], strlen(blocks[i])) != 0)
                continue;
            if ((next[0] == '{' && next[1] != '{') ||
                (strchr("ul", word[0]) && rest[strcspn(rest, "{\n")] == '{'))
                return true;
        }
    }
    return false;
}

/* Treats the file's folder as /etc/nginx, and reads nothing outside it. */
static bool find_included_files(void *user, const char *pattern, struct variables *files)
{
    const struct standalone *standalone = user;
    const char *slash = strrchr(standalone->path, '/');
    char full_pattern[4096];
    glob_t found;
    pattern += strncmp(pattern, "/etc/nginx/", 11) == 0 ? 11 : 0;
    if (pattern[0] == '/' || strstr(pattern, "..") || strcmp(standalone->path, "-") == 0)
        return false;
    snprintf(full_pattern, sizeof full_pattern, "%.*s%s",
             slash ? (int)(slash + 1 - standalone->path) : 0, standalone->path, pattern);
    /* A site's file may itself be in conf.d, beside the files that it includes from there. */
    if (glob(full_pattern, 0, NULL, &found) != 0)
        return strncmp(pattern, "conf.d/", 7) == 0 && !strchr(pattern, '*') &&
               find_included_files(user, pattern + 7, files);
    for (size_t i = 0; i < found.gl_pathc; i++)
        if (import_is_file(standalone->import, found.gl_pathv[i]) &&
            !strstr(found.gl_pathv[i] + (slash ? slash - standalone->path : 0), "../"))
            variables_add(files, found.gl_pathv[i], found.gl_pathv[i]);
    globfree(&found);
    return files->count > 0;
}

/* Servers at a loopback address share this host with nginx. */
static void create_host(void *user, char name[PLAN_NAME_BYTES])
{
    struct standalone *standalone = user;
    if (!standalone->host[0]) {
        plan_name(standalone->plan, standalone->host,
                  standalone->import->machine ? standalone->import->machine : "nginx-1", "nginx-1");
        fprintf(standalone->import->world, "machine %s\n", standalone->host);
    }
    memcpy(name, standalone->host, PLAN_NAME_BYTES);
}

static uint32_t create_server(void *user, const struct nginx_route *route,
                              const struct nginx_server *server, char (*names)[PLAN_NAME_BYTES],
                              uint32_t)
{
    struct standalone *standalone = user;
    const char *known = variables_find(&standalone->components, server->address),
               *address = server->address;
    char host[NGINX_NAME], machine[PLAN_NAME_BYTES];
    if (known) {
        snprintf(names[0], PLAN_NAME_BYTES, "%s", known);
        return 1;
    }
    bool nameless = (address[0] | 32) < 'a' || import_has_word(address, "localhost|unix");
    const char *base_name = !nameless                               ? address
                            : strpbrk(route->settings.target, ":.") ? "server"
                                                                    : route->settings.target;
    snprintf(host, sizeof host, "%.*s", (int)strcspn(base_name, ":."), base_name);
    plan_name(standalone->plan, names[0], host, "server");
    snprintf(host, sizeof host, "%.26s-host", names[0]);
    if (strncmp(address, "127.", 4) == 0 || import_has_word(address, "localhost|unix")) {
        create_host(standalone, machine);
    } else {
        plan_name(standalone->plan, machine, host, "host");
        fprintf(standalone->import->world, "machine %s\n", machine);
    }
    server_defaults_record(standalone->import, NULL);
    fprintf(standalone->import->world, "add server %s on %s", names[0], machine);
    if (server->port != 80)
        fprintf(standalone->import->world, " port=%u", server->port);
    fputc('\n', standalone->import->world);
    variables_add(&standalone->components, address, names[0]);
    return 1;
}

void nginx_conf_import(struct import *import)
{
    struct standalone standalone = {import, plan_open(import), import->file, {0}, ""};
    struct nginx_site *site = nginx_site_open(import, standalone.plan);
    char name[PLAN_NAME_BYTES], client[PLAN_NAME_BYTES], machine[PLAN_NAME_BYTES], parameters[128];
    struct nginx_builder builder = {.site = site,
                                    .name = name,
                                    .list_components = create_server,
                                    .write_host = create_host,
                                    .user = &standalone};
    site->file.find = find_included_files;
    site->file.user = &standalone;
    nginx_file_parse(&site->file, import->file, import->text);
    nginx_site_read(site);
    plan_name(standalone.plan, name, import->name ? import->name : "nginx", "nginx");
    nginx_build(&builder);
    if (builder.entry_point_count == 0 && import->error_count == 0)
        import_report_empty(import, "proxy_pass http://app:8080;");
    for (uint32_t i = 0; i < builder.entry_point_count; i++) {
        plan_name(standalone.plan, client, "visitors", "client");
        plan_name(standalone.plan, machine, "users", "client-host");
        snprintf(parameters, sizeof parameters, "to=%s op=http rate=200/s",
                 builder.entry_points[i]);
        import_client_as(import, client, machine, parameters);
    }
    plan_close(standalone.plan);
    nginx_site_close(site);
    variables_free(&standalone.components);
}
