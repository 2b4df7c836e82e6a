/* The last screen of a drill, which has its result and the runbook to copy. */
#include "lab/screens/drill/screen.h"

#include "lab/app/input/keys.h"
#include "lab/app/open/path.h"
#include "lab/app/view/code_block.h"
#include "lab/app/view/markdown_file.h"
#include "lab/app/view/page.h"

#define DRILL_RESULT_MAX_ROWS 400

static struct path_link drill_result_make_link(const struct model *model)
{
    int index = drill_view_of(model)->index;
    if (index < 0)
        return path_make_link(model, PATH_END, PATH_END);
    uint32_t step = path_make_step(PATH_DRILL, (uint32_t)index);
    return path_make_link(model, step, path_find_next(model, step));
}

static void drill_result_draw_runbook(const struct model *model, struct canvas *canvas,
                                      struct rect area)
{
    struct canvas content;
    const struct code_block block = {.title =
                                         tr(model->language, "Runbook for work", "실무용 런북"),

                                     .syntax = "sh",
                                     .code = drill_view_of(model)->runbook,
                                     .is_selected = true,
                                     .is_padded = canvas->large};
    if (!ui_part_begin(&content, canvas, (struct rect){0, 0, DRILL_RESULT_MAX_ROWS, area.columns}))
        return;
    content.rows = ui_min(content.rows,
                          code_block_draw(&content, ui_whole(&content), &block, model->language));
    canvas_scrolls(canvas, content.rows, area.rows);
    int first = ui_min((int)model->scroll, (int)canvas->scroll_most);
    page_draw_window(canvas, area, &content, first);
    ui_scrollbar(canvas, area.row, area.column + area.columns, area.rows, first, area.rows,
                 content.rows);
    canvas_release(&content);
}

static void drill_result_draw(const struct model *model, struct canvas *canvas)
{
    const struct path_link link = drill_result_make_link(model);
    struct rect body = drill_screen_draw_header(model, canvas);
    bool padded = canvas->large || canvas->phone;
    struct rect buttons = {body.row + body.rows - 1 - padded, body.column, 1, body.columns};
    body.row += drill_screen_draw_caption(model, canvas, body) + 1;
    body.rows = buttons.row - 1 - body.row;
    drill_result_draw_runbook(model, canvas, body);
    bool is_at_end = model->scroll >= canvas->scroll_most;
    if (canvas->phone && canvas->scroll_most)
        page_scroll_button(canvas, &buttons, is_at_end ? "Home" : "PgDn", is_at_end);
    const struct ui_button copy = {"y", tr(model->language, "Copy", "복사"), .padded = padded};
    int columns = buttons.columns - ui_button_width(canvas, &copy) - 1;
    const char *label = UI_FIT(columns - (canvas->phone ? 2 : 12), link.label[model->language],
                               model_say(model, link.short_label));
    int column = ui_button(canvas, buttons.row, buttons.column,
                           &(struct ui_button){"Enter", label, .primary = true, .padded = padded,
                                               .columns = canvas->phone ? columns : 0});
    ui_button(canvas, buttons.row, column + 1, &copy);
}

static void drill_result_open(struct model *model, uint64_t unused)
{
    struct drill_view *view = drill_view_of(model);
    (void)unused;
    drill_runbook_add(view->drill, &TEXT_CLEARED(view->runbook));
    model->asking = FIELD_NONE;
    model_show_first(model, &drill_result_screen);
}

static void drill_result_continue(struct model *model)
{
    path_open(model, drill_result_make_link(model).step);
}

static void drill_result_copy(struct model *model)
{
    code_block_copy(model, 0, drill_view_of(model)->runbook);
}

static void drill_result_save(struct model *model)
{
    const struct drill_view *view = drill_view_of(model);
    char name[MARKDOWN_NAME_BYTES];
    struct error error;
    struct output_file *output = markdown_open("outage-runbook", name, &error);
    if (output)
        fprintf(output->stream, "```\n%s\n```\n", view->runbook);
    if (output && output_file_commit(output, &error))
        markdown_saved(model, name);
    else
        markdown_failed(model, &error);
}

static const struct action drill_result_keys[] = {
    {"Enter", IN_HELP, {"continue", "계속"}, .call = drill_result_continue},
    {"y", IN_HELP, {"copy", "복사"}, .call = drill_result_copy},
    {"w", ON_LINE, {"save as Markdown", "Markdown 저장"}, .call = drill_result_save},
    {.also = scroll_keys},
    {"Esc", ON_LINE, {"console", "콘솔"}, .call = drill_screen_show_console},
    {0}};

const struct screen drill_result_screen = {.name = "runbook",
                                           .shows = SHOWS_WORK | SHOWS_PHONE,
                                           .back = TO_HOME,
                                           .draw = drill_result_draw,
                                           .keys = drill_result_keys,
                                           .step = scroll_step,
                                           .open = drill_result_open};
