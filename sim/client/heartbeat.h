/*
 * A chat user's heartbeats, as in stompjs 7 (stomp-handler.ts).
 *
 * Once per interval, the user sends a heartbeat, and closes its connection if the server has been
 * silent for more than two intervals. It therefore finds a dead host two to three intervals after
 * the last frame.
 */
#ifndef SIM_CLIENT_HEARTBEAT_H
#define SIM_CLIENT_HEARTBEAT_H

#include "sim/engine/world.h"

/* Starts the timer of an open connection, unless the interval is 0. */
void client_heartbeat_start(struct world *world, uint32_t id, uint32_t number,
                            uint64_t interval_ns);
void client_heartbeat_stop(struct world *world, uint32_t id, uint32_t number);
void client_heartbeat_on_timer(struct world *world, uint32_t id, uint32_t number);
void client_heartbeat_clear(struct world *world, uint32_t id);

#endif
