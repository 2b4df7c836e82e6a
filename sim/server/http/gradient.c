/*
 * Implements concurrency_limit=gradient2. Each response adjusts the limit by comparing its latency
 * with the long-term average.
 */
#include "sim/server/http/admission.h"

#define ONE                     1000000ull
#define GRADIENT_LIMIT_MIN      (20 * ONE)
#define GRADIENT_LIMIT_MAX      (200 * ONE)
#define HEADROOM                (4 * ONE)
#define GRADIENT_WARMUP_SAMPLES 10u  /* Samples that use a simple average. */
#define WINDOW                  600u /* Samples in the exponential average. */
#define GRADIENT_SAMPLE_MAX_NS  (3600 * SECOND_NS)

void gradient_begin(struct gradient *gradient)
{
    *gradient = (struct gradient){.limit = GRADIENT_LIMIT_MIN};
}

uint64_t gradient_limit(const struct gradient *gradient)
{
    return gradient->limit / ONE;
}

static uint64_t gradient_clamp(uint64_t value, uint64_t low, uint64_t high)
{
    return value < low ? low : value > high ? high : value;
}

static uint64_t gradient_update_average(struct gradient *g, uint64_t latency_ns)
{
    if (g->samples >= GRADIENT_WARMUP_SAMPLES)
        return (g->usual_ns * (WINDOW - 1) + 2 * latency_ns + WINDOW / 2) / (WINDOW + 1);
    g->sum_ns += latency_ns;
    return g->sum_ns / ++g->samples;
}

void gradient_sample(struct gradient *gradient, uint64_t latency_ns, uint64_t in_flight)
{
    latency_ns = gradient_clamp(latency_ns, 1, GRADIENT_SAMPLE_MAX_NS);
    uint64_t usual_ns = gradient_update_average(gradient, latency_ns), limit = gradient->limit;
    gradient->usual_ns = usual_ns;
    if (usual_ns > 2 * latency_ns) { /* After an overload, the average decays faster. */
        gradient->usual_ns = usual_ns * 95 / 100;
        gradient->samples = GRADIENT_WARMUP_SAMPLES;
    }
    if (2 * in_flight * ONE < limit)
        return;
    uint64_t slope = gradient_clamp(usual_ns * (3 * ONE / 2) / latency_ns, ONE / 2, ONE);
    uint64_t wanted = limit * slope / ONE + HEADROOM;
    gradient->limit =
        gradient_clamp((4 * limit + wanted) / 5, GRADIENT_LIMIT_MIN, GRADIENT_LIMIT_MAX);
}
