/* Checks the directives of the http block whose validity depends on other directives. */
#include <string.h>

#include "sim/nginx_conf/reader.h"

static bool host_resolves(const struct nginx_conf *conf, const char *host)
{
    return !conf->has_host || nginx_is_numeric_host(host) || nginx_same_name(host, "localhost") ||
           conf->has_host(conf->user, host);
}

/* --- Servers and locations -------------------------------------------------------------------- */

/* Returns the next `listen` after `other` that has the address of `listen` and precedes it. */
static const struct nginx_directive *next_same_listen(const struct nginx_conf *conf,
                                                      const struct nginx_directive *listen,
                                                      const struct nginx_directive *other)
{
    struct nginx_address address, other_address;
    nginx_parse_listen(nginx_directive_word(listen, 1), &address);
    while ((other = nginx_conf_next_anywhere(conf, other, "listen")) && other < listen)
        if (!nginx_parse_listen(nginx_directive_word(other, 1), &other_address) &&
            address.port == other_address.port && strcmp(address.host, other_address.host) == 0)
            return other;
    return NULL;
}

uint32_t nginx_count_listening_sockets(const struct nginx_conf *conf)
{
    const struct nginx_directive *listen = NULL;
    uint32_t count = 0;
    while ((listen = nginx_conf_next_anywhere(conf, listen, "listen")))
        count += next_same_listen(conf, listen, NULL) == NULL;
    if (count == 0 && nginx_conf_next_anywhere(conf, NULL, "server"))
        return 1;
    return count;
}

bool nginx_check_listen(struct nginx_conf *conf, const struct nginx_directive *directive)
{
    struct nginx_address address;
    if (str_after_prefix(directive->words[1], "unix:"))
        return nginx_report_unsupported(conf, directive, directive->words[1], "address");
    const char *error = nginx_parse_listen(directive->words[1], &address);
    if (!error && !host_resolves(conf, address.host))
        error = "host not found";
    if (error)
        return NGINX_REFUSE(conf, directive, "%s in \"%s\" of the \"listen\" directive", error,
                            directive->words[1]);

    for (uint32_t i = 2; i < directive->count; i++) {
        char key[NGINX_NAME];
        text_add_bytes(&TEXT_CLEARED(key), directive->words[i], strcspn(directive->words[i], "="));
        if (word_listed(key, "ssl http2 quic proxy_protocol bind deferred reuseport backlog rcvbuf "
                             "sndbuf fastopen ipv6only so_keepalive accept_filter"))
            return nginx_report_unsupported(conf, directive, key, "parameter");
        if (!word_listed(directive->words[i], "default_server default"))
            return NGINX_REFUSE(conf, directive, "invalid parameter \"%s\"", directive->words[i]);
    }

    const struct nginx_directive *other = NULL;
    while ((other = next_same_listen(conf, directive, other))) {
        if (other->parent == directive->parent)
            return NGINX_REFUSE(conf, directive, "a duplicate listen %s:%u", address.host,
                                address.port);
        if (nginx_is_default_listen(other) && nginx_is_default_listen(directive))
            return NGINX_REFUSE(conf, directive, "a duplicate default server for %s:%u",
                                address.host, address.port);
    }
    return true;
}

bool nginx_check_server_name(struct nginx_conf *conf, const struct nginx_directive *directive)
{
    for (uint32_t i = 1; i < directive->count; i++) {
        const char *name = directive->words[i];
        if ((name[0] == '*' && (name[1] != '.' || !name[2])) || strcmp(name, ".") == 0)
            return NGINX_REFUSE(conf, directive, "server name \"%s\" is invalid", name);
        if (name[0] == '~')
            return nginx_report_unsupported(conf, directive, name, "regular expression");
    }
    return true;
}

/* A server without a `server_name` has the empty name. */
static bool server_has_name(const struct nginx_conf *conf, const struct nginx_directive *server,
                            const char *name)
{
    const struct nginx_directive *names = nginx_conf_next(conf, server, NULL, "server_name");
    if (!names)
        return name[0] == 0;

    for (; names; names = nginx_conf_next(conf, server, names, "server_name"))
        for (uint32_t i = 1; i < names->count; i++)
            if (nginx_same_name(names->words[i], name))
                return true;
    return false;
}

