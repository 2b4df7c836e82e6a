/*
 * Handles the backends that to= lists as IP:PORT instead of by name.  Only nginx's files produce
 * them, from a server line that reaches no app or repeats an earlier line.
 *
 * The component of such a backend is the app at that address, or else the host, whose kernel
 * refuses the connection.  If no host has the address, it is the balancer's own host.
 */
#ifndef SIM_BALANCER_ADDRESSES_H
#define SIM_BALANCER_ADDRESSES_H

#include "sim/balancer/balancer_state.h"

bool addresses_parse(const char *item, uint32_t *address, uint16_t *port);
/* Returns the index + 1 of the backend, or 0. */
uint32_t addresses_find(const struct balancer *balancer, const char *item);
/* Adds and drops backends to match to=. */
void addresses_sync(struct world *world, uint32_t id);
/* Returns the socket.  Without a host, it returns 0 and limits the timeout to that of ARP. */
uint32_t addresses_connect(struct world *world, uint32_t id, const struct backend *backend,
                           uint64_t *timeout_ns);
/* Returns why a connect to any backend has failed when its timer fires. */
enum next_failure addresses_timeout_failure(const struct world *world, uint32_t id,
                                            uint32_t server);

#endif
