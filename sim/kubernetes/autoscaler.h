/* The kinds `hpa` and `asg`: what their files share. */
#ifndef SIM_KUBERNETES_AUTOSCALER_H
#define SIM_KUBERNETES_AUTOSCALER_H

#include "sim/kubernetes/fleet.h"

/* The order of the rows in autoscaler_parameters.c. */
enum scaler_parameter {
    SCALER_TARGET,
    SCALER_MIN,
    SCALER_MAX,
    SCALER_METRIC,
    SCALER_UTILIZATION,
    SCALER_VALUE,
    SCALER_SYNC,
    SCALER_RESOLUTION,
    SCALER_TOLERANCE,
    SCALER_UP_WINDOW,
    SCALER_DOWN_WINDOW,
    SCALER_POD_START,
    SCALER_IMAGE_PULL,
    SCALER_PRE_STOP,
    SCALER_ASG,
    SCALER_PERIODS,
    SCALER_WARMUP,
    SCALER_BEHAVIOR,
    SCALER_TOLERATION,
    SCALER_PARAMETERS
};
enum scaler_metric { SCALER_CPU, SCALER_REQUESTS, SCALER_BOTH };

/* What one look came to. */
struct wish {
    uint64_t time_ns;
    uint32_t replicas;
    int32_t change; /* that it made */
};

struct scaler {
    struct vector wishes;
    uint64_t read_ns, looked_ns; /* the last reading of metrics, the last look at them */
    uint64_t use[SCALER_BOTH];   /* mean of the copies, at the last look, ... */
    uint32_t known[SCALER_BOTH]; /* ... if there was one */
    event_id timer;
    uint32_t high; /* looks in a row that wanted more */
    uint32_t late; /* its timer fired while it was paused */
};

static inline struct scaler *scaler_of(const struct world *world, uint32_t id)
{
    return component_state(world, id);
}

struct fleet *scaler_fleet(const struct world *world, uint32_t id); /* NULL: its target is gone */

/* --- autoscaler_desired_replicas.c --- */
void scaler_read(struct world *world, const struct fleet *fleet);
/* How many copies there should be from now on. */
uint32_t scaler_look(struct world *world, uint32_t id, const struct fleet *fleet);
void scaler_remember(struct world *world, uint32_t id, uint32_t replicas, int32_t change);

/* --- autoscaler_parameters.c --- */
extern const unsigned scaler_metric_count;
extern const struct parameter hpa_parameters[], asg_parameters[];
extern const struct metric scaler_metrics[];
extern const struct preset scaler_presets[];

/* --- kubectl.c --- */
bool scaler_tell(struct world *world, uint32_t id, const struct command *words, struct text *answer,
                 struct error *error);

#endif
