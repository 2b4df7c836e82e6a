/*
 * Servers that share their rooms: each gives what its people say to a bus, and the bus gives it to
 * all servers that listen.
 *
 * bus= does both.  A connection server has subscribe= and asks a message server with calls=; that
 * one has publish=.  The bus is a store (Pub/Sub), the master that Sentinels know, or a RabbitMQ
 * with an exchange that copies each message to a queue of each server, or a Kafka topic that each
 * server reads whole.
 */
#ifndef SIM_SERVER_BUS_H
#define SIM_SERVER_BUS_H

#include "sim/kafka/topic.h"
#include "sim/rabbitmq/amqp_exchange.h"
#include "sim/server/chat/bus_parameters.h"

enum subscription_state {
    SUBSCRIPTION_NONE,
    SUBSCRIPTION_RESTS, /* until it looks for a way again */
    SUBSCRIPTION_LOOKS, /* it connects, asks who is the master, subscribes */
    SUBSCRIPTION_STANDS
};
struct subscription {
    union {
        struct connector on;
        struct exchange_link link; /* to a RabbitMQ: begins with `on` */
    };
    struct discovery route;
    event_id event;          /* of its rest, or the end of its patience */
    uint32_t state;          /* enum subscription_state */
    uint32_t channel;        /* row that its jobs belong to */
    uint32_t job;            /* the message that is worked on; the next one is not read before */
    uint16_t readable;       /* 1: something may wait to be read */
    uint16_t ended;          /* 1: the other side closed */
    uint32_t late;           /* 1: the event fired while the process stood still */
    uint32_t away;           /* 1: it was lost, or a way to it was looked for in vain */
    struct vector sentinels; /* The connections that listen for +switch-master. */
    event_id monitor_event;
    uint64_t monitor_ns;
    uint64_t attempts; /* Reconnect attempts since the subscription was lost. */
};

struct server;
struct job;

const char *bus_names(const struct world *world, uint32_t id); /* of whom it publishes to; "" */
/* The names, if they are those of Sentinels; "" otherwise. */
const char *bus_via(const struct world *world, const char *names);
bool bus_publishes(const struct world *world, uint32_t id);
bool bus_subscribes(const struct world *world, uint32_t id);
/* Messages of its rooms go by a bus, and not from it to its own people. */
bool bus_takes(const struct world *world, uint32_t id);
bool bus_check(struct world *world, uint32_t id, const uint64_t *values, struct error *error);
void bus_publish_job(struct world *world, uint32_t id, uint32_t job); /* work_back follows. */
bool bus_read_sent(struct world *world, uint32_t id, struct value *value);
void bus_changed(struct world *world, uint32_t id, unsigned parameter);
/* Opens a connection with the server's keepalive options; 0 if there is no such process. */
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
void bus_monitor_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event what);

/* --- bus_topic.c: a Kafka as the bus ------------------------------------------------------------
 */

bool bus_is_topic(const struct world *world, const char *names);
void bus_topic_begin(struct world *world, uint32_t id); /* it listens, or a parameter changed */
void bus_topic_look(struct world *world, uint32_t id);  /* Sends the requests that are due. */
void bus_topic_due(struct world *world, uint32_t id);   /* its event fired */
void bus_topic_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event what);
/* Publishes what waits; true: one went out. */
bool bus_topic_settle(struct world *world, uint32_t id);
void bus_topic_leave(struct world *world, uint32_t id, uint32_t job); /* Its call has ended. */
void bus_topic_end(struct world *world, uint32_t id);                 /* the process is gone */

/* --- subscription.c ----------------------------------------------------------------------------
 */

const char *subscription_names(const struct world *world, uint32_t id); /* "": it hears no bus */
void subscription_stands(struct world *world, uint32_t id, uint32_t at);
/* The server runs, and knows that the bus is not there. */
bool subscription_is_away(const struct world *world, uint32_t id);
void subscription_begin(struct world *world, uint32_t id); /* it listens, or a parameter changed */
void subscription_due(struct world *world, uint32_t id);   /* its event fired */
/* Resubscribes at the master, unless it is already connected there. */
void subscription_follow(struct world *world, uint32_t id, uint32_t master);
void subscription_thaw(struct world *world, uint32_t id);
void subscription_socket(struct world *world, uint32_t id, uint32_t connection,
                         enum socket_event what);
/* Takes the next message; true: it did, or went on otherwise. */
bool subscription_settle(struct world *world, uint32_t id);
/* The job is over, or waits for a slow reader: the next message may be read. */
void subscription_goes_on(struct world *world, uint32_t id, uint32_t job);
void subscription_end(struct world *world, uint32_t id); /* the process is gone */

#endif
