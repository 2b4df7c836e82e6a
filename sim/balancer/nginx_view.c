/* See nginx_view.h. */
#include "sim/balancer/nginx_view.h"

#include "sim/balancer/balancer_state.h"
#include "sim/balancer/forwarding.h"

struct upstream_view nginx_view_upstream(const struct world *world, uint32_t id, uint32_t server)
{
    const struct balancer *balancer = balancer_of(world, id);
    const uint32_t number = backend_find(world, balancer, component_at(world, server)->name);
    if (number == 0)
        return (struct upstream_view){.state = UPSTREAM_MISSING};

    const struct backend *backend = &balancer->backends[number - 1];
    struct upstream_view view = {UPSTREAM_ACTIVE, backend->max_fails};
    if (backend->is_listed_down)
        view.state = UPSTREAM_DOWN;
    else if (!backend->up || peer_is_disabled(world, id, backend))
        view.state = UPSTREAM_FAILED;
    else if (backend->backup)
        view.state = UPSTREAM_BACKUP;
    return view;
}

bool nginx_view_retries_on(const struct world *world, uint32_t id, const char *argument)
{
    uint32_t cases = 0;
    if (!next_upstream_parse(argument, &cases) ||
        parameter_get(world, id, BALANCER_NEXT_TRIES) == 1)
        return false;
    return (balancer_of(world, id)->nginx.next & cases) == cases;
}

uint32_t nginx_view_wrong_port(const struct world *world, uint32_t id, uint32_t server)
{
    const struct balancer *balancer = balancer_of(world, id);
    const uint32_t address = tcp_address(world, component_at(world, server)->machine);
    for (uint32_t i = 0; i < balancer->backend_count; i++) {
        const struct backend *backend = &balancer->backends[i];
        if (backend->component != 0 && backend->address == address &&
            backend->port != component_port(world, server))
            return backend->port;
    }
    return 0;
}

unsigned nginx_view_reuse_obstacle(const struct world *world, uint32_t id)
{
    return balancer_of(world, id)->reuse_obstacle;
}

const char *nginx_view_forwarded_path(const struct world *world, uint32_t id, bool is_handshake)
{
    const struct balancer *balancer = balancer_of(world, id);
    const uint64_t missing = parameter_get(world, id, BALANCER_LOCATIONS);
    if ((missing & (is_handshake ? LOCATION_NO_WS : LOCATION_NO_HTTP)) != 0)
        return "";
    if (balancer->loaded_conf == 0)
        return is_handshake ? forwarding_ws_path(world, id) : "/";
    return is_handshake ? balancer->handshake.path : balancer->page.path;
}
