/* Converts nginx's limits and proxy_next_upstream to balancer parameters. */
#include <stdlib.h>
#include <string.h>

#include "lab/tools/import/formats/nginx/nginx.h"
#include "sim/balancer/nginx.h"
#include "sim/engine/minmax.h"
#include "sim/nginx_conf/values.h"

#define ARGUMENTS_BYTES 200

static void skip_unsupported_limit(const struct nginx_site *site,
                                   const struct nginx_directive *directive)
{
    nginx_skip_value(site, directive, directive->words[0]);
}

/* Returns the rest of the first argument that starts with `prefix`, or NULL. */
static const char *word_after(const struct nginx_directive *directive, const char *prefix)
{
    for (uint32_t i = 1; i < directive->count; i++)
        if (strncmp(directive->words[i], prefix, strlen(prefix)) == 0)
            return directive->words[i] + strlen(prefix);
    return NULL;
}

/* Appends the directive's arguments. Returns false if they do not fit or cannot be written in
 * quotes. */
static bool append_arguments(struct text *text, const struct nginx_directive *directive)
{
    for (uint32_t i = 1; i < directive->count; i++) {
        text_add(text, text->used != 0 ? " " : "");
        text_add(text, directive->words[i]);
    }
    return !text->cut && !strpbrk(text->at, "\"\\\r\n");
}

/* Returns a limit's limit_req_zone or limit_conn_zone. If it is missing or unsupported, records
 * a remark and returns NULL. */
static const struct nginx_directive *find_zone(const struct nginx_site *site,
                                               const struct nginx_directive *limit,
                                               const char *kind, const char *name)
{
    for (uint32_t i = 0; name != NULL && i < site->file.conf.count; i++) {
        const struct nginx_directive *candidate = &site->file.conf.directives[i];
        const char *zone =
            strcmp(candidate->words[0], kind) == 0 ? word_after(candidate, "zone=") : NULL;
        if (!zone || strcspn(zone, ":") != strlen(name) || strncmp(zone, name, strlen(name)) != 0)
            continue;
        if (import_has(candidate->words[1], "remote_addr|forwarded_for|real_ip|$server_|$host") ||
            !strchr(candidate->words[1], '$'))
            return candidate;
        nginx_skip_directive(site, limit, limit->words[0],
                             "only per-address and global limits are supported",
                             "주소별 제한과 전체 제한만 지원합니다");
        return NULL;
    }
    nginx_skip_directive(site, limit, limit->words[0], "the zone is not defined in these files",
                         "해당 zone의 정의를 찾지 못했습니다");
    return NULL;
}

static bool is_by_address(const struct nginx_directive *zone)
{
    return zone != NULL && import_has(zone->words[1], "remote_addr|forwarded_for|real_ip");
}

/* Writes limit_req and returns its zone, or returns NULL if nothing was written. */
static const struct nginx_directive *write_limit_req(FILE *to, const struct nginx_site *site,
                                                     const struct nginx_directive *directive)
{
    const struct nginx_directive *zone =
        directive ? find_zone(site, directive, "limit_req_zone", word_after(directive, "zone="))
                  : NULL;
    if (zone == NULL)
        return NULL;
    const char *rate = word_after(zone, "rate=");
    char arguments[ARGUMENTS_BYTES];
    struct text text = TEXT(arguments);
    struct limit_req limit;
    text_printf(&text, "rate=%s", rate ? rate : "1r/s");
    if (!append_arguments(&text, directive) || !limit_req_parse(arguments, &limit)) {
        skip_unsupported_limit(site, directive);
        return NULL;
    }
    fprintf(to, " limit_req=\"%s\"", arguments);
    return zone;
}

static const struct nginx_directive *find_first_limit(const struct nginx_site *site,
                                                      const struct nginx_directive *block,
                                                      const char *name)
{
    const struct nginx_directive *first = nginx_conf_find(&site->file.conf, block, name),
                                 *other = first;
    while (other && (other = nginx_conf_next(&site->file.conf, other->parent, other, name)))
        nginx_skip_directive(site, other, name, "only the first limit of this type is used",
                             "같은 종류의 제한은 첫 번째만 적용합니다");
    return first;
}

static void write_limit_status(FILE *to, const struct nginx_site *site,
                               const struct nginx_directive *block, const char *name)
{
    const struct nginx_directive *directive = nginx_conf_find(&site->file.conf, block, name);
    const char *value = nginx_directive_word(directive, 1);
    uint64_t status;
    if (nginx_parse_number(value, &status) && status >= 400 && status <= 599)
        plan_write_setting(to, name, status, UNIT_COUNT);
    else if (directive)
        nginx_skip_value(site, directive, value);
}

