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

static double seconds(uint64_t from_ns, uint64_t to_ns)
{
    return (double)((int64_t)(to_ns / MS_NS) - (int64_t)(from_ns / MS_NS)) / 1000;
}

/* Returns a counter's increase. A drop counts as a reset to 0. */
static double counter_increase(struct window window, double first, double last)
{
    struct sample sample;
    double increase = last - first, before = first;
    while (window_next(&window, &sample)) {
        if (sample.value < before)
            increase += before;
        before = sample.value;
    }
    return increase;
}

/* Mirrors extrapolatedRate. */
static bool rate_value(struct window window, const struct selector *selector, uint64_t start_ns,
                       bool early, bool is_rate, double *value)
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
    double to_start = early ? seconds(0, first.at_ns + start_ns) : seconds(start_ns, first.at_ns);
    double to_end = seconds(last.at_ns, window.end_ns);
    double covered = seconds(first.at_ns, last.at_ns);
    double between = covered / (double)(count - 1);
    if (increase > 0 && first.value >= 0) {
        double to_zero = covered * (first.value / increase);
        if (to_zero < to_start)
            to_start = to_zero;
    }
    double threshold = between * 1.1, reach = covered;
    reach += to_start < threshold ? to_start : between / 2;
    reach += to_end < threshold ? to_end : between / 2;
    double factor = reach / covered;
    if (is_rate) { /* as in Go's Duration.Seconds */
        uint64_t whole = selector->window_ns / SECOND_NS, rest_ns = selector->window_ns % SECOND_NS;
        factor /= (double)whole + (double)rest_ns / 1e9;
    }
    *value = increase * factor;
    return true;
}

/* Neumaier summation, which keeps the rounding error in `rest`. */
static void sum_add(double number, double *sum, double *rest)
{
    double next = *sum + number;
    if (absolute(*sum) >= absolute(number))
        *rest += (*sum - next) + number;
    else
        *rest += (number - next) + *sum;
    *sum = next;
}

static bool mean_value(struct window window, double *value)
{
    struct sample sample;
    double mean = 0, rest = 0, count = 0;
    while (window_next(&window, &sample)) {
        count++;
        if (is_infinite(mean) && sample.value == sample.value &&
            (!is_infinite(sample.value) || (mean > 0) == (sample.value > 0)))
            continue;
        sum_add(sample.value / count - mean / count, &mean, &rest);
    }
    *value = is_infinite(mean) ? mean : mean + rest;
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

bool window_value(const struct question *question, enum call call, const struct selector *selector,
                  struct series_name name, double *value)
{
    if (selector->offset_ns > question->at_ns)
        return false;
    uint64_t end_ns = question->at_ns - selector->offset_ns;
    bool early = selector->window_ns > end_ns; /* The window starts before time 0. */
    uint64_t start_ns = early ? selector->window_ns - end_ns : end_ns - selector->window_ns;
    struct window window = {
        samples_from(question->world, question->samples, name, early ? 0 : start_ns), end_ns};
    switch (call) {
    case CALL_RATE:
    case CALL_INCREASE:
        return rate_value(window, selector, start_ns, early, call == CALL_RATE, value);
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

double bucket_quantile(double quantile, const double counts[BUCKETS], const bool has[BUCKETS])
{
    const double zero = 0, none = zero / zero;
    double up_to[BUCKETS], bounds[BUCKETS], running_max = 0;
    unsigned n = 0;
    if (quantile < 0)
        return -1 / zero;
    if (quantile > 1)
        return 1 / zero;
    for (unsigned i = 0; i < BUCKETS; i++) {
        if (!has[i])
            continue;
        /* A bucket with a lower count than the previous one was scraped during an update. */
        if (n == 0 || counts[i] > running_max)
            running_max = counts[i];
        up_to[n] = counts[i] < running_max ? running_max : counts[i];
        bounds[n++] = bound_of(i);
    }
    if (!has[BUCKETS - 1] || n < 2 || up_to[n - 1] == 0 || quantile != quantile)
        return none;
    double rank = quantile * up_to[n - 1], from = 0;
    unsigned b = 0;
    while (b < n - 1 && !(up_to[b] >= rank))
        b++;
    if (b == n - 1)
        return bounds[n - 2];
    double count = up_to[b];
    if (b > 0) {
        from = bounds[b - 1];
        count -= up_to[b - 1];
        rank -= up_to[b - 1];
    }
    return from + (bounds[b] - from) * (rank / count);
}
