/*
 * Quorum queues, which several brokers replicate (type=quorum on the first, and join= on the
 * others).
 *
 * Each node has a log of commands, which Raft keeps identical on all nodes (Ongaro 2014; the Ra
 * library in RabbitMQ 3.10). A command is committed when a majority has it on disk. All nodes apply
 * the same commands in the same order, so each one knows which consumer has which message, and
 * delivers messages to the consumers that are connected to it. A node resends a command to each new
 * leader until it is applied, and the command's number reveals duplicates. The behavior was
 * measured in rabbit.quorum.1.
 */
#ifndef SIM_RABBITMQ_RAFT_H
#define SIM_RABBITMQ_RAFT_H

#include "sim/engine/row_list.h"
#include "sim/rabbitmq/mesh.h"
#include "sim/rabbitmq/message_tracking.h"

struct message;
struct broker;

enum raft_op {
    RAFT_NOOP, /* A leader's no-op, which also signals that time has passed. */
    RAFT_ENQUEUE,
    RAFT_CONSUME,
    RAFT_SETTLE,
    RAFT_CANCEL,
    RAFT_NODE_DOWN,
    RAFT_SETTING, /* `argument` is an enum raft_setting, and `tag` is its value. */
    RAFT_RETURN,  /* A nack with requeue. */
    RAFT_DISCARD  /* A nack without requeue. */
};

/* A command, which all nodes share and identify by its index in the command table. */
struct raft_command {
    uint64_t key;
    /* The publisher's confirm tag, a consumer's index, or the number of new consumers. */
    uint64_t tag;
    uint64_t appended_ns; /* When a leader appended it. The queue uses this as the current time. */
    /* A serial number that distinguishes it from earlier commands in the same slot. */
    uint32_t command_serial;
    uint32_t index; /* Its log index, once it has been applied. */
    uint32_t write, body_bytes;
    /* The proposing node and its proposal counter, or 0 for a new leader's empty entry. */
    uint32_t node, number;
    uint32_t channel, channel_serial; /* A channel of the proposing node. */
    uint32_t argument;                /* A queue position, a prefetch count or a node. */
    uint16_t refs; /* References from logs, queues, snapshots and the proposer. */
    uint8_t op, flags;
    uint8_t settled;       /* 1 once its message has left the queue. */
    uint8_t wants_confirm; /* 1 if its publisher is waiting for a confirm. */
    uint16_t unused;
    uint32_t ttl_ms; /* 0 if the message never expires. */
};

struct raft_slot {
    uint32_t command, term;
};

/* A log entry in transit to another node. By the time it arrives, the command may have been
 * freed and its slot reused. */
struct raft_wire_entry {
    uint32_t command, term, command_serial;
};

/* The state of the queue after the log was applied up to `index`. */
struct raft_snapshot {
    uint32_t index, term;
    /* The size of `state`: a struct raft_state_header and the arrays that follow it. */
    uint32_t bytes;
    ref state;     /* 0 if there is no snapshot. */
    uint32_t file; /* 0 if the snapshot is not on disk. */
};

/* A file of log entries that have been moved out of the write-ahead log. */
struct raft_segment {
    uint32_t first, last;
    uint32_t file;
};

/* Queue settings, which all nodes must change at the same log index. */
enum raft_setting {
    RAFT_MAX_LENGTH,
    RAFT_REJECT_PUBLISH,
    RAFT_TTL_NS,
    RAFT_MAX_DELIVERIES, /* The first delivery plus the delivery limit, or 0 without a limit. */
    RAFT_SETTINGS
};

enum raft_role { RAFT_FOLLOWER, RAFT_CANDIDATE, RAFT_LEADER };

struct raft_consumer {
    uint32_t node, channel, serial;
    /* A prefetch of 0 means no limit. */
    uint32_t prefetch, unacked_count;
    uint16_t no_ack;
    uint16_t index; /* The index among the consumers of its connection. */
    /* On the consumer's own node, the first entry not yet written to the socket. */
    uint32_t first_unsent;
    struct row_list unacked;
};

/* The last applied command of a node. */
struct raft_last_applied {
    uint32_t node, number;
};

struct raft {
    uint32_t role, term, voted_for, leader; /* `leader` is a component, or 0 if none is known. */
    struct vector log;                      /* struct raft_slot, starting after `snapshot_index`. */
    uint32_t snapshot_index,
        snapshot_term; /* The last index covered by a snapshot, and its term. */
    /* The last indexes written and synced. `syncing` is 1 during an fsync. */
    uint32_t written_index, synced_index, syncing;
    uint32_t commit_index, applied_index;

    /* raft_log.c: the write-ahead log, its in-memory copy, and the segments */
    uint32_t wal_file, wal_number;
    /* A full WAL file that is being moved to segments, and its last index. */
    uint32_t old_wal_file, old_wal_last_index;
    uint32_t flushed_index,
        pending_flushes;   /* The last index in segments, and the number of pending fsyncs. */
    uint32_t flush_failed; /* 1 if the disk was full. */
    uint32_t unused;
    uint64_t table_bytes, old_table_bytes;
    struct vector segments;

