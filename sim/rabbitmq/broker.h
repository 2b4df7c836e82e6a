/*
 * The kind `rabbitmq`: RabbitMQ 3.10 as a process with one queue.
 *
 * Each connection has one channel.  What it brings costs CPU time of its own process; then it waits
 * for the queue, which is one process, too: while that syncs its index, all else waits.  What a
 * broker does was measured (tests/truth/queue.tsv); its index on the disk is in broker_index.c.
 */
#ifndef SIM_RABBITMQ_BROKER_H
#define SIM_RABBITMQ_BROKER_H

#include "sim/engine/row_list.h"
#include "sim/engine/rows.h"
#include "sim/rabbitmq/amqp.h"
#include "sim/rabbitmq/raft.h"
#include "sim/rabbitmq/message_tracking.h"

/* The order of the rows of parameters (broker_parameters.c). */
enum broker_parameter {
    BROKER_DURABLE,
    BROKER_TYPE,
    BROKER_JOIN,
    BROKER_MAX_LENGTH, /* 0: none */
    BROKER_OVERFLOW,
    BROKER_MESSAGE_TTL, /* ns, 0: none */
    BROKER_DEAD_LETTER,
    BROKER_LAZY,
    BROKER_WATERMARK, /* thousandths */
    BROKER_DISK_FREE_LIMIT,
    BROKER_HEARTBEAT, /* ns, 0: none */
    BROKER_CONSUMER_TIMEOUT,
    BROKER_STARTUP,
    BROKER_PARTITION_HANDLING,
    BROKER_PARAMETERS
};
enum broker_type { BROKER_CLASSIC, BROKER_QUORUM };
enum broker_overflow { OVERFLOW_DROP_HEAD, OVERFLOW_REJECT_PUBLISH };

/* Where a message is in the broker. */
enum entry_state {
    ENTRY_FREE,
    ENTRY_ARRIVED, /* the queue has not looked at it */
    ENTRY_READY,
    ENTRY_UNACKED,
    ENTRY_ACKING,  /* its ack came, and the queue has not looked at it */
    ENTRY_WRITING, /* acked automatically when handed out, not yet written to the socket */
    ENTRY_DEAD,    /* on its way to the queue for dead letters */
    ENTRY_SETTLED  /* acked; the index on the disk does not know */
};

/* Rows are told by their place + 1. */
struct entry {
    uint32_t before, after; /* in the list of its state */
    uint32_t write;
    uint32_t channel; /* that has it */
    uint64_t key;
    uint64_t place;    /* in the queue: it comes back to it */
    uint64_t since_ns; /* it is in the queue */
    uint64_t given_ns;
    uint32_t body_bytes, memory_bytes;
    uint8_t flags;   /* enum amqp_flag */
    uint8_t state;   /* enum entry_state */
    uint8_t tracked; /* 1: it counts as a copy */
    uint8_t stored;  /* 1: in a segment, not in the journal */
    /* The flushes of the index that take its publish and its ack; 0: there is no such record. */
    uint32_t published, acked;
    /* The connection that waits for its confirm; 0: none does. */
    uint32_t asker, asker_serial;
    uint32_t older, newer; /* in a quorum queue: by its index in the log */
    uint16_t outcome;      /* enum amqp_outcome, in ENTRY_ACKING */
    uint16_t consumer;     /* The index of its consumer among those of one connection. */
    uint64_t tag;          /* of its publisher; in a quorum queue its command */
};

struct confirm {
    uint32_t channel, serial;
    uint64_t tag;
    uint64_t write;
    uint64_t key; /* of what an exchange took */
};

enum channel_flag {
    CHANNEL_PUBLISHED = 1,
    CHANNEL_CONFIRMS = 2,
    CHANNEL_CONSUMES = 4,
    CHANNEL_NO_ACK = 8,
    CHANNEL_BUSY = 16,        /* what it brought costs CPU time just now */
    CHANNEL_BLOCKED = 32,     /* an alarm: nothing is read from it */
    CHANNEL_ENDED = 64,       /* the other side closed */
    CHANNEL_HOLDS = 128,      /* `held` was read before it was blocked */
    CHANNEL_CLOSED = 256,     /* by the broker: nothing more goes out */
    CHANNEL_SUBSCRIBING = 512 /* Its consumers have not been offered the backlog yet. */
};

