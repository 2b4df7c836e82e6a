/* Derives the periods of faults and outages from a run's schedule and status history. */
#include "lab/screens/lesson/steps/frame.h"

#include <string.h>

#include "lab/app/view/status_bar.h"
#include "lab/screens/lesson/flow/schedule.h"
#include "lab/tui/ui/diagram.h"

/* A fault takes up to this long to show in the status. */
#define DETECTION_NS (5 * SECOND_NS / 2)

static bool is_saturated(const struct system_status *sample)
{
    return ui_utilization_style(sample->values[STATUS_CAPACITY], 100) == STYLE_BAD;
}

static bool is_slow(const struct system_status *sample)
{
    return sample->values[STATUS_LATENCY] >= (int64_t)SECOND_NS;
}

static bool is_below_offered_load(const struct system_status *sample)
{
    return 10 * sample->values[STATUS_THROUGHPUT] < 9 * sample->offered;
}

/* A few failures are not an outage, and neither is a long poll that waits in a healthy system.
 * `sample` must not be the first of its history. */
static bool is_failing(const struct system_status *sample, bool after_fault)
{
    bool failed = sample->values[STATUS_FAILURES] > sample[-1].values[STATUS_FAILURES];
    if (sample->response > STATUS_RESPONDING)
        return failed || after_fault || is_saturated(sample);
    if (sample->values[STATUS_LOST] > sample[-1].values[STATUS_LOST])
        return true;
    if (is_saturated(sample) && 4 * sample->values[STATUS_THROUGHPUT] < 3 * sample->offered)
        return true;
    return (failed && (is_below_offered_load(sample) || sample->response != STATUS_RESPONDING)) ||
           (is_slow(sample) && is_saturated(sample));
}

static bool starts_partition(const struct schedule *schedule, uint64_t time_ns)
{
    for (uint32_t i = 0; i < schedule->count; i++)
        if (schedule->events[i].time_ns == time_ns && strcmp(schedule->events[i].verb, "cut") == 0)
            return true;
    return false;
}

/* A fault is in effect until its scheduled end, or for as long as its consequences last. If it has
 * neither, the component stays down. A partition lasts until it is healed, even if the clients
 * no longer notice it. */
static int add_faults(const struct schedule *schedule, const struct look *snapshot,
                      struct ui_span *spans)
{
    const struct status_history *history = &snapshot->tracks.status;
    uint64_t until_ns = snapshot->now_ns, start_ns, end_ns;
    int count = 0;
    for (; until_ns > 0 && schedule_outage(schedule, until_ns, &start_ns, &end_ns);
         until_ns = start_ns - 1) {
        uint32_t first = status_history_until(history, start_ns);
        uint32_t last = status_history_until(history, until_ns);
        uint32_t latest = last;
        while (last > first && last > 1 && !is_failing(&history->samples[last - 1], true) &&
               !is_slow(&history->samples[last - 1]) &&
               (end_ns == TIME_NEVER || !is_saturated(&history->samples[last - 1])))
            last--;
        if (last > first && (end_ns == TIME_NEVER ? !starts_partition(schedule, start_ns)
                                                  : history->samples[last - 1].now_ns > end_ns))
            end_ns = last == latest ? until_ns : history->samples[last - 1].now_ns;
        /* A fault that lasts until the next one leaves no gap before it. */
        spans[count++] =
            (struct ui_span){start_ns, end_ns < until_ns ? end_ns : until_ns + 1, STYLE_WARN};
    }
    return count;
}

/* Merges a period into the last span if that span has the same style and ended at most a second
 * earlier. Otherwise appends it. Returns the new count. */
static int add_period(struct ui_span spans[TIMELINE_SPANS], int count, struct ui_span period)
{
    struct ui_span *last = count ? &spans[count - 1] : NULL;
    if (last && last->style == period.style && period.start_ns >= last->start_ns &&
        period.start_ns <= last->end_ns + SECOND_NS)
        last->end_ns = period.end_ns > last->end_ns ? period.end_ns : last->end_ns;
    else if (count < TIMELINE_SPANS)
        spans[count++] = period;
    return count;
}

/* A sample covers the time since the previous sample. If an event other than a recovery falls
 * into that time, the period starts at the event. `sample` must not be the first of its history. */
static uint64_t period_start(const struct schedule *schedule, const struct system_status *sample)
{
    for (uint32_t i = 0; i < schedule->count; i++) {
        const struct scheduled_event *event = &schedule->events[i];
        if (event->time_ns >= sample[-1].now_ns && event->time_ns <= sample->now_ns &&
            event_kind(event) != EVENT_RECOVERY)
            return event->time_ns;
    }
    return sample[-1].now_ns;
}

/* An outage ends with a successful response, not when the users have given up. */
int timeline_spans(const struct schedule *schedule, const struct look *snapshot,
                   struct ui_span spans[TIMELINE_SPANS])
{
    const struct status_history *history = &snapshot->tracks.status;
    uint32_t sample_count = status_history_until(history, snapshot->now_ns);
    int count = add_faults(schedule, snapshot, spans);
    for (uint32_t i = 1; i < sample_count && count < TIMELINE_SPANS / 2; i++) {
        const struct system_status *sample = &history->samples[i];
        bool has_begun = schedule->count == 0 || sample->now_ns > schedule->events[0].time_ns;
        if (has_begun && is_saturated(sample) &&
            sample->values[STATUS_LATENCY] >= (int64_t)STATUS_SLOW_NS(STATUS_DEFAULT_GOAL_NS))
            count = add_period(
                spans, count,
                (struct ui_span){period_start(schedule, sample),
                                 i + 1 == sample_count ? snapshot->now_ns : sample->now_ns,
                                 STYLE_WARN});
    }
    bool failing = false;
    for (uint32_t i = 1; i < sample_count; i++) {
        const struct system_status *sample = &history->samples[i];
        uint64_t start_ns = period_start(schedule, sample), fault_ns, repair_ns;
        bool after_fault = schedule_outage(schedule, sample->now_ns, &fault_ns, &repair_ns);
        failing =
            is_failing(sample, after_fault) || (failing && sample->response != STATUS_RESPONDING);
        if (!failing)
            continue;
        if (after_fault && sample->now_ns - fault_ns <= DETECTION_NS)
            start_ns = fault_ns;
        uint64_t end_ns = i + 1 == sample_count ? snapshot->now_ns : sample->now_ns;
        count = add_period(spans, count, (struct ui_span){start_ns, end_ns, STYLE_BAD});
    }
    return count;
}
