/* Counts occurrences over the last ten complete 100 ms buckets, without using timer events. */
#ifndef SIM_CLIENT_RATE_WINDOW_H
#define SIM_CLIENT_RATE_WINDOW_H

#include "sim/engine/world.h"

#define TENTH_NS         (SECOND_NS / 10)
#define RATE_WINDOW_KEPT 11u /* ten complete buckets and the current one */

struct rate_window {
    uint64_t newest;
    uint64_t counts[RATE_WINDOW_KEPT];
};

static inline void rate_window_add(struct rate_window *window, uint64_t now_ns, uint64_t count)
{
    uint64_t now = now_ns / TENTH_NS;
    for (uint64_t i = 0; i < now - window->newest && i < RATE_WINDOW_KEPT; i++)
        window->counts[(now - i) % RATE_WINDOW_KEPT] = 0;
    window->newest = now;
    window->counts[now % RATE_WINDOW_KEPT] += count;
}

static inline uint64_t rate_window_sum(const struct rate_window *window, uint64_t now_ns)
{
    uint64_t now = now_ns / TENTH_NS, sum = 0;
    for (uint64_t i = 1; i < RATE_WINDOW_KEPT && i <= now; i++)
        sum += now - i <= window->newest ? window->counts[(now - i) % RATE_WINDOW_KEPT] : 0;
    return sum;
}

#endif
