/*
 * Models the ARP cache, which resolves the addresses of machines in the same subnet.
 *
 * ARP affects a run only when a machine does not respond. The model therefore tracks only
 * unanswered requests, and checks them when a packet is sent, without using events.
 */
#ifndef SIM_NET_NEIGHBOUR_H
#define SIM_NET_NEIGHBOUR_H

#include "sim/net/way.h"

/* Returns whether the other end is in the same subnet and would not answer an ARP request. */
bool neighbour_is_silent(const struct world *world, uint32_t index, uint32_t reverse);
/* The same for two machines that may have no network path yet. `cut` means that at least one
 * direction is cut. */
bool neighbour_would_be_silent(const struct world *world, uint32_t from, uint32_t to, bool cut);

/* Called when a packet is sent on the path `index`, whose reverse path is `reverse`. If the packet
 * must wait for ARP, returns the time at which the kernel gives up and connect() fails with
 * EHOSTUNREACH, unless a reply arrives first. Returns 0 if the packet is sent. */
uint64_t neighbour_sent(struct world *world, uint32_t index, uint32_t reverse);

/* Clears the ARP cache of a machine that has lost power. */
void neighbour_forget(struct world *world, uint32_t machine);

#endif
