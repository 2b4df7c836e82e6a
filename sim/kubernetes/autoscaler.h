/* Declarations shared by the files of the `hpa` and `asg` components. */
#ifndef SIM_KUBERNETES_AUTOSCALER_H
#define SIM_KUBERNETES_AUTOSCALER_H

#include "sim/kubernetes/fleet.h"

/* In the order of the rows in autoscaler_parameters.c. */
enum autoscaler_parameter {
    AUTOSCALER_TARGET,
    AUTOSCALER_MIN,
    AUTOSCALER_MAX,
    AUTOSCALER_METRIC,
    AUTOSCALER_UTILIZATION,
    AUTOSCALER_VALUE,
    AUTOSCALER_SYNC,
    AUTOSCALER_RESOLUTION,
    AUTOSCALER_TOLERANCE,
    AUTOSCALER_UP_WINDOW,
    AUTOSCALER_DOWN_WINDOW,
    AUTOSCALER_POD_START,
    AUTOSCALER_IMAGE_PULL,
    AUTOSCALER_PRE_STOP,
    AUTOSCALER_ASG,
    AUTOSCALER_PERIODS,
    AUTOSCALER_WARMUP,
    AUTOSCALER_BEHAVIOR,
    AUTOSCALER_TOLERATION,
    AUTOSCALER_PARAMETERS
};
enum autoscaler_metric { AUTOSCALER_CPU, AUTOSCALER_REQUESTS, AUTOSCALER_BOTH };

/* The replica count recommended by one evaluation. */
struct scale_recommendation {
    uint64_t time_ns;
    uint32_t replicas;
    int32_t change; /* the change in replicas that was applied */
};

struct autoscaler {
    struct vector recommendations;
    uint64_t sampled_ns,
        evaluated_ns;                /* times of the last metrics sample and the last evaluation */
    uint64_t usage[AUTOSCALER_BOTH]; /* mean per instance at the last evaluation */
    uint32_t has_usage[AUTOSCALER_BOTH]; /* whether `usage` was measured */
    event_id timer;
    uint32_t high_evaluations;  /* consecutive evaluations that recommended scaling up */
    uint32_t is_timer_deferred; /* Its timer fired while it was paused. */
};

static inline struct autoscaler *autoscaler_of(const struct world *world, uint32_t id)
{
    return component_state(world, id);
}

struct fleet *autoscaler_fleet(const struct world *world,
                               uint32_t id); /* Returns NULL if its target no longer exists. */

/* --- autoscaler_desired_replicas.c --- */
void autoscaler_sample_metrics(struct world *world, const struct fleet *fleet);
/* Evaluates the metrics and returns the new replica count. */
uint32_t autoscaler_evaluate(struct world *world, uint32_t id, const struct fleet *fleet);
void autoscaler_record_recommendation(struct world *world, uint32_t id, uint32_t replicas,
                                      int32_t change);

/* --- autoscaler_parameters.c --- */
extern const unsigned autoscaler_metric_count;
extern const struct parameter hpa_parameters[], asg_parameters[];
extern const struct metric autoscaler_metrics[];
extern const struct preset autoscaler_presets[];

/* --- kubectl.c --- */
bool autoscaler_run_kubectl(struct world *world, uint32_t id, const struct command *command,
                            struct text *output, struct error *error);

#endif
