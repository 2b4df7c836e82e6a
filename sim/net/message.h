/*
 * An application-level message: its size on the wire and its meaning.
 *
 * A message has 32 bytes of fields whose names depend on its protocol, and a payload if those are
 * not enough (sim/net/payload.h). Only code that knows the message's type reads the fields.
 */
#ifndef SIM_NET_MESSAGE_H
#define SIM_NET_MESSAGE_H

#include <assert.h>

#include "sim/engine/world.h"

/* The upper byte of a message's type. Each protocol has a table that names its messages
 * (sim/net/protocol.h). */
enum protocol_id {
    PROTOCOL_RESP,        /* Redis commands and replies: sim/net/resp.h */
    PROTOCOL_HTTP,        /* sim/net/http.h */
    PROTOCOL_TLS,         /* sim/net/tls.h */
    PROTOCOL_WEBSOCKET,   /* sim/net/ws.h */
    PROTOCOL_POSITION,    /* location updates over HTTP: sim/net/ws.h */
    PROTOCOL_REPLICATION, /* between a master and its replicas: sim/net/resp.h */
    PROTOCOL_SENTINEL,    /* Sentinels' requests to Redis and to each other: sim/net/resp.h */
    PROTOCOLS
};
#define PROTOCOL_SHIFT 8u
/* A protocol that belongs to a single kind derives its ID from that kind. */
#define PROTOCOL_OF(kind) ((enum protocol_id)(PROTOCOLS + (unsigned)(kind)))

/* Identifies a client's connection. `client` combines the component ID with some bits of its
 * creation order, so that a removed client is not mistaken for a new one. `number` counts that
 * client's connections from 1. */
struct ws_who {
    uint32_t client; /* ws_client_key */
    uint32_t number;
};

/* A chat room, which is a range of one client's connection numbers. */
struct ws_room {
    uint32_t first, count;
};

struct message {
    uint32_t bytes; /* size on the wire, at least 1 */
    uint16_t type;  /* protocol << PROTOCOL_SHIFT | type within the protocol */
    uint16_t flags; /* protocol-specific */
    ref payload;    /* 0 if there is none */
    union {
        uint32_t payload_bytes;
        uint32_t label; /* HTTP has no payload, and names a route or a failure here (http.h). */
    };
    union {
        /* PROTOCOL_RESP. The client chooses `tag`, and the reply echoes it. */
        struct {
            uint64_t key;   /* the key is k:KEY */
            uint64_t write; /* the write's number, or 0 for a read */
            uint64_t value_bytes;
            uint64_t tag;
        } command;
        struct {
            uint64_t replicas, write;
            uint64_t timeout_ms; /* 0 waits forever. */
            uint64_t tag;
        } wait;
        struct {
            uint64_t unused, write;
            uint64_t position; /* position in Redis's log, or 0 */
            uint64_t tag;
        } reply;
        struct {
            uint64_t unused, write, replicas, tag;
        } count; /* RESP_COUNT */
        struct {
            uint32_t to; /* component ID */
            uint32_t slot;
            uint64_t write, unused, tag;
        } moved; /* RESP_MOVED */
        struct {
            uint64_t id, unused;
            uint64_t timeout_s; /* Only the HMSET that creates the session has it. */
            uint64_t time_ms;   /* The simulated time of the access, or of the expiry. */
        } session;              /* sim/net/resp_session.h */

        /* sim/rabbitmq/amqp.h. The layout matches `command`, because clients send both. */
        struct {
            uint64_t key;
            uint64_t write; /* 0 if there is none */
            uint64_t body_bytes;
            uint64_t tag; /* the broker's tag in a delivery; the publisher's in a confirm */
        } amqp;

        /* sim/kafka/kafka.h */
        struct {
            uint32_t index; /* a partition index or a group number */
            uint32_t epoch;
            uint32_t error; /* enum kafka_error */
            uint32_t tag;   /* chosen by the requester and echoed in the response */
            uint64_t offset;
            uint32_t first, count;
        } kafka;