static void warn_of_server_name(struct nginx_conf *conf, const struct nginx_directive *listen,
                                const char *name)
{
    const struct nginx_directive *other = NULL;
    while ((other = next_same_listen(conf, listen, other))) {
        if (!server_has_name(conf, other->parent, name))
            continue;

        struct nginx_address address;
        nginx_parse_listen(nginx_directive_word(listen, 1), &address);
        nginx_notify(conf, (struct nginx_problem){.kind = NGINX_WARNING},
                     "conflicting server name \"%s\" on %s:%u, ignored", name, address.host,
                     address.port);
        return;
    }
}

/* A second site with the same name never gets a request, and this warning is the only sign. */
void nginx_warn_of_server_names(struct nginx_conf *conf)
{
    const struct nginx_directive *listen = NULL;
    while (conf->notice && (listen = nginx_conf_next_anywhere(conf, listen, "listen"))) {
        const struct nginx_directive *names =
            nginx_conf_next(conf, listen->parent, NULL, "server_name");
        if (!names)
            warn_of_server_name(conf, listen, "");
        for (; names; names = nginx_conf_next(conf, listen->parent, names, "server_name"))
            for (uint32_t i = 1; i < names->count; i++)
                warn_of_server_name(conf, listen, names->words[i]);
    }
}

bool nginx_check_location(struct nginx_conf *conf, const struct nginx_directive *directive)
{
    const char *path, *outer;
    const enum nginx_match match = nginx_parse_location(directive, &path);
    if (match == NGINX_BAD_MODIFIER)
        return NGINX_REFUSE(conf, directive, "invalid location modifier \"%s\"",
                            directive->words[1]);
    if (match == NGINX_REGEX)
        return nginx_report_unsupported(conf, directive, path, "regular expression");
    if (match == NGINX_NAMED)
        return nginx_report_unsupported(conf, directive, path, "named location");
    if (!nginx_directive_is(directive->parent, "location"))
        return true;

    if (nginx_parse_location(directive->parent, &outer) == NGINX_EXACT)
        return NGINX_REFUSE(conf, directive,
                            "location \"%s\" cannot be inside the exact location \"%s\"", path,
                            outer);
    if (!str_after_prefix(path, outer))
        return NGINX_REFUSE(conf, directive, "location \"%s\" is outside location \"%s\"", path,
                            outer);
    return true;
}

static bool check_location_is_unique(struct nginx_conf *conf,
                                     const struct nginx_directive *directive)
{
    const char *path, *other_path;
    const enum nginx_match match = nginx_parse_location(directive, &path);
    if (match != NGINX_PREFIX && match != NGINX_EXACT)
        return true;

    const struct nginx_directive *other = NULL;
    while ((other = nginx_conf_next(conf, directive->parent, other, "location")) != directive)
        if (nginx_parse_location(other, &other_path) == match && strcmp(path, other_path) == 0)
            return NGINX_REFUSE(conf, directive, "duplicate location \"%s\"", path);
    return true;
}

/* --- Upstreams -------------------------------------------------------------------------------- */

static const char *parse_pass_address(const struct nginx_conf *conf,
                                      const struct nginx_directive *pass,
                                      struct nginx_address *address)
{
    char target[NGINX_NAME];
    nginx_conf_target(conf, pass, target);
    return nginx_parse_address(target, address);
}

bool nginx_check_upstream(struct nginx_conf *conf, const struct nginx_directive *directive)
{
    const char *name = directive->words[1];
    const struct nginx_directive *first = nginx_conf_upstream(conf, name), *pass = NULL;
    if (first != directive && !nginx_is_in_stream(first))
        return NGINX_REFUSE(conf, directive, "duplicate upstream \"%s\"", name);

    while ((pass = nginx_conf_next_anywhere(conf, pass, "proxy_pass")) && pass < directive) {
        struct nginx_address address;
        if (strchr(nginx_directive_word(pass, 1), '$') || nginx_is_in_stream(pass))
            continue;
        if (!parse_pass_address(conf, pass, &address) && address.has_port &&
            nginx_same_name(address.host, name))
            return NGINX_REFUSE(conf, pass, "upstream \"%s\" may not have port %u", name,
                                address.port);
    }
    return true;
}

