/*
 * Predicts the response that an HTTP request would get now, by following it through balancers,
 * servers and their calls in their current state. If nothing blocks the request, it gets the result
 * of the server's last request, which reflects queues, pools and locks.
 */
#include "sim/shell_tools/internal.h"

#include "sim/balancer/balancer_state.h"
#include "sim/engine/minmax.h"
#include "sim/pool/view.h"
#include "sim/redis/cluster_view.h"
#include "sim/route/mix.h"
#include "sim/route/process_routes.h"
#include "sim/server/http/handshake.h"
#include "sim/server/server_state.h"
#include "sim/shell_tools/redis.h"

#define RECENT_NS (2 * SECOND_NS)
/* Components that one request may visit. They may call each other in a cycle. */
#define PROBE_HOPS_MAX 64u

uint64_t probe_timeout_ns(uint64_t setting_ns)
{
    return setting_ns != 0 ? setting_ns : TIME_NEVER;
}

enum probe_result probe_connect_to_component(struct probe *probe, uint32_t from, uint32_t *to,
                                             uint64_t max_wait_ns)
{
    struct shell_host host;
    if (*to == 0 ||
        !probe_resolve(probe->world, from, component_at(probe->world, *to)->name, &host))
        return PROBE_REFUSED;
    return probe_connect(probe, from, &host, component_port(probe->world, *to), max_wait_ns, to);
}

bool probe_times_out(struct probe *probe, bool no_response, uint64_t start_ns, uint64_t max_wait_ns)
{
    if (max_wait_ns == TIME_NEVER || (!no_response && probe->elapsed_ns - start_ns < max_wait_ns))
        return false;
    probe->elapsed_ns = start_ns + max_wait_ns;
    return true;
}

uint32_t probe_borrow_connection(struct probe *probe, uint32_t server, const char *name,
                                 uint32_t *database, uint64_t max_wait_ns)
{
    const struct world *world = probe->world;
    const uint64_t start_ns = probe->elapsed_ns;
    uint64_t timeout_ns;
    const uint64_t wait_ns = pool_expected_wait(world, server, name, &probe->random, &timeout_ns);
    timeout_ns = min_u64(probe_timeout_ns(timeout_ns), max_wait_ns);

    const bool is_open = probe_connect_to_component(probe, component_at(world, server)->machine,
                                                    database, timeout_ns) == PROBE_OPEN &&
                         *database != 0;
    /* HikariCP keeps reconnecting until connectionTimeout, even if the database refuses. */
    if (!is_open && parameter_get(world, server, SERVER_POOL + POOL_RULES) != POOL_HIKARI)
        return 502;

    const bool gets_none = !is_open || wait_ns == TIME_NEVER;
    if (!gets_none)
        probe->elapsed_ns += wait_ns;
    if (probe_times_out(probe, gets_none, start_ns, timeout_ns))
        return 504;
    return gets_none ? STATUS_SILENT : 200;
}

/* Returns 200 if the server gets a connection to *to, which becomes the component that listens. */
static uint32_t call_connect_status(struct probe *probe, uint32_t id,
                                    const struct call_settings *call, uint32_t *to,
                                    uint64_t max_wait_ns)
{
    if (call->is_sql)
        return probe_borrow_connection(probe, id, call->name, to, max_wait_ns);

    const enum probe_result result =
        probe_connect_to_component(probe, component_at(probe->world, id)->machine, to, max_wait_ns);
    if (result == PROBE_TIMED_OUT)
        return 504;
    return result == PROBE_OPEN && *to != 0 ? 200 : 502;
}

