/*
 * Redis Cluster: what a node knows of itself and the others, and what its files call of each other.
 *
 * Rules and periods are those of cluster.c of Redis 7.0; times are milliseconds of the node's
 * clock.
 */
#ifndef SIM_REDIS_CLUSTER_CLUSTER_H
#define SIM_REDIS_CLUSTER_CLUSTER_H

#include "sim/engine/world.h"
#include "sim/net/message.h"
#include "sim/net/resp.h"
#include "sim/net/slot.h"

#define BUS_PORT   16379u
#define SLOT_WORDS (SLOTS / 64)
/* As many nodes as Redis Cluster is made for. */
#define CLUSTER_NODES_MOST 1000u

/* The messages of the bus. */
enum bus_type {
    BUS_PING = PROTOCOL_OF(KIND_STORE) << PROTOCOL_SHIFT,
    BUS_PONG,
    BUS_FAIL,         /* a majority finds a node down */
    BUS_AUTH_REQUEST, /* a replica wants to be elected */
    BUS_AUTH_ACK,     /* a master's vote */
    BUS_UPDATE,       /* the receiver claims slots that another node owns now */
    BUS_MFSTART,      /* a replica starts a manual failover: the master pauses writes */
    BUS_PUBLISH,      /* the payload is a message of a chat (sim/net/bus_message.h) */
    BUS_END
};

enum node_flag {
    NODE_MASTER = 1,
    NODE_REPLICA = 2,
    NODE_PFAIL = 4, /* this node gets no answer from it */
    NODE_FAIL = 8,  /* most masters get none */
    NODE_HAD_REPLICAS = 256,
    NODE_NO_FAILOVER = 512
};

/* What this node knows about a node.  Row = index + 1; row 1 is this node. */
struct cluster_node {
    uint64_t name;               /* its ID */
    uint32_t component, machine; /* its address */
    uint32_t flags;              /* enum node_flag */
    uint32_t of;                 /* row of its master; 0 none */
    uint32_t slots;              /* how many it serves */
    uint32_t link;               /* connection that this node opened */
    uint64_t config_epoch, offset;
    uint64_t ping_sent, pong_received, data_received;
    uint64_t linked, failed, voted, orphaned; /* when */
    /* hash of its last slot bitmap that matched `owner` */
    uint64_t claim, claim_version;
    uint64_t gossip; /* the last message that told of it */
};

/* A master says that a node is down. */
struct cluster_report {
    uint32_t about, by;
    uint64_t time;
};

/* What is to be done before the loop sleeps. */
enum cluster_todo { TODO_STATE = 1, TODO_ELECTION = 2, TODO_MANUAL = 4 };

struct cluster_election {
    uint64_t time;  /* when it begins */
    uint64_t epoch; /* in which it asked for votes; 0: not yet */
    uint32_t votes, rank;
};

struct cluster_manual {
    uint64_t end;    /* 0: none */
    uint64_t offset; /* of the master that stands still; UINT64_MAX: it did not say yet */
    uint32_t ready;
    uint32_t replica; /* on the master: row of the replica that takes over */
};

struct cluster {
    struct vector nodes;   /* struct cluster_node */
    struct vector reports; /* struct cluster_report */
    uint64_t epoch, vote_epoch;
    uint32_t ok;              /* cluster_state */
    uint32_t size;            /* masters with slots */
    uint32_t todo;            /* enum cluster_todo */
    uint32_t read_only;       /* READONLY was told */
    uint64_t first, minority; /* first state check; last time in a minority */
    uint64_t started_ns;      /* of its process */
    uint64_t loops, messages;
    uint64_t commands, per_second; /* at the last full second, and in it */
    struct cluster_election election;
    struct cluster_manual manual;
    struct stream draws;
    uint64_t version; /* counts changes of `owner` */
    uint64_t claimed_version, claim;
    uint64_t claimed[SLOT_WORDS]; /* slots of it, or of its master: what its messages say */
    uint16_t owner[SLOTS];        /* row; 0 nobody */
};

