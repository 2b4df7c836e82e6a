/*
 * Computes a process's CPU usage from the time that cpu.c has accounted plus its work in progress.
 * It also updates the machine's load averages.
 */
#include "sim/machine/cpu_use.h"

#include "sim/machine/inside.h"

void load_reach(struct load_average *load, uint64_t tick)
{
    static const uint64_t decay[3] = {1884, 2014, 2037}; /* decay factors, out of 2048 */
    for (; load->tick < tick; load->tick++) {
        uint64_t change = 0;
        for (unsigned i = 0; i < 3; i++) {
            const uint64_t target = load->active * 2048, old = load->average[i];
            const uint64_t sum = old * decay[i] + target * (2048 - decay[i]);
            load->average[i] = (sum + (target >= old ? 2047 : 0)) / 2048;
            change |= load->average[i] ^ old;
        }
        if (change == 0)
            load->tick = tick - 1; /* The averages have converged, so skip ahead. */
    }
}

struct load_average machine_load(const struct world *world, uint32_t machine)
{
    struct load_average load = machine_at(world, machine)->cpu.load;

    load_reach(&load, world->now_ns / LOAD_NS);
    return load;
}

/* Returns the part of `ns`, the CPU time since this work started running, that falls in the last
 * full second. */
static uint64_t cpu_in_last_second(const struct world *world, const struct work *work, uint64_t ns)
{
    const uint64_t end_ns = world->now_ns / SECOND_NS * SECOND_NS;

    if (work->since_ns >= end_ns)
        return 0;
    const uint64_t ran_ns = end_ns - work->since_ns;
    return scale(ns, ran_ns < SECOND_NS ? ran_ns : SECOND_NS, world->now_ns - work->since_ns);
}

void process_got_across(struct world *world, const struct work *work, uint64_t ns)
{
    struct component *process = component_at(world, work->component);
    const uint64_t second = world->now_ns / SECOND_NS, begin_ns = second * SECOND_NS;

    if (process->cpu_second != second) {
        process->cpu_before_ns = process->cpu_second + 1 == second ? process->cpu_now_ns : 0;
        process->cpu_now_ns = 0;
        process->cpu_second = second;
    }
    process->cpu_ns += ns;
    if (work->since_ns < begin_ns) {
        process->cpu_before_ns += cpu_in_last_second(world, work, ns);
        ns = scale(ns, world->now_ns - begin_ns, world->now_ns - work->since_ns);
    }
    process->cpu_now_ns += ns;
}

uint64_t process_cpu(const struct world *world, uint32_t id)
{
    const struct component *process = component_at(world, id);
    if (process->machine == 0)
        return 0;
    const struct cpu *cpu = &machine_at(world, process->machine)->cpu;
    const uint64_t second = world->now_ns / SECOND_NS;
    uint64_t used_ns = process->cpu_second == second       ? process->cpu_before_ns
                       : process->cpu_second + 1 == second ? process->cpu_now_ns
                                                           : 0;

    for (uint32_t work_id = cpu->running.first; work_id != 0;
         work_id = work_at(world, work_id)->next) {
        const struct work *work = work_at(world, work_id);

        if (work->component == id)
            used_ns += cpu_in_last_second(world, work, work_got_ns(world, cpu, work));
    }
    const uint64_t unit_ns = SECOND_NS / SHARE_ALL;
    return (used_ns + unit_ns / 2) / unit_ns;
}

uint64_t process_cpu_time_ns(const struct world *world, uint32_t id)
{
    const struct component *process = component_at(world, id);
    const struct cpu *cpu = &machine_at(world, process->machine)->cpu;
    uint64_t used_ns = process->cpu_ns - process->earlier_cpu_ms * MS_NS;

    for (uint32_t work = cpu->running.first; work != 0; work = work_at(world, work)->next)
        if (work_at(world, work)->component == id)
            used_ns += work_got_ns(world, cpu, work_at(world, work));
    return used_ns;
}

/* A slower CPU stretches the cost, so the progress is converted back as a fraction. */
static uint64_t work_done_ns(const struct world *world, const struct cpu *cpu,
                             const struct work *work)
{
    const uint64_t cost_ns = cpu_charged_ns(&work->payload);
    const uint64_t whole_ns = cpu_time_ns(world, work->component, cost_ns);
    uint64_t left_ns = work->left_ns;

    if (work->list == WORK_RUNNING)
        left_ns -= work_got_ns(world, cpu, work);
    if (left_ns >= whole_ns)
        return 0;
    return scale(cost_ns, (whole_ns - left_ns) * SHARE_ALL / whole_ns, SHARE_ALL);
}

void process_visit_work(const struct world *world, uint32_t id, cpu_work_visitor *visit, void *user)
{
    const struct cpu *cpu = &machine_at(world, component_at(world, id)->machine)->cpu;
    const uint32_t firsts[] = {cpu->running.first, cpu->ready.first, cpu->throttled.first,
                               cpu->stopped.first};

    for (size_t i = 0; i < sizeof firsts / sizeof *firsts; i++) {
        for (uint32_t next = firsts[i]; next != 0; next = work_at(world, next)->next) {
            const struct work *work = work_at(world, next);
            if (work->component == id)
                visit(user, &(struct cpu_work_progress){(uint8_t)work->what, work->payload,
                                                        work_done_ns(world, cpu, work),
                                                        work->list != WORK_STOPPED});
        }
    }
}

static bool work_list_has_process(const struct world *world, const struct row_list *list,
                                  uint32_t id)
{
    for (uint32_t work_id = list->first; work_id != 0; work_id = work_at(world, work_id)->next)
        if (work_at(world, work_id)->component == id)
            return true;
    return false;
}

bool process_is_runnable(const struct world *world, uint32_t id)
{
    const struct cpu *cpu = &machine_at(world, component_at(world, id)->machine)->cpu;

    return work_list_has_process(world, &cpu->running, id) ||
           work_list_has_process(world, &cpu->ready, id) ||
           work_list_has_process(world, &cpu->throttled, id);
}

bool process_read_cpu(struct world *world, uint32_t id, struct value *value)
{
    value->number = component_at(world, id)->up ? (int64_t)process_cpu(world, id) : 0;
    return world->now_ns >= SECOND_NS;
}
