/*
 * Computes the settings that apply to a proxy_pass.  The defaults are those of
 * ngx_http_upstream_module, ngx_http_proxy_module and ngx_stream_proxy_module.
 */
#include <string.h>

#include "sim/engine/value.h"
#include "sim/nginx_conf/reader.h"

static uint64_t number_or_default(const struct nginx_directive *directive, uint64_t number)
{
    nginx_parse_number(nginx_directive_word(directive, 1), &number);
    return number;
}

static uint64_t time_or_default(const struct nginx_directive *directive, uint64_t default_s)
{
    uint64_t ns = default_s * SECOND_NS;
    nginx_parse_time(nginx_directive_word(directive, 1), NGINX_ANY_UNITS, &ns);
    return ns;
}

const struct nginx_directive *nginx_conf_find_for_pass(const struct nginx_conf *conf,
                                                       const struct nginx_directive *pass,
                                                       const char *suffix)
{
    char name[NGINX_NAME];
    if (!pass)
        return NULL;
    text_printf(&TEXT(name), "%.*s_%s", (int)strcspn(pass->words[0], "_"), pass->words[0], suffix);
    return nginx_conf_find(conf, pass->parent, name);
}

static void read_worker_settings(const struct nginx_conf *conf, struct nginx_settings *settings)
{
    const struct nginx_directive *processes = nginx_conf_next(conf, NULL, NULL, "worker_processes");
    const struct nginx_directive *events = nginx_conf_next(conf, NULL, NULL, "events");
    if (strcmp(nginx_directive_word(processes, 1), "auto") != 0)
        settings->worker_processes = number_or_default(processes, 1);
    settings->worker_connections =
        number_or_default(nginx_conf_next(conf, events, NULL, "worker_connections"), 512);
    settings->worker_shutdown_ns =
        time_or_default(nginx_conf_next(conf, NULL, NULL, "worker_shutdown_timeout"), 0);
    settings->worker_rlimit_nofile =
        number_or_default(nginx_conf_next(conf, NULL, NULL, "worker_rlimit_nofile"), 0);
}

/* Several lines in one block add up. */
static void read_next_upstream(const struct nginx_conf *conf, struct nginx_settings *settings)
{
    const struct nginx_directive *line =
        nginx_conf_find_for_pass(conf, settings->pass, "next_upstream");
    struct text text = TEXT(settings->next_upstream);
    if (!line)
        text_add(&text, "error timeout");

    for (; line; line = nginx_conf_next(conf, line->parent, line, line->words[0]))
        for (uint32_t i = 1; i < line->count; i++) {
            char word[NGINX_NAME];
            text_add_lower(&TEXT_CLEARED(word), line->words[i]);
            /* `updating` concerns only a cache. */
            if (strcmp(word, "updating") != 0 && !word_listed(word, text.at))
                text_printf(&text, "%s%s", text.used > 0 ? " " : "", word);
        }
    if (text.used == 0)
        text_add(&text, "off");
    settings->next_upstream_tries =
        number_or_default(nginx_conf_find_for_pass(conf, settings->pass, "next_upstream_tries"), 0);
}

const char *nginx_directive_policy(const struct nginx_directive *directive)
{
    const char *key =
        nginx_directive_is(directive, "hash") ? nginx_directive_word(directive, 1) : "";
    if (nginx_directive_is(directive, "least_conn"))
        return "leastconn";
    if (nginx_directive_is(directive, "ip_hash"))
        return "hash";
    if (strstr(key, "remote_addr") || strstr(key, "forwarded_for") || strstr(key, "real_ip"))
        return strcmp(nginx_directive_word(directive, 2), "consistent") == 0 ? "consistent"
                                                                             : "hash";
    if (nginx_directive_is(directive, "sticky") || strstr(key, "$cookie_"))
        return "cookie";
    return NULL;
}

static void read_upstream_settings(const struct nginx_conf *conf, struct nginx_settings *settings)
{
    const struct nginx_directive *directive = NULL;
    if (conf->has_default_keepalive)
        settings->keepalive = 32;

    while ((directive = nginx_conf_next(conf, settings->upstream, directive, NULL))) {
        if (nginx_directive_is(directive, "keepalive"))
            settings->keepalive = number_or_default(directive, 0);
        else if (nginx_directive_is(directive, "keepalive_timeout"))
            settings->keepalive_ns = time_or_default(directive, 60);
        else if (nginx_directive_is(directive, "keepalive_requests"))
            settings->keepalive_requests = number_or_default(directive, 1000);
        else if (nginx_directive_policy(directive))
            settings->policy = nginx_directive_policy(directive);

        /* The cache wraps the method that precedes it, so a later method replaces both. */
        if (!conf->has_default_keepalive &&
            word_listed(directive->words[0], "least_conn ip_hash hash random"))
            settings->keepalive = 0;
    }
}

