/* Computes the path and the headers that a proxy_pass sends for one request. */
#include <string.h>

#include "sim/engine/ascii.h"
#include "sim/nginx_conf/reader.h"

#define NGINX_MAX_LOOKUPS 64u /* This bounds maps that refer to each other. */

struct nginx_evaluation {
    const struct nginx_conf *conf;
    const struct nginx_directive *pass;
    const struct nginx_request *request;
    uint32_t lookups;
    bool is_uncertain;
};

static void expand_variables(struct nginx_evaluation *evaluation, const char *at,
                             struct text *text);

static const char *request_header_value(const struct nginx_request *request, const char *name)
{
    for (uint32_t i = 0; i < request->header_count; i++)
        if (text_same_key(request->headers[i].name, name))
            return request->headers[i].value;
    return "";
}

void nginx_request_host(const struct nginx_request *request, struct text *text)
{
    struct nginx_address address;
    nginx_parse_address(request_header_value(request, "Host"), &address);
    for (const char *at = address.host; *at && strcmp(at, ".") != 0; at++)
        text_add_char(text, ascii_lower(*at));
}

static void expand_server_name(const struct nginx_evaluation *evaluation, struct text *text)
{
    const struct nginx_directive *server = evaluation->pass;
    while (server && !nginx_directive_is(server, "server"))
        server = server->parent;
    const char *name =
        nginx_directive_word(nginx_conf_next(evaluation->conf, server, NULL, "server_name"), 1);
    text_add_lower(text, name + (name[0] == '.'));
}

static void expand_host(const struct nginx_evaluation *evaluation, struct text *text)
{
    if (request_header_value(evaluation->request, "Host")[0])
        nginx_request_host(evaluation->request, text);
    else
        expand_server_name(evaluation, text);
}

static void expand_proxy_host(const struct nginx_evaluation *evaluation, struct text *text)
{
    char target[NGINX_NAME];
    struct nginx_address address;
    nginx_conf_target(evaluation->conf, evaluation->pass, target);
    nginx_parse_address(target, &address);
    text_add(text, address.port == 80 ? address.host : target);
}

static void expand_remote_addr(const struct nginx_evaluation *evaluation, struct text *text)
{
    if (evaluation->request->remote_addr)
        text_add(text, evaluation->request->remote_addr);
}

static void expand_forwarded_for(const struct nginx_evaluation *evaluation, struct text *text)
{
    const char *earlier = request_header_value(evaluation->request, "X-Forwarded-For");
    if (earlier[0])
        text_printf(text, "%s, ", earlier);
    expand_remote_addr(evaluation, text);
}

static void expand_scheme(const struct nginx_evaluation *evaluation, struct text *text)
{
    text_add(text, "http");
    if (evaluation->request->is_https)
        text_add_char(text, 's');
}

static void expand_server_port(const struct nginx_evaluation *evaluation, struct text *text)
{
    text_add_u64(text, evaluation->request->port);
}

static const struct nginx_variable {
    const char *name;
    void (*expand)(const struct nginx_evaluation *evaluation, struct text *text);
} nginx_variables[] = {
    {"host", expand_host},
    {"proxy_add_x_forwarded_for", expand_forwarded_for},
    {"proxy_host", expand_proxy_host},
    {"remote_addr", expand_remote_addr},
    {"scheme", expand_scheme},
    {"server_name", expand_server_name},
    {"server_port", expand_server_port},
};

static const struct nginx_variable *find_evaluated_variable(const char *name)
{
    for (size_t i = 0; i < sizeof nginx_variables / sizeof *nginx_variables; i++)
        if (strcmp(nginx_variables[i].name, name) == 0)
            return &nginx_variables[i];
    return NULL;
}

bool nginx_is_evaluated_variable(const char *name)
{
    return str_after_prefix(name, "http_") || find_evaluated_variable(name);
}

static void expand_map(struct nginx_evaluation *evaluation, const struct nginx_directive *map,
                       struct text *text)
{
    char source[NGINX_NAME];
    expand_variables(evaluation, map->words[1], &TEXT_CLEARED(source));

    const struct nginx_directive *entry = NULL;
    bool has_regex = false;
    while ((entry = nginx_conf_next(evaluation->conf, map, entry, NULL))) {
        const char *key = entry->words[0];
        has_regex |= key[0] == '~';
        if (!word_listed(key, "default include") && nginx_same_name(key + (key[0] == '\\'), source))
            break;
    }
    if (!entry) {
        entry = nginx_conf_next(evaluation->conf, map, NULL, "default");
        evaluation->is_uncertain |= has_regex && source[0];
    }
    expand_variables(evaluation, nginx_directive_word(entry, 1), text);
}

static void expand_variable(struct nginx_evaluation *evaluation, const char *name,
                            struct text *text)
{
    const struct nginx_directive *map = nginx_conf_map(evaluation->conf, name);
    const struct nginx_variable *variable = find_evaluated_variable(name);
    const char *header = str_after_prefix(name, "http_");
    if (map) {
        expand_map(evaluation, map, text);
    } else if (variable) {
        variable->expand(evaluation, text);
    } else if (header) {
        text_add(text, request_header_value(evaluation->request, header));
    } else if (strcmp(name, "connection_upgrade") == 0) {
        /* A fragment lacks its map, so this assumes the one from nginx's WebSocket guide. */
        text_add(text,
                 request_header_value(evaluation->request, "Upgrade")[0] ? "upgrade" : "close");
    } else {
        evaluation->is_uncertain = true;
    }
}

