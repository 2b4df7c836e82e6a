/* See nginx_parameters.h. */
#include "sim/balancer/nginx_parameters.h"

#include <string.h>

#include "sim/balancer/addresses.h"
#include "sim/balancer/balancer_state.h"
#include "sim/balancer/forwarding.h"
#include "sim/balancer/nginx_package.h"
#include "sim/engine/minmax.h"
#include "sim/net/tcp/tcp_tell.h"
#include "sim/nginx_conf/nginx_conf.h"
#include "sim/server/server.h"

#define UPSTREAM_WEIGHT_MAX 256u
#define SERVER_LIST_BYTES   (BACKENDS_MAX * NAME_BYTES)
#define SSH_PORT            22u

/* A class of requests without a location takes the settings of the other class. */
struct proxied_site {
    struct nginx_settings http, handshake;
    struct forwarding forwarding;
};

static void proxied_site_read(struct proxied_site *site, const struct world *world, uint32_t id,
                              const struct nginx_conf *conf)
{
    const char *ws_path = forwarding_ws_path(world, id);
    char address[16];
    nginx_parameters_user_address(world, id, conf, &TEXT(address));
    const struct nginx_directive *http = forwarding_select_pass(conf, address, "/");
    const struct nginx_directive *handshake = forwarding_select_pass(conf, address, ws_path);
    nginx_conf_settings(conf, http ? http : handshake, &site->http);
    nginx_conf_settings(conf, handshake ? handshake : http, &site->handshake);

    site->forwarding = forwarding_of_conf(conf, http, handshake, ws_path);
    if (http == NULL)
        forwarding_missing_file(conf, address, "/", &TEXT(site->forwarding.http_path));
    if (handshake == NULL)
        forwarding_missing_file(conf, address, ws_path, &TEXT(site->forwarding.ws_path));
}

/* --- Addresses -------------------------------------------------------------------------------- */

uint32_t nginx_parameters_find_machine(const struct world *world, uint32_t from, const char *host)
{
    const uint32_t named = component_find(world, host);
    if (named != 0)
        return component_at(world, named)->machine;
    if (strcmp(host, "localhost") == 0 || strncmp(host, "127.", 4) == 0 ||
        strcmp(host, "0.0.0.0") == 0)
        return from;

    for (uint32_t machine = 0; (machine = component_next(world, machine, KIND_MACHINE)) != 0;) {
        char address[16];
        text_add_ip(&TEXT(address), tcp_address(world, machine));
        if (strcmp(address, host) == 0)
            return machine;
    }
    return 0;
}

uint32_t nginx_parameters_find_server(const struct world *world, uint32_t from, const char *host,
                                      uint32_t port)
{
    const uint32_t machine = nginx_parameters_find_machine(world, from, host);
    uint32_t found = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_SERVER)) != 0;) {
        const struct component *server = component_at(world, id);
        if (server->machine != machine || component_port(world, id) != port)
            continue;
        if (found == 0 || strcmp(server->name, host) == 0)
            found = id;
    }
    return found;
}

void nginx_parameters_resolve(const struct world *world, uint32_t from, const char *host,
                              struct text *address)
{
    const uint32_t machine = nginx_parameters_find_machine(world, from, host);
    if (machine != 0)
        text_add_ip(address, tcp_address(world, machine));
}

static bool site_listens_on(const struct nginx_conf *conf, uint32_t address)
{
    char bound[16];
    text_add_ip(&TEXT(bound), address);
    return nginx_conf_select_bound(conf, &(struct nginx_request){.path = "/", .port = 80}, bound);
}

unsigned nginx_parameters_listen_addresses(const struct world *world, uint32_t id,
                                           const struct nginx_conf *conf)
{
    unsigned addresses = 0;
    if (site_listens_on(conf, 0))
        return addresses;

    if (site_listens_on(conf, TCP_LOOPBACK))
        addresses |= LISTEN_LOOPBACK;
    if (site_listens_on(conf, tcp_address(world, component_at(world, id)->machine)))
        addresses |= LISTEN_HOST;
    return addresses;
}

/* Only users on the same machine reach an nginx that listens on the loopback address alone. */
void nginx_parameters_user_address(const struct world *world, uint32_t id,
                                   const struct nginx_conf *conf, struct text *address)
{
    if (nginx_parameters_listen_addresses(world, id, conf) == LISTEN_LOOPBACK)
        text_add_ip(address, TCP_LOOPBACK);
    else
        text_add_ip(address, tcp_address(world, component_at(world, id)->machine));
}

/* --- What a balancer cannot represent --------------------------------------------------------- */

