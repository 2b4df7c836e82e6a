/* The last screen of a drill, which has its result, its main commands and the checklists. */
#include "lab/modes/on_call/drill/screen.h"

#include "lab/app/input/keys.h"
#include "lab/app/view/advice_page.h"
#include "lab/app/view/button_row.h"
#include "lab/app/view/console.h"
#include "lab/app/view/markdown_file.h"
#include "lab/app/view/page.h"
#include "lab/course/path/path.h"

/* Draws the totals and the remarks, and returns the number of rows. */
static int drill_result_draw_report(const struct model *model, struct canvas *canvas,
                                    struct rect area)
{
    const struct drill *drill = drill_view_of(model)->drill;
    char report[CONSOLE_TEXT_BYTES];
    struct text text = TEXT_CLEARED(report);
    drill_append_totals(drill, &text);
    drill_append_remarks(drill, &text);
    if (!text.used)
        return 0;

    console_style_code(report);
    area.rows = ui_min(area.rows / 3, 6);
    return ui_min(area.rows, ui_paragraph(canvas, area, 0, STYLE_STRONG, report));
}

/* The scroll hint and the buttons stand below the area that this returns. */
static struct rect drill_result_draw_heading(const struct model *model, struct canvas *canvas)
{
    struct rect body = drill_screen_draw_header(model, canvas);
    const int end = body.row + body.rows - 2 - (canvas->large || canvas->phone) - canvas->large;
    body.row += drill_screen_draw_caption(model, canvas, body);
    body.row += drill_result_draw_report(model, canvas, body) + 1;
    body.rows = end - body.row;
    return body;
}

static struct advice_page drill_result_make_page(const struct model *model)
{
    struct drill_view *view = drill_view_of(model);
    struct advice_page page = {.advice = &view->runbook,
                               .selected_step = &view->selected_step,
                               .get_area = drill_result_draw_heading};
    if (*drill_get_summary(view->drill)) {
        page.heading =
            tr(model->language, "The main commands of this drill:", "이 실습의 핵심 명령:");
        page.summary = drill_get_summary(view->drill);
    }
    return page;
}

static void drill_result_draw(const struct model *model, struct canvas *canvas)
{
    const struct path_link link = drill_view_make_link(model);
    const struct advice_page page = drill_result_make_page(model);
    advice_page_draw(&page, model, canvas);

    bool padded = canvas->large || canvas->phone;
    struct rect buttons = button_row_get_area(canvas);
    buttons.row += padded;
    bool is_at_end = model->scroll >= canvas->scroll_most;
    if (canvas->phone && canvas->scroll_most)
        page_scroll_button(canvas, &buttons, is_at_end ? "Home" : "PgDn", is_at_end);
    struct ui_button copy = {"y", tr(model->language, "Copy", "복사"), .padded = padded};
    /* The summary is not the tested text, so nothing is offered for copying beside it. */
    if (*page.selected_step < 0)
        copy = (struct ui_button){"Tab", tr(model->language, "Checklist", "체크리스트"),
                                  .padded = padded};
    int columns = buttons.columns - ui_button_width(canvas, &copy) - 1;
    const char *label = UI_FIT(columns - (canvas->phone ? 2 : 12), link.label[model->language],
                               model_say(model, link.short_label));
    int column = ui_button(canvas, buttons.row, buttons.column,
                           &(struct ui_button){"Enter", label, .primary = true, .padded = padded,
                                               .columns = canvas->phone ? columns : 0});
    ui_button(canvas, buttons.row, column + 1, &copy);
}

void drill_result_load_runbook(struct drill_view *view)
{
    advice_release(&view->runbook);
    view->runbook = drill_make_runbook(view->drill);
    if (view->selected_step >= view->runbook.count)
        view->selected_step = 0;
}

const char *drill_result_get_code(const struct model *model)
{
    const struct drill_view *view = drill_view_of(model);
    if (!view->runbook.count || view->selected_step < 0)
        return NULL;
    return view->runbook.steps[view->selected_step].code[model->language];
}

static void drill_result_open(struct model *model, uint64_t)
{
    struct drill_view *view = drill_view_of(model);
    view->selected_step = 0;
    drill_result_load_runbook(view);
    if (*drill_get_summary(view->drill))
        view->selected_step = -1;
    model->asking = FIELD_NONE;
    model_show_first(model, &drill_result_screen);
}

static void drill_result_act(struct model *model, enum advice_action action, int argument)
{
    const struct advice_page page = drill_result_make_page(model);
    advice_page_act(&page, model, action, argument);
}

static void drill_result_copy(struct model *model)
{
    drill_result_act(model, ADVICE_COPY, 0);
}

static void drill_result_select(struct model *model, int32_t item)
{
    drill_result_act(model, ADVICE_SELECT, item);
}

static void drill_result_select_next(struct model *model)
{
    drill_result_act(model, ADVICE_SELECT_NEXT, 0);
}

static bool drill_result_select_by_digit(struct model *model, const struct key *key)
{
    drill_result_act(model, ADVICE_SELECT_NUMBER, (int)key->letter - '0');
    return true;
}

static void drill_result_move(struct model *model, int by)
{
    drill_result_act(model, ADVICE_MOVE, by);
}

static void drill_result_save(struct model *model)
{
    const struct drill_view *view = drill_view_of(model);
    char name[MARKDOWN_NAME_BYTES];
    struct error error;
    struct output_file *output = markdown_open("outage-checklist", name, &error);
    if (output)
        advice_write_markdown(output->stream, &view->runbook, model->language);
    if (output && output_file_commit(output, &error))
        markdown_saved(model, name);
    else
        markdown_failed(model, &error);
}

static bool drill_result_has_open_step(const struct model *model)
{
    return drill_view_of(model)->selected_step >= 0;
}

static const struct action drill_result_keys[] = {
    {"Enter", IN_HELP, {"continue", "계속"}, .call = drill_view_continue},
    {"y", IN_HELP, {"copy", "복사"}, .call = drill_result_copy},
    {"Ctrl-C", UNLISTED, {"copy", "복사"}, .call = drill_result_copy},
    {"Tab",
     ON_LINE,
     {"next step", "다음 단계"},
     .call = drill_result_select_next,
     .here = drill_result_has_open_step},
    {"Tab", IN_HELP, {"open the checklist", "체크리스트 열기"}, .call = drill_result_select_next},
    {"1-9", IN_HELP, {"select a step", "단계 선택"}, .act = drill_result_select_by_digit},
    {"Down",
     ON_LINE,
     {"move", "이동"},
     .step = drill_result_move,
     .by = 1,
     .second = 'j',
     .shown = "↑↓"},
    {"Up", UNLISTED, .step = drill_result_move, .by = -1, .second = 'k'},
    {"w", ON_LINE, {"save as Markdown", "Markdown 저장"}, .call = drill_result_save},
    {.also = scroll_keys, .line = UNLISTED},
    {"Esc", ON_LINE, {"console", "콘솔"}, .call = drill_screen_show_console},
    {0}};

const struct screen drill_result_screen = {.name = "runbook",
                                           .shows = SHOWS_WORK | SHOWS_PHONE | SHOWS_SHELL,
                                           .back = TO_HOME,
                                           .draw = drill_result_draw,
                                           .keys = drill_result_keys,
                                           .step = scroll_step,
                                           .item_clicked = drill_result_select,
                                           .open = drill_result_open};
