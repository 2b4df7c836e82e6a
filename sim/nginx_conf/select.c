/* Selects the server block and the location that handle a request. */
#include <string.h>

#include "sim/nginx_conf/reader.h"

/* A server with a higher rank wins.  A wildcard's length is added to its rank. */
enum server_rank {
    SERVER_NOT_LISTENING,
    SERVER_LISTENING,
    SERVER_IS_DEFAULT,
    SERVER_TRAILING_WILDCARD,
    SERVER_LEADING_WILDCARD = 2 * NGINX_NAME,
    SERVER_EXACT_NAME = 4 * NGINX_NAME
};

uint32_t nginx_conf_listen_address(const struct nginx_conf *conf,
                                   const struct nginx_directive *listen, struct text *address)
{
    struct nginx_address parsed;
    if (nginx_parse_listen(nginx_directive_word(listen, 1), &parsed) || parsed.host[0] == '[')
        return 0;

    if (nginx_same_name(parsed.host, "localhost"))
        text_add(address, "127.0.0.1");
    else if (conf->resolve && !nginx_is_numeric_host(parsed.host))
        conf->resolve(conf->user, parsed.host, address);
    else
        text_add(address, parsed.host);
    return parsed.port;
}

/* Only the `listen` lines for the address `bound` count, or all of them if it is NULL. */
static size_t rank_by_port(const struct nginx_conf *conf, const struct nginx_directive *server,
                           uint32_t port, const char *bound)
{
    const struct nginx_directive *listen = nginx_conf_next(conf, server, NULL, "listen");
    size_t rank = SERVER_NOT_LISTENING;
    if (!listen && port == 80 && (!bound || strcmp(bound, NGINX_ANY_ADDRESS) == 0))
        return SERVER_LISTENING;

    for (; listen; listen = nginx_conf_next(conf, server, listen, "listen")) {
        char address[NGINX_NAME];
        const uint32_t own_port = nginx_conf_listen_address(conf, listen, &TEXT_CLEARED(address));
        if (own_port == 0 || own_port != port || (bound && strcmp(bound, address) != 0))
            continue;
        if (nginx_is_default_listen(listen))
            return SERVER_IS_DEFAULT;
        rank = SERVER_LISTENING;
    }
    return rank;
}

static size_t rank_by_name(const char *name, const char *host)
{
    if (nginx_same_name(name + (name[0] == '.'), host))
        return SERVER_EXACT_NAME;

    name += name[0] == '*';
    const size_t bytes = strlen(name), host_bytes = strlen(host);
    if (bytes == 0 || bytes > host_bytes)
        return SERVER_LISTENING;
    if (name[0] == '.' && nginx_same_name(name, host + host_bytes - bytes))
        return SERVER_LEADING_WILDCARD + bytes;
    if (name[bytes - 1] == '*' && strncmp(name, host, bytes - 1) == 0)
        return SERVER_TRAILING_WILDCARD + bytes;
    return SERVER_LISTENING;
}

/* nginx ignores all of ".example.com" after "example.com", because the two names conflict. Only the
 * host's suffixes matter, so `is_claimed` has an entry for each length. */
static bool claim_server_name(const char *name, const char *host, bool is_claimed[NGINX_NAME])
{
    name += name[0] == '.';
    const size_t bytes = strlen(name), host_bytes = strlen(host);
    if (bytes > host_bytes || !nginx_same_name(name, host + host_bytes - bytes))
        return true;

    const bool was_free = !is_claimed[bytes];
    is_claimed[bytes] = true;
    return was_free;
}

const struct nginx_directive *nginx_conf_select_bound(const struct nginx_conf *conf,
                                                      const struct nginx_request *request,
                                                      const char *bound)
{
    const struct nginx_directive *http = nginx_conf_next(conf, NULL, NULL, "http");
    const struct nginx_directive *server = NULL, *best = NULL;
    size_t best_rank = SERVER_NOT_LISTENING;
    bool is_claimed[NGINX_NAME] = {false};
    char host[NGINX_NAME];
    nginx_request_host(request, &TEXT_CLEARED(host));

    while ((server = nginx_conf_next(conf, http, server, "server"))) {
        size_t rank = rank_by_port(conf, server, request->port, bound);
        if (rank == SERVER_NOT_LISTENING)
            continue;
        const struct nginx_directive *names = NULL;
        while ((names = nginx_conf_next(conf, server, names, "server_name")))
            for (uint32_t i = 1; i < names->count; i++)
                if (claim_server_name(names->words[i], host, is_claimed) &&
                    rank_by_name(names->words[i], host) > rank)
                    rank = rank_by_name(names->words[i], host);
        if (rank > best_rank) {
            best = server;
            best_rank = rank;
        }
    }
    return best;
}