/* `keepalive` counts as a method here, because it wraps the one that precedes it. */
bool nginx_check_method(struct nginx_conf *conf, const struct nginx_directive *directive)
{
    for (const struct nginx_directive *other = directive->parent + 1; other < directive; other++) {
        if (word_listed(other->words[0], "least_conn ip_hash hash random keepalive")) {
            nginx_notify(conf, nginx_problem_at(NGINX_WARNING, directive),
                         "load balancing method redefined");
            break;
        }
    }
    return true;
}

/* Only the balancing method that precedes a server restricts its parameters. */
static bool method_allows_backup(const struct nginx_directive *server)
{
    for (const struct nginx_directive *other = server - 1; other > server->parent; other--)
        if (word_listed(other->words[0], "least_conn ip_hash hash random"))
            return nginx_directive_is(other, "least_conn");
    return true;
}

bool nginx_check_upstream_server(struct nginx_conf *conf, const struct nginx_directive *directive)
{
    struct nginx_server server = {0};
    for (uint32_t i = 2; i < directive->count; i++) {
        if (strcmp(directive->words[i], "resolve") == 0)
            return nginx_report_unsupported(conf, directive, "resolve", "parameter");
        if (!nginx_parse_server_parameter(directive->words[i], NGINX_SECONDS, &server))
            return NGINX_REFUSE(conf, directive, "invalid parameter \"%s\"", directive->words[i]);
        if (server.backup && !method_allows_backup(directive))
            return NGINX_REFUSE(conf, directive,
                                "balancing method does not support parameter \"backup\"");
    }
    if (server.max_conns != 0)
        return nginx_report_unsupported(conf, directive, "max_conns", "parameter");
    if (str_after_prefix(directive->words[1], "unix:"))
        return nginx_report_unsupported(conf, directive, directive->words[1], "address");

    struct nginx_address address;
    const char *error = nginx_parse_address(directive->words[1], &address);
    if (!error && !host_resolves(conf, address.host))
        error = "host not found";
    if (error)
        return NGINX_REFUSE(conf, directive, "%s in upstream \"%s\"", error, directive->words[1]);
    return true;
}

static bool check_upstream_has_primary(struct nginx_conf *conf,
                                       const struct nginx_directive *directive)
{
    const struct nginx_settings settings = {.upstream = directive};
    struct nginx_server server = {0};
    while (nginx_conf_next_server(conf, &settings, &server))
        if (!server.backup)
            return true;
    if (!server.directive)
        return true;
    return NGINX_REFUSE(conf, directive, "no servers in upstream \"%s\"",
                        nginx_directive_word(directive, 1));
}

bool nginx_check_proxy_pass(struct nginx_conf *conf, const struct nginx_directive *directive)
{
    const char *url = directive->words[1], *path;
    if (!nginx_check_variable_syntax(conf, directive))
        return false;
    if (strchr(url, '$') || str_span_is_nocase(url, 8, "https://") || strstr(url, "://unix:"))
        return nginx_report_unsupported(conf, directive, url, "URL");
    if (!str_span_is_nocase(url, 7, "http://"))
        return NGINX_REFUSE(conf, directive, "invalid URL prefix");

    struct nginx_address address;
    const char *error = parse_pass_address(conf, directive, &address);
    if (error)
        return NGINX_REFUSE(conf, directive, "%s in upstream \"%s\"", error, url + 7);
    const struct nginx_directive *upstream = nginx_conf_upstream(conf, address.host);
    if (upstream && upstream < directive && address.has_port && !nginx_is_in_stream(upstream))
        return NGINX_REFUSE(conf, directive, "upstream \"%s\" may not have port %u", address.host,
                            address.port);

    if (directive->parent && strchr(url + 7, '/') &&
        nginx_parse_location(directive->parent, &path) == NGINX_REGEX)
        return NGINX_REFUSE(
            conf, directive,
            "\"proxy_pass\" cannot have URI part in location given by regular expression, or "
            "inside named location, or inside \"if\" statement, or inside \"limit_except\" block");
    return true;
}

