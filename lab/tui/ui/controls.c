/* Panels and controls.  Without grey backgrounds, a fill is replaced by brackets or a border. */
#include "lab/tui/ui/controls.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/words/utf8.h"

static void draw_border_label(struct canvas *canvas, int row, int column, int limit,
                              enum style style, const char *text)
{
    canvas_write(canvas, row, column, limit, style, " ");
    column = ui_text_ellipsis(canvas, row, column + 1, limit - 1, style, text);
    canvas_write(canvas, row, column, limit, style, " ");
}

struct rect ui_frame(struct canvas *canvas, struct rect area, int padding,
                     const struct ui_frame *frame)
{
    enum style border = frame->border ? frame->border : STYLE_LINE;
    int bottom = area.row + area.rows - 1, right = area.column + area.columns - 1;
    if (area.rows < 2 || area.columns < 2)
        return (struct rect){area.row, area.column, 0, 0};
    for (int row = area.row; row <= bottom; row++) {
        bool top = row == area.row, side = !top && row != bottom;
        canvas_write(canvas, row, area.column, 0, border, side ? "│" : top ? "╭" : "╰");
        ui_repeat(canvas, row, area.column + 1, side ? 0 : area.columns - 2, border, "─");
        canvas_write(canvas, row, right, 0, border, side ? "│" : top ? "╮" : "╯");
    }
    int title = ui_width(frame->title), tag = ui_width(frame->tag),
        legend = ui_width(frame->legend);
    if (title && area.columns > 6)
        draw_border_label(canvas, area.row, area.column + 1 + (title + 5 <= area.columns), right,
                          STYLE_STRONG, frame->title);
    if (tag && (title ? title + 3 : 0) + tag + 6 <= area.columns)
        draw_border_label(canvas, area.row, right - tag - 3, right, STYLE_MUTED, frame->tag);
    if (legend && legend + 5 <= area.columns)
        draw_border_label(canvas, bottom, right - legend - 3, right, STYLE_MUTED, frame->legend);
    return (struct rect){area.row + 1, area.column + 1 + padding, area.rows - 2,
                         ui_max(0, area.columns - 2 - 2 * padding)};
}

struct rect ui_overlay(struct canvas *canvas, struct rect area, const struct ui_frame *frame)
{
    for (int i = 0; i < canvas->rows * canvas->columns; i++) {
        struct cell *cell = &canvas->cells[i];
        bool is_panel_edge = (cell->style == STYLE_YOU || cell->style == STYLE_SURFACE ||
                              cell->style == STYLE_BAND) &&
                             (strcmp(cell->bytes, "▄") == 0 || strcmp(cell->bytes, "▀") == 0);
        /* Without grey shades the old text cannot be dimmed, so erase it. */
        if (is_panel_edge || canvas->flat)
            *cell = (struct cell){.bytes = " ", .width = 1};
        cell->style = STYLE_GRID;
        cell->background = STYLE_BASE;
        cell->bold = false;
        cell->spot_kind = SPOT_NONE;
    }
    canvas->cursor_row = -1;
    canvas_fill(canvas, area.row - 1, area.column - 2, area.rows + 2, area.columns + 4, STYLE_BASE);
    struct ui_frame focused_frame = *frame;
    focused_frame.border = STYLE_YOU;
    return ui_frame(canvas, area, canvas->large ? 3 : 1, &focused_frame);
}

void ui_rule(struct canvas *canvas, int row, int column, int columns)
{
    ui_repeat(canvas, row, column, columns, canvas->flat ? STYLE_LINE : STYLE_RAISED, "─");
}

void ui_heading(struct canvas *canvas, int row, int column, int columns, const char *title,
                const char *note)
{
    int end = column + columns,
        start = ui_text_ellipsis(canvas, row, column, end, STYLE_STRONG, title) + 1;
    if (ui_width(note) && start + ui_width(note) + 1 <= end)
        end = ui_right(canvas, row, end, STYLE_MUTED, note) - 1;
    ui_rule(canvas, row, start, end - start);
}

void ui_fill_panel(struct canvas *canvas, struct rect area, enum style background, bool padded)
{
    canvas_fill(canvas, area.row, area.column, area.rows, area.columns, background);
    if (padded && !canvas->flat && !canvas->ascii) {
        ui_repeat(canvas, area.row - 1, area.column, area.columns, background, "▄");
        ui_repeat(canvas, area.row + area.rows, area.column, area.columns, background, "▀");
    }
}

static void draw_brackets(struct canvas *canvas, struct rect area)
{
    canvas_write(canvas, area.row, area.column, 0, STYLE_MUTED, "[");
    canvas_write(canvas, area.row, area.column + area.columns - 1, 0, STYLE_MUTED, "]");
}

const char *ui_key_name(const char *label)
{
    static const char capitals[][sizeof "Shift-A"] = {
        "Shift-A", "Shift-B", "Shift-C", "Shift-D", "Shift-E", "Shift-F", "Shift-G",
        "Shift-H", "Shift-I", "Shift-J", "Shift-K", "Shift-L", "Shift-M", "Shift-N",
        "Shift-O", "Shift-P", "Shift-Q", "Shift-R", "Shift-S", "Shift-T", "Shift-U",
        "Shift-V", "Shift-W", "Shift-X", "Shift-Y", "Shift-Z"};
    static const char *const names[][2] = {{"Up", "↑"},       {"Down", "↓"},
                                           {"<-", "←"},       {"->", "→"},
                                           {"Delete", "Del"}, {"Shift Tab", "Shift-Tab"}};
    if (label[0] >= 'A' && label[0] <= 'Z' && !label[1])
        return capitals[label[0] - 'A'];

    /* The browser handles a paste, so the page says which key does that on this computer. */
    const char *paste_key = strcmp(label, "Ctrl-V") == 0 ? getenv("OUTAGE_PASTE_KEY") : NULL;
    if (paste_key)
        return paste_key;

    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        if (strcmp(label, names[i][0]) == 0)
            return names[i][1];
    return label;
}

