/*
 * What an application says to another: so many bytes on the wire, and what they mean.
 *
 * A message is four numbers whose names depend on its protocol, and a payload when they are not
 * enough (sim/net/payload.h).  Only who knows the type reads the numbers.
 */
#ifndef SIM_NET_MESSAGE_H
#define SIM_NET_MESSAGE_H

#include <assert.h>

#include "sim/engine/world.h"

/* The upper byte of a message's type.  How a protocol's messages are called stands in its own table
 * (sim/net/protocol.h). */
enum protocol_id {
    PROTOCOL_RESP,        /* commands to a store and their answers: sim/net/resp.h */
    PROTOCOL_HTTP,        /* sim/net/http.h */
    PROTOCOL_TLS,         /* sim/net/tls.h */
    PROTOCOL_WEBSOCKET,   /* sim/net/ws.h */
    PROTOCOL_POSITION,    /* HTTP about something that moves: sim/net/ws.h */
    PROTOCOL_REPLICATION, /* between a master and its replicas: sim/net/resp.h */
    PROTOCOL_SENTINEL,    /* what Sentinels ask stores and each other: sim/net/resp.h */
    PROTOCOLS
};
#define PROTOCOL_SHIFT 8u
/* The protocol that only one kind speaks needs no row here. */
#define PROTOCOL_OF(kind) ((enum protocol_id)(PROTOCOLS + (unsigned)(kind)))

/* A client's connection: its component with some bits of when that was added, so that one that was
 * removed is not taken for another; and the connection's number within it, from 1. */
struct ws_who {
    uint32_t client; /* ws_client_key */
    uint32_t number;
};

/* A room: so many consecutive connections of one client. */
struct ws_room {
    uint32_t first, count;
};

struct message {
    uint32_t bytes; /* on the wire, at least 1 */
    uint16_t type;  /* protocol << PROTOCOL_SHIFT | its own number */
    uint16_t flags; /* the protocol's */
    ref payload;    /* 0: none */
    union {
        uint32_t payload_bytes;
        uint32_t label; /* HTTP has no payload, and names a route or a failure here (http.h). */
    };
    union {
        /* PROTOCOL_RESP.  `tag` is the client's own and comes back. */
        struct {
            uint64_t key;   /* k:KEY */
            uint64_t write; /* its number; 0: a read */
            uint64_t value_bytes;
            uint64_t tag;
        } command;
        struct {
            uint64_t replicas, write;
            uint64_t timeout_ms; /* 0: for ever */
            uint64_t tag;
        } wait;
        struct {
            uint64_t unused, write;
            uint64_t position; /* in the store's log, 0: none */
            uint64_t tag;
        } reply;
        struct {
            uint64_t unused, write, replicas, tag;
        } count; /* RESP_COUNT */
        struct {
            uint32_t to; /* component */
            uint32_t slot;
            uint64_t write, unused, tag;
        } moved; /* RESP_MOVED */

        /* sim/rabbitmq/amqp.h: the places of a command, since clients send both */
        struct {
            uint64_t key;
            uint64_t write; /* 0: none */
            uint64_t body_bytes;
            uint64_t tag; /* of a delivery: the broker's; of a confirm: the publisher's */
        } amqp;

        /* sim/kafka/kafka.h */
        struct {
            uint32_t place; /* of a partition; or a group */
            uint32_t epoch;
            uint32_t error; /* enum kafka_error */
            uint32_t tag;   /* the asker's own, comes back */
            uint64_t offset;
            uint32_t first, count;
        } kafka;

        /* sim/net/sql.h */
        struct {
            uint64_t key; /* of a row */
            union {
                uint64_t time_ns; /* of a statement, besides its CPU */
                uint64_t place;   /* of an answer */
            };
            uint32_t write; /* 0: none */
            uint32_t tag;   /* the asker's own, comes back */
            uint32_t value_bytes;
            uint16_t table;
            uint16_t error; /* enum sql_error */
        } sql;

        /* Between a database and its copies: places in its log. */
        struct {
            uint32_t first, last;
            uint32_t written, synced, applied;
            uint32_t state;
            uint64_t time_ns;
        } wal;

        /* PROTOCOL_HTTP */
        struct {
            uint64_t number; /* of the client's request, comes back */
            union {
                uint64_t body_bytes;   /* of a response */
                struct ws_who visitor; /* of a request: who asks; 0: a program */
            };
            uint32_t status; /* of a request: the login of its session cookie; 0: it has none */
            union {
                uint32_t wrote;   /* of a response: the write that a server made for it; 0: none */
                uint32_t request; /* of a request: its id (sim/ledger/requests.h); 0: none */
            };
            uint64_t tag;
        } http;

        /* PROTOCOL_TLS */
        struct {
            uint64_t session; /* offered or given, 0: none; of the ServerHello 1: it was taken */
            uint64_t http;    /* enum http_version: ALPN */
        } tls;

        /* PROTOCOL_WEBSOCKET.  `who` sent it; of a delivery it is the reader. */
        struct {
            uint64_t number; /* of the client's message */
            struct ws_room room;
            uint64_t sent_ns;
            struct ws_who who;
        } ws;

        /* WS_CATCH_UP and WS_PAGE (sim/sql/history.h).  A page's payload lists its IDs. */
        struct {
            uint32_t room, after, until, count;
        } page;

        /* PROTOCOL_POSITION, and the upgrade of who wants to be told */
        struct {
            uint64_t every_ns; /* between two moves */
            uint64_t move_ns;  /* asked: the last one that was seen, 0: none; told: the last one */
            uint64_t phase_ns; /* when one of the moves is */
            struct ws_who who;
        } position;

        /* PROTOCOL_REPLICATION */
        struct {
            uint64_t replid; /* 0: ? */
            uint64_t offset; /* PSYNC: that it has */
        } sync;
        struct {
            uint64_t first, last; /* in the journal */
        } stream;
        struct {
            uint64_t picture; /* journal_picture */
            uint64_t keys, bytes;
        } snapshot;
        struct {
            uint64_t bytes;
            uint64_t last; /* 1: the snapshot ends with it */
        } piece;

        /* PROTOCOL_SENTINEL */
        struct {
            uint32_t sentinel, master;
            uint32_t epoch, config_epoch;
            uint64_t id;
        } hello;
        struct {
            uint32_t master; /* 0: NO ONE */
        } address;
        struct {
            uint64_t master, epoch;
            uint64_t candidate; /* id of who wants the vote, 0: nobody does */
        } is_down;
        struct {
            uint64_t down;   /* 1: it is */
            uint64_t leader; /* id of who got the vote, 0: nobody */
            uint64_t epoch;  /* of the vote */
        } vote;
        struct {
            uint32_t state;  /* RESP_INFO_... */
            uint32_t master; /* of a replica */
            uint64_t runid, offset;
            uint32_t link_down_s;
            uint32_t priority;
        } info; /* the payload lists the replicas: u32 components */
    };
};
static_assert(sizeof(struct message) == 48, "no holes in what is copied and digested");

static inline enum protocol_id message_protocol(const struct message *message)
{
    return (enum protocol_id)(message->type >> PROTOCOL_SHIFT);
}

#endif
