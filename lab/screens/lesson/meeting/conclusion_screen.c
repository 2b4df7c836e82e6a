/* Shows the trade-off table that ends a meeting's topic, and keeps it for the summary. */
#include "lab/app/clock/drive.h"
#include "lab/app/explore/tradeoffs/view.h"
#include "lab/screens/lesson/meeting/pending_conclusions.h"
#include "lab/screens/lesson/meeting/storage.h"
#include "lab/screens/lesson/steps/screen.h"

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
    const struct meeting *meeting = meeting_of(model);
    const struct agenda *agenda = &meeting->agenda;
    return !agenda->has_tours && meeting_get_open_outline(model)->has_table &&
           agenda_count_tables(agenda, meeting->at) == agenda_count_answers(agenda, meeting->at);
}

/* Returns the first answer from `answer` on that has a table, or TOPIC_ANSWERS_MAX. */
static uint32_t find_answer_with_table(const struct meeting *meeting, uint32_t answer)
{
    for (; answer < agenda_count_answers(&meeting->agenda, meeting->at); answer++)
        if (planned_answer_has_table(&meeting->agenda.answers[meeting->at][answer]))
            return answer;
    return TOPIC_ANSWERS_MAX;
}

static bool has_next_answer(const struct model *model)
{
    const struct meeting *meeting = meeting_of(model);
    return find_answer_with_table(meeting, meeting->stage_index + 1) < TOPIC_ANSWERS_MAX;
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

void meeting_open_answer(struct model *model, uint32_t answer)
{
    static const struct words next_topic = {{"Next question", "다음 질문"}};
    static const struct words takeaways = {{"Write takeaways", "한 줄 정리 쓰기"}};
    static const struct explore_host hosts[] = {
        {&takeaways, go_past_conclusion, meeting_open_sandbox, true, NULL},
        {&next_topic, go_past_conclusion, meeting_open_sandbox, true, NULL}};
    drive_play(model, false);
    const struct meeting *meeting = meeting_of(model);
    answer = find_answer_with_table(meeting, answer);
    struct experiment *experiment =
        answer < TOPIC_ANSWERS_MAX ? meeting_open_answers(flow_of(model)->lesson, model->language)
                                   : NULL;
    if (!experiment) {
        meeting_end_topic(model);
        return;
    }
    meeting_set_stage(model, MEETING_AT_ANSWER, answer);
    meeting_save_due_count(model);
    explore_open(model, experiment,
                 &(struct explore_options){.host = &hosts[has_next_question(model)]});
    tradeoffs_open_question(
        model, planned_answer_find_question(&meeting->agenda.answers[meeting->at][answer],
                                            explore_get_state(model)->experiment));
    model_show_first(model, &conclusion_screen);
    pending_tables_restore_numbers(model);
}

void meeting_open_conclusion(struct model *model)
{
    meeting_open_answer(model, 0);
}

/* While a cell's run is shown, the key may belong to one of the experiment's faults. */
bool meeting_can_end_early(const struct model *model)
{
    if (!meeting_is_on(model) || !has_next_question(model))
        return false;
    if (model->screen == &conclusion_screen)
        return tradeoffs_is_shown(model);
    return flow_of(model)->step == STEP_EXPLAIN && !explore_is_shown(model) &&
           model->screen != &takeaway_screen;
}

void meeting_end_early(struct model *model)
{
    if (model->screen == &conclusion_screen)
        leave_conclusion(model, meeting_open_takeaways);
    else
        meeting_open_takeaways(model);
    pending_tables_add_missing(model, meeting_of(model)->at, &flow_of(model)->attempt);
}

void meeting_return_to_why(struct model *model)
{
    meeting_record_conclusion(model);
    meeting_set_stage(model, MEETING_AT_LESSON, 0);
    if (flow_of(model)->ended)
        flow_step(model, STEP_EXPLAIN);
    else
        flow_step_after_run(model, STEP_EXPLAIN);
}

/* The key may arrive before the tick that would have stored the numbers. */
static void leave_conclusion_for_home(struct model *model)
{
    meeting_record_conclusion(model);
    model_home(model);
}

/* A small screen needs its rows for the table, and leaves the definition to the summary. */
static void draw_conclusion(const struct model *model, struct canvas *canvas)
{
    const struct meeting *meeting = meeting_of(model);
    struct rect body = lesson_header(model, canvas);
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

static const char *get_back_key_label(const struct model *model, uint32_t max_scroll)
{
    (void)max_scroll;
    return lesson_is_topic(flow_of(model)->lesson)
               ? tr(model->language, "back to the run", "관찰로")
               : NULL;
}

static const struct action conclusion_keys[] = {
    {.also = explore_screen_keys, .here = explore_is_shown},
    {"[",
     IF_ROOM,
     {"explain the run", "해설 보기"},
     .call = meeting_return_to_why,
     .says = get_back_key_label},
    {"Esc", IN_HELP, {"leave", "나가기"}, .call = leave_conclusion_for_home, .group = KEYS_GENERAL},
    {0}};

const struct screen conclusion_screen = {.name = "conclusion",
                                         .shows = SHOWS_EXPERIMENT | SHOWS_PHONE | SHOWS_WORK,
                                         .back = TO_HOME,
                                         .draw = draw_conclusion,
                                         .keys = conclusion_keys,
                                         .step = explore_select_adjacent_value,
                                         .row_clicked = explore_click_row,
                                         .item_clicked = explore_click_item,
                                         .seek = explore_seek,
                                         .list_menu = explore_list_menu_items,
                                         .describe = explore_describe_screen};
