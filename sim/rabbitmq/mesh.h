/*
 * The nodes of a cluster, and Erlang's connections between them.
 *
 * Each node opens a connection to each other one, and hears it on the one that the other opened.  A
 * node is down when its process ends, or when it was silent for 60 s: then all that the two had
 * open to each other is closed (net_kernel.erl, dist_util.erl; rabbit_node_monitor.erl of
 * RabbitMQ 3.10).
 */
#ifndef SIM_RABBITMQ_MESH_H
#define SIM_RABBITMQ_MESH_H

#include "sim/engine/world.h"

struct message;

#define NODE_PORT 25672u

/* Another node, as this one sees it. */
struct mesh_peer {
    uint32_t node;
    uint32_t socket; /* to it; 0: none */
    uint32_t linked; /* 1: connected */
    uint32_t met;    /* so often */
    uint32_t says;   /* enum broker_state, as it said last; 0: it said nothing */
    uint32_t up;     /* 1: connected, and RabbitMQ serves there */
    uint32_t known;  /* 1: since its start this node knows whether the other one is there */
    uint32_t listed; /* 1: the classic queue is in the other's tables */
    uint32_t parted; /* 1: it went while this one ran; on the disk (tables.c) */
    uint32_t clients;
    uint64_t unseen; /* nodes that it is parted from (partition.c) */
    uint64_t heard_ns;
    uint64_t since_ns; /* when the connection was begun */
    /* Of a quorum queue (raft.h). */
    uint32_t next, match;
    uint32_t probes; /* 1: where its log parts from the leader's is not known */
    uint32_t voted;
    uint32_t logged; /* the last of its proposals that this leader has taken */
};

struct mesh {
    struct vector peers;
    uint32_t looks; /* one a second */
    uint32_t life;  /* of the process that looks */
};

/* Do they belong to one cluster? */
bool mesh_together(const struct world *world, uint32_t one, uint32_t other);
/* From 0 on; NULL: there are no more. */
struct mesh_peer *mesh_peer_at(const struct world *world, uint32_t id, uint32_t i);
struct mesh_peer *mesh_peer(const struct world *world, uint32_t id, uint32_t node); /* or NULL */

/* It looks for this node from now on; NULL: the region is full. */
struct mesh_peer *mesh_meet(struct world *world, uint32_t id, uint32_t node);

void mesh_start(struct world *world, uint32_t id);  /* its process starts */
void mesh_look(struct world *world, uint32_t id);   /* each second */
void mesh_forget(struct world *world, uint32_t id); /* its process is gone */
bool mesh_say(struct world *world, uint32_t id, const struct mesh_peer *peer,
              const struct message *what);
void mesh_tell(struct world *world, uint32_t id); /* what runs here is something else now */
void mesh_hear(struct world *world, uint32_t id, uint32_t from, const struct message *what);
void mesh_part(struct world *world, uint32_t id, uint32_t node); /* closes all between the two */
/* False: it is another's socket. */
bool mesh_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event what);

#endif
