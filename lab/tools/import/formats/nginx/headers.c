/* Decides which location takes a WebSocket handshake, and writes the headers that it forwards. */
#include <string.h>

#include "lab/base/words/words.h"
#include "lab/tools/import/common/project.h"
#include "lab/tools/import/formats/nginx/nginx.h"
#include "sim/balancer/forwarding.h"
#include "sim/nginx_conf/values.h"

/* The location with the highest rank takes the handshakes. */
enum handshake_rank {
    HANDSHAKE_ELSEWHERE,
    HANDSHAKE_ONLY_CANDIDATE, /* It forwards Upgrade, but for another path. */
    HANDSHAKE_BLOCKED,        /* The path selects it, but it drops Upgrade. */
    HANDSHAKE_MOVED,          /* The path selects it, but it forwards another path. */
    HANDSHAKE_UNDECIDED,      /* It may take the path, and may forward Upgrade. */
    HANDSHAKE_POSSIBLE_ROOT,
    HANDSHAKE_POSSIBLE,
    HANDSHAKE_SELECTED
};

static const struct nginx_directive *enclosing_nginx_block(const struct nginx_directive *directive,
                                                           const char *name)
{
    while (directive && !nginx_directive_is(directive, name))
        directive = directive->parent;
    return directive;
}

/* Whether a file that was not imported could set the location's headers. */
static bool may_include_headers(const struct nginx_conf *conf, const struct nginx_directive *pass)
{
    for (const struct nginx_directive *block = pass->parent; block; block = block->parent) {
        const struct nginx_directive *include = NULL;
        while ((include = nginx_conf_next(conf, block, include, "include")))
            if (include->is_missing &&
                !import_has(include->words[1], "letsencrypt|sites-enabled|conf.d/*"))
                return true;
        if (nginx_conf_next(conf, block, NULL, "proxy_set_header"))
            break;
    }
    return false;
}

static struct nginx_forwarded forward_browser_handshake(const struct nginx_conf *conf,
                                                        const struct nginx_directive *pass)
{
    const struct nginx_header headers[] = {
        {"Host", "site.example"}, {"Upgrade", "websocket"}, {"Connection", "Upgrade"}};
    const struct nginx_request request = {
        .path = "/", .headers = headers, .header_count = 3, .port = 80};
    struct nginx_forwarded forwarded;
    nginx_conf_forward(conf, pass, &request, &forwarded);
    forwarded.is_uncertain |= may_include_headers(conf, pass);
    return forwarded;
}

struct nginx_handshake nginx_pass_handshake(const struct nginx_conf *conf,
                                            const struct nginx_directive *pass)
{
    if (enclosing_nginx_block(pass, "stream"))
        return (struct nginx_handshake){.pass = pass, .has_upgrade = true, .has_connection = true};
    if (!nginx_directive_is(pass, "proxy_pass"))
        return (struct nginx_handshake){.pass = pass, .is_uncertain = true};

    const struct forwarding forwarding = forwarding_of_conf(conf, NULL, pass, "/");
    struct nginx_handshake handshake = {.pass = pass,
                                        .has_upgrade = forwarding.ws_upgrade,
                                        .has_connection = forwarding.ws_connection};
    if (!handshake.has_upgrade || !handshake.has_connection)
        handshake.is_uncertain = forward_browser_handshake(conf, pass).is_uncertain;
    return handshake;
}

/* Whether the location has a regular expression, or the browser's path differs from the app's. */
static bool may_take_any_path(const struct nginx_conf *conf, const struct nginx_directive *pass)
{
    const char *prefix, *uri = strstr(nginx_directive_word(pass, 1), "://");
    if (!nginx_directive_is(pass->parent, "location") ||
        nginx_conf_find(conf, pass->parent, "rewrite"))
        return true;
    const enum nginx_match match = nginx_parse_location(pass->parent, &prefix);
    if (match != NGINX_PREFIX && match != NGINX_EXACT)
        return true;

    if (uri)
        uri = strchr(uri + 3, '/');
    return uri && strcmp(uri, prefix) != 0;
}

