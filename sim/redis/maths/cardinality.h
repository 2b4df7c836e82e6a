/* How many different elements the registers of a HyperLogLog have seen. */
#ifndef SIM_REDIS_MATHS_CARDINALITY_H
#define SIM_REDIS_MATHS_CARDINALITY_H

#include <stdint.h>

/* ranks[r]: how many of the 2^index_bits registers hold r, for hashes of 64 bits. */
uint64_t cardinality_estimate(const uint32_t ranks[64], uint32_t index_bits);

#endif
