/*
 * Memory and disk alarms. While either resource is low, the broker stops reading from publishers.
 *
 * vm_memory_monitor checks every second. rabbit_disk_monitor checks more often as free space
 * approaches the limit, at intervals between 100 ms and 10 s. A new limit is checked as soon as it
 * is set (rabbit.alarm.1).
 */
#include "sim/machine/machine.h"
#include "sim/rabbitmq/broker.h"

#define MEMORY_CHECK_INTERVAL_NS SECOND_NS /* DEFAULT_MEMORY_CHECK_INTERVAL */
#define DISK_CHECK_MAX_NS        (10 * SECOND_NS)
#define DISK_CHECK_MIN_NS        (100 * MS_NS)
#define FAST_RATE                250000u /* The assumed fill rate, in bytes per millisecond. */

static void alarm_set(struct world *world, uint32_t id, enum alarm alarm, bool on)
{
    struct broker *b = broker_of(world, id);
    uint32_t previous = b->alarms;
    b->alarms = on ? previous | (uint32_t)alarm : previous & ~(uint32_t)alarm;
    if (b->alarms == previous)
        return;
    component_log(
        world, id,
        alarm == ALARM_MEMORY
            ? (on ? "memory resource limit alarm set" : "memory resource limit alarm cleared")
            : (on ? "disk resource limit alarm set" : "disk resource limit alarm cleared"));
    if ((previous == 0) == (b->alarms == 0))
        return;
    trace(world, id, on ? TRACE_ALARM : TRACE_ALARM_ENDED, 0, 0);
    channels_block(world, id, on);
}

static void check_memory_alarm(struct world *world, uint32_t id)
{
    uint64_t ram = parameter_get(world, component_at(world, id)->machine, MACHINE_RAM);
    uint64_t limit = ram / FACTOR_ONE * parameter_get(world, id, BROKER_WATERMARK);
    alarm_set(world, id, ALARM_MEMORY, broker_of(world, id)->memory > limit);
}

void alarm_poll_memory(struct world *world, uint32_t id)
{
    const struct payload generation = life_of(world, id);
    check_memory_alarm(world, id);
    world_after(world, MEMORY_CHECK_INTERVAL_NS, id, BROKER_EVENT_MEMORY, &generation);
}

static uint64_t disk_check_interval_ns(uint64_t free_bytes, uint64_t limit)
{
    uint64_t ideal_ns =
        free_bytes <= limit ? DISK_CHECK_MAX_NS : 2 * (free_bytes - limit) / FAST_RATE * MS_NS;
    return ideal_ns < DISK_CHECK_MIN_NS   ? DISK_CHECK_MIN_NS
           : ideal_ns > DISK_CHECK_MAX_NS ? DISK_CHECK_MAX_NS
                                          : ideal_ns;
}

/* Checks the free disk space, and returns the delay until the next check. */
static uint64_t check_disk_alarm(struct world *world, uint32_t id)
{
    uint32_t machine = component_at(world, id)->machine;
    const struct machine_state *state = component_state(world, machine);
    uint64_t size = parameter_get(world, machine, MACHINE_DISK_SIZE);
    uint64_t free_bytes = size > state->disk_used ? size - state->disk_used : 0;
    uint64_t limit = parameter_get(world, id, BROKER_DISK_FREE_LIMIT);
    alarm_set(world, id, ALARM_DISK, free_bytes < limit);
    return disk_check_interval_ns(free_bytes, limit);
}

void alarm_poll_disk(struct world *world, uint32_t id)
{
    const struct payload generation = life_of(world, id);
    world_after(world, check_disk_alarm(world, id), id, BROKER_EVENT_DISK, &generation);
}

void alarm_on_limit_changed(struct world *world, uint32_t id, unsigned parameter)
{
    if (parameter == BROKER_WATERMARK)
        check_memory_alarm(world, id);
    else if (parameter == BROKER_DISK_FREE_LIMIT)
        check_disk_alarm(world, id);
}

void alarm_start(struct world *world, uint32_t id)
{
    broker_of(world, id)->alarms = 0;
    alarm_poll_memory(world, id);
    alarm_poll_disk(world, id);
}