/* Ranks a location that the endpoint's own path selects, and that forwards Upgrade. */
static enum handshake_rank rank_selected_location(const struct nginx_conf *conf,
                                                  const struct nginx_directive *pass,
                                                  const char *path)
{
    const struct forwarding forwarding = forwarding_of_conf(conf, NULL, pass, path);
    if (strcmp(forwarding.ws_path, path) == 0 || nginx_conf_find(conf, pass->parent, "rewrite"))
        return HANDSHAKE_SELECTED;

    /* With `location /api/` and `proxy_pass http://app/`, browsers may connect to /api/ws. */
    const char *prefix;
    nginx_parse_location(pass->parent, &prefix);
    const size_t bytes = strlen(prefix), rest_bytes = strlen(path) - bytes;
    if (bytes > 0 && prefix[bytes - 1] == '/' &&
        strncmp(forwarding.ws_path, path, strlen(forwarding.ws_path) - rest_bytes) == 0)
        return HANDSHAKE_POSSIBLE;
    return HANDSHAKE_MOVED;
}

static enum handshake_rank rank_for_handshake(const struct nginx_conf *conf,
                                              const struct nginx_location *location,
                                              const char *path)
{
    const struct nginx_directive *pass = location->pass;
    bool is_possible = !path[0] || may_take_any_path(conf, pass);
    if (path[0] && pass->parent &&
        nginx_conf_select_location(conf, enclosing_nginx_block(pass, "server"), path) ==
            pass->parent) {
        if (!nginx_location_redirects(pass->parent, path))
            return location->is_websocket ? rank_selected_location(conf, pass, path)
                                          : HANDSHAKE_BLOCKED;
        is_possible = true; /* The client may add the slash. */
    }

    if (!is_possible)
        return location->is_websocket ? HANDSHAKE_ONLY_CANDIDATE : HANDSHAKE_ELSEWHERE;
    if (location->is_websocket)
        return location->is_root ? HANDSHAKE_POSSIBLE_ROOT : HANDSHAKE_POSSIBLE;
    if (nginx_pass_handshake(conf, pass).is_uncertain)
        return HANDSHAKE_UNDECIDED;
    return HANDSHAKE_ELSEWHERE;
}

/* WebSockets often have their own upstream block for the same servers. */
static bool routes_share_server(const struct nginx_site *site, const struct nginx_route *a,
                                const struct nginx_route *b)
{
    if (b->count == 0 || a->settings.is_stream != b->settings.is_stream)
        return false;
    for (uint32_t i = 0; i < a->count; i++)
        if (strcmp(site->servers[a->first + i].address, site->servers[b->first].address) == 0)
            return true;
    return false;
}

struct nginx_handshake nginx_site_handshake(const struct nginx_site *site,
                                            const struct nginx_route *route, const char *path)
{
    const struct nginx_directive *pass = route->settings.pass;
    enum handshake_rank best = HANDSHAKE_ELSEWHERE;
    bool is_best_own = true; /* The route's own location wins a tie. */
    for (uint32_t i = 0; i < site->location_count && !route->settings.is_stream; i++) {
        const struct nginx_location *location = &site->locations[i];
        if (!routes_share_server(site, route, &site->routes[location->route]))
            continue;
        const enum handshake_rank rank = rank_for_handshake(&site->file.conf, location, path);
        const bool is_own = &site->routes[location->route] == route;
        if (rank > best || (rank == best && is_own && !is_best_own)) {
            is_best_own = is_own;
            best = rank;
            pass = location->pass;
        }
    }

    struct nginx_handshake handshake = nginx_pass_handshake(&site->file.conf, pass);
    handshake.is_moved = best == HANDSHAKE_MOVED;
    if (path[0] && best != HANDSHAKE_SELECTED && best != HANDSHAKE_ELSEWHERE && !handshake.is_moved)
        handshake.is_uncertain |= handshake.has_upgrade && handshake.has_connection;
    return handshake;
}

