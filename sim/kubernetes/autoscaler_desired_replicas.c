/*
 * Computes an autoscaler's desired replica count by the rules of Kubernetes's replica_calculator.go
 * and horizontal.go, either without a `behavior` field or with its autoscaling/v2 defaults.
 */
#include "sim/kubernetes/autoscaler.h"
#include "sim/machine/machine.h"

#define CPU_INITIALIZATION_NS (300 * SECOND_NS)
#define POLICY_PERIOD_NS      (15 * SECOND_NS)
#define POLICY_PODS           4
#define SCALE_UP_LIMIT_MIN    4
#define FULL_UTILIZATION      (100 * PERCENT_ONE)

void autoscaler_sample_metrics(struct world *world, const struct fleet *fleet)
{
    unsigned metric_index = (unsigned)metric_find(catalog[KIND_SERVER], "requests");
    for (uint32_t i = 0; i < fleet->pods.count; i++) {
        struct pod *pod = pod_at(world, fleet, i);
        const struct component *server = component_at(world, pod->server);
        struct value requests;
        if (pod->state != POD_RUNNING || !server->up ||
            !metric_read(world, pod->server, metric_index, &requests)) {
            pod->window_ns = pod->sample_generation = 0;
            continue;
        }
        uint64_t window_ms = (world->now_ns - pod->sample_ns) / MS_NS;
        bool can_measure = pod->sample_generation == server->life && window_ms != 0;
        pod->window_ns = can_measure ? world->now_ns - pod->sample_ns : 0;
        if (can_measure) {
            uint64_t cores = parameter_get(world, server->machine, MACHINE_CORES);
            uint64_t new_requests = (uint64_t)requests.number - pod->sample_requests;
            pod->cpu = (server->cpu_ns - pod->sample_cpu_ns) / (MS_NS / FULL_UTILIZATION) /
                       window_ms / cores;
            pod->rate = new_requests * 1000000 / window_ms * (RATE_ONE / 1000);
        }
        pod->sample_ns = world->now_ns;
        pod->sample_cpu_ns = server->cpu_ns;
        pod->sample_requests = (uint64_t)requests.number;
        pod->sample_generation = server->life;
    }
}

struct pod_samples {
    uint64_t sum; /* over the measured pods */
    uint32_t measured, unready, missing;
};

/* CPU used during startup does not reflect the load, so such a sample is ignored. */
static bool cpu_sample_is_from_startup(const struct world *world, const struct pod *pod)
{
    if (world->now_ns - pod->created_ns >= CPU_INITIALIZATION_NS)
        return !pod->was_ready;
    return pod->ready_ns > pod->sample_ns - pod->window_ns;
}

static bool pod_is_warming_up(const struct world *world, uint32_t id, const struct pod *pod)
{
    return pod->due_ns != 0 &&
           world->now_ns < pod->due_ns + parameter_get(world, id, AUTOSCALER_WARMUP);
}

static struct pod_samples classify_pods(const struct world *world, uint32_t id,
                                        const struct fleet *fleet, enum autoscaler_metric metric)
{
    struct pod_samples samples = {0};
    for (uint32_t i = 0; i < fleet->pods.count; i++) {
        const struct pod *pod = pod_at(world, fleet, i);
        if (!pod_is_active(pod))
            continue;
        if (pod->state == POD_PENDING || pod_is_warming_up(world, id, pod) ||
            (pod->window_ns != 0 && metric == AUTOSCALER_CPU &&
             cpu_sample_is_from_startup(world, pod))) {
            samples.unready++;
        } else if (pod->window_ns == 0) {
            samples.missing++;
        } else {
            samples.measured++;
            samples.sum += metric == AUTOSCALER_CPU ? pod->cpu : pod->rate;
        }
    }
    return samples;
}

/* CPU is rounded down to whole percent, and a rate to thousandths. */
static uint64_t mean_of(uint64_t sum, uint32_t count, enum autoscaler_metric metric)
{
    uint64_t step = metric == AUTOSCALER_CPU ? PERCENT_ONE : RATE_ONE / 1000;
    return sum / count / step * step;
}

static uint32_t desired_replicas_for_metric(struct world *world, uint32_t id,
                                            const struct fleet *fleet,
                                            enum autoscaler_metric metric)
{
    struct pod_samples samples = classify_pods(world, id, fleet, metric);
    uint32_t current = (uint32_t)fleet->settings[FLEET_REPLICAS], count = samples.measured;
    uint64_t target = parameter_get(
        world, id, metric == AUTOSCALER_CPU ? AUTOSCALER_UTILIZATION : AUTOSCALER_VALUE);
    autoscaler_of(world, id)->has_usage[metric] = count != 0;
    if (count == 0)
        return current;
    uint64_t usage = autoscaler_of(world, id)->usage[metric] = mean_of(samples.sum, count, metric);
    bool is_scaling_up = usage > target;
    if (!is_scaling_up && samples.unready != 0 && parameter_get(world, id, AUTOSCALER_ASG))
        return current; /* An auto scaling group does not shrink while an instance warms up. */
    /* Pods without a sample dampen the change: they count as idle when scaling up, and as fully
     * loaded when scaling down. */
    if (!is_scaling_up)
        samples.sum +=
            samples.missing *
            (metric == AUTOSCALER_CPU && target < FULL_UTILIZATION ? FULL_UTILIZATION : target);
    count += samples.missing + (is_scaling_up ? samples.unready : 0);
    usage = mean_of(samples.sum, count, metric);
    uint64_t deviation = usage > target ? usage - target : target - usage;
    if (deviation <= target * parameter_get(world, id, AUTOSCALER_TOLERANCE) / FACTOR_ONE ||
        (usage > target) != is_scaling_up)
        return current;
    uint64_t recommended = (usage * count + target - 1) / target;
    if (count != samples.measured &&
        (is_scaling_up ? recommended < current : recommended > current))
        return current;
    return recommended < UINT16_MAX ? (uint32_t)recommended : UINT16_MAX;
}

