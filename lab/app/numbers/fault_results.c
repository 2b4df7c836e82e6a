/* Divides the status history among the faults. */
#include "lab/app/numbers/fault_results.h"

#include <assert.h>
#include <string.h>

#include "sim/engine/trace.h"

/* After an impact, a fault's effects end once this much time has passed without another. */
#define RECOVERED_NS (5 * SECOND_NS)
/* A fault without any impact is watched for this long, which exceeds the usual timeouts. */
#define HARMLESS_NS (60 * SECOND_NS)

/* Index 0 is the state before the run, then come the samples, and `last` is the present. */
struct run_samples {
    const struct look *snapshot;
    uint32_t last;
};

static const struct system_status *get_status_sample(const struct run_samples *samples,
                                                     uint32_t index)
{
    static const struct system_status start;
    assert(index <= samples->last);
    return index == 0               ? &start
           : index == samples->last ? &samples->snapshot->status
                                    : &samples->snapshot->tracks.status.samples[index - 1];
}

/* A sample from the very instant of a fault may already include its loss. */
static uint32_t find_sample_index_before(const struct run_samples *samples, uint64_t time_ns)
{
    return time_ns ? status_history_until(&samples->snapshot->tracks.status, time_ns - 1) : 0;
}

static int64_t count_lost_between_samples(const struct system_status *from,
                                          const struct system_status *to)
{
    int64_t before = from->lost_unit == to->lost_unit ? from->values[STATUS_LOST] : 0;
    return status_is_wrong(to) || to->values[STATUS_LOST] < before
               ? 0
               : to->values[STATUS_LOST] - before;
}

/* Returns whether deliveries were missed in about the second up to a sample. */
static bool has_missed_deliveries(const struct run_samples *samples, uint32_t index)
{
    const struct system_status *sample = get_status_sample(samples, index);
    return sample->lost_unit == STATUS_DELIVERIES &&
           count_lost_between_samples(get_status_sample(samples, index > 2 ? index - 2 : 0),
                                      sample) > 0;
}

static struct fault_result begin_fault_result(const struct run_samples *samples,
                                              const struct news *fault)
{
    uint32_t base = find_sample_index_before(samples, fault->time_ns);
    return (struct fault_result){.start_ns = fault->time_ns,
                                 .trace = (enum trace_id)fault->what,
                                 .lost = has_missed_deliveries(samples, base) ? FAULT_UNKNOWN : 0,
                                 .failed =
                                     get_status_sample(samples, base)->failing ? FAULT_UNKNOWN : 0};
}

static bool sample_shows_fault_impact(const struct run_samples *samples, uint32_t index,
                                      const struct fault_result *result)
{
    const struct system_status *sample = get_status_sample(samples, index);
    return sample->response > STATUS_RESPONDING ||
           (sample->failing && result->failed != FAULT_UNKNOWN) ||
           (result->lost != FAULT_UNKNOWN && has_missed_deliveries(samples, index));
}

/* A sample describes the second before it, so it must be that much later than the latest fault. */
static bool next_fault_overlaps_result(const struct run_samples *samples,
                                       const struct fault_result *result, uint64_t latest_ns,
                                       uint64_t next_ns)
{
    uint32_t before = find_sample_index_before(samples, next_ns);
    if (get_status_sample(samples, before)->now_ns < latest_ns + SECOND_NS)
        return true;
    /* Requests that were stuck in an outage still fail for a moment after the service is back. */
    bool was_down = false;
    for (uint32_t i = find_sample_index_before(samples, latest_ns) + 1; i <= before; i++)
        was_down = was_down || get_status_sample(samples, i)->response > STATUS_RESPONDING;
    return was_down ? get_status_sample(samples, before)->response > STATUS_RESPONDING
                    : sample_shows_fault_impact(samples, before, result);
}

