/*
 * Assigns real TCP ports to the simulated Redis servers and Sentinels, and keeps each port open,
 * silent or refusing according to its component's state.
 */
#include <errno.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/tools/serve/serve_state.h"
#include "sim/engine/need.h"

#define FIRST_REDIS_PORT    16379u
#define FIRST_SENTINEL_PORT 26379u
#define PORT_ATTEMPTS_MAX   1000u /* Maximum number of ports to try for one component. */

/* --- Adding the app to the simulation --------------------------------------------------------- */

/* Finds an unused component name, for example `app`, or `app-2` if that is taken. */
static void find_unused_name(const struct world *world, const char *base, char name[32])
{
    struct text text = {.at = name, .bytes = 32};
    for (unsigned i = 1; i == 1 || component_find(world, name) != 0; i++) {
        text_clear(&text);
        text_add(&text, base);
        if (i > 1)
            text_printf(&text, "-%u", i);
    }
}

/* Adds the app and its machine through commands, so that a shared run includes them. */
static bool add_app_components(struct serve *serve, struct error *error)
{
    char machine[32], app[32], line[100];
    find_unused_name(served_world(serve), "laptop", machine);
    text_printf(&TEXT(line), "machine %s", machine);
    if (!session_line(serve->session, line, error))
        return false;
    find_unused_name(served_world(serve), "app", app);
    text_printf(&TEXT(line), "add guest %s on %s", app, machine);
    return session_line(serve->session, line, error);
}

/* --- Port assignment -------------------------------------------------------------------------- */

static bool record_served_port(struct serve *serve, uint32_t component, uint16_t port)
{
    struct external_app_input input = {
        .kind = EXTERNAL_APP_EXPOSE_PORT, .to = component, .port = port};
    serve->ports[serve->port_count++] = (struct serve_port){.component = component, .port = port};
    return session_input(serve->session, &input);
}

/* Returns true if the port is already assigned. Trying to bind is not enough, because a port
 * that currently refuses connections could be bound again. */
static bool port_is_assigned(const struct serve *serve, uint32_t port)
{
    for (uint32_t i = 0; i < serve->port_count; i++)
        if (serve->ports[i].port == port)
            return true;
    return false;
}

/* Assigns the first free port at or after `first` to the component. */
static bool assign_free_port(struct serve *serve, uint32_t component, uint32_t first)
{
    for (uint32_t port = first; port < first + PORT_ATTEMPTS_MAX && port <= UINT16_MAX; port++)
        if (!port_is_assigned(serve, port) &&
            sockets_bind_port(serve->sockets, serve->port_count, (uint16_t)port))
            return record_served_port(serve, component, (uint16_t)port);
    return false;
}

static bool is_served(const struct serve *serve, uint32_t component)
{
    for (uint32_t i = 0; i < serve->port_count; i++)
        if (serve->ports[i].component == component)
            return true;
    return false;
}

static void assign_ports_for_kind(struct serve *serve, enum kind_id kind, uint32_t first)
{
    const struct world *world = served_world(serve);
    for (uint32_t component = component_next(world, 0, kind); component != 0;
         component = component_next(world, component, kind))
        if (serve->port_count < PORTS_MAX && !is_served(serve, component))
            assign_free_port(serve, component, first);
}

static void assign_all_ports(struct serve *serve)
{
    uint32_t first = serve->options.port ? serve->options.port : FIRST_REDIS_PORT;
    serve->component_count = served_world(serve)->components;
    assign_ports_for_kind(serve, KIND_STORE, first);
    assign_ports_for_kind(serve, KIND_SENTINEL, FIRST_SENTINEL_PORT);
}