/* Returns 200, STATUS_SILENT, or the status with which a gateway would report the failure. */
static uint32_t call_status(struct probe_request *request, uint32_t id,
                            const struct call_target *call, enum call_op op)
{
    struct probe *probe = request->probe;
    const struct world *world = probe->world;
    const uint64_t start_ns = probe->elapsed_ns,
                   max_wait_ns = probe_timeout_ns(call->settings.timeout_ns);
    uint32_t to = call_target_destination(world, id, call, 0);
    uint32_t status = call_connect_status(probe, id, &call->settings, &to, max_wait_ns);
    if (status != 200)
        return status;

    const bool is_write = op == CALL_OP_SET || op == CALL_OP_INCR;
    request->route = 0;
    if (op == CALL_OP_HTTP)
        status = probe_http_request(request, component_at(world, id)->machine, to).status;
    else if (component_at(world, to)->paused)
        status = STATUS_SILENT;
    else if (redis_refuses(world, to, is_write) ||
             (is_write && redis_refuses_for_memory(world, to)))
        status = 502;

    if (probe_times_out(probe, status == STATUS_SILENT, start_ns, max_wait_ns))
        return 504;
    return status == 200 || status == STATUS_SILENT ? status : 502;
}

/* Evaluates one health indicator of /actuator/health (sim/server/http/actuator.c). Redis's only
 * reads, so it stays up while Redis refuses writes. */
static uint32_t indicator_status(struct probe *probe, uint32_t id, const struct call_settings *call,
                                 uint32_t to)
{
    const struct world *world = probe->world;
    const uint64_t start_ns = probe->elapsed_ns;
    const uint64_t max_wait_ns = call->is_sql ? TIME_NEVER : probe_timeout_ns(call->timeout_ns);
    const uint32_t status = call_connect_status(probe, id, call, &to, max_wait_ns);
    if (status != 200)
        return status == STATUS_SILENT ? status : 503;
    if (is_cluster_node(world, to) && !cluster_state_is_ok(world, to))
        return 503;
    if (!component_at(world, to)->paused)
        return 200;

    /* A frozen database fails the validation of each connection until connectionTimeout. */
    const uint64_t pool_timeout_ns =
        probe_timeout_ns(parameter_get(world, id, SERVER_POOL + POOL_CONNECTION_TIMEOUT) * MS_NS);
    if (probe_times_out(probe, true, start_ns, call->is_sql ? pool_timeout_ns : max_wait_ns))
        return 503;
    return STATUS_SILENT;
}

/* Evaluates the indicator of a target that only the server's routes use. */
static uint32_t route_indicator_status(struct probe *probe, uint32_t id, const char *names)
{
    const struct world *world = probe->world;
    struct call_settings call = {
        .is_sql = pools_accepts_sql(world, component_find(world, names)),
        .timeout_ns = calls_redis_timeout(world, id, runs_of(world, id)->timeout_ns)};
    text_add(&TEXT(call.name), names);
    return indicator_status(probe, id, &call, call_names_destination(world, id, names, NULL, 0));
}

static uint32_t actuator_status(struct probe *probe, uint32_t id)
{
    struct world *world = probe->world;
    struct route_targets targets;
    route_targets_of(world, id, &targets);

    const uint32_t pools = server_of(world, id)->calls_end;
    bool is_down = actuator_disk_is_down(world, id) || actuator_bus_is_down(world, id);
    for (uint32_t i = 0; i < pools + targets.count; i++) {
        uint32_t status = 200;
        if (i < pools && actuator_has_indicator(world, id, i))
            status = indicator_status(probe, id, &server_target(world, id, i)->settings,
                                      actuator_target(world, id, i));
        else if (i >= pools &&
                 actuator_checks_route_target(world, id, targets.items[i - pools].names))
            status = route_indicator_status(probe, id, targets.items[i - pools].names);
        if (status == STATUS_SILENT)
            return status;
        is_down |= status != 200;
    }
    return is_down ? 503 : 200;
}

/* curl sends no cookie, so it is a new visitor, whose session is written to Redis. */
static uint32_t session_status(struct probe_request *request, uint32_t id)
{
    const struct world *world = request->probe->world;
    if (request->flags != 0 || sessions_redis_name(world, id)[0] == 0)
        return 200;

    struct probe_request write = *request;
    return call_status(&write, id, server_target(world, id, POOL_SESSIONS), CALL_OP_SET);
}

/* Returns 200 if the server would accept a request. */
static uint32_t admission_status(const struct world *world, uint32_t id)
{
    const struct server *server = server_of(world, id);
    if (server->heap.out || server->files_full ||
        server->connections >= parameter_get(world, id, SERVER_MAX_CONNECTIONS))
        return STATUS_SILENT;
    if (server->queued > 0 && server->queued >= parameter_get(world, id, SERVER_QUEUE))
        return 503;
    return 200;
}

