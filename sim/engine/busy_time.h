/*
 * Accumulates the total time for which a pool's units have been in use, so that a reader can
 * compute the mean utilization.
 */
#ifndef SIM_ENGINE_BUSY_TIME_H
#define SIM_ENGINE_BUSY_TIME_H

#include <stdint.h>

/* A zeroed struct represents an idle pool. The arithmetic wraps on purpose. */
struct busy_time {
    uint64_t in_use;
    uint64_t offset_ns; /* the sum of all release times minus that of all acquisition times */
};

static inline void busy_time_set(struct busy_time *busy, uint64_t now_ns, uint64_t in_use)
{
    busy->offset_ns += (busy->in_use - in_use) * now_ns;
    busy->in_use = in_use;
}

static inline void busy_time_add(struct busy_time *busy, uint64_t now_ns, int units)
{
    busy_time_set(busy, now_ns, busy->in_use + (uint64_t)units);
}

static inline uint64_t busy_time_ns(const struct busy_time *busy, uint64_t now_ns)
{
    return busy->offset_ns + busy->in_use * now_ns;
}

#endif