    /* raft_snapshot.c */
    /* struct raft_snapshot, oldest first: the release cursors that have been taken but not used
     * yet. */
    struct vector cursors;
    struct raft_snapshot snapshot, pending_snapshot;
    /* The messages enqueued since the last cursor, and the number that triggers the next. */
    uint32_t enqueued, cursor_interval;
    uint32_t snapshot_count;
    uint32_t installing_snapshot; /* 1 while a snapshot from the leader is not yet on disk. */

    /* raft_limits.c */
    /* `proposed_settings` has the values that this leader has proposed. */
    uint64_t settings[RAFT_SETTINGS], proposed_settings[RAFT_SETTINGS];
    /* 1 if the queue is full, and rejects publishes until a fifth of it is free. */
    uint32_t rejecting;
    uint32_t expiry_pending; /* 1 while a command that triggers expiry is in flight. */

    struct row_list live; /* The queue's messages in log order. */
    uint32_t election;    /* The number of the current election timer. Older timers are ignored. */
    uint32_t last_proposal;
    uint32_t next_consumer; /* The round-robin position of the next consumer. */
    uint32_t serving;
    struct vector consumers, last_applied;
    struct vector proposals; /* u32: this node's proposals that are not applied yet. */
    /* Indexes into `proposals`: the first pending command, and the first not yet sent to the
     * leader. */
    uint32_t first_pending, first_unforwarded;
    uint32_t matched_index; /* The log matches the leader's up to this index. */
    uint32_t poll_count;
    struct stream random;
};

/* --- raft_nodes.c: membership ----------------------------------------------------------------- */

/* Returns true for a node of a quorum queue. */
bool raft_is_quorum_node(const struct world *world, uint32_t id);
/* Returns the broker that declared the queue, which may be `id` itself. */
uint32_t raft_root(const struct world *world, uint32_t id);
void raft_declare(struct world *world, uint32_t id); /* Reads the queue type. */
bool raft_same_queue(const struct world *world, uint32_t node, uint32_t other);
uint32_t raft_majority(const struct world *world, uint32_t id);
bool raft_send(struct world *world, uint32_t id, uint32_t node, const struct message *message);
void raft_broadcast(struct world *world, uint32_t id, const struct message *message);

/* --- raft.c: leader election and proposals ---------------------------------------------------- */

void raft_start(struct world *world, uint32_t id);
void raft_on_stopped(struct world *world, uint32_t id, enum ledger_cause cause);
/* Called when the node has gone down. */
void raft_node_down(struct world *world, uint32_t id, uint32_t node);
void raft_node_up(struct world *world, uint32_t id, uint32_t node);
void raft_start_election(struct world *world, uint32_t id, uint32_t election);
void raft_poll(struct world *world, uint32_t id); /* Called every second. */
void raft_handle_message(struct world *world, uint32_t id, struct mesh_peer *peer,
                         const struct message *message);
/* Makes the node a follower in `term`. It learns the leader from that leader's messages. */
void raft_become_follower(struct world *world, uint32_t id, uint32_t term);
/* Reports to the ledger whether the queue is available. */
void raft_report_availability(struct world *world, uint32_t id, enum ledger_cause cause);
/* Proposes a command and returns it, or 0 if the region is full. */
uint32_t raft_propose(struct world *world, uint32_t id, const struct raft_command *proposal);
/* Sends, syncs and applies pending commands after every event. */
void raft_process_pending(struct world *world, uint32_t id);
void raft_removed(struct world *world, uint32_t id);

/* --- raft_replication.c: log replication
 * ------------------------------------------------------------- */

struct message raft_make_message(enum amqp_type type, uint64_t key, uint64_t write, uint64_t body,
                                 uint64_t tag);
/* Finds out how much of the log the peer has. */
void raft_probe(struct world *world, uint32_t id, struct mesh_peer *peer);
/* Resends to peers that are or seem to be behind. */
void raft_resend_to_lagging(struct world *world, uint32_t id);
void raft_replicate(struct world *world, uint32_t id);
void raft_commit(struct world *world, uint32_t id);
void raft_handle_append(struct world *world, uint32_t id, uint32_t from,
                        const struct message *message);
void raft_handle_append_reply(struct world *world, uint32_t id, uint32_t from,
                              const struct message *reply);
void raft_handle_snapshot(struct world *world, uint32_t id, uint32_t from,
                          const struct message *message);
/* Tells the leader that more of the log is on disk. */
void raft_report_synced(struct world *world, uint32_t id);

/* --- raft_log.c: commands and the on-disk log ------------------------------------------------- */

