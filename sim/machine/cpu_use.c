/* The CPU of one process: what cpu.c has booked for it, and what its running work got since. */
#include "sim/machine/cpu_use.h"

#include "sim/machine/inside.h"

uint64_t got_in_last_second(const struct world *world, const struct work *work, uint64_t ns)
{
    const uint64_t end_ns = world->now_ns / SECOND_NS * SECOND_NS;

    if (work->since_ns >= end_ns)
        return 0;
    const uint64_t ran_ns = end_ns - work->since_ns;
    return scale(ns, ran_ns < SECOND_NS ? ran_ns : SECOND_NS, world->now_ns - work->since_ns);
}

uint64_t process_cpu(const struct world *world, uint32_t id)
{
    const struct component *process = component_at(world, id);
    if (process->machine == 0)
        return 0;
    const struct cpu *cpu = &machine_at(world, process->machine)->cpu;
    const uint64_t second = world->now_ns / SECOND_NS;
    uint64_t got_ns = process->cpu_second == second       ? process->cpu_before_ns
                      : process->cpu_second + 1 == second ? process->cpu_now_ns
                                                          : 0;

    for (uint32_t at = cpu->running.first; at != 0; at = work_at(world, at)->next) {
        const struct work *work = work_at(world, at);

        if (work->component == id)
            got_ns += got_in_last_second(world, work, work_got_ns(world, cpu, work));
    }
    const uint64_t unit_ns = SECOND_NS / SHARE_ALL;
    return (got_ns + unit_ns / 2) / unit_ns;
}

static bool is_in(const struct world *world, const struct row_list *list, uint32_t id)
{
    for (uint32_t at = list->first; at != 0; at = work_at(world, at)->next)
        if (work_at(world, at)->component == id)
            return true;
    return false;
}

bool process_works(const struct world *world, uint32_t id)
{
    const struct cpu *cpu = &machine_at(world, component_at(world, id)->machine)->cpu;

    return is_in(world, &cpu->running, id) || is_in(world, &cpu->ready, id);
}

bool process_read_cpu(struct world *world, uint32_t id, struct value *value)
{
    value->number = component_at(world, id)->up ? (int64_t)process_cpu(world, id) : 0;
    return world->now_ns >= SECOND_NS;
}