static bool check_pass_resolves(struct nginx_conf *conf, const struct nginx_directive *directive)
{
    struct nginx_address address;
    parse_pass_address(conf, directive, &address);
    if (nginx_conf_upstream(conf, address.host) || host_resolves(conf, address.host))
        return true;
    return NGINX_REFUSE(conf, directive, "host not found in upstream \"%s\"", address.host);
}

static bool is_redirect_off(const struct nginx_directive *directive)
{
    return directive->count == 2 && strcmp(directive->words[1], "off") == 0;
}

bool nginx_check_proxy_redirect(struct nginx_conf *conf, const struct nginx_directive *directive)
{
    const struct nginx_directive *first =
        nginx_conf_next(conf, directive->parent, NULL, "proxy_redirect");
    if (first != directive && (is_redirect_off(first) || is_redirect_off(directive)))
        return NGINX_REFUSE(conf, directive, "\"proxy_redirect\" directive is duplicate");
    if (directive->words[1][0] == '~')
        return nginx_report_unsupported(conf, directive, directive->words[1], "regular expression");
    if (directive->count == 3 || is_redirect_off(directive))
        return nginx_check_variable_syntax(conf, directive);
    if (strcmp(directive->words[1], "default") != 0)
        return NGINX_REFUSE(conf, directive, "invalid parameter \"%s\"", directive->words[1]);

    const struct nginx_directive *pass =
        nginx_conf_next(conf, directive->parent, NULL, "proxy_pass");
    if (pass && pass < directive)
        return true;
    return NGINX_REFUSE(
        conf, directive,
        "\"proxy_redirect default\" should be placed after the \"proxy_pass\" directive");
}

/* --- Variables -------------------------------------------------------------------------------- */

static bool check_word_syntax(struct nginx_conf *conf, const char *at, struct nginx_problem problem)
{
    while ((at = strchr(at, '$'))) {
        char name[NGINX_NAME];
        at = nginx_parse_variable(at, name);
        if (!at)
            return nginx_report(conf, problem, "the closing bracket in \"%s\" variable is missing",
                                name);
        if (!name[0])
            return nginx_report(conf, problem, "invalid variable name");
    }
    return true;
}

bool nginx_check_variable_syntax(struct nginx_conf *conf, const struct nginx_directive *directive)
{
    for (uint32_t i = 1; i < directive->count; i++)
        if (!check_word_syntax(conf, directive->words[i],
                               nginx_problem_at(NGINX_INVALID, directive)))
            return false;
    return true;
}

/* nginx never looks at the http block's headers unless a server inherits them. */
static bool is_header_compiled(const struct nginx_conf *conf, const struct nginx_directive *header)
{
    const struct nginx_directive *server = NULL;
    if (!nginx_directive_is(header->parent, "http"))
        return true;
    while ((server = nginx_conf_next(conf, header->parent, server, "server")))
        if (!nginx_conf_next(conf, server, NULL, "proxy_set_header"))
            return true;
    return false;
}

/* nginx compiles the headers when the http block ends, so it names that line. */
static bool check_header_syntax(struct nginx_conf *conf, const struct nginx_directive *directive)
{
    if (!is_header_compiled(conf, directive))
        return true;

    struct nginx_problem problem = nginx_problem_at(NGINX_INVALID, directive);
    const struct nginx_directive *http = nginx_conf_next(conf, NULL, NULL, "http");
    if (http) {
        problem.file = http->file;
        problem.line = http->close_line;
    }
    return check_word_syntax(conf, nginx_directive_word(directive, 2), problem);
}

bool nginx_check_map(struct nginx_conf *conf, const struct nginx_directive *directive)
{
    const char *variable = directive->words[2];
    if (!check_word_syntax(conf, directive->words[1], nginx_problem_at(NGINX_INVALID, directive)))
        return false;
    if (variable[0] != '$' || !variable[1])
        return NGINX_REFUSE(conf, directive, "invalid variable name \"%s\"", variable);
    if (nginx_is_fixed_variable(variable + 1))
        return NGINX_REFUSE(conf, directive, "the duplicate \"%s\" variable", variable + 1);
    return true;
}