enum forwarded_host nginx_pass_host(const struct nginx_conf *conf,
                                    const struct nginx_directive *pass, enum forwarded_host host,
                                    const struct nginx_app *app)
{
    const struct nginx_forwarded sent = forward_browser_handshake(conf, pass);
    if (host == FORWARDED_HOST_CLIENT || sent.is_uncertain)
        return FORWARDED_HOST_CLIENT;

    /* A fixed Host is the browser's if it names this server. */
    const struct nginx_directive *names =
        nginx_conf_next(conf, enclosing_nginx_block(pass, "server"), NULL, "server_name");
    for (uint32_t i = 1; host == FORWARDED_HOST_OTHER && names && i < names->count; i++)
        if (nginx_same_name(names->words[i], sent.host.value))
            return FORWARDED_HOST_CLIENT;

    /* Other servers accept names that Tomcat rejects. */
    if (host == FORWARDED_HOST_INVALID && (app->is_spring || sent.host.count != 1))
        return FORWARDED_HOST_INVALID;
    return FORWARDED_HOST_OTHER;
}

static void write_forwarded_host(FILE *to, const char *parameter, const struct nginx_site *site,
                                 const struct nginx_directive *pass, enum forwarded_host host,
                                 const struct nginx_app *app)
{
    host = nginx_pass_host(&site->file.conf, pass, host, app);
    if (host == FORWARDED_HOST_OTHER)
        fprintf(to, " %s=other", parameter);
    if (host != FORWARDED_HOST_INVALID)
        return;

    /* A review would lose all of its findings if no request succeeded. */
    struct import *import = site->file.import;
    if (import->project)
        import_note(import,
                    tr(import->language,
                       "nginx forwards a Host header that Tomcat rejects with 400 (%s:%u), which "
                       "the model ignores. Use `proxy_set_header Host $host;` exactly once.",
                       "nginx가 전달하는 Host 헤더는 Tomcat이 400으로 거절하지만(%s:%u) 모델에는 "
                       "반영하지 않았습니다. `proxy_set_header Host $host;`를 한 번만 적으세요."),
                    path_base(pass->file), pass->line);
    else
        fprintf(to, " %s=invalid", parameter);
}

/* These causes have no parameter of their own, so one with the same result stands for each. */
static void write_rejection(FILE *to, const struct nginx_site *site,
                            const struct nginx_route *route, const struct nginx_app *app)
{
    static const char *const settings[] = {[REJECTION_PATH] = "locations=http",
                                           [REJECTION_SCHEME] = "ws_host=other",
                                           [REJECTION_KEY] = "ws_upgrade=no"};
    const struct nginx_rejection rejection = nginx_find_rejection(site, route, app);
    struct import *import = site->file.import;
    if (!settings[rejection.cause])
        return;

    fprintf(to, " %s", settings[rejection.cause]);
    import_assume(import,
                  tr(import->language, "%s makes WebSocket handshakes fail, because %s (%s:%u).",
                     "%s 설정으로 WebSocket 핸드셰이크의 실패를 재현합니다. 원인: %s(%s:%u)."),
                  settings[rejection.cause], rejection.description, path_base(rejection.pass->file),
                  rejection.pass->line);
}

void nginx_write_headers(FILE *to, const struct nginx_site *site, const struct nginx_route *route,
                         const struct nginx_app *app)
{
    const struct nginx_conf *conf = &site->file.conf;
    const struct nginx_directive *pass = route->settings.pass;
    if (route->settings.is_stream || !nginx_directive_is(pass, "proxy_pass"))
        return;

    const struct nginx_handshake handshake = nginx_site_handshake(site, route, app->ws_path);
    const struct forwarding forwarding = forwarding_of_conf(conf, pass, handshake.pass, "/");
    write_forwarded_host(to, "http_host", site, pass, forwarding.http_host, app);
    if (handshake.is_uncertain) {
        import_assume_setting(site->file.import, "ws_upgrade", "%s",
                              tr(site->file.import->language,
                                 "ws_upgrade=: the files do not show whether nginx forwards "
                                 "WebSocket handshakes, so the model forwards them.",
                                 "ws_upgrade=: 파일만으로는 nginx가 WebSocket 핸드셰이크를 "
                                 "전달하는지 알 수 없어 전달한다고 가정합니다."));
        return;
    }

    write_forwarded_host(to, "ws_host", site, handshake.pass, forwarding.ws_host, app);
    if (!handshake.has_upgrade)
        fputs(" ws_upgrade=no", to);
    if (!handshake.has_connection)
        fputs(" ws_connection=no", to);
    write_rejection(to, site, route, app);
}
