/* Shows the answer to a question: its conclusion, its fix and its trade-off table, if it has one.
 */
#include "lab/app/clock/drive.h"
#include "lab/app/input/keys.h"
#include "lab/app/model/origin.h"
#include "lab/app/view/button_row.h"
#include "lab/course/path/home_drills.h"
#include "lab/modes/explore/story/story.h"
#include "lab/modes/explore/tradeoffs/view.h"
#include "lab/modes/lesson/steps/screen.h"
#include "lab/modes/meeting/answers.h"
#include "lab/modes/meeting/pending_conclusions.h"
#include "lab/modes/meeting/storage.h"

#define OPENING_BYTES (3 * CONCLUSION_LINE_BYTES)

static const struct words next_question_label = {{"Next question", "다음 질문"}};
static const struct words write_takeaways_label = {{"Write takeaways", "한 줄 정리 쓰기"}};

void meeting_record_conclusion(struct model *model)
{
    const struct explore *explore = explore_get_state(model);
    if (model->screen != &conclusion_screen || !explore->experiment)
        return;
    pending_tables_record_numbers(model);
    if (tradeoffs_is_open(explore) && !explore_is_computing(explore))
        pending_tables_record_shown(model);
}

static void leave_conclusion(struct model *model, void (*step)(struct model *))
{
    if (model->screen != &conclusion_screen) {
        step(model);
        return;
    }

    if (!tradeoffs_is_shown(model))
        tradeoffs_open(model);
    pending_tables_record_numbers(model);
    if (explore_is_computing(explore_get_state(model)))
        pending_tables_add_shown(model);
    else
        pending_tables_record_shown(model);
    explore_close(model);
    model->redraw = true;
    step(model);
}

bool meeting_skips_why(const struct model *model)
{
    return !agenda_plays_why(model, &meeting_of(model)->agenda, meeting_of(model)->at);
}

/* Returns the first answer from `answer` on that has a screen, or TOPIC_ANSWERS_MAX. */
static uint32_t find_shown_answer(const struct model *model, uint32_t answer)
{
    const struct meeting *meeting = meeting_of(model);
    for (; answer < agenda_count_answers(&meeting->agenda, meeting->at); answer++)
        if (agenda_has_answer_screen(model, &meeting->agenda, meeting->at, answer))
            return answer;
    return TOPIC_ANSWERS_MAX;
}

static bool has_next_answer(const struct model *model)
{
    return find_shown_answer(model, meeting_of(model)->stage_index + 1) < TOPIC_ANSWERS_MAX;
}

static bool has_next_question(const struct model *model)
{
    return has_next_answer(model) || meeting_has_next_topic(model) ||
           meeting_of(model)->agenda.discussions.count;
}

static void open_next_answer(struct model *model)
{
    meeting_open_answer(model, meeting_of(model)->stage_index + 1);
}

static void go_past_conclusion(struct model *model)
{
    leave_conclusion(model, has_next_answer(model) ? open_next_answer : meeting_end_topic);
}

/* Returns false if the current answer has no table, or if that cannot be read. */
static bool open_answer_table(struct model *model)
{
    static const struct explore_host hosts[] = {{&write_takeaways_label, go_past_conclusion,
                                                 meeting_open_sandbox, .is_after_questions = true},
                                                {&next_question_label, go_past_conclusion,
                                                 meeting_open_sandbox, .is_after_questions = true}};
    const struct meeting *meeting = meeting_of(model);
    if (!agenda_has_table(model, &meeting->agenda, meeting->at, meeting->stage_index))
        return false;

    int question = 0;
    struct experiment *experiment =
        meeting_open_table(model, meeting->at, meeting->stage_index, &question);
    if (!experiment)
        return false;

    meeting_save_due_count(model);
    explore_open(model, experiment,
                 &(struct explore_options){.host = &hosts[has_next_question(model)]});
    tradeoffs_open_question(model, question);
    model_show_first(model, &conclusion_screen);
    pending_tables_restore_numbers(model);
    return true;
}

