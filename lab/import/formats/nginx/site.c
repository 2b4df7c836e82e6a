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
    struct nginx_cures cures;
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
                                   const struct nginx_directive *directive, const char *words)
{
    nginx_skip_directive(site, directive, words,
                         "the simulated load balancer does not support this value",
                         "로드 밸런서가 지원하지 않는 값입니다");
}

static void parse_nginx_count(const struct nginx_site *site,
                              const struct nginx_directive *directive, const char *words,
                              uint64_t max_value, uint64_t *to)
{
    char *end;
    uint64_t number = strtoull(words, &end, 10);
    if (end == words || *end || number > max_value)
        skip_unsupported_value(site, directive, words);
    else
        *to = number;
}

/* Parses a time such as 30, 500ms, 1m30s or 7d. The default unit is seconds, and the result is
 * capped at one year. */
static void parse_nginx_time(const struct nginx_site *site, const struct nginx_directive *directive,
                             const char *words, uint64_t *to_ns)
{
    static const char units[] = "smhdwMy";
    static const uint64_t seconds[] = {1, 60, 3600, DAY_S, 7 * DAY_S, 30 * DAY_S, 365 * DAY_S};
    uint64_t sum_ns = 0;
    const char *at = words;
    while (*at >= '0' && *at <= '9' && sum_ns < MAX_NGINX_TIME_NS) {
        char *end;
        uint64_t number = strtoull(at, &end, 10);
        const char *unit = *end ? strchr(units, *end) : NULL;
        bool milli = strncmp(end, "ms", 2) == 0;
        uint64_t unit_ns = milli ? MS_NS : seconds[unit ? unit - units : 0] * SECOND_NS;
        sum_ns += number < MAX_NGINX_TIME_NS / unit_ns ? number * unit_ns : MAX_NGINX_TIME_NS;
        at = end + milli + (unit != NULL);
    }
    if (at == words || (*at && sum_ns < MAX_NGINX_TIME_NS))
        skip_unsupported_value(site, directive, words);
    else
        *to_ns = sum_ns < MAX_NGINX_TIME_NS ? sum_ns : MAX_NGINX_TIME_NS;
}

/* --- Upstreams -------------------------------------------------------------------------------- */

static struct nginx_server *server_add(struct nginx_site *site, const struct nginx_directive *said,
                                       const char *address)
{
    site->servers = plan_grow_array(site->servers, site->server_count, sizeof *site->servers);
    struct nginx_server *server = &site->servers[site->server_count++];
    *server = (struct nginx_server){
        .said = said, .weight = 1, .max_fails = 1, .fail_timeout_ns = 10 * SECOND_NS};
    snprintf(server->address, sizeof server->address, "%s", address);
    return server;
}

static void server_read(struct nginx_site *site, const struct nginx_directive *said)
{
    struct nginx_server *server = server_add(site, said, value_of(said));
    for (uint32_t i = 2; i < said->count; i++) {
        const char *word = said->words[i];
        if (strncmp(word, "weight=", 7) == 0)
            parse_nginx_count(site, said, word + 7, 256, &server->weight);
        else if (strncmp(word, "max_fails=", 10) == 0)
            parse_nginx_count(site, said, word + 10, 1000000, &server->max_fails);
        else if (strncmp(word, "max_conns=", 10) == 0)
            parse_nginx_count(site, said, word + 10, 1000000, &server->max_conns);
        else if (strncmp(word, "fail_timeout=", 13) == 0)
            parse_nginx_time(site, said, word + 13, &server->fail_timeout_ns);
        else if (strcmp(word, "backup") == 0)
            server->backup = true;
        else if (strcmp(word, "down") == 0)
            server->down = true;
        else
            skip_unsimulated_directive(site, said, word);
    }
}

static void upstream_read(struct nginx_site *site, struct nginx_route *route, uint32_t block_index)
{
    const struct nginx_directive *all = site->file.directives;
    for (uint32_t i = block_index + 1; i < all[block_index].end; i = all[i].end) {
        const struct nginx_directive *one = &all[i];
        if (directive_is(one, "server"))
            server_read(site, one);
        else if (directive_is(one, "least_conn"))
            route->policy = "leastconn";
        else if (directive_is(one, "ip_hash") ||
                 (directive_is(one, "hash") &&
                  import_has(value_of(one), "remote_addr|forwarded_for|real_ip")))
            route->policy =
                one->count > 2 && strcmp(one->words[2], "consistent") == 0 ? "consistent" : "hash";
        else if (directive_is(one, "sticky") ||
                 (directive_is(one, "hash") && import_has(value_of(one), "$cookie_")))
            route->policy = "cookie";
        else if (directive_is(one, "hash") || directive_is(one, "random"))
            nginx_skip_directive(site, one, one->words[0], "round robin is used instead",
                                 "대신 라운드 로빈을 사용합니다");
        else if (directive_is(one, "keepalive_timeout"))
            parse_nginx_time(site, one, value_of(one), &route->keepalive_ns);
        else if (directive_is(one, "keepalive_requests"))
            parse_nginx_count(site, one, value_of(one), 1000000000, &route->keepalive_requests);
        else if (directive_is(one, "keepalive"))
            route->keepalive = one;
        else if (!directive_is(one, "include"))
            skip_unsimulated_directive(site, one, one->words[0]);
    }
}