/* Adds up the harm from the first fault to the sample `end`.  `latest_ns` is the last fault. */
static void finish_fault_result(struct fault_result *result, const struct run_samples *samples,
                                uint64_t latest_ns, uint32_t end)
{
    uint32_t base = find_sample_index_before(samples, result->start_ns), index = base;
    uint64_t impact_end_ns = latest_ns + HARMLESS_NS;
    while (index < end && get_status_sample(samples, index)->now_ns < impact_end_ns) {
        int64_t before = get_status_sample(samples, index)->values[STATUS_FAILURES];
        const struct system_status *sample = get_status_sample(samples, ++index);
        /* The total falls when a client is removed, so only its growth counts. */
        if (result->failed != FAULT_UNKNOWN && sample->values[STATUS_FAILURES] > before)
            result->failed += sample->values[STATUS_FAILURES] - before;
        if (sample->now_ns >= latest_ns && sample_shows_fault_impact(samples, index, result))
            impact_end_ns = sample->now_ns + RECOVERED_NS;
    }
    const struct system_status *first = get_status_sample(samples, base),
                               *impact_end = get_status_sample(samples, index);
    /* A lost write may come to light long after the service is back, as when a partition heals. */
    const struct system_status *last = get_status_sample(samples, end);
    last = last->lost_unit == STATUS_DELIVERIES ? impact_end : last;
    result->lost_unit = last->lost_unit;
    if (result->lost != FAULT_UNKNOWN)
        result->lost = count_lost_between_samples(first, last);
    result->down_ns =
        impact_end->down_ns > first->down_ns ? impact_end->down_ns - first->down_ns : 0;
    while (index < end && !result->is_outdated)
        result->is_outdated = sample_shows_fault_impact(samples, ++index, result);
}

/* One command may cause several events, such as a cut for each link of a partition. */
static bool is_same_fault(const struct news *a, const struct news *b)
{
    return a->time_ns == b->time_ns && strcmp(a->did, b->did) == 0;
}

static bool is_fix_time(const struct fix_times *fixes, uint64_t time_ns)
{
    for (int i = 0; fixes && i < fixes->count; i++)
        if (fixes->times_ns[i] == time_ns)
            return true;
    return false;
}

void fix_times_add(struct fix_times *fixes, uint64_t time_ns)
{
    if (fixes->count < MAX_FIX_TIMES && !is_fix_time(fixes, time_ns))
        fixes->times_ns[fixes->count++] = time_ns;
}

int compute_latest_fault_results(struct fault_result results[2], const struct look *snapshot,
                                 uint32_t variant, const struct news *events, uint32_t event_count,
                                 const struct fix_times *fixes)
{
    const struct run_samples samples = {
        snapshot, status_history_until(&snapshot->tracks.status, snapshot->now_ns) + 1};
    const struct news *latest = NULL;
    int count = 0;
    for (const struct news *fault = events; fault < events + event_count; fault++) {
        if (!(trace_roles(fault->what) & TRACE_IS_FAULT) || fault->time_ns > snapshot->now_ns ||
            (fault->variant >= 0 && (uint32_t)fault->variant != variant))
            continue;
        /* The history of a variant may begin after the fault. */
        if (fault->time_ns > SECOND_NS && find_sample_index_before(&samples, fault->time_ns) == 0)
            continue;
        if (latest && is_same_fault(latest, fault)) {
            if (fault->what == TRACE_DESTROYED) /* Its power cut comes first. */
                results[0].trace = TRACE_DESTROYED;
            continue;
        }
        if (!latest ||
            !next_fault_overlaps_result(&samples, results, latest->time_ns, fault->time_ns)) {
            if (latest) {
                finish_fault_result(results, &samples, latest->time_ns,
                                    find_sample_index_before(&samples, fault->time_ns));
                results[1] = results[0];
            }
            results[0] = begin_fault_result(&samples, fault);
            count = latest ? 2 : 1;
        }
        if (!fault->typed && is_fix_time(fixes, fault->time_ns))
            results[0].includes_fix = true;
        else
            results[0].fault_count++;
        latest = fault;
    }
    if (latest)
        finish_fault_result(results, &samples, latest->time_ns, samples.last);
    return count;
}
