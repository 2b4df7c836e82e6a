/* Implements the Watch screen, which shows the run with its counter, and then the result. */
#include <string.h>

#include "lab/app/clock/drive.h"
#include "lab/app/input/keys.h"
#include "lab/app/clock/slow.h"
#include "lab/app/view/picture.h"
#include "lab/course/lesson/annotations.h"
#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/steps/screen.h"
#include "lab/modes/lesson/steps/verdict.h"

#define LABEL_COLUMNS     14 /* A longer label may wrap. */
#define MIN_LABEL_COLUMNS 10

/* The large number, with up to three lines beside it. */
struct counter {
    const char *digits;
    enum style style;
    const char *scenario_name, *label, *note;
    bool enlarged, as_text; /* The number takes the largest form that leaves room for its label. */
};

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

static const char *result_note(struct frame_context *context, uint32_t index,
                               const struct running_count *current, int64_t answer)
{
    const struct model *model = context->model;
    const struct whole *total = &ended_of(model)->wholes[index];
    const char *note = question_final_note(model, index, current);
    if (note)
        return note;
    return total->kind != WHOLE_NONE && answer > 0 && answer == total->number
               ? tr(model->language, "all of them", "전부")
               : NULL;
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

/* Returns false if the question has nothing to count. */
static bool fill_watch_counter(struct frame_context *context, uint32_t index,
                               struct counter *counter, struct card *card)
{
    const struct model *model = context->model;
    const struct question *question = flow_question_at(model, index);
    struct running_count current = flow_tally(context, index);
    bool is_number = question->form == QUESTION_NUMBER;
    int64_t final = 0;
    bool is_final = flow_at_result(model) && flow_tally_final(model, index, &final);
    bool known = is_final || current.known;
    int64_t number = is_final ? final : current.number;
    if (!is_number && !question->counter[0] &&
        !(current.known && (current.label[0] || question->label)))
        return false;
    const char *tally_label =
        current.known && !(is_final && current.provisional) ? current.label : "";
    *counter = (struct counter){.digits = known ? frame_context_count(context, number) : "",
                                .style = is_final && (current.provisional || !current.known)
                                             ? flow_tally_style(context, index, number)
                                             : current.style,
                                .scenario_name = counter_scenario(context, question),
                                .label = question->label && (is_final || !current.provisional)
                                             ? question->label
                                         : tally_label[0] ? tally_label
                                                          : unit_label(model, index, number)};
    if (is_final)
        counter->note = result_note(context, index, &current, final);
    else if ((is_number || question->counter[0]) && !current.provisional &&
             flow_counts_total(question))
        counter->note = tr(model->language, "so far", "현재까지");
    if (!known) {
        counter->label = current.label[0] ? current.label
                                          : tr(model->language, "not measured yet", "아직 측정 전");
        counter->style = STYLE_MUTED;
        counter->note = NULL;
    }
    question_bar(context, index, card);
    card->bar.value = known ? number : UI_NO_VALUE;
    card->bar.style = counter->style;
    return true;
}

static int digits_width(const struct canvas *canvas, const struct counter *counter)
{
    int width = counter->as_text ? ui_width(counter->digits)
                                 : canvas_digits_width(counter->digits, counter->enlarged);
    return width ? width + 2 + 2 * canvas->large : 0;
}

/* The label has priority, because it contains the unit. The note and the scenario name use the
 * remaining rows. */
static void draw_counter(struct frame_context *context, struct canvas *canvas, struct rect area,
                         const void *user)
{
    const struct counter *counter = user;
    int indent = digits_width(canvas, counter), columns = area.columns - indent;
    int column = area.column + indent, rows = ui_paragraph_rows(columns, counter->label);
    int left = area.column + 2 * canvas->large;
    (void)context;
    if (counter->as_text)
        ui_text(canvas, area.row + 1, left, 0, counter->style | STYLE_BOLD, counter->digits);
    else
        canvas_digits(canvas, area.row, left, counter->style, counter->digits, counter->enlarged);
    const char *note = rows < area.rows ? UI_FIT(columns, counter->note) : "";
    int below = (note[0] != 0) + (counter->scenario_name != NULL);
    int row = area.row + ui_max(0, area.rows - rows - ui_max(below, rows == 1));
    ui_paragraph(canvas, (struct rect){row, column, ui_min(rows, area.rows), columns}, 0,
                 counter->style | STYLE_BOLD, counter->label);
    ui_text(canvas, row + rows, column, 0, STYLE_MUTED, note);
    row += rows + (note[0] != 0);
    if (row < area.row + area.rows && counter->scenario_name)
        ui_text_ellipsis(canvas, row, column, column + columns, STYLE_TEXT, counter->scenario_name);
}

static void add_counter(const struct model *model, const struct canvas *canvas,
                        struct counter *counter, struct card *card)
{
    int text = ui_max(ui_width(counter->label), ui_width(counter->note));
    int columns = frame_card_columns(canvas);
    int max_digits_width = columns - ui_min(ui_width(counter->label), MIN_LABEL_COLUMNS);
    counter->enlarged = lessons_of(model)->is_presenting && !canvas->phone;
    counter->enlarged = counter->enlarged && digits_width(canvas, counter) <= max_digits_width;
    counter->as_text =
        digits_width(canvas, counter) > max_digits_width || digits_width(canvas, counter) == 0;
    int digits = digits_width(canvas, counter);
    int limit = canvas->phone || counter->enlarged ? columns : columns / 2 + 6;
    text = ui_max(text, ui_width(counter->scenario_name));
    card->control = CONTROL_NUMBER;
    card->control_rows = counter->enlarged ? CANVAS_ENLARGED_ROWS : CANVAS_DIGIT_ROWS;
    card->control_columns = ui_min(digits + text, ui_max(limit, digits + LABEL_COLUMNS));
    card->draw_control = draw_counter;
    card->user = counter;
}

/* --- The card --------------------------------------------------------------------------------- */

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

static void fill_result_card(struct frame_context *context, const struct canvas *canvas,
                             struct card *card)
{
    enum language language = context->model->language;
    card->frame.title = tr(language, "Result", "결과");
    card->buttons[0] = (struct ui_button){.key = "Enter",
                                          .label = flow_skips_why(context->model)
                                                       ? tr(language, "See the answer", "답변 보기")
                                                       : tr(language, "See why", "해설 보기")};
    card->buttons[1] = (struct ui_button){
        .key = "v",
        .label = canvas->phone ? tr(language, "Replay", "다시 보기")
                               : tr(language, "Replay slowly", "느리게 다시 보기")};
    const char *tolerance = verdict_tolerance(context, counter_question(context->model));
    verdict_lines(context, frame_card_columns(canvas), card);
    if (!canvas->phone)
        card->frame.tag = tolerance;
    else if (tolerance) /* No row of a phone has room for it beside other text. */
        card_add_text(card, frame_context_print(context, UI_MUTED("%s"), tolerance));
    if (flow_of(context->model)->mode != FLOW_REVIEW)
        return;
    card->frame.caption = review_caption(context);
    card->frame.optional_caption = false;
    card_add_text(card, next_review(context));
    card->buttons[0].label = tr(language, "Done", "완료");
    card->buttons[1] =
        (struct ui_button){.key = "o", .label = tr(language, "Open the lesson", "강의 열기")};
}

/* Returns as many sentences of the facts as fit in one row. */
static const char *leading_facts(struct frame_context *context, int columns)
{
    const char *facts = frame_facts(context), *fitting = NULL;
    for (const char *end = facts; *(end += lesson_sentence_length(end)); end++) {
        const char *candidate = frame_context_print(context, "%.*s", (int)(end - facts), facts);
        if (ui_width(candidate) > columns)
            break;
        fitting = candidate;
    }
    return fitting;
}

static void fill_running_card(struct frame_context *context, const struct canvas *canvas,
                              uint32_t index, struct card *card)
{
    const struct model *model = context->model;
    enum language language = model->language;
    bool moving = drive_moving(&model->drive);
    card->frame.is_passive = true;
    card->frame.title =
        moving ? tr(language, "Running", "실행 중") : tr(language, "Paused", "일시 정지");
    card->buttons[0] = (struct ui_button){
        .key = "Enter", .label = tr(language, "Skip to the result", "결과로 건너뛰기")};
    card->buttons[1] = (struct ui_button){.key = "Space",
                                          .label = moving ? tr(language, "Pause", "일시 정지")
                                                          : tr(language, "Resume", "계속")};
    if (!flow_question_count(model))
        return;
    const struct guess *guess = &flow_of(model)->guesses[index][0];
    verdict_other_guesses(context, index, card); /* The question stays next to its own number. */
    const char *prefix =
        card->line_count
            ? frame_context_print(
                  context, tr(language, UI_MUTED("Question %u:") " ", UI_MUTED("질문 %u:") " "),
                  index + 1)
            : "";
    /* Code does not show the load, and a large card has a spare row above its counter. */
    if (canvas->large && card->control == CONTROL_NUMBER && !card->line_count &&
        strcmp(context->picture->name, "code") == 0)
        card_add_text(card, leading_facts(context, frame_card_columns(canvas)));
    card_add_text(
        card, frame_context_print(
                  context, "%s%s", prefix,
                  question_text(context, index, frame_card_columns(canvas) - ui_width(prefix))));
    if (card->control == CONTROL_NUMBER && !card->bar.max && flow_of(model)->people == 1 &&
        guess->locked)
        card_add_text(card, frame_context_print(context, UI_YOU("%s") " %s",
                                                tr(language, "Your guess:", "내 예측:"),
                                                question_value(context, index, guess->number)));
}

/* Two verdicts already state their answers, so a small screen omits the counter. */
static bool verdicts_fill_card(const struct model *model, const struct canvas *canvas)
{
    return flow_of(model)->ended && verdict_count(model) > 1 && canvas->rows < 30 &&
           !canvas->phone && !lessons_of(model)->is_presenting;
}

static void draw(const struct model *model, struct canvas *canvas)
{
    static struct frame_context context; /* It is too large for the stack. */
    const struct flow *flow = flow_of(model);
    struct card card = {.frame.optional_caption = flow->ended};
    struct counter counter;
    struct lesson_chart chart;
    uint32_t index = counter_question(model);
    flow_stage(&context, model);
    card.frame.caption = timeline_caption(&context);
    if (lesson_chart_choose_for_watch(&chart, &context))
        card.frame.chart = &chart;
    bool shows_question = flow_question_count(model) > 0 && !verdicts_fill_card(model, canvas);
    if (shows_question && fill_watch_counter(&context, index, &counter, &card))
        add_counter(model, canvas, &counter, &card);
    else if (shows_question)
        question_list(&context, canvas, index, &card);
    if (flow->ended)
        fill_result_card(&context, canvas, &card);
    else
        fill_running_card(&context, canvas, index, &card);
    card_draw(&context, canvas, &card);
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
     ON_LINE,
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

static bool always(const struct model *model)
{
    (void)model;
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
