/* Finds what a request is waiting for inside a running server. */
#ifndef SIM_SERVER_BLOCKER_H
#define SIM_SERVER_BLOCKER_H

#include "sim/net/failure_cause.h"

/* `number` is the client's number for the request, or 0 for a handshake. The cause is empty if
 * nothing holds the request up. */
struct failure_cause server_find_blocker(const struct world *world, uint32_t id, uint64_t number);
/* Counts the requests and messages that wait for a thread. */
uint64_t server_count_queued(const struct world *world, uint32_t id);
/* Returns why they wait. */
struct failure_cause server_explain_queue(const struct world *world, uint32_t id);
/* Returns the broken dependency for which its oldest call waits. The cause may be empty. */
struct failure_cause server_explain_calls(const struct world *world, uint32_t id);
/* Returns whether more publishes wait for a connection than its pool has, although the bus runs. */
bool server_has_exhausted_bus_pool(const struct world *world, uint32_t id);
/* Returns why it receives no messages from other servers. The cause is empty if it does. */
struct failure_cause server_explain_subscription(const struct world *world, uint32_t id);
/* Counts the WebSockets that it keeps open although their other end is gone. */
uint32_t server_count_dead_websockets(const struct world *world, uint32_t id);

#endif
