/* A meeting goes from question to question; left half done, it can be gone on with. */
#include "lab/screens/lesson/meeting/meeting.h"

#include <stdio.h>
#include <string.h>

#include "lab/screens/lesson/flow/flow.h"
#include "lab/app/home.h"
#include "lab/screens/lesson/meeting/save_meeting.h"

static uint32_t place_of(const struct model *model, const char *id)
{
    uint32_t i = 0;
    while (i < model->home.lesson_count && strcmp(model->home.lessons[i]->id, id) != 0)
        i++;
    return i;
}

const struct lesson *meeting_lesson(const struct model *model, uint32_t at)
{
    uint32_t place = at < meeting_of(model)->lesson_count
                         ? place_of(model, meeting_of(model)->lessons[at])
                         : model->home.lesson_count;
    return place < model->home.lesson_count ? model->home.lessons[place] : NULL;
}

/* Its lesson is here and whole; else `why` says where it is wrong. */
static bool can_be_asked(struct model *model, uint32_t at, char why[LINE_BYTES])
{
    uint32_t place = place_of(model, meeting_of(model)->lessons[at]);
    if (place == model->home.lesson_count)
        return false;
    if (home_open(model, place))
        return true;
    memcpy(why, model->message, LINE_BYTES);
    return false;
}

bool meeting_read(struct model *model, uint32_t at)
{
    char why[LINE_BYTES];
    return can_be_asked(model, at, why);
}

/* The question that is under way; one whose lesson is not here any more, or cannot be read, is
 * passed over. */
static void open_question(struct model *model)
{
    struct meeting *meeting = meeting_of(model);
    char why[LINE_BYTES] = "";
    memset(meeting->sentences, 0, sizeof meeting->sentences);
    while (meeting->at < meeting->lesson_count && !can_be_asked(model, meeting->at, why))
        meeting->at++;
    meeting->on = true;
    if (meeting->at < meeting->lesson_count) {
        uint32_t place = place_of(model, meeting->lessons[meeting->at]);
        model->home.cursor = place;
        flow_open(model, place);
        meeting->on = flow_active(model);
        if (why[0])
            model_tell(model, "%s", why);
    }
    save_meeting(model);
    model->redraw = true;
}

void meeting_begin(struct model *model)
{
    struct meeting *meeting = meeting_of(model);
    const struct choosing choosing = meeting->choosing;
    if (meeting_is_half_done(model)) /* a new one: that is over */
        save_meeting_end(model);
    memset(meeting, 0, sizeof *meeting);
    meeting->choosing = choosing;
    meeting_tick(model);
    meeting->started_ms = meeting->now_ms ? meeting->now_ms : 1;
    meeting->language = model->language;
    meeting->people = choosing.people;
    memcpy(meeting->names, choosing.names, sizeof meeting->names);
    meeting->lesson_count = choosing.lesson_count;
    for (uint32_t i = 0; i < choosing.lesson_count; i++)
        snprintf(meeting->lessons[i], sizeof meeting->lessons[i], "%s",
                 model->home.lessons[choosing.lessons[i]]->id);
    save_meeting_begin(model);
    open_question(model);
    if (meeting->at >= meeting->lesson_count)
        meeting_next(model);
}

void meeting_go_on(struct model *model)
{
    meeting_tick(model);
    save_meeting_pause(model);
    open_question(model);
    if (meeting_of(model)->at >= meeting_of(model)->lesson_count)
        meeting_next(model);
}

void meeting_leave(struct model *model)
{
    if (meeting_of(model)->on && meeting_is_half_done(model)) /* what to go on with */
        model->home.cursor = HOME_MEETING;
    meeting_of(model)->on = false;
}

void meeting_next(struct model *model)
{
    struct meeting *meeting = meeting_of(model);
    if (meeting_lesson(model, meeting->at))
        meeting->choosing.played[place_of(model, meeting->lessons[meeting->at])] = true;
    if (meeting->at < meeting->lesson_count)
        meeting->at++;
    open_question(model);
    if (meeting->at < meeting->lesson_count)
        return;
    meeting_tick(model);
    save_meeting_end(model);
    meeting_take_results(model);
    struct meeting_clock clock;
    meeting_clock(model, &clock);
    meeting->took_ms = clock.meeting_ms;
    meeting->started_ms = 0;
    model_home(model);
    model_show(model, PLACE_CLOSED);
}

void meeting_end_here(struct model *model)
{
    meeting_of(model)->lesson_count = meeting_of(model)->at + 1;
    meeting_next(model);
}

void meeting_join(struct model *model)
{
    const struct meeting *meeting = meeting_of(model);
    struct flow *flow = flow_of(model);
    flow->people = 1;
    if (!meeting->on)
        return;
    flow->people = meeting->people;
    memcpy(flow->names, meeting->names, sizeof flow->names);
}