static bool site_refuse(struct nginx_conf *conf, const struct nginx_directive *directive,
                        const char *what)
{
    conf->error = (struct nginx_problem){.kind = NGINX_UNSUPPORTED, .directive = directive};
    text_printf(&TEXT(conf->error.message), "the lab does not support %s", what);
    if (directive != NULL) {
        conf->error.file = directive->file;
        conf->error.line = directive->last_line;
    }
    return false;
}

static bool site_port_is_taken(const struct world *world, uint32_t machine, uint32_t port)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (component_at(world, id)->machine == machine && component_port(world, id) == port)
            return true;
    return port == SSH_PORT || port == TCP_EXPORTER_PORT;
}

/* Appends the line's item to a list for to=.  Returns what is unsupported, or NULL. */
static const char *site_append_server(struct text *list, const struct world *world, uint32_t from,
                                      const struct nginx_server *line)
{
    const uint32_t machine = nginx_parameters_find_machine(world, from, line->host);
    const uint32_t server = nginx_parameters_find_server(world, from, line->host, line->port);
    if (list->used != 0)
        text_add_char(list, ',');
    if (server != 0 && !list_has(list->at, component_at(world, server)->name)) {
        text_add(list, component_at(world, server)->name);
        return NULL;
    }
    if (server == 0 && machine != 0 && site_port_is_taken(world, machine, line->port))
        return "proxying to a program that is not an app";

    char item[NGINX_NAME + 8];
    uint32_t address;
    uint16_t port;
    text_printf(&TEXT(item), "%s:%u", line->host, line->port);
    if (!addresses_parse(item, &address, &port)) {
        if (machine == 0)
            return "an upstream server without an IPv4 address";
        address = tcp_address(world, machine);
    }

    struct text text = TEXT(item);
    text_add_ip(&text, address);
    text_printf(&text, ":%u", line->port);
    if (list_has(list->at, item))
        return "listing this address again";
    text_add(list, item);
    return NULL;
}

static bool site_check_servers(const struct world *world, uint32_t id, struct nginx_conf *conf,
                               const struct nginx_directive *pass, struct text *list)
{
    struct nginx_settings settings;
    nginx_conf_settings(conf, pass, &settings);

    unsigned count = 0;
    for (struct nginx_server line = {0}; nginx_conf_next_server(conf, &settings, &line);) {
        if (count++ == BACKENDS_MAX || line.weight > UPSTREAM_WEIGHT_MAX)
            return site_refuse(conf, line.directive, "more than 128 servers or a weight above 256");
        const char *unsupported =
            site_append_server(list, world, component_at(world, id)->machine, &line);
        if (unsupported != NULL)
            return site_refuse(conf, line.directive, unsupported);
    }
    return true;
}

/* A socket for all addresses also serves the other `listen` lines of its port. */
static bool site_check_listens(const struct world *world, uint32_t id, struct nginx_conf *conf)
{
    char own[16];
    text_add_ip(&TEXT(own), tcp_address(world, component_at(world, id)->machine));
    for (uint32_t i = 0; i < conf->count && !site_listens_on(conf, 0); i++) {
        const struct nginx_directive *listen = &conf->directives[i];
        char address[NGINX_NAME];
        if (!nginx_directive_is(listen, "listen") ||
            nginx_conf_listen_address(conf, listen, &TEXT_CLEARED(address)) != 80 ||
            strcmp(address, own) == 0 || strcmp(address, "127.0.0.1") == 0)
            continue;
        if (strncmp(address, "127.", 4) == 0)
            return site_refuse(conf, listen, "a loopback address other than 127.0.0.1");

        conf->error = (struct nginx_problem){.kind = NGINX_INVALID, .directive = listen};
        text_printf(&TEXT(conf->error.message),
                    "bind() to %s:80 failed (99: Cannot assign requested address)", address);
        return false;
    }
    return true;
}

bool nginx_parameters_check(const struct world *world, uint32_t id, struct nginx_conf *conf)
{
    if (nginx_conf_select_server(conf, &(struct nginx_request){.path = "/", .port = 80}) == NULL)
        return site_refuse(conf, NULL, "a configuration without a server on port 80");

    if (!site_check_listens(world, id, conf))
        return false;

    char previous[SERVER_LIST_BYTES] = "";
    for (uint32_t i = 0; i < conf->count; i++) {
        const struct nginx_directive *pass = &conf->directives[i];
        if (!nginx_directive_is(pass, "proxy_pass"))
            continue;

        char servers[SERVER_LIST_BYTES];
        if (!site_check_servers(world, id, conf, pass, &TEXT_CLEARED(servers)))
            return false;
        if (previous[0] != 0 && strcmp(previous, servers) != 0)
            return site_refuse(conf, pass, "locations with different upstream servers");
        text_add(&TEXT(previous), servers);
    }
    return true;
}

