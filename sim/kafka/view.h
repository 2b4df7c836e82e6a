/*
 * What a client knows of a Kafka cluster: who leads which partition, and its connections to the
 * brokers.  Producers and consumers share it.
 *
 * It asks one of the brokers that it was told of, and asks again after each error, with a pause
 * that doubles from retry.backoff.ms to retry.backoff.max.ms.  Without an error it asks when what
 * it knows is 5 minutes old: so long it may not know of new partitions.
 */
#ifndef SIM_KAFKA_VIEW_H
#define SIM_KAFKA_VIEW_H

#include "sim/kafka/kafka.h"

#define VIEW_REQUEST_NS (30 * SECOND_NS) /* request.timeout.ms */

struct view_link {
    uint32_t component, socket;
    uint32_t up;
    uint32_t awaited; /* answers */
    uint32_t failed;  /* tries in a row */
    uint32_t unused;
    uint64_t asked_ns; /* since when it is silent though asked, or since it connects */
    uint64_t retry_ns; /* no new connection before */
};

struct log_view {
    struct vector links;
    struct vector leaders; /* struct kafka_leader by place; none: nothing is known */
    uint32_t turn;         /* of the names: who is asked next */
    uint32_t asked;        /* the component that was asked; 0: none */
    uint32_t pending;      /* 1: it will be asked when it is connected */
    uint32_t answers;      /* so far: with each the leaders may be others */
    uint32_t stale;        /* 1: it has to ask */
    uint32_t tries;
    uint64_t ask_ns;  /* not before */
    uint64_t told_ns; /* the last answer */
    uint64_t cookie;  /* For its sockets. */
    struct stream draws;
};

void view_begin(struct world *world, uint32_t id, struct log_view *view);
void view_forget(struct world *world,
                 struct log_view *view); /* the process is gone, its sockets too */
/* Something was not as it thought: it asks again in a while. */
void view_doubt(struct world *world, struct log_view *view);
/* Connects and asks as it is due; `names`: the brokers that it was told of. */
void view_look(struct world *world, uint32_t id, struct log_view *view, const char *names);
/* When view_look has something to do. */
uint64_t view_due(const struct world *world, const struct log_view *view);

/* Partitions of the topic; 0: none is known. */
static inline uint32_t view_partitions(const struct log_view *view)
{
    return view->leaders.count == 0 ? 0 : view->leaders.count - 1;
}
uint32_t view_connections(const struct world *world, const struct log_view *view);
uint32_t view_socket_to(const struct world *world, const struct log_view *view, uint32_t component);
uint32_t view_leader(const struct world *world, const struct log_view *view, uint32_t place);

/* Sends it there; false: there is no connection yet, or no room.  One is opened. */
bool view_say(struct world *world, uint32_t id, struct log_view *view, uint32_t component,
              const struct message *what, bool answered);

/* What a socket tells: `component` is at its other end. */
enum view_news {
    VIEW_NOTHING,
    VIEW_UP,
    VIEW_DOWN, /* what was asked there has no answer */
    VIEW_READS /* messages wait: view_hear */
};
enum view_news view_socket(struct world *world, uint32_t id, struct log_view *view, uint32_t socket,
                           enum socket_event what, uint32_t *component);
/* The next message from there that is not about the metadata. */
bool view_hear(struct world *world, uint32_t id, struct log_view *view, uint32_t component,
               struct message *what);
/* A broker that was silent for request.timeout.ms: its connection is closed; 0: none. */
uint32_t view_silent(struct world *world, uint32_t id, struct log_view *view);
/* Closes the connection to a broker, after a request with a timeout of its own has expired. */
void view_disconnect(struct world *world, uint32_t id, struct log_view *view, uint32_t component);
/* How long to wait after so many tries: 100 ms, doubling to 1 s, a fifth more or less. */
uint64_t view_pause(struct log_view *view, uint32_t tries);

#endif
