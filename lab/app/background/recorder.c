/* Records what a picture needs from a background session, and keeps single instants of it. */
#include "lab/app/background/recorder.h"

#include <stdlib.h>
#include <string.h>

#include "lab/app/history/pre_fault_snapshot.h"
#include "lab/app/model/screens.h"
#include "lab/app/view/frame_context.h"
#include "lab/base/files/alloc.h"
#include "lab/session/snapshot/metric_history.h"

/* --- Recording -------------------------------------------------------------------------------- */

struct recorder *recorder_open(struct session *session, uint32_t variant, unsigned record_flags)
{
    struct recorder *recorder = xcalloc(1, sizeof *recorder);
    struct world *world = session_variant(session, variant)->world;
    for (uint32_t i = 0; i < session_watched(session); i++) {
        const char *name = session_watched_name(session, i);
        struct metric_ref metric;
        struct value value = {0};
        if (!world_metric(world, name, &metric, &(struct error){0}))
            continue;
        world_read(world, metric, &value);
        look_chart(&recorder->live.current, name, value.unit, false);
    }
    if (record_flags & RECORDS_REQUESTS)
        recorder->live.requests = xcalloc(1, sizeof *recorder->live.requests);
    if (record_flags & RECORDS_WIRE) {
        struct ladder_side *capture = xcalloc(1, sizeof *capture);
        capture->world = ladder_listen(&capture->record, world) ? world : NULL;
        recorder->live.capture = capture;
    }
    return recorder;
}

static void trial_snapshot_release(struct trial_snapshot *snapshot)
{
    look_release(&snapshot->current);
    look_release(&snapshot->pre_fault);
    if (snapshot->capture)
        ladder_release(&snapshot->capture->record);
    free(snapshot->capture);
    free(snapshot->requests);
}

void recorder_close(struct recorder *recorder)
{
    if (!recorder)
        return;
    if (recorder->live.capture && recorder->live.capture->world)
        wire_listen(recorder->live.capture->world, NULL, NULL);
    trial_snapshot_release(&recorder->live);
    free(recorder);
}

void recorder_sample(struct recorder *recorder, struct world *world)
{
    struct look *snapshot = &recorder->live.current;
    metric_history_sample(&snapshot->tracks, world);
    for (uint32_t i = 0; i < snapshot->chart_count; i++) {
        struct metric_ref metric;
        struct value value = {0};
        bool known = world_metric(world, snapshot->charts[i].name, &metric, &(struct error){0}) &&
                     world_read(world, metric, &value);
        look_sample(snapshot, i, world->now_ns, known ? value.number : 0);
    }
}

void recorder_on_trace_record(struct recorder *recorder, struct world *world,
                              const struct record *record)
{
    struct trial_snapshot *live = &recorder->live;
    unsigned roles = trace_roles(record->what);
    if (live->requests)
        request_log_add(live->requests, world, record);
    if ((roles & TRACE_IS_FAULT) &&
        (!live->has_fault || world->now_ns - recorder->fault_ns >= PRE_FAULT_BURST_NS)) {
        look_take(&live->pre_fault, world, NULL, NULL);
        live->has_fault = true;
        recorder->fault_ns = world->now_ns;
    }
    /* A large loss has a record for each write, which would push out the fault that caused it. */
    if (!(roles & TRACE_IS_LISTED) || record->what == TRACE_LOST)
        return;
    if (live->event_count == NEWS_KEPT)
        memmove(live->events, live->events + 1, --live->event_count * sizeof *live->events);
    struct news *event = &live->events[live->event_count++];
    *event = (struct news){
        .time_ns = record->time_ns, .what = record->what, .number = record->b, .variant = -1};
    text_add(&TEXT(event->who), component_at(world, record->who)->name);
    text_add(&TEXT(event->whom), trace_whom(world, record));
}

/* --- Snapshots -------------------------------------------------------------------------------- */

static void *duplicate(const void *items, size_t count, size_t item_bytes)
{
    return count ? memcpy(xcalloc(count, item_bytes), items, count * item_bytes) : NULL;
}

/* A pre-fault snapshot has no tracks, so it owns only its figures and settings. */
static void copy_pre_fault_snapshot(struct look *to, const struct look *from)
{
    look_release(to);
    *to = *from;
    to->figures = duplicate(from->figures, from->figure_count, sizeof *from->figures);
    to->figure_room = from->figure_count;
    to->settings = duplicate(from->settings, from->setting_count, sizeof *from->settings);
    to->setting_room = from->setting_count;
}

static void copy_capture(struct trial_snapshot *to, const struct ladder_side *from,
                         struct session *session)
{
    if (!to->capture)
        to->capture = xcalloc(1, sizeof *to->capture);
    struct ladder_side *capture = to->capture;
    ladder_release(&capture->record);
    capture->record = from->record;
    capture->record.first = 0;
    capture->record.segments = xcalloc(from->record.count + 1, sizeof *from->record.segments);
    for (uint32_t i = 0; i < from->record.count; i++)
        capture->record.segments[i] = *ladder_at(&from->record, i);
    capture->row = LADDER_LAST;
    capture->world = from->world;
    ladder_side_take(capture, session, &(struct ladder_choice){0});
    capture->world = NULL; /* The snapshot outlives the world. */
}

void trial_snapshot_take(struct trial_snapshot **snapshot, const struct recorder *recorder,
                         struct session *session, uint32_t variant)
{
    const struct trial_snapshot *live = &recorder->live;
    if (!*snapshot)
        *snapshot = xcalloc(1, sizeof **snapshot);
    struct trial_snapshot *to = *snapshot;
    to->current.chart_count = live->current.chart_count;
    memcpy(to->current.charts, live->current.charts, sizeof to->current.charts);
    metric_history_copy(&to->current.tracks, &live->current.tracks);
    look_take(&to->current, session_variant(session, variant)->world, NULL, NULL);
    if (live->has_fault && (!to->has_fault || to->pre_fault.now_ns != live->pre_fault.now_ns))
        copy_pre_fault_snapshot(&to->pre_fault, &live->pre_fault);
    to->has_fault = live->has_fault;
    to->event_count = live->event_count;
    memcpy(to->events, live->events, live->event_count * sizeof *live->events);
    if (live->capture)
        copy_capture(to, live->capture, session);
    free(to->requests);
    to->requests = duplicate(live->requests, live->requests != NULL, sizeof *live->requests);
}

void trial_snapshot_show(const struct trial_snapshot *snapshot, struct frame_context *frame)
{
    frame->recorded = true;
    frame->looks[0] = &snapshot->current;
    frame->pre_fault[0] = snapshot->has_fault ? &snapshot->pre_fault : NULL;
    frame->events = snapshot->events;
    frame->event_count = snapshot->event_count;
    frame->capture = snapshot->capture;
    frame->requests = snapshot->requests;
}

void trial_snapshot_free(struct trial_snapshot *snapshot)
{
    if (snapshot)
        trial_snapshot_release(snapshot);
    free(snapshot);
}