/* Returns the index of the upstream block, or the number of directives if there is none. */
static uint32_t upstream_find(const struct nginx_site *site, const char *name)
{
    uint32_t i = 0;
    for (; i < site->file.count; i++)
        if (directive_is(&site->file.directives[i], "upstream") &&
            strcmp(value_of(&site->file.directives[i]), name) == 0)
            break;
    return i;
}

/* --- Routes ----------------------------------------------------------------------------------- */

static const char *scheme_skip(const char *url)
{
    return strstr(url, "://") ? strstr(url, "://") + 3 : url;
}

/* Extracts the target, such as app from http://app/x. The idiom `set $to app:80; proxy_pass
 * http://$to` defers the DNS lookup, so a variable is resolved with the last `set` before it. */
static void target_read(const struct nginx_site *site, const struct nginx_directive *pass,
                        char name[NGINX_NAME])
{
    const char *url = scheme_skip(value_of(pass));
    size_t bytes = url[0] == '$' ? 1 + strcspn(url + 1, "/:$") : 0;
    for (const struct nginx_directive *set = pass; bytes > 0 && set > site->file.directives;) {
        set--;
        if (directive_is(set, "set") && set->count == 3 &&
            strncmp(set->words[1], url, bytes) == 0 && !set->words[1][bytes]) {
            url = scheme_skip(set->words[2]);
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
    route->said = pass;
    route->tcp = scope->tcp;
    route->is_root = scope->is_root;
    route->is_websocket = scope->is_websocket;
    route->connect_ns = scope->connect_ns;
    route->read_ns = scope->read_ns;
    route->tries = scope->never_retries ? 1 : scope->cures.tries;
    route->cures = scope->cures;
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
                                      const struct nginx_directive *lost,
                                      const struct nginx_directive *kept)
{
    if (lost != NULL && lost != kept)
        nginx_skip_directive(
            site, lost, lost->words[0],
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
            site, replaces ? route->said : pass, pass->words[0],
            "each upstream gets one load balancer, which uses the timeouts of another location",
            "upstream마다 로드 밸런서가 하나이므로 다른 location의 타임아웃을 적용했습니다");
    if (!differs && is_same_use && !nginx_keepalive_matches(site, route, &scope->reuse))
        note_overridden_directive(site, replaces ? route->said : pass, NULL);
    const struct nginx_cures *kept = replaces ? &scope->cures : &route->cures;
    const struct nginx_cures *lost = replaces ? &route->cures : &scope->cures;
    note_overridden_directive(site, lost->limit_req, kept->limit_req);
    note_overridden_directive(site, lost->limit_conn, kept->limit_conn);
    note_overridden_directive(site, lost->next_upstream, kept->next_upstream);
    if (replaces)
        route_set(route, pass, scope);
}

static void pass_read(struct nginx_site *site, const struct nginx_directive *pass,
                      const struct scope *scope)
{
    char name[NGINX_NAME];
    target_read(site, pass, name);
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
    uint32_t upstream = upstream_find(site, name);
    memcpy(route->name, name, sizeof name);
    route_set(route, pass, scope);
    route_set_tunnel(route, scope);
    route->keepalive_requests = DEFAULT_KEEPALIVE_REQUESTS;
    route->first = site->server_count;
    route->has_upstream_block = upstream < site->file.count;
    if (route->has_upstream_block)
        upstream_read(site, route, upstream);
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
static void set_nginx_limit(const struct nginx_site *site, const struct nginx_directive *one,
                            const struct nginx_directive *outer, const struct nginx_directive **to)
{
    if (*to == outer)
        *to = one;
    else
        nginx_skip_directive(site, one, one->words[0], "only the first limit of this type is used",
                             "같은 종류의 제한은 첫 번째만 적용합니다");
}

static void parse_limit_status(const struct nginx_site *site, const struct nginx_directive *one,
                               uint64_t *to)
{
    if (strtoull(value_of(one), NULL, 10) < 400)
        skip_unsupported_value(site, one, value_of(one));
    else
        parse_nginx_count(site, one, value_of(one), 599, to);
}

static void setting_read(struct nginx_site *site, const struct nginx_directive *one,
                         const struct nginx_cures *outer, struct scope *scope)
{
    const char *name = without_module_prefix(one), *value = value_of(one);
    if (strcmp(name, "connect_timeout") == 0) {
        parse_nginx_time(site, one, value, &scope->connect_ns);
    } else if (strcmp(name, "read_timeout") == 0 || strcmp(name, "timeout") == 0) {
        parse_nginx_time(site, one, value, &scope->read_ns);
    } else if (strcmp(name, "next_upstream_tries") == 0) {
        parse_nginx_count(site, one, value, 1000, &scope->cures.tries);
    } else if (strcmp(name, "next_upstream") == 0) {
        scope->never_retries = strcmp(value, "off") == 0;
        scope->cures.next_upstream = one;
    } else if (directive_is(one, "proxy_http_version")) {
        scope->reuse.http_version = one;
    } else if (directive_is(one, "proxy_set_header") && strcasecmp(value, "Connection") == 0) {
        scope->reuse.connection_header = one;
    } else if (directive_is(one, "proxy_set_header") && strcasecmp(value, "Upgrade") == 0) {
        scope->is_websocket = one->count > 2 && one->words[2][0];
    } else if (directive_is(one, "fastcgi_keep_conn")) {
        scope->reuse.fastcgi_keep_conn = one;
    } else if (directive_is(one, "limit_req")) {
        set_nginx_limit(site, one, outer->limit_req, &scope->cures.limit_req);
    } else if (directive_is(one, "limit_conn")) {
        set_nginx_limit(site, one, outer->limit_conn, &scope->cures.limit_conn);
    } else if (directive_is(one, "limit_req_status")) {
        parse_limit_status(site, one, &scope->cures.req_status);
    } else if (directive_is(one, "limit_conn_status")) {
        parse_limit_status(site, one, &scope->cures.conn_status);
    } else if (directive_is(one, "worker_connections")) {
        parse_nginx_count(site, one, value, 10000000, &site->connections);
    } else if (directive_is(one, "worker_processes")) {
        parse_nginx_count(site, one, strcmp(value, "auto") == 0 ? "2" : value, 1024,
                          &site->processes);
    } else if (strcmp(name, "pass") != 0 && !directive_is(one, "include") &&
               !directive_is(one, "listen") && !directive_is(one, "set") &&
               !directive_is(one, "server_name") && !directive_is(one, "limit_req_zone") &&
               !directive_is(one, "limit_conn_zone")) {
        skip_unsimulated_directive(site, one, one->words[0]);
    }
}

/* A block's settings apply to the whole block, regardless of their position in it. */
static void block_read(struct nginx_site *site, uint32_t first, uint32_t end, struct scope scope)
{
    const struct nginx_directive *all = site->file.directives;
    const struct nginx_cures outer = scope.cures;
    /* A block that sets any header inherits none. */
    for (uint32_t i = first; i < end; i = all[i].end)
        if (directive_is(&all[i], "proxy_set_header")) {
            scope.reuse.connection_header = NULL;
            scope.is_websocket = false;
        }
    for (uint32_t i = first; i < end; i = all[i].end)
        if (!all[i].is_block)
            setting_read(site, &all[i], &outer, &scope);
    for (uint32_t i = first; i < end; i = all[i].end) {
        const struct nginx_directive *one = &all[i];
        struct scope inner = scope;
        if (strcmp(without_module_prefix(one), "pass") == 0)
            pass_read(site, one, &scope);
        if (!one->is_block || directive_is(one, "upstream"))
            continue;
        if (directive_is(one, "stream"))
            inner = (struct scope){
                .connect_ns = 60 * SECOND_NS, .read_ns = 600 * SECOND_NS, .tcp = true};
        if (directive_is(one, "location"))
            inner.is_root = strcmp(value_of(one), "/") == 0;
        if (import_has_word(one->words[0], "http|stream|events|server|location|if"))
            block_read(site, i + 1, one->end, inner);
        else
            skip_unsimulated_directive(site, one, one->words[0]);
    }
}

void nginx_site_read(struct nginx_site *site)
{
    if (site->file.import->wrong > 0)
        return;
    block_read(site, 0, site->file.count,
               (struct scope){.connect_ns = 60 * SECOND_NS, .read_ns = 60 * SECOND_NS});
    for (uint32_t i = 0; i < site->file.count; i++) {
        const struct nginx_directive *one = &site->file.directives[i];
        bool passed = !directive_is(one, "upstream");
        for (uint32_t j = 0; j < site->route_count && !passed; j++)
            passed = strcmp(site->routes[j].name, value_of(one)) == 0;
        if (!passed)
            nginx_skip_directive(site, one, value_of(one), "no proxy_pass uses this upstream",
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
