/* Finds the upstreams that receive requests, and lists the directives that the import skips. */
#include <stdlib.h>
#include <string.h>

#include "lab/tools/import/formats/nginx/nginx.h"
#include "sim/nginx_conf/values.h"

#define MAX_NGINX_ROUTES    64u
#define MAX_NGINX_LOCATIONS 512u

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

void nginx_skip_value(const struct nginx_site *site, const struct nginx_directive *directive,
                      const char *value)
{
    nginx_skip_directive(site, directive, value,
                         "the simulated load balancer does not support this value",
                         "로드 밸런서가 지원하지 않는 값입니다");
}

/* --- Upstreams -------------------------------------------------------------------------------- */

static void reset_if_out_of_range(const struct nginx_site *site,
                                  const struct nginx_directive *directive, uint64_t *value,
                                  uint64_t max, uint64_t fallback)
{
    char digits[24];
    if (*value <= max)
        return;
    text_add_u64(&TEXT(digits), *value);
    nginx_skip_value(site, directive, digits);
    *value = fallback;
}

static void add_upstream_server(struct nginx_site *site, struct nginx_server server)
{
    const struct nginx_directive *directive = server.directive;
    for (uint32_t i = 2; nginx_directive_is(directive, "server") && i < directive->count; i++)
        if (!nginx_parse_server_parameter(directive->words[i], NGINX_ANY_UNITS,
                                          &(struct nginx_server){0}))
            skip_unsimulated_directive(site, directive, directive->words[i]);
    reset_if_out_of_range(site, directive, &server.weight, 256, 1);
    reset_if_out_of_range(site, directive, &server.max_fails, 1000000, 1);
    reset_if_out_of_range(site, directive, &server.max_conns, 1000000, 0);

    *ARRAY_PUSH(site->servers, site->server_count) = server;
}

static void skip_in_upstream(const struct nginx_site *site, const struct nginx_directive *upstream)
{
    bool is_used = false;
    for (uint32_t i = 0; i < site->route_count; i++)
        is_used |= site->routes[i].settings.upstream == upstream;
    if (!is_used) {
        nginx_skip_directive(site, upstream, nginx_directive_word(upstream, 1),
                             "no proxy_pass uses this upstream",
                             "이 upstream을 사용하는 proxy_pass가 없습니다");
        return;
    }

    const struct nginx_directive *directive = NULL;
    while ((directive = nginx_conf_next(&site->file.conf, upstream, directive, NULL))) {
        const char *name = directive->words[0];
        if (nginx_directive_policy(directive))
            continue;
        if (word_listed(name, "hash random"))
            nginx_skip_directive(site, directive, name, "round robin is used instead",
                                 "대신 라운드 로빈을 사용합니다");
        else if (!word_listed(name,
                              "server keepalive keepalive_timeout keepalive_requests include"))
            skip_unsimulated_directive(site, directive, name);
    }
}

/* --- Routes ----------------------------------------------------------------------------------- */

static bool is_in_root_location(const struct nginx_directive *directive)
{
    while (directive && !nginx_directive_is(directive, "location"))
        directive = directive->parent;
    return strcmp(nginx_directive_word(directive, 1), "/") == 0;
}

static void add_nginx_route(struct nginx_site *site, const struct nginx_settings *settings)
{
    struct nginx_route route = {
        .settings = *settings, .first = site->server_count, .location = site->location_count};
    struct nginx_server server = {0};
    for (; nginx_conf_next_server(&site->file.conf, settings, &server); route.count++)
        add_upstream_server(site, server);
    *ARRAY_PUSH(site->routes, site->route_count) = route;
}

/* A balancer has one set of settings for requests.  They come from `location /`, or else from the
 * first location that is not for WebSockets. */
