/*
 * A quorum queue: brokers that keep one queue together (type=quorum, and join= of the others).
 *
 * Each node has a log of commands, the same for all by Raft (Ongaro 2014; the library Ra in
 * RabbitMQ 3.10).  A command is done when most nodes have it on their disks; all do the same ones
 * in the same order, so each knows which consumer has which message, and hands it out where that
 * one is connected.  A node repeats its command to each new leader until it is done, and the number
 * of a command shows duplicates.  The behaviour was measured: rabbit.quorum.1.
 */
#ifndef SIM_RABBITMQ_RAFT_H
#define SIM_RABBITMQ_RAFT_H

#include "sim/engine/row_list.h"
#include "sim/rabbitmq/mesh.h"
#include "sim/rabbitmq/message_tracking.h"

struct message;
struct broker;

enum raft_op {
    RAFT_NOTHING, /* of a leader: also, that time has passed */
    RAFT_ENQUEUE,
    RAFT_CONSUME,
    RAFT_SETTLE,
    RAFT_CANCEL,
    RAFT_NODE_GONE,
    RAFT_SETTING, /* argument: enum raft_setting; tag: its value */
    RAFT_RETURN,  /* A nack with requeue. */
    RAFT_DISCARD  /* A nack without it. */
};

/* A command, shared by all nodes; told by its row. */
struct raft_command {
    uint64_t key;
    uint64_t tag;   /* for its publisher's confirm; a consumer's index; how many consumers begin */
    uint64_t at_ns; /* a leader took it into its log: what the queue goes by */
    uint32_t born;  /* tells it from earlier ones in the same row */
    uint32_t index; /* in the log, once it is done */
    uint32_t write, body_bytes;
    /* the node that proposed it, and its count of proposals; 0: a new leader's empty entry */
    uint32_t node, number;
    uint32_t channel, serial; /* of that node */
    uint32_t argument;        /* a place, a prefetch, a node */
    uint16_t refs;            /* logs, queues and snapshots that have it, and who proposed it */
    uint8_t op, flags;
    uint8_t settled; /* 1: its message is out of the queue */
    uint8_t asks;    /* 1: its publisher waits for a confirm */
    uint16_t unused;
    uint32_t ttl_ms; /* 0: for ever */
};

struct raft_slot {
    uint32_t command, term;
};

/* The same on its way to another node.  Meanwhile the command may be over, and its row another's.
 */
struct raft_sent {
    uint32_t command, term, born;
};

/* What the queue was when it had done the log up to `index`. */
struct raft_snapshot {
    uint32_t index, term;
    uint32_t bytes; /* of `state`: struct raft_picture and what follows it */
    ref state;      /* 0: there is none */
    uint32_t file;  /* 0: it is not on the disk */
};

/* Entries of the log that are not in the write-ahead log any more. */
struct raft_segment {
    uint32_t first, last;
    uint32_t file;
};

/* Settings of the queue that its nodes have to change at the same place of the log. */
enum raft_setting { RAFT_MAX_LENGTH, RAFT_REJECTS, RAFT_TTL_NS, RAFT_SETTINGS };

enum raft_role { RAFT_FOLLOWER, RAFT_CANDIDATE, RAFT_LEADER };

struct raft_consumer {
    uint32_t node, channel, serial;
    uint32_t prefetch, in_hand; /* 0: no limit */
    uint16_t no_ack;
    uint16_t index;  /* Among the consumers of its connection. */
    uint32_t unsent; /* where it is connected: the first that is not written */
    struct row_list unacked;
};

/* The last command of a node that was done. */
struct raft_seen {
    uint32_t node, number;
};

struct raft {
    uint32_t role, term, voted, leader; /* a component, 0: none is known */
    struct vector log;                  /* struct raft_slot; the first is behind `cut` */
    uint32_t cut, cut_term;             /* the last index that a snapshot stands for */
    uint32_t written, synced, syncing;  /* up to this index */
    uint32_t commit, applied;

    /* raft_log.c: the write-ahead log, a copy of it in memory, and segments */
    uint32_t file, files;
    uint32_t old_file, old_last; /* full: on its way to segments, up to this index */
    uint32_t flushed, flushing;  /* up to this index; fsyncs that are awaited */
    uint32_t flush_failed;       /* 1: the disk was full */
    uint32_t unused;
    uint64_t table_bytes, old_table_bytes;
    struct vector segments;