static struct scale_recommendation *recommendation_at(const struct world *world, uint32_t id,
                                                      uint32_t i)
{
    return vector_at(&world->region, &autoscaler_of(world, id)->recommendations, i);
}

void autoscaler_record_recommendation(struct world *world, uint32_t id, uint32_t replicas,
                                      int32_t change)
{
    struct vector *recommendations = &autoscaler_of(world, id)->recommendations;
    uint64_t up_ns = parameter_get(world, id, AUTOSCALER_UP_WINDOW);
    uint64_t down_ns = parameter_get(world, id, AUTOSCALER_DOWN_WINDOW);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < recommendations->count; i++) {
        uint64_t age_ns = world->now_ns - recommendation_at(world, id, i)->time_ns;
        if (age_ns < up_ns || age_ns < down_ns || age_ns < POLICY_PERIOD_NS)
            *recommendation_at(world, id, kept++) = *recommendation_at(world, id, i);
    }
    recommendations->count = kept;
    struct scale_recommendation *entry =
        vector_push(&world->region, recommendations, sizeof *entry);
    if (entry != NULL)
        *entry = (struct scale_recommendation){world->now_ns, replicas, change};
}

static bool has_behavior(const struct world *world, uint32_t id)
{
    if (parameter_is_written(world, id, AUTOSCALER_BEHAVIOR))
        return parameter_get(world, id, AUTOSCALER_BEHAVIOR);
    return parameter_is_written(world, id, AUTOSCALER_UP_WINDOW) ||
           parameter_is_written(world, id, AUTOSCALER_DOWN_WINDOW);
}

/* Applies the stabilization windows and the scale-up rate limit. It scales up to at most the
 * lowest recommendation in the up window, and down to at least the highest in the down window. */
static uint32_t stabilize_recommendation(const struct world *world, uint32_t id, uint32_t current,
                                         uint32_t recommended)
{
    uint32_t lowest = recommended, highest = recommended;
    int64_t period_start_replicas = current;
    for (uint32_t i = 0; i < autoscaler_of(world, id)->recommendations.count; i++) {
        const struct scale_recommendation *old = recommendation_at(world, id, i);
        uint64_t age_ns = world->now_ns - old->time_ns;
        if (age_ns < parameter_get(world, id, AUTOSCALER_UP_WINDOW) && old->replicas < lowest)
            lowest = old->replicas;
        if (age_ns < parameter_get(world, id, AUTOSCALER_DOWN_WINDOW) && old->replicas > highest)
            highest = old->replicas;
        period_start_replicas -= age_ns < POLICY_PERIOD_NS ? old->change : 0;
    }
    /* Without `behavior`, the highest recent recommendation also applies on the way up. */
    if (!has_behavior(world, id) && !parameter_get(world, id, AUTOSCALER_ASG)) {
        uint32_t max = 2 * current > SCALE_UP_LIMIT_MIN ? 2 * current : SCALE_UP_LIMIT_MIN;
        return highest < max ? highest : max;
    }
    if (lowest <= current)
        return highest < current ? highest : current;
    int64_t replica_limit =
        period_start_replicas +
        (period_start_replicas > POLICY_PODS ? period_start_replicas : POLICY_PODS);
    if (parameter_get(world, id, AUTOSCALER_ASG) || lowest <= replica_limit)
        return lowest;
    return replica_limit > current ? (uint32_t)replica_limit : current;
}

uint32_t autoscaler_evaluate(struct world *world, uint32_t id, const struct fleet *fleet)
{
    struct autoscaler *scaler = autoscaler_of(world, id);
    uint64_t metric = parameter_get(world, id, AUTOSCALER_METRIC);
    uint32_t current = (uint32_t)fleet->settings[FLEET_REPLICAS];
    uint32_t min_replicas = (uint32_t)parameter_get(world, id, AUTOSCALER_MIN);
    uint32_t replica_limit = (uint32_t)parameter_get(world, id, AUTOSCALER_MAX);
    uint32_t cpu_replicas = desired_replicas_for_metric(world, id, fleet, AUTOSCALER_CPU);
    uint32_t recommended = metric != AUTOSCALER_CPU
                               ? desired_replicas_for_metric(world, id, fleet, AUTOSCALER_REQUESTS)
                               : 0;
    recommended =
        metric != AUTOSCALER_REQUESTS && cpu_replicas > recommended ? cpu_replicas : recommended;
    scaler->high_evaluations = recommended > current ? scaler->high_evaluations + 1 : 0;
    if (recommended > current &&
        scaler->high_evaluations < parameter_get(world, id, AUTOSCALER_PERIODS))
        recommended = current;
    uint32_t next = stabilize_recommendation(world, id, current, recommended);
    next = next < min_replicas ? min_replicas : next > replica_limit ? replica_limit : next;
    autoscaler_record_recommendation(world, id, recommended, (int32_t)next - (int32_t)current);
    return next;
}
