/*
 * Implements concurrency_limit=gradient2. Each response adjusts the limit by comparing its
 * latency with the long-term average.
 */
#include "sim/server/http/admission.h"

#define FIXED_POINT_ONE         1000000ull
#define GRADIENT_LIMIT_MIN      (20 * FIXED_POINT_ONE)
#define GRADIENT_LIMIT_MAX      (200 * FIXED_POINT_ONE)
#define HEADROOM                (4 * FIXED_POINT_ONE)
#define GRADIENT_WARMUP_SAMPLES 10u  /* Samples that use a simple average. */
#define GRADIENT_WINDOW         600u /* Samples in the exponential average. */
#define GRADIENT_SAMPLE_MAX_NS  (3600 * SECOND_NS)

void gradient_init(struct gradient *gradient)
{
    *gradient = (struct gradient){.limit = GRADIENT_LIMIT_MIN};
}

uint64_t gradient_limit(const struct gradient *gradient)
{
    return gradient->limit / FIXED_POINT_ONE;
}

static uint64_t gradient_clamp(uint64_t value, uint64_t low, uint64_t high)
{
    return value < low ? low : value > high ? high : value;
}

static uint64_t gradient_update_average(struct gradient *gradient, uint64_t latency_ns)
{
    if (gradient->samples >= GRADIENT_WARMUP_SAMPLES)
        return (gradient->average_ns * (GRADIENT_WINDOW - 1) + 2 * latency_ns +
                GRADIENT_WINDOW / 2) /
               (GRADIENT_WINDOW + 1);
    gradient->sum_ns += latency_ns;
    return gradient->sum_ns / ++gradient->samples;
}

void gradient_sample(struct gradient *gradient, uint64_t latency_ns, uint64_t in_flight)
{
    latency_ns = gradient_clamp(latency_ns, 1, GRADIENT_SAMPLE_MAX_NS);
    uint64_t average_ns = gradient_update_average(gradient, latency_ns), limit = gradient->limit;
    gradient->average_ns = average_ns;
    if (average_ns > 2 * latency_ns) { /* After an overload, the average decays faster. */
        gradient->average_ns = average_ns * 95 / 100;
        gradient->samples = GRADIENT_WARMUP_SAMPLES;
    }
    if (2 * in_flight * FIXED_POINT_ONE < limit)
        return;
    uint64_t slope = gradient_clamp(average_ns * (3 * FIXED_POINT_ONE / 2) / latency_ns,
                                    FIXED_POINT_ONE / 2, FIXED_POINT_ONE);
    uint64_t new_limit = limit * slope / FIXED_POINT_ONE + HEADROOM;
    gradient->limit =
        gradient_clamp((4 * limit + new_limit) / 5, GRADIENT_LIMIT_MIN, GRADIENT_LIMIT_MAX);
}
