/*
 * Internal interface of Redis Cluster, including a node's knowledge of itself and the other nodes.
 *
 * The rules and intervals follow cluster.c of Redis 7.0. Times are in milliseconds on the node's
 * clock.
 */
#ifndef SIM_REDIS_CLUSTER_CLUSTER_H
#define SIM_REDIS_CLUSTER_CLUSTER_H

#include "sim/engine/world.h"
#include "sim/net/message.h"
#include "sim/net/resp.h"
#include "sim/net/slot.h"

#define BUS_PORT        16379u
#define BUS_PORT_OFFSET 10000u /* From the port for clients. */
#define SLOT_WORDS      (SLOTS / 64)
/* The maximum number of nodes that Redis Cluster is designed for. */
#define REDIS_CLUSTER_NODES_MAX 1000u

/* Cluster bus message types. */
enum bus_type {
    BUS_PING = PROTOCOL_OF(KIND_STORE) << PROTOCOL_SHIFT,
    BUS_PONG,
    BUS_FAIL,         /* A majority considers a node to be down. */
    BUS_AUTH_REQUEST, /* A replica requests votes. */
    BUS_AUTH_ACK,     /* A master's vote. */
    BUS_UPDATE,       /* The receiver claims slots that another node owns now. */
    BUS_MFSTART,      /* A replica starts a manual failover, so the master pauses writes. */
    BUS_PUBLISH,      /* The payload is a published message (sim/net/bus_message.h). */
    BUS_MEET,         /* A PING that makes the receiver add an unknown sender. */
    BUS_END
};

enum node_flag {
    NODE_MASTER = 1,
    NODE_REPLICA = 2,
    NODE_PFAIL = 4,      /* This node gets no reply from the node. */
    NODE_FAIL = 8,       /* A majority of masters gets no reply from the node. */
    NODE_HANDSHAKE = 32, /* The node has not replied yet, so its ID is a random one. */
    NODE_NOADDR = 64,    /* Another ID replied at its address, so nothing monitors it. */
    NODE_MEET = 128,     /* The first message to the node is a MEET. */
    NODE_HAD_REPLICAS = 256,
    NODE_NO_FAILOVER = 512
};

struct cluster_address {
    uint32_t ip;
    uint16_t port, bus_port;
};

/* What this node knows about a node. Node indexes start at 1, which is this node itself, and change
 * when a node is removed. */
struct cluster_node {
    uint64_t name;               /* The node ID. */
    uint32_t component, machine; /* The node's address. */
    uint32_t flags;              /* enum node_flag */
    uint32_t master_index;       /* The index of its master, or 0. */
    uint32_t slot_count;         /* The number of slots that it serves. */
    uint32_t link;               /* The connection that this node opened to it. */
    uint64_t config_epoch, offset;
    uint64_t ping_sent, pong_received, data_received;
    uint64_t link_created_ms, fail_ms, voted_ms,
        orphaned_ms; /* The time of the last event of each kind. */
    /* The hash of its last slot bitmap that matched `owner`, and the `owner_version` at that
     * time. */
    uint64_t slots_hash, slots_hash_version;
    uint64_t last_gossip_message; /* The last outgoing message that included it in the gossip. */
    /* Where and when a handshake started. `component` is 0 if no server has that address. */
    struct cluster_address handshake_address;
    uint64_t handshake_ms;
};

/* A forgotten node, which gossip cannot add again for a while. */
struct cluster_ban {
    uint64_t name, until_ms;
};

/* A master's report that a node is down. */
struct failure_report {
    uint32_t subject, reporter;
    uint64_t time_ms;
};

/* Work to do before the event loop sleeps. */
enum cluster_todo { TODO_STATE = 1, TODO_ELECTION = 2, TODO_MANUAL = 4 };

struct cluster_election {
    uint64_t start_ms; /* When the election starts. */
    uint64_t epoch;    /* The epoch in which votes were requested, or 0 before that. */
    uint32_t votes, rank;
};

struct manual_failover {
    uint64_t deadline_ms; /* The deadline, or 0 if no manual failover is running. */
    /* The paused master's replication offset, or UINT64_MAX until it has been received. */
    uint64_t offset;
    uint32_t ready;
    uint32_t replica; /* On the master, the index of the replica that is being promoted. */
};

