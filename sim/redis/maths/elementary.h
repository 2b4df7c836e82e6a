/*
 * Replacements for math.h functions that use only + - * /, so that every build produces the same
 * bits. They compute with about 70 bits and round once, so the result is nearly always the nearest
 * double, as glibc's is.
 */
#ifndef SIM_REDIS_MATHS_ELEMENTARY_H
#define SIM_REDIS_MATHS_ELEMENTARY_H

#include <stdint.h>
#include <string.h>

/* Outside this folder, a double is passed as its bit pattern, as scores are. */
static inline double double_of_bits(uint64_t bits)
{
    double number;
    memcpy(&number, &bits, sizeof number);
    return number;
}
static inline uint64_t bits_of_double(double number)
{
    uint64_t bits;
    memcpy(&bits, &number, sizeof bits);
    return bits;
}

double square_root(double x); /* x >= 0 */
double sine(double x);        /* |x| < 1000 */
double cosine(double x);
double arc_sine(double x); /* x >= 0. Values above 1 are treated as 1. */

#endif