struct channel {
    uint32_t socket; /* 0: the row is free */
    uint32_t serial; /* tells this connection from earlier ones in the same row */
    uint32_t flags;
    uint32_t prefetch, in_hand;           /* 0: no limit; what it has not acked */
    uint32_t unsent;                      /* the first of `unacked` that is not written */
    struct row_list unacked;              /* in the order in which they were handed out */
    uint32_t heard, heard_before, silent; /* heartbeat: messages from it, checks without one */
    uint32_t beats;
    struct message held;
    uint64_t exchange;      /* its name as a number; 0: it publishes to the queue */
    struct row_list copies; /* in its exclusive queue, not written yet */
    uint32_t bound;         /* 1: it has one */
    uint32_t relay;         /* a socket to the broker that has the queue; 0: it is this one */
    uint32_t consumer;      /* the component whose messages go out here; 0: none consumes */
    /* Each of a connection's consumers may have `prefetch` messages, and `in_hand` is their sum. */
    uint16_t consumer_count, next_consumer;
    struct vector unacked_counts; /* uint32_t for each consumer, if a classic queue has several */
};

/* What a consumer had when it left, for who looks at the queue (sim/worker/queue_view.h): one row
 * a consumer, of the last time. */
struct queue_return {
    uint32_t consumer;
    uint32_t count;
    uint64_t at_ns; /* when the messages were back in their places */
};

/* A file of the index: publishes of 16384 places of the queue. */
struct segment {
    uint64_t number;
    uint32_t file;
    uint32_t live; /* messages in it whose ack is not on the disk */
};

enum alarm { ALARM_MEMORY = 1, ALARM_DISK = 2 };
enum broker_state {
    BROKER_DOWN,
    BROKER_BOOTS,
    BROKER_WAITS, /* for its tables (tables.c) */
    BROKER_UP,
    BROKER_ENDS,
    BROKER_PAUSED /* its Erlang node runs on */
};
/* Until when it is paused (partition.c). */
enum broker_awaits { AWAITS_NOTHING, AWAITS_MOST, AWAITS_ALL, AWAITS_START };

struct broker {
    uint64_t published, redelivered, dropped;
    uint32_t state; /* enum broker_state */
    uint32_t alarms;
    uint64_t started_ns; /* RabbitMQ, in its process; so often: */
    uint32_t starts;
    uint32_t stays; /* 1: the process does not end with it */

    /* broker_queue.c */
    struct vector entries;
    uint32_t free_entries;
    uint32_t ready_count, unacked_count;
    struct row_list mail; /* what came while the queue was busy, in its order */
    uint32_t mail_count;
    uint32_t starved;      /* 1: a channel stopped reading since there was too much of it */
    struct row_list ready; /* by place */
    /* Ready messages that a crash loses: transient; not flushed; flushed but not synced. */
    uint32_t transient, unwritten, unsynced;
    uint32_t has_new_consumers; /* 1 if a channel may have CHANNEL_SUBSCRIBING. */
    uint64_t places;            /* given so far */
    uint64_t content_bytes;
    event_id expires;

    /* broker_channels.c */
    struct vector channels;
    uint32_t serials;
    uint32_t turn;         /* of the consumer that is next */
    uint64_t owed_ns;      /* CPU time of what was handed out: the next work takes it along */
    struct vector returns; /* struct queue_return */

    /* broker_exclusive.c */
    struct rows copies;
    uint64_t copy_count, copy_bytes, copy_posts; /* posts: sim/net/bus_message.h */

    /* broker_remote.c: another broker of the cluster has the queue */
    uint32_t quorum; /* 1: it is no classic queue, but all of them have it */
    uint32_t home;   /* a socket there; 0: none */
    struct rows passed;

    /* tables.c */
    uint32_t listed; /* 1: the classic queue is in its tables */
    uint32_t alone;  /* 1: it may start from the tables of its own disk */
    uint32_t forced; /* 1: the next start may, whatever they are (on the disk) */
    uint32_t tries;  /* to get them */
    struct mesh mesh;

    /* partition.c */
    uint32_t awaits; /* enum broker_awaits */
    uint32_t unused2;
    uint64_t stopped_ns;
    uint64_t losers; /* nodes that it has told to start anew */

    /* broker_dead_letters.c */
    struct row_list letters; /* in the order in which they died: the kernel has no room */
    uint32_t letters_socket; /* 0: none */
    ref deaths;              /* The histories that death_history.c has made here. */