struct cluster {
    struct vector nodes;     /* struct cluster_node */
    struct vector reports;   /* struct failure_report */
    struct vector bans;      /* struct cluster_ban */
    uint64_t has_handshakes; /* 0 if no node has NODE_HANDSHAKE, which saves a search. */
    uint64_t epoch, vote_epoch;
    uint32_t ok;        /* cluster_state */
    uint32_t size;      /* The number of masters with slots. */
    uint32_t todo;      /* enum cluster_todo */
    uint32_t read_only; /* READONLY was sent through `tell`. */
    /* The time of the first state check, and when the node was last in a minority. */
    uint64_t first_check_ms, minority_ms;
    uint64_t started_ns; /* When the process started. */
    uint64_t cron_runs, message_count;
    /* The command count at the last full second, and the commands during that second. */
    uint64_t commands, commands_per_second;
    struct cluster_election election;
    struct manual_failover manual;
    struct stream random;
    uint64_t owner_version; /* Counts the changes to `owner`. */
    uint64_t advertised_version, slots_hash;
    /* The slots of this node or its master, as sent in its messages. */
    uint64_t advertised_slots[SLOT_WORDS];
    uint16_t owner[SLOTS]; /* The index of each slot's owner, or 0. */
};

/* Returns NULL if the server is not a cluster node. */
struct cluster *cluster_of(const struct world *world, uint32_t id);
static inline struct cluster_node *node_at(const struct world *world, const struct cluster *cluster,
                                           uint32_t node_index)
{
    return (struct cluster_node *)vector_at(&world->region, &cluster->nodes, node_index - 1);
}
static inline struct cluster_node *node_self(const struct world *world,
                                             const struct cluster *cluster)
{
    return node_at(world, cluster, 1);
}

/* Returns whether the server is a cluster node that neither serves nor replicates any slot. */
bool cluster_is_unassigned(const struct world *world, uint32_t id);
static inline bool node_is(const struct cluster_node *node, unsigned flags)
{
    return (node->flags & flags) != 0;
}
/* Clock offset, so that a time of 0 ("never") is always long ago. */
#define CLUSTER_EPOCH_MS (1ull << 40)
static inline uint64_t cluster_ms(const struct world *world)
{
    return world->now_ns / MS_NS + CLUSTER_EPOCH_MS;
}
uint64_t cluster_node_timeout_ms(const struct world *world,
                                 uint32_t id); /* cluster-node-timeout, ms */

/* --- nodes.c: nodes.conf ---------------------------------------------------------------------- */
void cluster_start(struct world *world, uint32_t id); /* Loads the state when the process starts. */
void cluster_end(struct world *world, uint32_t id);   /* Called when the process has exited. */
void cluster_release(struct world *world, uint32_t id);
uint32_t cluster_find_node(const struct world *world, const struct cluster *cluster, uint64_t name);
uint32_t cluster_add_node(struct world *world, struct cluster *cluster, uint64_t name,
                          uint32_t component, unsigned flags);
/* Implements CLUSTER RESET, after which the node knows only itself and has no slots. A replica also
 * drops its keys, and a hard reset changes the node ID. */
void cluster_reset(struct world *world, uint32_t id, bool hard);

/* --- create.c: the equivalent of redis-cli --cluster create ----------------------------------- */
#define CLUSTER_MASTERS_MIN 3u
struct cluster_plan {
    const uint32_t *nodes; /* Components, masters first. */
    unsigned master_count, count;
    /* The index of each node's master. If NULL, the replicas go to the masters in turn. */
    const unsigned *masters;
};
/* Returns the first slot of master `i`, or SLOTS if `i` is master_count. */
uint32_t cluster_plan_first_slot(const struct cluster_plan *plan, unsigned i);
bool cluster_create(struct world *world, const struct cluster_plan *plan, struct error *error);

/* --- slots.c: slot ownership and cluster state ------------------------------------------------ */
void slot_assign(struct world *world, struct cluster *cluster, uint32_t slot, uint32_t node_index);
/* Tests a slot in a message's slot bitmap. */
static inline bool slot_is_set(const uint64_t *slots, uint32_t slot)
{
    return (slots[slot / 64] >> slot % 64 & 1) != 0;
}
void slots_fill_bitmap(const struct cluster *cluster, uint32_t node_index,
                       uint64_t slots[SLOT_WORDS]);
/* Processes a node's claim to serve these slots in this epoch. */
void slots_handle_claim(struct world *world, uint32_t id, uint32_t sender, uint64_t epoch,
                        const uint64_t *slots);
