/* Lays out the screen of drills and incidents, and draws its caption, steps and buttons. */
#include "lab/modes/on_call/console/console_page.h"

#include "lab/app/view/button_row.h"
#include "lab/app/view/file_editor.h"
#include "lab/modes/on_call/rules/play/program_prompt.h"

enum {
    CONSOLE_MAX_PICTURE_ROWS = 9,
    CONSOLE_MIN_ROWS = 8,
    CONSOLE_READING_ROWS = 20, /* A lower console covers the picture to show long output. */
    CONSOLE_LEFT_COLUMNS = 32,
    CONSOLE_MIN_COLUMNS = 76, /* Beside the left column. */
    CONSOLE_PHONE_BUTTON_COLUMNS = 11
};

static void console_page_take_rows(struct rect *area, int rows)
{
    area->row += rows;
    area->rows -= rows;
}

int console_page_draw_caption(const struct console_caption *caption, struct canvas *canvas,
                              struct rect area)
{
    char text[CONSOLE_TEXT_BYTES];
    text_printf(&TEXT(text), UI_STYLED("%s") "%s%s", UI_LETTER(caption->style), caption->headline,
                canvas->phone ? " " : "\n", caption->detail);
    console_style_code(text);
    area.rows = ui_min(area.rows, canvas->phone ? 6 : 4);
    return ui_min(area.rows, ui_paragraph(canvas, area, 0, STYLE_TEXT, text));
}

/* --- The steps -------------------------------------------------------------------------------- */

static const char *console_page_get_mark(const struct console_page *page, int index)
{
    const struct console_step *step = &page->steps[index];
    if (step->has_failed)
        return UI_BAD_BOLD("×");
    /* A green tick under a heading would suggest that all is well where the learner has looked. */
    if (step->is_done)
        return page->heading ? UI_TEXT("●") : UI_GOOD("✓");
    if (step->is_current)
        return UI_YOU("▶");
    return UI_MUTED("○");
}

/* Without a canvas, this only measures. Returns the number of rows. */
static int console_page_draw_steps(const struct console_page *page, struct canvas *canvas,
                                   struct rect area, int gap)
{
    char text[LINE_BYTES];
    int rows = 0;
    if (page->heading)
        rows = gap + ui_paragraph(canvas, area, 0, STYLE_YOU | STYLE_BOLD, page->heading);

    for (int i = 0; i < page->step_count; i++) {
        const struct console_step *step = &page->steps[i];
        const enum style style = step->is_done ? STYLE_TEXT : STYLE_MUTED;
        text_add(&TEXT_CLEARED(text), step->title);
        console_style_code(text);
        if (canvas && rows < area.rows)
            ui_text(canvas, area.row + rows, area.column, 0, style, console_page_get_mark(page, i));
        rows += gap + ui_paragraph(canvas,
                                   (struct rect){area.row + rows, area.column + 2, area.rows - rows,
                                                 area.columns - 2},
                                   0, step->is_current ? STYLE_STRONG : style, text);
    }
    if (!page->goal)
        return rows - gap;

    text_add(&TEXT_CLEARED(text), page->goal);
    console_style_code(text);
    rows += rows + ui_paragraph_rows(area.columns, text) < area.rows;
    console_page_take_rows(&area, rows);
    return rows + ui_paragraph(canvas, area, 0, STYLE_MUTED, text);
}

/* A narrow screen has one line for steps without an order. Returns the rows. */
static int console_page_draw_checklist(const struct console_page *page, struct canvas *canvas,
                                       struct rect area)
{
    char line[CONSOLE_TEXT_BYTES];
    struct text text = TEXT(line);
    text_printf(&text, UI_YOU("%s"), page->short_heading);
    for (int i = 0; i < page->step_count; i++) {
        const struct console_step *step = &page->steps[i];
        const enum style style = step->is_done ? STYLE_TEXT : STYLE_MUTED;
        text_printf(&text, "  %s " UI_STYLED("%s"), console_page_get_mark(page, i),
                    UI_LETTER(style), step->short_title);
    }

    if (ui_width(line) > area.columns)
        return 0;
    return ui_paragraph(canvas, area, 0, STYLE_TEXT, line);
}

/* A narrow screen names only the current step, after the marks of all. Returns the rows. */
static int console_page_draw_progress(const struct console_page *page, struct canvas *canvas,
                                      struct rect area)
{
    if (!page->step_count)
        return 0;
    if (page->heading)
        return console_page_draw_checklist(page, canvas, area);

    char line[CONSOLE_TEXT_BYTES];
    struct text text = TEXT(line);
    int current = 0;
    while (current + 1 < page->step_count && !page->steps[current].is_current)
        current++;
    for (int i = 0; i < page->step_count; i++)
        text_add(&text, console_page_get_mark(page, i));
    text_printf(&text, " %s", page->steps[current].title);
    console_style_code(line);
    const int rows = ui_paragraph(canvas, area, 0, STYLE_STRONG, line);
    const int spare = area.columns - ui_width(line) - 2;
    /* On a short phone, the transcript has the goal instead. */
    if (!page->goal || (canvas->phone && canvas->rows < SHORT_PHONE_ROWS))
        return rows;

    text_add(&TEXT_CLEARED(line), page->goal);
    console_style_code(line);
    if (!canvas->phone && ui_width(line) <= spare) {
        ui_right(canvas, area.row, area.column + area.columns, STYLE_MUTED, line);
        return rows;
    }
    area.row += rows;
    return rows + ui_paragraph(canvas, area, 0, STYLE_MUTED, line);
}

