/* See nginx_view.h. */
#include "sim/balancer/nginx_view.h"

#include "sim/balancer/balancer_state.h"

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
