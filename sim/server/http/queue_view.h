/*
 * Counts, for the screens, a server's requests whose callers have disconnected. The counts are
 * computed on demand.
 */
#ifndef SIM_SERVER_QUEUE_VIEW_H
#define SIM_SERVER_QUEUE_VIEW_H

#include <stdint.h>

struct world;

/* Requests whose caller has closed the connection, so nobody will read their responses. */
struct queue_view {
    uint32_t queued_abandoned;  /* Those waiting for a thread or an event loop. */
    uint32_t working_abandoned; /* Those that hold a thread. */
};
void queue_view_compute(const struct world *world, uint32_t id, struct queue_view *view);

#endif
