/* What the two files of the event loop share. */
#ifndef SIM_REDIS_LOOP_H
#define SIM_REDIS_LOOP_H

#include "sim/redis/store_state.h"

/* What is kept with a connection. */
#define COOKIE_READY   1u /* it stands in the list */
#define COOKIE_CLOSING 2u /* the peer closed; what it sent before is still to be run */
#define COOKIE_BLOCKED 4u /* it waits for an answer, and is not read */

void loop_send_outbox(struct world *world, uint32_t id);

#endif
