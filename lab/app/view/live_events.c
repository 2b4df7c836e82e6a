/*
 * Lists and draws the events of a run: those that the components reported, and changes in the
 * system's status.
 */
#include "lab/app/view/live.h"

#include <string.h>

#include "lab/app/clock/drive.h"

#define QUIET_NS     (5 * SECOND_NS) /* Failures that are closer together count as one period. */
#define STARTUP_NS   (SECOND_NS / 2)
#define BUSY_PERCENT 80
#define BUSY_SAMPLES 6
#define RECOVERED_PERCENT 70

/* The editor reconfigures a component by removing it and starting it again in the same instant. */
static bool coincides_with(const struct model *model, const struct news *record,
                           enum trace_id trace_id)
{
    for (const struct news *other = model->news; other < model->news + model->news_count; other++)
        if (other->time_ns == record->time_ns && other->what == trace_id &&
            other->variant == record->variant && (other > record) == (trace_id == TRACE_STARTED) &&
            strcmp(other->who, record->who) == 0)
            return true;
    return false;
}

/* Counts the links of `host` that were cut or restored together with that of `record`. */
static int count_link_events(const struct model *model, const struct news *record, const char *host)
{
    int count = 0;
    if (record->what != TRACE_CUT && record->what != TRACE_HEALED)
        return 0;

    for (const struct news *other = model->news; other < model->news + model->news_count; other++)
        count += other->time_ns == record->time_ns && other->what == record->what &&
                 other->variant == record->variant && strcmp(other->who, host) == 0;
    return count;
}

/* An isolation cuts both directions of every link of a host. Its peers would seem to be cut off
 * themselves, so only the host's own events are listed. */
static bool is_peer_of_isolated_host(const struct model *model, const struct news *record)
{
    return count_link_events(model, record, record->whom) >
           ui_max(1, count_link_events(model, record, record->who));
}

static const char *describe_isolation(const struct news *record, enum language language)
{
    if (record->what == TRACE_CUT)
        return tr(language, "cut off from other hosts", "다른 호스트와 네트워크 단절");
    return tr(language, "links to other hosts restored", "다른 호스트와 네트워크 복구");
}

/* Events that would reveal the answer to an unanswered question are hidden. */
static bool is_visible(const struct frame_context *frame, const struct news *record)
{
    const struct part *component = look_part(frame->looks[0], record->who);
    /* A client that the editor has replaced logs no start, but it still exists. */
    if (record->what == TRACE_REMOVED && ((component && component->kind == KIND_CLIENT) ||
                                          coincides_with(frame->model, record, TRACE_STARTED)))
        return false;
    return (frame_context_has_event(frame, 0, record) ||
            frame_context_has_event(frame, 1, record)) &&
           (!(trace_roles(record->what) & TRACE_IS_TOLD) || !component || !component->hides);
}

/* Searches the events of the same instant, in the direction `step`, for the same event. */
static const struct news *duplicate_of(const struct frame_context *frame, uint32_t index, int step)
{
    const struct model *model = frame->model;
    const struct news *record = &model->news[index];
    const bool is_link_event = record->what == TRACE_CUT || record->what == TRACE_HEALED;
    for (int i = (int)index + step;
         i >= 0 && i < (int)model->news_count && model->news[i].time_ns == record->time_ns;
         i += step)
        if (model->news[i].what == record->what && strcmp(model->news[i].who, record->who) == 0 &&
            (is_link_event || strcmp(model->news[i].whom, record->whom) == 0) &&
            is_visible(frame, &model->news[i]))
            return &model->news[i];
    return NULL;
}

static const char *side_prefix(const struct frame_context *frame, unsigned side)
{
    return frame->sides == 1 ? "" : side ? "B " : "A ";
}

static enum style event_style_of(const struct news *record)
{
    if (trace_roles(record->what) & TRACE_IS_FAULT || record->what == TRACE_HEAP_FULL ||
        record->what == TRACE_LOST || record->what == TRACE_MESSAGES_LOST ||
        record->what == TRACE_LOG_CUT)
        return STYLE_BAD;
    return record->what == TRACE_READY ? STYLE_GOOD : STYLE_TEXT;
}

