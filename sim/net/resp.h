/*
 * RESP between a client and the store, replicas and Sentinels: which messages there are, and their
 * bytes.
 */
#ifndef SIM_NET_RESP_H
#define SIM_NET_RESP_H

#include "sim/net/message.h"

/* Types of messages; the names of their numbers stand in struct message. */
enum resp_type {
    RESP_NONE,
    /* PROTOCOL_RESP: requests, */
    RESP_SET,
    RESP_GET,
    RESP_INCR,
    RESP_DEL,
    RESP_WAIT,
    RESP_PING,
    /* and answers */
    RESP_OK,      /* +OK, :1, $...: done */
    RESP_NIL,     /* $-1: no such key */
    RESP_MISCONF, /* -MISCONF: cannot persist */
    RESP_OOM,     /* -OOM: maxmemory */
    RESP_READONLY,
    RESP_LOADING,    /* -LOADING: reads its files */
    RESP_NOREPLICAS, /* -NOREPLICAS: min-replicas-to-write */
    RESP_MASTERDOWN, /* -MASTERDOWN: replica-serve-stale-data no */
    RESP_UNBLOCKED,  /* -UNBLOCKED: it waited, and the master is a replica now */
    RESP_COUNT,      /* of WAIT, and of what Sentinel orders */
    RESP_ERROR,      /* any other */
    RESP_MAXCLIENTS, /* -ERR, unasked: there are too many, and it closes */
    /* Redis Cluster */
    RESP_CLUSTER_SLOTS, /* asks: who serves which slots */
    RESP_SLOTS,         /* the answer; the payload is struct slot_range[] (sim/net/slot.h) */
    RESP_MOVED,         /* -MOVED: another node serves the key's slot */
    RESP_CLUSTERDOWN,   /* -CLUSTERDOWN The cluster is down */
    RESP_UNSERVED,      /* -CLUSTERDOWN Hash slot not served */
    /* Pub/Sub between the servers of a chat: the channel "room:17" has a room's messages */
    RESP_PSUBSCRIBE, /* asks: room:* */
    RESP_SUBSCRIBED,
    RESP_POST,   /* asks: PUBLISH; the payload is the message (sim/net/bus_message.h) */
    RESP_PUSHED, /* pmessage, to each subscriber */
    /* What an app outside of the world says and hears, byte by byte */
    RESP_QUERY,  /* the payload is its words, packed (sim/net/redis_string.h) */
    RESP_ANSWER, /* RESP; reply.write: the first write that it acknowledges, .position: how many;
                  * flags = 1: nobody asked for it: a message of a channel, a line of MONITOR */
    RESP_BUSY,   /* -BUSY: a script does not end */
    RESP_STEP,   /* A step of a route (sim/net/resp_step.h). */
    /* The commands of Spring Session (sim/net/resp_session.h). */
    RESP_SESSION_HGETALL,
    RESP_SESSION_EXISTS,
    RESP_SESSION_HMSET,
    RESP_SESSION_PEXPIREAT,
    RESP_TYPES_END,

    /* PROTOCOL_REPLICATION: a replica asks, */
    RESP_REPLCONF = PROTOCOL_REPLICATION << PROTOCOL_SHIFT,
    RESP_PSYNC,
    RESP_ACK, /* REPLCONF ACK: no answer */
    /* its master answers, */
    RESP_FULLRESYNC,
    RESP_CONTINUE,
    RESP_NOMASTERLINK,
    RESP_NEWLINE,   /* the master is still there */
    RESP_BULK_HEAD, /* a snapshot; flags = 1: it ends with a mark */
    RESP_BULK,      /* a piece of it */
    /* and says what changes */
    RESP_COMMAND,
    RESP_SELECT,
    RESP_STREAM_PING,
    RESP_GETACK,
    RESP_STREAM_PUBLISH,
    RESP_STREAM_POST,
    RESP_REPLICATION_END,

    /* PROTOCOL_SENTINEL: to stores, */
    RESP_INFO = PROTOCOL_SENTINEL << PROTOCOL_SHIFT,
    RESP_SUBSCRIBE, /* to hellos */
    RESP_PUBLISH,   /* a hello */
    RESP_SLAVEOF,   /* in a transaction; CONFIG REWRITE, CLIENT KILL */
    /* to other sentinels, */
    RESP_IS_DOWN,
    RESP_GET_MASTER, /* SENTINEL GET-MASTER-ADDR-BY-NAME */
    /* and what comes back */
    RESP_INFO_HEAD, /* all of INFO but its last bytes */
    RESP_INFO_END,
    RESP_HELLO,
    RESP_VOTE,
    RESP_ADDRESS,
    RESP_GET_REPLICAS, /* A client's SENTINEL SLAVES. */
    RESP_REPLICAS, /* The reply has a struct slot_range of all slots for each healthy replica. */
    RESP_GET_TOPOLOGY, /* Lettuce's SENTINEL MASTER, followed by SENTINEL REPLICAS. */
    RESP_TOPOLOGY,     /* The reply has `address`, and a uint32_t for each available replica. */
    RESP_SENTINEL_END
};

/* Flags of a RESP_ANSWER from a Sentinel. */
#define RESP_EVENT_PUSHED 0x1u /* It is a Pub/Sub message, and not a reply. */
#define RESP_EVENT_MASTER_STATUS                                                                   \
    0x2u /* It reports the health or the role of the master itself.                                \
          */

/* Flag of RESP_SET: its tag is a time to live, in milliseconds. */
#define RESP_SET_PX 0x8000u

/* Flag of RESP_CLUSTER_SLOTS: the reply lists the replicas that have not failed, and no masters. */
#define RESP_SLOTS_OF_REPLICAS 1u

/* message.info.state */
#define RESP_INFO_IS_SLAVE 1u
#define RESP_INFO_LINK_UP  2u

/* Bytes of a request and of an answer on the wire, as RESP writes them. */
uint32_t resp_request_bytes(enum resp_type type, uint64_t key, uint64_t value_bytes);
uint32_t resp_answer_bytes(enum resp_type type, uint64_t value_bytes);

/* Why an answer says no (enum refusal); 0: it does not. */
unsigned resp_refusal(enum resp_type answer);

/* How many decimal digits a number has. */
uint32_t resp_digits(uint64_t number);

#endif
