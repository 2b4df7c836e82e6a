/* See forwarding.h. */
#include "sim/balancer/forwarding.h"

#include <string.h>

#include "sim/balancer/balancer_state.h"
#include "sim/balancer/nginx_parameters.h"
#include "sim/net/shell_request.h"
#include "sim/net/tcp/tcp_tell.h"
#include "sim/net/ws.h"
#include "sim/nginx_conf/nginx_conf.h"

#define BROWSER_HOST      "site.example"
#define HEAD_HEADERS      6
#define DEFLATE_EXTENSION "permessage-deflate"

static const struct request_head browser_request = {.host = BROWSER_HOST,
                                                    .connection = "keep-alive"};
static const struct request_head browser_handshake = {.host = BROWSER_HOST,
                                                      .origin = "http://" BROWSER_HOST,
                                                      .upgrade = "websocket",
                                                      .connection = "Upgrade"};

/* --- By the configuration --------------------------------------------------------------------- */

static struct nginx_request forwarding_request(const char *path, const struct request_head *head,
                                               struct nginx_header headers[HEAD_HEADERS])
{
    const char *key = head->lacks_key ? "" : "dGhlIHNhbXBsZSBub25jZQ==";
    const char *version = head->lacks_version ? "" : "13";
    const struct nginx_header all[HEAD_HEADERS] = {
        {"Host", head->host},       {"Origin", head->origin},
        {"Upgrade", head->upgrade}, {"Connection", head->connection},
        {"Sec-WebSocket-Key", key}, {"Sec-WebSocket-Version", version}};
    struct nginx_request request = {.path = path, .headers = headers, .port = 80};
    for (unsigned i = 0; i < HEAD_HEADERS; i++)
        if (all[i].value[0] != 0)
            headers[request.header_count++] = all[i];
    return request;
}

const struct nginx_directive *forwarding_select_pass(const struct nginx_conf *conf,
                                                     const char *address, const char *path)
{
    struct nginx_header headers[HEAD_HEADERS];
    struct nginx_request request = forwarding_request(path, &browser_request, headers);
    request.local_addr = address;
    return nginx_conf_select_pass(conf, &request);
}

void forwarding_missing_file(const struct nginx_conf *conf, const char *address, const char *path,
                             struct text *file)
{
    struct nginx_header headers[HEAD_HEADERS];
    struct nginx_request request = forwarding_request(path, &browser_request, headers);
    request.local_addr = address;
    nginx_conf_missing_file(conf, &request, file);
}

static struct request_head forwarding_evaluate(const struct nginx_conf *conf,
                                               const struct nginx_directive *pass, const char *path,
                                               const struct request_head *head, struct text *target)
{
    if (pass == NULL)
        return *head;

    struct nginx_header headers[HEAD_HEADERS];
    const struct nginx_request request = forwarding_request(path, head, headers);
    struct nginx_forwarded sent;
    nginx_conf_forward(conf, pass, &request, &sent);

    /* Spring reads only the first of several Upgrade lines. */
    if (sent.upgrade.count > 1)
        sent.upgrade.value[strcspn(sent.upgrade.value, ",")] = 0;

    struct request_head result = {.lacks_key = sent.key.count == 0,
                                  .lacks_version = strcmp(sent.version.value, "13") != 0};
    text_add(target, sent.path);
    text_add(&TEXT(result.host), sent.host.value);
    text_add(&TEXT(result.origin), sent.origin.value);
    text_add(&TEXT(result.upgrade), sent.upgrade.value);
    text_add(&TEXT(result.connection), sent.connection.value);
    /* Tomcat also rejects an underscore, which an upstream's name may have. */
    result.has_invalid_host = head->has_invalid_host || sent.host.count > 1 ||
                              (sent.host.count == 0 && sent.is_http_1_1) ||
                              strchr(result.host, '_') != NULL;
    return result;
}

