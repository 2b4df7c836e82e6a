/* Draws the header and computes the margins for the home screen, lessons and meetings. */
#include "lab/app/view/page.h"

/* With more steps than this, a small screen may omit the spaces between them. */
#define SPACED_STEPS 5

struct rect page_body(const struct canvas *canvas)
{
    int margin = canvas->large ? 3 : 1, top = canvas->large || canvas->phone ? 3 : 2;
    return (struct rect){top, margin, canvas->rows - top - !canvas->phone,
                         canvas->columns - 2 * margin};
}

struct rect page_center_body(struct rect body)
{
    if (body.columns > PAGE_TEXT_COLUMNS) {
        body.column += (body.columns - PAGE_TEXT_COLUMNS) / 2;
        body.columns = PAGE_TEXT_COLUMNS;
    }
    return body;
}

static bool shows_key(const struct page_header *header, int index)
{
    return !header->has_steps && header->tabs[index].key && index != header->current &&
           ui_width(header->tabs[index].key) == 1;
}

static bool steps_overflow(const struct canvas *canvas, const struct page_header *header)
{
    int needed = ui_width(header->title) + ui_width(header->note) + 4;
    for (int i = 0; i < header->tab_count; i++)
        needed += ui_width(header->tabs[i].label) + 3;
    return header->tab_count > SPACED_STEPS && (canvas->phone || needed > canvas->columns);
}

/* Draws right-aligned tabs with a heavy rule under the current one, and returns their first column.
 */
static int draw_tabs(struct canvas *canvas, int row, int end, const struct page_header *header)
{
    const char *gap = !header->has_steps               ? "   "
                      : canvas->large                  ? "  ›  "
                      : steps_overflow(canvas, header) ? "›"
                                                       : " › ";
    int start = end + ui_width(gap);
    for (int i = 0; i < header->tab_count; i++)
        start -= ui_width(header->tabs[i].label) + 2 * shows_key(header, i) + ui_width(gap);
    int column = start = ui_max(0, start);
    for (int i = 0; i < header->tab_count; i++) {
        const struct page_tab *tab = &header->tabs[i];
        enum style style = i == header->current                       ? STYLE_YOU | STYLE_BOLD
                           : header->has_steps && i > header->current ? STYLE_MUTED
                                                                      : STYLE_TEXT;
        int first = column;
        if (shows_key(header, i))
            column = ui_text(canvas, row, column, 0, STYLE_YOU | STYLE_BOLD, tab->key) + 1;
        column = ui_text(canvas, row, column, 0, style, tab->label);
        if (i == header->current)
            ui_repeat(canvas, row + 1, first, column - first, STYLE_YOU, "━");
        int next =
            ui_text(canvas, row, column, 0, STYLE_LINE, i + 1 < header->tab_count ? gap : "");
        if (tab->key && canvas->phone)
            canvas_spot(canvas, 0, first - 1, TAP_ROWS, column - first + 2, spot_key(tab->key));
        else if (tab->key)
            canvas_spot(canvas, row, first, 1, column - first, spot_key(tab->key));
        column = next;
    }
    return start;
}

struct rect page_header(struct canvas *canvas, const struct page_header *header)
{
    struct rect body = page_body(canvas);
    int tab_row = canvas->phone, row = canvas->phone && !header->has_steps;
    int end = body.column + body.columns;
    ui_rule(canvas, tab_row + 1, body.column, body.columns);
    int tabs = header->tab_count ? draw_tabs(canvas, tab_row, end, header) : end;
    int limit =
        header->tab_count && tab_row == row
            ? tabs - 2
            : ui_right(canvas, row, end, STYLE_MUTED, header->right) - (header->right ? 2 : 0);
    const char *prefix = !header->title  ? UI_YOU("outage")
                         : canvas->phone ? UI_YOU("‹") " "
                         : canvas->large ? UI_YOU("outage") " / "
                                         : "";
    int column = ui_text(canvas, row, body.column, limit, STYLE_LINE, prefix);
    /* The note shows the learner's progress, so a long title is truncated to make room for it. */
    const char *note = UI_FIT(limit - column - (header->title ? 20 : 3), header->note);
    int note_columns = *note ? ui_width(note) + 2 : 0;
    column =
        ui_text_ellipsis(canvas, row, column, limit - note_columns, STYLE_STRONG, header->title);
    ui_text(canvas, row, ui_min(column + 3, limit - ui_width(note)), limit, STYLE_MUTED, note);
    if (!canvas->phone || !header->title)
        return body;
    /* The title overwrote the top row of the steps' tap targets, so restore them. */
    for (column = 0; column < canvas->columns; column++)
        canvas_spot(canvas, 0, column, 1, 1, canvas_spot_at(canvas, 1, column));
    canvas_spot(canvas, 0, 0, TAP_ROWS, TAP_COLUMNS, spot_key("Esc"));
    return body;
}

void page_draw_window(struct canvas *canvas, struct rect area, const struct canvas *content,
                      int first)
{
    struct canvas window = *content;
    window.cells += (ptrdiff_t)first * content->columns;
    window.rows = ui_min(area.rows, content->rows - first);
    window.cursor_row = ui_max(-1, content->cursor_row - first);
    if (window.cursor_row >= window.rows)
        window.cursor_row = -1;
    canvas_paste(canvas, area.row, area.column, &window);
}

void page_scroll_button(struct canvas *canvas, struct rect *buttons, const char *key, bool at_end)
{
    buttons->columns -= TAP_COLUMNS + 1;
    ui_button(canvas, buttons->row, buttons->column + buttons->columns + 1,
              &(struct ui_button){key, at_end ? "↑" : "↓", .padded = true, .columns = TAP_COLUMNS});
}