    /* raft_snapshot.c */
    struct vector cursors; /* struct raft_snapshot, the oldest first: taken, and not needed yet */
    struct raft_snapshot kept, writing;
    uint32_t enqueued, interval; /* since the last cursor; until the next */
    uint32_t snapshots;
    uint32_t installs; /* 1: it is the leader's, and not on the disk */

    /* raft_limits.c */
    uint64_t settings[RAFT_SETTINGS], told[RAFT_SETTINGS]; /* told: by this leader */
    uint32_t refuses; /* 1: the queue is full, and takes nothing until a fifth is free */
    uint32_t expires; /* 1: that time has passed is on its way */

    struct row_list live; /* messages of the queue by their index */
    uint32_t election;    /* its number: an older timer means nothing */
    uint32_t numbers;
    uint32_t turn; /* of the consumer that is next */
    uint32_t serves;
    struct vector consumers, seen;
    struct vector waiting;             /* u32: commands that it proposed and that are not done */
    uint32_t waiting_first, forwarded; /* the first that waits; told to the leader: so many */
    uint32_t agreed;                   /* up to this index its log is the leader's */
    uint32_t beats;
    struct stream draws;
};

/* --- raft_nodes.c: who belongs together ------------------------------------------------------- */

bool raft_is(const struct world *world, uint32_t id);       /* a node of a quorum queue */
uint32_t raft_root(const struct world *world, uint32_t id); /* whose queue it is; itself */
void raft_declare(struct world *world, uint32_t id);        /* its settings say which type it is */
bool raft_together(const struct world *world, uint32_t one, uint32_t other);
uint32_t raft_majority(const struct world *world, uint32_t id);
bool raft_say(struct world *world, uint32_t id, uint32_t node, const struct message *what);
void raft_say_all(struct world *world, uint32_t id, const struct message *what);

/* --- raft.c: who leads ------------------------------------------------------------------------ */

void raft_start(struct world *world, uint32_t id);
void raft_gone(struct world *world, uint32_t id, enum ledger_cause cause);
void raft_node_gone(struct world *world, uint32_t id, uint32_t node); /* its process ended */
void raft_node_here(struct world *world, uint32_t id, uint32_t node);
void raft_elect(struct world *world, uint32_t id, uint32_t election);
void raft_beat(struct world *world, uint32_t id); /* each second */
void raft_hear(struct world *world, uint32_t id, struct mesh_peer *peer,
               const struct message *what);
/* Another term has begun: who leads in it will be heard. */
void raft_follow(struct world *world, uint32_t id, uint32_t term);
/* Says to the ledger whether the queue answers. */
void raft_service(struct world *world, uint32_t id, enum ledger_cause cause);
/* Proposes it: 0 when the region is full. */
uint32_t raft_propose(struct world *world, uint32_t id, const struct raft_command *what);
void raft_turn(struct world *world, uint32_t id); /* after each event: sends, syncs, does */
void raft_removed(struct world *world, uint32_t id);

/* --- raft_copy.c: the log goes from the leader to the others -----------------------------------
 */

struct message raft_note(enum amqp_type type, uint64_t key, uint64_t write, uint64_t body,
                         uint64_t tag);
void raft_probe(struct world *world, uint32_t id, struct mesh_peer *peer); /* what does it have? */
void raft_ask_again(struct world *world, uint32_t id); /* who is behind, or seems to be */
void raft_replicate(struct world *world, uint32_t id);
void raft_commit(struct world *world, uint32_t id);
void raft_append_got(struct world *world, uint32_t id, uint32_t from, const struct message *what);
void raft_appended(struct world *world, uint32_t id, uint32_t from, const struct message *answer);
void raft_snapshot_got(struct world *world, uint32_t id, uint32_t from, const struct message *what);
void raft_synced(struct world *world, uint32_t id); /* its disk has more: the leader is told */

/* --- raft_log.c: commands, and the log on the disk ----------------------------------------------
 */

