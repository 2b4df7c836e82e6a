/* Draws steps to copy. Of a checklist, only the selected step is open. See advice_page.h. */
#include "lab/app/view/advice_page.h"

#include "lab/app/model/screens.h"
#include "lab/app/view/code_block.h"
#include "lab/app/view/console.h"
#include "lab/app/view/page.h"
#include "lab/app/view/scroll_marks.h"

#define ADVICE_PAGE_INDENT 5

struct advice_layout {
    const struct advice_page *page;
    struct canvas *canvas;
    enum language language;
    int row;                        /* The first row that is still free. */
    int selected_top, selected_end; /* The rows of the selected step, with its headings. */
    int code_top;                   /* Where it starts without them. */
    int visible_rows;
};

/* --- Drawing ---------------------------------------------------------------------------------- */

static void advice_page_draw_text(struct advice_layout *layout, int column, enum style style,
                                  const char *text)
{
    const struct rect area = {layout->row, column, INT16_MAX, layout->canvas->columns - column};
    if (text && text[0])
        layout->row += ui_paragraph(layout->canvas, area, 0, style, text);
}

static void advice_page_draw_prose(struct advice_layout *layout, int column, enum style style,
                                   const char *prose)
{
    char styled[ADVICE_PROSE_BYTES];
    text_add(&TEXT_CLEARED(styled), prose);
    console_style_code(styled);
    advice_page_draw_text(layout, column, style, styled);
}

static struct spot advice_page_make_spot(const struct advice_page *page, int index)
{
    return (struct spot){SPOT_ITEM, page->first_item + index};
}

static void advice_page_mark_rows(struct advice_layout *layout, int top, int index)
{
    if (layout->canvas->phone)
        layout->row = ui_max(layout->row, top + TAP_ROWS);
    canvas_spot(layout->canvas, top, 0, layout->row - top, layout->canvas->columns,
                advice_page_make_spot(layout->page, index));
}

static void advice_page_draw_closed_checklist(struct advice_layout *layout, int index,
                                              const char *title)
{
    const int top = layout->row;
    ui_text(layout->canvas, top, 0, 0, STYLE_YOU, "+");
    advice_page_draw_text(layout, 2, STYLE_TEXT, title);
    advice_page_mark_rows(layout, top, index);
}

/* Draws a link or a closed step as one item of a list. */
static void advice_page_draw_item(struct advice_layout *layout, int index)
{
    const struct advice *advice = layout->page->advice;
    const int top = layout->row;
    enum style style = STYLE_MUTED;

    if (advice->steps[index].targets[0])
        style = STYLE_TEXT;
    if (index == *layout->page->selected_step) {
        ui_text(layout->canvas, top, 0, 0, STYLE_YOU, "▶");
        style = STYLE_STRONG;
    }
    ui_printf(layout->canvas, top, 2, 0, STYLE_YOU, "%2d", advice_get_number(advice, index));

    advice_page_draw_prose(layout, ADVICE_PAGE_INDENT, style,
                           advice->steps[index].place[layout->language]);
    advice_page_mark_rows(layout, top, index);
}

static void advice_page_draw_code(struct advice_layout *layout, int index,
                                  const struct advice_parts *parts)
{
    const struct advice_page *page = layout->page;
    const struct advice_step *step = &page->advice->steps[index];
    char title[ADVICE_PROSE_BYTES];
    text_add(&TEXT_CLEARED(title), step->place[layout->language]);
    console_style_code(title);

    const struct code_block block = {.number = (unsigned)advice_get_number(page->advice, index),
                                     .title = title,
                                     .syntax = step->syntax,
                                     .code = step->code[layout->language],
                                     .is_selected = index == *page->selected_step,
                                     .select = advice_page_make_spot(page, index)};
    const struct rect area = {layout->row, 0, 0, layout->canvas->columns};
    layout->row += code_block_draw(layout->canvas, area, &block, layout->language);

    advice_page_draw_prose(layout, 2, STYLE_TEXT, parts->texts[ADVICE_PART_EXPECT]);
    advice_page_draw_prose(layout, 2, STYLE_WARN, parts->texts[ADVICE_PART_OTHERWISE]);
}

/* Returns whether the step has the same heading as the selected one. */
static bool advice_page_is_in_open_section(const struct advice_page *page, int index)
{
    const int selected = *page->selected_step;
    if (selected < 0)
        return false;
    return index - advice_get_number(page->advice, index) ==
           selected - advice_get_number(page->advice, selected);
}

