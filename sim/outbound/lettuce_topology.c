/*
 * Chooses the node to which Lettuce sends a command, and refreshes a cluster's slot map.
 *
 * By default, Lettuce asks the Sentinels only when it connects (TRUTH lettuce.sentinel-silent), and
 * never reloads a cluster's slot map (TRUTH lettuce.cluster-stale).
 */
#include "sim/outbound/lettuce_state.h"
#include "sim/outbound/replica_reads.h"

/* --- Redis Cluster ---------------------------------------------------------------------------- */

static void slots_reload(struct world *world, uint32_t id, uint32_t index)
{
    struct lettuce_endpoint *endpoint = lettuce_endpoint_at(world, id, index);
    uint32_t target = endpoint->target;
    if (endpoint->state == ENDPOINT_CONNECTING)
        return;
    endpoint->state = ENDPOINT_CONNECTING;
    lettuce_timer_set(world, id, index, lettuce_connect_timeout(world, id, target));
    if (lettuce_reads_replicas(world, id, call_target_at(world, id, target)))
        replica_scan_request(world, id, target);
    call_cluster_refresh(world, id, target);
    /* A map that has just been loaded is not requested again. */
    if (call_target_at(world, id, target)->slots.socket == 0)
        lettuce_slots_on_result(world, id, target, SLOTS_UNAVAILABLE);
}

void lettuce_slots_on_timer(struct world *world, uint32_t id, uint32_t index)
{
    struct lettuce_endpoint *endpoint = lettuce_endpoint_at(world, id, index);
    uint32_t target = endpoint->target;
    if (endpoint->state == ENDPOINT_WAITING) {
        slots_reload(world, id, index);
        return;
    }
    lettuce_timer_set(world, id, index, lettuce_connect_timeout(world, id, target));
    call_cluster_on_timeout(world, id, target);
    if (call_target_at(world, id, target)->slots.socket == 0)
        lettuce_slots_on_result(world, id, target, SLOTS_UNAVAILABLE);
}

void lettuce_slots_on_result(struct world *world, uint32_t id, uint32_t target,
                             enum slot_refresh_result result)
{
    uint32_t index = lettuce_find(world, id, target, ENDPOINT_SLOT_LOOKUP, 0);
    if (index == 0 || result == SLOTS_PENDING)
        return;
    if (call_target_at(world, id, target)->slots.ranges.count == 0) {
        lettuce_fail_first_connect(world, id, index);
        return;
    }
    struct lettuce_endpoint *endpoint = lettuce_endpoint_at(world, id, index);
    uint64_t period_ns = lettuce_of(world, id)->settings[LETTUCE_REFRESH_PERIOD];
    endpoint->state = ENDPOINT_WAITING;
    lettuce_timer_set(
        world, id, index,
        period_ns == 0 ? 0 : period_ns - (world->now_ns - endpoint->created_ns) % period_ns);
    lettuce_resubmit(world, id, index);
}

/* TRUTH lettuce.cluster-adaptive */
void lettuce_adaptive_refresh(struct world *world, uint32_t id, uint32_t target)
{
    uint32_t index = lettuce_find(world, id, target, ENDPOINT_SLOT_LOOKUP, 0);
    if (index == 0 || lettuce_of(world, id)->settings[LETTUCE_REFRESH_ADAPTIVE] == 0 ||
        world->now_ns < lettuce_endpoint_at(world, id, index)->next_adaptive_refresh_ns)
        return;
    lettuce_endpoint_at(world, id, index)->next_adaptive_refresh_ns =
        world->now_ns + lettuce_of(world, id)->adaptive_timeout_ns;
    slots_reload(world, id, index);
}

/* --- Routing ---------------------------------------------------------------------------------- */

uint32_t lettuce_route(struct world *world, uint32_t id, struct outgoing_call *c)
{
    const uint32_t target = c->request.target;
    const struct call_target *target_state = call_target_at(world, id, target);
    const bool reads_replicas = lettuce_reads_replicas(world, id, target_state);
    uint32_t index, node = 0;
    if (call_has_flag(c, CALL_PIPELINED)) { /* TRUTH lettuce.pipeline */
        if ((index = lettuce_create(world, id, target, ENDPOINT_PIPELINE, 0)) != 0)
            lettuce_connect(world, id, index);
        return index;
    }
    if (target_state->settings.lookup == LOOKUP_CLUSTER) {
        index = lettuce_find(world, id, target, ENDPOINT_SLOT_LOOKUP, 0);
        if (index == 0 && (index = lettuce_create(world, id, target, ENDPOINT_SLOT_LOOKUP, 0)) != 0)
            slots_reload(world, id, index);
        node = c->node != 0 ? c->node : call_cluster_node(world, target_state, c);
        if (node == 0 || (reads_replicas && !replica_scan_has_ended(world, target_state)))
            return index;
    } else if (reads_replicas && lettuce_find(world, id, target, ENDPOINT_COMMANDS, 0) == 0) {
        return lettuce_ensure(world, id, target, ENDPOINT_REFRESH, 0);
    }
    /* A command that was redirected goes to the node that MOVED named. */
    if (reads_replicas && c->node == 0 && call_is_read_only(world, target_state, c))
        return lettuce_route_read(world, id, c, node);
    return lettuce_ensure(world, id, target, ENDPOINT_COMMANDS, node);
}
