/*
 * Whose address a connection comes from: its machine's, or a person's own.
 *
 * A client with people= stands for phones that are no machines of the world.  Their packets take
 * the way of the client's machine, but each has an address and ports of its own.
 */
#ifndef SIM_NET_ADDRESS_H
#define SIM_NET_ADDRESS_H

#include "sim/net/socket.h"

/* Persons have addresses from 100.64.0.0 on, as phones have at their carrier (RFC 6598). */
#define ADDRESS_OF_PERSONS (100u << 24 | 64u << 16)

/* tcp_connect from a person's address; 0: from the machine's. */
uint32_t tcp_connect_from(struct world *world, uint32_t from, uint32_t to,
                          const struct tcp_options *options, uint32_t address);
void quic_set_address(struct world *world, uint32_t id, uint32_t address); /* of who opened it */

/* Of one end, 0 being the one that opened it. */
uint32_t tcp_end_address(const struct world *world, uint32_t index, unsigned end);
uint32_t quic_opener_address(const struct world *world, uint32_t id);

/* The IPv4 address that a connection comes from, as accept(2) tells it. */
static inline uint32_t socket_source_address(const struct world *world, uint32_t socket)
{
    return quic_is(socket) ? quic_opener_address(world, socket) : tcp_end_address(world, socket, 0);
}

#endif
