/*
 * The Redis commands of routes, which have named keys and numbers as values.
 *
 * A RESP_STEP has a struct resp_step as its payload.  Its flags are the simple command that Redis
 * admits it as (RESP_GET, RESP_SET, RESP_INCR or RESP_DEL).
 * The replies are those of simple commands, so callers treat errors and redirections alike.
 */
#ifndef SIM_NET_RESP_STEP_H
#define SIM_NET_RESP_STEP_H

#include "sim/net/resp.h"
#include "sim/net/sql_query.h"

#define RESP_KEY_BYTES 64u
/* Redisson publishes the release of a lock on this channel, followed by the name in braces. */
#define RESP_LOCK_CHANNEL "redisson_lock__channel:"

/* Each is atomic.  The comments give the value of the reply, which is RESP_OK unless noted. */
enum resp_operation : uint16_t {
    OPERATION_GET,      /* The number, or RESP_NIL. */
    OPERATION_SET,      /* 1 */
    OPERATION_SET_NX,   /* 1, or RESP_NIL with 0 if the key exists. */
    OPERATION_INCR,     /* The new number. */
    OPERATION_DEL,      /* The number of deleted keys. */
    OPERATION_LOCK,     /* RESP_NIL with the key's PTTL if another token holds the lock. */
    OPERATION_RENEW,    /* RESP_NIL with the token if the key does not have the token. */
    OPERATION_UNLOCK,   /* RESP_NIL if the key does not have the token. */
    OPERATION_INFO,     /* The connected_slaves of the node that has the key. */
    OPERATION_EXPIRE,   /* 1, or 0 if the key is missing. */
    OPERATION_EXPIRE_NX /* It is also 0 if the key already has a TTL. */
};

struct resp_step {
    int64_t value;   /* The new value, the increment, or the token of a lock. */
    uint64_t ttl_ms; /* 0 means none. */
    uint64_t source; /* With `depth`, the version that `value` was computed from, or 0. */
    uint32_t depth;  /* The number of updates that this version reflects. */
    enum resp_operation operation;
    uint16_t is_cached_row; /* The key has the form TABLE:KEY. */
    struct origin origin;
    char key[RESP_KEY_BYTES];
};

struct message resp_step_message(struct world *world, const struct resp_step *step);

/* The payload of the RESP_SET with which `cache=` stores a row that it has read. */
struct resp_cached_row {
    uint32_t database, table; /* A component, and the table's number in SQL messages. */
    uint32_t write;           /* The row's last write, which stands for its value. */
    uint32_t request;
};

static inline int64_t resp_reply_value(const struct message *reply)
{
    return (int64_t)reply->reply.unused;
}

/* Returns the number as a value of the version that the command read or wrote.  A missing key has a
 * version too, so that two requests that both start from nil can lose an update. */
static inline struct sql_value resp_reply_version(const struct message *reply, int64_t number)
{
    return (struct sql_value){number, reply->reply.tag >> 32, (uint32_t)reply->reply.tag,
                              SQL_NUMBER};
}

#endif
