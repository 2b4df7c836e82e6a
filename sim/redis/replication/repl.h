/*
 * Replication: what a store keeps for its replicas and about its master (replication.c of Redis
 * 7.0).
 */
#ifndef SIM_REDIS_REPLICATION_REPL_H
#define SIM_REDIS_REPLICATION_REPL_H

#include "sim/machine/machine.h"
#include "sim/net/tcp/tcp.h"
#include "sim/net/resp.h"

/* A piece of the stream: one command, or what the master says to its replicas beside. */
enum repl_kind : uint32_t {
    REPL_COMMAND,
    REPL_SELECT,
    REPL_PING,
    REPL_GETACK,
    REPL_PUBLISH,
    REPL_POST /* a message of a chat: sim/redis/pubsub.h */
};
struct repl_item {
    uint32_t from, to; /* positions of the journal, of a command; REPL_POST: from is the post */
    uint32_t bytes;
    enum repl_kind kind;
};

/* The end of the stream that is kept: for replicas that have not got it yet, and for those that
 * come back.  Items have numbers that count from 0 and never go back. */
struct repl_backlog {
    ref ring; /* struct repl_item */
    uint32_t limit;
    uint32_t active; /* 1: there is one, and an id that stands for it */
    uint64_t first, next;
    uint64_t bytes; /* histlen */
};

enum replica_state : uint16_t {
    REPLICA_WAIT_START,
    REPLICA_WAIT_END,
    REPLICA_BULK,
    REPLICA_ONLINE
};
struct replica {
    uint32_t connection;
    uint32_t component;
    enum replica_state state;
    uint16_t on_ack;     /* its stream begins with its next ACK (repl_start_cmd_stream_on_ack) */
    uint32_t disk;       /* its snapshot goes over the disk */
    uint64_t bulk_left;  /* bytes of the snapshot that it was not sent */
    uint64_t piece_left; /* and of the piece that the child wrote */
    uint64_t item;       /* the next of the backlog */
    uint64_t sent;       /* the last position that its kernel was given */
    uint64_t pending;    /* bytes from there on: its output buffer */
    uint64_t psync_offset;
    uint64_t ack_offset, ack_s;
    uint64_t heard_s; /* lastinteraction */
    uint64_t soft_s;  /* + 1: since when its buffer is over the soft limit */
    uint64_t stuck_s; /* + 1: when it last took less of a snapshot than there was; 0 never */
};

enum link_state : uint32_t {
    LINK_NONE,    /* a master */
    LINK_CONNECT, /* will connect at the next cron */
    LINK_CONNECTING,
    LINK_PING,     /* waits for PONG */
    LINK_REPLCONF, /* for two OKs */
    LINK_PSYNC,
    LINK_TRANSFER,
    LINK_SYNCING, /* the snapshot is there: fsync, load */
    LINK_CONNECTED
};

/* A snapshot that comes over the link. */
struct transfer {
    uint32_t file;
    uint32_t picture; /* journal_picture: what it holds */
    uint64_t replid, offset;
    uint64_t keys, bytes; /* of the whole snapshot */
    uint64_t read, synced;
    uint32_t mark; /* 1: it ends with a mark (diskless) */
    uint32_t load_begun;
    uint64_t newline_s; /* The last second in which the master was sent a sign of life. */
};

/* A client that waits: WAIT, or a write while the store shuts down.  Connection 0 is `tell`: its
 * answer goes into the log. */
struct waiter {
    uint32_t connection;
    uint32_t replicas;
    uint64_t offset;
    uint64_t until_ns;   /* TIME_NEVER */
    uint64_t write, tag; /* of its request: they come back */
    uint64_t asked_ns;   /* of `tell` */
};