static void advice_page_draw_step(struct advice_layout *layout, int index)
{
    const struct advice_page *page = layout->page;
    const struct advice_step *step = &page->advice->steps[index];
    const bool is_selected = index == *page->selected_step;
    /* A finger cannot hit a single row, so a phone opens all steps of a checklist. */
    const bool can_close = step->checklist_number && !layout->canvas->phone;
    const bool is_hidden = step->checklist_number && !advice_page_is_in_open_section(page, index);
    struct advice_parts parts;
    advice_make_parts(&parts, page->advice, index, layout->language);

    if (is_hidden && step->checklist_number > 1)
        return;
    /* Settings that follow a checklist are unsafe without it. */
    if (*page->selected_step < 0 && !step->checklist_number &&
        page->advice->steps->checklist_number)
        return;

    bool has_gap = !index || parts.texts[ADVICE_PART_TITLE][0] || step->targets[0];
    if (!can_close && (layout->canvas->large || step->checklist_number))
        has_gap = true;
    /* Below an open summary, the closed checklists form one list. */
    if (is_hidden && index && *page->selected_step < 0)
        has_gap = false;
    if (has_gap && (index || page->heading))
        layout->row++;

    const int top = layout->row;
    if (is_hidden) {
        advice_page_draw_closed_checklist(layout, index, parts.texts[ADVICE_PART_TITLE]);
        return;
    }
    advice_page_draw_text(layout, 0, STYLE_STRONG, parts.texts[ADVICE_PART_TITLE]);
    advice_page_draw_prose(layout, 0, STYLE_TEXT, parts.texts[ADVICE_PART_COVERS]);
    if (step->checklist_number == 1)
        layout->row += ui_paragraph_with_link(
            layout->canvas, (struct rect){layout->row, 0, INT16_MAX, layout->canvas->columns},
            STYLE_MUTED, parts.texts[ADVICE_PART_DOCS], step->checklist.docs);
    if (step->checklist_number == 1 && layout->canvas->large)
        layout->row++;

    if (is_selected)
        layout->code_top = layout->row;
    if (step->targets[0] || (can_close && !is_selected))
        advice_page_draw_item(layout, index);
    else
        advice_page_draw_code(layout, index, &parts);

    enum style check_style = STYLE_MUTED;
    if (step->check == ADVICE_UNCHECKED)
        check_style = STYLE_WARN;
    advice_page_draw_text(layout, 0, check_style, parts.texts[ADVICE_PART_CHECK]);

    if (is_selected) {
        layout->selected_top = top;
        layout->selected_end = layout->row;
        if (can_close && index + 1 < page->advice->count && step[1].checklist_number > 1)
            layout->row++;
    }
}

static void advice_page_draw_outline(struct advice_layout *layout)
{
    struct advice_outline outline;
    advice_make_outline(&outline, layout->page->advice, layout->language);
    if (!outline.count)
        return;

    layout->row++;
    advice_page_draw_text(layout, 0, STYLE_STRONG, outline.heading);
    for (int i = 0; i < outline.count; i++) {
        const struct advice_outline_line *line = &outline.lines[i];
        const int column = line->is_nested * ADVICE_PAGE_INDENT;
        ui_text(layout->canvas, layout->row, column, 0, STYLE_MUTED, line->mark);
        advice_page_draw_prose(layout, column + ui_width(line->mark) + 1, STYLE_TEXT, line->text);
    }
}

static void advice_page_draw_content(struct advice_layout *layout)
{
    const struct advice_page *page = layout->page;
    for (int i = 0; i < page->warning_count; i++) {
        char warning[ADVICE_PROSE_BYTES];
        text_printf(&TEXT_CLEARED(warning), UI_WARN_BOLD("%s") " %s", page->warning_label,
                    page->warnings[i].in[layout->language]);
        advice_page_draw_text(layout, 0, STYLE_TEXT, warning);
    }
    layout->row += page->warning_count > 0;

    advice_page_draw_text(layout, 0, STYLE_TEXT, page->heading);
    advice_page_draw_text(layout, 0, STYLE_WARN, page->caution);
    if (page->summary) {
        const struct rect area = {layout->row, 2, 0, layout->canvas->columns - 2};
        layout->row += code_draw(layout->canvas, area, "sh", page->summary);
    }
    if (page->has_outline)
        advice_page_draw_outline(layout);

    for (int i = 0; i < page->advice->count; i++)
        advice_page_draw_step(layout, i);

    layout->row += page->conditions != NULL;
    advice_page_draw_text(layout, 0, STYLE_MUTED, page->conditions);
    for (int i = 0; i < page->note_count; i++) {
        layout->row++;
        advice_page_draw_text(layout, 0, STYLE_TEXT, page->notes[i].in[layout->language]);
    }
}

