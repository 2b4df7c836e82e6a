/* Finds out whether a Spring app rejects the requests or handshakes that nginx forwards to it. */
#include <string.h>

#include "lab/base/words/words.h"
#include "lab/tools/import/formats/nginx/nginx.h"
#include "sim/nginx_conf/values.h"

static const struct words rejection_descriptions[] = {
    [REJECTION_HOST] = {{"the forwarded Host is repeated or has an underscore",
                         "전달되는 Host가 중복되거나 밑줄을 포함함"}},
    [REJECTION_HANDSHAKE_HOST] = {{"the handshake's Host is repeated or has an underscore",
                                   "핸드셰이크의 Host가 중복되거나 밑줄을 포함함"}},
    [REJECTION_PATH] = {{"the path in proxy_pass replaces that of the WebSocket endpoint",
                         "proxy_pass의 경로가 WebSocket 엔드포인트의 경로를 대체함"}},
    [REJECTION_ORIGIN] = {{"the browser's Host is not forwarded, so it differs from Origin",
                           "브라우저의 Host를 전달하지 않아 Origin과 다름"}},
    [REJECTION_SCHEME] = {{"the browser's Origin is https, but the app sees http",
                           "브라우저의 Origin은 https이지만 앱은 http로 인식함"}},
    [REJECTION_KEY] = {
        {"a Sec-WebSocket header is removed or changed", "Sec-WebSocket 헤더를 지우거나 바꿈"}}};

static bool pass_ends_tls(const struct nginx_conf *conf, const struct nginx_directive *pass)
{
    const struct nginx_directive *server = pass, *listen = NULL;
    while (server && !nginx_directive_is(server, "server"))
        server = server->parent;
    if (!server || !str_after_prefix(nginx_directive_word(pass, 1), "http://"))
        return false;

    while ((listen = nginx_conf_next(conf, server, listen, "listen")))
        for (uint32_t i = 2; i < listen->count; i++)
            if (strcmp(listen->words[i], "ssl") == 0)
                return true;
    return false;
}

static void rejection_check_scheme(struct nginx_rejection *rejection, const struct nginx_conf *conf,
                                   const struct nginx_app *app)
{
    const struct nginx_header origin = {"Origin", "https://site.example"};
    const struct nginx_request request = {
        .path = "/", .headers = &origin, .header_count = 1, .port = 443, .is_https = true};
    struct nginx_forwarded sent;
    nginx_conf_forward(conf, rejection->pass, &request, &sent);

    const bool has_proto = nginx_same_name(sent.proto.value, "https");
    if (!str_after_prefix(sent.origin.value, "https://") ||
        (has_proto && app->reads_forwarded_proto))
        return;

    /* A filter in the app's own code may read the header. */
    rejection->cause = REJECTION_SCHEME;
    rejection->is_uncertain = has_proto || sent.is_uncertain;
}

static struct nginx_rejection find_handshake_rejection(const struct nginx_site *site,
                                                       const struct nginx_route *route,
                                                       const struct nginx_app *app)
{
    const struct nginx_conf *conf = &site->file.conf;
    const struct nginx_handshake handshake = nginx_site_handshake(site, route, app->ws_path);
    struct nginx_rejection rejection = {.pass = handshake.pass};
    if (handshake.is_uncertain || !handshake.has_upgrade || !handshake.has_connection)
        return rejection;

    const struct forwarding forwarding = forwarding_of_conf(conf, NULL, handshake.pass, "/");
    const enum forwarded_host host = nginx_pass_host(conf, handshake.pass, forwarding.ws_host, app);
    if (host == FORWARDED_HOST_INVALID)
        rejection.cause = REJECTION_HANDSHAKE_HOST;
    else if (handshake.is_moved)
        rejection.cause = REJECTION_PATH;
    else if (host == FORWARDED_HOST_OTHER && !app->allows_other_origins)
        rejection.cause = REJECTION_ORIGIN;
    else if ((forwarding.ws_flags & (HEAD_NO_KEY | HEAD_NO_VERSION)) != 0)
        rejection.cause = REJECTION_KEY;
    else if (!app->allows_other_origins && pass_ends_tls(conf, handshake.pass))
        rejection_check_scheme(&rejection, conf, app);
    return rejection;
}

struct nginx_rejection nginx_find_rejection(const struct nginx_site *site,
                                            const struct nginx_route *route,
                                            const struct nginx_app *app)
{
    const struct nginx_conf *conf = &site->file.conf;
    struct nginx_rejection rejection = {.pass = route->settings.pass};
    if (!app->is_spring || route->settings.is_stream ||
        !nginx_directive_is(rejection.pass, "proxy_pass"))
        return rejection;

    const struct forwarding forwarding = forwarding_of_conf(conf, rejection.pass, NULL, "/");
    if (nginx_pass_host(conf, rejection.pass, forwarding.http_host, app) == FORWARDED_HOST_INVALID)
        rejection.cause = REJECTION_HOST;
    else if (app->is_chat)
        rejection = find_handshake_rejection(site, route, app);

    rejection.description = rejection_descriptions[rejection.cause].in[site->file.import->language];
    return rejection;
}
