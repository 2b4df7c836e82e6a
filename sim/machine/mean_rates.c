/* Extrapolates a host's disk writes and traffic from their mean rates since the last mark. */
#include "sim/machine/inside.h"

#define MEAN_RATE_HOUR_SECONDS  3600ull
#define MEAN_RATE_MONTH_SECONDS (MEAN_RATE_HOUR_SECONDS * 24 * 30)

void machine_mark_all(struct world *world)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_MACHINE)) != 0;) {
        struct machine_state *machine = machine_at(world, id);
        machine->mark = (struct machine_mark){world->now_ns, machine->disk_written,
                                              machine->card.traffic[NETWORK_CARD_IN].bytes};
    }
}

static bool mean_rate_extrapolate(uint64_t amount, uint64_t elapsed_ns, uint64_t seconds,
                                  uint64_t *total)
{
    const uint64_t elapsed_ms = elapsed_ns / MS_NS, period_ms = seconds * 1000;
    if (elapsed_ms == 0)
        return false;

    *total = scale(amount, period_ms, elapsed_ms);
    return true;
}

bool machine_written_per_hour(const struct world *world, uint32_t machine, uint64_t *bytes)
{
    const struct machine_state *state = machine_at(world, machine);
    return mean_rate_extrapolate(state->disk_written - state->mark.disk_written,
                                 world->now_ns - state->mark.time_ns, MEAN_RATE_HOUR_SECONDS,
                                 bytes);
}

bool machine_extrapolate_month(const struct world *world, uint32_t machine, uint64_t since_mark,
                               uint64_t *total)
{
    return mean_rate_extrapolate(since_mark,
                                 world->now_ns - machine_at(world, machine)->mark.time_ns,
                                 MEAN_RATE_MONTH_SECONDS, total);
}

bool machine_received_per_month(const struct world *world, uint32_t machine, uint64_t *bytes)
{
    const struct machine_state *state = machine_at(world, machine);
    return machine_extrapolate_month(
        world, machine, state->card.traffic[NETWORK_CARD_IN].bytes - state->mark.received, bytes);
}
