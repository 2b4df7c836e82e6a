/*
 * Ports of the computer that the lab runs on, at which apps outside of the world reach its parts.
 *
 * An app that is told an address (ROLE, a Sentinel's answer, MOVED) gets 127.0.0.1 and this port:
 * the part's own address is nowhere but in the world.
 */
#ifndef SIM_NET_EXTERNAL_PORTS_H
#define SIM_NET_EXTERNAL_PORTS_H

#include "sim/engine/world.h"

uint16_t external_ports_port(const struct world *world, uint32_t component); /* 0: none */
/* Its address as an app is told it; where no port is open for it, the part's own. */
void external_ports_ip_add(struct text *text, const struct world *world, uint32_t component);
void external_ports_put(struct world *world, uint32_t component, uint16_t port);
uint32_t external_ports_component(const struct world *world, uint16_t port); /* 0: nobody has it */

/* An app sent this part a command that Redis has and the lab has not. */
void external_ports_miss(struct world *world, uint32_t component, const char *name);
/* The first few of these, each once: "FUNCTION, ACL"; "" none. */
const char *external_ports_missed(const struct world *world, uint32_t component);

#endif
