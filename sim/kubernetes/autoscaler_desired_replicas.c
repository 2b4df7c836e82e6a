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
#define ALL                   (100 * PERCENT_ONE)

void autoscaler_sample_metrics(struct world *world, const struct fleet *fleet)
{
    unsigned row = (unsigned)metric_find(catalog[KIND_SERVER], "requests");
    for (uint32_t i = 0; i < fleet->pods.count; i++) {
        struct pod *pod = pod_at(world, fleet, i);
        const struct component *server = component_at(world, pod->server);
        struct value requests;
        if (pod->state != POD_RUNNING || !server->up ||
            !metric_read(world, pod->server, row, &requests)) {
            pod->window_ns = pod->read_life = 0;
            continue;
        }
        uint64_t window_ms = (world->now_ns - pod->read_ns) / MS_NS;
        bool measures = pod->read_life == server->life && window_ms != 0;
        pod->window_ns = measures ? world->now_ns - pod->read_ns : 0;
        if (measures) {
            uint64_t cores = parameter_get(world, server->machine, MACHINE_CORES);
            uint64_t more = (uint64_t)requests.number - pod->read_requests;
            pod->cpu = (server->cpu_ns - pod->read_cpu_ns) / (MS_NS / ALL) / window_ms / cores;
            pod->rate = more * 1000000 / window_ms * (RATE_ONE / 1000);
        }
        pod->read_ns = world->now_ns;
        pod->read_cpu_ns = server->cpu_ns;
        pod->read_requests = (uint64_t)requests.number;
        pod->read_life = server->life;
    }
}

struct groups {
    uint64_t sum; /* over the measured pods */
    uint32_t measured, unready, missing;
};

/* CPU used during startup does not reflect the load, so such a sample is ignored. */
static bool cpu_sample_is_from_startup(const struct world *world, const struct pod *pod)
{
    if (world->now_ns - pod->made_ns >= CPU_INITIALIZATION_NS)
        return !pod->was_ready;
    return pod->ready_ns > pod->read_ns - pod->window_ns;
}

static bool pod_is_warming_up(const struct world *world, uint32_t id, const struct pod *pod)
{
    return pod->due_ns != 0 &&
           world->now_ns < pod->due_ns + parameter_get(world, id, AUTOSCALER_WARMUP);
}

static struct groups groups_of(const struct world *world, uint32_t id, const struct fleet *fleet,
                               enum autoscaler_metric metric)
{
    struct groups groups = {0};
    for (uint32_t i = 0; i < fleet->pods.count; i++) {
        const struct pod *pod = pod_at(world, fleet, i);
        if (!pod_counts(pod))
            continue;
        if (pod->state == POD_PENDING || pod_is_warming_up(world, id, pod) ||
            (pod->window_ns != 0 && metric == AUTOSCALER_CPU &&
             cpu_sample_is_from_startup(world, pod))) {
            groups.unready++;
        } else if (pod->window_ns == 0) {
            groups.missing++;
        } else {
            groups.measured++;
            groups.sum += metric == AUTOSCALER_CPU ? pod->cpu : pod->rate;
        }
    }
    return groups;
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
    struct groups groups = groups_of(world, id, fleet, metric);
    uint32_t now = (uint32_t)fleet->settings[FLEET_REPLICAS], count = groups.measured;
    uint64_t target = parameter_get(
        world, id, metric == AUTOSCALER_CPU ? AUTOSCALER_UTILIZATION : AUTOSCALER_VALUE);
    autoscaler_of(world, id)->known[metric] = count != 0;
    if (count == 0)
        return now;
    uint64_t use = autoscaler_of(world, id)->use[metric] = mean_of(groups.sum, count, metric);
    bool up = use > target;
    if (!up && groups.unready != 0 && parameter_get(world, id, AUTOSCALER_ASG))
        return now; /* An auto scaling group does not shrink while an instance warms up. */
    /* Pods without a sample dampen the change: they count as idle when scaling up, and as fully
     * loaded when scaling down. */
    if (!up)
        groups.sum += groups.missing * (metric == AUTOSCALER_CPU && target < ALL ? ALL : target);
    count += groups.missing + (up ? groups.unready : 0);
    use = mean_of(groups.sum, count, metric);
    uint64_t off = use > target ? use - target : target - use;
    if (off <= target * parameter_get(world, id, AUTOSCALER_TOLERANCE) / FACTOR_ONE ||
        (use > target) != up)
        return now;
    uint64_t wish = (use * count + target - 1) / target;
    if (count != groups.measured && (up ? wish < now : wish > now))
        return now;
    return wish < UINT16_MAX ? (uint32_t)wish : UINT16_MAX;
}

