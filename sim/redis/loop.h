/* Definitions shared by the Redis event loop's files, loop.c and loop_sockets.c. */
#ifndef SIM_REDIS_LOOP_H
#define SIM_REDIS_LOOP_H

#include "sim/redis/store_state.h"

/* Flags in a connection's cookie. */
#define COOKIE_READY 1u /* The connection is in the ready list. */
/* The peer has closed, but the commands it sent earlier must still run. */
#define COOKIE_CLOSING 2u
#define COOKIE_BLOCKED 4u /* The client is waiting for a reply, so it is not read. */

void loop_send_outbox(struct world *world, uint32_t id);
/* Does what loop_closed() does without searching the ready list and the inbox, which hold thousands
 * of closed connections once clients time out in an overload. The connection must have left the
 * ready list, must not be the master's link, and must have its commands at the end of the inbox. */
void loop_closed_after_read(struct world *world, uint32_t id, uint32_t connection);

#endif
