/*
 * A fault-injecting TCP proxy between an app and its real servers on this computer. Each server has
 * a proxy endpoint, which consists of a port on 127.0.0.1, the connections accepted on it and at
 * most one active fault.
 *
 * Bytes are forwarded unchanged. The proxy knows no protocol and never exposes the data. The main
 * loop watches fault_proxy_descriptor and calls fault_proxy_poll when it is readable.
 */
#ifndef LAB_TOOLS_SERVE_PROXY_FAULT_PROXY_H
#define LAB_TOOLS_SERVE_PROXY_FAULT_PROXY_H

#include "lab/tools/serve/proxy/target.h"

#define FAULT_PROXY_LINKS_MAX  10000u       /* Maximum connections over all endpoints. */
#define FAULT_PROXY_FLOW_BYTES (256u << 10) /* Buffer limit per connection and direction. */
#define FAULT_PROXY_MS         UINT64_C(1000000)
#define FAULT_PROXY_SECOND     (1000 * FAULT_PROXY_MS)
#define FAULT_PROXY_DELAY_MAX  (600 * FAULT_PROXY_SECOND)
#define FAULT_PROXY_ROWS       40

enum line_state {
    ENDPOINT_PARTITIONED, /* Nothing is forwarded, not even a close, and new connections hang. */
    ENDPOINT_FROZEN, /* New connections succeed, but nothing reaches the server or comes back. */
    ENDPOINT_SLOW,   /* Each response is delayed by the endpoint's delay. */
    ENDPOINT_DROPS_RESPONSES, /* Requests are forwarded and responses are dropped. */
    ENDPOINT_KILLED,          /* Open connections are reset and new ones are refused. */
    ENDPOINT_HEALTHY,
    ENDPOINT_STATES
};

/* Events that the proxy detects by itself. */
enum proxy_event { PROXY_SERVER_DOWN, PROXY_SERVER_UP, PROXY_CONNECTION_LIMIT };

struct fault_proxy_options {
    /* Port of the first endpoint. With 0, each endpoint uses its server's port + 10000 or the
     * next free port. */
    uint16_t port;
    uint64_t (*wall_ns)(void); /* The monotonic clock. Tests supply their own. */
    void (*on_event)(void *user, uint32_t endpoint_index,
                     enum proxy_event event); /* May be NULL. */
    void *user;
};

struct proxy;
/* Opens the proxy. On failure, returns NULL with errno set, and `failed` holds the port that
 * could not be opened, or 0. */
struct proxy *fault_proxy_open(const struct targets *targets,
                               const struct fault_proxy_options *options, uint16_t *failed);
void fault_proxy_close(struct proxy *proxy); /* Resets the open connections. */
int fault_proxy_descriptor(const struct proxy *proxy);
void fault_proxy_poll(struct proxy *proxy);

uint32_t fault_proxy_endpoint_count(const struct proxy *proxy);
const struct target *fault_proxy_target(const struct proxy *proxy, uint32_t endpoint_index);
/* Sets an endpoint's fault. Returns false if another program took the port while the endpoint
 * was killed, in which case it stays killed. */
bool fault_proxy_set(struct proxy *proxy, uint32_t endpoint_index, enum line_state state);
void fault_proxy_set_delay(struct proxy *proxy, uint32_t endpoint_index, uint64_t delay_ns);

/* A connection is waiting from the first byte that the app sends after a response until the next
 * response begins. */
enum link_state { LINK_WAITING, LINK_CLOSED /* by the app, not the server */, LINK_IDLE };
struct link_snapshot {
    enum link_state state;
    uint16_t source_port; /* The app's source port. */
    bool lost_response;   /* A response was dropped. */
    uint64_t duration_ns; /* Time spent in this state. */
    uint64_t
        retransmit_ns; /* Time until TCP would retransmit the data held during a partition, or 0. */
    uint64_t sent, received;
};

struct endpoint_counts {
    uint64_t sent, received; /* Bytes, from the app's point of view. */
    uint64_t responses;
    uint64_t lost;     /* Connections that lost a response. */
    uint64_t timeouts; /* Connections that the app closed while waiting during a fault. */
    uint64_t rejected; /* Rejected for lack of file descriptors or above FAULT_PROXY_LINKS_MAX. */
    uint64_t last_latency_ns; /* Latency of the last response. */
    uint64_t last_timeout_ns; /* How long the app waited before it last gave up. */
};

struct endpoint_snapshot {
    const struct target *target;
    uint16_t port;
    enum line_state state;
    bool down; /* The last attempt to connect to the server failed. */
    uint64_t duration_ns,
        delay_ns; /* Time spent in this state, and the delay used by ENDPOINT_SLOW. */
    struct endpoint_counts counts;
    uint64_t rate;           /* Responses in the last full second. */
    uint64_t buffered_bytes; /* Bytes buffered in the proxy. */
    uint32_t links, in_state[LINK_IDLE + 1], retransmitting;
    uint64_t longest_ns;
    struct link_snapshot rows[FAULT_PROXY_ROWS]; /* Sorted by state, then by longest duration. */
    uint32_t row_count;
};
/* Takes a snapshot of an endpoint. This visits every connection, so call it once per frame, not
 * for each event. */
void fault_proxy_snapshot(const struct proxy *proxy, uint32_t endpoint_index,
                          struct endpoint_snapshot *snapshot);

#endif
