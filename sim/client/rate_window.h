/* How often something happened in the last ten whole tenths of a second, without any event. */
#ifndef SIM_CLIENT_RATE_WINDOW_H
#define SIM_CLIENT_RATE_WINDOW_H

#include "sim/engine/world.h"

#define TENTH_NS    (SECOND_NS / 10)
#define TENTHS_KEPT 11u /* ten, and the one that is not over */

struct tenths {
    uint64_t newest;
    uint64_t counts[TENTHS_KEPT];
};

static inline void tenths_add(struct tenths *tenths, uint64_t now_ns, uint64_t count)
{
    uint64_t now = now_ns / TENTH_NS;
    for (uint64_t i = 0; i < now - tenths->newest && i < TENTHS_KEPT; i++)
        tenths->counts[(now - i) % TENTHS_KEPT] = 0;
    tenths->newest = now;
    tenths->counts[now % TENTHS_KEPT] += count;
}

static inline uint64_t tenths_sum(const struct tenths *tenths, uint64_t now_ns)
{
    uint64_t now = now_ns / TENTH_NS, sum = 0;
    for (uint64_t i = 1; i < TENTHS_KEPT && i <= now; i++)
        sum += now - i <= tenths->newest ? tenths->counts[(now - i) % TENTHS_KEPT] : 0;
    return sum;
}

#endif
