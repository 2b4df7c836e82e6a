/*
 * Closing a socket takes time, which matters when a process closes thousands at once: if all their
 * FINs or resets left at one instant, they would overflow the link's queue.
 */
#ifndef SIM_NET_TCP_TCP_CLOSING_H
#define SIM_NET_TCP_TCP_CLOSING_H

#include "sim/net/tcp/tcp_state.h"

/* Returns false if the end can be closed now. Otherwise its process is still closing other sockets,
 * and TCP_EVENT_CLOSE closes this one after them. */
bool tcp_closing_defer(struct world *world, uint32_t connection, unsigned e, bool send_reset);

/* Handles TCP_EVENT_CLOSE. */
void tcp_closing_handle_event(struct world *world, const struct event *event);

#endif