/* NULL: it is no node of a cluster. */
struct cluster *cluster_of(const struct world *world, uint32_t id);
static inline struct cluster_node *node_at(const struct world *world, const struct cluster *cluster,
                                           uint32_t row)
{
    return (struct cluster_node *)vector_at(&world->region, &cluster->nodes, row - 1);
}
static inline struct cluster_node *node_self(const struct world *world,
                                             const struct cluster *cluster)
{
    return node_at(world, cluster, 1);
}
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
uint64_t cluster_timeout(const struct world *world, uint32_t id); /* cluster-node-timeout, ms */

/* --- nodes.c: nodes.conf ---------------------------------------------------------------------- */
void cluster_start(struct world *world, uint32_t id); /* its process begins, and reads it */
void cluster_end(struct world *world, uint32_t id);   /* and is gone */
void cluster_release(struct world *world, uint32_t id);
uint32_t cluster_find(const struct world *world, const struct cluster *cluster, uint64_t name);
uint32_t cluster_add(struct world *world, struct cluster *cluster, uint64_t name,
                     uint32_t component, unsigned flags);
/* CLUSTER RESET: it knows itself and no slots. */
void cluster_reset(struct world *world, uint32_t id);

/* --- create.c: what redis-cli --cluster create does ------------------------------------------- */
struct cluster_plan {
    const uint32_t
        *nodes; /* components, the masters first; replica i copies master i modulo masters */
    unsigned master_count, count;
};
bool cluster_create(struct world *world, const struct cluster_plan *plan, struct error *error);

/* --- slots.c: who serves what, and whether the cluster works ---------------------------------- */
void slot_give(struct world *world, struct cluster *cluster, uint32_t slot, uint32_t row);
/* Slots as a message has them: a bit each. */
static inline bool slot_in(const uint64_t *slots, uint32_t slot)
{
    return (slots[slot / 64] >> slot % 64 & 1) != 0;
}
void slots_write(const struct cluster *cluster, uint32_t row, uint64_t slots[SLOT_WORDS]);
/* What a node says it serves, under this epoch. */
void slots_claimed(struct world *world, uint32_t id, uint32_t by, uint64_t epoch,
                   const uint64_t *slots);
/* The slots that this node's messages name, and a number that stands for them. */
const uint64_t *slots_of_messages(struct world *world, struct cluster *cluster);
bool slots_fit(struct world *world, struct cluster *cluster, uint32_t row, uint64_t claim,
               const uint64_t *slots);
void cluster_update_state(struct world *world, uint32_t id);
/* The row's slots as ranges, in order: calls `take` for each. */
void slots_each(const struct cluster *cluster,
                void (*take)(void *user, uint32_t first, uint32_t last, uint32_t row), void *user);

/* --- bus.c: links and their messages ---------------------------------------------------------- */
struct bus_head { /* of every message */
    uint64_t name, master;
    uint64_t epoch, config_epoch, offset;
    uint64_t claim;
    uint32_t component, flags;
    uint32_t paused; /* a master that stands still for a manual failover */
    uint32_t forced; /* AUTH_REQUEST: its master may be well */
    uint32_t rows;   /* struct bus_gossip behind it */
    uint32_t unused;
    uint64_t about, about_epoch; /* FAIL and UPDATE: a node, and what it serves */
    uint64_t slots[SLOT_WORDS];
};
struct bus_gossip {
    uint64_t name, pong_received;
    uint32_t component, flags;
};
void bus_connect(struct world *world, uint32_t id, uint32_t row);
void bus_drop(struct world *world, uint32_t id, uint32_t row); /* closes its link */
void bus_ping(struct world *world, uint32_t id, uint32_t row);
void bus_pong(struct world *world, uint32_t id, uint32_t connection);
/* A PONG to all, or to the replicas of its own master. */
void bus_broadcast_pong(struct world *world, uint32_t id, bool siblings);
void bus_say(struct world *world, uint32_t id, uint32_t row, enum bus_type type);
void bus_say_fail(struct world *world, uint32_t id, uint32_t about);
void bus_say_update(struct world *world, uint32_t id, uint32_t to, uint32_t about);
void bus_ask_votes(struct world *world, uint32_t id);
/* To every other node, whether somebody listens there or not. */
void bus_publish(struct world *world, uint32_t id, ref post, uint32_t bytes);
/* What its sockets tell; READABLE is the loop's. */
void bus_socket(struct world *world, uint32_t id, uint32_t connection, enum socket_event what);
bool bus_is_message(const struct message *message);
extern const struct protocol cluster_protocol;