static void add_nginx_location(struct nginx_site *site, uint32_t route_index,
                               const struct nginx_settings *settings)
{
    const struct nginx_location location = {
        .pass = settings->pass,
        .route = route_index,
        .is_root = is_in_root_location(settings->pass),
        .is_websocket = nginx_pass_handshake(&site->file.conf, settings->pass).has_upgrade};
    *ARRAY_PUSH(site->locations, site->location_count) = location;

    struct nginx_route *route = &site->routes[route_index];
    const struct nginx_location *current = &site->locations[route->location];
    if (current->is_root)
        return;
    if (location.is_root || (current->is_websocket && !location.is_websocket)) {
        route->settings = *settings;
        route->location = site->location_count - 1;
    }
}

static void read_pass_directive(struct nginx_site *site, const struct nginx_directive *pass)
{
    if (site->pass_count++ >= MAX_NGINX_LOCATIONS) {
        nginx_skip_directive(site, pass, pass->words[0], "at most 512 locations are imported",
                             "location은 최대 512개만 가져옵니다");
        return;
    }

    struct nginx_settings settings;
    nginx_conf_settings(&site->file.conf, pass, &settings);
    if (strchr(settings.target, '$') || !settings.target[0]) {
        nginx_skip_directive(site, pass, pass->words[0],
                             "choosing the server with a variable is not simulated",
                             "변수로 서버를 선택하는 설정은 시뮬레이션하지 않습니다");
        return;
    }

    uint32_t i = 0;
    while (i < site->route_count &&
           !nginx_same_name(site->routes[i].settings.target, settings.target))
        i++;
    if (i == MAX_NGINX_ROUTES) {
        nginx_skip_directive(site, pass, settings.target, "at most 64 upstreams are imported",
                             "upstream은 최대 64개만 가져옵니다");
        return;
    }
    if (i == site->route_count)
        add_nginx_route(site, &settings);
    add_nginx_location(site, i, &settings);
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

static void note_overridden_location(const struct nginx_site *site,
                                     const struct nginx_location *location, uint64_t tunnel_ns)
{
    const struct nginx_conf *conf = &site->file.conf;
    const struct nginx_route *route = &site->routes[location->route];
    const struct nginx_directive *pass = location->pass, *effective = route->settings.pass;
    struct nginx_settings own;
    nginx_conf_settings(conf, pass, &own);

    const bool keeps_timeout = own.read_ns == route->settings.read_ns ||
                               (location->is_websocket && own.read_ns == tunnel_ns);
    const bool is_same_use =
        location->is_websocket == site->locations[route->location].is_websocket;
    if (!keeps_timeout || own.connect_ns != route->settings.connect_ns)
        nginx_skip_directive(
            site, pass, pass->words[0],
            "each upstream gets one load balancer, which uses the timeouts of another location",
            "upstream마다 로드 밸런서가 하나이므로 다른 location의 타임아웃을 적용했습니다");
    else if (is_same_use && own.reuse != route->settings.reuse)
        note_overridden_directive(site, pass, effective);

    note_overridden_directive(site, nginx_conf_find(conf, pass->parent, "limit_req"),
                              nginx_conf_find(conf, effective->parent, "limit_req"));
    note_overridden_directive(site, nginx_conf_find(conf, pass->parent, "limit_conn"),
                              nginx_conf_find(conf, effective->parent, "limit_conn"));
    note_overridden_directive(site, nginx_conf_find_for_pass(conf, pass, "next_upstream"),
                              nginx_conf_find_for_pass(conf, effective, "next_upstream"));
}

void nginx_note_overridden_locations(const struct nginx_site *site, const struct nginx_route *route,
                                     uint64_t tunnel_ns)
{
    for (uint32_t i = 0; i < site->location_count; i++)
        if (&site->routes[site->locations[i].route] == route)
            note_overridden_location(site, &site->locations[i], tunnel_ns);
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

static bool block_has_pass(const struct nginx_conf *conf, const struct nginx_directive *block)
{
    for (const struct nginx_directive *inner = block + 1; inner < conf->directives + block->end;
         inner++)
        if (strcmp(without_module_prefix(inner), "pass") == 0)
            return true;
    return false;
}

/* Whether the directive can redirect, refuse or answer a request that the model proxies. */
static bool may_change_result(const struct nginx_conf *conf,
                              const struct nginx_directive *directive)
{
    const struct nginx_directive *block = directive->parent;
    while (nginx_directive_is(block, "if"))
        block = block->parent;

    return block &&
           word_listed(directive->words[0],
                       "rewrite return deny auth_basic auth_request internal limit_except "
                       "try_files proxy_cache proxy_method proxy_intercept_errors "
                       "proxy_pass_request_headers proxy_next_upstream_timeout") &&
           block_has_pass(conf, block);
}

static void skip_decisive_directive(const struct nginx_site *site,
                                    const struct nginx_directive *directive)
{
    nginx_skip_directive(site, directive, directive->words[0],
                         "not simulated, but it can change the result",
                         "시뮬레이션하지 않지만 결과를 바꿀 수 있음");
}

static void skip_unless_imported(const struct nginx_site *site,
                                 const struct nginx_directive *directive)
{
    static const struct {
        const char *name;
        uint64_t max;
    } counts[] = {{"next_upstream_tries", NGINX_MAX_TRIES},
                  {"worker_connections", NGINX_MAX_CONNECTIONS},
                  {"worker_processes", NGINX_MAX_WORKERS},
                  {"worker_rlimit_nofile", NGINX_MAX_COUNT}};
    const char *name = without_module_prefix(directive),
               *value = nginx_directive_word(directive, 1);
    uint64_t number;
    if (!name[0])
        name = directive->words[0];

    for (size_t i = 0; i < sizeof counts / sizeof *counts; i++) {
        if (strcmp(name, counts[i].name) != 0)
            continue;
        if (strcmp(value, "auto") != 0 &&
            (!nginx_parse_number(value, &number) || number > counts[i].max))
            nginx_skip_value(site, directive, value);
        return;
    }
    if (word_listed(
            name,
            "connect_timeout read_timeout timeout keepalive_timeout worker_shutdown_timeout")) {
        if (!nginx_parse_time(value, NGINX_ANY_UNITS, &number))
            nginx_skip_value(site, directive, value);
        return;
    }

    if (nginx_directive_is_evaluated(directive))
        return;
    if (may_change_result(&site->file.conf, directive)) {
        skip_decisive_directive(site, directive);
        return;
    }
    if (!word_listed(name, "next_upstream http_version keep_conn buffering include listen set "
                           "server_name upstream "
                           "limit_req limit_req_zone limit_req_status limit_conn limit_conn_zone "
                           "limit_conn_status"))
        skip_unsimulated_directive(site, directive, directive->words[0]);
}

static void read_nginx_block(struct nginx_site *site, const struct nginx_directive *block)
{
    const struct nginx_directive *directive = NULL;
    while ((directive = nginx_conf_next(&site->file.conf, block, directive, NULL))) {
        const char *path;
        if (nginx_directive_is(directive, "location") &&
            nginx_parse_location(directive, &path) == NGINX_REGEX &&
            !nginx_regex_is_supported(directive))
            skip_decisive_directive(site, directive);

        if (strcmp(without_module_prefix(directive), "pass") == 0)
            read_pass_directive(site, directive);
        else if (directive->is_block &&
                 word_listed(directive->words[0], "http stream events server location if"))
            read_nginx_block(site, directive);
        else
            skip_unless_imported(site, directive);
    }
}

void nginx_site_read(struct nginx_site *site)
{
    const struct nginx_conf *conf = &site->file.conf;
    nginx_file_check(&site->file);
    if (site->file.import->error_count > 0)
        return;

    read_nginx_block(site, NULL);
    for (uint32_t i = 0; i < conf->count; i++)
        if (nginx_directive_is(&conf->directives[i], "upstream"))
            skip_in_upstream(site, &conf->directives[i]);
}

struct nginx_site *nginx_site_open(struct import *import, struct plan *plan)
{
    struct nginx_site *site = array_extend(NULL, 0, sizeof *site);
    nginx_file_init(&site->file, import, plan);
    return site;
}

void nginx_site_close(struct nginx_site *site)
{
    if (!site)
        return;
    nginx_file_free(&site->file);
    free(site->servers);
    free(site->routes);
    free(site->locations);
    free(site);
}
