/*
 * Implements concurrency_limit=gradient2. Each response adjusts the limit by comparing its latency
 * with the long-term average.
 */
#include "sim/server/http/admission.h"

#define ONE          1000000ull
#define LEAST        (20 * ONE)
#define MOST         (200 * ONE)
#define HEADROOM     (4 * ONE)
#define PLAIN        10u  /* Samples that use a simple average. */
#define WINDOW       600u /* Samples in the exponential average. */
#define TOOK_MOST_NS (3600 * SECOND_NS)

void gradient_begin(struct gradient *gradient)
{
    *gradient = (struct gradient){.limit = LEAST};
}

uint64_t gradient_limit(const struct gradient *gradient)
{
    return gradient->limit / ONE;
}

static uint64_t within(uint64_t value, uint64_t least, uint64_t most)
{
    return value < least ? least : value > most ? most : value;
}

static uint64_t usual_with(struct gradient *g, uint64_t took_ns)
{
    if (g->samples >= PLAIN)
        return (g->usual_ns * (WINDOW - 1) + 2 * took_ns + WINDOW / 2) / (WINDOW + 1);
    g->sum_ns += took_ns;
    return g->sum_ns / ++g->samples;
}

void gradient_sample(struct gradient *gradient, uint64_t took_ns, uint64_t in_flight)
{
    took_ns = within(took_ns, 1, TOOK_MOST_NS);
    uint64_t usual_ns = usual_with(gradient, took_ns), limit = gradient->limit;
    gradient->usual_ns = usual_ns;
    if (usual_ns > 2 * took_ns) { /* After an overload, the average decays faster. */
        gradient->usual_ns = usual_ns * 95 / 100;
        gradient->samples = PLAIN;
    }
    if (2 * in_flight * ONE < limit)
        return;
    uint64_t slope = within(usual_ns * (3 * ONE / 2) / took_ns, ONE / 2, ONE);
    uint64_t wanted = limit * slope / ONE + HEADROOM;
    gradient->limit = within((4 * limit + wanted) / 5, LEAST, MOST);
}
