/* Determines whether the target of a call uses Redis's protocol, RESP. */
#include "sim/net/resp_target.h"

#include "sim/engine/depend.h"
#include "sim/engine/hot.h"
#include "sim/ids.h"

/* While all backends are down, the configured list is used instead. */
COLD static uint32_t first_configured_backend(const struct world *world, uint32_t id)
{
    struct dependencies backends;
    dependencies_of(world, id, &backends);
    return backends.count == 0 ? 0 : backends.at[0].part;
}

bool resp_is_target(const struct world *world, uint32_t id)
{
    if (component_at(world, id)->kind == KIND_BALANCER) {
        uint32_t backend = component_kind(world, id)->leads_to(world, id, 0);
        id = backend != 0 ? backend : first_configured_backend(world, id);
    }
    return component_at(world, id)->kind == KIND_STORE;
}
