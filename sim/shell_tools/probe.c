/*
 * Predicts the network's behavior from one machine: name resolution, packet delivery and
 * connect(2).
 */
#include "sim/shell_tools/internal.h"

#include "sim/net/dns.h"
#include "sim/net/neighbour.h"
#include "sim/net/tcp/tcp_tell.h"
#include "sim/redis/store_state.h"

#define ARP_NS (3 * SECOND_NS)

static bool parse_address(const char *name, uint32_t *address)
{
    *address = 0;
    for (unsigned i = 0; i < 4; i++) {
        size_t digits = strspn(name, "0123456789");
        uint32_t octet = 0;
        if (digits == 0 || digits > 3 || name[digits] != (i < 3 ? '.' : 0))
            return false;
        while (digits-- > 0)
            octet = octet * 10 + (uint32_t)(*name++ - '0');
        if (octet > 255)
            return false;
        name += i < 3;
        *address = *address << 8 | octet;
    }
    return true;
}

/* Returns the component that responds at an address. A standby responds for a virtual address
 * that it has taken over. */
static uint32_t address_responder(const struct world *world, uint32_t from, uint32_t id)
{
    const struct component *component = component_at(world, id);
    uint32_t holder = tcp_address_holder(world, id);
    bool is_reachable =
        component->up && !component->paused && !way_is_cut_either(world, from, component->machine);
    return holder != 0 && !is_reachable ? holder : id;
}

bool probe_resolve(const struct world *world, uint32_t from, const char *name,
                   struct shell_host *host)
{
    uint32_t id = component_find(world, name);
    if (id != 0 && component_at(world, id)->kind == KIND_ENDPOINT)
        id = dns_target(world, id);
    *host = (struct shell_host){from, 0, TCP_LOOPBACK};
    if (id != 0 && component_at(world, id)->machine != 0) {
        host->component = address_responder(world, from, id);
        host->machine = component_at(world, host->component)->machine;
        host->address = tcp_address(world, component_at(world, id)->machine);
        return true;
    }
    if (str_equals(name, "localhost"))
        return true;
    if (!parse_address(name, &host->address))
        return false;
    if (host->address >> 24 == 127 || host->address == 0)
        return true;
    host->machine = component_next(world, 0, KIND_MACHINE);
    for (uint32_t address = tcp_address(world, host->machine);
         host->machine != 0 && address != host->address; address++)
        host->machine = component_next(world, host->machine, KIND_MACHINE);
    return true;
}

struct probe probe_begin(const struct shell_run *run)
{
    struct world *world = run->world;
    const char *name = component_at(world, run->machine)->name;
    return (struct probe){world, stream_of(world->seed ^ world->now_ns, name, "probe"), 0};
}

/* Adds the one-way time of a packet, including the queues of the link and of both network cards.
 * Returns false if the packet is lost. */
static bool probe_send_one_way(struct probe *probe, uint32_t from, uint32_t to, uint64_t *time_ns)
{
    const struct world *world = probe->world;
    uint32_t index = way_find(world, from, to);
    const struct way *path = index != 0 ? way_at(world, index) : NULL;
    uint64_t values[LINK_PARAMETERS];
    if (from == to && path == NULL) {
        *time_ns += LOOPBACK_LATENCY_NS;
        return true;
    }
    for (unsigned i = 0; i < LINK_PARAMETERS; i++)
        values[i] = path ? path->values[i] : parameter_get(world, world->network, i);
    *time_ns += values[LINK_LATENCY];
    if (from == to)
        return true;
    uint64_t wire_ns = path && path->free_ns > world->now_ns ? path->free_ns - world->now_ns : 0;
    uint64_t card_ns = network_card_wait_ns(world, from, NETWORK_CARD_OUT);
    *time_ns += (wire_ns > card_ns ? wire_ns : card_ns) +
                network_card_wait_ns(world, to, NETWORK_CARD_IN) +
                stream_below(&probe->random, values[LINK_JITTER] + 1);
    return !stream_chance(&probe->random, values[LINK_LOSS], 100 * PERCENT_ONE);
}

