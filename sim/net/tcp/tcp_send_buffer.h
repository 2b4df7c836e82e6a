/* The size of a socket's send buffer, which Linux tunes by the congestion window. */
#ifndef SIM_NET_TCP_TCP_SEND_BUFFER_H
#define SIM_NET_TCP_TCP_SEND_BUFFER_H

#include "sim/net/tcp/tcp_rules.h"

/* Returns the memory that the unacknowledged data takes, including the kernel's own records. A
 * buffer of 4.19 MB held 4.00 MB in messages of 1 KB (TRUTH ws.slow.kernel-buffers). */
static inline uint64_t tcp_send_buffer_used(const struct tcp_end *end)
{
    return tcp_end_unacked(end) + tcp_end_unacked(end) / 20;
}

/* Checks the tuned size. If the buffer is full, that size decides SOCKET_WRITABLE from now on. */
bool tcp_send_buffer_check_room(struct world *world, const struct tcp_site *site);

/* Call this when an ACK arrives while the owner waits for room, because only then does the buffer
 * grow. Returns whether a third of the buffer is free. */
bool tcp_send_buffer_on_ack(struct world *world, uint32_t connection, unsigned e);

#endif
