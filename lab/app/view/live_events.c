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
#define CALM_PERCENT 70

/* The editor reconfigures a component by removing it and starting it again in the same instant. */
static bool coincides_with(const struct model *model, const struct news *news, enum trace_id what)
{
    for (const struct news *other = model->news; other < model->news + model->news_count; other++)
        if (other->time_ns == news->time_ns && other->what == what &&
            other->variant == news->variant && (other > news) == (what == TRACE_STARTED) &&
            strcmp(other->who, news->who) == 0)
            return true;
    return false;
}

/* Events that would reveal the answer to an unanswered question are hidden. */
static bool is_visible(const struct frame_context *frame, const struct news *news)
{
    const struct part *part = look_part(frame->looks[0], news->who);
    if (news->what == TRACE_REMOVED && coincides_with(frame->model, news, TRACE_STARTED))
        return false;
    return (frame_context_has_news(frame, 0, news) || frame_context_has_news(frame, 1, news)) &&
           (!(trace_roles(news->what) & TRACE_IS_TOLD) || !part || !part->hides);
}

/* Searches the events of the same instant, in the direction `step`, for the same event. */
static const struct news *duplicate_of(const struct frame_context *frame, uint32_t index, int step)
{
    const struct model *model = frame->model;
    const struct news *news = &model->news[index];
    for (int i = (int)index + step;
         i >= 0 && i < (int)model->news_count && model->news[i].time_ns == news->time_ns; i += step)
        if (model->news[i].what == news->what && strcmp(model->news[i].who, news->who) == 0 &&
            strcmp(model->news[i].whom, news->whom) == 0 && is_visible(frame, &model->news[i]))
            return &model->news[i];
    return NULL;
}

static const char *side_prefix(const struct frame_context *frame, unsigned side)
{
    return frame->sides == 1 ? "" : side ? "B " : "A ";
}

static enum style event_style_of(const struct news *news)
{
    if (trace_roles(news->what) & TRACE_IS_FAULT || news->what == TRACE_HEAP_FULL ||
        news->what == TRACE_LOST || news->what == TRACE_MESSAGES_LOST ||
        news->what == TRACE_LOG_CUT)
        return STYLE_BAD;
    return news->what == TRACE_READY ? STYLE_GOOD : STYLE_TEXT;
}

