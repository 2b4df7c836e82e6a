/* Determines whether a component is reachable, and formats the client's error if it is not. */
#include "sim/reachability.h"

#include "sim/net/way.h"

#define NO_ROUTE_NS  (3 * SECOND_NS)   /* A router tries three times to resolve the address. */
#define TIMED_OUT_NS (127 * SECOND_NS) /* connect(2) with tcp_syn_retries=6 */
#define SSH_PORT     22u

/* Returns whether the path to every other machine is cut in at least one direction. A connection
 * needs both directions. */
static bool is_cut_off(const struct world *world, uint32_t machine)
{
    bool has_other_machines = false;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_MACHINE)) != 0;) {
        if (id == machine)
            continue;
        has_other_machines = true;
        if (!way_is_cut_either(world, machine, id))
            return false;
    }
    return has_other_machines;
}

struct reachability reachability_check(const struct world *world, uint32_t id)
{
    const struct component *component = component_at(world, id);
    if (component->machine == 0)
        return (struct reachability){REACHABILITY_OK, 0};
    if (!component_at(world, component->machine)->up)
        return (struct reachability){REACHABILITY_NO_ROUTE, NO_ROUTE_NS};
    if (is_cut_off(world, component->machine))
        return (struct reachability){REACHABILITY_TIMED_OUT, TIMED_OUT_NS};
    if (!component->up)
        return (struct reachability){REACHABILITY_REFUSED, 0};
    if (component->paused)
        return (struct reachability){REACHABILITY_NO_RESPONSE, TIME_NEVER};
    return (struct reachability){REACHABILITY_OK, 0};
}

void reachability_append_error(struct text *text, const struct world *world, uint32_t id,
                               enum reachability_status status)
{
    static const char *const reasons[] = {[REACHABILITY_NO_ROUTE] = "No route to host",
                                          [REACHABILITY_TIMED_OUT] = "Connection timed out",
                                          [REACHABILITY_REFUSED] = "Connection refused"};
    const struct component *component = component_at(world, id);
    bool is_redis = component->kind == KIND_STORE || component->kind == KIND_SENTINEL;
    if (status == REACHABILITY_OK || status == REACHABILITY_NO_RESPONSE)
        return;
    text_add(text, is_redis                          ? "Could not connect to Redis at "
                   : component->kind == KIND_MACHINE ? "ssh: connect to host "
                                                     : "nc: connect to ");
    text_printf(text, "%s%s", component->name, is_redis ? ":" : " port ");
    text_add_u64(text, component->kind == KIND_MACHINE ? SSH_PORT : component_port(world, id));
    text_add(text, is_redis || component->kind == KIND_MACHINE ? ": " : " (tcp) failed: ");
    text_printf(text, "%s\n", reasons[status]);
}