struct repl {
    /* what each turn asks */
    uint32_t master;            /* component, 0: it is one itself */
    uint32_t link;              /* connection */
    uint64_t shutdown_until_ns; /* 0: it does not wait for replicas */
    struct vector replicas;     /* struct replica */
    struct vector waiters;      /* struct waiter */
    struct repl_backlog backlog;
    uint32_t get_ack;
    uint32_t selected; /* the database of the stream's last SELECT + 1; 0 none */
    /* its own history */
    uint64_t replid, replid2; /* 0: none */
    uint64_t offset;          /* master_repl_offset */
    uint64_t second_offset;   /* replid2 counts up to here; UINT64_MAX: it does not */
    uint64_t told_offset;     /* after the last write of `tell`: what its WAIT asks for (c->woff) */
    uint64_t good;            /* replicas that are near enough */
    uint64_t none_since_s;    /* without a replica */
    uint64_t loops;           /* of replicationCron */
    /* its master */
    enum link_state state;
    uint32_t oks;    /* answers that LINK_REPLCONF still waits for */
    uint32_t cached; /* 1: it may ask to go on from cached_offset */
    uint32_t asked;  /* 1: its master asked it to be the master (PSYNC FAILOVER) */
    uint64_t cached_id, cached_offset;
    uint64_t heard_s, down_since_s; /* down_since_s: 0 while the link is up */
    struct transfer transfer;
    /* metrics */
    uint64_t sync_full, partial_ok, partial_err;
    struct stream ids;
};

static inline struct replica *replica_at(const struct world *world, const struct repl *repl,
                                         uint32_t i)
{
    return (struct replica *)vector_at(&world->region, &repl->replicas, i);
}

/* --- repl_stream.c: ids, backlog, what goes to replicas --------------------------------------- */
uint64_t repl_new_id(struct world *world, uint32_t id);
void repl_id_add(struct text *text, uint64_t replid); /* 40 hex digits */
/* Like GROUPED, the macros that use this struct give a string that lives until the end of the
 * statement. */
struct label {
    char string[48];
};
#define REPL_ID(replid) (repl_id_label(replid).string)
struct label repl_id_label(uint64_t replid);
void repl_feed(struct world *world, uint32_t id, uint32_t position);
void repl_push(struct world *world, uint32_t id, const struct repl_item *item);
void repl_backlog_open(struct world *world, uint32_t id);
void repl_backlog_close(struct world *world, uint32_t id);
void repl_backlog_trim(struct world *world, uint32_t id);
/* The item that follows after so many bytes of the stream; false when it is not kept. */
bool repl_backlog_find(const struct world *world, uint32_t id, uint64_t offset, uint64_t *item);
/* beforeSleep: asks for ACKs, answers who waits, sends what there is to send. */
void repl_before_sleep(struct world *world, uint32_t id);
void repl_send(struct world *world, uint32_t id);
/* The last position that is on its way to some replica, and will arrive whatever happens here. */
uint64_t repl_under_way(const struct world *world, uint32_t id);

uint64_t repl_buffer_bytes(const struct world *world, uint32_t id); /* memory of the stream */

/* --- repl_sync.c: PSYNC, snapshots for replicas ----------------------------------------------- */
/* Is a PSYNC with this id and offset answered with +CONTINUE, and from which item on? */
bool repl_goes_on(const struct world *world, uint32_t id, uint64_t replid, uint64_t offset,
                  uint64_t *item);
struct replica *repl_replica_of(const struct world *world, uint32_t id, uint32_t connection);
/* The three messages of a replica; no answer: type RESP_NONE. */
struct message repl_psync(struct world *world, uint32_t id, uint32_t connection,
                          const struct message *request);
void repl_ack(struct world *world, uint32_t id, uint32_t connection, uint64_t offset);
void repl_replica_closed(struct world *world, uint32_t id, uint32_t connection);
void repl_replica_drop(struct world *world, uint32_t id, uint32_t connection);
void repl_drop_all(struct world *world, uint32_t id); /* disconnectSlaves */
void repl_start_pending(struct world *world, uint32_t id);
void repl_child_done(struct world *world, uint32_t id, bool disk, bool good, uint32_t file);
/* The child wrote so many bytes into the pipe; true when all replicas have taken all. */
bool repl_pipe(struct world *world, uint32_t id, uint64_t bytes);
bool repl_pipe_clear(struct world *world, uint32_t id);
void repl_writable(struct world *world, uint32_t id, uint32_t connection);
void repl_count_good(struct world *world, uint32_t id);