/* While requests queue for a thread, the last response is a better predictor than the route's
 * code. */
static struct probe_response route_response(struct probe_request *request, uint32_t id,
                                            uint32_t route)
{
    struct probe *probe = request->probe;
    const struct server *server = server_of(probe->world, id);
    const struct last_answer *last = &server->last_answer;
    const bool is_recent = last->status != 0 && probe->world->now_ns - last->at_ns < RECENT_NS;
    const uint64_t start_ns = probe->elapsed_ns;
    if (server->queued > 0 && !is_recent)
        return (struct probe_response){STATUS_SILENT, id, NAME_NONE};
    probe->elapsed_ns +=
        cpu_time_ns(probe->world, id, parameter_get(probe->world, id, SERVER_SERVICE)) +
        parameter_get(probe->world, id, SERVER_EXTERNAL);
    struct probe_response response = probe_route(request, id, route);
    if (server->queued > 0 && probe->elapsed_ns < start_ns + last->took_ns)
        probe->elapsed_ns = start_ns + last->took_ns;
    if (server->queued > 0 && response.status == 200 && last->timed_out)
        return (struct probe_response){504, id, NAME_TIMEOUT};
    return response;
}

/* A read first looks in the cache, and a write deletes its key there. */
static uint32_t cache_status(struct probe_request *request, uint32_t id)
{
    const struct world *world = request->probe->world;
    const uint32_t status =
        call_status(request, id, server_target(world, id, POOL_CACHE), CALL_OP_GET);
    if (status != STATUS_SILENT && parameter_get(world, id, SERVER_CACHE_HANDLER) != 0)
        return 200;
    return status;
}

static uint32_t server_status(struct probe_request *request, uint32_t id)
{
    struct probe *probe = request->probe;
    const struct world *world = probe->world;
    const struct server *server = server_of(world, id);
    const struct last_answer *last = &server->last_answer;
    bool is_recent = last->status != 0 && world->now_ns - last->at_ns < RECENT_NS;
    uint64_t start_ns = probe->elapsed_ns;
    if (request->flags != 0 && server->queued > 0 && !is_recent)
        return STATUS_SILENT;
    if (request->flags != 0)
        return (request->flags & HTTP_FLAG_ACTUATOR) != 0 ? actuator_status(probe, id) : 200;
    for (uint32_t pool = POOL_CALLS; pool < server->calls_end; pool++) {
        const struct call_target *call = server_target(world, id, pool);
        uint32_t status = call->settings.cached ? cache_status(request, id) : 200;
        if (status != 200)
            return status;
        if (call->settings.at_start || (call->settings.cached && is_recent))
            continue; /* The last request reflects whether the cache hits. */
        status = call_status(request, id, call, (enum call_op)call->settings.op);
        if (status != 200 && (!call->settings.optional || status == STATUS_SILENT))
            return status;
    }
    if (is_recent) {
        probe->elapsed_ns = start_ns + last->took_ns;
        return (uint32_t)last->status;
    }
    probe->elapsed_ns += cpu_time_ns(world, id, parameter_get(world, id, SERVER_SERVICE)) +
                         parameter_get(world, id, SERVER_EXTERNAL);
    return server->queued > 0 ? STATUS_SILENT : 200;
}

