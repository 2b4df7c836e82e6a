/* Skips evaluations of a `run until` condition that cannot be true yet. See until_filter.h. */
#include "lab/session/until_filter.h"

#include <string.h>

/* Returns 0 unless the metric is a percentile of a client's last second. */
static uint32_t until_filter_permille(const struct world *world, struct metric_ref metric)
{
    if (metric.form != METRIC_NOW || component_at(world, metric.component)->kind != KIND_CLIENT)
        return 0;
    const char *name = component_kind(world, metric.component)->metrics[metric.metric].name;
    if (strcmp(name, "last_latency_p99") == 0)
        return 990;
    return strcmp(name, "last_latency_p50") == 0 ? 500 : 0;
}

/* Returns false if the condition is not a bound on such a percentile. */
static bool until_filter_read(struct recent_watch *watch, const struct session *session,
                              const struct condition *condition)
{
    const unsigned comparison = condition->operator;
    const bool above = comparison == OP_GREATER || comparison == OP_GREATER_EQUAL;
    const bool below = comparison == OP_LESS || comparison == OP_LESS_EQUAL;
    if (condition->right_is_metric || condition->number < 0 || !(above || below))
        return false;
    *watch = (struct recent_watch){
        .permille = until_filter_permille(session->variants[condition->left_variant].world,
                                          condition->left),
        .above = above,
        .threshold_ns = (uint64_t)condition->number};
    if (comparison == OP_GREATER || comparison == OP_LESS_EQUAL)
        watch->threshold_ns++;
    return watch->permille != 0;
}

void until_filter_init(struct until_filter *filter, const struct session *session)
{
    const bool file_waits = session->file_run.active && session->file_run.until;
    const bool prompt_waits = session->typed_run.active && session->typed_run.until;
    filter->conditions = NULL;
    if (session->ahead || file_waits == prompt_waits)
        return;
    const struct condition *conditions = file_waits ? session->file_until : session->typed_until;
    for (uint32_t i = 0; i < session->variant_count; i++)
        if (!until_filter_read(&filter->watches[i], session, &conditions[i]))
            return;
    filter->conditions = conditions;
}

bool until_filter_passes(struct until_filter *filter, const struct session *session)
{
    for (uint32_t i = 0; filter->conditions && i < session->variant_count; i++) {
        const struct world *world = session->variants[filter->conditions[i].left_variant].world;
        const uint32_t client = filter->conditions[i].left.component;
        /* A scheduled command may have removed the client. */
        if (component_at(world, client)->kind == KIND_CLIENT &&
            !recent_watch_holds(world, client, &filter->watches[i]))
            return false;
    }
    return true;
}
