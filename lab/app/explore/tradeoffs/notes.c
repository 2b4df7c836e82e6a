/* Shows the selected option's settings as steps to copy, followed by the table's notes. */
#include "lab/app/explore/tradeoffs/view.h"
#include "lab/app/input/keys.h"
#include "lab/app/view/code_block.h"
#include "lab/app/view/markdown_file.h"
#include "lab/app/view/page.h"
#include "lab/app/view/scroll_marks.h"

#define NOTES_PAGE_ROWS 12

struct notes_page {
    struct tradeoffs_report report;
    struct advice advice; /* The caller of notes_page_init() releases it. */
    int option, selected_step;
    int selected_top, selected_end; /* The rows on which that step was drawn. */
};

static void notes_page_init(struct notes_page *page, const struct model *model)
{
    const struct explore *explore = explore_get_state(model);
    *page = (struct notes_page){.option = explore->tradeoffs.cursor.option};
    tradeoffs_make_report(&page->report, explore, model->language);
    page->advice = tradeoffs_make_advice(&page->report, page->option);
    page->selected_step = ui_min(explore->tradeoffs.selected_step, page->advice.count - 1);
}

/* --- Drawing ---------------------------------------------------------------------------------- */

/* This and the next two functions return the row after what they have drawn. */
static int notes_draw_text(struct canvas *canvas, int row, enum style style, const char *text)
{
    return row +
           ui_paragraph(canvas, (struct rect){row, 0, INT16_MAX, canvas->columns}, 0, style, text);
}

static int notes_draw_step(struct notes_page *page, struct canvas *canvas, int top, int index)
{
    const struct advice_step *step = &page->advice.steps[index];
    const enum language language = page->report.language;
    const struct code_block block = {.number = (unsigned)index + 1,
                                     .title = step->place[language],
                                     .syntax = step->syntax,
                                     .code = step->code[language],
                                     .is_selected = index == page->selected_step,
                                     .select = {SPOT_ITEM, EXPLORE_FIRST_STEP + index}};
    char check[EXPLORE_LABEL_BYTES] = "";
    int row =
        top + code_block_draw(canvas, (struct rect){top, 0, 0, canvas->columns}, &block, language);
    if (advice_ends_check(&page->advice, index)) {
        advice_append_check(&TEXT(check), step, language);
        row = notes_draw_text(canvas, row,
                              step->check == ADVICE_UNCHECKED ? STYLE_WARN : STYLE_MUTED, check);
    }
    if (block.is_selected) {
        page->selected_top = top;
        page->selected_end = row;
    }
    return row;
}

static int notes_draw_page(struct notes_page *page, struct canvas *canvas, int row)
{
    const struct tradeoffs *table = page->report.table;
    const enum language language = page->report.language;
    const char *caution = tradeoffs_get_option_caution(&page->report, page->option);
    char heading[EXPLORE_TEXT_BYTES] = "";
    text_printf(&TEXT(heading), UI_STRONG("%s:") " %s",
                table->options[page->option].label.in[language],
                table->options[page->option].use_case.in[language]);
    row = notes_draw_text(canvas, row, STYLE_TEXT, heading);
    if (caution && page->advice.count)
        row = notes_draw_text(canvas, row, STYLE_WARN, caution);
    for (int i = 0; i < page->advice.count; i++)
        row = notes_draw_step(page, canvas, row + (canvas->large || !i), i);
    row = notes_draw_text(canvas, row + 1, STYLE_MUTED, page->report.conditions);
    for (int i = 0; i < table->caveat_count; i++)
        row = notes_draw_text(canvas, row + 1, STYLE_TEXT, table->caveats[i].in[language]);
    return row;
}

/* Leaves room for the scroll hint, or for a phone's buttons. */
static struct rect notes_get_area(const struct canvas *canvas, struct rect body)
{
    body.rows -= canvas->phone ? TAP_ROWS : 1;
    return body;
}

/* Lays the page out from row 0 without showing it, and returns its rows. */
static int notes_measure_page(struct notes_page *page, const struct canvas *canvas, int columns)
{
    struct canvas scratch;
    if (!ui_part_begin(&scratch, canvas, (struct rect){0, 0, 1, columns}))
        return 0;
    int rows = notes_draw_page(page, &scratch, 0);
    canvas_release(&scratch);
    return rows;
}

void tradeoffs_draw_notes(const struct model *model, struct canvas *canvas, struct rect body)
{
    const struct rect area = notes_get_area(canvas, body);
    struct rect buttons = {area.row + area.rows + 1, area.column, 1, area.columns};
    struct notes_page page;
    struct canvas viewport;
    if (!ui_part_begin(&viewport, canvas, area))
        return;
    notes_page_init(&page, model);
    int rows = notes_measure_page(&page, canvas, area.columns);
    int hidden = ui_max(0, rows - area.rows), first = ui_min((int)model->scroll, hidden);
    notes_draw_page(&page, &viewport, -first);
    advice_release(&page.advice);
    ui_part_end(&viewport, canvas, area);
    scroll_marks_draw(model, canvas, area, first, rows);
    if (!canvas->phone)
        return;
    if (hidden)
        page_scroll_button(canvas, &buttons, first < hidden ? "PgDn" : "Home", first == hidden);
    ui_button(canvas, buttons.row, buttons.column,
              &(struct ui_button){"Enter",
                                  tr(model->language, "Back to the table", "표로 돌아가기"),
                                  .primary = true, .padded = true, .columns = buttons.columns});
}