/* Returns what makes the backend close the connection after its response. */
static enum nginx_reuse_obstacle read_request_obstacle(const struct nginx_conf *conf,
                                                       struct nginx_settings *settings)
{
    const struct nginx_directive *pass = settings->pass;
    const struct nginx_directive *keep_conn = nginx_conf_find_for_pass(conf, pass, "keep_conn");
    if (nginx_directive_is(pass, "grpc_pass") ||
        (nginx_directive_is(pass, "fastcgi_pass") &&
         nginx_same_name(nginx_directive_word(keep_conn, 1), "on")))
        return NGINX_OBSTACLE_NONE;
    if (!nginx_directive_is(pass, "proxy_pass"))
        return NGINX_OBSTACLE_HEADER;

    const struct nginx_header browser = {"Connection", "keep-alive"};
    const struct nginx_request request = {.path = "/", .headers = &browser, .header_count = 1};
    struct nginx_forwarded forwarded;
    nginx_conf_forward(conf, pass, &request, &forwarded);
    settings->is_http_1_0 = !forwarded.is_http_1_1;

    if (nginx_header_has_token(&forwarded.connection, "close"))
        return NGINX_OBSTACLE_HEADER;
    if (settings->is_http_1_0 && !nginx_header_has_token(&forwarded.connection, "keep-alive"))
        return NGINX_OBSTACLE_VERSION;
    return NGINX_OBSTACLE_NONE;
}

static void read_reuse(const struct nginx_conf *conf, struct nginx_settings *settings)
{
    settings->obstacle = read_request_obstacle(conf, settings);
    if (settings->obstacle != NGINX_OBSTACLE_NONE) {
        settings->reuse = NGINX_CLOSED_BY_SERVER;
        return;
    }
    if (settings->keepalive != 0)
        return;

    settings->reuse = NGINX_CLOSED_BY_NGINX;
    settings->obstacle = NGINX_OBSTACLE_POOL;
    if (settings->upstream &&
        number_or_default(nginx_conf_next(conf, settings->upstream, NULL, "keepalive"), 0) != 0)
        settings->obstacle = NGINX_OBSTACLE_ORDER;
}

void nginx_settings_assume_chunked(struct nginx_settings *settings)
{
    if (!settings->is_http_1_0 || settings->reuse == NGINX_CLOSED_BY_SERVER)
        return;
    settings->reuse = NGINX_CLOSED_BY_SERVER;
    settings->obstacle = NGINX_OBSTACLE_VERSION;
}

void nginx_conf_settings(const struct nginx_conf *conf, const struct nginx_directive *pass,
                         struct nginx_settings *settings)
{
    const struct nginx_directive *block =
        pass ? pass->parent : nginx_conf_next(conf, NULL, NULL, "http");
    *settings = (struct nginx_settings){
        .pass = pass,
        .is_stream = nginx_is_in_stream(pass),
        .is_buffered = !nginx_same_name(
            nginx_directive_word(nginx_conf_find_for_pass(conf, pass, "buffering"), 1), "off"),
        .client_keepalive_ns =
            time_or_default(nginx_conf_find(conf, block, "keepalive_timeout"), 75),
        .connect_ns = time_or_default(nginx_conf_find_for_pass(conf, pass, "connect_timeout"), 60),
        .read_ns = time_or_default(nginx_conf_find_for_pass(conf, pass, "read_timeout"), 60),
        .send_ns = time_or_default(nginx_conf_find_for_pass(conf, pass, "send_timeout"), 60),
        .keepalive_ns = 60 * SECOND_NS,
        .keepalive_requests = 1000,
    };
    const struct nginx_directive *stream_timeout = nginx_conf_find_for_pass(conf, pass, "timeout");
    if (settings->is_stream || stream_timeout)
        settings->read_ns = time_or_default(stream_timeout, 600);
    read_worker_settings(conf, settings);
    read_next_upstream(conf, settings);

    if (pass) {
        nginx_conf_target(conf, pass, settings->target);
        settings->upstream = nginx_conf_upstream(conf, settings->target);
    }
    if (settings->upstream)
        read_upstream_settings(conf, settings);
    read_reuse(conf, settings);
}

bool nginx_conf_next_server(const struct nginx_conf *conf, const struct nginx_settings *settings,
                            struct nginx_server *server)
{
    const struct nginx_directive *directive = settings->pass;
    const char *text = settings->target;
    if (settings->upstream) {
        directive = nginx_conf_next(conf, settings->upstream, server->directive, "server");
        text = nginx_directive_word(directive, 1);
    }
    if (!directive || directive == server->directive)
        return false;

    struct nginx_address address;
    nginx_parse_address(text, &address);
    *server = (struct nginx_server){.directive = directive,
                                    .port = address.port,
                                    .weight = 1,
                                    .max_fails = 1,
                                    .fail_timeout_ns = 10 * SECOND_NS};
    text_add(&TEXT(server->address), text);
    text_add(&TEXT(server->host), address.host);
    for (uint32_t i = 2; settings->upstream && i < directive->count; i++)
        nginx_parse_server_parameter(directive->words[i], NGINX_ANY_UNITS, server);
    return true;
}
