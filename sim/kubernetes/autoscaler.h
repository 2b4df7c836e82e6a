/* The kinds `hpa` and `asg`: what their files share. */
#ifndef SIM_KUBERNETES_AUTOSCALER_H
#define SIM_KUBERNETES_AUTOSCALER_H

#include "sim/kubernetes/fleet.h"

/* The order of the rows in autoscaler_parameters.c. */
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

/* What one look came to. */
struct wish {
    uint64_t time_ns;
    uint32_t replicas;
    int32_t change; /* that it made */
};

struct autoscaler {
    struct vector wishes;
    uint64_t read_ns, looked_ns;     /* the last reading of metrics, the last look at them */
    uint64_t use[AUTOSCALER_BOTH];   /* mean of the copies, at the last look, ... */
    uint32_t known[AUTOSCALER_BOTH]; /* ... if there was one */
    event_id timer;
    uint32_t high; /* looks in a row that wanted more */
    uint32_t late; /* its timer fired while it was paused */
};

static inline struct autoscaler *autoscaler_of(const struct world *world, uint32_t id)
{
    return component_state(world, id);
}

struct fleet *autoscaler_fleet(const struct world *world,
                               uint32_t id); /* NULL: its target is gone */

/* --- autoscaler_desired_replicas.c --- */
void scaler_read(struct world *world, const struct fleet *fleet);
/* How many copies there should be from now on. */
uint32_t autoscaler_look(struct world *world, uint32_t id, const struct fleet *fleet);
void autoscaler_remember(struct world *world, uint32_t id, uint32_t replicas, int32_t change);

/* --- autoscaler_parameters.c --- */
extern const unsigned autoscaler_metric_count;
extern const struct parameter hpa_parameters[], asg_parameters[];
extern const struct metric autoscaler_metrics[];
extern const struct preset autoscaler_presets[];

/* --- kubectl.c --- */
bool autoscaler_tell(struct world *world, uint32_t id, const struct command *words,
                     struct text *answer, struct error *error);

#endif
