/*
 * An incident's question about its cause, and its last page. The question comes before the first
 * hint that names the cause, or else after the test.
 */
#include "lab/modes/on_call/drill/screen.h"

#include <string.h>

#include "lab/app/input/keys.h"
#include "lab/app/view/button_row.h"
#include "lab/app/view/choice_list_draw.h"
#include "lab/app/view/console.h"
#include "lab/app/view/live.h"
#include "lab/app/view/question_box.h"
#include "lab/course/path/path.h"

enum { ENDING_LABEL_COLUMNS = 10, ENDING_TEXT_BYTES = 4 * DRILL_TEXT_BYTES };

/* --- The question ----------------------------------------------------------------------------- */

static void ending_describe_answer(const struct model *model, int index, struct choice_row *row)
{
    struct diagnosis_answer answer;
    diagnosis_get_answer(drill_view_of(model)->drill, (uint32_t)index, &answer);
    console_style_code(answer.choice);
    text_add(&TEXT(row->label), answer.choice);
}

static void ending_select_answer(struct model *model, int index)
{
    drill_view_of(model)->answer = (uint32_t)index;
    drill_view_of(model)->has_selected_answer = true;
}

static void ending_submit(struct model *model)
{
    struct drill_view *view = drill_view_of(model);
    view->has_answered = true;
    if (drill_verdict(view->drill) == DRILL_PASSED) {
        model_show_first(model, &drill_ending_screen);
        return;
    }

    diagnosis_print_feedback(view->drill, view->answer);
    drill_screen_show_console(model);
    drill_view_update(model);
}

bool drill_ending_is_question_due(const struct drill_view *view)
{
    return !view->was_asked && !view->has_answered &&
           diagnosis_next_hint_reveals_cause(view->drill);
}

static bool ending_get_answers(const struct model *model, struct choice_list *list)
{
    const struct drill_view *view = drill_view_of(model);
    if (!view->drill)
        return false;

    *list =
        (struct choice_list){.count = (int)diagnosis_count_answers(view->drill),
                             .selected = CHOICE_NONE,
                             .describe = ending_describe_answer,
                             .select = ending_select_answer,
                             .confirm = ending_submit,
                             .click_confirms = true,
                             .heading = tr(model->language, "What was it?", "원인은 무엇이었나요?"),
                             .confirm_label = tr(model->language, "submit the answer", "답 제출")};
    if (drill_verdict(view->drill) != DRILL_PASSED)
        list->heading = tr(model->language, "What is the cause?", "원인은 무엇일까요?");
    if (view->has_selected_answer)
        list->selected = (int)view->answer;
    return true;
}

static void ending_draw_question(const struct model *model, struct canvas *canvas)
{
    struct choice_list list;
    if (!ending_get_answers(model, &list))
        return;

    struct rect area = drill_screen_draw_header(model, canvas);
    live_take_rows(&area, drill_screen_draw_caption(model, canvas, area) + 1);
    button_row_reserve(canvas, &area);
    choice_list_draw(model, canvas, area, &list);

    struct ui_button button = {"Enter", question_box_get_button_label(false, model->language),
                               .primary = true};
    if (list.selected != CHOICE_NONE)
        button.label = tr(model->language, "Submit the answer", "답 제출");
    button_row_draw(canvas, &button, 1);
}

static void ending_open_question(struct model *model, uint64_t)
{
    model->asking = FIELD_NONE;
    drill_view_of(model)->was_asked = true;
    if (drill_view_of(model)->has_answered)
        model_show_first(model, &drill_ending_screen);
    else
        model_show_first(model, &drill_question_screen);
}

static const struct action ending_question_keys[] = {
    {.also = choice_list_keys},
    {"Esc", ON_LINE, {"console", "콘솔"}, .call = drill_screen_show_console},
    {0}};

const struct screen drill_question_screen = {.name = "cause-question",
                                             .shows = SHOWS_WORK | SHOWS_PHONE | SHOWS_SHELL,
                                             .back = TO_HOME,
                                             .draw = ending_draw_question,
                                             .keys = ending_question_keys,
                                             .choices = ending_get_answers,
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
    struct rect buttons = button_row_get_area(canvas);
    buttons.row += is_padded;
    button_row_reserve(canvas, &area);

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