enum probe_result probe_echo(struct probe *probe, uint32_t from, uint32_t to, uint64_t *rtt_ns)
{
    *rtt_ns = 0;
    if (to == 0)
        return PROBE_NO_ROUTE;
    bool cut = way_is_cut_either(probe->world, from, to);
    if (neighbour_would_be_silent(probe->world, from, to, cut))
        return PROBE_NO_ROUTE;
    if (cut || !component_at(probe->world, to)->up)
        return PROBE_TIMED_OUT;
    return probe_send_one_way(probe, from, to, rtt_ns) &&
                   probe_send_one_way(probe, to, from, rtt_ns)
               ? PROBE_OPEN
               : PROBE_TIMED_OUT;
}

bool probe_listens(const struct world *world, uint32_t id, uint64_t port)
{
    const struct component *component = component_at(world, id);
    if (component->kind == KIND_MONITOR)
        return component->up && port == MONITOR_PORT;
    if (component->kind == KIND_STORE && port != component_port(world, id) &&
        store_at(world, id)->cluster == 0)
        return false; /* The cluster bus port is open only in cluster mode. */
    return tcp_listens_at(world, id, port);
}

static uint32_t listener_at(const struct world *world, const struct shell_host *host, uint64_t port)
{
    if (host->component != 0 && probe_listens(world, host->component, port))
        return host->component;

    /* Components on one machine may have the same port, so a name refers only to its own. */
    if (host->component != 0 && component_port(world, host->component) == port)
        return 0;

    /* A host's address leads to its proxy rather than to an app that has the same port. */
    uint32_t found = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;) {
        if (!is_process_on_machine(world, id, host->machine) || !probe_listens(world, id, port))
            continue;
        if (component_at(world, id)->kind == KIND_BALANCER)
            return id;
        if (found == 0)
            found = id;
    }
    return found;
}

uint32_t probe_find_listener(const struct world *world, const struct shell_host *host,
                             uint64_t port)
{
    const uint32_t id = host->machine != 0 ? listener_at(world, host, port) : 0;
    const uint32_t bound = tcp_bound_address(world, id);
    return bound == 0 || bound == host->address ? id : 0;
}

enum probe_result probe_connect(struct probe *probe, uint32_t from, const struct shell_host *host,
                                uint64_t port, uint64_t max_wait_ns, uint32_t *listener)
{
    const struct world *world = probe->world;
    uint64_t retries = parameter_get(world, from, MACHINE_TCP_SYN_RETRIES), waited_ns = 0;
    uint64_t linear = parameter_get(world, from, MACHINE_TCP_SYN_LINEAR_TIMEOUTS);
    enum probe_result result = PROBE_TIMED_OUT;
    *listener = probe_find_listener(world, host, port);
    for (uint64_t i = 0; i <= retries + linear && result == PROBE_TIMED_OUT; i++) {
        uint64_t rtt_ns, doublings = i > linear ? i - linear : 0;
        result = probe_echo(probe, from, host->machine, &rtt_ns);
        if (result == PROBE_OPEN && *listener != 0 && tcp_listens_at(world, *listener, port) &&
            tcp_accept_queue_is_full(world, *listener))
            result = PROBE_TIMED_OUT;
        else if (result == PROBE_OPEN && *listener == 0 && port != 22 && port != TCP_EXPORTER_PORT)
            result = PROBE_REFUSED;
        waited_ns += result == PROBE_NO_ROUTE    ? ARP_NS
                     : result != PROBE_TIMED_OUT ? rtt_ns
                     : doublings < 7             ? SECOND_NS << doublings
                                                 : 120 * SECOND_NS;
    }
    probe->elapsed_ns += waited_ns < max_wait_ns ? waited_ns : max_wait_ns;
    return waited_ns < max_wait_ns ? result : PROBE_TIMED_OUT;
}

const char *probe_strerror(enum probe_result result)
{
    return result == PROBE_REFUSED    ? "Connection refused"
           : result == PROBE_NO_ROUTE ? "No route to host"
                                      : "Connection timed out";
}
