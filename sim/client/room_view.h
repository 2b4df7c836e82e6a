/*
 * The rooms of op=ws clients, for who looks at them: who sits in one, at which server, and for whom
 * a message is still under way.  Nothing changes here.
 *
 * `client` is the one whose connections' numbers the seats are: a client with join= has seats of
 * another one.
 */
#ifndef SIM_CLIENT_ROOM_VIEW_H
#define SIM_CLIENT_ROOM_VIEW_H

#include "sim/net/ws.h"

uint32_t heard_host(const struct world *world, uint32_t client); /* whose seats it has */
uint32_t heard_seat(const struct world *world, uint32_t client); /* of its first connection */
uint32_t heard_seats(const struct world *world, uint32_t client);
struct ws_room heard_room(const struct world *world, uint32_t client, uint32_t seat);
/* The server that has the open WebSocket of a seat; 0: none has. */
uint32_t heard_server(const struct world *world, uint32_t client, uint32_t seat);
/* Did a packet to this seat have to be sent again?  For the moment in which something comes. */
bool heard_again(const struct world *world, uint32_t client, uint32_t seat);
/* Has something come to this seat that its client does not read? */
bool heard_unread(const struct world *world, uint32_t client, uint32_t seat);
/* Marks for whom of a room the message is in a kernel, or in a server that writes to the room by
 * itself.  On a bus it is until MESSAGE_ENDED.  `waits` has a place for each of the room. */
void heard_waits(const struct world *world, uint32_t client, uint64_t number, struct ws_room room,
                 bool *waits);

#endif
