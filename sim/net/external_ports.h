/*
 * The ports on the real host through which external apps reach simulated components.
 *
 * When a reply contains an address (ROLE, a Sentinel's reply, MOVED), the app gets 127.0.0.1 and
 * this port, because the component's own address exists only in the simulation.
 */
#ifndef SIM_NET_EXTERNAL_PORTS_H
#define SIM_NET_EXTERNAL_PORTS_H

#include "sim/engine/world.h"

uint16_t external_ports_port(const struct world *world, uint32_t component); /* 0 if it has none */
/* Appends the IP address that an app is given for the component, which is its simulated address
 * if no port is open for it. */
void external_ports_ip_add(struct text *text, const struct world *world, uint32_t component);
void external_ports_put(struct world *world, uint32_t component, uint16_t port);
/* 0 if the port is unused */
uint32_t external_ports_component(const struct world *world, uint16_t port);

/* Records that an app sent this component a Redis command that the simulator does not implement. */
void external_ports_note_unsupported(struct world *world, uint32_t component, const char *name);
/* Returns the first few such commands without duplicates, as in "FUNCTION, ACL", or "" if there
 * are none. */
const char *external_ports_unsupported_commands(const struct world *world, uint32_t component);

#endif