static void expand_variables(struct nginx_evaluation *evaluation, const char *at, struct text *text)
{
    while (at && *at) {
        char name[NGINX_NAME];
        if (*at != '$') {
            text_add_char(text, *at++);
            continue;
        }
        if (++evaluation->lookups > NGINX_MAX_LOOKUPS) {
            evaluation->is_uncertain = true;
            return;
        }
        at = nginx_parse_variable(at, name);
        expand_variable(evaluation, name, text);
    }
}

/* nginx omits a header whose value is empty. */
static void add_header_line(struct nginx_evaluation *evaluation, const char *template,
                            struct nginx_forwarded_header *header)
{
    char value[NGINX_NAME];
    expand_variables(evaluation, template, &TEXT_CLEARED(value));
    if (!value[0])
        return;

    struct text text = {header->value, sizeof header->value, strlen(header->value), false};
    if (header->count++ > 0)
        text_add(&text, ", ");
    text_add(&text, value);
}

/* All lines come from one block, because a block that sets any header inherits none. */
static void forward_header(struct nginx_evaluation *evaluation, const char *name,
                           const char *default_value, struct nginx_forwarded_header *header)
{
    const struct nginx_conf *conf = evaluation->conf;
    const struct nginx_directive *line =
        nginx_conf_find(conf, evaluation->pass->parent, "proxy_set_header");
    bool is_set = false;
    evaluation->lookups = 0;
    for (; line; line = nginx_conf_next(conf, line->parent, line, "proxy_set_header")) {
        if (!nginx_same_name(nginx_directive_word(line, 1), name))
            continue;
        add_header_line(evaluation, nginx_directive_word(line, 2), header);
        is_set = true;
    }
    if (!is_set)
        add_header_line(evaluation, default_value, header);
}

/* A URI in proxy_pass replaces the part of the path that the location has matched. */
static void forward_path(struct nginx_evaluation *evaluation, struct text *text)
{
    const char *url = nginx_directive_word(evaluation->pass, 1);
    const char *path = evaluation->request->path, *prefix = "";
    const char *uri = strstr(url, "://");
    if (uri)
        uri = strpbrk(uri + strlen("://"), "/?");
    if (evaluation->pass->parent)
        nginx_parse_location(evaluation->pass->parent, &prefix);

    if (uri && !strchr(url, '$') && !strstr(url, "://unix:") && str_after_prefix(path, prefix)) {
        text_add(text, uri);
        path += strlen(prefix);
    }
    text_add(text, path);
}

void nginx_conf_forward(const struct nginx_conf *conf, const struct nginx_directive *pass,
                        const struct nginx_request *request, struct nginx_forwarded *forwarded)
{
    struct nginx_evaluation evaluation = {.conf = conf, .pass = pass, .request = request};
    const struct nginx_directive *version =
        nginx_conf_find(conf, pass->parent, "proxy_http_version");
    *forwarded = (struct nginx_forwarded){.is_http_1_1 = conf->has_default_keepalive};
    if (version)
        forwarded->is_http_1_1 = strcmp(nginx_directive_word(version, 1), "1.0") != 0;

    forward_header(&evaluation, "Host", "$proxy_host", &forwarded->host);
    forward_header(&evaluation, "Upgrade", "", &forwarded->upgrade);
    forward_header(&evaluation, "Connection", conf->has_default_keepalive ? "" : "close",
                   &forwarded->connection);
    forward_header(&evaluation, "Origin", "$http_origin", &forwarded->origin);
    forward_header(&evaluation, "Sec-WebSocket-Key", "$http_sec_websocket_key", &forwarded->key);
    forward_header(&evaluation, "Sec-WebSocket-Version", "$http_sec_websocket_version",
                   &forwarded->version);
    forward_path(&evaluation, &TEXT(forwarded->path));
    forwarded->is_uncertain = evaluation.is_uncertain;

    /* Only an import reads this header, and a value that cannot be computed is likely right. */
    evaluation.is_uncertain = false;
    forward_header(&evaluation, "X-Forwarded-Proto", "$http_x_forwarded_proto", &forwarded->proto);
    if (evaluation.is_uncertain) {
        forwarded->proto.count = 1;
        expand_scheme(&evaluation, &TEXT(forwarded->proto.value));
    }

    /* A handshake works without this header, so it never makes the result uncertain. */
    forward_header(&evaluation, "Sec-WebSocket-Extensions", "$http_sec_websocket_extensions",
                   &forwarded->extensions);
}

bool nginx_directive_is_evaluated(const struct nginx_directive *directive)
{
    char header[NGINX_NAME];
    text_add_lower(&TEXT_CLEARED(header), nginx_directive_word(directive, 1));
    if (nginx_directive_is(directive, "proxy_set_header"))
        return word_listed(
            header, "host upgrade connection origin sec-websocket-key sec-websocket-version");
    return nginx_directive_is(directive, "map") || nginx_directive_is(directive->parent, "map");
}

bool nginx_header_has_token(const struct nginx_forwarded_header *header, const char *token)
{
    char word[NGINX_NAME];
    for (const char *list = header->value; text_list_next(&list, word, sizeof word);)
        if (nginx_same_name(word, token))
            return true;
    return false;
}
