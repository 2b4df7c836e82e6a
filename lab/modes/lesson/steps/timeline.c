/*
 * Labels the events of a lesson's run, and builds the caption that describes the current moment.
 */
#include "lab/modes/lesson/steps/frame.h"

#include <string.h>

#include "lab/app/clock/drive.h"
#include "lab/course/lesson/annotations.h"
#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/flow/prose_words.h"

struct labelled_event {
    struct scheduled_event event;
    const char *label;
    bool has_custom_label; /* An `event` line gives the label. */
};

static enum lesson_step annotated_step(const struct model *model)
{
    return flow_of(model)->step == STEP_VARY ? STEP_VARY : flow_run_step(model);
}

/* An `event` line may also mark a time without a command, such as the end of `for 60s`. */
static int add_annotated_events(const struct model *model,
                                struct labelled_event events[SCHEDULE_MAX_EVENTS], int count)
{
    enum lesson_step step = annotated_step(model);
    const struct annotation *line;
    for (uint32_t i = 0; count < SCHEDULE_MAX_EVENTS &&
                         (line = lesson_annotation(flow_text(model), ANNOTATION_EVENT, step,
                                                   flow_part(model, step), i));
         i++) {
        struct scheduled_event event = {.time_ns = line->time_ns};
        int index = 0;
        for (; index < count && events[index].event.time_ns < line->time_ns; index++)
            if (events[index].event.time_ns + events[index].event.duration_ns == line->time_ns)
                text_add(&TEXT(event.verb), "resume"); /* This makes it a recovery. */
        if (!line->text[0] || (index < count && events[index].event.time_ns == line->time_ns))
            continue;
        memmove(&events[index + 1], &events[index], (size_t)(count++ - index) * sizeof *events);
        events[index] = (struct labelled_event){event, line->text, true};
    }
    return count;
}

/* If the compared scenarios have different faults at the same instant, the event is labelled
 * with the current question's fault. */
static int list_events(struct frame_context *frame,
                       struct labelled_event events[SCHEDULE_MAX_EVENTS])
{
    const struct model *model = frame->model;
    const struct schedule *schedule = &flow_of(model)->schedule;
    const struct question *question = frame->current.question;
    enum lesson_step step = annotated_step(model);
    bool has_fault = question && question->fault.count && frame->fault_ns &&
                     (step != STEP_VARY || flow_of(model)->fault[0]);
    uint32_t total = schedule->count ? schedule->count : has_fault;
    int count = 0;
    for (uint32_t i = 0; i < total; i++) {
        struct scheduled_event event = schedule->events[i];
        char label[96];
        if (has_fault && (!schedule->count || event.time_ns == frame->fault_ns))
            event = event_of_command(&question->fault, frame->fault_ns);
        const char *custom_label =
            lesson_event_label(flow_text(model), step, flow_part(model, step), event.time_ns);
        event_label_add(&TEXT(label), &event, model->language);
        if (!custom_label || custom_label[0])
            events[count++] = (struct labelled_event){
                event, custom_label ? custom_label : frame_context_print(frame, "%s", label),
                custom_label != NULL};
    }
    return add_annotated_events(model, events, count);
}

void timeline_fill_panel(struct frame_context *frame, struct panel *panel)
{
    static const enum panel_event_kind kinds[] = {[EVENT_CHANGE] = PANEL_CHANGE,
                                                  [EVENT_FAULT] = PANEL_FAULT,
                                                  [EVENT_RECOVERY] = PANEL_REPAIR};
    const struct model *model = frame->model;
    const struct look *snapshot = frame->looks[flow_side(frame, frame->current.question)];
    struct labelled_event events[SCHEDULE_MAX_EVENTS];
    panel->language = model->language;
    panel->now_ns = model->look.now_ns;
    panel->is_playing = drive_moving(&model->drive);
    panel->speed = drive_speed(&model->drive);
    if (panel->is_playing && !model->drive.playing)
        panel->state = tr(model->language, "skipping", "건너뛰기");
    panel->runs[0] = panel_make_status_run(&snapshot->status, &snapshot->tracks.status);
    panel->run_count = !frame->unanswered;
    for (int i = list_events(frame, events); i-- > 0;)
        panel_add_event(panel, events[i].event.time_ns, kinds[event_kind(&events[i].event)],
                        events[i].label);
}

