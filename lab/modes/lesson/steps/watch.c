/* Implements the Watch screen, which shows the run with its counter, and then the result. */
#include <string.h>

#include "lab/app/clock/drive.h"
#include "lab/app/input/keys.h"
#include "lab/app/clock/slow.h"
#include "lab/app/view/picture.h"
#include "lab/course/lesson/annotations.h"
#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/flow/prose_words.h"
#include "lab/modes/lesson/steps/question.h"
#include "lab/modes/lesson/steps/screen.h"
#include "lab/modes/lesson/steps/verdict.h"

/* This room is kept beside a guess, so that the counter stays on its line as it grows. */
#define COUNTER_COLUMNS 44

/* --- The counter ------------------------------------------------------------------------------ */

/* Of two questions in one act, the one that asks for a number gets the counter. */
static uint32_t counter_question(const struct model *model)
{
    for (uint32_t i = 0; i < flow_question_count(model); i++)
        if (flow_asks(model, i) && flow_question_at(model, i)->form == QUESTION_NUMBER)
            return i;
    return flow_first_question(model);
}

static const char *unit_label(const struct model *model, uint32_t index, int64_t number)
{
    const char *unit = flow_question_at(model, index)->unit;
    if (strcmp(unit, "s") == 0)
        return tr(model->language, number == 1 ? "second" : "seconds", "초");
    return word_counted(model->language, unit, number);
}

/* A question whose choices are the scenarios is not about one of them. */
static const char *counter_scenario(const struct frame_context *context,
                                    const struct question *question)
{
    const char *name =
        context->sides > 1 ? context->case_names[flow_side(context, question)] : NULL;
    for (unsigned i = 0; name && i < LESSON_CHOICES && question->choices[i]; i++)
        if (strcmp(question->choices[i], name) == 0)
            return NULL;
    return name;
}

/* The result shows the worst moment, at which the count may not be final yet. */
static const char *get_counter_note(const struct model *model, uint32_t index,
                                    const struct running_count *current, const int64_t *final)
{
    const struct flow *flow = flow_of(model);
    const struct question *question = flow_question_at(model, index);
    const bool is_total = flow_counts_total(question);
    if (!final) {
        const bool is_own = question->form == QUESTION_NUMBER || question->counter[0];
        return is_own && is_total && !current->provisional
                   ? tr(model->language, "so far", "현재까지")
                   : NULL;
    }

    if (flow->worst_ns == flow->end_ns ||
        (current->known && !current->provisional && current->number == *final))
        return NULL;
    if (is_total)
        return tr(model->language, "in the whole run", "실행 전체 기준");
    return tr(model->language, "final value", "최종 값");
}

static const char *get_counter_label(const struct model *model, uint32_t index,
                                     const struct running_count *current, const int64_t *final)
{
    const struct question *question = flow_question_at(model, index);
    if (question->label && (final || !current->provisional))
        return question->label;
    if (current->known && current->label[0] && !(final && current->provisional))
        return current->label;
    return unit_label(model, index, final ? *final : current->number);
}

static bool result_quotes_counter(const struct model *model, const struct question *question)
{
    const enum lesson_step step = flow_run_step(model);
    const struct annotation *result =
        lesson_result_caption(flow_text(model), step, flow_part(model, step));
    char placeholder[sizeof question->counter + 2];
    text_printf(&TEXT(placeholder), "{%s}", question->counter);
    return result && (strstr(result->text, placeholder) ||
                      (result->detail && strstr(result->detail, placeholder)));
}

/* Appends the figure that the question is about, such as "1,200 orders lost", if it has one. */
static void append_counter(struct text *to, struct frame_context *context, uint32_t index)
{
    const struct model *model = context->model;
    const struct question *question = flow_question_at(model, index);
    const struct running_count current = flow_tally(context, index);
    const bool is_number = question->form == QUESTION_NUMBER;
    int64_t number = current.number, last;
    const int64_t *final = NULL;
    if (flow_at_result(model) && flow_tally_final(model, index, &last)) {
        final = &last;
        number = last;
    }

    /* The result line already has the answer of a numeric question. */
    if (final && (is_number || result_quotes_counter(model, question)))
        return;
    if (!is_number && !question->counter[0] &&
        !(current.known && (current.label[0] || question->label)))
        return;
    if (!final && !current.known) {
        text_printf(to, UI_MUTED("%s"),
                    current.label[0] ? current.label
                                     : tr(model->language, "not measured yet", "아직 측정 전"));
        return;
    }

    enum style style = current.style;
    if (final && (current.provisional || !current.known))
        style = flow_tally_style(context, index, number);
    const char *scenario = counter_scenario(context, question);
    const char *label = get_counter_label(model, index, &current, final);
    const char *note = get_counter_note(model, index, &current, final);

    if (scenario)
        text_printf(to, "%s: ", scenario);
    text_printf(to, UI_STYLED("%s"), UI_LETTER(style),
                question_label_count(context, number, label));
    if (note)
        text_printf(to, " " UI_MUTED("(%s)"), note);
}

