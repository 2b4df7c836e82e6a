/*
 * Finds requests that are still waiting when a run ends. They have neither failed nor succeeded, so
 * a long timeout would look harmless in the table. See run.h.
 */
#include "lab/course/experiment/run.h"

#include <string.h>

#include "lab/session/snapshot/metric_name.h"
#include "sim/client/client.h"
#include "sim/client/downtime.h"
#include "sim/engine/minmax.h"

/* A wait is unusual if it is this many times the longest ordinary one. */
#define STALL_LATENCY_FACTOR 2
/* With this many failures for each waiting request, the table already shows the fault's cost. */
#define STALL_FAILURE_FACTOR 2

void experiment_run_record_usual_latency(struct experiment_run *run)
{
    const struct world *world = session_variant(run->session, 0)->world;
    uint32_t id = 0;
    for (int i = 0; i < EXPERIMENT_TIMED_CLIENTS && (id = component_next(world, id, KIND_CLIENT));
         i++) {
        const struct histogram *latency = &client_of(world, id)->latency;
        if (latency->count)
            run->usual_latency_ns[i] = max_u64(latency->maximum, request_oldest_age_ns(world, id));
    }
}

struct experiment_stall experiment_run_find_stall(const struct experiment_run *run)
{
    const struct world *world = session_variant(run->session, 0)->world;
    struct experiment_stall stall = {0};
    uint32_t id = 0;
    /* A moment or an `until` line stops the run in the middle on purpose. */
    if (run->experiment->is_built_in || run->plan.moment_ns || run->result.ended_early_ns)
        return stall;
    for (int i = 0; (id = component_next(world, id, KIND_CLIENT)) != 0; i++) {
        const struct client *client = client_of(world, id);
        const bool has_usual = i < EXPERIMENT_TIMED_CLIENTS && run->usual_latency_ns[i];
        const uint64_t usual_ns = has_usual ? run->usual_latency_ns[i] : client->latency.maximum;
        const uint64_t oldest_ns = request_oldest_age_ns(world, id);
        if (oldest_ns <= max_u64(DOWNTIME_MIN_STALL_NS, STALL_LATENCY_FACTOR * usual_ns) ||
            oldest_ns <= stall.oldest_ns ||
            STALL_FAILURE_FACTOR * client->in_flight <= client->refused + client->timed_out)
            continue;
        stall = (struct experiment_stall){.requests = client->in_flight, .oldest_ns = oldest_ns};
        memcpy(stall.client, component_at(world, id)->name, NAME_BYTES);
    }
    return stall;
}

/* Waiting requests are not acknowledged, so they cannot be lost. A throughput, and a downtime that
 * reads "down", already show that they are waiting. */
static bool probe_omits_stall(const struct experiment *experiment,
                              const struct experiment_result *result, int probe)
{
    const struct metric_name metric = metric_name_of(experiment->probes[probe].metric);
    const bool counts_outcomes = (metric.flags & METRIC_LATENCY) || metric.sense == SENSE_HARM ||
                                 metric.sense == SENSE_BENEFIT;
    return counts_outcomes && !experiment->probes[probe].before_fault &&
           !(metric.flags & (METRIC_DATA_LOSS | METRIC_THROUGHPUT)) &&
           strcmp(metric.name, "lost") != 0 && !experiment_result_is_still_down(result, probe);
}

bool experiment_result_describe_stall(const struct experiment *experiment,
                                      const struct experiment_result *result, int probe,
                                      uint32_t line, struct error *warning)
{
    const struct experiment_stall *stall = &result->stall;
    char age[32] = "";
    if (!stall->requests || !probe_omits_stall(experiment, result, probe))
        return false;
    value_add_screen(&TEXT(age),
                     &(struct value){.unit = UNIT_DURATION, .number = (int64_t)stall->oldest_ns});
    error_set(warning, ERROR_EXPLORE_STILL_WAITING, 0, stall->client, GROUPED(stall->requests),
              age);
    warning->line = line;
    warning->column = 1;
    return true;
}