/* --- Parameters ------------------------------------------------------------------------------- */

/* The values for the next start change too, because `set` checks its arguments against them. */
static uint64_t *site_saved_values(const struct world *world, uint32_t id)
{
    return arena_at(&world->region, component_at(world, id)->file);
}

static void site_put(struct world *world, uint32_t id, unsigned parameter, uint64_t value)
{
    const struct parameter *row = &balancer_parameters[parameter];
    if (row->unit != UNIT_CHOICE)
        value = min_u64(max_u64(value, row->minimum), row->maximum);
    parameter_put(world, id, parameter, value);
    site_saved_values(world, id)[parameter] = value;
}

static void site_put_text(struct world *world, uint32_t id, unsigned parameter, const char *value)
{
    const ref saved = string_take(world, value);
    string_give(world, (ref)site_saved_values(world, id)[parameter]);
    site_saved_values(world, id)[parameter] = saved;
    parameter_put(world, id, parameter, string_take(world, value));
}

static void site_append_item(struct text *list, unsigned parameter, const struct nginx_server *line,
                             const char *name)
{
    if ((parameter == BALANCER_BACKUP && !line->backup) ||
        (parameter == BALANCER_DOWN && !line->down))
        return;

    if (list->used != 0)
        text_add_char(list, ',');
    if (parameter == BALANCER_WEIGHTS)
        text_add_u64(list, line->weight);
    else if (parameter == BALANCER_SERVER_MAX_FAILS)
        text_add_u64(list,
                     min_u64(line->max_fails, balancer_parameters[BALANCER_MAX_FAILS].maximum));
    else if (parameter == BALANCER_SERVER_FAIL_TIMEOUT)
        text_printf(list, "%" PRIu64 "s", (uint64_t)(line->fail_timeout_ns / SECOND_NS));
    else
        text_add(list, name);
}

static void site_put_servers(struct world *world, uint32_t id, const struct nginx_conf *conf,
                             const struct nginx_settings *settings)
{
    static const unsigned lists[] = {BALANCER_WEIGHTS, BALANCER_BACKUP, BALANCER_DOWN,
                                     BALANCER_SERVER_MAX_FAILS, BALANCER_SERVER_FAIL_TIMEOUT};
    char items[SERVER_LIST_BYTES];
    struct text list = TEXT_CLEARED(items);
    for (struct nginx_server line = {0}; nginx_conf_next_server(conf, settings, &line);)
        site_append_server(&list, world, component_at(world, id)->machine, &line);
    site_put_text(world, id, BALANCER_TO, items);

    for (size_t i = 0; i < sizeof lists / sizeof *lists; i++) {
        const char *names = parameter_text(world, id, BALANCER_TO);
        text_clear(&list);
        for (struct nginx_server line = {0}; nginx_conf_next_server(conf, settings, &line);) {
            char name[NAME_BYTES];
            text_list_next(&names, name, sizeof name);
            site_append_item(&list, lists[i], &line, name);
        }
        site_put_text(world, id, lists[i], items);
    }
    site_put(world, id, BALANCER_ALLBACKUPS, true);
}

/* ip_hash stands for every sticky policy, so the policy stays while its line does. */
static void site_put_policy(struct world *world, uint32_t id, const char *name)
{
    uint64_t policy = BALANCER_ROUNDROBIN;
    struct error error;
    if (name != NULL)
        parameter_parse(world, &balancer_parameters[BALANCER_POLICY], name, &policy, &error);

    const char *line = nginx_package_policy_line(parameter_get(world, id, BALANCER_POLICY));
    if (strcmp(line, nginx_package_policy_line(policy)) != 0)
        site_put(world, id, BALANCER_POLICY, policy);
}

