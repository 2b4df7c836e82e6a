/* A machine's wall clock.  Timers and timeouts are monotonic, so they do not use it. */
#include "sim/machine/machine.h"

int64_t machine_clock_ms(const struct world *world, uint32_t component, uint64_t time_ns)
{
    const uint32_t machine = component_at(world, component)->machine;
    return (int64_t)((time_ns + parameter_get(world, machine, MACHINE_CLOCK_OFFSET)) / MS_NS);
}
