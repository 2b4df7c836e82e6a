/* See resolver.h. */
#include "sim/net/resolver.h"

#include <string.h>

#include "sim/net/dns.h"
#include "sim/net/tcp/tcp.h"

#define LOOPBACK_NETWORK 127u

static bool resolver_parse_ip(const char *host, uint32_t *ip)
{
    for (unsigned i = 0; i < 4; i++) {
        const size_t digits = strspn(host, "0123456789");
        if (digits == 0 || digits > 3 || host[digits] != "..."[i])
            return false;

        uint32_t octet = 0;
        for (size_t k = 0; k < digits; k++)
            octet = octet * 10 + (uint32_t)(host[k] - '0');
        if (octet > UINT8_MAX)
            return false;
        *ip = *ip << 8 | octet;
        host += digits + 1;
    }
    return true;
}

static struct resolution resolver_on_machine(const struct world *world, uint32_t machine,
                                             uint32_t port)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (component_at(world, id)->machine == machine && component_is_process(world, id) &&
            component_port(world, id) == port)
            return (struct resolution){RESOLVED_PROCESS, id};
    return (struct resolution){RESOLVED_CLOSED_PORT, machine};
}

static struct resolution resolver_of_ip(const struct world *world, uint32_t from, uint32_t ip,
                                        uint32_t port)
{
    if (ip == 0 || ip >> 24 == LOOPBACK_NETWORK)
        return resolver_on_machine(world, component_at(world, from)->machine, port);

    for (uint32_t machine = 0; (machine = component_next(world, machine, KIND_MACHINE)) != 0;)
        if (tcp_address(world, machine) == ip)
            return resolver_on_machine(world, machine, port);
    return (struct resolution){RESOLVED_UNUSED_IP, 0};
}

/* Host names ignore case. */
static uint32_t resolver_find_name(const struct world *world, const char *host)
{
    char lower[NAME_BYTES];
    text_add_lower(&TEXT_CLEARED(lower), host);
    const uint32_t named = component_find(world, host);
    if (named != 0)
        return named;
    return component_find(world, lower);
}

struct resolution resolver_resolve(const struct world *world, uint32_t from, const char *host,
                                   uint32_t port)
{
    uint32_t ip = 0;
    if (text_same_key(host, "localhost") || resolver_parse_ip(host, &ip))
        return resolver_of_ip(world, from, ip, port);

    const uint32_t named = resolver_find_name(world, host);
    if (named == 0 || component_at(world, named)->machine == 0)
        return (struct resolution){RESOLVED_UNKNOWN_HOST, 0};

    uint32_t listener = named;
    if (component_at(world, named)->kind == KIND_ENDPOINT && dns_target(world, named) != 0)
        listener = dns_target(world, named);
    if (component_is_process(world, listener) && component_port(world, listener) == port)
        return (struct resolution){RESOLVED_PROCESS, named};
    return resolver_on_machine(world, component_at(world, listener)->machine, port);
}