static int key_width(const struct canvas *canvas, const struct ui_button *button)
{
    return button->key && !canvas->phone ? ui_width(ui_key_name(button->key)) + 2 : 0;
}

int ui_button_width(const struct canvas *canvas, const struct ui_button *button)
{
    return button->columns
               ? button->columns
               : key_width(canvas, button) + ui_width(button->label) + (canvas->large ? 4 : 2);
}

int ui_button(struct canvas *canvas, int row, int column, const struct ui_button *button)
{
    struct rect area = {row, column, 1, ui_button_width(canvas, button)};
    int key = key_width(canvas, button), end = column + area.columns;
    int start = column + ui_max(1, (area.columns - key - ui_width(button->label)) / 2);
    enum style key_style = STYLE_MUTED, label_style = STYLE_MUTED;
    if (!button->disabled) {
        key_style = button->primary ? STYLE_BASE : STYLE_YOU | STYLE_BOLD;
        label_style = button->primary ? STYLE_BASE | STYLE_BOLD : STYLE_TEXT;
        ui_fill_panel(canvas, area, button->primary ? STYLE_YOU : STYLE_SURFACE, button->padded);
        if (canvas->flat && !button->primary)
            draw_brackets(canvas, area);
    }
    if (key)
        ui_text(canvas, row, start, end, key_style, ui_key_name(button->key));
    ui_text_ellipsis(canvas, row, start + key, end - 1, label_style, button->label);
    if (button->key && !button->disabled)
        canvas_spot(canvas, row - button->padded, column, 1 + 2 * button->padded, area.columns,
                    spot_key(button->key));
    return end;
}

int ui_badge(struct canvas *canvas, int row, int column, enum style fill, const char *text)
{
    int columns = ui_width(text) + 2;
    bool grey = fill == STYLE_LINE && !canvas->flat;
    canvas_fill(canvas, row, column, 1, columns, fill == STYLE_LINE && !grey ? STYLE_TEXT : fill);
    ui_text(canvas, row, column + 1, 0, grey ? STYLE_STRONG : STYLE_BASE | STYLE_BOLD, text);
    return column + columns;
}

void ui_selection(struct canvas *canvas, struct rect area)
{
    ui_fill_panel(canvas, area, STYLE_SURFACE, false);
    for (int i = 0; i < area.rows; i++)
        canvas_write(canvas, area.row + i, area.column, 0, STYLE_YOU, "▌");
}

void ui_scrollbar(struct canvas *canvas, int row, int column, int rows, int first, int visible,
                  int total)
{
    if (visible >= total)
        return;
    int length = ui_max(1, rows * visible / total);
    int start = (rows - length) * ui_min(first, total - visible) / (total - visible);
    for (int i = 0; i < rows; i++) {
        bool thumb = i >= start && i < start + length;
        canvas_write(canvas, row + i, column, 0, thumb ? STYLE_LINE : STYLE_GRID,
                     thumb ? "┃" : "│");
    }
}

int ui_digits_width(const char *number)
{
    return ui_max(canvas_digits_width(number), ui_width(number));
}

int ui_digits(struct canvas *canvas, int row, int column, enum style style, const char *number)
{
    return canvas_digits(canvas, row, column, style, number);
}

/* Returns the end of a text that is too long, because that is where the user is typing. */
static const char *visible_tail(const char *text, int columns)
{
    while (*text && ui_width(text) > columns)
        text = utf8_next(text);
    return text;
}

void ui_field(struct canvas *canvas, struct rect area, const struct ui_field *field)
{
    const char *text = field->text ? field->text : "";
    int margin = area.rows > 1 ? 2 : 1, middle = area.row + area.rows / 2;
    int column = area.column + margin, end = area.column + area.columns - margin;
    ui_fill_panel(canvas, area, STYLE_SURFACE, field->padded);
    if (canvas->flat && area.rows > 1 && field->padded)
        ui_frame(canvas, (struct rect){area.row - 1, area.column, area.rows + 2, area.columns}, 0,
                 &(struct ui_frame){0});
    else if (canvas->flat)
        draw_brackets(canvas, (struct rect){middle, area.column, 1, area.columns});
    if (field->name)
        column = 1 + ui_text_ellipsis(canvas, area.row, column, (column + end) / 2,
                                      field->focused ? STYLE_YOU | STYLE_BOLD : STYLE_STRONG,
                                      field->name);
    int digits = area.rows >= UI_DIGIT_ROWS ? canvas_digits_width(text) : 0;
    bool large = digits > 0 && digits + 1 + ui_width(field->unit) < end - column;
    const char *placeholder = *text ? "" : UI_FIT(end - column - 1, field->placeholder);
    int cursor = large ? ui_digits(canvas, area.row, column, STYLE_YOU, text)
                       : ui_text(canvas, middle, column, end, STYLE_YOU | STYLE_BOLD,
                                 visible_tail(text, end - column - 1));
    int used = ui_text(canvas, middle, cursor + 1, end, STYLE_MUTED, placeholder);
    bool unit_fits_inline = end - ui_width(field->unit) > used;
    if (unit_fits_inline || (area.rows > 1 && end - ui_width(field->unit) >= column))
        ui_right(canvas, middle + !unit_fits_inline, end, STYLE_MUTED, field->unit);
    if (field->focused) {
        canvas->cursor_row = middle;
        canvas->cursor_column = cursor;
    }
}