/* Returns the slot bitmap for this node's messages, and updates its hash in `slots_hash`. */
const uint64_t *slots_advertised(struct world *world, struct cluster *cluster);
bool slots_match_table(struct world *world, struct cluster *cluster, uint32_t node_index,
                       uint64_t slots_hash, const uint64_t *slots);
/* Returns true if two servers know the same owner for every slot. */
bool slots_agree(const struct world *world, uint32_t a, uint32_t b);
void cluster_update_state(struct world *world, uint32_t id);
/* Calls `visit` for each range of slots with the same owner, in order. */
void slots_for_each_range(const struct cluster *cluster,
                          void (*visit)(void *user, uint32_t first, uint32_t last,
                                        uint32_t node_index),
                          void *user);

/* --- bus.c: links and their messages ---------------------------------------------------------- */
struct bus_header { /* The header of every message. */
    uint64_t name, master;
    uint64_t epoch, config_epoch, offset;
    uint64_t slots_hash;
    uint32_t component, flags;
    uint32_t paused;       /* The sender is a master that has paused for a manual failover. */
    uint32_t forced;       /* For AUTH_REQUEST: vote even if the sender's master is healthy. */
    uint32_t gossip_count; /* The number of struct bus_gossip entries that follow. */
    uint32_t unused;
    /* For FAIL and UPDATE, the node concerned. UPDATE also has its config epoch. */
    uint64_t subject, subject_epoch;
    uint64_t slots[SLOT_WORDS];
};
struct bus_gossip {
    uint64_t name, pong_received;
    uint32_t component, flags;
};
void bus_connect(struct world *world, uint32_t id, uint32_t node_index);
void bus_close_link(struct world *world, uint32_t id,
                    uint32_t node_index); /* Closes the link to the node. */
/* Returns the index of the node to which this node opened the connection, or 0. */
uint32_t bus_find_link(const struct world *world, const struct cluster *cluster,
                       uint32_t connection);
void bus_ping(struct world *world, uint32_t id, uint32_t node_index);
void bus_pong(struct world *world, uint32_t id, uint32_t connection);
/* Sends a PONG to all nodes or, with `siblings_only`, only to replicas of this node or its
 * master. */
void bus_broadcast_pong(struct world *world, uint32_t id, bool siblings_only);
void bus_send(struct world *world, uint32_t id, uint32_t node_index, enum bus_type type);
void bus_send_fail(struct world *world, uint32_t id, uint32_t subject);
void bus_send_update(struct world *world, uint32_t id, uint32_t receiver, uint32_t subject);
void bus_request_votes(struct world *world, uint32_t id);
/* Sends a published message to the other nodes, whether or not they have subscribers. */
void bus_publish(struct world *world, uint32_t id, ref published, uint32_t bytes);
/* Handles socket events other than SOCKET_READABLE, which the event loop handles. */
void bus_socket(struct world *world, uint32_t id, uint32_t connection, enum socket_event event);
bool bus_is_message(const struct message *message);
extern const struct protocol cluster_protocol;

/* --- gossip.c -----------------------------------------------------------------------------------
 */
void bus_handle_message(struct world *world, uint32_t id, uint32_t connection,
                        const struct message *message);

/* --- membership.c: CLUSTER MEET, REPLICATE and FORGET ----------------------------------------- */
struct cluster_address cluster_address_of(const struct world *world, uint32_t id);
/* `peer` is the server at the address, or 0 if there is none. */
void cluster_handshake_start(struct world *world, uint32_t id, uint32_t peer,
                             struct cluster_address address, bool sends_meet);
/* Does nothing unless the PONG arrived on the link of a handshake. */
void cluster_handshake_finish(struct world *world, uint32_t id, uint32_t connection,
                              const struct bus_header *pong);
/* Drops the handshakes that have timed out, or all of them. */
void cluster_handshakes_expire(struct world *world, uint32_t id, bool all);
/* A command whose argument is a known node. Returns Redis's error, or NULL on success. */
typedef const char *cluster_node_command(struct world *world, uint32_t id, uint32_t node_index);
cluster_node_command cluster_forget, cluster_replicate;
bool cluster_is_banned(const struct world *world, const struct cluster *cluster, uint64_t name);

