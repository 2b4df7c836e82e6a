/*
 * Decides whether nginx reuses its backend connections.  That needs both a connection cache in the
 * upstream block and requests that let the backend keep the connection open.  Both are defaults
 * since 1.29.7, but a proxy_pass without an upstream block never has a cache.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/base/words/words.h"
#include "lab/import/formats/nginx/nginx.h"
#include "sim/engine/ascii.h"

enum connection_outcome {
    CONNECTION_REUSED,
    CONNECTION_CLOSED_BY_SERVER,
    CONNECTION_CLOSED_BY_NGINX
};

void nginx_version_read(struct nginx_site *site, const char *image)
{
    static const unsigned long first_with_keepalive[] = {1, 29, 7};
    const char *name = strrchr(image, '/') ? strrchr(image, '/') + 1 : image;
    const char *at = name + strcspn(name, ":@");
    /* A tag such as `alpine`, `1` or `1.29` stands for the newest release that it matches. */
    site->has_default_keepalive = !import_has(name, "openresty");
    if (strncmp(at, ":1.", 3) != 0)
        return;
    site->is_version_known = site->has_default_keepalive = true;
    for (size_t i = 0; i < 3 && (*at == ':' || *at == '.') && ascii_is_digit(at[1]); i++) {
        char *end;
        const unsigned long number = strtoul(at + 1, &end, 10);
        if (number != first_with_keepalive[i]) {
            site->has_default_keepalive = number > first_with_keepalive[i];
            return;
        }
        at = end;
    }
}

static const char *last_argument(const struct nginx_directive *directive)
{
    return directive->words[directive->count - 1];
}

/* Resolves a variable such as $connection_upgrade for a request that has no Upgrade header. */
static const char *resolve_mapped_value(const struct nginx_file *file, const char *value)
{
    const struct nginx_directive *directives = file->directives;
    for (uint32_t i = 0; i < file->count; i++) {
        if (strcmp(directives[i].words[0], "map") != 0 ||
            strcmp(last_argument(&directives[i]), value) != 0)
            continue;
        const char *fallback = "";
        for (uint32_t j = i + 1; j < directives[i].end; j++) {
            if (directives[j].words[0][0] == 0)
                return last_argument(&directives[j]);
            if (strcmp(directives[j].words[0], "default") == 0)
                fallback = last_argument(&directives[j]);
        }
        return fallback;
    }
    /* If the variable's map is in a file that was not imported, assume the map from nginx's
     * WebSocket guide. */
    return strcmp(value, "$connection_upgrade") == 0 ? "close" : value;
}

static bool requests_are_persistent(const struct nginx_site *site, const struct nginx_route *route,
                                    bool has_default_keepalive)
{
    const struct nginx_reuse *reuse = &route->reuse;
    const char *pass = route->directive->words[0];
    if (strcmp(pass, "fastcgi_pass") == 0)
        return reuse->fastcgi_keep_conn &&
               strcmp(last_argument(reuse->fastcgi_keep_conn), "on") == 0;
    if (strcmp(pass, "proxy_pass") != 0)
        return strcmp(pass, "grpc_pass") == 0;
    const char *header = has_default_keepalive ? "" : "close";
    if (reuse->connection_header)
        header = resolve_mapped_value(&site->file, last_argument(reuse->connection_header));
    if (import_has_word(header, "close"))
        return false;
    if (import_has(header, "keep-alive|$http_connection"))
        return true;
    return reuse->http_version ? strcmp(last_argument(reuse->http_version), "1.0") != 0
                               : has_default_keepalive;
}

static bool has_connection_cache(const struct nginx_route *route, bool has_default_keepalive)
{
    if (route->keepalive)
        return strtoul(route->keepalive->words[route->keepalive->count > 1], NULL, 10) != 0;
    return route->has_upstream_block && has_default_keepalive;
}

static enum connection_outcome connection_outcome_of(const struct nginx_site *site,
                                                     const struct nginx_route *route,
                                                     bool has_default_keepalive)
{
    if (!requests_are_persistent(site, route, has_default_keepalive))
        return CONNECTION_CLOSED_BY_SERVER;
    return has_connection_cache(route, has_default_keepalive) ? CONNECTION_REUSED
                                                              : CONNECTION_CLOSED_BY_NGINX;
}

bool nginx_keepalive_matches(const struct nginx_site *site, const struct nginx_route *route,
                             const struct nginx_reuse *reuse)
{
    struct nginx_route other = *route;
    other.reuse = *reuse;
    return connection_outcome_of(site, route, site->has_default_keepalive) ==
           connection_outcome_of(site, &other, site->has_default_keepalive);
}

static const char *reason_for_no_reuse(const struct nginx_site *site,
                                       const struct nginx_route *route)
{
    const enum language language = site->file.import->language;
    if (!route->has_upstream_block)
        return tr(language, "there is no upstream block", "upstream 블록이 없어");
    if (!has_connection_cache(route, site->has_default_keepalive))
        return tr(language, "the upstream block does not enable keepalive",
                  "upstream 블록에 keepalive가 켜져 있지 않아");
    if (strcmp(route->directive->words[0], "proxy_pass") == 0)
        return tr(language, "nginx sends HTTP/1.0 or Connection: close",
                  "nginx가 HTTP/1.0이나 Connection: close로 요청하므로");
    return tr(language, "the backend closes it after the response",
              "백엔드가 응답 후 커넥션을 닫으므로");
}

void nginx_keepalive_explain(FILE *to, const struct nginx_site *site,
                             const struct nginx_route *route, const char *balancer)
{
    struct import *import = site->file.import;
    if (route->tcp)
        return;
    const enum connection_outcome outcome =
        connection_outcome_of(site, route, site->has_default_keepalive);
    if (outcome != CONNECTION_REUSED)
        fprintf(to,
                tr(import->language, "# %s: each request opens a backend connection, because %s\n",
                   "# %s: %s 요청마다 백엔드 커넥션을 새로 엽니다.\n"),
                balancer, reason_for_no_reuse(site, route));
    if (site->is_version_known ||
        outcome == connection_outcome_of(site, route, !site->has_default_keepalive))
        return;
    import_assume_setting(
        import, "keepalive",
        tr(import->language,
           "keepalive=: the files name no nginx version, so backend connections follow the "
           "defaults %s.",
           "keepalive=: 파일에 nginx 버전이 없어 백엔드 커넥션에 %s 버전의 기본값을 적용합니다."),
        site->has_default_keepalive ? tr(import->language, "since 1.29.7", "1.29.7 이상")
                                    : tr(import->language, "before 1.29.7", "1.29.7 미만"));
}

void nginx_write_keepalive(FILE *to, const struct nginx_site *site, const struct nginx_route *route)
{
    if (route->tcp)
        return;
    switch (connection_outcome_of(site, route, site->has_default_keepalive)) {
    case CONNECTION_REUSED:
        plan_write_setting(to, "keepalive_timeout",
                           route->keepalive_ns ? route->keepalive_ns : 60 * SECOND_NS,
                           UNIT_DURATION);
        plan_write_setting(to, "keepalive_requests",
                           route->keepalive_requests ? route->keepalive_requests : 1, UNIT_COUNT);
        break;
    case CONNECTION_CLOSED_BY_SERVER:
        fputs(" keepalive=no", to);
        break;
    case CONNECTION_CLOSED_BY_NGINX:
        fputs(" keepalive=no close=balancer", to);
        break;
    }
}
