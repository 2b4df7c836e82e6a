/*
 * Interprets nginx's directives to find which upstreams receive requests, and their servers and
 * timeouts. The defaults are those of ngx_http_upstream_module, ngx_http_proxy_module and
 * ngx_stream_proxy_module.
 */
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "lab/import/formats/nginx/nginx.h"

#define DAY_S                      86400ull
#define MAX_NGINX_TIME_NS          (365 * DAY_S * SECOND_NS)
#define MAX_NGINX_ROUTES           64u
#define DEFAULT_KEEPALIVE_REQUESTS 1000u

/* The settings that a block passes on to its nested blocks. */
struct scope {
    uint64_t connect_ns, read_ns;
    struct nginx_limits limits;
    struct nginx_reuse reuse;
    bool tcp, is_root, never_retries; /* `never_retries` means proxy_next_upstream off. */
    bool is_websocket;                /* The block forwards the Upgrade header. */
};

void nginx_skip_directive(const struct nginx_site *site, const struct nginx_directive *directive,
                          const char *name, const char *en, const char *ko)
{
    const char *outer = site->file.import->file;
    site->file.import->file = directive->file;
    plan_skip_line_tr(site->file.plan, directive->line, name, en, ko);
    site->file.import->file = outer;
}

static void skip_unsimulated_directive(const struct nginx_site *site,
                                       const struct nginx_directive *directive, const char *name)
{
    nginx_skip_directive(site, directive, name, "not simulated", "시뮬레이션하지 않음");
}

static bool directive_is(const struct nginx_directive *directive, const char *name)
{
    return strcmp(directive->words[0], name) == 0;
}

static const char *value_of(const struct nginx_directive *directive)
{
    return directive->count > 1 ? directive->words[1] : "";
}

/* --- Values ----------------------------------------------------------------------------------- */

static void skip_unsupported_value(const struct nginx_site *site,
                                   const struct nginx_directive *directive, const char *text)
{
    nginx_skip_directive(site, directive, text,
                         "the simulated load balancer does not support this value",
                         "로드 밸런서가 지원하지 않는 값입니다");
}

static void parse_nginx_count(const struct nginx_site *site,
                              const struct nginx_directive *directive, const char *text,
                              uint64_t max_value, uint64_t *to)
{
    char *end;
    uint64_t number = strtoull(text, &end, 10);
    if (end == text || *end || number > max_value)
        skip_unsupported_value(site, directive, text);
    else
        *to = number;
}

/* Parses a time such as 30, 500ms, 1m30s or 7d. The default unit is seconds, and the result is
 * capped at one year. */
static void parse_nginx_time(const struct nginx_site *site, const struct nginx_directive *directive,
                             const char *text, uint64_t *to_ns)
{
    static const char units[] = "smhdwMy";
    static const uint64_t seconds[] = {1, 60, 3600, DAY_S, 7 * DAY_S, 30 * DAY_S, 365 * DAY_S};
    uint64_t sum_ns = 0;
    const char *at = text;
    while (*at >= '0' && *at <= '9' && sum_ns < MAX_NGINX_TIME_NS) {
        char *end;
        uint64_t number = strtoull(at, &end, 10);
        const char *unit = *end ? strchr(units, *end) : NULL;
        bool milli = strncmp(end, "ms", 2) == 0;
        uint64_t unit_ns = milli ? MS_NS : seconds[unit ? unit - units : 0] * SECOND_NS;
        sum_ns += number < MAX_NGINX_TIME_NS / unit_ns ? number * unit_ns : MAX_NGINX_TIME_NS;
        at = end + milli + (unit != NULL);
    }
    if (at == text || (*at && sum_ns < MAX_NGINX_TIME_NS))
        skip_unsupported_value(site, directive, text);
    else
        *to_ns = sum_ns < MAX_NGINX_TIME_NS ? sum_ns : MAX_NGINX_TIME_NS;
}

/* --- Upstreams -------------------------------------------------------------------------------- */