static struct live_event event_of(struct frame_context *frame, uint32_t index)
{
    const struct news *record = &frame->model->news[index], *other = duplicate_of(frame, index, -1);
    bool is_shared = record->variant < 0 || (other && other->variant != record->variant);
    const char *side =
        is_shared ? "" : side_prefix(frame, (uint32_t)record->variant != frame->variants[0]);
    const struct part *component = look_part(frame->looks[0], record->who);
    const char *source =
        component ? status_component_name(frame->looks[0], component->id) : record->who;
    char description[160];
    struct text text = TEXT(description);
    drive_news_add(&text, frame->model, record, record->whom);
    if (count_link_events(frame->model, record, record->who) > 1)
        text_add(&TEXT_CLEARED(description), describe_isolation(record, frame->model->language));
    if (record->what == TRACE_STARTED && coincides_with(frame->model, record, TRACE_REMOVED))
        text_printf(
            &TEXT(description), "%s",
            tr(frame->model->language, "restarted to apply a change", "변경 적용을 위해 재시작"));
    return (struct live_event){record->time_ns, frame_context_print(frame, "%s%s", side, source),
                               frame_context_print(frame, "%s", description), record->did,
                               event_style_of(record)};
}

struct event_list {
    struct live_event *events;
    int count, max;
};

/* Keeps the list sorted with the newest first.  If it is full, the oldest event drops out. */
static void event_list_insert(struct event_list *list, struct live_event event)
{
    int index = 0;
    while (index < list->count && list->events[index].time_ns >= event.time_ns)
        index++;
    if (index == list->max)
        return;
    list->count = ui_min(list->count + 1, list->max);
    memmove(list->events + index + 1, list->events + index,
            (size_t)(list->count - 1 - index) * sizeof event);
    list->events[index] = event;
}

static void add_failure_periods(struct frame_context *frame, unsigned side, struct event_list *list)
{
    const struct look *snapshot = frame->looks[side];
    const struct status_history *history = &snapshot->tracks.status;
    enum language language = frame->model->language;
    const struct part *client = NULL;
    unsigned client_count = 0;
    for (uint32_t i = 0; i < snapshot->part_count; i++)
        if (part_is_user(&snapshot->parts[i]) &&
            (snapshot->parts[i].hides || snapshot->parts[i].stays ||
             look_number(snapshot, &snapshot->parts[i], "failed")))
            client = &snapshot->parts[i], client_count++;
    const char *source = frame_context_print(
        frame, "%s%s", side_prefix(frame, side),
        client_count == 1 ? client->name : tr(language, "clients", "클라이언트"));
    uint64_t last_ns = 0;
    for (uint32_t i = 0, count = status_history_until(history, snapshot->now_ns); i < count; i++) {
        const struct system_status *sample = &history->samples[i];
        int64_t failed =
            sample->values[STATUS_FAILURES] - (i ? sample[-1].values[STATUS_FAILURES] : 0);
        if (failed > 0) {
            if (!last_ns)
                event_list_insert(list, (struct live_event){sample->now_ns, source,
                                                            tr(language, "requests began to fail",
                                                               "요청 실패 시작"),
                                                            "", STYLE_WARN});
            last_ns = sample->now_ns;
        } else if (last_ns && sample->now_ns >= last_ns + QUIET_NS &&
                   sample->response == STATUS_RESPONDING) {
            event_list_insert(
                list, (struct live_event){sample->now_ns, source,
                                          tr(language, "no failures for 5 s", "5초간 실패 없음"),
                                          "", STYLE_GOOD});
            last_ns = 0;
        }
    }
}

/* A small pool is often exhausted for an instant, so a resource counts as busy only after
 * several consecutive samples. */
static void add_busy_periods(struct frame_context *frame, unsigned side, struct event_list *list)
{
    const struct look *snapshot = frame->looks[side];
    const struct status_history *history = &snapshot->tracks.status;
    enum language language = frame->model->language;
    uint64_t last_ns = 0;
    for (uint32_t i = 0, streak = 0, count = status_history_until(history, snapshot->now_ns);
         i < count; i++) {
        const struct system_status *sample = &history->samples[i];
        bool was_idle = !last_ns || sample->now_ns > last_ns + QUIET_NS;
        streak = sample->values[STATUS_CAPACITY] >= BUSY_PERCENT ? streak + 1 : 0;
        bool starts = was_idle && streak >= BUSY_SAMPLES && look_part_id(snapshot, sample->busiest);
        if (starts || (!was_idle && sample->values[STATUS_CAPACITY] >= RECOVERED_PERCENT))
            last_ns = sample->now_ns;
        if (starts)
            event_list_insert(
                list,
                (struct live_event){
                    sample[1 - BUSY_SAMPLES].now_ns,
                    frame_context_print(frame, "%s%s", side_prefix(frame, side),
                                        status_component_name(snapshot, sample->busiest)),
                    frame_context_print(frame, tr(language, "%s above 80%%", "%s 사용률 80%% 초과"),
                                        resource_name(sample->resource, language)),
                    "", STYLE_WARN});
    }
}

