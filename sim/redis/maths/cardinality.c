/* Otmar Ertl's HyperLogLog estimator, which Redis 7.0 uses, with the same rounding. */
#include "sim/redis/maths/cardinality.h"
#include "sim/redis/maths/elementary.h"

#define ALPHA 0.721347520444481703680 /* 1 / (2 ln 2) */

/* Corrects for the share of registers that are 0: x + the sum of x^(2^k) 2^(k - 1). */
static double sigma(double share)
{
    double sum = share, weight = 1, previous = -1;
    while (sum != previous) {
        previous = sum;
        share *= share;
        sum += share * weight;
        weight *= 2;
    }
    return sum;
}

/* Corrects for saturated registers. `share` is the share of the other registers. */
static double tau(double share)
{
    double sum = 1 - share, weight = 1, previous = -1;
    while (share != 0 && sum != previous) {
        previous = sum;
        share = square_root(share);
        weight /= 2;
        sum -= (1 - share) * (1 - share) * weight;
    }
    return share == 0 ? 0 : sum / 3;
}

uint64_t cardinality_estimate(const uint32_t ranks[64], uint32_t index_bits)
{
    uint32_t full = 64 - index_bits + 1;
    double registers = 1u << index_bits;
    if (ranks[0] == registers)
        return 0;
    double sum = registers * tau((registers - ranks[full]) / registers);
    for (uint32_t rank = full - 1; rank > 0; rank--)
        sum = (sum + ranks[rank]) / 2;
    sum += registers * sigma(ranks[0] / registers);
    double estimate = sum == 0 ? 0x1p63 : ALPHA * registers * registers / sum;
    if (estimate >= 0x1p63)
        return 1ull << 63; /* This is what llroundl returns on x86-64. */
    uint64_t truncated = (uint64_t)estimate;
    return truncated + (estimate - (double)truncated >= 0.5);
}