static struct wish *recommendation_at(const struct world *world, uint32_t id, uint32_t i)
{
    return vector_at(&world->region, &autoscaler_of(world, id)->wishes, i);
}

void autoscaler_record_recommendation(struct world *world, uint32_t id, uint32_t replicas,
                                      int32_t change)
{
    struct vector *wishes = &autoscaler_of(world, id)->wishes;
    uint64_t up_ns = parameter_get(world, id, AUTOSCALER_UP_WINDOW);
    uint64_t down_ns = parameter_get(world, id, AUTOSCALER_DOWN_WINDOW);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < wishes->count; i++) {
        uint64_t age_ns = world->now_ns - recommendation_at(world, id, i)->time_ns;
        if (age_ns < up_ns || age_ns < down_ns || age_ns < POLICY_PERIOD_NS)
            *recommendation_at(world, id, kept++) = *recommendation_at(world, id, i);
    }
    wishes->count = kept;
    struct wish *wish = vector_push(&world->region, wishes, sizeof *wish);
    if (wish != NULL)
        *wish = (struct wish){world->now_ns, replicas, change};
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
static uint32_t stabilize_recommendation(const struct world *world, uint32_t id, uint32_t now,
                                         uint32_t wish)
{
    uint32_t lowest = wish, highest = wish;
    int64_t before = now;
    for (uint32_t i = 0; i < autoscaler_of(world, id)->wishes.count; i++) {
        const struct wish *old = recommendation_at(world, id, i);
        uint64_t age_ns = world->now_ns - old->time_ns;
        if (age_ns < parameter_get(world, id, AUTOSCALER_UP_WINDOW) && old->replicas < lowest)
            lowest = old->replicas;
        if (age_ns < parameter_get(world, id, AUTOSCALER_DOWN_WINDOW) && old->replicas > highest)
            highest = old->replicas;
        before -= age_ns < POLICY_PERIOD_NS ? old->change : 0;
    }
    /* Without `behavior`, the highest recent recommendation also applies on the way up. */
    if (!has_behavior(world, id) && !parameter_get(world, id, AUTOSCALER_ASG)) {
        uint32_t max = 2 * now > SCALE_UP_LIMIT_MIN ? 2 * now : SCALE_UP_LIMIT_MIN;
        return highest < max ? highest : max;
    }
    if (lowest <= now)
        return highest < now ? highest : now;
    int64_t replica_limit = before + (before > POLICY_PODS ? before : POLICY_PODS);
    if (parameter_get(world, id, AUTOSCALER_ASG) || lowest <= replica_limit)
        return lowest;
    return replica_limit > now ? (uint32_t)replica_limit : now;
}

uint32_t autoscaler_evaluate(struct world *world, uint32_t id, const struct fleet *fleet)
{
    struct autoscaler *scaler = autoscaler_of(world, id);
    uint64_t metric = parameter_get(world, id, AUTOSCALER_METRIC);
    uint32_t now = (uint32_t)fleet->settings[FLEET_REPLICAS];
    uint32_t min_replicas = (uint32_t)parameter_get(world, id, AUTOSCALER_MIN);
    uint32_t replica_limit = (uint32_t)parameter_get(world, id, AUTOSCALER_MAX);
    uint32_t by_cpu = desired_replicas_for_metric(world, id, fleet, AUTOSCALER_CPU);
    uint32_t wish = metric != AUTOSCALER_CPU
                        ? desired_replicas_for_metric(world, id, fleet, AUTOSCALER_REQUESTS)
                        : 0;
    wish = metric != AUTOSCALER_REQUESTS && by_cpu > wish ? by_cpu : wish;
    scaler->high = wish > now ? scaler->high + 1 : 0;
    if (wish > now && scaler->high < parameter_get(world, id, AUTOSCALER_PERIODS))
        wish = now;
    uint32_t next = stabilize_recommendation(world, id, now, wish);
    next = next < min_replicas ? min_replicas : next > replica_limit ? replica_limit : next;
    autoscaler_record_recommendation(world, id, wish, (int32_t)next - (int32_t)now);
    return next;
}
