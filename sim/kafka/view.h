/*
 * A client's view of a Kafka cluster: its cached partition leaders and its connections to the
 * brokers. Producers and consumers both use it.
 *
 * The client requests metadata from one of its bootstrap brokers. It refreshes the metadata after
 * every error, with a backoff that doubles from retry.backoff.ms to retry.backoff.max.ms. Without
 * an error it refreshes after 5 minutes, so it may take that long to notice new partitions.
 */
#ifndef SIM_KAFKA_VIEW_H
#define SIM_KAFKA_VIEW_H

#include "sim/kafka/kafka.h"

#define VIEW_REQUEST_NS (30 * SECOND_NS) /* request.timeout.ms */

struct view_link {
    uint32_t component, socket;
    uint32_t up;
    uint32_t pending_responses; /* outstanding responses */
    uint32_t failed_attempts;   /* consecutive failed connection attempts */
    uint32_t unused;
    uint64_t wait_start_ns; /* start of the current wait for a response or for the connection */
    uint64_t retry_ns;      /* earliest time to reconnect */
};

struct kafka_view {
    struct vector links;
    struct vector leaders;     /* struct kafka_leader by partition; empty until metadata arrives */
    uint32_t round_robin;      /* round-robin position of the next broker to ask */
    uint32_t metadata_broker;  /* the broker with the outstanding metadata request, or 0 */
    uint32_t is_connecting;    /* 1 if that request waits for the connection to open */
    uint32_t metadata_updates; /* metadata responses so far; each may change the leaders */
    uint32_t stale;            /* 1 if the metadata needs a refresh */
    uint32_t tries;
    uint64_t next_refresh_ns; /* earliest time for the next metadata request */
    uint64_t last_refresh_ns; /* time of the last metadata response */
    uint64_t cookie;          /* The cookie set on its sockets. */
    struct stream random;
};

void view_begin(struct world *world, uint32_t id, struct kafka_view *view);
/* Called after the process has exited and its sockets are closed. */
void view_reset(struct world *world, struct kafka_view *view);
/* Marks the metadata as stale, so that it is refreshed after a backoff. */
void view_mark_stale(struct world *world, struct kafka_view *view);
/* Connects and requests metadata if a refresh is due. `bootstrap_brokers` lists the bootstrap
 * brokers. */
void view_refresh_metadata(struct world *world, uint32_t id, struct kafka_view *view,
                           const char *bootstrap_brokers);
/* Returns the time of the next metadata refresh or connection timeout. */
uint64_t view_next_deadline(const struct world *world, const struct kafka_view *view);

/* Returns the topic's partition count, or 0 if it is not known yet. */
static inline uint32_t view_partitions(const struct kafka_view *view)
{
    return view->leaders.count == 0 ? 0 : view->leaders.count - 1;
}
uint32_t view_connections(const struct world *world, const struct kafka_view *view);
uint32_t view_socket_to(const struct world *world, const struct kafka_view *view,
                        uint32_t component);
uint32_t view_leader(const struct world *world, const struct kafka_view *view, uint32_t partition);

/* Sends a request to a broker, opening a connection if necessary. Returns false if the
 * connection is not open yet or its send buffer is full. */
bool view_send(struct world *world, uint32_t id, struct kafka_view *view, uint32_t component,
               const struct message *message, bool expects_response);

/* The result of a socket event. view_on_socket sets *component to the broker at the other end. */
enum view_event {
    VIEW_NOTHING,
    VIEW_UP,
    VIEW_DOWN,    /* Outstanding requests will get no response. */
    VIEW_READABLE /* Messages are waiting for view_receive. */
};
enum view_event view_on_socket(struct world *world, uint32_t id, struct kafka_view *view,
                               uint32_t socket, enum socket_event event, uint32_t *component);
/* Receives the broker's next message. Metadata responses are handled internally and not
 * returned. */
bool view_receive(struct world *world, uint32_t id, struct kafka_view *view, uint32_t component,
                  struct message *message);
/* Closes one connection whose request.timeout.ms or setup timeout has expired. Returns its
 * broker, or 0 if there is none. */
uint32_t view_close_timed_out(struct world *world, uint32_t id, struct kafka_view *view);
/* Closes the connection to a broker, after a request with a timeout of its own has expired. */
void view_disconnect(struct world *world, uint32_t id, struct kafka_view *view, uint32_t component);
/* Returns the backoff after `tries` attempts: 100 ms doubling to 1 s, with 20% jitter either
 * way. */
uint64_t view_backoff_ns(struct kafka_view *view, uint32_t tries);

#endif