/* --- The screen ------------------------------------------------------------------------------- */

/* A review explains its answer in the paragraphs after its question. */
static const char *review_caption(struct frame_context *context)
{
    const struct model *model = context->model;
    const struct block *block = flow_block(model, STEP_REVIEW, BLOCK_QUESTION, NULL);
    const char *caption = "";
    while ((block = flow_block(model, STEP_REVIEW, BLOCK_PARAGRAPH, block)) != NULL)
        caption = frame_context_print(context, "%s%s%s", caption, caption[0] ? " " : "",
                                      frame_prose(context, block->words));
    return caption;
}

static const char *next_review(struct frame_context *context)
{
    const struct model *model = context->model;
    uint32_t days = flow_of(model)->review.days;
    if (!progress_takes(model->progress))
        return NULL;
    if (days == 0)
        return tr(model->language, "This was the last review of this lesson.",
                  "이 강의의 마지막 복습이었습니다.");
    return frame_context_print(
        context,
        tr(model->language,
           days == 1 ? "The next review is in %u day." : "The next review is in %u days.",
           "다음 복습은 %u일 뒤입니다."),
        days);
}

static void fill_watch_buttons(const struct model *model, const struct canvas *canvas,
                               struct ui_button buttons[2])
{
    const enum language language = model->language;
    buttons[0] = (struct ui_button){"Enter", tr(language, "See why", "해설 보기"), .primary = true};
    buttons[1] =
        (struct ui_button){"v", .label = tr(language, "Replay slowly", "느리게 다시 보기")};

    if (!flow_of(model)->ended) {
        buttons[0].label = tr(language, "Skip to the result", "결과 바로 보기");
        buttons[1] = (struct ui_button){"Space", .label = tr(language, "Resume", "재개")};
        if (drive_moving(&model->drive))
            buttons[1].label = tr(language, "Pause", "일시 정지");
    } else if (flow_of(model)->mode == FLOW_REVIEW) {
        buttons[0].label = tr(language, "Done", "완료");
        buttons[1] = (struct ui_button){"o", .label = tr(language, "Open the lesson", "강의 열기")};
    } else {
        if (flow_skips_why(model))
            buttons[0].label = tr(language, "See the answer", "답변 보기");
        if (canvas->phone)
            buttons[1].label = tr(language, "Replay", "다시 보기");
    }
}

/* While the run plays, the counter is beside the guess, which it approaches. */
static void append_guesses_and_counter(struct text *to, struct frame_context *context, int columns)
{
    char counter[PROSE_BYTES] = "";
    if (!flow_question_count(context->model))
        return;
    verdict_append(to, context);
    append_counter(&TEXT(counter), context, counter_question(context->model));

    const bool fits_beside = !flow_of(context->model)->ended && !strchr(to->at, '\n') &&

                             ui_width(to->at) <= columns - COUNTER_COLUMNS;
    if (to->used && counter[0])
        text_add(to, fits_beside ? "   " : "\n");
    text_add(to, counter);
}

static void draw(const struct model *model, struct canvas *canvas)
{
    static struct frame_context context; /* It is too large for the stack. */
    const struct flow *flow = flow_of(model);
    const bool is_review_result = flow->ended && flow->mode == FLOW_REVIEW;
    char caption[8 * PROSE_BYTES] = "";
    struct text text = TEXT(caption);
    struct frame_run run = {.caption = caption};
    struct lesson_chart chart;
    flow_stage(&context, model);

    append_guesses_and_counter(&text, &context, page_body(canvas).columns);
    if (text.used)
        text_add(&text, flow->ended || canvas->large ? "\n\n" : "\n");
    text_add(&text, is_review_result ? review_caption(&context) : timeline_caption(&context));

    if (is_review_result)
        run.footer = next_review(&context);
    if (lesson_chart_choose_for_watch(&chart, &context))
        run.chart = &chart;
    fill_watch_buttons(model, canvas, run.buttons);
    frame_draw_run(&context, canvas, &run);
}

/* --- Keys ------------------------------------------------------------------------------------- */

static bool has_ended(const struct model *model)
{
    return flow_of(model)->ended;
}

static bool is_running(const struct model *model)
{
    return !has_ended(model);
}

