/*
 * The `alert` component: an alerting rule of the monitor, which has neither a process nor a
 * machine.
 */
#include "sim/monitor/monitor_state.h"

static bool alert_check(struct world *world, uint32_t, const uint64_t *values, struct error *error)
{
    if (component_next(world, 0, KIND_MONITOR) == 0)
        return error_set(error, ERROR_NO_MONITOR, 0, NULL);
    if (promql_check(world, string_at(world, (ref)values[ALERT_EXPR]), error))
        return true;
    error->word = ALERT_EXPR;
    return false;
}

/* A silence belongs to Alertmanager, so it outlives the removed rule. */
static void preserve_alert_silence(struct world *world, uint32_t id)
{
    uint32_t monitor = component_next(world, 0, KIND_MONITOR);
    const struct vector *instances =
        monitor == 0 ? NULL : &monitor_of(world, monitor)->manager.instances;
    for (uint32_t i = 0; instances != NULL && i < instances->count; i++) {
        struct alert_instance *instance = vector_at(&world->region, instances, i);
        if (instance->alert == id)
            instance->silenced_until_ns = alert_of(world, id)->silenced_until_ns;
    }
}

static void alert_removed(struct world *world, uint32_t id)
{
    preserve_alert_silence(world, id);
    rule_clear(world, &alert_of(world, id)->rule);
    vector_clear(&world->region, &alert_of(world, id)->saved_rows);
}

const struct kind alert_kind = {
    .name = "alert",
    .en = "Alerting rule evaluated by the monitor",
    .ko = "monitor가 평가하는 알림 규칙",
    .role = ROLE_RULES,
    .state_bytes = sizeof(struct alert),
    .parameter_count = ALERT_PARAMETERS,
    .metric_count = &alert_metric_count,
    .parameters = alert_parameters,
    .metrics = alert_metrics,
    .metric_named = alert_metric_named,
    .check = alert_check,
    .removed = alert_removed,
};
