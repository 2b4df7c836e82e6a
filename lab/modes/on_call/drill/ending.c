/* The end of an incident: the question "What was it?", and then one page about its cause. */
#include "lab/modes/on_call/drill/screen.h"

#include <string.h>

#include "lab/app/input/keys.h"
#include "lab/app/view/console.h"
#include "lab/app/view/page.h"
#include "lab/course/path/path.h"

enum { ENDING_LABEL_COLUMNS = 10, ENDING_TEXT_BYTES = 4 * DRILL_TEXT_BYTES };

/* --- The question ----------------------------------------------------------------------------- */

/* Returns the number of rows. */
static int ending_draw_choice(const struct model *model, struct canvas *canvas, struct rect area,
                              uint32_t index)
{
    const struct drill_view *view = drill_view_of(model);
    struct diagnosis_answer answer;
    diagnosis_get_answer(view->drill, index, &answer);
    console_style_code(answer.choice);

    const int padding = canvas->phone;
    struct rect text = {area.row + padding, area.column + 5, 0, area.columns - 6};
    text.rows = ui_paragraph_rows(text.columns, answer.choice);
    area.rows = text.rows + 2 * padding;

    enum style style = STYLE_TEXT;
    if (index == view->answer) {
        ui_selection(canvas, area);
        style = STYLE_YOU | STYLE_BOLD;
    }
    ui_printf(canvas, text.row, area.column + 2, 0, STYLE_YOU | STYLE_BOLD, "%u", index + 1);
    ui_paragraph(canvas, text, 0, style, answer.choice);
    canvas_spot(canvas, area.row, area.column, area.rows, area.columns,
                (struct spot){SPOT_ITEM, (int32_t)index});
    return area.rows;
}

static void ending_draw_question(const struct model *model, struct canvas *canvas)
{
    struct rect area = drill_screen_draw_header(model, canvas);
    area.row += drill_screen_draw_caption(model, canvas, area) + 1;
    ui_text(canvas, area.row, area.column, 0, STYLE_STRONG,
            tr(model->language, "What was it?", "원인은 무엇이었나요?"));

    area.row += 2;
    for (uint32_t i = 0; i < diagnosis_count_answers(drill_view_of(model)->drill); i++)
        area.row += ending_draw_choice(model, canvas, area, i) + !canvas->phone;
}

static void ending_open_question(struct model *model, uint64_t unused)
{
    (void)unused;
    model->asking = FIELD_NONE;
    if (drill_view_of(model)->has_answered)
        model_show_first(model, &drill_ending_screen);
    else
        model_show_first(model, &drill_question_screen);
}

static void ending_select(struct model *model, int by)
{
    struct drill_view *view = drill_view_of(model);
    view->answer = step_within(view->answer, by, diagnosis_count_answers(view->drill) - 1);
}

static void ending_submit(struct model *model)
{
    drill_view_of(model)->has_answered = true;
    model_show_first(model, &drill_ending_screen);
}

static void ending_choose(struct model *model, int32_t index)
{
    struct drill_view *view = drill_view_of(model);
    if (index < 0 || (uint32_t)index >= diagnosis_count_answers(view->drill))
        return;

    view->answer = (uint32_t)index;
    ending_submit(model);
}

static bool ending_choose_by_digit(struct model *model, const struct key *key)
{
    ending_choose(model, (int32_t)key->letter - '1');
    return true;
}

static const struct action ending_question_keys[] = {
    {.also = select_keys},
    {"1-4", IN_HELP, {"answer", "답 선택"}, .act = ending_choose_by_digit},
    {"Enter", ON_LINE, {"submit", "제출"}, .call = ending_submit},
    {"Esc", ON_LINE, {"console", "콘솔"}, .call = drill_screen_show_console},
    {0}};

const struct screen drill_question_screen = {.name = "cause-question",
                                             .shows = SHOWS_WORK | SHOWS_PHONE | SHOWS_SHELL,
                                             .back = TO_HOME,
                                             .draw = ending_draw_question,
                                             .keys = ending_question_keys,
                                             .step = ending_select,
                                             .item_clicked = ending_choose,
                                             .open = ending_open_question};

/* --- The last page ---------------------------------------------------------------------------- */

