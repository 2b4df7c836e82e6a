/*
 * The floating-point arithmetic of INCRBYFLOAT and HINCRBYFLOAT. It uses only integers, but matches
 * to the last digit the long double results of Redis on x86-64.
 */
#ifndef SIM_REDIS_OBJECT_DECIMAL_H
#define SIM_REDIS_OBJECT_DECIMAL_H

#include "sim/engine/text.h"
#include "sim/net/redis_string.h"

struct decimal {
    uint64_t mantissa; /* The highest bit is set, unless the number is 0. */
    int32_t exponent;  /* The value is mantissa * 2^exponent. */
    bool negative;
    bool infinite;
};

/* The text size of the largest number, including its NUL. */
#define DECIMAL_BYTES 5120u

/* Returns false where Redis replies "ERR value is not a valid float". */
bool decimal_parse(struct string input, struct decimal *number);
/* NaN is also returned as infinite, because both give "ERR increment would produce NaN or
 * Infinity". */
struct decimal decimal_sum(struct decimal left, struct decimal right);
/* Returns -1, 0 or 1, as Redis compares the weights of SORT. */
int decimal_compare(struct decimal a, struct decimal b);
/* Writes up to 17 decimal places without trailing zeros, for example 3.1. */
void decimal_write(struct text *text, struct decimal number);

#endif
