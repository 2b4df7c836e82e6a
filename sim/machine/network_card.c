/*
 * Queues packets on a machine's network card and applies its bandwidth limits. See network_card.h.
 */
#include "sim/engine/minmax.h"
#include "sim/machine/inside.h"

__extension__ typedef unsigned __int128 wide;

struct nic_link_state {
    uint64_t bandwidth; /* bits per second, or UINT64_MAX for no limit */
    uint64_t baseline;  /* bits per second, or 0 for no baseline and no credit */
    /* Credit is stored as the time that the baseline rate needs to earn it, which avoids
     * rounding errors. */
    uint64_t credit_ns, max_credit_ns; /* as of free_ns */
    uint64_t free_ns;                  /* when it finishes all queued packets */
    uint64_t queue_limit;              /* maximum number of waiting packets */
    uint64_t delayed;
    struct transmit_queue waiting;
    struct meter busy;
};

static struct nic_link_state *nic_link_at(const struct world *world, uint32_t machine,
                                          enum network_card_direction direction)
{
    return (struct nic_link_state *)arena_at(&world->region,
                                             machine_at(world, machine)->card.lines) +
           direction;
}

/* Returns the time needed to transmit `bits`. */
static uint64_t nic_transmit_ns(uint64_t bits, uint64_t bandwidth)
{
    return bandwidth == UINT64_MAX ? 0 : bits * SECOND_NS / bandwidth;
}

/* --- Packets ---------------------------------------------------------------------------------- */

/* Accounts for the link being idle from free_ns to `until_ns`. */
static void nic_link_idle_until(struct nic_link_state *nic_link, uint64_t until_ns)
{
    if (until_ns <= nic_link->free_ns)
        return;
    meter_set(&nic_link->busy, nic_link->free_ns, 0);
    nic_link->credit_ns =
        min_u64(nic_link->max_credit_ns, nic_link->credit_ns + (until_ns - nic_link->free_ns));
    nic_link->free_ns = until_ns;
}

/* Returns the transmission time of a packet that arrives now. It goes at full bandwidth if there
 * is credit for all of it. *spent_ns is the credit used, less the credit earned meanwhile. */
static uint64_t nic_packet_time_ns(const struct nic_link_state *nic_link, uint64_t now_ns,
                                   uint64_t bits, uint64_t *spent_ns)
{
    uint64_t fast_ns = nic_transmit_ns(bits, nic_link->bandwidth);
    uint64_t unused_ns = now_ns > nic_link->free_ns ? now_ns - nic_link->free_ns : 0;
    *spent_ns = 0;
    if (nic_link->baseline == 0)
        return fast_ns;
    uint64_t slow_ns = nic_transmit_ns(bits, nic_link->baseline);
    if (min_u64(nic_link->max_credit_ns, nic_link->credit_ns + unused_ns) < slow_ns)
        return slow_ns;
    *spent_ns = slow_ns - fast_ns;
    return fast_ns;
}

bool network_card_enqueue(struct world *world, uint32_t machine,
                          enum network_card_direction direction, uint32_t bytes,
                          struct network_card_slot *slot)
{
    struct nic_link_state *nic_link = nic_link_at(world, machine, direction);
    uint64_t now_ns = world->now_ns, spent_ns;
    /* One packet is being transmitted while up to `queue_limit` others wait. */
    if (transmit_queue_after(world, &nic_link->waiting, now_ns) > nic_link->queue_limit) {
        nic_link->delayed++;
        machine_at(world, machine)->card.traffic[direction].dropped++;
        return false;
    }
    uint64_t transmit_ns = nic_packet_time_ns(nic_link, now_ns, (uint64_t)bytes * 8, &spent_ns);
    uint64_t from_ns =
        direction == NETWORK_CARD_OUT ? now_ns : now_ns - min_u64(now_ns, transmit_ns);
    if (nic_link->free_ns > from_ns)
        nic_link->delayed++;
    nic_link_idle_until(nic_link, from_ns);
    if (nic_link->busy.level == 0)
        meter_set(&nic_link->busy, nic_link->free_ns, SHARE_ALL);
    slot->begin_ns = nic_link->free_ns;
    slot->end_ns = nic_link->free_ns += transmit_ns;
    nic_link->credit_ns -= min_u64(nic_link->credit_ns, spent_ns);
    return transmit_queue_push(world, &nic_link->waiting, slot->end_ns);
}