    /* broker_index.c */
    struct row_list settled; /* in the order of their acks */
    struct vector confirms;  /* that wait for the flush */
    struct vector segments;
    uint32_t file;          /* the journal */
    uint32_t flush;         /* the number of the next */
    uint32_t written;       /* number of the last flush that the kernel has */
    uint32_t synced;        /* number of the last flush that the disk has */
    uint32_t syncs;         /* fsyncs that are awaited: the queue stands still */
    uint32_t records;       /* that no flush has taken */
    uint32_t journal_count; /* records since the journal was emptied */
    uint64_t record_bytes;
    uint64_t active_ns; /* when it last did something */
    event_id idle;
    uint64_t idle_ns; /* when it comes */

    struct raft raft; /* of a quorum queue */

    uint64_t memory;      /* taken of the machine */
    struct vector missed; /* struct late_event: what came due while it was paused */
};

/* The numbers of its events. */
enum broker_event {
    BROKER_EVENT_READ = 1, /* u32: channel, serial, messages */
    BROKER_EVENT_SYNCED,
    BROKER_EVENT_IDLE,
    BROKER_EVENT_BOOTED, /* u32: the life of the process; so are the next two */
    BROKER_EVENT_MEMORY,
    BROKER_EVENT_DISK,
    BROKER_EVENT_EXPIRES,
    BROKER_EVENT_BEAT, /* u32: channel, serial */
    BROKER_EVENT_TICK, /* the same */
    BROKER_EVENT_WAL,
    BROKER_EVENT_ELECT, /* u32: the life of the process, the election */
    BROKER_EVENT_POLL,  /* u32: the life of the process; so is the last */
    BROKER_EVENT_SEGMENT,
    BROKER_EVENT_SNAPSHOT,
    BROKER_EVENT_TABLES
};

static inline struct broker *broker_of(const struct world *world, uint32_t id)
{
    return component_state(world, id);
}

static inline struct raft *raft_of(const struct world *world, uint32_t id)
{
    return &broker_of(world, id)->raft;
}
static inline struct entry *entry_at(const struct world *world, const struct broker *b,
                                     uint32_t entry)
{
    return vector_at_sized(&world->region, &b->entries, entry - 1, sizeof(struct entry));
}
static inline struct channel *channel_at(const struct world *world, const struct broker *b,
                                         uint32_t channel)
{
    return vector_at_sized(&world->region, &b->channels, channel - 1, sizeof(struct channel));
}
static inline struct row_links entry_links(const struct world *world, const struct broker *b)
{
    return ROW_LINKS(struct entry, before, arena_at(&world->region, b->entries.at));
}
static inline bool broker_serves(const struct broker *b)
{
    return b->state == BROKER_UP;
}

/* Its tables take part in the cluster's: it serves, or waits for them. */
static inline bool broker_runs(uint32_t state)
{
    return state == BROKER_WAITS || state == BROKER_UP;
}

/* For events that count only while this process lives. */
static inline struct payload life_of(const struct world *world, uint32_t id)
{
    return (struct payload){.u32 = {component_at(world, id)->life}};
}

/* --- broker_queue.c: the queue ---------------------------------------------------------------- */

/* A message of a publisher; taken from its socket when it asks for no confirm. */
void queue_arrived(struct world *world, uint32_t id, uint32_t channel, const struct message *what,
                   bool tracked);
void queue_acked(struct world *world, uint32_t id, uint32_t channel, const struct message *ack);
/* Looks at what came, hands out what it can, and sees to the index. */
void queue_turn(struct world *world, uint32_t id);
/* All that the channel has comes back to its place. */
void queue_take_back(struct world *world, uint32_t id, uint32_t channel);
/* So many messages of a consumer came back; 0: it consumes anew. */
void queue_note_return(struct world *world, uint32_t id, uint32_t consumer, uint32_t count);
void queue_put(struct world *world, struct broker *b, uint32_t entry, uint32_t *hint);
void queue_pull(struct world *world, struct broker *b, uint32_t entry); /* out of the ready ones */
uint32_t queue_row(struct world *world, struct broker *b); /* a free one; 0: there is no room */
void queue_free(struct world *world, struct broker *b, uint32_t entry);
uint32_t queue_message_bytes(uint64_t body); /* what a message takes in memory */
void queue_count_memory(struct world *world, uint32_t id, struct entry *e); /* what it takes now */
void queue_load(struct world *world, uint32_t id); /* what the files held is in memory again */
void queue_settle(struct world *world, uint32_t id, uint32_t entry);
/* Sends a ready entry, whose `consumer` has been chosen, on that consumer's channel. */
void queue_deliver(struct world *world, uint32_t id, uint32_t channel, uint32_t entry);
void queue_expired(struct world *world, uint32_t id);

