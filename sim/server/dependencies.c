/*
 * Lists the components that a server connects to and depends on: the targets of its calls, its
 * message bus, its session store and its cache.
 */
#include <string.h>

#include "sim/server/server_state.h"

#define PUBLISHER_HOPS_MAX 3u

static uint32_t nth_call_target(const struct world *world, uint32_t id, uint32_t *i)
{
    for (uint32_t pool = POOL_CALLS; pool < server_of(world, id)->calls_end; pool++) {
        const struct call_target *call = server_target(world, id, pool);
        for (uint32_t k = 0, to;
             !call->settings.at_start && (to = call_target_destination(world, id, call, k)) != 0;
             k++)
            if ((*i)-- == 0)
                return to;
    }
    return 0;
}

static uint32_t next_downstream(const struct world *world, uint32_t from, uint32_t i)
{
    const struct kind *kind = component_kind(world, from);
    if (component_at(world, from)->kind == KIND_SERVER)
        return nth_call_target(world, from, &i); /* Servers may call each other in a cycle. */
    return kind == NULL || kind->leads_to == NULL ? 0 : kind->leads_to(world, from, i);
}

/* Returns whether `from`, or a component within `hops` of it, is a server that publishes to
 * `names`. */
static bool reaches_publisher(const struct world *world, uint32_t from, const char *names,
                              uint32_t hops)
{
    if (component_at(world, from)->kind == KIND_SERVER &&
        strcmp(bus_names(world, from), names) == 0)
        return true;
    for (uint32_t i = 0, to; hops != 0 && (to = next_downstream(world, from, i)) != 0; i++)
        if (reaches_publisher(world, to, names, hops - 1))
            return true;
    return false;
}

/* Returns the server's subscribe= names, or "" if a downstream message server publishes to that
 * bus, because the server then already depends on the bus through it. */
static const char *direct_subscription_names(const struct world *world, uint32_t id)
{
    const char *names = parameter_text(world, id, SERVER_SUBSCRIBE);
    for (uint32_t i = 0, to; names[0] != 0 && (to = next_downstream(world, id, i)) != 0; i++)
        if (reaches_publisher(world, to, names, PUBLISHER_HOPS_MAX))
            return "";
    return names;
}

/* The auxiliary dependencies are the bus, the subscription, the session store and the cache, in
 * this order. */
enum { AUXILIARY_SUBSCRIPTION = 1, AUXILIARY_CACHE = 3, AUXILIARY_COUNT };

static const char *auxiliary_dependency(const struct world *world, uint32_t id, uint32_t auxiliary,
                                        struct call_target *target)
{
    if (auxiliary != AUXILIARY_SUBSCRIPTION) {
        *target = *server_target(world, id, auxiliary == 0 ? POOL_BUS : auxiliary - 1);
        return call_target_names(world, target);
    }
    const char *names = direct_subscription_names(world, id);
    *target = (struct call_target){.discovery = server_of(world, id)->subscription.discovery};
    target->settings.lookup =
        bus_sentinel_names(world, names)[0] != 0 ? LOOKUP_SENTINELS : LOOKUP_DIRECT;
    return names;
}

uint32_t server_leads_to(const struct world *world, uint32_t id, uint32_t i)
{
    struct call_target target;
    uint32_t to = nth_call_target(world, id, &i);
    if (to != 0 || (to = routes_destination(world, id, &i)) != 0)
        return to;
    for (uint32_t auxiliary = 0; auxiliary < AUXILIARY_COUNT; auxiliary++) {
        const char *names = auxiliary_dependency(world, id, auxiliary, &target);
        for (uint32_t k = 0; (to = call_names_destination(world, id, names, &target, k)) != 0; k++)
            if (i-- == 0)
                return to;
    }
    return pools_standby(world, id, i);
}

/* Optional calls and startup calls are not hard dependencies, because a request is served
 * without the former and a running process no longer needs the latter. */
void server_depends(const struct world *world, uint32_t id, struct dependencies *dependencies)
{
    struct call_target target;
    for (uint32_t pool = POOL_CALLS; pool < server_of(world, id)->calls_end; pool++) {
        const struct call_target *call = server_target(world, id, pool);
        call_names_add_dependencies(world, id, call_target_names(world, call), call,
                                    call->settings.optional || call->settings.at_start,
                                    dependencies);
    }
    routes_add_dependencies(world, id, dependencies);
    const bool is_cache_optional = parameter_get(world, id, SERVER_CACHE_HANDLER) != 0;
    for (uint32_t auxiliary = 0; auxiliary < AUXILIARY_COUNT; auxiliary++)
        call_names_add_dependencies(world, id, auxiliary_dependency(world, id, auxiliary, &target),
                                    &target, auxiliary == AUXILIARY_CACHE && is_cache_optional,
                                    dependencies);
    /* Selects go to the standbys in round robin, even to one that is unavailable. */
    for (uint32_t i = 0, standby; (standby = pools_standby(world, id, i)) != 0; i++)
        dependency_add(
            world, dependencies,
            (struct dependency){.part = standby, .need = dependencies_next_group(dependencies)});
}

unsigned server_asks(const struct world *world, uint32_t id)
{
    struct route_targets targets;
    for (uint32_t pool = POOL_CALLS; pool < server_of(world, id)->calls_end; pool++) {
        const struct call_target *call = server_target(world, id, pool);
        uint32_t to = call_target_destination(world, id, call, 0);
        /* NULL if the target was removed. */
        const struct kind *kind = to != 0 ? component_kind(world, to) : NULL;
        if (kind != NULL && (kind->keeps || call->settings.is_sql) &&
            call_op_is_write(&call->settings))
            return ASKS_WRITES;
    }
    route_targets_of(world, id, &targets);
    return targets.has_writes ? ASKS_WRITES : 0;
}

bool server_publishes_to(const struct world *world, uint32_t server, uint32_t store)
{
    const struct call_target *bus = server_target(world, server, POOL_BUS);
    for (uint32_t i = 0, to; (to = call_target_destination(world, server, bus, i)) != 0; i++)
        if (to == store)
            return true;
    return false;
}
