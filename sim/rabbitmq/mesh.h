/*
 * The nodes of a RabbitMQ cluster and the Erlang distribution connections between them.
 *
 * Each node sends on a connection that it opens to each other node, and receives on the connection
 * that the other node opened. A node is considered down when its process exits or it has been
 * silent for 60 s. All connections between the two nodes are then closed (net_kernel.erl,
 * dist_util.erl; rabbit_node_monitor.erl of RabbitMQ 3.10).
 */
#ifndef SIM_RABBITMQ_MESH_H
#define SIM_RABBITMQ_MESH_H

#include "sim/engine/world.h"

struct message;

#define NODE_PORT 25672u

/* This node's view of another node. */
struct mesh_peer {
    uint32_t node;
    uint32_t socket;        /* The outgoing connection, or 0. */
    uint32_t connected;     /* 1 if connected. */
    uint32_t connect_count; /* The number of times a connection has been established. */
    /* The enum broker_state that the peer last reported, or 0 if it has reported none. */
    uint32_t reported_state;
    uint32_t up; /* 1 if the peer is connected and RabbitMQ is serving on it. */
    /* 1 once this node has learned, since it started, whether the peer is reachable. */
    uint32_t state_known;
    uint32_t queue_declared; /* 1 if the peer's tables list the classic queue. */
    /* 1 if the peer went down while this node was running. This is stored on disk
     * (mnesia_tables.c). */
    uint32_t went_down;
    uint32_t clients;
    uint64_t partitioned_from; /* The nodes from which the peer is partitioned (partition.c). */
    uint64_t received_ns;
    uint64_t connect_started_ns; /* When the connection attempt began. */
    /* Quorum queue state (raft.h). */
    uint32_t next_index, match_index;
    /* 1 while the leader does not know where the peer's log diverges from its own. */
    uint32_t probing;
    uint32_t voted;
    uint32_t last_proposal; /* The last of the peer's proposals that this leader has appended. */
};

struct mesh {
    struct vector peers;
    uint32_t poll_count; /* The number of polls, which happen once per second. */
    uint32_t generation; /* The process generation for which polling has been started. */
};

/* Returns true if both nodes belong to the same cluster. */
bool mesh_same_cluster(const struct world *world, uint32_t node, uint32_t other);
/* Returns peer `i` (from 0), or NULL after the last. */
struct mesh_peer *mesh_peer_at(const struct world *world, uint32_t id, uint32_t i);
/* Returns NULL for an unknown node. */
struct mesh_peer *mesh_peer(const struct world *world, uint32_t id, uint32_t node);

/* Adds the node as a peer, if it is new, and connects to it. Returns NULL if the region is full. */
struct mesh_peer *mesh_add_peer(struct world *world, uint32_t id, uint32_t node);

void mesh_start(struct world *world, uint32_t id);       /* Called when the process starts. */
void mesh_poll(struct world *world, uint32_t id);        /* Called every second. */
void mesh_reset_peers(struct world *world, uint32_t id); /* Called when the process has exited. */
bool mesh_send(struct world *world, uint32_t id, const struct mesh_peer *peer,
               const struct message *message);
void mesh_broadcast_state(struct world *world,
                          uint32_t id); /* Sends this node's state to all peers. */
void mesh_handle_message(struct world *world, uint32_t id, uint32_t from,
                         const struct message *message);
/* Closes all connections to the node. */
void mesh_disconnect(struct world *world, uint32_t id, uint32_t node);
/* Returns false if the socket is not a connection to a peer. */
bool mesh_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event event);

#endif