bool nginx_check_map_entry(struct nginx_conf *conf, const struct nginx_directive *directive)
{
    const char *key = directive->words[0];
    if (directive->count == 1 && word_listed(key, "hostnames volatile"))
        return nginx_report_unsupported(conf, directive, key, "parameter");
    if (directive->count != 2)
        return NGINX_REFUSE(conf, directive, "invalid number of the map parameters");
    if (strcmp(key, "include") == 0)
        return true;
    if (key[0] == '~')
        return nginx_report_unsupported(conf, directive, key, "regular expression");

    for (const struct nginx_directive *other = directive->parent + 1; other < directive; other++) {
        if (!nginx_same_name(other->words[0], key))
            continue;
        if (strcmp(key, "default") == 0)
            return NGINX_REFUSE(conf, directive, "duplicate default map parameter");
        return NGINX_REFUSE(conf, directive, "conflicting parameter \"%s\"", key);
    }
    return nginx_check_variable_syntax(conf, directive);
}

/* Unsupported directives and named captures can define variables, too. */
static bool may_have_other_variables(const struct nginx_conf *conf)
{
    for (uint32_t i = 0; conf->warn && i < conf->count; i++) {
        const struct nginx_directive *directive = &conf->directives[i];
        if (word_listed(directive->words[0], "set geo split_clients auth_request_set load_module"))
            return true;
        for (uint32_t j = 0; j < directive->count; j++)
            if (strstr(directive->words[j], "(?"))
                return true;
    }
    return conf->is_partial;
}

static bool check_word_variables(struct nginx_conf *conf, const struct nginx_directive *directive,
                                 const char *at)
{
    while (at && (at = strchr(at, '$'))) {
        char name[NGINX_NAME];
        at = nginx_parse_variable(at, name);
        if (!name[0] || nginx_is_evaluated_variable(name) || nginx_conf_map(conf, name))
            continue;
        if (!nginx_is_builtin_variable(name))
            return nginx_report(
                conf, (struct nginx_problem){.kind = NGINX_UNKNOWN, .directive = directive},
                "unknown \"%s\" variable", name);
        if (nginx_directive_is_evaluated(directive))
            return nginx_report_unsupported(conf, directive, name, "variable");
    }
    return true;
}

static void check_variables_exist(struct nginx_conf *conf, const struct nginx_directive *directive)
{
    if (nginx_directive_is(directive, "map") || nginx_directive_is(directive->parent, "map"))
        check_word_variables(conf, directive, nginx_directive_word(directive, 1));
    else if (nginx_directive_is(directive, "proxy_set_header") &&
             is_header_compiled(conf, directive))
        check_word_variables(conf, directive, nginx_directive_word(directive, 2));
    else if (word_listed(directive->words[0],
                         "proxy_cache_bypass proxy_redirect root index try_files add_header "
                         "log_format"))
        for (uint32_t i = 1; i < directive->count; i++)
            check_word_variables(conf, directive, directive->words[i]);
}

void nginx_check_references(struct nginx_conf *conf, uint32_t end)
{
    static const struct {
        const char *name;
        nginx_directive_check *check;
    } stages[] = {{"upstream", check_upstream_has_primary},
                  {"proxy_pass", check_pass_resolves},
                  {"proxy_set_header", check_header_syntax},
                  {"location", check_location_is_unique}};
    for (size_t i = 0; i < sizeof stages / sizeof *stages; i++) {
        const struct nginx_directive *directive = NULL;
        while ((directive = nginx_conf_next_anywhere(conf, directive, stages[i].name)))
            if (directive->end <= end)
                stages[i].check(conf, directive);
    }

    if (may_have_other_variables(conf))
        return;
    for (uint32_t i = 0; i < end; i++)
        if (!nginx_is_in_stream(&conf->directives[i]))
            check_variables_exist(conf, &conf->directives[i]);
}