/* Draws the left column or what a narrow screen has of it, and returns the rest of the area. */
static struct rect console_page_draw_column(const struct console_page *page,
                                            const struct model *model, struct canvas *canvas,
                                            struct rect area)
{
    if (area.columns <= CONSOLE_LEFT_COLUMNS + CONSOLE_MIN_COLUMNS) {
        if (page->draw_summary)
            console_page_take_rows(&area, page->draw_summary(model, canvas, area));
        else
            console_page_take_rows(&area, console_page_draw_progress(page, canvas, area));
        return area;
    }

    struct rect list = {area.row, area.column, area.rows, CONSOLE_LEFT_COLUMNS};
    if (page->draw_column) {
        page->draw_column(model, canvas, list);
    } else {
        if (!page->heading)
            console_page_take_rows(&list, console_page_draw_steps(page, NULL, list, 0) < list.rows);
        console_page_draw_steps(page, canvas, list,
                                console_page_draw_steps(page, NULL, list, 1) <= list.rows);
    }
    area.column += list.columns + 1;
    area.columns -= list.columns + 1;
    return area;
}

/* --- The screen ------------------------------------------------------------------------------- */

/* Two buttons of the full width would leave too little room for the main button's label. */
static int console_page_measure_phone_button(const struct console_button *button, int count)
{
    if (count == 1)
        return CONSOLE_PHONE_BUTTON_COLUMNS;
    return ui_max(TAP_COLUMNS, ui_width(button->phone_label)) + 2;
}

/* The main button has one width, so that a repeated click never lands on its neighbor. */
static void console_page_draw_buttons(const struct console_page *page, const struct model *model,
                                      struct canvas *canvas, struct rect area)
{
    if (file_editor_is_open(model)) {
        file_editor_draw_buttons(model, canvas, area);
        return;
    }

    int count = 0;
    while (count < CONSOLE_PAGE_BUTTONS && page->buttons[count].command)
        count++;
    const bool padded = canvas->large || canvas->phone;
    struct ui_button enter = {"Enter", page->enter_label, .primary = true, .padded = padded,
                              .columns = 26 + canvas->large};
    if (canvas->phone)
        enter.columns = area.columns;
    for (int i = 0; canvas->phone && i < count; i++)
        enter.columns -= console_page_measure_phone_button(&page->buttons[i], count) + 1;
    int end = ui_button(canvas, area.row + padded, area.column, &enter);

    for (const struct console_button *at = page->buttons; at < page->buttons + count; at++) {
        struct ui_button button = {at->command, at->label, .disabled = at->is_disabled,
                                   .padded = padded};
        const int column = end + 1 + canvas->large;
        if (canvas->phone)
            button.columns = console_page_measure_phone_button(at, count);
        if (canvas->phone || column + ui_button_width(canvas, &button) > area.column + area.columns)
            button.label = at->phone_label;
        if (!canvas->phone &&
            column + ui_button_width(canvas, &button) > area.column + area.columns)
            break;
        end = ui_button(canvas, area.row + padded, column, &button);
        if (!at->is_disabled)
            canvas_spot(canvas, area.row, column, area.rows, end - column,
                        (struct spot){SPOT_ITEM, at->item});
    }
}

/* On a tall phone, the picture keeps the lines near the field, and so in view above a keyboard. */
static bool console_page_editor_hides_picture(const struct model *model,
                                              const struct canvas *canvas)
{
    if (!file_editor_is_open(model) || canvas->large)
        return false;
    return canvas->rows < SHORT_PHONE_ROWS || file_editor_of(model)->hint[0];
}

static bool console_page_needs_reading_room(const struct console_page *page, struct rect area)
{
    const uint32_t last = oncall_entry_count(page->console) - 1;
    if (area.rows >= CONSOLE_READING_ROWS || last < oncall_first_visible_entry(page->console))
        return false;
    return page->is_reading &&
           ui_paragraph_rows(area.columns - 4, oncall_entry(page->console, last).text) >
               area.rows - 4;
}

void console_page_draw(const struct console_page *page, const struct model *model,
                       struct canvas *canvas)
{
    struct rect area = page_center_body(page_header(canvas, &page->header));
    const int large = canvas->large, button_rows = button_row_get_area(canvas).rows;
    const int message_rows = ui_paragraph_rows(area.columns - 3, model->message);
    /* A message, such as a list of completions, replaces the buttons unless a finger needs them. */
    if (canvas->phone || !message_rows)
        console_page_draw_buttons(page, model, canvas, button_row_get_area(canvas));
    area.rows -= canvas->phone ? button_rows + message_rows : ui_max(button_rows, message_rows);

    const int caption_rows = console_page_draw_caption(&page->caption, canvas, area);
    console_page_take_rows(&area, large + ui_max(2 + 2 * canvas->phone, caption_rows));
    if (console_page_editor_hides_picture(model, canvas)) {
        file_editor_draw(model, canvas, area);
        return;
    }

    struct rect picture = area, below = area;
    picture.rows = ui_min(canvas->phone ? area.rows / 2 : CONSOLE_MAX_PICTURE_ROWS,
                          area.rows - CONSOLE_MIN_ROWS - 3 * canvas->phone);
    console_page_take_rows(&below, picture.rows);
    if (!console_page_needs_reading_room(page, below))
        console_page_take_rows(&area, large + page->draw_picture(model, canvas, picture));

    area = console_page_draw_column(page, model, canvas, area);
    if (file_editor_is_open(model))
        file_editor_draw(model, canvas, area);
    else if (page->draw_briefing)
        page->draw_briefing(model, canvas, area);
    else
        console_transcript_draw(page, model, canvas, area);
}
