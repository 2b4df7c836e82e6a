/* A topic ends with its trade-off table, which is kept for the summary. */
#include <string.h>

#include "lab/app/clock/drive.h"
#include "lab/app/explore/tradeoffs/view.h"
#include "lab/screens/lesson/meeting/meeting.h"
#include "lab/screens/lesson/meeting/storage.h"
#include "lab/screens/lesson/steps/screen.h"

static void append_conclusion_cell(struct text *to, const char *prose)
{
    recap_append_prose(to, prose);
    text_add_char(to, '\n');
}

static void append_conclusion_cells(struct text *to, const struct tradeoffs_report *report)
{
    const struct tradeoffs *table = report->table;
    enum language language = report->language;
    append_conclusion_cell(to, tradeoffs_get_option_heading(table, language));
    for (int column = 0; column < table->column_count; column++)
        append_conclusion_cell(to, table->columns[column].measure.label.in[language]);
    append_conclusion_cell(to, tradeoffs_get_suits_heading(table, language));
    for (int row = 0; row < table->option_count; row++) {
        append_conclusion_cell(to, table->options[row].label.in[language]);
        for (int column = 0; column < table->column_count; column++) {
            const struct tradeoffs_figure *figure = &report->figures[row][column];
            char cell[EXPLORE_TEXT_BYTES];
            struct text text = TEXT_CLEARED(cell);
            tradeoffs_append_marked_figure(&text, figure);
            if (figure->note)
                text_printf(&text, " (%s)", figure->note);
            append_conclusion_cell(to, cell);
        }
        append_conclusion_cell(to, table->options[row].suits.in[language]);
    }
}

/* A table in which a run has failed gives no conclusion. */
static void describe_conclusion(struct conclusion *to, const struct explore *explore,
                                enum language language)
{
    struct tradeoffs_report report;
    tradeoffs_make_report(&report, explore, language);
    memset(to, 0, sizeof *to);
    if (report.error.id)
        return;
    struct text conditions = TEXT(to->parts[CONCLUSION_CONDITIONS]);
    recap_append_prose(&TEXT(to->parts[CONCLUSION_QUESTION]), report.table->question.in[language]);
    struct text answer = TEXT(to->parts[CONCLUSION_ANSWER]);
    recap_append_prose(&answer, report.answer);
    if (report.table->warning.in[language]) {
        text_printf(&answer, " %s ", tradeoffs_get_warning_label(language));
        recap_append_prose(&answer, report.table->warning.in[language]);
    }
    recap_append_prose(&conditions, report.conditions);
    text_printf(&conditions, " (%s)", tradeoffs_get_legend(language));
    append_conclusion_cells(&TEXT(to->parts[CONCLUSION_CELLS]), &report);
    to->column_count = report.table->column_count + 2;
}

static bool is_conclusion_recorded(const struct model *model)
{
    const struct meeting *meeting = meeting_of(model);
    return meeting->records[meeting->at].conclusions[LANGUAGE_KO].column_count > 0;
}

static void run_step_after_table(struct model *model)
{
    void (*step)(struct model *) = meeting_of(model)->after_table;
    meeting_of(model)->after_table = NULL;
    explore_close(model);
    model->redraw = true;
    step(model);
}

void meeting_record_conclusion(struct model *model)
{
    struct meeting *meeting = meeting_of(model);
    const struct explore *explore = explore_get_state(model);
    if (model->screen != &conclusion_screen || !tradeoffs_is_open(explore) ||
        explore_is_computing(explore))
        return;
    /* The group may type other numbers, and the summary keeps the last ones. */
    bool is_changed = false;
    for (enum language language = 0; language < LANGUAGES; language++) {
        struct conclusion *kept = &meeting->records[meeting->at].conclusions[language], shown;
        describe_conclusion(&shown, explore, language);
        if (shown.column_count && memcmp(&shown, kept, sizeof shown) != 0) {
            *kept = shown;
            is_changed = true;
        }
    }
    if (is_changed)
        store_conclusions(model);
    if (meeting->after_table)
        run_step_after_table(model);
}

/* The summary needs every figure, so the next step waits for those that are still running. */
static void leave_conclusion(struct model *model, void (*step)(struct model *))
{
    meeting_of(model)->after_table = step;
    if (is_conclusion_recorded(model)) {
        run_step_after_table(model);
        return;
    }
    if (!tradeoffs_is_shown(model))
        tradeoffs_open(model);
    meeting_record_conclusion(model);
    if (meeting_of(model)->after_table)
        model_tell(model, "%s",
                   tr(model->language, "The meeting goes on when the table is complete.",
                      "표가 완성되면 다음으로 넘어갑니다."));
}

static void go_past_conclusion(struct model *model)
{
    leave_conclusion(model, meeting_end_topic);
}

void meeting_open_conclusion(struct model *model)
{
    static const struct words next_topic = {{"Next question", "다음 질문"}};
    static const struct words takeaways = {{"Write takeaways", "한 줄 정리 쓰기"}};
    static const struct explore_host hosts[] = {
        {&takeaways, go_past_conclusion, flow_open_sandbox, true, NULL},
        {&next_topic, go_past_conclusion, flow_open_sandbox, true, NULL}};
    drive_play(model, false);
    if (!flow_open_tradeoffs(model)) {
        meeting_end_topic(model);
        return;
    }
    explore_get_state(model)->host = &hosts[meeting_has_next_topic(model)];
    meeting_of(model)->after_table = NULL;
    model_show_first(model, &conclusion_screen);
}

/* While a cell's run is shown, the key may belong to one of the experiment's faults. */
bool meeting_can_end_early(const struct model *model)
{
    if (!meeting_is_on(model) || !meeting_has_next_topic(model))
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
}

static void return_from_conclusion(struct model *model)
{
    flow_step(model, STEP_EXPLAIN);
}

static void draw_conclusion(const struct model *model, struct canvas *canvas)
{
    explore_draw(model, canvas, lesson_header(model, canvas));
}

static const struct action conclusion_keys[] = {
    {.also = explore_screen_keys, .here = explore_is_shown},
    {"[", IN_HELP, {"previous step", "이전 단계"}, .call = return_from_conclusion},
    {"Esc", IN_HELP, {"leave", "나가기"}, .call = model_home, .group = KEYS_GENERAL},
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