static struct live_event event_of(struct frame_context *frame, uint32_t index)
{
    const struct news *news = &frame->model->news[index], *other = duplicate_of(frame, index, -1);
    bool is_shared = news->variant < 0 || (other && other->variant != news->variant);
    const char *side =
        is_shared ? "" : side_prefix(frame, (uint32_t)news->variant != frame->variants[0]);
    const struct part *part = look_part(frame->looks[0], news->who);
    const char *who = part ? status_component_name(frame->looks[0], part->id) : news->who;
    char what[160];
    drive_news_add(&TEXT(what), frame->model, news, news->whom);
    if (news->what == TRACE_STARTED && coincides_with(frame->model, news, TRACE_REMOVED))
        text_printf(
            &TEXT(what), "%s",
            tr(frame->model->language, "restarted to apply a change", "변경 적용을 위해 재시작"));
    return (struct live_event){news->time_ns, frame_context_print(frame, "%s%s", side, who),
                               frame_context_print(frame, "%s", what), news->did,
                               event_style_of(news)};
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
    const struct look *look = frame->looks[side];
    const struct status_history *history = &look->tracks.status;
    enum language language = frame->model->language;
    const struct part *user = NULL;
    unsigned users = 0;
    for (uint32_t i = 0; i < look->part_count; i++)
        if (part_is_user(&look->parts[i]) && (look->parts[i].hides || look->parts[i].stays ||
                                              look_number(look, &look->parts[i], "failed")))
            user = &look->parts[i], users++;
    const char *who =
        frame_context_print(frame, "%s%s", side_prefix(frame, side),
                            users == 1 ? user->name : tr(language, "clients", "클라이언트"));
    uint64_t last_ns = 0;
    for (uint32_t i = 0, count = status_history_until(history, look->now_ns); i < count; i++) {
        const struct system_status *sample = &history->samples[i];
        int64_t failed =
            sample->values[STATUS_FAILURES] - (i ? sample[-1].values[STATUS_FAILURES] : 0);
        if (failed > 0) {
            if (!last_ns)
                event_list_insert(list, (struct live_event){sample->now_ns, who,
                                                            tr(language, "requests began to fail",
                                                               "요청 실패 시작"),
                                                            "", STYLE_WARN});
            last_ns = sample->now_ns;
        } else if (last_ns && sample->now_ns >= last_ns + QUIET_NS &&
                   sample->response == STATUS_RESPONDING) {
            event_list_insert(
                list, (struct live_event){sample->now_ns, who,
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
    const struct look *look = frame->looks[side];
    const struct status_history *history = &look->tracks.status;
    enum language language = frame->model->language;
    uint64_t last_ns = 0;
    for (uint32_t i = 0, streak = 0, count = status_history_until(history, look->now_ns); i < count;
         i++) {
        const struct system_status *sample = &history->samples[i];
        bool was_calm = !last_ns || sample->now_ns > last_ns + QUIET_NS;
        streak = sample->values[STATUS_CAPACITY] >= BUSY_PERCENT ? streak + 1 : 0;
        bool starts = was_calm && streak >= BUSY_SAMPLES && look_part_id(look, sample->busiest);
        if (starts || (!was_calm && sample->values[STATUS_CAPACITY] >= CALM_PERCENT))
            last_ns = sample->now_ns;
        if (starts)
            event_list_insert(
                list,
                (struct live_event){
                    sample[1 - BUSY_SAMPLES].now_ns,
                    frame_context_print(frame, "%s%s", side_prefix(frame, side),
                                        status_component_name(look, sample->busiest)),
                    frame_context_print(frame, tr(language, "%s above 80%%", "%s 사용률 80%% 초과"),
                                        resource_name(sample->resource, language)),
                    "", STYLE_WARN});
    }
}

/* Commands and faults are never folded, and they end a run of repeats. */
static bool is_routine(const struct news *news)
{
    return !news->did[0] && !(trace_roles(news->what) & TRACE_IS_FAULT);
}

/* Counts the earlier repeats of an event, and marks them in `folded`. */
static int fold_repeats(const struct frame_context *frame, uint32_t index, bool folded[NEWS_KEPT])
{
    const struct news *all = frame->model->news, *news = &all[index];
    int count = 0;
    for (uint32_t i = index; is_routine(news) && i-- > 0 && is_routine(&all[i]);) {
        if (all[i].what != news->what || all[i].variant != news->variant ||
            strcmp(all[i].who, news->who) != 0 || strcmp(all[i].whom, news->whom) != 0 ||
            duplicate_of(frame, i, 1))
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
        const struct news *news = &model->news[i];
        bool is_startup = news->time_ns < STARTUP_NS && is_routine(news) &&
                          news->what != TRACE_REFUSED_START && event_style_of(news) != STYLE_BAD;
        if (folded[i] || (brief && is_startup) || !is_visible(frame, news) ||
            duplicate_of(frame, i, 1))
            continue;
        struct live_event event = event_of(frame, i);
        int repeats = brief ? fold_repeats(frame, i, folded) : 0;
        if (repeats)
            event.what = frame_context_print(
                frame, tr(model->language, "%s (%d times)", "%s(%d회)"), event.what, repeats + 1);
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

int live_events(struct frame_context *frame, struct canvas *canvas, struct rect area, bool heading,
                bool log_key)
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
                                events[i].who, events[i].what);
        struct rect words = {row, area.column + indent + 2, area.row + area.rows - row,
                             area.columns - indent - 2};
        if (ui_paragraph_rows(words.columns, text) > words.rows)
            break;
        ui_right(canvas, row, area.column + indent, STYLE_MUTED,
                 live_time(frame, events[i].time_ns));
        row += ui_paragraph(canvas, words, 0, STYLE_MUTED, text);
    }
    return row - area.row;
}

int live_markers(struct frame_context *frame, uint64_t start_ns,
                 struct ui_marker markers[UI_MAX_MARKERS])
{
    const struct model *model = frame->model;
    int count = 0;
    for (uint32_t i = 0; i < model->news_count; i++) {
        const struct news *news = &model->news[i];
        bool is_fault = trace_roles(news->what) & TRACE_IS_FAULT;
        bool is_building = strcmp(news->verb, "add") == 0 || news->what == TRACE_REMOVED;
        if (is_building || !is_visible(frame, news) || news->time_ns < start_ns ||
            news->time_ns == 0 || !(is_fault || news->did[0]) ||
            (count && markers[count - 1].at == (int64_t)news->time_ns))
            continue;
        if (count == UI_MAX_MARKERS)
            memmove(markers, markers + 1, (size_t)--count * sizeof *markers);
        struct live_event event = event_of(frame, i);
        const char *description = frame_context_print(frame, "%s: %s", event.who, event.what);
        const char *label = news->did[0] ? news->did : description;
        /* A command names the host, which the diagram does not show if it has one process. */
        const struct part *part = look_part(frame->looks[0], news->who);
        bool renamed =
            part && strcmp(status_component_name(frame->looks[0], part->id), news->who) != 0;
        markers[count++] = (struct ui_marker){
            (int64_t)news->time_ns,
            frame_context_print(frame, UI_MUTED("%s"), renamed ? description : label),
            frame_context_print(frame, UI_MUTED("%s"), news->did[0] ? news->verb : event.who),
            is_fault ? STYLE_BAD | STYLE_BOLD : STYLE_TEXT};
    }
    return count;
}
