/* Asking the processor early for memory that an event will need (sim/ahead.c).  Asking changes
 * nothing, and an address that holds nothing may be asked for. */
#ifndef SIM_ENGINE_ASK_H
#define SIM_ENGINE_ASK_H

#include "sim/engine/region.h"

static inline void ask_line(const void *at)
{
    __builtin_prefetch(at);
    __asm__ volatile(""); /* gcc drops calls of a function that does nothing but ask */
}

/* Of what begins on a cache line. */
static inline void ask_lines(const void *at, size_t bytes)
{
#pragma GCC unroll 16
    for (size_t i = 0; i < bytes; i += REGION_LINE_BYTES)
        ask_line((const char *)at + i);
}

/* Of what may begin anywhere. */
static inline void ask_bytes(const void *at, size_t bytes)
{
    ask_lines(at, bytes);
    ask_line((const char *)at + bytes - 1);
}

/* Where the last item of a vector ends and the next will go. */
static inline void ask_end(const struct region *region, const struct vector *vector)
{
    ask_line((const char *)vector_at(region, vector, vector->count) - 1);
}

/* The buckets that most values fall into: those just above the least (histogram.c). */
struct histogram;
void histogram_ask(const struct region *region, const struct histogram *histogram);

#endif