/* The servers that name the request's own address hide those that listen on all addresses. */
const struct nginx_directive *nginx_conf_select_server(const struct nginx_conf *conf,
                                                       const struct nginx_request *request)
{
    const struct nginx_directive *server =
        nginx_conf_select_bound(conf, request, request->local_addr);
    if (!server && request->local_addr)
        server = nginx_conf_select_bound(conf, request, NGINX_ANY_ADDRESS);
    return server;
}

static const struct nginx_directive *select_prefix_location(const struct nginx_conf *conf,
                                                            const struct nginx_directive *server,
                                                            const char *path)
{
    const size_t path_bytes = strcspn(path, "?");
    const struct nginx_directive *location = NULL, *best = NULL, *redirect = NULL;
    size_t best_bytes = 0;
    while ((location = nginx_conf_next(conf, server, location, "location"))) {
        const char *prefix;
        const enum nginx_match match = nginx_parse_location(location, &prefix);
        const size_t bytes = strlen(prefix);
        if (match != NGINX_EXACT && match != NGINX_PREFIX)
            continue;
        if (bytes == path_bytes + 1 && prefix[path_bytes] == '/' &&
            strncmp(path, prefix, path_bytes) == 0 &&
            nginx_conf_next(conf, location, NULL, "proxy_pass"))
            redirect = location;
        if (bytes > path_bytes || strncmp(path, prefix, bytes) != 0)
            continue;
        if (match == NGINX_EXACT && bytes == path_bytes)
            return location;
        if (match == NGINX_PREFIX && (!best || bytes > best_bytes)) {
            best = location;
            best_bytes = bytes;
        }
    }

    if (redirect && best_bytes < path_bytes)
        return redirect;
    return best;
}

static enum nginx_match location_match(const struct nginx_directive *location)
{
    const char *path;
    return nginx_parse_location(location, &path);
}

/* Follows ngx_http_core_find_location: the first regular expression that matches beats the longest
 * prefix, unless that has ^~. */
const struct nginx_directive *nginx_conf_select_location(const struct nginx_conf *conf,
                                                         const struct nginx_directive *server,
                                                         const char *path)
{
    const struct nginx_directive *best = select_prefix_location(conf, server, path);
    const bool skips_regexes = str_after_prefix(nginx_directive_word(best, 1), "^~") != NULL;
    if (best && location_match(best) == NGINX_PREFIX && !nginx_location_redirects(best, path)) {
        const struct nginx_directive *nested = nginx_conf_select_location(conf, best, path);
        if (nested)
            best = nested;
    }
    if (!conf->matches || skips_regexes ||
        (best && (location_match(best) != NGINX_PREFIX || nginx_location_redirects(best, path))))
        return best;

    const struct nginx_directive *location = NULL;
    while ((location = nginx_conf_next(conf, server, location, "location")))
        if (location_match(location) == NGINX_REGEX && conf->matches(location, path))
            return location;
    return best;
}

bool nginx_location_redirects(const struct nginx_directive *location, const char *path)
{
    const char *prefix;
    return nginx_parse_location(location, &prefix) != NGINX_REGEX &&
           strlen(prefix) > strcspn(path, "?");
}

const struct nginx_directive *nginx_conf_select_pass(const struct nginx_conf *conf,
                                                     const struct nginx_request *request)
{
    const struct nginx_directive *server = nginx_conf_select_server(conf, request);
    if (!server)
        return NULL;
    const struct nginx_directive *location =
        nginx_conf_select_location(conf, server, request->path);
    if (!location || nginx_location_redirects(location, request->path))
        return NULL;

    /* try_files runs before the proxy, and no request names a file on the simulated host. */
    if (nginx_conf_find(conf, location, "try_files"))
        return NULL;
    return nginx_conf_find(conf, location, "proxy_pass");
}

void nginx_conf_missing_file(const struct nginx_conf *conf, const struct nginx_request *request,
                             struct text *file)
{
    const struct nginx_directive *block = nginx_conf_select_server(conf, request);
    if (!block)
        return;
    const struct nginx_directive *location = nginx_conf_select_location(conf, block, request->path);
    if (location && nginx_location_redirects(location, request->path))
        return;
    if (location)
        block = location;

    const struct nginx_directive *logs = nginx_conf_find(conf, block, "log_not_found");
    if (nginx_conf_find(conf, block, "try_files") ||
        nginx_same_name(nginx_directive_word(logs, 1), "off"))
        return;

    const char *root = nginx_directive_word(nginx_conf_find(conf, block, "root"), 1);
    if (root[0] != '/')
        text_add(file, "/usr/share/nginx/");
    if (!root[0])
        root = "html";
    text_add_bytes(file, root, strlen(root) - (root[strlen(root) - 1] == '/'));
    text_add_bytes(file, request->path, strcspn(request->path, "?"));
}
