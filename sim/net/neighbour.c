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

#define ARP_RESOLVE_NS (3 * SECOND_NS)     /* mcast_solicit times retrans_time_ms */
#define SUSPECT_NS     (5 * SECOND_NS)     /* delay_first_probe_time */
#define PROBE_NS       (3 * SECOND_NS)     /* ucast_solicit times retrans_time_ms */
#define REACHABLE_NS   (30ull * SECOND_NS) /* base_reachable_time_ms */

/* The values of `neighbour` in struct way. */
enum neighbour_state {
    NEIGHBOUR_REACHABLE, /* Confirmed or never contacted, depending on came_ns of the reverse path.
                          */
    NEIGHBOUR_PROBING,   /* DELAY and PROBE: packets are sent while it is probed. */
    NEIGHBOUR_INCOMPLETE /* INCOMPLETE: packets wait. */
};

/* If neither machine names a subnet, machines of one zone share one. */
static bool same_subnet(const struct world *world, uint32_t from, uint32_t to, bool *named)
{
    const char *here = parameter_text(world, from, MACHINE_SUBNET);
    const char *there = parameter_text(world, to, MACHINE_SUBNET);
    *named = here[0] != 0 || there[0] != 0;
    if (!*named) {
        here = parameter_text(world, from, MACHINE_ZONE);
        there = parameter_text(world, to, MACHINE_ZONE);
    }
    return strcmp(here, there) == 0;
}

/* A cut between machines that name no subnet models a firewall, which lets ARP through. */
bool neighbour_would_be_silent(const struct world *world, uint32_t from, uint32_t to, bool cut)
{
    bool powered_off = !component_at(world, to)->up;
    bool named;
    return (powered_off || cut) && same_subnet(world, from, to, &named) && (powered_off || named);
}

bool neighbour_is_silent(const struct world *world, uint32_t index, uint32_t back)
{
    const struct way *way = way_at(world, index);
    return neighbour_would_be_silent(world, way->from, way->to,
                                     way->cut != 0 || way_at(world, back)->cut != 0);
}

/* Like Linux's neigh_rand_reach_time, returns 0.5 to 1.5 times the base, so that machines do not
 * all probe at once. */
static uint64_t reachable_ns(const struct world *world, uint32_t machine)
{
    struct stream stream = stream_of(world->seed, component_at(world, machine)->name, "neighbour");
    return REACHABLE_NS / 2 + stream_below(&stream, REACHABLE_NS);
}

uint64_t neighbour_sent(struct world *world, uint32_t index, uint32_t back)
{
    struct way *way = way_at(world, index);
    uint64_t confirmed_ns = way_at(world, back)->came_ns;
    if (!neighbour_is_silent(world, index, back))
        return 0;
    if (way->neighbour != NEIGHBOUR_REACHABLE && confirmed_ns > way->asked_ns)
        way->neighbour = NEIGHBOUR_REACHABLE;
    uint64_t probing_ns = world->now_ns - way->asked_ns;
    if (way->neighbour == NEIGHBOUR_REACHABLE && confirmed_ns != 0) {
        if (world->now_ns - confirmed_ns < reachable_ns(world, way->from))
            return 0;
        way->neighbour = NEIGHBOUR_PROBING;
        way->asked_ns = world->now_ns;
        return 0;
    }
    if (way->neighbour == NEIGHBOUR_PROBING && probing_ns < SUSPECT_NS + PROBE_NS)
        return 0;
    if (way->neighbour != NEIGHBOUR_INCOMPLETE || probing_ns >= ARP_RESOLVE_NS) {
        way->neighbour = NEIGHBOUR_INCOMPLETE;
        way->asked_ns = world->now_ns;
    }
    return way->asked_ns + ARP_RESOLVE_NS;
}

void neighbour_forget(struct world *world, uint32_t machine)
{
    for (uint32_t i = 1; i < world->links.count; i++) {
        struct way *way = way_at(world, i);
        if (way->from == machine)
            way->neighbour = NEIGHBOUR_REACHABLE;
        if (way->to == machine)
            way->came_ns = 0;
    }
}