static struct nginx_server *server_add(struct nginx_site *site,
                                       const struct nginx_directive *directive, const char *address)
{
    site->servers = plan_grow_array(site->servers, site->server_count, sizeof *site->servers);
    struct nginx_server *server = &site->servers[site->server_count++];
    *server = (struct nginx_server){
        .directive = directive, .weight = 1, .max_fails = 1, .fail_timeout_ns = 10 * SECOND_NS};
    snprintf(server->address, sizeof server->address, "%s", address);
    return server;
}

static void read_server(struct nginx_site *site, const struct nginx_directive *directive)
{
    struct nginx_server *server = server_add(site, directive, value_of(directive));
    for (uint32_t i = 2; i < directive->count; i++) {
        const char *word = directive->words[i];
        if (strncmp(word, "weight=", 7) == 0)
            parse_nginx_count(site, directive, word + 7, 256, &server->weight);
        else if (strncmp(word, "max_fails=", 10) == 0)
            parse_nginx_count(site, directive, word + 10, 1000000, &server->max_fails);
        else if (strncmp(word, "max_conns=", 10) == 0)
            parse_nginx_count(site, directive, word + 10, 1000000, &server->max_conns);
        else if (strncmp(word, "fail_timeout=", 13) == 0)
            parse_nginx_time(site, directive, word + 13, &server->fail_timeout_ns);
        else if (strcmp(word, "backup") == 0)
            server->backup = true;
        else if (strcmp(word, "down") == 0)
            server->down = true;
        else
            skip_unsimulated_directive(site, directive, word);
    }
}

static void read_upstream(struct nginx_site *site, struct nginx_route *route, uint32_t block_index)
{
    const struct nginx_directive *directives = site->file.directives;
    for (uint32_t i = block_index + 1; i < directives[block_index].end; i = directives[i].end) {
        const struct nginx_directive *directive = &directives[i];
        if (directive_is(directive, "server"))
            read_server(site, directive);
        else if (directive_is(directive, "least_conn"))
            route->policy = "leastconn";
        else if (directive_is(directive, "ip_hash") ||
                 (directive_is(directive, "hash") &&
                  import_has(value_of(directive), "remote_addr|forwarded_for|real_ip")))
            route->policy = directive->count > 2 && strcmp(directive->words[2], "consistent") == 0
                                ? "consistent"
                                : "hash";
        else if (directive_is(directive, "sticky") ||
                 (directive_is(directive, "hash") && import_has(value_of(directive), "$cookie_")))
            route->policy = "cookie";
        else if (directive_is(directive, "hash") || directive_is(directive, "random"))
            nginx_skip_directive(site, directive, directive->words[0],
                                 "round robin is used instead", "대신 라운드 로빈을 사용합니다");
        else if (directive_is(directive, "keepalive_timeout"))
            parse_nginx_time(site, directive, value_of(directive), &route->keepalive_ns);
        else if (directive_is(directive, "keepalive_requests"))
            parse_nginx_count(site, directive, value_of(directive), 1000000000,
                              &route->keepalive_requests);
        else if (directive_is(directive, "keepalive"))
            route->keepalive = directive;
        else if (!directive_is(directive, "include"))
            skip_unsimulated_directive(site, directive, directive->words[0]);
    }
}

/* Returns the index of the upstream block, or the number of directives if there is none. */
static uint32_t find_upstream(const struct nginx_site *site, const char *name)
{
    uint32_t i = 0;
    for (; i < site->file.count; i++)
        if (directive_is(&site->file.directives[i], "upstream") &&
            strcmp(value_of(&site->file.directives[i]), name) == 0)
            break;
    return i;
}

/* --- Routes ----------------------------------------------------------------------------------- */

static const char *skip_scheme(const char *url)
{
    return strstr(url, "://") ? strstr(url, "://") + 3 : url;
}

/* Extracts the target, such as app from http://app/x. The idiom `set $to app:80; proxy_pass
 * http://$to` defers the DNS lookup, so a variable is resolved with the last `set` before it. */