        /* sim/net/sql.h */
        struct {
            uint64_t key; /* a row's key */
            union {
                uint64_t time_ns; /* in a statement: its duration apart from CPU time */
                uint64_t index;   /* in a response: the position for ledger_ack */
            };
            uint32_t write; /* 0 if there is none */
            uint32_t tag;   /* chosen by the requester and echoed in the response */
            uint32_t value_bytes;
            uint16_t table;
            uint16_t error; /* enum sql_error */
        } sql;

        /* Between a database and its replicas: positions in the write-ahead log. */
        struct {
            uint32_t first, last;
            uint32_t written, synced, applied;
            uint32_t state;
            uint64_t time_ns;
        } wal;

        /* PROTOCOL_HTTP */
        struct {
            uint64_t number; /* the client's request number, echoed in the response */
            union {
                uint64_t body_bytes;   /* in a response */
                struct ws_who visitor; /* in a request: the user, or 0 for a program */
            };
            uint32_t status; /* A request uses this for its session cookie's login, or 0. */
            union {
                uint32_t wrote;   /* in a response: the write that a server made for it, or 0 */
                uint32_t request; /* in a request: its ID (sim/ledger/requests.h), or 0 */
            };
            uint64_t tag;
        } http;

        /* PROTOCOL_TLS */
        struct {
            /* session offered or issued, or 0; in a ServerHello, 1 if it was resumed */
            uint64_t session;
            uint64_t http; /* enum http_version: ALPN */
        } tls;

        /* PROTOCOL_WEBSOCKET. `who` is the sender, except that in a delivery it is the
         * recipient. */
        struct {
            uint64_t number; /* the client's message number */
            struct ws_room room;
            union {
                uint64_t sent_ns;
                uint64_t heartbeat_ns; /* WS_CONNECT offers it, and WS_CONNECTED decides it. */
            };
            struct ws_who who;
        } ws;

        /* WS_CATCH_UP and WS_PAGE (sim/sql/history.h).  A page's payload lists its IDs. */
        struct {
            uint32_t room, after, until, count;
        } page;

        /* PROTOCOL_POSITION, and the WebSocket upgrade that subscribes to positions */
        struct {
            uint64_t every_ns; /* interval between moves */
            /* in a request: the last move seen, or 0; in a response: the latest move */
            uint64_t move_ns;
            uint64_t phase_ns; /* the time of one move, which fixes the phase */
            struct ws_who who;
        } position;

        /* PROTOCOL_REPLICATION */
        struct {
            uint64_t replid; /* 0 represents PSYNC's "?". */
            uint64_t offset; /* in PSYNC: the offset that the replica has */
        } sync;
        struct {
            uint64_t first, last; /* journal positions */
        } stream;
        struct {
            uint64_t picture; /* journal_picture */
            uint64_t keys, bytes;
        } snapshot;
        struct {
            uint64_t bytes;
            uint64_t last; /* 1 if this is the snapshot's last chunk */
        } piece;

        /* PROTOCOL_SENTINEL */
        struct {
            uint32_t sentinel, master;
            uint32_t epoch, config_epoch;
            uint64_t id;
        } hello;
        struct {
            uint32_t master; /* 0 means NO ONE. */
        } address;
        struct {
            uint64_t master, epoch;
            uint64_t candidate; /* ID of the Sentinel requesting the vote, or 0 */
        } is_down;
        struct {
            uint64_t down;   /* 1 if the master is down */
            uint64_t leader; /* ID of the Sentinel that got the vote, or 0 */
            uint64_t epoch;  /* the vote's epoch */
        } vote;
        struct {
            uint32_t state;  /* RESP_INFO_... */
            uint32_t master; /* a replica's master */
            uint64_t runid, offset;
            uint32_t link_down_s;
            uint32_t priority;
        } info; /* The payload lists the replicas as uint32_t component IDs. */
    };
};
static_assert(sizeof(struct message) == 48, "no holes in what is copied and digested");

static inline enum protocol_id message_protocol(const struct message *message)
{
    return (enum protocol_id)(message->type >> PROTOCOL_SHIFT);
}

#endif
