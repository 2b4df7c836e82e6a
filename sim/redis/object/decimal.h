/*
 * Numbers with decimals as INCRBYFLOAT and HINCRBYFLOAT add them: to the last digit what Redis says
 * on x86-64, where it computes in a long double, in whole numbers alone.
 */
#ifndef SIM_REDIS_OBJECT_DECIMAL_H
#define SIM_REDIS_OBJECT_DECIMAL_H

#include "sim/engine/text.h"
#include "sim/net/redis_string.h"

struct decimal {
    uint64_t mantissa; /* its highest bit is set; 0: the number is 0 */
    int32_t exponent;  /* the number is mantissa * 2^exponent */
    bool negative;
    bool infinite;
};

/* What text of the largest number takes, with its NUL. */
#define DECIMAL_BYTES 5120u

/* False: "ERR value is not a valid float". */
bool decimal_read(struct string word, struct decimal *number);
/* Infinite also when it is no number: "ERR increment would produce NaN or Infinity". */
struct decimal decimal_sum(struct decimal one, struct decimal other);
/* -1, 0 or 1, as Redis compares the weights of SORT. */
int decimal_compare(struct decimal one, struct decimal other);
/* 17 decimals without zeros at their end: 3.1. */
void decimal_write(struct text *text, struct decimal number);

#endif
