/* Predicts what nginx does with a request. Only its logs change, so max_fails counts nothing. */
#include "sim/shell_tools/internal.h"

#include "sim/balancer/access_log.h"
#include "sim/balancer/balancer_state.h"
#include "sim/balancer/error_log.h"
#include "sim/balancer/forwarding.h"
#include "sim/net/tcp/tcp_tell.h"

/* Sends the request to one server. Returns false and sets *failure if no response arrives. */
static bool probe_try_upstream(struct probe_request *request, uint32_t id,
                               const struct backend *backend, struct probe_response *response,
                               enum next_failure *failure)
{
    struct probe *probe = request->probe;
    const uint32_t machine = component_at(probe->world, id)->machine;
    const uint64_t timeout_ns =
        probe_timeout_ns(parameter_get(probe->world, id, BALANCER_TIMEOUT_CONNECT));
    uint32_t server = backend->component;
    enum probe_result result;
    if (backend->port == 0) {
        result = probe_connect_to_component(probe, machine, &server, timeout_ns);
    } else {
        struct shell_host host = {.address = backend->address};
        if (!backend->has_no_host)
            host.machine = component_at(probe->world, server)->machine;
        if (server != host.machine)
            host.component = server;
        result = probe_connect(probe, machine, &host, backend->port, timeout_ns, &server);
    }

    if (result == PROBE_NO_ROUTE) {
        *failure = FAILURE_NO_ROUTE;
        return false;
    }
    if (result != PROBE_OPEN || server == 0) {
        *failure = result == PROBE_TIMED_OUT ? FAILURE_UNREACHED : FAILURE_REFUSED;
        return false;
    }

    const uint64_t start_ns = probe->elapsed_ns;
    *response = probe_http_request(request, machine, server);
    if (probe_times_out(
            probe, response->status == STATUS_SILENT, start_ns,
            probe_timeout_ns(parameter_get(probe->world, id, BALANCER_TIMEOUT_SERVER)))) {
        *failure = FAILURE_SILENT;
        return false;
    }
    *failure = FAILURE_CLOSED;
    return response->status != STATUS_CLOSED;
}

static struct probe_response probe_upstreams(struct probe_request *request, uint32_t id,
                                             struct front front,
                                             const struct access_log_entry *logged)
{
    struct world *world = request->probe->world;
    struct balancer *balancer = balancer_of(world, id);
    for (front.server = backend_pick(world, id, &front, 0); front.server != 0;
         front.server = backend_pick_untried(world, id, &front)) {
        struct probe_response response = {0};
        enum next_failure failure;
        const bool has_response = probe_try_upstream(
            request, id, &balancer->backends[front.server - 1], &response, &failure);
        if (request->probe->elapsed_ns >= request->deadline_ns)
            return (struct probe_response){STATUS_SILENT, id, NAME_NONE};

        uint32_t retry_case = next_case_for_status(response.status);
        if (!has_response) {
            const bool timed_out = failure == FAILURE_UNREACHED || failure == FAILURE_SILENT;
            error_log_failure(world, id, &front, logged, failure);
            retry_case = timed_out ? NEXT_TIMEOUT : NEXT_ERROR;
            response = (struct probe_response){timed_out ? 504 : 502, id, NAME_NONE};
        }

        const bool was_sent = failure == FAILURE_SILENT || failure == FAILURE_CLOSED;
        if (!next_take_retry(world, id, &front, retry_case, was_sent))
            return response;
    }

    error_log_no_live_upstreams(world, id, &front, logged);
    return (struct probe_response){502, id, NAME_NONE};
}

/* Sends the request on with the path and the headers that the configuration gives it. */
static struct probe_response probe_proxy(struct probe_request *request, uint32_t from, uint32_t id)
{
    struct world *world = request->probe->world;
    struct front front = {.address = tcp_address(world, from),
                          .serial = ++balancer_of(world, id)->connection_serial,
                          .tries = next_retries(world, id),
                          .request.type = HTTP_REQUEST};
    if (shell_is_one_of(request->method, "POST PATCH LOCK"))
        front.request.flags = HTTP_FLAG_POST;

    char target[FORWARDED_PATH_BYTES];
    struct access_log_entry logged = {.method = request->method,
                                      .version = "1.1",
                                      .host = request->head.host,
                                      .forwarded_path = target};
    text_add(&TEXT(logged.path), request->path);

    struct probe_request sent = *request;
    uint32_t address = tcp_address(world, component_at(world, id)->machine);
    if (request->address >> 24 == TCP_LOOPBACK >> 24)
        address = TCP_LOOPBACK;
    if (!forwarding_rewrite_head(world, id, address, request->path, &sent.head,
                                 &TEXT_CLEARED(target))) {
        error_log_missing_file(world, id, &front, &logged, target);
        return (struct probe_response){404, id, NAME_NONE};
    }

    sent.address = 0;
    if (!str_equals(target, request->path)) {
        const char *ws_path = forwarding_ws_path(world, id);
        sent.is_misrouted =
            !request->is_unknown_path || strncmp(request->path, ws_path, strlen(ws_path)) == 0;
        probe_request_set_path(&sent, target);
    }
    const struct probe_response response = probe_upstreams(&sent, id, front, &logged);
    request->hops = sent.hops;
    request->handshake_body = sent.handshake_body;
    request->session_failed = sent.session_failed;
    return response;
}

struct probe_response probe_nginx_request(struct probe_request *request, uint32_t from, uint32_t id)
{
    struct world *world = request->probe->world;
    /* A request needs one connection and one file for its client, and as many for its upstream. */
    const uint64_t files = workers_free_files(world, id),
                   connections = workers_free_connections(world, id);
    if (files == 0)
        return (struct probe_response){STATUS_SILENT, id, NAME_NONE};
    if (connections == 0)
        return (struct probe_response){STATUS_CLOSED, id, NAME_NONE};

    struct probe_response response = {0, id, NAME_NONE};
    if (request->head.has_invalid_host)
        response.status = 400;
    else if (files == 1 || connections == 1)
        response.status = 500;
    else
        response = probe_proxy(request, from, id);

    /* nginx logs 499 if the client gives up before the response. */
    struct access_entry entry = {.address = tcp_address(world, from), .status = 499};
    if (response.status != STATUS_SILENT) {
        struct text body = TEXT((char[HTTP_PAGE_BYTES]){0});
        if (!str_equals(request->method, "HEAD"))
            http_page_append_body(&body, request, response);
        entry.status = response.status;
        entry.body_bytes = body.used;
    }
    char line[120];
    text_printf(&TEXT(line), "%.*s %.*s HTTP/1.1", 16, request->method, 90, request->path);
    access_log_record_curl(world, id, entry, line);
    return response;
}