static void read_target(const struct nginx_site *site, const struct nginx_directive *pass,
                        char name[NGINX_NAME])
{
    const char *url = skip_scheme(value_of(pass));
    size_t bytes = url[0] == '$' ? 1 + strcspn(url + 1, "/:$") : 0;
    for (const struct nginx_directive *set = pass; bytes > 0 && set > site->file.directives;) {
        set--;
        if (directive_is(set, "set") && set->count == 3 &&
            strncmp(set->words[1], url, bytes) == 0 && !set->words[1][bytes]) {
            url = skip_scheme(set->words[2]);
            break;
        }
    }
    snprintf(
        name, NGINX_NAME, "%.*s",
        (int)(strncmp(url, "unix:", 5) == 0 ? strlen(url) : 1 + strcspn(url + (url[0] != 0), "/$")),
        url);
}

static void route_set(struct nginx_route *route, const struct nginx_directive *pass,
                      const struct scope *scope)
{
    route->directive = pass;
    route->tcp = scope->tcp;
    route->is_root = scope->is_root;
    route->is_websocket = scope->is_websocket;
    route->connect_ns = scope->connect_ns;
    route->read_ns = scope->read_ns;
    route->tries = scope->never_retries ? 1 : scope->limits.tries;
    route->limits = scope->limits;
    route->reuse = scope->reuse;
}

/* A dedicated WebSocket location takes precedence over `location /`. */
static void route_set_tunnel(struct nginx_route *route, const struct scope *scope)
{
    if (!scope->is_websocket || route->has_websocket_location)
        return;
    route->tunnel_ns = scope->read_ns;
    route->has_websocket_location = !scope->is_root;
}

static void note_overridden_directive(const struct nginx_site *site,
                                      const struct nginx_directive *overridden,
                                      const struct nginx_directive *effective)
{
    if (overridden != NULL && overridden != effective)
        nginx_skip_directive(
            site, overridden, overridden->words[0],
            "each upstream gets one load balancer, which uses the settings of another location",
            "upstream마다 로드 밸런서가 하나이므로 다른 location의 설정을 적용했습니다");
}

/* Merges another location into an existing route. A balancer has one timeout for WebSockets and
 * one set of timeouts for requests. The WebSocket timeout comes from the WebSocket location, and
 * the request timeouts come from `location /`, or else from the first other location. */
static void merge_location_into_route(const struct nginx_site *site, struct nginx_route *route,
                                      const struct nginx_directive *pass, const struct scope *scope)
{
    const bool is_same_use = route->is_websocket == scope->is_websocket;
    const bool replaces = is_same_use || route->is_root || scope->is_root
                              ? scope->is_root && !route->is_root
                              : route->is_websocket;
    const bool adds_tunnel =
        scope->is_websocket && !scope->is_root && !route->has_websocket_location;
    const bool keeps_timeout = adds_tunnel || (replaces && route->is_websocket) ||
                               (scope->is_websocket && route->tunnel_ns == scope->read_ns);
    const bool differs = (route->read_ns != scope->read_ns && !keeps_timeout) ||
                         route->connect_ns != scope->connect_ns;
    route_set_tunnel(route, scope);
    if (differs)
        nginx_skip_directive(
            site, replaces ? route->directive : pass, pass->words[0],
            "each upstream gets one load balancer, which uses the timeouts of another location",
            "upstream마다 로드 밸런서가 하나이므로 다른 location의 타임아웃을 적용했습니다");
    if (!differs && is_same_use && !nginx_keepalive_matches(site, route, &scope->reuse))
        note_overridden_directive(site, replaces ? route->directive : pass, NULL);
    const struct nginx_limits *effective = replaces ? &scope->limits : &route->limits;
    const struct nginx_limits *overridden = replaces ? &route->limits : &scope->limits;
    note_overridden_directive(site, overridden->limit_req, effective->limit_req);
    note_overridden_directive(site, overridden->limit_conn, effective->limit_conn);
    note_overridden_directive(site, overridden->next_upstream, effective->next_upstream);
    if (replaces)
        route_set(route, pass, scope);
}

