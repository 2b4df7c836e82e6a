/*
 * The message bus through which chat servers share their rooms. Each server publishes its users'
 * messages to the bus, which delivers them to all subscribed servers.
 *
 * bus= both publishes and subscribes. Alternatively, a connection server has subscribe= and
 * forwards messages with calls= to a message server, which has publish=. The bus is one of: a Redis
 * server (Pub/Sub), the master that a set of Sentinels reports, a RabbitMQ exchange that copies
 * each message to one queue per server, or a Kafka topic that every server reads in full.
 */
#ifndef SIM_SERVER_BUS_H
#define SIM_SERVER_BUS_H

#include "sim/kafka/topic.h"
#include "sim/rabbitmq/amqp_exchange.h"
#include "sim/server/chat/bus_parameters.h"

enum subscription_state : uint32_t {
    SUBSCRIPTION_NONE,
    SUBSCRIPTION_BACKING_OFF, /* Waiting before the next connection attempt. */
    SUBSCRIPTION_CONNECTING,  /* Finding the master, connecting or subscribing. */
    SUBSCRIPTION_ACTIVE
};
struct subscription {
    union {
        struct connector connector;
        struct exchange_link link; /* For RabbitMQ. Its first member overlaps `connector`. */
    };
    struct discovery discovery;
    event_id event; /* Reconnect delay or connect timeout. */
    enum subscription_state state;
    uint32_t channel;     /* The channel that the subscription's jobs belong to. */
    uint32_t job;         /* The message being processed. The next one is read only afterwards. */
    uint16_t readable;    /* 1 if there may be data to read. */
    uint16_t peer_closed; /* 1 if the peer has closed the connection. */
    uint32_t is_overdue;  /* 1 if the event fired while the process was stopped. */
    uint32_t has_failed;  /* 1 if the subscription was lost or a connection attempt failed. */
    struct vector sentinels; /* The connections that listen for +switch-master. */
    event_id monitor_event;
    uint64_t monitor_ns;
    uint64_t attempts; /* Reconnect attempts since the subscription was lost. */
};

struct server;
struct job;

/* Returns the names of the bus that the server publishes to, or "". */
const char *bus_names(const struct world *world, uint32_t id);
/* Returns `names` if they are Sentinels, and "" otherwise. */
const char *bus_sentinel_names(const struct world *world, const char *names);
bool bus_publishes(const struct world *world, uint32_t id);
bool bus_subscribes(const struct world *world, uint32_t id);
/* Returns whether chat messages go through a bus instead of directly to the server's own users. */
bool bus_is_used(const struct world *world, uint32_t id);
bool bus_check(struct world *world, uint32_t id, const uint64_t *values, struct error *error);
/* Calls work_back when it is done. */
void bus_publish_job(struct world *world, uint32_t id, uint32_t job);
bool bus_read_sent(struct world *world, uint32_t id, struct value *value);
void bus_changed(struct world *world, uint32_t id, unsigned parameter);
/* Opens a connection with the server's keepalive options. Returns 0 if there is no such process. */
uint32_t bus_open(struct world *world, uint32_t id, uint32_t to);

/* --- bus_state.c: the actual state of the subscription -----------------------------------------
 */

bool bus_read_down(struct world *world, uint32_t id, struct value *value);
bool bus_read_state(struct world *world, uint32_t id, struct value *value);

/* --- bus_monitor.c: heartbeats and Sentinel notifications --------------------------------------
 */

void bus_monitor_begin(struct world *world, uint32_t id);
void bus_monitor_arm(struct world *world, uint32_t id, uint64_t due_ns);
void bus_monitor_due(struct world *world, uint32_t id);
void bus_monitor_on_socket(struct world *world, uint32_t id, uint32_t socket,
                           enum socket_event event);

/* --- bus_topic.c: Kafka as the bus ------------------------------------------------------------ */

bool bus_is_topic(const struct world *world, const char *names);
/* Called when the server starts listening or a parameter changes. */
void bus_topic_begin(struct world *world, uint32_t id);
void bus_topic_poll(struct world *world, uint32_t id); /* Sends the requests that are due. */
void bus_topic_due(struct world *world, uint32_t id);  /* Handles the periodic timer. */
void bus_topic_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event event);
/* Publishes the first waiting message. Returns true if it made progress. */
bool bus_topic_settle(struct world *world, uint32_t id);
/* Removes a job from the publishing queue after its call has ended. */
void bus_topic_leave(struct world *world, uint32_t id, uint32_t job);
void bus_topic_end(struct world *world, uint32_t id); /* The process has exited. */

/* --- subscription.c ----------------------------------------------------------------------------
 */

/* Returns the names of the bus that the server subscribes to, or "". */
const char *subscription_names(const struct world *world, uint32_t id);
void subscription_established(struct world *world, uint32_t id, uint32_t bus);
/* Returns whether the server is running and has detected that its bus is unavailable. */
bool subscription_is_down(const struct world *world, uint32_t id);
/* Called when the server starts listening or a parameter changes. */
void subscription_begin(struct world *world, uint32_t id);
/* Puts the subscription and the publishes on one reconnect timer, if both use Lettuce. */
void subscription_start_lettuce_timer(struct world *world, uint32_t id);
void subscription_due(struct world *world, uint32_t id); /* Handles the subscription's timer. */
/* Resubscribes at the master, unless it is already connected there. */
void subscription_follow_master(struct world *world, uint32_t id, uint32_t master);
void subscription_thaw(struct world *world, uint32_t id);
void subscription_socket(struct world *world, uint32_t id, uint32_t connection,
                         enum socket_event event);
/* Reads the next message or handles the end of the connection. Returns true if it made progress. */
bool subscription_settle(struct world *world, uint32_t id);
/* The job has finished or is waiting for a slow reader, so the next message may be read. */
void subscription_job_done(struct world *world, uint32_t id, uint32_t job);
void subscription_end(struct world *world, uint32_t id); /* The process has exited. */

#endif
