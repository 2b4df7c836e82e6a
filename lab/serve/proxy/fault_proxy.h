/*
 * A fault-injecting TCP proxy between an app and its real servers on this computer. Each server has
 * a proxy endpoint, which consists of a port on 127.0.0.1, the connections accepted on it and at
 * most one active fault.
 *
 * Bytes are forwarded unchanged. The proxy knows no protocol and never exposes the data. The main
 * loop watches fault_proxy_descriptor and calls fault_proxy_poll when it is readable.
 */
#ifndef LAB_SERVE_PROXY_FAULT_PROXY_H
#define LAB_SERVE_PROXY_FAULT_PROXY_H

#include "lab/serve/proxy/target.h"

#define FAULT_PROXY_LINKS_MAX  10000u       /* Maximum connections over all endpoints. */
#define FAULT_PROXY_FLOW_BYTES (256u << 10) /* Buffer limit per connection and direction. */
#define FAULT_PROXY_MS         UINT64_C(1000000)
#define FAULT_PROXY_SECOND     (1000 * FAULT_PROXY_MS)
#define FAULT_PROXY_DELAY_MAX  (600 * FAULT_PROXY_SECOND)
#define FAULT_PROXY_ROWS       40

enum line_state {
    LINE_CUT,    /* Nothing is forwarded, not even a close, and new connections hang. */
    LINE_FROZEN, /* New connections succeed, but nothing reaches the server or comes back. */
    LINE_SLOW,   /* Each response is delayed by the endpoint's delay. */
    LINE_DROPS_RESPONSES, /* Requests are forwarded and responses are dropped. */
    LINE_KILLED,          /* Open connections are reset and new ones are refused. */
    LINE_HEALTHY,
    LINE_STATES
};

/* Events that the proxy detects by itself. */
enum line_news { NEWS_SERVER_DOWN, NEWS_SERVER_UP, NEWS_NO_ROOM };

struct fault_proxy_options {
    /* Port of the first endpoint. With 0, each endpoint uses its server's port + 10000 or the
     * next free port. */
    uint16_t port;
    uint64_t (*wall_ns)(void); /* The monotonic clock. Tests supply their own. */
    void (*news)(void *user, uint32_t line, enum line_news news); /* May be NULL. */
    void *user;
};

struct through;
/* Opens the proxy. On failure, returns NULL with errno set, and `failed` holds the port that
 * could not be opened, or 0. */
struct through *fault_proxy_open(const struct targets *targets,
                                 const struct fault_proxy_options *options, uint16_t *failed);
void fault_proxy_close(struct through *through); /* Resets the open connections. */
int fault_proxy_descriptor(const struct through *through);
void fault_proxy_turn(struct through *through);

uint32_t fault_proxy_lines(const struct through *through);
const struct target *fault_proxy_target(const struct through *through, uint32_t line);
/* Sets an endpoint's fault. Returns false if another program took the port while the endpoint
 * was killed, in which case it stays killed. */
bool fault_proxy_set(struct through *through, uint32_t line, enum line_state state);
void fault_proxy_set_delay(struct through *through, uint32_t line, uint64_t delay_ns);

/* A connection is waiting from the first byte that the app sends after a response until the next
 * response begins. */
enum link_state { LINK_WAITS, LINK_CLOSED /* by the app, not the server */, LINK_IDLE };
struct link_snapshot {
    enum link_state state;
    uint16_t from;     /* The app's source port. */
    bool lost;         /* A response was dropped. */
    uint64_t for_ns;   /* Time spent in this state. */
    uint64_t again_ns; /* Time until TCP would retransmit the data held during a partition, or 0. */
    uint64_t sent, received;
};

struct line_counts {
    uint64_t sent, received; /* Bytes, from the app's point of view. */
    uint64_t answers;
    uint64_t lost;    /* Connections that lost a response. */
    uint64_t gave_up; /* Connections that the app closed while waiting during a fault. */
    uint64_t
        turned_away;     /* Rejected for lack of file descriptors or above FAULT_PROXY_LINKS_MAX. */
    uint64_t answer_ns;  /* Latency of the last response. */
    uint64_t gave_up_ns; /* How long the app waited before it last gave up. */
};

struct line_snapshot {
    const struct target *target;
    uint16_t port;
    enum line_state state;
    bool down;                 /* The last attempt to connect to the server failed. */
    uint64_t for_ns, delay_ns; /* Time spent in this state, and the delay used by ENDPOINT_SLOW. */
    struct line_counts counts;
    uint64_t rate; /* Responses in the last full second. */
    uint64_t held; /* Bytes buffered in the proxy. */
    uint32_t links, in_state[LINK_IDLE + 1], resending;
    uint64_t longest_ns;
    struct link_snapshot rows[FAULT_PROXY_ROWS]; /* Sorted by state, then by longest duration. */
    uint32_t row_count;
};
/* Takes a snapshot of an endpoint. This visits every connection, so call it once per frame, not
 * for each event. */
void fault_proxy_snapshot(const struct through *through, uint32_t line,
                          struct line_snapshot *snapshot);

#endif