static void read_pass_directive(struct nginx_site *site, const struct nginx_directive *pass,
                                const struct scope *scope)
{
    char name[NGINX_NAME];
    read_target(site, pass, name);
    for (uint32_t i = 0; i < site->route_count; i++)
        if (strcmp(site->routes[i].name, name) == 0) {
            merge_location_into_route(site, &site->routes[i], pass, scope);
            return;
        }
    if (strchr(name, '$') || !name[0]) {
        nginx_skip_directive(site, pass, pass->words[0],
                             "choosing the server with a variable is not simulated",
                             "변수로 서버를 선택하는 설정은 시뮬레이션하지 않습니다");
        return;
    }
    if (site->route_count == MAX_NGINX_ROUTES) {
        nginx_skip_directive(site, pass, name, "at most 64 upstreams are imported",
                             "upstream은 최대 64개만 가져옵니다");
        return;
    }
    site->routes = plan_grow_array(site->routes, site->route_count, sizeof *site->routes);
    struct nginx_route *route = &site->routes[site->route_count++];
    uint32_t upstream = find_upstream(site, name);
    memcpy(route->name, name, sizeof name);
    route_set(route, pass, scope);
    route_set_tunnel(route, scope);
    route->keepalive_requests = DEFAULT_KEEPALIVE_REQUESTS;
    route->first = site->server_count;
    route->has_upstream_block = upstream < site->file.count;
    if (route->has_upstream_block)
        read_upstream(site, route, upstream);
    else
        server_add(site, pass, name);
    route->count = site->server_count - route->first;
}

/* --- Blocks ----------------------------------------------------------------------------------- */

/* Strips the module prefix, so proxy_read_timeout and fastcgi_read_timeout both give
 * "read_timeout". Returns "" if there is no such prefix. */
static const char *without_module_prefix(const struct nginx_directive *directive)
{
    static const char *const modules[] = {"proxy_", "fastcgi_", "uwsgi_", "grpc_", "scgi_"};
    for (size_t i = 0; i < sizeof modules / sizeof *modules; i++)
        if (strncmp(directive->words[0], modules[i], strlen(modules[i])) == 0)
            return directive->words[0] + strlen(modules[i]);
    return "";
}

/* A block's own limit replaces the inherited one. */
static void set_nginx_limit(const struct nginx_site *site, const struct nginx_directive *directive,
                            const struct nginx_directive *outer, const struct nginx_directive **to)
{
    if (*to == outer)
        *to = directive;
    else
        nginx_skip_directive(site, directive, directive->words[0],
                             "only the first limit of this type is used",
                             "같은 종류의 제한은 첫 번째만 적용합니다");
}

static void parse_limit_status(const struct nginx_site *site,
                               const struct nginx_directive *directive, uint64_t *to)
{
    if (strtoull(value_of(directive), NULL, 10) < 400)
        skip_unsupported_value(site, directive, value_of(directive));
    else
        parse_nginx_count(site, directive, value_of(directive), 599, to);
}

static void setting_read(struct nginx_site *site, const struct nginx_directive *directive,
                         const struct nginx_limits *outer, struct scope *scope)
{
    const char *name = without_module_prefix(directive), *value = value_of(directive);
    if (strcmp(name, "connect_timeout") == 0) {
        parse_nginx_time(site, directive, value, &scope->connect_ns);
    } else if (strcmp(name, "read_timeout") == 0 || strcmp(name, "timeout") == 0) {
        parse_nginx_time(site, directive, value, &scope->read_ns);
    } else if (strcmp(name, "next_upstream_tries") == 0) {
        parse_nginx_count(site, directive, value, 1000, &scope->limits.tries);
    } else if (strcmp(name, "next_upstream") == 0) {
        scope->never_retries = strcmp(value, "off") == 0;
        scope->limits.next_upstream = directive;
    } else if (directive_is(directive, "proxy_http_version")) {
        scope->reuse.http_version = directive;
    } else if (directive_is(directive, "proxy_set_header") &&
               strcasecmp(value, "Connection") == 0) {
        scope->reuse.connection_header = directive;
    } else if (directive_is(directive, "proxy_set_header") && strcasecmp(value, "Upgrade") == 0) {
        scope->is_websocket = directive->count > 2 && directive->words[2][0];
    } else if (directive_is(directive, "fastcgi_keep_conn")) {
        scope->reuse.fastcgi_keep_conn = directive;
    } else if (directive_is(directive, "limit_req")) {
        set_nginx_limit(site, directive, outer->limit_req, &scope->limits.limit_req);
    } else if (directive_is(directive, "limit_conn")) {
        set_nginx_limit(site, directive, outer->limit_conn, &scope->limits.limit_conn);
    } else if (directive_is(directive, "limit_req_status")) {
        parse_limit_status(site, directive, &scope->limits.req_status);
    } else if (directive_is(directive, "limit_conn_status")) {
        parse_limit_status(site, directive, &scope->limits.conn_status);
    } else if (directive_is(directive, "worker_connections")) {
        parse_nginx_count(site, directive, value, 10000000, &site->connections);
    } else if (directive_is(directive, "worker_processes")) {
        parse_nginx_count(site, directive, strcmp(value, "auto") == 0 ? "2" : value, 1024,
                          &site->processes);
    } else if (strcmp(name, "pass") != 0 && !directive_is(directive, "include") &&
               !directive_is(directive, "listen") && !directive_is(directive, "set") &&
               !directive_is(directive, "server_name") &&
               !directive_is(directive, "limit_req_zone") &&
               !directive_is(directive, "limit_conn_zone")) {
        skip_unsimulated_directive(site, directive, directive->words[0]);
    }
}

