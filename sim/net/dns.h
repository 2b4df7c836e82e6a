/*
 * The DNS name of an endpoint. A caller resolves it when it opens a connection and caches the
 * answer for `ttl`, so an open connection never follows a change of the record.
 *
 * Lookups take no time and never fail, even while the endpoint's own process is down.
 */
#ifndef SIM_NET_DNS_H
#define SIM_NET_DNS_H

#include "sim/engine/world.h"

enum { DNS_TO, DNS_TTL, DNS_PARAMETERS }; /* The first parameters of an endpoint. */

/* The last lookup by one caller that returned one target. */
struct dns_answer {
    uint32_t caller, caller_order, caller_generation; /* A restarted process has an empty cache. */
    uint32_t target;
    uint64_t expires_ns;
};

/* The state of an endpoint begins with this. */
struct dns_record {
    struct vector answers;
    struct vector callers; /* uint32_t by socket: the process that opened it by this name, or 0. */
};

/* These return the name and the component that the record points to now. The component is 0 if
 * it was removed. */
const char *dns_target_name(const struct world *world, uint32_t endpoint);
uint32_t dns_target(const struct world *world, uint32_t endpoint);

/* Where the caller's next connection to `to` goes: `to` itself, unless it is an endpoint. */
uint32_t dns_resolve(struct world *world, uint32_t caller, uint32_t to);
/* Records that the caller has opened a socket to `to`, the component that it named.  Callers also
 * report their direct connections to a database, because the numbers of sockets are reused. */
void dns_record_connection(struct world *world, uint32_t caller, uint32_t to, uint32_t socket);
/* Whether the caller opened this socket through the endpoint. */
bool dns_was_used(const struct world *world, uint32_t endpoint, uint32_t caller, uint32_t socket);

#endif