struct raft_command *raft_command(const struct world *world, uint32_t command);
static inline uint64_t raft_expires_ns(const struct raft_command *c) /* 0: never */
{
    return c->ttl_ms == 0 ? 0 : c->appended_ns + c->ttl_ms * MS_NS;
}
uint32_t raft_command_new(struct world *world, const struct raft_command *prototype);
bool raft_command_is_live(const struct world *world, uint32_t command, uint32_t command_serial);
void raft_unref(struct world *world, uint32_t command, enum ledger_cause cause);
static inline uint32_t raft_last_index(const struct raft *r)
{
    return r->snapshot_index + r->log.count;
}
static inline struct raft_slot *raft_slot(const struct world *world, const struct raft *r,
                                          uint32_t index)
{
    return (struct raft_slot *)vector_at(&world->region, &r->log, index - r->snapshot_index - 1);
}
static inline uint32_t raft_term_at(const struct world *world, const struct raft *r, uint32_t index)
{
    return index == r->snapshot_index ? r->snapshot_term : raft_slot(world, r, index)->term;
}
void raft_log_add(struct world *world, uint32_t id, uint32_t command, uint32_t term);
void raft_log_truncate(struct world *world, uint32_t id, uint32_t last, enum ledger_cause cause);
/* Discards the log up to `index`, which a snapshot now covers. */
void raft_log_release(struct world *world, uint32_t id, uint32_t index, uint32_t term);
void raft_log_open(struct world *world, uint32_t id); /* Opens the log files at startup. */
void raft_log_sync(struct world *world, uint32_t id); /* Writes and syncs the new entries. */
void raft_log_synced(struct world *world, uint32_t id, const struct payload *payload);
void raft_log_move_to_segments(struct world *world,
                               uint32_t id); /* Moves a full WAL file to segments. */
/* Called when a segment has been synced. */
void raft_log_flushed(struct world *world, uint32_t id);

/* --- raft_snapshot.c: log compaction ---------------------------------------------------------- */

void raft_update_release_cursor(struct world *world,
                                uint32_t id); /* Called after each applied command. */
void raft_snapshot_synced(struct world *world, uint32_t id, const struct payload *payload);
/* Installs another node's snapshot, which replaces all of this node's state. */
void raft_snapshot_install(struct world *world, uint32_t id, const struct raft_snapshot *snapshot);
void raft_snapshot_stop(struct world *world, uint32_t id); /* Called when the process has exited. */
/* Discards all snapshots. If `delete_files` is set, the disk still exists and their files are
 * deleted. */
void raft_snapshot_discard_all(struct world *world, uint32_t id, bool delete_files);
uint32_t raft_snapshot_wire_bytes(const struct raft_snapshot *snapshot);

/* --- raft_limits.c: TTL and length limits ----------------------------------------------------- */

/* Makes the leader propose any changed settings. */
void raft_propose_changed_settings(struct world *world, uint32_t id);
void raft_apply_setting(struct world *world, uint32_t id, const struct raft_command *c);
void raft_expire(struct world *world, uint32_t id, uint64_t now_ns);
/* Dead-letters or drops a message that is neither ready nor with a consumer. */
void raft_discard(struct world *world, uint32_t id, uint32_t entry, enum ledger_cause cause);
void raft_enforce_max_length(struct world *world, uint32_t id);
void raft_arm_expiry_timer(struct world *world, uint32_t id);
/* Called when the first message has expired. */
void raft_propose_expiry(struct world *world, uint32_t id);
/* Rejects a publish if the queue is full. Returns false if the message is accepted. */
bool raft_reject_if_full(struct world *world, uint32_t id, uint32_t channel,
                         const struct message *message, bool tracked);

/* --- raft_queue.c: the state machine ---------------------------------------------------------- */

static inline struct raft_consumer *raft_consumer_at(const struct world *world,
                                                     const struct raft *r, uint32_t consumer)
{
    return (struct raft_consumer *)vector_at(&world->region, &r->consumers, consumer - 1);
}
/* Removes a message from this node's queue. The first node to do so records the outcome. */
void raft_settle_entry(struct world *world, uint32_t id, uint32_t entry, enum ledger_cause cause);
void raft_add_entry(struct world *world, uint32_t id, uint32_t entry, uint32_t consumer);
/* Returns the time of the channel's oldest unacked delivery, or 0. */
uint64_t raft_oldest_unacked_ns(const struct world *world, uint32_t id, uint32_t channel);

void raft_publish(struct world *world, uint32_t id, uint32_t channel, const struct message *message,
                  bool tracked);
void raft_consume(struct world *world, uint32_t id, uint32_t channel);
void raft_propose_ack(struct world *world, uint32_t id, uint32_t channel,
                      const struct message *ack);
void raft_cancel(struct world *world, uint32_t id, uint32_t channel);
/* Called when the send buffer has room. */
void raft_send_deliveries(struct world *world, uint32_t id, uint32_t channel);
void raft_apply(struct world *world, uint32_t id, uint32_t command);
void raft_clear_queue(struct world *world, uint32_t id, enum ledger_cause cause);

#endif
