/*
 * Calls to a Redis Cluster, each of which goes to the node that serves its slot.
 *
 * The connection limit applies to each node, and a call that waits for one node lets calls to other
 * nodes pass.
 */
#include "sim/call/lettuce_state.h"

static struct slot_asker asker_of(const struct world *world, uint32_t id, uint32_t target)
{
    return (struct slot_asker){.component = id,
                               .via = call_target_names(world, call_target_at(world, id, target)),
                               .open = connector_connect,
                               .cookie = CALL_COOKIE_BIT | SLOTS_COOKIE_BIT | target};
}

void call_cluster_refresh(struct world *world, uint32_t id, uint32_t index)
{
    struct call_target *target = call_target_at(world, id, index);
    const struct slot_asker by = asker_of(world, id, index);
    if (target->settings.lookup == LOOKUP_CLUSTER)
        slots_ask(world, &target->slots, &by);
}

void call_cluster_silent(struct world *world, uint32_t id, uint32_t index)
{
    struct slot_map *slots = &call_target_at(world, id, index)->slots;
    const struct slot_asker by = asker_of(world, id, index);
    if (slots->socket != 0)
        slots_silent(world, slots, &by);
    else
        call_cluster_refresh(world, id, index);
}

void call_cluster_socket(struct world *world, uint32_t id, uint32_t index, uint32_t socket,
                         enum socket_event what)
{
    struct slot_map *slots = &call_target_at(world, id, index)->slots;
    const struct slot_asker by = asker_of(world, id, index);
    if (slots->socket == socket)
        lettuce_slots_news(world, id, index, slots_socket(world, slots, &by, what));
}

uint32_t call_cluster_node(const struct world *world, const struct call_target *target,
                           const struct outgoing_call *call)
{
    const struct call_request *request = &call->request;
    if (call_has(call, CALL_HAS_SLOT))
        return slots_node_of_slot(world, &target->slots, request->slot);
    return slots_node_of(world, &target->slots,
                         call_has(call, CALL_GENERATED) ? request->key
                                                        : request->message.command.key);
}

/* Returns an idle connection to the node, or 0, and counts all connections to it. */
static uint32_t idle_connection(const struct world *world, uint32_t id, uint32_t target,
                                uint32_t node, uint32_t *count)
{
    uint32_t found = 0;
    for (uint32_t index = 1; index <= calls_of(world, id)->connections.used; index++) {
        const struct call_connection *connection = call_connection_at(world, id, index);
        if (connection->target != target || connection->node != node || connection->dedicated)
            continue;
        ++*count;
        found = connection->state == CONNECTION_IS_IDLE ? index : found;
    }
    return found;
}

void call_cluster_dispatch(struct world *world, uint32_t id, uint32_t index)
{
    struct call_target *target = call_target_at(world, id, index);
    uint32_t saturated = 0;
    struct call_result unused;
    if (target->slots.ranges.count == 0) {
        call_cluster_refresh(world, id, index);
        return;
    }
    for (uint32_t call = target->queue.first, next; call != 0; call = next) {
        struct outgoing_call *c = outgoing_at(world, id, call);
        uint32_t count = 0;
        next = c->after;
        c->node = c->node != 0 ? c->node : call_cluster_node(world, target, c);
        if (c->node == saturated)
            continue;
        uint32_t connection = idle_connection(world, id, index, c->node, &count);
        if (connection == 0 && count >= target->settings.connections) {
            saturated = c->node;
            continue;
        }
        call_dequeue(world, id, target, call);
        if (connection == 0) {
            call_connection_open(world, id, call);
            continue;
        }
        idle_forget(call_connection_links(world, id), &target->idle, connection);
        call_connection_lend(world, id, connection, call, &unused);
    }
}

bool call_cluster_redirect(struct world *world, uint32_t id, uint32_t call,
                           const struct message *response, unsigned why)
{
    struct outgoing_call *c = outgoing_at(world, id, call);
    call_cluster_refresh(world, id, c->request.target);
    if (why != REFUSED_MOVED || c->redirects == REDIRECTS_MOST)
        return false;
    c->redirects++;
    c->node = response->moved.to;
    call_enqueue(world, id, call);
    return true;
}