/* --- broker_consumers.c ----------------------------------------------------------------------- */

/* Assigns the entry to the next consumer that may have one more.  Returns its channel, or 0. */
uint32_t broker_assign_message_to_consumer(struct world *world, struct broker *b, struct entry *e);
/* Delivers the ready messages to the consumers that have just subscribed, one after another. */
void broker_deliver_backlog(struct world *world, uint32_t id);
/* Frees the prefetch slot of an entry, on a connection with several consumers. */
void channel_release_prefetch_slot(const struct world *world, struct channel *c,
                                   const struct entry *e);

/* --- broker_channels.c: connections ----------------------------------------------------------- */

/* False: the socket is no channel's. */
bool channels_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event what);
void channels_read(struct world *world, uint32_t id, const struct payload *payload);
void channels_go_on(struct world *world, uint32_t id); /* those that stopped reading */
void channels_beat(struct world *world, uint32_t id, const struct payload *payload);
void channels_tick(struct world *world, uint32_t id, const struct payload *payload);
void channels_hand(struct world *world, uint32_t id, uint32_t channel, uint32_t entry);
/* Sends a message to the consumer behind the socket; false: the kernel has no room. */
bool channels_deliver(struct world *world, uint32_t id, uint32_t socket, uint32_t entry);
void channels_answer(struct world *world, uint32_t id, const struct confirm *to,
                     enum amqp_type type);
uint32_t channels_clients(const struct world *world, uint32_t id); /* connected now */
void channels_forget(struct world *world, uint32_t id);            /* the process is gone */
void channels_block(struct world *world, uint32_t id, bool block);
/* In good order: what another component opened at a port of this one; 0: any of them. */
void channels_close_from(struct world *world, uint32_t id, uint32_t component, uint16_t port);

/* --- broker_exclusive.c: a fanout exchange -----------------------------------------------------
 */

/* Payloads of messages that its process has put aside. */
uint64_t channels_payloads(const struct world *world, uint32_t id);
void exclusive_hear(struct world *world, uint32_t id, uint32_t channel, const struct message *what);
/* To each queue that is bound to the channel's exchange. */
void exclusive_publish(struct world *world, uint32_t id, uint32_t from, const struct message *what);
void exclusive_write(struct world *world, uint32_t id, uint32_t channel); /* the kernel has room */
void exclusive_end(struct world *world, uint32_t id, uint32_t channel);
void exclusive_forget(struct world *world, uint32_t id); /* the process is gone */

/* --- broker_remote.c: a broker in the cluster of another's classic queue ------------------------
 */

static inline bool remote_is(const struct world *world, uint32_t id)
{
    return broker_of(world, id)->quorum == 0 && parameter_text(world, id, BROKER_JOIN)[0] != 0;
}
void remote_publish(struct world *world, uint32_t id, uint32_t channel, const struct message *what,
                    bool tracked);
void remote_consume(struct world *world, uint32_t id, uint32_t channel);
void remote_acked(struct world *world, uint32_t id, uint32_t channel, const struct message *ack);
void remote_pass(struct world *world, uint32_t id, uint32_t channel); /* the kernel has room */
void remote_leave(struct world *world, uint32_t id, uint32_t channel);
void remote_home_gone(struct world *world, uint32_t id); /* the queue's broker is */
/* This broker leaves a connection that it opened to another one: what nobody there took is lost. */
void remote_way_over(struct world *world, uint32_t id, uint32_t socket);
/* False: it is another's socket. */
bool remote_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event what);
void remote_forget(struct world *world, uint32_t id); /* the process is gone */

/* --- tables.c: what the nodes of a cluster share -------------------------------------------------
 */

void tables_open(struct world *world, uint32_t id);  /* the process starts */
void tables_begin(struct world *world, uint32_t id); /* it is so far that it wants them */
bool tables_load(struct world *world, uint32_t id);  /* false: it has to wait */
void tables_wait(struct world *world, uint32_t id);
bool tables_tried(struct world *world, uint32_t id); /* false: it gives up */
void tables_serve(struct world *world, uint32_t id);
void tables_node_here(struct world *world, uint32_t id, uint32_t node);
void tables_node_gone(struct world *world, uint32_t id, uint32_t node);
void tables_hear(struct world *world, uint32_t id, const struct mesh_peer *from,
                 const struct message *what);
