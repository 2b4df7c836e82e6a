/* Estimates the number of distinct elements from the registers of a HyperLogLog. */
#ifndef SIM_REDIS_MATHS_CARDINALITY_H
#define SIM_REDIS_MATHS_CARDINALITY_H

#include <stdint.h>

/* ranks[r] is the number of the 2^index_bits registers that hold r. Hashes have 64 bits. */
uint64_t cardinality_estimate(const uint32_t ranks[64], uint32_t index_bits);

#endif