void meeting_open_answer(struct model *model, uint32_t answer)
{
    const struct meeting *meeting = meeting_of(model);
    model->asking = FIELD_NONE; /* A lesson whose run is skipped has opened its guess. */
    drive_play(model, false);
    meeting_record_entries(model);

    for (; (answer = find_shown_answer(model, answer)) < TOPIC_ANSWERS_MAX; answer++) {
        meeting_set_stage(model, MEETING_AT_ANSWER, answer);
        if (open_answer_table(model))
            return;
        if (conclusion_exists(
                &meeting->records[meeting->at].conclusions[answer][model->language]) &&
            agenda_find_entry(model, &meeting->agenda, meeting->at, answer)) {
            meeting_save_due_count(model);
            explore_close(model);
            model_show_first(model, &text_answer_screen);
            return;
        }
    }
    meeting_end_topic(model);
}

void meeting_open_conclusion(struct model *model)
{
    if (meeting_get_fix_option(model))
        meeting_open_fix(model);
    else
        meeting_open_answer(model, 0);
}

/* While a cell's run is shown, the key may belong to one of the experiment's faults. */
bool meeting_can_end_early(const struct model *model)
{
    if (!meeting_is_on(model) || !has_next_question(model))
        return false;
    if (model->screen == &conclusion_screen)
        return tradeoffs_is_shown(model);
    if (model->screen == &text_answer_screen)
        return true;
    return flow_of(model)->step == STEP_EXPLAIN && !explore_is_shown(model) &&
           model->screen != &takeaway_screen;
}

void meeting_end_early(struct model *model)
{
    leave_conclusion(model, meeting_open_takeaways);
    pending_tables_add_missing(model, meeting_of(model)->at, &flow_of(model)->attempt);
}

static bool answer_follows_run(const struct model *model)
{
    return !agenda_skips_run(model, &meeting_of(model)->agenda, meeting_of(model)->at);
}

void meeting_return_to_why(struct model *model)
{
    if (!answer_follows_run(model)) {
        meeting_open_answer(model, 0);
        return;
    }

    meeting_record_conclusion(model);
    meeting_set_stage(model, MEETING_AT_LESSON, 0);
    /* Fix has replaced the run that Why explains. */
    if (flow_of(model)->ended && flow_of(model)->step != STEP_VARY)
        flow_step(model, STEP_EXPLAIN);
    else
        flow_step_after_run(model, STEP_EXPLAIN);
}

/* The key may arrive before the tick that would have stored the numbers. */
static void leave_meeting_at_conclusion(struct model *model)
{
    meeting_record_conclusion(model);
    keys_leave(model);
}

static bool shows_answer_table(const struct model *model)
{
    return tradeoffs_is_shown(model) && !tradeoffs_shows_notes(model);
}

static void draw_conclusion(const struct model *model, struct canvas *canvas)
{
    const struct meeting *meeting = meeting_of(model);
    struct rect body = lesson_header(model, canvas);
    char opening[OPENING_BYTES] = "";
    if (shows_answer_table(model))
        meeting_append_opening(&TEXT(opening), model, canvas->large);
    if (opening[0]) {
        tradeoffs_draw(model, canvas, body, opening);
        return;
    }

    /* A small screen needs its rows for the table, and leaves the definition to the summary. */
    const char *definition = NULL;
    if (canvas->large && tradeoffs_is_shown(model) &&
        meeting->agenda.answers[meeting->at][meeting->stage_index].asks_definition)
        definition =
            explore_get_state(model)->experiment->tradeoffs->definition.in[model->language];
    int rows = definition ? 1 + ui_paragraph(canvas, body, 0, STYLE_TEXT, definition) : 0;
    body.row += rows;
    body.rows -= rows;
    explore_draw(model, canvas, body);
}

/* Returns the index of the drill that the shown answer leads to, or -1. */
static int find_answer_drill(const struct model *model)
{
    const struct meeting *meeting = meeting_of(model);
    const struct faq_entry *entry =
        agenda_find_entry(model, &meeting->agenda, meeting->at, meeting->stage_index);
    if (!entry || !entry->drill[0])
        return -1;
    return home_find_drill(model, entry->drill);
}

