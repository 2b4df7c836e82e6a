/* Resolves a host and a port from a program's own configuration, which may be wrong. */
#ifndef SIM_NET_RESOLVER_H
#define SIM_NET_RESOLVER_H

#include "sim/engine/world.h"

enum resolution_kind {
    RESOLVED_PROCESS,     /* A process has this port, although it may be down. */
    RESOLVED_CLOSED_PORT, /* The host exists, and refuses the connection. */
    RESOLVED_UNUSED_IP,   /* Nothing responds. */
    RESOLVED_UNKNOWN_HOST
};

struct resolution {
    enum resolution_kind kind;
    uint32_t component; /* The process, or the machine of a closed port.  Otherwise 0. */
};

/* `host` is localhost, an IPv4 address, or the name of a machine or of a component on it.  `from`
 * is the process that connects.  An endpoint's name resolves to the endpoint. */
struct resolution resolver_resolve(const struct world *world, uint32_t from, const char *host,
                                   uint32_t port);

#endif