static struct probe_response balancer_response(struct probe_request *request, uint32_t from,
                                               uint32_t id)
{
    struct probe *probe = request->probe;
    const struct world *world = probe->world;
    uint32_t machine = component_at(world, id)->machine, backend_number = 0, to = 0;
    struct front client_connection = {.address = tcp_address(world, from)};
    bool tcp = balancer_is_tcp(world, id), open = false;
    for (uint64_t i = 0; !open && i <= parameter_get(world, id, BALANCER_RETRIES); i++) {
        if (i == 0 || parameter_get(world, id, BALANCER_REDISPATCH))
            backend_number = backend_pick(world, id, &client_connection, backend_number);
        if (backend_number == 0)
            break;
        to = balancer_of(world, id)->backends[backend_number - 1].component;
        open =
            probe_connect_to_component(
                probe, machine, &to,
                probe_timeout_ns(parameter_get(world, id, BALANCER_TIMEOUT_CONNECT))) == PROBE_OPEN;
    }
    if (!open || to == 0)
        return (struct probe_response){tcp ? STATUS_CLOSED : 503, id, NAME_NONE};
    uint64_t start_ns = probe->elapsed_ns;
    struct probe_response response = probe_http_request(request, machine, to);
    if (probe_times_out(probe, response.status == STATUS_SILENT, start_ns,
                        probe_timeout_ns(parameter_get(world, id, BALANCER_TIMEOUT_SERVER))))
        return (struct probe_response){tcp ? STATUS_CLOSED : 504, id, NAME_NONE};
    return response.status == STATUS_CLOSED && !tcp ? (struct probe_response){502, id, NAME_NONE}
                                                    : response;
}

/* A server without routes, or with `calls=`, responds to every path. */
static bool has_only_routes(const struct world *world, uint32_t id)
{
    uint32_t routes[ROUTES_MAX];
    const unsigned calls = (unsigned)parameter_find(component_kind(world, id), "calls");
    return routes_served(world, id, routes) != 0 && parameter_text(world, id, calls)[0] == 0;
}

static struct probe_response app_response(struct probe_request *request, uint32_t id)
{
    const struct world *world = request->probe->world;
    if (admission_status(world, id) != 200)
        return (struct probe_response){admission_status(world, id), id, NAME_NONE};

    const struct handshake_verdict verdict =
        handshake_judge_head(world, id, request->path, &request->head);
    /* A route may have the endpoint's name, and then it still gets the plain requests. */
    if (verdict.status != 0 &&
        (request->route == 0 || request->head.upgrade[0] != 0 || request->head.has_invalid_host)) {
        request->handshake_body = verdict.body;
        handshake_log(request->probe->world, id, &verdict);
        return (struct probe_response){verdict.status, id, NAME_NONE};
    }
    if (request->is_unknown_path && (request->is_misrouted || has_only_routes(world, id)))
        return (struct probe_response){404, id, NAME_NONE};

    /* The server's own calls pass on neither the path nor the headers. */
    struct probe_request inner = {.probe = request->probe,
                                  .flags = request->flags,
                                  .route = request->route,
                                  .hops = request->hops,
                                  .method = "GET",
                                  .path = "/",
                                  .head.host = "localhost",
                                  .deadline_ns = TIME_NEVER};
    const uint32_t route = request->route != 0 ? request->route : route_mix_of(world, id).routes[0];
    struct probe_response response = {session_status(&inner, id), id, NAME_NONE};
    request->session_failed = response.status != 200;
    if (response.status == 200 && request->flags == 0 && route != 0)
        response = route_response(&inner, id, route);
    else if (response.status == 200)
        response.status = server_status(&inner, id);
    if (response.status == 502 || response.status == 504)
        response.status = server_failure_status(world, id, response.status);
    request->hops = inner.hops;
    return response;
}

struct probe_response probe_http_request(struct probe_request *request, uint32_t from, uint32_t id)
{
    const struct component *target = component_at(request->probe->world, id);
    uint64_t rtt_ns;
    while (probe_echo(request->probe, from, target->machine, &rtt_ns) != PROBE_OPEN &&
           request->hops++ < PROBE_HOPS_MAX)
        request->probe->elapsed_ns += 200 * MS_NS; /* TCP_RTO_MIN */
    request->probe->elapsed_ns += rtt_ns;
    if (target->paused || request->hops++ >= PROBE_HOPS_MAX)
        return (struct probe_response){STATUS_SILENT, id, NAME_NONE};
    if (balancer_is_nginx(request->probe->world, id) && !balancer_is_tcp(request->probe->world, id))
        return probe_nginx_request(request, from, id);
    if (target->kind == KIND_BALANCER)
        return balancer_response(request, from, id);
    if (target->kind == KIND_SERVER)
        return app_response(request, id);
    return (struct probe_response){STATUS_CLOSED, id, NAME_NONE};
}