/* Lays the page out from row 0 without showing it. */
static struct advice_layout advice_page_measure(const struct advice_page *page,
                                                const struct model *model,
                                                const struct canvas *canvas, struct rect area)
{
    struct canvas scratch;
    struct advice_layout layout = {page, &scratch, model->language, .visible_rows = area.rows};
    if (ui_part_begin(&scratch, canvas, (struct rect){0, 0, 1, area.columns})) {
        advice_page_draw_content(&layout);
        canvas_release(&scratch);
    }
    layout.canvas = NULL;
    return layout;
}

struct rect advice_page_draw(const struct advice_page *page, const struct model *model,
                             struct canvas *canvas)
{
    const struct rect area = page->get_area(model, canvas);
    struct canvas viewport;
    if (!ui_part_begin(&viewport, canvas, area))
        return area;

    const int rows = advice_page_measure(page, model, canvas, area).row;
    const int first = ui_min((int)model->scroll, ui_max(0, rows - area.rows));
    advice_page_draw_content(
        &(struct advice_layout){page, &viewport, model->language, .row = -first});
    ui_part_end(&viewport, canvas, area);

    scroll_marks_draw(model, canvas, area, first, rows);
    return area;
}

/* --- Keys ------------------------------------------------------------------------------------- */

static struct advice_layout advice_page_measure_screen(const struct advice_page *page,
                                                       const struct model *model)
{
    struct advice_layout layout = {0};
    struct canvas canvas;
    if (canvas_init(&canvas, model->rows, model->columns)) {
        layout = advice_page_measure(page, model, &canvas, page->get_area(model, &canvas));
        canvas_release(&canvas);
    }
    return layout;
}

static void advice_page_reveal(const struct advice_page *page, struct model *model)
{
    const struct advice_layout layout = advice_page_measure_screen(page, model);
    const int scroll = ui_max((int)model->scroll, layout.selected_end - layout.visible_rows);
    model->scroll = (uint32_t)ui_min(scroll, layout.code_top);
}

static void advice_page_select(const struct advice_page *page, struct model *model, int index)
{
    if (index < 0 || index >= page->advice->count)
        return;
    *page->selected_step = index;

    const struct advice_layout layout = advice_page_measure_screen(page, model);
    int scroll = ui_max((int)model->scroll, layout.selected_end - layout.visible_rows);
    model->scroll = (uint32_t)ui_min(scroll, layout.selected_top);
    if (!index && !page->summary && layout.selected_end <= layout.visible_rows)
        model->scroll = 0;
}

static void advice_page_select_number(const struct advice_page *page, struct model *model,
                                      int number)
{
    if (*page->selected_step < 0)
        *page->selected_step = 0;

    const int selected = *page->selected_step;
    const int index = selected - advice_get_number(page->advice, selected) + number;
    if (index < page->advice->count && advice_page_is_in_open_section(page, index))
        advice_page_select(page, model, index);
}

static bool advice_page_has_items(const struct advice_page *page)
{
    for (int i = 0; i < page->advice->count; i++)
        if (page->advice->steps[i].checklist_number || page->advice->steps[i].targets[0])
            return true;
    return false;
}

static void advice_page_move(const struct advice_page *page, struct model *model, int by)
{
    const struct advice_layout layout = advice_page_measure_screen(page, model);
    const int next = *page->selected_step + by, scroll = (int)model->scroll;
    bool has_shown_all = layout.selected_end <= scroll + layout.visible_rows;
    if (by < 0)
        has_shown_all = layout.selected_top >= scroll;

    if (has_shown_all && next >= 0 && next < page->advice->count && advice_page_has_items(page))
        advice_page_select(page, model, next);
    else
        scroll_step(model, by);
}

void advice_page_act(const struct advice_page *page, struct model *model, enum advice_action action,
                     int argument)
{
    const struct advice *advice = page->advice;
    if (!advice->count && action != ADVICE_MOVE)
        return;
    if (action == ADVICE_COPY && *page->selected_step < 0)
        advice_page_select(page, model, 0);
    const int selected = *page->selected_step;

    switch (action) {
    case ADVICE_SELECT:
        advice_page_select(page, model, argument);
        break;
    case ADVICE_SELECT_NUMBER:
        advice_page_select_number(page, model, argument);
        break;
    case ADVICE_SELECT_NEXT:
        advice_page_select(page, model, (selected + 1) % advice->count);
        break;
    case ADVICE_MOVE:
        advice_page_move(page, model, argument);
        break;
    case ADVICE_COPY:
        /* The reader must see the conditions of the command that was copied. */
        if (advice->steps[selected].checklist_number)
            advice_page_reveal(page, model);
        code_block_copy(model, (unsigned)advice_get_number(advice, selected),
                        advice->steps[selected].code[model->language]);
        break;
    }
}
