/*
 * Read-only queries about the chat rooms of op=ws clients: who is in a room, which server each
 * member uses, and for whom a message is still in transit.
 *
 * A member ID is a connection's number among all clients that share the rooms. Where a function
 * takes one, `client` is the host client that the numbering belongs to. A client with join= uses
 * the numbering of the client that it names.
 */
#ifndef SIM_CLIENT_ROOM_VIEW_H
#define SIM_CLIENT_ROOM_VIEW_H

#include "sim/net/ws.h"

/* Returns the client whose numbering this client uses. */
uint32_t room_view_host(const struct world *world, uint32_t client);
/* Returns the member ID of the client's first connection. */
uint32_t room_view_first_seat(const struct world *world, uint32_t client);
uint32_t room_view_seat_count(const struct world *world, uint32_t client);
struct ws_room room_view_room_of_seat(const struct world *world, uint32_t client,
                                      uint32_t member_id);
/* Returns the server that holds the member's open WebSocket, or 0 if none does. */
uint32_t room_view_server(const struct world *world, uint32_t client, uint32_t member_id);
/* Returns whether a packet to this member had to be retransmitted. Call it at the moment that
 * data arrives. */
bool room_view_was_retransmitted(const struct world *world, uint32_t client, uint32_t member_id);
/* Returns whether the member's socket has received data that its client has not read. */
bool room_view_has_unread(const struct world *world, uint32_t client, uint32_t member_id);
/* Marks the room members for whom the message is still in a kernel, or in a server that delivers
 * to the room itself. A message on a bus is in transit until MESSAGE_ENDED. `pending` has one
 * element per room member. */
void room_view_mark_pending(const struct world *world, uint32_t client, uint64_t number,
                            struct ws_room room, bool *pending);

#endif