struct raft_command *raft_command(const struct world *world, uint32_t command);
static inline uint64_t raft_expires_ns(const struct raft_command *c) /* 0: never */
{
    return c->ttl_ms == 0 ? 0 : c->at_ns + c->ttl_ms * MS_NS;
}
uint32_t raft_command_new(struct world *world, const struct raft_command *like);
bool raft_command_lives(const struct world *world, uint32_t command, uint32_t born);
void raft_unref(struct world *world, uint32_t command, enum ledger_cause cause);
static inline uint32_t raft_last(const struct raft *r)
{
    return r->cut + r->log.count;
}
static inline struct raft_slot *raft_slot(const struct world *world, const struct raft *r,
                                          uint32_t index)
{
    return (struct raft_slot *)vector_at(&world->region, &r->log, index - r->cut - 1);
}
static inline uint32_t raft_term_at(const struct world *world, const struct raft *r, uint32_t index)
{
    return index == r->cut ? r->cut_term : raft_slot(world, r, index)->term;
}
void raft_log_add(struct world *world, uint32_t id, uint32_t command, uint32_t term);
void raft_log_cut(struct world *world, uint32_t id, uint32_t last, enum ledger_cause cause);
/* A snapshot stands for all up to `index`. */
void raft_log_release(struct world *world, uint32_t id, uint32_t index, uint32_t term);
void raft_log_open(struct world *world, uint32_t id); /* what its files hold */
void raft_log_sync(struct world *world, uint32_t id); /* what no fsync has taken */
void raft_log_synced(struct world *world, uint32_t id, const struct payload *payload);
void raft_log_tidy(struct world *world, uint32_t id);    /* a full file goes to segments */
void raft_log_flushed(struct world *world, uint32_t id); /* one of them is on the disk */

/* --- raft_snapshot.c: what the log need not hold any more ---------------------------------------
 */

void raft_cursor(struct world *world, uint32_t id); /* a command was done */
void raft_snapshot_synced(struct world *world, uint32_t id, const struct payload *payload);
/* Another node's; it stands for all that this one had. */
void raft_snapshot_install(struct world *world, uint32_t id, const struct raft_snapshot *other);
void raft_snapshot_stop(struct world *world, uint32_t id); /* the process is gone */
/* All of them; files: their disk is still there. */
void raft_snapshot_forget(struct world *world, uint32_t id, bool files);
uint32_t raft_snapshot_wire_bytes(const struct raft_snapshot *snapshot);

/* --- raft_limits.c: how long, and how many ------------------------------------------------------
 */

void raft_settings_look(struct world *world, uint32_t id); /* the leader says what has changed */
void raft_set(struct world *world, uint32_t id, const struct raft_command *c);
void raft_expire(struct world *world, uint32_t id, uint64_t now_ns);
/* Dead-letters or drops a message that is neither ready nor with a consumer. */
void raft_discard(struct world *world, uint32_t id, uint32_t entry, enum ledger_cause cause);
void raft_limit(struct world *world, uint32_t id);
void raft_expire_arm(struct world *world, uint32_t id);
void raft_time_passed(struct world *world, uint32_t id); /* the first message is too old */
/* A full queue refuses it; false: it may come in. */
bool raft_refuses(struct world *world, uint32_t id, uint32_t channel, const struct message *what,
                  bool tracked);

/* --- raft_queue.c: what the commands do --------------------------------------------------------
 */

static inline struct raft_consumer *raft_consumer_at(const struct world *world,
                                                     const struct raft *r, uint32_t consumer)
{
    return (struct raft_consumer *)vector_at(&world->region, &r->consumers, consumer - 1);
}
/* A message leaves this node's queue.  The first node that does so says what became of it. */
void raft_finish(struct world *world, uint32_t id, uint32_t entry, enum ledger_cause cause);
void raft_entry_put(struct world *world, uint32_t id, uint32_t entry, uint32_t consumer);
uint64_t raft_oldest_ns(const struct world *world, uint32_t id, uint32_t channel); /* 0: none */

void raft_publish(struct world *world, uint32_t id, uint32_t channel, const struct message *what,
                  bool tracked);
void raft_consume(struct world *world, uint32_t id, uint32_t channel);
void raft_acked(struct world *world, uint32_t id, uint32_t channel, const struct message *ack);
void raft_cancel(struct world *world, uint32_t id, uint32_t channel);
void raft_write_out(struct world *world, uint32_t id, uint32_t channel); /* the kernel has room */
void raft_apply(struct world *world, uint32_t id, uint32_t command);
void raft_forget_queue(struct world *world, uint32_t id, enum ledger_cause cause);

#endif
