/* Reports the CPU usage of one process, as top(1) shows it. */
#ifndef SIM_MACHINE_CPU_USE_H
#define SIM_MACHINE_CPU_USE_H

#include "sim/machine/machine.h"

#define CORE_FULL (95 * PERCENT_ONE) /* the usage at which one core counts as saturated */

/* Returns the usage in the last full second, including child processes, in thousandths of a
 * percent of one core. */
uint64_t process_cpu(const struct world *world, uint32_t id);
/* Returns whether the process is running on a core or waiting for one. */
bool process_is_runnable(const struct world *world, uint32_t id);
/* Returns the CPU time of the running or last process, without that of its predecessors. */
uint64_t process_cpu_time_ns(const struct world *world, uint32_t id);

/* Like cpu_run, but the payload's last field carries the cost, so that the component can charge it
 * to one of its threads. */
static inline uint32_t cpu_run_charged(struct world *world, uint32_t id, uint64_t cost_ns,
                                       uint8_t what, struct payload payload)
{
    payload.u64[3] = cost_ns;
    return cpu_run(world, id, cost_ns, what, &payload);
}
static inline uint64_t cpu_charged_ns(const struct payload *payload)
{
    return payload->u64[3];
}

/* Work from cpu_run_charged that has not finished. */
struct cpu_work_progress {
    uint8_t what;
    struct payload payload;
    uint64_t done_ns; /* The part of its cost that is done. */
    bool is_runnable; /* It runs on a core, or waits for one. */
};
typedef void cpu_work_visitor(void *user, const struct cpu_work_progress *progress);
void process_visit_work(const struct world *world, uint32_t id, cpu_work_visitor *visit,
                        void *user);

#endif
