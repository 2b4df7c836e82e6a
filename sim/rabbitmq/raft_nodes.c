/* Determines which brokers belong to the same cluster and the same quorum queue. */
#include <string.h>

#include "sim/rabbitmq/broker.h"

bool raft_is_quorum_node(const struct world *world, uint32_t id)
{
    return broker_of(world, id)->is_quorum != 0;
}

void raft_declare(struct world *world, uint32_t id)
{
    uint32_t root = raft_root(world, id);
    broker_of(world, id)->is_quorum = parameter_get(world, id, BROKER_TYPE) == BROKER_QUORUM ||
                                      parameter_get(world, root, BROKER_TYPE) == BROKER_QUORUM;
}

static const char *root_name(const struct world *world, uint32_t id)
{
    const char *join = parameter_text(world, id, BROKER_JOIN);
    return join[0] != 0 ? join : component_at(world, id)->name;
}

uint32_t raft_root(const struct world *world, uint32_t id)
{
    const char *join = parameter_text(world, id, BROKER_JOIN);
    uint32_t root = join[0] == 0 ? id : component_find(world, join);
    return root != 0 ? root : id; /* The declaring broker may have been removed. */
}

bool mesh_same_cluster(const struct world *world, uint32_t node, uint32_t other)
{
    return component_at(world, other)->kind == KIND_RABBITMQ &&
           strcmp(root_name(world, node), root_name(world, other)) == 0;
}

bool raft_same_queue(const struct world *world, uint32_t node, uint32_t other)
{
    return mesh_same_cluster(world, node, other) && raft_is_quorum_node(world, node) &&
           raft_is_quorum_node(world, other);
}

uint32_t raft_majority(const struct world *world, uint32_t id)
{
    uint32_t nodes = 0;
    for (uint32_t i = 0; (i = component_next(world, i, KIND_RABBITMQ)) != 0;)
        nodes += raft_same_queue(world, id, i);
    return nodes / 2 + 1;
}

bool raft_send(struct world *world, uint32_t id, uint32_t node, const struct message *message)
{
    const struct mesh_peer *peer = mesh_peer(world, id, node);
    return peer != NULL && peer->up != 0 && mesh_send(world, id, peer, message);
}

void raft_broadcast(struct world *world, uint32_t id, const struct message *message)
{
    const struct mesh_peer *peer;
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        raft_send(world, id, peer->node, message);
}

/* --- Names in to= and from= ------------------------------------------------------------------- */

bool broker_check_names(const struct world *world, const char *names, unsigned parameter,
                        struct error *error)
{
    char name[NAME_BYTES];
    uint32_t first = 0;
    while (text_list_next(&names, name, sizeof name)) {
        uint32_t id = component_find(world, name);
        if (id == 0)
            return error_set(error, ERROR_NOTHING_NAMED, (uint16_t)parameter, name);
        if (component_at(world, id)->kind != KIND_RABBITMQ)
            return error_set(error, ERROR_NO_MESSAGES, (uint16_t)parameter, name);
        if (first != 0 && raft_root(world, first) != raft_root(world, id))
            return error_set(error, ERROR_NOT_TOGETHER, (uint16_t)parameter, name,
                             component_at(world, first)->name);
        first = first != 0 ? first : id;
    }
    return true;
}