/* --- repl_link.c: the master's end of a replica ----------------------------------------------- */
void repl_connect(struct world *world, uint32_t id);
/* Closes the link, and connects again without waiting for the next cron. */
void repl_reconnect(struct world *world, uint32_t id);
bool repl_is_link(const struct world *world, uint32_t id, uint32_t connection);
void repl_link_socket(struct world *world, uint32_t id, enum socket_event what);
void repl_link_message(struct world *world, uint32_t id, const struct message *message);
void repl_link_close(struct world *world, uint32_t id);
void repl_send_ack(struct world *world, uint32_t id);

/* --- repl_load.c: a snapshot that came -------------------------------------------------------- */
bool repl_transfer_begin(struct world *world, uint32_t id, const struct message *answer);
void repl_transfer_piece(struct world *world, uint32_t id, const struct message *piece);
void repl_transfer_forget(struct world *world, uint32_t id);
void repl_sync_run(struct world *world, uint32_t id); /* WANT_SYNC */
void repl_sync_synced(struct world *world, uint32_t id, bool good);
void repl_sync_flushed(struct world *world, uint32_t id);
/* A replica sends no ACK while it flushes and loads, so a newline each second prevents the master's
 * repl-timeout (replicationSendNewlineToMaster). */
void repl_send_newline(struct world *world, uint32_t id);
void repl_receive_newline(struct world *world, uint32_t id, uint32_t connection);
void repl_sync_loaded(struct world *world, uint32_t id);

/* --- repl_role.c ------------------------------------------------------------------------------ */
void repl_init(struct world *world, uint32_t id);   /* Sets the role before the files are read. */
void repl_start(struct world *world, uint32_t id);  /* the process has read its files */
void repl_forget(struct world *world, uint32_t id); /* and it is gone */
/* Its master is who the parameter names, when it can be. */
void repl_follow(struct world *world, uint32_t id);
/* REPLICAOF: 0 is NO ONE. */
void repl_join(struct world *world, uint32_t id, uint32_t master);    /* it copies the master */
uint32_t repl_component(const struct world *world, const char *name); /* of a parameter; 0 none */
/* The same by its parameter; `file`: its configuration file is rewritten, too. */
void repl_order(struct world *world, uint32_t id, uint32_t master, bool file);
bool repl_refuses_read(const struct world *world, uint32_t id);
bool repl_refuses_write(const struct world *world, uint32_t id, enum resp_type *why);
void repl_cron(struct world *world, uint32_t id); /* replicationCron, once a second */

/* --- repl_wait.c ------------------------------------------------------------------------------ */
/* WAIT; RESP_NONE: it is answered later. */
struct message repl_wait(struct world *world, uint32_t id, uint32_t connection,
                         const struct message *request);
/* WAIT of `tell`: true and the count when it is answered at once; else the answer goes into the log
 * when it comes. */
bool repl_wait_told(struct world *world, uint32_t id, uint32_t replicas, uint64_t timeout_ms,
                    uint64_t *count);
void repl_wait_check(struct world *world, uint32_t id);
void repl_wait_forget(struct world *world, uint32_t id, uint32_t connection);
void repl_wait_end_all(struct world *world, uint32_t id); /* it is a replica now */
/* Replicas have what it has, or it need not care (isReadyToShutdown). */
bool repl_caught_up(const struct world *world, uint32_t id);
uint64_t repl_count_acked(const struct world *world, uint32_t id, uint64_t offset);

/* --- repl_info.c ------------------------------------------------------------------------------ */
struct query;
void repl_info_add(struct query *query, struct text *text);
#define REPL_ADDRESS(world, component) (repl_address_label(world, component).string)
struct label repl_address_label(const struct world *world, uint32_t component);
/* A store by its name, its machine's name or its address, and its port (0: any); 0 none. */
uint32_t repl_named(const struct world *world, const char *name, int64_t port);
/* The same as seen from a process, for which the loopback address is its own host. */
uint32_t repl_resolve(const struct world *world, uint32_t from, const char *host, int64_t port);
/* A store by what an app or a person calls it; 0: nothing is there. */
uint32_t repl_called(const struct query *query, const char *host, int64_t port);

#endif