/* They are the same in both; or the two reach each other, and they are not. */
bool tables_shared(const struct world *world, uint32_t id, uint32_t node);
bool tables_parted(const struct world *world, uint32_t id, uint32_t node);
/* A line in its log; the node stands there by its name. */
void tables_log(struct world *world, uint32_t id, const char *before, uint32_t node,
                const char *after);

/* --- partition.c: cluster_partition_handling ---------------------------------------------------
 */

/* The nodes that went while this one ran, a bit for each; is this one among them? */
uint64_t partition_of(const struct world *world, uint32_t id);
bool partition_has(const struct world *world, uint32_t id, uint64_t nodes);
void partition_lost(struct world *world, uint32_t id);   /* the connection to a node */
bool partition_pauses(struct world *world, uint32_t id); /* since one that it lost lives */
void partition_hear(struct world *world, uint32_t id, const struct message *what);
void partition_look(struct world *world, uint32_t id); /* each second */

/* --- broker.c --------------------------------------------------------------------------------- */

void broker_look(struct world *world, uint32_t id); /* it waits: does it have its tables now? */
/* RabbitMQ stops in its Erlang node, and starts there again. */
void broker_stop_app(struct world *world, uint32_t id);
void broker_start_app(struct world *world, uint32_t id);

/* --- broker_dead_letters.c: messages that died
 * ------------------------------------------------------
 */

/* Is there a queue for them? */
bool letters_wanted(const struct world *world, uint32_t id);
/* Drops the message instead if it would complete a cycle without a rejection. */
void letters_send(struct world *world, uint32_t id, uint32_t entry, enum ledger_cause cause);
void letters_write(struct world *world, uint32_t id);                /* what waits */
void letters_leave(struct world *world, uint32_t id, uint32_t node); /* 0: whoever it is */
/* False: it is another's socket. */
bool letters_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event what);
void letters_take_back(struct world *world, uint32_t id); /* the process is gone */
void letters_lose(struct world *world, uint32_t id, enum ledger_cause cause); /* the same */

/* --- broker_index.c: what the disk has -------------------------------------------------------- */

/* "mq/segment-3": the number is one less; 0: it has none. */
void index_name_file(const struct world *world, uint32_t id, struct text *name, const char *end,
                     uint64_t number);
/* The `list_destroyed` of its struct kind (broker_destroyed.c). */
void broker_list_destroyed_messages(const struct world *world, uint32_t id,
                                    struct destroyed_copies *copies);
void index_open(struct world *world, uint32_t id); /* the process starts from its files */
void index_published(struct world *world, uint32_t id, struct entry *entry);
void index_given(struct world *world, uint32_t id, const struct entry *entry);
/* Its ack; false: the index never had it. */
bool index_acked(struct world *world, uint32_t id, struct entry *entry);
void index_see_to(struct world *world, uint32_t id); /* the queue has nothing else to do */
bool index_flush(struct world *world, uint32_t id);  /* false: there is nothing to write */
void index_synced(struct world *world, uint32_t id, const struct payload *payload);
void index_idle(struct world *world, uint32_t id);
/* The process or the power is gone: what the files do not have is lost. */
void index_sift(struct world *world, uint32_t id, enum ledger_cause cause);

/* --- broker_alarm.c --------------------------------------------------------------------------- */

void alarm_start(struct world *world, uint32_t id);
void alarm_memory(struct world *world, uint32_t id);
void alarm_disk(struct world *world, uint32_t id);
void alarm_changed(struct world *world, uint32_t id, unsigned parameter); /* a new limit */

/* --- broker_admin.c ----------------------------------------------------------------------------
 */

bool broker_tell(struct world *world, uint32_t id, const struct command *words, struct text *answer,
                 struct error *error);

/* --- raft_nodes.c: names in to= and from= -------------------------------------------------------
 */

/* One rabbitmq, or several that keep a queue together. */
bool broker_check_names(const struct world *world, const char *names, unsigned parameter,
                        struct error *error);

/* --- broker_parameters.c
 * ---------------------------------------------------------------------------- */

extern const unsigned broker_metric_count;
extern const struct parameter broker_parameters[];
extern const struct metric broker_metrics[];

#endif