/* Commands and faults are never folded, and they end a run of repeats. */
static bool is_routine(const struct news *record)
{
    return !record->did[0] && !(trace_roles(record->what) & TRACE_IS_FAULT);
}

/* Counts the earlier repeats of an event, and marks them in `folded`. */
static int fold_repeats(const struct frame_context *frame, uint32_t index, bool folded[NEWS_KEPT])
{
    const struct news *records = frame->model->news, *record = &records[index];
    int count = 0;
    for (uint32_t i = index; is_routine(record) && i-- > 0 && is_routine(&records[i]);) {
        if (records[i].what != record->what || records[i].variant != record->variant ||
            strcmp(records[i].who, record->who) != 0 ||
            strcmp(records[i].whom, record->whom) != 0 || duplicate_of(frame, i, 1))
            continue;
        folded[i] = true;
        count++;
    }
    return count;
}

/* `brief` folds repeats, and omits the events that components report during initial startup. */
static int list_events(struct frame_context *frame, struct live_event *events, int max, bool brief)
{
    const struct model *model = frame->model;
    struct event_list list = {events, 0, max};
    bool folded[NEWS_KEPT] = {0};
    for (uint32_t i = model->news_count; i-- > 0 && list.count < max;) {
        const struct news *record = &model->news[i];
        bool is_startup = record->time_ns < STARTUP_NS && is_routine(record) &&
                          record->what != TRACE_REFUSED_START &&
                          event_style_of(record) != STYLE_BAD;
        if (folded[i] || (brief && is_startup) || !is_visible(frame, record) ||
            duplicate_of(frame, i, 1) || is_peer_of_isolated_host(model, record))
            continue;
        struct live_event event = event_of(frame, i);
        int repeats = brief ? fold_repeats(frame, i, folded) : 0;
        if (repeats)
            event.description =
                frame_context_print(frame, tr(model->language, "%s (%d times)", "%s(%d회)"),
                                    event.description, repeats + 1);
        events[list.count++] = event;
    }
    for (unsigned side = 0; side < frame->sides; side++) {
        if (!frame->looks[side]->status.hidden[STATUS_FAILURES])
            add_failure_periods(frame, side, &list);
        if (!frame->looks[side]->status.hidden[STATUS_CAPACITY])
            add_busy_periods(frame, side, &list);
    }
    return list.count;
}

int live_events_collect(struct frame_context *frame, struct live_event *events, int max)
{
    return list_events(frame, events, max, false);
}

int live_events_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                     bool heading, bool log_key)
{
    enum language language = frame->model->language;
    struct live_event events[LIVE_EVENTS_MAX];
    int end = area.column + area.columns, row = area.row + heading;
    if (area.rows <= heading)
        return 0;
    int count = list_events(frame, events, ui_min(area.rows - heading, LIVE_EVENTS_MAX), true);
    if (count == 0)
        return 0;
    const char *hint = tr(language, UI_YOU("l") " full log", UI_YOU("l") " 전체 로그");
    if (heading)
        ui_heading(canvas, area.row, area.column, area.columns, tr(language, "Events", "이벤트"),
                   log_key ? hint : NULL);
    if (heading && log_key)
        canvas_spot(canvas, area.row, end - ui_width(hint), 1, ui_width(hint), spot_key("l"));
    int indent = 0;
    for (int i = 0; i < count; i++)
        indent = ui_max(indent, ui_width(live_time(frame, events[i].time_ns)));
    for (int i = 0; i < count && row < area.row + area.rows; i++) {
        const char *text =
            frame_context_print(frame, UI_STYLED("%s") ": %s", UI_LETTER(events[i].style),
                                events[i].source, events[i].description);
        struct rect text_area = {row, area.column + indent + 2, area.row + area.rows - row,
                                 area.columns - indent - 2};
        if (ui_paragraph_rows(text_area.columns, text) > text_area.rows)
            break;
        ui_right(canvas, row, area.column + indent, STYLE_MUTED,
                 live_time(frame, events[i].time_ns));
        row += ui_paragraph(canvas, text_area, 0, STYLE_MUTED, text);
    }
    return row - area.row;
}

bool live_is_marked(const struct frame_context *frame, const struct news *record)
{
    bool is_edit = strcmp(record->verb, "add") == 0 || record->what == TRACE_REMOVED;
    return !is_edit && record->time_ns > 0 && is_visible(frame, record);
}