uint64_t network_card_done_ns(const struct world *world, uint32_t machine)
{
    return nic_link_at(world, machine, NETWORK_CARD_IN)->free_ns;
}

/* --- Statistics ------------------------------------------------------------------------------- */

uint64_t network_card_wait_ns(const struct world *world, uint32_t machine,
                              enum network_card_direction direction)
{
    if (machine_at(world, machine)->card.lines == 0)
        return 0;
    uint64_t free_ns = nic_link_at(world, machine, direction)->free_ns;
    return free_ns > world->now_ns ? free_ns - world->now_ns : 0;
}

struct network_card_stats network_card_use(const struct world *world, uint32_t machine,
                                           enum network_card_direction direction)
{
    if (machine_at(world, machine)->card.lines == 0)
        return (struct network_card_stats){0};
    struct nic_link_state nic_link = *nic_link_at(world, machine, direction);
    nic_link_idle_until(&nic_link, world->now_ns);
    return (struct network_card_stats){
        .busy = meter_last_second(&nic_link.busy, world->now_ns),
        .credit = (uint64_t)((wide)nic_link.credit_ns * nic_link.baseline / 8 / SECOND_NS),
        .delayed = nic_link.delayed,
    };
}

/* --- Configuration ---------------------------------------------------------------------------- */

/* Remaining credit is preserved. A full bucket, such as that of a new machine, stays full. */
static void nic_link_configure(struct nic_link_state *nic_link, uint64_t now_ns,
                               const uint64_t *values)
{
    nic_link_idle_until(nic_link, now_ns);
    uint64_t old_baseline = nic_link->baseline;
    bool was_full = nic_link->credit_ns >= nic_link->max_credit_ns;
    nic_link->bandwidth = values[MACHINE_BANDWIDTH];
    nic_link->baseline = values[MACHINE_BASELINE_BANDWIDTH];
    nic_link->queue_limit = values[MACHINE_NETWORK_QUEUE];
    if (nic_link->baseline >= nic_link->bandwidth)
        nic_link->baseline = 0;
    nic_link->max_credit_ns = 0;
    if (nic_link->baseline != 0) {
        wide max_credit_ns =
            (wide)values[MACHINE_NETWORK_CREDIT] * 8 * SECOND_NS / nic_link->baseline;
        wide left_ns = (wide)nic_link->credit_ns * old_baseline / nic_link->baseline;
        nic_link->max_credit_ns =
            max_credit_ns < TIME_NEVER / 2 ? (uint64_t)max_credit_ns : TIME_NEVER / 2;
        nic_link->credit_ns = was_full || left_ns > nic_link->max_credit_ns
                                  ? nic_link->max_credit_ns
                                  : (uint64_t)left_ns;
    }
}

void network_card_changed(struct world *world, uint32_t machine)
{
    struct network_card *card = &machine_at(world, machine)->card;
    const uint64_t *values = arena_at(&world->region, component_at(world, machine)->running);
    bool has_limit =
        values[MACHINE_BANDWIDTH] != UINT64_MAX || values[MACHINE_BASELINE_BANDWIDTH] != 0;
    if (card->lines == 0 && has_limit) {
        card->lines =
            arena_take(&world->region, NETWORK_CARD_DIRECTIONS * sizeof(struct nic_link_state));
        for (unsigned i = 0; card->lines != 0 && i < NETWORK_CARD_DIRECTIONS; i++) {
            nic_link_at(world, machine, i)->free_ns = world->now_ns;
            meter_start(&nic_link_at(world, machine, i)->busy, world->now_ns);
        }
    }
    /* A card keeps its links once it has had a limit, so that queued packets stay in order. */
    for (unsigned i = 0; card->lines != 0 && i < NETWORK_CARD_DIRECTIONS; i++)
        nic_link_configure(nic_link_at(world, machine, i), world->now_ns, values);
}

void network_card_removed(struct world *world, uint32_t machine)
{
    struct network_card *card = &machine_at(world, machine)->card;
    if (card->lines == 0)
        return;
    for (unsigned i = 0; i < NETWORK_CARD_DIRECTIONS; i++)
        transmit_queue_free(world, &nic_link_at(world, machine, i)->waiting);
    arena_give(&world->region, card->lines,
               NETWORK_CARD_DIRECTIONS * sizeof(struct nic_link_state));
    card->lines = 0;
}
