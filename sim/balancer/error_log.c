/* See error_log.h. */
#include "sim/balancer/error_log.h"

#include <string.h>

#include "sim/balancer/balancer_state.h"
#include "sim/net/shell_request.h"

static void error_log_append_upstream(struct text *text, const struct world *world, uint32_t id,
                                      uint32_t server)
{
    const struct balancer *balancer = balancer_of(world, id);
    const struct backend *backend = server != 0 ? &balancer->backends[server - 1] : NULL;
    if (backend != NULL && backend->port != 0) {
        text_add_ip(text, backend->address);
        text_printf(text, ":%u", backend->port);
    } else if (backend != NULL && component_is_process(world, backend->component)) {
        text_add_ip(text, tcp_address(world, component_at(world, backend->component)->machine));
        text_printf(text, ":%u", component_port(world, backend->component));
    } else if (balancer->upstream_name[0] != 0) {
        text_add(text, balancer->upstream_name);
    } else {
        text_add(text, "app"); /* The generated site has this upstream block. */
    }
}

/* Follows ngx_http_log_error_handler. */
static void error_log_append_context(struct text *text, const struct world *world, uint32_t id,
                                     const struct front *front,
                                     const struct access_log_entry *request, bool is_proxied)
{
    text_add(text, ", client: ");
    text_add_ip(text, (uint32_t)front->address);
    text_printf(text, ", server: %s, request: \"%s %s HTTP/%s\"",
                balancer_of(world, id)->server_name, request->method, request->path,
                request->version);
    if (is_proxied) {
        text_add(text, ", upstream: \"http://");
        error_log_append_upstream(text, world, id, front->server);
        text_printf(text, "%s\"",
                    request->forwarded_path ? request->forwarded_path : request->path);
    }
    if (request->host != NULL)
        text_printf(text, ", host: \"%s\"", request->host);
}

/* The lab's screens show a short line that names the server, and repeats are folded by it. */
static void error_log_write(struct world *world, uint32_t id, const struct front *front,
                            enum log_severity severity, const char *reason, bool is_proxied)
{
    const struct balancer *balancer = balancer_of(world, id);
    struct text line = TEXT((char[200]){0});
    text_add(&line, reason);
    if (front->server != 0 && balancer->backends[front->server - 1].component != 0) {
        const struct backend *backend = &balancer->backends[front->server - 1];
        text_add(&line, ", upstream: \"");
        if (backend->port != 0)
            error_log_append_upstream(&line, world, id, front->server);
        else
            text_add(&line, component_at(world, backend->component)->name);
        text_add_char(&line, '"');
    }

    struct log_facts facts = {
        .severity = severity, .source = LOG_SOURCE_NGINX, .pid = nginx_worker_pid(world, id, 0)};

    uint64_t serial = front->serial;
    if (front->connection != 0)
        serial = front_at(world, balancer, front->connection)->serial;
    struct access_log_entry own = access_log_describe(
        world, id, front->request.type, front->request.flags, http_route(&front->request));
    const struct loaded_route *route =
        front->request.type == WS_UPGRADE ? &balancer->handshake : &balancer->page;
    if ((route->flags & (HEAD_UNKNOWN_PATH | HEAD_PAGE_PATH)) != 0)
        own.forwarded_path = route->path;

    struct shell_request *curl = shell_request_of(world, &front->request);
    if (curl != NULL) {
        own.method = curl->method;
        own.host = curl->typed.head.host;
        own.forwarded_path = curl->forwarded.path;
        text_add(&TEXT_CLEARED(own.path), curl->typed.path);
        text_add(&line, " (curl)"); /* The users' failures must not count as its repeats. */
    }

    struct text full = TEXT((char[680]){0});
    text_printf(&full, "*%" PRIu64 " %s", serial, reason);
    error_log_append_context(&full, world, id, front, &own, is_proxied);
    if (!balancer_is_tcp(world, id))
        facts.console_text = full.at;
    if (curl == NULL)
        component_log_often_with(world, id, facts, line.at);
    else if (shell_request_can_log(curl, world, id))
        component_log_with(curl->original, id, facts, line.at);
}

void error_log_failure(struct world *world, uint32_t id, const struct front *front,
                       enum next_failure failure)
{
    static const char *const log_messages[] = {
        [FAILURE_REFUSED] =
            "connect() failed (111: Connection refused) while connecting to upstream",
        [FAILURE_UNREACHED] =
            "upstream timed out (110: Connection timed out) while connecting to upstream",
        [FAILURE_SILENT] = ("upstream timed out (110: Connection timed out) while reading response "
                            "header from upstream"),
        [FAILURE_CLOSED] =
            "upstream prematurely closed connection while reading response header from upstream",
        [FAILURE_NO_ROUTE] =
            "connect() failed (113: No route to host) while connecting to upstream",
        [FAILURE_NO_PORT] =
            "connect() failed (99: Cannot assign requested address) while connecting to upstream"};
    const char *reason = log_messages[failure];
    if ((front->flags & FRONT_BEGUN) != 0 && failure == FAILURE_SILENT)
        reason = "upstream timed out (110: Connection timed out) while reading upstream";
    else if ((front->flags & FRONT_BEGUN) != 0)
        reason = "upstream prematurely closed connection while reading upstream";

    error_log_write(world, id, front, failure == FAILURE_NO_PORT ? SEVERITY_CRIT : SEVERITY_ERROR,
                    reason, true);
}

void error_log_no_live_upstreams(struct world *world, uint32_t id, const struct front *front)
{
    error_log_write(world, id, front, SEVERITY_ERROR,
                    "no live upstreams while connecting to upstream", true);
}

void error_log_missing_file(struct world *world, uint32_t id, const struct front *front,
                            const char *file)
{
    if (file[0] == 0)
        return;

    char reason[200];
    if (file[strlen(file) - 1] == '/')
        text_printf(&TEXT(reason),
                    "\"%.140sindex.html\" is not found (2: No such file or directory)", file);
    else
        text_printf(&TEXT(reason), "open() \"%.140s\" failed (2: No such file or directory)", file);
    error_log_write(world, id, front, SEVERITY_ERROR, reason, false);
}
