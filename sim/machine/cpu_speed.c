/*
 * Scales CPU work by the speed of a machine's cores. Components state their costs for a core at
 * 100% speed, while the run queue (cpu.c) and its accounting use this machine's actual CPU time.
 */
#include "sim/machine/inside.h"

#define CPU_TIME_MAX_NS (UINT64_C(1) << 60) /* 36 years, so that sums do not overflow */

/* Converts a duration at speed `from` to the duration at speed `to`. It rounds up, so that no
 * work becomes free. */
static uint64_t rescale_duration(uint64_t ns, uint64_t from, uint64_t to)
{
    if (ns <= UINT32_MAX)
        return (ns * from + to - 1) / to;
    if (ns / to > CPU_TIME_MAX_NS / from)
        return CPU_TIME_MAX_NS;
    return scale(ns, from, to) + (ns % to * from % to != 0);
}

static uint32_t speed_of(const struct world *world, uint32_t component)
{
    return machine_at(world, component_at(world, component)->machine)->cpu.speed;
}

uint64_t cpu_time_ns(const struct world *world, uint32_t component, uint64_t cost_ns)
{
    const uint32_t speed = speed_of(world, component);

    return speed == SHARE_ALL ? cost_ns : rescale_duration(cost_ns, SHARE_ALL, speed);
}

uint64_t cpu_cost_ns(const struct world *world, uint32_t component, uint64_t time_ns)
{
    return rescale_duration(time_ns, speed_of(world, component), SHARE_ALL);
}

void cpu_set_speed(struct world *world, uint32_t machine, uint32_t speed)
{
    struct cpu *cpu = &machine_at(world, machine)->cpu;
    const uint32_t list_heads[] = {cpu->running.first, cpu->ready.first, cpu->throttled.first,
                                   cpu->stopped.first};

    cpu_account(world, cpu);
    for (size_t i = 0; i < sizeof list_heads / sizeof *list_heads; i++)
        for (uint32_t id = list_heads[i]; id != 0; id = work_at(world, id)->next)
            work_at(world, id)->left_ns =
                rescale_duration(work_at(world, id)->left_ns, cpu->speed, speed);
    cpu->speed = speed;
    cpu_schedule(world, machine);
}
