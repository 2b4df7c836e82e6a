/*
 * Counts outage seconds: whole seconds in which fewer than half of the scheduled requests
 * succeeded.
 *
 * A success counts for the second in which its request was scheduled, if it arrives in that second
 * or the next. A later success counts for the second in which it arrives. So a response that merely
 * crosses a second boundary causes no outage, and a service that responds after a minute gets no
 * credit for that minute. A second is evaluated once its result cannot change, at most one second
 * after it ends.
 *
 * In an open loop, a waiting request is not counted again. In a closed loop, a waiting user sends
 * nothing new, so a second spent waiting is an outage if nothing else was scheduled in it. Each
 * long-lived connection that should be open counts as one request per second, which succeeds if the
 * connection is open and not stranded. In a chat, it succeeds only to the degree that the second's
 * messages reach the connected users within the timeout.
 */
#ifndef SIM_CLIENT_OUTAGE_SECONDS_H
#define SIM_CLIENT_OUTAGE_SECONDS_H

#include "sim/engine/world.h"

struct second_counts {
    uint64_t scheduled, acked;
    uint64_t pending;     /* scheduled requests that have not ended yet */
    uint64_t connections; /* The part of `acked` that stands for open connections. */
    int64_t deliveries_due, deliveries_made;
};

/* The counters of one client, or of all clients together. */
struct outage_seconds {
    uint64_t seconds;         /* outage seconds so far */
    uint64_t second;          /* number of the current second */
    uint64_t last_was_outage; /* 1 if the last evaluated second was an outage */
    struct second_counts previous, current;
    uint64_t waiting; /* closed-loop requests in flight */
    uint64_t expected_connections,
        open_connections; /* connections that should be open, and those that are */
};

/* Returns the totals of all clients, which are in the state of the component world->self. */
struct outage_seconds *outage_seconds_total(const struct world *world);

void outage_seconds_due(struct world *world, uint32_t client);
/* Records the end of a request that was scheduled at due_ns. */
void outage_seconds_ended(struct world *world, uint32_t client, uint64_t due_ns, bool acked);
/* Adds deliveries that are due for a message, or takes them back with a negative count. */
void outage_seconds_add_deliveries(struct world *world, uint32_t client, int64_t count,
                                   uint64_t sent_ns);
/* Counts a delivery that arrived within the timeout. */
void outage_seconds_count_delivery(struct world *world, uint32_t client, uint64_t sent_ns);
/* Updates the client's counts of waiting users, and of wanted and open connections. */
void outage_seconds_sync_client(struct world *world, uint32_t client);
uint64_t outage_seconds_ns(const struct world *world, const struct outage_seconds *counters);
/* For a running counter: outage_seconds_ns of all clients, plus the part of a continuing outage
 * that has not been evaluated yet. */
uint64_t outage_seconds_live_ns(const struct world *world);
/* Returns whether the client is in an outage now: it has had no success for a second although
 * requests have ended, or none of its connections is open. */
bool outage_seconds_now(const struct world *world, uint32_t client);

#endif
