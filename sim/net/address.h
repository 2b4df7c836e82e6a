/*
 * The source address of a connection, which is either its machine's or a simulated user's.
 *
 * A client with people= represents phones that are not simulated machines. Their packets follow the
 * network path of the client's machine, but each phone has its own address and ports.
 */
#ifndef SIM_NET_ADDRESS_H
#define SIM_NET_ADDRESS_H

#include "sim/net/socket.h"

/* User addresses start at 100.64.0.0, like those of phones behind carrier-grade NAT (RFC 6598). */
#define USER_ADDRESS_BASE (100u << 24 | 64u << 16)

/* Like tcp_connect, but from a user's address. Address 0 means the machine's own. */
uint32_t tcp_connect_from(struct world *world, uint32_t from, uint32_t to,
                          const struct tcp_options *options, uint32_t address);
/* Sets the initiator's address. */
void quic_set_address(struct world *world, uint32_t id, uint32_t address);

/* Returns the address of one end of a connection. End 0 is the initiator. */
uint32_t tcp_end_address(const struct world *world, uint32_t index, unsigned end);
uint32_t quic_opener_address(const struct world *world, uint32_t id);

/* Returns a connection's IPv4 source address, as accept(2) reports it. */
static inline uint32_t socket_source_address(const struct world *world, uint32_t socket)
{
    return quic_is(socket) ? quic_opener_address(world, socket) : tcp_end_address(world, socket, 0);
}

#endif
