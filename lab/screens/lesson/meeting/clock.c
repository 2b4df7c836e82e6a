/* The meeting's clock. It never interrupts a step; it only shows that the meeting runs late. */
#include "lab/screens/lesson/meeting/meeting.h"

#include "lab/app/view/page.h"

#define GRACE_MS      (MINUTE_MS / 2)
#define STEPS_MINUTES 8
#define TOUR_MS       MINUTE_MS /* A tour takes as long on a full agenda as on any other. */

enum { EXPLORE, GUESS, WATCH, WHY, TAKEAWAY, MEETING_STEPS };

static int current_step(const struct model *model)
{
    enum lesson_step step = flow_of(model)->step;
    if (model->screen == &takeaway_screen)
        return TAKEAWAY;
    if (step < STEP_PREDICT && flow_has_explore_step(model))
        return EXPLORE;
    return step <= STEP_PREDICT ? GUESS : step == STEP_WATCH ? WATCH : WHY;
}

void meeting_tick(struct model *model)
{
    struct meeting *meeting = meeting_of(model);
    uint64_t before_ms = meeting->now_ms;
    if (!model->wall_ms)
        return;
    meeting->now_ms = model->wall_ms();
    if (meeting_is_on(model) && meeting->now_ms / 1000 != before_ms / 1000)
        model->redraw = true;
}

uint64_t meeting_elapsed_ms(const struct model *model)
{
    const struct meeting *meeting = meeting_of(model);
    uint64_t excluded_ms = meeting->started_ms;
    for (uint32_t i = 0; i < meeting->pause_count; i++)
        if (meeting->pauses[i].ended_ms > meeting->pauses[i].began_ms)
            excluded_ms += meeting->pauses[i].ended_ms - meeting->pauses[i].began_ms;
    return meeting->now_ms > excluded_ms ? meeting->now_ms - excluded_ms : 0;
}

static uint64_t count_tours_left(const struct model *model)
{
    const struct meeting *meeting = meeting_of(model);
    uint64_t count = 0;
    for (uint32_t i = meeting->at + 1; i < meeting->agenda.lesson_count; i++) {
        const struct lesson *lesson = meeting_lesson(model, meeting->agenda.lessons[i]);
        count += lesson && lesson_has_experiment(lesson);
    }
    return count;
}

uint64_t meeting_expected_end_ms(const struct model *model)
{
    static const unsigned minutes_after[MEETING_STEPS] = {STEPS_MINUTES, 5, 3, 1, 0};
    uint64_t planned_minute_ms =
        MINUTE_MS * agenda_question_minutes(&meeting_of(model)->agenda) / QUESTION_MINUTES;
    const struct meeting *meeting = meeting_of(model);
    uint64_t lessons_left = meeting->agenda.lesson_count - meeting->at - 1;
    return meeting_elapsed_ms(model) + count_tours_left(model) * TOUR_MS +
           (minutes_after[current_step(model)] + lessons_left * STEPS_MINUTES) * planned_minute_ms;
}

uint32_t agenda_question_minutes(const struct agenda *agenda)
{
    return agenda->lesson_count * QUESTION_MINUTES > CALL_MINUTES
               ? CALL_MINUTES / agenda->lesson_count
               : QUESTION_MINUTES;
}

uint32_t agenda_minutes(const struct agenda *agenda)
{
    return agenda->lesson_count * agenda_question_minutes(agenda);
}

bool meeting_runs_late(const struct model *model)
{
    return meeting_expected_end_ms(model) >
           agenda_minutes(&meeting_of(model)->agenda) * MINUTE_MS + GRACE_MS;
}

void meeting_add_minutes(struct text *to, uint64_t time_ms)
{
    text_printf(to, "%u:%02u", (unsigned)(time_ms / MINUTE_MS),
                (unsigned)(time_ms % MINUTE_MS / 1000));
}

void meeting_header(const struct model *model, struct page_header *header)
{
    static const struct page_tab steps[LANGUAGES][MEETING_STEPS] = {
        [LANGUAGE_EN] = {{"Explore", NULL},
                         {"Guess", NULL},
                         {"Watch", NULL},
                         {"Why", NULL},
                         {"Takeaway", NULL}},
        [LANGUAGE_KO] = {
            {"실험", NULL}, {"예측", NULL}, {"관찰", NULL}, {"해설", NULL}, {"한 줄 정리", NULL}}};
    static char notes[4][96]; /* The header is drawn after this function has returned. */
    const struct meeting *meeting = meeting_of(model);
    uint32_t number = meeting->at + 1, count = meeting->agenda.lesson_count;
    char style = UI_LETTER(meeting_runs_late(model) ? STYLE_WARN : STYLE_MUTED), time[24] = "";
    meeting_add_minutes(&TEXT(time), meeting_elapsed_ms(model));
    text_printf(&TEXT(notes[0]),
                tr(model->language, "question %u of %u   " UI_STYLED("%s of %u:00"),
                   "질문 %u/%u   " UI_STYLED("%s / %u:00")),
                number, count, style, time, agenda_minutes(&meeting->agenda));
    text_printf(
        &TEXT(notes[1]),
        tr(model->language, "%u/%u  " UI_STYLED("%s of %u:00"), "%u/%u  " UI_STYLED("%s / %u:00")),
        number, count, style, time, agenda_minutes(&meeting->agenda));
    text_printf(&TEXT(notes[2]), "%u/%u  " UI_STYLED("%s"), number, count, style, time);
    text_printf(&TEXT(notes[3]), UI_STYLED("%s"), style, time);
    int step = model->screen == &what_if_screen ? EXPLORE : current_step(model);
    bool is_wide = model->columns >= CANVAS_LARGE_COLUMNS;
    /* A small screen has room for four tabs, so Explore takes the place of the last one. */
    int first = step == EXPLORE || (is_wide && flow_has_explore_step(model)) ? EXPLORE : GUESS;
    int end = is_wide ? MEETING_STEPS : first + MEETING_STEPS - 1;
    int around = is_wide ? 56 + 12 * (first == EXPLORE) : model->columns >= 80 ? 38 : 7;
    header->note = UI_FIT(model->columns - around - ui_width(header->title), notes[0], notes[1],
                          notes[2], notes[3]);
    header->tabs = steps[model->language] + first;
    header->tab_count = end - first;
    header->current = step - first;
    header->right = NULL;
    header->steps = true;
}