static bool answer_has_drill(const struct model *model)
{
    return find_answer_drill(model) >= 0;
}

static void return_from_answer_drill(struct model *model, uint64_t)
{
    meeting_resume(model);
}

/* The meeting stays unfinished, so it resumes at this answer. */
static void open_answer_drill(struct model *model)
{
    static const struct words label = {{"answer", "답변"}};
    const int drill = find_answer_drill(model);
    model_home(model);
    origin_push(model, (struct screen_origin){.open = return_from_answer_drill, .label = &label});
    screen_enter(model, "drill", (uint64_t)drill);
}

static void draw_text_answer(const struct model *model, struct canvas *canvas)
{
    const struct words *label =
        has_next_question(model) ? &next_question_label : &write_takeaways_label;
    struct ui_button buttons[2] = {{"Enter", label->in[model->language], .primary = true}};
    char opening[OPENING_BYTES] = "";
    meeting_append_opening(&TEXT(opening), model, true);

    struct rect body = lesson_header(model, canvas);
    body.row++;
    button_row_reserve(canvas, &body);
    ui_paragraph(canvas, body, 0, STYLE_TEXT, opening);

    if (answer_has_drill(model))
        buttons[1] =
            (struct ui_button){"d", .label = tr(model->language, "Do the drill", "실습하기")};
    button_row_draw(canvas, buttons, 2);
}

static void describe_answer_screen(const struct model *model, struct text *to)
{
    char styled[OPENING_BYTES] = "";
    char plain[OPENING_BYTES];
    if (model->screen == &text_answer_screen || shows_answer_table(model))
        meeting_append_opening(&TEXT(styled), model, true);
    ui_unstyled(plain, sizeof plain, styled);
    if (plain[0])
        text_printf(to, "%s\n", plain);

    explore_describe_screen(model, to);
}

static const char *get_back_key_label(const struct model *model, uint32_t)
{
    return lesson_is_topic(flow_of(model)->lesson)
               ? tr(model->language, "back to the run", "관찰로")
               : NULL;
}

static const struct action answer_exit_keys[] = {{"[",
                                                  IF_ROOM,
                                                  {"explain the run", "해설 보기"},
                                                  .call = meeting_return_to_why,
                                                  .here = answer_follows_run,
                                                  .says = get_back_key_label},
                                                 {"Esc",
                                                  ON_LINE,
                                                  {"leave", "나가기"},
                                                  .call = leave_meeting_at_conclusion,
                                                  .group = KEYS_GENERAL},
                                                 {0}};

static const struct action conclusion_keys[] = {
    {.also = explore_screen_keys, .here = explore_is_shown}, {.also = answer_exit_keys}, {0}};

static const struct action text_answer_keys[] = {
    {"Enter", IN_HELP, {"continue", "계속"}, .call = go_past_conclusion, .second = ']'},
    {"d",
     IN_HELP,
     {"do the drill", "실습하기"},
     .call = open_answer_drill,
     .here = answer_has_drill},
    {.also = answer_exit_keys},
    {0}};

const struct screen text_answer_screen = {.name = "text-answer",
                                          .shows = SHOWS_PHONE | SHOWS_WORK,
                                          .back = TO_HOME,
                                          .draw = draw_text_answer,
                                          .keys = text_answer_keys,
                                          .describe = describe_answer_screen};

const struct screen conclusion_screen = {.name = "conclusion",
                                         .shows = SHOWS_EXPERIMENT | SHOWS_PHONE | SHOWS_WORK,
                                         .back = TO_HOME,
                                         .draw = draw_conclusion,
                                         .keys = conclusion_keys,
                                         .step = explore_select_adjacent_value,
                                         .choices = story_get_choices,
                                         .row_clicked = explore_click_row,
                                         .item_clicked = explore_click_item,
                                         .seek = explore_seek,
                                         .list_menu = explore_list_menu_items,
                                         .describe = describe_answer_screen};
