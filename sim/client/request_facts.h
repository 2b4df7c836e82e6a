/*
 * What has become of every request that was due, and why, summed over all clients.
 *
 * A retried request counts once. A closed loop counts what it sent, and a chat counts one delivery
 * for each recipient. Clients with op=location are not counted.
 */
#ifndef SIM_CLIENT_REQUEST_FACTS_H
#define SIM_CLIENT_REQUEST_FACTS_H

#include "sim/net/failure_cause.h"

struct request_facts {
    int64_t due; /* The sum of the next three. */
    int64_t served, failed, waiting;
    int64_t unsent;  /* The failed requests that a stopped client never sent. */
    int64_t overdue; /* The waiting requests that were due more than a second ago. */
    /* The most frequent cause among the failures of the last second, including failed handshakes.
     */
    struct failure_cause failure;
    /* What the longest queue is waiting for. It is empty while no wait is noticeable. */
    struct failure_cause blocker;
    int64_t offline;  /* The WebSocket users who are stranded or have been disconnected. */
    int64_t stranded; /* They count as a queue that waits for the far end of their connections. */
};

struct request_facts request_facts_compute(const struct world *world);

/* The requests and deliveries of one client that decide its availability. */
struct client_results {
    uint64_t succeeded, failed;
};

struct client_results client_count_results(const struct world *world, uint32_t id);

#endif
