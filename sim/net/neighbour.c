/*
 * Models the ARP cache. See neighbour.h.
 *
 * As in Linux's net/core/neighbour.c, a recently confirmed address is trusted for about 30 seconds.
 * After that, packets are still sent while the address is probed. If the probes go unanswered, the
 * next packet has to wait for address resolution.
 */
#include "sim/net/neighbour.h"

#include <string.h>

#include "sim/machine/machine.h"

#define ARP_RESOLVE_NS       (3 * SECOND_NS)     /* mcast_solicit times retrans_time_ms */
#define DELAY_FIRST_PROBE_NS (5 * SECOND_NS)     /* delay_first_probe_time */
#define PROBE_NS             (3 * SECOND_NS)     /* ucast_solicit times retrans_time_ms */
#define REACHABLE_NS         (30ull * SECOND_NS) /* base_reachable_time_ms */

/* The values of `neighbour` in struct way. */
enum neighbour_state {
    NEIGHBOUR_REACHABLE, /* Confirmed or never contacted, depending on came_ns of the reverse path.
                          */
    NEIGHBOUR_PROBING,   /* DELAY and PROBE: packets are sent while it is probed. */
    NEIGHBOUR_INCOMPLETE /* INCOMPLETE: packets wait. */
};

/* If neither machine names a subnet, machines of one zone share one. */
static bool same_subnet(const struct world *world, uint32_t from, uint32_t to, bool *has_subnet)
{
    const char *from_subnet = parameter_text(world, from, MACHINE_SUBNET);
    const char *to_subnet = parameter_text(world, to, MACHINE_SUBNET);
    *has_subnet = from_subnet[0] != 0 || to_subnet[0] != 0;
    if (!*has_subnet) {
        from_subnet = parameter_text(world, from, MACHINE_ZONE);
        to_subnet = parameter_text(world, to, MACHINE_ZONE);
    }
    return strcmp(from_subnet, to_subnet) == 0;
}

/* A cut between machines that name no subnet models a firewall, which lets ARP through. */
bool neighbour_would_be_silent(const struct world *world, uint32_t from, uint32_t to, bool cut)
{
    bool powered_off = !component_at(world, to)->up;
    bool has_subnet;
    return (powered_off || cut) && same_subnet(world, from, to, &has_subnet) &&
           (powered_off || has_subnet);
}

bool neighbour_is_silent(const struct world *world, uint32_t index, uint32_t reverse)
{
    const struct way *path = way_at(world, index);
    return neighbour_would_be_silent(world, path->from, path->to,
                                     path->cut != 0 || way_at(world, reverse)->cut != 0);
}

/* Like Linux's neigh_rand_reach_time, returns 0.5 to 1.5 times the base, so that machines do not
 * all probe at once. */
static uint64_t reachable_ns(const struct world *world, uint32_t machine)
{
    struct stream stream = stream_of(world->seed, component_at(world, machine)->name, "neighbour");
    return REACHABLE_NS / 2 + stream_below(&stream, REACHABLE_NS);
}

uint64_t neighbour_sent(struct world *world, uint32_t index, uint32_t reverse)
{
    struct way *path = way_at(world, index);
    uint64_t confirmed_ns = way_at(world, reverse)->came_ns;
    if (!neighbour_is_silent(world, index, reverse))
        return 0;
    if (path->neighbour != NEIGHBOUR_REACHABLE && confirmed_ns > path->asked_ns)
        path->neighbour = NEIGHBOUR_REACHABLE;
    uint64_t probing_ns = world->now_ns - path->asked_ns;
    if (path->neighbour == NEIGHBOUR_REACHABLE && confirmed_ns != 0) {
        if (world->now_ns - confirmed_ns < reachable_ns(world, path->from))
            return 0;
        path->neighbour = NEIGHBOUR_PROBING;
        path->asked_ns = world->now_ns;
        return 0;
    }
    if (path->neighbour == NEIGHBOUR_PROBING && probing_ns < DELAY_FIRST_PROBE_NS + PROBE_NS)
        return 0;
    if (path->neighbour != NEIGHBOUR_INCOMPLETE || probing_ns >= ARP_RESOLVE_NS) {
        path->neighbour = NEIGHBOUR_INCOMPLETE;
        path->asked_ns = world->now_ns;
    }
    return path->asked_ns + ARP_RESOLVE_NS;
}

void neighbour_forget(struct world *world, uint32_t machine)
{
    for (uint32_t i = 1; i < world->links.count; i++) {
        struct way *path = way_at(world, i);
        if (path->from == machine)
            path->neighbour = NEIGHBOUR_REACHABLE;
        if (path->to == machine)
            path->came_ns = 0;
    }
}
