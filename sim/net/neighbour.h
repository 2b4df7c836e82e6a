/*
 * Neighbours: what a kernel knows of the address of another machine in its subnet (ARP).
 *
 * ARP changes a run only when a machine does not answer.  So the table holds only unanswered
 * requests, and the simulation checks them when a packet leaves, without events.
 */
#ifndef SIM_NET_NEIGHBOUR_H
#define SIM_NET_NEIGHBOUR_H

#include "sim/net/way.h"

/* True: the other end is in the same subnet and would not answer an ARP request. */
bool neighbour_is_silent(const struct world *world, uint32_t way, uint32_t back);
/* The same of two machines that need have no way yet; `cut`: one way at least. */
bool neighbour_would_be_silent(const struct world *world, uint32_t from, uint32_t to, bool cut);

/* A packet leaves by the way `index`; `back` is the way of answers.  When it waits for an address:
 * the time at which the kernel gives it up and connect() hears EHOSTUNREACH, if nobody answers
 * until then. 0: it is on its way. */
uint64_t neighbour_sent(struct world *world, uint32_t index, uint32_t back);

/* The machine lost its power, and with it what its kernel knew. */
void neighbour_forget(struct world *world, uint32_t machine);

#endif