/* --- Keys ------------------------------------------------------------------------------------- */

bool tradeoffs_shows_notes(const struct model *model)
{
    return tradeoffs_is_shown(model) && explore_get_state(model)->tradeoffs.shows_notes;
}

void tradeoffs_toggle_notes(struct model *model)
{
    struct tradeoffs_view *view = &explore_get_state(model)->tradeoffs;
    view->shows_notes = !view->shows_notes;
    view->selected_step = 0;
    model->scroll = 0;
}

static int notes_count_steps(const struct model *model)
{
    struct notes_page page;
    notes_page_init(&page, model);
    int count = page.advice.count;
    advice_release(&page.advice);
    return count;
}

static bool notes_have_step(const struct model *model)
{
    return notes_count_steps(model) > 0;
}

static bool notes_have_several_steps(const struct model *model)
{
    return notes_count_steps(model) > 1;
}

void tradeoffs_select_step(struct model *model, int index)
{
    struct notes_page page;
    struct canvas canvas;
    if (index < 0 || index >= notes_count_steps(model) ||
        !canvas_init(&canvas, model->rows, model->columns))
        return;
    explore_get_state(model)->tradeoffs.selected_step = index;
    const struct rect area = notes_get_area(&canvas, page_center_body(page_body(&canvas)));
    notes_page_init(&page, model);
    notes_measure_page(&page, &canvas, area.columns);
    model->scroll = (uint32_t)ui_min(ui_max((int)model->scroll, page.selected_end - area.rows),
                                     index ? page.selected_top : 0);
    advice_release(&page.advice);
    canvas_release(&canvas);
}

static bool notes_select_by_digit(struct model *model, const struct key *key)
{
    tradeoffs_select_step(model, (int)key->letter - '1');
    return true;
}

static void notes_select_next(struct model *model)
{
    int next = explore_get_state(model)->tradeoffs.selected_step + 1;
    tradeoffs_select_step(model, next < notes_count_steps(model) ? next : 0);
}

static void notes_copy_step(struct model *model)
{
    struct notes_page page;
    notes_page_init(&page, model);
    code_block_copy(model, (unsigned)page.selected_step + 1,
                    page.advice.steps[page.selected_step].code[model->language]);
    advice_release(&page.advice);
}

static void notes_save_steps(struct model *model)
{
    const struct explore *explore = explore_get_state(model);
    char name[MARKDOWN_NAME_BYTES];
    struct tradeoffs_report report;
    struct error error;
    tradeoffs_make_report(&report, explore, model->language);
    struct output_file *output = markdown_open("outage-settings", name, &error);
    if (output)
        tradeoffs_write_settings(output->stream, &report, explore->tradeoffs.cursor.option);
    if (output && output_file_commit(output, &error))
        markdown_saved(model, name);
    else
        markdown_failed(model, &error);
}

const struct action tradeoffs_notes_keys[] = {
    {"y", ON_LINE, {"copy", "복사"}, .call = notes_copy_step, .here = notes_have_step},
    {"Tab",
     ON_LINE,
     {"next block", "다음 블록"},
     .call = notes_select_next,
     .here = notes_have_several_steps},
    {"1-9",
     IN_HELP,
     {"select a block", "블록 선택"},
     .act = notes_select_by_digit,
     .here = notes_have_several_steps},
    {"Down",
     ON_LINE,
     {"scroll", "스크롤"},
     .step = scroll_step,
     .by = 1,
     .second = 'j',
     .shown = "↑↓"},
    {"Up", UNLISTED, .step = scroll_step, .by = -1, .second = 'k'},
    {"PgDn", UNLISTED, .step = scroll_step, .by = NOTES_PAGE_ROWS},
    {"PgUp", UNLISTED, .step = scroll_step, .by = -NOTES_PAGE_ROWS},
    {"Home", UNLISTED, .step = scroll_step, .by = INT16_MIN},
    {"w",
     IF_ROOM,
     {"save as Markdown", "Markdown으로 저장"},
     .call = notes_save_steps,
     .here = notes_have_step},
    {"Esc", ON_LINE, {"back", "뒤로"}, .call = tradeoffs_toggle_notes, .group = KEYS_GENERAL},
    {"Enter", UNLISTED, .call = tradeoffs_toggle_notes},
    {"i", UNLISTED, .call = tradeoffs_toggle_notes},
    {"[", UNLISTED, .call = tradeoffs_toggle_notes},
    {0}};