/* A block's settings apply to the whole block, regardless of their position in it. */
static void block_read(struct nginx_site *site, uint32_t first, uint32_t end, struct scope scope)
{
    const struct nginx_directive *directives = site->file.directives;
    const struct nginx_limits outer = scope.limits;
    /* A block that sets any header inherits none. */
    for (uint32_t i = first; i < end; i = directives[i].end)
        if (directive_is(&directives[i], "proxy_set_header")) {
            scope.reuse.connection_header = NULL;
            scope.is_websocket = false;
        }
    for (uint32_t i = first; i < end; i = directives[i].end)
        if (!directives[i].is_block)
            setting_read(site, &directives[i], &outer, &scope);
    for (uint32_t i = first; i < end; i = directives[i].end) {
        const struct nginx_directive *directive = &directives[i];
        struct scope inner = scope;
        if (strcmp(without_module_prefix(directive), "pass") == 0)
            read_pass_directive(site, directive, &scope);
        if (!directive->is_block || directive_is(directive, "upstream"))
            continue;
        if (directive_is(directive, "stream"))
            inner = (struct scope){
                .connect_ns = 60 * SECOND_NS, .read_ns = 600 * SECOND_NS, .tcp = true};
        if (directive_is(directive, "location"))
            inner.is_root = strcmp(value_of(directive), "/") == 0;
        if (import_has_word(directive->words[0], "http|stream|events|server|location|if"))
            block_read(site, i + 1, directive->end, inner);
        else
            skip_unsimulated_directive(site, directive, directive->words[0]);
    }
}

void nginx_site_read(struct nginx_site *site)
{
    if (site->file.import->error_count > 0)
        return;
    block_read(site, 0, site->file.count,
               (struct scope){.connect_ns = 60 * SECOND_NS, .read_ns = 60 * SECOND_NS});
    for (uint32_t i = 0; i < site->file.count; i++) {
        const struct nginx_directive *directive = &site->file.directives[i];
        bool is_used = !directive_is(directive, "upstream");
        for (uint32_t j = 0; j < site->route_count && !is_used; j++)
            is_used = strcmp(site->routes[j].name, value_of(directive)) == 0;
        if (!is_used)
            nginx_skip_directive(site, directive, value_of(directive),
                                 "no proxy_pass uses this upstream",
                                 "이 upstream을 사용하는 proxy_pass가 없습니다");
    }
}

struct nginx_site *nginx_site_open(struct import *import, struct plan *plan)
{
    struct nginx_site *site = plan_grow_array(NULL, 0, sizeof *site);
    site->file.import = import;
    site->file.plan = plan;
    site->processes = 1;
    site->connections = 512;
    return site;
}

void nginx_site_close(struct nginx_site *site)
{
    if (!site)
        return;
    nginx_file_free(&site->file);
    free(site->servers);
    free(site->routes);
    free(site);
}