static void ending_write_feedback(struct document *document)
{
    const struct model *model = document->model;
    const struct drill_view *view = drill_view_of(model);
    struct diagnosis_answer answer;
    char text[ENDING_TEXT_BYTES];
    diagnosis_get_answer(view->drill, view->answer, &answer);

    if (answer.is_right)
        text_printf(&TEXT(text), UI_GOOD_BOLD("✓ %s") " %s",
                    tr(model->language, "Right.", "정답입니다."), answer.choice);
    else
        text_printf(&TEXT(text), UI_WARN_BOLD("× %s") " %s",
                    tr(model->language, "Not quite.", "오답입니다."), answer.feedback);
    console_style_code(text);
    document_paragraph(document, 0, STYLE_TEXT, text);
}

/* Returns the row of the first line, or -1. */
static int ending_write_evidence(struct document *document, int indent, char *lines)
{
    const int row = document_paragraph(document, indent, STYLE_MUTED, strsep(&lines, "\n"));
    for (const char *line; (line = strsep(&lines, "\n"));) {
        if (line[0] == '$')
            document_paragraph(document, indent, STYLE_MUTED, line);
        else
            document_paragraph(document, indent + 2, STYLE_CODE, line);
    }
    return row;
}

static void ending_write_part(struct document *document, enum diagnosis_part part)
{
    static const enum style styles[DIAGNOSIS_PARTS] = {[DIAGNOSIS_TAKEAWAY] = STYLE_STRONG};
    const struct model *model = document->model;
    const char *heading = diagnosis_part_types[part].heading.in[model->language];
    char text[ENDING_TEXT_BYTES];
    diagnosis_append_part(&TEXT_CLEARED(text), drill_view_of(model)->drill, part);

    int indent = ENDING_LABEL_COLUMNS, row;
    document_row(document);
    if (document->canvas->phone) {
        document_paragraph(document, 0, STYLE_YOU, heading);
        indent = 0;
    }

    if (part == DIAGNOSIS_EVIDENCE) {
        row = ending_write_evidence(document, indent, text);
    } else {
        console_style_code(text);
        row = document_paragraph(document, indent, styles[part], text);
    }
    if (indent)
        ui_text(document->canvas, row, document->area.column, 0, STYLE_YOU, heading);
}

static void ending_write_page(struct document *document)
{
    ending_write_feedback(document);
    for (enum diagnosis_part part = 0; part < DIAGNOSIS_PARTS; part++)
        ending_write_part(document, part);
}

static void ending_draw_page(const struct model *model, struct canvas *canvas)
{
    const bool is_padded = canvas->large || canvas->phone;
    struct rect area = drill_screen_draw_header(model, canvas);
    struct rect buttons = {area.row + area.rows - 1 - is_padded, area.column, 1, area.columns};
    area.rows = buttons.row - area.row - is_padded;

    int scroll = (int)model->scroll;
    document_draw((struct document){.model = model, .canvas = canvas, .area = area}, &scroll,
                  ending_write_page);

    if (canvas->phone && canvas->scroll_most && model->scroll < canvas->scroll_most)
        page_scroll_button(canvas, &buttons, "PgDn", false);
    else if (canvas->phone && canvas->scroll_most)
        page_scroll_button(canvas, &buttons, "Home", true);

    const struct path_link link = drill_view_make_link(model);
    struct ui_button next = {"Enter", .primary = true, .padded = is_padded};
    if (canvas->phone)
        next.columns = buttons.columns;
    next.label = UI_FIT(buttons.columns - 2 - 10 * !canvas->phone, link.label[model->language],
                        model_say(model, link.short_label));
    ui_button(canvas, buttons.row, buttons.column, &next);
}

static const struct action ending_page_keys[] = {
    {"Enter", IN_HELP, {"continue", "계속"}, .call = drill_view_continue},
    {.also = scroll_keys},
    {"Esc", ON_LINE, {"console", "콘솔"}, .call = drill_screen_show_console},
    {0}};

const struct screen drill_ending_screen = {.name = "cause",
                                           .shows = SHOWS_WORK | SHOWS_PHONE | SHOWS_SHELL,
                                           .back = TO_HOME,
                                           .draw = ending_draw_page,
                                           .keys = ending_page_keys,
                                           .step = scroll_step};
