/* See nginx_parameters.h. */
#include "sim/balancer/nginx_parameters.h"

#include <string.h>

#include "sim/balancer/balancer_state.h"
#include "sim/balancer/forwarding.h"
#include "sim/balancer/nginx_package.h"
#include "sim/engine/minmax.h"
#include "sim/net/tcp/tcp_tell.h"
#include "sim/nginx_conf/nginx_conf.h"

#define UPSTREAM_WEIGHT_MAX 256u

/* A class of requests without a location takes the settings of the other class. */
struct proxied_site {
    struct nginx_settings http, handshake;
    struct forwarding forwarding;
};

static void proxied_site_read(struct proxied_site *site, const struct nginx_conf *conf,
                              const char *ws_path)
{
    const struct nginx_directive *http = forwarding_select_pass(conf, "/");
    const struct nginx_directive *handshake = forwarding_select_pass(conf, ws_path);
    nginx_conf_settings(conf, http ? http : handshake, &site->http);
    nginx_conf_settings(conf, handshake ? handshake : http, &site->handshake);
    site->forwarding = forwarding_of_conf(conf, http, handshake, ws_path);
}

/* --- Addresses -------------------------------------------------------------------------------- */

uint32_t nginx_parameters_find_machine(const struct world *world, uint32_t from, const char *host)
{
    const uint32_t named = component_find(world, host);
    if (named != 0)
        return component_at(world, named)->machine;
    if (strcmp(host, "localhost") == 0 || strcmp(host, "127.0.0.1") == 0)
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

/* Fills a zeroed list with the servers of a proxy_pass. */
static bool site_check_servers(const struct world *world, uint32_t id, struct nginx_conf *conf,
                               const struct nginx_directive *pass, uint32_t servers[BACKENDS_MAX])
{
    struct nginx_settings settings;
    nginx_conf_settings(conf, pass, &settings);

    unsigned count = 0;
    for (struct nginx_server line = {0}; nginx_conf_next_server(conf, &settings, &line);) {
        const uint32_t server = nginx_parameters_find_server(
            world, component_at(world, id)->machine, line.host, line.port);
        if (server == 0)
            return site_refuse(conf, line.directive, "an address and port that no app uses");
        if (count == BACKENDS_MAX || line.weight > UPSTREAM_WEIGHT_MAX)
            return site_refuse(conf, line.directive, "more than 128 servers or a weight above 256");
        for (unsigned i = 0; i < count; i++)
            if (servers[i] == server)
                return site_refuse(conf, line.directive, "listing a server twice");
        servers[count++] = server;
    }
    return true;
}

bool nginx_parameters_check(const struct world *world, uint32_t id, struct nginx_conf *conf)
{
    if (nginx_conf_select_server(conf, &(struct nginx_request){.path = "/", .port = 80}) == NULL)
        return site_refuse(conf, NULL, "a configuration without a server on port 80");

    uint32_t previous[BACKENDS_MAX] = {0};
    for (uint32_t i = 0; i < conf->count; i++) {
        const struct nginx_directive *pass = &conf->directives[i];
        if (!nginx_directive_is(pass, "proxy_pass"))
            continue;

        uint32_t servers[BACKENDS_MAX] = {0};
        if (!site_check_servers(world, id, conf, pass, servers))
            return false;
        if (previous[0] != 0 && memcmp(previous, servers, sizeof servers) != 0)
            return site_refuse(conf, pass, "locations with different upstream servers");
        memcpy(previous, servers, sizeof servers);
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
    static const unsigned lists[] = {
        BALANCER_TO,   BALANCER_WEIGHTS,          BALANCER_BACKUP,
        BALANCER_DOWN, BALANCER_SERVER_MAX_FAILS, BALANCER_SERVER_FAIL_TIMEOUT};
    const uint32_t machine = component_at(world, id)->machine;
    for (size_t i = 0; i < sizeof lists / sizeof *lists; i++) {
        char items[BACKENDS_MAX * NAME_BYTES];
        struct text list = TEXT_CLEARED(items);
        for (struct nginx_server line = {0}; nginx_conf_next_server(conf, settings, &line);) {
            const uint32_t server =
                nginx_parameters_find_server(world, machine, line.host, line.port);
            site_append_item(&list, lists[i], &line, component_at(world, server)->name);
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

static void site_put_upstream(struct world *world, uint32_t id, const struct nginx_conf *conf,
                              const struct nginx_settings *settings)
{
    site_put_servers(world, id, conf, settings);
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

void nginx_parameters_apply(struct world *world, uint32_t id, const struct nginx_conf *conf)
{
    struct proxied_site site;
    proxied_site_read(&site, conf, forwarding_ws_path(world, id));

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
        site_put_upstream(world, id, conf, &site.http);
        site_put(world, id, BALANCER_TIMEOUT_TUNNEL, max_u64(site.handshake.read_ns, 1));
    }
}
