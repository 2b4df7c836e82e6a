/*
 * Why a request failed or is waiting, and the component at which that began.
 *
 * A process determines the cause when one of its calls fails, and its error response passes the
 * cause on. The client therefore learns of the dead database behind a 500. Causes take no bytes on
 * the wire, and never influence the simulation.
 */
#ifndef SIM_NET_FAILURE_CAUSE_H
#define SIM_NET_FAILURE_CAUSE_H

#include <stdint.h>

enum failure_reason : uint32_t {
    REASON_NONE,
    REASON_UNAVAILABLE, /* The component is down, frozen or not listening yet. */
    REASON_PARTITION,   /* The network to it is cut. */
    REASON_NO_RESPONSE, /* It runs, but has not responded. */
    REASON_CLOSED,      /* It runs, but closed or refused the connection. */
    REASON_ERROR,       /* It returned an error of its own. */
    REASON_REJECTED,    /* One of its limits rejected the request. */
    REASON_BREAKER,
    REASON_NO_PORTS,
    REASON_NO_MASTER, /* Its Redis client has no connection to a master. */
    REASON_NO_BACKEND,
    REASON_LOADING,
    REASON_READ_ONLY,
    REASON_NO_REPLICA,
    REASON_MAXMEMORY,
    REASON_CANNOT_PERSIST,
    REASON_CLUSTER_DOWN,
    REASON_THREADS,
    REASON_POOL,
    REASON_CONNECTION_LIMIT,
    REASON_HEAP,
    REASON_NO_BROKER,    /* Nothing brings this chat server the other servers' messages. */
    REASON_UNSUBSCRIBED, /* Its broker runs, but it has no subscription. */
    REASON_HALF_OPEN,    /* Its broker has forgotten the subscription's connection. */
    REASON_OLD_MASTER,   /* It subscribes to a master that has been replaced. */
    FAILURE_REASONS
};

struct failure_cause {
    enum failure_reason reason;
    uint32_t component; /* It may have been removed since. */
};

struct world;
struct connector;
struct message;

/* Returns the name that JSON uses. */
const char *failure_reason_name(enum failure_reason reason);

/* Returns what keeps `caller` from reaching `peer` now, or else `fallback` at that peer. The cause
 * is empty if the peer does not exist. */
struct failure_cause failure_cause_of_peer(const struct world *world, uint32_t caller,
                                           uint32_t peer, enum failure_reason fallback);
/* The same for the peer of a connection, whose socket must not have been released. */
struct failure_cause failure_cause_of_connection(const struct world *world, uint32_t caller,
                                                 const struct connector *connector,
                                                 enum failure_reason fallback);
/* `refusal` is an enum refusal, and `response` is the error response or NULL. */
struct failure_cause failure_cause_of_refusal(uint32_t caller, uint32_t peer, unsigned refusal,
                                              const struct message *response);

/* An HTTP error response acknowledges no write, so it carries this in `http.wrote`. */
static inline uint32_t failure_cause_pack(struct failure_cause cause)
{
    return cause.component << 8 | cause.reason;
}

static inline struct failure_cause failure_cause_unpack(uint32_t packed)
{
    return (struct failure_cause){packed & UINT8_MAX, packed >> 8};
}

#endif