static bool forwarding_drops_deflate(const struct nginx_conf *conf,
                                     const struct nginx_directive *pass, const char *path)
{
    struct nginx_header headers[HEAD_HEADERS + 1];
    struct nginx_request request = forwarding_request(path, &browser_handshake, headers);
    headers[request.header_count++] =
        (struct nginx_header){"Sec-WebSocket-Extensions", DEFLATE_EXTENSION};

    struct nginx_forwarded sent;
    nginx_conf_forward(conf, pass, &request, &sent);
    return strstr(sent.extensions.value, DEFLATE_EXTENSION) == NULL;
}

static enum forwarded_host forwarding_classify_host(const struct request_head *head)
{
    if (head->has_invalid_host)
        return FORWARDED_HOST_INVALID;
    if ((request_head_flags(head) & HEAD_CROSS_ORIGIN) != 0)
        return FORWARDED_HOST_OTHER;
    return FORWARDED_HOST_CLIENT;
}

static bool forwarding_is_path(const char *target, const char *path)
{
    const size_t bytes = strcspn(target, "?");
    return bytes == strlen(path) && strncmp(target, path, bytes) == 0;
}

/* A simulated app has its pages at / and its WebSocket endpoint, and nothing else. */
static uint16_t forwarding_classify_path(const char *target, const char *path)
{
    if (target[0] == 0 || forwarding_is_path(target, path))
        return 0;
    if (forwarding_is_path(target, "/"))
        return HEAD_PAGE_PATH;
    return HEAD_UNKNOWN_PATH;
}

struct forwarding forwarding_of_conf(const struct nginx_conf *conf,
                                     const struct nginx_directive *http_pass,
                                     const struct nginx_directive *ws_pass, const char *ws_path)
{
    struct forwarding result = {0};
    const struct request_head handshake =
        forwarding_evaluate(conf, ws_pass, ws_path, &browser_handshake, &TEXT(result.ws_path));
    const uint16_t flags = request_head_flags(&handshake);

    /* An ordinary request has no Origin, so its Host is compared with that of the page. */
    struct request_head request =
        forwarding_evaluate(conf, http_pass, "/", &browser_request, &TEXT(result.http_path));
    text_add(&TEXT(request.origin), browser_handshake.origin);

    result.ws_upgrade = (flags & HEAD_NO_UPGRADE) == 0;
    result.ws_connection = (flags & HEAD_NO_CONNECTION) == 0;
    result.ws_host = forwarding_classify_host(&handshake);
    result.http_host = forwarding_classify_host(&request);
    result.http_flags = forwarding_classify_path(result.http_path, "/");
    result.ws_flags = forwarding_classify_path(result.ws_path, ws_path) |
                      (flags & (HEAD_NO_KEY | HEAD_NO_VERSION));
    if (ws_pass == NULL)
        result.locations |= LOCATION_NO_WS;
    else
        result.drops_deflate = forwarding_drops_deflate(conf, ws_pass, ws_path);
    if (http_pass == NULL)
        result.locations |= LOCATION_NO_HTTP;
    return result;
}

struct forwarding_host {
    const struct world *world;
    uint32_t machine;
};

static void forwarding_resolve(void *user, const char *name, struct text *address)
{
    const struct forwarding_host *host = user;
    nginx_parameters_resolve(host->world, host->machine, name, address);
}

static bool forwarding_rewrite_by_conf(const struct world *world, uint32_t id, uint32_t address,
                                       const char *path, struct request_head *head,
                                       struct text *target)
{
    const char *loaded = string_at(world, balancer_of(world, id)->loaded_conf);
    struct forwarding_host host = {world, component_at(world, id)->machine};
    uint64_t storage[NGINX_STORAGE_BYTES / sizeof(uint64_t)];
    struct nginx_conf conf = {.storage = storage,
                              .storage_bytes = sizeof storage,
                              .resolve = forwarding_resolve,
                              .user = &host};
    nginx_conf_add_file(&conf, "", loaded, strlen(loaded));
    if (!nginx_conf_check(&conf))
        return false;