/* Opens the port that the user asked for. Fails if it is taken, without trying another port. */
static bool open_requested_port(struct serve *serve, struct error *error)
{
    char number[8];
    uint32_t redis = component_next(served_world(serve), 0, KIND_STORE);
    if (serve->options.port == 0 || redis == 0)
        return true;
    if (sockets_bind_port(serve->sockets, 0, serve->options.port))
        return record_served_port(serve, redis, serve->options.port);
    int reason = errno;
    text_add_u64(&TEXT(number), serve->options.port);
    error_set(error, ERROR_PORT_TAKEN, 0, number, strerror(reason));
    return false;
}

static bool has_app(const struct serve *serve)
{
    return component_is_process(served_world(serve), serve->app) &&
           component_at(served_world(serve), serve->app)->kind == KIND_GUEST;
}

/* Adds the app to the simulation if necessary and sends it the date and the port assignments.
 * This is repeated after a rewind to a time before the app was added. */
static bool register_app(struct serve *serve, struct error *error)
{
    uint64_t elapsed_ns = serve->options.wall_ns() - serve->opened_ns;
    if (external_app_find(served_world(serve)) == 0 && !add_app_components(serve, error))
        return false;
    serve->app = external_app_find(served_world(serve));
    struct external_app_input date = {.kind = EXTERNAL_APP_DATE,
                                      .date_ms = serve->options.date_ms + elapsed_ns / MS_NS -
                                                 session_now(serve->session) / MS_NS};
    bool sent = session_input(serve->session, &date);
    for (uint32_t i = 0; i < serve->port_count; i++) {
        struct external_app_input assignment = {.kind = EXTERNAL_APP_EXPOSE_PORT,
                                                .to = serve->ports[i].component,
                                                .port = serve->ports[i].port};
        sent = session_input(serve->session, &assignment) && sent;
    }
    if (!sent)
        need_room(served_world(serve), error);
    return sent;
}

bool ports_open(struct serve *serve, struct error *error)
{
    if (!register_app(serve, error) || !open_requested_port(serve, error))
        return false;
    assign_all_ports(serve);
    if (serve->port_count == 0)
        error_set(error, ERROR_NOTHING_SERVED, 0, NULL);
    return serve->port_count != 0;
}

/* --- Port states ------------------------------------------------------------------------------ */

static enum port_state port_state_for_component(const struct serve *serve, uint32_t component)
{
    const struct world *world = served_world(serve);
    if (!component_is_process(world, component) || !has_app(serve) ||
        session_behind(serve->session))
        return PORT_REFUSING;
    switch (external_app_connect_result(world, serve->app, component)) {
    case APP_CONNECT_ACCEPTED:
        return PORT_OPEN;
    case APP_CONNECT_NO_RESPONSE:
        return PORT_SILENT;
    default:
        return PORT_REFUSING;
    }
}

void ports_update(struct serve *serve)
{
    struct error error;
    if (!has_app(serve) && !session_behind(serve->session))
        register_app(serve, &error);
    if (served_world(serve)->components != serve->component_count)
        assign_all_ports(serve);
    for (uint32_t i = 0; i < serve->port_count; i++) {
        struct serve_port *port = &serve->ports[i];
        enum port_state state = port_state_for_component(serve, port->component);
        if (state == port->state)
            continue;
        bool is_set = sockets_set_port(serve->sockets, i, state);
        if (is_set)
            port->state = state;
        else if (!serve->port_taken[i])
            app_events_report_port_taken(serve, port);
        serve->port_taken[i] = !is_set;
    }
}

const struct serve_port *serve_port(const struct serve *serve, uint32_t i)
{
    return i < serve->port_count ? &serve->ports[i] : NULL;
}

void serve_port_describe(const struct serve *serve, const struct serve_port *port, struct text *to)
{
    text_printf(to,
                tr(serve->options.language,
                   "%s: redis-cli -p %u (simulated; its data is discarded on exit)",
                   "%s: redis-cli -p %u (시뮬레이션이므로 종료하면 데이터가 삭제됩니다)"),
                component_at(served_world(serve), port->component)->name, (unsigned)port->port);
}