static void site_put_upstream(struct world *world, uint32_t id,
                              const struct nginx_settings *settings)
{
    site_put_policy(world, id, settings->policy);
    site_put_text(world, id, BALANCER_NEXT_UPSTREAM, settings->next_upstream);
    site_put(world, id, BALANCER_NEXT_TRIES, settings->next_upstream_tries);

    /* A 0 turns the lab's limits off, whereas nginx reaches such a limit at once. */
    site_put(world, id, BALANCER_KEEPALIVE, settings->reuse == NGINX_REUSED);
    site_put(world, id, BALANCER_CLOSE,
             settings->reuse == NGINX_CLOSED_BY_NGINX ? BALANCER_CLOSE_BY_BALANCER
                                                      : BALANCER_CLOSE_BY_SERVER);
    site_put(world, id, BALANCER_KEEPALIVE_CONNECTIONS, settings->keepalive);
    site_put(world, id, BALANCER_KEEPALIVE_TIMEOUT, max_u64(settings->keepalive_ns, 1));
    site_put(world, id, BALANCER_KEEPALIVE_REQUESTS, max_u64(settings->keepalive_requests, 1));
    site_put(world, id, BALANCER_TIMEOUT_CONNECT, settings->connect_ns);
    site_put(world, id, BALANCER_TIMEOUT_SERVER, max_u64(settings->read_ns, 1));
    site_put(world, id, BALANCER_PROXY_BUFFERING, settings->is_buffered);
}

static void site_put_names(struct balancer *balancer, const struct nginx_conf *conf,
                           const struct nginx_settings *settings)
{
    const struct nginx_directive *name = NULL;
    if (settings->pass != NULL)
        name = nginx_conf_find(conf, settings->pass->parent, "server_name");
    text_add(&TEXT(balancer->server_name), nginx_directive_word(name, 1));
    text_add(&TEXT(balancer->upstream_name), settings->target);
}

static void site_put_routes(struct balancer *balancer, const struct forwarding *forwarding)
{
    balancer->page = (struct loaded_route){.flags = forwarding->http_flags};
    balancer->handshake = (struct loaded_route){.flags = forwarding->ws_flags,
                                                .drops_deflate = forwarding->drops_deflate};
    text_add(&TEXT(balancer->page.path), forwarding->http_path);
    text_add(&TEXT(balancer->handshake.path), forwarding->ws_path);
}

static bool site_proxies_to_tomcat(const struct world *world, uint32_t id)
{
    const char *names = parameter_text(world, id, BALANCER_TO);
    for (char name[NAME_BYTES]; text_list_next(&names, name, sizeof name);) {
        const uint32_t server = component_find(world, name);
        if (server != 0 && component_at(world, server)->kind == KIND_SERVER)
            return server_stack_is_tomcat(parameter_get(world, server, SERVER_STACK));
    }
    return false;
}

void nginx_parameters_apply(struct world *world, uint32_t id, const struct nginx_conf *conf)
{
    /* The servers come first, because they decide the path of a handshake.  Every proxy_pass has
     * the same ones. */
    struct proxied_site site;
    for (uint32_t i = 0; i < conf->count; i++) {
        if (!nginx_directive_is(&conf->directives[i], "proxy_pass"))
            continue;
        nginx_conf_settings(conf, &conf->directives[i], &site.http);
        site_put_servers(world, id, conf, &site.http);
        break;
    }
    proxied_site_read(&site, world, id, conf);
    if (site_proxies_to_tomcat(world, id))
        nginx_settings_assume_chunked(&site.http);
    balancer_of(world, id)->reuse_obstacle = site.http.obstacle;
    balancer_of(world, id)->listen_addresses = nginx_parameters_listen_addresses(world, id, conf);
    site_put_routes(balancer_of(world, id), &site.forwarding);
    site_put_names(balancer_of(world, id), conf, &site.http);

    uint64_t workers = site.http.worker_processes;
    if (workers == 0)
        workers = parameter_get(world, component_at(world, id)->machine, MACHINE_CORES);
    site_put(world, id, BALANCER_WORKER_PROCESSES, workers);
    site_put(world, id, BALANCER_WORKER_CONNECTIONS, site.http.worker_connections);
    site_put(world, id, BALANCER_WORKER_RLIMIT_NOFILE, site.http.worker_rlimit_nofile);
    site_put(world, id, BALANCER_WORKER_SHUTDOWN_TIMEOUT, site.http.worker_shutdown_ns);
    site_put(world, id, BALANCER_CLIENT_KEEPALIVE_TIMEOUT, site.http.client_keepalive_ns);

    site_put(world, id, BALANCER_WS_UPGRADE, site.forwarding.ws_upgrade);
    site_put(world, id, BALANCER_WS_CONNECTION, site.forwarding.ws_connection);
    site_put(world, id, BALANCER_WS_HOST, site.forwarding.ws_host);
    site_put(world, id, BALANCER_HTTP_HOST, site.forwarding.http_host);
    site_put(world, id, BALANCER_LOCATIONS, site.forwarding.locations);

    if (site.http.pass != NULL) {
        site_put_servers(world, id, conf, &site.http);
        site_put_upstream(world, id, &site.http);
        site_put(world, id, BALANCER_TIMEOUT_TUNNEL, max_u64(site.handshake.read_ns, 1));
    }
}