/* --- gossip.c -----------------------------------------------------------------------------------
 */
void bus_hear(struct world *world, uint32_t id, uint32_t connection, const struct message *message);

/* --- failure_detection.c: who is down
 * ---------------------------------------------------------------------- */
void report_add(struct world *world, uint32_t id, uint32_t about, uint32_t by);
void report_forget(struct world *world, uint32_t id, uint32_t about, uint32_t by);
uint32_t report_count(struct world *world, uint32_t id, uint32_t about);
void fail_if_most_agree(struct world *world, uint32_t id, uint32_t about);
void fail_set(struct world *world, uint32_t id, uint32_t about);
void fail_clear(struct world *world, uint32_t id, uint32_t about); /* it answers again */

/* --- election.c ------------------------------------------------------------------------------- */
void election_step(struct world *world, uint32_t id);
void election_vote(struct world *world, uint32_t id, uint32_t by, const struct bus_head *request);
void election_counted(struct world *world, uint32_t id, uint32_t by, uint64_t epoch);
void cluster_set_master(struct world *world, uint32_t id, uint32_t row); /* it copies this one */
void cluster_node_is_master(struct cluster *cluster, struct cluster_node *node, bool self);
/* This replica becomes a master, takes its master's slots and tells all others. */
void cluster_replace_master(struct world *world, uint32_t id);
/* A configEpoch above all that this node knows. */
void cluster_take_epoch(struct world *world, uint32_t id);

/* --- manual_failover.c: CLUSTER FAILOVER
 * --------------------------------------------------------------- */
enum manual_way {
    MANUAL_AGREED,  /* the master stops its writes first */
    MANUAL_FORCE,   /* without the master, with the votes of most masters */
    MANUAL_TAKEOVER /* without anybody */
};
bool manual_begin(struct world *world, uint32_t id, enum manual_way way, struct text *why);
void manual_asked(struct world *world, uint32_t id, uint32_t by); /* to a master */
void manual_offset(struct world *world, uint32_t id, uint64_t offset);
void manual_step(struct world *world, uint32_t id);
void manual_end(struct world *world, uint32_t id);
bool cluster_pauses_writes(const struct world *world, uint32_t id);

/* --- cron.c ----------------------------------------------------------------------------------- */
void cluster_cron(struct world *world, uint32_t id);
void cluster_before_sleep(struct world *world, uint32_t id);

/* --- query.c: may this node answer? ----------------------------------------------------------- */
/* RESP_OK, or RESP_MOVED (*to: the component), RESP_CLUSTERDOWN, RESP_UNSERVED. */
enum resp_type cluster_refuses(const struct world *world, uint32_t id, uint32_t slot, bool reads,
                               bool read_only, uint32_t *to);
/* CLUSTER SLOTS: the answer, with its ranges. */
struct message cluster_slots_answer(struct world *world, uint32_t id, bool of_replicas);

/* --- cluster_command.c: CLUSTER ...
 * ---------------------------------------------------------------------- */
struct query;
/* NULL: it is in none, and the answer says so. */
const struct cluster *cluster_asked(struct query *query);

/* --- redirect.c ------------------------------------------------------------------------------ */
/* Another node has the command's keys, or nobody answers for them: the answer says so. */
bool cluster_query_elsewhere(struct query *query);
/* The slot of all its keys, or of those that EXEC runs. */
#define SLOT_OF_NO_KEY UINT32_MAX
#define SLOTS_OF_KEYS  (UINT32_MAX - 1) /* they have several */
uint32_t cluster_query_slot(const struct query *query);

/* --- counts.c --------------------------------------------------------------------------------- */
/* Slots by their owner's state: ok, PFAIL, FAIL. Unassigned slots are not counted. */
struct slot_counts {
    uint32_t ok, pfail, fail;
};
/* ns since which a node of the cluster owes this one an answer: of several the longest. */
uint64_t cluster_silence(const struct world *world, const struct cluster *cluster);
struct slot_counts slots_count(const struct world *world, const struct cluster *cluster);

/* --- report.c: the table of `report cluster` -------------------------------------------------- */
extern const struct kind_report cluster_table;

#endif