static bool is_finished_review(const struct model *model)
{
    return has_ended(model) && flow_of(model)->mode == FLOW_REVIEW;
}

static void restart(struct model *model)
{
    flow_seek(model, 0);
    drive_play(model, true);
}

/* At the end of the run there is nothing left to play, so it plays from the start. */
static void play_or_pause(struct model *model)
{
    flow_of(model)->then_play = false;
    if (has_ended(model) && session_now(model->session) >= flow_of(model)->end_ns)
        restart(model);
    else
        keys_play(model);
}

static void seek_next_event(struct model *model)
{
    const struct schedule *schedule = &flow_of(model)->schedule;
    uint32_t next = 0;
    while (next < schedule->count && schedule->events[next].time_ns <= session_now(model->session))
        next++;
    flow_seek(model, next < schedule->count ? schedule->events[next].time_ns : TIME_NEVER);
}

/* Steps through the table of speeds starting from the lesson's current pace, not from the
 * previously selected speed. */
static void change_speed(struct model *model, int delta)
{
    struct drive *drive = &model->drive;
    uint64_t speed = drive_speed(drive);
    slow_end_fault(drive);
    for (int previous = -1; previous != drive->speed && (delta > 0 ? drive_speed(drive) > speed
                                                                   : drive_speed(drive) < speed);) {
        previous = drive->speed;
        drive_faster(model, -delta);
    }
    for (int previous = -1;
         previous != drive->speed &&
         (delta > 0 ? drive_speed(drive) <= speed : drive_speed(drive) >= speed);) {
        previous = drive->speed;
        drive_faster(model, delta);
    }
}

static void open_reviewed_lesson(struct model *model)
{
    flow_open(model, flow_lesson_index(model));
}

static enum listing speed_listing(const struct model *model)
{
    return model->drive.playing ? ON_LINE : IN_HELP;
}

const struct action playback_keys[] = {
    PANEL_KEYS_TIME(ON_LINE, panel_step_session, .useful = keys_can_go_back),
    {"<-", UNLISTED, .step = panel_step_session, .by = -1},
    {"->", UNLISTED, .step = panel_step_session, .by = 1},
    {"+",
     ON_LINE,
     {"speed", "속도"},
     .step = change_speed,
     .by = 1,
     .second = '=',
     .shown = "+ -",
     .listed = speed_listing},
    {"-", UNLISTED, {"slower", "느리게"}, .step = change_speed, .by = -1, .second = '_'},
    {0}};

static const struct action time_keys[] = {
    {"Space", IN_HELP, {"run or pause", "실행, 일시 정지"}, .call = play_or_pause},
    {"v",
     IN_HELP,
     {"replay the fault slowly", "장애 순간 느리게 다시 보기"},
     .call = flow_replay_fault,
     .second = ','},
    {".", IN_HELP, {"next event", "다음 이벤트"}, .call = seek_next_event},
    {"R", IN_HELP, {"restart the run", "처음부터 다시 실행"}, .call = restart},
    {0}};

static const struct action keys[] = {
    {"Enter",
     IN_HELP,
     {"skip to the result", "결과로 건너뛰기"},
     .call = flow_next,
     .here = is_running},
    {"Enter", IN_HELP, {"continue", "계속"}, .call = flow_next, .here = has_ended},
    {"o",
     IN_HELP,
     {"open the lesson", "강의 열기"},
     .call = open_reviewed_lesson,
     .here = is_finished_review},
    {.also = playback_keys, .group = KEYS_TIME},
    {.also = time_keys, .group = KEYS_TIME},
    {"PgDn", UNLISTED, {"read more", "더 읽기"}, .step = frame_scroll, .by = 1},
    {"PgUp", UNLISTED, {"back to the start", "처음으로"}, .step = frame_scroll, .by = -1},
    {"Down", UNLISTED, {"read more", "더 읽기"}, .step = scroll_step, .by = 1, .second = 'j'},
    {"Up", UNLISTED, {"scroll up", "위로"}, .step = scroll_step, .by = -1, .second = 'k'},
    {.also = explore_keys},
    {.also = lesson_keys},
    {0}};

static void open_embedded(struct model *model, uint64_t index)
{
    flow_open_embedded(model, (uint32_t)index);
}

static bool always(const struct model *)
{
    return true;
}

const struct screen watch_screen = {.name = "watch",
                                    .shows = SHOWS_WORK | SHOWS_PHONE,
                                    .back = TO_HOME,
                                    .draw = draw,
                                    .keys = keys,
                                    .step = scroll_step,
                                    .seek = flow_seek,
                                    .open = open_embedded,
                                    .records = lesson_records,
                                    .compares_variants = always,
                                    .lines = step_plain};
