/*
 * Implements the range functions and histogram_quantile. It follows functions.go and quantile.go of
 * Prometheus 2.42 step by step, because the last bit of a floating-point sum depends on the order
 * of operations.
 */
#include "sim/monitor/promql_ast.h"

static double absolute(double number)
{
    return number < 0 ? -number : number;
}

/* For a number that is not NaN, x - x is nonzero only if x is infinite. */
static bool is_infinite(double number)
{
    return number == number && number - number != 0;
}

struct window {
    struct sample_cursor samples;
    uint64_t end_ns;
};

/* Returns the next sample in the window, including both ends and skipping stale markers. */
static bool window_next(struct window *window, struct sample *sample)
{
    while (samples_next(&window->samples, sample)) {
        if (sample->at_ns > window->end_ns)
            return false;
        if (!sample->stale)
            return true;
    }
    return false;
}

static double seconds_between(uint64_t from_ns, uint64_t to_ns)
{
    return (double)((int64_t)(to_ns / MS_NS) - (int64_t)(from_ns / MS_NS)) / 1000;
}

/* Returns a counter's increase. A drop counts as a reset to 0. */
static double counter_increase(struct window window, double first, double last)
{
    struct sample sample;
    double increase = last - first, previous = first;
    while (window_next(&window, &sample)) {
        if (sample.value < previous)
            increase += previous;
        previous = sample.value;
    }
    return increase;
}

/* Mirrors extrapolatedRate. */
static bool rate_value(struct window window, const struct selector *selector, uint64_t start_ns,
                       bool starts_before_zero, bool is_rate, double *value)
{
    struct window samples = window;
    struct sample sample, first = {0}, last = {0};
    uint32_t count = 0;
    while (window_next(&samples, &sample)) {
        last = sample;
        if (count++ == 0)
            first = sample;
    }
    if (count < 2)
        return false;
    double increase = counter_increase(window, first.value, last.value);
    double to_start = starts_before_zero ? seconds_between(0, first.at_ns + start_ns)
                                         : seconds_between(start_ns, first.at_ns);
    double to_end = seconds_between(last.at_ns, window.end_ns);
    double sampled_interval = seconds_between(first.at_ns, last.at_ns);
    double average_step = sampled_interval / (double)(count - 1);
    if (increase > 0 && first.value >= 0) {
        double to_zero = sampled_interval * (first.value / increase);
        if (to_zero < to_start)
            to_start = to_zero;
    }
    double threshold = average_step * 1.1, extrapolated = sampled_interval;
    extrapolated += to_start < threshold ? to_start : average_step / 2;
    extrapolated += to_end < threshold ? to_end : average_step / 2;
    double factor = extrapolated / sampled_interval;
    if (is_rate) { /* as in Go's Duration.Seconds */
        uint64_t whole = selector->window_ns / SECOND_NS, rest_ns = selector->window_ns % SECOND_NS;
        factor /= (double)whole + (double)rest_ns / 1e9;
    }
    *value = increase * factor;
    return true;
}

/* Neumaier summation, which keeps the rounding error in `compensation`. */
static void compensated_add(double number, double *sum, double *compensation)
{
    double next = *sum + number;
    if (absolute(*sum) >= absolute(number))
        *compensation += (*sum - next) + number;
    else
        *compensation += (number - next) + *sum;
    *sum = next;
}

static bool mean_value(struct window window, double *value)
{
    struct sample sample;
    double mean = 0, compensation = 0, count = 0;
    while (window_next(&window, &sample)) {
        count++;
        if (is_infinite(mean) && sample.value == sample.value &&
            (!is_infinite(sample.value) || (mean > 0) == (sample.value > 0)))
            continue;
        compensated_add(sample.value / count - mean / count, &mean, &compensation);
    }
    *value = is_infinite(mean) ? mean : mean + compensation;
    return count > 0;
}

static bool window_max_value(struct window window, double *value)
{
    struct sample sample;
    bool any = false;
    while (window_next(&window, &sample)) {
        if (!any || sample.value > *value || *value != *value)
            *value = sample.value;
        any = true;
    }
    return any;
}

bool window_value(const struct promql_query *query, enum call call, const struct selector *selector,
                  struct series_name name, double *value)
{
    if (selector->offset_ns > query->at_ns)
        return false;
    uint64_t end_ns = query->at_ns - selector->offset_ns;
    bool starts_before_zero = selector->window_ns > end_ns; /* The window starts before time 0. */
    uint64_t start_ns =
        starts_before_zero ? selector->window_ns - end_ns : end_ns - selector->window_ns;
    struct window window = {
        samples_from(query->world, query->samples, name, starts_before_zero ? 0 : start_ns),
        end_ns};
    switch (call) {
    case CALL_RATE:
    case CALL_INCREASE:
        return rate_value(window, selector, start_ns, starts_before_zero, call == CALL_RATE, value);
    case CALL_AVG_OVER_TIME:
        return mean_value(window, value);
    default:
        return window_max_value(window, value);
    }
}

/* --- Histogram buckets ------------------------------------------------------------------------ */

static double bound_of(unsigned bucket)
{
    uint64_t ms = bucket_bound_ns(bucket + 1) / MS_NS;
    return (double)ms / 1000;
}

double bucket_quantile(double quantile, const double counts[BUCKET_COUNT],
                       const bool present[BUCKET_COUNT])
{
    const double zero = 0, not_a_number = zero / zero;
    double cumulative[BUCKET_COUNT], bounds[BUCKET_COUNT], running_max = 0;
    unsigned n = 0;
    if (quantile < 0)
        return -1 / zero;
    if (quantile > 1)
        return 1 / zero;
    for (unsigned i = 0; i < BUCKET_COUNT; i++) {
        if (!present[i])
            continue;
        /* A bucket with a lower count than the previous one was scraped during an update. */
        if (n == 0 || counts[i] > running_max)
            running_max = counts[i];
        cumulative[n] = counts[i] < running_max ? running_max : counts[i];
        bounds[n++] = bound_of(i);
    }
    if (!present[BUCKET_COUNT - 1] || n < 2 || cumulative[n - 1] == 0 || quantile != quantile)
        return not_a_number;
    double rank = quantile * cumulative[n - 1], from = 0;
    unsigned b = 0;
    while (b < n - 1 && !(cumulative[b] >= rank))
        b++;
    if (b == n - 1)
        return bounds[n - 2];
    double count = cumulative[b];
    if (b > 0) {
        from = bounds[b - 1];
        count -= cumulative[b - 1];
        rank -= cumulative[b - 1];
    }
    return from + (bounds[b] - from) * (rank / count);
}