static void write_nginx_limits(FILE *to, const struct nginx_site *site,
                               const struct nginx_directive *block)
{
    const struct nginx_directive *requests =
        write_limit_req(to, site, find_first_limit(site, block, "limit_req"));
    const struct nginx_directive *directive = find_first_limit(site, block, "limit_conn"),
                                 *zone = NULL;
    uint64_t max_connections =
        directive && directive->count == 3 ? strtoull(directive->words[2], NULL, 10) : 0;
    if (directive && (max_connections == 0 || max_connections > UINT16_MAX))
        skip_unsupported_limit(site, directive);
    else if (directive)
        zone = find_zone(site, directive, "limit_conn_zone", directive->words[1]);
    if (zone && requests && is_by_address(zone) != is_by_address(requests))
        nginx_skip_directive(
            site, directive, "limit_conn",
            "a load balancer has only one limit key, so the key of limit_req is used",
            "로드 밸런서는 제한 키를 하나만 지원하므로 limit_req의 키를 사용합니다");
    else if (zone)
        plan_write_setting(to, "limit_conn", max_connections, UNIT_COUNT);
    if (is_by_address(requests ? requests : zone))
        fputs(" limit_key=binary_remote_addr", to);
    write_limit_status(to, site, block, "limit_req_status");
    write_limit_status(to, site, block, "limit_conn_status");
}

static void write_next_upstream(FILE *to, const struct nginx_site *site,
                                const struct nginx_settings *settings)
{
    const char *arguments = settings->next_upstream;
    uint32_t cases;
    if (!next_upstream_parse(arguments, &cases) || cases == 0) {
        skip_unsupported_limit(
            site, nginx_conf_find_for_pass(&site->file.conf, settings->pass, "next_upstream"));
        arguments = "error timeout";
    }
    if (strcmp(arguments, "error timeout") != 0)
        fprintf(to, " proxy_next_upstream=\"%s\"", arguments);
    if (settings->next_upstream_tries != 0)
        plan_write_setting(to, "proxy_next_upstream_tries",
                           min_u64(settings->next_upstream_tries, NGINX_MAX_TRIES), UNIT_COUNT);
}

static void write_worker_limits(FILE *to, const struct nginx_settings *settings)
{
    plan_write_setting(to, "worker_connections",
                       min_u64(max_u64(settings->worker_connections, 4), NGINX_MAX_CONNECTIONS),
                       UNIT_COUNT);
    if (settings->worker_processes != 0)
        plan_write_setting(to, "worker_processes",
                           min_u64(settings->worker_processes, NGINX_MAX_WORKERS), UNIT_COUNT);
    if (settings->worker_rlimit_nofile != 0)
        plan_write_setting(to, "worker_rlimit_nofile",
                           min_u64(settings->worker_rlimit_nofile, NGINX_MAX_COUNT), UNIT_COUNT);
    if (settings->worker_shutdown_ns != 0)
        plan_write_setting(to, "worker_shutdown_timeout", settings->worker_shutdown_ns,
                           UNIT_DURATION);
}

static bool handshake_skips_limit(const struct nginx_conf *conf, const struct nginx_route *route,
                                  const struct nginx_directive *handshake_pass, const char *name)
{
    return nginx_conf_find(conf, route->settings.pass->parent, name) &&
           !nginx_conf_find(conf, handshake_pass->parent, name);
}

static void write_handshake_limits(FILE *to, const struct nginx_conf *conf,
                                   const struct nginx_route *route,
                                   const struct nginx_directive *handshake_pass)
{
    const bool skips_requests = handshake_skips_limit(conf, route, handshake_pass, "limit_req");
    const bool skips_connections = handshake_skips_limit(conf, route, handshake_pass, "limit_conn");
    if (skips_requests && nginx_conf_find(conf, handshake_pass->parent, "limit_conn"))
        fputs(" ws_limits=limit_conn", to);
    else if (skips_connections && nginx_conf_find(conf, handshake_pass->parent, "limit_req"))
        fputs(" ws_limits=limit_req", to);
    else if (skips_requests || skips_connections)
        fputs(" ws_limits=none", to);
}

void nginx_write_limits_and_retries(FILE *to, const struct nginx_site *site,
                                    const struct nginx_route *route,
                                    const struct nginx_directive *handshake_pass)
{
    /* In `stream`, only a failed connect is retried, which retries= already covers. */
    if (!route->settings.is_stream)
        write_next_upstream(to, site, &route->settings);
    write_nginx_limits(to, site, route->settings.pass->parent);
    write_handshake_limits(to, &site->file.conf, route, handshake_pass);
    write_worker_limits(to, &route->settings);
}
