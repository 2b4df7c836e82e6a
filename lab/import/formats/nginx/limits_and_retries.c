/* Converts nginx's limits and proxy_next_upstream to balancer parameters. */
#include <stdlib.h>
#include <string.h>

#include "lab/import/formats/nginx/nginx.h"
#include "sim/balancer/nginx.h"

#define ARGUMENTS_BYTES 200

static void skip_unsupported_limit(const struct nginx_site *site,
                                   const struct nginx_directive *directive)
{
    nginx_skip_directive(site, directive, directive->words[0],
                         "the simulated load balancer does not support this value",
                         "로드 밸런서가 지원하지 않는 값입니다");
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
    for (uint32_t i = 0; name != NULL && i < site->file.count; i++) {
        const struct nginx_directive *candidate = &site->file.directives[i];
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

static void write_nginx_limits(FILE *to, const struct nginx_site *site,
                               const struct nginx_limits *limits)
{
    const struct nginx_directive *requests = write_limit_req(to, site, limits->limit_req);
    const struct nginx_directive *directive = limits->limit_conn, *zone = NULL;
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
    if (limits->req_status != 0)
        plan_write_setting(to, "limit_req_status", limits->req_status, UNIT_COUNT);
    if (limits->conn_status != 0)
        plan_write_setting(to, "limit_conn_status", limits->conn_status, UNIT_COUNT);
}

static void write_next_upstream(FILE *to, const struct nginx_site *site,
                                const struct nginx_limits *limits)
{
    char arguments[ARGUMENTS_BYTES];
    struct text text = TEXT_CLEARED(arguments);
    uint32_t cases = 0;
    bool fits = limits->next_upstream && append_arguments(&text, limits->next_upstream) &&
                next_upstream_parse(arguments, &cases) && cases != 0;
    if (limits->next_upstream && !fits)
        skip_unsupported_limit(site, limits->next_upstream);
    fprintf(to, " proxy_next_upstream=\"%s\"", fits ? arguments : "error timeout");
    if (limits->tries != 0)
        plan_write_setting(to, "proxy_next_upstream_tries", limits->tries, UNIT_COUNT);
}

void nginx_write_limits_and_retries(FILE *to, const struct nginx_site *site,
                                    const struct nginx_route *route)
{
    /* In `stream`, only a failed connect is retried, which retries= already covers. */
    if (!route->tcp)
        write_next_upstream(to, site, &route->limits);
    write_nginx_limits(to, site, &route->limits);
    plan_write_setting(to, "worker_connections", site->connections > 4 ? site->connections : 4,
                       UNIT_COUNT);
    if (site->processes > 1)
        plan_write_setting(to, "worker_processes", site->processes, UNIT_COUNT);
}