/* --- failure_detection.c: failure reports ----------------------------------------------------- */
void failure_report_add(struct world *world, uint32_t id, uint32_t subject, uint32_t reporter);
void failure_report_remove(struct world *world, uint32_t id, uint32_t subject, uint32_t reporter);
uint32_t failure_report_count(struct world *world, uint32_t id, uint32_t subject);
void mark_failing_if_quorum(struct world *world, uint32_t id, uint32_t subject);
void set_node_fail_flag(struct world *world, uint32_t id, uint32_t subject);
/* Called when a failed node replies again. */
void clear_node_failure_if_needed(struct world *world, uint32_t id, uint32_t subject);

/* --- election.c ------------------------------------------------------------------------------- */
/* Returns true if this node is a replica that should try to replace its master. */
bool election_is_due(const struct world *world, uint32_t id, bool manual);
void election_step(struct world *world, uint32_t id);
void election_vote(struct world *world, uint32_t id, uint32_t sender,
                   const struct bus_header *request);
void election_count_vote(struct world *world, uint32_t id, uint32_t sender, uint64_t epoch);
/* Makes this node a replica of the given node. */
void cluster_set_master(struct world *world, uint32_t id, uint32_t node_index);
void cluster_mark_as_master(struct cluster *cluster, struct cluster_node *node, bool is_self);
/* Promotes this replica, which takes its master's slots and notifies all other nodes. */
void cluster_replace_master(struct world *world, uint32_t id);
/* Takes a configEpoch higher than any that this node knows. */
void cluster_bump_config_epoch(struct world *world, uint32_t id);

/* --- manual_failover.c: CLUSTER FAILOVER
 * --------------------------------------------------------------- */
enum manual_failover_mode {
    MANUAL_DEFAULT, /* The master pauses its writes first. */
    MANUAL_FORCE,   /* Skips the master, but needs the votes of a majority of masters. */
    MANUAL_TAKEOVER /* Needs neither the master nor any votes. */
};
bool manual_failover_begin(struct world *world, uint32_t id, enum manual_failover_mode mode,
                           struct text *error);
void manual_failover_handle_request(struct world *world, uint32_t id,
                                    uint32_t sender); /* Handles MFSTART on a master. */
void manual_failover_set_offset(struct world *world, uint32_t id, uint64_t offset);
void manual_failover_step(struct world *world, uint32_t id);
void manual_failover_reset(struct world *world, uint32_t id);
bool cluster_pauses_writes(const struct world *world, uint32_t id);

/* --- cron.c ----------------------------------------------------------------------------------- */
void cluster_cron(struct world *world, uint32_t id);
void cluster_before_sleep(struct world *world, uint32_t id);

/* --- query.c: slot checks for requests -------------------------------------------------------- */
/* Returns RESP_OK, RESP_MOVED (with the owner's component in *owner), RESP_CLUSTERDOWN or
 * RESP_UNSERVED. */
enum resp_type cluster_check_slot(const struct world *world, uint32_t id, uint32_t slot,
                                  bool is_read, bool read_only, uint32_t *to);
/* Builds the CLUSTER SLOTS reply with the slot ranges of either the masters or the replicas. */
struct message cluster_slots_reply(struct world *world, uint32_t id, bool replicas_only);

/* --- cluster_command.c: CLUSTER ...
 * ---------------------------------------------------------------------- */
struct query;
/* Returns the server's cluster state. If cluster support is disabled, replies with an error and
 * returns NULL. */
const struct cluster *cluster_require_enabled(struct query *query);

/* --- redirect.c ------------------------------------------------------------------------------ */
/* Returns true, and replies with an error, if this node cannot serve the command's keys. */
bool cluster_redirect_query(struct query *query);
/* cluster_query_slot returns the slot of the command's keys, or of the commands that EXEC runs. */
#define SLOT_OF_NO_KEY UINT32_MAX
#define SLOT_CROSSSLOT (UINT32_MAX - 1) /* The keys are in different slots. */
uint32_t cluster_query_slot(const struct query *query);

/* --- counts.c --------------------------------------------------------------------------------- */
/* Slots by their owner's state: ok, PFAIL, FAIL. Unassigned slots are not counted. */
struct slot_counts {
    uint32_t ok, pfail, fail;
};
/* Returns the age in ns of this node's oldest unanswered PING. */
uint64_t cluster_silence(const struct world *world, const struct cluster *cluster);
struct slot_counts slots_count(const struct world *world, const struct cluster *cluster);

/* --- report.c: the table of `report cluster` -------------------------------------------------- */
extern const struct kind_report cluster_table;

#endif