    char local_addr[16];
    struct nginx_header headers[HEAD_HEADERS];
    struct nginx_request request = forwarding_request(path, head, headers);
    text_add_ip(&TEXT(local_addr), address);
    request.local_addr = local_addr;

    const struct nginx_directive *pass = nginx_conf_select_pass(&conf, &request);
    if (pass == NULL)
        nginx_conf_missing_file(&conf, &request, target);
    *head = forwarding_evaluate(&conf, pass, path, head, target);
    return pass != NULL;
}

/* --- By the parameters ------------------------------------------------------------------------ */

const char *forwarding_ws_path(const struct world *world, uint32_t id)
{
    const char *names = parameter_text(world, id, BALANCER_TO);
    char name[NAME_BYTES];
    while (text_list_next(&names, name, sizeof name)) {
        const uint32_t server = component_find(world, name);
        if (server != 0)
            return parameter_text_by_name(world, server, "ws_path");
    }
    return "/ws";
}

bool forwarding_rewrite_message(const struct world *world, uint32_t id, struct message *request)
{
    const uint64_t missing = parameter_get(world, id, BALANCER_LOCATIONS);
    if (request->type != WS_UPGRADE) {
        request->flags |= (uint16_t)balancer_of(world, id)->page.flags;
        if (parameter_get(world, id, BALANCER_HTTP_HOST) == FORWARDED_HOST_INVALID)
            request->flags |= HEAD_INVALID_HOST;
        return (missing & LOCATION_NO_HTTP) == 0;
    }

    static const uint16_t host_flags[] = {[FORWARDED_HOST_OTHER] = HEAD_CROSS_ORIGIN,
                                          [FORWARDED_HOST_INVALID] = HEAD_INVALID_HOST};
    request->flags |= host_flags[parameter_get(world, id, BALANCER_WS_HOST)];
    request->flags |= (uint16_t)balancer_of(world, id)->handshake.flags;
    if (parameter_get(world, id, BALANCER_WS_UPGRADE) == 0)
        request->flags |= HEAD_NO_UPGRADE;
    if (parameter_get(world, id, BALANCER_WS_CONNECTION) == 0)
        request->flags |= HEAD_NO_CONNECTION;
    if (balancer_of(world, id)->handshake.drops_deflate && (request->flags & WS_FLAG_DEFLATE)) {
        request->flags &= (uint16_t)~WS_FLAG_DEFLATE;
        request->bytes -= (uint32_t)strlen(WS_DEFLATE_OFFER);
    }
    return (missing & LOCATION_NO_WS) == 0;
}

COLD bool forwarding_rewrite_text(const struct world *world, uint32_t id,
                                  struct shell_request *curl)
{
    const char *path = curl->typed.path;
    struct request_head *head = &curl->forwarded.head;
    struct text *target = &TEXT_CLEARED(curl->forwarded.path);
    *head = curl->typed.head;

    uint32_t address = tcp_address(world, component_at(world, id)->machine);
    if (curl->uses_loopback)
        address = TCP_LOOPBACK;
    if (balancer_of(world, id)->loaded_conf != 0)
        return forwarding_rewrite_by_conf(world, id, address, path, head, target);

    const char *ws_path = forwarding_ws_path(world, id);
    struct message request = {.type = HTTP_REQUEST};
    if (strncmp(path, ws_path, strlen(ws_path)) == 0)
        request.type = WS_UPGRADE;
    const bool has_location = forwarding_rewrite_message(world, id, &request);

    if ((request.flags & HEAD_INVALID_HOST) != 0)
        head->has_invalid_host = true;
    if ((request.flags & HEAD_CROSS_ORIGIN) != 0)
        text_add(&TEXT(head->host), "app");
    if ((request.flags & HEAD_NO_UPGRADE) != 0)
        head->upgrade[0] = 0;
    if ((request.flags & HEAD_NO_CONNECTION) != 0)
        text_add(&TEXT(head->connection), "close");
    if (has_location)
        text_add(target, path);
    return has_location;
}
