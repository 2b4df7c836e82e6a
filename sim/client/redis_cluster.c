/*
 * The Redis Cluster support of a client, which caches the slot map and keeps connections to each
 * node.
 *
 * Requests wait until the slot map has been fetched. After a node refuses a connection, drops it or
 * does not respond, the client fetches the map again, as real cluster clients do (Jedis
 * renewSlotCache, Lettuce adaptive refresh).
 */
#include "sim/client/client.h"

#define COOKIE_SLOTS UINT32_MAX /* No pooled connection has this index. */

static struct slot_map_owner slot_requester_of(const struct world *world, uint32_t id)
{
    return (struct slot_map_owner){.component = id,
                                   .via = parameter_text(world, id, CLIENT_VIA),
                                   .open = speak_connect,
                                   .cookie = COOKIE_SLOTS};
}

uint32_t nodes_target_of(struct world *world, uint32_t id, uint32_t node)
{
    struct client *c = client_of(world, id);
    for (uint32_t i = 1; i <= c->nodes.count; i++)
        if (target_at(world, c, i)->node == node)
            return i;
    struct target *target = vector_push(&world->region, &c->nodes, sizeof *target);
    if (target == NULL)
        return 0; /* The region is full, so the simulation stops. */
    *target = (struct target){.node = node};
    return c->nodes.count;
}

uint32_t nodes_target(struct world *world, uint32_t id, uint64_t key)
{
    uint32_t node = slots_node_of(world, &client_of(world, id)->slots, key);
    return node == 0 ? 0 : nodes_target_of(world, id, node);
}

/* Routes the requests that were waiting for the slot map to their nodes, or fails them if it
 * could not be fetched. */
static void handle_slot_map_result(struct world *world, uint32_t id,
                                   enum slot_refresh_result result)
{
    struct client *c = client_of(world, id);
    struct row_list waiting = c->first.waiting;
    if (result == SLOTS_PENDING)
        return;
    c->first.waiting = (struct row_list){0, 0};
    c->first.waiting_count = 0;
    for (uint32_t i = request_pop(world, &waiting); i != 0; i = request_pop(world, &waiting))
        if (result == SLOTS_UPDATED)
            request_wait(world, id, i, nodes_target(world, id, request_at(world, i)->key));
        else
            arrival_users_done(world, id, request_fail(world, id, i, REQUEST_NOT_CONNECTED));
}

void nodes_ask(struct world *world, uint32_t id)
{
    struct client *c = client_of(world, id);
    if (!c->by_slots)
        return;
    const struct slot_map_owner requester = slot_requester_of(world, id);
    handle_slot_map_result(world, id, slots_refresh(world, &c->slots, &requester));
}

bool nodes_socket(struct world *world, uint32_t id, uint32_t connection, enum socket_event what)
{
    struct client *c = client_of(world, id);
    if (c->slots.socket == 0 || c->slots.socket != connection)
        return false;
    const struct slot_map_owner requester = slot_requester_of(world, id);
    handle_slot_map_result(world, id, slots_on_socket(world, &c->slots, &requester, what));
    return true;
}

uint64_t nodes_deadline(const struct world *world, uint32_t id, uint64_t patience_ns)
{
    const struct slot_map *slots = &client_of(world, id)->slots;
    return slots->socket != 0 ? slots->attempt_start_ns + patience_ns : TIME_NEVER;
}

void nodes_time_out(struct world *world, uint32_t id, uint64_t patience_ns)
{
    struct client *c = client_of(world, id);
    if (nodes_deadline(world, id, patience_ns) > world->now_ns)
        return;
    const struct slot_map_owner requester = slot_requester_of(world, id);
    handle_slot_map_result(world, id, slots_try_next_node(world, &c->slots, &requester));
}

void nodes_forget(struct world *world, uint32_t id)
{
    struct client *c = client_of(world, id);
    c->first = (struct target){0};
    vector_clear(&world->region, &c->nodes);
    slots_clear(world, &c->slots);
}
