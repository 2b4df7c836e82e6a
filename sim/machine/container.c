/*
 * Enforces a container's settings: CFS bandwidth control and ephemeral storage.  The memory limit
 * is enforced in memory.c.
 *
 * All threads of a process draw on one quota per period (Documentation/scheduler/sched-bwc.rst).
 * Linux hands the quota to the cores in slices of 5 ms, which is not modeled.
 */
#include "sim/machine/inside.h"

#define PERIOD_NS (100 * MS_NS)

/* Returns the process's total CPU time up to now, and counts the cores that it is running on. */
static uint64_t cpu_total_ns(const struct world *world, uint32_t id, uint32_t *cores)
{
    const struct component *process = component_at(world, id);
    const struct cpu *cpu = &machine_at(world, process->machine)->cpu;
    uint64_t total_ns = process->cpu_ns;

    *cores = 0;
    for (uint32_t work_id = cpu->running.first; work_id != 0;
         work_id = work_at(world, work_id)->next) {
        if (work_at(world, work_id)->component == id) {
            total_ns += work_got_ns(world, cpu, work_at(world, work_id));
            ++*cores;
        }
    }
    return total_ns;
}

/* Returns the unused quota, which is refilled first if a new period has begun. */
static uint64_t quota_left_ns(struct world *world, uint32_t id, uint32_t *cores)
{
    struct container_state *container = &component_at(world, id)->container;
    const uint64_t total_ns = cpu_total_ns(world, id, cores);

    if (world->now_ns >= container->period_end_ns) {
        const uint64_t elapsed_ns = (world->now_ns - container->period_end_ns) % PERIOD_NS;
        container->period_end_ns = world->now_ns - elapsed_ns + PERIOD_NS;
        container->period_cpu_ns = total_ns;
    }
    assert(total_ns >= container->period_cpu_ns);
    const uint64_t used_ns = total_ns - container->period_cpu_ns;
    return used_ns < container->quota_ns ? container->quota_ns - used_ns : 0;
}

/* The timer is set to the earliest time at which the quota can run out.  If work ends or slows down
 * before then, the timer fires early and is set again. */
void quota_schedule(struct world *world, uint32_t id)
{
    struct component *process = component_at(world, id);
    struct container_state *container = &process->container;
    uint32_t cores;

    if (container->quota_ns == 0)
        return;
    const uint64_t left_ns = quota_left_ns(world, id, &cores);
    uint64_t delay_ns = container->period_end_ns - world->now_ns;
    assert(!container->throttled || cores == 0);
    if (cores != 0 && left_ns / cores < delay_ns)
        delay_ns = (left_ns + cores - 1) / cores;
    world_cancel_timer(world, &container->timer);
    if (cores != 0 || container->throttled)
        container->timer = world_after(world, delay_ns, process->machine, MACHINE_QUOTA_DUE,
                                       &(struct payload){.u32 = {id}});
}

void quota_due(struct world *world, uint32_t id)
{
    uint32_t cores;

    component_at(world, id)->container.timer = 0;
    cpu_throttle(world, id, quota_left_ns(world, id, &cores) == 0);
    quota_schedule(world, id);
}

/* Grants a full quota.  Each container's periods have their own phase, so that containers on one
 * host are not all released at the same instant. */
static void quota_reset(struct world *world, uint32_t id, uint64_t quota_ns)
{
    struct component *process = component_at(world, id);
    struct container_state *container = &process->container;
    uint32_t cores;

    if (quota_ns == 0 && container->quota_ns == 0)
        return;
    struct stream stream = stream_of(world->seed, process->name, "cpu period");
    const uint64_t phase_ns = stream_next(&stream) % PERIOD_NS;
    machine_at(world, process->machine)->cpu.flags |= CPU_LIMITED;
    world_cancel_timer(world, &container->timer);
    container->quota_ns = quota_ns;
    container->period_end_ns = world->now_ns + PERIOD_NS - (world->now_ns + phase_ns) % PERIOD_NS;
    container->period_cpu_ns = cpu_total_ns(world, id, &cores);
    cpu_throttle(world, id, false);
    quota_schedule(world, id);
}

void container_wipe(struct world *world, uint32_t id)
{
    struct component *process = component_at(world, id);
    uint32_t next;

    if (!process->container.wipe_pending)
        return;
    process->container.wipe_pending = false;
    process->container.wiped_ns = world->now_ns;
    cpu_cancel_all(world, id);
    disk_forget(world, id);
    if (component_kind(world, id)->release_files)
        component_kind(world, id)->release_files(world, id);
    for (uint32_t file = file_next(world, process->machine, 0); file != 0; file = next) {
        next = file_next(world, process->machine, file);
        if (file_at(world, file)->owner == id)
            file_remove(world, file);
    }
}

/* An exiting process still uses its files while it cleans up, so they are deleted by an event at
 * the same instant, or by a start or a removal that comes before that event. */
void container_changed(struct world *world, uint32_t id, enum container_change change)
{
    struct component *process = component_at(world, id);
    struct container_state *container = &process->container;
    const uint64_t quota_ns = container_setting(world, id, CONTAINER_CPU) * PERIOD_NS / FACTOR_ONE;

    if (change == CONTAINER_EXITED) {
        if (!process->up || !container->ephemeral)
            return;
        container->wipe_pending = true;
        world_after(world, 0, process->machine, MACHINE_WIPE_DUE, &(struct payload){.u32 = {id}});
        return;
    }
    container_wipe(world, id);
    if (change == CONTAINER_REMOVED) {
        quota_reset(world, id, 0);
        return;
    }
    if (change == CONTAINER_STARTING || quota_ns != container->quota_ns)
        quota_reset(world, id, quota_ns);
    container->ephemeral = container_setting(world, id, CONTAINER_STORAGE) != 0;
    container->memory_limit = container_setting(world, id, CONTAINER_MEMORY);
    if (change == CONTAINER_SET)
        memory_check_limit(world, id);
}