/* --- Captions --------------------------------------------------------------------------------- */

static const char *whole_seconds(struct frame_context *frame, uint64_t time_ns)
{
    return frame_context_print(frame, tr(frame->model->language, "%u s", "%u초"),
                               (unsigned)(time_ns / SECOND_NS));
}

static const char *past_headline(struct frame_context *frame, const struct labelled_event *latest)
{
    enum language language = frame->model->language;
    uint64_t age_ns = frame->model->look.now_ns - latest->event.time_ns;
    char past[200];
    if (latest->has_custom_label)
        text_printf(&TEXT(past), tr(language, "%s:", "%s"), latest->label);
    else
        event_past_add(&TEXT(past), &latest->event, language);
    const char *description = frame_prose(frame, past), *age = whole_seconds(frame, age_ns);
    if (age_ns < SECOND_NS)
        return frame_context_print(frame, tr(language, "%s just now.", "방금 %s."), description);
    return language == LANGUAGE_KO ? frame_context_print(frame, "%s 전 %s.", age, description)
                                   : frame_context_print(frame, "%s %s ago.", description, age);
}

/* The headline announces the next event until the question's fault occurs, and then reports the
 * latest event. */
static const char *default_headline(struct frame_context *frame)
{
    struct labelled_event events[SCHEDULE_MAX_EVENTS];
    uint64_t now_ns = frame->model->look.now_ns;
    int count = list_events(frame, events), next = 0;
    while (next < count && events[next].event.time_ns <= now_ns)
        next++;
    if (next > 0 && (next == count || now_ns >= frame->fault_ns))
        return past_headline(frame, &events[next - 1]);
    if (next == count)
        return flow_of(frame->model)->ended
                   ? tr(frame->model->language, "The run has ended.", "실행이 끝났습니다.")
                   : tr(frame->model->language, "The system is running.",
                        "시스템이 실행 중입니다.");
    const char *wait = whole_seconds(frame, events[next].event.time_ns - now_ns + SECOND_NS - 1);
    return frame->model->language == LANGUAGE_KO
               ? frame_context_print(frame, "%s 뒤 %s.", wait, events[next].label)
               : frame_context_print(frame, "%s in %s.", events[next].label, wait);
}

static const char *live_prose(struct frame_context *frame, const char *prose)
{
    char filled[PROSE_BYTES];
    prose_format_live(&TEXT(filled), frame->model, prose ? prose : "");
    return frame_context_print(frame, "%s", filled);
}

const char *timeline_caption(struct frame_context *frame)
{
    const struct model *model = frame->model;
    enum lesson_step step = flow_run_step(model);
    uint32_t part = flow_part(model, step);
    const struct annotation *result =
        flow_at_result(model) ? lesson_result_caption(flow_text(model), step, part) : NULL;
    const struct annotation *caption =
        lesson_caption(flow_text(model), step, part, model->look.now_ns);
    const struct block *paragraph = flow_block(model, STEP_WATCH, BLOCK_PARAGRAPH, NULL);
    const char *headline, *detail = "";
    if (result) {
        headline = frame_prose(frame, result->text);
        detail = frame_prose(frame, result->detail ? result->detail : "");
    } else if (caption) {
        headline = live_prose(frame, caption->text);
        detail = live_prose(frame, caption->detail);
    } else {
        headline = default_headline(frame);
        if (paragraph)
            detail =
                live_prose(frame, frame_context_print(frame, "%.*s",
                                                      (int)lesson_sentence_length(paragraph->words),
                                                      paragraph->words));
    }
    return frame_context_print(frame, UI_STRONG("%s") "%s%s", headline, detail[0] ? "\n" : "",
                               detail);
}
